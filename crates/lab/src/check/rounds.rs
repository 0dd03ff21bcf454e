//! Checks consensus rounds: their versions, their conditions, and the order of operations.

use std::sync::Arc;

use super::known::KnownItem;
use super::linearizable::{Content, Makes, Operation, Seen, What, Writer, is_linearizable};
use super::{Checker, Verdict};
use crate::{Invariant, Situation};
use ringscope_engine::base::RequestId;
use ringscope_engine::causality::Stamp;
use ringscope_engine::data::{AttributeValue, Item};
use ringscope_engine::protocol::{Action, Answer, Condition, Note, Vote};

/// The result of a request, as far as it matters for the order of operations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RegisterResult {
    /// It wrote its version.
    Written,
    /// It wrote nothing, and its response has the current version, if any.
    Saw(Option<Stamp>),
    /// It wrote nothing, and its response says nothing about the item.
    Nothing,
    /// Its result is unknown.
    Unknown,
}

impl Checker {
    /// Handles the notes of nodes about rounds.
    pub(super) fn notice_round(&mut self, note: &Note) -> Verdict {
        match note {
            Note::Proposes { request, ballot, found } => {
                self.coverage.add_if(found.is_some(), Situation::FoundProposed);
                let key = self.known(*request).key.into();
                return match found {
                    Some(found) => self.learn_repetition(key, *ballot, *found),
                    None => self.learn_ballot(key, *ballot, *request),
                };
            }
            Note::ProposesAgain { key, ballot, found } => {
                return self.learn_repetition(self.number_of(key), *ballot, *found);
            }
            Note::Decides { key, ballot } => {
                let key = self.number_of(key);
                self.items[key].background_ballots.push(*ballot);
            }
            Note::Accepted { request: Some(request), stamp } => self.note_durable(*request, *stamp),
            Note::Undecided { request, key } => {
                self.coverage.add(Situation::PageSettled);
                self.requests[request.0 as usize].key = self.number_of(key) as u8;
            }
            Note::Prepares { request, .. } => {
                let known = &mut self.requests[request.0 as usize];
                known.in_round = true;
                self.items[usize::from(known.key)].has_rounds = true;
            }
            Note::AsksForParts { ranges, .. } => {
                self.coverage.add_if(*ranges > 1, Situation::SeveralRanges);
            }
            Note::FoundChosen { .. } => self.coverage.add(Situation::FoundChosen),
            Note::TriesAgain { .. } => self.coverage.add(Situation::TriedAgain),
            Note::TurnsToRound { request, stamp, .. } => {
                self.coverage.add(Situation::TurnedToRound);
                // The write can take effect under this stamp, although no replica has stored it.
                return stamp.map_or(Ok(()), |stamp| self.learn(*request, stamp));
            }
            Note::LearnsPromises { .. } => self.coverage.add(Situation::PromisesLearned),
            Note::Voted { vote: Vote::Preempted, .. } => {
                self.coverage.add(Situation::PreemptedVote)
            }
            _ => {}
        }
        Ok(())
    }

    /// Records the ballot under which a version that was `found` is proposed again.
    fn learn_repetition(&mut self, key: usize, ballot: Stamp, found: Stamp) -> Verdict {
        let item = &mut self.items[key];
        if let Some(writer) = item.writes.get(&found.dot).copied() {
            return self.learn_ballot(key, ballot, writer);
        }
        // The version survived a crash before any event mentioned it, or it is the tombstone of a
        // sweep. The new ballot is recorded as the same version.
        if let Some((request, _)) = item.unreported_tombstones.get(&found.dot).copied() {
            item.unreported_tombstones.insert(ballot.dot, (request, ballot));
        }
        if let Some((sweep, _)) = item.sweeps.get(&found.dot).copied() {
            item.sweeps.insert(ballot.dot, (sweep, ballot));
        }
        Ok(())
    }

    /// Records the ballot of a proposal that has this request's write.
    fn learn_ballot(&mut self, key: usize, ballot: Stamp, writer: RequestId) -> Verdict {
        let item = &mut self.items[key];
        item.ballots.insert(ballot.dot, ballot);
        match item.writes.insert(ballot.dot, writer) {
            None => Ok(()),
            Some(other) => self.fail(Invariant::DotsUnique, || {
                format!("{other} and {writer} both proposed version {}", ballot.dot)
            }),
        }
    }

    /// Records that a version proposed by a round is durable on a node. Another request may have
    /// written it.
    fn note_durable(&mut self, request: RequestId, stamp: Stamp) {
        let item = &self.items[usize::from(self.known(request).key)];
        if let Some(writer) = item.writes.get(&stamp.dot) {
            self.requests[writer.0 as usize].is_durable = true;
        }
    }

