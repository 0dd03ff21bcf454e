//! The node as proposer: conditional writes, updates and consistent reads, decided by rounds of
//! consensus (CASPaxos, Rystsov 2018). [`crate::consensus`] explains why such rounds are safe.
//!
//! ```text
//!   prepare ──▶ promises, with the newest version
//!                 │    the condition holds      ──▶ accept: the new version    ──▶ written
//!                 │    it does not, or a read   ──▶ accept: the found version  ──▶ return it
//!                 │    the same, already chosen ─────────────────────────────────▶ return it
//!                 └ preempted ──▶ random delay ──▶ prepare, at a higher ballot
//! ```
//!
//! With its answer, the proposer tells the owners which version is chosen: [`super::learner`].
//!
//! **Quorum.** Only owners vote, never fallbacks. A majority of them decides, or W if that is more.
//! So a read with R + W > N also meets what rounds have written. A write's own W can raise that
//! number, but cannot lower it: other requests rely on the cluster's W.
//!
//! **A condition that does not hold** is answered with the version that was found. So this version
//! must be chosen first, exactly as for a read. Otherwise a later round could miss it, and find
//! that the condition had held all the time.
//!
//! **An item that had rounds takes no plain writes.** A put or delete then becomes a round without
//! a condition. Like an update, it takes effect at most once: [`super::fate`].

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::fate::{LastVotes, PendingWrite};
use crate::base::{Mutation, NodeId, RequestId, VirtualTime, mutated};
use crate::causality::{HybridTime, Stamp};
use crate::consensus::Proposal;
use crate::protocol::{
    Action, Address, Body, ClientRequest, Effects, MessageKind, NodeSettings, Note, PromiseContent,
    Timestamps, Vote,
};
use crate::quorum::Node;
use crate::quorum::coordinator::{Seat, Tally};
use crate::quorum::pages::Paging;
use crate::quorum::request::{Operation, VotingStage};
use crate::storage::{ItemKey, Version};

/// A request that is decided by rounds, and its present attempt.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) struct Attempt {
    pub tally: Tally,
    pub proposal: Proposal<Stamp, Version>,
    /// The newest version of each owner that has promised.
    pub reported: Vec<Stamp>,
    pub phase: Phase,
    /// The highest ballot that has preempted this attempt.
    pub preempted_by: Option<Stamp>,
    /// The time at which a preempted attempt stops waiting for the remaining owners.
    pub patience: Option<VirtualTime>,
    /// How many attempts have failed before.
    pub earlier: u8,
    /// Whether the request has ever proposed its own write.
    pub has_proposed: bool,
    /// The request's own versions that an owner may have stored.
    pub pending: Vec<PendingWrite>,
    /// The owners that have refused the plain write with which the request began.
    pub refused_plain: Vec<NodeId>,
    pub votes: LastVotes,
    /// The request's own earlier version, if the found version was made from it. Then the request
    /// is done once the found version is chosen.
    pub made: Option<PendingWrite>,
    /// The consistent page that needs this round, as one of its items is undecided.
    pub page: Option<Box<Paging>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) enum Phase {
    Preparing,
    /// Asks for votes for this version. `is_own`: it is the request's own write, not the version
    /// that was found.
    Accepting {
        version: Version,
        is_own: bool,
    },
    /// The next attempt begins at this time.
    Waiting {
        until: VirtualTime,
    },
    /// The first attempt begins after another round of this node about the same item.
    Queued,
}

impl Attempt {
    pub(super) fn new(tally: Tally, ballot: Stamp) -> Self {
        Self {
            tally,
            proposal: Proposal::new(ballot),
            reported: Vec::new(),
            phase: Phase::Preparing,
            preempted_by: None,
            patience: None,
            earlier: 0,
            has_proposed: false,
            pending: Vec::new(),
            refused_plain: Vec::new(),
            votes: LastVotes::default(),
            made: None,
            page: None,
        }
    }

    /// Adds what an owner has reported with its promise. Returns the stamp of its version.
    pub(super) fn add_promise(&mut self, content: PromiseContent) -> Option<Stamp> {
        let PromiseContent { version, accepted, lineage } = content;
        let stamp = version.as_ref().map(|version| version.stamp);
        self.reported.extend(stamp);
        self.proposal.promised(version.map(|version| (version.stamp, version)), accepted);
        self.votes.add(stamp, accepted, lineage);
        stamp
    }

