//! ExportTableToPointInTime: the request, and how the table is read.

use std::sync::Arc;

use super::super::arn::{TableArns, arn as table_arn, table_of_arn};
use super::super::error::{ApiError, ErrorName, Result};
use super::super::input::Input;
use super::super::items::key_item;
use super::super::output::object;
use super::super::{Call, Output, Work, page_command, partitions};
use super::files::ExportFiles;
use super::filter::Filter;
use super::net_changes::{NetChange, net_changes};
use super::record::{Export, Job, Period, repeated};
use super::{Repeatable, S3Tasks, Task, Trouble};
use crate::backups::earliest_restorable;
use crate::dates::iso_date;
use crate::error::unexpected;
use crate::uuid::id;
use ringscope_engine::base::{ClientId, Date, Duration, UNIX_EPOCH_S};
use ringscope_engine::causality::HybridTime;
use ringscope_engine::data::{Item, TableName, TableSchema};
use ringscope_engine::protocol::{Answer, Freshness, Page, PageRequest};
use ringscope_engine::sim::{Command, World};
use ringscope_engine::storage::ItemKey;

/// Minimum and maximum period of an incremental export (Developer Guide, "Requesting a table
/// export").
const MIN_PERIOD: Duration = Duration::from_ms(15 * 60_000);
const MAX_PERIOD: Duration = Duration::from_ms(24 * 3_600_000);
const SECOND_US: u64 = 1_000_000;

/// An export that has begun.
pub struct ExportTask {
    /// Reads the table. Its response becomes the content of `files`.
    pub call: Call,
    pub files: ExportFiles,
}

impl S3Tasks {
    pub(super) fn begin_export(
        &mut self,
        input: Input<'_>,
        body: &str,
        world: &World,
    ) -> Result<(Output, Option<Task>)> {
        let (schema, now) = (source(input, world)?, world.date());
        let request = Repeatable::of(input, body);
        let conflict = (ErrorName::ExportConflict, "Export");
        let earlier = repeated(&self.exports, |export| &export.job, (&request, now), conflict)?;
        if let Some(export) = earlier {
            return Ok((export.response(now), None));
        }
        check_options(input)?;
        let filter = Filter::of(input, schema)?;
        let period = period(input, schema, world)?;
        self.begun += 1;
        let table = (schema.name.clone(), id(schema, world));
        let job = Job::new((self.begun, now), table, request);
        let export = Export { job, period, items: 0, bytes: 0, manifest: "".into() };
        let shows_old = export.shows_old();
        let reading =
            Reading { schema: schema.clone(), period: export.period.clone(), shows_old, filter };
        let call = Call {
            operation: "ExportTableToPointInTime",
            work: Box::new(reading),
            called: TableArns::default(),
            group: None,
        };
        let output = export.response(now);
        let task = ExportTask { call, files: ExportFiles::of(&export) };
        self.exports.push(export);
        Ok((output, Some(Task::Export(Box::new(task)))))
    }

    /// Notes the end of an export.
    pub fn end_export(&mut self, files: &ExportFiles, trouble: Option<Trouble>, now: Date) {
        let least = self.least;
        if let Some(export) = self.exports.iter_mut().find(|export| export.job.id == files.id) {
            (export.items, export.bytes) = files.figures();
            export.manifest = files.summary_key().into();
            export.job.end(trouble, now, least);
        }
    }
}

/// Returns the table to export.
fn source<'w>(input: Input<'_>, world: &'w World) -> Result<&'w TableSchema> {
    let given = input.required("TableArn");
    if !given.starts_with("arn:") {
        return Err(ApiError::invalid("tableArn is not a valid ARN"));
    }
    let name = table_of_arn(given);
    if name.as_ref().is_none_or(|name| table_arn(name) != given) {
        return Err(ApiError::invalid_request("Table ARN is invalid."));
    }
    let found = name.as_ref().and_then(|name: &TableName| world.table(name));
    let found = found.filter(|schema| world.restore_into(&schema.name).is_none());
    found
        .ok_or_else(|| ApiError::new(ErrorName::TableNotFound, format!("Table not found: {given}")))
}

