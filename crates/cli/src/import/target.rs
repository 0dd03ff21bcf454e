//! Where imported items go.

use std::io::{BufWriter, StdoutLock, Write};

use super::table::{Request, Table};
use ringscope_engine::base::{ClientId, Error, Region, Result};
use ringscope_engine::data::{Item, TableSchema, TableSettings};
use ringscope_files::{Model, StoredTypes, delete_line, put_line, table_lines};
use ringscope_scenario::quoted;

/// An item, or the key of a deleted one.
pub struct Change {
    /// Its file and line.
    pub place: String,
    pub item: Item,
    pub is_deleted: bool,
}

pub trait Target {
    /// Returns a table that exists already.
    fn existing(&mut self, table: &str) -> Result<Option<TableSchema>>;

    /// Returns the types of the items in such a table, as far as it can be read.
    fn stored_types(&mut self, _table: &str) -> Result<StoredTypes> {
        Ok(StoredTypes::default())
    }

    /// Creates a table that does not exist.
    fn create(&mut self, table: &Table) -> Result<()>;

    /// Begins to write about this many items.
    fn begin(&mut self, _items: usize) {}

    /// Writes a change whose key is valid.
    fn write(&mut self, schema: &TableSchema, change: Change) -> Result<()>;

    /// Ends the items of a table. Returns a complaint for each item that was refused.
    fn end(&mut self, _schema: &TableSchema) -> Result<Vec<String>> {
        Ok(Vec::new())
    }

    /// Writes all tables of a data model, and returns the same.
    fn model(&mut self, model: &Model) -> Result<Vec<String>> {
        let mut refused = Vec::new();
        for (schema, items) in &model.contents {
            if self.existing(schema.name.as_str())?.is_none() {
                self.create(&schema.clone().into())?;
            }
            self.begin(items.len());
            for item in items {
                let place = format!("{}/{}", schema.name, schema.key_of(item)?);
                self.write(schema, Change { place, item: item.clone(), is_deleted: false })?;
            }
            refused.extend(self.end(schema)?);
        }
        Ok(refused)
    }
}

/// Prints lines of a scenario.
pub struct Printer {
    out: BufWriter<StdoutLock<'static>>,
    created: Vec<TableSchema>,
}

impl Printer {
    pub fn new() -> Self {
        Self { out: BufWriter::new(std::io::stdout().lock()), created: Vec::new() }
    }

    fn print(&mut self, lines: &[String]) -> Result<()> {
        let printed = lines.iter().try_for_each(|line| writeln!(self.out, "{line}"));
        printed.map_err(|error| Error::refused(format!("cannot be printed: {error}")))
    }
}

impl Target for Printer {
    fn existing(&mut self, table: &str) -> Result<Option<TableSchema>> {
        Ok(self.created.iter().find(|it| it.name.as_str() == table).cloned())
    }

    fn create(&mut self, table: &Table) -> Result<()> {
        let schema = &table.schema;
        self.created.push(schema.clone());
        // The commands `table` and `index` have neither capacity nor streams.
        match schema.settings == TableSettings::default() && schema.recording.is_none() {
            true => self.print(&table_lines(&TableSchema { expiry: None, ..schema.clone() }))?,
            false => self.print(&[call_line(&table.creation())])?,
        }
        table.settings.iter().try_for_each(|request| self.print(&[call_line(request)]))
    }

    fn write(&mut self, schema: &TableSchema, change: Change) -> Result<()> {
        let line = if change.is_deleted { delete_line } else { put_line };
        self.print(&[line(schema, &change.item)?])
    }

    fn model(&mut self, model: &Model) -> Result<Vec<String>> {
        self.print(&model.lines).map(|()| Vec::new())
    }
}

fn call_line(request: &Request) -> String {
    let line = format!("call {} {}", request.operation, quoted(&request.body));
    match request.home.filter(|home| *home != Region::default()) {
        Some(home) => format!("{}: {line}", ClientId::of_region(home)),
        None => line,
    }
}
