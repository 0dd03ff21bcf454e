//! The keys that a request has accessed, as contributor insights count them (Developer Guide,
//! "CloudWatch contributor insights for DynamoDB: How it works").
//!
//! A query counts for its partition key alone, and a scan for no key. A local index counts as its
//! table.
//!
//! Caveat: a plain put or delete does not read the item that it replaces. So neither that item's
//! size nor its index entries are counted.

use std::sync::Arc;

use super::consumed;
use ringscope_engine::data::ordered::decode_all;
use ringscope_engine::data::{
    HalfUnits, IndexSchema, Item, KeyAttribute, KeyValue, TableName, TableSchema, read_units,
    write_units,
};
use ringscope_engine::protocol::{
    Action, Answer, ClientRequest, PageRequest, Span, Transacted, Transaction, Verdict,
};
use ringscope_engine::sim::World;
use ringscope_engine::storage::ItemKey;

/// A write unit counts as this many read units.
const WRITE_WEIGHT: u64 = 3;

/// The use of a key by one request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Access {
    /// The table, or a global index as `TABLE/INDEX`.
    pub source: TableName,
    /// The values of the partition key, and those of the sort key if one item was accessed.
    pub partition: Vec<KeyValue>,
    pub sort: Vec<KeyValue>,
    /// `ConsumedThroughputUnits`; `None` if the request was throttled.
    pub units: Option<HalfUnits>,
}

impl Access {
    /// Returns the accesses of a request that has this answer.
    pub fn all_of(request: &ClientRequest, answer: &Answer, world: &World) -> Vec<Self> {
        let mut found = Accesses { all: Vec::new(), world };
        let (key, action) = (&request.key, &request.action);
        match (action, answer) {
            (Action::Page(page), _) => found.query(page, answer),
            (Action::Transact(parts), Answer::Transacted(done)) => found.transaction(parts, done),
            (Action::Transact(_), _) => {}
            (_, Answer::Failed(failure)) if failure.is_throttling() => found.item(key, None),
            (_, Answer::Read { item, .. }) => {
                found.item(key, Some(read_units(size(item), *action == Action::GetConsistent)));
            }
            (_, Answer::Written { .. }) => found.write(key, [None, action.item()], 1),
            (_, Answer::Changed { before, after, .. }) => {
                found.write(key, [before.as_ref(), after.as_ref()], 1);
            }
            (_, Answer::ConditionFailed { item, .. }) => {
                found.item(key, Some(WRITE_WEIGHT * write_units(size(item))));
            }
            _ => {}
        }
        found.all
    }
}

fn size(item: &Option<Arc<Item>>) -> usize {
    item.as_deref().map_or(0, Item::size)
}

struct Accesses<'w> {
    all: Vec<Access>,
    world: &'w World,
}

impl Accesses<'_> {
    fn item(&mut self, key: &ItemKey, units: Option<HalfUnits>) {
        let (source, key) = (key.table().clone(), key.key());
        let sort = key.sort().into_iter().cloned().collect();
        self.all.push(Access { source, partition: vec![key.partition().clone()], sort, units });
    }

    /// `times`: how often the table's own units are charged.
    fn write(&mut self, key: &ItemKey, images: [Option<&Arc<Item>>; 2], times: u64) {
        let Some(schema) = self.world.table(key.table()) else { return };
        let [before, after] = images.map(|item| item.map(|item| &**item));
        let used = consumed(schema, before, after);
        let local = used.indexes.iter().filter(|(_, is_local, _)| *is_local);
        let units = times * used.table + local.map(|(.., units)| units).sum::<HalfUnits>();
        self.item(key, Some(WRITE_WEIGHT * units));
        for index in schema.indexes.iter().filter(|index| index.is_global()) {
            let written = used.indexes.iter().find(|(name, ..)| **name == *index.name.as_str());
            let Some((.., units)) = written else { continue };
            let [old, new] = [before, after].map(|item| entry(schema, index, item?));
            match (old, new) {
                // The entry moves: the old one is deleted, and a new one is put.
                (Some(old), Some(new))
                    if (&old.partition, &old.sort) != (&new.partition, &new.sort) =>
                {
                    self.all.extend([old, new]);
                }
                (old, new) => {
                    let units = Some(WRITE_WEIGHT * units);
                    self.all.extend(new.or(old).map(|entry| Access { units, ..entry }));
                }
            }
        }
    }

    fn query(&mut self, page: &PageRequest, answer: &Answer) {
        let Span::Collection { partition, .. } = &page.span else { return };
        let units = match answer {
            Answer::Page(read) => Some(read_units(read.size as usize, page.is_consistent())),
            Answer::Failed(failure) if failure.is_throttling() => None,
            _ => return,
        };
        let index = page.source.as_index();
        let index = index.and_then(|(table, index)| self.world.table(&table)?.index(&index));
        // Several values of a partition key are encoded as one.
        let partition = match (index, partition) {
            (Some(index), KeyValue::B(bytes)) if index.partition.len() > 1 => {
                decode_all(bytes).unwrap_or_default()
            }
            _ => vec![partition.clone()],
        };
        self.all.push(Access { source: page.source.clone(), partition, sort: Vec::new(), units });
    }

    /// A transaction reads or writes each item twice: to prepare, and to commit.
    fn transaction(&mut self, transaction: &Transaction, outcome: &Transacted) {
        for (at, part) in transaction.parts.iter().enumerate() {
            match outcome {
                Transacted::Written { items, .. } => {
                    let Some((before, after)) = items.get(at) else { continue };
                    self.write(&part.key, [before.as_ref(), after.as_ref()], 2);
                }
                Transacted::Read(items) => {
                    let units = 2 * read_units(items.get(at).map_or(0, size), true);
                    self.item(&part.key, Some(units));
                }
                Transacted::Cancelled(verdicts) if matches!(verdicts.get(at), Some(Verdict::Failed(it)) if it.is_throttling()) =>
                {
                    self.item(&part.key, None);
                }
                _ => {}
            }
        }
    }
}

/// Returns the write of an item's entry in a global index; `None` if it has no entry.
fn entry(schema: &TableSchema, index: &IndexSchema, item: &Item) -> Option<Access> {
    let entry = index.entry(schema, item)?;
    let values = |attributes: &[KeyAttribute]| {
        let value = |key: &KeyAttribute| KeyValue::try_from(entry.get(&key.name)?.clone()).ok();
        attributes.iter().map(value).collect::<Option<Vec<_>>>()
    };
    Some(Access {
        source: TableName::of_index(&schema.name, &index.name),
        partition: values(&index.partition)?,
        sort: values(&index.sort)?,
        units: Some(WRITE_WEIGHT * write_units(entry.size())),
    })
}
