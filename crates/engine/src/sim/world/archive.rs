//! Backups and restores in progress. The archive reads and writes the cluster as an ordinary
//! client.

use std::sync::Arc;

use super::super::{Alteration, ArchiveProgress, Archiving, EventKind, Source};
use super::archive_client::{heard, page, page_of, put};
use super::transactions::check_open_to_all;
use super::{ScheduledStep, World};
use crate::backup::{Backup, BackupId, Content, Job, JobRequest, NextStep, Row, Task, restored};
use crate::base::{Duration, Error, NodeId, RequestId, Result, VirtualTime};
use crate::causality::HybridTime;
use crate::data::{IndexSchema, Resolution, TableName, TableSchema, VersionRetention};
use crate::node::{Answer, Failure, Modes, Timestamps};

/// Pause of a job before it tries again.
const AGAIN: Duration = Duration::from_ms(1_000);
/// Interval at which a restore checks the indexes of its new table.
const LOOK: Duration = Duration::from_ms(100);

impl World {
    /// Refuses commands to the archive that are not valid now.
    pub(super) fn check_archiving(&self, archiving: &Archiving) -> Result<()> {
        let takes_time =
            !matches!(archiving, Archiving::BackUpDropped(_) | Archiving::KeepStream(_));
        if takes_time && self.archive.is_full() {
            return Err(Error::refused(
                "50 backups and restores are already in progress: wait until one is complete",
            ));
        }
        match archiving {
            Archiving::CreateBackup { table, .. } | Archiving::BackUpDropped(table) => {
                let schema = self.known_table(table)?;
                if let Archiving::CreateBackup { name, .. } = archiving {
                    check_name(name)?;
                }
                self.check_usable(table)?;
                match schema.resolution {
                    Resolution::Siblings => Err(no_past_of_siblings(table)),
                    Resolution::LastWriterWins => Ok(()),
                }
            }
            Archiving::KeepStream(table) => match self.known_table(table)?.stream(self.date()) {
                Some(_) => Ok(()),
                None => Err(Error::refused(format!("table {table} has no stream"))),
            },
            Archiving::DeleteBackup(id) => self.complete_backup(*id).map(|_| ()),
            Archiving::Restore { from, name, schema, .. } => {
                let source = match from {
                    Source::Backup(id) => {
                        let backup = self.complete_backup(*id)?;
                        if backup.has_expired(self.date()) {
                            return Err(Error::refused(format!("backup {id} has expired")));
                        }
                        &backup.schema
                    }
                    Source::Instant(table, at) => {
                        let schema = self.known_table(table)?;
                        self.check_instant(schema, *at)?;
                        schema
                    }
                };
                check_open_to_all(name)?;
                if self.tables.contains_key(name) || self.restore_into(name).is_some() {
                    return Err(Error::refused(format!(
                        "table {name} already exists: restore to a new table"
                    )));
                }
                let fits = |schema: &TableSchema| {
                    schema.key_attributes().eq(source.key_attributes())
                        && schema.resolution == source.resolution
                        && schema.name == *name
                };
                match schema.as_ref().is_none_or(|schema| fits(schema)) {
                    true => Ok(()),
                    false => Err(Error::invalid(
                        "a restored table must have the keys of the original table",
                    )),
                }
            }
        }
    }

    /// Returns all backups that have not expired, oldest first.
    pub fn backups(&self) -> impl Iterator<Item = &Backup> {
        let date = self.date();
        self.archive.backups().iter().filter(move |backup| !backup.has_expired(date))
    }

    /// Whether stamps are counters instead of times (`timestamps=quorum`).
    pub fn numbers_versions(&self) -> bool {
        self.config.modes.timestamps == Timestamps::Quorum
    }

    /// Refuses to record a table's history while stamps are not times.
    pub(super) fn check_stamps(&self, change: &Alteration) -> Result<()> {
        match change {
            Alteration::PointInTimeRecovery(Some(_)) | Alteration::Stream(Some(_))
                if self.numbers_versions() =>
            {
                Err(Error::refused(
                    "with timestamps=quorum, versions have no times, so point-in-time recovery and \
                     streams are not available: set timestamps=wall or hlc first",
                ))
            }
            _ => Ok(()),
        }
    }

