//! Backups and restores in progress.

use std::sync::Arc;

use super::Backups;
use crate::backup::{
    Backup, ClosedStream, Content, Job, JobRequest, NextStep, Response, Row, Task, restored,
};
use crate::base::{ClientId, Duration, Mutation, RequestId, VirtualTime, mutated};
use crate::causality::HybridTime;
use crate::data::{IndexSchema, Item, Key, TableName, TableSchema, VersionRetention};
use crate::protocol::{
    Action, Answer, ClientRequest, Failure, Freshness, Overrides, Page, PageRequest, Span, Write,
};
use crate::sim::{ArchiveProgress, Archiving, EventKind, Source};
use crate::storage::{ItemKey, Version};

/// Pause of a job before it tries again.
const AGAIN: Duration = Duration::from_ms(1_000);
/// Interval at which a job checks earlier writes, or the indexes of its new table.
const LOOK: Duration = Duration::from_ms(100);
/// Request timeouts for which a job waits for earlier writes.
const TIMEOUTS_FOR_WRITES: u64 = 8;

impl Backups<'_> {
    /// Carries out a command to the archive. Returns the request that is answered later, if there
    /// is one.
    pub fn carry_out(&mut self, archiving: Archiving) -> Option<RequestId> {
        let (begun, date) = (self.port.now, self.port.date());
        // While the date stands still, later writes have the same microsecond.
        let time = self.port.calendar.time(begun);
        self.port.archive_mut().expire(date);
        match archiving {
            Archiving::BackUpDropped(table) => self.back_up_dropped(&table),
            Archiving::KeepStream(table) => self.keep_stream(&table),
            Archiving::DeleteBackup(id) => self.port.archive_mut().remove(id),
            Archiving::CreateBackup { client, table, name } => {
                let request = self.port.take_request_id();
                let schema = self.port.tables.get(&table).expect("it was checked").clone();
                let id = self.port.archive_mut().begin_backup(name, schema, date);
                let at = self.port.machines.newest_time(&table).max(time);
                let what = (table.clone(), at);
                let job = Job::reading((request, client), begun, Task::Backup(id), what);
                self.port.archive_mut().begin_job(job);
                self.keep_past(&table);
                self.begin_reading(request);
                return Some(request);
            }
            Archiving::Restore { client, from, name, schema } => {
                let request = self.port.take_request_id();
                let source = match &from {
                    Source::Backup(id) => {
                        self.port.archive.backup(*id).map(|backup| &backup.schema)
                    }
                    Source::Instant(table, _) => self.port.tables.get(table),
                };
                let source = source.expect("it was checked");
                let into = schema.unwrap_or_else(|| Box::new(restored(source, name, date)));
                match from {
                    Source::Instant(table, at) => {
                        let (task, at) = (Task::Restore(into), HybridTime::end_of(at.0).min(time));
                        let job = Job::reading((request, client), begun, task, (table, at));
                        self.port.archive_mut().begin_job(job);
                        self.begin_reading(request);
                    }
                    Source::Backup(id) => {
                        let content =
                            self.port.archive.backup(id).and_then(|it| it.content.clone());
                        let rows = content.expect("it was checked").rows;
                        let job = Job::loading((request, client), begun, into, Arc::clone(&rows));
                        self.port.archive_mut().begin_job(job);
                        self.begin_filling(request, &rows);
                        self.go_on(request);
                    }
                }
                return Some(request);
            }
        }
        None
    }

    /// Begins in the next microsecond: a write that enters in this one can have the job's own time.
    /// The job waits for the recovery of transactions, but not for the pauses that an outage has caused there.
    fn begin_reading(&mut self, request: RequestId) {
        self.port.hasten_ledger_scans();
        self.port.continue_after(Duration(1), request);
    }

    /// Lets nodes record the changes of a table while a backup of it is made, and no longer.
    fn keep_past(&mut self, table: &TableName) {
        let is_read = self.port.archive.jobs().iter().any(|job| job.reads() == Some(table));
        let Some(schema) = self.port.tables.get(table) else { return };
        let (date, kept) = (self.port.date(), schema.recording.unwrap_or_default());
        let since = schema.versions_since().unwrap_or(date);
        let recording = VersionRetention { since, is_backed_up: is_read, ..kept }.needed(date);
        let changed = TableSchema { recording, ..schema.clone() };
        self.port.set_table(changed);
    }

    /// Sends the next requests of a job, or checks whether it is complete.
    pub fn go_on(&mut self, request: RequestId) {
        if let Some(begun) =
            self.waits_since(request).filter(|_| !mutated(Mutation::BackupDoesNotWait))
        {
            return match self.port.now.since(begun).0
                < TIMEOUTS_FOR_WRITES * self.port.config.timeout.0
            {
                true => self.port.continue_after(LOOK, request),
                false => self.give_up(request, Failure::NoAnswer),
            };
        }
        loop {
            // The job must know the request's number before the response can arrive.
            let (by, at_once) = (self.port.next_request, self.port.operations_at_once());
            let Some(job) = self.port.archive_mut().job_mut(request) else { return };
            if job.is_indexing() {
                return self.look_at_indexes(request);
            }
            let Some(ask) = job.wants(at_once as usize) else {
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
            job.asked(&ask, by);
            assert_eq!(self.port.send(next), by);
        }
    }

    /// Returns when a job began, if it would read a table while earlier writes of it are in progress.
    /// Such a write may yet be refused, and a transaction may have changed only some of its items.
    fn waits_since(&self, request: RequestId) -> Option<VirtualTime> {
        let job = self.port.archive.jobs().iter().find(|job| job.request == request)?;
        let (table, port) = (job.reads()?, &self.port);
        let mut writes = port.clients.iter().filter_map(|it| it.oldest_write(Some(table)));
        let mut requests = port.clients.iter().flat_map(|client| client.waiting());
        // The coordinators have crashed, and it is unknown what they were doing.
        let is_recovery = |(_, other): (RequestId, &ClientRequest)| {
            matches!(other.action, Action::Page(_)) && other.client == ClientId::TRANSACTIONS
        };
        let waits = writes.any(|began| began <= job.begun)
            || requests.any(is_recovery)
            || port.agenda.awaits_ledger_scan()
            || port
                .transactions
                .iter()
                .any(|it| it.request < request && it.is_committing_in(table));
        waits.then_some(job.begun)
    }

    /// Handles the response to a request of the archive.
    pub fn on_response(&mut self, by: RequestId, answer: Answer) {
        let job = self.port.archive.jobs().iter().find(|job| job.waits_for(by));
        let Some(request) = job.map(|job| job.request) else { return };
        let failure = match &answer {
            Answer::Failed(failure) => *failure,
            _ => Failure::NoAnswer,
        };
        let now = self.port.now;
        let Some(job) = self.port.archive_mut().job_mut(request) else { return };
        match job.take_response(by, heard(answer), now) {
            NextStep::GoOn => self.go_on(request),
            NextStep::Wait => self.port.continue_after(AGAIN, request),
            NextStep::Read(rows) => self.read(request, rows),
            NextStep::Written(items) => self.written(request, items),
            NextStep::GiveUp => self.give_up(request, failure),
        }
    }

    fn report(&mut self, request: RequestId, news: ArchiveProgress) {
        self.port.record(|| EventKind::Archived { request, news });
    }

    fn answer_job(&mut self, request: RequestId, answer: Answer) {
        let now = self.port.now;
        let Some(job) = self.port.archive_mut().job_mut(request) else { return };
        let (client, took) = (job.client, now.since(job.begun));
        let answered = || EventKind::Answered { request, client, is_write: false, answer, took };
        self.port.record_answer(answered);
    }

    /// Handles the end of a job's reads.
    fn read(&mut self, request: RequestId, rows: Vec<Row>) {
        let Some(job) = self.port.archive_mut().job_mut(request) else { return };
        let Some(table) = job.reads().cloned() else { return };
        match job.task.clone() {
            Task::Backup(id) => {
                let name = self.port.archive.backup(id).map(|backup| backup.name.clone());
                let answer = page(&table, &rows);
                let content = Content::new(rows);
                let (items, bytes) = (content.rows.len() as u32, content.bytes);
                self.port.archive_mut().fill(id, content);
                self.answer_job(request, answer);
                let name = name.unwrap_or_default();
                self.report(request, ArchiveProgress::BackedUp { backup: id, name, items, bytes });
                self.port.archive_mut().end_job(request);
                self.keep_past(&table);
            }
            Task::Restore(_) => {
                job.begin_loading(rows.clone());
                self.begin_filling(request, &rows);
                self.go_on(request);
            }
        }
    }

    /// Creates the table of a restore, as soon as its content is known. It cannot be used yet.
    fn begin_filling(&mut self, request: RequestId, rows: &[Row]) {
        let Some(job) = self.port.archive_mut().job_mut(request) else { return };
        let Some(schema) = job.target().cloned() else { return };
        let (table, items) = (schema.name.clone(), rows.len() as u32);
        self.answer_job(request, page(&table, rows));
        self.report(request, ArchiveProgress::Filling { table, items });
        self.port.set_table(schema);
    }

    /// Handles the end of a restore's writes.
    fn written(&mut self, request: RequestId, items: u32) {
        if let Some(job) = self.port.archive_mut().job_mut(request) {
            job.begin_indexing(items);
            self.look_at_indexes(request);
        }
    }

    /// Ends a restore if the indexes of the new table are complete. Otherwise checks again later.
    fn look_at_indexes(&mut self, request: RequestId) {
        let target = self.port.archive_mut().job_mut(request).and_then(|job| job.target().cloned());
        let Some(schema) = target else { return };
        let mut global = schema.indexes.iter().filter(|index| index.is_global());
        let are_there = global.all(|index| self.is_index_there(&schema, index));
        let now = self.port.now;
        let Some(job) = self.port.archive_mut().job_mut(request) else { return };
        match job.indexes_checked(are_there, now) {
            Some(items) => {
                self.port.archive_mut().end_job(request);
                self.report(request, ArchiveProgress::Restored { table: schema.name, items });
            }
            None => self.port.continue_after(LOOK, request),
        }
    }

    /// Whether an index equals what its table requires, on all owners that are up.
    fn is_index_there(&self, schema: &TableSchema, index: &IndexSchema) -> bool {
        let name = TableName::of_index(&schema.name, &index.name);
        let mut updates = self.port.index_updates().filter(|(_, _, key, _)| *key.table() == name);
        updates.all(|(_, owner, ..)| !self.port.is_up(owner))
            && !self.port.is_building(&schema.name, &index.name)
            && self.port.index_errors(schema, index).is_empty()
    }

    fn give_up(&mut self, request: RequestId, failure: Failure) {
        let Some(job) = self.port.archive_mut().job_mut(request) else { return };
        if job.reads().is_some() {
            self.answer_job(request, Answer::Failed(failure));
        }
        let Some(job) = self.port.archive_mut().end_job(request) else { return };
        if let Some(table) = job.reads() {
            self.keep_past(table);
        }
        match &job.task {
            Task::Backup(id) => self.port.archive_mut().remove(*id),
            Task::Restore(schema) if job.reads().is_none() => {
                let table = schema.name.clone();
                self.report(request, ArchiveProgress::Failed { table: table.clone(), failure });
                self.port.drop_table(&table);
            }
            Task::Restore(_) => {}
        }
    }
}

