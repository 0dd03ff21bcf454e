//! The demand on a node: the operations that reach it, whether or not it manages to do them. These are sums
//! of the costs that events carry.

use super::hottest::Hottest;
use crate::protocol::{Cost, WorkOrigin};
use crate::storage::ItemKey;

/// A key with this share of some work, in percent, brings most of it. The rest above a half allows for chance.
const MOST: f64 = 60.0;

/// How some work has reached a node.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Arrival {
    Queued,
    /// It was meant for the queue, which was full.
    Refused,
    Background,
}

/// The operations that have reached one node in a period.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Demand {
    by_origin: [u32; WorkOrigin::COUNT],
    pub(super) refused: u32,
    pub(super) background: u32,
    /// The sum of the squared costs of all work for the queue. Requests arrive at random, so this is the
    /// variance of their operations.
    pub(super) variance: u64,
}

impl Demand {
    pub fn of(&self, origin: WorkOrigin) -> u32 {
        self.by_origin[origin as usize]
    }

    pub fn total(&self) -> u32 {
        self.by_origin.iter().sum()
    }

    pub(super) fn count(&mut self, &Cost { operations, origin, .. }: &Cost, arrival: Arrival) {
        self.by_origin[origin as usize] += operations;
        match arrival {
            Arrival::Background => return self.background += operations,
            Arrival::Refused => self.refused += operations,
            Arrival::Queued => {}
        }
        self.variance += u64::from(operations).pow(2);
    }

    pub(super) fn add(&mut self, other: &Self) {
        self.by_origin.iter_mut().zip(other.by_origin).for_each(|(all, more)| *all += more);
        self.refused += other.refused;
        self.background += other.background;
        self.variance += other.variance;
    }
}

/// The partition keys that bring one node the most work.
#[derive(Clone, Debug, Default)]
pub(super) struct DemandByKey {
    all: Hottest<8>,
    index_updates: Hottest<8>,
}

impl DemandByKey {
    pub fn count(&mut self, Cost { operations, origin, key }: &Cost) {
        self.all.count(key.as_ref(), *operations);
        if *origin == WorkOrigin::IndexUpdate {
            self.index_updates.count(key.as_ref(), *operations);
        }
    }

    pub fn fade(&mut self, times: u32) {
        self.all.fade(times);
        self.index_updates.fade(times);
    }

    /// Returns an item of the partition key that brings most of the node's work, if there is one.
    pub fn hot_key(&self) -> Option<&ItemKey> {
        majority(&self.all)
    }

    /// The same for the node's index updates alone.
    pub fn hot_entry(&self) -> Option<&ItemKey> {
        majority(&self.index_updates)
    }
}

fn majority(keys: &Hottest<8>) -> Option<&ItemKey> {
    keys.shares().into_iter().find(|(_, percent)| *percent > MOST).map(|(key, _)| key)
}
