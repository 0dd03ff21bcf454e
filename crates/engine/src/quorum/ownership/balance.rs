//! Load balancing: every node measures its load, and reports it to the conductor of ownership
//! changes, which decides what to move.
//!
//! ```text
//!   request ─▶ replica ─▶ Meter ─ each interval ─▶ load report ─▶ conductor
//!                                                                 decides, once the topology has
//!                                                                 been settled for a while
//!   the members agree on the next epoch ◀── proposes the first step of its plan
//! ```
//!
//! The decision is made in [`crate::quorum::balancer`], which knows no messages. A step goes into the
//! topology's queue like any other change, together with its reason. After the step, the load is
//! measured anew, and the next step is the first of a new plan.
//!
//! While the balancer is off, nothing is measured, and none of this state exists.
//!
//! Caveats: a crash loses all measurements. A new conductor has to see too much load for a while
//! before it acts. It knows which tokens were moved recently only from the epochs that it has
//! followed itself.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::nodes_known;
use crate::base::{Duration, NodeId, RequestId, VirtualTime};
use crate::protocol::load::{
    Balancing, Change, Finding, HotKey, Load, OfMean, Policy, Reason, Report, Step,
};
use crate::protocol::{Body, Cause, Cost, Effects, Limit, Message, NodeSettings, Note, WorkOrigin};
use crate::quorum::Node;
use crate::quorum::balancer::{Balancer, Meter, Picture, Place, Reports, by_node};
use crate::ring::{self, Epoch, OperatorRequest, PreferenceLists, TopologyChange, Weight};
use crate::storage::{Held, ItemKey, Version};

/// A report is due after this many intervals of gossip, but after [`LONGEST`] at the latest.
const ROUNDS: u64 = 10;
const LONGEST: Duration = Duration::from_ms(10_000);
/// The same in a cluster with capacities, where requests fail until the balancer acts.
const LONGEST_WITH_CAPACITIES: Duration = Duration::from_ms(2_000);
/// Reports that are older than this many intervals are ignored.
const STALE: u64 = 3;
/// How many of the latest steps are remembered.
const REMEMBERED: usize = 6;

/// The load that a node knows of, and its decisions as the conductor. A crash loses it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) struct Balance {
    meter: Meter,
    repeats: Repeats,
    /// The latest report of each node. Nodes send theirs to the one that they take for the
    /// conductor.
    reports: Reports,
    balancer: Balancer,
    next: VirtualTime,
    /// Since when the present topology has been in force.
    since: VirtualTime,
    /// The step that this node, as the conductor, wants to propose.
    plan: Option<Step>,
    finding: Option<Finding>,
    /// The hot keys that were noted before, and are still hot.
    hot: Vec<HotKey>,
    done: Vec<(VirtualTime, String)>,
}

/// Recognises the requests that their coordinators send again after a change of the ring. If they counted twice,
/// each move would make an overloaded node look worse, and the balancer would take too much from it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Repeats {
    /// The newest epoch of a message so far.
    epoch: Option<Epoch>,
    /// The newest request so far, and the newest before that epoch.
    newest: Option<RequestId>,
    before_epoch: Option<RequestId>,
}

impl Repeats {
    fn is_new(&mut self, message: &Message) -> bool {
        if Some(message.epoch) > self.epoch {
            (self.epoch, self.before_epoch) = (Some(message.epoch), self.newest);
        }
        self.newest = self.newest.max(message.request);
        message.request.is_none() || message.request > self.before_epoch
    }
}

impl Balance {
    fn new(now: VirtualTime, next: VirtualTime) -> Self {
        Self {
            meter: Meter::new(now),
            repeats: Repeats::default(),
            reports: Reports::default(),
            balancer: Balancer::default(),
            next,
            since: now,
            plan: None,
            finding: None,
            hot: Vec::new(),
            done: Vec::new(),
        }
    }

    pub fn next(&self) -> VirtualTime {
        self.next
    }

    /// Takes in another node's report. Its sender takes this node for the conductor.
    pub fn hear(&mut self, peer: NodeId, report: Report) {
        self.reports.merge(peer, report);
    }

