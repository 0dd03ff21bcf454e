//! Events: everything that happens in a world, as the trace records it.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::base::{
    ClientId, Duration, EventSeq, Incarnation, MessageId, NodeId, RequestId, VirtualTime,
    WorkloadId,
};
use crate::global::Progress;
use crate::protocol::{Address, Answer, ClientRequest, Cost, MessageKind, Note};
use crate::sim::command::live_encoding;
use crate::sim::network::faults::Loss;
use crate::sim::time::Clock;
use crate::sim::{
    ArchiveProgress, BackgroundWork, ClusterConfig, Command, GivenCommand, Unserved, Verdict,
};

/// An event, with its time and its place in the trace.
#[derive(Clone, Debug, Eq, Serialize, Deserialize)]
pub struct Event {
    pub seq: EventSeq,
    pub at: VirtualTime,
    pub kind: EventKind,
    #[serde(skip)]
    pub(crate) findings: Option<Arc<Findings>>,
}

/// What the simulator knows about an event beside its kind. Few events have any.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Findings {
    pub causes: Vec<Arc<GivenCommand>>,
    pub verdict: Verdict,
    pub lost_writes: u32,
}

/// Leaves the findings out, as digests do: a run that continues from a snapshot knows less of its past.
impl PartialEq for Event {
    fn eq(&self, other: &Self) -> bool {
        (self.seq, self.at, &self.kind) == (other.seq, other.at, &other.kind)
    }
}

impl Event {
    pub fn new(seq: EventSeq, at: VirtualTime, kind: EventKind) -> Self {
        Self { seq, at, kind, findings: None }
    }

    /// The commands that have caused it. The event of a command names that command.
    pub fn causes(&self) -> &[Arc<GivenCommand>] {
        self.findings.as_ref().map_or(&[], |it| &it.causes)
    }

    /// The verdict on the response, if this is [`EventKind::Answered`].
    pub fn verdict(&self) -> &Verdict {
        self.findings.as_ref().map_or(&Verdict::Fresh, |it| &it.verdict)
    }

    /// The number of acknowledged writes that are known to be lost from this event on.
    pub fn lost_writes(&self) -> u32 {
        self.findings.as_ref().map_or(0, |it| it.lost_writes)
    }
}

// A run records hundreds of thousands of events. So what is large and rare is in a box. The
// largest without one is `Started`, whose settings programs take by value.
const _: () = assert!(size_of::<EventKind>() <= 128);

