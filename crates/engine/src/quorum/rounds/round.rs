//! The node as proposer: rounds about one item, one after the other, until a version is chosen or
//! the deadline has passed. `attempt` explains what they are for.
//!
//! ```text
//!   prepare ─▶ count_promise ─▶ decide ─▶ propose ─▶ count_accepted ─▶ answer, tell_chosen
//!      ▲             │                                    │
//!      │             └────────── count_preempted ─────────┘
//!      └─ propose_again ◀─ random delay ◀─ lose_round
//! ```

use std::sync::Arc;

use super::acceptor::Refusal;
use super::attempt::{Attempt, Phase};
use super::fate::{Fate, LastVotes, PendingWrite};
use crate::base::{Duration, Mutation, NodeId, RequestId, invariant, mutated};
use crate::causality::Stamp;
use crate::consensus::Proposal;
use crate::data::Item;
use crate::protocol::{
    Answer, Effects, Failure, Note, PromiseContent, QuorumMode, Shortfall, Vote, WriteOutcome,
};
use crate::quorum::Node;
use crate::quorum::request::{Operation, VotingStage};
use crate::storage::{RoundMark, Version};

/// The next step of a round, after enough owners have promised.
enum Decision {
    /// Propose the version that was found again.
    Again(Version),
    /// Propose the found version again. It was made from `made`, the request's own earlier version.
    Made { version: Version, made: PendingWrite },
    /// Propose the request's own write.
    Own(Version, OwnWrite),
    /// Answer without a proposal.
    Answer(Answer),
}

/// The parts of a [`PendingWrite`] that its version does not show.
struct OwnWrite {
    made_as: Stamp,
    before: Option<Arc<Item>>,
}

impl Node {
    /// Phase 1 of an attempt: asks all owners to promise its ballot.
    pub(in crate::quorum) fn prepare(&mut self, request: RequestId, effects: &mut Effects) {
        let VotingStage::Round(attempt) = &self.operation(request).stage else { return };
        let ballot = attempt.proposal.ballot();
        let (needed, w) = (attempt.tally.quorum().needed(), self.settings.w);
        let is_strict = self.settings.modes.quorum == QuorumMode::Strict;
        // If this quorum overlaps every quorum of a plain write, some owner that has promised will
        // refuse that write.
        let is_exclusive = is_strict && needed + w > attempt.tally.quorum().asked();
        effects.note(|| Note::Prepares { request, ballot, needed, is_exclusive });
        self.ask_all(request, effects);
    }

    /// Begins another attempt after the ring has changed. The votes of the previous attempt no
    /// longer count.
    pub(in crate::quorum) fn rerun_round(&mut self, request: RequestId, effects: &mut Effects) {
        let epoch = self.lists.epoch();
        let tally = self.round_tally(&self.operation(request).client_request);
        let operation = self.operation_mut(request);
        operation.epoch = epoch;
        let VotingStage::Round(attempt) = &mut operation.stage else { return };
        attempt.tally = tally;
        // Otherwise the attempt has not begun, and will ask the new owners when it does.
        if !matches!(attempt.phase, Phase::Waiting { .. } | Phase::Queued) {
            self.begin_attempt(request, effects);
        }
    }

    /// Returns the attempt if it is at this ballot, and the deadline has not passed. Votes at other
    /// ballots are late answers to earlier attempts.
    fn attempt_at(&mut self, request: RequestId, ballot: Stamp) -> Option<&mut Attempt> {
        match &mut self.operation_in_time(request)?.stage {
            VotingStage::Round(attempt) if attempt.proposal.ballot() == ballot => Some(attempt),
            _ => None,
        }
    }

    /// Counts an owner's promise. After the last one needed, decides how the round goes on.
    pub(in crate::quorum) fn count_promise(
        &mut self,
        owner: NodeId,
        request: RequestId,
        ballot: Stamp,
        content: PromiseContent,
        effects: &mut Effects,
    ) {
        let Some(attempt) = self.attempt_at(request, ballot) else { return };
        // This promise came after the quorum. It must not count as a vote for the proposed version,
        // which has the same ballot.
        if !matches!(attempt.phase, Phase::Preparing) {
            return;
        }
        let Some((_, vote, reached)) = attempt.tally.voted(owner) else { return };
        let stamp = attempt.add_promise(content);
        // If no owner has reported a version, nothing was chosen. The proposer then continues from
        // its own earlier version. Otherwise a later round could choose that version after the
        // client has its response.
        if reached
            && attempt.proposal.found().is_none()
            && let Some(PendingWrite { version, .. }) = attempt.pending.last()
        {
            attempt.proposal.promised(Some((version.stamp, version.clone())), None);
        }
        self.note_vote(request, owner, vote, stamp, effects);
        self.limit_wait(request);
        if reached {
            match self.decide(request, effects) {
                Decision::Again(version) => self.propose(request, version, None, effects),
                Decision::Made { version, made } => {
                    if let VotingStage::Round(attempt) = &mut self.operation_mut(request).stage {
                        attempt.made = Some(made);
                    }
                    self.propose(request, version, None, effects);
                }
                Decision::Own(version, own) => self.propose(request, version, Some(own), effects),
                Decision::Answer(answer) => self.answer(request, answer, effects),
            }
        }
        self.forget_if_settled(request, effects);
    }

