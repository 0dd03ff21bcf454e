//! DynamoDB's operations, carried out as commands in the simulated cluster (DynamoDB API Reference,
//! version 2012-08-10).
//!
//! ```text
//!  "PutItem", {"TableName": …}                       request
//!       │  parse: types, constraints, expressions, the table's keys
//!       ▼
//!     Call ──▶ commands ──▶ World ──▶ answers         work in the cluster
//!       │                                │
//!       └──────────── finish ◀───────────┘
//!                       ▼
//!  {"Attributes": …}, or an error with a name         response
//! ```
//!
//! A [`Call`] is a valid request. Parsing changes nothing: a request takes effect only through its
//! commands, one for each item, page or table. A batch consists of several requests that enter at
//! one instant. [`Call::finish`] combines their answers, and returns the failed ones as
//! unprocessed. If the cluster cannot serve a request, the client gets an error that SDKs retry.
//!
//! **Error messages are DynamoDB's own**, word for word where the wording is known, because SDKs
//! and applications parse them. The checks run in DynamoDB's order: JSON, then types (each a
//! SerializationException), then constraints (up to ten in one error), then the rules of the
//! operation, then the table. So the order of the checks in the code decides which error a client
//! gets. The parameters of each operation are data, in `inputs`.
//!
//! Must not depend on: the ring, the nodes' messages, sockets.
//!
//! Caveats:
//! - A new table is ACTIVE as soon as CreateTable has responded, although the response says
//!   CREATING. A restored table is ACTIVE once it is filled.
//! - ItemCount and TableSizeBytes are current, while DynamoDB's are some hours old.
//! - Tables that keep siblings cannot be used through this API, because DynamoDB has no such
//!   tables.
//! - DynamoDB limits an item collection of a table with local indexes to 10 GB
//!   (ItemCollectionSizeLimitExceededException). This limit is not checked: no collection can grow
//!   so large in memory.
//! - Nor is there a limit on how often a day throughput may be decreased.
//! - Where DynamoDB's regions word an error differently, the wording of most regions is used.

mod arn;
mod backups;
mod capacity;
mod check;
mod dates;
mod description;
mod error;
mod exchange;
mod expressions;
mod global;
mod input;
mod inputs;
mod items;
mod output;
mod pages;
mod partiql;
mod partitions;
mod rules;
mod s3;
mod scalars;
mod schema;
mod shape;
mod streams;
mod tables;
#[cfg(test)]
mod tests;
mod throttling;
mod unsupported;
mod uuid;
mod value;
mod vectors;

use std::sync::Arc;

use arn::TableArns;
pub use arn::check_region;
pub use arn::{REGION, is_region};
use check::{check, has_malformed_value};
use error::Result;
pub use error::{ApiError, ErrorName};
pub use exchange::{Awaiting, WorldAccess, awaits_any, enter, exchange};
pub use exchange::{Pending, Response};
use input::Input;
pub use input::MAX_REQUEST_DEPTH;
pub use items::Access;
pub use output::Output;
pub use pages::span_of;
use ringscope_engine::base::ClientId;
use ringscope_engine::data::{Json, Resolution, TableName, TableSchema};
use ringscope_engine::protocol::{Answer, ClientRequest, PageRequest};
use ringscope_engine::sim::{Command, World};
pub use s3::{
    BulkProgress, BulkRecord, BulkTask, Compression, Counts, DataFile, ExportFiles, ExportTask,
    ImportTask, ItemLocation, S3Tasks, SourceFormat, Task, Trouble, manifest_line,
};
pub use schema::tags_of;
use shape::{Shape, Structure};
pub use streams::{KinesisDestination, KinesisRecords, retain_versions, stream_specification};
pub use tables::{ENDPOINT, InsightsMode, add_index_request, create_request, settings_request};
use value::MessageStyle;

/// A valid request. It returns the commands to carry out, and builds the response from their
/// answers.
pub struct Call {
    operation: &'static str,
    work: Box<dyn Work>,
    called: TableArns,
    group: Option<Box<Command>>,
}

/// A parsed operation.
trait Work: Send {
    /// Returns the commands to carry out for this client.
    fn commands(&self, client: ClientId) -> Vec<Command>;
    /// Builds the response. `answers` has one answer for each request among the commands, in their
    /// order.
    fn finish(&self, answers: &[Answer], world: &World) -> Result<Output>;
}

