//! Changes of ownership: what an operator can request, and the rings that each change goes through.
//!
//! ```text
//!   ring ──add F──▶ [ring 1, …, ring k]      every preference list changes by one member at most
//!                          │                 from each to the next (`steps`)
//!                          ╰ the last one has F with its share
//! ```
//!
//! The [`Basis`] has the other inputs: N, the placement, the number of vnodes of a node of weight
//! 1, and the weight and zone of every node.
//!
//! With *random tokens*, the tokens of a node that joins are the MD5 of `node#0`, `node#1`, … If
//! its weight or the cluster's vnode count grows, it continues with the next index; if they shrink,
//! it gives up the last ones. So growing and shrinking again restores the same ring. A token that
//! is already taken is skipped: it belongs to the node that once replaced this one.
//!
//! With *even tokens*, a node that joins halves the longest ranges, and a change to one vnode for each node
//! spaces the tokens evenly again. All else is as with random ones.
//!
//! With *equal ranges*, whole ranges change hands (`equal`), and their number stays the same.
//!
//! On a *numbered ring*, every token stays at a whole position (`numbered`).
//!
//! Must not depend on: which nodes are up, how nodes agree on a change, where the data is.
//!
//! Caveats: a range that was split stays split, and counts like any other. With equal ranges, not
//! all have the same size from then on.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::equal::RangeAssignment;
use super::numbered;
use super::placement::equal_ring;
use super::refusals::check;
use super::steps::steps;
use super::{Placement, Ring, Token, Vnode, Weight, Zone};
use crate::base::{NodeId, Result, joined, quoted};

/// Limit of the vnodes in a cluster. More could not be distinguished on any screen.
pub const MOST_TOKENS: usize = 65_536;
/// Limit of the vnodes of a node of weight 1.
pub const MOST_VNODES: u16 = 1_024;
/// Limit of the node numbers in a cluster.
pub const MOST_NODES: u16 = 200;

/// A change of the token ranges' owners.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Change {
    /// A node joins, and takes its share.
    Add { node: NodeId, zone: Zone, weight: Weight },
    /// A node gives all its ranges to others, and leaves.
    Remove { node: NodeId },
    /// A new node replaces a dead one: it takes all its tokens, and its weight.
    Replace { node: NodeId, by: NodeId, zone: Zone },
    /// A node gets another weight, and so a larger or smaller share.
    Weigh { node: NodeId, weight: Weight },
    /// The number of vnodes per node changes.
    Vnodes { count: u16 },
    /// The token range that ends at `token` goes to another node.
    Move { token: Token, to: NodeId },
    /// The token range that ends at `token` is split at `at`, and its first part goes to another
    /// node. The command is `cut`, as `split` partitions the network.
    Split { token: Token, at: Token, to: NodeId },
    /// A node joins with given tokens, or in a given zone. Without tokens, it takes its share as with
    /// [`Change::Add`]. Without a zone, it is in the first one.
    Join { node: NodeId, zone: Option<Zone>, weight: Weight, tokens: Vec<Token> },
    /// A token goes to another place, and keeps its node.
    Shift { token: Token, to: Token },
}

impl Change {
    /// The node that this change adds to the others.
    pub fn added(&self) -> Option<NodeId> {
        match *self {
            Change::Add { node, .. } | Change::Join { node, .. } => Some(node),
            _ => None,
        }
    }

    /// The node that this change adds, or puts in another one's place.
    pub(crate) fn newcomer(&self) -> Option<NodeId> {
        if let Change::Replace { by, .. } = *self { Some(by) } else { self.added() }
    }

