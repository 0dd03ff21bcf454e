//! Finds the objects with items in JSON text that arrives in pieces.
//!
//! Everything in the place of an item is a row, also `null` or a word, so that it can be reported.
//! After a row with a missing quote or bracket, the syntax no longer shows where rows begin. The
//! indentation does: the search continues at the next line with a bracket that is not further right.

use super::Shape;
use super::row::{InString, Step, Syntax, is_line_end};

/// Limit on the size of a row. An item has at most 400 KB, and in JSON each of its bytes may take
/// six.
pub const LONGEST_ROW: usize = 4 << 20;

/// Limit on the length of a table's name.
const LONGEST_NAME: usize = 255;

/// Limit on the arrays and objects around an item. The deepest known form has three.
const DEEPEST: usize = 16;

/// Finds the objects of a text, one after the other.
pub struct Elements {
    shape: Shape,
    /// The arrays and objects around the present position.
    around: Vec<Level>,
    state: ReadingState,
    /// Up to here, the text has been searched.
    at: usize,
    place: Place,
    /// The last byte outside of rows and strings that is not white space.
    last: u8,
    /// The last string outside of rows. It may be the name of a member.
    string: Vec<u8>,
    /// Whether the last outermost value has a list of items, and whether any was an array.
    has_list: bool,
    has_outer_array: bool,
}

struct Level {
    is_array: bool,
    /// The name of the member that is being read.
    member: Box<str>,
}

#[derive(Clone, Copy)]
enum ReadingState {
    Between(InString),
    Comment,
    BlockComment,
    Row {
        begin: usize,
        place: Place,
        syntax: Syntax,
    },
    /// In the rest of a broken row, which began at this place.
    Skipping(Place),
}

/// A position in a line.
#[derive(Clone, Copy, Default)]
struct Place {
    line: u64,
    column: usize,
    /// Length of the line's leading white space, up to the position.
    indent: usize,
    /// Number of arrays and objects around the beginning of the line.
    levels: usize,
}

impl Place {
    fn is_first(&self) -> bool {
        self.column == self.indent
    }

    /// Whether a byte at this place is no part of the broken row that began at `row`.
    fn is_after(&self, row: &Self, byte: u8) -> bool {
        let most = match byte {
            b'{' | b'[' => row.column,
            b'}' | b']' => row.indent,
            _ => return false,
        };
        self.line > row.line && self.is_first() && self.column <= most
    }
}

/// The result of a search.
#[derive(Debug, PartialEq, Eq)]
pub enum Found {
    /// A row from `begin` to `end`, and the table that the text names for it.
    Element { begin: usize, end: usize, table: Option<Box<str>> },
    /// A row that is invalid or too long by `end`. The next call must pass the text from `begin` on.
    Broken { begin: usize, end: usize },
    /// An outermost object ends before this position, and had no list of items.
    NoList(usize),
    /// More of the text is needed. What comes before `used` is not.
    More { used: usize },
    /// The text nests too deep from this character on.
    TooDeep(usize),
}

impl Elements {
    pub fn new(shape: Shape) -> Self {
        Self {
            shape,
            around: Vec::new(),
            state: ReadingState::Between(InString::No),
            at: 0,
            place: Place::default(),
            last: b' ',
            string: Vec::new(),
            has_list: false,
            has_outer_array: false,
        }
    }

    /// Returns the next row. The next call must pass the text after it or, if more is needed, the
    /// text from `used` on with more of it. `is_over` says that the text has the end of the file.
    pub fn next(&mut self, text: &[u8], is_over: bool) -> Found {
        while let Some(byte) = text.get(self.at).copied() {
            let found = match &mut self.state {
                ReadingState::Row { begin, place, syntax } => match (syntax.step(byte), *begin) {
                    (Step::Inside, begin) if self.at - begin < LONGEST_ROW => None,
                    (Step::Last, begin) => {
                        self.pass(byte);
                        Some(self.element(begin))
                    }
                    (Step::After, begin) => Some(self.element(begin)),
                    (Step::Unclosed, begin) if place.line == self.place.line => {
                        Some(self.element(begin))
                    }
                    (_, begin) => {
                        let (place, is_object) = (*place, syntax.is_object());
                        Some(self.broken(begin, self.at + 1, place, is_object))
                    }
                },
                _ => self.outside(byte),
            };
            if let Some(found) = found {
                self.at = 0;
                return found;
            }
            self.pass(byte);
        }
        let ReadingState::Row { begin, place, syntax } = self.state else {
            return Found::More { used: std::mem::take(&mut self.at) };
        };
        let found = match is_over {
            true if !syntax.is_object() => self.element(begin),
            true if syntax.lacks_quote || has_row(&text[begin..], place.column) => {
                self.broken(begin, self.at, place, true)
            }
            _ => {
                self.at -= begin;
                self.state = ReadingState::Row { begin: 0, place, syntax };
                return Found::More { used: begin };
            }
        };
        self.at = 0;
        found
    }

