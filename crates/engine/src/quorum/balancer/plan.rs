//! Plans the changes that relieve overloaded nodes, at the least bytes moved.
//!
//! The search is greedy. For the node with the highest load, it picks the change that removes the
//! most overload, over all nodes, for its cost. Moves of whole token ranges are tried first; a
//! range is split only if no move helps. At the end, changes that later ones have made unnecessary
//! are removed. The search runs twice, once preferring few changes and once preferring few bytes,
//! and the better result is used.
//!
//! No change creates a new hottest node: a node that gets more load stays below the goal, or at
//! least below the node that is relieved. It also stays within its capacity.
//!
//! Caveat: greedy plans are not optimal. The row `balance.moved` of the benchmarks measures the
//! difference.

use super::trial::{Outcome, Trial};
use crate::base::NodeId;
use crate::protocol::load::{Change, OfMean, PARTS, Step};
use crate::ring::{Token, Vnode};

/// The most changes in one plan.
const LONGEST: usize = 64;
/// Number of nodes with the lowest load that are considered as receivers.
const RECEIVERS: usize = 8;
/// Number of a node's hottest ranges that are considered for a move, and for a split.
const MOVABLE: usize = 256;
const SPLITTABLE: usize = 6;
/// A change must remove at least this part of a node's fair share: one 256th.
const LEAST_GAIN: u64 = 256;
/// The fixed cost of a change in each attempt, next to the bytes that it moves: this part of all
/// bytes.
const EFFORTS: [u64; 2] = [64, 4_096];

/// The goal of a plan, and its constraints.
pub struct Aim<'a> {
    /// The load that no node should exceed.
    pub goal: OfMean,
    /// Nodes that are not to be relieved: they need no relief, or have a hot key.
    pub unrelievable: &'a [NodeId],
    /// Whether a node may take so much more that it has this load.
    pub has_room: &'a dyn Fn(NodeId, u64) -> bool,
    /// Whether a token was moved too recently to be moved again.
    pub was_moved_recently: &'a dyn Fn(Token) -> bool,
}

impl Aim<'_> {
    /// Whether a node may get this load instead of its present one.
    fn allows(&self, trial: &Trial, (node, heat): (NodeId, u64)) -> bool {
        heat <= trial.heat(node) || (self.has_room)(node, heat)
    }
}

/// Returns the best plan found, and applies it to `trial`.
pub fn plan(trial: &mut Trial, aim: &Aim) -> Vec<Step> {
    let before = trial.clone();
    let mut best: Option<((u64, u64), Vec<Step>)> = None;
    for effort in EFFORTS {
        let (after, steps) = attempt(&before, aim, effort);
        let bytes = steps.iter().map(|step| step.bytes).sum();
        // Less remaining overload matters more than fewer moved bytes.
        let merit = (too_much(&after, aim) / (before.bears() / LEAST_GAIN + 1), bytes);
        if best.as_ref().is_none_or(|(least, _)| merit < *least) {
            (*trial, best) = (after, Some((merit, steps)));
        }
    }
    best.map(|(_, steps)| steps).unwrap_or_default()
}

fn attempt(before: &Trial, aim: &Aim, effort: u64) -> (Trial, Vec<Step>) {
    let mut trial = before.clone();
    let mut steps: Vec<Step> = Vec::new();
    let mut stuck = aim.unrelievable.to_vec();
    while steps.len() < LONGEST
        && let Some((from, bore)) = hottest(&trial, &stuck)
        && bore > aim.goal
    {
        let effort = trial.bytes() / effort + 1;
        let mut search = Search { trial: &mut trial, aim, effort, from };
        match search.best_move().or_else(|| search.best_split()) {
            Some(Candidate { change, bytes, .. }) => {
                trial.apply(change);
                steps.push(Step { change, from, load_before: bore, bytes });
            }
            None => stuck.push(from),
        }
    }
    // Later steps may have made earlier ones unnecessary.
    for index in (0..steps.len()).rev() {
        let mut fewer = steps.clone();
        fewer.remove(index);
        if let Some(without) = made(before, aim, &mut fewer)
            && too_much(&without, aim) <= too_much(&trial, aim)
        {
            (trial, steps) = (without, fewer);
        }
    }
    (trial, steps)
}

/// Returns the ring after some steps of a plan, or none if they are not possible without the
/// others. Updates their moved bytes and the load before each, which may differ without the others.
fn made(before: &Trial, aim: &Aim, steps: &mut [Step]) -> Option<Trial> {
    let mut trial = before.clone();
    for step in steps {
        let outcome = trial.outcome(step.change)?;
        if !outcome.heats.iter().all(|heat| aim.allows(&trial, *heat)) {
            return None;
        }
        step.bytes = outcome.bytes;
        step.load_before = OfMean::of(trial.heat(step.from), trial.fair(step.from));
        trial.apply(step.change);
    }
    Some(trial)
}

/// The load above the goal, summed over all nodes that can be relieved.
fn too_much(trial: &Trial, aim: &Aim) -> u64 {
    let nodes = trial.members().filter(|node| !aim.unrelievable.contains(node));
    nodes.map(|node| trial.heat(node).saturating_sub(aim.goal.times(trial.fair(node)))).sum()
}

