//! Renders the title and the first paragraphs of each bundled lesson, which `www/entrance` shows until
//! the engine has loaded.

use super::translation::read_whole;
use anyhow::{Result, anyhow};
use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Parser, Tag, TagEnd, html};
use serde_json::Value;
use std::path::Path;

/// Returns the HTML of these lessons by their paths.
pub fn lesson_starts(folder: &Path, paths: &[String]) -> Result<Value> {
    let start = |path: &String| {
        let text = read_whole(&folder.join(path)).map_err(|error| anyhow!(error))?;
        Ok((path.clone(), start_of(&text)))
    };
    paths.iter().map(start).collect()
}

/// The start ends before the first block that needs the engine, or before the heading of the second step.
fn start_of(lesson: &str) -> String {
    let (mut start, mut blocks) = (String::new(), 0);
    let mut events = Parser::new(lesson).into_offset_iter();
    while let Some((Event::Start(block), place)) = events.next() {
        let end = Event::End(block.to_end());
        let content: Vec<_> = events.by_ref().map(|it| it.0).take_while(|it| *it != end).collect();
        let tag = match &block {
            Tag::Heading { level: HeadingLevel::H1, .. } => "h1",
            Tag::Heading { .. } if blocks == 1 => "h4",
            Tag::Paragraph if lesson[place].starts_with("Source:") => continue,
            Tag::Paragraph => "p",
            Tag::CodeBlock(CodeBlockKind::Fenced(kind))
                if ["options", "setup", "view"].iter().any(|it| kind.starts_with(it)) =>
            {
                continue;
            }
            _ => break,
        };
        blocks += 1;
        start += &format!("<{tag}>");
        html::push_html(&mut start, content.into_iter().map(without_link));
        start += &format!("</{tag}>");
    }
    start
}

/// A lesson's links point to the ring or to the glossary, which are not there yet.
fn without_link(event: Event<'_>) -> Event<'_> {
    match event {
        Event::Start(Tag::Link { dest_url, .. }) if dest_url.starts_with("term:") => {
            Event::InlineHtml("<span>".into())
        }
        Event::Start(Tag::Link { .. }) => Event::InlineHtml("<span class=\"link\">".into()),
        Event::End(TagEnd::Link) => Event::InlineHtml("</span>".into()),
        Event::SoftBreak => Event::Text(" ".into()),
        other => other,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_start_is_the_text_of_the_first_step_before_its_question() {
        let head = "# A & B\nSource: a book\n\n```setup\ncluster\n```\n\n## One\n\n*Two*\n[three](node:A)\n\n";
        let start =
            r#"<h1>A &amp; B</h1><h4>One</h4><p><em>Two</em> <span class="link">three</span></p>"#;
        for rest in ["```predict\nWhy?\n```\n\nA secret.", "## The next step\n\nLater."] {
            assert_eq!(start_of(&format!("{head}{rest}")), start);
        }
    }
}
