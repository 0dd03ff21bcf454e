//! Messages between clients and nodes.
//!
//! Any message may be lost, duplicated, or delayed by up to
//! [`MESSAGE_LIFETIME`](super::MESSAGE_LIFETIME). So a receiver must cope with repeated and
//! outdated messages, and a sender with silence.
//!
//! [`Body`] has a variant for each of Dynamo's messages: the page shows their contents, and they need
//! no allocation. Other protocols send their own types in an [`OpaqueMessage`].

mod kind;
mod moves;
mod opaque;
mod size;

use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

pub use self::kind::MessageKind;
pub use self::moves::{BallotStep, EpochBallot, Strays, Stream};
pub use self::opaque::{OpaqueMessage, Payload};
use super::load::Report;
use super::{Answer, ClientRequest, Heartbeat, PageAsk, PageResponse};
use crate::base::{ClientId, NodeId, RequestId};
use crate::causality::{Dot, HybridTime, Stamp};
use crate::consensus::Lineage;
use crate::data::TableName;
use crate::ring::{Epoch, PreferenceLists};
use crate::storage::{Held, ItemKey, Proposals, Version};

/// The sender or receiver of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Address {
    Client(ClientId),
    Node(NodeId),
}

impl From<NodeId> for Address {
    fn from(node: NodeId) -> Self {
        Self::Node(node)
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Address::Client(client) => client.fmt(f),
            Address::Node(node) => node.fmt(f),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message {
    /// The request that it belongs to; `None` for work in the background.
    pub request: Option<RequestId>,
    /// The reading of the sender's hybrid logical clock; the lowest one if the cluster does not use
    /// such clocks.
    pub clock: HybridTime,
    /// The epoch of the sender's topology. In a replica's vote, the epoch in which the vote was
    /// requested.
    pub epoch: Epoch,
    pub body: Body,
}

/// The content of a message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Body {
    /// Client to entry node: the request.
    Request(Arc<ClientRequest>),
    /// Entry node to coordinator: the client's request.
    Forward(Arc<ClientRequest>),
    /// Coordinator to replica: store this version. With a `hint`, the receiver is a fallback, and
    /// keeps the version for that owner.
    Write { key: ItemKey, version: Version, hint: Option<NodeId> },
    /// Replica to coordinator: the version is durable.
    WriteAck,
    /// Coordinator to replica: read the item. `is_quorum`: the read must find every acknowledged write.
    Read { key: ItemKey, is_quorum: bool },
    /// Replica to coordinator: the versions that it holds of the item.
    ReadResult { held: Option<Held> },
    /// Coordinator to replica: read the highest stamp of the item.
    ReadStamp { key: ItemKey },
    /// Replica to coordinator: that stamp. The replica may have collected tombstones with times up
    /// to `floor`, so a new version has to go above that, too.
    StampResult { stamp: Option<Stamp>, floor: HybridTime },
    /// Replica to coordinator: no vote, because this replica has lost its disk and is still
    /// rebuilding.
    Rebuilding,
    /// Coordinator to replica: read repair with versions that the replica lacks. `hint` as in a
    /// write.
    Repair { key: ItemKey, held: Held, hint: Option<NodeId> },
    /// Replica to coordinator: the repair is durable.
    RepairAck,
    /// Coordinator to entry node, entry node to client: the outcome.
    Reply(Answer),
    /// The newest heartbeat that the sender knows of each node. `answer`: whether it wants the
    /// receiver's.
    Gossip { digest: Vec<Heartbeat>, answer: bool },
    /// Fallback to `owner`: versions that it kept for that node. If `owner` no longer owns an item,
    /// another owner gets them. A node that holds an item which it does not own hands it over in
    /// the same way, with itself as `owner`. Updates of indexes travel like this as well. A message
    /// has either items of tables or index entries.
    Handoff { owner: NodeId, hints: Vec<(ItemKey, Held)> },
    /// The answer to a handoff: all its versions are durable at the sender.
    HandoffAck { owner: NodeId, versions: Arc<[(ItemKey, Dot)]> },
    /// Anti-entropy, the collection of tombstones, and the comparison of indexes with their tables.
    Sync(Sync),
    /// Replica to coordinator: no vote, because the coordinator's topology is older than this one.
    Ahead { lists: Arc<PreferenceLists> },
    /// Replica to coordinator: no vote yet, because the coordinator's topology is newer than the
    /// replica's.
    Behind,
    /// The sender's topology.
    Topology { lists: Arc<PreferenceLists> },
    /// The topology of this message's epoch is durable at the sender. `streamed`: as a pending
    /// owner, the sender has fetched all its data. `empty`: the sender holds nothing.
    TopologyAck { streamed: bool, empty: bool },
    /// Consensus of the members on the next topology.
    Ballot(EpochBallot),
    /// A pending owner fetches its data.
    Stream(Stream),
    /// A node hands over items that it no longer owns.
    Strays(Strays),
    /// Proposer to owner: promise to accept no version below this ballot.
    Prepare { key: ItemKey, ballot: Stamp },
    /// Owner to proposer: the promise, with the item's newest version there, and the owner's last
    /// vote.
    Promise { ballot: Stamp, content: Box<PromiseContent> },
    /// Proposer to owner: accept this version, whose stamp is the ballot. `lineage`: that of the
    /// version, which the owner remembers with its vote.
    Accept { key: ItemKey, version: Version, lineage: Lineage<Stamp> },
    /// Owner to proposer: the version is accepted, and durable.
    Accepted { ballot: Stamp },
    /// Owner to proposer: no vote, because the owner knows of a higher ballot. `never`: it has not
    /// accepted anything at this ballot before, either, and never will.
    Preempted { ballot: Stamp, highest: Stamp, never: bool },
    /// Owner to coordinator: there were rounds of consensus about this item, so it takes no plain
    /// writes.
    NeedsConsensus,
    /// Coordinator to replica: read the item, unless there were rounds of consensus about it.
    ReadConsistent { key: ItemKey },
    /// The sender's load, for the node that runs the balancer.
    Load(Report),
    /// Coordinator to replica: return a part of a query or scan.
    PageAsk(Box<PageAsk>),
    /// Replica to coordinator: that part. `number` is the one in the question.
    PagePart { number: u32, part: Box<PageResponse> },
    /// Coordinator to replica: versions that the replica's part lacked.
    PageRepair { number: u32, entries: Vec<(ItemKey, Held)> },
    /// Replica to coordinator: they are durable.
    PageRepaired { number: u32 },
    /// Coordinator to replica: the repair of a consistent read, unless there were rounds of
    /// consensus about the item.
    RepairConsistent { key: ItemKey, held: Held },
    /// Replica to coordinator: like `PageRepaired`, but there were rounds of consensus about these
    /// items, so their repair does not count.
    PageRepairedExcept { number: u32, keys: Vec<ItemKey> },
    /// A message of another protocol.
    Parcel(OpaqueMessage),
    /// Proposer to owner: this version is chosen, so store it.
    Chosen { key: ItemKey, version: Version },
    /// A step of a round that belongs to no request.
    Round { key: ItemKey, step: Box<RoundStep> },
    /// Replica to coordinator: no vote, because its queue had no room for the message of this kind.
    Overloaded(MessageKind),
}

/// The steps of a round in the background. They mean the same as those of a request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RoundStep {
    /// `undecided`: the sender's highest proposal. An owner that knows its fate sends that instead of
    /// a promise.
    Prepare {
        ballot: Stamp,
        undecided: Option<Stamp>,
    },
    Promise {
        ballot: Stamp,
        content: Box<PromiseContent>,
    },
    Accept(Version),
    Accepted {
        ballot: Stamp,
    },
    Preempted {
        ballot: Stamp,
        highest: Stamp,
    },
}

