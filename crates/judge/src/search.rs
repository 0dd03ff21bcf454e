//! The search for a counterexample: earlier ones, runs without faults, the level's attacks, random runs.
//!
//! A run's seed is its number. So a program gets the same runs each time, whatever was tried before them.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::case::Case;
use crate::file::LevelFile;
use crate::program::{Detail, Interpreter, Line, Stop};
use crate::promises::Breach;
use crate::replay::Replay;
use crate::trial::Trial;
use crate::wide;
use ringscope_engine::base::Error;
use ringscope_lab::adversary::{Run, Shortening};

/// The number of random runs that a program has to survive.
pub const RUNS: u32 = 2_000;
/// The limits for a caller's watchdog, in real seconds. A loop around a slow built-in function takes few
/// steps, but much time. Grading is more patient, because its computer may be slower than the student's.
pub const LONGEST_RUN_S: u32 = 30;
pub const LONGEST_ATTACK_S: u32 = 600;
pub const LONGEST_GRADING_S: u32 = 3 * LONGEST_ATTACK_S;
const MOST_CODE_BYTES: usize = 64_000;
const RUNS_WITHOUT_FAULTS: u64 = 60;
/// A counterexample with more moves is hard to follow, so the search goes on for a shorter one.
const FEW_MOVES: usize = 2;
const RUNS_FOR_SHORTER: u32 = 100;

/// An order for the judge, which runs in a worker or in Node.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Job {
    /// The text of the level's file.
    pub level: String,
    pub code: String,
    pub task: Task,
}

/// Its cases are text.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Task {
    /// Earlier cases that are against the level's rules are skipped: the level may have changed.
    Attack {
        earlier: Vec<String>,
        runs: u32,
    },
    Play(String),
}

/// A message of the judge. All but progress end its job.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Report {
    Progress {
        done: u32,
        all: u32,
    },
    Verdict(Verdict),
    /// The job is not valid, or the judge itself has failed.
    Error(String),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    Passed {
        runs: u32,
    },
    /// A counterexample, or the run of [`Task::Play`].
    Run(Box<Replay>),
    SyntaxError {
        message: String,
        line: Line,
    },
    /// A watchdog has ended the job.
    Undecided,
}

impl Job {
    /// # Errors
    /// If the program is too long.
    pub fn new(level: &str, code: &str, task: Task) -> Result<Self, Error> {
        if code.len() > MOST_CODE_BYTES {
            return Err(Error::refused(format!(
                "a program can have {} kB",
                MOST_CODE_BYTES / 1_000
            )));
        }
        let code = code.replace("\r\n", "\n").replace('\r', "\n");
        // A missing bracket is reported at the end, which should be a line with code.
        let code = code.trim_end().to_owned();
        Ok(Self { level: level.to_owned(), code, task })
    }
}

impl Task {
    /// The attack by which a level is passed.
    pub const FULL: Self = Self::Attack { earlier: Vec::new(), runs: RUNS };
}

pub struct Search {
    trial: Trial,
    /// The cases before the random ones.
    cases: Vec<Case>,
    /// The number of those that were shortened before.
    earlier: usize,
    done: u32,
    all: u32,
    shortening: Option<Shortening<Trial>>,
    best: Option<Case>,
}

impl Search {
    /// # Errors
    /// If the case to play is not one of the level.
    pub fn new(
        file: &LevelFile,
        task: &Task,
        interpreter: Arc<dyn Interpreter>,
    ) -> Result<Self, String> {
        let level = &file.level;
        let trial = Trial::new(level.clone(), interpreter);
        let (cases, earlier, done, all, shortening, best) = Default::default();
        let mut search = Self { trial, cases, earlier, done, all, shortening, best };
        match task {
            Task::Play(case) => {
                search.best = Some(Case::parse(case, level).map_err(|it| it.to_string())?)
            }
            Task::Attack { earlier, runs } => {
                let cases = &mut search.cases;
                cases.extend(earlier.iter().flat_map(|case| Case::parse(case, level)));
                search.earlier = cases.len();
                cases.push(Case::example(level));
                cases.extend((0..RUNS_WITHOUT_FAULTS).map(|seed| wide::case(level, seed)));
                cases.extend(file.attacks.iter().flat_map(|case| case.variants(level)));
                search.all = runs.saturating_add(cases.len() as u32);
            }
        }
        Ok(search)
    }

    /// Simulates one run.
    pub fn step(&mut self) -> Report {
        if let Some(mut shortening) = self.shortening.take() {
            match shortening.step() {
                true => self.shortening = Some(shortening),
                false => self.found(shortening.target, shortening.run),
            }
        } else if self.done < self.all {
            self.attack();
        } else {
            return Report::Verdict(self.verdict());
        }
        let [done, all] = [self.done, self.all].map(|it| it.saturating_sub(self.earlier as u32));
        Report::Progress { done, all }
    }

    fn attack(&mut self) {
        let (level, number) = (self.trial.level.clone(), self.done as usize);
        self.done += 1;
        let seed = number.checked_sub(self.cases.len()).map(|it| it as u64);
        let case = seed.map_or_else(|| self.cases[number].clone(), |it| wide::case(&level, it));
        let trial = self.trial.with(case);
        match seed.map_or_else(|| trial.play(), |seed| wide::attack(&trial, seed)) {
            // Such a run takes as long as the limits allow, and its last step says it all.
            Some(run) if run.world.failure().is_some() => {
                self.found(trial, run);
                self.all = self.done;
            }
            Some(run) => {
                if number < self.earlier {
                    self.all = self.done;
                }
                self.shortening = Some(Shortening::new(trial, run, level.rules.clone()));
            }
            None => {}
        }
    }

    fn found(&mut self, trial: Trial, run: Run) {
        let case = Case { attack: run.attack, ..trial.case };
        let is_short = case.attack.len() <= FEW_MOVES || self.done as usize <= self.cases.len();
        self.all = self.all.min(self.done + if is_short { 0 } else { RUNS_FOR_SHORTER });
        let length = |case: &Case| (case.attack.len(), case.steps.len());
        if self.best.as_ref().is_none_or(|best| length(&case) < length(best)) {
            // As text, its steps get the labels by which a reader of the replay finds them.
            self.best = Case::parse(&case.notation(&trial.level), &trial.level).ok().or(Some(case));
        }
    }

    fn verdict(&self) -> Verdict {
        let Some(case) = &self.best else {
            return Verdict::Passed { runs: self.done - self.earlier as u32 };
        };
        let trial = self.trial.with(case.clone());
        // Finding lines takes steps and memory, so close to a limit it could change the run.
        let [plain, lined] = [Detail::All, Detail::AllWithLines].map(|it| Replay::of(&trial, it));
        let is_same = plain
            .operations
            .iter()
            .map(|it| &it.response)
            .eq(lined.operations.iter().map(|it| &it.response))
            && (plain.promise, plain.breach.is_some()) == (lined.promise, lined.breach.is_some());
        match if is_same { lined } else { plain } {
            Replay {
                breach: Some(Breach::Stopped { stop: Stop::Syntax(message), line, .. }),
                ..
            } => Verdict::SyntaxError { message, line },
            replay => Verdict::Run(replay.into()),
        }
    }
}
