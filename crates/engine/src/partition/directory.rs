//! The list of all partitions.

use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::Load;
use crate::base::{NodeId, SortedMap};
use crate::data::TableName;
use crate::ring::{PreferenceLists, Token};
use crate::storage::ItemKey;

/// The number of a partition. It is never used again, so no message reaches a later table of the same
/// name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct PartitionId(pub u32);

impl fmt::Display for PartitionId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "P{}", self.0)
    }
}

/// The positions from one to another, both included.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyRange {
    pub first: Token,
    pub last: Token,
}

impl KeyRange {
    pub fn contains(self, position: Token) -> bool {
        (self.first..=self.last).contains(&position)
    }

    pub(crate) fn overlaps(self, other: Self) -> bool {
        self.first <= other.last && other.first <= self.last
    }

    /// Returns the positions below `at`, and the others; `None` if one part would be empty.
    pub(crate) fn split(self, at: Token) -> Option<(Self, Self)> {
        (self.first < at && at <= self.last)
            .then(|| (Self { last: Token(at.0 - 1), ..self }, Self { first: at, ..self }))
    }

    /// Returns the position before the first one, with which the ranges of a store begin.
    pub fn before(self) -> Token {
        self.first.previous()
    }
}

/// The identity of a replica. A node that loses its disk, or gets a partition back, takes a new number:
/// it has forgotten its votes, and must not vote again as the same replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Seat {
    pub node: NodeId,
    pub number: u32,
}

/// The order that a node gives up its leadership: to this node, or to any.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Handover {
    pub from: NodeId,
    pub to: Option<NodeId>,
}

/// A contiguous part of a table or of a global index.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Partition {
    pub id: PartitionId,
    pub table: TableName,
    pub range: KeyRange,
    /// The winner of the latest election, which may have failed since.
    pub leader: NodeId,
    pub term: u64,
    /// The nodes of its replicas, the leader first.
    pub nodes: Vec<NodeId>,
    pub load: Load,
    pub(crate) voters: Vec<Seat>,
    /// The log entry that has decided on these voters.
    pub(super) decided_at: u64,
    /// The number of the seats that began with the table, and so need no copy.
    pub(crate) founders: Option<u32>,
    /// The replica that is being copied, and does not vote yet.
    pub(crate) joining: Option<Seat>,
    /// The global indexes that have entries for all its items, each as its first partition.
    pub(crate) filled: Vec<PartitionId>,
    /// The nodes that have lost its replicas with their disks, until it has N replicas again.
    pub lost: Vec<NodeId>,
    /// The nodes that are to have its replicas.
    pub(crate) wanted: Vec<NodeId>,
    /// The positions at which it is to be split.
    pub(crate) cuts: Vec<Token>,
    pub(crate) handover: Option<Handover>,
}

/// All partitions. It is empty in a cluster without leaders.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Directory {
    pub(super) partitions: SortedMap<PartitionId, Partition>,
    /// The partitions of each table and global index, by their first positions.
    pub(super) tables: SortedMap<TableName, Vec<(Token, PartitionId)>>,
    /// The members of the cluster, and their zones.
    pub(crate) topology: Option<Arc<PreferenceLists>>,
    last_partition: u32,
    pub(super) last_seat: u32,
    /// For each node that has lost a disk, the last seat that may have been on it.
    lost: SortedMap<NodeId, u32>,
    /// The partitions with orders that are not carried out yet.
    unsettled: SortedMap<PartitionId, ()>,
    /// The partitions of whose changes the nodes have to be notified. Empty between steps.
    pub(crate) changed: Vec<PartitionId>,
}

impl Directory {
    /// Limit on the partitions of one table or index.
    pub const MAX_PARTITIONS: usize = 256;

    pub fn get(&self, id: PartitionId) -> Option<&Partition> {
        self.partitions.get(&id)
    }

    pub(crate) fn get_mut(&mut self, id: PartitionId) -> Option<&mut Partition> {
        self.partitions.get_mut(&id)
    }

    /// Returns all partitions, by table and position.
    pub fn all(&self) -> impl Iterator<Item = &Partition> {
        self.tables.values().flatten().filter_map(|(_, id)| self.get(*id))
    }