/// Returns a request for a page of a table as of a time.
pub(super) fn page_of(table: &TableName, at: HybridTime, after: Option<ItemKey>) -> ClientRequest {
    let page = PageRequest {
        source: table.clone(),
        span: Span::Segment { number: 0, of: 1 },
        reverse: false,
        after,
        limit: u32::MAX,
        bytes: PageRequest::MOST_BYTES,
        freshness: Freshness::AsOf(at),
        local: None,
    };
    ClientRequest::of_page(ClientId::ARCHIVE, page).expect("a scan of a table makes sense")
}

/// Returns a request for one write of a restore.
pub(super) fn put(table: TableName, key: Key, item: Arc<Item>) -> ClientRequest {
    ClientRequest {
        client: ClientId::ARCHIVE,
        key: ItemKey::new(table, key),
        action: Action::Write(Write::Put(item), None),
        overrides: Overrides::default(),
        context: None,
    }
}

/// Converts a response for the job that waits for it.
pub(super) fn heard(answer: Answer) -> Response {
    match answer {
        Answer::Page(page) => {
            let rows = page.items.iter();
            let rows = rows.map(|(key, item)| (key.key().clone(), Arc::clone(item))).collect();
            Response::Page(rows, page.last.clone())
        }
        Answer::Failed(_) => Response::Failed,
        _ => Response::Stored,
    }
}

