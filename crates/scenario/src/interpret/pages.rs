//! The requests of `query`, `scan` and `search` lines.

use std::sync::Arc;

use crate::keys::{entry_from_text, key_from_text, local_from_text};
use crate::schema::schema_of;
use ringscope_dynamodb::span_of;
use ringscope_engine::base::{ClientId, Duration, Error, Result};
use ringscope_engine::causality::HybridTime;
use ringscope_engine::data::{
    IndexKind, IndexName, IndexSchema, KeyAttribute, KeyValue, TableName, TableSchema,
};
use ringscope_engine::expression::{Condition, KeyCondition, Projection};
use ringscope_engine::protocol::{ClientRequest, Freshness, LocalOrder, PageRequest, Span};
use ringscope_engine::sim::{Command, World};
use ringscope_engine::storage::ItemKey;
use ringscope_syntax::expression::{PARTITION, SORT, condition, projection, with_placeholders};
use ringscope_syntax::{Line, Segment, search_of};

/// Returns the engine's commands for a `query` or `scan` line.
pub(super) fn pages(world: &World, line: &Line, client: ClientId) -> Result<Vec<Command>> {
    // Only checked here: a wrong filter or projection is reported before the request is sent.
    filter_and_projection(line)?;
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
    let (partition, sort) = match index {
        Some(index) => (&index.partition[..], &index.sort[..]),
        None => (std::slice::from_ref(&schema.partition_key), schema.sort_key.as_slice()),
    };
    let (text, mut placeholders) =
        with_placeholders(&named(condition, [partition.first(), sort.first()]))?;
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
            Ok((Some(schema.item_key(key)), Some(place)))
        }
        // A scan of a local index follows the ring, as a scan of its table does.
        _ => Ok((Some(schema.item_key(key_from_text(schema, text)?)), None)),
    }
}

/// Replaces `pk` and `sk` in a key condition by the names of the key attributes.
fn named(condition: &str, keys: [Option<&KeyAttribute>; 2]) -> String {
    let is_name = |alias: &str| keys.iter().flatten().any(|key| *key.name == *alias);
    let replaced = |text: String, (alias, key): (&str, Option<&KeyAttribute>)| match key {
        Some(key) if !is_name(alias) => replace_word(&text, alias, &key.name),
        _ => text,
    };
    [PARTITION, SORT].into_iter().zip(keys).fold(condition.to_owned(), replaced)
}

/// Replaces a word everywhere except in strings.
fn replace_word(text: &str, word: &str, by: &str) -> String {
    let mut replaced = String::with_capacity(text.len());
    let (mut in_string, mut rest) = (false, text);
    let is_of_word = |c: char| c.is_alphanumeric() || c == '_';
    while let Some(c) = rest.chars().next() {
        let after = rest.strip_prefix(word).filter(|after| !after.starts_with(is_of_word));
        if let Some(after) = after.filter(|_| !in_string && !replaced.ends_with(is_of_word)) {
            replaced += by;
            rest = after;
        } else {
            in_string ^= c == '"' && !replaced.ends_with('\\');
            replaced.push(c);
            rest = &rest[c.len_utf8()..];
        }
    }
    replaced
}

/// Parses the arguments of a line that say which of its results are shown, and how.
pub fn filter_and_projection(line: &Line) -> Result<(Option<Condition>, Option<Projection>)> {
    let (filter, project) = match line {
        Line::Query { filter, project, .. } | Line::Scan { filter, project, .. } => {
            (filter.as_deref(), project.as_deref())
        }
        Line::Search { project, .. } => (None, project.as_deref()),
        _ => (None, None),
    };
    Ok((filter.map(condition).transpose()?, project.map(projection).transpose()?))
}

/// Returns the engine's commands for a `search` line.
pub(super) fn search(world: &World, line: &Line, client: ClientId) -> Result<Vec<Command>> {
    let (Line::Search { table, .. }, Some(search)) = (line, search_of(line)) else {
        return Ok(Vec::new());
    };
    // Only checked here: a wrong projection is reported before the request is sent.
    filter_and_projection(line)?;
    let table = TableName::new(table)?;
    if world.table(&table).is_none() {
        return Err(Error::not_found(format!("there is no table {table}")));
    }
    let request = ClientRequest::of_page(client, PageRequest::of_search(table, search))?;
    Ok(vec![Command::Request(Arc::new(request))])
}
