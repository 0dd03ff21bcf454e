//! Writes a query, a scan or a search as a line.

use std::fmt::Write as _;

use crate::expression::{PARTITION, SORT};
use crate::{quoted, search};
use ringscope_engine::causality::HybridTime;
use ringscope_engine::data::{AttributeValue, KeyValue};
use ringscope_engine::protocol::{PageRequest, SortRange, Span};

/// Writes the request for a page as a line without `wait=`, or returns `None` if no line can
/// express it.
pub(super) fn page_line(page: &PageRequest) -> Option<String> {
    use std::ops::Bound::{Excluded, Included, Unbounded};
    let mut text = format!("{} {}", page.verb(), quoted(page.source.as_str()));
    if page.local.is_some() || page.source.as_str().contains(['/', '@']) {
        return None;
    }
    match &page.span {
        Span::Collection { partition, sort } => {
            let mut condition = format!("{PARTITION} = {}", literal(partition));
            let one =
                |comparator: &str, value| format!(" AND {SORT} {comparator} {}", literal(value));
            condition += &match (&sort.from, &sort.to) {
                (Unbounded, Unbounded) => String::new(),
                (Included(from), Included(to)) if from == to => one("=", from),
                (Included(from), Included(to)) => {
                    format!(" AND {SORT} BETWEEN {} AND {}", literal(from), literal(to))
                }
                (Included(from), _) if *sort == SortRange::beginning_with(from.clone()) => {
                    format!(" AND begins_with({SORT}, {})", literal(from))
                }
                (Included(from), Unbounded) => one(">=", from),
                (Excluded(from), Unbounded) => one(">", from),
                (Unbounded, Included(to)) => one("<=", to),
                (Unbounded, Excluded(to)) => one("<", to),
                _ => return None,
            };
            let _ = write!(text, " {}", quoted(&condition));
        }
        Span::Nearest(it) => return search::line_of(&page.source, it).map(|line| line.to_string()),
        Span::Segment { of: 1, .. } => {}
        Span::Segment { number, of } => {
            let _ = write!(text, " segment={number}/{of}");
        }
    }
    if page.bytes != PageRequest::MOST_BYTES || page.freshness.is_history() {
        return None;
    }
    if page.limit < u32::MAX {
        let _ = write!(text, " limit={}", page.limit);
    }
    for (name, is_so) in [("reverse", page.reverse), ("consistent", page.is_consistent())] {
        if is_so {
            let _ = write!(text, " {name}=true");
        }
    }
    match page.as_of() {
        Some(at) if at != HybridTime::end_of(at.clock_us()) => return None,
        Some(at) => drop(write!(text, " at={}us", at.clock_us())),
        None => {}
    }
    if let Some(after) = &page.after {
        let _ = write!(text, " after={}", quoted(&after.key().to_string()));
    }
    Some(text)
}

/// Writes a value of a key as a literal.
fn literal(value: &KeyValue) -> String {
    let value = AttributeValue::from(value.clone());
    match value {
        AttributeValue::B(_) => value.to_dynamodb_json(),
        value => value.to_json(),
    }
}