/// Converts the rows that a job has read to a response.
pub(super) fn page(table: &TableName, rows: &[Row]) -> Answer {
    let one = |(key, item): &Row| (ItemKey::new(table.clone(), key.clone()), Arc::clone(item));
    let size = rows.iter().map(|(_, item)| item.size() as u64).sum();
    let items = rows.iter().map(one).collect();
    Answer::Page(Arc::new(Page { items, size, ..Page::default() }))
}

// Archives the items and the stream of a table that is about to be dropped. The items are copied
// from the stores of all nodes at once, because the next command deletes them.

impl Backups<'_> {
    /// Backs up the newest items of a table.
    pub(super) fn back_up_dropped(&mut self, table: &TableName) {
        let schema = self.port.tables.get(table).expect("it was checked").clone();
        let row = |(key, newest): (ItemKey, Version)| Some((key.key().clone(), newest.item?));
        let rows: Vec<Row> = self.port.machines.newest_of(table).filter_map(row).collect();
        let (name, date) = (Backup::name_of_dropped(table), self.port.date());
        let id = self.port.archive_mut().begin_backup(name, schema, date);
        self.port.archive_mut().fill(id, Content::new(rows));
    }

    /// Archives the stream of a table.
    pub(super) fn keep_stream(&mut self, table: &TableName) {
        let date = self.port.date();
        let schema = self.port.tables.get(table).expect("it was checked").clone();
        let Some(stream) = schema.stream(date) else { return };
        let mut log = self.port.changes_of(table).cloned().unwrap_or_default();
        log.close(schema.open_shard(date));
        let (end, changes) = (date.max(log.end().date), log.changes().cloned().collect());
        self.port.archive_mut().add_stream(ClosedStream::of_changes(schema, stream, end, changes));
    }
}
