//! The votes and the merged result of one read.

use serde::{Deserialize, Serialize};

use super::{Seat, Tally};
use crate::base::NodeId;
use crate::protocol::{Shortfall, Vote};
use crate::storage::Held;

/// A read in progress.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Read {
    tally: Tally,
    /// The responses, in order of arrival. `None` if the replica has no version.
    answers: Vec<(Seat, Option<Held>)>,
    /// All responses merged.
    merged: Option<Held>,
}

impl Read {
    /// # Panics
    /// Unless `1 <= r <= seats`.
    pub fn new(seats: Vec<Seat>, r: u8) -> Self {
        Self { tally: Tally::new(seats, r), answers: Vec::new(), merged: None }
    }

    /// Takes the response of `replica`. Returns how its vote counts, and whether it completed the
    /// quorum. `None` if no vote of `replica` is outstanding.
    pub fn answered(&mut self, replica: NodeId, held: Option<Held>) -> Option<(Vote, bool)> {
        let (seat, vote, reached) = self.tally.voted(replica)?;
        match (&mut self.merged, &held) {
            (Some(merged), Some(held)) => merged.join(held),
            (merged @ None, Some(held)) => *merged = Some(held.clone()),
            (_, None) => {}
        }
        self.answers.push((seat, held));
        Some((vote, reached))
    }

    /// Gives up the vote of `replica`. Returns the shortfall if this makes R votes impossible.
    /// `None` if no vote of `replica` is outstanding.
    pub fn lost(&mut self, replica: NodeId) -> Option<Option<Shortfall>> {
        Some(self.tally.lost(replica)?.1)
    }

    /// Asks `fallback` instead of `replica`, and returns the new seat. `None` if no vote of
    /// `replica` is outstanding.
    pub fn substitute(&mut self, replica: NodeId, fallback: NodeId) -> Option<Seat> {
        self.tally.substitute(replica, fallback)
    }

    /// All versions in the responses that no other version replaces; `None` if no replica has any.
    pub fn merged(&self) -> Option<&Held> {
        self.merged.as_ref()
    }

    /// Replicas whose response lacks a part of the merged result, in order of arrival. They need
    /// repair.
    pub fn stale(&self) -> impl Iterator<Item = Seat> {
        let stale = self.answers.iter().filter(|(_, held)| *held != self.merged);
        stale.map(|(seat, _)| *seat)
    }

    /// Replicas whose response equals the merged result, in order of arrival.
    pub fn current(&self) -> impl Iterator<Item = Seat> {
        let current = self.answers.iter().filter(|(_, held)| *held == self.merged);
        current.map(|(seat, _)| *seat)
    }

    pub fn tally(&self) -> &Tally {
        &self.tally
    }

    /// Whether this is a valid read. It may come from a damaged or foreign snapshot.
    pub fn is_sound(&self) -> bool {
        let votes = usize::from(self.tally.quorum().have());
        self.tally.is_sound() && self.answers.len() == votes
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::causality::Stamp;
    use crate::storage::Version;

    fn held(clock_us: u64) -> Option<Held> {
        Some(Version::new(Stamp::at(clock_us), None).into())
    }

    #[test]
    fn the_newest_response_wins_and_the_others_are_stale() {
        let seats = [0, 1, 2].map(|node| Seat::of_owner(NodeId(node)));
        let mut read = Read::new(seats.to_vec(), 3);
        read.answered(NodeId(1), None).unwrap();
        read.answered(NodeId(2), held(9)).unwrap();
        assert_eq!(read.answered(NodeId(0), held(5)).unwrap(), (Vote::Counted, true));
        assert_eq!(read.merged(), held(9).as_ref());
        assert_eq!(read.stale().map(|seat| seat.replica.0).collect::<Vec<_>>(), [1, 0]);
        assert_eq!(read.current().count(), 1);
        assert!(read.answered(NodeId(0), held(10)).is_none());
    }
}
