//! Items as JSON text, in two notations.
//!
//! *Plain JSON* is what people write. Each value gets the nearest DynamoDB type: `{"name": "x"}`
//! has a string, `{"n": 1.50}` the number 1.5 exactly, arrays are lists and objects are maps. When
//! written, sets become arrays and binaries become Base64 strings, so these types are lost.
//!
//! *DynamoDB JSON* names each type (Developer Guide, "DynamoDB low-level API"), and keeps it:
//! `{"name": {"S": "x"}, "tags": {"SS": ["a", "b"]}}`.

mod read;
mod syntax;
mod write;

#[cfg(test)]
mod tests;

pub use syntax::Json;
pub use write::{DynamoDbJson, PlainJson};

use super::{AttributeValue, Item};
use crate::base::Result;

impl Item {
    /// Reads an item in either notation: DynamoDB JSON if every attribute looks like it, plain JSON
    /// otherwise. Checks DynamoDB's limits.
    pub fn parse(text: &str) -> Result<Self> {
        Self::from_parsed(Json::read(text)?, false)
    }

    /// Reads an item from plain JSON. Checks DynamoDB's limits.
    pub fn from_json(text: &str) -> Result<Self> {
        checked(read::plain_item(Json::read(text)?))
    }

    /// Reads an item from DynamoDB JSON. Checks DynamoDB's limits.
    pub fn from_dynamodb_json(text: &str) -> Result<Self> {
        checked(read::typed_item(Json::read(text)?))
    }

    /// Reads an item from a part of a larger text, in either notation. Checks DynamoDB's limits.
    ///
    /// In a request or response (`is_wrapped`), it is DynamoDB JSON if each attribute has one
    /// member, whatever that is, so that a wrong type is refused. Libraries that convert items
    /// write them in plain JSON there, too.
    pub fn from_parsed(json: Json<'_>, is_wrapped: bool) -> Result<Self> {
        let is_typed = match &json {
            Json::Object(members) if is_wrapped => {
                let is_one = |value: &Json<'_>| matches!(value, Json::Object(it) if it.len() == 1);
                members.iter().all(|(_, value)| is_one(value))
            }
            json => read::looks_like_dynamodb(json),
        };
        checked(if is_typed { read::typed_item(json) } else { read::plain_item(json) })
    }

    /// This item in plain JSON, on one line.
    pub fn to_json(&self) -> String {
        write::to_text(&PlainJson(self))
    }

    /// This item in DynamoDB JSON, on one line.
    pub fn to_dynamodb_json(&self) -> String {
        write::to_text(&DynamoDbJson(self))
    }
}

impl AttributeValue {
    /// Reads a value from plain JSON, such as `"SEA"`, `47` or `[1, 2]`.
    pub fn from_json(text: &str) -> Result<Self> {
        Ok(read::plain_value(Json::read(text)?, 0)?)
    }

    /// Reads a value from DynamoDB JSON, such as `{"S": "SEA"}`.
    pub fn from_dynamodb_json(text: &str) -> Result<Self> {
        Ok(read::typed_value(Json::read(text)?, 0)?)
    }

    /// This value in plain JSON, on one line.
    pub fn to_json(&self) -> String {
        write::to_text(&PlainJson(self))
    }

    /// This value in DynamoDB JSON, on one line.
    pub fn to_dynamodb_json(&self) -> String {
        write::to_text(&DynamoDbJson(self))
    }
}

fn checked(item: std::result::Result<Item, read::Fault>) -> Result<Item> {
    let item = item?;
    item.check_limits()?;
    Ok(item)
}
