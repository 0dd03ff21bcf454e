//! `--exports`: DynamoDB's exports to S3 and imports from S3, with folders as buckets.
//!
//! ```text
//!   ExportTableToPointInTime ──▶ a read of the whole table ──▶ FOLDER/BUCKET/AWSDynamoDB/…
//!   ImportTable ──▶ FOLDER/BUCKET/PREFIX… ──▶ a new table, and a put for each item
//!   StartBulkPutItems ──▶ FOLDER/BUCKET/PREFIX… ──▶ a put for each record ──▶ reports in a bucket
//! ```
//!
//! The engine's thread does this work in slices between the requests of clients. Small tables are
//! complete when the next request asks for their status. The records are in `STATE.transfers`,
//! beside the state file.
//!
//! Caveat: an import or a bulk operation that is interrupted by the end of the server has failed.
//! Its table keeps the items that it has.

mod buckets;
mod bulk;
mod export;
mod import;

use std::path::Path;

use super::engine::{Engine, Response};
use super::state::StatePath;
use crate::output::cannot;
use buckets::Buckets;
use bulk::Bulk;
use export::Export;
use import::Import;
use ringscope_dynamodb::{ApiError, Call, S3Tasks, Task, Trouble, WorldAccess};
use ringscope_engine::base::{Date, Duration, Result};
use ringscope_engine::data::TableSchema;
use ringscope_engine::sim::{Alteration, Command};

/// Slices that are done before a request for a status is answered.
const AT_ONCE: usize = 3;
/// Items of an import that are written before other requests are answered.
const SLICE: usize = 1_000;

/// The exports and imports of the cluster.
pub struct S3Jobs {
    buckets: Buckets,
    records: S3Tasks,
    place: Option<StatePath>,
    /// Minimum duration of each of them.
    least: Duration,
    exports: Vec<Export>,
    imports: Vec<Import>,
    bulk: Vec<Bulk>,
}

impl S3Jobs {
    /// `folder` has the buckets. The records are kept beside the state file, if there is one.
    ///
    /// # Errors
    /// If the folder cannot be created, or the records cannot be read.
    pub fn new(folder: &Path, state: Option<&Path>, least: Duration, now: Date) -> Result<Self> {
        std::fs::create_dir_all(folder).map_err(|error| cannot("create", folder, error))?;
        let place = state.map(|state| StatePath::with_suffix(state, ".transfers"));
        let stored = place.as_ref().map(|it| it.load_json("records of exports and imports"));
        let mut records: S3Tasks = stored.transpose()?.unwrap_or_default();
        records.interrupt(now);
        Ok(Self {
            buckets: Buckets(folder.to_owned()),
            records: records.taking_at_least(least),
            place,
            least,
            exports: Vec::new(),
            imports: Vec::new(),
            bulk: Vec::new(),
        })
    }

    /// Whether there is work that waits for no response.
    pub fn is_ready(&self, now: Date) -> bool {
        self.exports.iter().any(Export::is_ready)
            || self.imports.iter().any(|import| import.is_ready(now))
            || self.bulk.iter().any(|bulk| bulk.is_ready(now))
    }

    fn under_way(&self) -> usize {
        self.exports.len() + self.imports.len() + self.bulk.len()
    }

    /// Stores the records.
    fn keep(&self) {
        if let Some(place) = &self.place {
            place.store_json(&self.records);
        }
    }
}

impl Engine {
    /// Answers a request about exports and imports.
    pub(super) fn answer_s3_request(&mut self, operation: &str, body: &str) -> Response {
        for _ in 0..AT_ONCE {
            self.let_requests_end();
            self.go_on_with_s3_jobs();
        }
        let mut s3_jobs = self.s3_jobs.take().expect("the caller has checked it");
        let answered = s3_jobs.records.answer(operation, body, self.world());
        let response = answered.map(|(output, task)| {
            let has_changed = task.is_some() || operation == "CancelBulkOperation";
            if let Some(task) = task {
                self.begin_s3_job(task, &mut s3_jobs);
            }
            if has_changed {
                s3_jobs.keep();
            }
            output
        });
        self.s3_jobs = Some(s3_jobs);
        response
    }

    /// Refuses a request that a running bulk operation forbids.
    pub(super) fn check_against_bulk(&self, call: &Call) -> std::result::Result<(), ApiError> {
        self.s3_jobs.as_ref().map_or(Ok(()), |it| it.records.admit(call, self.world()))
    }

