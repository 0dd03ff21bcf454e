//! Decides whether to move load, and says why or why not.
//!
//! ```text
//!   load of the hottest node, relative to its fair share
//!   1.15 ┄┄┄┄┄┄┄╱▔▔▔╲┄┄┄┄┄┄┄┄┄┄┄┄┄┄   starts after three looks in a row above this line
//!   1.08 ┄┄┄┄┄╱┄┄┄┄┄┄╲┄┄┄┄┄┄╱▔╲┄┄┄┄   stops below this line
//!            ╱        ╲____╱   ╲___
//!               acts    rests
//! ```
//!
//! The [rule](super::rule) says whether a node is above a line, and which nodes can take its load. A token
//! that was moved is not moved again for a minute.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::plan::{Aim, hottest, plan};
use super::rule::{NodeLoad, Rule, highest_line};
use super::trial::Trial;
use crate::base::{Duration, NodeId, VirtualTime};
use crate::protocol::load::{Change, Finding, HotKey, OfMean, Policy, RangeLoad, Reason, Step};
use crate::ring::{PreferenceLists, Token, Weight};

/// The balancer starts when a node's load is above this.
pub const BEGIN: OfMean = OfMean(1_150);
/// It stops when no node's load is above this.
pub const REST: OfMean = OfMean(1_080);
/// Looks in a row that must find a node above [`BEGIN`].
const LOOKS: u8 = 3;
/// About so many looks make up the mean load of a node.
const AVERAGED: u8 = 16;
/// A moved token is not moved again for this long.
const COOL_DOWN: Duration = Duration::from_ms(60_000);
/// The least mean load worth balancing: in bytes, and in thousandths of units per second.
const LEAST_BYTES: u64 = 4_096;
const LEAST_UNITS: u64 = 1_000;

/// The input of a decision.
pub struct Picture<'a> {
    pub now: VirtualTime,
    pub policy: Policy,
    pub lists: &'a PreferenceLists,
    /// By vnode.
    pub loads: &'a [RangeLoad],
    /// By node number: the proportions in which nodes should share the load.
    pub weights: &'a [Weight],
    /// By node number, and empty without capacities: the most load that each can carry, and its load that
    /// belongs to none of its token ranges, such as hints.
    pub capacities: &'a [u64],
    pub other_loads: &'a [u64],
}

impl Picture<'_> {
    /// Returns the figures of a node that has this load.
    fn load(&self, trial: &Trial, node: NodeId, measured: u64) -> NodeLoad {
        let capacity = self.capacities.get(node.index()).copied();
        NodeLoad { measured, fair: trial.fair(node), capacity }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision {
    /// The node with the highest load relative to its fair share.
    pub hottest: Option<(NodeId, OfMean)>,
    pub reason: Reason,
    /// The highest line of nodes with a capacity.
    pub safe: Option<OfMean>,
    /// The changes to make, in this order.
    pub steps: Vec<Step>,
    pub hot_keys: Vec<HotKey>,
}

impl fmt::Display for Decision {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.finding().fmt(f)
    }
}

impl Decision {
    pub fn finding(&self) -> Finding {
        Finding { hottest: self.hottest, reason: self.reason, safe: self.safe }
    }
}

/// The balancer's state between two looks.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Balancer {
    /// Looks in a row that found a node above the line. From [`LOOKS`] on, the balancer acts.
    looks: u8,
    moved: Vec<(Token, VirtualTime)>,
    /// By node number: the mean load of the latest looks, and their number.
    means: Vec<u64>,
    averaged: u8,
}