    /// Whether the text may end here, or the row with its end was reported already.
    pub fn is_complete(&self) -> bool {
        match self.state {
            ReadingState::Row { .. } | ReadingState::BlockComment => false,
            ReadingState::Skipping(_) => true,
            ReadingState::Between(_) | ReadingState::Comment => self.around.is_empty(),
        }
    }

    /// Moves to the position after a byte.
    fn pass(&mut self, byte: u8) {
        self.at += 1;
        let place = &mut self.place;
        if is_line_end(byte) {
            *place = Place { line: place.line + 1, levels: self.around.len(), ..Place::default() };
        } else {
            place.indent += usize::from(place.is_first() && byte.is_ascii_whitespace());
            place.column += 1;
        }
    }

    /// Ends a row at the present position.
    fn element(&mut self, begin: usize) -> Found {
        (self.state, self.last) = (ReadingState::Between(InString::No), b'}');
        Found::Element { begin, end: self.at, table: self.table() }
    }

    /// Goes back to the beginning of a row: it may seem to contain the rows after it.
    fn broken(&mut self, begin: usize, end: usize, place: Place, is_object: bool) -> Found {
        // A row without its opening brace begins with a member, which is further right than its end.
        let indent = place.indent.saturating_sub(usize::from(!is_object));
        (self.state, self.place) = (ReadingState::Skipping(Place { indent, ..place }), place);
        Found::Broken { begin, end }
    }

    /// Takes a byte that is not in a row.
    fn outside(&mut self, byte: u8) -> Option<Found> {
        match self.state {
            ReadingState::Skipping(row) if !self.place.is_after(&row, byte) => {
                // A line that ends with a bracket closes what it has opened, such as a page of a scan.
                if is_line_end(byte) && self.place.line == row.line && b"]}".contains(&self.last) {
                    self.around.truncate(row.levels);
                }
                if !byte.is_ascii_whitespace() {
                    self.last = byte;
                }
            }
            ReadingState::Skipping(_) => {
                (self.state, self.last) = (ReadingState::Between(InString::No), b',');
                return self.between(byte);
            }
            ReadingState::BlockComment if [self.last, byte] == *b"*/" => {
                (self.state, self.last) = (ReadingState::Between(InString::No), b' ');
            }
            ReadingState::BlockComment => self.last = byte,
            _ if is_line_end(byte) => self.state = ReadingState::Between(InString::No),
            ReadingState::Between(InString::No) if !byte.is_ascii_whitespace() => {
                return self.between(byte);
            }
            ReadingState::Between(string) if string != InString::No => {
                let string = string.after(byte);
                self.state = ReadingState::Between(string);
                if string == InString::Yes && self.string.len() < LONGEST_NAME {
                    self.string.push(byte);
                }
            }
            _ => {}
        }
        None
    }

    /// Takes a byte between rows that is neither white space nor in a string.
    fn between(&mut self, byte: u8) -> Option<Found> {
        let last = std::mem::replace(&mut self.last, byte);
        let row =
            ReadingState::Row { begin: self.at, place: self.place, syntax: Syntax::new(byte) };
        let is_in_object = self.around.last().is_some_and(|level| !level.is_array);
        match byte {
            b',' => {}
            // In an object, this follows a list that was closed too early.
            b'{' if self.is_at_element() || is_in_object && last == b',' => self.state = row,
            b'{' | b'[' if self.around.len() == DEEPEST => return Some(Found::TooDeep(self.at)),
            b'{' | b'[' => {
                if self.around.is_empty() {
                    self.has_list = false;
                    self.has_outer_array |= byte == b'[';
                }
                self.around.push(Level { is_array: byte == b'[', member: "".into() });
                self.has_list |= self.is_in_list();
            }
            // A bracket that closes nothing hides no item.
            b'}' | b']' if self.around.is_empty() || is_in_object != (byte == b'}') => {}
            b'}' | b']' => {
                self.around.pop();
                if self.around.is_empty() && !self.has_list {
                    self.pass(byte);
                    return Some(Found::NoList(self.at));
                }
            }
            b'#' => self.state = ReadingState::Comment,
            b'/' if last == b'/' => (self.state, self.last) = (ReadingState::Comment, b' '),
            b'*' if last == b'/' => (self.state, self.last) = (ReadingState::BlockComment, b' '),
            b'/' => {}
            _ if self.around.is_empty() || self.is_at_element() => self.state = row,
            b'"' => {
                self.state = ReadingState::Between(InString::Yes);
                self.string.clear();
            }
            b':' => {
                let member: Box<str> = String::from_utf8_lossy(&self.string).into();
                // A response without any table has no array.
                self.has_list |=
                    matches!(self.shape, Shape::Arrays(Some(held)) if *held == *member);
                if let Some(level) = self.around.last_mut() {
                    level.member = member;
                }
            }
            _ => {}
        }
        None
    }

    /// Whether an object that begins here has an item.
    fn is_at_element(&self) -> bool {
        match (self.shape, self.around.is_empty()) {
            (Shape::Arrays(held), true) => held.is_none() && self.has_outer_array,
            (_, is_outermost) => is_outermost || self.is_in_list(),
        }
    }

