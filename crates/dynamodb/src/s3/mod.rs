//! Exports to S3 and imports from S3: ExportTableToPointInTime, ImportTable, StartBulkPutItems, and
//! the operations that describe and list them.
//!
//! ```text
//!   request ──▶ S3Tasks ────▶ response: IN_PROGRESS
//!                   │ Task                                   the server, which has files
//!                   ▼
//!        export: reads the table as of a time ──▶ ExportFiles ──▶ manifests and data files
//!        import: objects of the bucket ──▶ a new table, item by item
//!        bulk operation: objects of the bucket ──▶ an existing table, and reports
//!                   │
//!                   ▼
//!                S3Tasks: COMPLETED or FAILED
//! ```
//!
//! An export reads the table as a restore does ([`ringscope_engine::backup`]), from enough owners of
//! each token range to find every acknowledged write. An incremental export reads the versions
//! since the beginning of its period, as a stream does, and compares the first with the last.
//!
//! Must not depend on: the file system.
//!
//! Caveats:
//! - A client token is compared with those of the last eight hours, and a request with the same
//!   token has to be the same one. AWS compares only some parameters of an import.
//! - Amazon Ion is refused.

mod bulk;
mod export;
mod files;
mod filter;
mod import;
mod list;
mod net_changes;
mod record;

pub(super) use bulk::bulk_not_found;
pub use bulk::{BulkProgress, BulkRecord, BulkTask, ItemLocation, manifest_line};
pub use export::ExportTask;
pub use files::{DataFile, ExportFiles};
pub use import::{Compression, ImportTask, SourceFormat};
pub use record::{Counts, Trouble};

use super::arn::TableArns;
use super::check::check;
use super::error::{ApiError, ErrorName, Result};
use super::input::{self, Input};
use super::shape::Structure;
use super::value::MessageStyle;
use super::{Output, inputs};
use bulk::BulkOperation;
use record::{Export, Import};
use ringscope_engine::base::{Date, Duration};
use ringscope_engine::data::Json;
use ringscope_engine::sim::World;
use serde::{Deserialize, Serialize};

/// For how long exports and imports are listed (API Reference, "ListExports").
const KEPT: Duration = Duration::from_ms(90 * 86_400_000);

const OPERATIONS: [(&str, &Structure); 10] = [
    ("CancelBulkOperation", &inputs::NAMED_BULK_OPERATION),
    ("DescribeBulkOperation", &inputs::NAMED_BULK_OPERATION),
    ("DescribeExport", &inputs::DESCRIBE_EXPORT),
    ("DescribeImport", &inputs::DESCRIBE_IMPORT),
    ("ExportTableToPointInTime", &inputs::EXPORT_TABLE),
    ("ImportTable", &inputs::IMPORT_TABLE),
    ("ListBulkOperations", &inputs::LIST_BULK_OPERATIONS),
    ("ListExports", &inputs::LIST_EXPORTS),
    ("ListImports", &inputs::LIST_IMPORTS),
    ("StartBulkPutItems", &inputs::START_BULK_PUT),
];

/// The exports, imports and bulk operations of a cluster.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct S3Tasks {
    /// Number of those that have begun so far.
    begun: u32,
    exports: Vec<Export>,
    imports: Vec<Import>,
    /// Missing in the records of earlier versions.
    #[serde(default)]
    bulk: Vec<BulkOperation>,
    /// Minimum duration of each of them.
    #[serde(skip)]
    least: Duration,
}

/// The work that a request has begun.
pub enum Task {
    Export(Box<ExportTask>),
    Import(Box<ImportTask>),
    Bulk(Box<BulkTask>),
}

impl S3Tasks {
    /// Lets each export and import take at least this long.
    pub fn taking_at_least(self, least: Duration) -> Self {
        Self { least, ..self }
    }

    /// Whether an operation is about exports and imports.
    pub fn answers(operation: &str) -> bool {
        OPERATIONS.iter().any(|(name, _)| *name == operation)
    }