    /// Remembers a finding, and notes it if its reason is a new one.
    fn find(&mut self, finding: Finding, effects: &mut Effects) {
        let before = self.finding.replace(finding);
        let is_new = before.is_none_or(|before| before.reason != finding.reason);
        if is_new && finding.reason != Reason::Acts {
            effects.note(|| Note::NotBalanced(finding));
        }
    }

    /// The nodes named here, which a snapshot is checked for.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> {
        let planned = self.plan.iter().flat_map(|step| match step.change {
            Change::Move { to, .. } | Change::Split { to, .. } => [step.from, to],
        });
        let hot = self.hot.iter().flat_map(|hot| hot.owners.iter().copied());
        self.reports.nodes().chain(planned).chain(hot)
    }

    /// Whether this can be genuine: a snapshot may be damaged or forged.
    pub fn is_sound(&self) -> bool {
        self.meter.is_sound() && self.reports.is_sound() && self.balancer.is_sound()
    }
}

impl NodeSettings {
    /// Returns the time between two reports.
    fn balance_interval(&self) -> Duration {
        let gossip = self.modes.gossip.0;
        let longest = if self.has_capacities() { LONGEST_WITH_CAPACITIES } else { LONGEST };
        gossip.map_or(longest, |interval| Duration(ROUNDS * interval.0).min(longest))
    }

    /// Passes the load of the cluster, by these reports, to a function.
    fn with_picture<T>(
        &self,
        now: VirtualTime,
        lists: &PreferenceLists,
        reports: &Reports,
        look: impl FnOnce(&Picture) -> T,
    ) -> T {
        let (policy, loads) = (self.modes.balancer, &reports.by_range(lists.ring()));
        let (weights, capacities) = &self.shares(lists);
        let other_loads =
            &if capacities.is_empty() { Vec::new() } else { reports.other_loads(lists.ring()) };
        look(&Picture { now, policy, lists, loads, weights, capacities, other_loads })
    }

    /// Returns the proportions in which the nodes should share the load and, if these follow from their
    /// capacities, those in thousandths of operations. A node without a limit has the highest one.
    fn shares(&self, lists: &PreferenceLists) -> (Vec<Weight>, Vec<u64>) {
        let weights = &lists.topology().basis.weights;
        if !self.has_capacities() || self.modes.balancer != Policy::Throughput {
            return (weights.clone(), Vec::new());
        }
        let of = |node: usize| {
            u64::from(self.capacities.get(node).and_then(|it| it.get()).unwrap_or(Limit::MOST.0))
        };
        let most = lists.members().iter().map(|node| of(node.index())).max().unwrap_or(1);
        let weight =
            |node| Weight((of(node).min(most) * u64::from(u16::MAX)).div_ceil(most) as u16);
        (0..weights.len()).map(|node| (weight(node), 1_000 * of(node))).unzip()
    }
}

impl Node {
    /// Applies the policy when it has changed, or the node begins.
    pub(in crate::quorum) fn configure_balance(&mut self) {
        let now = self.time.now;
        if self.settings.modes.balancer == Policy::Off {
            self.state.optional_work.balance = None;
            return;
        }
        // The first reports are spread over the interval, so that the nodes do not all send at
        // once.
        let nodes = u64::from(nodes_known(self.id, &self.lists));
        let next =
            now + Duration(self.settings.balance_interval().0 * (u64::from(self.id.0) + 1) / nodes);
        match &mut self.state.optional_work.balance {
            Some(balance) => {
                (balance.balancer, balance.plan) = (Balancer::default(), None);
                balance.finding = None;
                balance.hot.clear();
            }
            none => {
                *none = Some(Balance::new(now, next));
                self.meter_owned();
            }
        }
    }

