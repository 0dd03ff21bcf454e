//! The replays behind a row of What if, and what they give.
//!
//! One message less shifts all later latencies, so a replay can also differ by chance. A cure counts
//! only if it holds with other latencies too.

use super::course::found;
use super::finding::Finding;
use super::phrase::{Phrase, phrase};
use ringscope_engine::base::{Duration, RequestId};
use ringscope_engine::protocol::{Answer, Transacted};
use ringscope_engine::sim::{EventKind, Verdict, World};
use ringscope_engine::travel::Rerun;

/// The number of further replays, each with other latencies, in which a cure must hold. They end early
/// after so many steps in all.
const TRIALS: u64 = 12;
const TRIAL_STEPS: u64 = 200_000;
/// The number of steps after which a replay is given up.
pub(super) const MOST_STEPS: u64 = 2_000_000;
/// The number of steps between two looks at the events of a replay.
const SLICE: u64 = 500;

/// What a replay is compared with.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Goal {
    pub finding: Finding,
    pub took: Duration,
    /// The number of the explained request's command.
    pub command: usize,
    pub write: Option<OtherWrite>,
}

/// The write that the explained result is about.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct OtherWrite {
    /// The number of its command. A workload's or a transaction's write has none.
    pub command: Option<usize>,
    pub request: RequestId,
    pub answer: Option<Answer>,
}

/// The response to the explained request in a replay.
struct Response {
    answer: Answer,
    took: Duration,
    verdict: Verdict,
}

/// The result of a replay.
#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    pub sentence: Phrase,
    pub effect: Effect,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    Cure,
    /// A cure that does not hold with other latencies.
    Luck,
    NoCure,
    /// A request fails that had not.
    Failure,
}

/// The replays of one row, which a caller advances in slices.
pub struct Replay {
    start: World,
    rerun: Rerun,
    goal: Goal,
    trial: Trial,
    /// The outcome with the run's own latencies.
    first: Option<Outcome>,
    trials: u64,
    steps: u64,
}

struct Trial {
    world: World,
    rerun: Rerun,
    /// The responses to the explained request and to its write.
    response: Option<Response>,
    written: Option<Answer>,
    /// That write, if it had begun before the change.
    earlier: Option<RequestId>,
}

impl Replay {
    pub(super) fn new(start: World, rerun: Rerun, goal: Goal) -> Self {
        Self {
            trial: Trial::new(&start, &rerun, &goal),
            start,
            rerun,
            goal,
            first: None,
            trials: 0,
            steps: 0,
        }
    }

    /// Does a few milliseconds of work. Returns the outcome once it is known.
    pub fn advance(&mut self) -> Option<Outcome> {
        let before = self.trial.world.happenings();
        let has_ended = self.trial.advance(&self.goal);
        self.steps += self.trial.world.happenings() - before;
        if self.first.is_none() && self.steps > MOST_STEPS {
            return Some(Outcome {
                sentence: phrase!("too long to replay"),
                effect: Effect::NoCure,
            });
        }
        let outcome = has_ended.then(|| self.trial.outcome(&self.goal))?;
        let first = self.first.get_or_insert_with(|| outcome.clone());
        if first.effect == Effect::Cure && outcome.effect != Effect::Cure {
            first.effect = Effect::Luck;
        }
        let is_enough = self.trials == TRIALS || self.trials > 0 && self.steps > TRIAL_STEPS;
        if first.effect != Effect::Cure || is_enough {
            return Some(first.clone());
        }
        self.trials += 1;
        self.trial = Trial::new(&self.start, &self.rerun, &self.goal);
        self.trial.world.reseed_network(self.start.config().seed.wrapping_add(self.trials));
        None
    }

    pub fn finish(mut self) -> Outcome {
        loop {
            if let Some(outcome) = self.advance() {
                return outcome;
            }
        }
    }
}