/// The kind of an event, with its details.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EventKind {
    /// A run began with a new cluster.
    Started(ClusterConfig),
    /// A command other than a request was carried out.
    Commanded(#[serde(with = "live_encoding::command")] Box<Command>),
    /// A client began a request.
    Asked {
        request: RequestId,
        #[serde(with = "live_encoding::request")]
        client_request: Arc<ClientRequest>,
    },
    /// A message was sent. It arrives at `arrives_at`, unless it is lost or delayed.
    Sent {
        message: MessageId,
        request: Option<RequestId>,
        kind: MessageKind,
        from: Address,
        to: Address,
        arrives_at: VirtualTime,
    },
    /// A message arrived.
    Delivered {
        message: MessageId,
        request: Option<RequestId>,
        kind: MessageKind,
        from: Address,
        to: Address,
        took: Duration,
        /// The work that has passed no queue since the last such event, on any node. An event of its own
        /// would change the digests of stored runs.
        #[serde(skip)]
        background: Vec<BackgroundWork>,
    },
    /// A message reached a node that is down. The sender is notified at `heard_at`.
    Refused {
        message: MessageId,
        request: Option<RequestId>,
        kind: MessageKind,
        from: Address,
        to: Address,
        heard_at: VirtualTime,
    },
    /// A disk sync made this many more records of a node's commit log durable.
    Synced { node: NodeId, records: u32 },
    /// A node reports a decision.
    Noted { node: NodeId, note: Note },
    /// A client received its response.
    Answered {
        request: RequestId,
        client: ClientId,
        is_write: bool,
        answer: Answer,
        took: Duration,
    },
    /// A node went down and lost this many log records that were not durable. `survived` others had
    /// reached the disk before the node knew. If `torn`, half of the first lost record is on the
    /// disk.
    Crashed { node: NodeId, lost_records: u32, survived: u32, torn: bool },
    /// A node restarted with this many versions from its commit log.
    Restarted { node: NodeId, incarnation: Incarnation, versions: u32 },
    /// A message was lost. If it was lost before its arrival, `until` is when it would have
    /// arrived.
    Lost {
        message: MessageId,
        request: Option<RequestId>,
        kind: MessageKind,
        from: Address,
        to: Address,
        until: VirtualTime,
        why: Loss,
    },
    /// A message that was just sent, or is in flight, was duplicated.
    Duplicated {
        message: MessageId,
        copy: MessageId,
        request: Option<RequestId>,
        kind: MessageKind,
        from: Address,
        to: Address,
        arrives_at: VirtualTime,
    },
    /// A message reached a paused node, and waits there.
    Held {
        message: MessageId,
        request: Option<RequestId>,
        kind: MessageKind,
        from: Address,
        to: Address,
    },
    /// A paused node resumed. This many messages and other inputs had waited for it.
    Resumed { node: NodeId, waited: u32 },
    /// A node's clock was set.
    ClockSet { node: NodeId, clock: Clock },
    /// A node's disk was wiped. It had held this many versions.
    Wiped { node: NodeId, versions: u32 },
    /// A starting node found half a record at the end of its log, and removed it.
    TornRecordCut { node: NodeId },
    /// A scheduled command, or a workload's request, was not valid at its time. The reason counts
    /// towards the digests, by which shared links are compared: other words for it change them.
    Skipped {
        #[serde(with = "live_encoding::command")]
        command: Box<Command>,
        why: String,
    },
    /// A message in flight was delayed, and now arrives at `arrives_at`. If it was refused, that is
    /// when its sender is notified.
    Delayed {
        message: MessageId,
        request: Option<RequestId>,
        kind: MessageKind,
        from: Address,
        to: Address,
        arrives_at: VirtualTime,
    },
    /// A workload ended after this many requests.
    WorkloadEnded { workload: WorkloadId, asked: u64 },
    /// A backup or a restore made progress. `request` is the client's request for it.
    Archived { request: RequestId, news: ArchiveProgress },
    /// The replication between the regions of a global table made progress.
    Replicated(Progress),
    /// A request, or its response, got the fault of this `fail` or `stale` command.
    RuleActed { request: RequestId, rule: String },
    /// A message, or a node's work for itself, joined the node's queue behind so many others.
    Queued {
        node: NodeId,
        request: Option<RequestId>,
        kind: MessageKind,
        ahead: u32,
        #[serde(skip)]
        cost: Cost,
    },
    /// A node finished the operations for such a message, and handles it now.
    Served {
        node: NodeId,
        request: Option<RequestId>,
        kind: MessageKind,
        waited: Duration,
        took: Duration,
    },
    /// A node refused, skipped or lost such a message.
    Unserved {
        node: NodeId,
        request: Option<RequestId>,
        kind: MessageKind,
        waited: Duration,
        why: Unserved,
        /// The cost of a message that was refused, and so has no event `Queued`.
        #[serde(skip)]
        cost: Option<Cost>,
    },
    /// The client of a request that has just failed will send it again after this pause.
    BacksOff { request: RequestId, is_write: bool, pause: Duration },
    /// The request that is about to begin is the retry with this number, from 1, of the request `first`.
    Retried { request: RequestId, first: RequestId, retry: u8, since_first: Duration },
}

impl EventKind {
    /// Returns the request that this event is part of.
    pub fn request(&self) -> Option<RequestId> {
        match self {
            Self::Asked { request, .. }
            | Self::Answered { request, .. }
            | Self::RuleActed { request, .. }
            | Self::BacksOff { request, .. }
            | Self::Retried { request, .. }
            | Self::Archived { request, .. } => Some(*request),
            Self::Sent { request, .. }
            | Self::Delivered { request, .. }
            | Self::Refused { request, .. }
            | Self::Lost { request, .. }
            | Self::Duplicated { request, .. }
            | Self::Held { request, .. }
            | Self::Queued { request, .. }
            | Self::Served { request, .. }
            | Self::Unserved { request, .. }
            | Self::Delayed { request, .. } => *request,
            Self::Noted { note, .. } => note.request(),
            _ => None,
        }
    }

    /// Returns the kind of the message that this event is about.
    pub fn message_kind(&self) -> Option<MessageKind> {
        match self {
            Self::Sent { kind, .. }
            | Self::Delivered { kind, .. }
            | Self::Refused { kind, .. }
            | Self::Lost { kind, .. }
            | Self::Duplicated { kind, .. }
            | Self::Held { kind, .. }
            | Self::Delayed { kind, .. } => Some(*kind),
            _ => None,
        }
    }

    /// Whether it belongs to background work that repeats all the time: gossip, load reports, the
    /// collection of tombstones, and comparisons of Merkle trees as long as they agree. The
    /// announcement of a batch is as uninteresting.
    pub fn is_routine(&self) -> bool {
        use MessageKind::{Collect, Gossip, Load, SyncLeaves, SyncRoots};
        match self {
            EventKind::Noted { note: Note::Exchanged { differing: 0, .. }, .. } => true,
            EventKind::Commanded(command) => matches!(**command, Command::Group { .. }),
            kind => {
                matches!(
                    kind.message_kind(),
                    Some(Gossip | SyncRoots | SyncLeaves | Collect | Load)
                )
            }
        }
    }
}