    /// Refuses stamps that are not times while a table has point-in-time recovery.
    pub(super) fn check_stamps_with(&self, modes: &Modes) -> Result<()> {
        let mut tables = self.tables.values();
        let kept = tables.find(|schema| self.earliest_restorable(schema).is_some());
        match kept.filter(|_| modes.timestamps == Timestamps::Quorum) {
            None => Ok(()),
            Some(schema) => Err(Error::refused(format!(
                "with timestamps=quorum, versions have no times, but table {0} has point-in-time \
                 recovery: disable it first with pitr {0} off",
                schema.name
            ))),
        }
    }

    fn complete_backup(&self, id: BackupId) -> Result<&Backup> {
        match self.archive.backup(id) {
            None => Err(Error::not_found(format!("there is no backup {id}"))),
            Some(backup) if backup.content.is_none() => Err(Error::refused(format!(
                "backup {id} is still being created: wait until it is complete"
            ))),
            Some(backup) => Ok(backup),
        }
    }

    fn known_table(&self, table: &TableName) -> Result<&TableSchema> {
        let known = self.tables.get(table);
        known.ok_or_else(|| Error::not_found(format!("there is no table {table}")))
    }

    /// Refuses any use of a table that is still being restored.
    pub(super) fn check_usable(&self, table: &TableName) -> Result<()> {
        if self.archive.jobs().is_empty() {
            return Ok(());
        }
        let table = table.as_index().map_or(table.clone(), |(table, _)| table);
        match self.restore_into(&table) {
            None => Ok(()),
            Some(_) => Err(Error::refused(format!(
                "table {table} is being restored: wait until it is ready"
            ))),
        }
    }

    /// Refuses to read a table as of a time that point-in-time recovery does not reach.
    pub(super) fn check_instant(&self, schema: &TableSchema, at: VirtualTime) -> Result<()> {
        let name = &schema.name;
        let Some(earliest) = self.earliest_restorable(schema) else {
            return Err(Error::refused(format!(
                "table {name} has no point-in-time recovery: enable it with pitr {name} on"
            )));
        };
        match (earliest..=self.date()).contains(&at) {
            true => Ok(()),
            false => Err(Error::refused(format!(
                "table {name} can be restored to any time from {earliest} to {}, not to {at}",
                self.date()
            ))),
        }
    }

    /// Carries out a command to the archive. Returns the request that is answered later, if there
    /// is one.
    pub(super) fn carry_out_archiving(&mut self, archiving: Archiving) -> Option<RequestId> {
        let (begun, date) = (self.now, self.date());
        self.archive.expire(date);
        match archiving {
            Archiving::BackUpDropped(table) => {
                self.back_up_dropped(&table);
                None
            }
            Archiving::KeepStream(table) => {
                self.keep_stream(&table);
                None
            }
            Archiving::DeleteBackup(id) => {
                self.archive.remove(id);
                None
            }
            Archiving::CreateBackup { client, table, name } => {
                let request = self.next_request.take();
                let schema = self.tables.get(&table).expect("it was checked").clone();
                let id = self.archive.begin_backup(name, schema, date);
                let at = self.newest_time(&table).max(HybridTime::end_of(date.0));
                let what = (table.clone(), at);
                let job = Job::reading((request, client), begun, Task::Backup(id), what);
                self.archive.begin_job(job);
                self.keep_past(&table);
                self.go_on_archiving(request);
                Some(request)
            }
            Archiving::Restore { client, from, name, schema } => {
                let request = self.next_request.take();
                let source = match &from {
                    Source::Backup(id) => self.archive.backup(*id).map(|backup| &backup.schema),
                    Source::Instant(table, _) => self.tables.get(table),
                };
                let source = source.expect("it was checked");
                let into = schema.unwrap_or_else(|| Box::new(restored(source, name, date)));
                match from {
                    Source::Instant(table, at) => {
                        let (task, at) = (Task::Restore(into), HybridTime::end_of(at.0));
                        let job = Job::reading((request, client), begun, task, (table, at));
                        self.archive.begin_job(job);
                    }
                    Source::Backup(id) => {
                        let content = self.archive.backup(id).and_then(|it| it.content.clone());
                        let rows = content.expect("it was checked").rows;
                        let job = Job::loading((request, client), begun, into, Arc::clone(&rows));
                        self.archive.begin_job(job);
                        self.begin_filling(request, &rows);
                    }
                }
                self.go_on_archiving(request);
                Some(request)
            }
        }
    }

