//! Chooses numbers for a try whose solution the student cannot have seen.

use std::rc::Rc;

use super::{Record, Student};
use crate::practice::Exercise;
use ringscope_engine::base::Result;

/// How many random numbers are tried. A pool may have no other line at all.
const CANDIDATES: u32 = 64;

/// The exercise of a try, and the random number that has chosen it.
pub(super) struct Drawn {
    pub exercise: Rc<Exercise>,
    pub draw: u32,
}

impl Student {
    /// Returns this browser's random number. A new one is near `random`, and gives each task other numbers
    /// than the browser that the work has come from.
    pub(super) fn own_draw(&mut self, random: u32) -> Result<u32> {
        let draw = match (self.submission.draw, self.draw_elsewhere) {
            (Some(own), _) => own,
            (None, None) => random,
            (None, Some(elsewhere)) => self.draw_unlike(elsewhere, random)?,
        };
        Ok(*self.submission.draw.insert(draw))
    }

    fn draw_unlike(&mut self, elsewhere: u32, random: u32) -> Result<u32> {
        let assignment = Rc::clone(&self.assignment);
        let mut tasks = Vec::new();
        for (at, task) in assignment.tasks.iter().enumerate() {
            if let Some(pool) = task.pool.as_ref().filter(|pool| pool.lines.len() > 1) {
                let record = self.grader.examiner.record((task, pool), &self.submission)?;
                let open_elsewhere = self.next_exercise(at, &record, elsewhere)?.exercise.look();
                tasks.push((at, record, open_elsewhere));
            }
        }
        let (mut best, mut fewest) = (random, usize::MAX);
        for draw in (0..CANDIDATES).map(|step| random.wrapping_add(step)) {
            let mut repeated = 0;
            for (at, record, open_elsewhere) in &tasks {
                let look = self.next_exercise(*at, record, draw)?.exercise.look();
                repeated += usize::from(look == *open_elsewhere);
            }
            if repeated < fewest {
                (best, fewest) = (draw, repeated);
            }
            if fewest == 0 {
                break;
            }
        }
        Ok(best)
    }

    /// Returns the exercise for the try after those of a record. If `draw` repeats one of them, which another
    /// browser may have drawn, a following number takes its place.
    pub(super) fn next_exercise(&mut self, at: usize, record: &Record, draw: u32) -> Result<Drawn> {
        let (task, student) = (&self.assignment.tasks[at], self.submission.identity());
        let task = (task, task.pool.as_ref().ok_or_else(super::damaged)?);
        let seen = Vec::from_iter(record.attempts.iter().map(|it| it.attempt.exercise.look()));
        let mut drawn = |draw: u32| {
            let exercise = self.grader.examiner.exercise(task, (&student, draw), record.used)?;
            Result::<_>::Ok(Drawn { exercise, draw })
        };
        for step in 0..CANDIDATES {
            let next = drawn(draw.wrapping_add(step))?;
            if !seen.contains(&next.exercise.look()) {
                return Ok(next);
            }
        }
        drawn(draw)
    }
}
