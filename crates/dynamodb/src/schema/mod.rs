//! What a table consists of, in DynamoDB's terms: keys, indexes and settings. The operations on
//! tables, streams, vector indexes and regions all build on it.
//!
//! | file | contents |
//! |---|---|
//! | `declared`, `describe` | keys and indexes in requests, and in responses |
//! | `attributes` | the types of the attributes that they use |
//! | `vector_index` | the definition of a vector index |
//! | `stored_settings`, `options` | the settings that the engine does not know |
//! | `quotas` | limits on provisioned throughput |
//!
//! Must not depend on: operations.

mod attributes;
mod declared;
mod describe;
mod options;
mod quotas;
mod stored_settings;
mod vector_index;

pub(crate) use attributes::{
    check_redefined, defined_attributes, definitions, key_text, redefined, vector_text,
};
pub(crate) use declared::{
    Definitions, Keys, NO_UNITS_ALLOWED, UNITS_WANTED, index, listed, no_match, projected, sorted,
    units, units_in,
};
pub(crate) use describe::{
    billing, index_details, key_schema, key_schema_of, projection, throughput,
};
pub(crate) use options::{
    class_of, classify, describe_billing, describe_class, describe_encryption, describe_payment,
    encrypt, keep_key, note_payment, request_encryption,
};
pub(crate) use quotas::{MAX_OF_ACCOUNT, MAX_OF_TABLE, check_units};
pub use stored_settings::tags_of;
pub(crate) use stored_settings::{
    Subject, describe_limits_of, describe_warmth, is_setting, keep_limits, limit, pair, remove,
    replace_settings, request_warmth, settings_change, store_pair, store_setting, stored_setting,
    warm,
};
pub(crate) use vector_index::{VectorIndex, has_index, indexes};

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
