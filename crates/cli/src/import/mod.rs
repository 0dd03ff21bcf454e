//! `ringscope import`: loads templates and files of items into a server, or converts them into lines
//! of a scenario. `serve --tables` reads the same files.
//!
//! Each file of items is read twice: first to recognise its format, keys and columns of numbers,
//! then to write its items.

mod columns;
mod grouping;
mod items;
mod seeds;
mod source;
mod table;
mod tables;
mod target;
mod template;
mod upload;

use std::path::PathBuf;
use std::process::ExitCode;

use clap::Args;

use ringscope_dynamodb::REGION;
use ringscope_engine::base::Result;
use ringscope_files::{Decimal, Encoding, Header, ReadOptions, separator};
use seeds::Defined;
use source::Source;
pub use tables::Tables;
use target::{Printer, Target};
use template::{Parameters, Templates};
use upload::Upload;

/// Templates and files of items, and the table for the items.
#[derive(Args, Default)]
pub struct Import {
    /// Files with items, or folders with such files; all of them are one table. Read are DynamoDB
    /// JSON, plain JSON, the output of the AWS CLI, exports to S3 and CSV, with or without gzip or
    /// Zstandard compression, exports of Data Pipeline, folders of dynamodump, models of NoSQL
    /// Workbench, and templates of CloudFormation, SAM, CDK and the Serverless Framework. TABLE=FILE names the
    /// table of one file.
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Write the items to the server at this address, such as http://localhost:8000. A table that
    /// exists keeps its keys and its other items.
    #[arg(long, value_name = "URL")]
    #[allow(rustdoc::bare_urls, reason = "this is the text of --help")]
    to: Option<String>,
    /// Name of the table. By default the files name it. If they have items of several tables, this
    /// chooses one.
    #[arg(long)]
    table: Option<String>,
    /// Partition key; append :N for a number or :B for a binary. By default one is proposed.
    #[arg(long)]
    key: Option<String>,
    /// Sort key, written in the same way.
    #[arg(long, requires = "key")]
    sort: Option<String>,
    /// Encoding of the files, such as utf-8, utf-16, windows-1250 or shift_jis. By default it is guessed.
    #[arg(long)]
    encoding: Option<Encoding>,
    /// Separator of the cells in CSV: comma, semicolon, tab, pipe, colon or space. By default it is
    /// recognised.
    #[arg(long, value_parser = separator)]
    separator: Option<char>,
    /// Names of the columns, if a CSV file does not have them.
    #[arg(long, value_delimiter = ',', value_name = "NAMES")]
    columns: Vec<String>,
    /// Take the first line of a CSV file for the names of the columns, whatever it has.
    #[arg(long, conflicts_with = "columns")]
    header: bool,
    /// Read CSV columns that have only numbers as numbers, but not versions and codes. With names, as in
    /// --numbers=price,weight, read exactly these columns as numbers. By default all columns but keys
    /// are strings, as in DynamoDB's own import.
    #[arg(long, num_args = 0..=1, require_equals = true, value_delimiter = ',', value_name = "COLUMNS")]
    numbers: Option<Vec<String>>,
    /// Decimal sign of the numbers in CSV, where it is not clear: point or comma.
    #[arg(long)]
    decimal: Option<Decimal>,
    /// Read "" in CSV as an empty string. By default it means the same as an empty cell: the item has
    /// no such attribute.
    #[arg(long)]
    empty_strings: bool,
    #[command(flatten)]
    parameters: Parameters,
}

/// Imports the files, and reports the items that were refused.
pub fn run(options: &Import) -> Result<ExitCode> {
    let files: Result<Vec<_>> = options.files.iter().map(|it| Source::all_in(it)).collect();
    let mut groups = files?;
    let out: &mut dyn Target = match &options.to {
        Some(url) => &mut Upload::new(url)?,
        None => &mut Printer::new(),
    };
    let templates = Templates::take_from(&mut groups, &options.parameters)?;
    let is_alone = groups.is_empty() && templates.are_there;
    let refused = templates.create(options.table.as_deref(), is_alone, out)?
        + Importer::new(options, out, &templates)
            .import_files(groups.into_iter().flatten().collect())?;
    Ok(if refused == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Returns the region of the environment, as the AWS CLI reads it.
fn region_of_environment() -> Option<String> {
    let variable = |name| std::env::var(name).ok().filter(|it| !it.is_empty());
    variable("AWS_REGION").or(variable("AWS_DEFAULT_REGION"))
}

fn region() -> String {
    region_of_environment().unwrap_or(REGION.into())
}

/// Names the settings of a table, or the resources of a template, that are not imported.
fn say_left_out(place: &str, names: impl IntoIterator<Item = impl AsRef<str>>) {
    let names: Vec<String> = names.into_iter().map(|it| it.as_ref().to_owned()).collect();
    if !names.is_empty() {
        notice!("{place}: left out: {}", names.join(", "));
    }
}

impl Import {
    fn read_options(&self) -> ReadOptions {
        let columns: Vec<Box<str>> = self.columns.iter().map(|name| (**name).into()).collect();
        ReadOptions {
            encoding: self.encoding,
            separator: self.separator,
            header: match (self.header, columns.is_empty()) {
                (true, _) => Header::First,
                (false, true) => Header::Found,
                (false, false) => Header::Absent(columns),
            },
            keeps_empty_strings: self.empty_strings,
            decimal: self.decimal,
            ..ReadOptions::default()
        }
    }
}

/// An import of files other than templates, and the target of its items.
struct Importer<'a> {
    options: &'a Import,
    out: &'a mut dyn Target,
    has_templates: bool,
    defined: Defined,
    /// The number of files with tables or items that were skipped, or are missing.
    skipped: usize,
}

impl<'a> Importer<'a> {
    fn new(options: &'a Import, out: &'a mut dyn Target, templates: &Templates) -> Self {
        Self {
            options,
            out,
            has_templates: templates.are_there,
            defined: templates.defined.clone(),
            skipped: 0,
        }
    }
}
