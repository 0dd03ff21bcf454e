//! The Markdown of lessons as a tree: CommonMark with tables and formulas. HTML, and links of other
//! schemes, stay text.

use std::ops::Range;

use pulldown_cmark::{
    Alignment, BrokenLink, Event, LinkType, Options, Parser, Tag, TextMergeWithOffset,
};

use super::links;
use ringscope_engine::base::NodeId;
use ringscope_lab::Anomaly;

const OPTIONS: Options = Options::ENABLE_TABLES.union(Options::ENABLE_MATH);
/// Markup that is nested more deeply is shown as its source.
const DEEPEST: usize = 24;

/// An event of the parser, with the bytes of the text that it comes from.
type Parsed<'a> = (Event<'a>, Range<usize>);

/// A piece of text with one kind of markup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Span {
    Text(String),
    Code(String),
    Emphasis(Vec<Span>),
    Strong(Vec<Span>),
    /// A link to the web, or to a mail address.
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
    /// Words that stand for a term of the glossary: `[a majority](term:quorum)`. Without a name they are
    /// no term, although they look like one.
    Term {
        name: String,
        words: Vec<Span>,
    },
    Image {
        address: String,
        description: String,
    },
    Formula {
        latex: String,
        is_block: bool,
    },
    LineBreak,
    /// A passage within an item of a list, or within a quote.
    Nested(Passage),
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
        Some(Self::Replica { number, table: table.to_owned(), key: key.replace("%20", " ") })
    }
}

/// A block of prose.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Passage {
    Paragraph(Vec<Span>),
    List {
        is_numbered: bool,
        items: Vec<Vec<Span>>,
    },
    /// A numbered list that does not begin with 1.
    ListFrom {
        first: u64,
        items: Vec<Vec<Span>>,
    },
    /// `##` has level 2.
    Heading {
        level: usize,
        words: Vec<Span>,
    },
    Quote(Vec<Span>),
    Code(String),
    /// The first row is the head. Each column is aligned at its `start`, `center` or `end`.
    Table {
        columns: Vec<&'static str>,
        rows: Vec<Vec<Vec<Span>>>,
    },
    Rule,
}

/// Parses prose that is not part of a file. `names`: names of events.
pub fn passages(text: &str, names: &[&str]) -> Vec<Passage> {
    Document::new("", "").passages(text, names)
}

/// The same for the markup within one line.
pub fn spans(text: &str, names: &[&str]) -> Vec<Span> {
    Document::new("", "").spans(text, names)
}

/// A file whose texts are parsed one by one.
pub struct Document<'a> {
    /// Has the definitions of links, which can be anywhere in the file.
    prose: &'a str,
    address: &'a str,
}

impl<'a> Document<'a> {
    pub fn new(prose: &'a str, address: &'a str) -> Self {
        Self { prose, address }
    }

    pub fn passages(&self, text: &str, names: &[&str]) -> Vec<Passage> {
        let mut whole = None;
        let defined = |link: BrokenLink<'_>| {
            let whole = whole.get_or_insert_with(|| Parser::new_ext(self.prose, OPTIONS));
            let definition = whole.reference_definitions().get(&link.reference)?;
            Some((definition.dest.to_string().into(), "".into()))
        };
        let parser = Parser::new_with_broken_link_callback(text, OPTIONS, Some(defined));
        let events = &mut TextMergeWithOffset::new(parser.into_offset_iter());
        let passage = |span| match span {
            Span::Nested(passage) => passage,
            other => Passage::Paragraph(vec![other]),
        };
        let mut reader = Reader { events, text, names, address: self.address, depth: 0 };
        reader.content().into_iter().map(passage).collect()
    }

    pub fn spans(&self, text: &str, names: &[&str]) -> Vec<Span> {
        // After a first word, an answer such as "> 2" or "3." begins no quote and no list.
        let line = format!("a {}", text.replace(['\n', '\r'], " "));
        let Some(Passage::Paragraph(mut spans)) = self.passages(line.trim_end(), names).pop()
        else {
            return Vec::new();
        };
        if let Some(Span::Text(first)) = spans.first_mut() {
            *first = first.get(2..).unwrap_or_default().to_owned();
        }
        spans.retain(|span| !matches!(span, Span::Text(text) if text.is_empty()));
        spans
    }
}

struct Reader<'a, 'text> {
    events: &'a mut dyn Iterator<Item = Parsed<'text>>,
    text: &'text str,
    names: &'a [&'a str],
    address: &'a str,
    depth: usize,
}

