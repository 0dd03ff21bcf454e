//! Defining and dropping tables, and adding indexes to them.

use std::sync::Arc;

use super::World;
use crate::base::{ClientId, NodeId, RequestId};
use crate::data::{IndexName, TableName, TableSchema};
use crate::protocol::{Answer, Failure, NodeInput};

impl World {
    /// Adds or replaces a table, on all nodes.
    pub(super) fn set_table(&mut self, schema: TableSchema) {
        let name = schema.name.clone();
        if self.tables.get(&name) != Some(&schema) {
            self.change_table(&name, Some(schema));
        }
        // The replica tables of other regions follow it.
        if self.global_table(&name).is_some() {
            self.configure_nodes();
        }
    }

    fn change_table(&mut self, name: &TableName, schema: Option<TableSchema>) {
        self.machines.iter_mut().for_each(|machine| machine.node.release_tables());
        let indexes = self.tables.get(name).map(|it| &it.indexes);
        match &schema {
            Some(schema) if indexes == Some(&schema.indexes) => {}
            Some(schema) => self.writes.follow_indexes(schema),
            None => self.writes.forget(name),
        }
        self.tables.set(name, schema);
        self.follow_schema(name);
        for number in 0..self.config.nodes {
            let changed = NodeInput::TableChanged(name.clone(), Arc::clone(&self.tables));
            self.step_node(NodeId(number), changed);
        }
        self.place_table(name);
    }

    /// Drops a table: everything that is stored of it, even by nodes that are down, and everything
    /// in progress about it. Requests about it fail at once.
    pub(super) fn drop_table(&mut self, table: &TableName) {
        self.gateway.forget(table);
        let workloads = self.workloads().into_iter().filter(|it| it.workload.table == *table);
        for id in workloads.map(|running| running.id).collect::<Vec<_>>() {
            self.stop_workload(id);
        }
        self.drop_filling(table.clone());
        self.transport().lose_messages_about(table);
        self.lose_work_about(table);
        for machine in self.machines.iter_mut() {
            machine.node.forget(table);
        }
        for number in 0..self.config.nodes {
            self.step_node(NodeId(number), NodeInput::Forget(table.clone()));
        }
        self.change_table(table, None);
        let waiting = self.clients.iter().flat_map(|client| {
            let waiting = client.waiting().filter(|(_, it)| it.key.table().belongs_to(table));
            waiting.map(|(request, _)| (client.id, request))
        });
        for (client, request) in waiting.collect::<Vec<(ClientId, RequestId)>>() {
            self.finish(client, request, Answer::Failed(Failure::NoAnswer));
        }
    }

    /// Whether an index was added to a table with items, and lacks some of them.
    ///
    /// [`World::is_building`] also counts an index that came with its table, whose nodes take some
    /// milliseconds to note that there is nothing to fill it with.
    pub fn is_backfilling(&self, table: &TableName, index: &IndexName) -> bool {
        self.tables.needed_backfill(table, index) && self.is_building(table, index)
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::data::{Item, Key, KeyAttribute, KeyKind, Resolution, TableSchema};
    use crate::protocol::{Action, Write};
    use crate::sim::{ClusterConfig, Command};
    use crate::storage::ItemKey;

    fn schema(name: &str) -> TableSchema {
        let name = TableName::new(name).expect("letters");
        let key = KeyAttribute::new("id", KeyKind::S);
        TableSchema::new(name, key, None, Resolution::LastWriterWins)
    }

    fn put(world: &mut World, table: &TableName, id: u32) {
        let key = Key::from_text(&format!("k{id}")).expect("short");
        let item = schema(table.as_str()).with_key(Item::new(), &key).expect("it fits");
        let (client, key) = (ClientId((id % 3) as u16), ItemKey::new(table.clone(), key));
        let action = Action::Write(Write::Put(Arc::new(item)), None);
        world.apply(Command::plain_request(client, key, action)).expect("it is possible");
    }

    /// Whenever a table is dropped, nothing of it is left or comes back, and other tables stay.
    #[test]
    fn a_dropped_table_is_gone_with_all_that_is_under_way() {
        for steps in (0..200).step_by(7) {
            let mut world = World::new(ClusterConfig::default()).expect("it works");
            let (gone, kept) = (schema("Gone"), schema("Kept"));
            for table in [&gone, &kept] {
                world.apply(Command::DefineTable(table.clone())).expect("it is new");
            }
            world.apply(Command::Crash(NodeId(1))).expect("it is up");
            for id in 0..8 {
                put(&mut world, &gone.name, id);
                put(&mut world, &kept.name, id);
            }
            world.run_steps(steps);
            world.apply(Command::Pause(NodeId(2))).expect("it runs");
            world.run_steps(3);
            world.apply(Command::DropTable(gone.name.clone())).expect("it is there");
            world.apply(Command::Resume(NodeId(2))).expect("it is paused");
            world.apply(Command::Crash(NodeId(3))).expect("it is up");
            for node in [1, 3] {
                world.apply(Command::Restart(NodeId(node))).expect("it is down");
            }
            world.apply(Command::DefineTable(gone.clone())).expect("there is none");
            world.run_for(crate::base::Duration::from_ms(20_000));
            let of = |table: &TableSchema| {
                let keys = world.stored().map(|(_, key, _)| key);
                let hints = world.hints().map(|(_, _, key, _)| key);
                keys.chain(hints).filter(|key| *key.table() == table.name).count()
            };
            assert_eq!(of(&gone), 0, "after {steps} steps");
            assert!(of(&kept) >= 8, "after {steps} steps");
            assert_eq!(world.outstanding_count(), 0);
            let snapshot = world.snapshot();
            assert!(World::restore(&snapshot).is_ok());
        }
    }
}
