//! The schemas of tables that lines declare, or use without declaring them.

use ringscope_engine::base::{Error, Result};
use ringscope_engine::data::{KeyAttribute, KeyKind, Resolution, TableName, TableSchema};
use ringscope_engine::sim::World;

/// Partition key of a table that is used without having been declared.
pub(crate) const DEFAULT_PARTITION_KEY: &str = "id";

pub(crate) fn schema(
    name: &str,
    (partition_key, sort_key): (&str, Option<&str>),
    resolution: Resolution,
) -> Result<TableSchema> {
    let partition_key = key_attribute(partition_key)?;
    let sort_key = sort_key.map(key_attribute).transpose()?;
    if sort_key.as_ref().is_some_and(|sort_key| sort_key.name == partition_key.name) {
        return Err(Error::invalid(
            "the partition key and the sort key must be different attributes",
        ));
    }
    Ok(TableSchema::new(TableName::new(name)?, partition_key, sort_key, resolution))
}

/// Parses the declaration of a key attribute: a name, such as `iata`, and optionally a type, such
/// as `year:N`.
pub(crate) fn key_attribute(text: &str) -> Result<KeyAttribute> {
    let (name, kind) = name_and_type(text);
    match name.len() {
        1..=255 => Ok(KeyAttribute::new(name, kind.unwrap_or(KeyKind::S))),
        _ => Err(Error::invalid(
            "the name of a key attribute must have 1 to 255 bytes, such as iata",
        )),
    }
}

pub(crate) fn name_and_type(text: &str) -> (&str, Option<KeyKind>) {
    match text.rsplit_once(':') {
        Some((name, "S")) => (name, Some(KeyKind::S)),
        Some((name, "N")) => (name, Some(KeyKind::N)),
        Some((name, "B")) => (name, Some(KeyKind::B)),
        _ => (text, None),
    }
}

/// Returns the schema of a table, and whether the table has not been declared yet.
pub(crate) fn schema_of(world: &World, table: &str) -> Result<(TableSchema, bool)> {
    match world.table(&TableName::new(table)?) {
        Some(schema) => Ok((schema.clone(), false)),
        None => Ok((schema(table, (DEFAULT_PARTITION_KEY, None), Resolution::default())?, true)),
    }
}
