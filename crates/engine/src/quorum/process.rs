//! A node as the simulator holds it: running, or down.

use std::any::Any;
use std::mem::take;

use super::Node;
use crate::base::{Incarnation, NodeId, VirtualTime};
use crate::data::TableName;
use crate::partition::Directory;
use crate::protocol;
use crate::protocol::{Charge, Cost, Effects, Message, NodeInput, NodeSettings, Reading};
use crate::ring::Epoch;
use crate::storage::{Record, Store};

#[derive(Clone, Debug)]
pub(crate) struct Process {
    node: Option<Node>,
    /// The store while the node is down. While it is up, the node has it.
    at_rest: Store,
}

impl Process {
    pub fn down(at_rest: Store) -> Box<dyn protocol::Node> {
        Box::new(Self { node: None, at_rest })
    }

    pub fn running(node: Node) -> Box<dyn protocol::Node> {
        Box::new(Self { node: Some(node), at_rest: Store::default() })
    }

    /// Returns the node behind the trait, if it is up and runs this protocol.
    pub fn node_of(any: &dyn protocol::Node) -> Option<&Node> {
        (any as &dyn Any).downcast_ref::<Self>()?.node.as_ref()
    }
}

impl protocol::Node for Process {
    fn start(&mut self, id: NodeId, incarnation: Incarnation, settings: NodeSettings) {
        self.node = Some(Node::start(id, incarnation, take(&mut self.at_rest), settings));
    }

    fn recover(
        &mut self,
        now: Reading,
        (is_whole, seed): (bool, u64),
        _: &mut Directory,
        effects: &mut Effects,
    ) {
        if let Some(node) = &mut self.node {
            node.begin(now, is_whole, seed, effects);
        }
    }

    fn step(&mut self, now: Reading, input: NodeInput, _: &mut Directory, effects: &mut Effects) {
        if let Some(node) = &mut self.node {
            node.step(now, input, effects);
        }
    }

    fn cost_of(&mut self, now: Reading, message: &Message) -> Charge {
        self.node.as_mut().map_or(Charge::Free, |node| node.cost_of(now, message))
    }

    fn count_work(&mut self, now: VirtualTime, cost: &Cost, message: Option<&Message>) {
        self.node.iter_mut().for_each(|node| node.meter_work(now, cost, message));
    }

    fn is_obsolete(&self, message: &Message) -> bool {
        message.body.asks_for_vote() && self.epoch().is_some_and(|own| message.epoch < own)
    }

    fn crash(&mut self, survived: usize) {
        if let Some(node) = self.node.take() {
            self.at_rest = node.into_store(survived);
        }
    }

    fn wipe(&mut self) {
        self.at_rest = take(&mut self.at_rest).wiped();
    }

    fn forget(&mut self, table: &TableName) {
        self.at_rest.forget(table);
    }

    fn release_tables(&mut self) {
        self.node.iter_mut().for_each(Node::release_tables);
    }

    fn store(&self) -> &Store {
        self.node.as_ref().map_or(&self.at_rest, Node::store)
    }

    fn boxed_clone(&self) -> Box<dyn protocol::Node> {
        Box::new(self.clone())
    }

    /// Snapshots have a [`SavedNode`](super::SavedNode) instead, whose code the page loads only with them.
    fn state(&self) -> Vec<u8> {
        Vec::new()
    }

    fn weight_beside(&self, earlier: Option<&dyn protocol::Node>) -> usize {
        self.node.as_ref().map_or(0, |node| node.weight_beside(earlier.and_then(Self::node_of)))
    }

    fn appended(&self) -> Vec<&Record> {
        self.node.iter().flat_map(Node::appended).collect()
    }

    fn epoch(&self) -> Option<Epoch> {
        Some(self.node.as_ref()?.lists.epoch())
    }

    fn pending_requests(&self) -> usize {
        self.node.as_ref().map_or(0, Node::pending_requests)
    }

    fn suspects(&self, peer: NodeId) -> bool {
        self.node.as_ref().is_some_and(|node| node.knows(peer) && node.suspects(peer))
    }

    fn oldest_update(&self, index: Option<&TableName>) -> Option<VirtualTime> {
        let node = self.node.as_ref()?;
        index.map_or_else(|| node.oldest_update(), |index| node.oldest_update_of(index))
    }
}
