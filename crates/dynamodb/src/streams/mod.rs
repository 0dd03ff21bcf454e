//! DynamoDB Streams: the changes of a table, in order.
//!
//! The engine keeps the changes ([`ringscope_engine::stream`]), so no operation here asks a node. A
//! sequence number is the position of a change, and a shard iterator is a text with a position and
//! the date at which it was issued.
//!
//! **Shards** divide the changes by time and by position on the ring ([`mod@shards`]). The last ones are
//! closed when the stream is disabled or its table is deleted. A closed shard can be read for another
//! day. The archive keeps the streams of deleted tables, and those that a newer stream has replaced.
//!
//! Must not depend on: the ring, the nodes' messages.
//!
//! Caveat: there are no streams with `timestamps=quorum`.

mod destinations;
mod iterator;
mod kinesis;
mod records;
mod shards;

pub use destinations::{Destination as KinesisDestination, retain_versions};
pub(super) use destinations::{describe_kinesis, disable_kinesis, enable_kinesis, update_kinesis};
pub(super) use iterator::get_iterator;
pub use kinesis::KinesisRecords;
pub(super) use records::get_records;

use super::arn::{arn as table_arn, table_of_arn};
use super::error::{ApiError, Result, not_found};
use super::input::Input;
use super::output::object;
use super::{Known, Output, Work};
use crate::dates::{label, unix_ms};
use crate::schema::key_schema_of;
use iterator::sequence_number;
use ringscope_engine::base::{ClientId, Date};
use ringscope_engine::data::{Stream, StreamView, TableName, TableSchema, VersionRetention};
use ringscope_engine::sim::{Alteration, Archiving, Command, World};
use ringscope_engine::stream::{Log, Position};
use shards::{Shard, shards};

/// The operations of DynamoDB Streams, which is a separate service.
pub(super) const OPERATIONS: [&str; 4] =
    ["DescribeStream", "GetRecords", "GetShardIterator", "ListStreams"];

/// Maximum number of streams, or shards, on one page.
const MAX_LISTED: usize = 100;

// The streams of tables.

/// Returns the view that a request wants. `Some(None)` disables the stream. `creates`: the request
/// creates the table.
pub(super) fn requested_view(
    input: Input<'_>,
    creates: bool,
) -> Result<Option<Option<StreamView>>> {
    let Some(given) = input.inside("StreamSpecification") else { return Ok(None) };
    let view = given.text("StreamViewType").and_then(StreamView::from_name);
    match (given.flag("StreamEnabled").unwrap_or_default(), view) {
        (true, None) => Err(ApiError::invalid(match creates {
            true => "Table is being created with a stream enabled, UpdateViewType is required",
            false => "If stream is being enabled then UpdateViewType is required",
        })),
        (false, Some(_)) => Err(ApiError::invalid(match creates {
            true => {
                "Table is being created with a stream disabled, UpdateViewType should not be specified"
            }
            false => "If stream is being disabled, then UpdateViewType must not be specified",
        })),
        (_, view) => Ok(Some(view)),
    }
}

/// Returns the recording of a table that is created with a stream.
pub(super) fn initial_recording(
    input: Input<'_>,
    table: &TableName,
    world: &World,
) -> Result<Option<VersionRetention>> {
    let view = requested_view(input, true)?.flatten();
    let Some(view) = view else { return Ok(None) };
    check_time(world)?;
    let (created, label) = (world.date(), world.next_stream_label(table));
    let stream = Stream { created, label, since: Date::ZERO, until: None, view };
    Ok(Some(VersionRetention { stream: Some(stream), ..VersionRetention::default() }))
}

/// Returns the change that enables or disables the stream of a table.
pub(super) fn change(
    schema: &TableSchema,
    view: Option<StreamView>,
    world: &World,
) -> Result<Alteration> {
    let is_on = schema.stream(world.date()).is_some_and(|stream| stream.is_on());
    let name = &schema.name;
    match (is_on, view) {
        (true, Some(_)) => Err(ApiError::validation(format!(
            "Table already has an enabled stream: TableName: {name}"
        ))),
        (false, None) => {
            Err(ApiError::validation(format!("Table has no stream to disable: TableName: {name}")))
        }
        (false, Some(_)) => check_time(world).map(|()| Alteration::Stream(view)),
        (true, None) => Ok(Alteration::Stream(None)),
    }
}

fn check_time(world: &World) -> Result<()> {
    match world.numbers_versions() {
        false => Ok(()),
        true => Err(ApiError::validation("Streams are not available with timestamps=quorum")),
    }
}

/// Describes a `StreamSpecification`.
pub fn stream_specification(view: Option<StreamView>) -> Output {
    object([
        ("StreamEnabled", Some(Output::Bool(view.is_some()))),
        ("StreamViewType", view.map(|view| view.name().into())),
    ])
}

// Names.

pub(super) fn stream_arn(table: &TableName, stream: &Stream) -> String {
    format!("{}/stream/{}", table_arn(table), label(stream.label))
}

/// Returns the table and the label in the ARN of a stream.
fn parts_of(arn: &str) -> Result<(TableName, &str)> {
    let parts = arn.split_once("/stream/");
    let parts = parts.and_then(|(table, label)| Some((table_of_arn(table)?, label)));
    parts.ok_or_else(|| ApiError::validation("Invalid StreamArn"))
}

/// A stream that can be read.
struct Readable<'w> {
    schema: &'w TableSchema,
    stream: Stream,
    /// It may also have changes from before and after the stream.
    log: &'w Log,
}