    /// Returns the partitions of a table or an index, by position.
    pub fn of_table(&self, table: &TableName) -> impl Iterator<Item = &Partition> + use<'_> {
        self.tables.get(table).into_iter().flatten().filter_map(|(_, id)| self.get(*id))
    }

    pub fn at(&self, table: &TableName, position: Token) -> Option<&Partition> {
        let starts = self.tables.get(table)?;
        let after = starts.partition_point(|(first, _)| *first <= position);
        self.get(starts.get(after.checked_sub(1)?)?.1)
    }

    pub fn of_item(&self, key: &ItemKey) -> Option<&Partition> {
        self.at(key.table(), key.position)
    }

    /// Returns the nodes that store an item: those of its partition, or else its preference list.
    #[inline]
    pub(crate) fn owners<'a>(&'a self, lists: &'a PreferenceLists, key: &ItemKey) -> &'a [NodeId] {
        self.of_item(key).map_or_else(|| lists.at(key.position), |partition| &partition.nodes)
    }

    /// Returns the first partition of an index, which tells it from a dropped one of the same name.
    pub(crate) fn identity(&self, index: &TableName) -> Option<PartitionId> {
        Some(self.tables.get(index)?.first()?.1)
    }

    /// Returns the names of a table's global indexes.
    pub(crate) fn indexes_of(&self, table: &TableName) -> Vec<TableName> {
        table.indexes_in(&self.tables)
    }

    /// Returns the partitions of a table that have not finished the backfill of an index.
    pub(crate) fn filling(&self, table: &TableName, index: &TableName) -> Vec<&Partition> {
        let Some(index) = self.identity(index) else { return Vec::new() };
        self.of_table(table).filter(|partition| !partition.filled.contains(&index)).collect()
    }

    pub(crate) fn may_split(&self, table: &TableName) -> bool {
        self.tables.get(table).is_some_and(|starts| starts.len() < Self::MAX_PARTITIONS)
    }

    pub(crate) fn is_lost(&self, seat: Seat) -> bool {
        self.lost.get(&seat.node).is_some_and(|last| seat.number <= *last)
    }

    /// Returns the replica that a node has to keep of a partition.
    pub(crate) fn seat_of(&self, id: PartitionId, node: NodeId) -> Option<Seat> {
        let partition = self.get(id)?;
        let mut seats = partition.voters.iter().copied().chain(partition.joining);
        seats.find(|seat| seat.node == node && !self.is_lost(*seat))
    }

    /// Returns the partitions that still have to move, split, backfill or change their leader.
    pub fn unsettled(&self) -> impl Iterator<Item = &Partition> {
        self.unsettled.keys().filter_map(|id| self.get(*id))
    }

    /// Returns the replicas that were lost with their disks, and are not replaced yet.
    pub fn lost(&self) -> impl Iterator<Item = (PartitionId, NodeId)> {
        self.unsettled().flat_map(|it| it.lost.iter().map(|node| (it.id, *node)))
    }

    pub(crate) fn is_settled(&self) -> bool {
        self.unsettled.is_empty()
    }

    pub(crate) fn has_orders(&self, id: PartitionId) -> bool {
        self.unsettled.contains_key(&id)
    }

    pub(crate) fn next_partition(&mut self) -> PartitionId {
        self.last_partition += 1;
        PartitionId(self.last_partition)
    }

    pub(super) fn insert(&mut self, partition: Partition) {
        let start @ (_, id) = (partition.range.first, partition.id);
        let starts = self.tables.get_or_default(partition.table.clone());
        starts.insert(starts.partition_point(|other| *other < start), start);
        self.partitions.insert(id, partition);
        self.review(id);
    }

    pub(crate) fn remove_table(&mut self, table: &TableName) {
        for (_, id) in self.tables.remove(table).unwrap_or_default() {
            self.partitions.remove(&id);
            self.review(id);
        }
    }

    pub(crate) fn change(&mut self, id: PartitionId, change: impl FnOnce(&mut Partition)) {
        self.get_mut(id).map(change);
        self.review(id);
    }

    /// Updates all that follows from a change of a partition, or of its table.
    pub(crate) fn review(&mut self, id: PartitionId) {
        self.changed.push(id);
        self.unsettled.remove(&id);
        let Some(partition) = self.partitions.get_mut(&id) else { return };
        partition.handover.take_if(|order| order.from != partition.leader);
        partition.cuts.retain(|at| partition.range.split(*at).is_some());
        let is_lost = |seat: &Seat| self.lost.get(&seat.node).is_some_and(|it| seat.number <= *it);
        if partition.voters.len() >= partition.wanted.len() && !partition.voters.iter().any(is_lost)
        {
            partition.lost.clear();
        }
        partition.nodes.clear();
        for Seat { node, .. } in &partition.voters {
            if !partition.nodes.contains(node) {
                let at = if *node == partition.leader { 0 } else { partition.nodes.len() };
                partition.nodes.insert(at, *node);
            }
        }
        if self.get(id).is_some_and(|partition| self.has_work(partition)) {
            self.unsettled.insert(id, ());
        }
    }

    fn has_work(&self, partition: &Partition) -> bool {
        let is_filled =
            |index| self.identity(&index).is_some_and(|it| partition.filled.contains(&it));
        partition.handover.is_some()
            || !partition.cuts.is_empty()
            || self.is_moving(partition)
            || !self.indexes_of(&partition.table).into_iter().all(is_filled)
    }

    /// Returns the voter that has to go next. A lost one is first, so that the others keep a majority.
    pub(crate) fn surplus(&self, partition: &Partition) -> Option<Seat> {
        let voters = || partition.voters.iter().copied();
        let unwanted = || voters().find(|seat| !partition.wanted.contains(&seat.node));
        voters().find(|seat| self.is_lost(*seat)).or_else(unwanted)
    }

    /// Whether a replica of this partition has to move, or to be rebuilt.
    pub(crate) fn is_moving(&self, partition: &Partition) -> bool {
        !partition.lost.is_empty()
            || partition.joining.is_some()
            || self.surplus(partition).is_some()
    }

    /// Returns the replica to add next, if a wanted node has none.
    pub(crate) fn next_to_join(&mut self, id: PartitionId) -> Option<Seat> {
        let partition = self.get(id)?;
        if partition.joining.is_none() {
            let node = *partition.wanted.iter().find(|it| self.seat_of(id, **it).is_none())?;
            self.last_seat += 1;
            let seat = Seat { node, number: self.last_seat };
            self.change(id, |partition| partition.joining = Some(seat));
        }
        self.get(id)?.joining
    }

    /// Declares all replicas on a node lost.
    pub(crate) fn lose(&mut self, node: NodeId) {
        let its = self.partitions.keys().copied().filter(|id| self.seat_of(*id, node).is_some());
        let its: Vec<PartitionId> = its.collect();
        self.lost.insert(node, self.last_seat);
        for id in its {
            self.change(id, |it| {
                it.joining.take_if(|seat| seat.node == node);
                it.lost.retain(|lost| *lost != node);
                it.lost.push(node);
            });
        }
    }

    pub(crate) fn publish_leader(&mut self, id: PartitionId, leader: NodeId, term: u64) {
        if self.get(id).is_some_and(|partition| partition.term < term) {
            self.change(id, |partition| (partition.leader, partition.term) = (leader, term));
        }
    }

    /// Takes the voters of a committed entry. Returns whether they are new here.
    pub(crate) fn publish_voters(&mut self, id: PartitionId, index: u64, voters: &[Seat]) -> bool {
        let is_new = self.get(id).is_some_and(|partition| partition.decided_at < index);
        if is_new {
            self.change(id, |partition| {
                (partition.decided_at, partition.voters) = (index, voters.to_vec());
                partition.joining.take_if(|seat| voters.contains(seat));
            });
        }
        is_new
    }

    /// Takes a split that the leader of this term has proposed, and which is committed. Returns whether it is new here.
    pub(crate) fn publish_split(
        &mut self,
        (parent, child): (PartitionId, PartitionId),
        at: Token,
        (leader, term): (NodeId, u64),
    ) -> bool {
        let Some(lower) = self.get_mut(parent) else { return false };
        let Some((below, range)) = lower.range.split(at) else { return false };
        (lower.range, lower.load) = (below, Load::default());
        let (decided_at, founders, joining) = (0, None, None);
        let upper = Partition {
            id: child,
            range,
            leader,
            term,
            decided_at,
            founders,
            joining,
            ..lower.clone()
        };
        self.review(parent);
        self.insert(upper);
        true
    }

    /// Whether this can be the directory of so many nodes. A loaded snapshot may contain anything.
    pub(crate) fn is_sound(&self, nodes: u16) -> bool {
        let is_sound = |it: &Partition| {
            let seated = it.voters.iter().chain(&it.joining).map(|seat| &seat.node);
            let mut all =
                seated.chain(&it.nodes).chain(&it.wanted).chain(&it.lost).chain([&it.leader]);
            !it.nodes.is_empty() && !it.voters.is_empty() && all.all(|node| node.0 < nodes)
        };
        self.last_partition.max(self.last_seat) < u32::MAX / 2
            && self.topology.iter().all(|it| it.ring().node_count() <= nodes.into())
            && self.partitions.values().all(is_sound)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ring::{Ring, Zone};

    /// Otherwise routers would never find the leader of the new partition.
    #[test]
    fn a_split_that_commits_after_an_election_is_led_by_its_proposer() {
        let lists = PreferenceLists::new(Ring::with_random_tokens(vec![Zone(0); 3], 1), 3);
        let mut directory = Directory { topology: Some(Arc::new(lists)), ..Directory::default() };
        directory.found(
            &TableName::new("T").unwrap(),
            &[KeyRange { first: Token(0), last: Token(u128::MAX) }],
        );
        let (parent, child) = (PartitionId(1), directory.next_partition());
        directory.publish_leader(parent, NodeId(2), 2);
        assert!(directory.publish_split((parent, child), Token(7), (NodeId(0), 1)));
        assert_eq!(directory.all().map(|it| it.leader).collect::<Vec<_>>(), [NodeId(2), NodeId(0)]);
    }
}
