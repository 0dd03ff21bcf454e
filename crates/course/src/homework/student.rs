//! A student's work: it is checked, counted and stored after each answer, goal and star.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::{
    Assignment, CourseSystem, Grader, Mark, MarkedPoint, Marks, Point, Submission, code_in,
    storage_key,
};
use crate::lessons::TaskId;
use crate::practice::Attempt;
use ringscope_engine::base::{Error, Result};
use ringscope_judge::LevelFile;
use ringscope_page::storage::{SharedStorage, TextStorage};
use ringscope_page::text;

#[derive(Clone)]
pub struct Student {
    pub assignment: Rc<Assignment>,
    /// The assignment's name in the storage.
    pub id: TaskId,
    pub submission: Submission,
    pub tasks: Vec<MarkedTask>,
    pub course: Option<CourseSystem>,
    /// None if the browser denies it.
    pub(super) storage: Option<SharedStorage>,
    pub(super) grader: Grader,
    /// The drafts of this visit, by their task.
    pub(super) begun: BTreeMap<usize, Attempt>,
    /// The random number of the browser that the work has come from, by a file or a course system.
    pub(super) draw_elsewhere: Option<u32>,
}

#[derive(Clone)]
pub struct MarkedTask {
    pub title: String,
    pub marks: Marks,
}

/// The code with which a student begins a level.
pub struct LevelStart {
    /// The name under which its draft is stored.
    pub name: String,
    pub code: String,
}

/// The points that a student sees. A run that was left out had been checked before.
pub fn points(marks: &Marks) -> usize {
    marks.iter().filter(|it| it.mark.counts() || it.mark == Mark::Omitted).count()
}

impl Student {
    /// The work has no marks until it is first stored.
    pub fn new(
        (assignment, id): (Rc<Assignment>, TaskId),
        mut submission: Submission,
        course: Option<CourseSystem>,
        storage: Option<SharedStorage>,
    ) -> Self {
        let (grader, (tasks, begun)) = (Grader::new(&assignment), Default::default());
        let draw_elsewhere = submission.draw.take();
        Self { assignment, id, submission, tasks, course, storage, grader, begun, draw_elsewhere }
    }

    pub fn marks(&self) -> impl Iterator<Item = &Mark> {
        self.tasks.iter().flat_map(|it| &it.marks).map(|it| &it.mark)
    }

    /// If a task is a level, returns the student's code that has passed this level, or else the nearest one
    /// before it. Without any, it is the first program of the assignment's first level, because that of a later
    /// level is the solution of an earlier one.
    pub fn level(&self, task: usize) -> Option<LevelStart> {
        let tasks = &self.assignment.tasks[..=task];
        let own = tasks.last().filter(|it| it.is_level())?;
        let levels = || tasks.iter().filter(|it| it.is_level());
        let passed = levels()
            .rev()
            .find_map(|it| code_in(self.submission.given(&it.name, Point::Proof(0))?));
        let first = || Some(LevelFile::parse(&levels().next()?.text).ok()?.start);
        let is_passed = self.submission.given(&own.name, Point::Proof(0)).is_some();
        let code = passed.map(|code| code.text.to_owned()).or_else(first)?;
        let code =
            if is_passed { code } else { LevelFile::parse(&own.text).ok()?.beginning(Some(&code)) };
        let name = format!("{}/{}/{}", self.id.name(), self.submission.identity(), own.name);
        Some(LevelStart { name, code })
    }

    /// Adds an answer, or a proof that the lecturer's replay will accept. A review adds nothing.
    ///
    /// # Errors
    /// If a proof is not accepted, or as [`Student::store`].
    pub fn give(&mut self, task: usize, point: Point, given: Result<String>) -> Result<()> {
        if self.is_in_review() {
            return Ok(());
        }
        let (task, mut changed) = (&self.assignment.tasks[task], self.submission.clone());
        let refusal = |why: &str| {
            Error::refused(text!(
                "This goal does not count: {why}. Open the task again, and repeat it.",
                why
            ))
        };
        changed.give(&task.name, point, &given.map_err(|error| refusal(&error.message))?);
        match self.grader.marks(task, &changed)?.into_iter().find(|it| it.point == point) {
            Some(MarkedPoint { mark: Mark::Invalid(why), .. }) => return Err(refusal(&why)),
            Some(MarkedPoint { point: Point::Proof(_), mark: Mark::Wrong }) => {
                return Err(refusal(text!("the replay does not reach it")));
            }
            _ => self.submission = changed,
        }
        self.store(false)
    }

    /// Merges the work with the browser's copy, counts it, and stores it. `repeats`: a course system also
    /// gets the values that it should have already.
    ///
    /// # Errors
    /// If neither the browser nor a course system stores the work.
    pub fn store(&mut self, repeats: bool) -> Result<()> {
        let (key, was_handed_in) = (self.key(), self.submission.is_handed_in);
        self.merge()?;
        self.count()?;
        if self.is_in_review() {
            return Ok(());
        }
        let (most, is_done) = (self.marks().count(), self.marks().all(|it| *it != Mark::Missing));
        let work = &mut self.submission;
        let mut keep = |work: &Submission| {
            self.storage.as_mut().is_some_and(|it| it.write(&key, &work.pack()).is_ok())
        };
        let is_kept = keep(work);
        let Some(course) = &mut self.course else {
            return is_kept.then_some(()).ok_or_else(|| {
                Error::refused(text!(
                    "This browser does not store your work. Save it as a file before you close the page."
                ))
            });
        };
        work.is_handed_in |= is_done;
        course.report(work, most, repeats || work.is_handed_in != was_handed_in);
        if work.is_handed_in && !course.has_failed {
            // From now on, a course system without this work has begun a new attempt.
            work.attempt = Some(course.attempt);
            keep(work);
        }
        Ok(())
    }

    pub(super) fn key(&self) -> String {
        storage_key(&self.id, &self.submission.identity())
    }

    fn count(&mut self) -> Result<()> {
        let tasks = self.assignment.tasks.iter().map(|task| {
            let title = task.title_for(&self.submission.student)?;
            Ok(MarkedTask { title, marks: self.grader.marks(task, &self.submission)? })
        });
        self.tasks = tasks.collect::<Result<_>>()?;
        self.submission.score = self.tasks.iter().map(|it| points(&it.marks)).sum();
        Ok(())
    }

    pub(super) fn is_in_review(&self) -> bool {
        self.course.as_ref().is_some_and(|it| it.is_review)
    }
}
