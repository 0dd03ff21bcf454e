//! Rounds that no client has asked for. An owner starts one for a proposal that is still undecided
//! after a timeout, and for an expired item.
//!
//! ```text
//!   prepare ──▶ an owner has stored the proposal, or a later one  ──▶ it sends that version
//!           └─▶ promises ─┬ the found version has expired         ──▶ accept a tombstone ─┐
//!                         ├ a majority has voted for it           ────────────────────────┼▶ chosen
//!                         └ otherwise                             ──▶ accept it again ────┘
//! ```
//!
//! A majority is enough, even if W is more, because these rounds acknowledge no write. A round that
//! is preempted or lacks votes just ends. The proposal is then still undecided, or the item still
//! expired, so the owner starts another round later.

use std::collections::{BTreeMap, VecDeque};

use serde::{Deserialize, Serialize};

use super::VoteRequest;
use super::attempt::{Attempt, Phase};
use crate::base::{Duration, Mutation, NodeId, VirtualTime, earliest, mutated};
use crate::causality::Stamp;
use crate::protocol::{Body, Cause, Effects, Note, RoundStep};
use crate::quorum::Node;
use crate::quorum::coordinator::Tally;
use crate::quorum::replica::OnceDurable;
use crate::ring::Epoch;
use crate::storage::{Held, ItemKey, Record, RoundMark, Version};

