//! The settings with which a file of items is read.

use std::str::FromStr;

use serde::{Deserialize, Serialize};

use crate::encoding::Encoding;
use ringscope_engine::base::{Error, Result};
use ringscope_engine::data::{KeyAttribute, KeyKind};

/// The separators that DynamoDB's import takes. If several divide a file equally well, the first
/// one is right: a table with semicolons may have decimal commas.
pub const SEPARATORS: [char; 6] = [';', '\t', '|', ',', ':', ' '];

/// The format of a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Format {
    /// DynamoDB JSON, one item per line.
    Json,
    Csv,
}

/// How a file of items is read. What is not given here is recognised from its content.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReadOptions {
    pub format: Option<Format>,
    pub encoding: Option<Encoding>,
    /// In JSON: whether only lines with `{"Item": …}` in DynamoDB JSON are read, as DynamoDB's own
    /// import does it.
    pub needs_dynamodb_json: bool,
    /// For files with items of several tables: the table whose items are read.
    pub table: Option<Box<str>>,
    /// In CSV: the separator of cells.
    pub separator: Option<char>,
    /// In CSV: where the names of the columns are.
    pub header: Header,
    /// In CSV: the columns that are not strings.
    pub typed: Vec<KeyAttribute>,
    /// In CSV: the columns with lists and maps in DynamoDB JSON.
    pub documents: Vec<Box<str>>,
    /// In CSV: the columns with a type that no key can have, such as `BOOL`, each with that type.
    pub other_types: Vec<(Box<str>, Box<str>)>,
    /// In CSV: whether `""` is an empty string. Otherwise it means the same as an empty cell: the
    /// item has no such attribute.
    pub keeps_empty_strings: bool,
    /// In CSV: the decimal sign of numbers, where they could be read in two ways.
    pub decimal: Option<Decimal>,
}

impl ReadOptions {
    /// Whether a column of CSV is read as numbers.
    pub fn is_number(&self, column: &str) -> bool {
        self.typed.iter().any(|it| it.kind == KeyKind::N && *it.name == *column)
    }
}

/// Where the names of the columns are.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Header {
    /// In the first row of the table, unless that row has data.
    #[default]
    Found,
    /// In the first row that is not empty, whatever it has.
    First,
    /// Nowhere: every row has data. Columns without a name here are called `column1` and so on.
    Absent(Vec<Box<str>>),
}

/// The sign before the fraction of a number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Decimal {
    Point,
    Comma,
}

impl Decimal {
    pub fn mark(self) -> char {
        match self {
            Self::Point => '.',
            Self::Comma => ',',
        }
    }
}

impl FromStr for Decimal {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        match text {
            "point" | "." => Ok(Self::Point),
            "comma" | "," => Ok(Self::Comma),
            _ => {
                Err(Error::invalid(format!("unknown decimal sign {text:?}: choose point or comma")))
            }
        }
    }
}

/// Parses a separator by its sign or its name.
///
/// # Errors
/// If DynamoDB's import does not take it.
pub fn separator(text: &str) -> Result<char> {
    let is_meant = |it: &char| {
        text == separator_name(*it) || text.chars().eq([*it]) || (text, *it) == ("\\t", '\t')
    };
    SEPARATORS.into_iter().find(is_meant).ok_or_else(|| {
        Error::invalid(format!(
            "unknown separator {text:?}: choose comma, semicolon, tab, pipe, colon or space"
        ))
    })
}

/// Returns the name of a separator.
pub fn separator_name(separator: char) -> &'static str {
    match separator {
        ';' => "semicolon",
        '\t' => "tab",
        '|' => "pipe",
        ':' => "colon",
        ' ' => "space",
        _ => "comma",
    }
}
