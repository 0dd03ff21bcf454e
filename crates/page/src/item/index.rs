//! The events that concern an item. After a jump its log is built again, and reading all kept events
//! for that would take most of a frame.

use std::collections::VecDeque;
use std::ops::Range;
use std::rc::Rc;

use super::ItemLog;
use ringscope_engine::base::EventSeq;
use ringscope_engine::causality::Stamp;
use ringscope_engine::protocol::Note;
use ringscope_engine::sim::EventKind;
use ringscope_engine::travel::Events;

/// An index for one item on one branch.
#[derive(Default)]
pub(crate) struct EventIndex {
    /// The events that were read.
    read: Range<EventSeq>,
    /// Those among them that concern the item.
    found: VecDeque<EventSeq>,
    /// The versions that the log began with. Events name a version by its stamp alone.
    earlier: Vec<Stamp>,
}

impl EventIndex {
    /// Prepares for a new log. The index is cleared if it may lack events that this log needs.
    pub fn begin(&mut self, events: &Events<'_>, log: &ItemLog) {
        let first = events.first().unwrap_or_default();
        let earlier: Vec<Stamp> = log.earlier().iter().map(|version| version.stamp).collect();
        if first < self.read.start || !earlier.iter().all(|stamp| self.knows(*stamp, events)) {
            *self = Self { read: first..first, found: VecDeque::new(), earlier };
        }
    }

    fn knows(&self, wanted: Stamp, events: &Events<'_>) -> bool {
        let mut found = self.found.iter().filter_map(|seq| events.get(*seq));
        self.earlier.contains(&wanted)
            || found.any(|event| match event.kind {
                EventKind::Noted { note: Note::Applied { stamp, .. }, .. } => stamp == wanted,
                _ => false,
            })
    }

    /// Adds the events of a span to a log that has those before it.
    pub fn extend(&mut self, events: &Events<'_>, span: Range<EventSeq>, log: &mut Rc<ItemLog>) {
        self.read.start = self.read.start.max(events.first().unwrap_or_default());
        self.found.drain(..self.found.partition_point(|seq| *seq < self.read.start));
        let known = self.found.range(self.found.partition_point(|seq| *seq < span.start)..);
        for event in known.take_while(|seq| **seq < span.end).filter_map(|seq| events.get(*seq)) {
            if log.concerns(event) {
                Rc::make_mut(log).add_event(event);
            }
        }
        for event in events.since(self.read.end).take_while(|event| event.seq < span.end) {
            if log.concerns(event) {
                Rc::make_mut(log).add_event(event);
                self.found.push_back(event.seq);
            }
        }
        self.read.end = self.read.end.max(span.end);
    }
}
