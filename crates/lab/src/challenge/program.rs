//! The steps of the clients. Each client takes its own in order, one at a time.
//!
//! A program keeps no state: where a client stands follows from the requests of the run.

use super::condition::{Condition, evaluate, parts, subject, value_in};
use crate::adversary::Run;
use ringscope_engine::base::{Duration, VirtualTime};
use ringscope_engine::protocol::Answer;
use ringscope_engine::sim::EventKind;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Program {
    pub clients: Vec<String>,
    pub steps: Vec<Step>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Step {
    /// Its client's place among the program's.
    pub client: usize,
    pub words: String,
    pub name: String,
    /// A request of the scenario language, in which `{step.attribute}` stands for what was read.
    /// Several lines are one transaction.
    pub command: String,
    /// A step of another client that must be over.
    pub after: Option<usize>,
    pub wait: Duration,
    /// Unless it holds, the step is skipped.
    pub only_if: Condition,
    pub retry: Option<Retry>,
}

/// After its step, a client goes back to an earlier one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Retry {
    pub times: u8,
    pub from: usize,
    pub only_if: Condition,
}

/// The step at which a client stands, and since when. No time while it waits for the response.
pub type Position = (usize, Option<VirtualTime>);

impl Program {
    pub(super) fn named(&self, name: &str) -> Option<usize> {
        self.steps.iter().position(|step| step.name == name)
    }

    /// Returns the value of a term about a step, once that has its response.
    pub(super) fn value(&self, run: &Run, term: &str) -> Option<String> {
        let (name, attribute) = parts(term);
        value_in(response(run, self.named(name)?)?.1, attribute)
    }

    /// A client that has ended stands behind the last step.
    pub(super) fn position(&self, run: &Run, client: usize, start: VirtualTime) -> Position {
        let holds = |condition: &Condition| condition.holds(&|term| self.value(run, term));
        let mut sent = run.requests.iter().map(|request| usize::from(request.label));
        let (from, since) = match sent.rfind(|at| self.steps[*at].client == client) {
            None => (0, start),
            Some(last) => {
                let Some((since, _)) = response(run, last) else { return (last, None) };
                let is_due =
                    |it: &&Retry| attempts(run, last) <= it.times.into() && holds(&it.only_if);
                (
                    self.steps[last].retry.as_ref().filter(is_due).map_or(last + 1, |it| it.from),
                    since,
                )
            }
        };
        let is_next =
            |at: &usize| self.steps[*at].client == client && holds(&self.steps[*at].only_if);
        ((from..self.steps.len()).find(is_next).unwrap_or(self.steps.len()), Some(since))
    }

    /// Returns the command of a step, with the values that it names.
    pub(super) fn command(&self, step: usize, value: &dyn Fn(&str) -> Option<String>) -> String {
        let mut pieces = self.steps[step].command.split('{');
        let first = pieces.next().unwrap_or_default().to_owned();
        pieces.fold(first, |text, piece| {
            match piece.split_once('}').filter(|(term, _)| self.named(subject(term)).is_some()) {
                Some((term, rest)) => text + &evaluate(term, value).unwrap_or_default() + rest,
                None => text + "{" + piece,
            }
        })
    }
}

pub fn attempts(run: &Run, step: usize) -> usize {
    run.requests.iter().filter(|it| usize::from(it.label) == step).count()
}

/// Returns the response to the last attempt of a step, and its time.
pub fn response(run: &Run, step: usize) -> Option<(VirtualTime, &Answer)> {
    let sent = run.requests.iter().rfind(|it| usize::from(it.label) == step)?;
    sent.ended?;
    run.world.trace().events().iter().find_map(|event| match &event.kind {
        EventKind::Answered { request, answer, .. } if *request == sent.id => {
            Some((event.at, answer))
        }
        _ => None,
    })
}