    /// Measures the load anew after a change of topology.
    pub(super) fn balance_anew(&mut self) {
        let (now, lists) = (self.time.now, Arc::clone(&self.lists));
        let Some(balance) = &mut self.state.optional_work.balance else { return };
        (balance.since, balance.plan) = (now, None);
        if let TopologyChange::Planned { change, why } = &lists.topology().turn {
            let made = match change {
                ring::Change::Move { token, to } => Some(Change::Move { token: *token, to: *to }),
                ring::Change::Split { token, at, to } => {
                    Some(Change::Split { token: *token, at: *at, to: *to })
                }
                _ => None,
            };
            made.into_iter().for_each(|made| balance.balancer.made(now, made));
            balance.done.push((now, why.clone()));
            balance.done.drain(..balance.done.len().saturating_sub(REMEMBERED));
        }
        self.meter_owned();
    }

    /// Measures the token ranges that this node owns. In those that are new, it also counts what it
    /// holds already.
    fn meter_owned(&mut self) {
        let (now, own, lists) = (self.time.now, self.id, &self.lists);
        let Some(balance) = &mut self.state.optional_work.balance else { return };
        let all = 0..lists.ring().vnodes().len();
        let owned = all.filter(|range| lists.of_range(*range).contains(&own));
        for range in balance.meter.own(now, owned.map(|range| lists.ring().range(range))) {
            for (key, held) in self.store.range(range.0, range.1) {
                balance.meter.stored(now, Place { range, key }, 0, held.bytes());
            }
        }
    }

    /// Returns the versions that this node holds of an item, for a request, and measures this as a
    /// read.
    pub(in crate::quorum) fn serve(&mut self, key: &ItemKey) -> Option<Held> {
        // In a strict quorum, a hint was no vote, and rounds of consensus never see one. A fallback
        // may have become an owner since, and must not return what the next round will miss.
        let held = match self.settings.is_sloppy() {
            true => self.store.versions_of(key),
            false => self.store.get(key).cloned(),
        };
        self.meter_read(key, held.as_ref());
        held
    }

    /// Measures a read of an item.
    pub(in crate::quorum) fn meter_read(&mut self, key: &ItemKey, held: Option<&Held>) {
        if let Some(balance) = &mut self.state.optional_work.balance
            && !self.settings.has_capacities()
        {
            let ring = self.lists.ring();
            let range = ring.range(ring.successor(key.position));
            let bytes = held.map_or(0, Held::bytes);
            balance.meter.read(self.time.now, Place { range, key }, bytes);
        }
    }

    /// Measures work when it is asked of this node, whether or not the node manages to do it.
    pub(in crate::quorum) fn meter_work(
        &mut self,
        now: VirtualTime,
        cost: &Cost,
        message: Option<&Message>,
    ) {
        let balance = self.state.optional_work.balance.as_mut();
        let Some(balance) = balance.filter(|_| self.settings.has_capacities()) else { return };
        // The work that a move itself causes must not be a reason for the next one.
        if cost.origin == WorkOrigin::Transfer
            || message.is_some_and(|it| !balance.repeats.is_new(it))
        {
            return;
        }
        // A hint is for a token range of another node.
        let key = cost.key.as_ref().filter(|_| cost.origin != WorkOrigin::Hint);
        let ring = self.lists.ring();
        let place = key.map(|key| Place { range: ring.range(ring.successor(key.position)), key });
        balance.meter.operations(now, place, cost.operations);
    }

    /// Returns the size of a version that is about to be applied, and the size of what is held of
    /// the item before; `None` while nothing is measured.
    pub(in crate::quorum) fn metered(
        &self,
        key: &ItemKey,
        version: &Version,
    ) -> Option<(u64, u64)> {
        self.state.optional_work.balance.as_ref()?;
        Some((version.item_size(), self.store.get(key).map_or(0, Held::bytes)))
    }

    /// Measures a version after it was applied.
    pub(in crate::quorum) fn meter_write(
        &mut self,
        key: &ItemKey,
        cause: Cause,
        metered: Option<(u64, u64)>,
    ) {
        let (now, ring) = (self.time.now, self.lists.ring());
        let both = self.state.optional_work.balance.as_mut().zip(metered);
        let Some((balance, (written, before))) = both else { return };
        let place = Place { range: ring.range(ring.successor(key.position)), key };
        // Only clients' writes count as such. Copies that repair a replica add to its size alone.
        if matches!(cause, Cause::Write | Cause::Round) && !self.settings.has_capacities() {
            balance.meter.write(now, place, written);
        }
        let after = self.store.get(key).map_or(0, Held::bytes);
        if before != after {
            balance.meter.stored(now, place, before, after);
        }
    }

