//! Activity of the last minute: requests, latencies, failures, and the load of each node, for
//! charts over virtual time.
//!
//! ```text
//!   slots of ¼ s    … ▁▂▂▃ ▃▂▂▁ ▅▅▄▄ ▆▇▆▇|▃        one minute of full slots, and the current one
//!                                └───────┘
//!                                recent: the last second and the current slot
//! ```
//!
//! When a workload starts and no other is running, all counts start again, so that earlier
//! requests, such as those that loaded data, do not distort them.
//!
//! Caveat: a request is counted when it is sent, and its result when the response arrives, which
//! may be in another slot.

use std::collections::VecDeque;
use std::sync::Arc;

use super::Histogram;
use super::hottest::Hottest;
use crate::base::{Duration, NodeId, SortedMap, VirtualTime};
use crate::data::TableName;
use crate::protocol::FailureCause;
use crate::storage::ItemKey;

const SLOT: Duration = Activity::SLOT;
/// Slots per second. Rates are averages over one second.
const OF_LATE: u64 = 4;
/// Rates over less time than this are computed as if it had been this long, or a few requests would
/// look like a high rate.
const LEAST: Duration = Duration::from_ms(100);
/// Number of slots kept.
const KEPT: u64 = 240;

/// The number of failed attempts with each cause, whether or not they were retried.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FailedAttempts([u64; FailureCause::ALL.len()]);

impl FailedAttempts {
    pub fn of(&self, cause: FailureCause) -> u64 {
        self.0[cause as usize]
    }

    /// Returns each cause that has occurred, with its number.
    pub fn iter(&self) -> impl Iterator<Item = (FailureCause, u64)> {
        FailureCause::ALL.into_iter().zip(self.0).filter(|(_, count)| *count > 0)
    }

    pub(super) fn add(&mut self, cause: FailureCause) {
        self.0[cause as usize] += 1;
    }

    fn add_all(&mut self, other: &Self) {
        other.iter().for_each(|(cause, count)| self.0[cause as usize] += count);
    }

    pub(super) fn since(&self, earlier: &Self) -> Self {
        Self(std::array::from_fn(|at| self.0[at].saturating_sub(earlier.0[at])))
    }
}

/// The counts of a period.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Slot {
    pub asked: u32,
    /// Latencies of the successful requests.
    pub latency: Histogram,
    /// The requests whose last attempt has failed.
    pub failed: u32,
    /// By node: reads and writes that it served as a replica.
    pub served: Vec<u32>,
    /// Attempts beyond the first ones, which are in `asked`.
    pub retries: u32,
    pub failed_attempts: FailedAttempts,
}

impl Slot {
    fn add(&mut self, other: &Slot) {
        self.asked += other.asked;
        self.failed += other.failed;
        self.retries += other.retries;
        self.failed_attempts.add_all(&other.failed_attempts);
        self.latency.add(&other.latency);
        self.served.resize(self.served.len().max(other.served.len()), 0);
        self.served.iter_mut().zip(&other.served).for_each(|(all, more)| *all += more);
    }
}

/// The last minute of a run, in slots.
#[derive(Clone, Debug, Default)]
pub struct Activity {
    /// The finished slots, without gaps. Shared, since they do not change.
    past: VecDeque<Arc<Slot>>,
    open: Slot,
    /// The number of the current slot, counted from the start of virtual time.
    number: u64,
    /// The time from which on requests are counted; none if no workload has started.
    since: Option<VirtualTime>,
    /// Running workloads, as far as their start was seen.
    workloads: u32,
    hottest: Hottest,
    /// The same for the updates of each global index.
    indexes: SortedMap<TableName, Hottest>,
}

impl Activity {
    /// The length of a slot.
    pub const SLOT: Duration = Duration::from_ms(250);

    /// Starts the slot that contains this time, and finishes those before.
    #[inline]
    pub(super) fn move_to(&mut self, now: VirtualTime) {
        if now.0 >= (self.number + 1) * SLOT.0 {
            self.begin_slot(now.0 / SLOT.0);
        }
    }

