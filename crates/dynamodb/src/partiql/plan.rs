//! The plan of a SELECT: which reads it takes, and in which order.

use std::cmp::Ordering;
use std::ops::Bound;

use super::alternatives::{Alternative, Alternatives, Keys};
use super::keys::{check_key_type, check_scalars};
use super::parser::refuse;
use super::statement::{Order, Statement};
use crate::error::Result;
use crate::items::{check_key_value, key_of};
use crate::pages::{Source, span_of};
use ringscope_engine::data::{
    Item, Key, KeyAttribute, KeyValue, MAX_PARTITION_KEY_BYTES, MAX_SORT_KEY_BYTES, TableSchema,
};
use ringscope_engine::expression::{Comparator, Comparison, Condition, KeyCondition};
use ringscope_engine::protocol::{SortRange, Span};

/// A range of a table or an index.
pub(super) struct ReadRange {
    pub span: Span,
    /// The key of the item in this range, if it can contain only one.
    pub key: Option<Key>,
}

pub(super) struct Plan {
    /// An error stands for a range with a key value that is too long. It is reported when the
    /// ranges before it have been read.
    pub parts: Vec<Result<ReadRange>>,
    /// Whether items are returned in descending order of their sort keys.
    pub reverse: bool,
}

/// A range of one partition key.
struct KeyRange {
    partition: KeyValue,
    sort: SortRange,
    /// As in [`ReadRange`]; an error if a key value is too long.
    key: Result<Option<Key>>,
}

pub(super) fn plan(
    statement: &Statement,
    order: &[Order],
    schema: &TableSchema,
    source: &Source,
) -> Result<Plan> {
    let (partition, sort) = source.keys(schema);
    let condition = statement.condition.as_ref();
    let keys = Keys { partition: &partition[0], sort: sort.first() };
    let alternatives = condition.map(|condition| Alternatives::of(condition, keys));
    if let Some((condition, alternatives)) = condition.zip(alternatives.as_ref())
        && alternatives.refuses_paths
    {
        check_scalars(condition, partition.iter().chain(sort), "Key")?;
    }
    check_order(order, condition, partition, sort)?;
    let key_ranges = match condition.zip(alternatives) {
        Some((condition, alternatives)) => {
            key_ranges(condition, alternatives, keys, schema, source)?
        }
        None => None,
    };
    let Some(mut key_ranges) = key_ranges else {
        let all = ReadRange { span: Span::Segment { number: 0, of: 1 }, key: None };
        return match order.is_empty() {
            true => Ok(Plan { parts: vec![Ok(all)], reverse: false }),
            false => refuse(
                "Must have at least one non-optional hash key condition in WHERE clause when using \
                 ORDER BY clause.",
            ),
        };
    };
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
    key_ranges.sort_by(|a, b| {
        let partitions = directed(a.partition.cmp(&b.partition), partitions_reverse);
        partitions.then_with(|| directed(lowest(a).cmp(&lowest(b)), reverse))
    });
    let part = |KeyRange { partition, sort, key }| {
        Ok(ReadRange { span: Span::Collection { partition, sort }, key: key? })
    };
    Ok(Plan { parts: key_ranges.into_iter().map(part).collect(), reverse })
}

/// Returns ranges that contain all matching items, each item once. `None`: they may be anywhere.
fn key_ranges(
    condition: &Condition,
    alternatives: Alternatives,
    keys: Keys<'_>,
    schema: &TableSchema,
    source: &Source,
) -> Result<Option<Vec<KeyRange>>> {
    // DynamoDB stops checking types at the first alternative that is not exact.
    let mut checked = alternatives.all.iter().take_while(|alternative| alternative.is_exact());
    checked.try_for_each(|alternative| check_types(alternative, keys))?;
    let are_exact = alternatives.are_exact;
    let all = alternatives.limited(condition, keys)?;
    let ranges = all.iter().map(|alternative| key_range(alternative, keys, schema, source));
    if !are_exact {
        // A value that no key can have is no error here, and limits no range.
        let ranges = ranges.map(|range| range.ok().filter(|range| range.key.is_ok()));
        return Ok(ranges.collect::<Option<_>>().map(merge_overlapping));
    }
    let ranges = merge_overlapping(ranges.collect::<Result<_>>()?);
    if ranges.len() < all.len() {
        return refuse("Overlapping conditions with range keys are not supported in where clause");
    }
    match all.iter().find_map(|alternative| alternative.filtered(keys)) {
        None => Ok(Some(ranges)),
        Some(key) => refuse(format!(
            "Filter Expression can only contain non-primary key attributes: Primary key attribute: {}",
            key.name
        )),
    }
}

