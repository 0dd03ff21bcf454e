//! What it costs a node to handle a message, and how much a node can do.
//!
//! The unit is an *operation*: one replica's read or write of one item. A protocol only names the
//! cost, in `Node::cost_of`. The simulator gives that one value to the node's queue, to its balancer, and
//! to the events from which the page draws the load.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use crate::base::{Error, Result, VirtualTime};
use crate::storage::ItemKey;

/// A page costs one more operation for so many items.
const ITEMS_PER_OPERATION: usize = 10;

/// Some work of a node, in the units of its capacity.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cost {
    pub operations: u32,
    pub origin: WorkOrigin,
    /// An item of the partition key that the work is for; `None` if it is for several.
    pub key: Option<ItemKey>,
}

/// The reason why a node has some work.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum WorkOrigin {
    #[default]
    FirstAttempt,
    Retry,
    /// A write that a fallback keeps for a replica, and its handoff.
    Hint,
    IndexUpdate,
    /// The items of a moving token range, or the copy of a partition.
    Transfer,
    /// Read repair, anti-entropy, and rounds of consensus that no client waits for.
    Repair,
    Expiry,
}

impl WorkOrigin {
    pub(crate) const COUNT: usize = Self::Expiry as usize + 1;
}

/// The cost of a message, and when its receiver pays it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Charge {
    Free,
    /// Work for a request: it waits for its turn, and may be refused, or skipped after its deadline.
    /// Without a `deadline`, that is one timeout after the message was sent.
    Request {
        cost: Cost,
        deadline: Option<VirtualTime>,
    },
    /// Work that waits for its turn, and has to be done however late: the entries of a log.
    Required(Cost),
    /// Background work: the message is handled on arrival, and paid for afterwards.
    Background(Vec<Cost>),
    /// The same for items that the sender has read, which costs it as much.
    Transfer(Cost),
    /// The same for the items of a moving range, which go before other background work.
    Move(Cost),
}

impl Cost {
    /// Returns the cost of reading or writing one item.
    pub(crate) fn of_item(key: &ItemKey, origin: WorkOrigin) -> Self {
        Self { operations: 1, origin, key: Some(key.clone()) }
    }

    /// Returns the cost of a batch of items, whatever their keys.
    pub(crate) fn of_batch(items: usize, origin: WorkOrigin) -> Self {
        Self { operations: items as u32, origin, key: None }
    }

    /// Returns the operations for a page that examines so many items.
    pub fn of_page(items: usize) -> u32 {
        1 + (items / ITEMS_PER_OPERATION) as u32
    }

    /// Returns the number of items that a page can examine in so many operations.
    pub(crate) fn items_within(operations: u32) -> u32 {
        operations.saturating_mul(ITEMS_PER_OPERATION as u32).saturating_sub(1)
    }
}

/// An upper limit, such as a node's operations per second; 0 is `off`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Limit(pub u32);

impl Limit {
    pub const OFF: Self = Self(0);
    /// At this capacity, an operation takes a microsecond, the unit of virtual time.
    pub const MOST: Self = Self(1_000_000);

    pub fn get(self) -> Option<u32> {
        (self != Self::OFF).then_some(self.0)
    }

    pub(crate) fn check(self) -> Result<()> {
        if self.0 <= Self::MOST.0 { Ok(()) } else { Err(out_of_range(&self)) }
    }
}

fn out_of_range(value: &dyn fmt::Display) -> Error {
    Error::invalid(format!("{value} is out of range: choose 1 to {}, or off", Limit::MOST))
}

impl fmt::Display for Limit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.get() {
            Some(limit) => limit.fmt(f),
            None => f.write_str("off"),
        }
    }
}

impl FromStr for Limit {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        match text.parse() {
            Ok(limit) if (1..=Self::MOST.0).contains(&limit) => Ok(Self(limit)),
            _ if text == "off" => Ok(Self::OFF),
            _ => Err(out_of_range(&text)),
        }
    }
}
