//! The machines of a cluster. Each has a node's process while it is up, and a disk that survives it.

use std::collections::BTreeMap;
use std::ops::{Deref, DerefMut};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::ClusterConfig;
use super::protocols::new_node;
use crate::base::{Incarnation, NodeId};
use crate::causality::{HybridTime, Stamp};
use crate::data::{Item, TableName};
use crate::protocol::{Node, NodeSettings};
use crate::ring::PreferenceLists;
use crate::storage::{CommitLog, Held, ItemKey, Lsn, Record, Store, Version};

/// Why a machine is out of use.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Retired {
    /// Its node was removed, and has left the cluster.
    Left,
    /// Its node was declared dead, and replaced by a new one.
    Replaced,
}

/// A machine with one disk, and a node's process on it unless that is down.
#[derive(Clone, Debug)]
pub(super) struct Machine {
    pub id: NodeId,
    /// Counts the records: those that are not durable yet are in the node.
    pub log: CommitLog<()>,
    pub node: Box<dyn Node>,
    pub is_up: bool,
    /// Set if no process will ever run on this machine again.
    pub retired: Option<Retired>,
    /// The last record that the sync in progress makes durable.
    pub syncing: Option<Lsn>,
    /// Whether the node was started by a restore of the data alone. It may have been down in the
    /// snapshot, and a script that continues from there restarts it: that is no error.
    pub is_restored: bool,
}

impl Machine {
    /// A machine with an empty disk, and a node that starts for the first time. The operator has
    /// put the topology on the disk.
    pub fn new(id: NodeId, lists: &Arc<PreferenceLists>, settings: NodeSettings) -> Self {
        let mut at_rest = Store::default();
        at_rest.replay(&Record::Topology(Arc::clone(lists)));
        Self::started(id, new_node(id, at_rest, &settings), settings)
    }

    /// A machine whose process starts for the first time.
    pub fn started(id: NodeId, node: Box<dyn Node>, settings: NodeSettings) -> Self {
        let log = CommitLog::default();
        let mut machine =
            Self { id, log, node, is_up: false, retired: None, syncing: None, is_restored: false };
        machine.start(settings);
        machine
    }

    /// Starts the node from its log. Returns its incarnation, and whether a torn record was removed
    /// from the end of the log.
    ///
    /// # Panics
    /// If it is up.
    pub fn start(&mut self, settings: NodeSettings) -> (Incarnation, bool) {
        assert!(!self.is_up, "{} is started twice", self.id);
        let (incarnation, cut) = self.log.start();
        self.node.start(self.id, incarnation, settings);
        self.is_up = true;
        (incarnation, cut)
    }

    /// Returns about how many bytes a copy takes beside an earlier one.
    pub fn weight_beside(&self, earlier: Option<&Self>, config: &ClusterConfig) -> usize {
        const NODE: usize = 8_192;
        const FAILURE_DETECTOR: usize = 64;
        NODE + usize::from(config.nodes) * FAILURE_DETECTOR
            + self.node.weight_beside(earlier.map(|it| &*it.node))
            + self.pending() * size_of::<Record>()
            + self.store().weight_beside(earlier.map(Self::store), config.n.into())
    }

    /// Returns the node's store; while it is down, the store that it will restart with.
    pub fn store(&self) -> &Store {
        self.node.store()
    }

    /// Returns the number of records that are not durable yet.
    pub fn pending(&self) -> usize {
        self.log.pending().len()
    }

    /// Returns how many of these records a sync up to `lsn` makes durable.
    pub fn covered_by(&self, lsn: Lsn) -> usize {
        lsn.0.saturating_sub(self.log.durable().0) as usize
    }

    /// Kills the node's process. Of the records that were not durable, the oldest `survived` are on
    /// the disk all the same, and half of the next one if `torn`.
    ///
    /// # Panics
    /// If it is down.
    pub fn crash(&mut self, survived: usize, torn: bool) {
        assert!(self.is_up, "only a node that is up can crash");
        self.node.crash(survived);
        (self.is_up, self.syncing, self.is_restored) = (false, None, false);
        drop(self.log.crash(survived, torn));
    }

    /// Ends the node's process permanently: it has left the cluster.
    pub fn retire(&mut self) {
        self.retired = Some(Retired::Left);
        if self.is_up {
            self.crash(self.pending(), false);
        }
    }

    /// Wipes the disk of a node that is down, and returns the number of versions that were on it.
    ///
    /// # Panics
    /// If it is up.
    pub fn wipe(&mut self) -> usize {
        assert!(!self.is_up, "{} still writes to the disk that it loses", self.id);
        self.log.wipe();
        let versions = self.store().version_count();
        self.node.wipe();
        versions
    }

    /// Appends the next record of the node to the log.
    pub fn append(&mut self) {
        self.log.append(());
    }

    /// Starts a sync of all pending records, unless one is in progress or nothing is pending.
    pub fn begin_sync(&mut self) -> Option<Lsn> {
        if self.syncing.is_some() || self.pending() == 0 {
            return None;
        }
        self.syncing = Some(self.log.end());
        self.syncing
    }

    /// Ends a sync and returns how many records it made durable.
    pub fn end_sync(&mut self, lsn: Lsn) -> usize {
        assert_eq!(self.syncing, Some(lsn), "{} ends a sync it did not begin", self.id);
        self.syncing = None;
        self.log.synced(lsn).len()
    }
}

