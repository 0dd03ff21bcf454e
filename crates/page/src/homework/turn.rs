//! The exercise that a student has open.

use super::{Mark, Student, Try};
use crate::practice::{Attempt, Move};
use crate::text;
use ringscope_engine::base::{Error, Result};

#[derive(Clone)]
pub struct Turn {
    pub task: usize,
    pub attempt: Attempt,
    /// The number of this try, from 1, and of those that count.
    pub tries: [usize; 2],
    /// Whether another try could earn more. It is false until the attempt is marked.
    pub can_repeat: bool,
    /// Says what the attempt has earned, or why it earns nothing.
    pub news: Option<String>,
}

impl Student {
    /// Opens the next try at an exercise, as the student has left it. If none can earn more, it opens the last one,
    /// with its solution. `random` chooses the lines, unless the student's work has such a number already.
    ///
    /// # Errors
    /// If the task is no exercise, or only another browser has the last try.
    pub fn open_exercise(&mut self, at: usize, random: u32) -> Result<Turn> {
        self.merge();
        let draw = *self.submission.draw.get_or_insert(random);
        // If storage fails, the list of tasks has shown that error already.
        let _ = self.store(false);
        let task = &self.assignment.tasks[at];
        let task = (task, task.pool.as_ref().ok_or_else(super::damaged)?);
        let mut record = self.grader.examiner.record(task, &self.submission)?;
        let has_next = self.is_open(at) && (!self.is_in_review() || record.attempts.is_empty());
        let attempt = if has_next {
            let student = (&*self.submission.identity(), draw);
            let exercise = self.grader.examiner.exercise(task, student, record.used)?;
            self.draft_or(at, Attempt::new(exercise))
        } else {
            let elsewhere = || {
                Error::not_found(text!(
                    "Your answers are only in the browser in which you gave them."
                ))
            };
            record.attempts.pop().ok_or_else(elsewhere)?.0
        };
        let tries = [record.used + usize::from(has_next), record.allowed];
        Ok(Turn { task: at, attempt, tries, can_repeat: false, news: None })
    }

    /// Makes a move in the open exercise, and remembers an answer that is not handed in yet.
    pub fn make(&mut self, turn: &mut Turn, made: Move) {
        turn.attempt.make(made);
        if turn.attempt.step.is_none() {
            self.keep_draft(turn);
        }
    }

    /// Marks and stores a try. Unless the student `gives_up`, its answer must be complete.
    ///
    /// # Errors
    /// As [`Student::store`].
    pub fn hand_in(&mut self, turn: &mut Turn, gives_up: bool) -> Result<()> {
        if turn.attempt.step.is_some() {
            return Ok(());
        }
        if !gives_up && !turn.attempt.is_complete() {
            let other_way = text!("“End this try” hands in the parts that you have answered.");
            turn.attempt.notice = turn.attempt.notice.take().map(|it| format!("{it} {other_way}"));
            return Ok(());
        }
        if self.is_in_review() {
            turn.attempt.notice = Some(text!("A preview or review takes no answers.").into());
            return Ok(());
        }
        let next = self.open_exercise(turn.task, 0)?;
        if next.attempt.step.is_some() || next.attempt.exercise.line != turn.attempt.exercise.line {
            *turn =
                Turn { news: Some(text!("You have made that try in another tab.").into()), ..next };
            return Ok(());
        }
        let task = &self.assignment.tasks[turn.task];
        let (pool, draw) =
            task.pool.as_ref().zip(self.submission.draw).ok_or_else(super::damaged)?;
        let made = Try::of(&turn.attempt, pool, (&self.submission.identity(), draw));
        turn.news = Some(text!(
            "This try: {score} of {most} points.",
            score = made.points,
            most = pool.points
        ));
        turn.attempt.mark();
        self.submission.work_on(&task.name).tries.push(made);
        self.remove_draft(turn.task);
        let stored = self.store(false);
        turn.can_repeat = self.is_open(turn.task);
        stored
    }

    fn is_open(&self, task: usize) -> bool {
        self.tasks.get(task).is_some_and(|(_, marks)| marks.iter().any(|it| it.1 == Mark::Missing))
    }
}
