//! `ringscope import`: converts files of items into lines of a scenario.
//!
//! Each file is read twice: first to recognise its format, keys and columns of numbers, then to
//! print its items.

use std::collections::BTreeSet;
use std::io::{BufWriter, Read, StdoutLock, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Args;

use crate::base::{Error, Result};
use crate::data::{Item, KeyAttribute, Resolution, TableName, TableSchema};
use crate::files::{
    About, Batch, Content, Decimal, Encoding, HEAD, Header, Manifest, Model, ReadOptions, Reader,
    Survey, data_files, delete_line, is_aside, put_line, separator, table_lines, table_name,
    text_of,
};

/// Bytes of a file that are read at a time.
const PIECE: usize = 256 << 10;
/// Number of refused items that are listed. The others are only counted.
const MAX_LISTED: usize = 20;

/// Files of items, and the table for them.
#[derive(Args)]
pub struct Import {
    /// Files with items, or folders with such files; all of them are one table. Read are DynamoDB
    /// JSON, plain JSON, the output of the AWS CLI, exports to S3 and CSV, with or without gzip or
    /// Zstandard compression, and models of NoSQL Workbench.
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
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
}

/// Prints files as lines of a scenario, and reports the items that were refused.
pub fn import(options: &Import) -> ExitCode {
    match options.run() {
        Ok(0) => ExitCode::SUCCESS,
        Ok(_) => ExitCode::FAILURE,
        Err(error) => {
            say(&error.to_string());
            ExitCode::from(2)
        }
    }
}

fn say(words: &str) {
    eprintln!("ringscope: {words}");
}

/// A file that is read more than once.
struct Source {
    name: String,
    path: PathBuf,
    /// The content of a pipe, which can be read only once.
    piped: Option<Vec<u8>>,
}

impl Source {
    fn open(path: &Path) -> Result<Self> {
        let name = path.display().to_string();
        let why = |error| unreadable(&name, &error);
        let is_file = std::fs::metadata(path).map_err(why)?.is_file();
        let piped = if is_file { None } else { Some(std::fs::read(path).map_err(why)?) };
        Ok(Self { path: path.to_owned(), piped, name })
    }

    /// Passes the file to `take` in pieces.
    fn pieces(&self, mut take: impl FnMut(&[u8]) -> Result<bool>) -> Result<()> {
        if let Some(bytes) = &self.piped {
            return bytes.chunks(PIECE).try_for_each(|piece| take(piece).map(drop));
        }
        let why = |error| unreadable(&self.name, &error);
        let mut file = std::fs::File::open(&self.path).map_err(why)?;
        let mut piece = vec![0; PIECE];
        loop {
            let read = file.read(&mut piece).map_err(why)?;
            if read == 0 || !take(&piece[..read])? {
                return Ok(());
            }
        }
    }

    fn beginning(&self) -> Result<Vec<u8>> {
        let mut head = Vec::new();
        self.pieces(|piece| {
            head.extend_from_slice(piece);
            Ok(head.len() < HEAD)
        })?;
        Ok(head)
    }

    fn text(&self) -> Result<String> {
        let mut bytes = Vec::new();
        self.pieces(|piece| {
            bytes.extend_from_slice(piece);
            Ok(true)
        })?;
        text_of(&bytes).map_err(|error| in_file(&self.name, error))
    }

    /// Reads the rows of the file. Also returns why the rest of it cannot be read, if that is so.
    fn rows(
        &self,
        options: &ReadOptions,
        mut take: impl FnMut(&About, Batch) -> Result<()>,
    ) -> Result<(About, Option<Error>)> {
        let (mut reader, mut fault) = (Reader::with(options.clone()), None);
        // Returns whether more of the file is needed.
        let mut read = |reader: &mut Reader| -> Result<bool> {
            while fault.is_none() && !reader.needs_input() {
                let mut batch = reader.batch();
                let is_last = batch.is_last;
                fault = batch.fault.take();
                take(reader.about(), batch)?;
                if is_last {
                    break;
                }
            }
            Ok(fault.is_none())
        };
        self.pieces(|piece| {
            reader.feed(piece);
            read(&mut reader)
        })?;
        reader.end();
        read(&mut reader)?;
        Ok((reader.about().clone(), fault.map(|why| in_file(&self.name, Error::invalid(why)))))
    }
}

fn unreadable(name: &str, error: &std::io::Error) -> Error {
    Error::refused(format!("cannot read {name}: {error}"))
}

fn in_file(name: &str, error: Error) -> Error {
    Error { message: format!("{name}: {}", error.message), ..error }
}

/// Returns the files in a folder and in the folders inside, sorted.
fn files_in(path: &Path, found: &mut Vec<PathBuf>) -> Result<()> {
    if !path.is_dir() {
        found.push(path.to_owned());
        return Ok(());
    }
    let why = |error| unreadable(&path.display().to_string(), &error);
    let entries = std::fs::read_dir(path).map_err(why)?;
    let mut entries: Vec<PathBuf> = entries
        .map(|entry| entry.map(|entry| entry.path()))
        .collect::<std::io::Result<_>>()
        .map_err(why)?;
    entries.retain(|entry| !is_aside(&entry.display().to_string()));
    entries.sort();
    entries.iter().try_for_each(|entry| files_in(entry, found))
}

impl Import {
    /// Prints all lines. Returns the number of refused items.
    fn run(&self) -> Result<usize> {
        let mut paths = Vec::new();
        self.files.iter().try_for_each(|path| files_in(path, &mut paths))?;
        let mut out = BufWriter::new(std::io::stdout().lock());
        let (mut sources, mut manifests) = (Vec::new(), Vec::new());
        let mut of_models = None;
        for path in &paths {
            let source = Source::open(path)?;
            match Content::of(&source.name, &source.beginning()?) {
                Content::Items if is_aside(&source.name) => {
                    let name = source.name;
                    say(&format!(
                        "skipped: {name} is named like a hidden or auxiliary file: rename it"
                    ));
                    continue;
                }
                Content::Items => {}
                Content::Manifest => {
                    manifests.push((sources.len(), Manifest::read(&source.text()?)))
                }
                Content::Model => {
                    let refused = self.print_model(&source, &mut out)?;
                    of_models = Some(of_models.unwrap_or(0) + refused);
                    continue;
                }
                content if paths.len() == 1 => return Err(wrong_content(&source.name, content)),
                content => {
                    say(&format!("skipped: {}", wrong_content(&source.name, content)));
                    continue;
                }
            }
            sources.push(source);
        }
        let names: Vec<&str> = sources.iter().map(|source| &*source.name).collect();
        let chosen = data_files(&names, &manifests);
        let sources: Vec<&Source> = chosen.files.iter().map(|at| &sources[*at]).collect();
        if chosen.missing > 0 {
            say(&format!("{} data files of the export are missing", chosen.missing));
        }
        if chosen.foreign > 0 {
            say(&format!("skipped {} files that no manifest lists", chosen.foreign));
        }
        let Some(first) = sources.first() else {
            let why = "there are no items: name the data files of the table";
            return of_models.ok_or_else(|| Error::invalid(why));
        };
        let named = chosen.table.as_deref().map_or_else(|| table_name(&first.name), str::to_owned);
        Ok(of_models.unwrap_or(0) + self.print_tables(&sources, &named, &mut out)?)
    }

    /// Prints the lines of a data model.
    fn print_model(&self, source: &Source, out: &mut Output<'_>) -> Result<usize> {
        let model = Model::read(&source.text()?, self.table.as_deref())
            .map_err(|error| in_file(&source.name, error))?;
        model.lines.iter().try_for_each(|line| print(out, line))?;
        model
            .refused
            .iter()
            .take(MAX_LISTED)
            .for_each(|why| say(&format!("{}: {why}", source.name)));
        if model.refused.len() > MAX_LISTED {
            say(&format!("{} more items were refused", model.refused.len() - MAX_LISTED));
        }
        let (tables, items) = (model.tables.len(), model.items);
        say(&format!(
            "{}: data model of NoSQL Workbench, tables: {tables}, items: {items}",
            source.name
        ));
        Ok(model.refused.len())
    }

    /// Prints the tables whose items the files have. Returns the number of refused items.
    fn print_tables(
        &self,
        sources: &[&Source],
        named: &str,
        out: &mut Output<'_>,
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
            say(&format!("{}: {about}", source.name));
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
                refused += self.print_table(sources, (table, options), &survey, out)?;
            }
            return Ok(refused);
        }
        let table = self.table.as_deref().or(tables.first().copied()).unwrap_or(named);
        self.print_table(sources, (table, options), &survey, out)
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

    /// Prints the lines of one table. Returns the number of refused items and incomplete files.
    fn print_table(
        &self,
        sources: &[&Source],
        (table, mut options): (&str, ReadOptions),
        survey: &Survey,
        out: &mut Output<'_>,
    ) -> Result<usize> {
        let schema = self.schema(table, survey)?;
        options.decimal = options.decimal.or(survey.decimal());
        options.typed = schema.key_attributes().cloned().collect();
        if self.numbers {
            let is_key = |it: &KeyAttribute| schema.key_attributes().any(|key| key.name == it.name);
            options.typed.extend(survey.number_columns().into_iter().filter(|it| !is_key(it)));
            for (column, cell) in survey.almost_numbers() {
                say(&format!(
                    "column {column} is read as strings, because {cell:?} is not a number"
                ));
            }
        }
        if survey.ends_with_total() {
            say("the last row looks like a total, and is read as an item all the same");
        }
        table_lines(&schema).iter().try_for_each(|line| print(out, line))?;
        let (partition, sort) = (&*schema.partition_key.name, schema.sort_key.as_ref());
        let replaced = survey.replaced(partition, sort.map(|key| &*key.name));
        let mut keys = replaced.is_none().then(BTreeSet::new);
        let (mut items, mut refused, mut complaints) = (0, 0, Vec::new());
        let mut faults = Vec::new();
        for source in sources {
            let (_, fault) = source.rows(&options, |_, batch| {
                for row in batch.rows {
                    let line = match (row.item, row.is_deleted) {
                        (Ok(key), true) => delete_line(&schema, &key),
                        (Ok(item), false) => put_line(&schema, &item).inspect(|_| {
                            keys.as_mut().map(|keys| keys.insert(key_text(&schema, &item)));
                        }),
                        (Err(why), _) => Err(Error::invalid(why)),
                    };
                    items += 1;
                    match line {
                        Ok(line) => print(out, &line)?,
                        Err(error) => {
                            refused += 1;
                            if complaints.len() < MAX_LISTED {
                                complaints.push(format!("{}:{}: {error}", source.name, row.line));
                            }
                        }
                    }
                }
                Ok(())
            })?;
            faults.extend(fault);
        }
        report(&complaints, (refused, items), survey);
        faults
            .iter()
            .for_each(|fault| say(&format!("{fault}. The rest of this file was not read")));
        let replaced = replaced.unwrap_or_else(|| {
            (items - refused).saturating_sub(keys.map_or(0, |keys| keys.len()) + survey.deleted)
        });
        if replaced > 0 {
            let advice =
                if sort.is_none() { ": name a sort key with --key and --sort" } else { "" };
            say(&format!("{replaced} of {items} items replace others with the same key{advice}"));
        }
        Ok(refused + faults.len())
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
                say(&format!("table {table}, proposed key: {}", keys.join(" and ")));
                (partition, sort)
            }
        };
        Ok(TableSchema::new(name, partition, sort, Resolution::default()))
    }
}

