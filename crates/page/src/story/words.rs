//! Describes a request in sentences.

use super::{Arrow, Fallback, Fate, QuorumState, Repair, RoundPhase, Story, voter_name};
use crate::text;
use crate::text::counts;
use crate::text::protocol::reason;
use ringscope_engine::base::{Duration, NodeId, joined};
use ringscope_engine::protocol::{Action, Answer, Condition, Guard, Page, Vote, Write};
use ringscope_engine::ring::Swap;
use ringscope_scenario::account::Quorum;

/// Names the results of a vector search, the nearest one first.
fn nearest_words(page: &Page) -> String {
    let keys: Vec<String> = page.items.iter().map(|(key, _)| key.key().to_string()).collect();
    text!("Nearest: {keys}", keys = counts::list(&keys))
}

impl Story {
    /// Describes the state of the request, with one sentence for each fact that matters.
    pub fn words(&self) -> String {
        let mut sentences = vec![match &self.answer {
            Some((answer, took)) => self.answer_words(answer, *took),
            None if self.is_transaction() => self.step_status().detail,
            None => self.open_words(),
        }];
        sentences.extend(self.verdict_words());
        sentences.extend(self.attempt_words());
        sentences.extend(self.moving_range_words());
        sentences.extend(self.stale_words());
        sentences.extend(self.rebuilding_words());
        sentences.extend(self.repair.iter().flat_map(repair_words).flatten());
        sentences.extend(self.fallbacks.iter().map(|it| self.fallback_words(it)));
        sentences.extend(self.rule_words());
        sentences.join(" ")
    }

