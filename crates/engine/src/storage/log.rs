//! The commit log: the part of a node's state that survives a crash.

use std::collections::VecDeque;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

#[cfg(doc)]
use super::Store;
use super::{EpochAcceptor, ItemKey, Version};
use crate::base::{Incarnation, Mutation, NodeId, mutated};
use crate::causality::{Dot, HybridTime, Stamp};
use crate::data::TableName;
use crate::ring::{Epoch, PreferenceLists};

/// A log sequence number: how many records had been appended, including this one.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
pub struct Lsn(pub u64);

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Record {
    /// A version that this node holds as an owner.
    Own { key: ItemKey, version: Version },
    /// A hint: a version that this node stores for `owner`.
    Hint { owner: NodeId, key: ItemKey, version: Version },
    /// `owner` has acknowledged these versions: their hints are dropped.
    HandedOver { owner: NodeId, versions: Arc<[(ItemKey, Dot)]> },
    /// This tombstone is collected.
    Collected { key: ItemKey, stamp: Stamp },
    /// Tombstones up to this time may have been collected, here or on a node that this one fetched
    /// data from.
    Floor(HybridTime),
    /// This topology is in force.
    Topology(Arc<PreferenceLists>),
    /// This node's acceptor in the round that decides on the topology after epoch `follows`.
    EpochBallot { follows: Epoch, acceptor: EpochAcceptor },
    /// As a pending owner, this node has fetched all the data that it lacked in this epoch.
    Streamed(Epoch),
    /// This node does not own the item, and an owner has acknowledged these versions: they are
    /// dropped.
    Dropped { key: ItemKey, dots: Arc<[Dot]> },
    /// This owner has promised to accept no version of the item below this ballot.
    Promised { key: ItemKey, ballot: Stamp },
    /// This owner voted for the version with this stamp.
    Accepted { key: ItemKey, ballot: Stamp },
    /// This node has an index, whose entries have this name. `definition` tells it from an earlier
    /// index of the same name. `filled`: every item here has its index entry, or an update on its
    /// way.
    Indexed { index: TableName, definition: u64, filled: bool },
    /// The table or index was deleted: everything in it is dropped.
    Discarded(TableName),
    /// The table's change log is complete from this time on; none: the table is no longer recorded.
    Keeps { table: TableName, since: Option<HybridTime> },
    /// A version in the change log.
    Past { key: ItemKey, version: Version },
    /// Versions that were replaced before this time are dropped from the change log.
    Trimmed(HybridTime),
    /// A version that this owner has accepted in a round, and does not know to be chosen.
    Proposed { key: ItemKey, version: Version },
    /// No round up to this ballot can succeed: the ballots of a missing item are dropped.
    Released { key: ItemKey, ballot: Stamp },
}

impl Record {
    /// The item that the record is about, if it is about one.
    pub fn key(&self) -> Option<&ItemKey> {
        match self {
            Record::Own { key, .. }
            | Record::Hint { key, .. }
            | Record::Collected { key, .. }
            | Record::Dropped { key, .. }
            | Record::Promised { key, .. }
            | Record::Accepted { key, .. }
            | Record::Proposed { key, .. }
            | Record::Released { key, .. }
            | Record::Past { key, .. } => Some(key),
            Record::HandedOver { .. }
            | Record::Floor(_)
            | Record::Topology(_)
            | Record::EpochBallot { .. }
            | Record::Streamed(_)
            | Record::Indexed { .. }
            | Record::Discarded(_)
            | Record::Keeps { .. }
            | Record::Trimmed(_) => None,
        }
    }

    /// Replaces the record by one without effect if it is about this table or one of its indexes.
    /// Returns whether it was.
    pub fn forget(&mut self, table: &TableName) -> bool {
        let about = match &*self {
            Record::Indexed { index: name, .. }
            | Record::Discarded(name)
            | Record::Keeps { table: name, .. } => Some(name),
            record => record.key().map(ItemKey::table),
        };
        let is_gone = about.is_some_and(|name| name.belongs_to(table));
        if is_gone {
            *self = Record::Floor(HybridTime::default());
        }
        is_gone
    }

    /// Whether it holds a promise or a vote of a consensus round.
    pub fn is_ballot(&self) -> bool {
        matches!(self, Record::Promised { .. } | Record::Accepted { .. })
    }

    /// The version in the record, if any.
    pub fn version(&self) -> Option<&Version> {
        match self {
            Record::Own { version, .. }
            | Record::Hint { version, .. }
            | Record::Proposed { version, .. }
            | Record::Past { version, .. } => Some(version),
            _ => None,
        }
    }
}

/// An append-only log that holds only the records that are not durable yet.
///
/// Once durable, a record exists only as its effect on the node's [`Store`], as if the log were
/// compacted at every sync. A second copy of every version would only cost memory.
///
/// A `CommitLog<()>` only counts the records: for a caller that has them elsewhere.
#[derive(Clone, Debug)]
pub struct CommitLog<R = Record> {
    /// Number of durable records.
    durable: u64,
    /// The records that are not durable yet, oldest first.
    pending: VecDeque<R>,
    incarnation: Incarnation,
    disk: DiskState,
}

impl<R> Default for CommitLog<R> {
    fn default() -> Self {
        Self::from_parts(0, [], Incarnation::default(), DiskState::default())
    }
}