fn check_options(input: Input<'_>) -> Result<()> {
    if input.has("S3SseKmsKeyId") && input.text("S3SseAlgorithm") != Some("KMS") {
        return Err(ApiError::invalid_request(
            "KMS Key Id is not supported for this encryption type",
        ));
    }
    if input.text("ExportFormat") == Some("ION") {
        return Err(ApiError::invalid_request(
            "This cluster does not write Amazon Ion: choose DYNAMODB_JSON",
        ));
    }
    check_prefix(input, "S3Prefix")
}

/// Refuses a prefix of names to write that could lead out of its bucket.
pub(super) fn check_prefix(input: Input<'_>, name: &str) -> Result<()> {
    let prefix = input.text(name).unwrap_or_default();
    match prefix.split(['/', '\\']).any(|part| matches!(part, "." | "..")) {
        true => Err(ApiError::invalid_request(format!(
            "Buckets are folders here, so {name} cannot have the parts . and .."
        ))),
        false => Ok(()),
    }
}

/// Returns the times that a request wants, if the table can be read as of them.
fn period(input: Input<'_>, schema: &TableSchema, world: &World) -> Result<Period> {
    let given = input.inside("IncrementalExportSpecification");
    match (input.text("ExportType"), given) {
        (None, Some(_)) => {
            return Err(ApiError::invalid_request(
                "Export Type expected to be Incremental Export when incremental export specification is \
                 provided",
            ));
        }
        (Some("FULL_EXPORT"), Some(_)) => {
            return Err(ApiError::invalid_request(
                "When Export Type is Full Export , Incremental Export Specification should not be provided",
            ));
        }
        (Some("INCREMENTAL_EXPORT"), None) => {
            return Err(ApiError::invalid_request(
                "Incremental Export Specification expected when export type is set as Incremental Export",
            ));
        }
        _ => {}
    }
    let limits = given.map(|given| limits(given, schema, world)).transpose()?;
    let earliest = earliest_restorable(schema, world)?;
    let now = world.date();
    // SDKs send whole seconds. So the second in which the window begins belongs to it.
    let is_known = |at: &Date| at.0 / SECOND_US >= earliest.0 / SECOND_US && *at <= now;
    let unknown = || ApiError::new(ErrorName::InvalidExportTime, "Export Time is invalid");
    if let Some((from, to)) = limits {
        let period = Period::Incremental(from.max(earliest), to);
        return is_known(&from).then_some(period).ok_or_else(unknown);
    }
    let wanted = input.instant("ExportTime").map(instant);
    let at = wanted.map_or(Some(now), |at| at.filter(is_known)).ok_or_else(unknown)?;
    Ok(Period::Full(at.max(earliest)))
}

/// Converts microseconds since 1970; `None` if that is before virtual time.
fn instant(unix_us: u64) -> Option<Date> {
    unix_us.checked_sub(UNIX_EPOCH_S * SECOND_US).map(Date)
}

/// Returns the beginning and the end of an incremental export.
fn limits(given: Input<'_>, schema: &TableSchema, world: &World) -> Result<(Date, Date)> {
    let Some(from) = given.instant("ExportFromTime") else {
        return Err(ApiError::invalid_request(
            "ExportFromTime must be provided in IncrementalExportSpecification",
        ));
    };
    let refused = |why: String| Err(ApiError::new(ErrorName::InvalidExportTime, why));
    let created = Date(schema.settings.created.0 / SECOND_US * SECOND_US);
    let Some(begin) = instant(from).filter(|from| *from >= created) else {
        return refused(format!(
            "Incremental export period from time cannot be less than the table creation time : {}",
            iso_date(from / 1_000)
        ));
    };
    let now = world.date();
    let to = given.instant("ExportToTime");
    let Some(end) = to.map_or(Some(now), instant).filter(|to| *to <= now) else {
        return refused(format!(
            "Incremental export period to time cannot be greater than the current time : {}",
            iso_date(to.unwrap_or_default() / 1_000)
        ));
    };
    let difference = "Difference between export period from time and export period to time is";
    match end.since(begin) {
        // Also if it ends before it begins.
        span if span < MIN_PERIOD => refused(format!("{difference} less than 15 minutes")),
        span if span > MAX_PERIOD => refused(format!("{difference} greater than 24 hours")),
        _ => Ok((begin, end)),
    }
}