    /// Whether this is the stamp of a version that a round proposed.
    pub(super) fn is_ballot(&self, key: u8, stamp: Stamp) -> bool {
        self.items[usize::from(key)].ballots.get(&stamp.dot) == Some(&stamp)
    }

    /// Whether the request sees every plain write that was acknowledged before. A round need not,
    /// unless its votes overlap those of plain writes, or the item has no plain writes.
    pub(super) fn meets_plain_writes(&self, request: RequestId) -> bool {
        let known = self.known(request);
        let item = &self.items[usize::from(known.key)];
        !known.in_round || self.guarantees.rounds_meet_plain_writes() || !item.has_plain_writes
    }

    /// Records the result of a request, and checks its condition if it has one.
    pub(super) fn judge_outcome(&mut self, request: RequestId, answer: &Answer) -> Verdict {
        let is_lowered = self.has_lowered_w(request);
        let known = &mut self.requests[request.0 as usize];
        let outcome = match answer {
            Answer::Written { .. } if is_lowered => RegisterResult::Unknown,
            Answer::Written { .. } | Answer::Changed { .. } => RegisterResult::Written,
            Answer::Read { stamp, .. }
            | Answer::ConditionFailed { stamp, .. }
            | Answer::Rejected { stamp, .. } => RegisterResult::Saw(*stamp),
            Answer::Failed(failure) if failure.leaves_write_unknown() => RegisterResult::Unknown,
            Answer::Failed(_)
            | Answer::Siblings { .. }
            | Answer::Page(_)
            | Answer::Transacted(_) => RegisterResult::Nothing,
        };
        known.outcome = outcome;
        known.content = match answer {
            Answer::Changed { before, .. } => Some(content_of(before.as_ref())),
            Answer::Read { item, .. } | Answer::ConditionFailed { item, .. } => {
                Some(content_of(item.as_ref()))
            }
            _ => None,
        };
        let is_updated = outcome == RegisterResult::Written && known.is_update;
        self.coverage.add_if(is_updated, Situation::UpdateApplied);
        let known = &self.requests[request.0 as usize];
        let Some(condition) = known.action.condition() else { return Ok(()) };
        let key = known.key;
        match (outcome, condition) {
            (RegisterResult::Written, condition) => {
                self.coverage.add(Situation::RoundWon);
                match condition {
                    Condition::VersionIs(stamp) => self.record_replacement(key, request, stamp),
                    Condition::Absent | Condition::NoVersion => Ok(()),
                }
            }
            (RegisterResult::Saw(found), condition) => {
                self.coverage.add(Situation::ConditionFailed);
                let holds = match condition {
                    Condition::Absent | Condition::NoVersion => {
                        matches!(answer, Answer::ConditionFailed { item: None, .. })
                    }
                    Condition::VersionIs(stamp) => found == Some(stamp),
                };
                self.demand(!holds, Invariant::OneConditionWins, || {
                    format!("{request} was refused, although its condition held")
                })
            }
            _ => Ok(()),
        }
    }

    /// Records that a conditional write replaced this version. No other write may do so.
    fn record_replacement(&mut self, key: u8, request: RequestId, replaced: Stamp) -> Verdict {
        let other = self.items[usize::from(key)].replacements.insert(replaced, request);
        match other.filter(|_| self.guarantees.keeps_promises()) {
            None => Ok(()),
            Some(other) => self.fail(Invariant::OneConditionWins, || {
                format!("{other} and {request} both replaced {replaced}")
            }),
        }
    }

    /// Checks that no acknowledged write lies between a version and the one that replaced it on
    /// condition.
    pub(super) fn check_replaced(&self) -> Verdict {
        if !self.guarantees.keeps_promises()
            || !self.guarantees.keeps_writes()
            || !self.guarantees.rounds_meet_plain_writes()
        {
            return Ok(());
        }
        for item in &self.items {
            // A plain write that became a round may count as done just before a later plain one,
            // whatever its stamp. `check_registers` judges it.
            let acknowledged = item.acknowledged.iter().map(|request| self.known(*request));
            let placed = acknowledged.filter(|known| !(known.in_round && known.is_plain_write()));
            let mut stamps: Vec<_> = placed.filter_map(|known| known.stamp).collect();
            stamps.sort();
            for (replaced, request) in &item.replacements {
                let Some(own) = self.known(*request).stamp else { continue };
                let after = stamps.partition_point(|stamp| stamp <= replaced);
                let between = stamps.get(after).filter(|stamp| **stamp < own);
                if let Some(between) = between {
                    return self.fail(Invariant::OneConditionWins, || {
                        format!(
                            "{request} replaced {replaced}, but {between} had been written in \
                             between"
                        )
                    });
                }
            }
        }
        Ok(())
    }

