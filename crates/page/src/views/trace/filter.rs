//! The filter for events of the trace.

use crate::later;
use crate::session::selection::node_of;
use ringscope_engine::base::{NodeId, RequestId};
use ringscope_engine::partition::News;
use ringscope_engine::protocol::{Address, Cause, MessageKind, Note};
use ringscope_engine::sim::{Command, EventKind};

/// A category of events that the user can show or hide.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    Writes,
    Reads,
    Votes,
    Hints,
    Repair,
    AntiEntropy,
    Indexes,
    Expiry,
    Gossip,
    Topology,
    Faults,
}

impl Topic {
    /// Every topic with its name and description.
    pub const ALL: [(Topic, &'static str, &'static str); 11] = [
        (Topic::Writes, later!("Writes"), later!("Write requests, and versions written to disk")),
        (Topic::Reads, later!("Reads"), later!("Read requests")),
        (
            Topic::Votes,
            later!("Votes"),
            later!("Replica responses, and whether the coordinator counts them"),
        ),
        (
            Topic::Hints,
            later!("Hints"),
            later!("Hints stored by fallback nodes, and hinted handoff"),
        ),
        (Topic::Repair, later!("Read repair"), later!("Updates that reads send to stale replicas")),
        (
            Topic::AntiEntropy,
            later!("Anti-entropy"),
            later!("Merkle tree comparison, and tombstone garbage collection"),
        ),
        (Topic::Indexes, later!("Indexes"), later!("Updates and backfills of global indexes")),
        (Topic::Expiry, later!("TTL"), later!("Deletions of expired items")),
        (Topic::Gossip, later!("Gossip"), later!("Heartbeats exchanged between nodes")),
        (
            Topic::Topology,
            later!("Ring changes"),
            later!("New rings, token range transfers, and removal of moved data"),
        ),
        (
            Topic::Faults,
            later!("Faults"),
            later!("Crashes, pauses, network partitions, clock errors, and failure detection"),
        ),
    ];

    fn bit(self) -> u16 {
        1 << self as u8
    }

    /// Returns the topic of an event. `is_write` says whether its request is a write. None for
    /// settings and similar events, which are always shown.
    pub fn of(kind: &EventKind, is_write: bool) -> Option<Topic> {
        let request = if is_write { Topic::Writes } else { Topic::Reads };
        if let Some(kind) = kind.message_kind() {
            return Some(Self::of_message(kind, request));
        }
        Some(match kind {
            EventKind::Asked { .. }
            | EventKind::Answered { .. }
            | EventKind::BacksOff { .. }
            | EventKind::Retried { .. } => request,
            EventKind::Queued { kind, .. }
            | EventKind::Served { kind, .. }
            | EventKind::Unserved { kind, .. } => Self::of_message(*kind, request),
            EventKind::Synced { .. } => Topic::Writes,
            EventKind::Noted { note, .. } => Self::of_note(note, request),
            EventKind::Started(_) | EventKind::Skipped { .. } => return None,
            EventKind::Commanded(command) if !is_fault(command) => return None,
            _ => Topic::Faults,
        })
    }