/// All machines, by the numbers of their nodes.
#[derive(Clone, Debug)]
pub(super) struct Machines(pub Vec<Machine>);

impl Deref for Machines {
    type Target = [Machine];

    fn deref(&self) -> &[Machine] {
        &self.0
    }
}

impl DerefMut for Machines {
    fn deref_mut(&mut self) -> &mut [Machine] {
        &mut self.0
    }
}

impl Machines {
    /// Returns all machines but those that will never run again: their disks cannot be read.
    pub fn in_use(&self) -> impl Iterator<Item = &Machine> {
        self.iter().filter(|machine| machine.retired.is_none())
    }

    /// Returns all stores, whether their nodes are up or down.
    pub fn stores(&self) -> impl Iterator<Item = &Store> {
        self.in_use().map(Machine::store)
    }

    /// Returns the versions of a table or an index that nodes hold, by node and position.
    pub fn stored_in(&self, table: &TableName) -> impl Iterator<Item = (NodeId, &ItemKey, &Held)> {
        self.in_use().flat_map(move |machine| {
            machine.store().of_table(table).map(move |(key, held)| (machine.id, key, held))
        })
    }

    /// Returns all hints and index updates.
    pub fn kept(&self) -> impl Iterator<Item = (NodeId, NodeId, &ItemKey, &Held)> {
        self.in_use().flat_map(|machine| {
            let hints = machine.store().hints().iter();
            hints.map(move |(owner, key, held)| (machine.id, owner, key, held))
        })
    }

    /// Returns the proposals in a table that a majority has accepted. They are about to be stored.
    pub fn chosen_in(&self, table: &TableName) -> impl Iterator<Item = (&ItemKey, &Version)> {
        self.stores().flat_map(move |store| {
            let n = store.cluster_state().lists.as_ref().map_or(0, |lists| lists.n());
            store.proposals().iter().filter(move |(key, version)| {
                let having = self.stores().filter(|it| it.proposals().has(key, version.stamp));
                key.table() == table && having.count() > n / 2
            })
        })
    }

    /// Returns the newest version of each item of a table, on any node.
    pub fn newest_of(&self, table: &TableName) -> impl Iterator<Item = (ItemKey, Version)> {
        let all = self.versions_of(table).into_iter();
        all.filter_map(|(key, mut versions)| Some((key, versions.pop_last()?.1)))
    }

    /// Returns all versions of a table's items, present and replaced ones, by key and stamp.
    pub fn versions_of(&self, table: &TableName) -> BTreeMap<ItemKey, BTreeMap<Stamp, Version>> {
        let held = self.stored_in(table).map(|(_, key, held)| (key, held));
        let hints = self
            .kept()
            .filter(|(_, _, key, _)| !key.is_entry())
            .map(|(_, _, key, held)| (key, held));
        let held = held.chain(hints.filter(|(key, _)| key.table() == table));
        let held = held.flat_map(|(key, held)| held.versions().iter().map(move |it| (key, it)));
        let past = self.stores().flat_map(|store| store.changes().of_table(table));
        let mut all: BTreeMap<ItemKey, BTreeMap<Stamp, Version>> = BTreeMap::new();
        for (key, version) in held.chain(past).chain(self.chosen_in(table)) {
            all.entry(key.clone()).or_default().insert(version.stamp, version.clone());
        }
        all
    }

    /// Returns the newest version that any node holds of each item or entry; hints do not count.
    pub fn newest(&self, table: &TableName) -> BTreeMap<&ItemKey, &Version> {
        let mut newest = BTreeMap::new();
        for (_, key, held) in self.stored_in(table) {
            let known = newest.entry(key).or_insert(held.newest());
            if known.stamp < held.stamp() {
                *known = held.newest();
            }
        }
        newest
    }

    /// Returns an item in the newest version that any node holds, unless that is a deletion.
    pub fn newest_item(&self, key: &ItemKey) -> Option<&Arc<Item>> {
        let held = self.stores().filter_map(|store| store.get(key));
        held.max_by_key(|held| held.stamp())?.newest().item.as_ref()
    }

    /// Returns the newest time of all versions of a table, durable or not. With wrong clocks it may
    /// lie in the future. Of a collected tombstone, only the change logs know.
    pub fn newest_time(&self, table: &TableName) -> HybridTime {
        let held = self.stored_in(table);
        let held = held.map(|(_, _, held)| held.stamp().time);
        let past = self.stores().flat_map(|store| store.changes().of_table(table));
        let proposed = self.stores().flat_map(|store| store.proposals().highest());
        let past = past.chain(proposed.filter(|(key, _)| key.table() == table));
        let past = past.map(|(_, version)| version.stamp.time);
        let pending = self.iter().flat_map(|machine| machine.node.appended());
        let pending = pending.filter(|it| it.key().is_some_and(|key| key.table() == table));
        let pending = pending.filter_map(|record| Some(record.version()?.stamp.time));
        held.chain(past).chain(pending).max().unwrap_or_default()
    }

    pub fn largest_store(&self) -> u64 {
        self.stores().map(Store::len).max().unwrap_or_default() as u64
    }

    /// Returns the names of the matching nodes that have not left; `None` if there is none.
    pub fn names_of(&self, matches: &dyn Fn(NodeId) -> bool) -> Option<Vec<String>> {
        let nodes = self.iter().filter(|it| it.retired.is_none() && matches(it.id));
        let names: Vec<String> = nodes.map(|machine| machine.id.to_string()).collect();
        (!names.is_empty()).then_some(names)
    }
}
