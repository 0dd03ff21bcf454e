//! Ballot state: what an owner has promised and voted for, by item.

use super::{ItemKey, RingMap};
use crate::causality::Stamp;

/// An owner's promise and votes in the consensus rounds on one item. They outlive the item, until
/// the floors of all nodes keep the promise.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Ballots {
    /// It accepts no version below this ballot.
    pub promised: Option<Stamp>,
    /// The last version that it voted for. (It may hold a newer one that it learnt of without a
    /// vote, or may have collected a tombstone.)
    pub accepted: Option<Stamp>,
    /// The vote before that.
    earlier: Option<Stamp>,
}

impl Ballots {
    /// Whether it certainly never voted for the version with this stamp. Only the last two votes
    /// are remembered, so an older one counts as uncertain.
    pub fn never_accepted(&self, ballot: Stamp) -> bool {
        Some(ballot) != self.accepted && Some(ballot) > self.earlier
    }

    /// Raises the promise. It is never lowered.
    fn promise(&mut self, ballot: Stamp) {
        self.promised = self.promised.max(Some(ballot));
    }

    /// The remembered votes, oldest first.
    pub(super) fn votes(&self) -> impl Iterator<Item = Stamp> {
        self.earlier.into_iter().chain(self.accepted)
    }
}

/// The ballots of the items that were written or read in consensus rounds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BallotBook {
    of: RingMap<Ballots>,
}

impl BallotBook {
    pub fn get(&self, key: &ItemKey) -> Option<Ballots> {
        self.of.get(key).copied()
    }

    pub fn is_empty(&self) -> bool {
        self.of.is_empty()
    }

    /// All ballots, in the order of the ring.
    pub fn iter(&self) -> impl Iterator<Item = (&ItemKey, &Ballots)> {
        self.of.iter()
    }

    /// Drops the ballots of some items.
    pub(super) fn forget(&mut self, gone: impl Fn(&ItemKey) -> bool) {
        self.of.forget(&gone);
    }

    /// Drops the ballots of an item, unless a higher one than this was promised.
    pub(super) fn release(&mut self, key: &ItemKey, ballot: Stamp) {
        if self.of.get(key).is_some_and(|it| it.promised <= Some(ballot)) {
            self.of.remove(key);
        }
    }

    pub(super) fn len(&self) -> usize {
        self.of.len()
    }

    pub(super) fn promise(&mut self, key: &ItemKey, ballot: Stamp) {
        self.of.entry(key.clone()).or_default().promise(ballot);
    }

    pub(super) fn accept(&mut self, key: &ItemKey, ballot: Stamp) {
        let ballots = self.of.entry(key.clone()).or_default();
        ballots.promise(ballot);
        if ballots.accepted < Some(ballot) {
            ballots.earlier = ballots.accepted.replace(ballot);
        }
    }
}
