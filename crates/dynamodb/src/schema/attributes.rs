//! The attributes that keys and vector indexes use. Each has one type in the whole table.

use super::describe::definition;
use super::vector_index::{self, VectorIndex};
use crate::Output;
use crate::error::{ApiError, Result};
use ringscope_engine::data::{IndexSchema, KeyAttribute, TableSchema, TableSettings};
use ringscope_engine::vector::VectorField;

/// Returns all attributes that keys and search schemas use, each once.
pub(crate) fn defined_attributes(schema: &TableSchema) -> Vec<KeyAttribute> {
    let mut attributes: Vec<KeyAttribute> = Vec::new();
    let vector_indexes: Vec<VectorIndex> = vector_index::indexes(&schema.settings).collect();
    let indexes = schema.indexes.iter().flat_map(IndexSchema::key_attributes);
    let searched = vector_indexes.iter().flat_map(VectorIndex::keys);
    for attribute in schema.key_attributes().chain(indexes).chain(searched) {
        if attributes.iter().all(|other| other.name != attribute.name) {
            attributes.push(attribute.clone());
        }
    }
    attributes
}

/// Returns the `AttributeDefinitions` of a table.
pub(crate) fn definitions(schema: &TableSchema) -> Output {
    Output::List(defined_attributes(schema).iter().map(definition).collect())
}

/// Refuses a key attribute that the table defines with another type.
pub(crate) fn check_redefined(schema: &TableSchema, key: &KeyAttribute) -> Result<()> {
    check_key(&schema.settings, key)?;
    match defined_attributes(schema).iter().find(|it| it.name == key.name && it.kind != key.kind) {
        Some(existing) => Err(redefined(&key_text(existing), &key_text(key))),
        None => Ok(()),
    }
}

/// Refuses a new key attribute that a vector index uses for its vectors.
fn check_key(settings: &TableSettings, key: &KeyAttribute) -> Result<()> {
    match vector_index::indexes(settings).find(|index| index.field.attribute == key.name) {
        Some(index) => Err(redefined(&vector_text(&index), &key_text(key))),
        None => Ok(()),
    }
}

/// Formats a key attribute for [`redefined`].
pub(crate) fn key_text(key: &KeyAttribute) -> String {
    format!("Schema:[SchemaElement: key{{{}:{}:HASH}}]", key.name, key.kind.descriptor())
}

/// Formats the vector attribute of an index, as errors show it.
pub(crate) fn vector_text(index: &VectorIndex) -> String {
    let VectorField { attribute, dimensions, .. } = &index.field;
    format!("VectorIndexSchema:[VectorAttribute: key{{{attribute}:L:{dimensions}}}]")
}

/// Returns the error for two definitions of one attribute that differ.
pub(crate) fn redefined(existing: &str, new: &str) -> ApiError {
    ApiError::invalid(format!(
        "Attributes cannot be redefined. Please check that your attribute has the same type as \
         previously defined. Existing schema: {existing} New schema: {new}"
    ))
}
