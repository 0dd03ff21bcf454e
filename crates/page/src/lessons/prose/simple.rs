//! The simplest Markdown: paragraphs with code, emphasis and links, none of them inside another.
//!
//! It gives the same events as the library, or none if a text might mean more than that. A test
//! compares the two.

use std::ops::Range;

use pulldown_cmark::{Event, LinkType, Tag};

use super::Parsed;

pub fn parse(text: &str) -> Option<Vec<Parsed<'_>>> {
    let (mut events, mut start) = (Vec::new(), 0);
    for paragraph in text.split_inclusive("\n\n") {
        let content = paragraph.trim_matches('\n');
        let from = start + paragraph.len() - paragraph.trim_start_matches('\n').len();
        start += paragraph.len();
        if !content.is_empty() {
            content.split('\n').all(is_ordinary_line).then_some(())?;
            let place = from..from + content.len();
            events.push((Event::Start(Tag::Paragraph), place.clone()));
            push_inline(text, place.clone(), &mut events)?;
            events.push((Event::End(Tag::Paragraph.to_end()), place));
        }
    }
    Some(events)
}

/// Whether a line begins no other block than a paragraph, and has no white space at its ends.
fn is_ordinary_line(line: &str) -> bool {
    let rest = line.trim_start_matches(|it: char| it.is_ascii_digit());
    let is_numbered = rest.len() < line.len() && rest.starts_with(['.', ')']);
    let begins_with_word = line.trim_start_matches('*').starts_with(char::is_alphanumeric);
    (begins_with_word || line.starts_with(['`', '[', '{', '(', '“', '„']))
        && !is_numbered
        && !line.ends_with(char::is_whitespace)
}

fn push_inline<'a>(text: &'a str, place: Range<usize>, events: &mut Vec<Parsed<'a>>) -> Option<()> {
    let mut at = place.start;
    while let Some(start) = text[at..place.end].find(['`', '*', '[']).map(|found| at + found) {
        push_words(text, at..start, events)?;
        let rest = &text[start..place.end];
        let (tag, inner, length) = match rest.as_bytes()[0] {
            b'`' => code(rest)?,
            b'[' if !text[..start].ends_with('!') => link(rest)?,
            b'*' => emphasis(&text[..start], rest)?,
            _ => return None,
        };
        let (inner, whole) = (start + inner.start..start + inner.end, start..start + length);
        at = whole.end;
        let Some(tag) = tag else {
            events.push((Event::Code(text[inner].into()), whole));
            continue;
        };
        let end = tag.to_end();
        events.push((Event::Start(tag), whole.clone()));
        push_words(text, inner, events)?;
        events.push((Event::End(end), whole));
    }
    push_words(text, at..place.end, events)
}

/// Markup at the start of a text: its tag unless it is code, the bytes of its content, and its length.
type Markup<'a> = (Option<Tag<'a>>, Range<usize>, usize);

fn code(text: &str) -> Option<Markup<'_>> {
    let (code, after) = text[1..].split_once('`')?;
    let is_plain = !code.is_empty() && code.trim() == code && !code.contains(['\n', '|']);
    (is_plain && !after.starts_with('`')).then(|| (None, 1..1 + code.len(), code.len() + 2))
}

fn link(text: &str) -> Option<Markup<'_>> {
    let (words, rest) = text[1..].split_once("](")?;
    let (to, _) = rest.split_once(')')?;
    let is_plain = to.chars().all(|it| it.is_alphanumeric() || ":/.-_#?=%~".contains(it));
    let (dest_url, title, id) = (to.into(), "".into(), "".into());
    let tag = Tag::Link { link_type: LinkType::Inline, dest_url, title, id };
    is_plain.then(|| (Some(tag), 1..1 + words.len(), words.len() + to.len() + 4))
}

/// Emphasis of whole words. Within a word, or beside punctuation, CommonMark has many more rules.
fn emphasis<'a>(before: &str, text: &'a str) -> Option<Markup<'a>> {
    let (stars, tag) =
        if text.starts_with("**") { ("**", Tag::Strong) } else { ("*", Tag::Emphasis) };
    let (words, after) = text[stars.len()..].split_once(stars)?;
    let joins = |it: char| it.is_alphanumeric() || it == '*';
    let is_whole = words.starts_with(char::is_alphanumeric)
        && words.ends_with(char::is_alphanumeric)
        && !before.ends_with(joins)
        && !after.starts_with(joins);
    let end = stars.len() + words.len();
    is_whole.then(|| (Some(tag), stars.len()..end, end + stars.len()))
}

/// Adds text that has no markup.
fn push_words<'a>(text: &'a str, place: Range<usize>, events: &mut Vec<Parsed<'a>>) -> Option<()> {
    let mut at = place.start;
    for (number, line) in text[place].split('\n').enumerate() {
        if line.contains(|it: char| "`*[]\\$|&_<".contains(it) || it.is_control()) {
            return None;
        }
        events.extend((number > 0).then(|| (Event::SoftBreak, at - 1..at)));
        events.extend((!line.is_empty()).then(|| (Event::Text(line.into()), at..at + line.len())));
        at += line.len() + 1;
    }
    Some(())
}
