//! The node as acceptor: an owner's votes in rounds of consensus about an item.
//!
//! ```text
//!   prepare b ─▶ appends "promised b"      ── durable ─▶  promise, and the version held by then
//!   accept v@b ▶ appends v and "voted b"   ── durable ─▶  accepted
//!   anything below what it promised        ── durable ─▶  preempted
//! ```
//!
//! An accepted version is only a *proposal*, until [`super::learner`] finds it chosen.
//!
//! An owner obeys a promise as soon as it has appended the record. It sends the promise once that
//! record is durable, and reads the item's version only then. So the promise reports every version
//! that was appended before it.
//!
//! A refusal also waits until its reason is durable. The proposer may conclude from a refusal that
//! this owner will never accept its version, and that must remain true after a crash.

use serde::{Deserialize, Serialize};

use crate::base::{Mutation, NodeId, RequestId, VirtualTime, invariant, mutated};
use crate::causality::{Dot, HybridTime, Stamp};
use crate::consensus::{Acceptor, Lineage};
use crate::protocol::{Body, Cause, Effects, Note, PromiseContent, RoundStep};
use crate::quorum::Node;
use crate::quorum::replica::{OnceDurable, ReplicaStore};
use crate::storage::{ItemKey, Proposals, Record, Version};

/// A proposer's request for a vote.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) struct VoteRequest {
    pub proposer: NodeId,
    /// `None` in a round in the background.
    pub request: Option<RequestId>,
    pub key: ItemKey,
    pub ballot: Stamp,
}

/// The last version that an owner has accepted of an item, if any, and its lineage. A plain version
/// may have replaced it in the store.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) struct LastVote {
    ballot: Option<Stamp>,
    lineage: Lineage<Stamp>,
    pub(super) at: VirtualTime,
}

/// An owner's refusal to vote at a ballot.
#[derive(Clone, Copy, Debug)]
pub(in crate::quorum) struct Refusal {
    pub ballot: Stamp,
    /// The higher ballot that it knows of.
    pub highest: Stamp,
    /// Whether the owner has accepted nothing at the refused ballot. In that case it never will.
    pub never: bool,
}

impl ReplicaStore {
    /// Returns the promises about some items, for a node that has lost or never had them.
    pub fn promises(&self, is_wanted: impl Fn(&ItemKey) -> bool) -> Vec<(ItemKey, Stamp)> {
        let all = self.ballots().iter().filter(|(key, _)| is_wanted(key));
        let promised = all.filter_map(|(key, ballots)| Some((key.clone(), ballots.promised?)));
        // A crash can keep a proposal, and lose the vote for it.
        let is_alone = |key: &ItemKey| is_wanted(key) && self.promised(key).is_none();
        let proposed = self.proposals().highest().filter(|(key, _)| is_alone(key));
        promised.chain(proposed.map(|(key, version)| (key.clone(), version.stamp))).collect()
    }
}

impl Node {
    /// Whether there were rounds about an item, as far as this node knows. Such an item takes no
    /// plain writes.
    pub(in crate::quorum) fn has_ballots(&self, key: &ItemKey) -> bool {
        let is_known = !self.store.ballots().is_empty() && self.store.ballots().get(key).is_some();
        // Promises bind from the moment they are appended, so pending records count as well.
        is_known
            || self.state.log.promised(key).is_some()
            || !self.store.proposals().of(key).is_empty()
    }

    /// Returns this node's state as an acceptor: the highest ballot that it has promised for an
    /// item, and the highest stamp that it holds.
    ///
    /// After collecting tombstones or releasing ballots, the node remembers only their highest
    /// time. That time counts as a promise, because a lower ballot could be older than a collected
    /// tombstone.
    pub(in crate::quorum) fn acceptor(&self, key: &ItemKey) -> Acceptor<Stamp, ()> {
        let promised = self.store.promised(key).max(self.state.log.promised(key));
        let floor = self.store.floor();
        // The lowest stamp above all tombstones that were collected here.
        let dot = Dot { node: NodeId(0), incarnation: Default::default(), counter: 0 };
        let above = (floor > HybridTime::default()).then(|| Stamp { time: floor.next(), dot });
        let accepted = self.store.highest(key).map(|version| (version.stamp, ()));
        Acceptor::new(promised.max(above), accepted)
    }

