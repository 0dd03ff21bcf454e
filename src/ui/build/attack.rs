//! The work that the buttons give the judge. New work ends the work before it.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;

use super::judge::Judge;
use super::state::{Build, Open};
use crate::base::{Error, Result};
use crate::ui::platform;
use ringscope_course::build::results::Role;
use ringscope_judge::{Case, Job, LONGEST_ATTACK_S, Task, Verdict};
use ringscope_page::text;

/// A sequence of jobs. Each of its methods fails once the work was stopped.
struct Work {
    build: Rc<Build>,
    generation: u32,
}

impl Build {
    /// Starts the judge before it is needed. Where that is impossible, the student learns it before writing code.
    pub fn prepare(self: &Rc<Self>) {
        self.spawn(async |work| work.judge().await.map(drop));
    }

    /// Repeats the last counterexample, and then searches for a new one.
    pub fn attack(self: &Rc<Self>) {
        self.spawn(async |work| {
            work.begin()?;
            work.change(|open| open.has_attacked = true)?;
            if let Some(repetition) = work.change(|open| open.results.repetition())?
                && !work.show(Role::After, repetition).await?
            {
                return Ok(());
            }
            if work.show(Role::Attack, work.change(|open| open.results.attack())?).await? {
                work.celebrate().await?;
            }
            Ok(())
        });
    }

    /// Plays a case, or else the level's clients without faults.
    pub fn play(self: &Rc<Self>, case: Option<String>) {
        self.spawn(async |work| {
            work.begin()?;
            let task = case.map(Task::Play).unwrap_or(work.change(example)?);
            work.show(Role::Own, task).await.map(drop)
        });
    }

    /// Replaces the shown run by that of another case, or by the one before the student's last move.
    pub fn make_move(self: &Rc<Self>, case: Option<String>) {
        self.spawn(async |work| {
            let Some(mut run) = work.change(|open| open.results.shown().cloned())? else {
                return Ok(());
            };
            run.undo.extend(case.is_some().then(|| run.replay.case.clone()));
            let Some(case) = case.or_else(|| run.undo.pop()) else { return Ok(()) };
            if let Verdict::Run(replay) = work.run(&run.code, Task::Play(case)).await? {
                work.change(|open| open.results.take_moved(*replay, run.undo))?;
                platform::focus("next-turn");
            }
            Ok(())
        });
    }

    pub fn stop(self: &Rc<Self>) {
        self.generation.update(|it| it + 1);
        self.judge.borrow_mut().take_if(|it| it.is_busy.get()).inspect(|it| it.cancel());
        self.change(|open| open.results.progress = None);
    }

    fn spawn(self: &Rc<Self>, jobs: impl AsyncFnOnce(&Work) -> Result<()> + 'static) {
        self.stop();
        let work = Work { build: Rc::clone(self), generation: self.generation.get() };
        spawn_local(async move {
            let problem = jobs(&work).await.err();
            if work.change(|open| open.shows_result |= problem.is_some()).is_ok() {
                if let Some(error) = problem {
                    work.build.store.reduce_mut(|state| state.problem = Some(error.message));
                }
                work.build.stop();
            }
        });
    }
}

fn example(open: &mut Open) -> Task {
    Task::Play(Case::example(&open.file.level).notation(&open.file.level))
}

impl Work {
    fn change<T>(&self, change: impl FnOnce(&mut Open) -> T) -> Result<T> {
        let is_current = self.generation == self.build.generation.get();
        let changed = is_current.then(|| self.build.change(change)).flatten();
        changed.ok_or_else(|| Error::refused(text!("Stopped.")))
    }

    fn begin(&self) -> Result<()> {
        self.build.store.reduce_mut(|state| state.problem = None);
        self.change(|open| {
            open.results.begin(&open.code);
            (open.results.progress, open.aside, open.shows_result) = (Some([0; 2]), None, true);
        })
    }

    async fn judge(&self) -> Result<Rc<Judge>> {
        let idle = self.build.judge.borrow().clone().filter(|it| !it.is_busy.get());
        let judge = match idle {
            Some(judge) => judge,
            None => Rc::new(Judge::start().await?),
        };
        self.change(|_| self.build.judge.replace(Some(Rc::clone(&judge))))?;
        Ok(judge)
    }

    async fn run(&self, code: &str, task: Task) -> Result<Verdict> {
        let job = self.change(|open| Job::new(&open.text, code, task))??;
        let on_progress = |runs| _ = self.change(|open| open.results.progress = Some(runs));
        self.judge().await?.run(&job, LONGEST_ATTACK_S, &on_progress).await
    }

    /// Runs the student's code, and shows the result. Returns whether the code is still unbroken.
    async fn show(&self, role: Role, task: Task) -> Result<bool> {
        let verdict = self.run(&self.change(|open| open.results.code.clone())?, task).await?;
        self.change(|open| {
            let holds = open.results.take(role, verdict);
            if let Some(run) = open.results.shown_mut().filter(|_| platform::wants_less_motion()) {
                run.go_to(usize::MAX);
            }
            holds
        })
    }

    /// Records a win, and counts the messages beside those of the solution.
    async fn celebrate(&self) -> Result<()> {
        self.change(|open| open.win())?;
        let mut costs = Vec::new();
        let codes = self.change(|open| [open.results.code.clone(), open.file.solution.clone()])?;
        // The students' copy of a lecturer's level has no solution.
        for code in codes.into_iter().filter(|it| !it.trim().is_empty()) {
            if let Verdict::Run(replay) = self.run(&code, self.change(example)?).await? {
                costs.push(replay.messages_per_request());
            }
        }
        self.change(|open| open.results.costs = costs.try_into().ok())?;
        match self.finale() {
            Some(case) => self.show(Role::Finale, Task::Play(case)).await.map(drop),
            None if self.change(|open| open.results.runs.is_empty())? => {
                self.show(Role::Own, self.change(example)?).await.map(drop)
            }
            None => Ok(()),
        }
    }

    /// After the last level, its first attack shows all parts of Dynamo at work.
    fn finale(&self) -> Option<String> {
        let state = self.build.store.get();
        let Open { origin, file, .. } = state.open.as_ref()?;
        let case = file
            .attacks
            .first()
            .filter(|_| state.place(origin).is_some_and(|it| it + 1 == state.listed.len()))?;
        Some(case.notation(&file.level))
    }
}
