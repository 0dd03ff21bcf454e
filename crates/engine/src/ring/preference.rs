//! The preference list of every token range, in a table.

use std::sync::OnceLock;

use serde::{Deserialize, Serialize};

use super::epoch::Topology;
use super::plan::Basis;
use super::stage::{ChangeStage, Epoch, Swap};
use super::{Placement, Ring, Shares, Token, Verdict, Vnode};
use crate::base::NodeId;

/// The preference list of every token range, computed once per topology.
///
/// During a change of ownership there are two rings, the current one and the next one. Ranges are
/// then split wherever either ring has a token, so that each range has exactly one list in both.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(try_from = "Topology", into = "Topology")]
pub struct PreferenceLists {
    topology: Topology,
    /// All nodes that own something or are about to, ascending.
    members: Vec<NodeId>,
    /// The members, and removed nodes that may still hold data, ascending.
    everyone: Vec<NodeId>,
    /// The ring that reads use. During a change its ranges are also split at the tokens of the
    /// other ring.
    ring: Ring,
    n: usize,
    /// The `n` owners of each range, which vote on reads, in the order of the ring's vnodes.
    owners: Vec<NodeId>,
    /// For each range, the owner that is replaced and its replacement; empty if no change is under
    /// way.
    swaps: Vec<Option<Swap>>,
    /// Computed at the first use.
    shares: OnceLock<Shares>,
}

impl PartialEq for PreferenceLists {
    fn eq(&self, other: &Self) -> bool {
        self.topology == other.topology && self.has_same_ranges(other)
    }
}

impl Eq for PreferenceLists {}

impl From<PreferenceLists> for Topology {
    fn from(lists: PreferenceLists) -> Self {
        lists.topology
    }
}

impl TryFrom<Topology> for PreferenceLists {
    type Error = &'static str;

    /// Refuses a topology that no cluster can have: the input may come from a damaged or foreign
    /// file.
    fn try_from(topology: Topology) -> Result<Self, &'static str> {
        let lists = topology.is_sound().then(|| Self::build(topology)).flatten();
        lists.ok_or("invalid topology")
    }
}

impl PreferenceLists {
    /// The lists of a topology.
    ///
    /// # Panics
    /// If no cluster can have the topology.
    pub fn of(topology: Topology) -> Self {
        Self::build(topology).expect("a step changes one member of a preference list")
    }

    /// `None` if the change under way replaces more than one member of a list.
    fn build(topology: Topology) -> Option<Self> {
        let (before, target) = (topology.ring(), topology.target());
        let n = usize::from(topology.basis.n);
        let members = topology.members();
        let mut everyone = members.clone();
        everyone.extend(&topology.leaving);
        everyone.sort();
        everyone.dedup();
        let have_moved =
            topology.underway.as_ref().is_some_and(|underway| underway.stage == ChangeStage::Read);
        let Some(target) = target else {
            let owners = owners_of(&before, &before, n);
            let swaps = Vec::new();
            let (ring, shares) = (before, OnceLock::new());
            return Some(Self { topology, members, everyone, ring, n, owners, swaps, shares });
        };
        // Reads use the next ring from the last stage on.
        let (present, other) = if have_moved { (target, before) } else { (before, target) };
        // Splits the ranges of this ring wherever the other ring has a token.
        let mut cut: Vec<Vnode> = present.vnodes().to_vec();
        for vnode in other.vnodes() {
            let end = present.vnodes()[present.successor(vnode.token)];
            if end.token != vnode.token {
                cut.push(Vnode { token: vnode.token, node: end.node });
            }
        }
        let ring = Ring::new(cut, topology.basis.zones.clone());
        let (owners, others) = (owners_of(&ring, &present, n), owners_of(&ring, &other, n));
        let both = owners.chunks_exact(n).zip(others.chunks_exact(n));
        let swaps = both.map(|(present, other)| swap(present, other)).collect::<Option<_>>()?;
        let shares = OnceLock::new();
        Some(Self { topology, members, everyone, ring, n, owners, swaps, shares })
    }
}

/// The owners in the ring `by` of each range of `ring`.
fn owners_of(ring: &Ring, by: &Ring, n: usize) -> Vec<NodeId> {
    let mut owners = Vec::with_capacity(ring.vnodes().len() * n);
    for vnode in ring.vnodes() {
        let mut list = vec![None; n];
        for step in by.walk_to_owners(vnode.token, n) {
            if let Verdict::Owner { place } = step.verdict {
                list[place] = Some(step.vnode.node);
            }
        }
        owners.extend(list.into_iter().map(|node| node.expect("the walk finds N owners")));
    }
    owners
}