/// The state of the item that an owner reports with its promise.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PromiseContent {
    /// Its highest proposal, or else the newest version that it has stored.
    pub version: Option<Version>,
    /// The version that it accepted last in a round.
    pub accepted: Option<Stamp>,
    /// The lineage of that version, empty if there is none. `None` if the owner does not know its
    /// last vote, because it has restarted since, or has taken the place of another.
    pub lineage: Option<Lineage<Stamp>>,
}

/// The steps of an exchange between two nodes. `exchange` is a number that its initiator uses only
/// once, even across restarts: so a late answer is never taken for that to another question.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Sync {
    /// The roots of the Merkle trees of all token ranges that both nodes own, in ascending order.
    Roots { exchange: u64, roots: Vec<u64> },
    /// The leaves of the trees whose roots differ. `whole`: whether the sender's disk is intact.
    /// `floor`: the time up to which it may have collected tombstones.
    Leaves { exchange: u64, trees: Vec<(u32, Vec<u64>)>, whole: bool, floor: HybridTime },
    /// All items in the leaves that differ, and which leaves those are: one bit for each, by token
    /// range.
    Entries { exchange: u64, leaves: Vec<(u32, u64)>, entries: Vec<(ItemKey, Held)> },
    /// The versions that the initiator lacks in these leaves. `whole`: whether the sender's disk is
    /// still intact.
    Missing { exchange: u64, entries: Vec<(ItemKey, Held)>, whole: bool },
    /// Asks whether these tombstones may be collected: each owner must have them, and no node
    /// anything older.
    MayCollect { exchange: u64, tombstones: Vec<(ItemKey, Stamp)> },
    /// The positions, in that list, of the tombstones that the sender wants to keep.
    Keep { exchange: u64, keep: Vec<u32> },
    /// Tells all nodes to collect these tombstones, because their grace period is over.
    Collect { tombstones: Vec<(ItemKey, Stamp)> },
    /// Tells a node to collect these tombstones, because all have agreed. It answers with an empty `Keep`.
    CollectAgreed { exchange: u64, tombstones: Vec<(ItemKey, Stamp)> },
    /// Like `Roots`, from a node that is rebuilding: with its disk it has lost its promises as
    /// well.
    Rebuild { exchange: u64, roots: Vec<u64> },
    /// Like `Leaves`, as the answer to `Rebuild`: with the sender's promises and proposals about items
    /// that both own, and their past.
    Promises {
        exchange: u64,
        trees: Vec<(u32, Vec<u64>)>,
        whole: bool,
        floor: HybridTime,
        promises: Vec<(ItemKey, Stamp)>,
        proposals: Box<Proposals>,
        past: Box<SharedPast>,
    },
    /// The index entries that the sender's items should have, each with its stamp.
    Entered { entries: Vec<(ItemKey, Stamp)> },
    /// Those of them that the receiver lacks, or has only in an older version.
    NotEntered { missing: Vec<ItemKey> },
    /// Asks whether these index entries may be dropped: no node must have the versions that they
    /// were made from.
    MayDisown { exchange: u64, entries: Vec<(ItemKey, Stamp)> },
    /// Asks whether the sender may forget these promises about missing items.
    MayRelease { exchange: u64, ballots: Vec<(ItemKey, Stamp)> },
}

