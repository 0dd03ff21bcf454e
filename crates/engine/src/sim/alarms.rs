//! The times at which nodes and clients are to be woken.

use crate::base::VirtualTime;
use crate::node::Address;

/// At most one alarm for each node and client. They are few, so one list is searched faster than
/// a second one is kept.
#[derive(Clone, Debug, Default)]
pub(super) struct Alarms {
    /// The latest first.
    queue: Vec<(VirtualTime, Address)>,
}

impl Alarms {
    /// Sets, replaces or removes the alarm of `who`.
    pub fn set(&mut self, who: Address, at: Option<VirtualTime>) {
        match self.queue.iter().rposition(|(_, other)| *other == who) {
            Some(place) if Some(self.queue[place].0) == at => return,
            Some(place) => drop(self.queue.remove(place)),
            None => {}
        }
        if let Some(at) = at {
            self.queue.insert(self.queue.partition_point(|it| *it > (at, who)), (at, who));
        }
    }

    pub fn get(&self, who: Address) -> Option<VirtualTime> {
        self.iter().find(|(_, other)| *other == who).map(|(at, _)| at)
    }

    pub fn next_at(&self) -> Option<VirtualTime> {
        self.queue.last().map(|(at, _)| *at)
    }

    /// Removes and returns the earliest alarm. At the same time, clients come before nodes, each by
    /// number.
    pub fn pop(&mut self) -> Option<(VirtualTime, Address)> {
        self.queue.pop()
    }

    /// Returns all alarms, earliest first.
    pub fn iter(&self) -> impl Iterator<Item = (VirtualTime, Address)> {
        self.queue.iter().rev().copied()
    }
}