/// The difference between two preference lists: `None` if more than one member differs.
fn swap(present: &[NodeId], other: &[NodeId]) -> Option<Option<Swap>> {
    let mut leaving = present.iter().filter(|node| !other.contains(node));
    let mut joining = other.iter().filter(|node| !present.contains(node));
    let Some((leaves, joins)) = leaving.next().zip(joining.next()) else { return Some(None) };
    leaving.next().is_none().then_some(Some(Swap { leaves: *leaves, joins: *joins }))
}

impl PreferenceLists {
    /// The lists of a cluster without a change of ownership.
    ///
    /// # Panics
    /// If `n` is zero or above the number of members.
    pub fn new(ring: Ring, n: usize) -> Self {
        let members = ring.members().len();
        assert!((1..=members).contains(&n), "N = {n} of {members} nodes");
        let zones = ring.zones().to_vec();
        let basis = Basis::new(n as u8, Placement::RandomTokens, 1, zones);
        Self::of(Topology::founded(&ring, basis))
    }

    /// Returns lists with other ranges, each given by its last position and its nodes. A range with fewer
    /// than N nodes repeats them.
    pub(crate) fn with_ranges(&self, ranges: &[(Token, &[NodeId])]) -> Self {
        let vnodes = ranges.iter().map(|(token, nodes)| Vnode { token: *token, node: nodes[0] });
        let ring = Ring::new(vnodes.collect(), self.ring.zones().to_vec());
        let owners =
            ranges.iter().flat_map(|(_, nodes)| nodes.iter().copied().cycle().take(self.n));
        Self { ring, owners: owners.collect(), shares: OnceLock::new(), ..self.clone() }
    }

    /// The ring that reads use: the current one, or at the last stage of a change the next one.
    /// During a change its ranges are also split at the tokens of the other ring.
    pub fn ring(&self) -> &Ring {
        &self.ring
    }

    /// The topology that these lists were computed from.
    pub fn topology(&self) -> &Topology {
        &self.topology
    }

    pub fn epoch(&self) -> Epoch {
        self.topology.epoch
    }

    /// All nodes that own something or are about to, ascending.
    pub fn members(&self) -> &[NodeId] {
        &self.members
    }

    pub fn is_member(&self, node: NodeId) -> bool {
        self.members.binary_search(&node).is_ok()
    }

    /// The members, and removed nodes that may still hold data, ascending.
    pub fn members_and_leaving(&self) -> &[NodeId] {
        &self.everyone
    }

    /// Whether a node owns any token range in the ring that reads use.
    pub fn owns_any(&self, node: NodeId) -> bool {
        self.ring.members().contains(&node)
    }

    /// The nodes that are about to own a token range, ascending; none if no change is under way.
    pub fn pending_owners(&self) -> Vec<NodeId> {
        let have_moved = self.stage() == Some(ChangeStage::Read);
        let swaps = self.swaps.iter().flatten();
        let pending = swaps.map(|swap| if have_moved { swap.leaves } else { swap.joins });
        let mut pending: Vec<NodeId> = pending.collect();
        pending.sort();
        pending.dedup();
        pending
    }

    /// Whether both have the same token ranges with the same owners. Pending owners may differ.
    pub fn has_same_ranges(&self, other: &Self) -> bool {
        self.owners == other.owners && self.ring.vnodes() == other.ring.vnodes()
    }

    fn stage(&self) -> Option<ChangeStage> {
        Some(self.topology.underway.as_ref()?.stage)
    }

    /// The owner that is replaced, and its replacement, in the token range that ends at the ring's
    /// vnode number `index`; at any stage of a change.
    pub fn planned_swap(&self, index: usize) -> Option<Swap> {
        self.swaps.get(index).copied().flatten()
    }

    /// The node that takes this range's writes in addition to its owners, and the owner that it is
    /// paired with. `None` before the stage `write`.
    #[inline]
    pub fn swap_of_range(&self, index: usize) -> Option<Swap> {
        match self.swaps.is_empty() || self.stage() == Some(ChangeStage::Prepare) {
            true => None,
            false => self.swaps[index],
        }
    }

    /// The same for the range that contains `position`.
    #[inline]
    pub fn swap_at(&self, position: Token) -> Option<Swap> {
        match self.swaps.is_empty() {
            true => None,
            false => self.swap_of_range(self.ring.successor(position)),
        }
    }

