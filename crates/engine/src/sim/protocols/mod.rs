//! The one place where the simulator names the protocols. It creates their nodes, and saves and resumes
//! them. Everywhere else it knows a node by [`protocol::Node`], and a cluster by its [`Capability`]s.
//!
//! The page is cut into files by which function can call which. So the world calls the code of leaders
//! only through [`ProtocolCode`], which the page installs once that file has loaded. Without the feature
//! `parts`, it is there from the start.

mod custom;
mod partitions;

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};

use serde::{Deserialize, Serialize};

use super::{Command, World};
use crate::base::{Error, Incarnation, NodeId, RequestId, Result};
use crate::data::TableName;
use crate::leader;
use crate::partition::Directory;
use crate::protocol::load::Balancing;
use crate::protocol::{
    self, Address, Capability, ClientRequest, Modes, NodeSettings, OpaqueMessage, ReplicationMode,
    Tables,
};
use crate::quorum::anti_entropy::MerkleTree;
use crate::quorum::{self, Process};
use crate::ring::{PreferenceLists, Token};
use crate::storage::{Record, Store};

type NewNode = fn(NodeId, Store, &NodeSettings) -> Box<dyn protocol::Node>;
type Possible<'a> = &'a dyn Fn(&ClientRequest) -> bool;
/// A node from a snapshot, whether it is up, and the number of its records that are not durable.
type Resumed = (Box<dyn protocol::Node>, bool, usize);
type Resume = fn(&[u8], (NodeId, Store, NodeSettings), Possible<'_>) -> Option<Resumed>;

/// The entrances to the code of a protocol that loads on demand: that of leaders.
pub struct ProtocolCode {
    node: NewNode,
    resume_node: Resume,
    resume_message: fn(OpaqueMessage) -> Option<OpaqueMessage>,
    directory: fn(&Modes, &Arc<PreferenceLists>, &Tables) -> Directory,
    table_changed: fn(&mut World, &TableName),
    check: fn(&World, &Command) -> Result<()>,
    carry_out: fn(&mut World, &Command),
}

static INSTALLED: OnceLock<ProtocolCode> = OnceLock::new();
static WAS_MISSED: AtomicBool = AtomicBool::new(false);

impl ProtocolCode {
    const ALL: Self = Self {
        node: |id, store, settings| leader::Node::down(id, store, settings.clone()),
        resume_node: leader::Node::resume,
        resume_message: OpaqueMessage::decoded::<leader::Message>,
        directory: partitions::first_directory,
        table_changed: World::partition_table,
        check: World::check_for_directory,
        carry_out: World::carry_out_in_directory,
    };

    pub fn install() {
        INSTALLED.get_or_init(|| Self::ALL);
    }

    fn installed() -> Option<&'static Self> {
        if cfg!(feature = "parts") { INSTALLED.get() } else { Some(&Self::ALL) }
    }

    /// Whether a cluster with leaders was refused, because this code is not installed.
    pub fn is_missed() -> bool {
        WAS_MISSED.load(Ordering::Relaxed) && !Self::is_installed()
    }

    /// Whether a cluster with this protocol has to wait for this code.
    pub fn is_awaited_by(protocol: ReplicationMode) -> bool {
        protocol == ReplicationMode::Leader && !Self::is_installed()
    }

    pub fn is_installed() -> bool {
        Self::installed().is_some()
    }

    /// Returns the code, if these modes need it.
    #[inline]
    fn of(modes: &Modes) -> Option<&'static Self> {
        (modes.replication == ReplicationMode::Leader).then(Self::installed).flatten()
    }
}

/// Refuses modes whose code is not installed.
pub(super) fn require_code(modes: &Modes) -> Result<()> {
    if ProtocolCode::is_awaited_by(modes.replication) {
        WAS_MISSED.store(true, Ordering::Relaxed);
        return Err(Error::refused(
            "the leader protocol is not loaded: check the connection and try again",
        ));
    }
    Ok(())
}

/// Returns a node of the protocol that the settings name, which has never run.
pub(super) fn new_node(
    id: NodeId,
    store: Store,
    settings: &NodeSettings,
) -> Box<dyn protocol::Node> {
    match ProtocolCode::of(&settings.modes) {
        Some(code) => (code.node)(id, store, settings),
        None => Process::down(store),
    }
}

/// Returns the directory of a cluster that begins with these tables.
pub(super) fn first_directory(
    modes: &Modes,
    lists: &Arc<PreferenceLists>,
    tables: &Tables,
) -> Directory {
    ProtocolCode::of(modes)
        .map_or_else(Directory::default, |code| (code.directory)(modes, lists, tables))
}