    fn begin_s3_job(&mut self, task: Task, s3_jobs: &mut S3Jobs) {
        let now = self.world().date();
        match task {
            Task::Export(task) => {
                if let Ok(response) = self.ask(Ok(task.call)) {
                    s3_jobs.exports.push(Export::new(task.files, response));
                }
            }
            Task::Bulk(task) => {
                let mut bulk = Bulk::new(*task);
                match bulk.list(&s3_jobs.buckets) {
                    Ok(()) => s3_jobs.bulk.push(bulk),
                    Err(trouble) => s3_jobs.records.end_bulk(&bulk.task, Some(trouble), now),
                }
            }
            Task::Import(task) => {
                let found = s3_jobs.buckets.find(&task.bucket);
                let objects = match found.and_then(|bucket| bucket.objects(&task.prefix)) {
                    Ok(objects) => objects,
                    Err(trouble) => return s3_jobs.records.end_import(&task, Some(trouble), now),
                };
                // An import uses no throughput of its table, which gets it at the end.
                if let Err(error) = self.apply(Command::DefineTable(unlimited(&task.schema))) {
                    let trouble = Trouble::new("InternalServerError", error.message);
                    return s3_jobs.records.end_import(&task, Some(trouble), now);
                }
                self.stages.hold(task.schema.name.as_str());
                s3_jobs.imports.push(Import::new(*task, objects));
            }
        }
    }

    /// Does the next slice of each export, import and bulk operation.
    pub(super) fn go_on_with_s3_jobs(&mut self) {
        let Some(mut s3_jobs) = self.s3_jobs.take() else { return };
        let now = self.world().date();
        let under_way = s3_jobs.under_way();
        for mut export in std::mem::take(&mut s3_jobs.exports) {
            match export.go_on(&s3_jobs.buckets, now) {
                Ok(false) => s3_jobs.exports.push(export),
                done => s3_jobs.records.end_export(&export.files, done.err(), now),
            }
        }
        for mut import in std::mem::take(&mut s3_jobs.imports) {
            let done = self.go_on_with_import(&mut import);
            s3_jobs.records.count(&import.task, import.counts);
            match done {
                Ok(false) => s3_jobs.imports.push(import),
                done => {
                    self.open_table(&import.task.schema);
                    s3_jobs.records.end_import(&import.task, done.err(), now);
                }
            }
        }
        for mut bulk in std::mem::take(&mut s3_jobs.bulk) {
            let is_cancelled = s3_jobs.records.is_cancelled(&bulk.task);
            let done = self.go_on_with_bulk(&mut bulk, &s3_jobs.buckets, is_cancelled);
            s3_jobs.records.count_bulk(&bulk.task, &bulk.progress);
            match done {
                Ok(false) => s3_jobs.bulk.push(bulk),
                done => {
                    let trouble = bulk.finish(&s3_jobs.buckets, done.err());
                    s3_jobs.records.end_bulk(&bulk.task, trouble, now);
                }
            }
        }
        if s3_jobs.under_way() < under_way {
            s3_jobs.keep();
        }
        self.s3_jobs = Some(s3_jobs);
    }

    /// Writes the next items of an import. Returns whether it is complete.
    fn go_on_with_import(&mut self, import: &mut Import) -> std::result::Result<bool, Trouble> {
        let now = self.world().date();
        import.collect(now)?;
        if import.is_ready(now) {
            for _ in 0..SLICE {
                let Some(item) = import.next() else { break };
                let call = Call::parse("PutItem", &item.request, self.world());
                let response = self.ask(call);
                import.wait_for(item, response);
            }
        }
        Ok(import.is_over())
    }

    /// Opens an imported table for clients.
    fn open_table(&mut self, schema: &TableSchema) {
        if unlimited(schema) != *schema {
            let units = schema.indexes.iter().map(|index| index.throughput).collect();
            let change = Alteration::Describe(schema.settings.clone(), units);
            // The table may have been dropped by a line of the scenario language.
            let _ = self.apply(Command::Alter(schema.name.clone(), change));
        }
        let date = self.world().date();
        self.stages.release(schema.name.as_str(), date);
    }

    /// Forgets all exports and imports, because another cluster takes the place of this one.
    pub(super) fn forget_s3_jobs(&mut self) {
        if let Some(s3_jobs) = &mut self.s3_jobs {
            (s3_jobs.exports, s3_jobs.imports) = (Vec::new(), Vec::new());
            s3_jobs.bulk.clear();
            s3_jobs.records = S3Tasks::default().taking_at_least(s3_jobs.least);
            s3_jobs.keep();
        }
    }
}

/// Returns the schema without provisioned throughput.
fn unlimited(schema: &TableSchema) -> TableSchema {
    let mut schema = schema.clone();
    schema.settings.throughput = None;
    schema.indexes.iter_mut().for_each(|index| index.throughput = None);
    schema
}

#[cfg(test)]
mod tests;
