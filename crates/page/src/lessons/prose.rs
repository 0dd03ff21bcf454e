//! Parses the Markdown that lessons may use: paragraphs, lists, `code`, *emphasis*, **strong
//! emphasis**, and links. Everything else stays plain text, so a lesson cannot contain HTML.

use ringscope_engine::base::NodeId;
use ringscope_lab::Anomaly;

/// A piece of text with one kind of markup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Span {
    Text(String),
    Code(String),
    Emphasis(Vec<Span>),
    Strong(Vec<Span>),
    /// A link to an address that begins with `http://` or `https://`.
    Link {
        to: String,
        words: Vec<Span>,
    },
    /// `{name}`: a reference to an event, as the index of its name among the known names.
    Event(usize),
    /// Words that point to something on the ring.
    Spot {
        of: RingPlace,
        words: Vec<Span>,
    },
    /// Words that open the search for an anomaly: `[search your cluster](find:stale-read)`
    Search {
        anomaly: Anomaly,
        words: Vec<Span>,
    },
}

/// A place on the ring that a lesson can point to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RingPlace {
    /// `[the coordinator](node:C)`
    Node(NodeId),
    /// `[its second replica](replica:2/Airports/SEA)`
    Replica { number: usize, table: String, key: String },
}

impl RingPlace {
    fn parse(text: &str) -> Option<Self> {
        if let Some(node) = text.strip_prefix("node:") {
            return node.parse().ok().map(Self::Node);
        }
        let (number, item) = text.strip_prefix("replica:")?.split_once('/')?;
        let (table, key) = item.split_once('/')?;
        let number = number.parse().ok().filter(|number| *number > 0)?;
        Some(Self::Replica { number, table: table.to_owned(), key: key.to_owned() })
    }
}

/// A paragraph or a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Passage {
    Paragraph(Vec<Span>),
    List { is_numbered: bool, items: Vec<Vec<Span>> },
}

/// Parses text between two empty lines into paragraphs and lists. `names`: names of events. A list
/// may directly follow the sentence that introduces it.
pub fn passages(text: &str, names: &[&str]) -> Vec<Passage> {
    // The text of each paragraph or list item; for an item, also whether its list is numbered.
    let mut pieces: Vec<(Option<bool>, String)> = Vec::new();
    for line in text.lines() {
        match (item(line), pieces.last_mut()) {
            (Some((is_numbered, words)), _) => pieces.push((Some(is_numbered), words.to_owned())),
            (None, Some((_, piece))) => {
                piece.push(' ');
                piece.push_str(line.trim());
            }
            (None, None) => pieces.push((None, line.trim().to_owned())),
        }
    }
    let mut passages: Vec<Passage> = Vec::new();
    for (kind, piece) in pieces {
        let words = spans(&piece, names);
        match (kind, passages.last_mut()) {
            (Some(kind), Some(Passage::List { is_numbered, items })) if *is_numbered == kind => {
                items.push(words);
            }
            (Some(is_numbered), _) => {
                passages.push(Passage::List { is_numbered, items: vec![words] });
            }
            (None, _) => passages.push(Passage::Paragraph(words)),
        }
    }
    passages
}

/// Parses a list item: whether the list is numbered, and the item's text.
fn item(line: &str) -> Option<(bool, &str)> {
    let line = line.trim_start();
    if let Some(words) = line.strip_prefix("- ").or_else(|| line.strip_prefix("* ")) {
        return Some((false, words));
    }
    let (number, words) = line.split_once(". ")?;
    let is_number = (1..=3).contains(&number.len()) && number.bytes().all(|b| b.is_ascii_digit());
    is_number.then_some((true, words))
}

/// Parses the markup within a text. `names`: names of events.
pub fn spans(text: &str, names: &[&str]) -> Vec<Span> {
    let mut spans = Vec::new();
    let mut plain = String::new();
    let mut rest = text;
    while let Some(at) = rest.find(['`', '*', '[', '{', '\\']) {
        let (before, here) = rest.split_at(at);
        plain += before;
        if let Some((span, after)) = marked(here, names) {
            if !plain.is_empty() {
                spans.push(Span::Text(std::mem::take(&mut plain)));
            }
            spans.push(span);
            rest = after;
        } else {
            // A backslash makes the mark after it a plain character.
            let escaped = here.strip_prefix('\\').filter(|it| it.starts_with(is_mark));
            let here = escaped.unwrap_or(here);
            plain += &here[..1];
            rest = &here[1..];
        }
    }
    plain += rest;
    if !plain.is_empty() {
        spans.push(Span::Text(plain));
    }
    spans
}

fn is_mark(character: char) -> bool {
    character.is_ascii_punctuation()
}

