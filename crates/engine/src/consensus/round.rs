//! One ballot, from prepare to accept, with its votes counted.

use serde::{Deserialize, Serialize};

use crate::base::{Mutation, NodeId, mutated};

/// A ballot for registers whose values have no stamps: a number, with the proposer as tie-breaker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Ballot {
    pub number: u64,
    pub proposer: NodeId,
}

impl Ballot {
    /// Returns a ballot of this proposer above the highest one that it knows of.
    pub fn above(highest: Option<Ballot>, proposer: NodeId) -> Self {
        Self { number: highest.map_or(1, |highest| highest.number + 1), proposer }
    }
}

/// State of a round after a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// More votes are needed, or the round was decided before.
    Open,
    /// A majority has promised: the proposer may read the found value, and propose.
    Promised,
    /// A majority has accepted: the value is chosen.
    Chosen,
    /// A majority is no longer possible. The proposed value may still be chosen later, if another
    /// proposer finds it.
    Lost,
}

/// A proposer's round among acceptors with one vote each.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Round<B, V> {
    proposal: Proposal<B, V>,
    proposed: Option<V>,
    /// Acceptors that have not voted in this phase.
    waiting: Vec<NodeId>,
    asked: Vec<NodeId>,
    votes: usize,
    /// The highest ballot for which an acceptor refused this one.
    preempted_by: Option<B>,
}

impl<B: Copy + Ord, V: Clone> Round<B, V> {
    /// Starts a round. The caller asks all `acceptors` for their promise.
    pub fn new(ballot: B, acceptors: Vec<NodeId>) -> Self {
        Self {
            proposal: Proposal::new(ballot),
            proposed: None,
            waiting: acceptors.clone(),
            asked: acceptors,
            votes: 0,
            preempted_by: None,
        }
    }

    pub fn ballot(&self) -> B {
        self.proposal.ballot()
    }

    /// The value with the highest ballot that any promise reported.
    pub fn found(&self) -> Option<&V> {
        self.proposal.found().map(|(_, value)| value)
    }

    /// The proposed value, after [`Self::propose`].
    pub fn proposed(&self) -> Option<&V> {
        self.proposed.as_ref()
    }

    /// The ballot that the next attempt must exceed, if an acceptor refused this one.
    pub fn preempted_by(&self) -> Option<B> {
        self.preempted_by
    }

    /// Number of votes that decide.
    pub fn majority(&self) -> usize {
        self.asked.len() / 2 + 1
    }

    /// Counts an acceptor's promise, with the value that it has and the ballot that it last voted
    /// for.
    pub fn promised(&mut self, by: NodeId, reported: Option<(B, V)>, voted: Option<B>) -> Outcome {
        if self.proposed.is_some() || !self.take(by) {
            return Outcome::Open;
        }
        self.proposal.promised(reported, voted);
        self.count(Outcome::Promised)
    }

    /// Proposes a value to all acceptors, after [`Outcome::Promised`]. The value must be the found
    /// one or be made from it: the found one may already be chosen.
    pub fn propose(&mut self, value: V) {
        assert!(self.votes >= self.majority(), "a value is proposed without a majority's promise");
        self.proposed = Some(value);
        self.waiting = self.asked.clone();
        self.votes = 0;
    }

    /// Counts an acceptor's vote for the proposed value.
    pub fn accepted(&mut self, by: NodeId) -> Outcome {
        if self.proposed.is_none() || !self.take(by) {
            return Outcome::Open;
        }
        self.count(Outcome::Chosen)
    }

    /// Counts an acceptor's refusal because of a higher ballot.
    pub fn preempted(&mut self, by: NodeId, higher: B) -> Outcome {
        self.preempted_by = self.preempted_by.max(Some(higher));
        self.lost(by)
    }

    /// Gives up on an acceptor's vote.
    pub fn lost(&mut self, by: NodeId) -> Outcome {
        let missing = self.majority().saturating_sub(self.votes);
        // Report the loss once: when this vote makes a majority impossible, and not for later ones.
        let was_open = missing > 0 && self.waiting.len() >= missing;
        match self.take(by) && was_open && self.waiting.len() < missing {
            true => Outcome::Lost,
            false => Outcome::Open,
        }
    }

    fn take(&mut self, voter: NodeId) -> bool {
        let place = self.waiting.iter().position(|node| *node == voter);
        place.is_some_and(|place| {
            self.waiting.remove(place);
            true
        })
    }

    fn count(&mut self, reached: Outcome) -> Outcome {
        self.votes += 1;
        match self.votes == self.majority() {
            true => reached,
            false => Outcome::Open,
        }
    }
}

/// A proposer's ballot, and the value with the highest ballot that any promise reported.
///
/// It does not count the promises: the caller knows how many it needs, and makes sure that no
/// acceptor votes twice.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Proposal<B, V> {
    ballot: B,
    found: Option<(B, V)>,
    /// Number of promises from acceptors that voted for the found value.
    votes: u8,
}

impl<B: Copy + Ord, V> Proposal<B, V> {
    pub fn new(ballot: B) -> Self {
        Self { ballot, found: None, votes: 0 }
    }

    pub fn ballot(&self) -> B {
        self.ballot
    }

    /// Records a promise: the acceptor's value, and the ballot that it last voted for. (An acceptor
    /// may have dropped a value, such as a collected tombstone, and still remember its vote for
    /// it.)
    pub fn promised(&mut self, reported: Option<(B, V)>, voted: Option<B>) {
        if mutated(Mutation::PromisesIgnored) && self.found.is_some() {
            return;
        }
        let of = |value: &Option<(B, V)>| value.as_ref().map(|(ballot, _)| *ballot);
        if of(&reported) > of(&self.found) {
            self.found = reported;
            self.votes = 0;
        }
        self.votes += u8::from(voted.is_some() && voted == of(&self.found));
    }

    /// The value with the highest ballot: a new value must be made from it.
    pub fn found(&self) -> Option<&(B, V)> {
        self.found.as_ref()
    }

    /// Number of promises from acceptors that voted for the found value, counted since it was first
    /// reported. If these are a majority, the value is chosen. Other acceptors may have voted for
    /// it too.
    pub fn votes_for_found(&self) -> u8 {
        self.votes
    }
}
