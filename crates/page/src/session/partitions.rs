//! The partitions that the page shows, in a cluster with leaders. Each table has its own.

use std::sync::Arc;

use ringscope_engine::partition::{Partition, PartitionId};
use ringscope_engine::protocol::Capability;
use ringscope_engine::ring::PreferenceLists;

use super::PageSession;

impl PageSession {
    /// Returns the partition of the item in focus, or else that of the most requested item, or any.
    pub(crate) fn partition(&self) -> Option<&Partition> {
        let (world, directory) = (self.world(), self.world().directory());
        if !world.config().modes.has(Capability::Partitions) {
            return None;
        }
        let hottest = || directory.of_item(self.history.metrics().activity().hottest().first()?.0);
        let any = || directory.of_table(&world.tables().next()?.name).next();
        self.focused_item().and_then(|key| directory.of_item(key)).or_else(hottest).or_else(any)
    }

    /// Returns the partitions that the ring shows, in its order.
    pub(crate) fn partitions(&self) -> Vec<PartitionId> {
        let all = self.partition().map(|it| self.world().directory().of_table(&it.table));
        all.into_iter().flatten().map(|it| it.id).collect()
    }

    /// Returns the ranges that the ring shows: token ranges, or the partitions of one table.
    pub(crate) fn ranges(&self) -> Arc<PreferenceLists> {
        let partitions = self.partition().and_then(|it| self.world().ring_of_partitions(&it.table));
        partitions.map_or_else(|| self.world().shared_preference_lists(), Arc::new)
    }
}
