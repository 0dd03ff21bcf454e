//! Query.

use std::ops::Bound;

use super::super::capacity::CapacityDetail;
use super::super::error::{ApiError, Result};
use super::super::expressions::{
    attributes_to_get, check_mixture, comparisons, invalid, joined, parsed, placeholders,
};
use super::super::input::Input;
use super::super::items::{check_scalars, too_long};
use super::super::{Work, table};
use super::Paged;
use super::select::{check_filter, check_projected, check_select, select};
use super::source::Source;
use super::start::{Start, check_of_query, start};
use ringscope_engine::data::ordered::{after, begin, encode};
use ringscope_engine::data::{
    AttributeValue, IndexSchema, Item, KeyAttribute, KeyValue, MAX_PARTITION_KEY_BYTES,
    MAX_SORT_KEY_BYTES, TableSchema,
};
use ringscope_engine::expression::{
    Comparator, Comparison, Condition, KeyCondition, KeyRange, Projection,
};
use ringscope_engine::index::partition_of;
use ringscope_engine::protocol::{SortRange, Span};
use ringscope_engine::sim::World;

const KEY: &str = "KeyConditionExpression";

/// The expressions of a query.
struct Expressions {
    key: KeyCondition,
    filter: Option<Condition>,
    projection: Option<Projection>,
}

fn expressions(input: Input<'_>) -> Result<Expressions> {
    check_mixture(
        input,
        &["ProjectionExpression", "FilterExpression", "KeyConditionExpression"],
        &["AttributesToGet", "QueryFilter", "ConditionalOperator", "KeyConditions"],
    )?;
    let legacy_filter = joined(input, comparisons(input, "QueryFilter")?);
    let legacy_projection = attributes_to_get(input)?;
    if !input.has("KeyConditions") && !input.has("KeyConditionExpression") {
        return Err(ApiError::validation(
            "Either the KeyConditions or KeyConditionExpression parameter must be specified in the \
             request.",
        ));
    }
    let mut placeholders = placeholders(input)?;
    let key = parsed(input, KEY, &mut placeholders, Condition::parse)?;
    let filter = parsed(input, "FilterExpression", &mut placeholders, Condition::parse)?;
    let projection = parsed(input, "ProjectionExpression", &mut placeholders, Projection::parse)?;
    placeholders.unused()?;
    let key = match key {
        Some(key) => KeyCondition::of(&key).map_err(|error| invalid(KEY, &error))?,
        None => KeyCondition::legacy(comparisons(input, "KeyConditions")?)?,
    };
    let projection = projection.or(legacy_projection);
    Ok(Expressions { key, filter: filter.or(legacy_filter), projection })
}

pub(in super::super) fn query(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let Expressions { key, filter, projection } = expressions(input)?;
    let start_key = input.has("ExclusiveStartKey").then(|| input.item("ExclusiveStartKey"));
    let start_key = start_key.transpose()?;
    check_select(input)?;
    let schema = table(input.required("TableName"), world)?;
    let source = Source::of("Query", input, schema, world)?;
    let (partition, sort) = source.keys(schema);
    let range = key.on(partition, sort)?;
    check_sizes(&range)?;
    let reverse = input.flag("ScanIndexForward") == Some(false);
    let begin = match &start_key {
        None => None,
        Some(key) => {
            check_of_query(schema, &source, key)?;
            check_can_follow(schema, &source, &range, key, reverse)?;
            Some(start(schema, &source, key)?)
        }
    };
    let parameter = if input.has("QueryFilter") { "QueryFilter" } else { "Filter Expression" };
    check_filter(parameter, filter.as_ref(), source.keys(schema))?;
    check_scalars(schema, filter.iter().flat_map(Condition::paths))?;
    check_projected(filter.as_ref(), schema, &source)?;
    let projection = select(input, schema, &source, projection)?;
    let mut request = source.first_page(input, schema, span_of(source.index(), range)?);
    request.reverse = reverse;
    if let Some(Start { after, place }) = begin {
        (request.after, request.local) = (Some(after), source.local(place));
    }
    Ok(Box::new(Paged {
        entry: None,
        schema: schema.clone(),
        source,
        request,
        filter,
        projection,
        only_counts: input.text("Select") == Some("COUNT"),
        detail: CapacityDetail::of(input),
    }))
}

/// Refuses values that exceed the size limits of keys.
fn check_sizes(range: &KeyRange) -> Result<()> {
    let length = |value: &AttributeValue| match value {
        AttributeValue::S(text) => text.len(),
        AttributeValue::B(bytes) => bytes.len(),
        _ => 0,
    };
    let longest = |it: &Comparison| it.values().map(length).max().unwrap_or_default();
    let partition = || range.partition.iter().map(length);
    let sort: usize = range.sort.iter().map(longest).sum();
    Err(ApiError::invalid(match () {
        () if partition().any(|length| length > MAX_PARTITION_KEY_BYTES) => {
            too_long(MAX_PARTITION_KEY_BYTES)
        }
        () if partition().sum::<usize>() > MAX_PARTITION_KEY_BYTES => {
            "Aggregated size of all hash keys has exceeded the size limit of 2048 bytes"
        }
        () if sort > MAX_SORT_KEY_BYTES => too_long(MAX_SORT_KEY_BYTES),
        () => return Ok(()),
    }))
}