/// Parses a request of one operation, whose types and constraints have been checked.
type Parse = fn(Input<'_>, &World) -> Result<Box<dyn Work>>;

/// Name, parameters and parser of an operation.
struct Operation(&'static str, &'static Structure, Parse);

static OPERATIONS: &[Operation] = &[
    Operation("BatchExecuteStatement", &inputs::BATCH_EXECUTE_STATEMENT, partiql::batch),
    Operation("BatchGetItem", &inputs::BATCH_GET_ITEM, items::batch_get),
    Operation("BatchWriteItem", &inputs::BATCH_WRITE_ITEM, items::batch_write),
    Operation("CancelBulkOperation", &inputs::UNSUPPORTED, unsupported::no_bulk_operation),
    Operation("CreateBackup", &inputs::CREATE_BACKUP, backups::create),
    Operation("CreateGlobalTable", &inputs::UNSUPPORTED, global::make_legacy),
    Operation("CreateTable", &inputs::CREATE_TABLE, tables::create),
    Operation("DeleteBackup", &inputs::NAMED_BACKUP, backups::delete),
    Operation("DeleteItem", &inputs::DELETE_ITEM, items::delete),
    Operation("DeleteResourcePolicy", &inputs::DELETE_RESOURCE_POLICY, tables::delete_policy),
    Operation("DeleteTable", &inputs::NAMED_TABLE, tables::delete),
    Operation("DescribeBackup", &inputs::NAMED_BACKUP, backups::describe),
    Operation("DescribeBulkOperation", &inputs::UNSUPPORTED, unsupported::no_bulk_operation),
    Operation(
        "DescribeContinuousBackups",
        &inputs::DESCRIBE_CONTINUOUS_BACKUPS,
        backups::describe_continuous,
    ),
    Operation("DescribeContributorInsights", &inputs::DESCRIBE_INSIGHTS, tables::describe_insights),
    Operation("DescribeEndpoints", &inputs::NOTHING, tables::describe_endpoints),
    Operation("DescribeExport", &inputs::UNSUPPORTED, unsupported::describe_export),
    Operation("DescribeGlobalTable", &inputs::UNSUPPORTED, global::no_legacy),
    Operation("DescribeGlobalTableSettings", &inputs::UNSUPPORTED, global::no_legacy),
    Operation("DescribeImport", &inputs::UNSUPPORTED, unsupported::describe_import),
    Operation(
        "DescribeKinesisStreamingDestination",
        &inputs::NAMED_TABLE,
        streams::describe_kinesis,
    ),
    Operation("DescribeLimits", &inputs::NOTHING, tables::describe_limits),
    Operation("DescribeStream", &inputs::DESCRIBE_STREAM, streams::describe),
    Operation("DescribeTable", &inputs::NAMED_TABLE, tables::describe),
    Operation("DescribeTableReplicaAutoScaling", &inputs::NAMED_TABLE, global::describe_scaling),
    Operation("DescribeTimeToLive", &inputs::NAMED_TABLE, tables::describe_expiry),
    Operation(
        "DisableKinesisStreamingDestination",
        &inputs::KINESIS_DESTINATION,
        streams::disable_kinesis,
    ),
    Operation(
        "EnableKinesisStreamingDestination",
        &inputs::KINESIS_DESTINATION,
        streams::enable_kinesis,
    ),
    Operation("ExecuteStatement", &inputs::EXECUTE_STATEMENT, partiql::execute),
    Operation("ExecuteTransaction", &inputs::EXECUTE_TRANSACTION, partiql::transaction),
    Operation("ExportTableToPointInTime", &inputs::UNSUPPORTED, unsupported::needs_buckets),
    Operation("GetItem", &inputs::GET_ITEM, items::get),
    Operation("GetRecords", &inputs::GET_RECORDS, streams::get_records),
    Operation("GetResourcePolicy", &inputs::GET_RESOURCE_POLICY, tables::get_policy),
    Operation("GetShardIterator", &inputs::GET_SHARD_ITERATOR, streams::get_iterator),
    Operation("ImportTable", &inputs::UNSUPPORTED, unsupported::needs_buckets),
    Operation("ListBackups", &inputs::LIST_BACKUPS, backups::list),
    Operation("ListBulkOperations", &inputs::UNSUPPORTED, unsupported::list_bulk_operations),
    Operation("ListStreams", &inputs::LIST_STREAMS, streams::list),
    Operation("ListContributorInsights", &inputs::LIST_INSIGHTS, tables::list_insights),
    Operation("ListExports", &inputs::UNSUPPORTED, unsupported::list_exports),
    Operation("ListGlobalTables", &inputs::UNSUPPORTED, global::list_legacy),
    Operation("ListImports", &inputs::UNSUPPORTED, unsupported::list_imports),
    Operation("ListTables", &inputs::LIST_TABLES, tables::list),
    Operation("ListTagsOfResource", &inputs::LIST_TAGS_OF_RESOURCE, tables::list_tags),
    Operation("PutItem", &inputs::PUT_ITEM, items::put),
    Operation("PutResourcePolicy", &inputs::PUT_RESOURCE_POLICY, tables::put_policy),
    Operation("Query", &inputs::QUERY, pages::query),
    Operation("RestoreTableFromBackup", &inputs::RESTORE_FROM_BACKUP, backups::from_backup),
    Operation("RestoreTableToPointInTime", &inputs::RESTORE_TO_INSTANT, backups::to_instant),
    Operation("Scan", &inputs::SCAN, pages::scan),
    Operation("SearchVectors", &inputs::SEARCH_VECTORS, vectors::search),
    Operation("StartBulkPutItems", &inputs::UNSUPPORTED, unsupported::needs_buckets),
    Operation("TagResource", &inputs::TAG_RESOURCE, tables::tag),
    Operation("TransactGetItems", &inputs::TRANSACT_GET_ITEMS, items::transact_get),
    Operation("TransactWriteItems", &inputs::TRANSACT_WRITE_ITEMS, items::transact_write),
    Operation("UntagResource", &inputs::UNTAG_RESOURCE, tables::untag),
    Operation(
        "UpdateContinuousBackups",
        &inputs::UPDATE_CONTINUOUS_BACKUPS,
        backups::update_continuous,
    ),
    Operation("UpdateContributorInsights", &inputs::UPDATE_INSIGHTS, tables::update_insights),
    Operation("UpdateGlobalTable", &inputs::UNSUPPORTED, global::make_legacy),
    Operation("UpdateGlobalTableSettings", &inputs::UNSUPPORTED, global::no_legacy),
    Operation("UpdateItem", &inputs::UPDATE_ITEM, items::update),
    Operation(
        "UpdateKinesisStreamingDestination",
        &inputs::UPDATE_KINESIS,
        streams::update_kinesis,
    ),
    Operation("UpdateTable", &inputs::UPDATE_TABLE, tables::update),
    Operation(
        "UpdateTableReplicaAutoScaling",
        &inputs::UPDATE_AUTO_SCALING,
        global::update_scaling,
    ),
    Operation("UpdateTimeToLive", &inputs::UPDATE_TIME_TO_LIVE, tables::update_expiry),
];

impl Call {
    /// Parses a request.
    ///
    /// # Errors
    /// If the request is invalid in this world. Parsing never changes the world.
    pub fn parse(operation: &str, body: &str, world: &World) -> Result<Self> {
        Self::parse_for(ClientId(0), operation, body, world)
    }

    /// Parses the request of a client. Global tables differ by that client's region.
    ///
    /// # Errors
    /// As for [`Call::parse`].
    pub fn parse_for(client: ClientId, operation: &str, body: &str, world: &World) -> Result<Self> {
        Self::of(client, operation, input::read(body), world)
    }

    /// Parses a request that is a JSON tree already. `None` stands for a tree that nests deeper
    /// than [`MAX_REQUEST_DEPTH`].
    ///
    /// # Errors
    /// As for [`Call::parse`].
    pub fn understand(operation: &str, input: Option<Json<'_>>, world: &World) -> Result<Self> {
        Self::of(ClientId(0), operation, input.ok_or_else(value::too_deep), world)
    }

    fn of(
        client: ClientId,
        operation: &str,
        input: Result<Json<'_>>,
        world: &World,
    ) -> Result<Self> {
        let found = OPERATIONS.iter().find(|Operation(name, ..)| *name == operation);
        let Some(Operation(operation, structure, parse)) = found else {
            return Err(ApiError::new(ErrorName::UnknownOperation, ""));
        };
        let mut json = input?;
        if matches!(json, Json::Null) {
            return Err(ApiError::serialization(""));
        }
        let called = TableArns::take_from(&mut json);
        let work = |words| {
            check(&json, structure, words)?;
            let work = parse(Input::of(&json, words).sent_by(client), world);
            work.map_err(|error| {
                if words == MessageStyle::New { detected(operation, error) } else { error }
            })
        };
        let words = MessageStyle::of(operation);
        // A malformed attribute value leads the whole request to DynamoDB's older checks, which
        // have another order and other messages.
        let work = work(words).or_else(|error| {
            let is_ill = words == MessageStyle::New
                && has_malformed_value(&json, &Shape::Struct(structure), 0);
            if is_ill { work(MessageStyle::Old) } else { Err(error) }
        });
        let work = work?;
        global::check_transactions(&*work, world)?;
        let group = rules::group(operation, &*work, world);
        Ok(Self { operation, work, called, group })
    }

    /// The name of the operation.
    pub fn operation(&self) -> &'static str {
        self.operation
    }

    /// Returns the commands to carry out, all at the current instant.
    pub fn commands(&self, client: ClientId) -> Vec<Command> {
        let mut commands = self.work.commands(client);
        self.group.iter().for_each(|group| commands.insert(0, Command::clone(group)));
        commands
    }

    /// Builds the response from the answers to all requests among the commands, in their order.
    ///
    /// # Errors
    /// If the cluster could not serve the request, or if the stored items do not allow it: a
    /// condition that failed, for example.
    pub fn finish(&self, answers: &[Answer], world: &World) -> Result<Output> {
        rules::check(answers)?;
        match self.work.finish(answers, world) {
            Ok(response) => Ok(self.called.restore(response)),
            Err(error) => Err(throttling::explained(error, &*self.work, answers, world)),
        }
    }

    /// Returns the operation that a target names, in the form that SDKs send:
    /// `DynamoDB_20120810.GetItem`. DynamoDB Streams is a separate service at the same address.
    pub fn targeted(target: &str) -> Option<&'static str> {
        let (service, name) = target.split_once('.')?;
        let operation = Self::operations().find(|known| *known == name)?;
        let is_of_streams = streams::OPERATIONS.contains(&operation);
        let own = if is_of_streams { "DynamoDBStreams_20120810" } else { "DynamoDB_20120810" };
        (service == own).then_some(operation)
    }

    /// Returns the names of all supported operations.
    pub fn operations() -> impl Iterator<Item = &'static str> {
        OPERATIONS.iter().map(|Operation(name, ..)| *name)
    }
}

