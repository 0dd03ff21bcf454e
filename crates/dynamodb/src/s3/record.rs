//! The records of exports and imports, and their descriptions in responses.

use super::super::Output;
use super::super::arn::{ACCOUNT, REGION, arn as table_arn};
use super::super::error::{ApiError, ErrorName, Result};
use super::super::output::object;
use super::Repeatable;
use crate::dates::unix_ms;
use crate::input::read;
use crate::scalars::present;
use ringscope_engine::base::{Date, Duration};
use ringscope_engine::data::{Json, TableName};
use serde::{Deserialize, Serialize};

/// For how long a client token stands for its first request (API Reference,
/// "ExportTableToPointInTime").
const TOKEN_VALID: Duration = Duration::from_ms(8 * 3_600_000);

/// Why an export or import has failed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Trouble {
    /// Such as `S3NoSuchBucket`.
    code: Box<str>,
    message: Box<str>,
}

impl Trouble {
    pub fn new(code: &str, message: impl Into<Box<str>>) -> Self {
        Self { code: code.into(), message: message.into() }
    }

    /// Returns the trouble with a sentence before its message.
    pub fn after(self, sentence: &str) -> Self {
        Self { message: format!("{sentence} {}", self.message).into(), ..self }
    }

    /// `place` says where the bucket should be.
    pub fn no_bucket(place: &str) -> Self {
        let message = format!(
            "The specified bucket does not exist (Service: Amazon S3; Status Code: 404; Error Code: \
             NoSuchBucket): there is no folder {place}"
        );
        Self::new("S3NoSuchBucket", message)
    }
}

/// An export, an import or a bulk operation: what all of them have.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Job {
    /// The time and a number, such as `01695097218000-00000001`. It names the job in its ARN.
    pub id: Box<str>,
    pub table: TableName,
    pub table_id: Box<str>,
    token: Option<Box<str>>,
    /// The request without its token, as JSON.
    request: Box<str>,
    begun: Date,
    ended: Option<Date>,
    trouble: Option<Trouble>,
}

impl Job {
    pub fn new(
        (number, begun): (u32, Date),
        (table, table_id): (TableName, String),
        Repeatable { token, text }: Repeatable,
    ) -> Self {
        Self {
            id: format!("{:014}-{number:08x}", unix_ms(begun)).into(),
            table,
            table_id: table_id.into(),
            token,
            request: text,
            begun,
            ended: None,
            trouble: None,
        }
    }

    pub fn began(&self) -> Date {
        self.begun
    }

    pub fn is_over(&self, now: Date) -> bool {
        self.ended.is_some_and(|ended| ended <= now)
    }

    pub fn end(&mut self, trouble: Option<Trouble>, now: Date, least: Duration) {
        self.ended = Some(now.max(self.begun + least));
        self.trouble = trouble;
    }

    /// Sets the failure that the job shows once it is over.
    pub fn fail(&mut self, trouble: Trouble) {
        self.trouble = Some(trouble);
    }

    pub fn interrupt(&mut self, trouble: Trouble, now: Date) {
        if self.ended.is_none() {
            let trouble = self.trouble.take().unwrap_or(trouble);
            self.end(Some(trouble), now, Duration::default());
        }
    }

    /// Whether the token of a request stands for this job.
    fn has_token(&self, request: &Repeatable, now: Date) -> bool {
        let is_valid = self.ended.is_none_or(|ended| now < ended + TOKEN_VALID);
        request.token.is_some() && request.token == self.token && is_valid
    }

    pub fn status(&self, now: Date) -> &'static str {
        match &self.trouble {
            _ if !self.is_over(now) => "IN_PROGRESS",
            Some(_) => "FAILED",
            None => "COMPLETED",
        }
    }

    /// Returns a parameter of the request.
    pub fn requested(&self, name: &str) -> Option<Output> {
        let Ok(Json::Object(members)) = read(&self.request) else { return None };
        present(&members, name).map(Output::of)
    }

    pub fn token(&self) -> Option<Output> {
        self.token.as_deref().map(Output::text)
    }

    /// Returns the end, and the code and message of a failure, once the job is over.
    pub fn outcome(&self, now: Date) -> [(&'static str, Option<Output>); 3] {
        let ended = self.ended.filter(|ended| *ended <= now);
        let trouble = self.trouble.as_ref().filter(|_| ended.is_some());
        [
            ("EndTime", ended.map(at)),
            ("FailureCode", trouble.map(|trouble| Output::text(&*trouble.code))),
            ("FailureMessage", trouble.map(|trouble| Output::text(&*trouble.message))),
        ]
    }
}

fn at(instant: Date) -> Output {
    Output::Thousandths(unix_ms(instant))
}

/// The times that an export covers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Period {
    /// The whole table as of a time.
    Full(Date),
    /// The changes from the first time on, and before the second.
    Incremental(Date, Date),
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Export {
    pub job: Job,
    pub period: Period,
    pub items: u64,
    pub bytes: u64,
    /// The name of the summary in the bucket.
    pub manifest: Box<str>,
}

impl Export {
    pub fn arn(&self) -> String {
        format!("{}/export/{}", table_arn(&self.job.table), self.job.id)
    }

    /// Whether changed items are exported with their old images.
    pub fn shows_old(&self) -> bool {
        self.view() != "NEW_IMAGE"
    }

