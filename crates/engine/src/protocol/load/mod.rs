//! The load of a token range or a node, and which part of it counts under a policy.

mod findings;

pub use findings::{Balancing, Change, Finding, HotKey, Reason, Step};

use std::fmt;
use std::iter::Sum;
use std::ops::{Add, AddAssign};

use serde::{Deserialize, Serialize};

use crate::base::{VirtualTime, words};
use crate::ring::Token;
use crate::storage::ItemKey;

/// Number of parts of equal length whose load is measured in each token range. The range can be
/// split between any two of them.
pub const PARTS: usize = 8;

words! {
    /// The kind of load that the balancer evens out.
    Policy, "balancer policy":
    #[default]
    Off = "off",
    /// Bytes held.
    Storage = "storage",
    /// Read and write units per second.
    Throughput = "throughput"
}

/// The load of a token range or a node. Rates are in thousandths of units per second.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Load {
    /// Bytes of the items held, as DynamoDB counts them.
    pub bytes: u64,
    pub reads: u64,
    pub writes: u64,
}

impl Load {
    /// The cost of a write unit in read units: DynamoDB gives a partition 3,000 read units or 1,000
    /// write units per second.
    pub const WRITE_COST: u64 = 3;
    /// The limit for each value in a part of a range. Higher values are refused, so that no sum
    /// overflows.
    pub(crate) const MOST: u64 = 1 << 36;

    /// The load that counts under a policy: bytes, or thousandths of read units per second, where a
    /// write unit counts as [`Load::WRITE_COST`] read units.
    pub fn under_policy(self, policy: Policy) -> u64 {
        match policy {
            Policy::Off => 0,
            Policy::Storage => self.bytes,
            Policy::Throughput => self.reads + Self::WRITE_COST * self.writes,
        }
    }

    fn is_sound(self) -> bool {
        self.bytes.max(self.reads).max(self.writes) <= Self::MOST
    }
}

impl Add for Load {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        Self {
            bytes: self.bytes + other.bytes,
            reads: self.reads + other.reads,
            writes: self.writes + other.writes,
        }
    }
}

impl AddAssign for Load {
    fn add_assign(&mut self, other: Self) {
        *self = *self + other;
    }
}

impl Sum for Load {
    fn sum<I: Iterator<Item = Self>>(all: I) -> Self {
        all.fold(Self::default(), Add::add)
    }
}

/// The load that one token range puts on each of its owners.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RangeLoad {
    /// Clockwise.
    pub parts: [Load; PARTS],
    /// An item at the position with the most requests, and the load of that position in thousandths
    /// of read units per second. This is a lower bound.
    pub heaviest: Option<(ItemKey, u64)>,
}

impl RangeLoad {
    pub fn total(&self) -> Load {
        self.parts.iter().copied().sum()
    }

    /// Whether a node could have measured this.
    pub fn is_sound(&self) -> bool {
        self.parts.iter().all(|part| part.is_sound())
            && self.heaviest.as_ref().is_none_or(|(_, heat)| *heat <= Load::MOST)
    }
}

/// The load that a node measured, and when.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    pub at: VirtualTime,
    /// By the end of each token range, in order.
    pub ranges: Vec<(Token, RangeLoad)>,
    /// The operations that belong to none of them, in thousandths per second.
    pub other: u64,
}

impl Report {
    /// Whether a node could have measured this.
    pub fn is_sound(&self) -> bool {
        self.ranges.is_sorted_by(|(one, _), (next, _)| one < next)
            && self.ranges.iter().all(|(_, load)| load.is_sound())
            && self.other <= Load::MOST
    }
}

/// The load of a node relative to its fair share, in thousandths.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct OfMean(pub u64);

impl OfMean {
    /// The ratio of a node's load to its fair share.
    pub fn of(heat: u64, fair: u64) -> Self {
        Self((u128::from(heat) * 1_000 / u128::from(fair.max(1))) as u64)
    }

    /// The load that is this multiple of a fair share.
    pub fn times(self, fair: u64) -> u64 {
        (u128::from(fair) * u128::from(self.0) / 1_000) as u64
    }
}

impl fmt::Display for OfMean {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let tenths = (self.0 + 50) / 100;
        write!(f, "{}.{} × mean", tenths / 10, tenths % 10)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn policies_are_words_and_choose_what_counts() {
        for policy in Policy::ALL {
            assert_eq!(policy.to_string().parse(), Ok(*policy));
        }
        assert!("on".parse::<Policy>().unwrap_err().to_string().contains("off, storage"));
        let load = Load { bytes: 5, reads: 7, writes: 2 };
        let heats = Policy::ALL.iter().map(|policy| load.under_policy(*policy));
        assert_eq!(heats.collect::<Vec<_>>(), [0, 5, 13]);
    }
}