/// The most rounds that run at a time. Rounds that a read waits for do not count.
const MOST: usize = 64;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) struct BackgroundRounds {
    /// When the node looks for work next.
    pub next: Option<VirtualTime>,
    /// The items that may need a round.
    queue: BTreeMap<ItemKey, ()>,
    running: VecDeque<Running>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Running {
    key: ItemKey,
    epoch: Epoch,
    /// The start of the round's current phase. Each phase gets a whole timeout, which may be too
    /// short for both together.
    began: VirtualTime,
    attempt: Attempt,
}

impl BackgroundRounds {
    /// Makes sure that the node looks for work at this time, or earlier.
    pub fn look_by(&mut self, at: VirtualTime) {
        self.next = earliest([self.next, Some(at)]);
    }

    pub fn enqueue(&mut self, key: ItemKey, now: VirtualTime) {
        self.queue.insert(key, ());
        self.look_by(now);
    }

    pub fn forget(&mut self, gone: impl Fn(&ItemKey) -> bool) {
        self.running.retain(|round| !gone(&round.key));
    }

    /// Whether this can be genuine: a snapshot may be damaged or forged.
    pub fn is_sound(&self) -> bool {
        self.running.iter().all(|round| round.attempt.is_sound(|_| false, |_| false))
    }

    fn about(&self, key: &ItemKey) -> Option<&Running> {
        self.running.iter().find(|round| round.key == *key)
    }
}

/// When rounds begin.
impl Node {
    /// Gives up the rounds that have timed out, and begins those that are due.
    pub(in crate::quorum) fn look_after_rounds(&mut self, effects: &mut Effects) {
        let (now, timeout) = (self.time.now, self.settings.timeout);
        let state = &mut self.state;
        state.rounds.running.retain(|round| now.since(round.began) < timeout);
        for (key, _) in self.store.proposals().highest() {
            let is_old = state.last_votes.get(key).is_none_or(|it| now.since(it.at) >= timeout);
            if is_old && !mutated(Mutation::ProposalLeftUndecided) {
                state.rounds.queue.insert(key.clone(), ());
            }
        }
        self.begin_queued_rounds(effects);
        if !self.store.proposals().is_empty() || !self.state.rounds.running.is_empty() {
            self.state.rounds.look_by(now + timeout);
        }
    }

    fn begin_queued_rounds(&mut self, effects: &mut Effects) {
        while self.state.rounds.running.len() < MOST
            && let Some((key, ())) = self.state.rounds.queue.pop_first()
        {
            let trusted = self.owners(&key).iter().filter(|owner| !self.suspects(**owner));
            if !self.lists.takes_writes(self.id, key.position) {
                let record = Record::Dropped { key, dots: [].into() };
                self.append(record, None, Cause::Handoff, OnceDurable::Nothing, effects);
            } else if trusted.count() > self.lists.n() / 2
                && self.state.rounds.about(&key).is_none()
            {
                self.begin_round(key, effects);
            }
        }
    }

    /// Begins a round for which a read waits, unless a recent one is running.
    pub(super) fn hurry_round(&mut self, key: &ItemKey, effects: &mut Effects) {
        let is_old = |it: &Running| self.time.now.since(it.began).0 >= self.settings.timeout.0 / 2;
        if self.state.rounds.about(key).is_none_or(is_old) {
            self.state.rounds.forget(|other| other == key);
            self.begin_round(key.clone(), effects);
        }
    }

    /// Returns a delay of up to `most`, so that the owners do not start together and preempt each
    /// other.
    pub(super) fn random_span(&mut self, most: Duration) -> Duration {
        Duration(1 + self.state.background.choices.below(most.0.max(1)))
    }

    fn needs_round(&self, key: &ItemKey) -> bool {
        let has_expired = |held: &Held| self.is_swept_by_round(key, held.newest());
        !self.store.proposals().of(key).is_empty() || self.store.get(key).is_some_and(has_expired)
    }
}

/// The steps of a round.
impl Node {
    fn begin_round(&mut self, key: ItemKey, effects: &mut Effects) {
        if !self.is_disk_intact() || !self.needs_round(&key) {
            return;
        }
        let ballot = self.new_ballot(&key, None, effects);
        effects.note(|| Note::Decides { key: key.clone(), ballot });
        let undecided = self.store.proposals().of(&key).last().map(|version| version.stamp);
        let attempt = Attempt::new(self.majority_of_owners(&key), ballot);
        let round = Running { key, epoch: self.lists.epoch(), began: self.time.now, attempt };
        self.ask_owners(round, &RoundStep::Prepare { ballot, undecided }, effects);
    }

    fn majority_of_owners(&self, key: &ItemKey) -> Tally {
        self.tally_of_owners(key, self.lists.n() as u8 / 2 + 1)
    }

    fn ask_owners(&mut self, round: Running, step: &RoundStep, effects: &mut Effects) {
        let (key, seats) = (round.key.clone(), round.attempt.tally.waiting().to_vec());
        self.state.rounds.running.push_back(round);
        for seat in seats {
            self.send_round_step(seat.owner, key.clone(), step.clone(), effects);
        }
    }

    /// Sends a step to another node, or handles it at once if it is for this node.
    pub(super) fn send_round_step(
        &mut self,
        to: NodeId,
        key: ItemKey,
        step: RoundStep,
        effects: &mut Effects,
    ) {
        match to == self.id {
            true => self.take_round_step(to, key, step, effects),
            false => effects.send_background(to, Body::Round { key, step: Box::new(step) }),
        }
    }

    pub(in crate::quorum) fn take_round_step(
        &mut self,
        peer: NodeId,
        key: ItemKey,
        step: RoundStep,
        effects: &mut Effects,
    ) {
        let asked = |key, ballot| VoteRequest { proposer: peer, request: None, key, ballot };
        match step {
            RoundStep::Prepare { ballot, undecided } => {
                let decides = |it: &&Version| {
                    it.lineage().is_some() && undecided.is_some_and(|stamp| stamp <= it.stamp)
                };
                match self.store.get(&key).map(Held::newest).filter(decides).cloned() {
                    Some(version) => effects.send_background(peer, Body::Chosen { key, version }),
                    None => self.take_prepare(asked(key, ballot), effects),
                }
            }
            RoundStep::Accept(version) => {
                let lineage = version.lineage().cloned().unwrap_or_default();
                self.take_accept(asked(key, version.stamp), (version, lineage), effects);
            }
            RoundStep::Promise { ballot, .. }
            | RoundStep::Accepted { ballot }
            | RoundStep::Preempted { ballot, .. } => {
                if let Some(round) = self.take_round_at(ballot) {
                    self.count_round_vote(round, peer, step, effects);
                }
                self.begin_queued_rounds(effects);
            }
        }
    }

    /// Stores the result of another node's round, so this node needs no round of its own.
    pub(in crate::quorum) fn take_result(
        &mut self,
        key: &ItemKey,
        version: Version,
        effects: &mut Effects,
    ) {
        if self.store.highest(key).is_none_or(|highest| highest.stamp <= version.stamp) {
            self.state.rounds.forget(|other| other == key);
        }
        self.store_chosen(None, key, version, effects);
        self.begin_queued_rounds(effects);
    }

    /// Removes the round at this ballot. Returns it if its votes still count.
    fn take_round_at(&mut self, ballot: Stamp) -> Option<Running> {
        let running = &mut self.state.rounds.running;
        let place = running.iter().position(|it| it.attempt.proposal.ballot() == ballot)?;
        running.remove(place).filter(|it| {
            it.epoch == self.lists.epoch() && self.time.now.since(it.began) <= self.settings.timeout
        })
    }

    fn count_round_vote(
        &mut self,
        mut round: Running,
        owner: NodeId,
        vote: RoundStep,
        effects: &mut Effects,
    ) {
        let attempt = &mut round.attempt;
        match (vote, &attempt.phase) {
            (RoundStep::Promise { content, .. }, Phase::Preparing) => {
                if attempt.tally.voted(owner).is_some() {
                    attempt.add_promise(*content);
                }
                if attempt.tally.is_reached() {
                    return self.propose_found(round, effects);
                }
            }
            (RoundStep::Accepted { .. }, Phase::Accepting { version, .. }) => {
                attempt.tally.voted(owner);
                if attempt.tally.is_reached() {
                    return self.tell_chosen(None, &round.key, version, effects);
                }
            }
            (RoundStep::Preempted { highest, .. }, phase) => {
                if matches!(phase, Phase::Accepting { .. }) {
                    let pause = self.random_span(Duration(2 * self.settings.timeout.0));
                    self.state.rounds.next = Some(self.time.now + pause);
                }
                // With this promise, the next round begins above the other ballot.
                let record = Record::Promised { key: round.key, ballot: highest };
                return self.append(record, None, Cause::Round, OnceDurable::Nothing, effects);
            }
            _ => {}
        }
        self.state.rounds.running.push_front(round);
    }

    /// Goes on after a majority has promised.
    fn propose_found(&mut self, mut round: Running, effects: &mut Effects) {
        let Running { key, attempt, .. } = &round;
        let Some((stamp, found)) = attempt.proposal.found().filter(|_| self.needs_round(key))
        else {
            return;
        };
        let (stamp, ballot) = (*stamp, attempt.proposal.ballot());
        let swept = self.is_swept_by_round(key, found).then_some(self.time.date);
        // While the token range moves, the votes were not counted for its old and new owners
        // separately.
        let is_chosen = attempt.proposal.votes_for_found() >= attempt.tally.quorum().needed()
            && self.lists.swap_at(key.position).is_none();
        // If this node has a higher proposal, only a version above that proposal can end it.
        if is_chosen
            && swept.is_none()
            && self.store.highest(key).is_none_or(|it| it.stamp <= stamp)
        {
            return self.tell_chosen(None, key, found, effects);
        }
        effects.note(|| match swept {
            Some(_) => Note::Sweeps { key: key.clone(), expired: stamp, stamp: ballot },
            None => Note::ProposesAgain { key: key.clone(), ballot, found: stamp },
        });
        let kept = swept.is_none().then_some(found);
        let mark = RoundMark {
            transaction: kept.and_then(Version::transaction).cloned(),
            lineage: Some(self.lineage_for(key, attempt, false)),
            swept,
            ..self.history_for(key, attempt, None)
        };
        let item = kept.and_then(|found| found.item.clone());
        let version = Version { mark: mark.stored(), ..Version::new(ballot, item) };
        round.began = self.time.now;
        round.attempt.tally = self.majority_of_owners(&round.key);
        round.attempt.phase = Phase::Accepting { version: version.clone(), is_own: false };
        self.ask_owners(round, &RoundStep::Accept(version), effects);
    }
}
