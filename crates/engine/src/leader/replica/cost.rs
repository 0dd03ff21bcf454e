//! The costs of calls and appends, in a cluster with capacities.
//!
//! An append waits in the follower's queue, while heartbeats do not. So a follower notes the entries
//! of an append when it arrives. They are then no gap in its log, and each is paid for only once.

use super::state::Replica;
use crate::base::VirtualTime;
use crate::leader::message::{Append, Call};
use crate::protocol::{Charge, Cost, MESSAGE_LIFETIME, Reader, WorkOrigin};
use crate::storage::ItemKey;

impl Replica {
    /// Whether it would serve a call. Sending the router elsewhere costs nothing.
    pub fn is_for(&self, call: &Call) -> bool {
        self.range().is_some_and(|range| range.contains(call.position))
            && (self.leads() || !call.needs_leader())
    }

    pub fn cost_of_call(&self, call: &Call, reader: &Reader<'_>) -> Charge {
        let Some(range) = self.range().filter(|_| self.is_for(call)) else { return Charge::Free };
        let ask = call.part_in(range).map(|(ask, _)| ask);
        let items = ask.as_ref().map_or(0, |ask| reader.part_of(ask).entries.len());
        let key = ask.is_none_or(|ask| !ask.page.is_scan()).then(|| call.request.key.clone());
        let cost = Cost { operations: Cost::of_page(items), origin: WorkOrigin::FirstAttempt, key };
        Charge::Request { cost, deadline: Some(call.deadline) }
    }

    /// Notes the entries of an append that has arrived, and returns the cost of the new ones.
    pub fn expect(&mut self, term: u64, append: &Append, now: VirtualTime) -> Charge {
        let (accepted, expected) = ((self.term, self.memory.matched), &mut self.memory.expected);
        while let Some(first) = expected.first_entry()
            && (*first.key() <= accepted || now.since(*first.get()) > MESSAGE_LIFETIME)
        {
            first.remove();
        }
        let mut keys = Vec::new();
        for (index, entry) in (append.after.index + 1..).zip(&append.entries) {
            let is_in_log = index <= self.applied.index
                || self.log.get(index).is_some_and(|it| it.term == entry.term);
            if expected.insert((term, index), now).is_none() && !is_in_log {
                keys.extend(entry.content.versions().iter().map(|(key, _)| key));
            }
        }
        if append.entries.iter().any(|entry| entry.content.request().is_some()) {
            let key = keys.first().filter(|first| keys.iter().all(|key| key.is_beside(first)));
            let batch = Cost::of_batch(keys.len(), WorkOrigin::FirstAttempt);
            return Charge::Required(Cost { key: key.copied().cloned(), ..batch });
        }
        let cost = |key: &ItemKey| match key.is_entry() {
            true => Cost::of_item(key, WorkOrigin::IndexUpdate),
            false => Cost::of_item(key, WorkOrigin::Expiry),
        };
        Charge::Background(keys.into_iter().map(cost).collect())
    }

    /// Whether all entries that it lacks up to this one have arrived, and can still be in its queue.
    pub(super) fn expects_up_to(&self, last: u64, now: VirtualTime) -> bool {
        let has = self.memory.matched.max(self.applied.index);
        let has_arrived = |index| {
            let arrival = self.memory.expected.get(&(self.term, index));
            arrival.is_some_and(|at| now.since(*at) <= MESSAGE_LIFETIME)
        };
        has < last && (has + 1..=last).all(has_arrived)
    }
}
