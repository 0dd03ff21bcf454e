//! The change log: replaced versions of tables with point-in-time recovery.
//!
//! ```text
//!   held        k: v4                       what reads return
//!   change log  k: v1  v2  v3               replaced versions, ordered by stamp
//!                      └── as of t: the version with the greatest stamp up to t, here or held
//! ```
//!
//! A version that arrives too late to be held goes to the log as well: it was acknowledged like any
//! other, and as of its own time it is the newest one. So does a collected tombstone: without it,
//! the item would reappear as of a time after its delete.
//!
//! Must not depend on: which times are restored, which owners have to be asked.
//!
//! Caveats: `since` is a promise about this node alone: from that time on, the log has every
//! version that was the newest one on this node.

use super::items::Items;
use super::{Held, ItemKey, Record, RingMap, Version};
use crate::base::{Mutation, SortedMap, mutated};
use crate::causality::{HybridTime, Stamp};
use crate::data::TableName;

/// Replaced versions, for tables with point-in-time recovery.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ChangeLog {
    /// The recorded tables, and the time from which on each one's log is complete.
    since: SortedMap<TableName, HybridTime>,
    /// The versions of an item, ordered by stamp.
    past: RingMap<Vec<Version>>,
    versions: usize,
    bytes: u64,
    /// Versions that were replaced before this time have been dropped.
    horizon: HybridTime,
}

impl ChangeLog {
    /// The `since` of a table whose log was lost with the disk: it is complete from no time on.
    pub const NEVER: HybridTime = HybridTime::MAX;

    /// The time from which on a table's log is complete; none if the table is not recorded.
    /// Versions that were replaced before [`ChangeLog::horizon`] are missing all the same.
    pub fn since(&self, table: &TableName) -> Option<HybridTime> {
        self.since.get(table).copied()
    }

    /// Whether a table is recorded.
    pub(super) fn keeps(&self, table: &TableName) -> bool {
        !self.since.is_empty() && self.since.contains_key(table)
    }

    /// The recorded tables, with the time from which on each one's log is complete.
    pub fn tables(&self) -> impl Iterator<Item = (&TableName, HybridTime)> {
        self.since.iter().map(|(table, since)| (table, *since))
    }

    /// Versions that were replaced before this time have been dropped.
    pub fn horizon(&self) -> HybridTime {
        self.horizon
    }

    /// Starts recording a table, complete from `since` on; or stops it and drops its versions.
    pub(super) fn keep(&mut self, table: &TableName, since: Option<HybridTime>) {
        match since {
            Some(since) => drop(self.since.insert(table.clone(), since)),
            None => {
                self.since.remove(table);
                self.forget(|key| key.table() == table);
            }
        }
    }

    /// Whether this version, which is not held, belongs in the log and is not there yet.
    pub(super) fn lacks(&self, key: &ItemKey, stamp: Stamp) -> bool {
        let is_new = |past: &Vec<Version>| match mutated(Mutation::CutByArrival) {
            true => past.iter().all(|it| it.stamp != stamp),
            false => past.binary_search_by_key(&stamp, |it| it.stamp).is_err(),
        };
        self.keeps(key.table()) && self.past.get(key).is_none_or(is_new)
    }

    /// Adds a version that is not held, or no longer.
    pub(super) fn push(&mut self, key: &ItemKey, version: Version) {
        if !self.lacks(key, version.stamp) {
            return;
        }
        self.versions += 1;
        self.bytes += version.item_size();
        let past = self.past.entry(key.clone()).or_default();
        let place = match mutated(Mutation::CutByArrival) {
            true => past.len(),
            false => past.partition_point(|other| other.stamp < version.stamp),
        };
        past.insert(place, version.without_ancestors());
    }

    /// Returns the newest version of an item in the log that was not stamped later than `at`.
    pub(super) fn as_of(&self, key: &ItemKey, at: HybridTime) -> Option<&Version> {
        self.past.get(key)?.iter().rev().find(|version| version.stamp.time <= at)
    }

    /// The logged versions by item, in the order of the ring.
    pub(super) fn names(&self) -> &RingMap<Vec<Version>> {
        &self.past
    }

    /// The logged versions of an item, oldest first.
    pub fn of(&self, key: &ItemKey) -> &[Version] {
        self.past.get(key).map_or(&[], Vec::as_slice)
    }

    /// The logged versions of a table, in the order of the ring, then by stamp.
    pub fn of_table(&self, table: &TableName) -> impl Iterator<Item = (&ItemKey, &Version)> {
        let of_it = self.past.iter().filter(move |(key, _)| key.table() == table);
        of_it.flat_map(|(key, past)| past.iter().map(move |version| (key, version)))
    }

    /// Drops the versions that were replaced before the horizon. Those that were current at the
    /// horizon stay.
    pub(super) fn trim(&mut self, horizon: HybridTime, held: &Items) {
        self.horizon = self.horizon.max(horizon);
        self.drop_oldest(&|key, past| needed_from(past, held.get(key), horizon));
    }

    /// Drops the logged versions of some items.
    pub(super) fn forget(&mut self, gone: impl Fn(&ItemKey) -> bool) {
        self.drop_oldest(&|key, past| if gone(key) { past.len() } else { 0 });
    }

