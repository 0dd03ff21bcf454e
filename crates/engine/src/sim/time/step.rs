//! The steps of the simulation that are scheduled for a known time.

use serde::{Deserialize, Serialize};

use crate::base::{ClientId, Incarnation, MessageId, NodeId, RequestId, VirtualTime, WorkloadId};
use crate::global::Wake;
use crate::protocol::{Address, Answer, Message, MessageKind};
use crate::sim::command::live_encoding;
use crate::sim::fill::Filling;
use crate::sim::workload::Retry;
use crate::sim::{Command, Flight, Running};
use crate::storage::Lsn;

/// A step of the simulation that is scheduled for a known time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::sim) enum ScheduledStep {
    Arrival {
        id: MessageId,
        from: Address,
        to: Address,
        sent_at: VirtualTime,
        message: Message,
    },
    Refusal {
        id: MessageId,
        sender: Address,
        by: NodeId,
        sent_at: VirtualTime,
        request: Option<RequestId>,
        kind: MessageKind,
    },
    Synced {
        node: NodeId,
        incarnation: Incarnation,
        lsn: Lsn,
    },
    /// A scheduled command is due.
    Scheduled(#[serde(with = "live_encoding::command")] Box<Command>),
    /// A workload sends a request, or ends.
    WorkloadDue(Box<Running>),
    /// A backup, a restore or a transaction continues after a pause.
    Continue(RequestId),
    /// New transaction coordinators scan the ledger for unfinished transactions: segment `number`
    /// of `of` equal ones.
    ScanLedger {
        number: u32,
        of: u32,
    },
    /// The replication between regions continues.
    Replicate(Wake),
    /// A client learns that its request was not admitted.
    GatewayResponse {
        client: ClientId,
        request: RequestId,
        answer: Box<Answer>,
    },
    /// The work in progress in a node's queue ends.
    Served(NodeId),
    /// A workload's client sends a request again.
    RetryDue(Box<Retry>),
    /// The next made-up items are sent.
    FillDue(Box<Filling>),
}

impl ScheduledStep {
    /// Returns the receiver and the sender. A sync and an operation have their node as both.
    pub fn addresses(&self) -> Option<[Address; 2]> {
        match self {
            ScheduledStep::Arrival { from, to, .. } => Some([*to, *from]),
            ScheduledStep::Refusal { sender, by, .. } => Some([*sender, Address::Node(*by)]),
            ScheduledStep::Synced { node, .. } | ScheduledStep::Served(node) => {
                Some([Address::Node(*node); 2])
            }
            ScheduledStep::Scheduled(_)
            | ScheduledStep::WorkloadDue(_)
            | ScheduledStep::RetryDue(_)
            | ScheduledStep::FillDue(_)
            | ScheduledStep::Continue(_)
            | ScheduledStep::GatewayResponse { .. }
            | ScheduledStep::ScanLedger { .. }
            | ScheduledStep::Replicate(_) => None,
        }
    }

    /// Returns the message that arrives, or whose refusal is notified.
    pub fn message(&self) -> Option<MessageId> {
        match self {
            ScheduledStep::Arrival { id, .. } | ScheduledStep::Refusal { id, .. } => Some(*id),
            _ => None,
        }
    }

    /// Whether it is background work.
    pub fn is_background(&self) -> bool {
        match self {
            ScheduledStep::Arrival { message, .. } => message.body.kind().is_background(),
            ScheduledStep::Refusal { kind, .. } => kind.is_background(),
            ScheduledStep::Synced { .. }
            | ScheduledStep::Served(_)
            | ScheduledStep::RetryDue(_)
            | ScheduledStep::FillDue(_)
            | ScheduledStep::Scheduled(_)
            | ScheduledStep::Continue(_)
            | ScheduledStep::GatewayResponse { .. }
            | ScheduledStep::ScanLedger { .. } => false,
            ScheduledStep::Replicate(wake) => !matches!(wake, Wake::Arrival(_)),
            ScheduledStep::WorkloadDue(running) => running.ends().is_none(),
        }
    }

    /// Returns the workload whose next action this is.
    pub fn workload(&self) -> Option<WorkloadId> {
        match self {
            ScheduledStep::WorkloadDue(running) => Some(running.id),
            _ => None,
        }
    }

    /// Returns the message that arrives, or whose refusal is notified, at this time.
    pub fn flight(&self, arrives_at: VirtualTime) -> Option<Flight> {
        match self {
            ScheduledStep::Arrival { id, from, to, sent_at, message } => Some(Flight {
                message: *id,
                request: message.request,
                kind: message.body.kind(),
                from: *from,
                to: *to,
                sent_at: *sent_at,
                arrives_at,
                refusal: false,
                hint: message.body.hint(),
            }),
            ScheduledStep::Refusal { id, sender, by, sent_at, request, kind } => Some(Flight {
                message: *id,
                request: *request,
                kind: *kind,
                from: Address::Node(*by),
                to: *sender,
                sent_at: *sent_at,
                arrives_at,
                refusal: true,
                hint: None,
            }),
            _ => None,
        }
    }
}