    /// Decides how a round goes on after enough owners have promised.
    fn decide(&mut self, request: RequestId, effects: &mut Effects) -> Decision {
        let Operation { client_request, stage, .. } = self.operation(request);
        let VotingStage::Round(attempt) = stage else {
            unreachable!("promises are counted in a round")
        };
        let ballot = attempt.proposal.ballot();
        let found = attempt.proposal.found().map(|(_, version)| version);
        let stamp = found.map(|version| version.stamp);
        let own = |item, transaction, own| {
            let mark = RoundMark { transaction, ..RoundMark::default() }.stored();
            Decision::Own(Version { mark, ..Version::new(ballot, item) }, own)
        };
        // The proposer first checks whether the write has taken effect, so that it is not applied
        // twice.
        let is_careless =
            mutated(Mutation::PlainWriteAppliedAgain) && !client_request.action.depends_on_found();
        if let Some(found) = found.filter(|_| !is_careless) {
            match attempt.fate_in(found) {
                // This request's version is still the newest one. It is proposed again, unchanged.
                Fate::Newest(PendingWrite { made_as, before, .. }) => {
                    let write = OwnWrite { made_as: *made_as, before: before.clone() };
                    return own(found.item.clone(), found.transaction().cloned(), write);
                }
                // Another write has followed it. Once that one is chosen, this request is done, too.
                Fate::Included(made) => {
                    let version = Version { stamp: ballot, ..found.clone() };
                    return Decision::Made { version, made: made.clone() };
                }
                Fate::Unknown => {
                    let failure = Failure::Overtaken;
                    effects.note(|| Note::Missed { request, failure });
                    return Decision::Answer(Answer::Failed(failure));
                }
                Fate::NotIncluded => {}
            }
        }
        let schema = self.settings.tables.get(client_request.key.table());
        match client_request.action.outcome(found, schema, self.time.now) {
            Some(WriteOutcome::Write(item, transaction)) => {
                let before = found.and_then(|found| found.item.clone());
                return own(item, transaction, OwnWrite { made_as: ballot, before });
            }
            // A read may have returned this write, so it is too late to refuse it. The write
            // replaces the lock, as it would have done if it had reached the owner before the lock.
            Some(WriteOutcome::Locked) if self.may_be_stored(&client_request.key, attempt) => {
                let item = client_request.action.item().cloned();
                return own(item, None, OwnWrite { made_as: ballot, before: None });
            }
            Some(WriteOutcome::Locked) => effects.note(|| Note::IsLocked { request }),
            Some(WriteOutcome::ConditionFalse) => {
                effects.note(|| Note::ConditionFalse { request, found: stamp });
            }
            Some(WriteOutcome::Rejected(_)) => {
                effects.note(|| Note::CannotChange { request, found: stamp });
            }
            Some(WriteOutcome::Seen) | None => {}
        }
        // There is nothing to write, so the answer is the found version. That version must be
        // chosen first, or a later round could miss it. If a majority has accepted it, it is chosen
        // already.
        //
        // It is proposed again in two cases, even with such a majority. First, while the token
        // range moves, the votes were not counted for its old and new owners separately. Second, an
        // owner may have stored an earlier version of this request. A later round could choose that
        // version after the refusal, unless a majority now votes at a higher ballot.
        let is_in_one_list = self.lists.swap_at(client_request.key.position).is_none();
        let votes = attempt.proposal.votes_for_found();
        let is_chosen = is_in_one_list
            && (attempt.pending.is_empty() || mutated(Mutation::RefusedWriteKept))
            && votes >= attempt.tally.quorum().needed()
            || !client_request.action.is_write() && mutated(Mutation::FoundNotProposed);
        match found {
            Some(found) if !is_chosen => {
                Decision::Again(Version { stamp: ballot, ..found.clone() })
            }
            found => {
                effects.note(|| Note::FoundChosen { request, found: stamp });
                Decision::Answer(client_request.action.answer_without_write(
                    found,
                    schema,
                    self.time.now,
                ))
            }
        }
    }