    /// Drops so many versions of each item.
    fn drop_oldest(&mut self, count: &dyn Fn(&ItemKey, &[Version]) -> usize) {
        let counts = self.past.iter().map(|(key, past)| (key, count(key, past)));
        let counts =
            counts.filter(|(_, count)| *count > 0).map(|(key, count)| (key.clone(), count));
        for (key, count) in counts.collect::<Vec<_>>() {
            let mut past = self.past.remove(&key).unwrap_or_default();
            self.versions -= count;
            self.bytes -= past.drain(..count).map(|it| it.item_size()).sum::<u64>();
            if !past.is_empty() {
                self.past.insert(key, past);
            }
        }
    }

    /// Drops the logged versions of one item.
    pub(super) fn forget_item(&mut self, key: &ItemKey) {
        for version in self.past.remove(key).unwrap_or_default() {
            self.versions -= 1;
            self.bytes -= version.item_size();
        }
    }

    /// Stops recording a table, and drops its versions.
    pub(super) fn forget_table(&mut self, table: &TableName) {
        if self.since.contains_key(table) {
            self.keep(table, None);
        }
    }

    /// Number of versions in the log.
    pub fn len(&self) -> usize {
        self.versions
    }

    pub fn is_empty(&self) -> bool {
        self.versions == 0
    }

    /// Their size in bytes, as DynamoDB counts them.
    pub fn bytes(&self) -> u64 {
        self.bytes
    }

    /// All logged versions by item, in the order of the ring, and those of an item oldest first.
    pub fn iter(&self) -> impl Iterator<Item = (&ItemKey, &[Version])> {
        self.past.iter().map(|(key, past)| (key, past.as_slice()))
    }

    /// Records whose replay gives this log without its versions.
    pub(super) fn facts(&self) -> impl Iterator<Item = Record> {
        let tables = self
            .since
            .iter()
            .map(|(table, since)| Record::Keeps { table: table.clone(), since: Some(*since) });
        let horizon = (self.horizon > HybridTime::default()).then_some(self.horizon);
        tables.chain(horizon.map(Record::Trimmed))
    }
}

/// How many of an item's oldest logged versions can be dropped, if no read is as of a time before
/// the horizon.
fn needed_from(past: &[Version], held: Option<&Held>, horizon: HybridTime) -> usize {
    let held = held.map(Held::newest).filter(|version| version.stamp.time <= horizon);
    let base = past.iter().rposition(|version| version.stamp.time <= horizon);
    // The version that was current at the horizon is the first one needed. If that is a tombstone,
    // it is not needed either: an item without a version did not exist.
    let base = held.map(|held| past.partition_point(|it| it.stamp < held.stamp)).or(base);
    let Some(base) = base else { return 0 };
    let Some(gone) = held.or(past.get(base)).filter(|it| it.is_tombstone()) else { return base };
    // An expired version was current until its sweep.
    match base.checked_sub(1).filter(|_| gone.effective() > horizon) {
        Some(before) => before,
        None => base + usize::from(held.is_none()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::data::Key;
    use crate::storage::Store;
    use std::sync::Arc;

    fn version(at: u64, is_there: bool) -> Version {
        Version::new(Stamp::at(at), is_there.then(Arc::default))
    }

    fn key() -> ItemKey {
        ItemKey::new(TableName::new("Tab").unwrap(), Key::from_text("k").unwrap())
    }

    fn as_of(store: &Store, at: u64) -> Option<u64> {
        let held = store.as_of(&key(), HybridTime::of_clock(at))?;
        Some(held.stamp().time.clock_us())
    }

    /// A store that has recorded the table since 10, and was given these versions in this order.
    fn store(versions: &[u64]) -> Store {
        let mut store = Store::default();
        let (table, since) = (key().table().clone(), Some(HybridTime::of_clock(10)));
        store.replay(&Record::Keeps { table, since });
        for at in versions {
            store.replay(&Record::Own { key: key(), version: version(*at, at % 10 != 9) });
        }
        store
    }

    #[test]
    fn as_of_returns_the_greatest_stamp_up_to_that_time() {
        let orders = [[20, 30, 40], [40, 20, 30], [30, 40, 20]];
        for order in orders {
            let store = store(&order);
            let seen = [19, 20, 29, 30, 39, 40, 99].map(|at| as_of(&store, at));
            let (a, b, c) = (Some(20), Some(30), Some(40));
            assert_eq!(seen, [None, a, a, b, b, c, c], "{order:?}");
            assert_eq!(store.changes().len(), 2);
        }
    }

    #[test]
    fn a_collected_tombstone_is_remembered() {
        let mut store = store(&[20, 29]);
        assert!(store.collect(&key(), version(29, false).stamp));
        assert_eq!((as_of(&store, 25), as_of(&store, 50)), (Some(20), Some(29)));
    }

    #[test]
    fn trimming_keeps_the_version_that_was_current_at_the_horizon() {
        let horizon = |at| Record::Trimmed(HybridTime::of_clock(at));
        let mut log = store(&[20, 30, 40]);
        log.replay(&horizon(35));
        assert_eq!((as_of(&log, 35), as_of(&log, 25)), (Some(30), None));
        assert_eq!(log.changes().horizon(), HybridTime::of_clock(35));
        log.replay(&horizon(40));
        assert_eq!((log.changes().len(), log.changes().bytes()), (0, 0));
        let mut gone = store(&[20, 29, 40]);
        gone.replay(&horizon(35));
        assert_eq!((gone.changes().len(), as_of(&gone, 36)), (0, None));
    }

    #[test]
    fn replaying_the_records_of_a_store_restores_it() {
        let mut store = store(&[40, 20, 30]);
        store.replay(&Record::Trimmed(HybridTime::of_clock(25)));
        let mut again = Store::default();
        store.records().for_each(|record| again.replay(&record));
        assert_eq!(again, store);
    }
}
