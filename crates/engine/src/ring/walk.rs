//! The clockwise search for an item's owners.

use super::{Ring, Token, Vnode, Zone};
use crate::base::NodeId;

/// Why the search took or skipped a vnode.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The node joins the preference list at this place, counted from 0.
    Owner { place: usize },
    /// Skipped: the node is in the list already.
    SameNode,
    /// Skipped: its zone is in the list already, and another zone is still missing.
    SameZone,
}

/// A vnode that the search passed, and why it was taken or skipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SearchStep {
    pub vnode: Vnode,
    pub verdict: Verdict,
}

impl Ring {
    /// Searches clockwise from `position` for `n` owners, and returns every vnode passed.
    ///
    /// The result has exactly `n` owners, or all members if there are fewer. The search first takes
    /// one owner per zone; the others are the first nodes that it skipped for their zone. Such an
    /// owner is reported at the vnode where the search first passed it, which can be before the
    /// last step.
    pub fn walk_to_owners(&self, position: Token, n: usize) -> Vec<SearchStep> {
        let n = n.min(self.members().len());
        let zone_goal = n.min(self.member_zones());
        let mut steps: Vec<SearchStep> = Vec::new();
        let mut owners: Vec<NodeId> = Vec::with_capacity(n);
        for vnode in self.walk(position) {
            if owners.len() == zone_goal {
                break;
            }
            let zone = self.zone(vnode.node);
            let verdict = if owners.contains(&vnode.node) {
                Verdict::SameNode
            } else if owners.iter().any(|owner| self.zone(*owner) == zone) {
                Verdict::SameZone
            } else {
                owners.push(vnode.node);
                Verdict::Owner { place: owners.len() - 1 }
            };
            steps.push(SearchStep { vnode, verdict });
        }
        self.fill_from_any_zone(position, n, &mut owners, &mut steps);
        steps
    }

    /// Fills the remaining places with the next nodes clockwise, whatever their zone, once every
    /// zone has an owner.
    fn fill_from_any_zone(
        &self,
        position: Token,
        n: usize,
        owners: &mut Vec<NodeId>,
        steps: &mut Vec<SearchStep>,
    ) {
        for (index, vnode) in self.walk(position).enumerate() {
            if owners.len() == n {
                return;
            }
            let verdict = if owners.contains(&vnode.node) {
                Verdict::SameNode
            } else {
                owners.push(vnode.node);
                Verdict::Owner { place: owners.len() - 1 }
            };
            match steps.get_mut(index) {
                Some(step) if matches!(verdict, Verdict::Owner { .. }) => step.verdict = verdict,
                Some(_) => {}
                None => steps.push(SearchStep { vnode, verdict }),
            }
        }
    }
}

/// The search of [`Ring::walk_to_owners`] without its explanations, for tokens that change between
/// searches. `clockwise` has the node of each token, or `None` for one that is not on the ring. The
/// first `in_zones` of the `n` owners are in distinct zones. Returns how many tokens it passes.
pub(crate) fn find_owners(
    clockwise: impl Iterator<Item = Option<NodeId>> + Clone,
    zones: &[Zone],
    (in_zones, n): (usize, usize),
    owners: &mut Vec<NodeId>,
) -> usize {
    owners.clear();
    let mut passed = 0;
    for (enough, by_zone) in [(in_zones, true), (n, false)] {
        let clash = |one: NodeId, other: NodeId| match by_zone {
            true => zones[one.index()] == zones[other.index()],
            false => one == other,
        };
        for (node, place) in clockwise.clone().zip(1..) {
            if owners.len() == enough {
                break;
            }
            if let Some(node) = node.filter(|node| !owners.iter().any(|it| clash(*it, *node))) {
                owners.push(node);
                passed = passed.max(place);
            }
        }
    }
    passed
}