    /// Phase 2 of an attempt: asks all owners to accept a version. Without `own`, it has the content
    /// of the version that was found.
    fn propose(
        &mut self,
        request: RequestId,
        version: Version,
        own: Option<OwnWrite>,
        effects: &mut Effects,
    ) {
        let Operation { client_request, stage, .. } = self.operation(request);
        let VotingStage::Round(attempt) = stage else { return };
        assert!(attempt.phase == Phase::Preparing, "{request} proposes twice at one ballot");
        let (key, ballot, is_own) = (&client_request.key, version.stamp, own.is_some());
        invariant!(
            ballot == attempt.proposal.ballot(),
            "{request} proposes at a ballot without promises"
        );
        invariant!(
            attempt.proposal.found().is_none_or(|(found, _)| *found <= ballot),
            "{request} proposes below the version that it found"
        );
        let made_as = own.as_ref().map(|own| own.made_as);
        let mark = RoundMark {
            transaction: version.transaction().cloned(),
            overwritten: client_request.action.overwritten_in(&version),
            lineage: Some(self.lineage_for(key, attempt, is_own)),
            has_raised_quorum: self.raised_quorum(client_request).is_some(),
            ..self.history_for(key, attempt, made_as)
        };
        let version = Version { mark: mark.stored(), ..version };
        // The owners vote anew in this phase.
        let tally = self.round_tally(client_request);
        invariant!(
            2 * usize::from(tally.quorum().needed()) > self.lists.n(),
            "{request} lets a minority decide"
        );
        let VotingStage::Round(attempt) = &mut self.operation_mut(request).stage else { return };
        if let Some(OwnWrite { made_as, before }) = own {
            // From now on the write may survive, even if this attempt fails.
            attempt.has_proposed = true;
            let owners = Some(tally.waiting().iter().map(|seat| seat.owner).collect());
            attempt.pending.push(PendingWrite {
                version: version.clone(),
                made_as,
                before,
                owners,
            });
        }
        attempt.phase = Phase::Accepting { version, is_own };
        attempt.tally = tally;
        let found = attempt.proposal.found().map(|(stamp, _)| *stamp).filter(|_| !is_own);
        effects.note(|| Note::Proposes { request, ballot, found });
        self.ask_all(request, effects);
    }

    /// Counts an owner's vote for the proposed version. With enough votes it is chosen, and the
    /// request is answered.
    pub(in crate::quorum) fn count_accepted(
        &mut self,
        owner: NodeId,
        request: RequestId,
        ballot: Stamp,
        effects: &mut Effects,
    ) {
        let Some(attempt) = self.attempt_at(request, ballot) else { return };
        let Phase::Accepting { version, is_own } = &attempt.phase else { return };
        let (version, is_own) = (version.clone(), *is_own);
        let Some((_, vote, reached)) = attempt.tally.voted(owner) else { return };
        let made = attempt.pending_at(ballot);
        let before = made.filter(|_| reached).and_then(|made| made.before.clone());
        let made = attempt.made.clone().filter(|_| reached);
        self.note_vote(request, owner, vote, Some(ballot), effects);
        self.limit_wait(request);
        if reached {
            self.note_reached(request, Vec::new(), effects);
            let client_request = &self.operation(request).client_request;
            let schema = self.settings.tables.get(client_request.key.table());
            // The chosen version is the request's own write, or one that was made from it, or an
            // existing version that had to be chosen before it could be returned.
            let action = &client_request.action;
            let answer = match made {
                Some(PendingWrite { version, before, .. }) => {
                    action.answer_after_write(version.stamp, before, &version)
                }
                None if is_own => action.answer_after_write(ballot, before, &version),
                None => action.answer_without_write(Some(&version), schema, self.time.now),
            };
            let key = client_request.key.clone();
            self.answer(request, answer, effects);
            self.tell_chosen(Some(request), &key, &version, effects);
        }
        self.forget_if_settled(request, effects);
    }

    /// Counts an owner's refusal, which may concern an earlier ballot of this request.
    pub(in crate::quorum) fn count_preempted(
        &mut self,
        owner: NodeId,
        request: RequestId,
        Refusal { ballot, highest, never }: Refusal,
        effects: &mut Effects,
    ) {
        let Some(operation) = self.operation_in_time(request) else { return };
        let VotingStage::Round(attempt) = &mut operation.stage else { return };
        // This owner has not accepted the proposal, so no later round can find it there.
        if never {
            attempt.forget_pending(ballot, owner);
        }
        let is_waiting = matches!(attempt.phase, Phase::Waiting { .. });
        if attempt.proposal.ballot() == ballot && !is_waiting {
            attempt.preempted_by = attempt.preempted_by.max(Some(highest));
            self.lose_vote(owner, request, Vote::Preempted, effects);
            self.limit_wait(request);
        }
    }

