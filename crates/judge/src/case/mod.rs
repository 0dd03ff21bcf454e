//! The description of one run: the steps of the clients, and the moves of the adversary.
//!
//! A move names a message by its request, sender, receiver and ordinal, never by its function. So a
//! case that broke one program can be tried on any other.

mod generate;
mod notation;
mod variants;

use serde::{Deserialize, Serialize};

use crate::level::Verb;
use ringscope_engine::base::{Duration, NodeId};
use ringscope_lab::adversary::{Attack, Label};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Case {
    /// Their labels ascend.
    pub steps: Vec<Step>,
    pub attack: Attack,
    /// The length of all its delays, unless that is [`DELAY`](crate::DELAY).
    pub delay: Option<Duration>,
    /// Decides the results of `Math.random()`.
    pub seed: u64,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Step {
    pub label: Label,
    /// `None` for a rest.
    pub request: Option<Request>,
    /// The time since all earlier steps have ended, or since the previous one began if it `overlaps`.
    pub wait: Duration,
    pub overlaps: bool,
}

/// Its client, key and value are places in the lists of the level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request {
    pub client: usize,
    pub verb: Verb,
    pub key: usize,
    /// Only a put has one.
    pub value: Option<usize>,
    pub via: NodeId,
}

impl Case {
    pub fn requests(&self) -> impl Iterator<Item = &Request> {
        self.steps.iter().flat_map(|step| &step.request)
    }

    pub(crate) fn push(&mut self, step: Step) {
        self.steps.push(Step { label: self.steps.len() as Label, ..step });
    }

    /// Returns the step with a label.
    pub(crate) fn step(&self, label: Label) -> Option<&Step> {
        self.steps.iter().find(|it| it.label == label)
    }

    pub(crate) fn has_written(&self, key: usize) -> bool {
        self.requests().any(|it| it.key == key && it.verb != Verb::Get)
    }
}
