//! Tables and their items as lines of a scenario.

use ringscope_engine::base::Result;
use ringscope_engine::data::{IndexSchema, Item, TableSchema};
use ringscope_engine::sim::{Alteration, Command};
use ringscope_syntax::{command_line, quoted};

/// Returns the lines that create a table and its indexes.
pub fn table_lines(schema: &TableSchema) -> Vec<String> {
    let is_global = |index: &&IndexSchema| index.is_global();
    let mut table = schema.clone();
    // Local indexes belong to a table from the start.
    table.indexes.retain(|index| !index.is_global());
    let indexes = schema.indexes.iter().filter(is_global).map(|index| {
        command_line(&Command::Alter(schema.name.clone(), Alteration::AddIndex(index.clone())))
    });
    [command_line(&Command::DefineTable(table))].into_iter().chain(indexes).collect()
}

/// Returns the line that writes an item.
///
/// # Errors
/// If the item lacks a key attribute, or its value cannot be a key.
pub fn put_line(schema: &TableSchema, item: &Item) -> Result<String> {
    Ok(format!("put {} {}", address(schema, item)?, quoted(&item.to_dynamodb_json())))
}

/// Returns the line that deletes the item with this key.
///
/// # Errors
/// As [`put_line`].
pub fn delete_line(schema: &TableSchema, key: &Item) -> Result<String> {
    Ok(format!("delete {}", address(schema, key)?))
}

fn address(schema: &TableSchema, item: &Item) -> Result<String> {
    let key = schema.key_of(item)?.to_string();
    Ok(format!("{} {}", quoted(schema.name.as_str()), quoted(&key)))
}