    /// Handles a proposer's request for a promise.
    pub(in crate::quorum) fn take_prepare(&mut self, asked: VoteRequest, effects: &mut Effects) {
        // This owner may have promised a higher ballot before it lost its disk.
        if !self.is_disk_intact() {
            return self.tell_vote(&asked, Body::Rebuilding, effects);
        }
        let VoteRequest { request, key, ballot, .. } = asked.clone();
        if let Err(highest) = self.acceptor(&key).prepare(ballot) {
            return self.refuse(Box::new(asked), highest, effects);
        }
        if !self.has_ballots(&key) {
            self.state.last_votes.insert(key.clone(), LastVote::default());
        }
        // The log comes first. An owner that forgets a promise could help a second proposer to win.
        let then = OnceDurable::Promise(Box::new(asked));
        self.append(Record::Promised { key, ballot }, request, Cause::Round, then, effects);
    }

    /// Handles a proposer's request to accept a version.
    pub(in crate::quorum) fn take_accept(
        &mut self,
        asked: VoteRequest,
        (version, lineage): (Version, Lineage<Stamp>),
        effects: &mut Effects,
    ) {
        if !self.is_disk_intact() {
            return self.tell_vote(&asked, Body::Rebuilding, effects);
        }
        let VoteRequest { request, key, ballot, .. } = asked.clone();
        if let Err(highest) = self.acceptor(&key).accept(ballot, ()) {
            return self.refuse(Box::new(asked), highest, effects);
        }
        let record = match mutated(Mutation::ProposalStored) {
            false => Record::Proposed { key: key.clone(), version },
            true => Record::Own { key: key.clone(), version },
        };
        self.append(record, request, Cause::Round, OnceDurable::Nothing, effects);
        // The last vote is kept only in memory. After a restart, this owner does not know which
        // accepted version a plain write has replaced.
        let vote = LastVote { ballot: Some(ballot), lineage, at: self.time.now };
        self.state.last_votes.insert(key.clone(), vote);
        // The vote is appended after the version. So once the vote is durable, the version is too.
        let then = OnceDurable::Accepted(Box::new(asked));
        self.append(Record::Accepted { key, ballot }, request, Cause::Round, then, effects);
    }

    /// Refuses to vote, once everything appended so far is durable.
    fn refuse(&mut self, vote_request: Box<VoteRequest>, highest: Stamp, effects: &mut Effects) {
        self.once_durable(OnceDurable::Preempt(vote_request, highest), effects);
    }

    /// Sends a promise that is durable. If the owner has taken a version above its ballot in the
    /// meantime, refuses instead.
    pub(in crate::quorum) fn tell_promise(
        &mut self,
        vote_request: &VoteRequest,
        effects: &mut Effects,
    ) {
        let &VoteRequest { request, ref key, ballot, .. } = vote_request;
        // Everything that was appended before the promise is in the store by now.
        let version = self.store.highest(key).cloned();
        let last_vote = self.state.last_votes.get(key);
        let stamp = version.as_ref().map(|version| version.stamp);
        if let Some(highest) = stamp.max(last_vote.and_then(|vote| vote.ballot))
            && highest > ballot
        {
            return self.refuse(Box::new(vote_request.clone()), highest, effects);
        }
        invariant!(
            self.store.promised(key) >= Some(ballot),
            "{} promises before it is durable",
            self.id
        );
        if let Some(request) = request {
            effects.note(|| Note::Promised { request, ballot });
        }
        let accepted = self.store.ballots().get(key).and_then(|ballots| ballots.accepted);
        // A vote no longer counts once this owner has agreed to the release of the item's ballots.
        let accepted = accepted.filter(|_| last_vote.is_none_or(|it| it.ballot.is_some()));
        let lineage = last_vote.filter(|it| it.ballot == accepted).map(|it| it.lineage.clone());
        let content = Box::new(PromiseContent { version, accepted, lineage });
        self.tell_vote(vote_request, Body::Promise { ballot, content }, effects);
    }