    /// Returns about how many bytes a copy takes beside an earlier one.
    pub(super) fn weight_beside(&self, earlier: Option<&Self>) -> usize {
        const WITH_REQUESTS: usize = 2_560;
        let new = earlier.map_or(KEPT, |it| (self.number - it.number).min(KEPT));
        let slots = self.past.iter().rev().take(new as usize);
        slots.map(|slot| if slot.asked > 0 { WITH_REQUESTS } else { size_of::<Slot>() }).sum()
    }

    fn begin_slot(&mut self, number: u64) {
        let silent = (number - self.number - 1).min(KEPT);
        self.past.push_back(Arc::new(std::mem::take(&mut self.open)));
        self.past.extend(std::iter::repeat_n(Arc::default(), silent as usize));
        self.past.drain(..self.past.len().saturating_sub(KEPT as usize));
        if self.number / OF_LATE < number / OF_LATE {
            let seconds = (number / OF_LATE - self.number / OF_LATE) as u32;
            self.hottest.fade(seconds);
            self.indexes.iter_mut().for_each(|(_, hottest)| hottest.fade(seconds));
        }
        self.number = number;
    }

    pub(super) fn workload_begins(&mut self, now: VirtualTime) {
        if self.workloads == 0 {
            *self = Self { number: self.number, since: Some(now), ..Self::default() };
        }
        self.workloads += 1;
    }

    pub(super) fn workload_ends(&mut self) {
        self.workloads = self.workloads.saturating_sub(1);
    }

    pub(super) fn asked(&mut self, key: &ItemKey) {
        self.open.asked += 1;
        self.hottest.count(key);
    }

    pub(super) fn index_updated(&mut self, entry: &ItemKey) {
        if self.workloads > 0 {
            self.indexes.get_or_default(entry.table().clone()).count(entry);
        }
    }

    /// Returns the counts of the present slot.
    pub(super) fn open(&mut self) -> &mut Slot {
        &mut self.open
    }

    pub(super) fn served(&mut self, node: NodeId) {
        let served = &mut self.open.served;
        if served.len() <= node.index() {
            served.resize(node.index() + 1, 0);
        }
        served[node.index()] += 1;
    }

    /// Whether a workload has started.
    pub fn has_begun(&self) -> bool {
        self.since.is_some()
    }

    /// Returns the counts of the last second, and the time that they cover.
    pub fn of_late(&self, now: VirtualTime) -> (Slot, Duration) {
        let present = now.0 / SLOT.0;
        self.second_to(present, now)
    }

    /// Like [`Activity::of_late`], for every slot of the last minute, oldest first.
    pub fn minute(&self, now: VirtualTime) -> Vec<(Slot, Duration)> {
        let present = now.0 / SLOT.0;
        let begun = self.since.unwrap_or_default().0 / SLOT.0;
        let first = present.saturating_sub(KEPT - OF_LATE).max(begun);
        let ends = |number: u64| VirtualTime((number + 1) * SLOT.0).min(now);
        (first..=present).map(|number| self.second_to(number, ends(number))).collect()
    }

    /// Returns the counts of the second before a slot and of that slot up to `end`, and the time
    /// that they cover.
    fn second_to(&self, last: u64, end: VirtualTime) -> (Slot, Duration) {
        let first = last.saturating_sub(OF_LATE);
        let mut all = Slot::default();
        (first..=last).filter_map(|number| self.slot(number)).for_each(|slot| all.add(slot));
        let begin = VirtualTime(first * SLOT.0).max(self.since.unwrap_or_default());
        (all, end.since(begin).max(LEAST))
    }

    /// Returns a slot by its number, if it is kept.
    fn slot(&self, number: u64) -> Option<&Slot> {
        match self.number.checked_sub(number)? {
            0 => Some(&self.open),
            ago => {
                let at = self.past.len().checked_sub(usize::try_from(ago).ok()?)?;
                Some(&self.past[at])
            }
        }
    }

    /// Returns an item of each of the partition keys with the most recent requests, and their shares of all
    /// requests in percent.
    pub fn hottest(&self) -> Vec<(&ItemKey, f64)> {
        self.hottest.shares()
    }

    /// Returns for each global index an entry of the partition key with the most recent updates, and its
    /// share of the index's updates in percent.
    pub fn hottest_of_indexes(&self) -> impl Iterator<Item = (&ItemKey, f64)> {
        self.indexes.values().filter_map(|hottest| hottest.shares().first().copied())
    }
}