type Output<'a> = BufWriter<StdoutLock<'a>>;

fn print(out: &mut Output<'_>, line: &str) -> Result<()> {
    writeln!(out, "{line}").map_err(|error| Error::refused(format!("cannot be printed: {error}")))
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
        return say(&format!("{first}. The other {} items were refused too{advice}", items - 1));
    }
    complaints.iter().for_each(|complaint| say(complaint));
    if refused > complaints.len() {
        say(&format!("{} more items were refused", refused - complaints.len()));
    }
    say(&match refused {
        1 => "1 item was refused".to_owned(),
        refused => format!("{refused} items were refused"),
    });
}

fn key_text(schema: &TableSchema, item: &Item) -> String {
    schema.key_of(item).map(|key| key.to_string()).unwrap_or_default()
}

/// Explains why a file cannot be imported.
fn wrong_content(name: &str, content: Content) -> Error {
    Error::invalid(match content {
        Content::Scenario => format!("{name} is a scenario: ringscope run {name}"),
        Content::Lesson => format!("{name} is a lesson: ringscope lesson {name}"),
        Content::Snapshot => format!("{name} is a snapshot of a cluster: open it in the page"),
        Content::Other(Some(why)) => format!("{name}: {why}"),
        _ => format!("{name} has no items: it is neither JSON nor CSV"),
    })
}
