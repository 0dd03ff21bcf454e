//! A student's tries at an exercise: the line that each one gets, and what they earn.
//!
//! The student's name and a random number choose the lines, so a second browser shows other ones. A try
//! has a digest of the name and the line. Under another name, or for another line, it earns nothing.

use std::collections::BTreeMap;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use super::{Assignment, Mark, MarkedPoint, Marks, Point, Pool, Submission, Task};
use crate::practice::{Attempt, Exercise, Reply};
use ringscope_engine::base::{Digest, Result};

pub const MOST_TRIES: usize = 10;
const TRIES: usize = 3;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Try {
    /// The points that the student's page has shown. Grading does not use them.
    pub points: usize,
    /// The random number that has chosen its line.
    pub draw: u32,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub digest: String,
    /// Empty if a course system had no room for them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub replies: Vec<Reply>,
}

impl Try {
    pub(super) fn of(attempt: &Attempt, pool: &Pool, (student, draw): (&str, u32)) -> Self {
        let digest = digest(student, &attempt.exercise);
        Self {
            points: pool.points_for(attempt.score()),
            draw,
            digest,
            replies: attempt.replies.clone(),
        }
    }

    pub(super) fn is_omitted(&self) -> bool {
        self.replies.is_empty()
    }

    /// Whether it is what [`Self::omit`] has left of the other try.
    pub(super) fn stands_for(&self, other: &Self) -> bool {
        self.is_omitted() && (self.draw, self.points) == (other.draw, other.points)
    }

    pub(super) fn omit(&mut self) {
        (self.digest, self.replies) = Default::default();
    }
}

fn digest(student: &str, exercise: &Exercise) -> String {
    Digest::of(format!("{student}\n{}", exercise.line).as_bytes()).short()
}

impl Assignment {
    /// How many tries at an exercise count.
    pub fn tries(&self) -> usize {
        self.tries.unwrap_or(TRIES).clamp(1, MOST_TRIES)
    }
}

/// A try with the points that it earns.
#[derive(Clone)]
pub struct MarkedTry {
    pub attempt: Attempt,
    pub points: usize,
}

/// The tries of a student at one task, after marking.
#[derive(Clone, Default)]
pub struct Record {
    pub attempts: Vec<MarkedTry>,
    /// The number of tries that were made, and of those that count at most.
    pub used: usize,
    pub allowed: usize,
    /// The highest points that an omitted try claims.
    pub(super) omitted: usize,
    /// Whether it has a try that was made under another name, or for another line.
    pub(super) has_foreign: bool,
}

impl Record {
    /// The points of the best try that can be checked.
    pub fn earned(&self) -> usize {
        self.attempts.iter().map(|it| it.points).max().unwrap_or(0)
    }

    pub(super) fn marks(&self, pool: &Pool) -> Marks {
        let earned = self.earned();
        let mark = |at: usize| match () {
            () if at < earned => Mark::Earned,
            () if at < self.omitted => Mark::Omitted,
            () if self.used < self.allowed => Mark::Missing,
            () => Mark::Wrong,
        };
        (0..pool.points).map(|at| MarkedPoint { point: Point::Share, mark: mark(at) }).collect()
    }
}

/// A stored try, after its check.
pub(super) enum Checked {
    Marked(MarkedTry),
    Omitted,
    /// It was made under another name, or for another line.
    Foreign,
}

/// Remembers the exercises that it has read, since students share the lines of a pool.
#[derive(Clone)]
pub(super) struct Examiner {
    exercises: BTreeMap<String, Rc<Exercise>>,
    tries: usize,
}

impl Examiner {
    pub fn new(assignment: &Assignment) -> Self {
        Self { exercises: BTreeMap::new(), tries: assignment.tries() }
    }

    /// Returns the exercise of a student after so many `earlier` tries.
    pub fn exercise(
        &mut self,
        (task, pool): (&Task, &Pool),
        (student, draw): (&str, u32),
        earlier: usize,
    ) -> Result<Rc<Exercise>> {
        let Digest([a, b, c, ..]) =
            Digest::of(format!("{student}\n{draw}\n{}", task.name).as_bytes());
        let first = u32::from_be_bytes([0, a, b, c]) as usize;
        let line = &pool.lines[(first + earlier) % pool.lines.len()];
        if let Some(known) = self.exercises.get(line) {
            return Ok(Rc::clone(known));
        }
        let exercise = Rc::new(Exercise::of(line)?);
        self.exercises.insert(line.clone(), Rc::clone(&exercise));
        Ok(exercise)
    }

    /// Checks a try that comes after so many `earlier` ones, not counting foreign ones.
    pub fn check(
        &mut self,
        (task, pool): (&Task, &Pool),
        student: &str,
        made: &Try,
        earlier: usize,
    ) -> Result<Checked> {
        let exercise = self.exercise((task, pool), (student, made.draw), earlier)?;
        Ok(if made.is_omitted() {
            Checked::Omitted
        } else if made.digest == digest(student, &exercise) {
            let attempt = Attempt::marked(exercise, &made.replies);
            let points = pool.points_for(attempt.score());
            Checked::Marked(MarkedTry { attempt, points })
        } else {
            Checked::Foreign
        })
    }

    /// A foreign try uses up none of the student's, who may have made it before the lecturer changed the task.
    pub fn record(
        &mut self,
        (task, pool): (&Task, &Pool),
        submission: &Submission,
    ) -> Result<Record> {
        // A line comes only once, because its solution has been shown.
        let mut record = Record { allowed: self.tries.min(pool.lines.len()), ..Record::default() };
        let student = submission.identity();
        for made in submission.tries(&task.name) {
            if record.used == record.allowed {
                break;
            }
            match self.check((task, pool), &student, made, record.used)? {
                Checked::Marked(marked) => record.attempts.push(marked),
                Checked::Omitted => record.omitted = record.omitted.max(made.points),
                Checked::Foreign => {
                    record.has_foreign = true;
                    continue;
                }
            }
            record.used += 1;
        }
        Ok(record)
    }
}
