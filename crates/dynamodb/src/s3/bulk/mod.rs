//! Bulk operations: StartBulkPutItems writes the records of a bucket's objects to an existing table
//! (Developer Guide, "Running a bulk put items operation").
//!
//! ```text
//!   IN_PROGRESS ─┬─▶ COMPLETED, or COMPLETED_WITH_ERRORS if a record was invalid
//!                ├─▶ FAILED
//!                └─▶ CANCELLING ──▶ CANCELLED      the items that were written stay
//! ```
//!
//! Caveat: both performance tiers write at the same speed.

mod progress;
mod records;

pub use progress::BulkProgress;
pub use records::{BulkRecord, ItemLocation, manifest_line};

use super::super::arn::{ACCOUNT, REGION};
use super::super::error::{ApiError, ErrorName, Result};
use super::super::input::Input;
use super::super::output::object;
use super::super::{Call, Output, table, vectors};
use super::export::check_prefix;
use super::list::page;
use super::record::{Job, repeated};
use super::{Compression, Repeatable, S3Tasks, Task, Trouble};
use crate::dates::unix_ms;
use crate::schema::changeable;
use crate::uuid::id;
use ringscope_engine::base::{ClientId, Date};
use ringscope_engine::data::{TableName, TableSchema};
use ringscope_engine::sim::{Alteration, Command, World};
use serde::{Deserialize, Serialize};

const INPUT: &str = "InputS3Configuration";
const OUTPUT: &str = "OutputS3Configuration";

/// A bulk operation that has begun.
pub struct BulkTask {
    id: Box<str>,
    table: TableName,
    table_id: Box<str>,
    pub bucket: String,
    /// The objects whose names begin with this are read.
    pub prefix: String,
    pub compression: Compression,
    pub output_bucket: String,
    output_prefix: String,
    pub reports_errors: bool,
    pub reports_conditions: bool,
    /// Limit on the write units per second, of the table and its indexes together.
    pub max_units: Option<u64>,
}

impl BulkTask {
    /// Returns the beginning of the names of the manifest and the reports.
    pub fn output_key(&self) -> String {
        let prefix = self.output_prefix.trim_end_matches('/');
        // Windows allows no colon in the name of a folder.
        let colon = if cfg!(windows) { '_' } else { ':' };
        format!("{prefix}/AWSDynamoDB/BulkOperation/{ACCOUNT}{colon}{}", self.id)
    }

    /// # Errors
    /// If the table has been deleted, even if another one has its name now.
    pub fn check_table(&self, world: &World) -> std::result::Result<(), Trouble> {
        match world.table(&self.table).is_some_and(|schema| *id(schema, world) == *self.table_id) {
            true => Ok(()),
            false => Err(Trouble::new(
                "DynamoDBResourceNotFoundException",
                format!("Requested resource not found: Table: {} not found", self.table),
            )),
        }
    }
}

/// The record of a bulk operation.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct BulkOperation {
    pub job: Job,
    progress: BulkProgress,
    is_cancelled: bool,
}

impl BulkOperation {
    fn arn(&self) -> String {
        format!("arn:aws:dynamodb:{REGION}:{ACCOUNT}:bulk-operation/{}", self.job.id)
    }

    fn status(&self, now: Date) -> &'static str {
        match self.job.status(now) {
            "IN_PROGRESS" if self.is_cancelled => "CANCELLING",
            _ if self.is_cancelled => "CANCELLED",
            "COMPLETED" if self.progress.failed > 0 => "COMPLETED_WITH_ERRORS",
            status => status,
        }
    }

    /// Returns a configuration of the request, with the defaults that AWS adds.
    fn configuration(&self, name: &str) -> Option<Output> {
        let Output::Object(mut members) = self.job.requested(name)? else { return None };
        // A member that was null is an empty object here.
        members.retain(|(_, value)| !matches!(value, Output::Object(_)));
        let compression = (name == INPUT).then_some(("InputCompressionType", "NONE"));
        for (name, default) in compression.into_iter().chain([("S3BucketOwner", ACCOUNT)]) {
            if members.iter().all(|(given, _)| given != name) {
                members.push((name.into(), default.into()));
            }
        }
        Some(Output::Object(members))
    }

    /// Returns what a description has in a list as well.
    fn facts(&self, now: Date) -> [(&'static str, Option<Output>); 4] {
        let [ended, ..] = self.job.outcome(now);
        [
            ("BulkOperationArn", Some(Output::text(self.arn()))),
            ("BulkOperationStatus", Some(self.status(now).into())),
            ("StartTime", Some(Output::Thousandths(unix_ms(self.job.began())))),
            ended,
        ]
    }

    fn response(&self, now: Date) -> Output {
        let job = &self.job;
        let table = object([
            ("TableName", Some(Output::text(job.table.as_str()))),
            ("TableId", Some(Output::text(&*job.table_id))),
        ]);
        let [_, code, message] = job.outcome(now);
        let more = [
            ("TableDetails", Some(Output::List(vec![table]))),
            ("ClientToken", job.token()),
            (INPUT, self.configuration(INPUT)),
            (OUTPUT, self.configuration(OUTPUT)),
            ("MaxWriteRequestUnits", job.requested("MaxWriteRequestUnits")),
            ("PerformanceTier", job.requested("PerformanceTier").or(Some("STANDARD".into()))),
            code,
            message,
        ];
        let all = self.facts(now).into_iter().chain(more).chain(self.progress.members(&job.table));
        object([("BulkOperationDescription", Some(object(all)))])
    }
}

