//! A question bank in Moodle XML: a category for each task, with a cloze question for each line.
//!
//! The syntax of gaps is that of `question/type/multianswer/questiontype.php`. A gap for text would refuse
//! "A,B" for "A, B", so there are only choices and numbers.

use std::io;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use quick_xml::Writer;
use quick_xml::events::{BytesDecl, BytesText, Event};

use super::{BankSize, SIZE, Stock, check_count, drawing, written};
use crate::practice::{Choice, Exercise, Input, Part, Reply, YesOrNo};
use ringscope_engine::base::{Error, Result, joined};
use ringscope_page::drawing::element::Element;
use ringscope_page::drawing::palette;
use ringscope_page::text;

type Xml = Writer<Vec<u8>>;

/// Moodle makes a field as wide as its longest answer. These wrong ones keep the width from telling the right one.
const WIDE_NUMBER: &str = "-9999.9";
const WIDE_ENTRY: &str = "-99";

/// A task with too few exercises gets fewer questions.
///
/// # Errors
/// If the assignment has no exercises beside those of the paper, or the questions are too many.
pub fn moodle(stock: &Stock, size: BankSize) -> Result<String> {
    check_count(size.questions, stock.shelves.len())?;
    let mut tasks: Vec<Vec<Exercise>> = Vec::new();
    for entries in stock.bank(size) {
        tasks.push(entries.iter().rev().map(|entry| entry.exercise()).collect::<Result<_>>()?);
    }
    if tasks.iter().all(Vec::is_empty) {
        return Err(Error::refused(text!(
            "The bank would be empty, because the paper has all numbers of these exercises."
        )));
    }
    let mut xml = Writer::new_with_indent(Vec::new(), ' ', 1);
    quiz(&mut xml, &stock.title, &tasks).expect("memory suffices");
    Ok(String::from_utf8(xml.into_inner()).expect("it has only texts"))
}

fn quiz(xml: &mut Xml, title: &str, tasks: &[Vec<Exercise>]) -> io::Result<()> {
    xml.write_event(Event::Decl(BytesDecl::new("1.0", Some("UTF-8"), None)))?;
    xml.create_element("quiz").write_inner_content(|xml| {
        for (number, exercises) in (1..).zip(tasks).filter(|(_, exercises)| !exercises.is_empty()) {
            let name = format!("{number}. {}", exercises[0].kind().title());
            // In a path, two slashes stand for one. The spaces keep those apart from the separators.
            let [title, name] = [title, &name].map(|it| html(it).replace('/', "//"));
            let path = format!("$course$/top/ {title} / {name}");
            question(xml, "category", |xml| field(xml, "category", &path, None))?;
            for (variant, exercise) in (1..).zip(exercises) {
                question(xml, "cloze", |xml| {
                    field(xml, "name", &format!("{} {variant:03}", exercise.kind().title()), None)?;
                    field(xml, "questiontext", &posed(exercise), Some(drawing(exercise, None)))?;
                    let solved = drawing(exercise, exercise.solution.last());
                    field(xml, "generalfeedback", &solution(exercise), Some(solved))
                })?;
            }
        }
        Ok(())
    })?;
    Ok(())
}

fn question(
    xml: &mut Xml,
    kind: &str,
    content: impl FnOnce(&mut Xml) -> io::Result<()>,
) -> io::Result<()> {
    xml.create_element("question").with_attribute(("type", kind)).write_inner_content(content)?;
    Ok(())
}

/// Writes a text. One with a picture is HTML, and shows that as its [`image`].
fn field(xml: &mut Xml, name: &str, text: &str, picture: Option<Element>) -> io::Result<()> {
    let format = picture.is_some().then_some(("format", "html"));
    xml.create_element(name).with_attributes(format).write_inner_content(|xml| {
        xml.create_element("text").write_text_content(BytesText::new(text))?;
        if let Some(picture) = picture {
            let bytes = BASE64.encode(written(&picture, &palette::on_paper));
            let attributes = [("name", "picture.svg"), ("path", "/"), ("encoding", "base64")];
            xml.create_element("file")
                .with_attributes(attributes)
                .write_text_content(BytesText::new(&bytes))?;
        }
        Ok(())
    })?;
    Ok(())
}

fn image(alt: &str) -> String {
    format!(
        r#"<p><img src="@@PLUGINFILE@@/picture.svg" alt="{}" width="{}" class="img-fluid"></p>"#,
        html(alt),
        1.2 * SIZE[0]
    )
}

