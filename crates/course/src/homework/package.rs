//! An assignment together with the page in one file: as HTML, and as a SCORM 1.2 package.

use std::io::Write;

use flate2::Compression;
use flate2::write::DeflateEncoder;
use rawzip::{CompressionMethod, ZipArchiveWriter};

use super::{Assignment, Task};
use ringscope_engine::base::{Error, Result};
use ringscope_judge::LevelFile;
use ringscope_page::text;

/// The assignment follows this element, which browsers look for only at the very start of a page.
const ENCODING: &str = r#"<meta charset="utf-8">"#;
const ELEMENT: &str = r#"<script type="application/json" id="assignment">"#;
/// With this element, a page follows the cluster of the server that it came from. Its content is the
/// address of the feed.
pub const FOLLOWS: &str = r#"<meta name="ringscope-live" content="live">"#;
/// The longest title that the schema of a manifest allows.
const LONGEST_TITLE: usize = 200;

/// Returns the page in one file with the students' copy of an assignment in it.
///
/// # Errors
/// If `page` is another file, or has an assignment already.
pub fn html(assignment: &Assignment, page: &str) -> Result<String> {
    let is_plain = page.contains("<html data-one-file") && assignment_in(page).is_none();
    let (start, rest) = page
        .split_once(ENCODING)
        .filter(|_| is_plain)
        .ok_or_else(|| Error::invalid(text!("this needs ringscope.html, the page in one file")))?;
    let json = in_script(&for_students(assignment, page).to_text());
    Ok([&start.replace(FOLLOWS, ""), ENCODING, ELEMENT, &json, "</script>", rest].concat())
}

/// Removes the solutions of a lecturer's own levels. Those of the bundled levels are in the page anyway.
fn for_students(assignment: &Assignment, page: &str) -> Assignment {
    let is_bundled = |task: &Task| {
        let json = serde_json::to_string(&task.text).expect("a text is JSON");
        page.contains(&in_script(&json))
    };
    let mut assignment = assignment.clone();
    for (at, task) in assignment.tasks.iter_mut().filter(|it| it.is_level()).enumerate() {
        if !is_bundled(task) {
            task.text = LevelFile::without_solution(&task.text, at > 0);
        }
    }
    assignment
}

fn in_script(json: &str) -> String {
    json.replace('<', "\\u003c")
}

pub(super) fn assignment_in(page: &str) -> Option<&str> {
    Some(page.split_once(ELEMENT)?.1.split_once("</script>")?.0)
}

/// Returns a zip file for a course system.
///
/// # Errors
/// As [`html`].
pub fn scorm(assignment: &Assignment, page: &str) -> Result<Vec<u8>> {
    let title: String =
        assignment.title.chars().filter(|it| !it.is_control()).take(LONGEST_TITLE).collect();
    let title = quick_xml::escape::escape(title);
    let manifest = format!(include_str!("imsmanifest.xml"), id = assignment.id(), title = title);
    let files = [("imsmanifest.xml", manifest), ("index.html", html(assignment, page)?)];
    zip(&files).map_err(|error| Error::refused(error.to_string()))
}

pub(super) fn zip(
    files: &[(impl AsRef<str>, String)],
) -> std::result::Result<Vec<u8>, rawzip::Error> {
    let mut archive = ZipArchiveWriter::new(Vec::new());
    for (name, text) in files {
        let (mut entry, sums) = archive
            .new_file(name.as_ref())
            .compression_method(CompressionMethod::DEFLATE)
            .start()?;
        let mut content = sums.wrap(DeflateEncoder::new(&mut entry, Compression::fast()));
        content.write_all(text.as_bytes())?;
        let (deflated, sums) = content.finish()?;
        deflated.finish()?;
        entry.finish(sums)?;
    }
    archive.finish()
}
