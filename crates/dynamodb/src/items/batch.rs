//! BatchGetItem and BatchWriteItem: several requests that enter at one instant.

use std::sync::Arc;

use super::super::capacity::{CapacityDetail, Consumed};
use super::super::error::{ApiError, Result};
use super::super::expressions::{check_mixture, mixed};
use super::super::input::{Input, first_duplicate};
use super::super::output::{nonempty_list, object};
use super::super::partitions::{self, partition_at};
use super::super::value::{MessageStyle, read_item};
use super::super::{Output, Work, table};
use super::keys::{key_in_batch, key_item, key_of};
use super::read::ReadOptions;
use super::write::check_bytes;
use super::{consumed, metrics_of, request};
use crate::error::unexpected;
use ringscope_engine::base::{ClientId, Mutation, mutated};
use ringscope_engine::data::{Item, Json, Key, TableSchema, read_units};
use ringscope_engine::protocol::{Action, Answer, Guard, Write};
use ringscope_engine::sim::{Command, World};

/// Maximum number of items that a BatchGetItem request can name.
const MAX_READ: usize = 100;
/// Maximum number of items that a BatchWriteItem request can name.
const MAX_WRITTEN: usize = 25;
/// Maximum size of a response, and of its part that comes from one partition, in bytes. The keys of
/// items that do not fit are returned as unprocessed.
const MAX_BYTES: usize = 16 << 20;
const MAX_OF_PARTITION: usize = 1 << 20;

/// Lists by table, in the order in which the request names the tables.
type ByTable<T> = Vec<(String, T)>;

pub(super) fn by_table(lists: ByTable<Output>) -> Output {
    Output::Object(lists.into_iter().map(|(table, output)| (table.into(), output)).collect())
}

/// Refuses duplicate keys.
pub(crate) fn check_distinct<T: PartialEq>(keys: &[T]) -> Result<()> {
    match first_duplicate(keys).is_some() {
        true => Err(ApiError::validation("Provided list of item keys contains duplicates")),
        false => Ok(()),
    }
}

// Reads.

struct BatchGet {
    tables: Vec<TableReads>,
    detail: CapacityDetail,
}

struct TableReads {
    schema: TableSchema,
    reading: ReadOptions,
    keys: Vec<Key>,
    /// The other parameters for this table, which a request for the unprocessed keys needs as well.
    rest: Vec<(Box<str>, Output)>,
}

/// Refuses a table without a list of keys, or with an empty place in that list.
fn check_keys(input: Input<'_>) -> Result<()> {
    let refuse = |what: String| {
        let list = "The list of keys in RequestItems for BatchGetItem";
        Err(ApiError::validation(format!("{list} {what}")))
    };
    for (name, json) in input.map("RequestItems") {
        if matches!(json, Json::Null) {
            return refuse(format!("is required: {name} has empty list"));
        }
        let reads = Input::of(json, input.words);
        if reads.elements("Keys").iter().any(|key| matches!(key, Json::Null)) {
            return refuse(format!(
                "may not contain null or empty values: {name} has one or more empty keys"
            ));
        }
    }
    Ok(())
}

pub(in super::super) fn batch_get(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    check_keys(input)?;
    let mut parsed = Vec::new();
    let mut count = 0;
    for (name, reads) in input.structures_by_name("RequestItems") {
        check_mixture(reads, &["ProjectionExpression"], &["AttributesToGet"])?;
        let reading = ReadOptions::parse(reads)?;
        let keys = reads.elements("Keys").iter().map(|key| read_item(key, reads.words));
        let keys = keys.collect::<Result<Vec<Item>>>()?;
        check_distinct(&keys)?;
        count += keys.len();
        if count > MAX_READ {
            return Err(ApiError::validation("Too many items requested for the BatchGetItem call"));
        }
        parsed.push((name, reads, keys, reading));
    }
    let uses = |name: &str| parsed.iter().any(|(_, reads, ..)| reads.has(name));
    if uses("ProjectionExpression") && uses("AttributesToGet") {
        return Err(mixed(&["AttributesToGet"], &["ProjectionExpression"]));
    }
    let tables = parsed.into_iter().map(|(name, reads, keys, (consistent, projection))| {
        let schema = table(name, world)?;
        let keys = keys.iter().map(|key| key_of(schema, key)).collect::<Result<Vec<_>>>()?;
        check_distinct(&keys)?;
        let reading = ReadOptions::of(schema, consistent, projection)?;
        let rest = reads.members().iter().filter(|(name, _)| **name != *"Keys");
        let rest = rest.map(|(name, json)| (name.clone(), Output::of(json))).collect();
        Ok(TableReads { schema: schema.clone(), reading, keys, rest })
    });
    let tables = tables.collect::<Result<_>>()?;
    Ok(Box::new(BatchGet { tables, detail: CapacityDetail::of(input) }))
}

