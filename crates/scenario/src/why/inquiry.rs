//! An explanation while it is made.

use super::cause::Cause;
use super::course::Course;
use super::past::{Past, Write};
use super::phrase::{Phrase, add_new};
use crate::account::Instant;
use ringscope_engine::base::RequestId;
use ringscope_engine::protocol::Address;

/// One numbered step of an explanation.
#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    pub sentences: Vec<Phrase>,
    pub causes: Vec<Cause>,
    /// Follows the sentences about its causes.
    pub remark: Option<Phrase>,
    pub instant: Instant,
    /// The node or the client at which it happened.
    pub place: Address,
}

impl Step {
    /// The sentences that name its causes.
    pub fn blame(&self) -> Vec<Phrase> {
        let mut all: Vec<Phrase> = Vec::new();
        for phrase in self.causes.iter().filter_map(Cause::phrase) {
            match all.iter_mut().find(|it| it.is_like(&phrase)) {
                Some(like) => like.join(&phrase),
                None => all.push(phrase),
            }
        }
        all
    }

    pub(super) fn and(&mut self, sentence: Phrase) -> &mut Self {
        self.sentences.push(sentence);
        self
    }

    pub(super) fn because(&mut self, causes: impl IntoIterator<Item = Cause>) -> &mut Self {
        causes.into_iter().for_each(|cause| add_new(&mut self.causes, cause));
        self
    }

    fn is_like(&self, other: &Self) -> bool {
        let end =
            |step: &Self| [Cause::Slower, Cause::NotFound].map(|it| step.causes.contains(&it));
        let repeats = self.sentences.ends_with(&other.sentences);
        let mut pairs = self.sentences.iter().zip(&other.sentences);
        (repeats
            || self.sentences.len() == other.sentences.len()
                && pairs.all(|(one, other)| one.is_like(other)))
            && end(self) == end(other)
    }
}

/// The general rule behind a result.
#[derive(Clone, Debug, PartialEq)]
pub struct Rule {
    pub sentence: Phrase,
    /// The name of the bundled lesson about it.
    pub lesson: &'static str,
}

/// A change of the settings, for the explained request and the write that it is about.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Change {
    Quorums { r: Option<u8>, w: Option<u8> },
    Consistent,
    Mode(&'static str, &'static str),
}

pub(super) struct Inquiry<'p, 'a> {
    pub past: &'p Past<'a>,
    pub steps: Vec<Step>,
    pub rule: Option<Rule>,
    /// The other requests that the steps are about.
    pub requests: Vec<RequestId>,
    /// The write that the result is about.
    pub write: Option<Write<'a>>,
    /// The changes of settings that are worth a replay.
    pub ideas: Vec<Change>,
}

impl<'p, 'a> Inquiry<'p, 'a> {
    pub fn new(past: &'p Past<'a>) -> Self {
        Self {
            past,
            steps: Vec::new(),
            rule: None,
            requests: Vec::new(),
            write: None,
            ideas: Vec::new(),
        }
    }

    pub fn step(
        &mut self,
        instant: Instant,
        place: impl Into<Address>,
        sentence: Phrase,
    ) -> &mut Step {
        let (sentences, place) = (vec![sentence], place.into());
        self.steps.push_mut(Step { sentences, causes: Vec::new(), remark: None, instant, place })
    }

    /// Sets the rule, unless there is one.
    pub fn rule(&mut self, lesson: &'static str, sentence: Phrase) {
        self.rule.get_or_insert(Rule { sentence, lesson });
    }

    /// Returns the course of another request, which becomes a part of the explanation.
    pub fn follow(&mut self, request: RequestId) -> Option<Course<'a>> {
        add_new(&mut self.requests, request);
        self.past.course(request)
    }

    /// Whether a step has this cause.
    pub fn has_named(&self, cause: &Cause) -> bool {
        self.steps.iter().any(|step| step.causes.contains(cause))
    }

    pub fn has_leaders(&self) -> bool {
        self.past.has_leaders()
    }

    /// Returns the steps. Those that say the same about several nodes have become one.
    pub fn joined_steps(&self) -> Vec<Step> {
        let mut all: Vec<Step> = Vec::new();
        for step in &self.steps {
            match all.iter_mut().find(|it| it.is_like(step)) {
                Some(like) => {
                    like.sentences
                        .iter_mut()
                        .rev()
                        .zip(step.sentences.iter().rev())
                        .for_each(|(it, other)| it.join(other));
                    like.remark = like.remark.take().or(step.remark.clone());
                    like.because(step.causes.iter().cloned());
                }
                None => all.push(step.clone()),
            }
        }
        all
    }
}