impl Body {
    pub fn kind(&self) -> MessageKind {
        match self {
            Body::Request(_) => MessageKind::Request,
            Body::Forward(_) => MessageKind::Forward,
            Body::Write { .. } => MessageKind::Write,
            Body::WriteAck => MessageKind::WriteAck,
            Body::Read { .. } => MessageKind::Read,
            Body::ReadResult { .. } => MessageKind::ReadResult,
            Body::ReadStamp { .. } => MessageKind::ReadStamp,
            Body::StampResult { .. } => MessageKind::StampResult,
            Body::Rebuilding => MessageKind::Rebuilding,
            Body::Repair { .. } | Body::RepairConsistent { .. } => MessageKind::Repair,
            Body::RepairAck => MessageKind::RepairAck,
            Body::Reply(_) => MessageKind::Reply,
            Body::Gossip { .. } => MessageKind::Gossip,
            // Updates of indexes are handoffs by another name (see `indexes`).
            Body::Handoff { hints, .. } if hints.first().is_some_and(|(key, _)| key.is_entry()) => {
                MessageKind::Index
            }
            Body::HandoffAck { versions, .. }
                if versions.first().is_some_and(|(key, _)| key.is_entry()) =>
            {
                MessageKind::IndexAck
            }
            Body::Handoff { .. } => MessageKind::Handoff,
            Body::HandoffAck { .. } => MessageKind::HandoffAck,
            Body::Sync(Sync::Roots { .. } | Sync::Rebuild { .. }) => MessageKind::SyncRoots,
            Body::Sync(Sync::Leaves { .. } | Sync::Promises { .. }) => MessageKind::SyncLeaves,
            Body::Sync(Sync::Entries { .. } | Sync::Missing { .. }) => MessageKind::SyncEntries,
            Body::Sync(Sync::Entered { .. } | Sync::NotEntered { .. }) => MessageKind::IndexCheck,
            Body::Sync(_) => MessageKind::Collect,
            Body::Ahead { .. } => MessageKind::Ahead,
            Body::Behind => MessageKind::Behind,
            Body::Topology { .. } => MessageKind::Topology,
            Body::TopologyAck { .. } => MessageKind::TopologyAck,
            Body::Ballot(ballot) if ballot.step.is_answer() => MessageKind::EpochVote,
            Body::Ballot(_) => MessageKind::EpochBallot,
            Body::Stream(Stream::Ask { .. }) => MessageKind::StreamAsk,
            Body::Stream(Stream::Part { .. } | Stream::WithPast { .. }) => MessageKind::StreamPart,
            Body::Strays(Strays::Offer { .. }) => MessageKind::StraysOffer,
            Body::Strays(Strays::Answer { .. }) => MessageKind::StraysAnswer,
            Body::Prepare { .. } => MessageKind::Prepare,
            Body::Promise { .. } => MessageKind::Promise,
            Body::Accept { .. } => MessageKind::Accept,
            Body::Accepted { .. } => MessageKind::Accepted,
            Body::Preempted { .. } => MessageKind::Preempted,
            Body::Chosen { .. } => MessageKind::Chosen,
            Body::Round { step, .. } => match **step {
                RoundStep::Prepare { .. } | RoundStep::Accept(_) => MessageKind::Round,
                _ => MessageKind::RoundVote,
            },
            Body::Overloaded(_) => MessageKind::Overloaded,
            Body::NeedsConsensus => MessageKind::NeedsConsensus,
            Body::ReadConsistent { .. } => MessageKind::Read,
            Body::Parcel(parcel) => parcel.payload().kind(),
            Body::Load(_) => MessageKind::Load,
            Body::PageAsk(_) => MessageKind::Query,
            Body::PagePart { .. } => MessageKind::Page,
            Body::PageRepair { .. } => MessageKind::Repair,
            Body::PageRepaired { .. } | Body::PageRepairedExcept { .. } => MessageKind::RepairAck,
        }
    }