    /// Whether [`Invariant::RegisterLinearizable`] is promised for an item.
    fn promises_order(&self, item: &KnownItem) -> bool {
        match item.has_plain_writes {
            false => self.guarantees.keeps_promises(),
            true => {
                self.guarantees.orders_plain_writes()
                    && self.guarantees.keeps_writes()
                    && (self.guarantees.rounds_meet_plain_writes() || !item.has_rounds)
            }
        }
    }

    /// Checks that the operations on each item are linearizable.
    pub(super) fn check_registers(&mut self) -> Verdict {
        for (key, item) in (0..).zip(&self.items) {
            if self.keeps_siblings || !self.promises_order(item) {
                continue;
            }
            let wrong = match is_linearizable(self.history(key)) {
                Some(true) => {
                    self.coverage.add_if(item.has_rounds, Situation::RegisterInOrder);
                    self.coverage.add_if(item.is_mixed(), Situation::MixedInOrder);
                    continue;
                }
                Some(false) => "is not linearizable",
                None => "is too long to decide",
            };
            let what = || format!("the history of {} {wrong}", item.key);
            return self.fail(Invariant::RegisterLinearizable, what);
        }
        Ok(())
    }

    /// Returns the operations on an item: writes, strongly consistent reads, and sweeps.
    fn history(&self, key: u8) -> Vec<Operation> {
        let item = &self.items[usize::from(key)];
        let mut history = Vec::new();
        for (number, (began, expired)) in (SWEEPS..).zip(&item.swept_at) {
            // A sweep takes effect at any later time, if exactly that version is still there.
            let found = writer(item, *expired).map_or(Seen::Absent, Seen::Version);
            let what = What::Wrote { version: number, makes: Makes::Nothing, found };
            history.push(Operation { began: *began, ended: None, what, content: None });
        }
        for (number, known) in (0..).zip(&self.requests) {
            let (began, ended) = (known.began, known.answered);
            for (_, found, content) in known.found.iter().filter(|(other, ..)| *other == key) {
                let (what, content) = (What::Saw(seen(item, *found)), Some(*content));
                history.push(Operation { began, ended, what, content });
            }
            if known.key != key || matches!(known.action, Action::Get | Action::Page(_)) {
                continue;
            }
            let makes = match () {
                () if known.is_update => Makes::OneMore,
                () if known.is_delete() => Makes::Nothing,
                () => Makes::Item,
            };
            let wrote = |found| What::Wrote { version: number, makes, found };
            let expected = known.action.condition().and_then(|condition| match condition {
                Condition::Absent | Condition::NoVersion => Some(Seen::Absent),
                Condition::VersionIs(stamp) => writer(item, stamp)
                    .map(Seen::Version)
                    .or(item.unreported_tombstones.get(&stamp.dot).map(|_| Seen::Absent)),
            });
            let is_unconditional = known.is_update || known.is_plain_write();
            let expected = expected.or(is_unconditional.then_some(Seen::Anything));
            let (what, ended) = match (known.outcome, expected) {
                (RegisterResult::Saw(found), _) => (What::Saw(seen(item, found)), known.answered),
                // The condition may name a version that no known request wrote. Then no state can
                // satisfy it.
                (RegisterResult::Written, found) => {
                    (wrote(found.unwrap_or(Seen::Version(Writer::MAX))), known.answered)
                }
                (RegisterResult::Unknown, Some(found)) => (wrote(found), None),
                (RegisterResult::Unknown | RegisterResult::Nothing, _) => continue,
            };
            history.push(Operation { began, ended, what, content: known.content });
        }
        history
    }
}

/// Returns the parts of an item that differ between requests.
pub(super) fn content_of(item: Option<&Arc<Item>>) -> Content {
    let item = item?;
    let put = match item.get("v") {
        Some(AttributeValue::S(number)) => number.parse().ok(),
        _ => None,
    };
    let count = match item.get("n") {
        Some(AttributeValue::N(number)) => number.to_string().parse().unwrap_or(u32::MAX),
        _ => 0,
    };
    Some((put, count))
}

/// The number of the first sweep. Sweeps count as writers, with numbers above those of all
/// requests.
const SWEEPS: Writer = 1 << 32;

/// Returns the request or sweep that wrote a version.
fn writer(item: &KnownItem, stamp: Stamp) -> Option<Writer> {
    let request = item.writes.get(&stamp.dot).map(|request| request.0);
    request.or_else(|| item.sweeps.get(&stamp.dot).map(|(sweep, _)| SWEEPS + sweep))
}

fn seen(item: &KnownItem, stamp: Option<Stamp>) -> Seen {
    stamp.and_then(|stamp| writer(item, stamp)).map_or(Seen::Absent, Seen::Version)
}
