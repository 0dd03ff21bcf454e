//! RestoreTableFromBackup and RestoreTableToPointInTime.

use super::super::arn::{arn as table_arn, table_of_arn};
use super::super::error::{ApiError, ErrorName, Result};
use super::super::input::Input;
use super::super::items::failed;
use super::super::output::object;
use super::super::tables::restored_schema;
use super::super::{Output, Work};
use super::{arn, available, check_quota, earliest_restorable, source};
use crate::dates::{iso_date, unix_us};
use crate::description::describe_table;
use ringscope_engine::base::{ClientId, Date};
use ringscope_engine::data::{TableName, TableSchema};
use ringscope_engine::protocol::Answer;
use ringscope_engine::sim::{Archiving, Command, Source, UNIX_EPOCH_S, World};

/// A valid request for a restore.
struct Restore {
    from: Source,
    /// The schema of the new table by default, and with the overrides in the request.
    schema: (TableSchema, TableSchema),
    /// The ARN of the backup, if there is one.
    backup: Option<String>,
    table: TableName,
    at: Date,
}

pub(in super::super) fn from_backup(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let backup = available(input, world)?;
    Ok(Box::new(Restore {
        from: Source::Backup(backup.id),
        schema: target(input, &backup.schema, world)?,
        backup: Some(arn(backup)),
        table: backup.schema.name.clone(),
        at: backup.created,
    }))
}

pub(in super::super) fn to_instant(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let is_latest = input.flag("UseLatestRestorableTime").unwrap_or_default();
    let wanted = input.instant("RestoreDateTime");
    if is_latest && wanted.is_some() {
        return Err(ApiError::invalid_request(
            "Both RestoreDateTime and UseLatestRestorableTime cannot be set for point-in-time restore \
             request. Please specify either RestoreDateTime time or UseLatestRestorableTime",
        ));
    }
    let schema = match (input.text("SourceTableName"), input.text("SourceTableArn")) {
        (Some(name), None) => source(name, world)?,
        (None, Some(arn)) => match table_of_arn(arn) {
            Some(name) => source(name.as_str(), world)?,
            None => return Err(ApiError::validation(format!("Invalid TableArn: {arn}"))),
        },
        (Some(_), Some(_)) => {
            return Err(ApiError::invalid_request(
                "Must provide exactly one of: sourceTableArn, sourceTableName",
            ));
        }
        (None, None) => {
            return Err(ApiError::validation(
                "The parameter 'TableName' is required but was not present in the request",
            ));
        }
    };
    if !is_latest && wanted.is_none() {
        return Err(ApiError::invalid_request(
            "Either one of RestoreDateTime or UseLatestRestorableTime must be specified, but not both",
        ));
    }
    let earliest = earliest_restorable(schema, world)?;
    let at = match wanted {
        None => world.date(),
        Some(unix) => {
            let at = unix.checked_sub(UNIX_EPOCH_S * 1_000_000).map(Date);
            let in_window = at.filter(|at| (earliest..=world.date()).contains(at));
            in_window.ok_or_else(|| invalid_time(&schema.name, unix, earliest, world))?
        }
    };
    Ok(Box::new(Restore {
        from: Source::Instant(schema.name.clone(), at),
        schema: target(input, schema, world)?,
        backup: None,
        table: schema.name.clone(),
        at,
    }))
}

fn invalid_time(table: &TableName, asked: u64, earliest: Date, world: &World) -> ApiError {
    ApiError::new(
        ErrorName::InvalidRestoreTime,
        format!(
            "RestoreDateTime '{}' must be within EarliestRestorableDateTime '{}' and \
             LatestRestorableDateTime '{}' for table '{table}'",
            iso_date(asked / 1_000),
            iso_date(unix_us(earliest).div_ceil(1_000)),
            iso_date(unix_us(world.date()) / 1_000)
        ),
    )
}

/// Returns the schema of the new table by default, and with the overrides in the request.
fn target(
    input: Input<'_>,
    schema: &TableSchema,
    world: &World,
) -> Result<(TableSchema, TableSchema)> {
    let name = TableName::new(input.required("TargetTableName"))?;
    let default = world.restored(schema, name.clone());
    let wanted = restored_schema(input, schema, default.clone(), world)?;
    if world.table(&name).is_some() || world.restore_into(&name).is_some() {
        let what = format!("Table already exists: {name}");
        return Err(ApiError::new(ErrorName::TableAlreadyExists, what));
    }
    check_quota(world)?;
    Ok((default, wanted))
}

impl Work for Restore {
    fn commands(&self, client: ClientId) -> Vec<Command> {
        let (default, wanted) = &self.schema;
        vec![Command::Archive(Archiving::Restore {
            client,
            from: self.from.clone(),
            name: wanted.name.clone(),
            schema: (default != wanted).then(|| Box::new(wanted.clone())),
        })]
    }

    fn finish(&self, answers: &[Answer], world: &World) -> Result<Output> {
        answers.iter().try_for_each(failed)?;
        let mut table = describe_table(&self.schema.1, "CREATING", world);
        let summary = object([
            ("SourceBackupArn", self.backup.as_ref().map(Output::text)),
            ("SourceTableArn", Some(Output::text(table_arn(&self.table)))),
            ("RestoreDateTime", Some(Output::Thousandths(unix_us(self.at) / 1_000))),
            ("RestoreInProgress", Some(Output::Bool(true))),
        ]);
        if let Output::Object(members) = &mut table {
            members.push(("RestoreSummary".into(), summary));
        }
        Ok(object([("TableDescription", Some(table))]))
    }
}
