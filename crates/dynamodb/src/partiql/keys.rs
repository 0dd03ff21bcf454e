//! The item that a condition names, and the checks of key attributes that all statements share.

use super::alternatives::Keys;
use super::parser::refuse;
use super::statement::Statement;
use crate::error::Result;
use ringscope_engine::data::{AttributeValue, Item, KeyAttribute, TableSchema};
use ringscope_engine::expression::{Comparator, Condition, Function, Path, Step};

const SCALARS: &str =
    "Key attributes must be scalars; list random access '[]' and map lookup '.' are not allowed";

/// Returns the parts of a condition that are joined by AND, in their order.
pub(super) fn conjuncts(condition: &Condition) -> Vec<&[Step]> {
    let mut parts = Vec::new();
    let mut open = vec![condition.steps()];
    while let Some(steps) = open.pop() {
        match steps.split_last() {
            Some((Step::And, operands)) => {
                let (first, second) = operands.split_at(last_part(operands));
                open.extend([first, second]);
            }
            _ => parts.push(steps),
        }
    }
    parts.reverse();
    parts
}

/// Returns the start of the last operand in these steps.
fn last_part(steps: &[Step]) -> usize {
    let (mut at, mut missing) = (steps.len(), 1);
    while missing > 0 && at > 0 {
        at -= 1;
        missing = missing - 1 + steps[at].takes();
    }
    at
}

/// Returns the attribute and the value, if this part is an equality.
fn equality(part: &[Step]) -> Option<(&Path, &AttributeValue)> {
    match part {
        [Step::Path(path), Step::Value(value), Step::Compare(Comparator::Equal)]
        | [Step::Value(value), Step::Path(path), Step::Compare(Comparator::Equal)] => {
            Some((path, value))
        }
        _ => None,
    }
}

/// Returns the key attributes for which a statement requires a value, and whether it has other
/// conditions.
pub(super) fn named_key(statement: &Statement, schema: &TableSchema) -> (Item, bool) {
    let parts = statement.condition.as_ref().map_or(Vec::new(), conjuncts);
    let value_of = |attribute: &KeyAttribute| {
        let is_about = |(path, _): &(&Path, _)| !path.is_nested() && *path.top() == *attribute.name;
        let found = parts.iter().filter_map(|part| equality(part)).find(is_about);
        found.map(|(_, value)| (attribute.name.clone(), value.clone()))
    };
    let key: Item = schema.key_attributes().filter_map(value_of).collect();
    let asks_more = parts.len() > key.len();
    (key, asks_more)
}

/// Returns the key attributes of a table, in the order in which DynamoDB checks them.
fn sort_first(schema: &TableSchema) -> impl Iterator<Item = &KeyAttribute> {
    Keys { partition: &schema.partition_key, sort: schema.sort_key.as_ref() }.sort_first()
}

/// Refuses a value whose type is not that of the key attribute.
pub(super) fn check_key_type(attribute: &KeyAttribute, value: &AttributeValue) -> Result<()> {
    let name = &attribute.name;
    refuse(match value.type_descriptor() {
        given if given == attribute.kind.descriptor() => return Ok(()),
        "S" | "N" | "B" => format!(
            "Key attribute's data type should match its data type in table's schema: Key {name}"
        ),
        given => {
            format!("Key value must be of type S, N, or B. Key name: {name}, Key type: {given}")
        }
    })
}

/// Refuses the key in a WHERE clause if a value has the wrong type.
pub(super) fn check_key_types(key: &Item, schema: &TableSchema) -> Result<()> {
    sort_first(schema).try_for_each(|attribute| {
        key.get(&attribute.name).map_or(Ok(()), |value| check_key_type(attribute, value))
    })
}

/// Refuses a condition on a path into a key attribute. `label`: the word before the attribute in
/// the error, which differs between kinds of statements.
pub(super) fn check_scalars<'a>(
    condition: &Condition,
    mut keys: impl Iterator<Item = &'a KeyAttribute>,
    label: &str,
) -> Result<()> {
    let nested: Vec<&str> = condition.paths().filter(|it| it.is_nested()).map(Path::top).collect();
    match keys.find(|key| nested.contains(&&*key.name)) {
        None => Ok(()),
        Some(key) => refuse(format!("{SCALARS}: {label} {}", key.name)),
    }
}

/// Refuses a path into a key attribute anywhere in the condition of a write.
pub(super) fn check_condition(statement: &Statement, schema: &TableSchema) -> Result<()> {
    statement.condition.iter().try_for_each(|it| check_scalars(it, sort_first(schema), "Key:"))
}

/// Refuses the first part of a condition in which DynamoDB finds no single item: a test of a path
/// into a key attribute against values, or a second value of a key attribute if `is_write`.
pub(super) fn check_key_parts(
    statement: &Statement,
    schema: &TableSchema,
    is_write: bool,
) -> Result<()> {
    let (key, _) = named_key(statement, schema);
    for part in statement.condition.iter().flat_map(conjuncts) {
        let Some(path) = tested_path(part) else { continue };
        let name = path.top();
        if path.is_nested() && schema.key_attributes().any(|key| *key.name == *name) {
            return refuse(format!("{SCALARS}: Key {name}"));
        }
        let values = equality(part).map(|(_, value)| value).zip(key.get(name));
        if is_write && values.is_some_and(|(value, first)| value != first) {
            return refuse(format!(
                "Multiple conditions on same key {name}. Only single item Update/Insert/Delete are \
                 supported"
            ));
        }
    }
    Ok(())
}

/// Returns the path of a part that tests one path against values.
fn tested_path(part: &[Step]) -> Option<&Path> {
    let (test, operands) = part.split_last()?;
    let mut others = operands.iter().filter(|step| !matches!(step, Step::Value(_)));
    match (test, others.next(), others.next()) {
        (Step::Call(Function::AttributeExists | Function::AttributeNotExists), ..) => None,
        (_, Some(Step::Path(path)), None) => Some(path),
        _ => None,
    }
}
