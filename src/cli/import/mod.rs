//! `ringscope import`: loads templates and files of items into a server, or converts them into lines
//! of a scenario. `serve --tables` reads the same files.
//!
//! Each file of items is read twice: first to recognise its format, keys and columns of numbers,
//! then to write its items.

mod source;
mod table;
mod tables;
mod target;
mod template;
mod upload;

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::process::ExitCode;

use clap::Args;

use crate::api::REGION;
use crate::base::{Error, Result};
use crate::data::{KeyAttribute, Resolution, TableName, TableSchema};
use crate::files::{
    About, Content, Decimal, Description, Encoding, Header, Manifest, Model, ReadOptions, Survey,
    data_files, is_aside, separator, table_name, typed_attributes,
};
use source::Source;
use table::Table;
pub use tables::Tables;
use target::{Change, Printer, Target};
use template::{Parameters, Templates};
use upload::Upload;

/// Number of refused items that are listed. The others are only counted.
const MAX_LISTED: usize = 20;
/// Limit on the bytes of a manifest or a data model, which is read as a whole.
const LARGEST_WHOLE: usize = 1 << 30;

/// Templates and files of items, and the table for the items.
#[derive(Args, Default)]
pub struct Import {
    /// Files with items, or folders with such files; all of them are one table. Read are DynamoDB
    /// JSON, plain JSON, the output of the AWS CLI, exports to S3 and CSV, with or without gzip or
    /// Zstandard compression, exports of Data Pipeline, folders of dynamodump, models of NoSQL
    /// Workbench, and templates of CloudFormation, SAM and CDK.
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
    /// Encoding of the files: utf-8, utf-16 or windows-1252. By default it is recognised.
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
    /// Read CSV columns that have only numbers as numbers. By default all columns but keys are
    /// strings, as in DynamoDB's own import.
    #[arg(long)]
    numbers: bool,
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
    let mut files: Vec<Source> = files?.into_iter().flatten().collect();
    let out: &mut dyn Target = match &options.to {
        Some(url) => &mut Upload::new(url)?,
        None => &mut Printer::new(),
    };
    let templates = Templates::take_from([&mut files], &options.parameters)?;
    let is_alone = files.is_empty() && templates.are_there;
    let refused = templates.create(options.table.as_deref(), is_alone, out)?
        + options.import_files(files, &templates, out)?;
    Ok(if refused == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Returns the region of the environment, as the AWS CLI reads it.
fn region() -> String {
    let variable = |name| std::env::var(name).ok().filter(|it| !it.is_empty());
    variable("AWS_REGION").or(variable("AWS_DEFAULT_REGION")).unwrap_or(REGION.into())
}

/// Names the settings of a table, or the resources of a template, that are not imported.
fn say_left_out(place: &str, names: impl IntoIterator<Item = impl AsRef<str>>) {
    let names: Vec<String> = names.into_iter().map(|it| it.as_ref().to_owned()).collect();
    if !names.is_empty() {
        notice!("{place}: left out: {}", names.join(", "));
    }
}

impl Import {
    /// Imports files other than templates. Returns the number of refused items.
    fn import_files(
        &self,
        mut files: Vec<Source>,
        templates: &Templates,
        out: &mut dyn Target,
    ) -> Result<usize> {
        let (mut sources, mut manifests) = (Vec::new(), Vec::new());
        let is_one = files.len() == 1 && !templates.are_there;
        // The refused items of templates' tables and of data models, if there are any of these.
        let mut of_models = templates.are_there.then_some(0);
        for table in templates.names().filter(|_| self.table.is_none()) {
            let is_own = |it: &mut Source| {
                let has_stem = it.path.file_stem().is_some_and(|stem| stem == table);
                it.content == Content::Items && (has_stem || table_name(&it.name) == table)
            };
            let own: Vec<Source> = files.extract_if(.., is_own).collect();
            if !own.is_empty() {
                *of_models.get_or_insert(0) +=
                    self.import_tables(&Vec::from_iter(&own), table, out)?;
            }
        }
        for source in files {
            match &source.content {
                // Data Pipeline writes a file for each segment, even if it has no items.
                Content::Other(_) if source.is_empty && !is_one => {}
                Content::Items if is_aside(&source.name) => {
                    let name = source.name;
                    notice!("skipped: {name} is named like a hidden or auxiliary file: rename it");
                    continue;
                }
                Content::Items => {}
                Content::Manifest => {
                    let text = source.text(LARGEST_WHOLE)?;
                    if let (true, Err(why)) = (text.contains("KeySchema"), Description::read(&text))
                    {
                        notice!("skipped: the table in {}: {why}", source.name);
                    }
                    manifests.push((sources.len(), Manifest::read(&text)));
                }
                Content::Model => {
                    let refused = self.import_model(&source, out)?;
                    of_models = Some(of_models.unwrap_or(0) + refused);
                    continue;
                }
                _ if is_one => return Err(wrong_content(&source)),
                _ => {
                    notice!("skipped: {}", wrong_content(&source));
                    continue;
                }
            }
            sources.push(source);
        }
        let dumps = manifests.iter();
        let dumps = dumps.filter_map(|(at, it)| Some((&sources[*at], it.description.as_ref()?)));
        let dumps: Vec<(&Source, &Description)> = dumps.collect();
        if !dumps.is_empty() {
            return Ok(of_models.unwrap_or(0) + self.import_dumps(&dumps, &sources, out)?);
        }
        let names: Vec<&str> = sources.iter().map(|source| &*source.name).collect();
        let chosen = data_files(&names, &manifests);
        let sources: Vec<&Source> = chosen.files.iter().map(|at| &sources[*at]).collect();
        if chosen.missing > 0 {
            notice!("{} data files of the export are missing", chosen.missing);
        }
        if chosen.foreign > 0 {
            notice!("skipped {} files that no manifest lists", chosen.foreign);
        }
        let Some(first) = sources.first() else {
            let why = "there are no items: name the data files of the table";
            return of_models.ok_or_else(|| Error::invalid(why));
        };
        let named = chosen.table.as_deref().map_or_else(|| table_name(&first.name), str::to_owned);
        Ok(of_models.unwrap_or(0) + self.import_tables(&sources, &named, out)?)
    }

    /// Imports described tables. If there are several, each has the files in the folder of its
    /// description; or, if they share that folder, the files that are named like the table.
    fn import_dumps(
        &self,
        dumps: &[(&Source, &Description)],
        sources: &[Source],
        out: &mut dyn Target,
    ) -> Result<usize> {
        let name_of = |(file, it): &(&Source, &Description)| match it.is_named {
            true => it.schema.name.to_string(),
            false => table_name(&file.path.parent().unwrap_or(&file.path).to_string_lossy()),
        };
        let names: Vec<String> = dumps.iter().map(name_of).collect();
        let mut files = vec![Vec::new(); dumps.len()];
        for file in sources.iter().filter(|file| file.content != Content::Manifest) {
            let is_beside = |at: &usize| {
                let folder = dumps[*at].0.path.parent();
                dumps.len() == 1 || folder.is_some_and(|it| file.path.starts_with(it))
            };
            let beside: Vec<usize> = (0..dumps.len()).filter(is_beside).collect();
            let is_named = |at: usize| names[at].eq_ignore_ascii_case(&table_name(&file.name));
            match beside.iter().find(|at| beside.len() == 1 || is_named(**at)) {
                Some(at) => files[*at].push(file),
                None => notice!("skipped: {} is in the folder of no single table", file.name),
            }
        }
        let mut refused = None;
        for (((_, description), name), files) in dumps.iter().zip(&names).zip(files) {
            let table = self.table.as_deref().unwrap_or(name);
            if dumps.len() == 1 || table == name {
                let (survey, _) = survey_of(&files, &self.options())?;
                let described = (table, Some(*description));
                *refused.get_or_insert(0) +=
                    self.import_table(&files, described, self.options(), &survey, out)?;
            }
        }
        refused
            .ok_or_else(|| Error::not_found(format!("--table must be one of {}", names.join(", "))))
    }

    fn import_model(&self, source: &Source, out: &mut dyn Target) -> Result<usize> {
        let mut model = Model::read(&source.text(LARGEST_WHOLE)?, self.table.as_deref())
            .map_err(|error| error.about(&source.name))?;
        let refused = out.model(&model)?;
        model.refused.extend(refused);
        let complaints = model.refused.iter().map(|why| format!("{}: {why}", source.name));
        list(&Vec::from_iter(complaints.take(MAX_LISTED)), model.refused.len());
        let (tables, items) = (model.tables.len(), model.items);
        notice!("{}: data model of NoSQL Workbench, tables: {tables}, items: {items}", source.name);
        Ok(model.refused.len())
    }

    /// Imports the tables whose items the files have. Returns the number of refused items.
    fn import_tables(
        &self,
        sources: &[&Source],
        named: &str,
        out: &mut dyn Target,
    ) -> Result<usize> {
        let options = self.options();
        let (survey, abouts) = survey_of(sources, &options)?;
        let mut tables: Vec<&str> = Vec::new();
        for (table, _) in abouts.iter().flat_map(|about| &about.tables) {
            if !tables.contains(&&**table) {
                tables.push(table);
            }
        }
        for (source, about) in sources.iter().zip(&abouts).filter(|(_, about)| !about.is_usual()) {
            notice!("{}: {about}", source.name);
        }
        if let [_, _, ..] = tables[..] {
            let wanted = match &self.table {
                Some(table) if !tables.contains(&&**table) => {
                    return Err(Error::not_found(format!(
                        "the files have items of the tables {}, and none of {table}",
                        tables.join(", ")
                    )));
                }
                Some(table) => vec![&**table],
                None => tables,
            };
            let mut refused = 0;
            for table in wanted {
                let options = ReadOptions { table: Some(table.into()), ..options.clone() };
                let (survey, _) = survey_of(sources, &options)?;
                refused += self.import_table(sources, (table, None), options, &survey, out)?;
            }
            return Ok(refused);
        }
        let described = abouts.iter().find_map(|about| about.description.as_deref());
        let own = described.filter(|it| it.is_named).map(|it| it.schema.name.as_str());
        let table = self.table.as_deref().or(own).or(tables.first().copied()).unwrap_or(named);
        self.import_table(sources, (table, described), options, &survey, out)
    }

    fn options(&self) -> ReadOptions {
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

    /// Imports one table. Returns the number of refused items and incomplete files.
    fn import_table(
        &self,
        sources: &[&Source],
        (table, described): (&str, Option<&Description>),
        mut options: ReadOptions,
        survey: &Survey,
        out: &mut dyn Target,
    ) -> Result<usize> {
        let existing = out.existing(table)?;
        let is_new = existing.is_none();
        let schema = match (existing, described) {
            (Some(existing), _) => self.check_keys(existing, survey)?,
            (None, Some(described)) if self.key.is_none() => {
                say_left_out(&format!("table {table}"), &described.left_out);
                TableSchema { name: table.parse()?, ..described.schema.clone() }
            }
            (None, _) => self.schema(table, survey)?,
        };
        options.decimal = options.decimal.or(survey.decimal());
        let typed = typed_attributes(&schema);
        options.typed.clone_from(&typed);
        if self.numbers {
            let is_key = |it: &KeyAttribute| typed.iter().any(|key| key.name == it.name);
            options.typed.extend(survey.number_columns().into_iter().filter(|it| !is_key(it)));
            for (column, cell) in survey.almost_numbers() {
                notice!("column {column} is read as strings, because {cell:?} is not a number");
            }
        }
        if survey.ends_with_total() {
            notice!("the last row looks like a total, and is read as an item all the same");
        }
        if is_new {
            out.create(&Table::from(schema.clone()))?;
        }
        out.begin(survey.items);
        let (partition, sort) = (&*schema.partition_key.name, schema.sort_key.as_ref());
        let replaced = survey.replaced(partition, sort.map(|key| &*key.name));
        let mut keys = replaced.is_none().then(BTreeSet::new);
        let (mut items, mut refused, mut complaints) = (0, 0, Vec::new());
        let mut faults = Vec::new();
        for source in sources {
            let (_, fault) = source.rows(&options, |_, batch| {
                for row in batch.rows {
                    let (place, is_deleted) =
                        (format!("{}:{}", source.name, row.line), row.is_deleted);
                    items += 1;
                    match row
                        .item
                        .map_err(Error::invalid)
                        .and_then(|it| Ok((schema.key_of(&it)?, it)))
                    {
                        Ok((key, item)) => {
                            if let Some(keys) = keys.as_mut().filter(|_| !is_deleted) {
                                keys.insert(key.to_string());
                            }
                            out.write(&schema, Change { place, item, is_deleted })?;
                        }
                        Err(error) => {
                            refused += 1;
                            if complaints.len() < MAX_LISTED {
                                complaints.push(format!("{place}: {error}"));
                            }
                        }
                    }
                }
                Ok(())
            })?;
            faults.extend(fault);
        }
        let by_server = out.end(&schema)?;
        refused += by_server.len();
        complaints.extend(by_server);
        complaints.truncate(MAX_LISTED);
        report(&complaints, (refused, items), survey);
        faults.iter().for_each(|fault| notice!("{fault}. The rest of this file was not read"));
        let replaced = replaced.unwrap_or_else(|| {
            (items - refused).saturating_sub(keys.map_or(0, |keys| keys.len()) + survey.deleted)
        });
        if replaced > 0 {
            let advice =
                if sort.is_none() { ": name a sort key with --key and --sort" } else { "" };
            notice!("{replaced} of {items} items replace others with the same key{advice}");
        }
        Ok(refused + faults.len())
    }

    /// Returns an existing table, unless the options name other keys.
    fn check_keys(&self, existing: TableSchema, survey: &Survey) -> Result<TableSchema> {
        let given = self.key.iter().chain(&self.sort).map(|it| survey.proposal().named(it).name);
        if self.key.is_none() || given.eq(existing.key_attributes().map(|it| it.name.clone())) {
            return Ok(existing);
        }
        let keys: Vec<String> = existing.key_attributes().map(ToString::to_string).collect();
        Err(Error::refused(format!(
            "table {} exists with the key {}: leave --key out, or name another table",
            existing.name,
            keys.join(" and ")
        )))
    }

    /// Returns the schema of the table, with the keys that were given or proposed.
    fn schema(&self, table: &str, survey: &Survey) -> Result<TableSchema> {
        let name = TableName::new(table)?;
        let proposal = survey.proposal();
        let given = |text: &str| proposal.named(text);
        let (partition, sort) = match &self.key {
            Some(key) => (given(key), self.sort.as_deref().map(given)),
            None if survey.items + survey.refused == 0 => {
                return Err(Error::invalid(format!(
                    "there are no items for table {table}: the file is empty, or has only a header"
                )));
            }
            None => {
                if let (0, Some((line, why))) = (survey.items, &survey.first_refused) {
                    return Err(Error::invalid(format!(
                        "no row is a valid item of table {table}. Line {line}: {why}"
                    )));
                }
                let partition = proposal.candidates.get(proposal.partition).cloned().ok_or_else(|| {
                    let why = survey.first_refused.as_ref().map(|(line, why)| format!(". Line {line}: {why}"));
                    Error::invalid(format!(
                        "no attribute could be the key of table {table}: it has to be in most items, as a \
                         string, number or binary{}",
                        why.unwrap_or_default()
                    ))
                })?;
                let sort = proposal.sort.map(|at| proposal.candidates[at].clone());
                let keys =
                    [Some(&partition), sort.as_ref()].map(|key| key.map(ToString::to_string));
                let keys: Vec<String> = keys.into_iter().flatten().collect();
                notice!("table {table}, proposed key: {}", keys.join(" and "));
                (partition, sort)
            }
        };
        Ok(TableSchema::new(name, partition, sort, Resolution::default()))
    }
}

/// Looks through all files. An incomplete file is an error only if no file has an item.
fn survey_of(sources: &[&Source], options: &ReadOptions) -> Result<(Survey, Vec<About>)> {
    let (mut survey, mut abouts, mut first_fault) = (Survey::default(), Vec::new(), None);
    for source in sources {
        let (about, fault) = source.rows(options, |about, batch| {
            survey.add(about, &batch.rows);
            Ok(())
        })?;
        abouts.push(about);
        first_fault = first_fault.or(fault);
    }
    first_fault.filter(|_| survey.items == 0).map_or(Ok((survey, abouts)), Err)
}

/// Reports refused items. If none was accepted, the cause is the same for all: one line.
fn report(complaints: &[String], (refused, items): (usize, usize), survey: &Survey) {
    let Some(first) = complaints.first() else { return };
    if refused == items && items > 1 {
        let keys = survey.proposal().candidates;
        let names: Vec<String> = keys.iter().take(MAX_LISTED).map(ToString::to_string).collect();
        let advice = match names.is_empty() {
            true => String::new(),
            false => format!(". Attributes that could be keys: {}", names.join(", ")),
        };
        return notice!("{first}. The other {} items were refused too{advice}", items - 1);
    }
    list(complaints, refused);
    match refused {
        1 => notice!("1 item was refused"),
        _ => notice!("{refused} items were refused"),
    }
}

/// Prints the complaints about the first of the refused items.
fn list(complaints: &[String], refused: usize) {
    complaints.iter().for_each(|complaint| notice!("{complaint}"));
    if refused > complaints.len() {
        notice!("{} more items were refused", refused - complaints.len());
    }
}

/// Explains why a file cannot be imported.
fn wrong_content(Source { name, content, .. }: &Source) -> Error {
    Error::invalid(match content {
        Content::Scenario => format!("{name} is a scenario: ringscope run {name}"),
        Content::Lesson => format!("{name} is a lesson: ringscope lesson {name}"),
        Content::Snapshot => format!("{name} is a snapshot of a cluster: open it in the page"),
        Content::Other(Some(why)) => format!("{name}: {why}"),
        _ => format!("{name} has no items: it is neither JSON nor CSV"),
    })
}