    /// Begins or ends a short wait for the remaining owners, after one owner has preempted the
    /// attempt and another has voted for it. The remaining owners may be paused, and the next
    /// attempt does not need them.
    fn limit_wait(&mut self, request: RequestId) {
        let Some(Operation { stage: VotingStage::Round(attempt), deadline, .. }) =
            self.state.operations.get_mut(request)
        else {
            return;
        };
        let (tally, until) =
            (&attempt.tally, self.time.now + Duration(self.settings.timeout.0 / 32));
        let (have, asked) =
            (usize::from(tally.quorum().have()), usize::from(tally.quorum().asked()));
        let is_split =
            attempt.preempted_by.is_some() && have > 0 && have + tally.waiting().len() < asked;
        if !is_split || !tally.is_open() {
            // If the next attempt is due at the same time, the two share one deadline.
            if let Some(at) = attempt.patience.take()
                && attempt.phase != (Phase::Waiting { until: at })
            {
                self.deadlines.clear(at, request);
            }
        } else if attempt.patience.is_none()
            && until < *deadline
            && !mutated(Mutation::RoundAwaitsSilent)
        {
            attempt.patience = Some(until);
            self.deadlines.set(until, request);
        }
    }

    /// Handles an attempt that cannot get enough votes. If higher ballots are the reason, another
    /// one follows after a delay. Otherwise the request fails.
    pub(in crate::quorum) fn lose_round(
        &mut self,
        request: RequestId,
        shortfall: Shortfall,
        last_vote: Vote,
        effects: &mut Effects,
    ) {
        let timeout = self.settings.timeout;
        let now = self.time.now;
        let operation = self.operation(request);
        let deadline = operation.deadline;
        let is_write = operation.client_request.action.is_write();
        let VotingStage::Round(attempt) = &operation.stage else { return };
        let (earlier, has_proposed) = (attempt.earlier, attempt.has_proposed);
        let preempted_by =
            attempt.preempted_by.filter(|_| last_vote != Vote::TimedOut && now < deadline);
        let Some(highest) = preempted_by else {
            // If nothing was proposed, nothing can have been written.
            let is_unwritten = is_write && (!has_proposed || mutated(Mutation::ProposalDenied));
            let failure = match last_vote {
                Vote::Overloaded if is_unwritten => Failure::QueueFull,
                _ if is_unwritten => Failure::NotProposed(shortfall),
                vote => vote.failure(shortfall),
            };
            effects.note(|| Note::Missed { request, failure });
            return self.answer(request, Answer::Failed(failure), effects);
        };
        // A random delay keeps two proposers from preempting each other for ever. It is at most
        // 1/64 of the timeout at first, then twice as much after each failure, up to 1/4.
        let after = self.random_span(Duration(timeout.0 >> 6u8.saturating_sub(earlier).max(2)));
        let until = (now + after).min(deadline);
        let tally = self.round_tally(&self.operation(request).client_request);
        let VotingStage::Round(attempt) = &mut self.operation_mut(request).stage else { return };
        attempt.phase = Phase::Waiting { until };
        attempt.tally = tally;
        attempt.earlier = earlier.saturating_add(1);
        self.deadlines.set(until, request);
        effects.note(|| Note::TriesAgain { request, highest, after });
    }

    /// Begins the next attempt if its time has come. False if the request is no round, or its
    /// deadline has passed.
    pub(in crate::quorum) fn propose_again(
        &mut self,
        request: RequestId,
        effects: &mut Effects,
    ) -> bool {
        let now = self.time.now;
        let Some(operation) = self.state.operations.get(request) else { return false };
        let VotingStage::Round(attempt) = &operation.stage else { return false };
        let may_begin = match attempt.phase {
            Phase::Waiting { until } => until <= now,
            Phase::Queued => true,
            Phase::Preparing | Phase::Accepting { .. } => false,
        };
        if now >= operation.deadline {
            return false;
        }
        if attempt.patience.is_some_and(|until| until <= now) && attempt.tally.is_open() {
            self.lose_round(request, attempt.tally.quorum().shortfall(), Vote::Preempted, effects);
            self.limit_wait(request);
        } else if may_begin && self.is_its_turn(request, effects) {
            self.begin_attempt(request, effects);
        }
        true
    }

    /// Begins an attempt with a ballot above all those that are known.
    fn begin_attempt(&mut self, request: RequestId, effects: &mut Effects) {
        let operation = self.operation(request);
        let VotingStage::Round(attempt) = &operation.stage else { return };
        let above = attempt.preempted_by.max(Some(attempt.proposal.ballot()));
        let key = operation.client_request.key.clone();
        let ballot = self.new_ballot(&key, above, effects);
        let VotingStage::Round(attempt) = &mut self.operation_mut(request).stage else { return };
        attempt.proposal = Proposal::new(ballot);
        attempt.reported.clear();
        attempt.phase = Phase::Preparing;
        (attempt.votes, attempt.made) = (LastVotes::default(), None);
        attempt.preempted_by = None;
        self.limit_wait(request);
        self.prepare(request, effects);
    }
}
