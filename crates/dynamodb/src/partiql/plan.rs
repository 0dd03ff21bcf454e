//! The plan of a SELECT: which reads it takes, and in which order.

use std::cmp::Ordering;
use std::ops::Bound;

use super::keys::{Range, negated_key, ranges};
use super::statement::{Order, Statement};
use super::write::check_key_type;
use crate::error::{ApiError, Result};
use crate::items::key_of;
use crate::pages::{Source, span_of};
use ringscope_engine::base::heap_sort;
use ringscope_engine::data::{Item, Key, KeyAttribute, KeyValue, TableSchema};
use ringscope_engine::expression::{Comparison, Condition, KeyCondition, Path};
use ringscope_engine::node::{SortRange, Span};

/// A range of a table or an index.
pub(super) struct ReadRange {
    pub span: Span,
    /// The key of the item in this range, if it can contain only one.
    pub key: Option<Key>,
}

pub(super) struct Plan {
    pub parts: Vec<ReadRange>,
    /// Whether items are returned in descending order of their sort keys.
    pub reverse: bool,
}

/// A range of one partition key.
struct KeyRange {
    partition: KeyValue,
    sort: SortRange,
    key: Option<Key>,
    asks_more: bool,
}

fn refuse<T>(why: &str) -> Result<T> {
    Err(ApiError::validation(why))
}

pub(super) fn plan(
    statement: &Statement,
    order: &[Order],
    schema: &TableSchema,
    source: &Source,
) -> Result<Plan> {
    let (partition, sort) = source.keys(schema);
    let condition = statement.condition.as_ref();
    check_scalars(condition, partition.iter().chain(sort), "Key")?;
    check_order(order, condition, partition, sort)?;
    let ranges = condition.map(|condition| ranges(condition, partition, sort)).transpose()?;
    // DynamoDB refuses a partition key of the wrong type, but scans the table if the sort key has
    // two bounds.
    let is_scanned = |range: &Range| match (partition, &range.comparisons[..]) {
        ([attribute], [(_, key), (_, Comparison::Between(..))]) => {
            key.equality().is_some_and(|key| key.type_descriptor() != attribute.kind.descriptor())
        }
        _ => false,
    };
    let Some(ranges) = ranges.flatten().filter(|ranges| !ranges.iter().any(is_scanned)) else {
        return match order.is_empty() {
            true => Ok(Plan {
                parts: vec![ReadRange { span: Span::Segment { number: 0, of: 1 }, key: None }],
                reverse: false,
            }),
            false => refuse(
                "Must have at least one non-optional hash key condition in WHERE clause when using \
                 ORDER BY clause.",
            ),
        };
    };
    let key_ranges = ranges.into_iter().map(|range| key_range(range, schema, source));
    let key_ranges = key_ranges.collect::<Result<_>>()?;
    let keys: Vec<&str> = partition.iter().chain(sort).map(|key| &*key.name).collect();
    if let Some(key) = condition.and_then(|condition| negated_key(condition, &keys)) {
        return refuse(&format!(
            "Filter Expression can only contain non-primary key attributes: Primary key attribute: \
             {key}"
        ));
    }
    let mut key_ranges = merge_overlapping(key_ranges)?;
    let term = |keys: &[KeyAttribute]| {
        let is_of = |order: &&Order| keys.iter().any(|key| *key.name == *order.path.top());
        order.iter().find(is_of).map(|order| order.descends)
    };
    let several = key_ranges.windows(2).any(|pair| pair[0].partition != pair[1].partition);
    if several && !order.is_empty() && term(partition).is_none() {
        return refuse(
            "Must have hash key in ORDER BY clause when more than one hash key condition specified \
             in WHERE clause.",
        );
    }
    let partitions_reverse = term(partition).unwrap_or_default();
    let reverse = term(sort).unwrap_or(partitions_reverse);
    let directed =
        |order: Ordering, is_reversed: bool| if is_reversed { order.reverse() } else { order };
    heap_sort(&mut key_ranges, |a, b| {
        let partitions = directed(a.partition.cmp(&b.partition), partitions_reverse);
        partitions.then_with(|| directed(lowest(a).cmp(&lowest(b)), reverse))
    });
    let part = |KeyRange { partition, sort, key, .. }| ReadRange {
        span: Span::Collection { partition, sort },
        key,
    };
    Ok(Plan { parts: key_ranges.into_iter().map(part).collect(), reverse })
}

