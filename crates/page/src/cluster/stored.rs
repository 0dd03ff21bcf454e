//! How many items and index entries a node stores.

use crate::item::count_on;
use crate::session::{PageSession, Query};
use ringscope_engine::base::NodeId;
use ringscope_engine::data::TableName;

/// What one node stores of the users' tables, without tombstones and hints.
pub struct StoredOn(pub NodeId);

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Stored {
    pub items: usize,
    pub index_entries: usize,
}

impl Query for StoredOn {
    type View = Stored;

    fn view(self, session: &PageSession) -> Stored {
        let world = session.world();
        let count =
            |name: &TableName| world.store(self.0).map_or(0, |it| it.extent(name).0 as usize);
        let indexes = world.tables().flat_map(|table| {
            table.indexes.iter().map(|index| TableName::of_index(&table.name, &index.name))
        });
        Stored { items: count_on(world, self.0), index_entries: indexes.map(|it| count(&it)).sum() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::opening;

    #[test]
    fn index_entries_are_no_items() {
        let session = opening::session();
        let nodes = [0, 1, 2, 3, 4].map(|node| StoredOn(NodeId(node)).view(&session));
        assert_eq!(nodes.iter().map(|it| it.items).sum::<usize>(), 40 * 3);
        assert_eq!(nodes.iter().map(|it| it.index_entries).sum::<usize>(), 40 * 2 * 3);
    }
}