fn check_types(alternative: &Alternative, keys: Keys<'_>) -> Result<()> {
    if let Some((attribute, comparison)) = keys.sort.zip(alternative.sort()) {
        comparison.values().try_for_each(|value| check_key_type(attribute, value))?;
    }
    alternative.partition().map_or(Ok(()), |value| check_key_type(keys.partition, value))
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
            return refuse(format!(
                "Argument to ORDER BY must be of type VariableReference. Type: PATH at {place}"
            ));
        }
        if partition.iter().chain(sort).all(|key| *key.name != *path.top()) {
            return refuse(format!(
                "Attribute {} in ORDER BY clause must be part of the primary key",
                path.top()
            ));
        }
    }
    Ok(())
}

/// Returns the range of an alternative.
///
/// # Errors
/// If it has no value of the partition key, or a value does not fit its key attribute.
fn key_range(
    alternative: &Alternative,
    keys: Keys<'_>,
    schema: &TableSchema,
    source: &Source,
) -> Result<KeyRange> {
    let equal = alternative.partition().map(|it| Comparison::Is(Comparator::Equal, it.clone()));
    let compared = equal.map(|equal| (keys.partition, equal)).into_iter();
    let compared: Vec<_> = compared.chain(keys.sort.zip(alternative.sort())).collect();
    let mut limits = compared.iter().zip([MAX_PARTITION_KEY_BYTES, MAX_SORT_KEY_BYTES]);
    let sizes = limits.try_for_each(|((attribute, comparison), most)| {
        comparison.values().try_for_each(|value| check_key_value(attribute, value, most))
    });
    let comparisons: Vec<_> =
        compared.into_iter().map(|(key, it)| (key.name.clone(), it)).collect();
    let values = comparisons.iter().map(|(name, it)| Some((name.clone(), it.equality()?.clone())));
    let key: Item = values.flatten().collect();
    let is_item = source.index().is_none() && key.len() == keys.sort_first().count();
    let key = sizes.and_then(|()| is_item.then(|| key_of(schema, &key)).transpose());
    let (partition, sort) = source.keys(schema);
    let range = KeyCondition::new(comparisons).on(partition, sort)?;
    match span_of(source.index(), range)? {
        Span::Collection { partition, sort } => Ok(KeyRange { partition, sort, key }),
        _ => refuse("Query key condition not supported"),
    }
}

fn lowest(range: &KeyRange) -> Option<&KeyValue> {
    match &range.sort.from {
        Bound::Included(value) | Bound::Excluded(value) => Some(value),
        Bound::Unbounded => None,
    }
}

/// Combines ranges that overlap, so that no item is read twice.
fn merge_overlapping(mut ranges: Vec<KeyRange>) -> Vec<KeyRange> {
    ranges.sort_by(|a, b| a.partition.cmp(&b.partition).then_with(|| lowest(a).cmp(&lowest(b))));
    let mut merged: Vec<KeyRange> = Vec::new();
    for range in ranges {
        match merged.last_mut() {
            Some(last) if last.partition == range.partition && overlap(&last.sort, &range.sort) => {
                // The whole partition contains its earlier ranges as well.
                merged.retain(|earlier| earlier.partition != range.partition);
                merged.push(KeyRange { sort: SortRange::ALL, key: Ok(None), ..range });
            }
            _ => merged.push(range),
        }
    }
    merged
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