    /// Whether this requests a replica's vote.
    pub fn asks_for_vote(&self) -> bool {
        self.kind().asks_for_vote()
    }

    /// Whether this is a replica's vote, or its refusal to give one.
    pub fn is_vote(&self) -> bool {
        self.kind().is_vote()
    }

    /// The owner for which the receiver keeps the content; `None` if it is for the receiver itself.
    pub fn hint(&self) -> Option<NodeId> {
        match self {
            Body::Write { hint, .. } | Body::Repair { hint, .. } => *hint,
            _ => None,
        }
    }
}

/// The past of the items that a node shares with one that has lost its disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SharedPast {
    /// The tables that keep old versions, each with the time from which on these are complete.
    pub since: Vec<(TableName, HybridTime)>,
    pub replaced: Vec<(ItemKey, Version)>,
    /// The present versions, which may be replaced before the items are compared.
    pub held: Vec<(ItemKey, Held)>,
}

impl Stream {
    fn is_about(&self, gone: impl Fn(&ItemKey) -> bool + Copy) -> bool {
        match self {
            Stream::Ask { .. } => false,
            Stream::Part { entries, promises, .. } => {
                let promised = promises.iter().any(|(key, _)| gone(key));
                promised || entries.iter().any(|(key, _)| gone(key))
            }
            Stream::WithPast { part, past, .. } => {
                part.is_about(gone) || past.iter().any(|(key, _)| gone(key))
            }
        }
    }
}

