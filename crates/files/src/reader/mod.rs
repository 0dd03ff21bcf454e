//! Reads rows from a file that arrives in pieces.
//!
//! ```text
//!   pieces ──unpack──▶ bytes ──encoding──▶ text ──┬─ csv: rows ──▶ columns ──┐
//!                                                 └─ json: elements ─────────┴─▶ Row: an item
//! ```
//!
//! The format and the header are recognised from the first 64 KB, and the encoding from the first
//! 64 KB that are not ASCII alone. [`Reader::about`] returns them. A hostile file costs time in proportion to its size, and memory
//! for at most a row and a piece, because both a row and a decompressed file have a limited size.

mod about;
mod input;

use serde::{Deserialize, Serialize};

pub use about::{About, Layout};

use crate::content::TEMPLATE;
use crate::csv::{Columns, Dialect, RowEnds, has_no_cells, line_end};
use crate::description::Description;
use crate::encoding::Decoder;
use crate::json::{self, Elements, Found, LONGEST_ROW, Notation, Shape};
use crate::options::{Format, Header, ReadOptions};
use crate::unpack::PIECE;
use input::Input;
use ringscope_engine::base::{Error, Result};
use ringscope_engine::data::{Item, KeyAttribute, MAX_NESTING};

/// A batch ends once its rows have this many bytes.
const BATCH: usize = 32 << 10;

/// A row of a file: an item, or the reason why it is not valid.
#[derive(Serialize, Deserialize)]
pub struct Row {
    /// Number of the line on which it begins, from 1.
    pub line: u64,
    pub item: std::result::Result<Item, String>,
    /// Whether the item is deleted, as in an incremental export. Then `item` has its key.
    pub is_deleted: bool,
}

/// Rows that are read in one step.
#[derive(Default, Serialize, Deserialize)]
pub struct Batch {
    pub rows: Vec<Row>,
    /// Bytes of the file that were read so far.
    pub read: u64,
    /// Whether these are the last rows of the file.
    pub is_last: bool,
    /// Why the rest of the file cannot be read.
    pub fault: Option<String>,
}

impl Batch {
    /// Serialises the batch, for a message between threads.
    pub fn to_bytes(&self) -> Vec<u8> {
        postcard::to_vec(self).expect("memory suffices")
    }

    /// # Errors
    /// If these bytes are not a batch.
    pub fn from_bytes(bytes: &[u8]) -> Result<Self> {
        postcard::from_bytes(bytes).map_err(|_| Error::damaged("this is not a batch of rows"))
    }
}

/// Reads a file that arrives in pieces.
pub struct Reader {
    options: ReadOptions,
    about: About,
    input: Input,
    /// Whether the beginning of the file has shown its format.
    is_recognised: bool,
    /// Whether the rest of the line is skipped, because it is too long.
    skips: bool,
    rows: Rows,
    notation: Notation,
    /// Whether the next row defines the table, as the first line of a dump may do.
    is_at_description: bool,
}

/// The way in which rows are found.
enum Rows {
    Csv(Csv),
    /// Up to this position, the line has been searched for its end.
    Lines(usize),
    Elements(Elements),
}

struct Csv {
    ends: RowEnds,
    dialect: Dialect,
    columns: Option<Columns>,
    /// Number of rows above the header that are still to come.
    above: usize,
}

/// A part of the text that may be a row, with the number of its line and its length.
struct RowText {
    line: u64,
    length: usize,
    what: What,
}

enum What {
    Line,
    /// An object with an item, and the table that the text around it names.
    Element(Option<Box<str>>),
    /// A row of JSON whose end is unknown. Its text stays, to be searched for the next row.
    Broken,
    /// The end of an object that should have a list of items.
    NoList,
    TooLong,
    StrayQuote,
}

impl Reader {
    /// Reads a file of this format, or recognises the format if there is none. In CSV, columns
    /// named like one of `keys` have its type.
    pub fn new(format: Option<Format>, keys: Vec<KeyAttribute>) -> Self {
        Self::with(ReadOptions { format, typed: keys, ..ReadOptions::default() })
    }

    /// Reads a file with these settings.
    pub fn with(options: ReadOptions) -> Self {
        Self {
            options,
            about: About::default(),
            input: Input::default(),
            is_recognised: false,
            skips: false,
            rows: Rows::Lines(0),
            notation: Notation::default(),
            is_at_description: false,
        }
    }

