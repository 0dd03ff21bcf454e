//! A copy of the ring to try changes on, with the load that each node would have.
//!
//! ```text
//!   … ──▶ 7 ──▶ 8 ──▶ 9 ──▶ …        the token that ends range 9 moves from C to F
//!        A      B     C→F
//!                                      owners of 9:  C A B  become  F A B
//!                                      owners of 8:  B C A  become  B F A
//!                                      owners of 7:  A B C  become  A B F
//! ```
//!
//! A change of a token can affect only the preference lists whose clockwise search passes that
//! token. Those belong to the ranges before it, back to the first range whose search ends earlier.
//! A plan tries thousands of changes, so only these lists are computed again.

use super::meter::end_of_parts;
use crate::base::NodeId;
use crate::protocol::load::{Change, Load, PARTS, Policy, RangeLoad};
use crate::ring::{PreferenceLists, Token, Vnode, Weight, Zone, find_owners};

/// The load of a token range, or a part of one, on each owner.
#[derive(Clone, Copy, Debug, Default)]
struct Piece {
    heat: u64,
    bytes: u64,
}

/// A token range.
#[derive(Clone, Debug)]
struct Range {
    all: Piece,
    /// None for a range that was split on trial.
    parts: Option<[Piece; PARTS]>,
    owners: Vec<NodeId>,
    /// Number of vnodes that the search for the owners passes.
    passes: usize,
}

/// The effect of a change.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outcome {
    /// The new load of each node whose load changes.
    pub heats: Vec<(NodeId, u64)>,
    /// Bytes that would be sent to new owners.
    pub bytes: u64,
}

/// A copy of the ring to try changes on.
#[derive(Clone, Debug)]
pub struct Trial {
    vnodes: Vec<Vnode>,
    zones: Vec<Zone>,
    members: Vec<NodeId>,
    n: usize,
    /// Number of owners of a range that are in distinct zones.
    in_zones: usize,
    /// By vnode.
    ranges: Vec<Range>,
    /// By node number: the load, and the fair share of all load.
    heats: Vec<u64>,
    fair: Vec<u64>,
}

impl Trial {
    /// Copies the current ring. `loads` has the load of each range; `weights`, by node number, the
    /// proportions in which nodes should share it.
    pub fn new(
        lists: &PreferenceLists,
        loads: &[RangeLoad],
        weights: &[Weight],
        policy: Policy,
    ) -> Self {
        Self::with_other_loads(lists, loads, &[], weights, policy)
    }

    /// The same for nodes that also have loads which no move changes, by node number.
    pub(super) fn with_other_loads(
        lists: &PreferenceLists,
        loads: &[RangeLoad],
        other_loads: &[u64],
        weights: &[Weight],
        policy: Policy,
    ) -> Self {
        let ring = lists.ring();
        let mut trial = Self {
            vnodes: ring.vnodes().to_vec(),
            zones: ring.zones().to_vec(),
            members: ring.members().to_vec(),
            n: lists.n(),
            in_zones: lists.n().min(ring.member_zones()),
            ranges: Vec::with_capacity(loads.len()),
            heats: vec![0; ring.node_count()],
            fair: vec![0; ring.node_count()],
        };
        for (index, load) in loads.iter().enumerate() {
            let mut owners = Vec::with_capacity(trial.n);
            let passes = trial.walk(index, &mut owners);
            let part = |part: Load| Piece { heat: part.under_policy(policy), bytes: part.bytes };
            let parts = load.parts.map(part);
            let all = sum(&parts);
            owners.iter().for_each(|owner| trial.heats[owner.index()] += all.heat);
            trial.ranges.push(Range { all, parts: Some(parts), owners, passes });
        }
        for node in ring.members() {
            trial.heats[node.index()] += other_loads.get(node.index()).unwrap_or(&0);
        }
        let all = u128::from(trial.bears());
        let weight = |node: &NodeId| u128::from(weights[node.index()].0);
        let weight_of_all: u128 = ring.members().iter().map(weight).sum();
        for node in ring.members() {
            trial.fair[node.index()] = (all * weight(node) / weight_of_all.max(1)) as u64;
        }
        trial
    }

    pub fn vnodes(&self) -> &[Vnode] {
        &self.vnodes
    }

    /// The nodes that have a token.
    pub fn members(&self) -> impl Iterator<Item = NodeId> {
        self.members.iter().copied()
    }

    /// The load of a node.
    pub fn heat(&self, node: NodeId) -> u64 {
        self.heats[node.index()]
    }

    /// The load that a node would have if all load were spread in proportion to the weights.
    pub fn fair(&self, node: NodeId) -> u64 {
        self.fair[node.index()]
    }

    /// The load of the range that ends at vnode number `index` on each owner, and its owners.
    pub fn range(&self, index: usize) -> (u64, &[NodeId]) {
        (self.ranges[index].all.heat, &self.ranges[index].owners)
    }

    /// The load of all nodes together.
    pub fn bears(&self) -> u64 {
        self.heats.iter().sum()
    }

    /// Bytes of all ranges, each counted once.
    pub fn bytes(&self) -> u64 {
        self.ranges.iter().map(|range| range.all.bytes).sum()
    }

    /// Returns the token at which the first `parts` parts of the range that ends at vnode number
    /// `index` end, if the range can be split there.
    pub fn cut_at(&self, index: usize, parts: usize) -> Option<Token> {
        let before = index.checked_sub(1).unwrap_or(self.vnodes.len() - 1);
        self.ranges[index].parts?;
        end_of_parts((self.vnodes[before].token, self.vnodes[index].token), parts)
    }