/// Refuses a starting key after which the query can find nothing, whatever the table contains.
fn check_can_follow(
    schema: &TableSchema,
    source: &Source,
    range: &KeyRange,
    key: &Item,
    reverse: bool,
) -> Result<()> {
    let (partition, sort) = source.keys(schema);
    let value = |attribute: &KeyAttribute| key.get(&attribute.name);
    let is_in_partition = partition.iter().map(value).eq(range.partition.iter().map(Some));
    let is_met = |(attribute, it): (&KeyAttribute, &Comparison)| {
        value(attribute).is_some_and(|value| it.holds(value))
    };
    let mismatch = "The provided starting key does not match the range key predicate";
    let nothing = "The provided exclusive start key is invalid";
    let outside =
        "The provided starting key is outside query boundaries based on provided conditions";
    let alone = "The query can return at most one row and cannot be restarted";
    // Only in a table does a key belong to a single item. In an index, more items with the same key
    // can follow.
    let last = match (source.index(), sort.first().and_then(value), range.sort.first()) {
        (None, Some(value), Some(it)) => Some(it).filter(|it| it.ends_at(value, reverse)),
        _ => None,
    };
    Err(ApiError::validation(match last {
        _ if !sort.iter().zip(&range.sort).all(is_met) => mismatch,
        None if source.index().is_none() && sort.is_empty() => nothing,
        None if is_in_partition => return Ok(()),
        None if range.sort.is_empty() => outside,
        Some(Comparison::Is(Comparator::Equal, _)) if is_in_partition => nothing,
        Some(Comparison::BeginsWith(_)) if is_in_partition => outside,
        Some(Comparison::Is(Comparator::Equal, _) | Comparison::BeginsWith(_)) | None => alone,
        Some(_) => mismatch,
    }))
}

/// Returns the part of a table or of an index that a key condition covers.
///
/// # Errors
/// If the condition has a value that no key can have.
pub fn span_of(index: Option<&IndexSchema>, range: KeyRange) -> Result<Span> {
    let partition = range.partition.into_iter().map(key_value).collect::<Result<Vec<_>>>()?;
    let sort = match index.is_some_and(IndexSchema::is_global) {
        true => encoded_range(range.sort)?,
        false => range.sort.into_iter().next().map_or(Ok(SortRange::ALL), plain_range)?,
    };
    Ok(Span::Collection { partition: partition_of(partition), sort })
}

fn key_value(value: AttributeValue) -> Result<KeyValue> {
    KeyValue::try_from(value).map_err(|_| ApiError::validation("Query key condition not supported"))
}

/// Returns the range of a sort key with one attribute.
fn plain_range(comparison: Comparison) -> Result<SortRange> {
    let all = SortRange::ALL;
    Ok(match comparison {
        Comparison::Between(lower, upper) => SortRange {
            from: Bound::Included(key_value(lower)?),
            to: Bound::Included(key_value(upper)?),
        },
        Comparison::BeginsWith(prefix) => SortRange::beginning_with(key_value(prefix)?),
        Comparison::Is(comparator, value) => {
            let value = key_value(value)?;
            match comparator {
                Comparator::Less => SortRange { to: Bound::Excluded(value), ..all },
                Comparator::LessOrEqual => SortRange { to: Bound::Included(value), ..all },
                Comparator::Greater => SortRange { from: Bound::Excluded(value), ..all },
                Comparator::GreaterOrEqual => SortRange { from: Bound::Included(value), ..all },
                Comparator::Equal | Comparator::NotEqual => SortRange::only(value),
            }
        }
    })
}

/// Returns the range of the entries of a global index. Their sort keys are bytes: the encoded
/// values in order, then the key of the item in the table.
fn encoded_range(comparisons: Vec<Comparison>) -> Result<SortRange> {
    let mut prefix = Vec::new();
    let mut last = None;
    for comparison in comparisons {
        match comparison.equality() {
            Some(value) => encode(&key_value(value.clone())?, &mut prefix),
            None => last = Some(comparison),
        }
    }
    let with_prefix = |value: AttributeValue, add: fn(&KeyValue, &mut Vec<u8>)| {
        let mut bytes = prefix.clone();
        add(&key_value(value)?, &mut bytes);
        Ok::<_, ApiError>(bytes)
    };
    // The key of the item follows these values, so a bound stands for all entries that begin with
    // it: they are all within the range, or all outside.
    let (from, to) = match last {
        None => (prefix.clone(), after(&prefix)),
        Some(Comparison::BeginsWith(value)) => {
            let bytes = with_prefix(value, begin)?;
            (bytes.clone(), after(&bytes))
        }
        Some(Comparison::Between(lower, upper)) => {
            (with_prefix(lower, encode)?, after(&with_prefix(upper, encode)?))
        }
        Some(Comparison::Is(comparator, value)) => {
            let bytes = with_prefix(value, encode)?;
            let behind = after(&bytes);
            match comparator {
                Comparator::Less => (prefix.clone(), Some(bytes.into())),
                Comparator::LessOrEqual => (prefix.clone(), behind),
                Comparator::Greater => (behind.unwrap_or_default().into(), after(&prefix)),
                _ => (bytes, after(&prefix)),
            }
        }
    };
    let from = match from.is_empty() {
        true => Bound::Unbounded,
        false => Bound::Included(KeyValue::B(from.into())),
    };
    let to = to.map_or(Bound::Unbounded, |to| Bound::Excluded(KeyValue::B(to)));
    Ok(SortRange { from, to })
}
