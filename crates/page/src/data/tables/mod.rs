//! Writes DynamoDB's requests as JSON, and reads the responses.

mod answer;
mod clause;
mod form;
mod json;
mod parts;

pub use answer::Reply;
pub(super) use clause::literal;
pub use clause::{Clause, PlaceholderWriter, TESTS};
pub use form::{Form, IndexRow, VERBS, Verb};
pub(super) use json::{Object, spaced};
pub use json::{on_one_line, pretty};
pub use parts::Source;

use ringscope_engine::data::{Item, TableSchema};
use ringscope_scenario::Line;

/// An operation of DynamoDB's API, and its JSON input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    pub operation: String,
    pub body: String,
}

impl Request {
    /// Returns a request of this kind for a table, which the reader can edit.
    pub fn example(verb: Verb, schema: &TableSchema, key: &[String; 2]) -> Option<Self> {
        let mut form = Form { verb, table: schema.name.to_string(), ..Form::default() };
        let mut item = Item::new();
        let fields = [&mut form.partition[0], &mut form.sort[0].value];
        for ((attribute, text), field) in schema.key_attributes().zip(key).zip(fields) {
            let value = |text| literal("", text, Some(attribute.kind)).ok();
            // Four digits are a string, a number, and Base64.
            let text = if text.is_empty() || value(text).is_none() { "1234" } else { text };
            item.insert(attribute.name.clone(), value(text)?);
            text.clone_into(field);
        }
        let (name, partition) = ("by-owner".to_owned(), "owner".to_owned());
        form.indexes = vec![IndexRow { name, partition, ..IndexRow::default() }];
        (form.item, form.expiry) =
            (item.to_dynamodb_json(), super::items::TTL_ATTRIBUTE.to_owned());
        if let Some(index) = schema.indexes.first().filter(|_| verb == Verb::DropIndex) {
            form.index = index.name.to_string();
        }
        if matches!(verb, Verb::Put | Verb::Update | Verb::Delete) {
            let test = if verb == Verb::Put { "attribute_not_exists" } else { "attribute_exists" };
            let attribute = schema.partition_key.name.to_string();
            form.clauses = vec![Clause { attribute, test: test.to_owned(), ..Clause::default() }];
        }
        form.requests(Some(schema)).ok()?.into_iter().next()
    }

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
