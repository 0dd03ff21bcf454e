//! Exports tables and sessions after a run.

use std::path::{Path, PathBuf};

use clap::Args;

use super::output::cannot;
use ringscope_engine::base::{Error, Result};
use ringscope_engine::data::TableName;
use ringscope_files::{Export, Format, Program, calls, formulas, newest_items, script};
use ringscope_scenario::Session;

/// Files to write at the end of a run.
#[derive(Args)]
pub struct Leaving {
    /// Export a table in a format that DynamoDB imports, such as Airports=airports.json.gz. The
    /// file may also end in .json, .csv or .csv.gz. Types that CSV cannot keep become text, with a
    /// warning.
    #[arg(long = "export", value_name = "TABLE=FILE")]
    exports: Vec<String>,
    /// In CSV files, write an apostrophe before texts that begin with =, +, - or @, so that
    /// spreadsheets show them as text.
    #[arg(long, requires = "exports")]
    mark_formulas: bool,
    /// Export the session as a program: .sh for the AWS CLI, .py for boto3, .mjs for the AWS SDK
    /// for JavaScript.
    #[arg(long, value_name = "FILE")]
    calls: Option<PathBuf>,
}

impl Leaving {
    /// Writes the requested files at the end of a session.
    ///
    /// # Errors
    /// If there is no such table, or a file cannot be written.
    pub fn write(&self, session: &Session) -> Result<()> {
        if self.exports.is_empty() && self.calls.is_none() {
            return Ok(());
        }
        let world = session.world().ok_or_else(|| Error::refused("there is no cluster"))?;
        for wanted in &self.exports {
            let (table, file) = wanted
                .split_once('=')
                .ok_or_else(|| Error::invalid(format!("--export {wanted}: write TABLE=FILE")))?;
            let name = TableName::new(table)?;
            let schema = world
                .table(&name)
                .ok_or_else(|| Error::not_found(format!("there is no table {table}")))?;
            let (format, packs) = format_of(file)?;
            let items = newest_items(world, &name);
            let formulas = if format == Format::Csv { formulas(&items) } else { 0 };
            if formulas > 0 && !self.mark_formulas {
                notice!(
                    "{file}: texts that spreadsheets take for formulas: {formulas}. They begin \
                     with =, +, - or @; --mark-formulas marks them as text"
                );
            }
            if format == Format::Csv {
                for loss in ringscope_files::losses(schema, &items) {
                    let (attribute, types, count) =
                        (&loss.attribute, loss.types.join(", "), loss.items);
                    notice!("{file}: {attribute} is {types} in {count} items: as text");
                }
            }
            let export = Export::new(schema, items, format, packs);
            let export = if self.mark_formulas { export.marking_formulas() } else { export };
            save(Path::new(file), &export.whole())?;
        }
        let Some(file) = &self.calls else { return Ok(()) };
        let program = match file.extension().and_then(|ending| ending.to_str()) {
            Some("sh") => Program::Cli,
            Some("py") => Program::Python,
            Some("mjs" | "js") => Program::JavaScript,
            _ => return Err(Error::invalid("--calls: the file ends in .sh, .py or .mjs")),
        };
        save(file, script(program, &calls(world, world.run())).as_bytes())
    }
}

fn format_of(file: &str) -> Result<(Format, bool)> {
    let (stem, packs) = match file.strip_suffix(".gz") {
        Some(stem) => (stem, true),
        None => (file, false),
    };
    match stem.rsplit_once('.').map(|(_, ending)| ending) {
        Some("json" | "jsonl") => Ok((Format::Json, packs)),
        Some("csv") => Ok((Format::Csv, packs)),
        _ => Err(Error::invalid(format!("{file}: the file ends in .json or .csv, and maybe .gz"))),
    }
}

pub fn save(file: &Path, bytes: &[u8]) -> Result<()> {
    std::fs::write(file, bytes).map_err(|error| cannot("write", file, error))
}
