//! What global tables cannot do (DynamoDB Developer Guide, "How DynamoDB global tables work").

use super::super::Work;
use super::super::error::{ApiError, Result};
use super::super::input::Input;
use ringscope_engine::base::{ClientId, Region};
use ringscope_engine::data::{IndexSchema, TableName, TableSchema};
use ringscope_engine::global::{GlobalTable, Regions};
use ringscope_engine::protocol::Action;
use ringscope_engine::sim::{Command, World};

/// The sets of regions within which a table can be strongly consistent (API Reference,
/// "CreateGlobalTableWitnessGroupMemberAction").
const REGION_SETS: [&[&str]; 3] = [
    &["us-east-1", "us-east-2", "us-west-2"],
    &["eu-west-1", "eu-west-2", "eu-west-3", "eu-central-1"],
    &["ap-northeast-1", "ap-northeast-2", "ap-northeast-3"],
];

/// Returns the error for something that a strongly consistent table cannot have.
pub(super) fn unsupported(what: &str) -> ApiError {
    ApiError::validation(format!(
        "{what} for global tables with MultiRegionConsistency set to STRONG."
    ))
}

fn is_strong(table: &TableName, world: &World) -> bool {
    world.global_table(table).is_some_and(GlobalTable::is_strong)
}

/// Refuses a table that cannot become strongly consistent in these regions.
pub(super) fn check_strong(schema: &TableSchema, wanted: &Regions, world: &World) -> Result<()> {
    let all = || wanted.replicas.iter().chain(&wanted.witness);
    let is_within = |set: &&[&str]| all().all(|region: &Region| set.contains(&region.name()));
    let trouble = match () {
        () if all().count() != Regions::VOTERS => "Unsupported table replica count",
        () if !REGION_SETS.iter().any(is_within) => "Unsupported Region(s) specified",
        () if !schema.indexes.iter().all(IndexSchema::is_global) => {
            "Local secondary indexes are not supported"
        }
        () if schema.expiry.is_some() => "Time to Live is not supported",
        () if !world.is_empty(&schema.name) => "The table must be empty",
        () => return Ok(()),
    };
    Err(unsupported(trouble))
}

/// Refuses TTL in a strongly consistent table.
pub(in super::super) fn check_expiry(schema: &TableSchema, world: &World) -> Result<()> {
    match is_strong(&schema.name, world) {
        true => Err(unsupported("Time to Live is not supported")),
        false => Ok(()),
    }
}

/// Refuses a transaction about an item of a strongly consistent table.
pub(in super::super) fn check_transactions(work: &dyn Work, world: &World) -> Result<()> {
    let is_refused = |command: &Command| match command {
        Command::Request(request) => match &request.action {
            Action::Transact(all) => all.parts.iter().any(|it| is_strong(it.key.table(), world)),
            _ => false,
        },
        _ => false,
    };
    let mut tables = world.replication().into_iter().flat_map(|it| it.tables());
    match tables.any(GlobalTable::is_strong) && work.commands(ClientId(0)).iter().any(is_refused) {
        true => Err(unsupported("Transactions are not supported")),
        false => Ok(()),
    }
}

/// Refuses to disable the stream of an eventually consistent table, by which DynamoDB replicates it.
pub(in super::super) fn check_stream(schema: &TableSchema, world: &World) -> Result<()> {
    match world.global_table(&schema.name).is_some_and(|global| !global.is_strong()) {
        true => {
            Err(ApiError::invalid("Disabling Stream is not allowed for a Global Table replica."))
        }
        false => Ok(()),
    }
}

/// Refuses to create a table as the replica of one in another account.
pub(in super::super) fn check_no_source(input: Input<'_>) -> Result<()> {
    match input.has("GlobalTableSourceArn") || input.has("GlobalTableSettingsReplicationMode") {
        true => Err(ApiError::validation(
            "A global table cannot span accounts, because this cluster has only one. Add a replica \
             with ReplicaUpdates in UpdateTable.",
        )),
        false => Ok(()),
    }
}
