//! Statements after their translation: a table, a condition and an action.

use super::syntax::Syntax;
use super::token::SourceSpan;
use super::update::Returning;
use crate::error::{ApiError, Result};
use ringscope_engine::data::{AttributeValue, Item};
use ringscope_engine::expression::{Condition, Part, Path, Update};

pub(super) const ONLY_IN_TRANSACTIONS: &str =
    "EXISTS can only be used in ExecuteTransaction write requests.";

/// A statement with its parameters filled in.
#[derive(Debug, PartialEq)]
pub(super) struct Statement {
    pub table: Box<str>,
    pub index: Option<Box<str>>,
    pub verb: Verb,
    /// The WHERE clause; `None`: all items.
    pub condition: Option<Condition>,
}

#[derive(Debug, PartialEq)]
pub(super) enum Verb {
    Select {
        /// Empty if it selects whole items.
        columns: Vec<Column>,
        order: Vec<Order>,
    },
    /// Checks whether an item exists, as a condition in a transaction.
    Exists,
    Insert(Item),
    Update(Update, Option<Returning>),
    Delete(Option<Returning>),
}

/// A part of an item, and the name that it has in a response.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Column {
    pub name: Box<str>,
    pub path: Path,
}

#[derive(Debug, PartialEq)]
pub(super) struct Order {
    pub path: Path,
    pub place: SourceSpan,
    pub descends: bool,
}

impl Statement {
    /// Parses a statement, and fills in its parameters. Unused parameters are not an error.
    pub fn parse(text: &str, parameters: &[AttributeValue]) -> Result<Self> {
        Syntax::parse(text)?.translate(parameters)
    }

    /// Returns the RETURNING clause of a write.
    pub fn returning(&self) -> Option<Returning> {
        match self.verb {
            Verb::Update(_, returning) | Verb::Delete(returning) => returning,
            _ => None,
        }
    }

    /// Refuses a DELETE that returns anything but the whole old item.
    pub fn check_returning(&self) -> Result<()> {
        match self.verb {
            Verb::Delete(Some(returning)) if returning.values() != "ALL_OLD" => {
                Err(ApiError::validation(format!(
                    "Invalid returning clause: {returning}. Only RETURNING ALL OLD * is allowed in \
                     DELETE statements."
                )))
            }
            _ => Ok(()),
        }
    }

    /// Refuses a statement that is only allowed in a transaction.
    pub fn check_alone(&self) -> Result<()> {
        match self.verb {
            Verb::Exists => Err(ApiError::validation(ONLY_IN_TRANSACTIONS)),
            _ => Ok(()),
        }
    }
}

impl Column {
    /// Returns a selected path. In the response it has its last name.
    pub fn of(path: Path) -> Self {
        let last = path.parts().iter().rposition(|part| matches!(part, Part::Name(_)));
        let mut name = String::new();
        for part in &path.parts()[last.unwrap_or(0)..] {
            match part {
                Part::Name(part) => name.push_str(part),
                Part::Index(index) => name.push_str(&format!("[{index}]")),
            }
        }
        Self { name: name.into(), path }
    }
}
