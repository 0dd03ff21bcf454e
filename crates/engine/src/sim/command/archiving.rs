//! Commands to the archive of backups, and the progress that it reports.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::backup::{Archive, Backup, BackupId, Job, restored, window};
use crate::base::{ClientId, Date, NodeId, RequestId, counted};
use crate::data::{TableName, TableSchema};
use crate::protocol::Failure;
use crate::sim::network::faults::bare_span;
use crate::sim::{Command, World};
use crate::storage::{ItemKey, Version};

/// A command to the archive.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Archiving {
    /// Backs up a table as it is now.
    CreateBackup { client: ClientId, table: TableName, name: Box<str> },
    /// Deletes a backup.
    DeleteBackup(BackupId),
    /// Restores to a new table. `schema`: its settings, where they are not the default ones
    /// ([`World::restored`]).
    Restore { client: ClientId, from: Source, name: TableName, schema: Option<Box<TableSchema>> },
    /// Backs up a table that is about to be dropped. The backup expires after 35 days.
    BackUpDropped(TableName),
    /// Keeps the stream of a table that is about to be dropped, or to get another stream, for as long
    /// as it can be read.
    KeepStream(TableName),
}

/// The source of a restore.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Source {
    Backup(BackupId),
    Instant(TableName, Date),
}

/// Progress of a backup or a restore.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ArchiveProgress {
    /// A backup is complete.
    BackedUp { backup: BackupId, name: Box<str>, items: u32, bytes: u64 },
    /// A new table is being filled.
    Filling { table: TableName, items: u32 },
    /// The new table is ready.
    Restored { table: TableName, items: u32 },
    /// The new table could not be filled, and was dropped.
    Failed { table: TableName, failure: Failure },
}

impl fmt::Display for Archiving {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::CreateBackup { table, name, .. } => write!(f, "backup {table} as={name}"),
            Self::DeleteBackup(backup) => write!(f, "backup drop {backup}"),
            Self::BackUpDropped(table) => {
                write!(f, "back up {table}, which is about to be dropped")
            }
            Self::KeepStream(table) => write!(f, "keep the stream of {table}"),
            Self::Restore { from: Source::Backup(backup), name, .. } => {
                write!(f, "restore {backup} as={name}")
            }
            Self::Restore { from: Source::Instant(table, at), name, .. } => {
                let at = bare_span(at.since(Date::ZERO));
                write!(f, "restore {table} at={at} as={name}")
            }
        }
    }
}

impl fmt::Display for ArchiveProgress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::BackedUp { backup, name, items, bytes } => {
                let items = counted(*items, "item");
                write!(f, "backup {name} ({backup}) is complete: {items}, {bytes} bytes")
            }
            Self::Filling { table, items } => {
                write!(f, "table {table} is being restored: {}", counted(*items, "item"))
            }
            Self::Restored { table, items } => {
                write!(f, "table {table} is ready, with {}", counted(*items, "item"))
            }
            Self::Failed { table, failure } => {
                write!(f, "table {table} could not be restored and was deleted: {failure}")
            }
        }
    }
}

impl World {
    /// Returns the archive: all backups, and the backups and restores in progress.
    pub fn archive(&self) -> &Archive {
        &self.archive
    }

    /// Returns the backup with this name or number.
    pub fn backup(&self, name: &str) -> Option<&Backup> {
        self.archive.named(name)
    }

    /// Returns the restore that fills a table, until the table is ready.
    pub fn restore_into(&self, table: &TableName) -> Option<&Job> {
        let into = |job: &&Job| job.target().is_some_and(|target| target.name == *table);
        self.archive.jobs().iter().find(into)
    }

    /// Whether a backup or a restore of this request is in progress.
    pub fn archives(&self, request: RequestId) -> bool {
        self.archive.jobs().iter().any(|job| job.request == request)
    }

    /// Returns the command for this action, unless the run has just carried it out, and since then
    /// only other actions of the archive. A session log has such a command on a line of its own,
    /// before the request that would cause it again.
    pub fn unless_just_done(&self, action: Archiving) -> Option<Command> {
        let command = Command::Archive(action);
        let newest_first = (0..self.run().len()).rev().filter_map(|number| self.run().get(number));
        let mut just_done = newest_first.take_while(|step| {
            (step.at, step.happenings) == (self.now(), self.happenings())
                && matches!(step.command, Command::Archive(_))
        });
        (!just_done.any(|step| step.command == command)).then_some(command)
    }

    /// Whether a backup or a restore is in progress.
    pub fn is_archiving(&self) -> bool {
        !self.archive.jobs().is_empty()
    }

    /// Returns the default schema for a restore from a table with this schema.
    pub fn restored(&self, schema: &TableSchema, name: TableName) -> TableSchema {
        restored(schema, name, self.date())
    }

    /// Returns the earliest time to which a table can be restored; `None` without point-in-time
    /// recovery.
    pub fn earliest_restorable(&self, schema: &TableSchema) -> Option<Date> {
        let earliest = window::earliest(schema.recording, self.date())?;
        Some(earliest.max(schema.settings.created))
    }

    /// Returns the versions of an item in the change logs of all nodes.
    pub fn past(&self, key: &ItemKey) -> impl Iterator<Item = &Version> {
        self.machines.iter().flat_map(|machine| machine.store().changes().of(key))
    }

    /// Returns the number of versions in a node's change log, and their size in bytes.
    pub fn remembered(&self, node: NodeId) -> (usize, u64) {
        let changes = self.store(node).map(|store| store.changes());
        changes.map_or((0, 0), |changes| (changes.len(), changes.bytes()))
    }
}
