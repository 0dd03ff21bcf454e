//! Marks the answers and proofs of a submission.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::submission::OMITTED;
use super::tries::Examiner;
use super::variant::Variant;
use super::{Assignment, Point, Submission, Task};
use ringscope_engine::base::{Digest, Result};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mark {
    Missing,
    Earned,
    Wrong,
    /// A wrong answer that earns its point, because the assignment counts any answer.
    Attempted,
    /// The proof was left out, because a course system had no room for it.
    Omitted,
    /// Why the proof cannot be replayed.
    Invalid(String),
}

impl Mark {
    pub fn counts(&self) -> bool {
        matches!(self, Self::Earned | Self::Attempted)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MarkedPoint {
    pub point: Point,
    pub mark: Mark,
}

/// The points of one task.
pub type Marks = Vec<MarkedPoint>;

pub fn score(marks: &Marks) -> usize {
    marks.iter().filter(|it| it.mark.counts()).count()
}

/// Remembers its marks, since many students give the same answers and runs.
#[derive(Clone)]
pub struct Grader {
    known: BTreeMap<[u8; 16], Mark>,
    /// The latest variant of each task, by the task's name.
    variants: BTreeMap<String, Rc<Variant>>,
    any_answer: bool,
    pub(super) examiner: Examiner,
}

impl Grader {
    pub fn new(assignment: &Assignment) -> Self {
        Self {
            known: BTreeMap::new(),
            variants: BTreeMap::new(),
            any_answer: assignment.any_answer,
            examiner: Examiner::new(assignment),
        }
    }

    /// # Errors
    /// If the task has a mistake with this student's values.
    pub fn marks(&mut self, task: &Task, submission: &Submission) -> Result<Marks> {
        if let Some(pool) = &task.pool {
            return Ok(self.examiner.record((task, pool), submission)?.marks(pool));
        }
        let variant = self.variant(task, &submission.student)?;
        let marks = variant.content.points().into_iter().enumerate().map(|(at, point)| {
            let mark = match submission.given(&task.name, point) {
                None => Mark::Missing,
                Some(OMITTED) => Mark::Omitted,
                Some(given) => {
                    let Digest(key) =
                        Digest::of_parts(&[&variant.digest.0, &at.to_be_bytes(), given.as_bytes()]);
                    let known = self.known.get(&key).cloned();
                    let mark = known.unwrap_or_else(|| self.mark(&variant, point, given));
                    self.known.insert(key, mark.clone());
                    mark
                }
            };
            MarkedPoint { point, mark }
        });
        Ok(marks.collect())
    }

    /// Returns a lesson, a challenge or a level with the values of a student.
    pub(super) fn variant(&mut self, task: &Task, student: &str) -> Result<Rc<Variant>> {
        let text = task.text_for(student)?;
        let latest = self.variants.get(&task.name);
        if let Some(same) = latest.filter(|it| it.digest == Digest::of(text.as_bytes())) {
            return Ok(Rc::clone(same));
        }
        let variant = Rc::new(Variant::parse(&text)?);
        self.variants.insert(task.name.clone(), Rc::clone(&variant));
        Ok(variant)
    }

    fn mark(&self, variant: &Variant, point: Point, given: &str) -> Mark {
        match variant.earns(point, given) {
            Ok(true) => Mark::Earned,
            Ok(false) if self.any_answer && matches!(point, Point::Question(_)) => Mark::Attempted,
            Ok(false) => Mark::Wrong,
            Err(error) => Mark::Invalid(error.message),
        }
    }
}
