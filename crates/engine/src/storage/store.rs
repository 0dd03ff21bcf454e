//! The store of a node: versions of the items that it owns, and hints for other owners.

use std::collections::btree_map::Entry;
use std::ops::Bound;

use super::items::{Items, Merged};
use super::ring_map::is_ordered;
use super::version::Size;
use super::{
    Applied, BallotBook, ChangeLog, ClusterState, Held, Hints, ItemKey, Proposals, Record, Version,
};
use crate::base::{Mutation, NodeId, SortedMap, mutated};
use crate::causality::{Dot, HybridTime, Stamp};
use crate::data::{TableName, TableSchema};
use crate::ring::Token;

/// The indexes that a disk knows, by the name of their entries: the number of the definition, and
/// whether the index is filled (see [`Record::Indexed`]).
pub type IndexBook = SortedMap<TableName, (u64, bool)>;

/// The versions of all items, ordered by ring position, and all else that the log records.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Store {
    pub(super) items: Items,
    hints: Hints,
    ballots: BallotBook,
    proposals: Proposals,
    /// Tombstones and ballots up to this time may have been collected.
    floor: HybridTime,
    cluster_state: ClusterState,
    indexes: IndexBook,
    pub(super) changes: ChangeLog,
    /// Versions of items, without hints.
    version_count: usize,
    item_count: usize,
    bytes: u64,
}

impl Store {
    /// Approximate memory for the entry of one item, without the item itself.
    pub const ENTRY_BYTES: usize = 3 * (size_of::<ItemKey>() + size_of::<Held>()) / 2;

    /// Returns about how many bytes a copy takes beside an earlier one. So many `replicas` share
    /// each item.
    pub(crate) fn weight_beside(&self, earlier: Option<&Self>, replicas: usize) -> usize {
        let entries = self.hints.len() + self.ballots.len() + self.changes.names().len();
        self.items.weight_beside(earlier.map(|it| &it.items), replicas)
            + (entries + self.indexes.len()) * Self::ENTRY_BYTES
            + self.changes.len() * size_of::<Version>()
    }

    /// Applies a record of the log.
    pub fn replay(&mut self, record: &Record) {
        match record {
            Record::Own { key, version } => {
                self.apply(key, version.clone(), |_, _| {});
            }
            Record::Hint { owner, key, version } => {
                self.keep_hint(*owner, key, version.clone());
            }
            Record::HandedOver { owner, versions } => {
                for (key, dot) in versions.iter() {
                    self.hints.drop_versions(*owner, key, &[*dot]);
                }
            }
            Record::Collected { key, stamp } => {
                self.collect(key, *stamp);
            }
            Record::Floor(time) => self.raise_floor(*time),
            Record::Topology(lists) => self.cluster_state.follow(lists),
            Record::EpochBallot { follows, acceptor } => {
                self.cluster_state.vote(*follows, acceptor)
            }
            Record::Streamed(epoch) => self.cluster_state.streamed = Some(*epoch),
            Record::Dropped { key, dots } => {
                self.drop_stray(key, dots);
            }
            Record::Promised { key, ballot } => self.promise(key, *ballot),
            Record::Accepted { key, ballot } => self.accept(key, *ballot),
            Record::Released { key, ballot } => {
                if !mutated(Mutation::BallotsReleasedEarly) {
                    self.raise_floor(ballot.time);
                }
                if self.has_only_ballots(key) {
                    self.ballots.release(key, *ballot);
                }
            }
            Record::Proposed { key, version } => self.propose(key.clone(), version.clone()),
            Record::Indexed { index, definition, filled } => {
                self.indexes.insert(index.clone(), (*definition, *filled));
            }
            Record::Discarded(table) => {
                self.discard(table);
            }
            Record::Keeps { table, since } => self.changes.keep(table, *since),
            Record::Past { key, version } => self.changes.push(key, version.clone()),
            Record::Trimmed(horizon) => self.changes.trim(*horizon, &self.items),
        }
    }