    fn of_message(kind: MessageKind, request: Topic) -> Topic {
        match kind {
            MessageKind::Request
            | MessageKind::Forward
            | MessageKind::Elsewhere
            | MessageKind::Call
            | MessageKind::Return
            | MessageKind::Reply => request,
            MessageKind::Write
            | MessageKind::ReadStamp
            | MessageKind::Prepare
            | MessageKind::Append
            | MessageKind::Commit
            | MessageKind::Accept => Topic::Writes,
            MessageKind::Read | MessageKind::Query => Topic::Reads,
            MessageKind::WriteAck
            | MessageKind::ReadResult
            | MessageKind::Page
            | MessageKind::StampResult
            | MessageKind::Rebuilding
            | MessageKind::Overloaded
            | MessageKind::Promise
            | MessageKind::AppendAck
            | MessageKind::Accepted
            | MessageKind::Preempted
            | MessageKind::Chosen
            | MessageKind::Round
            | MessageKind::RoundVote
            | MessageKind::NeedsConsensus => Topic::Votes,
            MessageKind::Repair | MessageKind::RepairAck => Topic::Repair,
            MessageKind::Handoff | MessageKind::HandoffAck => Topic::Hints,
            MessageKind::Index | MessageKind::IndexAck | MessageKind::IndexCheck => Topic::Indexes,
            MessageKind::Gossip
            | MessageKind::Heartbeat
            | MessageKind::HeartbeatAck
            | MessageKind::Wake => Topic::Gossip,
            MessageKind::AskHealth
            | MessageKind::Health
            | MessageKind::AskVote
            | MessageKind::Vote
            | MessageKind::TakeOver => Topic::Faults,
            MessageKind::SyncRoots
            | MessageKind::SyncLeaves
            | MessageKind::SyncEntries
            | MessageKind::Collect => Topic::AntiEntropy,
            MessageKind::Ahead
            | MessageKind::Behind
            | MessageKind::Topology
            | MessageKind::TopologyAck
            | MessageKind::EpochBallot
            | MessageKind::EpochVote
            | MessageKind::StreamAsk
            | MessageKind::StreamPart
            | MessageKind::Copy
            | MessageKind::StraysOffer
            | MessageKind::StraysAnswer => Topic::Topology,
            MessageKind::Load => Topic::Gossip,
        }
    }

    fn of_note(note: &Note, request: Topic) -> Topic {
        match note {
            Note::Coordinates { .. }
            | Note::AsksForParts { .. }
            | Note::ReadsPart { .. }
            | Note::Undecided { .. }
            | Note::Surpasses { .. }
            | Note::Prepares { .. }
            | Note::Proposes { .. }
            | Note::TurnsToRound { .. } => request,
            Note::Voted { .. }
            | Note::ToldPart { .. }
            | Note::Reached { .. }
            | Note::Missed { .. }
            | Note::Promised { .. }
            | Note::FoundChosen { .. }
            | Note::ConditionFalse { .. }
            | Note::IsLocked { .. }
            | Note::CannotChange { .. }
            | Note::TriesAgain { .. }
            | Note::Accepted { .. }
            | Note::AwaitsDecision { .. }
            | Note::Decides { .. }
            | Note::ProposesAgain { .. }
            | Note::Queued { .. } => Topic::Votes,
            Note::Applied { cause, .. } => match cause {
                Cause::Write | Cause::Round => Topic::Writes,
                Cause::Repair => Topic::Repair,
                Cause::Handoff => Topic::Hints,
                Cause::Index => Topic::Indexes,
                Cause::Expiry => Topic::Expiry,
                Cause::AntiEntropy => Topic::AntiEntropy,
                Cause::Stream => Topic::Topology,
            },
            Note::HandedOver { key, .. } if key.is_entry() => Topic::Indexes,
            Note::Substituted { .. } | Note::KeepsHint { .. } | Note::HandedOver { .. } => {
                Topic::Hints
            }
            Note::Discarded { table, .. } if table.as_index().is_none() => Topic::Writes,
            Note::Queues { .. }
            | Note::Fills { .. }
            | Note::Filled { .. }
            | Note::Discarded { .. }
            | Note::FoundMissing { .. }
            | Note::Disowned { .. } => Topic::Indexes,
            Note::Sweeps { .. } => Topic::Expiry,
            Note::Repairs { .. } | Note::Confirmed { .. } => Topic::Repair,
            Note::Exchanged { .. } | Note::Collected { .. } | Note::GraceEnded { .. } => {
                Topic::AntiEntropy
            }
            Note::Suspects { .. }
            | Note::Trusts { .. }
            | Note::Rebuilding { .. }
            | Note::Rebuilt
            | Note::DriftExceeded { .. }
            | Note::LearnsPromises { .. } => Topic::Faults,
            Note::Remark { .. } => request,
            Note::Partition { news, .. } => match news {
                News::Holds { .. } => request,
                News::Sleeps => Topic::Gossip,
                News::Copied { .. }
                | News::Moved { .. }
                | News::Split { .. }
                | News::CannotSplit { .. } => Topic::Topology,
                _ => Topic::Faults,
            },
            _ => Topic::Topology,
        }
    }
}

