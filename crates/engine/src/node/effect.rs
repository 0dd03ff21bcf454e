//! Effects: the actions that a node wants its driver to perform.

use std::sync::Arc;

use super::{Address, Body, Message, Note};
use crate::base::{NodeId, RequestId, VirtualTime};
use crate::causality::HybridTime;
use crate::ring::{Epoch, PreferenceLists};
use crate::storage::{ItemKey, Store, Version};

/// An action for the driver to perform.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    Send {
        to: Address,
        message: Message,
    },
    /// Append the next record of [`Node::appended`](super::Node::appended) to the commit log.
    /// [`Input::Durable`](super::Input::Durable) follows once it is on disk.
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
    /// A replica has stored a version. Only while any table has a stream.
    #[doc(hidden)]
    Store(Box<Stored>),
}

/// A version that a replica has stored, whether or not it is the newest one there.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stored {
    pub key: ItemKey,
    pub version: Version,
    /// The replica's newest version before.
    pub replaced: Option<Version>,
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
    pub(super) clock: HybridTime,
    /// The epoch of the sender's topology, which goes with each message.
    pub(super) epoch: Epoch,
    /// The items that background work has examined, in all steps that have used this buffer.
    pub(crate) examined: u64,
}

impl Effects {
    pub(crate) fn send(&mut self, to: Address, request: RequestId, body: Body) {
        self.send_as_of(self.epoch, to, request, body);
    }

    /// Answers a coordinator that asked in this epoch, which may not be the node's own.
    pub(super) fn send_as_of(&mut self, epoch: Epoch, to: Address, request: RequestId, body: Body) {
        let message = Message { request: Some(request), clock: self.clock, epoch, body };
        self.list.push(Effect::Send { to, message });
    }

    /// Sends a message that belongs to no request.
    pub(crate) fn send_background(&mut self, to: NodeId, body: Body) {
        let message = Message { request: None, clock: self.clock, epoch: self.epoch, body };
        self.list.push(Effect::Send { to: Address::Node(to), message });
    }

    /// Reports a version that is about to go into this store.
    #[inline]
    pub(crate) fn store(&mut self, store: &Store, key: &ItemKey, version: &Version) {
        if self.stores_wanted && !key.is_entry() {
            let replaced = store.get(key).map(|held| held.newest().clone());
            let stored = Stored { key: key.clone(), version: version.clone(), replaced };
            self.list.push(Effect::Store(Box::new(stored)));
        }
    }

    /// Adds a note for the trace. It is a closure because nothing should be built while no trace is
    /// recorded.
    pub(crate) fn note(&mut self, note: impl FnOnce() -> Note) {
        if self.notes_wanted {
            self.list.push(Effect::Note(note()));
        }
    }
}