    /// Reports the load or, as the conductor, decides what to move.
    pub(in crate::quorum) fn look_after_balance(&mut self, effects: &mut Effects) {
        let (now, own, interval) = (self.time.now, self.id, self.settings.balance_interval());
        let conductor = self.conductor();
        let Some(balance) = &mut self.state.optional_work.balance else { return };
        balance.next = now + interval;
        let report = balance.meter.report(now);
        match conductor {
            Some(conductor) if conductor == own => {
                balance.reports.merge(own, report);
                balance.reports.forget_older(now, Duration(STALE * interval.0));
                self.balance(effects);
            }
            Some(conductor) => {
                // Another node decides now.
                balance.plan = None;
                effects.send_background(conductor, Body::Load(report));
            }
            None => balance.plan = None,
        }
    }

    /// As the conductor, plans the next step, if the topology is settled and every member has
    /// reported.
    fn balance(&mut self, effects: &mut Effects) {
        let (now, lists) = (self.time.now, Arc::clone(&self.lists));
        let topology = lists.topology();
        let interval = self.settings.balance_interval();
        let is_away = lists.members().iter().any(|it| *it != self.id && self.suspects(*it));
        let is_busy = !topology.is_settled()
            || !topology.leaving.is_empty()
            || self.state.ownership.conduct.has_requests();
        let Some(balance) = &mut self.state.optional_work.balance else { return };
        // One step at a time, and only while nothing else changes.
        if is_busy || balance.plan.is_some() {
            return;
        }
        if is_away {
            return balance
                .find(Finding { hottest: None, reason: Reason::Away, safe: None }, effects);
        }
        // The effect of the last change has to be measured first.
        let measured_since = balance.since + interval;
        if !lists.members().iter().all(|it| balance.reports.is_newer(*it, measured_since)) {
            return;
        }
        let Balance { reports, balancer, .. } = balance;
        let decision = self.settings.with_picture(now, &lists, reports, |it| balancer.decide(it));
        let known = std::mem::replace(&mut balance.hot, decision.hot_keys.clone());
        let is_known = |hot: &HotKey| known.iter().any(|it| it.key.position == hot.key.position);
        // Each hot key is noted once.
        for hot in decision.hot_keys.iter().filter(|hot| !is_known(hot)) {
            effects.note(|| Note::HotKey(hot.clone()));
        }
        // The topology may refuse a step, which the balancer cannot know.
        let is_possible =
            |step: &&Step| topology.check(&OperatorRequest::Change(step.change.into())).is_ok();
        balance.plan = decision.steps.iter().find(is_possible).copied();
        let (planned, more) = (balance.plan, decision.steps.len().saturating_sub(1) as u32);
        balance.find(decision.finding(), effects);
        if let Some(step) = planned {
            effects.note(|| Note::Balanced { step, more });
            self.conduct(effects);
        }
    }

    /// Returns the step that the balancer has planned, if it can be proposed now.
    pub(super) fn planned_step(&self) -> Option<&Step> {
        let balance = self.state.optional_work.balance.as_ref()?;
        balance.plan.as_ref().filter(|_| self.lists.topology().is_settled())
    }

    /// Returns the findings and the latest steps, if this node is the conductor.
    pub fn balancing(&self) -> Option<Balancing> {
        let balance = self.state.optional_work.balance.as_ref()?;
        let is_conductor = self.conductor() == Some(self.id);
        let Balance { finding, hot, done, .. } = balance;
        is_conductor.then(|| Balancing {
            by: self.id,
            finding: *finding,
            hot: hot.clone(),
            done: done.clone(),
        })
    }

    /// Returns each member's load by the reports that this node has, and how it compares to the
    /// load that the member should have.
    pub fn loads(&self) -> Vec<(NodeId, Load, OfMean)> {
        let Some(balance) = &self.state.optional_work.balance else { return Vec::new() };
        self.settings.with_picture(self.time.now, &self.lists, &balance.reports, by_node)
    }
}
