//! The `query` and `scan` lines: their requests, and the output of their results.

use std::fmt::Write as _;
use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;

use super::arguments::Segment;
use super::expressions::condition;
use super::keys::{entry_from_text, key_from_text, local_from_text, schema_of};
use super::literals::with_placeholders;
use super::{Line, quoted, search};
use ringscope_dynamodb::span_of;
use ringscope_engine::base::{ClientId, Duration, Error, Result};
use ringscope_engine::causality::HybridTime;
use ringscope_engine::data::{
    AttributeValue, IndexKind, IndexName, IndexSchema, KeyAttribute, KeyValue, TableName,
    TableSchema,
};
use ringscope_engine::expression::{KeyCondition, Projection};
use ringscope_engine::node::{
    ClientRequest, Freshness, LocalOrder, Page, PageRequest, SortRange, Span,
};
use ringscope_engine::sim::{Command, World};
use ringscope_engine::storage::ItemKey;

/// Names in key conditions for the key attributes of any table, unless one of its attributes has
/// that name.
const PARTITION: &str = "pk";
const SORT: &str = "sk";

/// Returns the engine's commands for a `query`, `scan` or `ask` line.
pub(super) fn pages(world: &World, line: &Line, client: ClientId) -> Result<Vec<Command>> {
    if let Line::Ask { request, .. } = line {
        return asked_as_logged(request, client);
    }
    // Only checked here: a wrong filter or projection is reported before the request is sent.
    shown(line)?;
    let (table, index, limit, consistent, after) = match line {
        Line::Query { table, index, limit, consistent, after, .. }
        | Line::Scan { table, index, limit, consistent, after, .. } => {
            (table, index, limit, consistent, after)
        }
        _ => return Ok(Vec::new()),
    };
    let (schema, is_new) = schema_of(world, table)?;
    let index = index.as_deref().map(|name| index_of(&schema, name)).transpose()?;
    let (after, place) = match after {
        Some(text) => behind(&schema, index, matches!(line, Line::Query { .. }), text)?,
        None => (None, None),
    };
    let page = PageRequest {
        source: source(&schema, index),
        span: Span::Segment { number: 0, of: 1 },
        reverse: false,
        after,
        limit: limit.unwrap_or(u32::MAX),
        bytes: PageRequest::MOST_BYTES,
        freshness: Freshness::of(consistent.unwrap_or(false)),
        local: local(index, place),
    };
    let page = match line {
        Line::Query { condition, reverse, .. } => {
            let span = collection(&schema, index, condition)?;
            PageRequest { span, reverse: reverse.unwrap_or(false), ..page }
        }
        Line::Scan { segment, at, .. } => {
            let Segment { number, of } = segment.unwrap_or(Segment::WHOLE);
            let freshness = freshness_of(page.freshness, *at)?;
            let page = PageRequest { span: Span::Segment { number, of }, freshness, ..page };
            // The segment of the starting key depends on the region's own table.
            if of > 1 { world.page_for(client, page) } else { page }
        }
        _ => page,
    };
    if page.is_consistent() && index.is_some_and(IndexSchema::is_global) {
        return Err(Error::invalid(
            "a global index has no strongly consistent reads: leave consistent= out",
        ));
    }
    let define = is_new.then_some(Command::DefineTable(schema));
    let request = Command::Request(Arc::new(ClientRequest::of_page(client, page)?));
    Ok(define.into_iter().chain([request]).collect())
}

fn freshness_of(asked: Freshness, at: Option<Duration>) -> Result<Freshness> {
    match at {
        None => Ok(asked),
        Some(_) if asked == Freshness::Consistent => {
            Err(Error::invalid("consistent= cannot be combined with at="))
        }
        Some(at) => Ok(Freshness::AsOf(HybridTime::end_of(at.0))),
    }
}

fn index_of<'a>(schema: &'a TableSchema, name: &str) -> Result<&'a IndexSchema> {
    schema
        .index(&IndexName::new(name)?)
        .ok_or_else(|| Error::not_found(format!("table {} has no index {name}", schema.name)))
}

/// Returns the table in which the items are stored. A global index has a table of its own.
fn source(schema: &TableSchema, index: Option<&IndexSchema>) -> TableName {
    match index {
        Some(index) if index.is_global() => TableName::of_index(&schema.name, &index.name),
        _ => schema.name.clone(),
    }
}

/// Returns the range of items that a key condition selects.
fn collection(schema: &TableSchema, index: Option<&IndexSchema>, condition: &str) -> Result<Span> {
    let (text, mut placeholders) = with_placeholders(&named(schema, index, condition))?;
    let table: Vec<KeyAttribute> = schema.sort_key.iter().cloned().collect();
    let own = [schema.partition_key.clone()];
    let (partition, sort) = match index {
        Some(index) => (&index.partition[..], &index.sort[..]),
        None => (&own[..], &table[..]),
    };
    let range = KeyCondition::parse(&text, &mut placeholders)?.on(partition, sort)?;
    span_of(index, range).map_err(|error| Error::invalid(error.message))
}