    /// Returns the format, once it is known.
    pub fn format(&self) -> Option<Format> {
        self.is_recognised.then(|| self.about.layout.format()).or(self.options.format)
    }

    /// The recognised format of the file, and the rows that were skipped so far.
    pub fn about(&self) -> &About {
        &self.about
    }

    /// Adds the next piece of the file.
    pub fn feed(&mut self, piece: &[u8]) {
        self.input.feed(piece);
    }

    /// Marks the end of the file.
    pub fn end(&mut self) {
        self.input.end();
    }

    /// Whether another piece is needed to continue.
    pub fn needs_input(&self) -> bool {
        self.input.needs_more()
    }

    /// Returns some rows from the pieces so far, few enough that the call does not take long.
    pub fn batch(&mut self) -> Batch {
        let (mut batch, before) = (Batch::default(), self.input.unpacked);
        let mut bytes = 0;
        while bytes < BATCH && self.input.unpacked - before < 4 * PIECE as u64 {
            match self.next() {
                Ok(Some((row, length))) => {
                    bytes += length;
                    batch.rows.push(row);
                }
                Ok(None) => {
                    batch.is_last = self.input.has_ended;
                    break;
                }
                Err(error) => {
                    (batch.is_last, batch.fault) = (true, Some(error.message));
                    break;
                }
            }
        }
        batch.read = self.input.read;
        if let Some(decoder) = &self.input.decoder {
            (self.about.encoding, self.about.guess) = (decoder.encoding(), decoder.guess.clone());
        }
        batch
    }

    /// Returns the next row and its size in bytes, or `None` if the pieces so far contain no
    /// complete row.
    ///
    /// # Errors
    /// If the rest of the file cannot be read.
    fn next(&mut self) -> Result<Option<(Row, usize)>> {
        if !self.is_recognised && !self.recognise()? {
            return Ok(None);
        }
        loop {
            if let Some(part) = self.find()? {
                let text = self.input.text()[..part.length].to_vec();
                if !matches!(part.what, What::Broken) {
                    self.input.take(part.length);
                }
                if let Some(row) = self.row(&part, &text)? {
                    return Ok(Some((row, part.length)));
                }
            } else if self.input.is_over {
                return self.check_end().map(|()| None);
            } else if !self.input.unpack()? && !self.input.is_over {
                return Ok(None);
            }
        }
    }

    /// Recognises the file from its beginning, and refuses what is not supported. Returns false if too
    /// little of it has arrived.
    fn recognise(&mut self) -> Result<bool> {
        let Some((text, is_whole)) = self.input.recognise(self.options.encoding)? else {
            return Ok(false);
        };
        self.is_recognised = true;
        let (above, begin) = json::above_json(&text);
        self.about.above = above;
        self.input.take(begin);
        let head = String::from_utf8_lossy(&text[begin..]);
        let json = json::from_first_row(&head);
        match self.options.format.unwrap_or(json.map_or(Format::Csv, |_| Format::Json)) {
            Format::Json => self.recognise_json(json.unwrap_or(&head))?,
            Format::Csv => {
                let mut dialect = Dialect::of(&head, is_whole, self.options.separator);
                match &self.options.header {
                    Header::Found => {}
                    Header::First => (dialect.above, dialect.has_header) = (0, true),
                    Header::Absent(_) => (dialect.has_header, dialect.has_index) = (false, false),
                }
                self.about.begin_csv(&dialect);
                let (ends, above) = (RowEnds::default(), dialect.above);
                self.rows = Rows::Csv(Csv { ends, dialect, columns: None, above });
            }
        }
        Ok(true)
    }

    fn recognise_json(&mut self, head: &str) -> Result<()> {
        let shape = if self.options.needs_dynamodb_json { Shape::Lines } else { Shape::of(head) };
        self.about.layout = Layout::Json(shape);
        self.notation = json::notation(shape, head);
        self.is_at_description = !self.options.needs_dynamodb_json && json::describes_table(head);
        match shape {
            Shape::Lines => Ok(()),
            Shape::Objects | Shape::Arrays(_) => {
                self.rows = Rows::Elements(Elements::new(shape));
                Ok(())
            }
            Shape::Model => {
                Err(Error::invalid("this is a data model of NoSQL Workbench: import it by itself"))
            }
            Shape::Template => Err(Error::invalid(TEMPLATE)),
            Shape::Manifest => Err(Error::invalid(
                "this is the manifest of an export: import its data files, or their folder",
            )),
        }
    }

