//! The versions that a proposal carries or withdraws, so that an item's history has each change once.
//!
//! ```text
//!   A   v1  v2           v2 timed out: only A has accepted it
//!   B   v1      v2 v3    the next round asks A and B, finds v2, and makes v3 from it
//!   C   v1      v2 v3    v3 carries v2, so B and C have it as well
//! ```
//!
//! Readers of the change log ask so many owners that they meet every version which a quorum has.
//! Without its copy in v3, they could miss v2 if A is down, and take v3 for a change of v1.
//!
//! **Each version from which a chosen one was made is on a quorum of owners.** Say x is such a
//! version, and y was made from it. Either the proposer of y knew of a quorum that had x, or y
//! carries x. A proposer that makes the next version from y follows the same rule: that version
//! carries x, too, as long as no quorum is known to have it. So once one of them is chosen, a quorum
//! has x: it was known to have it, or has stored it with the chosen version. Copies that replicas
//! pass on carry x as well.
//!
//! An owner whose newest version is y has what y carries. So the promises show which versions a
//! quorum has. The version that was found is always carried: as the old image of its successor it is
//! needed wherever that is stored.
//!
//! **A plain version names no predecessor**: in a history it follows the next lower stamp. So a
//! request that had to try again settles the history of its earlier versions. It carries the one
//! that has taken effect, and withdraws the others.

use super::attempt::Attempt;
use crate::base::{Mutation, mutated};
use crate::causality::Stamp;
use crate::quorum::Node;
use crate::storage::{Ancestor, ItemKey, Origin, RoundMark, Version};

impl Node {
    /// Returns the notes of an attempt's proposal about the item's history: none if the table does
    /// not record its changes. `made_as`: if it is the request's own write, the stamp under which
    /// that was made.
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
        // While there are two lists of owners, the promises were not counted for each.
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

/// Returns a version after those that it carries.
fn with_carried(version: &Version) -> Vec<Ancestor> {
    version.ancestors().iter().cloned().chain([version.into()]).collect()
}

/// Returns what a version carries that is made from `found`. `reported`: the newest version of each
/// owner that was asked. `quorum`: how many owners must have a version; `None` if that cannot be
/// told from these.
fn carried(found: &Version, reported: &[Stamp], quorum: Option<usize>) -> Vec<Ancestor> {
    let mut all = with_carried(found);
    let is_known = |stamp: Stamp| all.iter().any(|ancestor| ancestor.stamp == stamp);
    let is_on_quorum = |ancestor: &Ancestor| {
        let having = reported.iter().filter(|stamp| **stamp >= ancestor.stamp && is_known(**stamp));
        quorum.is_some_and(|quorum| having.count() >= quorum)
    };
    let begin = match all.iter().position(|ancestor| !is_on_quorum(ancestor)) {
        // The version before it is its old image.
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
