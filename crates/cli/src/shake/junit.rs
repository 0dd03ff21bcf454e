//! The result in JUnit's XML, which CI systems show.

use std::fs::File;
use std::io::{self, BufWriter, Write};
use std::path::Path;

use quick_xml::Writer;
use quick_xml::events::{BytesDecl, BytesText, Event};

pub struct TestCase<'a> {
    pub name: &'a str,
    /// Unless it has passed: the element `failure`, `error` or `skipped`, its message and its text.
    pub problem: Option<(&'static str, &'a str, String)>,
}

pub fn write(file: &Path, cases: &[TestCase<'_>], seconds: u64) -> io::Result<()> {
    file.parent().map_or(Ok(()), std::fs::create_dir_all)?;
    let mut xml = Writer::new_with_indent(BufWriter::new(File::create(file)?), ' ', 2);
    xml.write_event(Event::Decl(BytesDecl::new("1.0", Some("UTF-8"), None)))?;
    let problems = || cases.iter().filter_map(|case| case.problem.as_ref());
    let count = |element| problems().filter(|problem| problem.0 == element).count();
    let figures = [
        ("tests", cases.len()),
        ("failures", count("failure")),
        ("errors", count("error")),
        ("skipped", count("skipped")),
        ("time", seconds as usize),
    ];
    let figures = figures.map(|(name, figure)| (name, figure.to_string()));
    let suite = xml.create_element("testsuite").with_attribute(("name", "ringscope shake"));
    let suite = suite.with_attributes(figures.iter().map(|(name, it)| (*name, it.as_str())));
    suite.write_inner_content(|xml| cases.iter().try_for_each(|case| write_case(xml, case)))?;
    xml.into_inner().flush()
}

fn write_case(xml: &mut Writer<impl Write>, case: &TestCase<'_>) -> io::Result<()> {
    let name = allowed(case.name);
    let attributes = [("classname", "ringscope shake"), ("name", &*name)];
    xml.create_element("testcase").with_attributes(attributes).write_inner_content(|xml| {
        if let Some((element, message, text)) = &case.problem {
            let element =
                xml.create_element(*element).with_attribute(("message", &*allowed(message)));
            element.write_text_content(BytesText::new(&allowed(text)))?;
        }
        Ok(())
    })?;
    Ok(())
}

/// Replaces the characters that XML cannot contain, even if they are escaped.
fn allowed(text: &str) -> String {
    text.replace(|c| c != '\n' && matches!(c, ..' ' | '\u{fffe}' | '\u{ffff}'), " ")
}