    /// Returns the next part of the text that may be a row, or `None` if it is not there yet.
    fn find(&mut self) -> Result<Option<RowText>> {
        let (text, is_over) = (self.input.text(), self.input.is_over);
        let length = text.len();
        if self.skips {
            let end = line_end(text).or(is_over.then_some(length));
            self.skips = end.is_none();
            return Ok(match end {
                Some(end) => self.part(end, What::TooLong),
                None => self.wait(),
            });
        }
        let (end, what) = match &mut self.rows {
            Rows::Csv(csv) => match csv.ends.next(text, csv.dialect.separator as u8, is_over) {
                Some(row) if row.is_stray => (row.end, What::StrayQuote),
                Some(row) => (row.end, What::Line),
                None if length > LONGEST_ROW && csv.ends.is_quoted() => {
                    (csv.ends.stray(text).end, What::StrayQuote)
                }
                None => {
                    if length > LONGEST_ROW {
                        csv.ends = RowEnds::default();
                    }
                    return Ok(self.wait());
                }
            },
            Rows::Lines(seen) => {
                // A line feed may still follow the last carriage return.
                let is_whole = |end: &usize| *end < length || text[end - 1] == b'\n' || is_over;
                let end = line_end(&text[*seen..]).map(|end| *seen + end).filter(is_whole);
                let end = end.or((is_over && length > 0).then_some(length));
                *seen = match end {
                    None if length <= LONGEST_ROW => length.saturating_sub(1),
                    _ => 0,
                };
                match end {
                    Some(end) => (end, What::Line),
                    None => return Ok(self.wait()),
                }
            }
            Rows::Elements(elements) => {
                let (begin, end, what) = match elements.next(text, is_over) {
                    Found::Element { begin, end, table } => (begin, end, What::Element(table)),
                    Found::Broken { begin, end } => (begin, end, What::Broken),
                    Found::NoList(end) => (end, end, What::NoList),
                    Found::More { used } => {
                        self.input.take(used);
                        return Ok(None);
                    }
                    Found::TooDeep(at) => {
                        self.input.take(at);
                        return Err(self.fault("too many arrays and objects are around the items"));
                    }
                };
                self.input.take(begin);
                return Ok(self.part(end - begin, what));
            }
        };
        Ok(self.part(end, if end > LONGEST_ROW { What::TooLong } else { what }))
    }

    fn part(&self, length: usize, what: What) -> Option<RowText> {
        Some(RowText { line: self.input.lines.line, length, what })
    }

    /// Waits for the rest of a row. If it is too long already, it is not kept in memory: its line is
    /// skipped, and becomes an error.
    fn wait(&mut self) -> Option<RowText> {
        let length = self.input.text().len();
        if self.skips || length > LONGEST_ROW {
            self.skips = true;
            self.input.take(length);
        }
        None
    }

    fn fault(&self, what: &str) -> Error {
        fault(self.input.lines.line, what)
    }

    /// Complains if the file ends within an array or an object.
    fn check_end(&self) -> Result<()> {
        match &self.rows {
            Rows::Elements(elements) if !elements.is_complete() => {
                Err(self.fault("the file ends within an array or an object: it is cut off"))
            }
            _ => Ok(()),
        }
    }

