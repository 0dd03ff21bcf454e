//! Number and size of the items in tables and indexes.

use crate::base::NodeId;
use crate::data::{IndexName, Item, TableName};
use crate::protocol::Capability;
use crate::sim::World;

/// A number of items and their size, as DynamoDB counts it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Extent {
    pub items: u64,
    pub bytes: u64,
}

impl World {
    /// Returns the extent of a table, or of an index (`TABLE/INDEX`): that of all nodes together,
    /// divided by N.
    pub fn extent(&self, table: &TableName) -> Extent {
        let stores = self.machines.stores().map(|store| store.extent(table));
        let (items, bytes) = stores.fold((0, 0), |all, one| (all.0 + one.0, all.1 + one.1));
        let n = u64::from(self.config.n);
        Extent { items: (items + n / 2) / n, bytes: (bytes + n / 2) / n }
    }

    /// Returns the extent of the items for which `counts` holds. Each counts once: the newest
    /// version on its first replica.
    pub fn extent_of(&self, table: &TableName, counts: impl Fn(&Item) -> bool) -> Extent {
        let mut extent = Extent::default();
        for (node, key, held) in self.machines.stored_in(table) {
            if self.owners(key).first() != Some(&node) {
                continue;
            }
            let newest = held.newest().item.as_ref();
            if let Some(item) = newest.filter(|item| counts(item)) {
                extent.items += 1;
                extent.bytes += item.size() as u64;
            }
        }
        extent
    }

    /// Whether an index is still being backfilled from its table. Nodes that are down do not count:
    /// they backfill after their restart.
    pub fn is_building(&self, table: &TableName, index: &IndexName) -> bool {
        let name = TableName::of_index(table, index);
        if self.config.modes.has(Capability::Partitions) {
            return !self.directory.filling(table, &name).is_empty();
        }
        let is_global =
            self.table(table).and_then(|it| it.index(index)).is_some_and(|it| it.is_global());
        let is_filled = |node: &NodeId| {
            let known = self.store(*node).and_then(|store| store.indexes().get(&name));
            known.is_some_and(|(_, filled)| *filled) || !self.is_up(*node)
        };
        is_global && !self.lists.members().iter().all(is_filled)
    }
}