impl Balancer {
    /// Looks at the load of all nodes and decides.
    pub fn decide(&mut self, picture: &Picture) -> Decision {
        let &Picture { now, policy, lists, loads, weights, other_loads, .. } = picture;
        let trial = Trial::with_other_loads(lists, loads, other_loads, weights, policy);
        let mut decision = Decision {
            hottest: hottest(&trial, &[]),
            reason: if policy == Policy::Off { Reason::Off } else { Reason::Quiet },
            safe: None,
            steps: vec![],
            hot_keys: vec![],
        };
        if is_quiet(&trial, policy) {
            self.looks = 0;
            return decision;
        }
        self.average(&trial);
        let rule = Rule { policy, line: if self.looks == LOOKS { REST } else { BEGIN } };
        let load = |node| picture.load(&trial, node, trial.heat(node));
        let (sources, mut stay): (Vec<_>, Vec<_>) =
            trial.members().partition(|it| rule.is_source(load(*it)));
        let capacity: Option<u64> = trial.members().map(|node| load(node).capacity).sum();
        decision.safe = capacity.map(|all| OfMean::of(highest_line(all), trial.bears()));
        decision.hot_keys = hot_keys(&trial, picture);
        decision.reason = self.look(!sources.is_empty());
        if capacity.is_some_and(|all| trial.bears() >= all)
            && !trial.members().any(|node| rule.has_room(load(node)))
        {
            decision.reason = Reason::LacksCapacity;
        }
        if decision.reason != Reason::Acts {
            return decision;
        }

        self.moved.retain(|(_, at)| now.since(*at) < COOL_DOWN);
        let immovable = decision.hot_keys.iter().filter(|hot| hot.overloads_any_owner);
        stay.extend(immovable.flat_map(|hot| &hot.owners));
        // Among many looks, one finds a full node low by chance. So a target counts with at least its mean.
        let is_target = |node: NodeId, after: u64| {
            let before = picture.load(&trial, node, trial.heat(node).max(self.means[node.index()]));
            rule.is_target(before, after.saturating_sub(trial.heat(node)))
        };
        let aim = Aim {
            goal: decision.safe.map_or(REST, |safe| safe.min(REST)),
            unrelievable: &stay,
            has_room: &is_target,
            was_moved_recently: &|token| self.moved.iter().any(|(moved, _)| *moved == token),
        };
        decision.steps = plan(&mut trial.clone(), &aim);
        if let Some(step) = decision.steps.first() {
            self.expect(step.change, trial);
        } else {
            let has_hottest =
                |hot: &HotKey| decision.hottest.is_some_and(|(it, _)| hot.owners.contains(&it));
            let is_hot = decision.hot_keys.iter().any(has_hottest);
            decision.reason = if is_hot { Reason::HotKey } else { Reason::Stuck };
        }
        decision
    }

    /// Records a change that was made, so that its tokens are not moved again for a while.
    pub fn made(&mut self, now: VirtualTime, change: Change) {
        match change {
            Change::Move { token, .. } => self.moved.push((token, now)),
            Change::Split { token, at, .. } => self.moved.extend([(token, now), (at, now)]),
        }
    }

    /// Whether this state is possible. It comes from a snapshot, which may be damaged.
    pub fn is_sound(&self) -> bool {
        self.looks <= LOOKS
            && self.averaged <= AVERAGED
            && self.means.iter().all(|mean| *mean < u64::MAX / 4)
    }

    /// Adds a look to the mean load of each node.
    fn average(&mut self, trial: &Trial) {
        self.averaged = (self.averaged + 1).min(AVERAGED);
        let looks = u64::from(self.averaged);
        for node in trial.members() {
            self.means.resize(self.means.len().max(node.index() + 1), 0);
            let mean = &mut self.means[node.index()];
            *mean = *mean - *mean / looks + trial.heat(node) / looks;
        }
    }

    /// Adds the effect of a change to the means. The meters need some seconds to show it.
    fn expect(&mut self, change: Change, mut trial: Trial) {
        for (node, heat) in trial.outcome(change).unwrap_or_default().heats {
            let mean = &mut self.means[node.index()];
            *mean = (*mean + heat).saturating_sub(trial.heat(node));
        }
    }

    /// Counts the looks in a row that find a node above the line.
    fn look(&mut self, has_source: bool) -> Reason {
        self.looks = if has_source { (self.looks + 1).min(LOOKS) } else { 0 };
        match self.looks {
            0 => Reason::Even,
            LOOKS => Reason::Acts,
            _ => Reason::Waits,
        }
    }
}

fn is_quiet(trial: &Trial, policy: Policy) -> bool {
    let least = match policy {
        Policy::Off => return true,
        Policy::Storage => LEAST_BYTES,
        Policy::Throughput => LEAST_UNITS,
    };
    let count = trial.members().count() as u64;
    trial.members().map(|node| trial.heat(node)).sum::<u64>() < least * count
}

/// Returns the keys with more than half of the load of their token range, and at least half of a
/// node's fair share.
fn hot_keys(trial: &Trial, picture: &Picture) -> Vec<HotKey> {
    let (rule, mut found) = (Rule { policy: picture.policy, line: REST }, Vec::new());
    for (range, load) in picture.loads.iter().enumerate() {
        let Some((key, heat)) = &load.heaviest else { continue };
        let owners = picture.lists.of_range(range);
        let fair = owners.iter().map(|owner| trial.fair(*owner)).min().unwrap_or(0);
        let bears = OfMean::of(*heat, fair);
        let is_most = 2 * heat > load.total().under_policy(Policy::Throughput);
        if picture.policy == Policy::Throughput && is_most && bears.0 >= 500 {
            let overloads = |node| rule.is_source(picture.load(trial, node, *heat));
            let (key, overloads_any_owner) = (key.clone(), trial.members().all(overloads));
            found.push(HotKey { key, owners: owners.to_vec(), load: bears, overloads_any_owner });
        }
    }
    found
}