    /// Reads a row; returns `None` if the part has no item, such as an empty line or the header.
    fn row(&mut self, part: &RowText, bytes: &[u8]) -> Result<Option<Row>> {
        let line = part.line;
        let refused =
            |why: &str| Ok(Some(Row { line, item: Err(why.to_owned()), is_deleted: false }));
        match part.what {
            What::TooLong => {
                return refused("the line is longer than any item can be: 4 MB at most");
            }
            What::Broken => return refused(&json::in_file(&why_broken(bytes), line)),
            What::NoList => {
                return refused(
                    "the object that ends here has no list of items, unlike the first one",
                );
            }
            _ => {}
        }
        let Ok(text) = std::str::from_utf8(bytes) else {
            let encoding = self.input.decoder.as_ref().map(Decoder::encoding).unwrap_or_default();
            return match &mut self.rows {
                Rows::Csv(csv) if csv.above > 0 => {
                    csv.skip_above(&mut self.about);
                    Ok(None)
                }
                // Otherwise the next row would be taken for the header.
                Rows::Csv(Csv { columns: None, dialect, .. }) if dialect.has_header => {
                    Err(fault(line, &format!("the header is not valid {encoding}")))
                }
                _ => refused(&format!("the line is not valid {encoding}")),
            };
        };
        let text = text.trim_end_matches(['\n', '\r']);
        let around = match (&part.what, &mut self.rows) {
            _ if has_no_cells(text) => return Ok(None),
            (What::Element(table), _) => table.clone(),
            (What::StrayQuote, Rows::Csv(Csv { columns: None, .. })) => {
                return Err(fault(line, STRAY_QUOTE));
            }
            (What::StrayQuote, _) => return refused(STRAY_QUOTE),
            (What::Line, Rows::Csv(csv)) => {
                let item = csv.item(line, text, &self.options, &mut self.about)?;
                let row = |item| Row { line, item, is_deleted: false };
                return Ok(item.map_err(|error| error.message).transpose().map(row));
            }
            _ => None,
        };
        if std::mem::take(&mut self.is_at_description) {
            let read = Description::read(text).map_err(|error| fault(line, &error.message))?;
            self.about.keys = read.schema.key_attributes().map(|it| it.name.clone()).collect();
            self.about.description = Some(Box::new(read));
            return Ok(None);
        }
        // Lines that were taken from an array keep its commas.
        let element = match self.options.needs_dynamodb_json {
            true => json::exported(text),
            false => json::parse(text.trim_end().trim_end_matches(','), self.notation),
        };
        let element = match element {
            Ok(element) => element,
            Err(error) => return refused(&json::in_file(&error.message, line)),
        };
        let table = element.table.or(around);
        if let Some(table) = &table {
            self.about.count(table);
        }
        if self.about.keys.is_empty() {
            self.about.keys = element.keys;
        }
        let wanted = self.options.table.as_ref();
        let is_wanted = wanted.is_none() || table.is_none() || table.as_ref() == wanted;
        let row = Row { line, item: Ok(element.item), is_deleted: element.is_deleted };
        Ok(is_wanted.then_some(row))
    }
}

/// Returns the reason why a row of JSON has no end.
fn why_broken(bytes: &[u8]) -> String {
    let why = match json::parse(&String::from_utf8_lossy(bytes), Notation::Plain) {
        _ if bytes.len() > LONGEST_ROW => {
            "this object is longer than any item can be: 4 MB at most".into()
        }
        _ if json::is_too_deep(bytes) => {
            format!("lists and maps can be nested at most {MAX_NESTING} deep")
        }
        Err(error) if bytes.starts_with(b"{") => error.message,
        _ => "this is not valid JSON: an object lacks its opening brace".into(),
    };
    format!("{why}. The text up to the next line that begins with a bracket was skipped")
}

const STRAY_QUOTE: &str = "a double quote opens a cell here, and does not close it: put the cell in double \
     quotes, and write each quote in it twice";

impl Csv {
    fn skip_above(&mut self, about: &mut About) {
        self.above -= 1;
        about.above += 1;
    }

    /// Reads a row that is not empty. Rows above the header, and the header, have no item.
    fn item(
        &mut self,
        line: u64,
        text: &str,
        options: &ReadOptions,
        about: &mut About,
    ) -> Result<Result<Option<Item>>> {
        if self.above > 0 {
            self.skip_above(about);
            return Ok(Ok(None));
        }
        let columns = match &mut self.columns {
            Some(columns) => columns,
            None => {
                let columns = match &options.header {
                    _ if self.dialect.has_header => Columns::read(text, &self.dialect, options),
                    Header::Absent(names) => Columns::given(names, text, &self.dialect, options),
                    _ => Columns::given(&[], text, &self.dialect, options),
                };
                let columns = columns.map_err(|error| fault(line, &error.message))?;
                if let Layout::Csv { header, columns: names, .. } = &mut about.layout {
                    *header = self.dialect.has_header.then_some(line);
                    *names = columns.names().map(Box::from).collect();
                }
                about.has_types = columns.has_types;
                let columns = self.columns.insert(columns);
                if self.dialect.has_header {
                    return Ok(Ok(None));
                }
                columns
            }
        };
        Ok(columns.item(text, options).map(|(item, is_short)| {
            about.empty += u64::from(item.is_none());
            about.short += u64::from(is_short);
            item
        }))
    }
}

fn fault(line: u64, what: &str) -> Error {
    Error::invalid(format!("line {line}: {what}"))
}

#[cfg(test)]
mod tests;
