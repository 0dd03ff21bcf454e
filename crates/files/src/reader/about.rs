//! The recognised format of a file, and its description for the command line.

use std::fmt;

use crate::csv::Dialect;
use crate::description::Description;
use crate::encoding::{Encoding, Guess};
use crate::json::Shape;
use crate::options::{Format, separator_name};
use ringscope_engine::base::counted;

/// The recognised format of a file, and the rows and columns that were skipped.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct About {
    pub encoding: Encoding,
    pub guess: Option<Guess>,
    pub layout: Layout,
    /// Rows above the header that were skipped.
    pub above: u64,
    /// Whether the first column was left out, because it only counts the rows.
    pub has_index: bool,
    /// Whether each heading of CSV has a type, as in `length (N)`.
    pub has_types: bool,
    /// Rows without any value that were skipped.
    pub empty: u64,
    /// Rows that end before the last column.
    pub short: u64,
    /// The tables that the file names, with the numbers of their items.
    pub tables: Vec<(Box<str>, u64)>,
    /// The names of the key attributes, if the file has keys by themselves.
    pub keys: Vec<Box<str>>,
    /// The table, if the first row defines it.
    pub description: Option<Box<Description>>,
}

/// How the rows of a file are written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Layout {
    Csv {
        separator: char,
        /// Number of the line with the names of the columns, if there is one.
        header: Option<u64>,
        columns: Vec<Box<str>>,
    },
    Json(Shape),
}

impl Default for Layout {
    fn default() -> Self {
        Self::Json(Shape::Lines)
    }
}

impl Layout {
    pub fn format(&self) -> Format {
        match self {
            Self::Csv { .. } => Format::Csv,
            Self::Json(_) => Format::Json,
        }
    }
}

impl About {
    pub(super) fn begin_csv(&mut self, dialect: &Dialect) {
        let (header, columns) = (None, Vec::new());
        self.layout = Layout::Csv { separator: dialect.separator, header, columns };
        self.has_index = dialect.has_index;
    }

    /// Counts an item of a table that the file names.
    pub(super) fn count(&mut self, table: &str) {
        match self.tables.iter_mut().find(|(name, _)| **name == *table) {
            Some((_, items)) => *items += 1,
            None => self.tables.push((table.into(), 1)),
        }
    }

    /// Whether the file is as DynamoDB writes and takes it: JSON lines, or CSV with commas and a
    /// header in its first line, both in UTF-8. There is nothing to say about it then.
    pub fn is_usual(&self) -> bool {
        let is_usual = match &self.layout {
            Layout::Csv { separator, header, .. } => *separator == ',' && *header == Some(1),
            Layout::Json(shape) => *shape == Shape::Lines,
        };
        is_usual && self.encoding == Encoding::UTF_8 && self.skipped().is_empty()
    }

    /// Lists the rows and columns that were skipped; empty if there are none.
    pub fn skipped(&self) -> String {
        let rows = |count: u64, what: &str| {
            (count > 0).then(|| format!("{} {what}", counted(count, "row")))
        };
        let index = self.has_index.then(|| "the first column, which counts the rows".to_owned());
        let all = [rows(self.above, "above the header"), rows(self.empty, "without values"), index];
        all.into_iter().flatten().collect::<Vec<_>>().join(", ")
    }
}

impl fmt::Display for About {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.layout {
            Layout::Csv { separator, header, columns } => {
                write!(f, "CSV in {}", self.encoding)?;
                if columns.len() > 1 {
                    write!(f, ", separator {}", separator_name(*separator))?;
                }
                match header {
                    Some(line) => write!(f, ", header in line {line}")?,
                    None => f.write_str(", no header")?,
                }
            }
            Layout::Json(shape) => {
                let what = match shape {
                    Shape::Arrays(Some("Items")) => "output of a scan or query",
                    Shape::Arrays(Some("Responses")) => "response with items",
                    Shape::Arrays(Some(_)) => "request with items",
                    Shape::Arrays(None) => "JSON array",
                    Shape::Lines => "JSON lines",
                    _ => "JSON objects",
                };
                write!(f, "{what} in {}", self.encoding)?;
            }
        }
        match self.skipped() {
            skipped if skipped.is_empty() => Ok(()),
            skipped => write!(f, "; skipped {skipped}"),
        }?;
        match self.short {
            0 => Ok(()),
            1 => f.write_str("; 1 row ends before the last column"),
            short => write!(f, "; {short} rows end before the last column"),
        }
    }
}