    /// The kind of message that asks for votes.
    pub fn asks_with(&self) -> MessageKind {
        match self.phase {
            Phase::Preparing | Phase::Waiting { .. } | Phase::Queued => MessageKind::Prepare,
            Phase::Accepting { .. } => MessageKind::Accept,
        }
    }

    /// Returns the message that asks an owner for its vote, or `None` while no votes are needed.
    pub fn question(&self, key: ItemKey) -> Option<Body> {
        match &self.phase {
            Phase::Preparing => Some(Body::Prepare { key, ballot: self.proposal.ballot() }),
            Phase::Accepting { version, .. } => {
                let lineage = version.lineage().cloned().unwrap_or_default();
                Some(Body::Accept { key, version: version.clone(), lineage })
            }
            Phase::Waiting { .. } | Phase::Queued => None,
        }
    }

    /// Whether this can be genuine: a snapshot may be damaged or forged.
    pub fn is_sound(
        &self,
        known: impl Fn(Address) -> bool,
        possible: impl Fn(&ClientRequest) -> bool,
    ) -> bool {
        let mut pending = self.pending.iter().flat_map(|own| own.owners.iter().flatten());
        // An attempt that waits may have asked one owner more, while the token range changed hands.
        let most = self.tally.quorum().asked().saturating_add(1);
        self.tally.is_sound()
            && self.proposal.votes_for_found() <= most
            && pending.all(|owner| known(Address::Node(*owner)))
            && self.page.as_ref().is_none_or(|page| page.is_sound(known, possible))
    }
}

impl NodeSettings {
    /// Returns how many of `asked` owners decide in a round: a majority, or W if that is more.
    pub(in crate::quorum) fn votes_in_round(&self, asked: usize) -> u8 {
        let majority = asked as u8 / 2 + 1;
        let fewer = u8::from(mutated(Mutation::MinorityDecides) && majority > 1);
        majority.max(self.w.min(asked as u8)) - fewer
    }

    /// Whether any set of this many votes among `n` owners overlaps the quorum of every round.
    pub(in crate::quorum) fn meets_rounds(&self, votes: u8, n: usize) -> bool {
        !self.is_sloppy() && usize::from(votes + self.votes_in_round(n)) > n
    }
}

impl Node {
    /// Returns an empty tally of all owners. While the token range moves, the tally needs a quorum
    /// of the old owners and one of the new owners.
    pub(super) fn round_tally(&self, client_request: &ClientRequest) -> Tally {
        let usual = || self.settings.votes_in_round(self.lists.n());
        let needed = self.raised_quorum(client_request).unwrap_or_else(usual);
        self.tally_of_owners(&client_request.key, needed)
    }

    /// Returns a write's own W, if that is more than the votes of other rounds.
    pub(super) fn raised_quorum(&self, client_request: &ClientRequest) -> Option<u8> {
        let n = self.lists.n();
        let own = client_request.overrides.w?.min(n as u8);
        let is_raised = client_request.action.is_write() && own > self.settings.votes_in_round(n);
        (is_raised && !mutated(Mutation::OwnQuorumIgnored)).then_some(own)
    }

    pub(super) fn tally_of_owners(&self, key: &ItemKey, needed: u8) -> Tally {
        let mut swap = self.lists.swap_at(key.position);
        if mutated(Mutation::PendingOwnerForgotten) {
            swap = None;
        }
        let owners = self.owners(key).iter().copied().chain(swap.map(|swap| swap.joins));
        Tally::joint(owners.map(Seat::of_owner).collect(), needed, swap)
    }

    /// Whether a request is decided by a round: because it depends on the item's current version,
    /// or because there were rounds about the item before.
    pub(in crate::quorum) fn goes_by_rounds(&self, client_request: &ClientRequest) -> bool {
        client_request.action.depends_on_found()
            // An eventually consistent read may return an older version, so it needs no round.
            || client_request.action != Action::Get
                && self.has_ballots(&client_request.key)
                && !mutated(Mutation::PlainWritesTaken)
    }