fn is_fault(command: &Command) -> bool {
    match command {
        Command::Crash(_)
        | Command::Restart(_)
        | Command::Split(_)
        | Command::Heal
        | Command::Fail(_)
        | Command::Stale(..)
        | Command::CrashCoordinators
        | Command::SetRegionFault(..)
        | Command::SetLink { .. }
        | Command::Pause(_)
        | Command::Resume(_)
        | Command::Slow { .. }
        | Command::SetClock { .. }
        | Command::Wipe(_)
        | Command::Drop(_)
        | Command::Delay { .. }
        | Command::Duplicate(_) => true,
        Command::Schedule { command, .. } => is_fault(command),
        _ => false,
    }
}

/// The user's choice of events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Filter {
    /// One bit per topic.
    topics: u16,
    /// Show only events that involve one of these nodes. Empty: all nodes.
    nodes: Vec<NodeId>,
    /// Show only events of this request.
    pub request: Option<RequestId>,
}

impl Default for Filter {
    /// Shows everything except gossip, which never ends.
    fn default() -> Self {
        Self { topics: !Topic::Gossip.bit(), nodes: Vec::new(), request: None }
    }
}

impl Filter {
    pub fn has(&self, topic: Topic) -> bool {
        self.topics & topic.bit() != 0
    }

    pub fn toggle(&mut self, topic: Topic) {
        self.topics ^= topic.bit();
    }

    pub fn has_node(&self, node: NodeId) -> bool {
        self.nodes.contains(&node)
    }

    /// Whether only some nodes are selected.
    pub fn chooses_nodes(&self) -> bool {
        !self.nodes.is_empty()
    }

    pub fn toggle_node(&mut self, node: NodeId) {
        match self.nodes.iter().position(|other| *other == node) {
            Some(at) => drop(self.nodes.swap_remove(at)),
            None => self.nodes.push(node),
        }
    }

    /// Turns the filter for a single request on, with this request, or off.
    pub fn toggle_request(&mut self, request: RequestId) {
        self.request = if self.request.is_some() { None } else { Some(request) };
    }

    /// Returns the filter for the request in focus, if it shows only a single request.
    pub fn focused_on(&self, focused: Option<RequestId>) -> Self {
        Self { request: self.request.map(|request| focused.unwrap_or(request)), ..self.clone() }
    }

    pub fn shows(&self, kind: &EventKind, is_write: bool) -> bool {
        if self.request.is_some() && kind.request() != self.request {
            return false;
        }
        Topic::of(kind, is_write).is_none_or(|topic| self.has(topic))
            && (self.nodes.is_empty() || self.nodes.iter().any(|node| involves(kind, *node)))
    }
}

/// Whether a node takes part in an event. Events about the whole cluster involve every node.
fn involves(kind: &EventKind, node: NodeId) -> bool {
    if let Some((from, to)) = ends(kind) {
        return [from, to].contains(&Address::Node(node));
    }
    match kind {
        EventKind::Noted { node: by, note } => *by == node || other_in(note) == Some(node),
        EventKind::Asked { .. } | EventKind::Answered { .. } => false,
        _ => node_of(kind).is_none_or(|by| by == node),
    }
}

/// The other node that a note is about.
fn other_in(note: &Note) -> Option<NodeId> {
    match note {
        Note::Voted { replica: other, .. }
        | Note::Confirmed { replica: other, .. }
        | Note::Substituted { fallback: other, .. }
        | Note::TurnsToRound { replica: other, .. }
        | Note::LearnsPromises { peer: other, .. }
        | Note::KeepsHint { owner: other, .. }
        | Note::HandedOver { owner: other, .. }
        | Note::Suspects { peer: other, .. }
        | Note::Trusts { peer: other }
        | Note::Exchanged { peer: other, .. } => Some(*other),
        _ => None,
    }
}

/// The sender and the receiver of an event's message.
pub fn ends(kind: &EventKind) -> Option<(Address, Address)> {
    match kind {
        EventKind::Sent { from, to, .. }
        | EventKind::Delivered { from, to, .. }
        | EventKind::Refused { from, to, .. }
        | EventKind::Lost { from, to, .. }
        | EventKind::Duplicated { from, to, .. }
        | EventKind::Held { from, to, .. }
        | EventKind::Delayed { from, to, .. } => Some((*from, *to)),
        _ => None,
    }
}