    /// Whether a node takes writes at this position: as an owner, a pending owner or a displaced
    /// one.
    pub fn takes_writes(&self, node: NodeId, position: Token) -> bool {
        let range = self.ring.successor(position);
        let joins = self.swap_of_range(range).is_some_and(|swap| swap.joins == node);
        joins || self.of_range(range).contains(&node)
    }

    /// All nodes that take writes at this position: its owners and, while its token range changes
    /// hands, the pending or the displaced one.
    pub fn write_owners(&self, position: Token) -> impl Iterator<Item = NodeId> {
        let joins = self.swap_at(position).map(|swap| swap.joins);
        self.at(position).iter().copied().chain(joins)
    }

    /// The share of the ring that each node owns.
    pub fn shares(&self) -> &Shares {
        self.shares.get_or_init(|| Shares::of(self))
    }

    /// The replication factor N.
    pub fn n(&self) -> usize {
        self.n
    }

    /// The members that do not own `position`, in clockwise order. They take over while owners are
    /// down (Dynamo paper, section 4.6).
    pub fn fallbacks(&self, position: Token) -> Vec<NodeId> {
        let mut seen = self.at(position).to_vec();
        // A joining replica already receives every write, so it is no fallback.
        let joins = self.swap_at(position).map(|swap| swap.joins);
        seen.extend(joins);
        let taken = seen.len();
        // The joining replica may not be on this ring yet: then one more node was seen than the
        // loop can find.
        let strangers = joins.filter(|node| !self.ring.members().contains(node)).iter().count();
        for vnode in self.ring.walk(position) {
            if seen.len() == self.ring.members().len() + strangers {
                break;
            }
            if !seen.contains(&vnode.node) {
                seen.push(vnode.node);
            }
        }
        seen.split_off(taken)
    }

    /// The owners of an item at `position`, in preference-list order.
    #[inline]
    pub fn at(&self, position: Token) -> &[NodeId] {
        self.of_range(self.ring.successor(position))
    }

    /// The owners of the token range that ends at the ring's vnode number `index`, in
    /// preference-list order.
    ///
    /// # Panics
    /// If there is no such vnode.
    #[inline]
    pub fn of_range(&self, index: usize) -> &[NodeId] {
        &self.owners[index * self.n..(index + 1) * self.n]
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::ring::Zone;

    fn zones(of: &[u8]) -> Vec<Zone> {
        of.iter().copied().map(Zone).collect()
    }

    #[test]
    fn walk_explains_every_vnode_it_passes() {
        let ring = Ring::with_random_tokens(zones(&[0; 5]), 16);
        let position = Token::of_item("Airports", b"SEA");
        let steps = ring.walk_to_owners(position, 3);
        let owners = steps.iter().filter(|s| matches!(s.verdict, Verdict::Owner { .. })).count();
        assert_eq!(owners, 3);
        assert!(matches!(steps.last().unwrap().verdict, Verdict::Owner { place: 2 }));
        let passed: Vec<Vnode> = steps.iter().map(|step| step.vnode).collect();
        assert_eq!(passed, ring.walk(position).take(steps.len()).collect::<Vec<_>>());
    }

    #[test]
    fn owners_stand_in_distinct_zones_while_there_are_any() {
        let ring = Ring::with_random_tokens(zones(&[0, 0, 0, 0, 1, 2]), 8);
        for n in 1..=6 {
            let lists = PreferenceLists::new(ring.clone(), n);
            for vnode in ring.vnodes() {
                let owners = lists.at(vnode.token);
                let covered: BTreeSet<Zone> = owners.iter().map(|node| ring.zone(*node)).collect();
                assert_eq!(covered.len(), n.min(3));
                assert_eq!(BTreeSet::from_iter(owners).len(), n);
            }
        }
    }

    #[test]
    fn nodes_that_left_own_nothing() {
        let whole = Ring::with_random_tokens(zones(&[0, 1, 2, 0, 1]), 8);
        let gone = [NodeId(2), NodeId(4)];
        let stays = whole.vnodes().iter().filter(|vnode| !gone.contains(&vnode.node));
        let ring = Ring::new(stays.copied().collect(), whole.zones().to_vec());
        let lists = PreferenceLists::new(ring.clone(), 3);
        for vnode in ring.vnodes() {
            let mut met = lists.at(vnode.token).to_vec();
            met.extend(lists.fallbacks(vnode.token));
            met.sort();
            assert_eq!(met, ring.members());
            // Two zones are left: the first two owners stand in both.
            let owners = lists.at(vnode.token);
            assert_ne!(ring.zone(owners[0]), ring.zone(owners[1]));
        }
    }
}
