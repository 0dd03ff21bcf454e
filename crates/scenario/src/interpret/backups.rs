//! The lines about backups, restores and point-in-time recovery.

use ringscope_engine::backup::{Backup, window};
use ringscope_engine::base::{ClientId, Date, Error, Result};
use ringscope_engine::data::TableName;
use ringscope_engine::sim::{Alteration, Archiving, Command, Source, World};
use ringscope_syntax::Line;

/// Returns the engine's commands for a `pitr`, `backup` or `restore` line.
pub(super) fn archiving(world: &World, line: &Line, client: ClientId) -> Result<Vec<Command>> {
    let archiving = match line {
        Line::Pitr { table, switch, days } => return continuous(table, switch, *days),
        Line::Backup { table, which, name: None, .. } if table == "drop" => {
            let which = which.as_deref().ok_or_else(|| {
                Error::invalid("name the backup to delete, such as: backup drop before-lunch")
            })?;
            Archiving::DeleteBackup(known(world, which)?.id)
        }
        Line::Backup { table, which: None, name: Some(name), .. } => Archiving::CreateBackup {
            client,
            table: TableName::new(table)?,
            name: name.as_str().into(),
        },
        Line::Backup { .. } => {
            return Err(Error::invalid(
                "give a table and a name for the backup, such as: backup Music as=before-lunch",
            ));
        }
        Line::Restore { name, table: Some(table), at, .. } => {
            let from = match at {
                Some(at) => Source::Instant(TableName::new(name)?, Date(at.0)),
                None => Source::Backup(known(world, name)?.id),
            };
            Archiving::Restore { client, from, name: TableName::new(table)?, schema: None }
        }
        Line::Restore { name, table: None, .. } => {
            return Err(Error::invalid(format!(
                "name the new table, such as: restore {name} at=2s as=Music2"
            )));
        }
        _ => return Ok(Vec::new()),
    };
    Ok(vec![Command::Archive(archiving)])
}

fn known<'w>(world: &'w World, name: &str) -> Result<&'w Backup> {
    world.backup(name).ok_or_else(|| {
        Error::not_found(format!("there is no backup {name}: the command backups lists all"))
    })
}

fn continuous(table: &str, switch: &str, days: Option<u8>) -> Result<Vec<Command>> {
    let days = match (switch, days) {
        ("on", days) => Some(days.unwrap_or(window::MOST_DAYS)),
        ("off", None) => None,
        _ => {
            return Err(Error::invalid(
                "point-in-time recovery is on or off, such as: pitr Music on days=7",
            ));
        }
    };
    Ok(vec![Command::Alter(TableName::new(table)?, Alteration::PointInTimeRecovery(days))])
}
