//! The partitions of tables, and their replicas.

use crate::base::NodeId;
use crate::data::TableName;
use crate::partition::{Directory, Partition, PartitionId, ReplicaStatus};
use crate::ring::PreferenceLists;
use crate::sim::World;
use crate::storage::ItemKey;

impl World {
    #[doc(hidden)]
    pub fn directory(&self) -> &Directory {
        &self.directory
    }

    /// Returns the nodes that store an item: its preference list, or the nodes of its partition with the
    /// leader first.
    #[doc(hidden)]
    pub fn owners(&self, key: &ItemKey) -> &[NodeId] {
        self.directory.owners(&self.lists, key)
    }

    /// Returns the partitions of a table as a ring, to draw it: each is a range of its leader.
    #[doc(hidden)]
    pub fn ring_of_partitions(&self, table: &TableName) -> Option<PreferenceLists> {
        let ranges: Vec<_> =
            self.directory.of_table(table).map(|it| (it.range.last, &it.nodes[..])).collect();
        let is_ring = !ranges.is_empty() && ranges.is_sorted_by(|one, next| one.0 < next.0);
        is_ring.then(|| self.lists.with_ranges(&ranges))
    }

    /// Returns the replicas of a partition, by node.
    #[doc(hidden)]
    pub fn partition_replicas(&self, id: PartitionId) -> Vec<ReplicaStatus<'_>> {
        self.machines.iter().filter_map(|it| it.node.replica(id, self.reading(it.id))).collect()
    }

    /// Returns the replica of a partition that the directory names as its leader.
    #[doc(hidden)]
    pub fn leader_of(&self, partition: &Partition) -> Option<ReplicaStatus<'_>> {
        self.machines[partition.leader.index()]
            .node
            .replica(partition.id, self.reading(partition.leader))
    }

    /// Returns the partitions with orders, but not those that wait for the restart of a new replica.
    pub(in crate::sim) fn changing_partitions(&self) -> impl Iterator<Item = &Partition> {
        self.directory.unsettled().filter(|it| it.joining.is_none_or(|seat| self.is_up(seat.node)))
    }
}
