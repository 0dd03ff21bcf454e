//! Descriptions of backups.

use super::super::Output;
use super::super::arn::arn as table_arn;
use super::super::error::{ApiError, Result};
use super::super::output::object;
use super::super::vectors;
use crate::dates::unix_ms;
use crate::description::index_lists;
use crate::schema::{billing, index_details, key_schema_of, throughput};
use crate::uuid::id;
use ringscope_engine::backup::{Backup, BackupId};
use ringscope_engine::sim::World;

/// Returns the ARN of a backup.
pub(super) fn arn(Backup { id, schema, created, .. }: &Backup) -> String {
    format!("{}/backup/{:014}-{:08x}", table_arn(&schema.name), unix_ms(*created), id.0)
}

/// Returns the number of the backup in an ARN, whether there is such a backup or not.
pub(super) fn id_in(arn: &str) -> Result<BackupId> {
    let (_, id) = arn.rsplit_once('-').unwrap_or_default();
    let id = u32::from_str_radix(id, 16).ok().filter(|_| arn.contains("/backup/"));
    id.map(BackupId).ok_or_else(|| ApiError::validation(format!("Invalid BackupArn: {arn}")))
}

/// Returns the type of a backup: one of a user, or one that was made when its table was deleted.
pub(super) fn kind_of(backup: &Backup) -> &'static str {
    if backup.expires().is_some() { "SYSTEM" } else { "USER" }
}

fn expiry(backup: &Backup) -> Option<Output> {
    backup.expires().map(|at| Output::Thousandths(unix_ms(at)))
}

fn status(backup: &Backup) -> &'static str {
    if backup.content.is_some() { "AVAILABLE" } else { "CREATING" }
}

fn bytes(backup: &Backup) -> Output {
    Output::Integer(backup.content.as_ref().map_or(0, |content| content.bytes))
}

/// Describes a backup. `other` replaces its status.
pub(super) fn details(backup: &Backup, other: Option<&'static str>) -> Output {
    object([
        ("BackupArn", Some(Output::text(arn(backup)))),
        ("BackupName", Some(Output::text(&*backup.name))),
        ("BackupSizeBytes", Some(bytes(backup))),
        ("BackupStatus", Some(other.unwrap_or(status(backup)).into())),
        ("BackupType", Some(kind_of(backup).into())),
        ("BackupCreationDateTime", Some(Output::Thousandths(unix_ms(backup.created)))),
        ("BackupExpiryDateTime", expiry(backup)),
    ])
}

/// Describes a backup and its source table.
pub(super) fn described(backup: &Backup, other: Option<&'static str>, world: &World) -> Output {
    let schema = &backup.schema;
    let items = backup.content.as_ref().map_or(0, |content| content.rows.len() as u64);
    let source = object([
        ("TableName", Some(Output::text(schema.name.as_str()))),
        ("TableId", Some(Output::text(id(schema, world)))),
        ("TableArn", Some(Output::text(table_arn(&schema.name)))),
        ("TableSizeBytes", Some(bytes(backup))),
        ("KeySchema", Some(key_schema_of(schema))),
        ("TableCreationDateTime", Some(Output::Thousandths(unix_ms(schema.settings.created)))),
        ("ProvisionedThroughput", Some(throughput(schema.settings.throughput))),
        ("ItemCount", Some(Output::Integer(items))),
        ("BillingMode", Some(billing(schema).into())),
    ]);
    let [local, global] = index_lists(schema, index_details);
    let expiry = schema.expiry.as_ref().map(|expiry| {
        object([
            ("TimeToLiveStatus", Some("ENABLED".into())),
            ("AttributeName", Some(Output::text(&*expiry.attribute))),
        ])
    });
    // The backup of a deleted table lists no features.
    let features = match backup.expires() {
        Some(_) => object([]),
        None => object([
            ("LocalSecondaryIndexes", local),
            ("GlobalSecondaryIndexes", global),
            ("VectorIndexes", vectors::details(&schema.settings)),
            ("TimeToLiveDescription", expiry),
        ]),
    };
    object([
        ("BackupDetails", Some(details(backup, other))),
        ("SourceTableDetails", Some(source)),
        ("SourceTableFeatureDetails", Some(features)),
    ])
}

/// Describes a backup in the list of all backups.
pub(super) fn summary(backup: &Backup, world: &World) -> Output {
    let schema = &backup.schema;
    object([
        ("TableName", Some(Output::text(schema.name.as_str()))),
        ("TableId", Some(Output::text(id(schema, world)))),
        ("TableArn", Some(Output::text(table_arn(&schema.name)))),
        ("BackupArn", Some(Output::text(arn(backup)))),
        ("BackupName", Some(Output::text(&*backup.name))),
        ("BackupCreationDateTime", Some(Output::Thousandths(unix_ms(backup.created)))),
        ("BackupExpiryDateTime", expiry(backup)),
        ("BackupStatus", Some(status(backup).into())),
        ("BackupType", Some(kind_of(backup).into())),
        ("BackupSizeBytes", Some(bytes(backup))),
    ])
}