    /// Answers a request, which may begin a task.
    ///
    /// # Errors
    /// If the request is invalid in this world.
    pub fn answer(
        &mut self,
        operation: &str,
        body: &str,
        world: &World,
    ) -> Result<(Output, Option<Task>)> {
        let found = OPERATIONS.iter().find(|(name, _)| *name == operation);
        let Some((_, structure)) = found else {
            return Err(ApiError::new(ErrorName::UnknownOperation, ""));
        };
        let mut json = input::read(body)?;
        // Unknown members are ignored, also where CreateTable would know them.
        if let Json::Object(members) = &mut json
            && let Some((_, Json::Object(table))) =
                members.iter_mut().find(|(name, _)| &**name == "TableCreationParameters")
        {
            table.retain(|(name, _)| inputs::NEW_TABLE.fields.iter().any(|it| *it.name == **name));
        }
        TableArns::take_from(&mut json);
        let words = MessageStyle::of(operation);
        check(&json, structure, words)?;
        let input = Input::of(&json, words);
        let now = world.date();
        self.exports.retain(|export| export.job.began() + KEPT > now);
        self.imports.retain(|import| import.job.began() + KEPT > now);
        self.bulk.retain(|bulk| bulk.job.began() + KEPT > now);
        let output = match operation {
            "StartBulkPutItems" => return self.begin_bulk(input, body, world),
            "ExportTableToPointInTime" => return self.begin_export(input, body, world),
            "ImportTable" => return self.begin_import(input, body, world),
            "DescribeBulkOperation" => self.describe_bulk(input, now),
            "CancelBulkOperation" => self.cancel_bulk(input, now),
            "ListBulkOperations" => self.list_bulk(input, now),
            "DescribeExport" => self.describe_export(input, now),
            "DescribeImport" => self.describe_import(input, now),
            "ListExports" => self.list_exports(input, world),
            _ => self.list_imports(input, now),
        };
        Ok((output?, None))
    }

    fn describe_export(&self, input: Input<'_>, now: Date) -> Result<Output> {
        let arn = input.required("ExportArn");
        if !arn.contains("/export/") {
            return Err(ApiError::validation("Invalid Export ARN"));
        }
        let export = self.exports.iter().find(|export| export.arn() == arn);
        Ok(export.ok_or_else(|| export_not_found(arn))?.response(now))
    }

    fn describe_import(&self, input: Input<'_>, now: Date) -> Result<Output> {
        let arn = input.required("ImportArn");
        if !arn.contains("/import/") {
            return Err(ApiError::validation("Invalid Import ARN"));
        }
        let import = self.imports.iter().find(|import| import.arn() == arn);
        Ok(import.ok_or_else(|| import_not_found(arn))?.response(now))
    }

    /// Marks unfinished exports and imports as failed, because the server that ran them has ended.
    pub fn interrupt(&mut self, now: Date) {
        let trouble =
            || Trouble::new("InternalServerError", "The server ended before this was complete.");
        let jobs = self.exports.iter_mut().map(|export| &mut export.job);
        let jobs = jobs.chain(self.imports.iter_mut().map(|import| &mut import.job));
        let jobs = jobs.chain(self.bulk.iter_mut().map(|bulk| &mut bulk.job));
        jobs.for_each(|job| job.interrupt(trouble(), now));
    }
}

/// Returns the error for an export that does not exist.
pub(super) fn export_not_found(arn: &str) -> ApiError {
    // AWS repeats the beginning.
    let message = format!("Export not found: Export not found: {arn}");
    ApiError::new(ErrorName::ExportNotFound, message)
}

/// Returns the error for an import that does not exist.
pub(super) fn import_not_found(arn: &str) -> ApiError {
    let message = format!("Import not found: Import with arn: {arn} doesn't exist");
    ApiError::new(ErrorName::ImportNotFound, message)
}

/// A request that may be repeated.
struct Repeatable {
    token: Option<Box<str>>,
    /// The request without its token, with sorted names.
    text: Box<str>,
}

impl Repeatable {
    fn of(input: Input<'_>, body: &str) -> Self {
        let mut request: serde_json::Value = serde_json::from_str(body).unwrap_or_default();
        if let Some(members) = request.as_object_mut() {
            members.remove("ClientToken");
        }
        let token = input.text("ClientToken").map(Box::from);
        Self { token, text: request.to_string().into() }
    }
}
