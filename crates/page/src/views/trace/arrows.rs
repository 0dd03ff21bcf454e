//! Finds the messages that are in flight in a window of time.
//!
//! Messages are looked up by number when an event concerns them. To draw a window, they are
//! searched in blocks: a block is skipped if all of its messages ended before the window.

use ringscope_engine::base::{MessageId, VirtualTime};
use ringscope_engine::sim::{Event, EventKind};

/// The value of `Arrow::end` for a message without a known end.
const OPEN: u32 = u32::MAX;
const BLOCK: usize = 64;

/// A message that was sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arrow {
    pub message: MessageId,
    /// The row of the event that sent it.
    pub sent: u32,
    end: u32,
}

impl Arrow {
    /// The row of the last event that changed its outcome.
    pub fn end(&self) -> Option<u32> {
        (self.end != OPEN).then_some(self.end)
    }
}

/// Messages in the order of their numbers, which is the order in which they were sent.
#[derive(Debug, Default, PartialEq)]
pub struct Arrows {
    all: Vec<Arrow>,
    /// For each block, when its first message was sent and when its last one ends.
    blocks: Vec<(VirtualTime, VirtualTime)>,
}

impl Arrows {
    /// Adds an event that is shown in this row.
    pub fn observe(&mut self, event: &Event, row: u32) {
        match &event.kind {
            EventKind::Sent { message, arrives_at, .. }
            | EventKind::Duplicated { copy: message, arrives_at, .. } => {
                if self.all.len().is_multiple_of(BLOCK) {
                    self.blocks.push((event.at, event.at));
                }
                self.all.push(Arrow { message: *message, sent: row, end: OPEN });
                self.reach(self.all.len() - 1, *arrives_at);
            }
            EventKind::Lost { message, until, .. } => self.settle(*message, row, *until),
            EventKind::Refused { message, heard_at, .. } => {
                self.settle(*message, row, *heard_at);
            }
            EventKind::Delivered { message, .. } | EventKind::Held { message, .. } => {
                self.settle(*message, row, event.at);
            }
            EventKind::Delayed { message, arrives_at, .. } => {
                self.settle(*message, row, *arrives_at);
            }
            _ => {}
        }
    }

    fn settle(&mut self, message: MessageId, row: u32, until: VirtualTime) {
        if let Ok(at) = self.all.binary_search_by_key(&message, |arrow| arrow.message) {
            self.all[at].end = row;
            self.reach(at, until);
        }
    }

    fn reach(&mut self, at: usize, until: VirtualTime) {
        let (_, last) = &mut self.blocks[at / BLOCK];
        *last = (*last).max(until);
    }

    /// Returns the messages that may be in flight between two times. Some of them may not be, since
    /// whole blocks are returned.
    pub fn between(&self, from: VirtualTime, to: VirtualTime) -> impl Iterator<Item = &Arrow> {
        let started = self.blocks.partition_point(|(first, _)| *first <= to);
        let blocks = self.blocks[..started].iter().zip(self.all.chunks(BLOCK));
        blocks.filter(move |((_, last), _)| *last >= from).flat_map(|(_, arrows)| arrows)
    }

    pub fn of(&self, message: MessageId) -> Option<&Arrow> {
        let at = self.all.binary_search_by_key(&message, |arrow| arrow.message).ok()?;
        Some(&self.all[at])
    }
}
