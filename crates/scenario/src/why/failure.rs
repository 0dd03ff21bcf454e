//! A request that has failed: what went wrong on its way, and whether a write is stored nevertheless.

use super::cause::{Cause, blamed};
use super::course::{Course, notes};
use super::delivery::{Holdup, Mishap, or_slower};
use super::finding::Finding;
use super::inquiry::Inquiry;
use super::missed::is_consistent;
use super::past::stored;
use super::phrase::{add_new, phrase};
use ringscope_engine::base::ClientId;
use ringscope_engine::protocol::{Action, Address, Answer, Failure, MessageKind, Note};
use ringscope_engine::sim::Command;
use ringscope_engine::storage::ItemKey;

impl Inquiry<'_, '_> {
    pub fn failed(&mut self, course: &Course) {
        let failure = match course.answer {
            Answer::Failed(failure)
                if !matches!(course.sent.action, Action::Transact(_))
                    || course.rule().is_some()
                    || failure.is_throttling() =>
            {
                *failure
            }
            _ => return self.cancelled(course),
        };
        let first = match (&course.poll, failure) {
            (Some(poll), Failure::QuorumImpossible(it) | Failure::Overloaded(it)) => {
                phrase!(
                    "{node} needed {needed} of {n} votes, and gave up when too few replicas were left.",
                    node = poll.coordinator,
                    needed = it.needed,
                    n = it.asked
                )
            }
            (Some(poll), Failure::TimedOut(it) | Failure::NotProposed(it)) => {
                phrase!(
                    "{node} gave up with {have} of {needed} required votes.",
                    node = poll.coordinator,
                    needed = it.needed,
                    have = it.have
                )
            }
            _ => phrase!("The request failed: {failure}.", failure),
        };
        self.step(course.ended, course.client(), first);
        self.causes_of_failure(course, failure);
        if course.is_write() {
            self.leftovers(course, failure);
        }
    }

    /// Adds the steps that lead from a failure to its causes.
    pub fn causes_of_failure(&mut self, course: &Course, failure: Failure) {
        let is_by_rule = matches!(
            failure,
            Failure::Busy | Failure::Internal | Failure::NoResponse | Failure::ConnectionClosed
        );
        match failure {
            _ if course.rule().is_some() && (is_by_rule || course.hops.is_empty()) => {
                return self.by_rule(course);
            }
            _ if failure.is_throttling() => return self.throttled(course, failure),
            Failure::Locked => return self.locked(course),
            _ => {}
        }
        let before = self.steps.len();
        self.way(course);
        match &course.poll {
            Some(poll) if !poll.is_reached => self.votes(course, poll, failure),
            Some(_) => {}
            None => self.out_of_reach(course),
        }
        if self.has_leaders() {
            self.leadership(course);
        }
        self.note_queues(course);
        if self.steps[before..].iter().all(|it| it.causes.is_empty()) {
            self.slowest_legs(course, true);
        }
    }

