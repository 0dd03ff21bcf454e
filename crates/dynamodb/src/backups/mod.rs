//! Operations on backups, and on point-in-time recovery.
//!
//! CreateBackup and the restores respond when all items have been read, so that they can still
//! report an error if too few replicas are up. A restored table is CREATING until it is filled.

mod describe;
mod restore;

pub(super) use restore::{from_backup, to_instant};

use super::error::{ApiError, ErrorName, Result};
use super::input::Input;
use super::items::failed;
use super::output::object;
use super::{Known, Output, Work};
use crate::dates::{iso_date, unix_ms, unix_us};
use describe::{arn, described, details, id_in, kind_of, summary};
use ringscope_engine::backup::{Backup, window};
use ringscope_engine::base::{ClientId, Date};
use ringscope_engine::data::{Resolution, TableName, TableSchema};
use ringscope_engine::protocol::Answer;
use ringscope_engine::sim::{Alteration, Archiving, Command, World};

/// Maximum number of backups on one page.
const MAX_LISTED: usize = 100;

/// Returns the table to back up.
fn source<'w>(name: &str, world: &'w World) -> Result<&'w TableSchema> {
    let schema = TableName::new(name).ok().and_then(|name| world.table(&name));
    let Some(schema) = schema else {
        return Err(ApiError::new(ErrorName::TableNotFound, format!("Table not found: {name}")));
    };
    if world.restore_into(&schema.name).is_some() {
        let what = format!("Table is being created: {name}");
        return Err(ApiError::new(ErrorName::TableInUse, what));
    }
    match schema.resolution {
        Resolution::LastWriterWins => Ok(schema),
        Resolution::Siblings => Err(ApiError::new(
            ErrorName::ContinuousBackupsUnavailable,
            format!("Table {name} stores siblings, so it cannot be backed up"),
        )),
    }
}

/// Returns the backup that `BackupArn` names.
fn named<'w>(input: Input<'_>, world: &'w World) -> Result<&'w Backup> {
    let given = input.required("BackupArn");
    world.backups().find(|backup| arn(backup) == given).ok_or_else(|| {
        ApiError::new(ErrorName::BackupNotFound, format!("Backup not found: {given}"))
    })
}

/// As [`named`], but refuses a backup that is being created.
fn available<'w>(input: Input<'_>, world: &'w World) -> Result<&'w Backup> {
    let backup = named(input, world)?;
    if backup.content.is_none() {
        let what = format!("Backup is being created: {}", arn(backup));
        return Err(ApiError::new(ErrorName::BackupInUse, what));
    }
    Ok(backup)
}

/// Returns the first instant as of which a table can be restored or exported.
pub(super) fn earliest_restorable(schema: &TableSchema, world: &World) -> Result<Date> {
    world.earliest_restorable(schema).ok_or_else(|| {
        let why = format!("Point in time recovery is not enabled for table '{}'", schema.name);
        ApiError::new(ErrorName::RecoveryUnavailable, why)
    })
}

struct Create {
    table: TableName,
    name: Box<str>,
}

pub(super) fn create(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let table = source(input.required("TableName"), world)?.name.clone();
    check_quota(world)?;
    Ok(Box::new(Create { table, name: input.required("BackupName").into() }))
}

fn check_quota(world: &World) -> Result<()> {
    match world.archive().is_full() {
        false => Ok(()),
        true => Err(ApiError::new(
            ErrorName::LimitExceeded,
            "Subscriber limit exceeded: Only 50 tables can be created, updated, or deleted \
             simultaneously",
        )),
    }
}

impl Work for Create {
    fn commands(&self, client: ClientId) -> Vec<Command> {
        let (table, name) = (self.table.clone(), self.name.clone());
        vec![Command::Archive(Archiving::CreateBackup { client, table, name })]
    }

    fn finish(&self, answers: &[Answer], world: &World) -> Result<Output> {
        answers.iter().try_for_each(failed)?;
        let mut all = world.archive().backups().iter().rev();
        let made = all.find(|it| it.name == self.name && it.schema.name == self.table);
        let details = made.map(|backup| details(backup, None));
        Ok(object([("BackupDetails", details)]))
    }
}

pub(super) fn describe(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let described = described(named(input, world)?, None, world);
    Known::work(Vec::new(), object([("BackupDescription", Some(described))]))
}

