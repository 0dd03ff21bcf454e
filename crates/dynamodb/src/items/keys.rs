//! Checks the keys in requests against the schema of their table.

use super::super::error::{ApiError, Result, empty_index_key, empty_kind};
use super::super::vectors;
use ringscope_engine::data::{
    AttributeValue, IndexKeyFault, Item, Key, KeyAttribute, KeyFault, MAX_PARTITION_KEY_BYTES,
    MAX_SORT_KEY_BYTES, TableSchema,
};
use ringscope_engine::expression::{Path, Rejection};

fn mismatch() -> ApiError {
    ApiError::validation("The provided key element does not match the schema")
}

/// Returns the key in the parameter `Key`.
pub(in super::super) fn key_of(schema: &TableSchema, key: &Item) -> Result<Key> {
    if schema.key_attributes().count() != key.len() {
        return Err(mismatch());
    }
    for (attribute, most) in with_limits(schema) {
        check_key_value(attribute, key.get(&attribute.name).ok_or_else(mismatch)?, most)?;
    }
    Ok(schema.key_of(key)?)
}

/// Refuses a value that a key attribute cannot have, in a table or in an index. `most`: its size
/// limit in bytes.
pub(in super::super) fn check_key_value(
    attribute: &KeyAttribute,
    value: &AttributeValue,
    most: usize,
) -> Result<()> {
    match value.type_descriptor() == attribute.kind.descriptor() {
        true => check_length(attribute, value, most),
        false => Err(mismatch()),
    }
}

/// Returns the key of an item to put. Refuses values that cannot be in the table's indexes as well.
pub(super) fn key_of_item(schema: &TableSchema, item: &Item) -> Result<Key> {
    for (attribute, most) in with_limits(schema) {
        let name = &attribute.name;
        let value = item
            .get(name)
            .ok_or_else(|| ApiError::invalid(format!("Missing the key {name} in the item")))?;
        check_type(attribute, value)?;
        check_length(attribute, value, most)?;
    }
    check_key_values(schema, item.iter(), false)?;
    vectors::check_item(schema, item)?;
    Ok(schema.key_of(item)?)
}

/// As [`key_of_item`], but for a batch. Its error for a missing key attribute is the same as for one
/// of another type.
pub(super) fn key_in_batch(schema: &TableSchema, item: &Item) -> Result<Key> {
    let fits = |attribute: &KeyAttribute| {
        let value = item.get(&attribute.name);
        value.is_some_and(|value| value.type_descriptor() == attribute.kind.descriptor())
    };
    match schema.key_attributes().all(fits) {
        true => key_of_item(schema, item),
        false => Err(mismatch()),
    }
}

/// Returns each key attribute with its size limit in bytes.
fn with_limits(schema: &TableSchema) -> impl Iterator<Item = (&KeyAttribute, usize)> {
    schema.key_attributes().zip([MAX_PARTITION_KEY_BYTES, MAX_SORT_KEY_BYTES])
}

fn check_type(attribute: &KeyAttribute, value: &AttributeValue) -> Result<()> {
    let (expected, actual) = (attribute.kind.descriptor(), value.type_descriptor());
    match expected == actual {
        true => Ok(()),
        false => Err(ApiError::invalid(format!(
            "Type mismatch for key {} expected: {expected} actual: {actual}",
            attribute.name
        ))),
    }
}

fn check_length(attribute: &KeyAttribute, value: &AttributeValue, most: usize) -> Result<()> {
    match KeyFault::of(attribute, value, most) {
        Some(fault @ (KeyFault::EmptyString | KeyFault::EmptyBinary)) => {
            Err(ApiError::validation(format!(
                "One or more parameter values are not valid. The AttributeValue for a key attribute \
                 cannot contain an empty {} value. Key: {}",
                empty_kind(fault),
                attribute.name
            )))
        }
        Some(KeyFault::TooLong(most)) => Err(ApiError::invalid(too_long(most))),
        Some(KeyFault::Type) | None => Ok(()),
    }
}

pub(in super::super) fn too_long(most: usize) -> &'static str {
    match most {
        MAX_PARTITION_KEY_BYTES => {
            "Size of hashkey has exceeded the maximum size limit of2048 bytes"
        }
        _ => "Aggregated size of all range keys has exceeded the size limit of 1024 bytes",
    }
}

/// Refuses values that cannot be keys of the table's indexes. For an empty value, an update has
/// another message than a put.
pub(super) fn check_key_values<'a>(
    schema: &TableSchema,
    values: impl Iterator<Item = (&'a str, &'a AttributeValue)>,
    by_update: bool,
) -> Result<()> {
    let faults = values
        .filter_map(|(name, value)| schema.index_key_fault(name, value).map(|it| (it, value)));
    // DynamoDB reports the first by index name, then by position in the index's key, wherever the
    // attribute stands in the request.
    let position = |fault: &IndexKeyFault<'_>| {
        let mut keys = fault.index.key_attributes();
        keys.position(|key| std::ptr::eq(key, fault.attribute))
    };
    let first = faults.min_by_key(|(fault, _)| (fault.index.name.as_str(), position(fault)));
    let Some((IndexKeyFault { index, attribute, why }, value)) = first else { return Ok(()) };
    let (name, index) = (&attribute.name, &index.name);
    Err(match why {
        KeyFault::Type => ApiError::invalid(format!(
            "Type mismatch for Index Key {name} Expected: {} Actual: {} IndexName: {index}",
            attribute.kind.descriptor(),
            value.type_descriptor()
        )),
        KeyFault::EmptyString if by_update => {
            ApiError::validation(Rejection::EmptyStringInIndex.message())
        }
        KeyFault::EmptyBinary if by_update => {
            ApiError::validation(Rejection::EmptyBinaryInIndex.message())
        }
        KeyFault::EmptyString | KeyFault::EmptyBinary => empty_index_key(why, index, name),
        KeyFault::TooLong(most) => ApiError::invalid(too_long(most)),
    })
}

/// Refuses paths into a key attribute of the table or of an index: key values are scalars.
pub(in super::super) fn check_scalars<'a>(
    schema: &TableSchema,
    paths: impl Iterator<Item = &'a Path>,
) -> Result<()> {
    let nested: Vec<&str> = paths.filter(|path| path.is_nested()).map(Path::top).collect();
    if nested.is_empty() {
        return Ok(());
    }
    let of_table = schema.key_attributes().map(|key| ("Key", key));
    let of_indexes = schema.indexes.iter().flat_map(|index| index.key_attributes());
    let mut keys = of_table.chain(of_indexes.map(|key| ("IndexKey", key)));
    match keys.find(|(_, key)| nested.contains(&&*key.name)) {
        Some((kind, key)) => Err(ApiError::validation(format!(
            "Key attributes must be scalars; list random access '[]' and map lookup '.' are not \
             allowed: {kind}: {}",
            key.name
        ))),
        None => Ok(()),
    }
}

/// Returns the attributes of a key.
pub(in super::super) fn key_item(schema: &TableSchema, key: &Key) -> Item {
    schema.with_key(Item::new(), key).unwrap_or_default()
}
