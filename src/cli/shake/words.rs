//! A fault and what followed it, in a sentence.

use super::journal::{ArrivedRequest, Hit, Journal};
use crate::sim::RequestFault;

pub fn sentence(hit: &Hit, journal: &Journal) -> String {
    let (entry, fault) = (&journal.entries[hit.entry], hit.rule.fault);
    let (request, retry) = (title(entry), hit.retry.map(|at| &journal.entries[at]));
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
            let read = victim(hit, journal).map_or("A read".to_owned(), title);
            format!("{read} was stale: it missed the {request} before it")
        }
    }
}

/// Returns the key and the expressions of the request, by which it can be found in the source.
pub fn details(hit: &Hit, journal: &Journal) -> String {
    let (entry, named) = match victim(hit, journal) {
        Some(read) => (read, None),
        None => (&journal.entries[hit.entry], hit.rule.key.clone()),
    };
    let first = || entry.parts[0].item().map(|key| key.key().to_string());
    let key = named.or_else(first).map(|key| format!("key {key}"));
    let expressions = Some(entry.expressions.clone()).filter(|it| !it.is_empty());
    let parts: Vec<String> =
        [Some(entry.operation.to_string()), key, expressions].into_iter().flatten().collect();
    parts.join(", ").replace(char::is_control, " ")
}

/// Returns the read that has missed a write.
fn victim<'a>(hit: &Hit, journal: &'a Journal) -> Option<&'a ArrivedRequest> {
    let is_stale = matches!(hit.rule.fault, RequestFault::StaleRead | RequestFault::StaleIndex);
    journal.entries[hit.entry..].iter().find(|entry| is_stale && entry.was_stale)
}

fn title(entry: &ArrivedRequest) -> String {
    match entry.source().as_index() {
        Some((table, index)) => format!("{} on index {index} of {table}", entry.operation),
        None => format!("{} on {}", entry.operation, entry.source()),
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
            "Make the write safe to repeat: check a request id in its condition, or use TransactWriteItems."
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
