//! The node as coordinator of a query or scan: which replicas it asks for which token ranges.

use super::progress::Needed;
use crate::base::NodeId;
use crate::protocol::Shortfall;
use crate::quorum::Node;
use crate::ring::Token;

/// The replicas to ask for their parts of a page.
#[derive(Default)]
pub(super) struct Plan {
    /// Each replica with the numbers of its token ranges.
    pub asked: Vec<(NodeId, Vec<u32>)>,
    /// Each owner that is down, with the fallback that is asked instead.
    pub substitutes: Vec<(NodeId, NodeId)>,
}

impl Plan {
    fn ask(&mut self, node: NodeId, range: u32) {
        match self.asked.iter_mut().find(|(other, _)| *other == node) {
            Some((_, ranges)) => ranges.push(range),
            None => self.asked.push((node, vec![range])),
        }
    }
}

impl Node {
    /// Chooses the replicas for these token ranges. This node comes first, then the other trusted
    /// owners, then fallbacks if they may answer, and last the suspected owners. The replicas in
    /// `given_up` and `silent` are left out. The error says how many replicas are missing.
    pub(super) fn plan_parts(
        &self,
        ranges: &[(Token, Token)],
        needed: Needed,
        given_up: &[NodeId],
        silent: &[NodeId],
    ) -> Result<Plan, Shortfall> {
        let mut plan = Plan::default();
        for (number, (_, last)) in (0..).zip(ranges) {
            let leaves = self.lists.swap_at(*last).map(|swap| swap.leaves);
            let list = self.lists.at(*last);
            let place = |node: NodeId| list.iter().position(|owner| *owner == node);
            let mut owners = list.to_vec();
            owners.retain(|node| !given_up.contains(node) && !silent.contains(node));
            let rank = |node: &NodeId| {
                // While the token range moves, a consistent page may return only versions that W of
                // the new owners have too. An owner that stays counts as an old and as a new owner,
                // so it is asked before the one that leaves.
                let is_leaving = needed.w.is_some() && leaves == Some(*node);
                (self.suspects(*node), is_leaving, *node != self.id, place(*node))
            };
            owners.sort_by_key(rank);
            // The owners are sorted by suspicion first.
            let trusted = owners.iter().take_while(|node| !self.suspects(**node)).count();
            // An owner that is merely slow is not replaced. No hints were kept for it, so a
            // fallback would return a page without its items.
            let is_away = |node: &NodeId| given_up.contains(node) || self.suspects(*node);
            let away = list.iter().copied().filter(is_away);
            // Fallbacks give only the answers that trusted owners cannot give.
            let away: Vec<NodeId> = away.take(needed.answers.saturating_sub(trusted)).collect();
            let mut fallbacks = match needed.fallbacks_count && !away.is_empty() {
                true => self.lists.fallbacks(*last),
                false => Vec::new(),
            };
            let is_gone = |node: &NodeId| given_up.contains(node) || silent.contains(node);
            fallbacks.retain(|node| !is_gone(node) && !self.suspects(*node));
            fallbacks.truncate(away.len());
            for substitute in away.into_iter().zip(fallbacks.iter().copied()) {
                if !plan.substitutes.contains(&substitute) {
                    plan.substitutes.push(substitute);
                }
            }
            // A fallback answers sooner than an owner that is probably down.
            owners.splice(trusted..trusted, fallbacks);
            if owners.len() < needed.answers {
                let (have, asked) = (owners.len() as u8, self.lists.n() as u8);
                return Err(Shortfall { have, needed: needed.answers as u8, asked });
            }
            for node in &owners[..needed.answers] {
                plan.ask(*node, number);
            }
        }
        Ok(plan)
    }
}
