//! Keeps an item's history complete when rounds are interrupted. A proposal *carries* copies of
//! earlier versions that too few owners have stored.
//!
//! ```text
//!   A   v1  v2           v2 timed out: only A has accepted it
//!   B   v1      v2 v3    the next round asks A and B, finds v2, and makes v3 from it
//!   C   v1      v2 v3    v3 carries v2, so B and C have it as well
//! ```
//!
//! A reader of the change log asks enough owners to find every version that a quorum has stored. If
//! v3 did not carry v2, and A were down, the reader would miss v2 and report v3 as a change of v1.
//!
//! **The rule: a quorum of owners stores every ancestor of a chosen version.** A new version
//! carries each of its ancestors, unless its proposer knows that a quorum has stored that ancestor.
//! When the new version is chosen, a quorum has stored it together with the ancestors that it
//! carries. Repairs copy those ancestors too.
//!
//! The proposer learns what a quorum has from the promises: an owner that reports a version also
//! has the ancestors which that version carries. The direct predecessor is always carried, because
//! a stream record needs it as its old image.
//!
//! **A plain write does not record its predecessor.** In a history, it follows the version with the
//! next lower stamp. So a request that needed several attempts must say which of its own versions
//! counts. Its proposal carries the version that took effect, and *withdraws* the others.

use super::attempt::Attempt;
use crate::base::{Mutation, mutated};
use crate::causality::Stamp;
use crate::quorum::Node;
use crate::storage::{Ancestor, ItemKey, Origin, RoundMark, Version};

impl Node {
    /// Returns the predecessor, the carried versions and the withdrawn versions for a proposal. The
    /// result is empty if the table keeps no history. If the proposal is the request's own write,
    /// `made_as` is the stamp with which that write was first proposed.
    pub(super) fn history_for(
        &self,
        key: &ItemKey,
        attempt: &Attempt,
        made_as: Option<Stamp>,
    ) -> RoundMark {
        let schema = self.settings.tables.get(key.table());
        let records = schema.is_some_and(|it| it.versions_since().is_some() || it.is_captured());
        if !records || mutated(Mutation::AncestorsForgotten) {
            return RoundMark::default();
        }
        let found = attempt.proposal.found().map(|(_, found)| found);
        // While the token range moves, it has an old and a new list of owners. The promises were
        // not counted for each list, so they do not show what a quorum has.
        let is_in_one_list = self.lists.swap_at(key.position).is_none();
        let quorum =
            is_in_one_list.then(|| usize::from(self.settings.votes_in_round(self.lists.n())));
        let mut ancestors =
            found.map(|found| carried(found, &attempt.reported, quorum)).unwrap_or_default();
        for own in attempt.made.iter().flat_map(|made| with_carried(&made.version)) {
            if let Err(place) = ancestors.binary_search_by_key(&own.stamp, |other| other.stamp) {
                ancestors.insert(place, own);
            }
        }
        let kept = made_as.or(attempt.made.as_ref().map(|made| made.made_as));
        let others = attempt.pending.iter().filter(|own| Some(own.made_as) != kept);
        RoundMark {
            origin: Some(found.map_or(Origin::Nothing, |found| Origin::Version(found.stamp))),
            ancestors,
            withdrawn: others.map(|own| own.version.stamp).collect(),
            ..RoundMark::default()
        }
    }
}

/// Returns the versions that a version carries, and then the version itself.
fn with_carried(version: &Version) -> Vec<Ancestor> {
    version.ancestors().iter().cloned().chain([version.into()]).collect()
}

/// Returns the versions that a successor of `found` must carry. `reported` has the newest stamp of
/// each owner that has promised. `quorum` is the number of owners that must have a version, or
/// `None` if the promises cannot prove that.
fn carried(found: &Version, reported: &[Stamp], quorum: Option<usize>) -> Vec<Ancestor> {
    let mut all = with_carried(found);
    let is_known = |stamp: Stamp| all.iter().any(|ancestor| ancestor.stamp == stamp);
    let is_on_quorum = |ancestor: &Ancestor| {
        let having = reported.iter().filter(|stamp| **stamp >= ancestor.stamp && is_known(**stamp));
        quorum.is_some_and(|quorum| having.count() >= quorum)
    };
    let begin = match all.iter().position(|ancestor| !is_on_quorum(ancestor)) {
        // The first version that a quorum lacks needs its predecessor as its old image.
        Some(missing) => missing.saturating_sub(1),
        None => all.len() - 1,
    };
    all.split_off(begin)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Makes a version at 9 from one at 5, which carries those at 1 to 4. Returns what it carries.
    fn carried_if(reported: &[u64], quorum: Option<usize>) -> Vec<u64> {
        let ancestors =
            (1..5).map(|at| Ancestor::from(&Version::new(Stamp::at(at), None))).collect();
        let origin = Some(Origin::Version(Stamp::at(4)));
        let mark = RoundMark { origin, ancestors, ..RoundMark::default() }.stored();
        let found = Version { mark, ..Version::new(Stamp::at(5), None) };
        let reported: Vec<Stamp> = reported.iter().map(|at| Stamp::at(*at)).collect();
        let carried = carried(&found, &reported, quorum);
        carried.iter().map(|ancestor| ancestor.stamp.time.clock_us()).collect()
    }

    #[test]
    fn a_version_is_carried_until_a_quorum_has_it() {
        assert_eq!(carried_if(&[5, 5], Some(2)), [5]);
        assert_eq!(carried_if(&[5, 4], Some(2)), [4, 5]);
        assert_eq!(carried_if(&[5, 2], Some(2)), [2, 3, 4, 5]);
        assert_eq!(carried_if(&[5], Some(2)), [1, 2, 3, 4, 5]);
        // The newest version of that owner is no ancestor: it may have none of them.
        assert_eq!(carried_if(&[5, 0], Some(2)), [1, 2, 3, 4, 5]);
        assert_eq!(carried_if(&[5, 5], None), [1, 2, 3, 4, 5]);
    }
}