    /// Whether the position is directly in an array of items.
    fn is_in_list(&self) -> bool {
        let is_held = match (self.shape, self.around.first()) {
            (Shape::Arrays(Some(held)), Some(outer)) => outer.is_array || *outer.member == *held,
            _ => true,
        };
        is_held && self.around.last().is_some_and(|level| level.is_array)
    }

    /// Returns the name of the table, if this is a list of items by table.
    fn table(&self) -> Option<Box<str>> {
        let Shape::Arrays(held) = self.shape else { return None };
        let named = self.around.iter().rev().find(|level| !level.is_array)?;
        (held != Some(&*named.member)).then(|| named.member.clone())
    }
}

/// Whether a line after the first one begins with an object, not further right than `column`.
fn has_row(text: &[u8], column: usize) -> bool {
    text.split(|byte| is_line_end(*byte)).skip(1).any(|line| {
        let rest = line.trim_ascii_start();
        rest.starts_with(b"{") && line.len() - rest.len() <= column
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Finds the elements of a text that arrives in pieces of any size, each after its table.
    fn elements(shape: Shape, text: &str) -> Vec<String> {
        let in_pieces = |size: usize| {
            let mut elements = Elements::new(shape);
            let (mut found, mut from, mut end) = (Vec::new(), 0, 0);
            loop {
                match elements.next(&text.as_bytes()[from..end], end == text.len()) {
                    Found::Element { begin, end, table } => {
                        let table = table.map_or(String::new(), |table| format!("{table}: "));
                        found.push(format!("{table}{}", &text[from + begin..from + end]));
                        from += end;
                    }
                    Found::More { used } => {
                        from += used;
                        if end == text.len() {
                            found.extend((!elements.is_complete()).then(|| "cut off".to_owned()));
                            return found;
                        }
                        end = text.len().min(end + size);
                    }
                    Found::Broken { begin, end } => {
                        found.push(format!("! {}", &text[from + begin..from + end]));
                        from += begin;
                    }
                    Found::NoList(end) => {
                        found.push("no list".to_owned());
                        from += end;
                    }
                    Found::TooDeep(_) => {
                        found.push("too deep".to_owned());
                        return found;
                    }
                }
            }
        };
        let whole = in_pieces(usize::MAX >> 1);
        (1..6).for_each(|size| assert_eq!(in_pieces(size), whole, "in pieces of {size}"));
        whole
    }

    #[test]
    fn the_objects_with_items_are_found() {
        let arrays = Shape::Arrays;
        for (shape, text, found) in [
            (
                Shape::Objects,
                "{\n\"a\":\"}\\\"{\"\n}\n{\"b\":[{}]}",
                &["{\n\"a\":\"}\\\"{\"\n}", "{\"b\":[{}]}"][..],
            ),
            (Shape::Objects, "{\"a\":1}\nend", &["{\"a\":1}", "end"]),
            (Shape::Objects, "{\"a\":{}", &["cut off"]),
            (arrays(None), "[{\"a\":1}, {\"b\":{}}\n]", &["{\"a\":1}", "{\"b\":{}}"]),
            (arrays(None), "[1, \"x\"]", &["1, \"x\""]),
            (arrays(None), "[[{}], // {\"a\":1}\n/* a, {} */ {}]\n{}", &["{}", "{}", "{}"]),
            (arrays(None), "[{\"a\":1,{\"b\":2]", &["{\"a\":1,", "{\"b\":2"]),
            (arrays(None), "[\n {\"a\":\n {},\n {}\n]", &["! {\"a\":\n {},\n {", "{}", "{}"]),
            (arrays(None), "[{\n  \"a\": \"x\n}, {\n}]", &["! {\n  \"a\": \"x\n", "{\n}"]),
            (arrays(None), "[{},{\"a\":\"x},{\"b\":1}]", &["{}", "! {\"a\":\"x},{\"b\":1}]"]),
            (arrays(None), "[[[[[[[[[[[[[[[[[", &["too deep"]),
            (Shape::Objects, "{\"a\":[\n{}\n]}\n[{}]", &["{\"a\":[\n{}\n]}", "{}"]),
            (Shape::Objects, "{\"a\":[\n{}", &["! {\"a\":[\n{}", "{}"]),
            (
                arrays(Some("Items")),
                "{\"Items\":[{\"a\":\"}]}\n{\"a\":1}\n{\"Items\":[{}],{\"b\":2}]}",
                &["! {\"a\":\"}]}\n", "no list", "{}", "{\"b\":2}"],
            ),
            (
                arrays(Some("Items")),
                "{\"Count\":1,\"ConsumedCapacity\":[{\"n\":1}],\"Items\":[{\"a\":1}]}\n{\"Items\":[{}]}",
                &["{\"a\":1}", "{}"],
            ),
            (
                arrays(Some("Responses")),
                "{\"Responses\":{\"T\":[{}],\"U\":[{\"a\":1}]}}",
                &["T: {}", "U: {\"a\":1}"],
            ),
            (arrays(None), "{\"T\":[{\"PutRequest\":{}}]}", &["T: {\"PutRequest\":{}}"]),
        ] {
            assert_eq!(elements(shape, text), found, "{text}");
        }
    }
}