/// Returns all streams that can be read. A table can have several: the latest one, and archived ones.
fn readable(client: ClientId, world: &World) -> impl Iterator<Item = Readable<'_>> {
    let now = world.date();
    let present = world.tables().filter_map(move |schema| {
        let (stream, log) = (schema.stream(now)?, world.changes_for(client, &schema.name)?);
        Some(Readable { schema, stream, log })
    });
    let archived = world.archive().streams().iter();
    let archived = archived.filter(move |closed| closed.stream.is_readable(now));
    present.chain(archived.map(|closed| Readable {
        schema: &closed.schema,
        stream: closed.stream,
        log: &closed.log,
    }))
}

/// Returns the stream with this ARN, if it can still be read.
fn find<'w>(arn: &str, client: ClientId, world: &'w World) -> Result<Option<Readable<'w>>> {
    let (table, _) = parts_of(arn)?;
    let is_it = |found: &Readable<'_>| {
        found.schema.name == table && stream_arn(&table, &found.stream) == arn
    };
    Ok(readable(client, world).find(is_it))
}

/// Returns the command that keeps a table's stream, if it can be read. It must come before the table
/// is dropped, or gets another stream.
pub(super) fn keep(schema: &TableSchema, world: &World) -> Option<Command> {
    let stream = schema.stream(world.date());
    stream.and_then(|_| world.unless_just_done(Archiving::KeepStream(schema.name.clone())))
}

/// Returns `Limit`, which must not exceed `most`.
fn limit(input: Input<'_>, most: usize, trouble: &str) -> Result<usize> {
    let wanted = input.integer("Limit").map_or(most, |limit| limit.unsigned_abs() as usize);
    match wanted <= most {
        true => Ok(wanted),
        false => Err(ApiError::invalid(format!("{trouble}{most}"))),
    }
}

// Operations.

pub(super) fn list(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let limit =
        limit(input, MAX_LISTED, "Limit cannot be greater than the maximum allowed size: ")?;
    let start = input.text("ExclusiveStartStreamArn").map(parts_of).transpose()?;
    let start = start.map(|(table, label)| (label.to_owned(), table));
    let wanted = input.text("TableName");
    let all =
        readable(input.client, world).map(|it| (label(it.stream.label), it.schema.name.clone()));
    let is_wanted = |table: &TableName| wanted.is_none_or(|name| table.as_str() == name);
    let mut all: Vec<(String, TableName)> = all.filter(|(_, table)| is_wanted(table)).collect();
    // The newest stream comes first.
    all.sort_by(|one, other| other.cmp(one));
    all.retain(|it| start.as_ref().is_none_or(|start| it < start));
    all.truncate(limit);
    let arn = |(label, table): &(String, TableName)| {
        Some(Output::text(format!("{}/stream/{label}", table_arn(table))))
    };
    let last = all.last().filter(|_| all.len() == limit).and_then(arn);
    let summary = |it: &(String, TableName)| {
        object([
            ("StreamArn", arn(it)),
            ("TableName", Some(Output::text(it.1.as_str()))),
            ("StreamLabel", Some(Output::text(&it.0))),
        ])
    };
    let streams = Output::List(all.iter().map(summary).collect());
    let response = object([("Streams", Some(streams)), ("LastEvaluatedStreamArn", last)]);
    Known::work(Vec::new(), response)
}

pub(super) fn describe(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let limit = limit(input, MAX_LISTED, "Limit cannot be greater than the maximum: ")?;
    if let Some(filter) = input.inside("ShardFilter")
        && !(filter.has("Type") && filter.has("ShardId"))
    {
        return Err(ApiError::validation("ShardFilter must have a Type and a ShardId"));
    }
    let arn = input.required("StreamArn");
    let found = find(arn, input.client, world)?;
    let found = found.ok_or_else(|| not_found(&format!("Stream: {arn} not found")))?;
    let Readable { schema, stream, .. } = found;
    let parent = input.inside("ShardFilter").and_then(|filter| filter.text("ShardId"));
    let mut listed = shards(&found, world.date());
    listed.retain(|shard| {
        input.text("ExclusiveStartShardId").is_none_or(|start| *shard.id > *start)
            && (parent.is_none() || shard.parent.as_deref() == parent)
    });
    let has_more = listed.len() > limit;
    listed.truncate(limit);
    let last = listed.last().filter(|_| has_more).map(|shard| Output::text(&shard.id));
    let status = if stream.is_on() { "ENABLED" } else { "DISABLED" };
    let description = object([
        ("StreamArn", Some(Output::text(arn))),
        ("StreamLabel", Some(Output::text(label(stream.label)))),
        ("StreamStatus", Some(status.into())),
        ("StreamViewType", Some(stream.view.name().into())),
        ("CreationRequestDateTime", Some(Output::Thousandths(unix_ms(stream.created)))),
        ("TableName", Some(Output::text(schema.name.as_str()))),
        ("KeySchema", Some(key_schema_of(schema))),
        ("Shards", Some(Output::List(listed.iter().map(describe_shard).collect()))),
        ("LastEvaluatedShardId", last),
    ]);
    Known::work(Vec::new(), object([("StreamDescription", Some(description))]))
}

fn describe_shard(shard: &Shard) -> Output {
    let number = |position| Output::text(sequence_number(position));
    let range = object([
        ("StartingSequenceNumber", Some(number(Position::before(shard.since)))),
        ("EndingSequenceNumber", shard.until.map(|until| number(Position::after(until)))),
    ]);
    object([
        ("ShardId", Some(Output::text(&shard.id))),
        ("SequenceNumberRange", Some(range)),
        ("ParentShardId", shard.parent.as_deref().map(Output::text)),
    ])
}
