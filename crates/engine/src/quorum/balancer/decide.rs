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
//! Rates are counts of requests, which vary by chance: their standard deviation is about the square
//! root of the count. Both lines are raised by two standard deviations. A token that was moved
//! is not moved again for a minute.
//!
//! Nodes with a capacity have a third line: nine tenths of that capacity. No move takes a node beyond it. The
//! nodes keep a larger reserve if no request fails yet, because quorums hide the overloaded nodes, and if all
//! together may be unable to do the work.
//!
//! Close to such a limit, chance alone can suggest a move. So each *doubtful* move raises the third line and
//! the reserve a little, until the load changes. It also lengthens the wait before the next move, unless the
//! overload is beyond doubt: three looks in a row see mostly the same requests. That brings the balancer to rest.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::plan::{Aim, hottest, plan};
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
/// Each doubtful move adds as many looks again, up to this number.
const MOST_LOOKS: u8 = 12;
/// A moved token is not moved again for this long.
const COOL_DOWN: Duration = Duration::from_ms(60_000);
/// The least mean load worth balancing: in bytes, and in thousandths of units per second.
const LEAST_BYTES: u64 = 4_096;
const LEAST_UNITS: u64 = 1_000;
/// Number of seconds that rates cover.
const MEMORY_S: u64 = 8;

/// Number of doubtful moves that together tighten the limits by one measuring error.
const MOVES_PER_ERROR: u64 = 4;

/// The capacity of a whole cluster, and the slack of its quorums.
#[derive(Clone, Copy)]
pub(crate) struct Room {
    /// The load that they can carry together, in the proportions of their weights.
    pub capacity: u64,
    /// Number of an item's replicas that no quorum has to wait for.
    pub spare_replicas: usize,
}

/// The input of a decision.
pub struct Picture<'a> {
    pub now: VirtualTime,
    pub policy: Policy,
    pub lists: &'a PreferenceLists,
    /// By vnode.
    pub loads: &'a [RangeLoad],
    /// By node number: the proportions in which nodes should share the load.
    pub weights: &'a [Weight],
    /// Nodes that cannot take more load at the moment.
    pub closed: &'a [NodeId],
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision {
    /// The node with the highest load relative to its fair share.
    pub hottest: Option<(NodeId, OfMean)>,
    pub reason: Reason,
    /// The third line, if there is one.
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
    acts: bool,
    /// Looks in a row that found a node above [`BEGIN`].
    looks: u8,
    moved: Vec<(Token, VirtualTime)>,
    /// Their number, and the load of a full node at the first one.
    doubtful_moves: (u8, OfMean),
}

impl Balancer {
    /// Looks at the load of all nodes and decides.
    pub fn decide(&mut self, picture: &Picture) -> Decision {
        self.decide_within(picture, None)
    }

    /// Does the same for nodes that may have capacities.
    pub(crate) fn decide_within(&mut self, picture: &Picture, room: Option<Room>) -> Decision {
        let &Picture { now, policy, lists, loads, weights, closed } = picture;
        let mut trial = Trial::new(lists, loads, weights, policy);
        let worst = hottest(&trial, &[]);
        let mut decision = Decision {
            hottest: worst,
            reason: Reason::Quiet,
            safe: None,
            steps: vec![],
            hot_keys: vec![],
        };
        let Some((node, bears)) = worst.filter(|_| !is_quiet(&trial, policy)) else {
            (self.acts, self.looks) = (false, 0);
            if policy == Policy::Off {
                decision.reason = Reason::Off;
            }
            return decision;
        };
        let chance = noise(trial.fair(node), policy);
        decision.hot_keys = hot_keys(&trial, lists, loads, policy, raised(REST, chance));
        // The load at which any node is fully busy.
        let full = room.map(|room| OfMean::of(room.capacity, trial.bears()));
        let is_hidden = room.zip(full).is_some_and(|(room, full)| hides(&trial, room, full));
        let caution = full.map_or(OfMean(0), |full| self.caution(full, chance));
        let safe = full.and_then(safe_load).map(|line| raised(line, caution));
        let lacks_capacity = full.is_some() && safe.is_none() && !is_hidden;
        decision.safe = safe;
        decision.reason = match self.look(bears, chance, safe) {
            Reason::Even if lacks_capacity => Reason::LacksCapacity,
            // A wait could only end in the same finding.
            Reason::Waits if full.is_some_and(|full| are_all_above(&trial, full)) => {
                Reason::LacksCapacity
            }
            reason => reason,
        };
        if decision.reason != Reason::Acts {
            return decision;
        }
        self.moved.retain(|(_, at)| now.since(*at) < COOL_DOWN);
        let binds = decision.hot_keys.iter().filter(|hot| hot.overloads_any_owner);
        let bound: Vec<NodeId> = binds.flat_map(|hot| hot.owners.iter().copied()).collect();
        let is_fresh = |token| self.moved.iter().any(|(moved, _)| *moved == token);
        let error = noise(trial.members().map(|it| trial.fair(it)).max().unwrap_or(0), policy);
        // Among many looks, some underestimate the whole load by more than the error.
        let reserve = raised(error, caution);
        let is_risky = is_hidden || full.is_some_and(|full| full <= raised(OfMean(1_000), reserve));
        let aim = Aim {
            goal: lowered(raised(REST, OfMean(chance.0 / 2)), safe),
            ceiling: full.map(|full| ceiling(full, reserve, is_risky)),
            unrelievable: &bound,
            closed,
            was_moved_recently: &is_fresh,
        };
        decision.steps = plan(&mut trial, &aim);
        if decision.steps.is_empty() {
            let is_hot = decision.hot_keys.iter().any(|hot| hot.owners.contains(&node));
            decision.reason = match () {
                () if is_hot => Reason::HotKey,
                () if lacks_capacity => Reason::LacksCapacity,
                () => Reason::Stuck,
            };
        } else if is_risky || bears <= raised(BEGIN, chance) {
            self.doubtful_moves.0 = self.doubtful_moves.0.saturating_add(1);
        }
        decision
    }