    /// Returns the newest time of all versions of a table, durable or not. With wrong clocks it may
    /// lie in the future. Of a collected tombstone, only the change logs know.
    pub(in super::super) fn newest_time(&self, table: &TableName) -> HybridTime {
        let held = self.stored_in(table);
        let held = held.map(|(_, _, held)| held.stamp().time);
        let past = self.stores_in_use().flat_map(|store| store.changes().of_table(table));
        let past = past.map(|(_, version)| version.stamp.time);
        let pending = self.machines.iter().flat_map(|machine| machine.appended());
        let pending = pending.filter(|it| it.key().is_some_and(|key| key.table() == table));
        let pending = pending.filter_map(|record| Some(record.version()?.stamp.time));
        held.chain(past).chain(pending).max().unwrap_or_default()
    }

    /// Lets nodes record the changes of a table while a backup of it is made, and no longer.
    fn keep_past(&mut self, table: &TableName) {
        let is_read = self.archive.jobs().iter().any(|job| job.reads() == Some(table));
        let Some(schema) = self.tables.get(table) else { return };
        let recording = match (schema.recording, is_read) {
            (None, true) => {
                Some(VersionRetention { since: self.date(), ..VersionRetention::default() })
            }
            (Some(recording), false) if recording.needed(self.date()).is_none() => None,
            _ => return,
        };
        let changed = TableSchema { recording, ..schema.clone() };
        self.set_table(changed);
    }

    /// Whether a backup of a table is being made.
    pub(super) fn is_held(&self, table: &TableName) -> bool {
        self.archive.jobs().iter().any(|job| job.reads() == Some(table))
    }

    /// Sends the next requests of a job, or checks whether it is complete.
    pub(super) fn go_on_archiving(&mut self, request: RequestId) {
        while let Some(job) = self.archive.job_mut(request) {
            if job.is_indexing() {
                return self.look_at_indexes(request);
            }
            let Some(ask) = job.wants() else {
                if let NextStep::Written(items) = job.written() {
                    self.written(request, items);
                }
                return;
            };
            let target = job.target().map(|schema| schema.name.clone());
            let next = match &ask {
                JobRequest::Page { table, at, after } => page_of(table, *at, after.clone()),
                JobRequest::Put { row: (key, item), .. } => {
                    put(target.expect("only restores write"), key.clone(), Arc::clone(item))
                }
            };
            // The job must know the request's number before the response can arrive.
            let by = self.next_request;
            job.asked(&ask, by);
            assert_eq!(self.begin_request(Arc::new(next)), by);
        }
    }

    /// Handles the response to a request of the archive.
    pub(super) fn on_archive_response(&mut self, by: RequestId, answer: Answer) {
        let job = self.archive.jobs().iter().find(|job| job.waits_for(by));
        let Some(request) = job.map(|job| job.request) else { return };
        let failure = match &answer {
            Answer::Failed(failure) => *failure,
            _ => Failure::NoAnswer,
        };
        let now = self.now;
        let Some(job) = self.archive.job_mut(request) else { return };
        match job.take_response(by, heard(answer), now) {
            NextStep::GoOn => self.go_on_archiving(request),
            NextStep::Wait => self.schedule(self.now + AGAIN, ScheduledStep::Continue(request)),
            NextStep::Read(rows) => self.read(request, rows),
            NextStep::Written(items) => self.written(request, items),
            NextStep::GiveUp => self.give_up(request, failure),
        }
    }

    fn answer_job(&mut self, request: RequestId, answer: Answer) {
        let Some(job) = self.archive.job_mut(request) else { return };
        let (client, took) = (job.client, self.now.since(job.begun));
        let answered = || EventKind::Answered { request, client, is_write: false, answer, took };
        self.trace.record_answer(self.now, answered);
    }

