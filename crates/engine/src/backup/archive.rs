//! The archive: finished backups, and the backups and restores under way.

use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::Job;
use crate::base::{Date, Duration, Error, RequestId, Result};
use crate::data::{Item, Key, Stream, TableName, TableSchema, TableSettings};
use crate::storage::{ItemKey, Version};
use crate::stream::{Change, Log, changes_between};

/// A backup, numbered from 1 and shown as `b1`, `b2`, …
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct BackupId(pub u32);

impl fmt::Display for BackupId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "b{}", self.0)
    }
}

impl FromStr for BackupId {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        let number = text.strip_prefix('b').and_then(|digits| digits.parse().ok());
        number
            .map(Self)
            .ok_or_else(|| Error::invalid(format!("{text:?} is not a backup id, such as b1")))
    }
}

/// An item in a backup.
pub type Row = (Key, Arc<Item>);

/// The items of a backup.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Content {
    /// In the order of the ring.
    pub rows: Arc<Vec<Row>>,
    /// Their size in bytes, as DynamoDB counts it.
    pub bytes: u64,
}

impl Content {
    pub fn new(rows: Vec<Row>) -> Self {
        let bytes = rows.iter().map(|(_, item)| item.size() as u64).sum();
        Self { rows: Arc::new(rows), bytes }
    }
}

/// A table's items as of one time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Backup {
    pub id: BackupId,
    pub name: Box<str>,
    /// The table's schema at that time.
    pub schema: TableSchema,
    pub created: Date,
    /// None while the backup is being made.
    pub content: Option<Content>,
}

impl Backup {
    /// The end of the name of a backup that was made when its table was dropped. No other name can
    /// contain this sign.
    const OF_DROPPED: &str = "$DeletedTableBackup";
    /// The time for which such a backup is kept.
    const KEPT: Duration = Duration::from_ms(35 * 86_400_000);

    pub fn name_of_dropped(table: &TableName) -> Box<str> {
        format!("{table}{}", Self::OF_DROPPED).into()
    }

    /// Returns the time at which this backup is deleted; `None` if it is kept until a command deletes
    /// it.
    pub fn expires(&self) -> Option<Date> {
        self.name.ends_with(Self::OF_DROPPED).then(|| self.created + Self::KEPT)
    }

    /// Whether that time has come. The archive deletes the backup with its next command.
    pub fn has_expired(&self, now: Date) -> bool {
        self.expires().is_some_and(|at| at <= now)
    }
}

/// Backups and their jobs, stored outside of the cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Archive {
    /// Number of backups begun so far.
    begun: u32,
    backups: Vec<Backup>,
    jobs: Vec<Job>,
    streams: Vec<ClosedStream>,
}

impl Archive {
    /// Backups and restores that may be under way at once (DynamoDB, "Service quotas").
    pub const MOST_JOBS: usize = 50;

    /// Whether the limit of [`Archive::MOST_JOBS`] is reached.
    pub fn is_full(&self) -> bool {
        self.jobs.len() >= Self::MOST_JOBS
    }

    /// Rebuilds an archive from its parts, as a snapshot holds them.
    pub fn from_parts(begun: u32, backups: Vec<Backup>, jobs: Vec<Job>) -> Self {
        Self { begun, backups, jobs, streams: Vec::new() }
    }

    /// The same archive with these streams.
    pub fn with_streams(self, streams: Vec<ClosedStream>) -> Self {
        Self { streams, ..self }
    }

    /// Number of backups begun so far.
    pub fn begun(&self) -> u32 {
        self.begun
    }

    /// All backups, oldest first.
    pub fn backups(&self) -> &[Backup] {
        &self.backups
    }

    pub fn backup(&self, id: BackupId) -> Option<&Backup> {
        self.backups.iter().find(|backup| backup.id == id)
    }

    /// Finds a backup by its number, or the newest one by its name.
    pub fn named(&self, name: &str) -> Option<&Backup> {
        let numbered = name.parse().ok().and_then(|id| self.backup(id));
        numbered.or_else(|| self.backups.iter().rev().find(|backup| *backup.name == *name))
    }