    /// Returns a join without tokens as the [`Change::Add`] that has the same effect.
    pub(super) fn plain(&self) -> Self {
        match *self {
            Change::Join { node, zone, weight, ref tokens } if tokens.is_empty() => {
                Change::Add { node, zone: zone.unwrap_or_default(), weight }
            }
            _ => self.clone(),
        }
    }
}

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Change::Add { node, weight: Weight::ONE, .. } => write!(f, "add {node}"),
            Change::Add { node, weight, .. } => write!(f, "add {node} weight={weight}"),
            Change::Remove { node } => write!(f, "remove {node}"),
            Change::Replace { node, by, .. } => write!(f, "replace {node} by={by}"),
            Change::Weigh { node, weight } => write!(f, "weigh {node} {weight}"),
            Change::Vnodes { count } => write!(f, "vnodes {count}"),
            Change::Move { token, to } => write!(f, "move {token} to={to}"),
            Change::Split { token, at, to } => write!(f, "cut {token} at={at} to={to}"),
            Change::Join { node, zone, weight, tokens } => {
                Change::Add { node: *node, zone: Zone(0), weight: *weight }.fmt(f)?;
                if !tokens.is_empty() {
                    write!(f, " at={}", quoted(&joined(tokens, ",")))?;
                }
                zone.iter().try_for_each(|zone| write!(f, " zone={}", zone.number()))
            }
            Change::Shift { token, to } => write!(f, "shift {token} to={to}"),
        }
    }
}

/// The inputs of a change, apart from the ring.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Basis {
    /// The replication factor N.
    pub n: u8,
    pub placement: Placement,
    /// The number of vnodes of a node of weight 1. With equal ranges, the number at the start.
    pub vnodes: u16,
    /// The weight of every node, by number, members or not.
    pub weights: Vec<Weight>,
    /// The zone of every node, by number, members or not.
    pub zones: Vec<Zone>,
}

impl Basis {
    /// The basis of a new cluster, in which all nodes have the same weight.
    pub fn new(n: u8, placement: Placement, vnodes: u16, zones: Vec<Zone>) -> Self {
        Self { n, placement, vnodes, weights: vec![Weight::ONE; zones.len()], zones }
    }

    /// The first ring of a cluster with this basis.
    ///
    /// # Panics
    /// Without nodes or without vnodes.
    pub fn first_ring(&self) -> Ring {
        self.placement.ring(self.zones.clone(), self.vnodes)
    }

    /// The basis after a change.
    pub fn after(&self, change: &Change) -> Self {
        let mut basis = self.clone();
        match *change {
            Change::Add { node, zone, weight } => basis.set(node, zone, weight),
            Change::Join { node, zone, weight, .. } => {
                basis.set(node, zone.unwrap_or_default(), weight);
            }
            Change::Replace { node, by, zone } => {
                basis.set(by, zone, self.weights.get(node.index()).copied().unwrap_or_default());
            }
            Change::Weigh { node, weight } => {
                let zone = self.zones.get(node.index()).copied().unwrap_or_default();
                basis.set(node, zone, weight);
            }
            Change::Vnodes { count } => basis.vnodes = count,
            Change::Remove { .. }
            | Change::Move { .. }
            | Change::Split { .. }
            | Change::Shift { .. } => {}
        }
        basis
    }

    fn set(&mut self, node: NodeId, zone: Zone, weight: Weight) {
        let least = node.index() + 1;
        self.zones.resize(self.zones.len().max(least), Zone::default());
        self.weights.resize(self.weights.len().max(least), Weight::ONE);
        (self.zones[node.index()], self.weights[node.index()]) = (zone, weight);
    }

    /// Whether a cluster can have this basis. It may have been read from a damaged or foreign file.
    pub fn is_sound(&self) -> bool {
        let weights = Weight::LEAST..=Weight::MOST;
        self.n > 0
            && (1..=MOST_VNODES).contains(&self.vnodes)
            && (1..=usize::from(MOST_NODES)).contains(&self.zones.len())
            && self.weights.len() == self.zones.len()
            && self.weights.iter().all(|weight| weights.contains(weight))
    }
}

/// The rings to go through one after another; the last one is the result of the change. Empty if
/// the change has no effect. From each ring to the next, every preference list changes by one
/// member at most.
///
/// # Errors
/// If the change is impossible for this ring.
///
/// # Panics
/// If the ring and the basis do not belong together.
pub fn targets(ring: &Ring, basis: &Basis, change: &Change) -> Result<Vec<Ring>> {
    let (after, change) = (basis.after(change), &change.plain());
    check(ring, &after, change)?;
    let target = match ring.positions() {
        Some(positions) => numbered::target(ring, &after, change, positions),
        None => target(ring, &after, change),
    };
    Ok(steps(ring, &target, basis.n.into()))
}

