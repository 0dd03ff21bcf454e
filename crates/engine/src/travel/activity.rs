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
use super::demand::{Arrival, Demand, DemandByKey};
use super::hottest::Hottest;
use crate::base::{Duration, NodeId, SortedMap, VirtualTime};
use crate::data::TableName;
use crate::protocol::{Cost, FailureCause, Note};
use crate::sim::{Command, Event, EventKind};
use crate::storage::ItemKey;

const SLOT: Duration = Activity::SLOT;
/// Slots per second. Rates are averages over one second.
const OF_LATE: u64 = 4;
/// Rates over less time than this are computed as if it had been this long, or a few requests would
/// look like a high rate.
const LEAST: Duration = Duration::from_ms(100);
/// Number of slots kept.
const KEPT: u64 = 240;
/// The counts of each node's keys are halved after so many slots.
const KEYS_FADE: u64 = 3 * OF_LATE;

/// Some counts, and the time that they cover.
#[derive(Clone, Debug)]
pub struct Measured<Counts = Slot> {
    pub counts: Counts,
    pub span: Duration,
}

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
    /// By node, in a cluster with capacities.
    pub demand: Vec<Demand>,
}

/// A percentile of the latency.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Percentile {
    Took(Duration),
    TimedOut,
}

impl Slot {
    /// Returns the latency that this many of a thousand attempts do not exceed. A timeout counts as slower than
    /// any success: otherwise latency would seem to fall when the slowest requests begin to fail.
    pub fn permille(&self, permille: u64) -> Option<Percentile> {
        let all = self.latency.total() + self.failed_attempts.of(FailureCause::Timeout);
        let took = self.latency.at_rank((all * permille).div_ceil(1_000));
        (all > 0).then(|| took.map_or(Percentile::TimedOut, Percentile::Took))
    }

    fn add(&mut self, other: &Slot) {
        self.asked += other.asked;
        self.failed += other.failed;
        self.retries += other.retries;
        self.failed_attempts.add_all(&other.failed_attempts);
        self.latency.add(&other.latency);
        self.served.resize(self.served.len().max(other.served.len()), 0);
        self.served.iter_mut().zip(&other.served).for_each(|(all, more)| *all += more);
        add_demand(&mut self.demand, &other.demand);
    }
}

fn add_demand(all: &mut Vec<Demand>, more: &[Demand]) {
    all.resize(all.len().max(more.len()), Demand::default());
    all.iter_mut().zip(more).for_each(|(all, more)| all.add(more));
}