    /// Names the votes: `W` or `R`, or in a consensus round `promises` or `votes`.
    pub fn quorum_name(&self) -> &'static str {
        match self.round {
            Some(RoundPhase::Queued { .. } | RoundPhase::Preparing) => text!("promises"),
            Some(RoundPhase::Accepting { .. }) => text!("votes"),
            None if self.is_write() && self.quorum() != Quorum::Timestamps => "W",
            None => "R",
        }
    }

    fn open_words(&self) -> String {
        let (have, needed) = (self.have, self.needed);
        match (&self.standing, self.coordinator) {
            (QuorumState::Reached { .. }, Some(coordinator)) => text!(
                "Quorum reached ({needed} required, {have} received). {coordinator} replies to the \
                 client.",
                coordinator,
                have = have.max(needed),
                needed
            ),
            (QuorumState::Missed { failure, .. }, Some(coordinator)) => {
                text!(
                    "Request failed: {failure}. {coordinator} returns an error to the client.",
                    coordinator,
                    failure = reason(self.with_late_votes(*failure))
                )
            }
            (_, Some(coordinator)) if let Some(round) = self.round => {
                self.round_words(coordinator, round)
            }
            (_, Some(coordinator)) if self.is_write() => text!(
                "Write coordinated by {coordinator}: acknowledged by {have} of {needed} required \
                 replicas.",
                coordinator,
                have,
                needed
            ),
            (_, Some(coordinator)) => text!(
                "Read coordinated by {coordinator}: {have} of {needed} required replicas \
                 responded.",
                coordinator,
                have,
                needed
            ),
            (_, None) if self.is_write() => {
                text!("Write request sent. Waiting for a coordinator.").to_owned()
            }
            (_, None) => text!("Read request sent. Waiting for a coordinator.").to_owned(),
        }
    }

    /// Describes the current phase of a consensus round.
    fn round_words(&self, coordinator: NodeId, round: RoundPhase) -> String {
        let (have, needed) = (self.have, self.needed);
        match round {
            RoundPhase::Queued { .. } => {
                text!("Queued on {coordinator}, behind another request for the item.", coordinator)
            }
            RoundPhase::Preparing => text!(
                "Consensus (prepare): {coordinator} has {have} of {needed} required promises.",
                coordinator,
                have,
                needed
            ),
            RoundPhase::Accepting { is_found: false } => text!(
                "Consensus (accept): {coordinator} proposes the new version, accepted by {have} of \
                 {needed} required replicas.",
                coordinator,
                have,
                needed
            ),
            RoundPhase::Accepting { is_found: true } => {
                let text = text!(
                    "Consensus (accept): {coordinator} proposes the existing version again, \
                     accepted by {have} of {needed} required replicas.",
                    coordinator,
                    have,
                    needed
                );
                match self.is_condition_false {
                    true => format!("{} {text}", text!("Condition failed.")),
                    false => text,
                }
            }
        }
    }

    fn attempt_words(&self) -> Option<String> {
        Some(match self.preempted {
            0 => return None,
            1 => text!("Retried once because of a concurrent request for the same item.").into(),
            times => text!(
                "Retried {times} times because of concurrent requests for the same item.",
                times
            ),
        })
    }

    fn answer_words(&self, answer: &Answer, took: Duration) -> String {
        let what = match answer {
            Answer::Written { .. } | Answer::Changed { .. } => match self.is_delete() {
                true => text!("Delete succeeded"),
                false => text!("Write succeeded"),
            },
            Answer::Page(page) if self.is_search() && !page.items.is_empty() => {
                return self.with_votes(&nearest_words(page), took);
            }
            Answer::Page(page) => {
                return self.with_votes(&counts::items(page.items.len()), took);
            }
            Answer::Transacted(outcome) => {
                return text!("Transaction finished in {took}: {outcome}.", outcome, took);
            }
            Answer::Rejected { rejection, .. } => {
                let why = rejection.message();
                return self.with_votes(&text!("Write rejected: {why}", why), took);
            }
            Answer::Read { item: Some(_), .. } => text!("Read succeeded"),
            Answer::Read { stamp: Some(_), .. } => text!("Item not found: it was deleted"),
            Answer::Siblings { items, .. } if items.len() > 1 => {
                let siblings = text!("{count} siblings", count = items.len());
                let advice = text!(
                    "These versions were written concurrently. To replace them all, put a new \
                     version with the returned context."
                );
                return self.with_votes(&siblings, took) + " " + advice;
            }
            Answer::Siblings { items, .. } if items.len() == 1 => text!("Read succeeded"),
            Answer::Read { .. } | Answer::Siblings { .. } => text!("Item not found"),
            Answer::ConditionFailed { item: Some(_), .. } => match self.client_request.action {
                Action::Write(Write::Put(_), Some(Guard::Version(Condition::Absent))) => {
                    text!("Condition failed: the item already exists")
                }
                _ => text!("Condition failed: the stored item does not match"),
            },
            Answer::ConditionFailed { .. } => text!("Condition failed: the item does not exist"),
            Answer::Failed(failure) => {
                let mut text = text!(
                    "Request failed after {took}: {failure}.",
                    took,
                    failure = reason(self.with_late_votes(*failure))
                );
                if self.is_write() && failure.leaves_write_unknown() {
                    text.extend([" ", text!("It is unknown whether the write was applied.")]);
                }
                return text;
            }
        };
        self.with_votes(what, took)
    }

    fn with_votes(&self, what: &str, took: Duration) -> String {
        let voters = joined(self.ballots_with(Vote::Counted).map(voter_name), ", ");
        match self.needed {
            0 if self.has_log => format!("{what} ({took:#})."),
            1 => {
                text!("{what} ({took}). Response from {voters}.", what, voters, took)
            }
            needed => text!(
                "{what} ({took}). {needed} of {needed} votes: {voters}.",
                what,
                needed,
                voters,
                took
            ),
        }
    }

    fn moving_range_words(&self) -> Option<String> {
        let Swap { leaves, joins } = self.both_lists?;
        Some(text!(
            "The token range of this item is moving from {leaves} to {joins}. The quorum needs \
             {needed} of the old and {needed} of the new replicas.",
            needed = self.needed,
            leaves,
            joins
        ))
    }

    fn stale_words(&self) -> Option<String> {
        Some(match listed(self.ballots.iter().filter(|b| b.stale).map(|b| b.replica))? {
            (nodes, 1) => text!("{nodes} returned a stale version.", nodes),
            (nodes, _) => text!("{nodes} returned stale versions.", nodes),
        })
    }

    fn rebuilding_words(&self) -> Option<String> {
        Some(match listed(self.ballots_with(Vote::Rebuilding).map(|b| b.replica))? {
            (nodes, 1) => {
                text!("{nodes} is rebuilding after disk loss and cannot vote yet.", nodes)
            }
            (nodes, _) => {
                text!("{nodes} are rebuilding after disk loss and cannot vote yet.", nodes)
            }
        })
    }

    fn fallback_words(&self, &Fallback { owner, fallback, counts, kept }: &Fallback) -> String {
        let is_its = |it: &&Arrow| it.hint == Some(owner) && it.to == fallback.into();
        let fate = self.arrows.iter().rfind(is_its).map(|it| it.fate);
        match (self.is_write(), kept, counts) {
            (true, false, _) if matches!(fate, Some(Fate::Lost { .. } | Fate::Refused { .. })) => {
                text!("The hint for {owner} did not reach {fallback}.", owner, fallback)
            }
            (false, ..) => {
                text!("Read request sent to {fallback} instead of {owner}.", fallback, owner)
            }
            (true, false, _) => text!("{fallback} is storing a hint for {owner}.", fallback, owner),
            (true, true, true) => text!(
                "{fallback} stores a hint for {owner}. The hint counts towards the quorum \
                 (sloppy quorum).",
                fallback,
                owner
            ),
            (true, true, false) => text!(
                "{fallback} stores a hint for {owner}. Hints do not count towards the quorum.",
                fallback,
                owner
            ),
        }
    }
}

/// Describes the replicas that a read repair has updated, and those that it has not updated yet.
fn repair_words(Repair { replicas, blocking, done, .. }: &Repair) -> [Option<String>; 2] {
    let updated = listed(done.iter().copied()).map(|(nodes, _)| match blocking {
        Some(needed) => text!(
            "Read repair updated {nodes} before the response, so that {needed} replicas have this \
             version.",
            nodes,
            needed
        ),
        None => text!("Read repair updated {nodes} after the response.", nodes),
    });
    let open = listed(replicas.iter().copied().filter(|node| !done.contains(node)))
        .map(|(nodes, _)| text!("Read repair is sending the latest version to {nodes}.", nodes));
    [updated, open]
}

/// Returns the names of nodes and their number, if there are any.
fn listed(nodes: impl Iterator<Item = NodeId>) -> Option<(String, usize)> {
    let names: Vec<String> = nodes.map(text::name).collect();
    (!names.is_empty()).then(|| (names.join(", "), names.len()))
}
