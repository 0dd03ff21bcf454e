//! The story of a request that consensus rounds decide.

use super::{QuorumState, Story};
use ringscope_engine::base::{RequestId, VirtualTime};
use ringscope_engine::protocol::Note;

/// Phase of a consensus round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoundPhase {
    /// Not begun: the coordinator still holds a round for the same item, for the request `ahead`.
    Queued {
        ahead: RequestId,
    },
    Preparing,
    /// `is_found`: the coordinator proposes the version that it found while preparing, not the one
    /// that the request writes.
    Accepting {
        is_found: bool,
    },
}

impl Story {
    pub(super) fn note_round(&mut self, at: VirtualTime, note: &Note) {
        match note {
            Note::Prepares { needed, .. } => {
                (self.needed, self.round) = (*needed, Some(RoundPhase::Preparing));
                self.clear_votes();
                // Only owners vote in a round, never fallbacks.
                self.ballots.iter_mut().for_each(|ballot| ballot.replica = ballot.owner);
            }
            Note::Proposes { found, .. } => {
                self.round = Some(RoundPhase::Accepting { is_found: found.is_some() });
                self.clear_votes();
            }
            Note::Queued { ahead, .. } => self.round = Some(RoundPhase::Queued { ahead: *ahead }),
            Note::TriesAgain { .. } => {
                self.preempted = self.preempted.saturating_add(1);
                self.round = Some(RoundPhase::Preparing);
                self.clear_votes();
            }
            Note::FoundChosen { .. } => self.standing = QuorumState::Reached { at },
            _ => {}
        }
    }

    /// Clears the votes for the next phase or the next attempt.
    pub(super) fn clear_votes(&mut self) {
        self.have = 0;
        self.standing = QuorumState::Open;
        for ballot in &mut self.ballots {
            (ballot.vote, ballot.stamp, ballot.at) = (None, None, None);
        }
    }
}
