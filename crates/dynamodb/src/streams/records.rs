//! GetRecords.

use std::sync::Arc;

use super::super::error::{ApiError, ErrorName, Result};
use super::super::input::Input;
use super::super::items::key_item;
use super::super::output::object;
use super::super::{Known, Output, Work};
use super::iterator::{ShardIterator, horizon, sequence_number, trimmed};
use super::{Readable, find, limit, not_found, shards};
use ringscope_engine::base::{Digest, UNIX_EPOCH_S};
use ringscope_engine::data::Item;
use ringscope_engine::sim::World;
use ringscope_engine::stream::{Change, Position};

/// Maximum number of records in a response, and their maximum total size in bytes. A single record
/// may be larger.
const MAX_RECORDS: usize = 1_000;
const MAX_BYTES: u64 = 1 << 20;

pub(in super::super) fn get_records(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let limit = limit(input, MAX_RECORDS, "Limit should be less than or equal to ")?;
    let iterator = ShardIterator::parse(input.required("ShardIterator"));
    let iterator = iterator.ok_or_else(|| ApiError::validation("Invalid ShardIterator"))?;
    let now = world.date();
    if iterator.has_expired(now) {
        return Err(ApiError::new(ErrorName::ExpiredIterator, "Shard iterator has expired"));
    }
    let found = find(&iterator.arn, input.client, world)?;
    let found = found.ok_or_else(|| not_found("Stream does not exist"))?;
    let shard = shards(&found, now).into_iter().find(|shard| match &iterator.shard {
        Some(id) => shard.id == *id,
        None => shard.until.is_none_or(|until| iterator.after.date <= until),
    });
    let shard = shard.ok_or_else(trimmed)?;
    // A reader at the start of the shard skips what has been trimmed. Any other position that was
    // trimmed is an error.
    let is_at_start = iterator.after == Position::before(shard.since);
    let start = Position::before(if is_at_start { horizon(now) } else { shard.since });
    let mut after = iterator.after.max(start);
    let is_in_time = |it: &&Change| shard.until.is_none_or(|until| it.position.date <= until);
    let changes = found.log.after(after).take_while(is_in_time);
    let mut changes = changes.filter(|change| shard.has(&change.key)).peekable();
    if changes.peek().is_some_and(|first| first.position.date < horizon(now)) {
        return Err(trimmed());
    }
    let (mut records, mut bytes) = (Vec::new(), 0);
    while let Some(change) = changes.peek().filter(|_| records.len() < limit) {
        let (record, size) = record(change, &found, &iterator.arn);
        bytes += size;
        if bytes > MAX_BYTES && !records.is_empty() {
            break;
        }
        records.push(record);
        after = change.position;
        changes.next();
    }
    let is_all = changes.peek().is_none();
    let after = if is_all { after.max(found.log.end()) } else { after };
    let next = ShardIterator { after, issued: now, ..iterator };
    // Only a closed shard has an end, after which there is no next iterator.
    let next = (!is_all || shard.until.is_none()).then(|| Output::text(next.to_string()));
    let response = object([("Records", Some(Output::List(records))), ("NextShardIterator", next)]);
    Known::work(Vec::new(), response)
}

/// Returns the name of a change's event.
pub(super) fn event_name(change: &Change) -> &'static str {
    match (&change.before, &change.after) {
        (None, _) => "INSERT",
        (_, None) => "REMOVE",
        _ => "MODIFY",
    }
}

/// Returns the record of a change, and its size: that of its key and of the item's images in it.
fn record(
    change: &Change,
    Readable { schema, stream, .. }: &Readable<'_>,
    arn: &str,
) -> (Output, u64) {
    let view = stream.view;
    let new = change.after.as_ref().filter(|_| view.shows_new());
    let old = change.before.as_ref().filter(|_| view.shows_old());
    let keys = Arc::new(key_item(schema, change.key.key()));
    let size: usize = [Some(&keys), new, old].into_iter().flatten().map(|it| it.size()).sum();
    let image = |item: &Arc<Item>| Output::Item(Arc::clone(item));
    let number = sequence_number(change.position);
    let id = Digest::of(format!("{arn}/{number}").as_bytes());
    let second = UNIX_EPOCH_S + change.position.date.0 / 1_000_000;
    let dynamodb = object([
        ("ApproximateCreationDateTime", Some(Output::Integer(second))),
        ("Keys", Some(image(&keys))),
        ("NewImage", new.map(image)),
        ("OldImage", old.map(image)),
        ("SequenceNumber", Some(Output::text(number))),
        ("SizeBytes", Some(Output::Integer(size as u64))),
        ("StreamViewType", Some(view.name().into())),
    ]);
    let sweeper = || {
        object([
            ("PrincipalId", Some("dynamodb.amazonaws.com".into())),
            ("Type", Some("Service".into())),
        ])
    };
    let record = object([
        ("eventID", Some(Output::text(id.to_string()))),
        ("eventName", Some(event_name(change).into())),
        ("eventVersion", Some("1.1".into())),
        ("userIdentity", change.has_expired.then(sweeper)),
        ("eventSource", Some("aws:dynamodb".into())),
        ("awsRegion", Some("us-east-1".into())),
        ("dynamodb", Some(dynamodb)),
    ]);
    (record, size as u64)
}