/// Returns the order of the local index through which the table is read, if it is read through one.
fn local(index: Option<&IndexSchema>, after: Option<KeyValue>) -> Option<LocalOrder> {
    let index = index.filter(|index| index.kind == IndexKind::Local)?;
    index.sort.first().map(|attribute| LocalOrder { attribute: attribute.clone(), after })
}

/// Returns the item after which a page continues, and the item's place in the order of a local
/// index.
fn behind(
    schema: &TableSchema,
    index: Option<&IndexSchema>,
    is_query: bool,
    text: &str,
) -> Result<(Option<ItemKey>, Option<KeyValue>)> {
    match index {
        Some(index) if index.is_global() => Ok((Some(entry_from_text(schema, index, text)?), None)),
        Some(index) if is_query => {
            let (key, place) = local_from_text(schema, index, text)?;
            Ok((Some(ItemKey::new(schema.name.clone(), key)), Some(place)))
        }
        // A scan of a local index follows the ring, as a scan of its table does.
        _ => Ok((Some(ItemKey::new(schema.name.clone(), key_from_text(schema, text)?)), None)),
    }
}

/// Replaces `pk` and `sk` in a key condition by the names of the key attributes.
fn named(schema: &TableSchema, index: Option<&IndexSchema>, condition: &str) -> String {
    let sort = match index {
        Some(index) => index.sort.first(),
        None => schema.sort_key.as_ref(),
    };
    let partition = index.map_or(Some(&schema.partition_key), |index| index.partition.first());
    let is_name = |alias: &str| {
        let mut names = partition.into_iter().chain(sort).map(|attribute| &*attribute.name);
        names.any(|name| name == alias)
    };
    let replaced = |text: String, alias: &str, attribute: Option<&KeyAttribute>| match attribute {
        Some(attribute) if !is_name(alias) => replace_word(&text, alias, &attribute.name),
        _ => text,
    };
    let text = replaced(condition.to_owned(), PARTITION, partition);
    replaced(text, SORT, sort)
}

/// Replaces a word everywhere except in strings.
fn replace_word(text: &str, word: &str, by: &str) -> String {
    let mut replaced = String::with_capacity(text.len());
    let (mut in_string, mut rest) = (false, text);
    let is_of_word = |c: char| c.is_alphanumeric() || c == '_';
    while let Some(c) = rest.chars().next() {
        let is_first = !replaced.ends_with(is_of_word);
        let is_word = rest.strip_prefix(word).is_some_and(|rest| !rest.starts_with(is_of_word));
        let taken = if is_word && is_first && !in_string { word.len() } else { c.len_utf8() };
        if taken == word.len() && is_word && is_first && !in_string {
            replaced += by;
        } else {
            in_string ^= c == '"' && !replaced.ends_with('\\');
            replaced.push(c);
        }
        rest = &rest[taken..];
    }
    replaced
}

/// The filter and the projection of a line.
struct Shown {
    filter: Option<ringscope_engine::expression::Condition>,
    project: Option<Projection>,
}

fn shown(line: &Line) -> Result<Shown> {
    let (Line::Query { filter, project, .. } | Line::Scan { filter, project, .. }) = line else {
        return Ok(Shown { filter: None, project: None });
    };
    Ok(Shown {
        filter: filter.as_deref().map(condition).transpose()?,
        project: project.as_deref().map(projection).transpose()?,
    })
}

/// Reads the argument `project=`.
pub(super) fn projection(text: &str) -> Result<Projection> {
    let (text, mut placeholders) = with_placeholders(text)?;
    Projection::parse(&text, &mut placeholders)
}

/// Writes the items that a `query`, `scan` or `search` returned, one per line.
///
/// # Errors
/// If the filter or the projection is invalid.
pub(super) fn results(line: &Line, page: &Page) -> Result<String> {
    if let Line::Search { .. } = line {
        return search::results(line, page);
    }
    let Shown { filter, project } = shown(line)?;
    let mut text = String::new();
    for (_, item) in &page.items {
        if filter.as_ref().is_none_or(|filter| filter.holds(Some(item))) {
            let item = match &project {
                Some(project) => project.of(item).to_json(),
                None => item.to_json(),
            };
            let _ = writeln!(text, "{item}");
        }
    }
    Ok(text)
}

/// Decodes the request in an `ask` line.
fn asked_as_logged(text: &str, client: ClientId) -> Result<Vec<Command>> {
    let wrong = || Error::invalid("this is not a request from a session log");
    let bytes = BASE64.decode(text).map_err(|_| wrong())?;
    let wanted: ClientRequest = postcard::from_bytes(&bytes).map_err(|_| wrong())?;
    Ok(vec![Command::Request(Arc::new(ClientRequest { client, ..wanted }))])
}

/// Encodes a request in an `ask` line, for requests that no readable line can express.
pub(super) fn logged(wanted: &ClientRequest) -> String {
    let bytes = postcard::to_allocvec(wanted).expect("memory suffices");
    format!("ask {}", quoted(&BASE64.encode(bytes)))
}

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
