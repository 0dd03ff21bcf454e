//! Finds the table that an operation on tables names.

use crate::error::{ApiError, ErrorName, Result, not_found};
use crate::input::Input;
use ringscope_engine::data::{TableName, TableSchema};
use ringscope_engine::sim::World;

/// Returns the table that an operation on tables names.
pub(crate) fn named<'w>(input: Input<'_>, world: &'w World) -> Result<&'w TableSchema> {
    table(input.required("TableName"), world)
}

fn table<'w>(name: &str, world: &'w World) -> Result<&'w TableSchema> {
    let found = TableName::new(name).ok().and_then(|name| world.table(&name));
    found.ok_or_else(|| not_found(&format!("Table: {name} not found")))
}

/// Returns a table for an operation to which a table that is being restored does not exist yet.
pub(crate) fn ready<'w>(name: &str, world: &'w World) -> Result<&'w TableSchema> {
    let schema = table(name, world)?;
    match world.restore_into(&schema.name) {
        None => Ok(schema),
        Some(_) => Err(not_found(&format!("Table: {name} not found"))),
    }
}

/// Returns the table that an operation changes, unless it is being restored.
pub(crate) fn changeable<'w>(input: Input<'_>, world: &'w World) -> Result<&'w TableSchema> {
    let schema = named(input, world)?;
    check_ready(schema, world)?;
    Ok(schema)
}

/// Refuses a table that is being restored.
pub(crate) fn check_ready(schema: &TableSchema, world: &World) -> Result<()> {
    match world.restore_into(&schema.name) {
        None => Ok(()),
        Some(_) => Err(ApiError::new(
            ErrorName::ResourceInUse,
            format!(
                "Attempt to change a resource which is still in use: Table is being created: {}",
                schema.name
            ),
        )),
    }
}
