//! The records that a table sends to a Kinesis data stream (Developer Guide, "Using Kinesis Data
//! Streams to capture changes to DynamoDB"). A server reads them as GetRecords reads a stream, and
//! delivers them.

use std::sync::Arc;

use super::super::arn::{REGION, TableArns, is_region};
use super::super::items::key_item;
use super::super::output::object;
use super::super::{Call, Known, Output};
use super::iterator::sequence_number;
use super::records::event_name;
use crate::scalars::base64;
use crate::streams::KinesisDestination;
use crate::uuid::uuid;
use ringscope_engine::base::{Date, UNIX_EPOCH_S};
use ringscope_engine::data::{AttributeValue, Item, Set, TableSchema};
use ringscope_engine::sim::World;
use ringscope_engine::stream::{Change, Position};

/// The records of a span of time.
pub struct KinesisRecords {
    /// The data of each record, as a line of JSON.
    pub lines: String,
    /// The first instant after the span.
    pub next: Date,
}

impl KinesisRecords {
    /// Returns the records of these changes, as lines.
    pub fn lines_of<'a>(
        route: (&TableSchema, &KinesisDestination),
        changes: impl Iterator<Item = &'a Change>,
    ) -> String {
        changes.map(|change| line(route, change)).collect()
    }

    /// Returns the read of all settled changes from a time on. The flag has no effect.
    pub fn call(
        route: (&TableSchema, &KinesisDestination),
        from: Date,
        _: bool,
        world: &World,
    ) -> Call {
        let (log, until) = (world.changes_of(&route.0.name), world.settled());
        let changes = log.into_iter().flat_map(|log| log.after(Position::before(from)));
        let lines =
            Self::lines_of(route, changes.take_while(|change| change.position.date <= until));
        let response =
            Output::List(vec![Output::text(lines), Output::Integer(from.0.max(until.0 + 1))]);
        let work = Box::new(Known { commands: Vec::new(), response });
        Call { operation: "GetRecords", work, called: TableArns::default(), group: None }
    }

    /// Takes the records from the response of that call.
    pub fn of(response: Output) -> Option<Self> {
        let Output::List(parts) = response else { return None };
        let Ok([Output::Text(lines), Output::Integer(next)]) = <[Output; 2]>::try_from(parts)
        else {
            return None;
        };
        Some(Self { lines: lines.into_owned(), next: Date(next) })
    }
}

fn line((schema, destination): (&TableSchema, &KinesisDestination), change: &Change) -> String {
    let keys = Arc::new(key_item(schema, change.key.key()));
    let (new, old) = (change.after.as_ref(), change.before.as_ref());
    let size: usize = [Some(&keys), new, old].into_iter().flatten().map(|it| it.size()).sum();
    let image = |item: &Arc<Item>| Output::Item(Arc::new(encoded(item)));
    let unix_us = UNIX_EPOCH_S * 1_000_000 + change.position.date.0;
    let precision = destination.precision.as_deref();
    let time = if precision == Some("MICROSECOND") { unix_us } else { unix_us / 1_000 };
    let dynamodb = object([
        ("ApproximateCreationDateTime", Some(Output::Integer(time))),
        ("Keys", Some(image(&keys))),
        ("NewImage", new.map(image)),
        ("OldImage", old.map(image)),
        ("SizeBytes", Some(Output::Integer(size as u64))),
        ("ApproximateCreationDateTimePrecision", precision.map(Output::text)),
    ]);
    let user = match change.has_expired {
        true => r#"{"type":"Service","principalId":"dynamodb.amazonaws.com"}"#,
        false => "null",
    };
    // AWS accepts only a data stream in the table's own region.
    let region = destination.arn.split(':').nth(3).filter(|region| is_region(region));
    let (region, table, name) = (region.unwrap_or(REGION), &schema.name, event_name(change));
    // A record that is delivered again has the same id.
    let id = uuid(&format!("{table}/{}", sequence_number(change.position)));
    format!(
        r#"{{"awsRegion":"{region}","eventID":"{id}","eventName":"{name}","userIdentity":{user},"recordFormat":"application/json","tableName":"{table}","dynamodb":{},"eventSource":"aws:dynamodb"}}"#,
        dynamodb.to_json()
    ) + "\n"
}

/// Replaces each binary value by its Base64. JSON encodes that again, as in AWS's records.
fn encoded(item: &Item) -> Item {
    item.iter().map(|(name, value)| (name, encoded_value(value))).collect()
}

fn encoded_value(value: &AttributeValue) -> AttributeValue {
    let encode = |bytes: &[u8]| base64(bytes).into_bytes().into_boxed_slice();
    match value {
        AttributeValue::B(bytes) => AttributeValue::B(encode(bytes)),
        AttributeValue::BS(set) => {
            let set = Set::new(set.iter().map(|bytes| encode(bytes)).collect::<Vec<_>>());
            AttributeValue::BS(set.expect("different values have different encodings"))
        }
        AttributeValue::M(map) => AttributeValue::M(encoded(map)),
        AttributeValue::L(list) => AttributeValue::L(list.iter().map(encoded_value).collect()),
        other => other.clone(),
    }
}
