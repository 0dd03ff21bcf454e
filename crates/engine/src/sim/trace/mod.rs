//! The trace: all events of a run, and their digest.

mod event;
mod event_text;
mod hash;
mod response_text;

pub(crate) use event::Findings;
pub use event::{Event, EventKind};
pub(super) use hash::TraceHash;

use std::sync::Arc;

use super::{BackgroundWork, GivenCommand};
use crate::base::{Digest, EventSeq, NodeId, VirtualTime};
use crate::protocol::Address;

/// Which events a trace records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TraceMode {
    /// None: events are not even created. For measuring the engine alone.
    Off,
    /// Only responses to clients. For callers that just use the cluster; they remove the events
    /// regularly.
    Answers,
    /// All events but the most frequent ones (messages sent, delivered, queued and served; disk syncs), without a
    /// digest and without the run's commands. For checks of many runs, where events that no check
    /// reads would take most of the time. The caller removes them regularly
    /// ([`super::World::take_events`]).
    Watched,
    /// All events, their digest, and the run's commands.
    Full,
}

fn add_causes(event: &mut Event, mut causes: Vec<Arc<GivenCommand>>) {
    causes.retain(|it| !event.causes().contains(it));
    match &mut event.findings {
        _ if causes.is_empty() => {}
        Some(findings) => Arc::make_mut(findings).causes.append(&mut causes),
        None => event.findings = Some(Arc::new(Findings { causes, ..Findings::default() })),
    }
}

/// The events of a run since its origin.
#[derive(Clone, Debug)]
pub struct Trace {
    mode: TraceMode,
    events: Vec<Event>,
    /// Number of the first event kept. Earlier ones were removed, or belong to the run before a
    /// snapshot.
    first: EventSeq,
    hash: TraceHash,
    /// The work that the next event `Delivered` reports.
    pub(super) background: Vec<BackgroundWork>,
}

impl Trace {
    pub(super) fn new(mode: TraceMode) -> Self {
        Self::continued(mode, EventSeq(0), TraceHash::default())
    }

    pub(super) fn continued(mode: TraceMode, first: EventSeq, hash: TraceHash) -> Self {
        Self { mode, events: Vec::new(), first, hash, background: Vec::new() }
    }

    /// Returns a trace that continues this one, without its events.
    pub(super) fn clone_without_events(&self) -> Self {
        let background = self.background.clone();
        Self { background, ..Self::continued(self.mode, self.end(), self.hash) }
    }

    /// Whether events other than responses are recorded.
    pub(super) fn is_on(&self) -> bool {
        matches!(self.mode, TraceMode::Watched | TraceMode::Full)
    }

    /// Whether everything is recorded: all events, their digest, and the commands.
    pub(super) fn is_full(&self) -> bool {
        self.mode == TraceMode::Full
    }

    #[inline]
    pub(super) fn record(&mut self, at: VirtualTime, kind: impl FnOnce() -> EventKind) {
        if self.is_on() {
            self.add(at, kind());
        }
    }

    /// Records the response to a client.
    pub(super) fn record_answer(&mut self, at: VirtualTime, kind: impl FnOnce() -> EventKind) {
        if self.mode != TraceMode::Off {
            self.add(at, kind());
        }
    }

    #[inline]
    fn add(&mut self, at: VirtualTime, kind: EventKind) {
        self.events.push(Event::new(self.end(), at, kind));
        if self.is_full()
            && let Some(event) = self.events.last()
        {
            self.hash.push(&(at, &event.kind));
        }
    }

    /// Returns the findings of the event that was just recorded.
    pub(super) fn findings(&mut self) -> &mut Findings {
        let event = self.events.last_mut().expect("an event was just recorded");
        Arc::make_mut(event.findings.get_or_insert_default())
    }

    /// Names the causes of the event that was just recorded.
    #[inline]
    pub(super) fn blame(&mut self, causes: impl FnOnce() -> Vec<Arc<GivenCommand>>) {
        if self.is_full()
            && let Some(event) = self.events.last_mut()
        {
            add_causes(event, causes());
        }
    }

    /// Names the causes of a delay in the work that a node is doing now, in the last event of that work.
    pub(super) fn blame_work(
        &mut self,
        now: VirtualTime,
        node: NodeId,
        causes: Vec<Arc<GivenCommand>>,
    ) {
        let mut latest = self.events.iter_mut().rev().take_while(|it| it.at == now);
        let work = latest.find(|event| match event.kind {
            EventKind::Delivered { to, .. } => to == Address::Node(node),
            EventKind::Served { node: it, .. } | EventKind::Noted { node: it, .. } => it == node,
            _ => false,
        });
        if let Some(event) = work {
            add_causes(event, causes);
        }
    }

    /// Records an event that is so frequent that only a full trace has it.
    #[inline]
    pub(super) fn record_frequent(&mut self, at: VirtualTime, kind: impl FnOnce() -> EventKind) {
        if self.is_full() {
            self.record(at, kind);
        }
    }

    /// Removes and returns all events kept. `taken` is the vector from the previous call: its
    /// memory is used again.
    pub(super) fn take(&mut self, mut taken: Vec<Event>) -> Vec<Event> {
        taken.clear();
        self.first = self.end();
        std::mem::replace(&mut self.events, taken)
    }

    pub(super) fn drop_before(&mut self, first: EventSeq) {
        if self.first < first {
            let count = self.events.len() - self.since(first).len();
            self.events.drain(..count);
            self.first.0 += count as u64;
        }
    }

    /// Returns all events kept, oldest first.
    pub fn events(&self) -> &[Event] {
        &self.events
    }

    /// Returns the events kept from number `from` on.
    pub fn since(&self, from: EventSeq) -> &[Event] {
        let skip = from.0.saturating_sub(self.first.0) as usize;
        &self.events[skip.min(self.events.len())..]
    }

    /// Returns the event with this number, if it is kept.
    pub fn get(&self, seq: EventSeq) -> Option<&Event> {
        self.events.get(usize::try_from(seq.0.checked_sub(self.first.0)?).ok()?)
    }

    /// Returns the number that the next event will have.
    pub fn end(&self) -> EventSeq {
        EventSeq(self.first.0 + self.events.len() as u64)
    }

    /// Returns the digest of all events since the run began, kept or not.
    pub fn digest(&self) -> Digest {
        self.hash.digest()
    }

    pub(super) fn hash(&self) -> TraceHash {
        self.hash
    }
}