pub(super) fn delete(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let backup = available(input, world)?;
    if let Some(expires) = backup.expires() {
        return Err(ApiError::invalid_request(format!(
            "User is not allowed to delete the system backup with arn {}. It will \
             automatically expire on {}",
            arn(backup),
            iso_date(unix_ms(expires))
        )));
    }
    let command = Command::Archive(Archiving::DeleteBackup(backup.id));
    let described = described(backup, Some("DELETED"), world);
    Known::work(vec![command], object([("BackupDescription", Some(described))]))
}

pub(super) fn list(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let (from, to) = (input.instant("TimeRangeLowerBound"), input.instant("TimeRangeUpperBound"));
    let limit = input.integer("Limit").map_or(MAX_LISTED, |limit| limit.unsigned_abs() as usize);
    if from.zip(to).is_some_and(|(from, to)| from > to) {
        return Err(ApiError::validation(
            "Time range lower bound must be less than or equal to upper bound",
        ));
    }
    let kind = input.text("BackupType").unwrap_or("USER");
    let is_wanted = |backup: &&Backup| {
        let at = unix_us(backup.created);
        let of_table =
            input.text("TableName").is_none_or(|name| backup.schema.name.as_str() == name);
        (kind == "ALL" || kind == kind_of(backup))
            && of_table
            && from.is_none_or(|from| from <= at)
            && to.is_none_or(|to| at < to)
    };
    // Only the position counts: the backup itself may be deleted by now, or not be wanted.
    let start = input.text("ExclusiveStartBackupArn").map(id_in).transpose()?;
    let is_next = |backup: &&Backup| start.is_none_or(|start| backup.id > start);
    let mut all = world.backups().filter(is_next).filter(is_wanted);
    let page: Vec<&Backup> = all.by_ref().take(limit).collect();
    let last = all.next().and_then(|_| page.last()).map(|backup| Output::text(arn(backup)));
    let page = page.into_iter().map(|backup| summary(backup, world)).collect();
    let response =
        object([("BackupSummaries", Some(Output::List(page))), ("LastEvaluatedBackupArn", last)]);
    Known::work(Vec::new(), response)
}

pub(super) fn update_continuous(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let schema = source(input.required("TableName"), world)?;
    let wanted = input.inside("PointInTimeRecoverySpecification");
    let is_on = wanted.and_then(|it| it.flag("PointInTimeRecoveryEnabled")).unwrap_or_default();
    let given = wanted.and_then(|it| it.integer("RecoveryPeriodInDays")).map(|days| days as u8);
    if !is_on && given.is_some() {
        return Err(ApiError::invalid_request(
            "Cannot specify RecoveryPeriodInDays when disabling point-in-time recovery.",
        ));
    }
    let days = is_on.then(|| given.unwrap_or(window::MOST_DAYS));
    if is_on && world.numbers_versions() {
        return Err(ApiError::new(
            ErrorName::ContinuousBackupsUnavailable,
            "Point-in-time recovery is not available with timestamps=quorum",
        ));
    }
    let change = Alteration::PointInTimeRecovery(days);
    let since = world.earliest_restorable(schema).unwrap_or_else(|| world.date());
    let response = continuous(days.map(|days| (days, since)), world);
    Known::work(vec![Command::Alter(schema.name.clone(), change)], response)
}

pub(super) fn describe_continuous(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let schema = source(input.required("TableName"), world)?;
    let days = schema.recording.and_then(|recording| recording.days);
    Known::work(Vec::new(), continuous(days.zip(world.earliest_restorable(schema)), world))
}

/// Describes the continuous backups of a table. `since`: for how many days they are kept, and the
/// first instant that can be restored; `None`: they are disabled.
fn continuous(since: Option<(u8, Date)>, world: &World) -> Output {
    let status = if since.is_some() { "ENABLED" } else { "DISABLED" };
    let earliest = since.map(|(_, since)| Output::Thousandths(unix_us(since).div_ceil(1_000)));
    let recovery = object([
        ("PointInTimeRecoveryStatus", Some(status.into())),
        ("RecoveryPeriodInDays", since.map(|(days, _)| Output::Integer(days.into()))),
        ("EarliestRestorableDateTime", earliest),
        (
            "LatestRestorableDateTime",
            since.map(|_| Output::Thousandths(unix_us(world.date()) / 1_000)),
        ),
    ]);
    let description = object([
        ("ContinuousBackupsStatus", Some("ENABLED".into())),
        ("PointInTimeRecoveryDescription", Some(recovery)),
    ]);
    object([("ContinuousBackupsDescription", Some(description))])
}