/// Returns the node with the highest load relative to its fair share, except for those in `but`.
pub fn hottest(trial: &Trial, but: &[NodeId]) -> Option<(NodeId, OfMean)> {
    let all = trial.members().filter(|node| !but.contains(node));
    let all = all.map(|node| (node, OfMean::of(trial.heat(node), trial.fair(node))));
    all.reduce(|first, other| if other.1 > first.1 { other } else { first })
}

/// A change that helps.
#[derive(Clone, Copy, Debug)]
struct Candidate {
    change: Change,
    /// The overload that it removes, over all nodes.
    gain: u64,
    bytes: u64,
    /// The moved bytes plus the fixed cost of a change.
    cost: u64,
}

impl Candidate {
    fn is_better_than(&self, other: &Candidate) -> bool {
        // Compares gain / cost, without a division.
        let merit = |gain: u64, others_cost: u64| u128::from(gain) * u128::from(others_cost);
        merit(self.gain, other.cost) > merit(other.gain, self.cost)
    }
}

/// The search for the next change.
struct Search<'a> {
    trial: &'a mut Trial,
    aim: &'a Aim<'a>,
    /// The fixed cost of a change, next to the bytes that it moves.
    effort: u64,
    /// The node to relieve.
    from: NodeId,
}

impl Search<'_> {
    /// Tries to move ranges that the node owns, in any place of their preference lists, to nodes
    /// with little load.
    fn best_move(&mut self) -> Option<Candidate> {
        let mut changes = Vec::new();
        let receivers = self.receivers();
        for index in self.ranges(MOVABLE) {
            let Vnode { token, node } = self.trial.vnodes()[index];
            // A node must keep at least one token, or it would no longer be a member.
            if self.trial.vnodes().iter().filter(|vnode| vnode.node == node).nth(1).is_some() {
                changes.extend(receivers.iter().map(|to| Change::Move { token, to: *to }));
            }
        }
        self.best(&changes, self.effort)
    }

    /// Tries to split ranges that the node owns, with a node of little load as the first owner of
    /// one part.
    fn best_split(&mut self) -> Option<Candidate> {
        let mut changes = Vec::new();
        let receivers = self.receivers();
        for index in self.ranges(SPLITTABLE) {
            let token = self.trial.vnodes()[index].token;
            for at in (1..PARTS).filter_map(|parts| self.trial.cut_at(index, parts)) {
                changes.extend(receivers.iter().map(|to| Change::Split { token, at, to: *to }));
            }
        }
        // A split adds a token permanently, so it has a high fixed cost.
        self.best(&changes, self.trial.bytes())
    }

    /// Returns the hottest ranges that the node owns and that may be moved.
    fn ranges(&self, most: usize) -> Vec<usize> {
        let mut ranges: Vec<(u64, usize)> = Vec::new();
        for (index, vnode) in self.trial.vnodes().iter().enumerate() {
            let (heat, owners) = self.trial.range(index);
            if heat > 0
                && owners.contains(&self.from)
                && !(self.aim.was_moved_recently)(vnode.token)
            {
                ranges.push((heat, index));
            }
        }
        ranges.sort_by(|one, other| other.cmp(one));
        ranges.into_iter().take(most).map(|(_, index)| index).collect()
    }

    /// Returns the nodes with the least load that can take more.
    fn receivers(&self) -> Vec<NodeId> {
        let trial = &self.trial;
        let takes =
            |node: &NodeId| *node != self.from && (self.aim.has_room)(*node, trial.heat(*node));
        let bears = |node| (OfMean::of(trial.heat(node), trial.fair(node)), node);
        let mut nodes: Vec<(OfMean, NodeId)> = trial.members().filter(takes).map(bears).collect();
        nodes.sort();
        nodes.into_iter().take(RECEIVERS).map(|(_, node)| node).collect()
    }

    /// Returns the change with the best ratio of gain to cost. Each costs `effort` plus the bytes
    /// that it moves.
    fn best(&mut self, changes: &[Change], effort: u64) -> Option<Candidate> {
        let mut best: Option<Candidate> = None;
        for change in changes.iter().copied() {
            let Some(outcome) = self.trial.outcome(change) else { continue };
            let Some(gain) = self.gain(&outcome) else { continue };
            let (bytes, cost) = (outcome.bytes, outcome.bytes + effort);
            let candidate = Candidate { change, gain, bytes, cost };
            if best.is_none_or(|best| candidate.is_better_than(&best)) {
                best = Some(candidate);
            }
        }
        best
    }

    /// Returns by how much the overload of all nodes decreases. None if that is too little, or if
    /// another node would become the hottest.
    fn gain(&self, outcome: &Outcome) -> Option<u64> {
        let (trial, aim) = (&self.trial, self.aim);
        let relieved = outcome.heats.iter().find(|(node, _)| *node == self.from)?.1;
        let limit = aim.goal.max(OfMean::of(relieved, trial.fair(self.from)));
        let (mut less, mut more) = (0, 0);
        for (node, heat) in outcome.heats.iter().copied() {
            let fair = trial.fair(node);
            let grows = heat > trial.heat(node);
            if grows && OfMean::of(heat, fair) > limit || !aim.allows(trial, (node, heat)) {
                return None;
            }
            let goal = aim.goal.times(fair);
            less += trial.heat(node).saturating_sub(goal);
            more += heat.saturating_sub(goal);
        }
        let least = trial.fair(self.from) / LEAST_GAIN + 1;
        less.checked_sub(more).filter(|gain| *gain >= least)
    }
}