impl S3Tasks {
    pub(super) fn begin_bulk(
        &mut self,
        input: Input<'_>,
        body: &str,
        world: &World,
    ) -> Result<(Output, Option<Task>)> {
        let configurations = input.inside(INPUT).zip(input.inside(OUTPUT));
        let (source, output) = configurations.expect("the constraints require both");
        check_configurations(source, output)?;
        let now = world.date();
        let request = Repeatable::of(input, body);
        let conflict = (ErrorName::IdempotentParameterMismatch, "Bulk operation");
        if let Some(earlier) = repeated(&self.bulk, |it| &it.job, (&request, now), conflict)? {
            return Ok((earlier.response(now), None));
        }
        let schema = table(changeable(input, world)?.name.as_str(), world)?;
        self.check_table(input, schema, world)?;
        self.begun += 1;
        let job = Job::new((self.begun, now), (schema.name.clone(), id(schema, world)), request);
        let reports = |kind| output.texts("OutputType").any(|wanted| wanted == kind);
        let task = BulkTask {
            id: job.id.clone(),
            table: job.table.clone(),
            table_id: job.table_id.clone(),
            bucket: source.required("S3Bucket").to_owned(),
            prefix: source.text("S3KeyPrefix").unwrap_or_default().to_owned(),
            compression: Compression::of(source),
            output_bucket: output.required("S3Bucket").to_owned(),
            output_prefix: output.text("S3KeyPrefix").unwrap_or_default().to_owned(),
            reports_errors: reports("ERROR"),
            reports_conditions: reports("CONDITION_CHECK_FAILURE"),
            max_units: input.integer("MaxWriteRequestUnits").map(i64::unsigned_abs),
        };
        let begun = BulkOperation { job, progress: BulkProgress::default(), is_cancelled: false };
        let response = begun.response(now);
        self.bulk.push(begun);
        Ok((response, Some(Task::Bulk(Box::new(task)))))
    }

    /// Refuses a table that cannot take a bulk operation now.
    fn check_table(&self, input: Input<'_>, schema: &TableSchema, world: &World) -> Result<()> {
        let in_use = |what: &str| {
            let why = format!("Table has ongoing {what} operations, please wait and try again");
            Err(ApiError::new(ErrorName::ResourceInUse, why))
        };
        if world.global_table(&schema.name).is_some() {
            return Err(ApiError::validation(
                "Bulk operations are not supported on global tables.",
            ));
        }
        if schema.indexes.iter().any(|index| world.is_building(&schema.name, &index.name)) {
            return in_use("index");
        }
        if input.text("PerformanceTier") == Some("ACCELERATED")
            && vectors::indexes(&schema.settings).next().is_some()
        {
            return Err(ApiError::invalid_request(
                "Value provided for parameter PerformanceTier is not supported for tables with \
                 vector indexes.",
            ));
        }
        if self.is_loading(schema, world) { in_use("bulk") } else { Ok(()) }
    }

    /// Whether a bulk operation is running on this table.
    fn is_loading(&self, schema: &TableSchema, world: &World) -> bool {
        let table = id(schema, world);
        let is_running = |job: &Job| *job.table_id == *table && !job.is_over(world.date());
        self.bulk.iter().any(|operation| is_running(&operation.job))
    }

