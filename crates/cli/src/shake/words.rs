//! A fault and what followed it, in a sentence.

use super::journal::{ArrivedRequest, Hit, Journal};
use ringscope_engine::base::joined;
use ringscope_engine::data::TableName;
use ringscope_engine::protocol::Action;
use ringscope_engine::sim::RequestFault;
use ringscope_engine::storage::ItemKey;

pub fn sentence(hit: &Hit, journal: &Journal) -> String {
    let (entry, fault) = (&journal.entries[hit.entry], hit.rule.fault);
    let (request, retry) =
        (title(entry, journal.source(hit)), hit.retry.map(|at| &journal.entries[at]));
    let then = |success: &str, none: &str| match retry.map(|retry| retry.error) {
        None => none.to_owned(),
        Some(None) => success.to_owned(),
        Some(Some(error)) => format!("the retry failed with {error}"),
    };
    let retried = then("the retry succeeded", "it was not retried");
    let again = then("the retry applied it again", "it was not retried");
    match fault {
        RequestFault::Throttle => format!("{request} was throttled, and {retried}"),
        RequestFault::Error => format!("{request} failed with a 500, and {retried}"),
        RequestFault::Timeout => format!("{request} got no response, and {retried}"),
        RequestFault::Conflict => format!("{request} conflicted with a transaction, and {retried}"),
        RequestFault::ErrorAfterWrite => {
            format!("{request} was applied, it failed with a 500, and {again}")
        }
        RequestFault::LostResponse => {
            format!("{request} was applied, its response was lost, and {again}")
        }
        RequestFault::Unprocessed => {
            let then = then("they were sent again", "they were not sent again");
            let (some, all) = (hit.rule.unprocessed, entry.parts.len());
            format!("{request} returned unprocessed items ({some} of {all}), and {then}")
        }
        RequestFault::ShortPage => {
            let then = then("the next page was read", "the next page was not read");
            format!("{request} returned a short page with a LastEvaluatedKey, and {then}")
        }
        RequestFault::StaleRead | RequestFault::StaleIndex => {
            let read = hit
                .stale_read
                .map_or("A read".to_owned(), |at| title(&journal.entries[at], journal.source(hit)));
            let write = missed(hit, journal).map_or(entry, |it| it.0);
            let write = format!("{} on {}", write.operation, journal.source(hit).home());
            format!("{read} was stale: it missed the {write} before it")
        }
    }
}

/// Returns what helps to find a request in the source: its key, its expressions and its caller.
pub fn details(entry: &ArrivedRequest, key: Option<&str>) -> String {
    let first = || entry.parts[0].item().map(|key| key.key().to_string());
    let key = key.map(str::to_owned).or_else(first).map(|key| format!("key {key}"));
    let expressions =
        Some(joined(entry.expressions.iter().flatten(), "; ")).filter(|it| !it.is_empty());
    let lines = joined(entry.sender.callers().iter().rev().map(|it| &it.line), " > ");
    let line = (!lines.is_empty()).then(|| format!("from {lines}"));
    let parts = [Some(entry.operation.to_string()), key, expressions, line];
    parts.into_iter().flatten().collect::<Vec<_>>().join(", ").replace(char::is_control, " ")
}

/// Returns the last write of the items of a stale read, and its item. A stale copy lacks all writes since its
/// fault, so this can be a later one than the write with the fault.
pub fn missed<'a>(hit: &Hit, journal: &'a Journal) -> Option<(&'a ArrivedRequest, &'a ItemKey)> {
    let (at, read) = (hit.stale_read?, journal.victim(hit));
    let is_read = |written: &ItemKey| {
        written.table().home() == journal.source(hit).home()
            && read.parts.iter().any(|part| match (&part.action, part.item()) {
                _ if part.key.table().home() != written.table().home() => false,
                (Action::Page(_), Some(key)) if !key.is_entry() => key.position == written.position,
                (Action::Page(_), _) => true,
                _ => part.key == *written,
            })
    };
    let before = journal.entries[hit.entry..at].iter().rev();
    let mut writes =
        before.filter(|it| it.period == read.period && it.error.is_none() && it.is_write());
    writes.find_map(|write| Some((write, write.keys().find(|it| is_read(it))?)))
}

pub fn title(entry: &ArrivedRequest, source: &TableName) -> String {
    match source.as_index() {
        Some((table, index)) => format!("{} on index {index} of {table}", entry.operation),
        None => format!("{} on {source}", entry.operation),
    }
}

pub fn advice(hit: &Hit) -> &'static str {
    match hit.rule.fault {
        RequestFault::ErrorAfterWrite | RequestFault::LostResponse if hit.retry.is_none() => {
            "Let the SDK retry. An error does not prove that nothing was written."
        }
        RequestFault::Unprocessed | RequestFault::ShortPage if hit.retry.is_some() => {
            "Combine the results of all responses, however the items are divided among them."
        }
        RequestFault::Throttle | RequestFault::Error => {
            "Let the SDK retry, and allow for the time that it waits."
        }
        RequestFault::Timeout => "Give the SDK a request timeout, after which it retries.",
        RequestFault::Conflict => "Retry after a conflict: the SDKs do not.",
        RequestFault::ErrorAfterWrite | RequestFault::LostResponse => {
            "Make the write safe to repeat: use TransactWriteItems, or store a request id that its condition checks."
        }
        RequestFault::Unprocessed => {
            "Send UnprocessedItems or UnprocessedKeys again until none are left."
        }
        RequestFault::ShortPage => {
            "Read further pages until there is no LastEvaluatedKey or NextToken."
        }
        RequestFault::StaleRead => "Set ConsistentRead, or use the item that the write returns.",
        RequestFault::StaleIndex => {
            "A global index is eventually consistent: read the table instead, or wait for the index."
        }
    }
}
