//! The story of a query or a scan.

use super::{ReplicaVote, Story};
use ringscope_engine::base::{NodeId, VirtualTime};
use ringscope_engine::protocol::{Note, Vote};

impl Story {
    /// Adds a note about a page of a query or scan, or about a consensus round.
    pub(super) fn note_page(&mut self, at: VirtualTime, node: NodeId, note: &Note) {
        match note {
            Note::AsksForParts { owners, .. } => {
                (self.coordinator, self.have, self.needed) = (Some(node), 0, owners.len() as u8);
                self.ballots = owners.iter().copied().map(ReplicaVote::new).collect();
            }
            Note::ToldPart { replica, have, needed, .. } => {
                (self.have, self.needed) = (*have, *needed);
                if let Some(ballot) = self.ballots.iter_mut().find(|b| b.replica == *replica) {
                    (ballot.vote, ballot.at) = (Some(Vote::Counted), Some(at));
                }
            }
            Note::ConditionFalse { .. } | Note::CannotChange { .. } => {
                self.is_condition_false = true;
            }
            note => self.note_round(at, note),
        }
    }
}