    /// Drops an item that this node no longer owns, if an owner has acknowledged all versions held
    /// here. Returns what was dropped. Its proposals go in any case: the new owner has fetched them.
    pub fn drop_stray(&mut self, key: &ItemKey, dots: &[Dot]) -> Option<Held> {
        self.proposals.forget(&|other| other == key);
        let held = self.items.get(key)?;
        let is_all = held.versions().iter().all(|version| dots.contains(&version.dot()));
        let held = is_all.then(|| self.items.remove(key)).flatten()?;
        self.resize(held.size(), Size::default());
        self.changes.forget_item(key);
        Some(held)
    }

    /// Drops the items of a table in a [range](Store::range), with their replaced versions.
    pub(crate) fn remove_range(&mut self, table: &TableName, from: Token, to: Token) {
        for key in self.names_of(table, from, to).cloned().collect::<Vec<_>>() {
            let size = self.items.remove(&key).map(|held| held.size());
            self.resize(size.unwrap_or_default(), Size::default());
            self.changes.forget_item(&key);
        }
    }

    /// The cluster configuration on the disk.
    pub fn cluster_state(&self) -> &ClusterState {
        &self.cluster_state
    }

    /// Returns the store after its disk was wiped: empty but for the cluster configuration.
    pub fn wiped(self) -> Self {
        let cluster_state = ClusterState { streamed: None, ..self.cluster_state };
        Self { cluster_state, ..Self::default() }
    }

    /// Keeps `version` if it is new here, and calls `changed` with the versions held before and
    /// after.
    pub fn apply(
        &mut self,
        key: &ItemKey,
        version: Version,
        changed: impl FnOnce(Option<&Held>, &Held),
    ) -> Applied {
        for ancestor in version.ancestors() {
            self.changes.push(key, ancestor.into());
        }
        if !self.proposals.is_empty() {
            let ended = self.proposals.take_up_to(key, version.stamp).into_iter();
            ended.filter(|it| it.stamp < version.stamp).for_each(|it| self.keep_as_past(key, it));
        }
        let (place, live, order) = self.items.entry(key);
        let (removed, added) = match place {
            Entry::Vacant(place) => {
                let held = place.insert(version.into());
                changed(None, held);
                order.change(key, None, Some(held));
                (Size::default(), held.size())
            }
            Entry::Occupied(mut place) => {
                let held = place.get_mut();
                let outcome = held.outcome_of(&version);
                // It comes too late to be current. It was acknowledged all the same, and reads as
                // of an earlier time need it.
                if outcome == Applied::Superseded && !mutated(Mutation::LateForgotten) {
                    self.changes.push(key, version);
                    return outcome;
                }
                if outcome != Applied::Stored {
                    return outcome;
                }
                let (before, removed) = (held.clone(), held.size());
                held.take(version);
                changed(Some(&before), held);
                order.change(key, Some(&before), Some(held));
                let sizes = (removed, held.size());
                if self.changes.keeps(key.table()) {
                    self.changes.push(key, before.newest().clone());
                }
                sizes
            }
        };
        live.resize(removed, added);
        self.resize(removed, added);
        Applied::Stored
    }

    /// Keeps a version that was accepted in a round, apart from the stored ones.
    pub(crate) fn propose(&mut self, key: ItemKey, version: Version) {
        match self.would_apply(&key, &version) {
            Applied::Stored => self.proposals.add(key, version),
            Applied::Superseded => self.keep_as_past(&key, version),
            Applied::Known => {}
        }
    }

    fn keep_as_past(&mut self, key: &ItemKey, version: Version) {
        version.ancestors().iter().for_each(|ancestor| self.changes.push(key, ancestor.into()));
        self.changes.push(key, version);
    }

    pub fn proposals(&self) -> &Proposals {
        &self.proposals
    }

