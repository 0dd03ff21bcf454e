//! Messages, and what has become of them.

use std::ops::Deref;
use std::sync::Arc;

use ringscope_engine::base::{EventSeq, MessageId, NodeId, VirtualTime};
use ringscope_engine::protocol::{Address, MessageKind};
use ringscope_engine::sim::{Event, EventKind, GivenCommand, Loss};

/// A point in a run. Events order what happens at one time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Instant {
    pub at: VirtualTime,
    pub event: EventSeq,
}

impl Instant {
    /// After all events.
    pub const END: Self = Self { at: VirtualTime(u64::MAX), event: EventSeq(u64::MAX) };

    pub fn of(event: &Event) -> Self {
        Self { at: event.at, event: event.seq }
    }

    /// The instant before the commands of a time.
    pub fn at(at: VirtualTime) -> Self {
        Self { at, event: EventSeq(0) }
    }
}

/// A message, as an arrow in the space-time diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Arrow {
    pub message: MessageId,
    pub kind: MessageKind,
    pub from: Address,
    pub to: Address,
    pub sent: Instant,
    /// When it reaches its receiver, or would have.
    pub arrives_at: VirtualTime,
    pub fate: Fate,
    /// Its delivery, refusal or loss.
    pub ended: Option<Instant>,
    /// The commands that have added to its latency.
    pub delayed_by: Vec<Arc<GivenCommand>>,
    /// The commands that have lost, refused or held it.
    pub stopped_by: Vec<Arc<GivenCommand>>,
    /// The owner for which the receiver stores this version as a hint, if the coordinator named
    /// one.
    pub hint: Option<NodeId>,
}

/// Outcome of a message so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    UnderWay,
    Delivered,
    /// The receiver is down. The sender gets the refusal at `heard_at`.
    Refused {
        heard_at: VirtualTime,
    },
    /// The message will never be handled, and the sender gets no error.
    Lost {
        why: Loss,
    },
    /// The message arrived at a paused node and waits there.
    Waiting,
}

impl Arrow {
    pub fn arrival(&self) -> Instant {
        Instant::at(self.arrives_at).max(self.sent)
    }

    /// When its receiver took it in. That is after its arrival if the receiver was paused.
    pub fn delivered(&self) -> Option<Instant> {
        self.ended.filter(|_| self.fate == Fate::Delivered)
    }

    pub fn joins(&self, from: NodeId, to: NodeId) -> bool {
        [self.from, self.to] == [from, to].map(Address::Node)
    }
}

/// Messages in the order in which they were sent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Arrows(pub(super) Vec<Arrow>);

impl Deref for Arrows {
    type Target = [Arrow];

    fn deref(&self) -> &[Arrow] {
        &self.0
    }
}

impl<'a> IntoIterator for &'a Arrows {
    type Item = &'a Arrow;
    type IntoIter = std::slice::Iter<'a, Arrow>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

impl<'a> FromIterator<&'a Event> for Arrows {
    fn from_iter<Events: IntoIterator<Item = &'a Event>>(events: Events) -> Self {
        let mut arrows = Self::default();
        events.into_iter().for_each(|event| arrows.add(event, None));
        arrows
    }
}

impl Arrows {
    /// Adds an event, if it sends a message or is about one of these. `hint` is that of a new one.
    pub(super) fn add(&mut self, event: &Event, hint: Option<NodeId>) {
        let (message, fate) = match event.kind {
            EventKind::Sent { message, kind, from, to, arrives_at, .. }
            | EventKind::Duplicated { copy: message, kind, from, to, arrives_at, .. } => {
                return self.0.push(Arrow {
                    message,
                    kind,
                    from,
                    to,
                    sent: Instant::of(event),
                    arrives_at,
                    fate: Fate::UnderWay,
                    ended: None,
                    delayed_by: event.causes().to_vec(),
                    stopped_by: Vec::new(),
                    hint,
                });
            }
            EventKind::Delivered { message, .. } => (message, Fate::Delivered),
            EventKind::Refused { message, heard_at, .. } => (message, Fate::Refused { heard_at }),
            EventKind::Lost { message, why, .. } => (message, Fate::Lost { why }),
            EventKind::Held { message, .. } => (message, Fate::Waiting),
            EventKind::Delayed { message, .. } => (message, Fate::UnderWay),
            _ => return,
        };
        let Some(arrow) = self.0.iter_mut().rfind(|it| it.message == message) else { return };
        if let EventKind::Delayed { arrives_at, .. } = event.kind {
            arrow.delayed_by.extend_from_slice(event.causes());
            // A message that was refused is on its way back.
            return match &mut arrow.fate {
                Fate::Refused { heard_at } => *heard_at = arrives_at,
                _ => arrow.arrives_at = arrives_at,
            };
        }
        // The event of a delivery names a slow disk, which is no fault of the message.
        if fate != Fate::Delivered {
            arrow.stopped_by.extend_from_slice(event.causes());
        }
        arrow.fate = fate;
        arrow.ended = arrow.ended.or((fate != Fate::Waiting).then(|| Instant::of(event)));
    }
}