/// Returns the entry of a node, and adds it if it is missing.
fn of_node<T: Default>(all: &mut Vec<T>, node: NodeId) -> &mut T {
    if all.len() <= node.index() {
        all.resize_with(node.index() + 1, T::default);
    }
    &mut all[node.index()]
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
    /// The time of the latest event that has changed the demand on the nodes, such as a new rate.
    pub(super) steady_since: Option<VirtualTime>,
    /// By node, since that time.
    pub(super) keys: Vec<DemandByKey>,
    /// When open requests last began again, because the ring had changed.
    pub(super) repeated_at: Option<VirtualTime>,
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
        if self.number / KEYS_FADE < number / KEYS_FADE {
            let times = (number / KEYS_FADE - self.number / KEYS_FADE) as u32;
            self.keys.iter_mut().for_each(|keys| keys.fade(times));
        }
        self.number = number;
    }

    /// Adds the costs that an event carries, and notes whether it changes the demand.
    #[inline]
    pub(super) fn observe_demand(&mut self, &Event { at, ref kind, .. }: &Event) {
        match kind {
            EventKind::Queued { node, cost, .. } => self.count(at, *node, cost, Arrival::Queued),
            EventKind::Unserved { node, cost: Some(cost), .. } => {
                self.count(at, *node, cost, Arrival::Refused);
            }
            EventKind::Delivered { background, .. } => {
                for work in background {
                    self.count(at, work.node, &work.cost, Arrival::Background);
                }
            }
            EventKind::Noted { note: Note::Reruns { .. }, .. } => {
                self.repeated_at = Some(at);
                self.demand_changes(at);
            }
            EventKind::Commanded(command) if changes_demand(command) => self.demand_changes(at),
            EventKind::WorkloadEnded { .. } => self.demand_changes(at),
            _ => {}
        }
    }

    fn count(&mut self, now: VirtualTime, node: NodeId, cost: &Cost, arrival: Arrival) {
        // A cluster that was opened from a snapshot has no earlier events.
        self.steady_since.get_or_insert(now);
        of_node(&mut self.open.demand, node).count(cost, arrival);
        of_node(&mut self.keys, node).count(cost);
    }

    fn demand_changes(&mut self, now: VirtualTime) {
        self.steady_since = Some(now);
        self.keys.clear();
    }

    /// Returns the demand on each node in the slots that begin between two times.
    pub(super) fn demand(&self, from: VirtualTime, until: VirtualTime) -> Measured<Vec<Demand>> {
        let (first, mut all) = (from.0.div_ceil(SLOT.0), Vec::new());
        for slot in (first..=until.0 / SLOT.0).filter_map(|number| self.slot(number)) {
            add_demand(&mut all, &slot.demand);
        }
        Measured { counts: all, span: Duration(until.0.saturating_sub(first * SLOT.0)) }
    }

    pub(super) fn workload_begins(&mut self, now: VirtualTime) {
        if !self.has_workload() {
            let (number, since) = (self.number, Some(now));
            *self = Self { number, since, steady_since: since, ..Self::default() };
        }
        self.workloads += 1;
    }

    pub(super) fn has_workload(&self) -> bool {
        self.workloads > 0
    }

    pub(super) fn workload_ends(&mut self) {
        self.workloads = self.workloads.saturating_sub(1);
    }

    pub(super) fn asked(&mut self, key: &ItemKey) {
        self.open.asked += 1;
        self.hottest.count(Some(key), 1);
    }

    pub(super) fn index_updated(&mut self, entry: &ItemKey) {
        if self.has_workload() {
            self.indexes.get_or_default(entry.table().clone()).count(Some(entry), 1);
        }
    }

    /// Returns the counts of the present slot.
    pub(super) fn open(&mut self) -> &mut Slot {
        &mut self.open
    }

    pub(super) fn served(&mut self, node: NodeId) {
        *of_node(&mut self.open.served, node) += 1;
    }

    /// Whether a workload has started.
    pub fn has_begun(&self) -> bool {
        self.since.is_some()
    }

    /// Returns the counts of the last second.
    pub fn of_late(&self, now: VirtualTime) -> Measured {
        let present = now.0 / SLOT.0;
        self.second_to(present, now)
    }

    /// Like [`Activity::of_late`], for every slot of the last minute, oldest first.
    pub fn minute(&self, now: VirtualTime) -> Vec<Measured> {
        let present = now.0 / SLOT.0;
        let begun = self.since.unwrap_or_default().0 / SLOT.0;
        let first = present.saturating_sub(KEPT - OF_LATE).max(begun);
        let ends = |number: u64| VirtualTime((number + 1) * SLOT.0).min(now);
        (first..=present).map(|number| self.second_to(number, ends(number))).collect()
    }

    /// Returns the counts of the second before a slot and of that slot up to `end`.
    fn second_to(&self, last: u64, end: VirtualTime) -> Measured {
        let first = last.saturating_sub(OF_LATE);
        let mut all = Slot::default();
        (first..=last).filter_map(|number| self.slot(number)).for_each(|slot| all.add(slot));
        let begin = VirtualTime(first * SLOT.0).max(self.since.unwrap_or_default());
        Measured { counts: all, span: end.since(begin).max(LEAST) }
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

fn changes_demand(command: &Command) -> bool {
    use Command::{ChangeTopology, Crash, Heal, Pause, Restart, Resume, Split, Wipe};
    use Command::{SetCapacity, SetQuorum, SetRate, StartRetrying, StartWorkload};
    matches!(command, StartWorkload(_) | StartRetrying(..) | SetRate(..))
        || matches!(command, SetCapacity(_) | SetQuorum { .. } | ChangeTopology(_))
        || matches!(
            command,
            Crash(_) | Wipe(_) | Restart(_) | Pause(_) | Resume(_) | Split(_) | Heal
        )
}