    /// Returns the highest proposal of an item, or else its newest stored version.
    pub(crate) fn highest(&self, key: &ItemKey) -> Option<&Version> {
        self.proposals.of(key).last().or_else(|| self.get(key).map(Held::newest))
    }

    /// Drops a table and its indexes, with their hints, ballots and change logs. Returns the
    /// dropped items.
    pub fn forget(&mut self, table: &TableName) -> Vec<(ItemKey, Held)> {
        let gone = |key: &ItemKey| key.table().belongs_to(table);
        let all = self.items.remove_table(table, true);
        all.iter().for_each(|(_, held)| self.resize(held.size(), Size::default()));
        self.hints.forget(gone);
        self.ballots.forget(gone);
        self.proposals.forget(&gone);
        for index in table.indexes_in(&self.indexes) {
            self.indexes.remove(&index);
        }
        self.changes.forget_table(table);
        all
    }

    /// Returns what [`Store::apply`] would return for this version.
    pub fn would_apply(&self, key: &ItemKey, version: &Version) -> Applied {
        self.items.get(key).map_or(Applied::Stored, |held| held.outcome_of(version))
    }

    /// Whether this version would change anything: it would be held, or added to the change log.
    pub fn would_take(&self, key: &ItemKey, version: &Version) -> bool {
        match self.would_apply(key, version) {
            Applied::Stored => true,
            Applied::Superseded => self.changes.lacks(key, version.stamp),
            Applied::Known => false,
        }
    }

    /// The replaced versions of tables with point-in-time recovery.
    pub fn changes(&self) -> &ChangeLog {
        &self.changes
    }

    /// Keeps the replaced versions of a table while its past can be read. This takes no log
    /// record, and the change log counts as complete from the time that the schema names.
    pub(crate) fn keep_changes(&mut self, table: &TableName, schema: Option<&TableSchema>) {
        let since = schema.and_then(TableSchema::versions_since);
        if since.is_some() != self.changes.since(table).is_some() {
            self.changes.keep(table, since.map(|since| HybridTime::of_clock(since.0)));
        }
    }

    /// Loses the change log, for [`Mutation::ChangesLost`].
    pub fn lose_changes(&mut self) {
        self.changes.forget(|_| true);
    }

    /// Collects the tombstone with this stamp if it is the item's only version; of an index entry,
    /// any version. Returns whether it did.
    pub fn collect(&mut self, key: &ItemKey, stamp: Stamp) -> bool {
        let is_all = self.may_collect(key, stamp);
        self.raise_floor(stamp.time);
        if is_all && let Some(removed) = self.items.remove(key) {
            self.resize(removed.size(), Size::default());
            // Without its tombstone, the item would reappear as of a time after its delete.
            self.changes.push(key, removed.newest().clone());
        }
        is_all
    }

    /// Whether [`Store::collect`] would collect the item: this tombstone is all that is held of it.
    /// For an index entry, any version will do.
    pub fn may_collect(&self, key: &ItemKey, stamp: Stamp) -> bool {
        let held = self.items.get(key).filter(|held| held.stamp() == stamp);
        held.is_some_and(|held| held.tombstone().is_some() || key.is_entry())
    }

    /// The indexes that this disk knows, by the name of their entries.
    pub fn indexes(&self) -> &IndexBook {
        &self.indexes
    }

    /// Drops one table or index with its hints and ballots. Returns the dropped items.
    pub fn discard(&mut self, table: &TableName) -> Vec<(ItemKey, Held)> {
        let is_its = |key: &ItemKey| key.table() == table;
        let all = self.items.remove_table(table, false);
        all.iter().for_each(|(_, held)| self.resize(held.size(), Size::default()));
        self.hints.forget(is_its);
        self.ballots.forget(is_its);
        self.proposals.forget(&is_its);
        self.indexes.remove(table);
        all
    }

    /// Returns everything after this item, clockwise up to position 0; without an item, everything.
    pub fn after(&self, key: Option<&ItemKey>) -> impl Iterator<Item = (&ItemKey, &Held)> {
        self.after_in(|_| true, key)
    }