/// Refuses a condition on a path into a key attribute. `label`: the word before the attribute in
/// the error, which differs between kinds of statements.
pub(super) fn check_scalars<'a>(
    condition: Option<&Condition>,
    mut keys: impl Iterator<Item = &'a KeyAttribute>,
    label: &str,
) -> Result<()> {
    let nested = condition.into_iter().flat_map(Condition::paths).filter(|path| path.is_nested());
    let nested: Vec<&str> = nested.map(Path::top).collect();
    match keys.find(|key| nested.contains(&&*key.name)) {
        None => Ok(()),
        Some(key) => refuse(&format!(
            "Key attributes must be scalars; list random access '[]' and map lookup '.' are not \
             allowed: {label} {}",
            key.name
        )),
    }
}

/// Refuses an order by anything but key attributes.
fn check_order(
    order: &[Order],
    condition: Option<&Condition>,
    partition: &[KeyAttribute],
    sort: &[KeyAttribute],
) -> Result<()> {
    if condition.is_none() && !order.is_empty() {
        return refuse("Must have WHERE clause in the statement when using ORDER BY clause.");
    }
    for Order { path, place, .. } in order {
        if path.is_nested() {
            return refuse(&format!(
                "Argument to ORDER BY must be of type VariableReference. Type: PATH at {place}"
            ));
        }
        if partition.iter().chain(sort).all(|key| *key.name != *path.top()) {
            return refuse(&format!(
                "Attribute {} in ORDER BY clause must be part of the primary key",
                path.top()
            ));
        }
    }
    Ok(())
}

/// Returns where a range lies. Its values must have the types of the key attributes.
fn key_range(range: Range, schema: &TableSchema, source: &Source) -> Result<KeyRange> {
    let (partition, sort) = source.keys(schema);
    let Range { comparisons, asks_more } = range;
    let mut key = Item::new();
    for (name, comparison) in &comparisons {
        let Some(value) = comparison.equality() else { continue };
        let attribute = partition.iter().chain(sort).find(|attribute| attribute.name == *name);
        let kind = attribute.map_or("", |attribute| attribute.kind.descriptor());
        check_key_type(name, kind, value)?;
        key.insert(name.clone(), value.clone());
    }
    let is_item = source.index().is_none() && key.len() == partition.len() + sort.len();
    let key = is_item.then(|| key_of(schema, &key)).transpose()?;
    let range = KeyCondition::new(comparisons).on(partition, sort)?;
    match span_of(source.index(), range)? {
        Span::Collection { partition, sort } => Ok(KeyRange { partition, sort, key, asks_more }),
        _ => refuse("Query key condition not supported"),
    }
}

fn lowest(range: &KeyRange) -> Option<&KeyValue> {
    match &range.sort.from {
        Bound::Included(value) | Bound::Excluded(value) => Some(value),
        Bound::Unbounded => None,
    }
}

/// Combines ranges that overlap, so that no item is read twice. DynamoDB refuses them if no
/// branch requires anything else of the key.
fn merge_overlapping(mut ranges: Vec<KeyRange>) -> Result<Vec<KeyRange>> {
    heap_sort(&mut ranges, |a, b| {
        a.partition.cmp(&b.partition).then_with(|| lowest(a).cmp(&lowest(b)))
    });
    let is_checked = ranges.iter().all(|range| !range.asks_more);
    let mut merged: Vec<KeyRange> = Vec::new();
    for range in ranges {
        match merged.last_mut() {
            Some(last) if last.partition == range.partition && overlap(&last.sort, &range.sort) => {
                if is_checked {
                    return refuse(
                        "Overlapping conditions with range keys are not supported in where clause",
                    );
                }
                *last = KeyRange { sort: SortRange::ALL, key: None, asks_more: true, ..range };
            }
            _ => merged.push(range),
        }
    }
    Ok(merged)
}

/// Whether a range overlaps with one that begins later.
fn overlap(range: &SortRange, later: &SortRange) -> bool {
    match (&range.to, &later.from) {
        (Bound::Unbounded, _) | (_, Bound::Unbounded) => true,
        (Bound::Included(end), Bound::Included(begin)) => begin <= end,
        (
            Bound::Included(end) | Bound::Excluded(end),
            Bound::Included(begin) | Bound::Excluded(begin),
        ) => begin < end,
    }
}