/// Escapes a text for HTML, and for the syntax of gaps. XML cannot contain control characters.
fn html(text: &str) -> String {
    let escaped = |sign: char| match sign {
        '&' | '<' | '>' | '"' | '{' | '}' | '#' | '~' | '=' | '%' | '\\' => {
            format!("&#{};", u32::from(sign))
        }
        ..' ' | '\u{fffe}' | '\u{ffff}' => " ".to_owned(),
        _ => sign.to_string(),
    };
    text.chars().map(escaped).collect()
}

/// Returns the question with its gaps. Weights are whole numbers, and all parts weigh the same.
fn posed(exercise: &Exercise) -> String {
    let (question, parts) = match exercise.yes_or_no() {
        Some(YesOrNo { question, part }) => {
            (question, vec![(part.name(), gaps(&part, &|it| *it == part.key))])
        }
        None => {
            let part = |(at, part): (usize, &Part)| {
                (part.name(), gaps(part, &|it| exercise.is_right(at, it)))
            };
            (exercise.question(), exercise.parts.iter().enumerate().map(part).collect())
        }
    };
    let divides = |weight: &usize| parts.iter().all(|(_, gaps)| weight.is_multiple_of(gaps.len()));
    let weight = (1..).find(divides).expect("the product of all counts would do");
    let row = |(name, gaps): &(String, Vec<String>)| {
        let gaps = joined(gaps.iter().map(|it| format!("{{{}:{it}}}", weight / gaps.len())), " ");
        format!(r#"<tr><th scope="row">{}</th><td>{gaps}</td></tr>"#, html(name))
    };
    let facts = exercise.facts();
    let facts =
        joined([&facts.columns].into_iter().chain(&facts.rows).map(|it| it.join(", ")), "; ");
    let rows = joined(parts.iter().map(row), "\n");
    format!(
        "<p>{}</p>\n{}\n<table class=\"table table-sm\"><tbody>\n{rows}\n</tbody></table>",
        html(&question),
        image(&facts)
    )
}

/// Returns the type and the answers of each gap of a part.
fn gaps(part: &Part, is_right: &dyn Fn(&Reply) -> bool) -> Vec<String> {
    // A typed number counts if it rounds to the key, which has at most one decimal.
    let number = |key: &str, wide: &str| format!("NUMERICAL:={key}:0.05~%0%{wide}");
    let Choice { options, count, none } = match &part.input {
        Input::Choice(choice) => choice,
        Input::Number => return vec![number(part.key.typed(), WIDE_NUMBER)],
        Input::Clock(names) => {
            let entries = part.key.clock(names).unwrap_or_default();
            return entries.iter().map(|it| number(&it.to_string(), WIDE_ENTRY)).collect();
        }
    };
    let choice = |kind: &str, wrong: &str, is_right: &dyn Fn(Option<usize>) -> bool| {
        let labels = (0..)
            .map(Some)
            .zip(options.iter().map(String::as_str))
            .chain(none.map(|it| (None, it)));
        // Moodle decodes an answer once before it treats it as HTML. A `#` would begin the answer's feedback:
        // all versions read `\#` as that sign, but only those before MDL-88798 read `&amp;#` so.
        let answer = |(at, label)| {
            [if is_right(at) { "=" } else { wrong }, &html(label).replace("&#", r"&amp;\#")]
                .concat()
        };
        format!("{kind}:{}", joined(labels.map(answer), "~"))
    };
    let key = part.key.chosen();
    match count {
        // Otherwise it would pay to tick everything.
        None => vec![choice("MULTIRESPONSE_H", "%-100%", &|at| {
            at.map_or(key.is_empty(), |it| key.contains(&it))
        })],
        Some(1) => {
            vec![choice("MULTICHOICE", "", &|at| is_right(&Reply::Chosen(Vec::from_iter(at))))]
        }
        Some(_) => {
            key.iter().map(|right| choice("MULTICHOICE", "", &|at| at == Some(*right))).collect()
        }
    }
}

fn solution(exercise: &Exercise) -> String {
    let parts = exercise.solution.chunk_by(|one, next| one.part == next.part).map(|steps| {
        let sentences = joined(steps.iter().map(|it| &it.sentence), " ");
        format!("<p><b>{}:</b> {}</p>", html(&steps[0].title), html(&sentences))
    });
    let (rule, last) =
        (html(exercise.kind().rule()), image(text!("The last step of the solution")));
    format!("<p>{rule}</p>\n{}\n{last}", joined(parts, "\n"))
}