    /// Checks a request against the running bulk operations, before it is carried out.
    ///
    /// # Errors
    /// If it adds a global index or a replica to a table on which one is running.
    pub fn admit(&self, call: &Call, world: &World) -> Result<()> {
        if call.operation() != "UpdateTable" {
            return Ok(());
        }
        for command in call.commands(ClientId(0)) {
            let (table, what) = match &command {
                Command::Alter(table, Alteration::AddIndex(_)) => (table, "Index"),
                // A bulk operation never runs on a global table, so this adds a replica.
                Command::Replicate(table, _) => (table, "Replica"),
                _ => continue,
            };
            if world.table(table).is_some_and(|schema| self.is_loading(schema, world)) {
                let message = format!(
                    "Attempt to change a resource which is still in use: {what} creation is not \
                     allowed while table has ongoing bulk operation: {table}"
                );
                return Err(ApiError::new(ErrorName::ResourceInUse, message));
            }
        }
        Ok(())
    }

    /// Returns the operation that a request names.
    fn named_bulk(&mut self, input: Input<'_>) -> Result<&mut BulkOperation> {
        let arn = input.required("BulkOperationArn");
        self.bulk.iter_mut().find(|it| it.arn() == arn).ok_or_else(|| bulk_not_found(arn))
    }

    pub(super) fn describe_bulk(&mut self, input: Input<'_>, now: Date) -> Result<Output> {
        Ok(self.named_bulk(input)?.response(now))
    }

    pub(super) fn cancel_bulk(&mut self, input: Input<'_>, now: Date) -> Result<Output> {
        let operation = self.named_bulk(input)?;
        if operation.job.is_over(now) {
            let status = operation.status(now);
            return Err(ApiError::invalid_request(format!(
                "Operation already in terminal state: {status}"
            )));
        }
        operation.is_cancelled = true;
        // Its work may be done already, while its minimum duration has not passed.
        operation.job.fail(cancellation());
        let [arn, status, ..] = operation.facts(now);
        Ok(object([arn, status]))
    }

    /// Lists bulk operations, the newest first.
    pub(super) fn list_bulk(&self, input: Input<'_>, now: Date) -> Result<Output> {
        let all: Vec<_> = self.bulk.iter().rev().collect();
        let limit = input.integer("MaxResults");
        let (page, next) = page(&all, |it| &it.job, ("bulk", input.text("NextToken")), limit)?;
        let page = Output::List(page.iter().map(|it| object(it.facts(now))).collect());
        Ok(object([("BulkOperationsSummaryList", Some(page)), ("NextToken", next)]))
    }

    /// Whether a client has cancelled the operation.
    pub fn is_cancelled(&self, task: &BulkTask) -> bool {
        self.bulk.iter().any(|it| it.job.id == task.id && it.is_cancelled)
    }

    /// Notes the progress of a bulk operation.
    pub fn count_bulk(&mut self, task: &BulkTask, progress: &BulkProgress) {
        if let Some(operation) = self.bulk.iter_mut().find(|it| it.job.id == task.id) {
            operation.progress = progress.clone();
        }
    }

    /// Notes the end of a bulk operation.
    pub fn end_bulk(&mut self, task: &BulkTask, trouble: Option<Trouble>, now: Date) {
        let least = self.least;
        if let Some(operation) = self.bulk.iter_mut().find(|it| it.job.id == task.id) {
            let cancelled = operation.is_cancelled.then(cancellation);
            operation.job.end(cancelled.or(trouble), now, least);
        }
    }
}

fn cancellation() -> Trouble {
    Trouble::new("RequestCancelled", "The bulk operation was cancelled.")
}

/// Returns the error for an ARN that names no bulk operation.
pub(in super::super) fn bulk_not_found(arn: &str) -> ApiError {
    match arn.contains(":bulk-operation/") {
        true => ApiError::new(
            ErrorName::ResourceNotFound,
            format!("Bulk operation with arn: {arn} does not exist"),
        ),
        false => ApiError::validation("Invalid Bulk operation ARN"),
    }
}

fn check_configurations(source: Input<'_>, output: Input<'_>) -> Result<()> {
    let is_kms = output.text("S3SseAlgorithm") == Some("KMS");
    Err(ApiError::invalid_request(match () {
        () if output.elements("OutputType").is_empty() => {
            "OutputS3Configuration.OutputType cannot be empty"
        }
        () if !output.has("S3Bucket") => "OutputS3Configuration.S3Bucket is invalid",
        () if is_kms != output.has("S3SseKmsKeyId") => {
            "S3SseKmsKeyId must be specified if and only if S3SseAlgorithm is KMS"
        }
        () if source.text("InputFormat") == Some("ION") => {
            "This cluster does not read Amazon Ion: choose DYNAMODB_JSON"
        }
        () => return check_prefix(output, "S3KeyPrefix"),
    }))
}
