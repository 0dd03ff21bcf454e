//! The history of a table, from the change logs of all nodes. Reading it takes no virtual time and
//! no messages, so it can be viewed before a restore.
//!
//! ```text
//!   earliest                 t                         now
//!      ├──────────┬──────────┼────────┬────────────────┤
//!      k  v1      │v2        │        │v4                   as of t: v2
//!      l          │          │        │v1                   as of t: not there yet
//! ```
//!
//! Caveats: a restore reads from a quorum, this from all nodes. They differ in writes that were
//! never acknowledged, and where change logs were lost with their disks.

use std::sync::Arc;

use crate::base::Date;
use crate::data::{Item, Key, TableSchema};
use crate::sim::World;
use crate::storage::{ItemKey, Version, drop_ineffective};

/// An item from a time on; `None` if it did not exist.
pub type ItemState = (Date, Option<Arc<Item>>);

/// The history of one item, oldest first.
#[derive(Clone, Debug, PartialEq)]
pub struct ItemHistory {
    pub key: Key,
    pub turns: Vec<ItemState>,
}

impl ItemHistory {
    /// Returns the item as of a time. A write at that very time counts.
    pub fn at(&self, at: Date) -> Option<&Arc<Item>> {
        self.turns.iter().rfind(|(since, _)| *since <= at)?.1.as_ref()
    }

    pub fn now(&self) -> Option<&Arc<Item>> {
        self.turns.last()?.1.as_ref()
    }
}

/// The history of a table.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct TableHistory {
    /// The earliest time to which the table can be restored.
    pub earliest: Date,
    /// Number of items that exist and have not changed since then.
    pub steady: usize,
    /// The history of all other items, in ring order.
    pub lives: Vec<ItemHistory>,
}

impl TableHistory {
    /// Returns each time at which an item changed, earliest first.
    pub fn changes(&self) -> Vec<Date> {
        let turns = self.lives.iter().flat_map(|life| &life.turns);
        let mut all: Vec<_> =
            turns.map(|(since, _)| *since).filter(|since| *since > self.earliest).collect();
        all.sort();
        all.dedup();
        all
    }

    /// Returns the number of items at a time.
    pub fn items_at(&self, at: Date) -> usize {
        self.steady + self.lives.iter().filter(|life| life.at(at).is_some()).count()
    }
}

impl World {
    /// Returns the history of a table as far back as it can be restored; `None` without
    /// point-in-time recovery.
    pub fn past_of(&self, schema: &TableSchema) -> Option<TableHistory> {
        let earliest = self.earliest_restorable(schema)?;
        let held = self.machines.stored_in(&schema.name);
        let held = held.map(|(_, key, held)| (key, held.newest()));
        let stores = self.machines.stores();
        let past = stores.flat_map(|store| store.changes().of_table(&schema.name));
        let mut known: Vec<(&ItemKey, &Version)> = held.chain(past).collect();
        known.sort_by(|(a, one), (b, other)| (a, one.stamp).cmp(&(b, other.stamp)));
        known.dedup_by(|(a, one), (b, other)| a == b && one.stamp == other.stamp);
        let mut past = TableHistory { earliest, ..TableHistory::default() };
        for of_one in known.chunk_by(|(a, _), (b, _)| a == b) {
            let key = of_one[0].0.key();
            let life = ItemHistory {
                key: key.clone(),
                turns: turns(of_one.iter().map(|(_, version)| *version).collect()),
            };
            let is_steady = life.turns.last().is_none_or(|(since, _)| *since <= earliest);
            match (is_steady, life.now()) {
                (true, Some(_)) => past.steady += 1,
                (true, None) => {}
                (false, _) => past.lives.push(life),
            }
        }
        Some(past)
    }
}

/// Converts the versions of an item, in the order of their stamps, to its history.
fn turns(mut versions: Vec<&Version>) -> Vec<ItemState> {
    drop_ineffective(&mut versions);
    let mut turns: Vec<ItemState> = Vec::with_capacity(versions.len());
    for (at, version) in versions.iter().enumerate() {
        let since = Date(version.effective().clock_us());
        // A TTL deletion is later than its stamp. If the item
        // was written again before that, the deletion changed nothing.
        if versions.get(at + 1).is_none_or(|next| since.0 <= next.stamp.time.clock_us()) {
            turns.push((since, version.item.clone()));
        }
    }
    turns
}
