//! What is known about the code that was run last: its verdict, and the runs that can be watched.

use std::rc::Rc;

use super::playback::Playback;
use super::words;
use ringscope_judge::program::Line;
use ringscope_judge::{Level, RUNS, Replay, Task, Verdict};
use ringscope_page::story::{Status, Tone};
use ringscope_page::text;
use ringscope_page::text::counts::grouped;

/// The number of earlier counterexamples that each attack tries first.
const MOST_EARLIER: usize = 20;

/// Why a run is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// The last counterexample, with the code that it broke.
    Before,
    /// The same moves against the edited code.
    After,
    Attack,
    /// A run in which the student makes the moves.
    Own,
    /// The student's finished Dynamo at work.
    Finale,
}

#[derive(Clone, Default)]
pub struct Results {
    pub level: Rc<Level>,
    pub code: String,
    /// The runs that are done and planned, while the judge works.
    pub progress: Option<[u32; 2]>,
    /// Any verdict but a run.
    pub verdict: Option<Verdict>,
    pub runs: Vec<(Role, Playback)>,
    pub chosen: usize,
    /// The messages for a put and for a get: of this code, and of the level's solution.
    pub costs: Option<[[f64; 2]; 2]>,
    /// Why there is no verdict.
    lack: Option<Lack>,
    /// The counterexamples so far, the latest one first.
    earlier: Vec<String>,
    latest: Option<Playback>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Lack {
    Stopped,
    PassedEarlier,
}

impl Role {
    pub fn label(self) -> &'static str {
        match self {
            Self::Before => text!("Last attack, old code"),
            Self::After => text!("Last attack, new code"),
            Self::Attack => text!("New attack"),
            Self::Own => text!("Your moves"),
            Self::Finale => text!("Your Dynamo"),
        }
    }
}

impl Results {
    pub fn new(level: Rc<Level>) -> Self {
        Self { level, ..Self::default() }
    }

    /// Forgets all but the counterexamples.
    pub fn begin(&mut self, code: &str) {
        code.clone_into(&mut self.code);
        (self.verdict, self.lack, self.costs, self.runs) = (None, None, None, Vec::new());
    }

    /// Begins with code that has passed on an earlier visit.
    pub fn recall(&mut self, code: &str) {
        self.begin(code);
        self.lack = Some(Lack::PassedEarlier);
    }

    /// Forgets the runs of an unfinished attack, which could be taken for a pass.
    pub fn stop(&mut self) {
        if self.verdict.is_none() {
            (self.lack, self.runs) = (Some(Lack::Stopped), Vec::new());
        }
    }

    /// Returns the task that repeats the last counterexample, if that broke other code.
    pub fn repetition(&self) -> Option<Task> {
        let latest = self.latest.as_ref().filter(|it| it.code != self.code)?;
        Some(Task::Play(latest.replay.case.clone()))
    }

    pub fn attack(&self) -> Task {
        Task::Attack { earlier: self.earlier.clone(), runs: RUNS }
    }

    /// Takes the judge's verdict, and shows its run. Returns whether the code is still unbroken.
    pub fn take(&mut self, role: Role, verdict: Verdict) -> bool {
        let Verdict::Run(replay) = verdict else {
            self.latest.take_if(|_| matches!(verdict, Verdict::Passed { .. }));
            self.verdict = Some(verdict);
            return self.has_passed();
        };
        if role == Role::After {
            self.runs.extend(self.latest.clone().map(|it| (Role::Before, it)));
        }
        let playback = Playback::new(*replay, &self.level, &self.code);
        let holds = playback.replay.breach.is_none();
        self.show(role, playback);
        holds
    }

