//! The lines of a bulk operation's files: records of its input, and those of its reports and its
//! manifest (Developer Guide, "Amazon S3 input formats for bulk put items" and "Bulk put items
//! output and reconciliation").

use std::sync::Arc;

use super::super::super::error::{ApiError, Result};
use super::super::super::input::{self};
use super::super::super::output::object;
use super::super::super::value::{self, MessageStyle};
use super::super::super::{Call, Output};
use super::BulkTask;
use crate::scalars::present;
use ringscope_engine::data::{Item, Json, MAX_ITEM_SIZE};
use ringscope_engine::sim::World;

const FIELDS: [&str; 4] =
    ["Item", "ConditionExpression", "ExpressionAttributeNames", "ExpressionAttributeValues"];

/// An item of the input, with its condition.
pub struct BulkRecord {
    item: Arc<Item>,
    /// The PutItem request.
    request: String,
}

impl BulkRecord {
    /// Parses a line.
    ///
    /// # Errors
    /// If it is not a record. AWS then reads no further in the object.
    pub fn parse(line: &[u8], task: &BulkTask) -> std::result::Result<Self, String> {
        let line = str::from_utf8(line).map_err(|_| "The record is not valid UTF-8")?.trim();
        let Ok(Json::Object(members)) = input::read(line) else {
            return Err("The record is not a JSON object on one line".to_owned());
        };
        for (at, (name, _)) in members.iter().enumerate() {
            if !FIELDS.contains(&&**name) {
                return Err(format!("The record has the unknown field {name}"));
            }
            if members[..at].iter().any(|(earlier, _)| earlier == name) {
                return Err(format!("The record has the field {name} twice"));
            }
        }
        let Some(item @ Json::Object(_)) = present(&members, "Item") else {
            return Err("The record has no Item".to_owned());
        };
        let item = value::read_item(item, MessageStyle::New).map_err(|error| reason(&error))?;
        // The fields are PutItem's own, so the line is the rest of that request.
        let request = format!(
            r#"{{"TableName":"{}","ReturnConsumedCapacity":"INDEXES","ReturnValuesOnConditionCheckFailure":"ALL_OLD",{}"#,
            task.table,
            &line[1..]
        );
        Ok(Self { item: Arc::new(item), request })
    }

    /// Returns the write of this record.
    ///
    /// # Errors
    /// If the item or its condition is invalid in the table.
    pub fn call(&self, world: &World) -> Result<Call> {
        Call::parse("PutItem", &self.request, world)
    }

    /// Returns the line of a report for this record, which was not written.
    pub fn report_line(&self, location: ItemLocation<'_>, error: &ApiError) -> String {
        let new = Some(&self.item).filter(|item| item.size() <= MAX_ITEM_SIZE);
        location.line(&reason(error), new, error.item.as_ref())
    }
}

/// Returns the message of an error, without the openings that it has in a response.
fn reason(error: &ApiError) -> String {
    let openings = ["1 validation error detected: ", "One or more parameter values were invalid: "];
    openings.into_iter().fold(&*error.message, str::trim_start_matches).to_owned()
}

/// The place of a record in the input.
#[derive(Clone, Copy)]
pub struct ItemLocation<'a> {
    pub bucket: &'a str,
    pub key: &'a str,
    /// The number of the record in its object, from 0; `None` if the object cannot be read further.
    pub index: Option<u64>,
}

impl ItemLocation<'_> {
    /// Returns the line of a report for an object that cannot be read further.
    pub fn unreadable_line(self, why: &str) -> String {
        self.line(&format!("{why}. Remainder of the file will not be processed."), None, None)
    }

    fn line(self, message: &str, new: Option<&Arc<Item>>, old: Option<&Arc<Item>>) -> String {
        let image = |item: &Arc<Item>| object([("Item", Some(Output::Item(Arc::clone(item))))]);
        let location =
            [source(self.bucket, self.key), ("itemIndex", self.index.map(Output::Integer))];
        let line = object([
            ("itemLocation", Some(object(location))),
            ("errorMessages", Some(Output::List(vec![Output::text(message)]))),
            ("newImage", new.map(image)),
            ("oldImage", old.map(image)),
        ]);
        line.to_json() + "\n"
    }
}

fn source(bucket: &str, key: &str) -> (&'static str, Option<Output>) {
    ("inputSourceArn", Some(Output::text(format!("arn:aws:s3:::{bucket}/{key}"))))
}

/// Returns the line of the manifest for an object. `ranges`: the first and the last index of each
/// run of processed records.
pub fn manifest_line(
    (bucket, key): (&str, &str),
    status: &'static str,
    ranges: &[[u64; 2]],
    etag: &str,
) -> String {
    let range = |range: &[u64; 2]| Output::List(range.map(Output::Integer).into());
    let line = object([
        source(bucket, key),
        ("fileProcessingStatus", Some(status.into())),
        ("processedRanges", Some(Output::List(ranges.iter().map(range).collect()))),
        ("etag", Some(Output::text(etag))),
    ]);
    line.to_json() + "\n"
}
