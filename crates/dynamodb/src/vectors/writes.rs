//! Writes to a table with vector indexes: the values that they may store, and their cost.

use super::{DIMENSION_BYTES, VectorEntry};
use crate::error::{ApiError, Result, empty_index_key};
use crate::schema::{VectorIndex, indexes};
use ringscope_engine::data::{AttributeValue, Item, KeyFault, TableSchema};
use ringscope_engine::expression::Update;
use ringscope_engine::vector::Element;
use ringscope_engine::vector::floats::{component, to_list};

/// The least that a change of an entry costs, in bytes.
const MIN_WRITE_BYTES: usize = 1_024;

/// Refuses an item with a value that a vector index of its table cannot have.
pub(crate) fn check_item(schema: &TableSchema, item: &Item) -> Result<()> {
    indexes(&schema.settings).try_for_each(|index| check_values(&index, item))
}

/// Refuses an update that stores such a value.
///
/// The stored item is not known yet. So the changes of each attribute are tried on an empty item,
/// or, if they need the attribute, on an item with a valid vector.
pub(crate) fn check_update(schema: &TableSchema, update: &Update) -> Result<()> {
    for index in indexes(&schema.settings) {
        for name in index.keys().map(|key| &key.name).chain([&index.field.attribute]) {
            let actions = update.actions().iter().filter(|action| *action.path.top() == **name);
            let Ok(changes) = Update::new(actions.cloned().collect()) else { continue };
            let tried = |item: Item| changes.apply(Some(&item), &Item::new());
            let after = tried(Item::new()).or_else(|_| {
                let zeros = to_list(&vec![0.0; index.field.dimensions]);
                tried([(index.field.attribute.clone(), zeros)].into_iter().collect())
            });
            if let Ok(Some(after)) = after {
                check_values(&index, &after)?;
            }
        }
    }
    Ok(())
}

fn check_values(index: &VectorIndex, item: &Item) -> Result<()> {
    item.get(&index.field.attribute).map_or(Ok(()), |value| check_vector(index, value))?;
    index.field.search_schema.iter().try_for_each(|element| {
        item.get(&element.key.name).map_or(Ok(()), |value| check_element(index, element, value))
    })
}

/// Returns the error for a value. Unlike that of [`ApiError::invalid`], its opening ends with a full
/// stop.
fn invalid(index: &VectorIndex, what: &str) -> ApiError {
    ApiError::validation(format!(
        "One or more parameter values were invalid. {what} IndexName: {}",
        index.name
    ))
}

fn check_vector(index: &VectorIndex, value: &AttributeValue) -> Result<()> {
    const FLOAT: &str = "32-bit floating point number";
    let (name, dimensions) = (&index.field.attribute, index.field.dimensions);
    let what = match value {
        AttributeValue::L(list) => match list.iter().position(|it| component(it).is_none()) {
            Some(at) => format!(
                "Invalid type for parameter {name}[{at}], Expected: {FLOAT}, Actual: {}.",
                list[at].type_descriptor()
            ),
            None if list.len() == dimensions => return Ok(()),
            None => format!(
                "Invalid size for parameter {name}, Expected: {dimensions}, Actual: {}",
                list.len()
            ),
        },
        _ => format!("Invalid type for parameter {name}, Expected: {FLOAT} list"),
    };
    Err(invalid(index, &what))
}

fn check_element(index: &VectorIndex, element: &Element, value: &AttributeValue) -> Result<()> {
    let name = &element.key.name;
    let Some(fault) = element.fault(value) else { return Ok(()) };
    Err(match fault {
        KeyFault::Type => {
            let (expected, actual) = (element.key.kind.descriptor(), value.type_descriptor());
            let what = format!(
                "Attribute '{name}' type mismatch. Expected: {expected}, Actual: {actual}."
            );
            invalid(index, &what)
        }
        KeyFault::EmptyString | KeyFault::EmptyBinary => empty_index_key(fault, &index.name, name),
        KeyFault::TooLong(most) if element.is_partition_key => ApiError::invalid(format!(
            "Aggregate size for HASH key attributes exceeds the maximum of {most} bytes"
        )),
        KeyFault::TooLong(most) => ApiError::invalid(format!(
            "Size limit exceeded for SearchSchema attribute '{name}': maximum {most} bytes"
        )),
    })
}

/// Returns the size by which a write of an item to its table is billed. An indexed vector counts
/// with four bytes for each dimension, whatever its numbers are.
pub(crate) fn billed_bytes(indexes: &[VectorIndex], item: &Item) -> usize {
    let size = |(name, value): (&str, &AttributeValue)| match value {
        AttributeValue::L(list) if indexes.iter().any(|index| *index.field.attribute == *name) => {
            name.len() + DIMENSION_BYTES * list.len()
        }
        _ => name.len() + value.size(),
    };
    item.iter().map(size).sum()
}

/// Returns the `VectorWriteRequestBytes` of a write in one index, given the item before and after
/// it; `None` if its entry does not change. An entry that moves to another partition key is deleted
/// and put, and both are billed.
pub(crate) fn written_bytes(
    index: &VectorIndex,
    schema: &TableSchema,
    items: [Option<&Item>; 2],
) -> Option<u64> {
    let bytes = |entry: &VectorEntry<'_>| entry.bytes().max(MIN_WRITE_BYTES) as u64;
    match &items.map(|item| index.entry(schema, item?)) {
        [before, after] if before == after => None,
        [Some(before), Some(after)] => {
            let key = index.partition_key().map(|key| &key.name);
            let moves = key.is_some_and(|it| before.attributes.get(it) != after.attributes.get(it));
            Some(bytes(after) + if moves { bytes(before) } else { 0 })
        }
        [before, after] => before.as_ref().or(after.as_ref()).map(bytes),
    }
}