/// The state of a disk, besides the records of the log, when a node starts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DiskState {
    /// The last whole record is followed by a part of another.
    pub torn: bool,
    /// The disk was wiped, and the node has not been rebuilt since.
    pub wiped: bool,
}

impl<R> CommitLog<R> {
    /// Rebuilds a log from its parts, as a snapshot holds them.
    pub fn from_parts(
        durable: u64,
        pending: impl IntoIterator<Item = R>,
        incarnation: Incarnation,
        disk: DiskState,
    ) -> Self {
        Self { durable, pending: pending.into_iter().collect(), incarnation, disk }
    }

    /// Appends a record; it is pending until [`CommitLog::synced`] covers it.
    pub fn append(&mut self, record: R) -> Lsn {
        self.pending.push_back(record);
        self.end()
    }

    /// The number of the last appended record.
    pub fn end(&self) -> Lsn {
        Lsn(self.durable + self.pending.len() as u64)
    }

    /// The number of the last durable record.
    pub fn durable(&self) -> Lsn {
        Lsn(self.durable)
    }

    /// The records that are not durable yet, oldest first.
    pub fn pending(&self) -> impl ExactSizeIterator<Item = &R> {
        self.pending.iter()
    }

    /// Marks everything up to `lsn` as durable and returns the records that became so.
    ///
    /// # Panics
    /// If `lsn` was never appended.
    pub fn synced(&mut self, lsn: Lsn) -> impl ExactSizeIterator<Item = R> {
        assert!(lsn <= self.end(), "synced {lsn:?}, but the log ends at {:?}", self.end());
        let count = lsn.0.saturating_sub(self.durable);
        self.durable += count;
        self.pending.drain(..count as usize)
    }

    /// Loses the pending records, except for the oldest `survived`, which had already reached the
    /// disk, and returns those. With `torn`, a part of the first lost record is on the disk.
    ///
    /// # Panics
    /// If fewer records are pending than survive, or none is left to be torn.
    pub fn crash(&mut self, survived: usize, torn: bool) -> impl ExactSizeIterator<Item = R> {
        let pending = self.pending.len();
        assert!(survived + usize::from(torn) <= pending, "only {pending} records were pending");
        self.durable += survived as u64;
        self.pending.truncate(survived);
        self.disk.torn = torn;
        self.pending.drain(..)
    }

    /// Starts the node again: takes a new incarnation, which is durable at once. Cuts off a torn
    /// record at the end, and returns whether there was one.
    pub fn start(&mut self) -> (Incarnation, bool) {
        self.incarnation.0 +=
            u32::from(!mutated(Mutation::IncarnationKept) || self.incarnation.0 == 0);
        (self.incarnation, std::mem::take(&mut self.disk.torn))
    }

    /// Wipes the disk: every record is lost, and the node may lack writes that it acknowledged. The
    /// node's id and incarnation remain, as the operator knows both.
    pub fn wipe(&mut self) {
        if mutated(Mutation::DotsReused) {
            self.incarnation = Incarnation::default();
        }
        self.pending.clear();
        self.disk = DiskState { torn: false, wiped: true };
    }

    /// Whether the node has every write that it acknowledged: its disk was never wiped, or the node
    /// has been rebuilt since.
    pub fn is_whole(&self) -> bool {
        !self.disk.wiped
    }

    /// The node was rebuilt from its peers after its disk was wiped. Durable at once.
    pub fn set_whole(&mut self) {
        self.disk.wiped = false;
    }

    pub fn disk_state(&self) -> DiskState {
        self.disk
    }

    pub fn incarnation(&self) -> Incarnation {
        self.incarnation
    }
}

impl CommitLog {
    /// Removes a table and its indexes from the records that are not durable yet. The records keep
    /// their numbers, but have no effect.
    pub fn forget(&mut self, table: &TableName) {
        for record in &mut self.pending {
            record.forget(table);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::data::Key;

    fn record(key: &str, clock_us: u64) -> Record {
        let table: TableName = "T".parse().unwrap();
        let version = Version::new(Stamp::at(clock_us), None);
        Record::Own { key: ItemKey::new(table, Key::from_text(key).unwrap()), version }
    }

    #[test]
    fn crash_loses_exactly_what_was_not_durable() {
        let mut log = CommitLog::default();
        let first = log.append(record("a", 1));
        log.append(record("b", 2));
        assert_eq!(log.synced(first).len(), 1);
        assert_eq!(log.crash(0, false).len(), 0);
        assert_eq!((log.end(), log.pending().len()), (first, 0));
    }

    #[test]
    fn a_torn_record_is_cut_off_at_the_next_start() {
        let mut log = CommitLog::default();
        for key in ["a", "b", "c"] {
            log.append(record(key, 1));
        }
        assert_eq!(log.crash(1, true).collect::<Vec<_>>(), [record("a", 1)]);
        assert_eq!(log.start(), (Incarnation(1), true));
        assert_eq!(log.start(), (Incarnation(2), false));
    }

    #[test]
    fn a_lost_disk_is_empty_and_not_whole_until_rebuilt() {
        let mut log = CommitLog::default();
        log.start();
        let end = log.append(record("a", 1));
        drop(log.synced(end));
        log.wipe();
        assert_eq!((log.end(), log.is_whole()), (end, false));
        assert_eq!(log.start(), (Incarnation(2), false));
        drop(log.crash(0, false));
        assert!(!log.is_whole());
        log.set_whole();
        assert!(log.is_whole());
    }
}