    /// Adds the mishaps on the way from the client to the coordinator, and back.
    fn way(&mut self, course: &Course) {
        use MessageKind::{Forward, Reply, Request};
        let (past, by) = (self.past, course.ended);
        let is_coordinated = course.poll.is_some() && !self.has_leaders();
        for hop in course
            .hops
            .iter()
            .filter(|it| it.sent < by && matches!(it.kind, Request | Forward | Reply))
        {
            let Some((mishap, causes)) = past.mishap(hop, by) else {
                let Some((Address::Node(node), arrived)) = Some(hop.to).zip(hop.delivered()) else {
                    continue;
                };
                let has_replied = course.hops.iter().any(|it| {
                    it.from == hop.to
                        && it.sent > arrived
                        && it.sent < by
                        && matches!(it.kind, Reply | MessageKind::Elsewhere)
                });
                let (holdup, causes) = past.holdup(course, node, [arrived, by]);
                let sentence = match holdup {
                    Holdup::Stopped if !has_replied || hop.kind != Reply => holdup.phrase(node),
                    Holdup::QueueFull | Holdup::Queued if !is_coordinated => holdup.phrase(node),
                    _ => continue,
                };
                self.step(arrived, node, sentence).because(causes);
                continue;
            };
            let sentence = match (hop.kind, mishap, hop.to) {
                (Reply, ..) => {
                    phrase!("The response of {nodes} did not arrive in time.", nodes = hop.from)
                }
                // Another node was tried then.
                (_, Mishap::Refused, _) if is_coordinated => continue,
                (_, Mishap::UnderWay, _) if causes == [Cause::Slower] && self.has_leaders() => {
                    continue;
                }
                (_, _, to) => mishap.phrase(to),
            };
            let is_first = course
                .hops
                .iter()
                .find(|it| it.kind == Forward)
                .is_some_and(|it| it.sent == hop.sent);
            let to_leader = (is_first
                && self.has_leaders()
                && (course.is_write() || is_consistent(course)))
            .then(|| phrase!("The request had to go to the leader, {node}.", node = hop.to));
            let step = self.step(
                hop.stopped(),
                if hop.kind == Reply { hop.from } else { hop.to },
                sentence,
            );
            step.because(causes).sentences.splice(..0, to_leader);
        }
    }

    /// Says where a failed write is stored.
    fn leftovers(&mut self, course: &Course, failure: Failure) {
        let (mut nodes, mut first) = (Vec::new(), None);
        let is_hint = |note: &Note| matches!(note, Note::KeepsHint { .. });
        let all = || notes(&course.events).filter(|it| stored(it.2).is_some());
        let has_copies = all().any(|it| !is_hint(it.2));
        for (at, node, _) in all().filter(|it| is_hint(it.2) != has_copies) {
            add_new(&mut nodes, node);
            first.get_or_insert((at, node));
        }
        match first {
            _ if !failure.leaves_write_unknown() => {
                self.steps[0].and(phrase!("Nothing was written."))
            }
            Some((at, node)) => self.step(
                at,
                node,
                phrase!(
                    "The write is stored on {nodes} nevertheless. A failed write is not rolled \
                     back, so a later read can return it.",
                    nodes
                ),
            ),
            None => {
                self.steps[0].and(phrase!("The client cannot know whether the write was stored."))
            }
        };
    }

    /// Explains a transaction by the first of its steps that went wrong.
    fn cancelled(&mut self, course: &Course) {
        let past = self.past;
        let is_in_ledger =
            |key: &ItemKey| past.world.tables().all(|it| key.table().home() != it.name.as_str());
        let steps =
            past.requests(course.span()).filter(|(_, it)| it.client == ClientId::TRANSACTIONS);
        let mut steps = steps.filter(|(_, it)| {
            course.sent.keys().any(|key| *key == it.key) || is_in_ledger(&it.key)
        });
        let wrong = steps.find_map(|(id, _)| {
            past.course(id).filter(|it| {
                matches!(
                    it.answer,
                    Answer::Failed(_) | Answer::ConditionFailed { .. } | Answer::Rejected { .. }
                )
            })
        });
        let Some(step) = wrong else {
            let crash = past.during(course.span(), |it| {
                it.command == Command::CrashCoordinators && it.began > course.began
            });
            let sentence = phrase!("The transaction did not finish.");
            self.step(course.ended, course.client(), sentence).because(or_slower(blamed(crash)));
            return;
        };
        let sentence = phrase!(
            "The transaction could not do its step on {item}.",
            item = step.sent.key.to_string()
        );
        self.step(course.ended, course.client(), sentence);
        self.rule("transactions", phrase!("A transaction writes all its items, or none."));
        match (step.answer, past.judge(&step)) {
            (Answer::Failed(failure), _) => self.causes_of_failure(&step, *failure),
            (_, Finding::Refused(writer)) => self.refused(&step, writer.as_ref()),
            _ => {}
        }
        self.ideas.clear();
    }
}