impl Work for BatchGet {
    fn commands(&self, client: ClientId) -> Vec<Command> {
        let requests = self.tables.iter().flat_map(|TableReads { reading, keys, .. }| {
            keys.iter().map(move |key| request(client, &reading.table, key, reading.action()))
        });
        requests.collect()
    }

    fn finish(&self, answers: &[Answer], _: &World) -> Result<Output> {
        let (mut responses, mut unprocessed) = (Vec::new(), Vec::new());
        let (mut capacity, mut bytes) = (Vec::new(), 0);
        let (mut failure, mut none_was_read) = (None, true);
        let mut answers = answers.iter();
        for reads in &self.tables {
            let (mut items, mut left) = (Vec::new(), Vec::new());
            let mut units = 0;
            let partitions = partitions::count(&reads.schema, None);
            let mut by_partition = vec![0; partitions as usize];
            for key in &reads.keys {
                let found = answers.next().map(|answer| reads.reading.item_in(answer));
                let position = reads.schema.item_key(key.clone()).position;
                let partition_bytes =
                    &mut by_partition[partition_at(position, partitions) as usize];
                match found.unwrap_or(Ok(None)) {
                    Ok(Some((item, _)))
                        if bytes + item.size() > MAX_BYTES
                            || *partition_bytes + item.size() > MAX_OF_PARTITION =>
                    {
                        left.push(key);
                    }
                    Ok(found) => {
                        let size = found.as_ref().map_or(0, |(item, _)| item.size());
                        none_was_read = false;
                        bytes += size;
                        *partition_bytes += size;
                        units += read_units(size, reads.reading.consistent);
                        items.extend(found.map(|(_, item)| Output::Item(item)));
                    }
                    Err(error) => {
                        failure = Some(error);
                        left.push(key);
                    }
                }
            }
            let name = reads.schema.name.to_string();
            if !left.is_empty() {
                unprocessed.push((name.clone(), reads.retry_request(&left)));
            }
            responses.push((name, Output::List(items)));
            let consumed = Consumed::of_table(units);
            capacity.extend(self.detail.describe(&reads.schema.name, &consumed));
        }
        let parts =
            vec![("Responses", by_table(responses)), ("UnprocessedKeys", by_table(unprocessed))];
        finished(failure.filter(|_| none_was_read), parts, capacity, None)
    }
}

impl TableReads {
    /// Returns the request for the unprocessed keys.
    fn retry_request(&self, left: &[&Key]) -> Output {
        let keys = left.iter().map(|key| Output::Item(Arc::new(key_item(&self.schema, key))));
        let keys = [("Keys".into(), Output::List(keys.collect()))];
        let rest = self.rest.iter().map(|(name, it)| (String::from(&**name).into(), it.clone()));
        Output::Object(keys.into_iter().chain(rest).collect())
    }
}

// Writes.

struct BatchWrite {
    tables: Vec<TableWrites>,
    detail: CapacityDetail,
    metrics: bool,
}

struct TableWrites {
    schema: TableSchema,
    /// Each key with its put or delete.
    writes: Vec<(Key, Write)>,
}

/// An element of a batch: the item to put, or the key of the one to delete.
enum Element {
    Put(Item),
    Delete(Item),
}

fn element(json: &Json<'_>) -> Result<Element> {
    let write = Input::of(json, MessageStyle::Old);
    match (write.inside("PutRequest"), write.inside("DeleteRequest")) {
        (Some(put), None) => {
            let item = put.item("Item")?;
            check_bytes(item.size())?;
            Ok(Element::Put(item))
        }
        (None, Some(delete)) => Ok(Element::Delete(delete.item("Key")?)),
        _ => Err(ApiError::validation(
            "Supplied AttributeValue has more than one datatypes set, must contain exactly one of \
             the supported datatypes",
        )),
    }
}