impl Trial {
    fn new(start: &World, rerun: &Rerun, goal: &Goal) -> Self {
        let earlier =
            goal.write.as_ref().filter(|it| it.command.is_none_or(|it| it < rerun.first()));
        let written =
            earlier.filter(|it| !start.awaits(it.request)).and_then(|it| it.answer.clone());
        let earlier = earlier.filter(|it| start.awaits(it.request)).map(|it| it.request);
        Self { world: start.clone(), rerun: rerun.clone(), response: None, written, earlier }
    }

    fn advance(&mut self, goal: &Goal) -> bool {
        let has_ended = self.rerun.advance(&mut self.world, SLICE);
        let write =
            goal.write.as_ref().and_then(|it| self.rerun.request_of(it.command?)).or(self.earlier);
        for event in self.world.take_events(Vec::new()) {
            let EventKind::Answered { request, ref answer, took, .. } = event.kind else {
                continue;
            };
            if Some(request) == self.rerun.request_of(goal.command) {
                self.response = Some(Response {
                    answer: answer.clone(),
                    took,
                    verdict: event.verdict().clone(),
                });
            } else if Some(request) == write {
                self.written = Some(answer.clone());
            }
        }
        has_ended
    }

    fn outcome(&self, goal: &Goal) -> Outcome {
        use Effect::{Cure, Failure, NoCure};
        let outcome = |sentence, effect| Outcome { sentence, effect };
        let cure_if = |is_cure| if is_cure { Cure } else { NoCure };
        let Some(Response { answer, took, verdict }) = &self.response else {
            return outcome(phrase!("the request is refused"), Failure);
        };
        let (took, value, is_fresh) = (*took, found(answer), !verdict.is_anomaly());
        let has_failed = |answer: &Answer| match answer {
            Answer::Transacted(outcome) => matches!(**outcome, Transacted::Cancelled(_)),
            answer => answer.failure().is_some(),
        };
        match (goal.finding, &self.written) {
            (Finding::FailedWriteRead, None) => {
                return outcome(phrase!("the write has no response yet"), NoCure);
            }
            (Finding::FailedWriteRead, Some(it)) if has_failed(it) => {
                return outcome(phrase!("the write fails too"), NoCure);
            }
            (_, Some(it)) if has_failed(it) => {
                return outcome(phrase!("the write fails, and says so"), Failure);
            }
            (_, Some(Answer::ConditionFailed { .. } | Answer::Rejected { .. })) => {
                return outcome(phrase!("the write is refused"), NoCure);
            }
            (Finding::FailedWriteRead, _) => return outcome(phrase!("the write succeeds"), Cure),
            _ => {}
        }
        match (goal.finding, answer) {
            (Finding::Failed, answer) if has_failed(answer) => {
                outcome(phrase!("it fails too"), NoCure)
            }
            (_, answer) if has_failed(answer) => outcome(phrase!("the request fails"), Failure),
            (_, Answer::ConditionFailed { .. } | Answer::Rejected { .. }) => outcome(
                phrase!("the condition fails"),
                cure_if(is_fresh && goal.finding != Finding::Failed),
            ),
            (_, Answer::Written { .. }) if matches!(verdict, Verdict::Outranked { .. }) => {
                outcome(phrase!("the write succeeds, but is lost"), NoCure)
            }
            (Finding::Failed | Finding::Slow, _) if !is_fresh => {
                outcome(phrase!("it succeeds, but with an old version ({value})", value), NoCure)
            }
            (Finding::Slow, _) => {
                outcome(phrase!("it takes {took}", took), cure_if(2 * took.0 < goal.took.0))
            }
            (Finding::LostWrite, Answer::Written { .. }) => {
                outcome(phrase!("the write wins"), cure_if(is_fresh))
            }
            (Finding::Failed, _) | (_, Answer::Written { .. } | Answer::Changed { .. }) => {
                outcome(phrase!("it succeeds in {took}", took), cure_if(is_fresh))
            }
            _ if value.is_empty() => outcome(phrase!("it finds no item"), cure_if(is_fresh)),
            _ => outcome(phrase!("it reads {value}", value), cure_if(is_fresh)),
        }
    }
}
