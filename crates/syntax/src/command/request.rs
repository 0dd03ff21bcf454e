//! Writes the request of a client as a line, also a query, a scan or a search.

use std::fmt::Write as _;

use super::encoded::ask_line;
use super::prefix;
use crate::expression::{PARTITION, SORT, condition, update};
use crate::line::WriteCondition;
use crate::{quoted, search};
use ringscope_engine::causality::HybridTime;
use ringscope_engine::data::{AttributeValue, KeyValue};
use ringscope_engine::protocol::{
    Action, ClientRequest, Guard, Overrides, PageRequest, SortRange, Span, Write,
};

/// Writes a request with its client.
pub(super) fn request_line(client_request: &ClientRequest) -> String {
    let is_usual = client_request.overrides == Overrides::default();
    let with =
        |expressions: &str| verb_and_item(client_request) + expressions + &options(client_request);
    let line = match &client_request.action {
        Action::Get | Action::GetConsistent => Some(with("")),
        Action::Write(write, None | Some(Guard::Version(_))) if write.replaces_whole_item() => {
            Some(with(""))
        }
        Action::Write(write, guard) if is_usual => {
            expressions_text(write, guard.as_ref()).map(|text| with(&text))
        }
        Action::Page(page) if is_usual => page_line(page),
        _ => None,
    };
    prefix(client_request.client) + &line.unwrap_or_else(|| ask_line(client_request))
}

fn verb_and_item(client_request: &ClientRequest) -> String {
    let (table, key) = (client_request.key.table().as_str(), client_request.key.key().to_string());
    let mut text = format!("{} {} {}", client_request.action.verb(), quoted(table), quoted(&key));
    if let Some(item) = client_request.action.item() {
        let _ = write!(text, " {}", quoted(&item.to_dynamodb_json()));
    }
    text
}

fn options(client_request: &ClientRequest) -> String {
    let mut text = String::new();
    if let Some(condition) = client_request.action.condition() {
        let _ = write!(text, " if={}", quoted(&condition.to_string()));
    }
    if client_request.action == Action::GetConsistent {
        text += " consistent=true";
    }
    if let Some(context) = client_request.context.as_ref().filter(|context| !context.is_empty()) {
        let _ = write!(text, " context='{context}'");
    }
    let overrides = &client_request.overrides;
    for (name, value) in [("n", overrides.n), ("r", overrides.r), ("w", overrides.w)] {
        if let Some(value) = value {
            let _ = write!(text, " {name}={value}");
        }
    }
    text
}

/// Writes the expressions of a write as they follow the table, key and item in a line, or returns
/// `None` if no line can express them.
fn expressions_text(write: &Write, guard: Option<&Guard>) -> Option<String> {
    let mut text = String::new();
    if let Write::Update { update: wanted, .. } = write {
        // Only a text that is read back as the same expression can replay it.
        let written = wanted.to_string();
        if update(&written).as_ref() != Ok(wanted) {
            return None;
        }
        let _ = write!(text, " {}", quoted(&written));
    }
    match guard {
        Some(Guard::Version(_)) => return None,
        Some(Guard::Attributes(wanted)) => {
            let written = wanted.to_string();
            let is_read_so = matches!(written.parse(), Ok(WriteCondition::Holds(_)));
            if !is_read_so || condition(&written).as_ref() != Ok(wanted) {
                return None;
            }
            let _ = write!(text, " if={}", quoted(&written));
        }
        Some(Guard::ReturnItems) | None if matches!(write, Write::Update { .. }) => {}
        Some(Guard::ReturnItems) | None => text += " old=true",
    }
    Some(text)
}

/// Writes the request for a page as a line without `wait=`, or returns `None` if no line can
/// express it.
fn page_line(page: &PageRequest) -> Option<String> {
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
    match AttributeValue::from(value.clone()) {
        value @ AttributeValue::B(_) => value.to_dynamodb_json(),
        value => value.to_json(),
    }
}