pub(in super::super) fn batch_write(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let by_table = input.map("RequestItems");
    if by_table.is_empty() {
        let message = "The requestItems parameter is required for BatchWriteItem";
        return Err(ApiError::validation(message));
    }
    let mut requested = Vec::new();
    for (name, json) in by_table {
        let Json::Array(elements) = json else { continue };
        requested.push((name, elements.iter().map(element).collect::<Result<Vec<_>>>()?));
    }
    if requested.iter().map(|(_, elements)| elements.len()).sum::<usize>() > MAX_WRITTEN {
        return Err(ApiError::validation("Too many items requested for the BatchWriteItem call"));
    }
    let tables = requested.into_iter().map(|(name, elements)| {
        let schema = table(name, world)?;
        let writes = elements.into_iter().map(|element| match element {
            Element::Put(item) => {
                let key = key_in_batch(schema, &item)?;
                check_bytes(schema.bytes_of(&item))?;
                Ok((key, Write::Put(Arc::new(item))))
            }
            Element::Delete(key) => Ok((key_of(schema, &key)?, Write::Delete)),
        });
        let writes: Vec<(Key, _)> = writes.collect::<Result<_>>()?;
        check_distinct(&writes.iter().map(|(key, _)| key).collect::<Vec<_>>())?;
        Ok(TableWrites { schema: schema.clone(), writes })
    });
    let tables = tables.collect::<Result<_>>()?;
    let metrics = input.text("ReturnItemCollectionMetrics") == Some("SIZE");
    Ok(Box::new(BatchWrite { tables, detail: CapacityDetail::of(input), metrics }))
}

impl Work for BatchWrite {
    fn commands(&self, client: ClientId) -> Vec<Command> {
        // The consumed capacity depends on the stored items.
        let guard = &(self.detail != CapacityDetail::Nothing).then_some(Guard::ReturnItems);
        let requests = self.tables.iter().flat_map(|TableWrites { schema, writes }| {
            writes.iter().map(move |(key, write)| {
                request(client, &schema.name, key, Action::Write(write.clone(), guard.clone()))
            })
        });
        requests.collect()
    }

    fn finish(&self, answers: &[Answer], _: &World) -> Result<Output> {
        let (mut unprocessed, mut sizes) = (Vec::new(), Vec::new());
        let (mut capacity, failure) = (Vec::new(), failure_of_writes(answers));
        let mut answers = answers.iter();
        for TableWrites { schema, writes } in &self.tables {
            let (mut left, mut collections) = (Vec::new(), Vec::new());
            let mut total = Consumed::default();
            for (key, write) in writes {
                let answer = answers.next();
                let before = match answer {
                    Some(Answer::Changed { before, .. }) => before.as_deref(),
                    _ => None,
                };
                match answer {
                    None | Some(Answer::Written { .. } | Answer::Changed { .. }) => {
                        total.add(consumed(schema, before, write.item().map(|it| &**it)));
                        collections.extend(self.metrics.then(|| metrics_of(schema, key)).flatten());
                    }
                    Some(_) => left.push(retry_request(schema, key, write.item())),
                }
            }
            if !left.is_empty() {
                unprocessed.push((schema.name.to_string(), Output::List(left)));
            }
            if !collections.is_empty() {
                sizes.push((schema.name.to_string(), Output::List(collections)));
            }
            capacity.extend(self.detail.describe(&schema.name, &total));
        }
        let sizes = (!sizes.is_empty()).then(|| by_table(sizes));
        let parts = vec![("UnprocessedItems", by_table(unprocessed))];
        finished(failure, parts, capacity, sizes)
    }
}

/// Returns the error of a batch in which no write has succeeded. A 503 or throttling promises that
/// nothing was stored, so the error of a write that may have been stored comes first.
fn failure_of_writes(answers: &[Answer]) -> Option<ApiError> {
    let is_written = |it: &Answer| matches!(it, Answer::Written { .. } | Answer::Changed { .. });
    let last = answers.last().filter(|_| !answers.iter().any(is_written))?;
    let is_unknown = |it: &&Answer| matches!(it, Answer::Failed(why) if why.leaves_write_unknown());
    let unknown = answers.iter().find(is_unknown).filter(|_| !mutated(Mutation::BatchHasLastError));
    Some(unexpected(unknown.unwrap_or(last)))
}

/// Returns the request for an unprocessed write.
fn retry_request(schema: &TableSchema, key: &Key, item: Option<&Arc<Item>>) -> Output {
    let (request, name, value) = match item {
        Some(item) => ("PutRequest", "Item", Arc::clone(item)),
        None => ("DeleteRequest", "Key", Arc::new(key_item(schema, key))),
    };
    object([(request, Some(object([(name, Some(Output::Item(value)))])))])
}

/// Returns the response of a batch. `failure` is the error to return instead, if every request of
/// the batch failed.
fn finished(
    failure: Option<ApiError>,
    parts: Vec<(&'static str, Output)>,
    capacity: Vec<Output>,
    sizes: Option<Output>,
) -> Result<Output> {
    if let Some(error) = failure {
        return Err(error);
    }
    let parts = parts.into_iter().map(|(name, part)| (name, Some(part)));
    let capacity = nonempty_list(capacity);
    Ok(object(parts.chain([("ItemCollectionMetrics", sizes), ("ConsumedCapacity", capacity)])))
}
