//! Finds out whether an earlier attempt of a request has taken effect, so that no write is applied
//! twice.
//!
//! A version can take effect although too few owners have stored it. Another proposer may find it,
//! choose it, and make the next version from it. This can happen to the proposal of a preempted
//! attempt, and to a plain write that some owners stored before another one refused it. So each
//! attempt first looks for the request's earlier versions in the [`Lineage`] of the newest version:
//!
//! | the newest version | the request |
//! |---|---|
//! | is its own | proposes it again |
//! | includes its own | is done, as soon as the newest version is chosen |
//! | does not include it | starts again, and always proposes a version. Once that is chosen, no earlier version of the request can be chosen |
//! | has a lineage that does not reach back that far | fails as [`Failure::Overtaken`], which happens only after a fault |
//!
//! **A plain version has no lineage**: its write did not read the item. The round that finds it
//! gives it one, from the last votes of the owners that promise. Here p1 is this request's plain
//! write, p2 a later plain write, and v a version that was accepted in a round:
//!
//! ```text
//!   no owner has voted     p1  p2 ─▶ round     p1 may have been acknowledged, or read. It counts as
//!                                              done, just before p2 replaced it.
//!   v is the last vote     v ─▶ p2 ─▶ round    After v no plain write can reach W owners. So a p1
//!                                              between v and p2 has had no effect.
//! ```
//!
//! The first case assumes that stamps follow real time, as every plain write does.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::attempt::Attempt;
use crate::base::{Mutation, NodeId, mutated};
use crate::causality::Stamp;
use crate::consensus::Lineage;
use crate::data::Item;
use crate::expiry::swept_by;
#[cfg(doc)]
use crate::protocol::Failure;
use crate::quorum::Node;
use crate::quorum::request::{Operation, VotingStage};
use crate::storage::{ItemKey, Version};

/// A version of the request's own write that may or may not have taken effect.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) struct PendingWrite {
    pub version: Version,
    /// The stamp of the version's first proposal. Each further proposal gives the version a new
    /// stamp.
    pub made_as: Stamp,
    /// The item that it replaces.
    pub before: Option<Arc<Item>>,
    /// The owners that may have accepted it. `None` for a plain write, which any node may have.
    pub owners: Option<Vec<NodeId>>,
}

/// The fate of a request's earlier versions, as the newest version shows it.
pub(super) enum Fate<'a> {
    /// None of them is part of the newest version.
    NotIncluded,
    /// The newest version is this one.
    Newest(&'a PendingWrite),
    /// The newest version was made from this one, or has replaced it.
    Included(&'a PendingWrite),
    Unknown,
}

/// The last votes of the owners that have promised.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) struct LastVotes {
    /// The highest version that any of them has accepted, and its lineage.
    highest: Option<(Stamp, Lineage<Stamp>)>,
    /// Whether an owner does not know its last vote: it has restarted, or is a new owner.
    has_gaps: bool,
}

impl LastVotes {
    /// Adds the last vote of an owner, as its promise reports it. `stored`: its newest version.
    pub(super) fn add(
        &mut self,
        stored: Option<Stamp>,
        accepted: Option<Stamp>,
        lineage: Option<Lineage<Stamp>>,
    ) {
        self.has_gaps |= lineage.is_none();
        // A restarted or new owner does not know the last vote, which is not above its version.
        let vote = match lineage {
            Some(lineage) => accepted.map(|ballot| (ballot, lineage)),
            None => accepted.max(stored).map(|most| (most, Lineage::unknown(most))),
        };
        if vote.as_ref().map(|it| it.0) > self.highest.as_ref().map(|it| it.0) {
            self.highest = vote;
        }
    }

    /// Returns the lineage of the version that a round has found.
    pub(super) fn lineage_of(&self, found: &Version) -> Lineage<Stamp> {
        if let Some(lineage) = found.lineage() {
            return lineage.clone();
        }
        let stamp = found.stamp;
        match &self.highest {
            Some((most, _)) if self.has_gaps => Lineage::unknown(*most).beginning_with(stamp),
            Some((voted, lineage)) if *voted < stamp => {
                // The tombstone of a sweep includes the plain version that has expired.
                let swept = swept_by(stamp).filter(|_| found.swept().is_some());
                let writes = swept.into_iter().filter(|it| it > voted).chain([stamp]);
                writes.fold(lineage.clone(), |older, write| older.of_next(write, |_| true))
            }
            _ => Lineage::default().beginning_with(stamp),
        }
    }
}

impl PendingWrite {
    pub(super) fn plain(version: Version) -> Self {
        Self { made_as: version.stamp, version, before: None, owners: None }
    }

    /// Whether this write is part of a version with that lineage, or `None` if the lineage is too
    /// short to tell.
    fn is_in(&self, lineage: &Lineage<Stamp>) -> Option<bool> {
        let stamp = self.version.stamp;
        match self.owners.is_none() && Some(stamp) <= lineage.parts().beginning {
            true => Some(true),
            false => lineage.includes(stamp),
        }
    }
}

