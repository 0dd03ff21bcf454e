//! A node as the simulator holds it.
//!
//! The type of the protocol is hidden behind this trait. So there is one type of world for scenarios,
//! time travel, the adversary and the page, and their code exists once.

use std::any::Any;
use std::fmt;
use std::panic::{RefUnwindSafe, UnwindSafe};

use super::{Body, Charge, Cost, Effects, Message, NodeInput, NodeSettings, Reading};
use crate::base::{Error, Incarnation, NodeId, VirtualTime};
use crate::data::TableName;
use crate::partition::{Directory, PartitionId, ReplicaStatus};
use crate::ring::Epoch;
use crate::storage::{Record, Store};

/// The contents of a node's disk and, while it runs, of its memory.
pub(crate) trait Node: Any + Send + Sync + UnwindSafe + RefUnwindSafe {
    /// Creates the memory of a node that is down. [`Node::recover`] follows.
    fn start(&mut self, id: NodeId, incarnation: Incarnation, settings: NodeSettings);

    /// Takes the first step. `start`: whether the disk has all that the node has ever acknowledged, and the
    /// seed of its random choices.
    fn recover(
        &mut self,
        now: Reading,
        start: (bool, u64),
        directory: &mut Directory,
        effects: &mut Effects,
    );

    /// Handles an input. A node that is down gets only changes of settings, tables and partitions.
    fn step(
        &mut self,
        now: Reading,
        input: NodeInput,
        directory: &mut Directory,
        effects: &mut Effects,
    );

    /// Whether a message that has waited needs no operation any more, because the node would only refuse it.
    fn is_obsolete(&self, _message: &Message) -> bool {
        false
    }

    /// Learns of a message that has arrived, and returns what it costs to handle. Only in a cluster with
    /// capacities, and once for each message. If that has to wait, [`Node::step`] follows later or never.
    fn cost_of(&mut self, _: Reading, message: &Message) -> Charge {
        match &message.body {
            Body::Parcel(parcel) if parcel.payload().operations() > 0 => {
                let (operations, key) = (parcel.payload().operations(), parcel.payload().key());
                let cost = Cost { operations, key: key.cloned(), ..Cost::default() };
                Charge::Request { cost, deadline: None }
            }
            _ => Charge::Free,
        }
    }

    /// Learns of work that it has been given, for its balancer. `message` is the one that waits for that work.
    fn count_work(&mut self, _now: VirtualTime, _: &Cost, _message: Option<&Message>) {}

    /// Loses the memory. Of the records that were not durable, the oldest `survived` are on the disk.
    fn crash(&mut self, survived: usize);

    /// Erases the disk of a node that is down.
    fn wipe(&mut self);

    /// Deletes a table from the disk, even if the node is down.
    fn forget(&mut self, table: &TableName);

    /// Drops its reference to the tables, which can then change without being copied.
    /// [`NodeInput::TableChanged`] follows.
    fn release_tables(&mut self);

    fn store(&self) -> &Store;

    fn boxed_clone(&self) -> Box<dyn Node>;

    /// Encodes its state without the store, for digests and snapshots.
    fn state(&self) -> Vec<u8>;

    /// Returns about how many bytes a copy of its state takes beside an earlier one, without the store.
    fn weight_beside(&self, _earlier: Option<&dyn Node>) -> usize {
        0
    }

    /// Returns the error that has stopped its protocol.
    fn failure(&self) -> Option<&Error> {
        None
    }

    /// Returns the records for its store that are not durable yet, oldest first.
    fn appended(&self) -> Vec<&Record> {
        Vec::new()
    }

    /// Returns the epoch of the topology that it follows, if it runs and learns of topologies by messages.
    fn epoch(&self) -> Option<Epoch> {
        None
    }

    /// Returns how many requests it coordinates or has forwarded.
    fn pending_requests(&self) -> usize {
        0
    }

    /// Whether its failure detector suspects a peer.
    fn suspects(&self, _peer: NodeId) -> bool {
        false
    }

    /// Returns the time since which its oldest update has waited for replicas of an index, or of any.
    fn oldest_update(&self, _index: Option<&TableName>) -> Option<VirtualTime> {
        None
    }

    /// Returns the state of its replica of a partition.
    fn replica(&self, _: PartitionId, _: Reading) -> Option<ReplicaStatus<'_>> {
        None
    }
}

impl Clone for Box<dyn Node> {
    fn clone(&self) -> Self {
        self.boxed_clone()
    }
}

// Not a supertrait: through the vtable, the page would link the `Debug` code of a whole node.
impl fmt::Debug for dyn Node {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Node").field("store", self.store()).finish_non_exhaustive()
    }
}
