//! Releasing ballots: when an owner may forget the rounds about an item that does not exist.
//!
//! Such ballots remain after a tombstone is collected, and after a condition has failed on a missing
//! item. They refuse older ballots, and plain writes beside a round. Neither is needed once no round
//! up to the promised ballot can succeed, so the owner asks all other nodes:
//!
//! ```text
//!   May b go? ──▶ "Keep it"    the node holds a version or a proposal of the item,
//!                              or its floor is below b: it raises the floor, for the next time
//!             ──▶ "Yes"        it holds nothing, and its durable floor refuses b and all below
//! ```
//!
//! If all agree, the owner raises its own floor and drops the ballots, unless it has promised a higher
//! one meanwhile. It is then like an owner that has missed all rounds. Only ballots whose requests have
//! timed out are asked about, since the floor would preempt those that are still in progress.
//!
//! Caveat: an item that exists keeps its ballots, and so does a node that no longer owns it.

use serde::{Deserialize, Serialize};

use crate::base::{Mutation, NodeId, VirtualTime, mutated};
use crate::causality::Stamp;
use crate::protocol::{Body, Cause, Effects, Sync};
use crate::quorum::Node;
use crate::quorum::replica::OnceDurable;
use crate::quorum::rounds::LastVote;
use crate::storage::{ItemKey, Record, RingMap};

/// How many ballots are asked about at a time.
const BATCH: usize = 65_536;

/// The ballots of missing items on a node. A crash loses this, and it follows from the store.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) struct Releases {
    /// The items, with the time since which they have been missing without a new promise.
    pub unused: RingMap<VirtualTime>,
    question: Option<Question>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Question {
    number: u64,
    asked: VirtualTime,
    /// `None` where a node wants to keep the ballot.
    ballots: Vec<Option<(ItemKey, Stamp)>>,
    /// The nodes that have not answered.
    waiting: Vec<NodeId>,
}

impl Releases {
    pub fn forget(&mut self, gone: impl Fn(&ItemKey) -> bool) {
        self.unused.forget(&gone);
        for ballot in self.question.iter_mut().flat_map(|question| &mut question.ballots) {
            ballot.take_if(|(key, _)| gone(key));
        }
    }
}

impl Node {
    /// Remembers an item if this node has nothing but ballots of it.
    pub(in crate::quorum) fn watch_ballots(&mut self, key: &ItemKey) {
        if self.store.has_only_ballots(key) {
            self.state.background.releases.unused.insert(key.clone(), self.time.now);
        }
    }

    /// Asks about the ballots that have been unused for long enough, unless answers can still come.
    pub(super) fn begin_release(&mut self, effects: &mut Effects) {
        let (now, span) = (self.time.now, self.settings.quiet_span());
        let releases = &self.state.background.releases;
        if releases.question.as_ref().is_some_and(|it| now.since(it.asked) < span + span) {
            return;
        }
        let is_early = mutated(Mutation::BallotsReleasedEarly);
        let old = releases.unused.iter().filter(|(key, since)| {
            (now.since(**since) >= span || is_early) && self.owners(key).contains(&self.id)
        });
        let promised = old.filter_map(|(key, _)| Some((key.clone(), self.store.promised(key)?)));
        let ballots: Vec<_> = promised.take(BATCH).collect();
        if ballots.is_empty() || !self.may_release_any() {
            return;
        }
        let number = self.state.background.exchanges.next_number();
        let mut waiting = self.lists.members_and_leaving().to_vec();
        waiting.retain(|node| *node != self.id && !is_early);
        for peer in &waiting {
            let sync = Sync::MayRelease { exchange: number, ballots: ballots.clone() };
            effects.send_background(*peer, Body::Sync(sync));
        }
        let ballots = ballots.into_iter().map(Some).collect();
        self.state.background.releases.question =
            Some(Question { number, asked: now, ballots, waiting });
        self.hear_of_release(self.id, number, &[], effects);
    }

    /// Whether this node has all versions that it should have.
    fn may_release_any(&self) -> bool {
        self.is_disk_intact() && self.lists.topology().is_settled()
    }

    /// Answers which of these ballots a peer must keep.
    pub(in crate::quorum) fn answer_release(
        &mut self,
        peer: NodeId,
        exchange: u64,
        ballots: &[(ItemKey, Stamp)],
        effects: &mut Effects,
    ) {
        let versions = self.appended().filter(|record| record.version().is_some());
        let mut unsynced: Vec<ItemKey> = versions.filter_map(Record::key).cloned().collect();
        unsynced.sort();
        let mut keep = Vec::new();
        for (place, (key, ballot)) in (0..).zip(ballots) {
            let holds_any =
                self.store.highest(key).is_some() || unsynced.binary_search(key).is_ok();
            if holds_any || self.store.floor() < ballot.time || !self.may_release_any() {
                keep.push(place);
            } else if self.state.last_votes.get(key).is_some() {
                // Plain writes may succeed again, so no round may conclude the opposite from this vote.
                self.state.last_votes.insert(key.clone(), LastVote::default());
            }
        }
        let highest = ballots.iter().map(|(_, ballot)| ballot.time).max();
        if let Some(floor) = highest.filter(|time| *time > self.store.floor()) {
            let record = Record::Floor(floor);
            self.append(record, None, Cause::AntiEntropy, OnceDurable::Nothing, effects);
        }
        effects.send_background(peer, Body::Sync(Sync::Keep { exchange, keep }));
    }

    /// Counts a node's answer. After the last one, releases the ballots that none wants to keep.
    pub(in crate::quorum) fn hear_of_release(
        &mut self,
        peer: NodeId,
        exchange: u64,
        keep: &[u32],
        effects: &mut Effects,
    ) {
        let open = &mut self.state.background.releases.question;
        let Some(question) = open.as_mut().filter(|it| it.number == exchange) else { return };
        question.waiting.retain(|node| *node != peer);
        for place in keep {
            question.ballots.get_mut(*place as usize).and_then(Option::take);
        }
        let Some(question) = open.take_if(|it| it.waiting.is_empty()) else { return };
        for (key, ballot) in question.ballots.into_iter().flatten() {
            let record = Record::Released { key, ballot };
            self.append(record, None, Cause::AntiEntropy, OnceDurable::Nothing, effects);
        }
    }

    /// Drops ballots from the store: the record of that is durable.
    pub(in crate::quorum) fn release(&mut self, key: &ItemKey, ballot: Stamp) {
        self.store.replay(&Record::Released { key: key.clone(), ballot });
        if self.store.promised(key).is_none() {
            self.state.last_votes.remove(key);
            self.state.background.releases.unused.remove(key);
        }
    }
}