    /// Like [`Store::after`], for some tables.
    pub fn after_in(
        &self,
        is_wanted: impl Fn(&TableName) -> bool,
        key: Option<&ItemKey>,
    ) -> impl Iterator<Item = (&ItemKey, &Held)> {
        let begin = key.map_or(Bound::Unbounded, |key| Bound::Excluded(key.clone()));
        self.items.range_in(is_wanted, &(begin, Bound::Unbounded))
    }

    /// Records that tombstones up to this time may have been collected.
    pub fn raise_floor(&mut self, time: HybridTime) {
        self.floor = self.floor.max(time);
    }

    /// The highest time of any collected tombstone. A new version whose time is chosen above the
    /// stored ones must be above this one too, or it would be older than a delete that is no longer
    /// visible.
    pub fn floor(&self) -> HybridTime {
        self.floor
    }

    fn resize(&mut self, removed: Size, added: Size) {
        self.version_count = self.version_count + added.versions - removed.versions;
        self.item_count = self.item_count + added.items - removed.items;
        self.bytes = self.bytes + added.bytes - removed.bytes;
    }

    /// The tombstone of an item, if it is the only version.
    pub fn tombstone(&self, key: &ItemKey) -> Option<&Version> {
        self.items.get(key)?.tombstone()
    }

    pub fn get(&self, key: &ItemKey) -> Option<&Held> {
        self.items.get(key)
    }

    /// All items, tombstones included, clockwise from position 0.
    pub fn iter(&self) -> impl Iterator<Item = (&ItemKey, &Held)> {
        self.items.iter()
    }

    /// Like [`Store::iter`], for one table or index.
    pub fn of_table(&self, table: &TableName) -> impl Iterator<Item = (&ItemKey, &Held)> {
        let all = (Bound::Unbounded, Bound::Unbounded);
        self.items.range_of(table, all).into_iter().flatten()
    }

