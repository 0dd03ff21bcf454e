//! Signs that a cluster is at rest: what is due next, whether its data changes, and how long its
//! background work needs to show that it has nothing to do.

use super::World;
use crate::base::{Date, Duration, VirtualTime};
use crate::expiry::expires_at;
use crate::protocol::MESSAGE_LIFETIME;
use crate::protocol::load::Policy;

const SECOND: u64 = 1_000_000;
const SHORTEST_SETTLING: Duration = Duration(60 * SECOND);
/// Gossip intervals after which all nodes suspect a silent one.
const DETECTION: u64 = 16;
/// Time in which the balancer has measured the load several times.
const BALANCING: u64 = 120 * SECOND;
/// A lower bound on the expired items that a node deletes.
const SWEPT_PER_SECOND: u64 = 4_096;
/// A lower bound on the items that anti-entropy compares with their index entries, in both directions.
const COMPARED_PER_INTERVAL: u64 = 64;
/// Reading so many tombstones takes about the work of one idle node in the settling time.
const TOMBSTONES_PER_SETTLING: u64 = 5_000;
/// The longest time between sweeps, because TTL ignores items that expired over five years ago.
const YEAR: Duration = Duration(365 * 86_400 * SECOND);

impl World {
    /// Returns the time in which every periodic task has had its turn: the failure detector, a
    /// sweep of all items, the collection of tombstones, the balancer.
    pub(crate) fn settling_time(&self) -> Duration {
        let modes = &self.config.modes;
        let detection = DETECTION * modes.gossip.0.unwrap_or_default().0;
        let round = (self.config.timeout + MESSAGE_LIFETIME).0;
        let collection = modes.anti_entropy.0.map_or(0, |interval| 2 * interval.0 + 4 * round);
        let sweep = if self.tables.has_expiry() {
            self.machines.largest_store() / SWEPT_PER_SECOND * SECOND
        } else {
            0
        };
        let balancing = if modes.balancer == Policy::Off { 0 } else { BALANCING };
        Duration(SHORTEST_SETTLING.0.max(detection).max(collection) + sweep + balancing)
    }

    /// Returns the time in which anti-entropy finds every difference that there is now, between
    /// replicas or between a table and its indexes. Reads all items.
    pub(crate) fn repair_time(&self) -> Duration {
        let Some(interval) = self.config.modes.anti_entropy.0 else { return Duration(0) };
        let exchanges = if self.replicas_agree() { 0 } else { self.config.nodes.into() };
        let is_behind = self.index_statuses().iter().any(|index| index.behind > 0);
        let comparisons =
            if is_behind { self.machines.largest_store() / COMPARED_PER_INTERVAL + 1 } else { 0 };
        Duration(interval.0.saturating_mul(exchanges + comparisons))
    }

    /// Returns a number that changes when the cluster makes progress. Gossip and attempts that fail
    /// leave it as it is. Reads all items.
    pub(crate) fn progress_mark(&self) -> u64 {
        let mut mark = 0_u64;
        let mut add = |number: u64| {
            mark = (mark.rotate_left(23) ^ number).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        };
        let jobs = [self.transactions.len(), self.archive.jobs().len(), self.unreplicated()];
        // A service repeats a write that has timed out, also if each attempt stores a version.
        let is_repeating = jobs != [0; 3];
        let hints = self.machines.kept().map(|(node, _, _, held)| (node, held));
        for (node, held) in self.stored().map(|(node, _, held)| (node, held)).chain(hints) {
            add(node.0.into());
            for version in held.versions() {
                add(version.item_size() * 2 + u64::from(version.lock().is_some()));
                if !is_repeating {
                    add(version.stamp.time.clock_us());
                    add(version.stamp.dot.counter.into());
                }
            }
        }
        for machine in self.machines.iter() {
            add(machine.log.is_whole().into());
            add(machine.node.epoch().map_or(0, |epoch| epoch.0.into()));
        }
        jobs.into_iter().chain([self.scheduled().len()]).for_each(|count| add(count as u64));
        mark
    }

    pub(crate) fn next_due(&self) -> Option<VirtualTime> {
        self.agenda.next_due(self.now)
    }

    pub(crate) fn is_suspended(&self) -> bool {
        self.agenda.suspended_until.is_some()
    }

    /// Returns the time by which nodes have to sweep again: when the next item expires or, unless
    /// `is_exact`, before any item is too old to expire. `None` if no item can expire.
    pub(crate) fn next_sweep(&self, is_exact: bool) -> Option<VirtualTime> {
        let date = self.date();
        let stands = self.calendar.date(self.now + Duration(SECOND)).since(date).0 < SECOND;
        if stands || !self.tables.has_expiry() {
            return None;
        }
        if !is_exact {
            return Some(self.now + YEAR);
        }
        let mut next: Option<Date> = None;
        for table in self.tables.values() {
            let Some(expiry) = &table.expiry else { continue };
            for (_, _, held) in self.machines.stored_in(&table.name) {
                let at = held.newest().item.as_ref().and_then(|item| expires_at(expiry, item));
                next = next.into_iter().chain(at.filter(|at| *at > date)).min();
            }
        }
        next.map(|at| self.now + at.since(date))
    }

    /// Returns the number of items, tombstones and index entries on all nodes, and their bytes.
    pub(crate) fn stored_size(&self) -> (u64, u64) {
        let sizes = self.machines.stores().map(|store| (store.len() as u64, store.bytes()));
        sizes.fold((0, 0), |all, one| (all.0 + one.0, all.1 + one.1))
    }

    /// Returns the time in which the present tombstones are collected, each time that reading them has
    /// cost about as much work as that time does. `None` also if a client could tell that it has passed,
    /// because a fault, a workload or replication would go on meanwhile.
    pub fn take_time_to_collect(&mut self) -> Option<Duration> {
        if self.effects.tombstones_read < TOMBSTONES_PER_SETTLING * u64::from(self.config.nodes) {
            return None;
        }
        self.effects.tombstones_read = 0;
        let is_sound = self.faults.is_quiet()
            && !self.faults.any_paused()
            && self.gateway.stale().is_empty()
            && self.lists.members().iter().all(|node| self.is_up(*node));
        let is_busy =
            self.has_workload() || self.unreplicated() > 0 || !self.scheduled().is_empty();
        (is_sound && !is_busy).then(|| self.settling_time())
    }

    /// Returns the number of items that background work has examined so far.
    pub(crate) fn examined(&self) -> u64 {
        self.effects.examined
    }
}