/// Prefixes an error in the request of a single-item write as DynamoDB prefixes violated
/// constraints.
fn detected(operation: &str, error: ApiError) -> ApiError {
    let is_write = matches!(operation, "DeleteItem" | "PutItem" | "UpdateItem");
    let is_one = is_write && error.is_of_request && error.name == ErrorName::Validation;
    if is_one { error.with_constraint_prefix() } else { error }
}

/// An operation whose response is known at once: its commands need no answers.
struct Known {
    commands: Vec<Command>,
    response: Output,
}

impl Known {
    fn work(commands: Vec<Command>, response: Output) -> Result<Box<dyn Work>> {
        Ok(Box::new(Self { commands, response }))
    }
}

impl Work for Known {
    fn commands(&self, _: ClientId) -> Vec<Command> {
        self.commands.clone()
    }

    fn finish(&self, _: &[Answer], _: &World) -> Result<Output> {
        Ok(self.response.clone())
    }
}

/// Returns the command that requests a page, unless that is invalid in every table.
fn page_command(client: ClientId, page: PageRequest) -> Option<Command> {
    ClientRequest::of_page(client, page).ok().map(|request| Command::Request(Arc::new(request)))
}

/// Returns the table whose items a request reads or writes. A table that is being restored counts
/// as missing.
fn table<'w>(name: &str, world: &'w World) -> Result<&'w TableSchema> {
    let schema = TableName::new(name).ok().and_then(|name| world.table(&name));
    match schema {
        Some(schema) if schema.resolution == Resolution::Siblings => Err(ApiError::validation(
            format!("Table {name} keeps concurrent writes as siblings, which DynamoDB does not"),
        )),
        Some(schema) if world.restore_into(&schema.name).is_none() => Ok(schema),
        _ => Err(ApiError::new(ErrorName::ResourceNotFound, "Requested resource not found")),
    }
}
