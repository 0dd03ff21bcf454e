//! Requests that a rule, a limit or a lock has turned away.

use super::cause::{Cause, blamed, setting};
use super::course::Course;
use super::delivery::lately;
use super::inquiry::Inquiry;
use super::phrase::phrase;
use ringscope_engine::protocol::{Action, Failure};
use ringscope_engine::sim::Command;

impl Inquiry<'_, '_> {
    pub fn by_rule(&mut self, course: &Course) {
        let is_it = |it: &Command| Some(it.to_string().as_str()) == course.rule();
        let is_rule = |it: &Command| matches!(it, Command::Fail(_) | Command::Stale(..));
        let rule = self
            .past
            .latest(course.ended, is_it)
            .or_else(|| self.past.latest(course.ended, is_rule));
        let sentence = phrase!(
            "The rule “{rule}” chose the response, and not the nodes.",
            rule = course.rule().unwrap_or_default().to_owned()
        );
        self.step(course.began, course.client(), sentence)
            .because([rule.map_or(Cause::Forgotten, Cause::from)]);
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
        let mut earlier = self.past.requests([self.past.start(), course.ended]);
        let holder = earlier.rfind(|(id, it)| {
            *id != course.request
                && matches!(it.action, Action::Transact(_))
                && it.keys().any(|key| course.sent.keys().any(|own| own == key))
        });
        let crash = self.past.latest(course.ended, |it| *it == Command::CrashCoordinators);
        let Some((holder, sent)) = holder else {
            self.steps[0].because([Cause::Forgotten]);
            return;
        };
        let crash = crash
            .filter(|it| self.past.requests([it.began, course.ended]).all(|it| it.0 != holder));
        let sentence = phrase!(
            "A transaction of {client} had locked the item, and had not finished.",
            client = sent.client
        );
        self.step(course.ended, course.client(), sentence)
            .because([Cause::Request(holder)])
            .because(blamed(crash));
        self.rule(
            "transactions",
            phrase!("A transaction locks its items until it commits or is cancelled."),
        );
    }
}
