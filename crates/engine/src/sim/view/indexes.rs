//! The progress of global indexes, and their comparison with their tables.

use std::collections::BTreeMap;

use crate::base::{Duration, NodeId, VirtualTime};
use crate::data::{IndexName, IndexSchema, TableName, TableSchema};
use crate::index::entry;
use crate::protocol::{Capability, MessageKind};
use crate::sim::World;
use crate::storage::{Held, ItemKey, Version};

/// The state of an index.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IndexStatus {
    pub table: TableName,
    pub index: IndexName,
    /// Number of entries.
    pub entries: usize,
    /// Number of entries that are missing, outdated, or should not be there.
    pub behind: usize,
    /// Number of updates that an owner of the entry has not acknowledged.
    pub queued: usize,
    /// Nodes that have not finished the backfill of their items.
    pub filling: Vec<NodeId>,
}

/// An entry that differs from what the table requires.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IndexError {
    pub entry: ItemKey,
    /// The required entry; `None` if there should be none.
    pub wanted: Option<Version>,
    /// The entry in the index; `None` if it is missing.
    pub found: Option<Version>,
}

/// The newest version of each key on any node.
type Newest<'a> = BTreeMap<&'a ItemKey, &'a Version>;

/// Returns the entries of an index that differ from what the items of its table require.
fn errors(
    table: &TableSchema,
    index: &IndexSchema,
    items: &Newest<'_>,
    entries: &Newest<'_>,
) -> Vec<IndexError> {
    let mut wanted = BTreeMap::new();
    for (key, version) in items {
        let entry = entry(table, index, key, version);
        wanted.extend(entry.map(|entry| (entry.key, entry.version)));
    }
    let mut errors = Vec::new();
    for (entry, found) in entries {
        let wanted = wanted.remove(*entry);
        if wanted.as_ref() != Some(*found) && !(wanted.is_none() && found.is_tombstone()) {
            let (entry, found) = ((*entry).clone(), Some((*found).clone()));
            errors.push(IndexError { entry, wanted, found });
        }
    }
    let missing = wanted.into_iter();
    errors.extend(missing.map(|(entry, it)| IndexError { entry, wanted: Some(it), found: None }));
    errors
}

impl World {
    /// Returns the entries of an index that differ from what its table requires.
    pub fn index_errors(&self, table: &TableSchema, index: &IndexSchema) -> Vec<IndexError> {
        // Entries of a local index are not stored.
        if !index.is_global() {
            return Vec::new();
        }
        let entries = self.machines.newest(&TableName::of_index(&table.name, &index.name));
        errors(table, index, &self.machines.newest(&table.name), &entries)
    }

    /// Returns the state of all global secondary indexes.
    pub fn index_statuses(&self) -> Vec<IndexStatus> {
        let mut all = Vec::new();
        for table in self.tables().filter(|table| !table.indexes.is_empty()) {
            let items = self.machines.newest(&table.name);
            for index in table.indexes.iter().filter(|index| index.is_global()) {
                let name = TableName::of_index(&table.name, &index.name);
                let entries = self.machines.newest(&name);
                all.push(IndexStatus {
                    table: table.name.clone(),
                    index: index.name.clone(),
                    entries: entries.values().filter(|version| !version.is_tombstone()).count(),
                    behind: errors(table, index, &items, &entries).len(),
                    queued: self.index_updates().filter(|it| *it.2.table() == name).count()
                        + self.outboxes(&name).map(|(count, _)| count).sum::<usize>(),
                    filling: self.filling(table, index).collect(),
                });
            }
        }
        all
    }

    /// Returns the nodes that have not finished the backfill of an index.
    pub fn filling(
        &self,
        table: &TableSchema,
        index: &IndexSchema,
    ) -> impl Iterator<Item = NodeId> {
        let name = TableName::of_index(&table.name, &index.name);
        let partitions = self.directory.filling(&table.name, &name);
        let is_filling = move |node: &NodeId| {
            if self.config.modes.has(Capability::Partitions) {
                return partitions.iter().any(|partition| partition.leader == *node);
            }
            !self.has_filled(*node, &name)
        };
        self.preference_lists().members().iter().copied().filter(is_filling)
    }

    /// Returns all unacknowledged index updates: the node that stores the update, the owner that it
    /// is for, the entry's key and its versions.
    pub fn index_updates(&self) -> impl Iterator<Item = (NodeId, NodeId, &ItemKey, &Held)> {
        self.machines.kept().filter(|(_, _, key, _)| key.is_entry())
    }

    /// Returns the time since which the oldest pending update of an index has waited.
    pub fn oldest_update_of(&self, index: &TableName) -> Option<VirtualTime> {
        let nodes = self.machines.iter().filter_map(|it| it.node.oldest_update(Some(index)));
        nodes.chain(self.outboxes(index).map(|(_, since)| since)).min()
    }

    /// Returns the time since which the oldest pending update of any index has waited.
    pub fn oldest_index_update(&self) -> Option<VirtualTime> {
        let nodes = self.machines.iter().filter_map(|it| it.node.oldest_update(None));
        let leaders = self.directory.all().filter_map(|partition| self.leader_of(partition));
        let queued = leaders.flat_map(|leader| leader.index_updates).map(|(_, _, since)| since);
        nodes.chain(queued).min()
    }

    /// Returns how many updates of an index each leader of its table has pending, and since when.
    fn outboxes(&self, index: &TableName) -> impl Iterator<Item = (usize, VirtualTime)> {
        let partitions =
            index.as_index().into_iter().flat_map(|(table, _)| self.directory.of_table(&table));
        let all =
            partitions.filter_map(|it| self.leader_of(it)).flat_map(|leader| leader.index_updates);
        all.filter(|it| it.0 == index.as_str()).map(|(_, count, since)| (count, since))
    }
}

impl World {
    /// Returns a number that grows with each version that a round of consensus chooses.
    pub fn announcements(&self) -> u64 {
        self.traffic.of(MessageKind::Chosen).messages
    }

    /// Returns when the global indexes of a healthy cluster have the versions that were chosen since
    /// [`World::announcements`] returned `earlier`. `None` if there is nothing to wait for.
    ///
    /// A round updates indexes only with its response, one round trip later than a plain write does. A
    /// client that takes no time between its requests would often find them stale.
    pub fn indexed_by(&self, earlier: u64) -> Option<VirtualTime> {
        let has_index = |table: &TableSchema| table.indexes.iter().any(IndexSchema::is_global);
        let is_behind = self.announcements() > earlier && self.tables.values().any(has_index);
        is_behind.then(|| self.now + Duration(4 * self.network.preset.typical_us()))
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
        let is_filling = |node: &NodeId| self.is_up(*node) && !self.has_filled(*node, &name);
        is_global && self.lists.members().iter().any(is_filling)
    }

    fn has_filled(&self, node: NodeId, index: &TableName) -> bool {
        self.store(node).and_then(|store| store.indexes().get(index)).is_some_and(|it| it.1)
    }
}
