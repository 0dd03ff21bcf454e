//! A request that has failed: what went wrong on its way, and whether a write is stored nevertheless.

use super::cause::{Cause, blamed, named_by, or_not_found};
use super::course::Course;
use super::delivery::{Holdup, Mishap, State};
use super::inquiry::Inquiry;
use super::past::stored;
use super::phrase::{add_new, phrase};
use crate::account::{Account, Arrow, Instant, Quorum, QuorumState};
use ringscope_engine::protocol::{Action, Address, Answer, Failure, MessageKind, Note};
use ringscope_engine::sim::{Command, EventKind};

impl Inquiry<'_, '_> {
    pub fn failed(&mut self, course: &Course) {
        let failure = match course.answer {
            Answer::Failed(failure)
                if !matches!(course.sent.action, Action::Transact(_))
                    || course.account.rule.is_some()
                    || failure.is_throttling() =>
            {
                *failure
            }
            _ => return self.cancelled(course),
        };
        let gave_up = course.notes().find(|(.., note)| matches!(note, Note::Missed { .. }));
        let first = match (gave_up.map(|(_, node, _)| node), failure) {
            (Some(node), Failure::QuorumImpossible(it) | Failure::Overloaded(it)) => phrase!(
                "{node} needed {needed} of {n} votes, and gave up when too few replicas were left.",
                node,
                needed = it.needed,
                n = it.asked
            ),
            (Some(node), Failure::TimedOut(it) | Failure::NotProposed(it)) => {
                phrase!(
                    "{node} gave up with {have} of {needed} required votes.",
                    node,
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
            _ if course.account.rule.is_some()
                && (is_by_rule || course.account.arrows.is_empty()) =>
            {
                return self.by_rule(course);
            }
            _ if failure.is_throttling() => return self.throttled(course, failure),
            Failure::Locked => return self.locked(course),
            _ => {}
        }
        let before = self.steps.len();
        self.way(course);
        let Account { coordinator, standing, .. } = &course.account;
        let is_reached = matches!(standing, QuorumState::Reached { .. })
            && course.account.quorum() != Quorum::Repair;
        // The votes for a coordinator that has stopped have nowhere to go.
        let has_stopped = self.steps[before..].iter().any(|it| {
            Some(it.place) == coordinator.map(Address::Node)
                && !matches!(standing, QuorumState::Missed { .. })
        });
        if coordinator.is_some() && !is_reached && !has_stopped {
            self.votes(course, failure);
        }
        if self.has_leaders() {
            self.leadership(course);
        }
        self.note_queues(course);
        if self.steps[before..].iter().all(|it| it.causes.is_empty()) {
            self.other_mishaps(course);
        }
    }

    /// Adds the mishaps on the way from the client to the coordinator, and back.
    fn way(&mut self, course: &Course) {
        use MessageKind::{Elsewhere, Forward, Reply, Request};
        let (past, by) = (self.past, course.ended);
        let is_coordinated = course.account.coordinator.is_some() && !self.has_leaders();
        let way = || {
            course
                .arrows()
                .filter(|it| it.sent < by && matches!(it.kind, Request | Forward | Reply))
        };
        for arrow in way() {
            let Some(mishap) = Mishap::of(arrow, by) else {
                let Some((Address::Node(node), arrived)) = Some(arrow.to).zip(arrow.delivered())
                else {
                    continue;
                };
                let is_reply = |it: &&Arrow| {
                    it.from == arrow.to && it.sent > arrived && matches!(it.kind, Reply | Elsewhere)
                };
                let replied = course.arrows().find(is_reply).map_or(by, |it| it.sent.min(by));
                let (holdup, causes) = past.holdup(course, node, [arrived, replied]);
                if holdup == Holdup::Stopped
                    || matches!(holdup, Holdup::QueueFull | Holdup::Queued) && !is_coordinated
                {
                    self.step(arrived, node, holdup.phrase(node)).because(causes);
                }
                continue;
            };
            let sentence = match (arrow.kind, mishap.state) {
                // A router tries again until its deadline.
                (_, State::UnderWay) if mishap.causes.is_empty() && self.has_leaders() => continue,
                (Reply, _) => {
                    phrase!("The response of {nodes} did not arrive in time.", nodes = arrow.from)
                }
                // Another node was tried then.
                (_, State::Refused) if is_coordinated => continue,
                _ => mishap.phrase(arrow.to),
            };
            // Delays add up.
            let delays = blamed(
                course
                    .arrows()
                    .filter(|it| it.sent <= arrow.sent)
                    .flat_map(|it| it.delayed_by.iter().chain(&it.stopped_by)),
            );
            let causes = match mishap.causes.is_empty() {
                true => past.under_way(delays, by),
                false => mishap.causes,
            };
            let is_first = way().find(|it| it.kind == Forward) == Some(arrow);
            let to_leader = (is_first
                && self.has_leaders()
                && (course.is_write() || course.is_consistent()))
            .then(|| phrase!("The request had to go to the leader, {node}.", node = arrow.to));
            let place = if arrow.kind == Reply { arrow.from } else { arrow.to };
            self.step(mishap.at, place, sentence).because(causes).sentences.splice(..0, to_leader);
        }
    }

    /// Adds any other message of a request that a fault has stopped, or else its longest legs.
    fn other_mishaps(&mut self, course: &Course) {
        let before = self.steps.len();
        for arrow in course.arrows() {
            if let Some(mishap) = Mishap::of(arrow, course.ended).filter(|it| !it.causes.is_empty())
            {
                self.step(mishap.at, arrow.to, mishap.phrase(arrow.to)).because(mishap.causes);
            }
        }
        if self.steps.len() == before && !self.slowest_legs(course) {
            self.steps[before - 1].because([Cause::NotFound]);
        }
    }

    /// Says where a failed write is stored.
    fn leftovers(&mut self, course: &Course, failure: Failure) {
        let writes = self.past.writes(Instant::END, |it| *it == course.sent.key);
        let own =
            writes.iter().find(|it| it.request == course.request).map_or(&[][..], |it| &it.stamps);
        let is_hint = |note: &Note| matches!(note, Note::KeepsHint { .. });
        let all =
            || course.notes().filter(|(.., note)| stored(note).is_some_and(|it| own.contains(&it)));
        let has_copies = all().any(|(.., note)| !is_hint(note));
        let (mut nodes, mut first) = (Vec::new(), None);
        for (at, node, _) in all().filter(|(.., note)| is_hint(note) != has_copies) {
            add_new(&mut nodes, node);
            first.get_or_insert((at, node));
        }
        let is_refused =
            course.notes().any(|(.., note)| matches!(note, Note::ConditionFalse { .. }));
        match first {
            _ if !failure.leaves_write_unknown() => {
                self.steps[0].and(phrase!("Nothing was written."))
            }
            Some((at, node)) => self.step(
                at,
                node,
                phrase!(
                    "The write was stored on {nodes} nevertheless. A failed write is not rolled \
                     back, so a later read can return it.",
                    nodes
                ),
            ),
            None if is_refused => self.steps[0].and(phrase!(
                "Its condition was false, so nothing was written. The client cannot know that."
            )),
            None => {
                self.steps[0].and(phrase!("The client cannot know whether the write was stored."))
            }
        };
    }

    /// Explains a transaction by the first of its steps that went wrong.
    fn cancelled(&mut self, course: &Course) {
        let (past, mut account) = (self.past, Account::begin(course.events[0]));
        account.iter_mut().for_each(|account| {
            past.events(course.span()).iter().for_each(|it| account.add_event(it))
        });
        let mut steps =
            account.iter().flat_map(Account::steps).filter_map(|(id, _)| past.course(*id));
        let wrong = steps.find(|it| {
            matches!(
                it.answer,
                Answer::Failed(_) | Answer::ConditionFailed { .. } | Answer::Rejected { .. }
            )
        });
        let Some(step) = wrong else {
            let is_crash = |it: &EventKind| matches!(it, EventKind::Commanded(command) if **command == Command::CrashCoordinators);
            let causes = or_not_found(named_by(past.matching(course.span(), is_crash)));
            self.step(course.ended, course.client(), phrase!("The transaction did not finish."))
                .because(causes);
            return;
        };
        let sentence = phrase!(
            "The transaction could not do its step on {item}.",
            item = step.sent.key.to_string()
        );
        self.step(course.ended, course.client(), sentence);
        self.follow(step.request);
        self.rule("transactions", phrase!("A transaction writes all its items, or none."));
        match step.answer {
            Answer::Failed(failure) => self.causes_of_failure(&step, *failure),
            _ => self.refused(&step),
        }
        self.ideas.clear();
    }
}
