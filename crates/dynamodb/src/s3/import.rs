//! ImportTable: the request, and what the server has to read.

use super::super::Output;
use super::super::error::{ApiError, ErrorName, Result};
use super::super::input::Input;
use super::super::tables::new_schema;
use super::record::{Import, Job, repeated};
use super::{Counts, Repeatable, S3Tasks, Task, Trouble};
use crate::uuid::id;
use ringscope_engine::base::Date;
use ringscope_engine::data::TableSchema;
use ringscope_engine::sim::World;

/// How many imports can be in progress at once (Developer Guide, "Import format quotas and
/// validation").
const MAX_AT_ONCE: usize = 50;

/// An import that has begun.
pub struct ImportTask {
    id: Box<str>,
    pub schema: TableSchema,
    pub bucket: String,
    /// The objects whose names begin with this are imported.
    pub prefix: String,
    pub format: SourceFormat,
    pub compression: Compression,
}

/// The format of the objects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SourceFormat {
    DynamoDbJson,
    /// Without a list of names, the first line has them.
    Csv {
        separator: char,
        columns: Vec<Box<str>>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Compression {
    None,
    Gzip,
    Zstd,
}

impl Compression {
    pub(super) fn of(input: Input<'_>) -> Self {
        match input.text("InputCompressionType") {
            Some("GZIP") => Self::Gzip,
            Some("ZSTD") => Self::Zstd,
            _ => Self::None,
        }
    }
}

impl S3Tasks {
    pub(super) fn begin_import(
        &mut self,
        input: Input<'_>,
        body: &str,
        world: &World,
    ) -> Result<(Output, Option<Task>)> {
        let now = world.date();
        let request = Repeatable::of(input, body);
        let conflict = (ErrorName::ImportConflict, "Import");
        let earlier = repeated(&self.imports, |import| &import.job, (&request, now), conflict)?;
        if let Some(import) = earlier {
            return Ok((import.response(now), None));
        }
        if self.imports.iter().filter(|import| !import.job.is_over(now)).count() >= MAX_AT_ONCE {
            let why = format!("Up to {MAX_AT_ONCE} imports can be in progress at once");
            return Err(ApiError::new(ErrorName::LimitExceeded, why));
        }
        let format = format(input)?;
        let compression = Compression::of(input);
        let table = input.inside("TableCreationParameters");
        let table = table.ok_or_else(|| ApiError::invalid("No table"))?;
        let schema = new_schema(table, world)?;
        let source = input.inside("S3BucketSource");
        let named = |name| source.and_then(|source| source.text(name)).unwrap_or_default();
        self.begun += 1;
        let about = (schema.name.clone(), id(&schema, world));
        let job = Job::new((self.begun, now), about, request);
        let task = ImportTask {
            id: job.id.clone(),
            schema,
            bucket: named("S3Bucket").to_owned(),
            prefix: named("S3KeyPrefix").to_owned(),
            format,
            compression,
        };
        let import = Import { job, counts: Counts::default() };
        let output = import.response(now);
        self.imports.push(import);
        Ok((output, Some(Task::Import(Box::new(task)))))
    }

    /// Notes the progress of an import.
    pub fn count(&mut self, task: &ImportTask, counts: Counts) {
        if let Some(import) = self.imports.iter_mut().find(|import| import.job.id == task.id) {
            import.counts = counts;
        }
    }

    /// Notes the end of an import. It has failed if an item was refused, although the others were
    /// imported.
    pub fn end_import(&mut self, task: &ImportTask, trouble: Option<Trouble>, now: Date) {
        let least = self.least;
        if let Some(import) = self.imports.iter_mut().find(|import| import.job.id == task.id) {
            let refused = (import.counts.errors > 0).then(|| {
                Trouble::new(
                    "ItemValidationError",
                    "Some of the items failed validation checks and were not imported. Please check \
                     CloudWatch error logs for more details.",
                )
            });
            import.job.end(trouble.or(refused), now, least);
        }
    }
}

fn format(input: Input<'_>) -> Result<SourceFormat> {
    let options = input.inside("InputFormatOptions").and_then(|options| options.inside("Csv"));
    let given = input.required("InputFormat");
    match given {
        "CSV" => {
            let separator = options.and_then(|options| options.text("Delimiter")?.chars().next());
            let columns = options.into_iter().flat_map(|options| options.texts("HeaderList"));
            Ok(SourceFormat::Csv {
                separator: separator.unwrap_or(','),
                columns: columns.map(Box::from).collect(),
            })
        }
        "ION" => Err(ApiError::invalid_request(
            "This cluster does not read Amazon Ion: choose DYNAMODB_JSON or CSV",
        )),
        _ if options.is_some() => Err(ApiError::invalid_request(format!(
            "Unsupported InputFormatOptions for the given input format: {given}."
        ))),
        _ => Ok(SourceFormat::DynamoDbJson),
    }
}