/// Reads the table. The response has the lines of each data file, and the size of all items.
struct Reading {
    schema: TableSchema,
    period: Period,
    shows_old: bool,
    filter: Filter,
}

impl Work for Reading {
    fn commands(&self, client: ClientId) -> Vec<Command> {
        let freshness = match self.period {
            Period::Full(at) => Freshness::AsOf(HybridTime::end_of(at.0)),
            Period::Incremental(from, _) => Freshness::Since(HybridTime::of_clock(from.0)),
        };
        let page = PageRequest::of_table(self.schema.name.clone(), freshness);
        Vec::from_iter(page_command(client, page))
    }

    fn finish(&self, answers: &[Answer], _: &World) -> Result<Output> {
        let page = match answers.first() {
            Some(Answer::Page(page)) => page,
            Some(answer) => return Err(unexpected(answer)),
            None => return Err(ApiError::new(ErrorName::InternalServer, "The table is gone")),
        };
        // As in AWS, each partition has a file of its own, even if that is empty.
        let count = partitions::count(&self.schema, None);
        let (mut files, mut bytes) = (vec![Vec::new(); count as usize], 0);
        for (key, line, size) in self.lines(page) {
            files[partitions::partition_at(key.position, count) as usize].extend(line);
            bytes += size as u64;
        }
        let files = files.into_iter().map(Output::List).collect();
        Ok(object([("Files", Some(Output::List(files))), ("Bytes", Some(Output::Integer(bytes)))]))
    }
}

impl Reading {
    /// Returns the key, the line and the size of each item that is read, in the order of the ring.
    /// An item that the filter drops has no line.
    fn lines(&self, page: &Page) -> Vec<(ItemKey, Option<Output>, usize)> {
        let filter = &self.filter;
        let image = |item: &Arc<Item>| Output::Item(filter.project(item));
        let (from, to) = match self.period {
            Period::Full(_) => {
                let line = |(key, item): &(ItemKey, Arc<Item>)| {
                    let line = filter.passes(item).then(|| object([("Item", Some(image(item)))]));
                    (key.clone(), line, item.size())
                };
                return page
                    .items
                    .iter()
                    .filter(|(_, item)| filter.reads(item))
                    .map(line)
                    .collect();
            }
            Period::Incremental(from, to) => (from, to),
        };
        let changes = net_changes(page, &(from..to));
        let line = |(key, change): (ItemKey, NetChange)| {
            let latest = change.after.as_ref().or(change.before.as_ref());
            let latest = latest.filter(|item| filter.reads(item))?;
            let old = change.before.as_ref().filter(|_| self.shows_old);
            let new = change.after.as_ref();
            let size = old.into_iter().chain(new).map(|item| item.size()).sum();
            let micros = (UNIX_EPOCH_S * SECOND_US + change.at.0).to_string();
            let written = object([("N", Some(Output::text(micros)))]);
            let line = object([
                ("Metadata", Some(object([("WriteTimestampMicros", Some(written))]))),
                ("Keys", Some(Output::Item(Arc::new(key_item(&self.schema, key.key()))))),
                ("OldImage", old.map(image)),
                ("NewImage", new.map(image)),
            ]);
            Some((key, filter.passes(latest).then_some(line), size))
        };
        changes.into_iter().filter_map(line).collect()
    }
}
