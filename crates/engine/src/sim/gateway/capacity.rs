//! Throttling: a token bucket for the reads, and one for the writes, of each table and global index
//! with a limit. Unused units are kept for 300 seconds (Developer Guide, "Burst and adaptive
//! capacity").
//!
//! The cost of a request is known only from its response. So a request is admitted while any units
//! are left, pays an estimate at once, and the difference later.
//!
//! Buckets fill by the date, because the virtual time of a server runs ahead of its clients' clocks.
//!
//! Caveat: a plain put or delete does not read the item that it replaces, and is charged as if there
//! were none.

use serde::{Deserialize, Serialize};

use crate::base::Date;
use crate::data::{HalfUnits, IndexSchema, Item, TableName, TableSchema, read_units, write_units};
use crate::protocol::{Action, Answer, ClientRequest, Failure, Tables, Transacted};
use crate::storage::ItemKey;

const BURST_SECONDS: i64 = 300;
/// Balances are in millionths of a unit: a unit per second adds one in a microsecond.
const UNIT: i64 = 1_000_000;

/// The buckets that have been used.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::sim) struct Accounts(Vec<Bucket>);

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Bucket {
    source: TableName,
    is_for_writes: bool,
    /// Units per second.
    rate: u32,
    balance: i64,
    filled: Date,
}

/// A table, or one of its global indexes.
type Source<'a> = (&'a TableSchema, Option<&'a IndexSchema>);

impl Accounts {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn forget(&mut self, table: &TableName) {
        self.0.retain(|bucket| !bucket.source.belongs_to(table));
    }

    /// Returns why there is no capacity for an item. A write also needs that of all global indexes.
    pub fn lack(
        &mut self,
        (key, is_write): (&ItemKey, bool),
        tables: &Tables,
        now: Date,
    ) -> Option<Failure> {
        let source @ (schema, _) = source_of(key, tables)?;
        let mut is_empty =
            |source| self.bucket(source, is_write, now).is_some_and(|it| it.balance <= 0);
        if is_empty(source) {
            return Some(Failure::Throttled);
        }
        let mut indexes = schema.indexes.iter();
        let at = indexes.position(|it| is_write && it.is_global() && is_empty((schema, Some(it))));
        at.map(|at| Failure::IndexThrottled(at as u8))
    }

    /// Charges the estimate for a request, or replaces that by the cost of its answer.
    pub fn charge(
        &mut self,
        request: &ClientRequest,
        answer: Option<&Answer>,
        tables: &Tables,
        now: Date,
    ) {
        let is_write = request.action.is_write();
        for (part, key) in request.keys().enumerate() {
            let Some((schema, read)) = source_of(key, tables) else { continue };
            let written = schema.indexes.iter().filter(|index| is_write && index.is_global());
            for index in [read].into_iter().chain(written.map(Some)) {
                let Some(bucket) = self.bucket((schema, index), is_write, now) else { continue };
                let cost = |answer| cost((schema, index), &request.action, part, answer) as i64;
                let halves = cost(answer) - answer.map_or(0, |_| cost(None));
                bucket.balance = bucket.balance.saturating_sub(halves * (UNIT / 2));
            }
        }
    }

    /// Returns a bucket, filled up to now; `None` if there is no limit.
    fn bucket(
        &mut self,
        (schema, index): Source<'_>,
        is_for_writes: bool,
        now: Date,
    ) -> Option<&mut Bucket> {
        let rate = schema.units_per_second(index, is_for_writes)?;
        let rate = u32::try_from(rate.max(1)).unwrap_or(u32::MAX);
        let (source, second) = (schema.source(index), i64::from(rate) * UNIT);
        let name = (&source, is_for_writes);
        let found = self.0.binary_search_by(|it| (&it.source, it.is_for_writes).cmp(&name));
        let at = found.unwrap_or_else(|at| {
            let seconds = if schema.settings.throughput.is_some() { BURST_SECONDS } else { 1 };
            let balance = seconds * second;
            self.0.insert(at, Bucket { source, is_for_writes, rate, balance, filled: now });
            at
        });
        let bucket = &mut self.0[at];
        let earned = (now.since(bucket.filled).0 as i64).saturating_mul(rate.into());
        bucket.balance = bucket.balance.saturating_add(earned).min(BURST_SECONDS * second);
        if rate > bucket.rate {
            // Raised capacity can be used at once.
            bucket.balance = bucket.balance.max(second);
        }
        (bucket.rate, bucket.filled) = (rate, now);
        Some(bucket)
    }
}

pub(super) fn source_of<'a>(key: &ItemKey, tables: &'a Tables) -> Option<Source<'a>> {
    if let Some(schema) = tables.get(key.table()) {
        return Some((schema, None));
    }
    let (table, index) = key.table().as_index()?;
    tables.get(&table).map(|schema| (schema, schema.index(&index)))
}

/// Returns the cost of a request, or of one part of a transaction. Without an answer, it is an
/// estimate.
pub(super) fn cost(
    source: Source<'_>,
    action: &Action,
    part: usize,
    answer: Option<&Answer>,
) -> HalfUnits {
    let (put, times) = match action {
        // A transaction prepares each item, and then commits it.
        Action::Transact(transaction) => (transaction.parts[part].change.write.item(), 2),
        action => (action.item(), 1),
    };
    let estimate = [None, put];
    let items = match (action, answer) {
        (_, Some(Answer::Failed(_))) => return 0,
        (Action::Page(page), Some(Answer::Page(found))) => {
            return read_units(found.size as usize, page.is_consistent());
        }
        (_, Some(Answer::Read { item, .. } | Answer::ConditionFailed { item, .. })) => {
            [item.as_ref(); 2]
        }
        (_, Some(Answer::Changed { before, after, .. })) => [before.as_ref(), after.as_ref()],
        (_, Some(Answer::Transacted(outcome))) => match &**outcome {
            Transacted::Written { items, .. } => {
                items.get(part).map_or(estimate, |it| [it.0.as_ref(), it.1.as_ref()])
            }
            Transacted::Read(items) => [items.get(part).and_then(Option::as_ref); 2],
            _ => [put; 2],
        },
        _ => estimate,
    };
    let [before, after] = items.map(|item| item.map(|item| &**item));
    let size = before.map_or(0, Item::size).max(after.map_or(0, Item::size));
    match source {
        _ if !action.is_write() => times * read_units(size, *action != Action::Get),
        (schema, Some(index)) => index.write_units(schema, before, after),
        (schema, None) => {
            let local = schema.indexes.iter().filter(|index| !index.is_global());
            let local: HalfUnits = local.map(|it| it.write_units(schema, before, after)).sum();
            times * write_units(size) + local
        }
    }
}
