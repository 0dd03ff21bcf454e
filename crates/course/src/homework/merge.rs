//! Joins two copies of a student's work: that of the page, and that of a file or of the browser's storage.
//!
//! Two browsers can each have a first try at an exercise. Of two tries with the same number, the better one
//! stays, so a merge neither lowers the points nor uses up a try.

use super::tries::{Checked, Examiner};
use super::{MarkedTry, Pool, Student, Submission, Task, Try};
use ringscope_engine::base::{Error, Result};
use ringscope_page::storage::TextStorage;
use ringscope_page::text;

/// The tries of one copy at one task.
#[derive(Default)]
struct Tries {
    /// They count again if the lecturer returns to the task's earlier numbers.
    foreign: Vec<Try>,
    numbered: Vec<Ranked>,
}

struct Ranked {
    made: Try,
    points: usize,
}

impl Ranked {
    /// With equal points, a try is better if grading can check it.
    fn beats(&self, other: &Self) -> bool {
        (self.points, !self.made.is_omitted()) > (other.points, !other.made.is_omitted())
    }
}

impl Tries {
    fn of(
        work: &Submission,
        (task, pool): (&Task, &Pool),
        examiner: &mut Examiner,
    ) -> Result<Self> {
        let (mut tries, student) = (Self::default(), work.identity());
        for made in work.tries(&task.name).iter().cloned() {
            match examiner.check((task, pool), &student, &made, tries.numbered.len())? {
                Checked::Marked(MarkedTry { points, .. }) => {
                    tries.numbered.push(Ranked { made, points })
                }
                Checked::Omitted => tries.numbered.push(Ranked { points: made.points, made }),
                Checked::Foreign => tries.foreign.push(made),
            }
        }
        Ok(tries)
    }

    fn joined_with(mut self, other: Self) -> Vec<Try> {
        for (number, ranked) in other.numbered.into_iter().enumerate() {
            match self.numbered.get_mut(number) {
                Some(own) if ranked.beats(own) => *own = ranked,
                Some(_) => {}
                None => self.numbered.push(ranked),
            }
        }
        let numbered = Vec::from_iter(self.numbered.into_iter().map(|ranked| ranked.made));
        let mut foreign = Vec::new();
        for made in self.foreign.into_iter().chain(other.foreign) {
            if !foreign.contains(&made) && !numbered.contains(&made) {
                foreign.push(made);
            }
        }
        [foreign, numbered].concat()
    }
}

impl Student {
    /// Adds the work of a saved file. Its unfinished tries get new numbers, because the browser that has saved
    /// it may have shown their solutions since.
    ///
    /// # Errors
    /// If it is the work of another student, or as [`Student::store`].
    pub fn continue_from(&mut self, saved: &Submission) -> Result<()> {
        if saved.identity() != self.submission.identity() {
            return Err(Error::refused(text!("this is the work of {name}", name = saved.student)));
        }
        self.merge()?;
        self.take_from(saved)?;
        self.draw_elsewhere = saved.draw;
        self.store(false)
    }

    /// Adds the browser's copy, which has the work of other tabs and of failed reports. The copy of
    /// another attempt does not count.
    pub(super) fn merge(&mut self) -> Result<()> {
        let stored =
            self.storage.as_ref().and_then(|it| Submission::unpack(&it.read(&self.key())?).ok());
        let is_same_attempt = |stored: &Submission| {
            stored.attempt.zip(self.course.as_ref()).is_none_or(|(it, course)| it == course.attempt)
        };
        if let Some(stored) = stored.filter(is_same_attempt) {
            self.take_from(&stored)?;
            self.submission.draw = self.submission.draw.or(stored.draw);
            self.submission.is_handed_in |= stored.is_handed_in;
        }
        Ok(())
    }

    fn take_from(&mut self, other: &Submission) -> Result<()> {
        // After this, both copies have all that a course system has omitted in one of them.
        let mut other = other.clone();
        other.take_from(&self.submission);
        self.submission.take_from(&other);
        for (task, pool) in self.assignment.exercises() {
            if self.submission.tries(&task.name) != other.tries(&task.name) {
                let own = Tries::of(&self.submission, (task, pool), &mut self.grader.examiner)?;
                let others = Tries::of(&other, (task, pool), &mut self.grader.examiner)?;
                self.submission.work_on(&task.name).tries = own.joined_with(others);
            }
        }
        Ok(())
    }
}
