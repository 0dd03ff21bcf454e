//! The stamps of new versions: each has a time, and a dot that no other version ever gets.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::base::{Incarnation, NodeId};
use crate::causality::{Dot, HybridClock};
use crate::expiry::next_even;
use crate::storage::ItemKey;

/// The counters and the clock from which a node makes stamps. A crash loses them, so the next
/// process has another incarnation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Stamps {
    incarnation: Incarnation,
    /// The counter of the last dot that this incarnation issued for items where the last writer
    /// wins.
    counter: u32,
    /// Such a counter for each item of tables that keep siblings: an item's context is short only
    /// if the item's dots follow each other.
    counters: BTreeMap<ItemKey, u32>,
    pub clock: HybridClock,
}

impl Stamps {
    pub fn new(incarnation: Incarnation) -> Self {
        let (counters, clock) = (BTreeMap::new(), HybridClock::default());
        Self { incarnation, counter: 0, counters, clock }
    }

    pub fn incarnation(&self) -> Incarnation {
        self.incarnation
    }

    /// Returns the next dot of node `own` for an item of which one version is kept. `expires`:
    /// whether any table has a TTL attribute.
    pub fn next_dot(&mut self, own: NodeId, expires: bool) -> Dot {
        self.counter = match expires {
            false => self.counter + 1,
            // The odd numbers are for the tombstones of expired items (see `expiry`).
            true => next_even(self.counter),
        };
        Dot { node: own, incarnation: self.incarnation, counter: self.counter }
    }

    /// Returns the next dot for an item that keeps siblings. Each has a counter of its own, so that
    /// contexts stay short.
    pub fn next_dot_of(&mut self, own: NodeId, key: &ItemKey) -> Dot {
        let counter = self.counters.entry(key.clone()).or_default();
        *counter += 1;
        Dot { node: own, incarnation: self.incarnation, counter: *counter }
    }

    /// Whether this can be genuine: a snapshot may be damaged or forged. Whatever is counted must
    /// have room to go on: an overflow would be a panic later.
    pub fn is_sound(&self) -> bool {
        self.incarnation.0 < u32::MAX / 2
            && self.counter < u32::MAX / 2
            && self.counters.values().all(|counter| *counter < u32::MAX / 2)
            && self.clock.last().clock_us() < u64::MAX / 2
    }
}