    /// Sends a refusal.
    pub(in crate::quorum) fn tell_preempted(
        &mut self,
        vote_request: &VoteRequest,
        highest: Stamp,
        effects: &mut Effects,
    ) {
        let &VoteRequest { ref key, ballot, .. } = vote_request;
        invariant!(highest >= ballot, "{} refuses {ballot} for the lower {highest}", self.id);
        let never = self.store.ballots().get(key).unwrap_or_default().never_accepted(ballot);
        let body = Body::Preempted { ballot, highest, never };
        self.tell_vote(vote_request, body, effects);
    }

    /// Sends a vote, or the refusal of one, to its proposer.
    pub(in crate::quorum) fn tell_vote(
        &mut self,
        asked: &VoteRequest,
        vote: Body,
        effects: &mut Effects,
    ) {
        let step = match (asked.request, vote) {
            (Some(request), vote) => {
                return self.send_or_handle(asked.proposer, request, vote, effects);
            }
            (None, Body::Promise { ballot, content }) => RoundStep::Promise { ballot, content },
            (None, Body::Accepted { ballot }) => RoundStep::Accepted { ballot },
            (None, Body::Preempted { ballot, highest, .. }) => {
                RoundStep::Preempted { ballot, highest }
            }
            // A round in the background is repeated if votes are missing.
            (None, _) => return,
        };
        self.send_round_step(asked.proposer, asked.key.clone(), step, effects);
    }

    /// Refuses a plain write or a consistent read of an item that had rounds. Returns false if the
    /// item had no round, and the request may go on.
    ///
    /// A round sees only the versions that its promises report. Owners outside its quorum could
    /// acknowledge a plain write that the round never sees. A consistent read is refused too,
    /// because its repair is a plain write.
    pub(in crate::quorum) fn refuses_plain(
        &mut self,
        coordinator: NodeId,
        request: RequestId,
        key: &ItemKey,
        effects: &mut Effects,
    ) -> bool {
        if mutated(Mutation::PlainWritesTaken) || !self.has_ballots(key) {
            return false;
        }
        self.send_or_handle(coordinator, request, Body::NeedsConsensus, effects);
        true
    }

    /// Adopts the promises and proposals of a peer: those that this node may have lost with its disk,
    /// or those for a range that it is about to own.
    pub(in crate::quorum) fn take_promises(
        &mut self,
        peer: NodeId,
        promises: Vec<(ItemKey, Stamp)>,
        proposals: &Proposals,
        effects: &mut Effects,
    ) {
        for (key, version) in proposals.iter() {
            let record = Record::Proposed { key: key.clone(), version: version.clone() };
            self.append(record, None, Cause::AntiEntropy, OnceDurable::Nothing, effects);
        }
        if mutated(Mutation::PromisesNotRebuilt) {
            return;
        }
        let count = promises.len() as u32;
        effects.note(|| Note::LearnsPromises { peer, count });
        for (key, ballot) in promises {
            // This node may have voted up to that ballot before it lost its disk. So may the
            // range's former owner.
            if self.state.last_votes.get(&key).is_some_and(|vote| vote.ballot < Some(ballot)) {
                self.state.last_votes.remove(&key);
            }
            let record = Record::Promised { key, ballot };
            self.append(record, None, Cause::AntiEntropy, OnceDurable::Nothing, effects);
        }
    }
}
