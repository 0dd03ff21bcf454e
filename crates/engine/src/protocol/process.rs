//! A node as the simulator holds it.
//!
//! The type of the protocol is hidden behind this trait. So there is one type of world for scenarios,
//! time travel, the adversary and the page, and their code exists once.

use std::fmt;
use std::panic::{RefUnwindSafe, UnwindSafe};

use crate::base::{Incarnation, NodeId};
use crate::data::TableName;
use crate::node::{Effects, Input, Node, NodeSettings, Reading};
use crate::partition::{Directory, PartitionId, ReplicaStatus};
use crate::storage::Store;

/// The contents of a node's disk and, while it runs, of its memory.
pub(crate) trait Process: Send + Sync + UnwindSafe + RefUnwindSafe {
    /// Creates the memory of a node that is down. [`Process::recover`] follows.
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
        input: Input,
        directory: &mut Directory,
        effects: &mut Effects,
    );

    /// Loses the memory. Of the records that were not durable, the oldest `survived` are on the disk.
    fn crash(&mut self, survived: usize);

    /// Erases the disk of a node that is down.
    fn wipe(&mut self);

    /// Deletes a table from the disk, even if the node is down.
    fn forget(&mut self, table: &TableName);

    /// Drops its reference to the tables, which can then change without being copied.
    /// [`Input::TableChanged`] follows.
    fn release_tables(&mut self);

    fn store(&self) -> &Store;

    fn boxed_clone(&self) -> Box<dyn Process>;

    /// Encodes its state without the store, for digests and snapshots. The quorum protocol has a format of
    /// its own there.
    fn state(&self) -> Vec<u8>;

    /// Returns a running node of the quorum protocol, for snapshots and for the views of its hints,
    /// gossip and load.
    fn as_quorum(&self) -> Option<&Node> {
        None
    }

    /// Returns about how many bytes a copy of [`Process::state`] takes.
    fn weight(&self) -> usize {
        0
    }

    fn replica(&self, _: PartitionId, _: Reading) -> Option<ReplicaStatus<'_>> {
        None
    }
}

impl Clone for Box<dyn Process> {
    fn clone(&self) -> Self {
        self.boxed_clone()
    }
}

// Not a supertrait: through the vtable, the page would link the `Debug` code of a whole node.
impl fmt::Debug for dyn Process {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.as_quorum() {
            Some(node) => node.fmt(f),
            None => f.debug_struct("Process").field("store", self.store()).finish_non_exhaustive(),
        }
    }
}