impl Reader<'_, '_> {
    /// Reads up to the end of the open element.
    fn content(&mut self) -> Vec<Span> {
        let mut spans = Vec::new();
        self.depth += 1;
        while let Some((event, place)) = self.events.next() {
            let source = &self.text[place.clone()];
            let span = match event {
                Event::End(_) => break,
                Event::Start(tag) => {
                    self.element(tag).unwrap_or_else(|| Span::Text(source.to_owned()))
                }
                Event::Text(text) => {
                    let is_escaped =
                        self.text[..place.start].ends_with('\\') || source.contains("\\{");
                    spans.extend(with_events(&text, if is_escaped { &[] } else { self.names }));
                    continue;
                }
                Event::Code(code) => Span::Code(code.to_string()),
                Event::InlineMath(latex) => {
                    Span::Formula { latex: latex.to_string(), is_block: false }
                }
                Event::DisplayMath(latex) => {
                    Span::Formula { latex: latex.to_string(), is_block: true }
                }
                Event::SoftBreak => Span::Text(" ".to_owned()),
                Event::HardBreak => Span::LineBreak,
                Event::Rule => Span::Nested(Passage::Rule),
                _ => Span::Text(source.to_owned()),
            };
            spans.push(span);
        }
        self.depth -= 1;
        spans
    }

    /// Reads an element that has begun. None if it is to be shown as its source.
    fn element(&mut self, tag: Tag<'_>) -> Option<Span> {
        if self.depth > DEEPEST {
            self.plain_text();
            return None;
        }
        Some(match tag {
            Tag::Emphasis => Span::Emphasis(self.content()),
            Tag::Strong => Span::Strong(self.content()),
            Tag::Link { link_type: LinkType::Email, dest_url, .. } => {
                self.link(&format!("mailto:{dest_url}"))?
            }
            Tag::Link { dest_url, .. } => self.link(&dest_url)?,
            Tag::Image { dest_url, .. } => Span::Image {
                description: self.plain_text(),
                address: links::image(&dest_url, self.address)?,
            },
            block => Span::Nested(self.passage(block)),
        })
    }

    fn passage(&mut self, tag: Tag<'_>) -> Passage {
        match tag {
            Tag::Heading { level, .. } => {
                Passage::Heading { level: level as usize, words: self.content() }
            }
            Tag::BlockQuote(_) => Passage::Quote(self.content()),
            Tag::CodeBlock(_) => Passage::Code(self.plain_text()),
            Tag::List(Some(first)) if first != 1 => {
                Passage::ListFrom { first, items: self.children(Self::content) }
            }
            Tag::List(first) => {
                Passage::List { is_numbered: first.is_some(), items: self.children(Self::content) }
            }
            Tag::Table(columns) => {
                let side = |column| match column {
                    Alignment::None | Alignment::Left => "start",
                    Alignment::Center => "center",
                    Alignment::Right => "end",
                };
                let rows = self.children(|row| row.children(Self::content));
                Passage::Table { columns: columns.into_iter().map(side).collect(), rows }
            }
            _ => Passage::Paragraph(self.content()),
        }
    }

    fn link(&mut self, to: &str) -> Option<Span> {
        let words = self.content();
        if let Some(name) = to.strip_prefix("term:") {
            return Some(Span::Term { name: name.to_owned(), words });
        }
        Some(match (RingPlace::parse(to), to.strip_prefix("find:").and_then(Anomaly::named)) {
            (Some(of), _) => Span::Spot { of, words },
            (_, Some(anomaly)) => Span::Search { anomaly, words },
            _ => Span::Link { to: links::link(to, self.address)?, words },
        })
    }

    /// Reads the items of a list, the rows of a table, or the cells of a row.
    fn children<T>(&mut self, read: fn(&mut Self) -> T) -> Vec<T> {
        std::iter::from_fn(|| matches!(self.events.next()?.0, Event::Start(_)).then(|| read(self)))
            .collect()
    }

    /// Reads up to the end of the open element, and leaves out all markup.
    fn plain_text(&mut self) -> String {
        let (mut all, mut open) = (String::new(), 1);
        while open > 0
            && let Some((event, _)) = self.events.next()
        {
            match event {
                Event::Start(_) => open += 1,
                Event::End(_) => open -= 1,
                Event::Text(text) | Event::Code(text) => all += &text,
                _ => all.push(' '),
            }
        }
        all
    }
}

/// Divides a text at each `{name}` of an event.
fn with_events(text: &str, names: &[&str]) -> Vec<Span> {
    let mut parts = text.split('{');
    let (mut spans, mut plain) = (Vec::new(), parts.next().unwrap_or_default().to_owned());
    let event = |(name, rest)| Some((names.iter().position(|it| *it == name)?, rest));
    for part in parts {
        match part.split_once('}').and_then(event) {
            Some((at, rest)) => spans.extend([
                Span::Text(std::mem::replace(&mut plain, String::from(rest))),
                Span::Event(at),
            ]),
            None => plain.extend(["{", part]),
        }
    }
    spans.push(Span::Text(plain));
    spans
}

#[cfg(test)]
mod tests;