    /// Handles the end of a job's reads.
    fn read(&mut self, request: RequestId, rows: Vec<Row>) {
        let Some(job) = self.archive.job_mut(request) else { return };
        let Some(table) = job.reads().cloned() else { return };
        match job.task.clone() {
            Task::Backup(id) => {
                let name = self.archive.backup(id).map(|backup| backup.name.clone());
                let answer = page(&table, &rows);
                let content = Content::new(rows);
                let (items, bytes) = (content.rows.len() as u32, content.bytes);
                self.archive.fill(id, content);
                self.answer_job(request, answer);
                let name = name.unwrap_or_default();
                let news = ArchiveProgress::BackedUp { backup: id, name, items, bytes };
                self.record(|| EventKind::Archived { request, news });
                self.archive.end_job(request);
                self.keep_past(&table);
            }
            Task::Restore(_) => {
                job.begin_loading(rows.clone());
                self.begin_filling(request, &rows);
                self.go_on_archiving(request);
            }
        }
    }

    /// Creates the table of a restore, as soon as its content is known. It cannot be used yet.
    fn begin_filling(&mut self, request: RequestId, rows: &[Row]) {
        let Some(job) = self.archive.job_mut(request) else { return };
        let Some(schema) = job.target().cloned() else { return };
        let (table, items) = (schema.name.clone(), rows.len() as u32);
        self.answer_job(request, page(&table, rows));
        self.record(|| EventKind::Archived {
            request,
            news: ArchiveProgress::Filling { table, items },
        });
        self.set_table(schema);
    }

    /// Handles the end of a restore's writes.
    fn written(&mut self, request: RequestId, items: u32) {
        if let Some(job) = self.archive.job_mut(request) {
            job.begin_indexing(items);
            self.look_at_indexes(request);
        }
    }

    /// Ends a restore if the indexes of the new table are complete. Otherwise checks again later.
    fn look_at_indexes(&mut self, request: RequestId) {
        let target = self.archive.job_mut(request).and_then(|job| job.target().cloned());
        let Some(schema) = target else { return };
        let mut global = schema.indexes.iter().filter(|index| index.is_global());
        let are_there = global.all(|index| self.is_index_there(&schema, index));
        let now = self.now;
        let Some(job) = self.archive.job_mut(request) else { return };
        match job.indexes_checked(are_there, now) {
            Some(items) => {
                self.archive.end_job(request);
                let news = ArchiveProgress::Restored { table: schema.name, items };
                self.record(|| EventKind::Archived { request, news });
            }
            None => self.schedule(self.now + LOOK, ScheduledStep::Continue(request)),
        }
    }

    /// Whether an index equals what its table requires, on all owners that are up.
    fn is_index_there(&self, schema: &TableSchema, index: &IndexSchema) -> bool {
        let name = TableName::of_index(&schema.name, &index.name);
        let is_filled = |node: &NodeId| {
            let known = self.store(*node).and_then(|store| store.indexes().get(&name));
            known.is_some_and(|(_, filled)| *filled) || !self.is_up(*node)
        };
        let mut updates = self.index_updates().filter(|(_, _, key, _)| *key.table() == name);
        updates.all(|(_, owner, ..)| !self.is_up(owner))
            && self.lists.members().iter().all(is_filled)
            && self.index_errors(schema, index).is_empty()
    }

    fn give_up(&mut self, request: RequestId, failure: Failure) {
        let Some(job) = self.archive.job_mut(request) else { return };
        if job.reads().is_some() {
            self.answer_job(request, Answer::Failed(failure));
        }
        let Some(job) = self.archive.end_job(request) else { return };
        if let Some(table) = job.reads() {
            self.keep_past(table);
        }
        match &job.task {
            Task::Backup(id) => self.archive.remove(*id),
            Task::Restore(schema) if job.reads().is_none() => {
                let table = schema.name.clone();
                let news = ArchiveProgress::Failed { table: table.clone(), failure };
                self.record(|| EventKind::Archived { request, news });
                self.drop_table(&table);
            }
            Task::Restore(_) => {}
        }
    }
}

fn check_name(name: &str) -> Result<()> {
    let is_known = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.');
    match (3..=255).contains(&name.len()) && name.chars().all(is_known) {
        true => Ok(()),
        false => Err(Error::invalid(
            "the name of a backup must have 3 to 255 letters, digits, dots, dashes and underscores",
        )),
    }
}

pub(super) fn no_past_of_siblings(table: &TableName) -> Error {
    Error::refused(format!("table {table} keeps siblings: backups are not available"))
}