    /// Shows the run with other moves, at the turn in which it departs. `undo` has the cases before it.
    pub fn take_moved(&mut self, replay: Replay, undo: Vec<String>) {
        let Some(shown) = self.shown() else { return };
        let mut moved = Playback::new(replay, &self.level, &shown.code);
        let same = shown
            .replay
            .events
            .iter()
            .zip(&moved.replay.events)
            .take_while(|(old, new)| old == new)
            .count();
        moved.go_to(moved.turns.partition_point(|it| it.end <= same));
        moved.undo = undo;
        self.show(Role::Own, moved);
    }

    fn show(&mut self, role: Role, playback: Playback) {
        if playback.replay.breach.is_some() {
            self.earlier.retain(|it| *it != playback.replay.case);
            self.earlier.insert(0, playback.replay.case.clone());
            self.earlier.truncate(MOST_EARLIER);
            self.latest = Some(playback.clone());
        }
        self.runs.retain(|(other, _)| *other != role);
        self.chosen = self.runs.len();
        self.runs.push((role, playback));
    }

    pub fn shown(&self) -> Option<&Playback> {
        self.runs.get(self.chosen).map(|it| &it.1)
    }

    pub fn shown_mut(&mut self) -> Option<&mut Playback> {
        self.runs.get_mut(self.chosen).map(|it| &mut it.1)
    }

    pub fn role(&self) -> Option<Role> {
        self.runs.get(self.chosen).map(|it| it.0)
    }

    pub fn has_passed(&self) -> bool {
        matches!(self.verdict, Some(Verdict::Passed { .. }))
            || self.lack == Some(Lack::PassedEarlier)
    }

    /// Whether the latest code keeps the promise at this place, if that is known.
    pub fn keeps(&self, promise: usize) -> Option<bool> {
        let is_broken = self
            .runs
            .iter()
            .any(|(_, it)| it.code == self.code && it.replay.promise == Some(promise));
        (is_broken || self.has_passed()).then_some(!is_broken)
    }

    /// Returns the errors and the advice for this code, each with its line.
    pub fn advice(&self, code: &str) -> Vec<(Line, String)> {
        match (&self.verdict, self.shown()) {
            (Some(error @ Verdict::SyntaxError { line, .. }), _) if self.code == code => {
                let [_, advice] = words::verdict(error, &self.level, code);
                vec![(*line, advice)]
            }
            (_, Some(shown)) if shown.code == code => words::advice(&shown.replay),
            _ => Vec::new(),
        }
    }

    pub fn status(&self) -> Status {
        let replay = self.shown().map(|it| &*it.replay);
        let fixed = text!("The last attack no longer breaks your code.");
        let (tone, [title, detail]) = match (self.progress, &self.verdict, replay) {
            (Some([done, all]), ..) if all > 0 => {
                let (done, all) = (grouped(done as usize), grouped(all as usize));
                let detail = if self.runs.is_empty() { "" } else { fixed };
                (Tone::Plain, [text!("Attack {done} of {all}", done, all), detail.to_owned()])
            }
            (.., Some(replay)) if replay.breach.is_some() => {
                (Tone::Bad, words::run(replay, &self.level))
            }
            (_, Some(verdict), _) => {
                let tone = if self.has_passed() { Tone::Good } else { Tone::Warn };
                (tone, words::verdict(verdict, &self.level, &self.code))
            }
            (None, _, Some(replay)) => (Tone::Good, words::run(replay, &self.level)),
            (Some(_), ..) => {
                (Tone::Plain, [text!("Running your code …").to_owned(), String::new()])
            }
            (None, None, None) => {
                let (tone, title, detail) = match self.lack {
                    Some(Lack::Stopped) => (
                        Tone::Warn,
                        text!("Undecided"),
                        text!("You stopped the attack before its end."),
                    ),
                    Some(Lack::PassedEarlier) => (Tone::Good, text!("You have won this level"), ""),
                    None => (
                        Tone::Plain,
                        text!("Attack your code"),
                        text!(
                            "The adversary looks for a run that breaks a promise, and shows it here."
                        ),
                    ),
                };
                (tone, [title, detail].map(str::to_owned))
            }
        };
        Status { tone, title, detail }
    }
}
