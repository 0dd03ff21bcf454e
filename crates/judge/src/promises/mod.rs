//! The checks of a level's promises.

mod causality;
mod copies;
mod register;
mod versions;

pub use versions::siblings;

use serde::{Deserialize, Serialize};

use causality::Causality;

use crate::history::{History, Operation};
use crate::level::{Level, Promise, Verb};
use crate::program::{Line, Remark, Stop};
use ringscope_engine::base::NodeId;

/// The evidence for a broken promise. Its numbers are the places of operations.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Breach {
    Unavailable {
        request: usize,
    },
    /// No client has put the returned value under this key.
    Invented {
        get: usize,
    },
    Stale {
        get: usize,
        write: usize,
    },
    Disagreement {
        get: usize,
        other: usize,
    },
    /// No order of the writes explains both gets. They are the same if no earlier one has another value.
    Reordered {
        get: usize,
        other: usize,
    },
    /// A get has returned a value again, although this write was acknowledged since the last time.
    Returned {
        get: usize,
        write: usize,
    },
    /// The result has no list of values.
    Malformed {
        get: usize,
    },
    Lost {
        get: usize,
        put: usize,
    },
    Unreplaced {
        get: usize,
        old: usize,
        new: usize,
    },
    /// The get has returned the value of this put more often than it was put.
    Doubled {
        get: usize,
        put: usize,
    },
    TooManyCopies {
        put: usize,
        nodes: Vec<NodeId>,
    },
    /// Its replay ends with this event, because the copies may return later.
    TooFewCopies {
        put: usize,
        nodes: Vec<NodeId>,
        event: u64,
    },
    Stopped {
        node: NodeId,
        stop: Stop,
        line: Line,
    },
}

impl Breach {
    /// Returns the operation whose result is wrong.
    pub fn operation(&self) -> Option<usize> {
        match *self {
            Self::Unavailable { request: get }
            | Self::Invented { get }
            | Self::Stale { get, .. }
            | Self::Disagreement { get, .. }
            | Self::Reordered { get, .. }
            | Self::Returned { get, .. }
            | Self::Doubled { get, .. }
            | Self::Malformed { get }
            | Self::Lost { get, .. }
            | Self::Unreplaced { get, .. } => Some(get),
            Self::TooManyCopies { .. } | Self::TooFewCopies { .. } | Self::Stopped { .. } => None,
        }
    }
}

/// A history, with the level that gives its numbers their meaning.
#[derive(Clone, Copy)]
pub(crate) struct Check<'a> {
    pub level: &'a Level,
    pub history: &'a History,
}

type Placed<'a> = (usize, &'a Operation);

impl<'a> Check<'a> {
    /// Returns a breach, and the place of its promise unless the program has stopped.
    pub fn breach(self) -> Option<(Breach, Option<usize>)> {
        if self.history.is_unfair {
            return None;
        }
        for (_, node, remark, line) in &self.history.remarks {
            if let Remark::Stopped(stop) = remark {
                return Some((
                    Breach::Stopped { node: *node, stop: stop.clone(), line: *line },
                    None,
                ));
            }
        }
        let (causality, mut promises) =
            (Causality::of(self), self.level.promises.iter().enumerate());
        promises
            .find_map(|(at, (_, promise))| Some((self.breach_of(*promise, &causality)?, Some(at))))
    }

    fn breach_of(self, promise: Promise, causality: &Causality) -> Option<Breach> {
        match promise {
            Promise::Fresh => self.stale(),
            Promise::Agreement => self.disagreement(),
            Promise::Linearizable => self.stale().or_else(|| self.reordered()),
            Promise::Kept { only_after_rest } => self.lost(only_after_rest, causality),
            Promise::Replaced => self.unreplaced(causality),
            Promise::Once => self.doubled(),
            Promise::Available { troubled } => self.unavailable(|it| it.troubled.len() <= troubled),
            Promise::AvailableWithFirstReplica => self
                .unavailable(|it| !it.troubled.contains(&self.level.replicas(it.request.key)[0])),
            Promise::AtMostCopies { copies, only_without_faults } => {
                self.too_many(copies, only_without_faults)
            }
            Promise::AtLeastCopies(copies) => self.too_few(copies, causality),
        }
    }

    fn unavailable(self, is_demanded: impl Fn(&Operation) -> bool) -> Option<Breach> {
        let request = self.history.operations.iter().position(|it| {
            !it.has_succeeded() && !it.troubled.contains(&it.request.via) && is_demanded(it)
        })?;
        Some(Breach::Unavailable { request })
    }

    fn operations(self) -> impl DoubleEndedIterator<Item = Placed<'a>> {
        self.history.operations.iter().enumerate()
    }

    /// Returns the gets that have succeeded.
    fn gets(self) -> impl DoubleEndedIterator<Item = Placed<'a>> {
        self.operations().filter(|(_, it)| it.request.verb == Verb::Get && it.has_succeeded())
    }

    /// Returns the writes that a get can have seen.
    fn writes_for(self, get: &'a Operation) -> impl DoubleEndedIterator<Item = Placed<'a>> {
        self.operations().filter(|(_, it)| {
            it.request.verb != Verb::Get
                && it.request.key == get.request.key
                && it.began < get.ended
        })
    }

    /// Returns the place of a value in the level's list, if it is there.
    fn value_of(self, json: &str) -> Option<usize> {
        let text: String = serde_json::from_str(json).ok()?;
        self.level.values.iter().position(|it| *it == text)
    }
}
