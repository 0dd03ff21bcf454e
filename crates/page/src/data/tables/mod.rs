//! The request form for tables: it writes DynamoDB's requests and reads the responses.
//!
//! ```text
//!   fields of the form ──▶ DynamoDB's request ──▶ call Query '{"TableName": …}'
//!   a page of items    ◀── DynamoDB's response ◀──┘
//! ```
//!
//! The JSON text of the request is what the page sends. The form writes it, and the reader can edit
//! it. After an edit, the form shows the request again if its fields can express it.

mod answer;
mod clause;
mod fields_of_request;
mod form;
mod json;
mod parts;

pub use answer::Reply;
pub use clause::{Clause, PlaceholderWriter, TESTS};
pub use form::{Form, IndexRow, VERBS, Verb};
pub use json::{on_one_line, pretty};
pub use parts::Source;

use ringscope_scenario::Line;

/// An operation of DynamoDB's API, and its JSON input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    pub operation: String,
    pub body: String,
}

impl Request {
    /// Returns the request as a line of the scenario language.
    pub fn line(&self) -> String {
        self.command().to_string()
    }

    pub fn command(&self) -> Line {
        Line::Call {
            operation: self.operation.clone(),
            input: Some(on_one_line(&self.body)),
            wait: None,
        }
    }
}

#[cfg(test)]
mod tests;
