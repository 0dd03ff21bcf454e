//! The exercise that a student has open.

use super::{Mark, Student, Try};
use crate::practice::{Attempt, Move};
use ringscope_engine::base::{Error, Result};
use ringscope_page::text;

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
    /// The random number that has chosen the exercise.
    draw: u32,
}

impl Turn {
    /// Whether it asks the student to confirm that the try ends without an answer.
    pub fn is_asking(&self) -> bool {
        self.attempt.notice.as_deref() == Some(question_on_empty_answer())
    }
}

fn question_on_empty_answer() -> &'static str {
    text!("No part has an answer yet. If you end this try now, it counts, and earns no points.")
}

impl Student {
    /// Opens the next try at an exercise, as the student has left it. If none can earn more, it opens the last one,
    /// with its solution. `random` chooses the lines, unless the student's work has such a number already.
    ///
    /// # Errors
    /// If the task is no exercise, or only another browser has the last try.
    pub fn open_exercise(&mut self, at: usize, random: u32) -> Result<Turn> {
        self.merge()?;
        let mut draw = self.own_draw(random)?;
        // If storage fails, the list of tasks has shown that error already.
        let _ = self.store(false);
        let task = &self.assignment.tasks[at];
        let task = (task, task.pool.as_ref().ok_or_else(super::damaged)?);
        let mut record = self.grader.examiner.record(task, &self.submission)?;
        let has_next = self.is_open(at) && (!self.is_in_review() || record.attempts.is_empty());
        let attempt = if has_next {
            let next = self.next_exercise(at, &record, draw)?;
            draw = next.draw;
            self.draft_or(at, Attempt::new(next.exercise))
        } else {
            let elsewhere = || {
                Error::not_found(text!(
                    "Your answers are only in the browser in which you gave them."
                ))
            };
            record.attempts.pop().ok_or_else(elsewhere)?.attempt
        };
        let tries = [record.used + usize::from(has_next), record.allowed];
        Ok(Turn { task: at, attempt, tries, can_repeat: false, news: None, draw })
    }

    /// Makes a move in the open exercise, and remembers an answer that is not handed in yet.
    pub fn make(&mut self, turn: &mut Turn, made: Move) {
        turn.attempt.make(made);
        if turn.attempt.step.is_none() {
            self.keep_draft(turn);
        }
    }

    /// Marks and stores a try. Unless the student `gives_up`, its answer must be complete. To give up without
    /// any answer takes a second call.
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
        if !turn.attempt.has_answer() && !turn.is_asking() {
            turn.attempt.notice = Some(question_on_empty_answer().into());
            return Ok(());
        }
        let next = self.open_exercise(turn.task, 0)?;
        if next.attempt.step.is_some() || next.attempt.exercise.line != turn.attempt.exercise.line {
            *turn =
                Turn { news: Some(text!("You have made that try in another tab.").into()), ..next };
            return Ok(());
        }
        let task = &self.assignment.tasks[turn.task];
        let pool = task.pool.as_ref().ok_or_else(super::damaged)?;
        let made = Try::of(&turn.attempt, pool, (&self.submission.identity(), next.draw));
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
        self.tasks
            .get(task)
            .is_some_and(|task| task.marks.iter().any(|it| it.mark == Mark::Missing))
    }
}
