//! What a client has read last, for `context=last` and `if=last`.

use std::sync::Arc;

use ringscope_engine::base::{ClientId, Error, Result};
use ringscope_engine::causality::Context;
use ringscope_engine::data::{Resolution, TableSchema};
use ringscope_engine::protocol::Answer;
use ringscope_engine::sim::EventKind;
use ringscope_engine::storage::ItemKey;
use ringscope_engine::travel::History;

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
pub(super) fn last_answer<T>(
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
