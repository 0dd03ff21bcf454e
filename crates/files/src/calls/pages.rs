//! Queries and scans as requests. Filters and projections are missing, because nodes do not receive
//! them, and so the run does not contain them.

use std::ops::Bound;

use super::{key_output, of_table, placeholders};
use ringscope_dynamodb::Output;
use ringscope_engine::data::{AttributeValue, KeyAttribute, KeyValue, TableSchema};
use ringscope_engine::expression::PlaceholderWriter;
use ringscope_engine::protocol::{PageRequest, SortRange, Span};

/// Returns the request for a page, or `None` if DynamoDB has no such request.
pub fn page_request(
    schema: Option<&TableSchema>,
    page: &PageRequest,
) -> Option<(&'static str, Output)> {
    let schema = schema?;
    if page.freshness.reaches_back_to().is_some() {
        return None;
    }
    let index = page.source.as_index().map(|(_, index)| index);
    let mut named = PlaceholderWriter::default();
    let mut members = Vec::new();
    members.extend(index.as_ref().map(|name| ("IndexName", Output::text(name.as_str()))));
    if page.is_consistent() {
        members.push(("ConsistentRead", Output::Bool(true)));
    }
    if page.limit < u32::MAX {
        members.push(("Limit", Output::Integer(page.limit.into())));
    }
    if let Some(after) = &page.after {
        // The key after which a page of an index continues has more attributes than the item's key.
        let is_plain = index.is_none() && page.local.is_none();
        members.push(("ExclusiveStartKey", key_output(schema, after.key()).filter(|_| is_plain)?));
    }
    match &page.span {
        Span::Collection { partition, sort } => {
            let found = index.as_ref().and_then(|name| schema.index(name));
            let (first, second) = match (found, &page.local) {
                (None, Some(_)) => return None,
                (None, None) if index.is_some() => return None,
                (None, None) => (&schema.partition_key, schema.sort_key.as_ref()),
                (Some(index), _) if index.partition.len() == 1 && *sort == SortRange::ALL => {
                    (&index.partition[0], None)
                }
                (Some(_), _) => return None,
            };
            let condition = condition(&mut named, (first, partition), second, sort)?;
            members.push(("KeyConditionExpression", Output::text(condition)));
            if page.reverse {
                members.push(("ScanIndexForward", Output::Bool(false)));
            }
        }
        // SearchVectors names an index, which the request does not.
        Span::Nearest(_) => return None,
        Span::Segment { of: 1, .. } => {}
        Span::Segment { number, of } => {
            members.push(("Segment", Output::Integer((*number).into())));
            members.push(("TotalSegments", Output::Integer((*of).into())));
        }
    }
    members.extend(placeholders(&named));
    let operation = if page.is_scan() { "Scan" } else { "Query" };
    Some((operation, of_table(&page.table(), members)))
}

fn condition(
    named: &mut PlaceholderWriter,
    (first, partition): (&KeyAttribute, &KeyValue),
    second: Option<&KeyAttribute>,
    sort: &SortRange,
) -> Option<String> {
    let key = named.name(&first.name);
    let text = format!("{key} = {}", named.value(&AttributeValue::from(partition.clone())));
    if *sort == SortRange::ALL {
        return Some(text);
    }
    let name = named.name(&second?.name);
    let mut value = |value: &KeyValue| named.value(&AttributeValue::from(value.clone()));
    let range = match (&sort.from, &sort.to) {
        (Bound::Included(from), Bound::Included(to)) if from == to => {
            format!("{name} = {}", value(from))
        }
        (Bound::Included(from), Bound::Included(to)) => {
            format!("{name} BETWEEN {} AND {}", value(from), value(to))
        }
        (Bound::Included(from), _) if *sort == SortRange::beginning_with(from.clone()) => {
            format!("begins_with({name}, {})", value(from))
        }
        (Bound::Included(from), Bound::Unbounded) => format!("{name} >= {}", value(from)),
        (Bound::Excluded(from), Bound::Unbounded) => format!("{name} > {}", value(from)),
        (Bound::Unbounded, Bound::Included(to)) => format!("{name} <= {}", value(to)),
        (Bound::Unbounded, Bound::Excluded(to)) => format!("{name} < {}", value(to)),
        _ => return None,
    };
    Some(format!("{text} AND {range}"))
}