/// Parses the markup at the start of a text, and returns it with the rest; `None` if there is none.
fn marked<'a>(text: &'a str, names: &[&str]) -> Option<(Span, &'a str)> {
    if let Some(rest) = text.strip_prefix('`') {
        let (code, after) = rest.split_once('`').filter(|(code, _)| !code.is_empty())?;
        return Some((Span::Code(code.to_owned()), after));
    }
    if let Some(rest) = text.strip_prefix("**") {
        let (inner, after) = between(rest, "**")?;
        return Some((Span::Strong(spans(inner, names)), after));
    }
    if let Some(rest) = text.strip_prefix('*') {
        let (inner, after) = between(rest, "*")?;
        return Some((Span::Emphasis(spans(inner, names)), after));
    }
    if let Some(rest) = text.strip_prefix('[') {
        let (words, rest) = rest.split_once("](")?;
        if let Some((of, after)) = rest.split_once(')')
            && let Some(of) = RingPlace::parse(of)
        {
            return Some((Span::Spot { of, words: spans(words, names) }, after));
        }
        if let Some((name, after)) = rest.strip_prefix("find:").and_then(|it| it.split_once(')'))
            && let Some(anomaly) = Anomaly::named(name)
        {
            return Some((Span::Search { anomaly, words: spans(words, names) }, after));
        }
        let (to, after) = address(rest)?;
        return Some((Span::Link { to: to.to_owned(), words: spans(words, names) }, after));
    }
    let (name, after) = text.strip_prefix('{')?.split_once('}')?;
    let at = names.iter().position(|other| *other == name)?;
    Some((Span::Event(at), after))
}

/// Returns the text up to the closing mark, and the rest. The text may not have a space at either
/// end, so `2 * 3 * 4` has no emphasis.
fn between<'a>(text: &'a str, mark: &str) -> Option<(&'a str, &'a str)> {
    let (inner, after) = text.split_once(mark)?;
    let is_whole = !inner.is_empty() && inner.trim() == inner;
    is_whole.then_some((inner, after))
}

/// Returns the address of a link, and the text after its closing parenthesis. The address can
/// itself contain pairs of parentheses.
fn address(text: &str) -> Option<(&str, &str)> {
    let is_web = text.starts_with("https://") || text.starts_with("http://");
    let mut depth = 0;
    for (at, character) in text.char_indices().filter(|_| is_web) {
        match character {
            '(' => depth += 1,
            ')' if depth == 0 => return Some((&text[..at], &text[at + 1..])),
            ')' => depth -= 1,
            _ if character.is_whitespace() => return None,
            _ => {}
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn as_html(spans: &[Span]) -> String {
        let one = |span: &Span| match span {
            Span::Text(text) => text.clone(),
            Span::Code(code) => format!("<code {code}>"),
            Span::Emphasis(inner) => format!("<em {}>", as_html(inner)),
            Span::Strong(inner) => format!("<strong {}>", as_html(inner)),
            Span::Link { to, words } => format!("<a {to} {}>", as_html(words)),
            Span::Event(at) => format!("<event {at}>"),
            Span::Spot { of, words } => format!("<{of:?} {}>", as_html(words)),
            Span::Search { anomaly, words } => format!("<{anomaly:?} {}>", as_html(words)),
        };
        spans.iter().map(one).collect()
    }

    #[test]
    fn marks_are_known_and_everything_else_is_text() {
        for (text, expected) in [
            ("a *b* **c `d*`** e", "a <em b> <strong c <code d*>> e"),
            ("2 * 3 * 4 and *open", "2 * 3 * 4 and *open"),
            (r"\*not\* C:\x", r"*not* C:\x"),
            ("[a *b*](https://x.org/y_(z)) c", "<a https://x.org/y_(z) a <em b>> c"),
            ("[a](javascript:alert(1)) [b](/c)", "[a](javascript:alert(1)) [b](/c)"),
            ("<b onclick=x>é</b>", "<b onclick=x>é</b>"),
            ("at {two}, not {three}", "at <event 1>, not {three}"),
            ("[a *b*](node:C) c", "<Node(NodeId(2)) a <em b>> c"),
            ("[it](replica:2/T/a/b)", r#"<Replica { number: 2, table: "T", key: "a/b" } it>"#),
            ("[a *b*](find:lost-write) c", "<LostWrite a <em b>> c"),
            ("[a](find:it) b", "[a](find:it) b"),
            ("[a](node:x!) [b](replica:0/T/a)", "[a](node:x!) [b](replica:0/T/a)"),
        ] {
            assert_eq!(as_html(&spans(text, &["one", "two"])), expected, "{text}");
        }
    }

    #[test]
    fn a_list_may_follow_its_introduction() {
        let passages =
            passages("Two\nthings:\n- one\n  and more\n- *two*\n1. first\n2. second", &[]);
        let texts: Vec<String> = passages
            .iter()
            .map(|passage| match passage {
                Passage::Paragraph(words) => format!("p {}", as_html(words)),
                Passage::List { is_numbered, items } => {
                    let items: Vec<String> = items.iter().map(|item| as_html(item)).collect();
                    format!("{is_numbered} {}", items.join("|"))
                }
            })
            .collect();
        assert_eq!(texts, ["p Two things:", "false one and more|<em two>", "true first|second"]);
    }

    proptest! {
        #[test]
        fn any_text_can_be_parsed(text in "[ -~\n`*\\[\\]()é{}]{0,200}") {
            let _ = passages(&text, &[]);
        }
    }
}
