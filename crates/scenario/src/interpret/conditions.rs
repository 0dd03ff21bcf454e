//! Conditional writes and updates in the scenario language.

use std::sync::Arc;

use super::contexts::last_answer;
use crate::keys::item_key;
use ringscope_engine::base::{ClientId, Error, Result};
use ringscope_engine::data::{Item, Key, TableSchema};
use ringscope_engine::protocol::{Answer, Condition, Guard, Write};
use ringscope_engine::travel::History;
use ringscope_syntax::WriteCondition;
use ringscope_syntax::expression::{condition, update};

/// Returns what a write depends on, or `None` if it is unconditional. `if=last` means the version
/// of the item that this client received last.
///
/// # Errors
/// If an expression is invalid, or if the client has not received any version of the item yet.
pub(super) fn guard_of(
    history: &History,
    client: ClientId,
    (table, key): (&str, &str),
    only_if: Option<&WriteCondition>,
    old: Option<bool>,
) -> Result<Option<Guard>> {
    let tells_old = old == Some(true);
    Ok(match only_if {
        None => tells_old.then_some(Guard::ReturnItems),
        Some(WriteCondition::Holds(text)) => Some(Guard::Attributes(condition(text)?)),
        Some(WriteCondition::Is(_) | WriteCondition::Last) if tells_old => {
            return Err(Error::invalid("old= cannot be combined with a condition on the version"));
        }
        Some(WriteCondition::Is(condition)) => Some(Guard::Version(*condition)),
        Some(WriteCondition::Last) => {
            let key = item_key(history.world(), table, key)?;
            let version = last_answer(history, client, &key, |answer| match answer {
                Answer::Written { stamp } | Answer::Changed { stamp, .. } => {
                    Some(Condition::VersionIs(*stamp))
                }
                Answer::Read { stamp, .. }
                | Answer::ConditionFailed { stamp, .. }
                | Answer::Rejected { stamp, .. } => {
                    Some(stamp.map_or(Condition::Absent, Condition::VersionIs))
                }
                _ => None,
            });
            let version = version.ok_or_else(|| {
                Error::refused(format!("{client} has not read {key} yet: get it first"))
            })?;
            Some(Guard::Version(version))
        }
    })
}

/// Returns the write that updates an item by an update expression.
pub(super) fn update_item(
    schema: &TableSchema,
    key: &Key,
    text: &str,
    guard: Option<&Guard>,
) -> Result<Write> {
    if let Some(Guard::Version(_)) = guard {
        return Err(Error::invalid(
            "the condition of an update must be an expression, such as \
             if='attribute_exists(city)'",
        ));
    }
    let update = update(text)?;
    let mut keys = schema.key_attributes().map(|attribute| &*attribute.name);
    if let Some(key) = keys.find(|key| update.paths().any(|path| path.top() == *key)) {
        return Err(Error::invalid(format!("{key} is part of the key and cannot be changed")));
    }
    let key = Arc::new(schema.with_key(Item::new(), key)?);
    Ok(Write::Update { update, key })
}