/// The ring after a change; `after` is the basis after it.
pub(super) fn target(ring: &Ring, after: &Basis, change: &Change) -> Ring {
    let mut vnodes = ring.vnodes().to_vec();
    let give = |vnode: &mut Vnode, gives: bool, to: NodeId| {
        if gives {
            vnode.node = to;
        }
    };
    match *change {
        Change::Add { node, .. } | Change::Weigh { node, .. } | Change::Remove { node } => {
            let leaves = matches!(change, Change::Remove { .. });
            if after.placement == Placement::EqualRanges {
                let mut deal = RangeAssignment::new(ring, after);
                deal.bring_to(node, if leaves { 0 } else { deal.fair_count(node) });
                return deal.into_ring();
            }
            let count = after.weights[node.index()].vnodes(after.vnodes);
            if after.placement == Placement::EvenTokens && matches!(change, Change::Add { .. }) {
                vnodes.extend(middles(ring).take(count).map(|token| Vnode { token, node }));
                // A heavy node can have more tokens than the ring had ranges.
                let ring = Ring::new(vnodes, after.zones.clone());
                return target(
                    &ring,
                    after,
                    &Change::Weigh { node, weight: after.weights[node.index()] },
                );
            }
            vnodes.retain(|vnode| vnode.node != node);
            vnodes.extend(random_vnodes(ring, node, if leaves { 0 } else { count }));
        }
        Change::Replace { node, by, .. } => {
            vnodes.iter_mut().for_each(|vnode| give(vnode, vnode.node == node, by));
        }
        Change::Vnodes { count } => {
            let members = ring.members().iter();
            let of = |node: NodeId| after.weights[node.index()].vnodes(count);
            vnodes = members.flat_map(|node| random_vnodes(ring, *node, of(*node))).collect();
            if after.placement == Placement::EvenTokens && count == 1 {
                vnodes.sort_by_key(|it| it.token);
                let turns = Vec::from_iter(vnodes.iter().map(|vnode| vnode.node));
                return equal_ring(&turns, turns.len(), after.zones.clone());
            }
        }
        Change::Move { token, to } => {
            vnodes.iter_mut().for_each(|vnode| give(vnode, vnode.token == token, to));
        }
        Change::Split { at, to, .. } => vnodes.push(Vnode { token: at, node: to }),
        Change::Join { node, ref tokens, .. } => {
            vnodes.extend(tokens.iter().map(|token| Vnode { token: *token, node }));
        }
        Change::Shift { token, to } => vnodes[ring.successor(token)].token = to,
    }
    Ring::new(vnodes, after.zones.clone())
}

/// The middles of the ranges that can be halved, longest first.
fn middles(ring: &Ring) -> impl Iterator<Item = Token> {
    let half = |at: usize| {
        let (from, to) = ring.range(at);
        // Both ends are equal only where one range is the whole ring.
        (if from == to { 1 << 127 } else { from.distance_to(to) / 2 }, from)
    };
    let mut all: Vec<_> = (0..ring.vnodes().len()).map(half).filter(|it| it.0 > 0).collect();
    all.sort_by(|one, other| other.cmp(one));
    all.into_iter().map(|(half, from)| Token(from.0.wrapping_add(half)))
}

/// The vnodes of a node with random tokens after it grew or shrank to `count`.
fn random_vnodes(ring: &Ring, node: NodeId, count: usize) -> Vec<Vnode> {
    let its = |vnode: &&Vnode| vnode.node == node;
    let held: Vec<Vnode> = ring.vnodes().iter().filter(its).copied().collect();
    let named = (0..).map(|index| Vnode { token: Token::of_vnode(node, index), node });
    let has = |vnode: &Vnode| ring.vnodes()[ring.successor(vnode.token)];
    if held.len() <= count {
        let more = named.filter(|vnode| has(vnode).token != vnode.token).take(count - held.len());
        return held.iter().copied().chain(more).collect();
    }
    // First gives up the tokens that it inherited from a node that it replaced.
    let named = named.take(ring.vnodes().len() + 1).filter(|vnode| has(vnode) == *vnode);
    let mut kept: Vec<Vnode> = named.take(count).collect();
    let others = held.iter().filter(|vnode| !kept.contains(vnode));
    let others: Vec<Vnode> = others.take(count - kept.len()).copied().collect();
    kept.extend(others);
    kept
}
