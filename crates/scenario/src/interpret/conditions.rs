//! Conditional writes and updates in the scenario language, and what `last` means in them.

use std::sync::Arc;

use crate::keys::item_key;
use ringscope_engine::base::{ClientId, Error, Result};
use ringscope_engine::causality::Context;
use ringscope_engine::data::{Item, Key, Resolution, TableSchema};
use ringscope_engine::protocol::{Answer, Condition, Guard, Write};
use ringscope_engine::sim::EventKind;
use ringscope_engine::storage::ItemKey;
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

/// Returns the context of a write, or `None` if the table keeps only the last write. The line may
/// name the context, or say `last` for the one that this client read last. Without either, it is
/// empty.
///
/// # Errors
/// If the table keeps no siblings, the text is not a context, or the client has not read the item.
pub(super) fn context_of(
    history: &History,
    schema: &TableSchema,
    client: ClientId,
    key: &ItemKey,
    text: Option<&str>,
) -> Result<Option<Arc<Context>>> {
    match (schema.resolution, text) {
        (Resolution::LastWriterWins, None) => Ok(None),
        (Resolution::LastWriterWins, Some(_)) => Err(Error::invalid(format!(
            "table {} resolves conflicts by last writer wins: leave context= out",
            schema.name
        ))),
        (Resolution::Siblings, None) => Ok(Some(Arc::default())),
        (Resolution::Siblings, Some("last")) => {
            let read = last_context(history, client, key).ok_or_else(|| {
                Error::refused(format!("{client} has not read {key} yet: get it first"))
            })?;
            Ok(Some(read))
        }
        (Resolution::Siblings, Some(text)) => Ok(Some(Arc::new(text.parse()?))),
    }
}

/// Returns the context of a client's last read of an item, if the trace still has it.
fn last_context(history: &History, client: ClientId, key: &ItemKey) -> Option<Arc<Context>> {
    last_answer(history, client, key, |answer| match answer {
        Answer::Siblings { context, .. } => Some(Arc::clone(context)),
        // The item did not exist, so the client has seen no version.
        Answer::Read { stamp: None, .. } => Some(Arc::default()),
        _ => None,
    })
}

/// Returns the result of `select` for the client's last answer about an item for which it has one.
fn last_answer<T>(
    history: &History,
    client: ClientId,
    key: &ItemKey,
    select: impl Fn(&Answer) -> Option<T>,
) -> Option<T> {
    let (events, now) = (history.events(), history.moment().events);
    let mut happened = events.iter().rev().filter(|event| event.seq < now);
    happened.find_map(|event| match &event.kind {
        EventKind::Answered { request, client: by, answer, .. } if *by == client => {
            let selected = select(answer)?;
            let is_about_it = events.iter().any(|asked| {
                matches!(&asked.kind, EventKind::Asked { request: number, client_request }
                    if number == request && client_request.key == *key)
            });
            is_about_it.then_some(selected)
        }
        _ => None,
    })
}