    /// Coordinates a request that is decided by a round.
    pub(in crate::quorum) fn coordinate_round(
        &mut self,
        reply_to: Address,
        deadline: VirtualTime,
        request: RequestId,
        client_request: Arc<ClientRequest>,
        effects: &mut Effects,
    ) {
        let above = client_request.action.commit();
        let stage = self.first_attempt(&client_request, above, effects);
        let quorum = stage.tally().quorum();
        let (needed, owners) = (quorum.needed(), || self.owners(&client_request.key).to_vec());
        effects.note(|| Note::Coordinates { request, owners: owners(), needed });
        if !client_request.action.depends_on_found() {
            effects.note(|| Note::TurnsToRound { request, replica: self.id, stamp: None });
        }
        let (epoch, fallbacks) = (self.lists.epoch(), Vec::new());
        let operation = Operation { reply_to, deadline, client_request, epoch, stage, fallbacks };
        self.state.operations.insert(request, operation);
        self.prepare_in_turn(request, effects);
    }

    /// Returns the first attempt of a request. Its ballot must be higher than `above`, which is the
    /// stamp of the request's own plain write, or of a transaction's commit.
    pub(in crate::quorum) fn first_attempt(
        &mut self,
        client_request: &ClientRequest,
        above: Option<Stamp>,
        effects: &mut Effects,
    ) -> VotingStage {
        let ballot = self.new_ballot(&client_request.key, above, effects);
        // The plain write, which came before the round, may have reached an owner.
        let has_proposed = above.is_some();
        let attempt =
            Attempt { has_proposed, ..Attempt::new(self.round_tally(client_request), ballot) };
        VotingStage::Round(Box::new(attempt))
    }

    /// Returns a ballot above everything that this node knows of the item.
    pub(super) fn new_ballot(
        &mut self,
        key: &ItemKey,
        above: Option<Stamp>,
        effects: &mut Effects,
    ) -> Stamp {
        let highest = self.acceptor(key).highest().max(above).map(|stamp| stamp.time);
        // The ballot becomes the stamp of the chosen version. So its time comes from the same clock
        // as the stamps of plain writes.
        let clock = self.time.clock;
        let time = match self.settings.modes.timestamps {
            Timestamps::Hlc => {
                self.state.stamps.clock.observe(highest.unwrap_or_default());
                let time = self.state.stamps.clock.tick(clock);
                effects.clock = time;
                time
            }
            Timestamps::Quorum => {
                let clock_us = highest.unwrap_or_default().clock_us();
                HybridTime::of_clock(clock_us.saturating_add(1))
            }
            Timestamps::Wall | Timestamps::Arrival => {
                clock.max(highest.map_or(HybridTime::default(), HybridTime::next))
            }
        };
        // A snapshot may contain the highest possible time, and no ballot can be above that.
        let is_above = |highest| time > highest || highest.clock_us() == u64::MAX;
        debug_assert!(highest.is_none_or(is_above), "a ballot is not above those that are known");
        Stamp { time, dot: self.state.stamps.next_dot(self.id, self.expires) }
    }

    /// Turns a plain write or a consistent read into a round, because `replica` knows of earlier
    /// rounds about the item.
    pub(in crate::quorum) fn turn_to_round(
        &mut self,
        replica: NodeId,
        request: RequestId,
        effects: &mut Effects,
    ) {
        let Some(operation) = self.operation_in_time(request) else { return };
        let Operation { stage, client_request, .. } = operation;
        let written = match stage {
            VotingStage::Writing { version, .. } => Some(version.clone()),
            VotingStage::Reading(_) => None,
            VotingStage::Repairing { .. } if client_request.action == Action::GetConsistent => None,
            VotingStage::Round(attempt) => return attempt.refused_plain.push(replica),
            _ => return,
        };
        let is_waiting = stage.tally().waiting().iter().any(|seat| seat.replica == replica);
        // The request is decided without this replica.
        if !is_waiting || !stage.tally().is_open() {
            return self.lose_vote(replica, request, Vote::Preempted, effects);
        }
        let client_request = Arc::clone(client_request);
        let stamp = written.as_ref().map(|version| version.stamp);
        effects.note(|| Note::TurnsToRound { request, replica, stamp });
        // Some replicas may have stored the plain write already. So the round needs a higher
        // ballot, and must find out whether that write has taken effect.
        let mut stage = self.first_attempt(&client_request, stamp, effects);
        if let VotingStage::Round(attempt) = &mut stage {
            attempt.pending.extend(written.map(PendingWrite::plain));
            attempt.refused_plain.push(replica);
        }
        self.operation_mut(request).stage = stage;
        self.prepare_in_turn(request, effects);
    }
}