impl Body {
    /// Returns the versions of an item that it brings to its receiver.
    pub(crate) fn versions_of(&self, item: &ItemKey) -> &[Version] {
        let entries = match self {
            Body::Write { key, version, .. }
            | Body::Accept { key, version, .. }
            | Body::Chosen { key, version }
                if key == item =>
            {
                return std::slice::from_ref(version);
            }
            Body::Repair { key, held, .. } | Body::RepairConsistent { key, held }
                if key == item =>
            {
                return held.versions();
            }
            body => body.entries(),
        };
        entries.iter().find(|(key, _)| key == item).map_or(&[], |(_, held)| held.versions())
    }

    /// Returns the items and index entries that a message of the background work carries.
    pub fn entries(&self) -> &[(ItemKey, Held)] {
        match self {
            Body::Handoff { hints: entries, .. }
            | Body::Sync(Sync::Entries { entries, .. } | Sync::Missing { entries, .. })
            | Body::Stream(Stream::Part { entries, .. }) => entries,
            Body::Stream(Stream::WithPast { part, .. }) => match &**part {
                Stream::Part { entries, .. } => entries,
                _ => &[],
            },
            _ => &[],
        }
    }
}

impl Message {
    /// Whether this contains anything about a table or its indexes. Votes and answers do not say
    /// which item they are about. That is no problem: the requests that wait for them are
    /// forgotten.
    pub fn is_about(&self, table: &TableName) -> bool {
        let gone = |key: &ItemKey| key.table().belongs_to(table);
        match &self.body {
            Body::Request(client_request) | Body::Forward(client_request) => {
                gone(&client_request.key)
            }
            Body::Write { key, .. }
            | Body::Read { key, .. }
            | Body::Chosen { key, .. }
            | Body::Round { key, .. }
            | Body::ReadStamp { key }
            | Body::Repair { key, .. }
            | Body::RepairConsistent { key, .. }
            | Body::Prepare { key, .. }
            | Body::Accept { key, .. }
            | Body::ReadConsistent { key } => gone(key),
            Body::Sync(Sync::Entries { entries, .. } | Sync::Missing { entries, .. })
            | Body::PageRepair { entries, .. }
            | Body::Handoff { hints: entries, .. } => entries.iter().any(|(key, _)| gone(key)),
            Body::HandoffAck { versions, .. } => versions.iter().any(|(key, _)| gone(key)),
            Body::Parcel(parcel) => parcel.payload().key().is_some_and(gone),
            Body::Stream(stream) => stream.is_about(gone),
            Body::Sync(
                Sync::MayCollect { tombstones, .. }
                | Sync::Collect { tombstones }
                | Sync::CollectAgreed { tombstones, .. },
            ) => tombstones.iter().any(|(key, _)| gone(key)),
            Body::Sync(Sync::Entered { entries } | Sync::MayDisown { entries, .. }) => {
                entries.iter().any(|(key, _)| gone(key))
            }
            Body::Sync(Sync::MayRelease { ballots, .. }) => {
                ballots.iter().any(|(key, _)| gone(key))
            }
            Body::Sync(Sync::NotEntered { missing }) => missing.iter().any(gone),
            Body::Sync(Sync::Promises { promises, past, .. }) => {
                promises.iter().any(|(key, _)| gone(key))
                    || past.since.iter().any(|(name, _)| name == table)
            }
            Body::Strays(Strays::Offer { entries }) => entries.iter().any(|(key, _)| gone(key)),
            Body::Strays(Strays::Answer { have, lack }) => {
                have.iter().any(|(key, _)| gone(key)) || lack.iter().any(gone)
            }
            _ => false,
        }
    }
}