/// Gives a message from a snapshot its type. `None` if the protocol has no such message.
pub(super) fn resume_message(modes: &Modes, message: OpaqueMessage) -> Option<OpaqueMessage> {
    (ProtocolCode::of(modes)?.resume_message)(message)
}

/// The memory of a node in a snapshot.
#[derive(Serialize, Deserialize)]
pub(super) struct SavedMemory {
    /// Without its pending records, which refer to the snapshot's versions.
    quorum: Option<quorum::SavedNode>,
    /// That of any other protocol, in its own encoding.
    encoded: Vec<u8>,
}

impl SavedMemory {
    pub fn of(node: &dyn protocol::Node) -> Self {
        let quorum = Process::node_of(node).map(|node| node.save().without_records());
        Self { quorum, encoded: node.state() }
    }

    /// Whether it names only addresses that are `known`, and requests that are `possible`.
    pub fn is_valid(&self, known: impl Fn(Address) -> bool, possible: Possible<'_>) -> bool {
        self.quorum.as_ref().is_none_or(|node| node.is_sound(known, possible))
    }

    /// Returns `None` if no node can have this memory beside this disk.
    pub fn resume(
        self,
        (id, incarnation, settings): (NodeId, Incarnation, NodeSettings),
        (store, pending): (Store, Vec<Record>),
        possible: Possible<'_>,
    ) -> Option<Resumed> {
        let unsynced = pending.len();
        match (ProtocolCode::of(&settings.modes), self.quorum) {
            (Some(code), _) => (code.resume_node)(&self.encoded, (id, store, settings), possible),
            _ if !self.encoded.is_empty() => None,
            (None, None) => Some((Process::down(store), false, unsynced)),
            (None, Some(saved)) => {
                let mut node = quorum::Node::start(id, incarnation, store, settings);
                let saved = Some(saved).filter(|saved| node.can_resume(saved))?;
                node.resume(saved.with_records(pending)?);
                Some((Process::running(node), true, unsynced))
            }
        }
    }
}

impl World {
    /// Returns the mechanisms of the cluster's protocol.
    pub fn capabilities(&self) -> &'static [Capability] {
        let built_in = self.config.modes.replication.capabilities();
        self.custom.as_ref().map_or(built_in, |custom| custom.capabilities)
    }

    pub fn has(&self, capability: Capability) -> bool {
        self.capabilities().contains(&capability)
    }

    /// Refuses a command that the cluster's protocol cannot carry out.
    pub(super) fn check_in_protocol(&self, command: &Command) -> Result<()> {
        match ProtocolCode::of(&self.config.modes) {
            Some(code) => (code.check)(self, command),
            None if self.custom.is_none() => Ok(()),
            None => custom::check(command),
        }
    }

    /// Carries out a command, with what it means for the protocol: before a request, and after any other command.
    #[inline]
    pub(super) fn carry_out_in_protocol(&mut self, command: Command) -> Option<RequestId> {
        let Some(code) = ProtocolCode::of(&self.config.modes) else {
            return self.carry_out_in_simulator(command);
        };
        if command.request().is_some() {
            (code.carry_out)(self, &command);
            return self.carry_out_in_simulator(command);
        }
        let request = self.carry_out_in_simulator(command.clone());
        (code.carry_out)(self, &command);
        request
    }

    /// Lets the protocol place a table that was defined, changed or dropped.
    pub(super) fn place_table(&mut self, table: &TableName) {
        if let Some(code) = ProtocolCode::of(&self.config.modes) {
            (code.table_changed)(self, table);
        }
    }

    /// Returns what the load balancer sees and has done, if a node runs it.
    pub fn balancing(&self) -> Option<Balancing> {
        self.machines.iter().find_map(|machine| Process::node_of(&*machine.node)?.balancing())
    }

    /// Returns a node that is up and runs the quorum protocol, to read its state.
    pub fn node(&self, node: NodeId) -> Option<&quorum::Node> {
        Process::node_of(&*self.machines.get(node.index())?.node)
    }

    /// Returns a node's Merkle tree over the token range of a position, if it is a replica there.
    pub fn merkle_tree(&self, node: NodeId, position: Token) -> Option<MerkleTree> {
        let lists = self.preference_lists();
        let range = lists.ring().successor(position) as u32;
        quorum::build_trees(node, lists, self.store(node)?).tree(range).cloned()
    }
}
