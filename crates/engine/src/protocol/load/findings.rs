//! The balancer's decisions, as the trace shows them.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::OfMean;
use crate::base::{NodeId, VirtualTime};
use crate::ring::{self, Token};
use crate::storage::ItemKey;

/// The subset of [`ring::Change`] that the balancer uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Change {
    /// Moves the token range that ends at `token` to another node.
    Move { token: Token, to: NodeId },
    /// Splits the token range that ends at `token`. The part up to `at` goes to another node.
    Split { token: Token, at: Token, to: NodeId },
}

impl From<Change> for ring::Change {
    fn from(change: Change) -> Self {
        match change {
            Change::Move { token, to } => Self::Move { token, to },
            Change::Split { token, at, to } => Self::Split { token, at, to },
        }
    }
}

/// A change, and the reason for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Step {
    pub change: Change,
    /// The node that is relieved, and its load before the change.
    pub from: NodeId,
    pub load_before: OfMean,
    /// Bytes that are moved.
    pub bytes: u64,
}

/// The outcome of a decision in short.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    pub hottest: Option<(NodeId, OfMean)>,
    pub reason: Reason,
    /// The highest load that leaves a node a reserve of its capacity. It counts if it is below the usual limits.
    pub safe: Option<OfMean>,
}

/// The reason for acting or not acting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reason {
    Off,
    /// The load is too low to matter.
    Quiet,
    /// No node is overloaded.
    Even,
    /// A node is overloaded, but not for long enough yet.
    Waits,
    /// A node is overloaded, and there are changes that help.
    Acts,
    /// A single key causes the overload.
    HotKey,
    /// A node is overloaded, but no change that is possible now would help.
    Stuck,
    /// A member seems to be down, and nothing is moved until it is back.
    Away,
    /// The load is more than all nodes together can do, and no move would help.
    LacksCapacity,
}

/// A position with so many requests that it alone determines the load of its owners.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HotKey {
    /// An item at this position.
    pub key: ItemKey,
    pub owners: Vec<NodeId>,
    /// The load from this key alone, relative to an owner's fair share.
    pub load: OfMean,
    /// Whether this key alone would overload any owner.
    pub overloads_any_owner: bool,
}

/// The conductor's findings about the load, and its latest steps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Balancing {
    pub by: NodeId,
    /// Its latest finding.
    pub finding: Option<Finding>,
    /// The keys that overload their owners by themselves.
    pub hot: Vec<HotKey>,
    /// The latest steps, oldest first: when they were agreed upon, and why.
    pub done: Vec<(VirtualTime, String)>,
}

/// The first digits of a token.
struct Short(Token);

impl fmt::Display for Short {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0.position() {
            Some(position) => position.fmt(f),
            None => write!(f, "{:08x}…", (self.0.0 >> 96) as u32),
        }
    }
}

impl fmt::Display for Step {
    /// Written as an action: `moves token range 3f0a12bc… from C to F: C at 1.9 × mean`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { change, from, load_before: bore, .. } = self;
        match change {
            Change::Move { token, to } => {
                write!(f, "moves token range {} from {from} to {to}", Short(*token))?;
            }
            Change::Split { token, at, to } => {
                let (token, at) = (Short(*token), Short(*at));
                write!(f, "splits token range {token} at {at} and moves the first part to {to}")?;
            }
        }
        write!(f, ": {from} at {bore}")
    }
}

impl fmt::Display for HotKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} is a hot key: its requests alone put ", self.key)?;
        for (place, owner) in self.owners.iter().enumerate() {
            let between = match self.owners.len() - place {
                1 => "",
                2 => " and ",
                _ => ", ",
            };
            write!(f, "{owner}{between}")?;
        }
        write!(f, " at {} load", self.load)?;
        match self.overloads_any_owner {
            true => f.write_str("; moving it would not help"),
            false => Ok(()),
        }
    }
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some((node, bears)) = self.hottest
            && !matches!(self.reason, Reason::Off | Reason::Quiet)
        {
            write!(f, "{node} has the highest load, {bears}: ")?;
        }
        // A node with a capacity can be far above the mean, and still have time to spare.
        let has_time = self.hottest.zip(self.safe).is_some_and(|((_, load), safe)| load <= safe);
        let state = if has_time { "unbalanced" } else { "overloaded" };
        match self.reason {
            Reason::Off => f.write_str("the balancer is off"),
            Reason::Quiet => f.write_str("too little load to balance"),
            Reason::Even => f.write_str("balanced"),
            Reason::Waits => write!(f, "{state}, waiting to see if it lasts"),
            Reason::Acts => write!(f, "{state}, moving token ranges"),
            Reason::HotKey => write!(f, "{state} by a hot key, and moving it would not help"),
            Reason::Stuck => write!(f, "{state}, but no possible move would help"),
            Reason::Away => f.write_str("paused while a node is down"),
            Reason::LacksCapacity => {
                f.write_str("all nodes are overloaded, so only more capacity would help")
            }
        }
    }
}