    pub fn view(&self) -> &'static str {
        let given = self.job.requested("IncrementalExportSpecification");
        match given.as_ref().and_then(|given| given.get("ExportViewType")) {
            Some(Output::Text(view)) if view == "NEW_IMAGE" => "NEW_IMAGE",
            _ => "NEW_AND_OLD_IMAGES",
        }
    }

    pub fn kind(&self) -> &'static str {
        match self.period {
            Period::Full(_) => "FULL_EXPORT",
            Period::Incremental(..) => "INCREMENTAL_EXPORT",
        }
    }

    pub fn response(&self, now: Date) -> Output {
        let job = &self.job;
        let is_complete = job.status(now) == "COMPLETED";
        let done = |output: Output| is_complete.then_some(output);
        let (time, period) = match self.period {
            Period::Full(time) => (Some(at(time)), None),
            Period::Incremental(from, to) => {
                let period = object([
                    ("ExportFromTime", Some(at(from))),
                    ("ExportToTime", Some(at(to))),
                    ("ExportViewType", Some(self.view().into())),
                ]);
                (None, Some(period))
            }
        };
        let given = |name: &'static str| (name, job.requested(name));
        let or = |name: &'static str, default: &'static str| {
            (name, Some(job.requested(name).unwrap_or(default.into())))
        };
        let begun = [
            ("ExportArn", Some(Output::text(self.arn()))),
            ("ExportStatus", Some(job.status(now).into())),
            ("StartTime", Some(at(job.begun))),
            ("TableArn", Some(Output::text(table_arn(&job.table)))),
            ("TableId", Some(Output::text(&*job.table_id))),
            ("ExportTime", time),
            ("ClientToken", job.token()),
            given("S3Bucket"),
            given("S3BucketOwner"),
            given("S3Prefix"),
            or("S3SseAlgorithm", "AES256"),
            given("S3SseKmsKeyId"),
            or("ExportFormat", "DYNAMODB_JSON"),
            given("ExportType"),
            given("FilterSpecification"),
            ("IncrementalExportSpecification", period),
            ("ExportManifest", done(Output::text(&*self.manifest))),
            ("BilledSizeBytes", done(Output::Integer(self.bytes))),
            ("ItemCount", done(Output::Integer(self.items))),
        ];
        object([("ExportDescription", Some(object(begun.into_iter().chain(job.outcome(now)))))])
    }

    /// Describes the export in a list.
    pub fn summary(&self, now: Date) -> Output {
        object([
            ("ExportArn", Some(Output::text(self.arn()))),
            ("ExportStatus", Some(self.job.status(now).into())),
            ("ExportType", Some(self.kind().into())),
        ])
    }
}

/// The progress of an import.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Counts {
    pub imported: u64,
    /// Items that were refused, and objects that could not be read.
    pub errors: u64,
    pub bytes: u64,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Import {
    pub job: Job,
    pub counts: Counts,
}

impl Import {
    pub fn arn(&self) -> String {
        format!("{}/import/{}", table_arn(&self.job.table), self.job.id)
    }

    /// Returns the bucket and the names in it, with the owner that AWS adds.
    fn source(&self) -> Output {
        let given = self.job.requested("S3BucketSource");
        let of = |name: &str| given.as_ref().and_then(|given| given.get(name)).cloned();
        object([
            ("S3BucketOwner", Some(of("S3BucketOwner").unwrap_or(ACCOUNT.into()))),
            ("S3Bucket", of("S3Bucket")),
            ("S3KeyPrefix", of("S3KeyPrefix")),
        ])
    }

    /// Returns what a description has in a list as well.
    fn facts(&self, now: Date) -> [(&'static str, Option<Output>); 7] {
        let logs = format!("arn:aws:logs:{REGION}:{ACCOUNT}:log-group:/aws-dynamodb/imports:*");
        [
            ("ImportArn", Some(Output::text(self.arn()))),
            ("ImportStatus", Some(self.job.status(now).into())),
            ("TableArn", Some(Output::text(table_arn(&self.job.table)))),
            ("S3BucketSource", Some(self.source())),
            ("CloudWatchLogGroupArn", Some(Output::text(logs))),
            ("InputFormat", self.job.requested("InputFormat")),
            ("StartTime", Some(at(self.job.begun))),
        ]
    }

    pub fn response(&self, now: Date) -> Output {
        let (job, counts) = (&self.job, self.counts);
        let packed = job.requested("InputCompressionType").unwrap_or("NONE".into());
        let more = [
            ("TableId", Some(Output::text(&*job.table_id))),
            ("ClientToken", job.token()),
            ("ErrorCount", Some(Output::Integer(counts.errors))),
            ("InputFormatOptions", job.requested("InputFormatOptions")),
            ("InputCompressionType", Some(packed)),
            ("TableCreationParameters", job.requested("TableCreationParameters")),
            ("ProcessedSizeBytes", Some(Output::Integer(counts.bytes))),
            ("ProcessedItemCount", Some(Output::Integer(counts.imported + counts.errors))),
            ("ImportedItemCount", Some(Output::Integer(counts.imported))),
        ];
        let described = object(self.facts(now).into_iter().chain(more).chain(job.outcome(now)));
        object([("ImportTableDescription", Some(described))])
    }

    /// Describes the import in a list.
    pub fn summary(&self, now: Date) -> Output {
        let [ended, ..] = self.job.outcome(now);
        object(self.facts(now).into_iter().chain([ended]))
    }
}

/// Returns the job that an earlier request with the same token has begun.
pub(super) fn repeated<'j, T>(
    all: &'j [T],
    job: fn(&T) -> &Job,
    (request, now): (&Repeatable, Date),
    (name, what): (ErrorName, &str),
) -> Result<Option<&'j T>> {
    match all.iter().rfind(|one| job(one).has_token(request, now)) {
        Some(one) if job(one).request != request.text => {
            let why = "Duplicate request detected with conflicting parameters";
            Err(ApiError::new(name, format!("{what} conflict: {why}")))
        }
        found => Ok(found),
    }
}
