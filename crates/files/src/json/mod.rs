//! Items in JSON text, in all forms in which DynamoDB, its tools and its users write them.
//!
//! ```text
//! {"Item":{"id":{"S":"a"}}}                           a line of an export, or of an import from S3
//! {"Keys":{…},"NewImage":{…}}                         a line of an incremental export
//! {"id":"a","n":1}                                    the bare item, plain or in DynamoDB JSON
//! {"id":{"s":"a"},"sold":{"bOOL":true}}               a line of AWS Data Pipeline or Amazon EMR
//! {"Items":[{…},{…}],"Count":2,"ScannedCount":2}      the output of `aws dynamodb scan` or `query`
//! {"Music":[{"PutRequest":{"Item":{…}}}]}             a request for `aws dynamodb batch-write-item`
//! [{…},{…}]                                           an array
//! ```
//!
//! Except for lines, the text may have line breaks anywhere. It is never held as a whole: a `shape`
//! says where the items are, `elements` finds each `row` as the text arrives, and `element` reads it
//! in the `notation` that the `head` of the file has.

mod element;
mod elements;
mod head;
mod notation;
mod row;
mod shape;

pub use element::{exported, parse};
pub use elements::{Elements, Found, LONGEST_ROW};
pub use head::{above_json, from_first_row, notation, unwrapped};
pub use notation::Notation;
pub use shape::Shape;

use ringscope_engine::data::Json;

pub fn member<'a, 'j>(json: &'a Json<'j>, name: &str) -> Option<&'a Json<'j>> {
    let Json::Object(members) = json else { return None };
    members.iter().find(|(it, _)| **it == *name).map(|(_, value)| value)
}

pub fn elements<'a, 'j>(json: Option<&'a Json<'j>>) -> Vec<&'a Json<'j>> {
    match json {
        Some(Json::Array(elements)) => elements.iter().collect(),
        _ => Vec::new(),
    }
}

pub fn text<'a>(json: &'a Json<'_>) -> Option<&'a str> {
    match json {
        Json::String(text) => Some(text),
        _ => None,
    }
}

pub fn text_of<'a>(json: &'a Json<'_>, name: &str) -> Option<&'a str> {
    text(member(json, name)?)
}
