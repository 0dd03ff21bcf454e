//! Reads that find a proposal on a replica. The proposal's write may be acknowledged already, so
//! the replica responds only when it knows whether the proposal was chosen. That usually takes one
//! round trip.
//!
//! After a fifth of the timeout, the replica starts a round of its own. That round may lack a
//! majority, so an eventually consistent read now gets the stored version. Any other read goes on
//! waiting. So does each read of an item whose proposal has a raised W: with that W, the read's R
//! may promise the write.
//!
//! A read waits only for the proposals that existed when it arrived, so later writes cannot delay
//! it.

use serde::{Deserialize, Serialize};

use crate::base::{Duration, Mutation, NodeId, RequestId, VirtualTime, mutated};
use crate::causality::Stamp;
use crate::protocol::{Address, Effects, Freshness, Note, PageAsk};
use crate::quorum::Node;
use crate::ring::Epoch;
use crate::storage::{ItemKey, Proposals, Version};

/// The items that a coordinator wants to read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) enum Question {
    Item { key: ItemKey, is_quorum: bool },
    Part(Box<PageAsk>),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) struct WaitingRead {
    pub coordinator: NodeId,
    request: RequestId,
    epoch: Epoch,
    question: Question,
    /// The proposals that it waits for.
    pub awaited: Vec<(ItemKey, Stamp)>,
    /// The time at which the replica starts its next round about these proposals.
    pub next: VirtualTime,
    /// The time after which the coordinator no longer waits for a response.
    deadline: VirtualTime,
}

impl Question {
    fn may_be_stale(&self) -> bool {
        match self {
            Self::Item { is_quorum, .. } => !is_quorum,
            Self::Part(ask) => ask.page.freshness == Freshness::Eventual,
        }
    }

    /// Returns the highest proposal of each item that it asks for.
    fn meets(&self, proposals: &Proposals) -> Vec<(ItemKey, Stamp)> {
        let name = |(key, version): (&ItemKey, &Version)| (key.clone(), version.stamp);
        match self {
            _ if proposals.is_empty() || mutated(Mutation::ReadPassesProposal) => Vec::new(),
            Self::Item { key, .. } => {
                Vec::from_iter(proposals.of(key).last().map(|it| name((key, it))))
            }
            Self::Part(ask) => {
                proposals.highest().filter(|(key, _)| ask.covers(key)).map(name).collect()
            }
        }
    }
}

impl Node {
    /// Responds to a read, or lets it wait.
    pub(in crate::quorum) fn take_read(
        &mut self,
        coordinator: NodeId,
        request: RequestId,
        mut question: Question,
        effects: &mut Effects,
    ) {
        let awaited = question.meets(self.store.proposals());
        let Some(&(_, stamp)) = awaited.first().filter(|_| self.is_disk_intact()) else {
            return self.respond(coordinator, request, &question, effects);
        };
        effects.note(|| Note::AwaitsDecision { request, stamp });
        if let Question::Item { key, is_quorum } = &mut question {
            *is_quorum |= self.store.proposals().of(key).iter().any(Version::has_raised_quorum)
                && !mutated(Mutation::RaisedQuorumNotAwaited);
        }
        let (now, timeout) = (self.time.now, self.settings.timeout);
        let votes = awaited.iter().filter_map(|(key, _)| self.state.last_votes.get(key));
        let next = votes.map(|vote| vote.at + Duration(timeout.0 / 5)).fold(now, VirtualTime::max);
        let (epoch, deadline) = (self.lists.epoch(), now + timeout);
        let read = WaitingRead { coordinator, request, epoch, question, awaited, next, deadline };
        self.state.waiting_reads.push(read);
    }

    /// Responds to the reads that need not wait any longer.
    pub(in crate::quorum) fn go_on_with_reads(&mut self, effects: &mut Effects) {
        let now = self.time.now;
        for mut read in std::mem::take(&mut self.state.waiting_reads) {
            read.awaited.retain(|(key, stamp)| self.store.proposals().has(key, *stamp));
            let WaitingRead { coordinator, request, epoch, .. } = read;
            let is_overdue = read.next <= now;
            if is_overdue {
                read.awaited.iter().for_each(|(key, _)| self.hurry_round(key, effects));
                read.next = now + self.random_span(Duration(self.settings.timeout.0 / 8));
            }
            if let Some(refusal) = self.refusal_of(epoch) {
                // This node's own requests have started again in the new epoch.
                if coordinator != self.id {
                    effects.send_as_of(epoch, Address::Node(coordinator), request, refusal);
                }
            } else if read.awaited.is_empty() || is_overdue && read.question.may_be_stale() {
                self.respond(coordinator, request, &read.question, effects);
            } else if now < read.deadline {
                self.state.waiting_reads.push(read);
            }
        }
    }

    fn respond(
        &mut self,
        coordinator: NodeId,
        request: RequestId,
        question: &Question,
        effects: &mut Effects,
    ) {
        match question {
            Question::Item { key, .. } => self.respond_to_read(coordinator, request, key, effects),
            Question::Part(ask) => self.tell_part(coordinator, request, ask, effects),
        }
    }
}
