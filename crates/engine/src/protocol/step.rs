//! One step of a node: the input that it gets, and the effects that it wants its driver to perform.

use std::sync::Arc;

use super::{Address, Body, Cost, Message, MessageKind, NodeSettings, Note, Tables};
use crate::base::{Date, Duration, NodeId, RequestId, VirtualTime};
use crate::causality::HybridTime;
use crate::data::TableName;
use crate::partition::PartitionId;
use crate::ring::{ChangeId, Epoch, OperatorRequest, PreferenceLists};
use crate::storage::{ItemKey, Store, Version};

/// The time readings that come with every input: a node has no clock to read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Reading {
    /// Virtual time, for deadlines and intervals. It passes at the same rate on all nodes.
    pub now: VirtualTime,
    /// The correct date, for expiry and retention.
    pub date: Date,
    /// The clock reading for stamps. It may be wrong, unless the cluster has one clock for all nodes.
    pub clock: HybridTime,
    /// A lower bound on how far the date has advanced during the last two request timeouts.
    pub two_timeouts: Duration,
    /// A clock for leases. It drifts like the node's other clock, but never jumps.
    pub steady: VirtualTime,
    /// The time that the node needs to pay for its background work so far; with a message in the
    /// background, also that of the sender. The next batch of such work should wait as long.
    pub backlog: Duration,
}

/// An event that a node has to handle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NodeInput {
    Message {
        from: Address,
        message: Message,
    },
    /// The connection to `peer` was refused, because no process runs there. It never read the
    /// message.
    Refused {
        peer: Address,
        request: Option<RequestId>,
        kind: MessageKind,
    },
    /// The oldest `records` appended records are durable.
    Durable {
        records: usize,
    },
    /// The alarm that [`Effect::SetAlarm`] has set.
    Alarm,
    /// The timer that [`Effect::SetTimer`] has set.
    Timer,
    Configure(NodeSettings),
    /// The operator's requests to change the topology, in order.
    TopologyChanges(Vec<(ChangeId, OperatorRequest)>),
    /// This table was dropped.
    Forget(TableName),
    /// All tables, of which only this one is new, changed or gone.
    TableChanged(TableName, Arc<Tables>),
    /// The directory has changed for these partitions.
    Partitions(Vec<PartitionId>),
    /// The node cannot handle this message, because it is overloaded. It may tell the sender.
    NoRoom {
        from: Address,
        message: Message,
    },
}

/// An action for the driver to perform.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    Send {
        to: Address,
        message: Message,
    },
    /// Append the node's next record to the commit log. [`NodeInput::Durable`] follows once it is on
    /// disk.
    Append,
    /// Wake the node at this time, for the deadline of a request, instead of any time set before;
    /// `None`: not at all.
    SetAlarm(Option<VirtualTime>),
    /// The same for work in the background. It has a timer of its own because it never ends: a
    /// cluster where only timers are set is idle.
    SetTimer(Option<VirtualTime>),
    /// The data of a lost disk has been restored from other owners: from now on the node's log is
    /// complete.
    Rebuilt,
    /// Nothing to perform: an entry for the trace.
    Note(Note),
    /// From now on the node follows this topology.
    Follow(Arc<PreferenceLists>),
    /// The node owns nothing and holds nothing: end its process, and never start it again.
    Leave,
    /// A replica has stored or accepted a version. Only deletions by TTL, unless a table has a stream.
    Store(Box<Stored>),
    /// Give the node its own message back, as if another node had sent it: work for its own replica.
    Work(Box<Message>),
    /// The node has done this work in the background, without a message.
    Charge(Box<Cost>),
}

/// A version that a replica has stored, whether or not it is the newest one there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stored {
    pub key: ItemKey,
    pub version: Version,
    /// The replica's highest version or proposal before.
    pub replaced: Option<Version>,
    /// Whether the replica has only accepted it in a round.
    pub is_proposal: bool,
}

/// The effects of one step, in order.
#[derive(Clone, Debug, Default)]
pub struct Effects {
    pub list: Vec<Effect>,
    /// Whether a trace is recorded.
    pub notes_wanted: bool,
    /// Whether any table has a stream.
    pub(crate) stores_wanted: bool,
    /// The reading of the sender's hybrid logical clock, which goes with each message.
    pub(crate) clock: HybridTime,
    /// The epoch of the sender's topology, which goes with each message.
    pub(crate) epoch: Epoch,
    /// The items that background work has examined, in all steps that have used this buffer.
    pub(crate) examined: u64,
    /// The tombstones that queries and scans have read since this was last set back.
    pub(crate) tombstones_read: u64,
}

impl Effects {
    pub(crate) fn send(&mut self, to: Address, request: RequestId, body: Body) {
        self.send_as_of(self.epoch, to, request, body);
    }

    /// Answers a coordinator that asked in this epoch, which may not be the node's own.
    pub(crate) fn send_as_of(&mut self, epoch: Epoch, to: Address, request: RequestId, body: Body) {
        let message = Message { request: Some(request), clock: self.clock, epoch, body };
        self.list.push(Effect::Send { to, message });
    }

    /// Sends a message that belongs to no request.
    pub(crate) fn send_background(&mut self, to: NodeId, body: Body) {
        let message = Message { request: None, clock: self.clock, epoch: self.epoch, body };
        self.list.push(Effect::Send { to: Address::Node(to), message });
    }

    /// Lets the node's own replica get a message after this step. Only in a cluster with capacities:
    /// otherwise it handles the message at once.
    pub(crate) fn work(&mut self, request: RequestId, body: Body) {
        let message =
            Message { request: Some(request), clock: self.clock, epoch: self.epoch, body };
        self.list.push(Effect::Work(Box::new(message)));
    }

    /// Reports background work.
    pub(crate) fn charge(&mut self, settings: &NodeSettings, cost: impl FnOnce() -> Cost) {
        if settings.has_capacities() {
            self.list.push(Effect::Charge(Box::new(cost())));
        }
    }

    /// Reports a version that is about to go into this store.
    #[inline]
    pub(crate) fn store(&mut self, store: &Store, key: &ItemKey, version: &Version) {
        if (self.stores_wanted || version.swept().is_some()) && !key.is_entry() {
            self.report(store, key, version, false);
        }
    }

    /// Reports a version that is about to become a proposal in this store.
    pub(crate) fn propose(&mut self, store: &Store, key: &ItemKey, version: &Version) {
        if self.stores_wanted {
            self.report(store, key, version, true);
        }
    }

    fn report(&mut self, store: &Store, key: &ItemKey, version: &Version, is_proposal: bool) {
        let replaced = store.highest(key).cloned();
        let stored = Stored { key: key.clone(), version: version.clone(), replaced, is_proposal };
        self.list.push(Effect::Store(Box::new(stored)));
    }

    /// Adds a note for the trace. It is a closure because nothing should be built while no trace is
    /// recorded.
    pub(crate) fn note(&mut self, note: impl FnOnce() -> Note) {
        if self.notes_wanted {
            self.list.push(Effect::Note(note()));
        }
    }
}