    /// Returns a table's items in all these stores, in order. So the copies of an item follow each other.
    pub(crate) fn copies_in<'a>(
        stores: impl Iterator<Item = &'a Self>,
        table: &TableName,
    ) -> Merged<'a> {
        let all = || (Bound::Unbounded, Bound::Unbounded);
        Merged::of(stores.filter_map(|store| store.items.range_of(table, all())))
    }

    /// Returns a table's items between two names, tombstones included, in order.
    pub(crate) fn between(
        &self,
        table: &TableName,
        from: Bound<ItemKey>,
        to: Bound<ItemKey>,
    ) -> impl DoubleEndedIterator<Item = (&ItemKey, &Held)> {
        let range = is_ordered(&from, &to).then(|| self.items.range_of(table, (from, to)));
        range.flatten().into_iter().flatten()
    }

    /// Returns the items with the partition key of `key` that lie between two names. `key` has no
    /// sort key.
    pub fn beside(
        &self,
        key: &ItemKey,
        from: Bound<ItemKey>,
        to: Bound<ItemKey>,
    ) -> impl DoubleEndedIterator<Item = (&ItemKey, &Held)> {
        let from = match from {
            Bound::Unbounded => Bound::Included(key.clone()),
            from => from,
        };
        let to = match (to, key.position.0.checked_add(1)) {
            (Bound::Unbounded, Some(next)) => Bound::Excluded(ItemKey::first_at(Token(next))),
            (to, _) => to,
        };
        self.between(key.table(), from, to).filter(|(other, _)| other.is_beside(key))
    }

    /// Stores a hint: a version for an owner that could not take it. Returns whether it is the only
    /// one about the item.
    pub fn keep_hint(&mut self, owner: NodeId, key: &ItemKey, version: Version) -> bool {
        self.hints.keep(owner, key, version)
    }

    /// Drops hints that `owner` has acknowledged. Returns whether none about the item is left.
    pub fn drop_hint(&mut self, owner: NodeId, key: &ItemKey, dots: &[Dot]) -> bool {
        self.hints.drop_versions(owner, key, dots)
    }

    /// The versions stored for other owners.
    pub fn hints(&self) -> &Hints {
        &self.hints
    }

    /// Promises to accept no version of an item below this ballot.
    pub fn promise(&mut self, key: &ItemKey, ballot: Stamp) {
        self.ballots.promise(key, ballot);
    }

    /// Records a vote for the version with this stamp.
    pub fn accept(&mut self, key: &ItemKey, ballot: Stamp) {
        self.ballots.accept(key, ballot);
    }

    pub(crate) fn has_only_ballots(&self, key: &ItemKey) -> bool {
        self.highest(key).is_none() && self.ballots.get(key).is_some()
    }

    /// The promises and votes of this node.
    pub fn ballots(&self) -> &BallotBook {
        &self.ballots
    }

    /// Number of items, tombstones included.
    pub fn len(&self) -> usize {
        self.items.len()
    }

    pub fn is_empty(&self) -> bool {
        self.items.is_empty()
    }

    /// Number of versions: of items, tombstones included, and hints.
    pub fn version_count(&self) -> usize {
        self.version_count + self.hints.len()
    }

    /// Records whose replay gives this store.
    pub fn records(&self) -> impl Iterator<Item = Record> {
        let own = self.items.iter().flat_map(|(key, held)| {
            let versions = held.versions().iter().cloned();
            versions.map(|version| Record::Own { key: key.clone(), version })
        });
        let hints = self.hints.iter().flat_map(|(owner, key, held)| {
            let versions = held.versions().iter().cloned();
            versions.map(move |version| Record::Hint { owner, key: key.clone(), version })
        });
        let past = self.changes.iter().flat_map(|(key, past)| {
            past.iter().map(|version| Record::Past { key: key.clone(), version: version.clone() })
        });
        let proposals = self
            .proposals
            .iter()
            .map(|(key, version)| Record::Proposed { key: key.clone(), version: version.clone() });
        own.chain(proposals).chain(hints).chain(self.facts()).chain(past)
    }

    /// The records without a version. They must come before the change log's versions, which are
    /// kept only for tables that a [`Record::Keeps`] names.
    pub fn facts(&self) -> impl Iterator<Item = Record> {
        let floor = (self.floor > HybridTime::default()).then_some(Record::Floor(self.floor));
        let ballots = self.ballots.iter().flat_map(|(key, ballots)| {
            let promised =
                ballots.promised.map(|ballot| Record::Promised { key: key.clone(), ballot });
            let votes = ballots.votes().map(|ballot| Record::Accepted { key: key.clone(), ballot });
            promised.into_iter().chain(votes)
        });
        let indexes = self.indexes.iter().map(|(index, (definition, filled))| Record::Indexed {
            index: index.clone(),
            definition: *definition,
            filled: *filled,
        });
        let cluster_state = self.cluster_state.records();
        floor
            .into_iter()
            .chain(cluster_state)
            .chain(ballots)
            .chain(indexes)
            .chain(self.changes.facts())
    }

    /// Number of items, without tombstones.
    pub fn item_count(&self) -> usize {
        self.item_count
    }

    /// Number of items of a table or an index, without tombstones, and their size in bytes. A
    /// proposal counts in the place of the stored version, as its write may be acknowledged.
    pub fn extent(&self, table: &TableName) -> (u64, u64) {
        let (mut items, mut bytes) = self.items.live(table);
        for (key, proposal) in self.proposals.highest().filter(|(key, _)| key.table() == table) {
            let stored = self.get(key).map(Held::size).unwrap_or_default();
            items = items + u64::from(!proposal.is_tombstone()) - stored.items as u64;
            bytes = bytes + proposal.item_size() - stored.bytes;
        }
        (items, bytes)
    }

    /// Size of all items in bytes, as DynamoDB counts them.
    pub fn bytes(&self) -> u64 {
        self.bytes
    }
}
