//! Messages about the topology and its changes.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::causality::{HybridTime, Stamp};
use crate::consensus::Ballot;
use crate::data::TableName;
use crate::ring::{Epoch, PreferenceLists, Token};
use crate::storage::{Held, ItemKey, Proposals, Version};

/// A message of the round that chooses the topology after that of the epoch `follows`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EpochBallot {
    pub follows: Epoch,
    pub step: BallotStep,
}

/// The steps of such a round (see [`crate::consensus`]).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum BallotStep {
    Prepare {
        ballot: Ballot,
    },
    Promise {
        ballot: Ballot,
        accepted: Option<(Ballot, Arc<PreferenceLists>)>,
    },
    Accept {
        ballot: Ballot,
        lists: Arc<PreferenceLists>,
    },
    Accepted {
        ballot: Ballot,
    },
    /// The acceptor has promised a higher ballot.
    Refused {
        ballot: Ballot,
        higher: Ballot,
    },
}

impl BallotStep {
    /// Whether this is an answer of an acceptor.
    pub fn is_answer(&self) -> bool {
        !matches!(self, Self::Prepare { .. } | Self::Accept { .. })
    }

    pub fn ballot(&self) -> Ballot {
        match self {
            Self::Prepare { ballot }
            | Self::Promise { ballot, .. }
            | Self::Accept { ballot, .. }
            | Self::Accepted { ballot }
            | Self::Refused { ballot, .. } => *ballot,
        }
    }

    /// The topology that this step contains.
    pub fn value(&self) -> Option<&PreferenceLists> {
        match self {
            Self::Promise { accepted: Some((_, lists)), .. } | Self::Accept { lists, .. } => {
                Some(lists)
            }
            _ => None,
        }
    }
}

/// How a pending owner fetches its data. `number` identifies the question, and is never used again,
/// even after a restart.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Stream {
    /// Asks for the data in these token ranges (each without its first position, up to and
    /// including its second), from the item after this one on.
    Ask { number: u64, ranges: Vec<(Token, Token)>, after: Option<ItemKey> },
    /// The next items. The first part also has all promises and proposals in these token ranges.
    /// `is_last`: nothing follows. `whole` and `floor` as in [`Leaves`](super::Sync::Leaves).
    Part {
        number: u64,
        entries: Vec<(ItemKey, Held)>,
        promises: Vec<(ItemKey, Stamp)>,
        proposals: Box<Proposals>,
        is_last: bool,
        whole: bool,
        floor: HybridTime,
    },
    /// A part from a node that keeps change logs: with the replaced versions of all items up to
    /// `last`, and the time from which on each table's are complete.
    WithPast {
        part: Box<Stream>,
        past: Vec<(ItemKey, Version)>,
        since: Vec<(TableName, HybridTime)>,
        last: Option<ItemKey>,
    },
}

/// How a node gets rid of items that it no longer owns.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Strays {
    /// Asks an owner whether it has these versions.
    Offer { entries: Vec<(ItemKey, Vec<Stamp>)> },
    /// The items whose versions the owner has on disk, and the items of which it lacks some.
    Answer { have: Vec<(ItemKey, Vec<Stamp>)>, lack: Vec<ItemKey> },
}