impl Attempt {
    pub(super) fn pending_at(&self, stamp: Stamp) -> Option<&PendingWrite> {
        self.pending.iter().find(|own| own.version.stamp == stamp)
    }

    /// Returns the fate of the request's earlier versions, where `found` is the newest one.
    pub(super) fn fate_in(&self, found: &Version) -> Fate<'_> {
        if self.pending.is_empty() || mutated(Mutation::UpdateAppliedAgain) {
            return Fate::NotIncluded;
        }
        if let Some(own) = self.pending_at(found.stamp) {
            return Fate::Newest(own);
        }
        let lineage = self.votes.lineage_of(found);
        // A version includes only lower stamps.
        let mut lower = self.pending.iter().filter(|own| own.version.stamp < found.stamp);
        match lower.clone().find(|own| own.is_in(&lineage) == Some(true)) {
            Some(own) => Fate::Included(own),
            None if lower.any(|own| own.is_in(&lineage).is_none()) => Fate::Unknown,
            None => Fate::NotIncluded,
        }
    }

    /// Records that an owner will never accept the proposal at this ballot. Once no owner can have
    /// accepted a proposal, the request forgets it.
    pub(super) fn forget_pending(&mut self, ballot: Stamp, owner: NodeId) {
        let at_ballot = self.pending.iter_mut().filter(|own| own.version.stamp == ballot);
        for owners in at_ballot.filter_map(|own| own.owners.as_mut()) {
            owners.retain(|node| *node != owner);
        }
        self.pending.retain(|own| own.owners.as_ref().is_none_or(|owners| !owners.is_empty()));
    }
}

impl Operation {
    /// Whether this request may still have to look for its version with this stamp.
    fn may_ask_about(&self, stamp: Stamp) -> bool {
        self.stage.tally().is_open()
            && match &self.stage {
                VotingStage::Writing { version, .. } => version.stamp == stamp,
                VotingStage::Round(attempt) => attempt.pending_at(stamp).is_some(),
                _ => false,
            }
    }
}

impl Node {
    /// Whether an owner may have stored the plain write with which a request began.
    pub(super) fn may_be_stored(&self, key: &ItemKey, attempt: &Attempt) -> bool {
        attempt.pending.iter().any(|own| own.owners.is_none())
            && self.lists.write_owners(key.position).any(|it| !attempt.refused_plain.contains(&it))
            && !mutated(Mutation::StoredWriteRefused)
    }

    /// Returns the lineage of an attempt's proposal. `is_own`: it is the request's own write.
    ///
    /// Only a write's own coordinator looks for it in a lineage. So each coordinator removes its
    /// finished writes, and a lineage keeps about one entry for each coordinator, however busy the
    /// item is.
    pub(super) fn lineage_for(
        &self,
        key: &ItemKey,
        attempt: &Attempt,
        is_own: bool,
    ) -> Lineage<Stamp> {
        let found = attempt.proposal.found();
        let lineage = found.map(|(_, found)| attempt.votes.lineage_of(found));
        let is_over = |stamp: Stamp| {
            let asks = |it: &Operation| it.may_ask_about(stamp) && it.client_request.key == *key;
            // This attempt's own tally is not open between its two phases.
            stamp.dot.node == self.id
                && attempt.pending_at(stamp).is_none()
                && !self.state.operations.values().any(asks)
        };
        let lineage = lineage.unwrap_or_default().without(is_over);
        if !is_own {
            return lineage;
        }
        // The writes of other coordinators are dropped after two timeouts. A request waits for at
        // most one timeout, and the second one allows for clocks that differ.
        let ballot = attempt.proposal.ballot();
        let needed_from = ballot.time.clock_us().saturating_sub(self.time.two_timeouts.0);
        lineage.of_next(ballot, |older| older.time.clock_us() >= needed_from)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{Date, Incarnation};
    use crate::causality::{Dot, HybridTime};
    use crate::expiry::just_above;

    fn stamp(us: u64) -> Stamp {
        let dot = Dot { node: NodeId(0), incarnation: Incarnation(1), counter: 2 };
        Stamp { time: HybridTime::of_clock(us), dot }
    }

    #[test]
    fn a_restart_hides_only_the_writes_up_to_the_owners_version() {
        let mut votes = LastVotes::default();
        votes.add(Some(stamp(9)), None, Some(Lineage::default()));
        votes.add(Some(stamp(5)), Some(stamp(3)), None);
        let lineage = votes.lineage_of(&Version::new(stamp(9), None));
        assert_eq!([4, 7].map(|us| lineage.includes(stamp(us))), [None, Some(false)]);
    }

    #[test]
    fn the_tombstone_of_a_plain_version_includes_it() {
        let mut votes = LastVotes::default();
        votes.add(None, Some(stamp(3)), Some(Lineage::default().of_next(stamp(3), |_| true)));
        let lineage = votes.lineage_of(&Version::of_sweep(just_above(stamp(9)), Date(20)));
        assert_eq!([3, 7, 9].map(|us| lineage.includes(stamp(us))), [true, false, true].map(Some));
    }
}
