//! A task with one student's values, which is parsed and solved only once for all of its points.

use std::cell::OnceCell;

use super::{Content, Point};
use crate::lessons::progress::{Key, keys};
use ringscope_engine::base::{Digest, Result};

pub(super) struct Variant {
    pub content: Content,
    /// The digest of its text.
    pub digest: Digest,
    /// The keys of a lesson's questions, which can need a run of the lesson.
    keys: OnceCell<Result<Vec<Key>>>,
}

impl Variant {
    /// # Errors
    /// The first mistake in the text.
    pub fn parse(text: &str) -> Result<Self> {
        let digest = Digest::of(text.as_bytes());
        Ok(Self { content: Content::parse(text)?, digest, keys: OnceCell::new() })
    }

    /// Whether an answer is right, or a proof reaches its goal.
    ///
    /// # Errors
    /// If the lesson's setup fails, or a proof cannot be replayed.
    pub fn earns(&self, point: Point, given: &str) -> Result<bool> {
        match (point, &self.content) {
            (Point::Proof(at), content) => content.is_proved(at, given),
            (Point::Question(at), Content::Lesson(lesson)) => {
                let keys = self.keys.get_or_init(|| keys(lesson)).as_ref().map_err(Clone::clone)?;
                let question = lesson.questions().zip(keys).nth(at);
                Ok(question.is_some_and(|(it, key)| it.expected.is_right(given, &key.solution)))
            }
            (Point::Question(_) | Point::Share, _) => Ok(false),
        }
    }
}