    /// Returns the effect of a change without keeping it. None if the change is impossible, or if
    /// it would replace more than one owner of a range.
    pub fn outcome(&mut self, change: Change) -> Option<Outcome> {
        match change {
            Change::Move { token, to } => {
                let index = self.find(token).ok()?;
                let from = std::mem::replace(&mut self.vnodes[index].node, to);
                let outcome = self.outcome_at(index);
                self.vnodes[index].node = from;
                outcome.filter(|_| from != to)
            }
            Change::Split { token, at, to } => {
                let index = self.cut(token, at, to)?;
                let outcome = self.outcome_at(index);
                // Undo the cut: the two halves become one range again.
                self.vnodes.remove(index);
                let first = self.ranges.remove(index);
                let second = &mut self.ranges[index % self.vnodes.len()];
                second.all = sum(&[first.all, second.all]);
                outcome
            }
        }
    }

    /// Applies a change for which [`Trial::outcome`] returned an effect.
    ///
    /// # Panics
    /// If the change is impossible.
    pub fn apply(&mut self, change: Change) {
        let index = match change {
            Change::Move { token, to } => {
                let index = self.find(token).expect("a token that moves exists");
                self.vnodes[index].node = to;
                index
            }
            Change::Split { token, at, to } => {
                let index = self.cut(token, at, to).expect("a range that is split exists");
                // The loads within the halves are unknown until they are measured.
                let next = (index + 1) % self.vnodes.len();
                self.ranges[next].parts = None;
                index
            }
        };
        let mut changed = Vec::new();
        self.for_each_affected_range(index, |at, owners, passes| {
            changed.push((at, owners.to_vec(), passes))
        });
        for (at, owners, passes) in changed {
            let range = &mut self.ranges[at];
            for gone in &range.owners {
                self.heats[gone.index()] -= range.all.heat;
            }
            for owner in &owners {
                self.heats[owner.index()] += range.all.heat;
            }
            (range.owners, range.passes) = (owners, passes);
        }
    }

    fn find(&self, token: Token) -> Result<usize, usize> {
        self.vnodes.binary_search_by_key(&token, |vnode| vnode.token)
    }

    /// Splits a range and gives the token of the first half to a node. The preference lists are not
    /// updated yet. Returns the index of the new vnode.
    fn cut(&mut self, token: Token, at: Token, to: NodeId) -> Option<usize> {
        let old = self.find(token).ok()?;
        let count = (1..PARTS).find(|parts| self.cut_at(old, *parts) == Some(at))?;
        let parts = self.ranges[old].parts?;
        let (first, second) = parts.split_at(count);
        // The range that contains position 0 has index 0, but its first half may end before
        // position 0 and have the last index.
        let index = self.find(at).err()?;
        self.ranges[old].all = sum(second);
        let Range { ref owners, passes, .. } = self.ranges[old];
        let first =
            Range { all: sum(first), parts: None, owners: owners.clone(), passes: passes + 1 };
        self.ranges.insert(index, first);
        self.vnodes.insert(index, Vnode { token: at, node: to });
        Some(index)
    }

    /// Compares the preference lists as kept with those after vnode number `index` has changed.
    fn outcome_at(&self, index: usize) -> Option<Outcome> {
        let mut outcome = Outcome::default();
        let mut is_possible = true;
        self.for_each_affected_range(index, |at, owners, _| {
            let Range { all, owners: before, .. } = &self.ranges[at];
            let mut joined = owners.iter().filter(|node| !before.contains(node));
            let Some(joins) = joined.next() else { return };
            is_possible &= joined.next().is_none();
            outcome.bytes += all.bytes;
            *outcome.heat_of(*joins, self) += all.heat;
            for leaves in before.iter().filter(|node| !owners.contains(node)) {
                *outcome.heat_of(*leaves, self) -= all.heat;
            }
        });
        is_possible.then_some(outcome)
    }

    /// Computes the owners of all ranges whose search passes vnode number `index`, and how many
    /// vnodes each search passes.
    fn for_each_affected_range(&self, index: usize, mut see: impl FnMut(usize, &[NodeId], usize)) {
        let count = self.vnodes.len();
        let mut owners = Vec::with_capacity(self.n);
        for back in 0..count {
            let at = (index + count - back) % count;
            // This search ends before the vnode, and so do all those that begin earlier.
            if self.ranges[at].passes <= back {
                return;
            }
            let passes = self.walk(at, &mut owners);
            see(at, &owners, passes);
        }
    }

    /// Finds the owners of the range that ends at vnode number `from`. Returns how many vnodes the
    /// search passes.
    fn walk(&self, from: usize, owners: &mut Vec<NodeId>) -> usize {
        let clockwise = self.vnodes[from..].iter().chain(&self.vnodes[..from]);
        find_owners(clockwise.map(|it| Some(it.node)), &self.zones, (self.in_zones, self.n), owners)
    }
}

impl Outcome {
    /// The new load of a node, which begins as its current one.
    fn heat_of(&mut self, node: NodeId, trial: &Trial) -> &mut u64 {
        let found = self.heats.iter().position(|(known, _)| *known == node);
        let index = found.unwrap_or_else(|| {
            self.heats.push((node, trial.heat(node)));
            self.heats.len() - 1
        });
        &mut self.heats[index].1
    }
}

fn sum(pieces: &[Piece]) -> Piece {
    let add = |one: Piece, next: &Piece| Piece {
        heat: one.heat + next.heat,
        bytes: one.bytes + next.bytes,
    };
    pieces.iter().fold(Piece::default(), add)
}
