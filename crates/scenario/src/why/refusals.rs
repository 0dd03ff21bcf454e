//! Requests that a rule, a limit or a lock has turned away.

use super::cause::{Cause, named_by, or_not_found, setting};
use super::course::Course;
use super::delivery::lately;
use super::inquiry::Inquiry;
use super::phrase::phrase;
use crate::account::Instant;
use ringscope_engine::protocol::{Action, Failure, Write};
use ringscope_engine::sim::{Command, EventKind};

impl Inquiry<'_, '_> {
    pub fn by_rule(&mut self, course: &Course) {
        let acted = course
            .events
            .iter()
            .copied()
            .rfind(|it| matches!(it.kind, EventKind::RuleActed { .. }));
        let rule = course.account.rule.clone().unwrap_or_default();
        let sentence = phrase!("The rule “{rule}” chose the response, and not the nodes.", rule);
        self.step(course.began, course.client(), sentence).because(or_not_found(named_by(acted)));
    }

    pub fn throttled(&mut self, course: &Course, failure: Failure) {
        let (past, table) = (self.past, course.sent.key.table().to_string());
        let (sentence, cause, lesson) = match failure {
            Failure::PartitionThrottled(_) => (
                phrase!(
                    "The requests before it had used up this second's units of one partition of \
                     {table}.",
                    table
                ),
                setting("partition_writes", past.config_at(course.began).modes.partition_writes),
                "hot-partition",
            ),
            _ => (
                phrase!(
                    "The requests before it had used up the provisioned capacity of {table}, or \
                     of its index.",
                    table
                ),
                setting("throttling", "on"),
                "keys-and-cost",
            ),
        };
        self.step(course.began, course.client(), sentence)
            .because([cause])
            .because(past.traffic(lately(course.began)));
        self.rule(
            lesson,
            phrase!("A request beyond the limit is refused before any replica sees it."),
        );
    }

    pub fn locked(&mut self, course: &Course) {
        let past = self.past;
        let locks = past
            .requests([past.start(), course.ended])
            .filter(|(id, it)| *id != course.request && it.key == course.sent.key);
        let holder = locks.rev().find_map(|(id, it)| match it.action {
            Action::Write(Write::Lock { by, .. }, _) => {
                let is_refused =
                    |it: Course| it.answer.failure().is_some_and(|it| !it.leaves_write_unknown());
                (!past.course(id).is_some_and(is_refused)).then_some(by)
            }
            _ => None,
        });
        let asked = |it: &EventKind| matches!(it, EventKind::Asked { request, .. } if Some(*request) == holder);
        let first = past.matching([past.start(), course.ended], asked).next();
        let Some((first, EventKind::Asked { request: holder, client_request: sent })) =
            first.map(|it| (Instant::of(it), &it.kind))
        else {
            self.steps[0].because([Cause::NotFound]);
            return;
        };
        let is_crash = |it: &EventKind| matches!(it, EventKind::Commanded(command) if **command == Command::CrashCoordinators);
        let crash = named_by(past.matching([first, course.ended], is_crash).next());
        self.follow(*holder);
        let sentence = phrase!(
            "A transaction of {client} had locked the item, and had not finished.",
            client = sent.client
        );
        self.step(course.ended, course.client(), sentence)
            .because([Cause::Request(*holder)])
            .because(crash);
        self.rule(
            "transactions",
            phrase!("A transaction locks its items until it commits or is cancelled."),
        );
    }
}
