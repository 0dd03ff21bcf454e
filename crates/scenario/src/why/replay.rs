//! The replays behind a row of What if, and what they give.
//!
//! One message less shifts all later latencies, so a replay can also differ by chance. A cure counts
//! only if it holds with other latencies too.

use super::course::found;
use super::finding::Verdict;
use super::phrase::{Content, Phrase, phrase};
use ringscope_engine::base::Duration;
use ringscope_engine::protocol::Answer;
use ringscope_engine::sim::{EventKind, World};
use ringscope_engine::storage::ItemKey;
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
    pub verdict: Verdict,
    pub key: ItemKey,
    pub answer: Answer,
    pub took: Duration,
    /// The number of the explained request's command.
    pub command: usize,
    /// The same for the write that it is about, with its version.
    pub write: Option<(usize, Content)>,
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
    answer: Option<(Answer, Duration)>,
    written: Option<Answer>,
}

impl Replay {
    pub(super) fn new(start: World, rerun: Rerun, goal: Goal) -> Self {
        Self {
            trial: Trial::new(&start, &rerun),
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
        self.trial = Trial::new(&self.start, &self.rerun);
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
    fn new(start: &World, rerun: &Rerun) -> Self {
        Self { world: start.clone(), rerun: rerun.clone(), answer: None, written: None }
    }

    fn advance(&mut self, goal: &Goal) -> bool {
        let has_ended = self.rerun.advance(&mut self.world, SLICE);
        let write = goal.write.as_ref().and_then(|it| self.rerun.request_of(it.0));
        for event in self.world.take_events(Vec::new()) {
            let request = event.kind.request();
            let is_own = request == self.rerun.request_of(goal.command);
            match event.kind {
                EventKind::Answered { answer, took, .. } if is_own => {
                    self.answer = Some((answer, took))
                }
                EventKind::Answered { answer, .. } if request == write => {
                    self.written = Some(answer)
                }
                _ => {}
            }
        }
        has_ended
    }

    fn outcome(&self, goal: &Goal) -> Outcome {
        let outcome = |sentence, is_cure| Outcome {
            sentence,
            effect: if is_cure { Effect::Cure } else { Effect::NoCure },
        };
        let failure = |sentence| Outcome { sentence, effect: Effect::Failure };
        let Some((answer, took)) = &self.answer else {
            return failure(phrase!("the request is refused"));
        };
        let (took, value) = (*took, found(answer));
        let has_write_failed = self.written.as_ref().map(|it| it.failure().is_some());
        match (goal.verdict, answer) {
            (Verdict::Failed, Answer::Failed(_)) => outcome(phrase!("it fails too"), false),
            (Verdict::FailedWriteRead, _) if has_write_failed == Some(false) => {
                outcome(phrase!("the write succeeds"), true)
            }
            (Verdict::FailedWriteRead, _) => outcome(phrase!("the write fails too"), false),
            _ if has_write_failed == Some(true) => failure(phrase!("the write fails, and says so")),
            (_, Answer::Failed(_)) => failure(phrase!("the request fails")),
            (Verdict::Failed, _) => outcome(phrase!("it succeeds in {took}", took), true),
            (Verdict::Slow, _) => {
                outcome(phrase!("it takes {took}", took), 2 * took.0 < goal.took.0)
            }
            (_, Answer::Written { stamp }) => {
                let replicas = self.world.replicas(&goal.key);
                let is_kept =
                    replicas.iter().flat_map(|it| &it.held).all(|it| it.stamp() <= *stamp);
                outcome(
                    if is_kept {
                        phrase!("the write wins")
                    } else {
                        phrase!("the write is still lost")
                    },
                    is_kept,
                )
            }
            (_, Answer::Page(_)) => {
                let is_other = value != found(&goal.answer);
                outcome(
                    if is_other {
                        phrase!("it returns the change")
                    } else {
                        phrase!("it returns the same items")
                    },
                    is_other,
                )
            }
            _ => {
                let is_fresh = match &goal.write {
                    Some((_, written)) if *written == [None] => value.is_empty(),
                    Some((_, written)) if !written.is_empty() => {
                        written.iter().all(|it| value.contains(it))
                    }
                    _ => value != found(&goal.answer),
                };
                let sentence = if value.is_empty() {
                    phrase!("it finds no item")
                } else {
                    phrase!("it reads {value}", value)
                };
                outcome(sentence, is_fresh)
            }
        }
    }
}
