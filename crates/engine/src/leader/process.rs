//! A node as the simulator holds and saves it.

use std::any::Any;
use std::collections::VecDeque;
use std::mem::take;
use std::sync::Arc;

use super::context::{Context, Host};
use super::message::Message;
use super::node::{Node, Roles};
use crate::base::{Duration, Incarnation, NodeId, RandomStream, VirtualTime};
use crate::data::TableName;
use crate::partition::{Directory, PartitionId, ReplicaStatus};
use crate::protocol;
use crate::protocol::{
    Body, Charge, ClientRequest, Effects, NodeInput, NodeSettings, Reading, Stamps,
};
use crate::storage::Store;

impl Node {
    /// Returns a node that has never run.
    pub fn down(id: NodeId, store: Store, settings: NodeSettings) -> Box<dyn protocol::Node> {
        let host = Host {
            id,
            stamps: Stamps::new(Incarnation::default()),
            random: RandomStream::new(0, ""),
            leases_since: VirtualTime::ZERO,
            unsynced: VecDeque::new(),
            loopback: VecDeque::new(),
            store,
        };
        Box::new(Self { settings, host, roles: Roles::default() })
    }

    /// Continues from [`protocol::Node::state`]. Returns the node, whether it is up, and the number of its
    /// records that are not durable; `None` if no node can have this state.
    pub fn resume(
        state: &[u8],
        (id, store, settings): (NodeId, Store, NodeSettings),
        possible: &dyn Fn(&ClientRequest) -> bool,
    ) -> Option<(Box<dyn protocol::Node>, bool, usize)> {
        let (host, roles): (Host, Roles) = postcard::from_bytes(state).ok()?;
        let is_sound = host.id == id
            && host.stamps.is_sound()
            && roles.router.is_sound(possible)
            && roles.replicas.iter().all(|(id, replica)| replica.id == *id && replica.is_sound());
        let (is_up, unsynced) = (roles.is_up, host.unsynced.len());
        let node: Box<dyn protocol::Node> =
            Box::new(Self { settings, host: Host { store, ..host }, roles });
        is_sound.then_some((node, is_up, unsynced))
    }
}

impl protocol::Node for Node {
    fn start(&mut self, _: NodeId, incarnation: Incarnation, settings: NodeSettings) {
        (self.host.stamps, self.settings) = (Stamps::new(incarnation), settings);
    }

    fn recover(
        &mut self,
        time: Reading,
        (is_whole, seed): (bool, u64),
        directory: &mut Directory,
        effects: &mut Effects,
    ) {
        let Self { settings, host, roles } = self;
        let name = format!("elections {} {}", host.id, host.stamps.incarnation().0);
        host.random = RandomStream::new(seed, &name);
        roles.recover(is_whole, &mut Context { time, settings, host, directory, effects });
    }

    fn step(
        &mut self,
        time: Reading,
        input: NodeInput,
        directory: &mut Directory,
        effects: &mut Effects,
    ) {
        let Self { settings, host, roles } = self;
        match &input {
            NodeInput::Configure(new) => {
                if new.modes.lease != settings.modes.lease {
                    host.leases_since = time.steady + Duration(1);
                }
                settings.clone_from(new);
            }
            NodeInput::TableChanged(_, tables) => settings.tables = Arc::clone(tables),
            _ => {}
        }
        roles.step(input, &mut Context { time, settings, host, directory, effects });
    }

    fn cost_of(&mut self, time: Reading, message: &protocol::Message) -> Charge {
        let Body::Parcel(parcel) = &message.body else { return Charge::Free };
        let reader = self.host.reader(&self.settings, time.date);
        let message = (parcel.payload() as &dyn Any).downcast_ref::<Message>();
        message.map_or(Charge::Free, |message| self.roles.cost_of(message, &reader, time.now))
    }

    fn crash(&mut self, survived: usize) {
        for lost in take(&mut self.host.unsynced).into_iter().skip(survived).rev() {
            let replica = self.roles.replicas.get_mut(&lost.partition);
            if let Some(replica) = replica.filter(|replica| replica.seat == lost.seat) {
                Arc::make_mut(replica).undo(lost.before);
            }
        }
        self.roles.crash();
    }

    fn wipe(&mut self) {
        self.host.store = take(&mut self.host.store).wiped();
        self.roles = Default::default();
    }

    fn forget(&mut self, table: &TableName) {
        self.host.store.forget(table);
    }

    fn release_tables(&mut self) {
        self.settings.tables = Arc::default();
    }

    fn store(&self) -> &Store {
        &self.host.store
    }

    fn boxed_clone(&self) -> Box<dyn protocol::Node> {
        Box::new(self.clone())
    }

    fn state(&self) -> Vec<u8> {
        postcard::to_vec(&(&self.host, &self.roles)).expect("a node can be encoded")
    }

    fn weight_beside(&self, _: Option<&dyn protocol::Node>) -> usize {
        self.roles.replicas.values().map(|replica| replica.weight()).sum()
    }

    fn replica(&self, partition: PartitionId, time: Reading) -> Option<ReplicaStatus<'_>> {
        Some(self.roles.replicas.get(&partition)?.status(time, &self.host))
    }
}