    /// Adds a backup without content, and returns its id.
    pub fn begin_backup(&mut self, name: Box<str>, schema: TableSchema, created: Date) -> BackupId {
        self.begun += 1;
        let id = BackupId(self.begun);
        self.backups.push(Backup { id, name, schema, created, content: None });
        id
    }

    /// Adds the content to a backup that was begun.
    pub fn fill(&mut self, id: BackupId, content: Content) {
        if let Some(backup) = self.backups.iter_mut().find(|backup| backup.id == id) {
            backup.content = Some(content);
        }
    }

    pub fn remove(&mut self, id: BackupId) {
        self.backups.retain(|backup| backup.id != id);
    }

    /// All archived streams, oldest first.
    pub fn streams(&self) -> &[ClosedStream] {
        &self.streams
    }

    pub fn add_stream(&mut self, stream: ClosedStream) {
        self.streams.push(stream);
    }

    /// Deletes the backups that have expired, and the streams that can no longer be read.
    pub fn expire(&mut self, now: Date) {
        self.backups.retain(|backup| !backup.has_expired(now));
        self.streams.retain(|closed| closed.stream.is_readable(now));
    }

    pub fn jobs(&self) -> &[Job] {
        &self.jobs
    }

    pub fn begin_job(&mut self, job: Job) {
        self.jobs.push(job);
    }

    pub fn job_mut(&mut self, request: RequestId) -> Option<&mut Job> {
        self.jobs.iter_mut().find(|job| job.request == request)
    }

    /// Removes a job that has ended, and returns it.
    pub fn end_job(&mut self, request: RequestId) -> Option<Job> {
        let at = self.jobs.iter().position(|job| job.request == request)?;
        Some(self.jobs.remove(at))
    }

    /// Whether this state is possible. It comes from a snapshot, which may be damaged.
    pub fn is_sound(&self) -> bool {
        self.jobs.len() <= Self::MOST_JOBS
            && self.jobs.iter().all(Job::is_sound)
            && self.backups.iter().all(|backup| backup.id.0 <= self.begun)
            && self.backups.is_sorted_by(|one, next| one.id < next.id)
            && self.backups.iter().all(|backup| {
                let rows = backup.content.iter().flat_map(|content| content.rows.iter());
                rows.map(|(key, _)| key).all(|key| backup.schema.check_key(key).is_ok())
            })
    }
}

/// The default schema of a restored table. As in DynamoDB, its TTL attribute, tags and
/// point-in-time recovery are not taken over from the source.
pub fn restored(schema: &TableSchema, name: TableName, created: Date) -> TableSchema {
    let TableSettings { throughput, is_infrequent, .. } = schema.settings;
    let settings = TableSettings { created, throughput, is_infrequent, ..TableSettings::default() };
    TableSchema { name, expiry: None, settings, recording: None, ..schema.clone() }
}

/// A closed stream, with its changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClosedStream {
    /// The table's schema when the stream was closed.
    pub schema: TableSchema,
    pub stream: Stream,
    /// The new version of each change: in the order of the ring, and those of an item oldest first.
    pub versions: Arc<Vec<(ItemKey, Version)>>,
    pub log: Arc<Log>,
}

impl ClosedStream {
    /// Closes the stream of a table. `versions`: all of its items' histories, in the order above.
    pub fn new(
        schema: TableSchema,
        stream: Stream,
        now: Date,
        versions: Vec<(ItemKey, Version)>,
    ) -> Self {
        let changes = changes_between(&versions, schema.expiry.as_ref());
        Self::of_changes(schema, stream, now, changes)
    }

    /// Closes the stream of a table that has had these changes.
    pub(crate) fn of_changes(
        schema: TableSchema,
        stream: Stream,
        now: Date,
        mut changes: Vec<Change>,
    ) -> Self {
        let until = stream.until.unwrap_or(now);
        changes.retain(|change| (stream.since..=until).contains(&change.position.date));
        let mut versions: Vec<_> =
            changes.iter().map(|it| (it.key.clone(), it.version())).collect();
        versions.sort_by(|(a, one), (b, other)| (a, one.stamp).cmp(&(b, other.stamp)));
        let (stream, log) = (Stream { until: Some(until), ..stream }, Log::new(changes, None));
        Self { schema, stream, versions: versions.into(), log: log.into() }
    }
}
