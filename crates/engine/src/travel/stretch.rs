//! Stretches: the parts of a run, of about equal work, whose events are kept or dropped together.

use std::sync::{Arc, OnceLock};

use super::Moment;
use crate::base::{EventSeq, insert_tightly};
use crate::sim::{Event, Findings};

/// A part of a run.
pub(super) struct Stretch {
    pub start: Moment,
    /// Its index in each branch that has it.
    pub place: usize,
    events: Option<Box<StoredEvents>>,
}

impl Stretch {
    /// All events; none if they were dropped, or while the stretch is growing.
    pub fn events(&self) -> Option<&StoredEvents> {
        self.events.as_deref()
    }
}

/// The events of a stretch. They can be packed, to a tenth of the memory or less, and are unpacked
/// when they are read.
pub(super) struct StoredEvents {
    unpacked: OnceLock<Vec<Event>>,
    packed: Option<Box<[u8]>>,
    /// The findings of the packed events, each with the index of its event.
    findings: Vec<(usize, Arc<Findings>)>,
    /// Whether packing was tried.
    is_packed: bool,
    count: usize,
    last: Option<EventSeq>,
}

impl From<Vec<Event>> for StoredEvents {
    fn from(mut events: Vec<Event>) -> Self {
        events.shrink_to_fit();
        let (count, last) = (events.len(), events.last().map(|last| last.seq));
        Self {
            unpacked: events.into(),
            packed: None,
            findings: Vec::new(),
            is_packed: false,
            count,
            last,
        }
    }
}

impl StoredEvents {
    pub fn all(&self) -> &[Event] {
        self.unpacked.get_or_init(|| {
            let packed = self.packed.as_ref().expect("events are packed or not");
            let mut events = unpack(packed);
            self.findings.iter().for_each(|(at, it)| events[*at].findings = Some(Arc::clone(it)));
            events
        })
    }

    /// The number of the last event.
    pub fn last(&self) -> Option<EventSeq> {
        self.last
    }

    pub fn is_packed(&self) -> bool {
        self.is_packed
    }

    /// Packs the events, unless that would take more memory: they share their items, of which packed
    /// events have copies.
    pub fn pack(&mut self) {
        self.is_packed = true;
        if let Some(packed) = pack(self.all()) {
            let findings = self.all().iter().map(|event| event.findings.clone()).enumerate();
            self.findings = findings.filter_map(|(at, it)| Some((at, it?))).collect();
            self.packed = Some(packed);
            self.unpacked = OnceLock::new();
        }
    }
}

#[cfg(not(target_arch = "wasm32"))]
fn pack(events: &[Event]) -> Option<Box<[u8]>> {
    let mut room = vec![0; 2 * size_of_val(events)];
    postcard::to_slice(events, &mut room).ok().map(|packed| Box::from(&*packed))
}

#[cfg(not(target_arch = "wasm32"))]
fn unpack(packed: &[u8]) -> Vec<Event> {
    postcard::from_bytes(packed).expect("what was packed can be read")
}

/// The page prints no scripts, and would be larger by the code that reads events.
#[cfg(target_arch = "wasm32")]
fn pack(_: &[Event]) -> Option<Box<[u8]>> {
    None
}

#[cfg(target_arch = "wasm32")]
fn unpack(_: &[u8]) -> Vec<Event> {
    unreachable!("nothing is packed")
}

/// The id of a stretch, unique over all branches.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct StretchId(u32);

/// The stretches of all branches.
#[derive(Default)]
pub(super) struct Stretches {
    /// By id.
    all: Vec<Stretch>,
    /// Those with events that can be computed again: the first one of a run has no checkpoint.
    droppable: Vec<StretchId>,
    events: usize,
}

impl Stretches {
    /// Appends a stretch to those of a branch.
    pub fn add(&mut self, branch: &mut Vec<StretchId>, start: Moment) -> StretchId {
        let id = StretchId(self.all.len() as u32);
        let stretch = Stretch { start, place: branch.len(), events: None };
        insert_tightly(&mut self.all, id.0 as usize, stretch);
        branch.push(id);
        id
    }

    pub fn get(&self, id: StretchId) -> &Stretch {
        &self.all[id.0 as usize]
    }

    pub fn events_mut(&mut self, id: StretchId) -> Option<&mut StoredEvents> {
        self.all[id.0 as usize].events.as_deref_mut()
    }

    pub fn set_events(&mut self, id: StretchId, events: Option<Vec<Event>>) {
        self.replace_events(id, events.map(|events| Box::new(events.into())));
    }

    pub fn replace_events(
        &mut self,
        id: StretchId,
        events: Option<Box<StoredEvents>>,
    ) -> Option<Box<StoredEvents>> {
        let stretch = &mut self.all[id.0 as usize];
        if let Some(before) = &stretch.events {
            self.events -= before.count;
            self.droppable.retain(|other| *other != id);
        }
        if let Some(events) = &events {
            self.events += events.count;
            self.droppable.extend((stretch.place > 0 && events.count > 0).then_some(id));
        }
        std::mem::replace(&mut stretch.events, events)
    }

    /// The number of all stored events.
    pub fn event_count(&self) -> usize {
        self.events
    }

    /// The stretches whose events may be dropped.
    pub fn droppable(&self) -> &[StretchId] {
        &self.droppable
    }
}
