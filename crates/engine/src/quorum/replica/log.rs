//! Log records that are not durable yet, and the actions that wait for them.
//!
//! This is the node's *log first* rule. A vote says "I will still have this after a crash". So no
//! vote is sent when its record is appended: the vote is kept beside the record as a
//! [`OnceDurable`], and is sent when the disk reports the record as durable. Records become durable
//! in the order in which they were appended. Therefore an action also waits for every earlier
//! record.

use std::collections::VecDeque;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::base::{NodeId, RequestId};
use crate::causality::{Dot, HybridTime, Stamp};
use crate::data::TableName;
use crate::protocol::{Address, Cause, EpochBallot};
use crate::quorum::SavedNode;
use crate::quorum::rounds::VoteRequest;
use crate::ring::Epoch;
use crate::storage::{ItemKey, Record};

/// A record that is not durable yet, why it is written, and the action that waits for it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) struct Appended {
    pub record: Record,
    pub request: Option<RequestId>,
    pub cause: Cause,
    pub then: OnceDurable,
}

/// An action that waits for a record to be durable.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) enum OnceDurable {
    Nothing,
    /// Acknowledge a write.
    Vote {
        coordinator: NodeId,
        request: RequestId,
        epoch: Epoch,
    },
    /// Acknowledge a repair.
    Confirm {
        coordinator: NodeId,
        request: RequestId,
        epoch: Epoch,
    },
    /// Acknowledge the versions that a fallback handed over.
    AckHandoff {
        fallback: NodeId,
        owner: NodeId,
        versions: Arc<[(ItemKey, Dot)]>,
    },
    /// End an exchange that this node initiated.
    EndExchange {
        exchange: u64,
    },
    /// Confirm that the topology in force is durable here.
    AckTopology {
        to: NodeId,
        request: Option<RequestId>,
    },
    /// Send this node's vote on the next topology.
    VoteOnEpoch {
        to: NodeId,
        ballot: EpochBallot,
    },
    /// As a pending owner, ask for the next part of the data.
    StreamOn,
    /// Promise a ballot, and report the item's newest version.
    Promise(Box<VoteRequest>),
    /// Confirm that a version was accepted in a round.
    Accepted(Box<VoteRequest>),
    /// Refuse a ballot, because this higher one is known.
    Preempt(Box<VoteRequest>, Stamp),
    /// Acknowledge the repair of a page, except that of the items that had rounds.
    ConfirmPage {
        coordinator: NodeId,
        request: RequestId,
        epoch: Epoch,
        number: u32,
        in_rounds: Vec<ItemKey>,
    },
}

/// The end of the log: the records that are not durable yet, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) struct LogTail {
    appended: VecDeque<Appended>,
    /// How many of these records belong to rounds of consensus. This follows from them, so it is in
    /// no snapshot.
    #[serde(skip)]
    ballots: usize,
}

impl LogTail {
    pub fn is_empty(&self) -> bool {
        self.appended.is_empty()
    }

    pub fn push(&mut self, appended: Appended) {
        self.ballots += usize::from(appended.record.is_ballot());
        self.appended.push_back(appended);
    }

    /// Removes the oldest record, which is durable now.
    pub fn pop(&mut self) -> Option<Appended> {
        let appended = self.appended.pop_front()?;
        self.ballots -= usize::from(appended.record.is_ballot());
        assert!(self.ballots <= self.appended.len(), "more ballots than records are left");
        Some(appended)
    }

    pub fn records(&self) -> impl DoubleEndedIterator<Item = &Record> {
        self.appended.iter().map(|appended| &appended.record)
    }

    /// Returns the epoch of the newest topology in these records; the lowest one if they have none.
    pub fn newest_epoch(&self) -> Epoch {
        let epochs = self.records().filter_map(|record| match record {
            Record::Topology(lists) => Some(lists.epoch()),
            _ => None,
        });
        epochs.max().unwrap_or_default()
    }

    /// Returns the highest ballot for an item in these records.
    pub fn promised(&self, key: &ItemKey) -> Option<Stamp> {
        // Mostly there are no ballots, which spares the search.
        if self.ballots == 0 {
            return None;
        }
        let of_it = self.records().filter_map(|record| match record {
            Record::Promised { key: about, ballot } | Record::Accepted { key: about, ballot }
                if about == key =>
            {
                Some(*ballot)
            }
            _ => None,
        });
        of_it.max()
    }

    /// Blanks the records about a table, and drops the actions that wait for them.
    pub fn forget(&mut self, table: &TableName) {
        self.appended.iter_mut().for_each(|appended| appended.forget(table));
        self.count_ballots();
    }

    /// Whether this can be genuine. It comes from a snapshot, which may be damaged or forged.
    pub fn is_sound(&self, known: impl Fn(Address) -> bool) -> bool {
        self.appended.iter().all(|appended| appended.is_sound(&known))
    }

    fn count_ballots(&mut self) {
        self.ballots = self.records().filter(|record| record.is_ballot()).count();
    }
}

impl SavedNode {
    /// Blanks the records that are not durable: a snapshot already has them as the end of the log.
    pub fn without_records(mut self) -> Self {
        for appended in &mut self.state.log.appended {
            appended.record = Record::Floor(HybridTime::default());
        }
        self.state.log.count_ballots();
        self
    }

    /// Puts the records from the end of the log back. `None` if their number does not match.
    pub fn with_records(mut self, log: Vec<Record>) -> Option<Self> {
        if log.len() != self.state.log.appended.len() {
            return None;
        }
        for (appended, record) in self.state.log.appended.iter_mut().zip(log) {
            appended.record = record;
        }
        self.state.log.count_ballots();
        Some(self)
    }
}

impl Appended {
    /// Blanks the record if it is about this table, and drops the action that waits for it.
    fn forget(&mut self, table: &TableName) {
        // An exchange or a stream is about many tables. It goes on, or it would never end.
        let ends_something =
            matches!(self.then, OnceDurable::EndExchange { .. } | OnceDurable::StreamOn);
        if self.record.forget(table) && !ends_something {
            self.then = OnceDurable::Nothing;
        }
    }

    fn is_sound(&self, known: impl Fn(Address) -> bool) -> bool {
        let peer = match &self.then {
            OnceDurable::Vote { coordinator, .. }
            | OnceDurable::Confirm { coordinator, .. }
            | OnceDurable::ConfirmPage { coordinator, .. } => Some(coordinator),
            OnceDurable::AckHandoff { fallback, .. } => Some(fallback),
            OnceDurable::AckTopology { to, .. } | OnceDurable::VoteOnEpoch { to, .. } => Some(to),
            OnceDurable::Promise(asked)
            | OnceDurable::Accepted(asked)
            | OnceDurable::Preempt(asked, _) => Some(&asked.proposer),
            OnceDurable::Nothing | OnceDurable::EndExchange { .. } | OnceDurable::StreamOn => None,
        };
        peer.is_none_or(|node| known(Address::Node(*node)))
    }
}