    /// Returns by how much the doubtful moves under the present load have tightened the limits.
    fn caution(&mut self, full: OfMean, chance: OfMean) -> OfMean {
        let (moves, OfMean(before)) = self.doubtful_moves;
        if moves == 0 || full.0.abs_diff(before) > before / 8 + full.0 * chance.0 / 1_000 {
            self.doubtful_moves = (0, full);
        }
        OfMean(chance.0 * u64::from(self.doubtful_moves.0) / MOVES_PER_ERROR)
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
        self.looks <= MOST_LOOKS
    }

    /// Compares the load of the hottest node with the lines.
    fn look(&mut self, bears: OfMean, chance: OfMean, safe: Option<OfMean>) -> Reason {
        let line = if self.acts { REST } else { BEGIN };
        if bears <= lowered(raised(line, chance), safe) {
            (self.acts, self.looks) = (false, 0);
            return Reason::Even;
        }
        let may_be_chance = safe.is_some() && bears <= raised(BEGIN, OfMean(2 * chance.0));
        let doubts = if may_be_chance { self.doubtful_moves.0 } else { 0 };
        let needed = LOOKS.saturating_mul(doubts).saturating_add(LOOKS).min(MOST_LOOKS);
        self.looks = (self.looks + 1).min(needed);
        self.acts |= self.looks == needed;
        if self.acts { Reason::Acts } else { Reason::Waits }
    }
}

fn raised(line: OfMean, by: OfMean) -> OfMean {
    OfMean(line.0 + by.0)
}

fn lowered(line: OfMean, to: Option<OfMean>) -> OfMean {
    to.map_or(line, |to| line.min(to))
}

/// Returns the highest load that leaves a node a reserve: a tenth of its capacity, or half of what is
/// left at an even load. `None` if nothing is left then.
fn safe_load(OfMean(full): OfMean) -> Option<OfMean> {
    (full > 1_000).then(|| OfMean((full / 10 * 9).max(full.midpoint(1_000))))
}

/// Returns the highest load that a move may give a node. The node's true load can exceed the measured one
/// by `reserve`, and must still fit its capacity: nine tenths of it, if the move is risky.
fn ceiling(full: OfMean, reserve: OfMean, is_risky: bool) -> OfMean {
    let within = |tenths| OfMean(full.0 * tenths * 1_000_u64.saturating_sub(reserve.0) / 10_000);
    safe_load(full).filter(|_| !is_risky).map_or(within(9), |safe| safe.min(within(10)))
}

/// Whether each range has a quorum of owners that can do all their work.
fn hides(trial: &Trial, room: Room, full: OfMean) -> bool {
    let is_overloaded =
        |node: &&NodeId| OfMean::of(trial.heat(**node), trial.fair(**node)).0 > full.0 / 20 * 19;
    let mut ranges = (0..trial.vnodes().len()).map(|index| trial.range(index));
    ranges.all(|(heat, owners)| {
        heat == 0 || owners.iter().filter(is_overloaded).count() <= room.spare_replicas
    })
}

fn are_all_above(trial: &Trial, line: OfMean) -> bool {
    trial.members().all(|node| OfMean::of(trial.heat(node), trial.fair(node)) > line)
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

/// The relative error of an average node's measured load: two standard deviations, each the square
/// root of the units counted.
fn noise(fair: u64, policy: Policy) -> OfMean {
    match policy {
        Policy::Throughput => OfMean::of(2 * fair.saturating_mul(1_000 / MEMORY_S).isqrt(), fair),
        Policy::Off | Policy::Storage => OfMean(0),
    }
}

/// Returns the keys with more than half of the load of their token range, and at least half of a
/// node's fair share.
fn hot_keys(
    trial: &Trial,
    lists: &PreferenceLists,
    loads: &[RangeLoad],
    policy: Policy,
    line: OfMean,
) -> Vec<HotKey> {
    let mut found = Vec::new();
    for (range, load) in loads.iter().enumerate() {
        let Some((key, heat)) = &load.heaviest else { continue };
        let owners = lists.of_range(range);
        let fair = owners.iter().map(|owner| trial.fair(*owner)).min().unwrap_or(0);
        let bears = OfMean::of(*heat, fair);
        let is_most = 2 * heat > load.total().under_policy(Policy::Throughput);
        if policy == Policy::Throughput && is_most && bears.0 >= 500 {
            let (key, owners) = (key.clone(), owners.to_vec());
            found.push(HotKey { key, owners, load: bears, overloads_any_owner: bears > line });
        }
    }
    found
}
