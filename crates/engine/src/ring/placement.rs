//! Placements: the token ranges of each node in a new cluster (Dynamo paper, section 6.2).
//!
//! ```text
//!   random (strategy 1)   |--A--|B|-----C-----|---A---|-B-|------C------|    tokens set the ranges
//!   equal  (strategy 3)   |--A--|--B--|--C--|--A--|--B--|--C--|--A--|--B--|  all ranges are equal
//! ```
//!
//! *Random tokens*: the token of vnode `i` of node `B` is the MD5 of `B#i`, and the ranges lie
//! between the tokens. A node that joins splits ranges, and one that leaves merges them.
//!
//! *Equal ranges*: the ring is divided into Q ranges of equal size. Q is nodes × vnodes of the new
//! cluster and does not change afterwards. Nodes take ranges in turn, so that any S consecutive
//! ranges belong to S distinct nodes, and nodes of different zones alternate as far as their
//! numbers allow. A node that joins or leaves takes or gives whole ranges (`plan`).
//!
//! *Even tokens*: the ring begins with equal ranges, and then changes as with random tokens. So it
//! can grow from one token for each node.
//!
//! Caveats: as equal ranges are assigned in turn, all ranges of a node have the same successors.
//! While the node is down, its load falls on few others. Q is generally not a power of two, and
//! then range sizes differ by one position of 2^128.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use super::{Ring, Token, Vnode, Zone};
use crate::base::{Error, NodeId, Result, words};

words! {
    /// How token ranges are assigned to nodes.
    Placement, "placement":
    /// Every vnode has its own token, at a pseudo-random position.
    #[default]
    RandomTokens = "random",
    /// All ranges have the same size, and all nodes about the same number of them.
    EqualRanges = "equal",
    /// The tokens are evenly spaced at first. A node that joins halves the longest ranges.
    EvenTokens = "even"
}

impl Placement {
    /// The ring of a new cluster; `zones` has one zone per node.
    ///
    /// # Panics
    /// Without nodes or without vnodes.
    pub fn ring(self, zones: Vec<Zone>, vnodes: u16) -> Ring {
        match self {
            Self::RandomTokens => Ring::with_random_tokens(zones, u32::from(vnodes)),
            Self::EqualRanges | Self::EvenTokens => {
                let turns = in_turn(&zones);
                equal_ring(&turns, turns.len() * usize::from(vnodes), zones)
            }
        }
    }
}

/// A ring of equal ranges, which the nodes in `turns` take in turn.
pub(super) fn equal_ring(turns: &[NodeId], ranges: usize, zones: Vec<Zone>) -> Ring {
    let tokens = (0..ranges as u32).map(|at| Token::after_arcs(at, ranges as u32));
    let all = tokens.zip(turns.iter().cycle());
    Ring::new(all.map(|(token, node)| Vnode { token, node: *node }).collect(), zones)
}

/// All nodes, in an order that spaces the nodes of each zone as evenly as possible.
fn in_turn(zones: &[Zone]) -> Vec<NodeId> {
    let in_zone = |zone: Zone| zones.iter().filter(|other| **other == zone).count() as u64;
    let rank = |at: usize| zones[..at].iter().filter(|zone| **zone == zones[at]).count() as u64;
    // The k-th of a zone's m nodes stands at the fraction (k + ½) / m of the order.
    let mut all: Vec<(u64, u64, NodeId)> = (0..zones.len())
        .map(|at| (2 * rank(at) + 1, in_zone(zones[at]), NodeId(at as u16)))
        .collect();
    all.sort_by(|(one, of, node), (other, of_other, other_node)| {
        (one * of_other).cmp(&(other * of)).then(node.cmp(other_node))
    });
    all.into_iter().map(|(_, _, node)| node).collect()
}

/// A node's share of the ring relative to other nodes, in tenths: 10 is an ordinary node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Weight(pub u16);

impl Weight {
    pub const ONE: Self = Self(10);
    pub const LEAST: Self = Self(1);
    pub const MOST: Self = Self(100);

    /// The number of vnodes of a node of this weight, if a node of weight 1 has `of_one`.
    pub fn vnodes(self, of_one: u16) -> usize {
        ((usize::from(of_one) * usize::from(self.0) + 5) / 10).max(1)
    }
}

impl Default for Weight {
    fn default() -> Self {
        Self::ONE
    }
}

impl fmt::Display for Weight {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.0 / 10, self.0 % 10) {
            (whole, 0) => write!(f, "{whole}"),
            (whole, tenth) => write!(f, "{whole}.{tenth}"),
        }
    }
}

impl FromStr for Weight {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        let (whole, tenth) = text.split_once('.').unwrap_or((text, "0"));
        let is_number = |digits: &str| digits.bytes().all(|digit| digit.is_ascii_digit());
        let fits = (1..=3).contains(&whole.len()) && tenth.len() == 1;
        let number = (fits && is_number(whole) && is_number(tenth))
            .then(|| Some(whole.parse::<u16>().ok()? * 10 + tenth.parse::<u16>().ok()?))
            .flatten();
        number.map(Self).ok_or_else(|| {
            Error::invalid(format!(
                "{text:?} is not a weight: enter a number from {} to {} with at most one decimal, \
                 such as 0.5",
                Self::LEAST,
                Self::MOST
            ))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges_have_one_size_and_neighbours_are_distinct() {
        for (zones, vnodes) in [(vec![0; 5], 16), (vec![0, 1, 2, 0, 1, 2], 7), (vec![0; 1], 1)] {
            let zones: Vec<Zone> = zones.into_iter().map(Zone).collect();
            let nodes = zones.len();
            let ring = Placement::EqualRanges.ring(zones, vnodes);
            let count = ring.vnodes().len();
            assert_eq!(count, nodes * usize::from(vnodes));
            assert_eq!(ring.vnodes()[0].token, Token(0));
            let width = (u128::MAX / count as u128) as f64;
            for (at, vnode) in ring.vnodes().iter().enumerate() {
                let (from, to) = ring.range(at);
                let off = from.distance_to(to) as f64 / width;
                assert!(count == 1 || (off - 1.0).abs() < 1e-9, "range {at} has {off} of the size");
                for near in 1..nodes {
                    assert_ne!(ring.vnodes()[(at + near) % count].node, vnode.node);
                }
            }
        }
    }

    #[test]
    fn nodes_of_different_zones_take_turns() {
        let zones = |of: &[u8]| of.iter().copied().map(Zone).collect::<Vec<_>>();
        let names =
            |of: &[u8]| in_turn(&zones(of)).iter().map(NodeId::to_string).collect::<String>();
        assert_eq!(names(&[0, 1, 2, 0, 1, 2]), "ABCDEF");
        assert_eq!(names(&[0, 0, 0, 1, 1, 1]), "ADBECF");
        assert_eq!(names(&[0, 0, 0, 0, 1, 1]), "AEBCFD");
    }

    #[test]
    fn weights_are_read_as_they_are_written() {
        for (text, weight) in [("1", Weight::ONE), ("0.5", Weight(5)), ("12.3", Weight(123))] {
            assert_eq!(text.parse(), Ok(weight));
            assert_eq!(weight.to_string(), text);
        }
        for wrong in ["", "-1", "1.25", ".5", "1.", "1,5", "many", "1000"] {
            assert!(wrong.parse::<Weight>().is_err(), "{wrong:?} was taken for a weight");
        }
        assert_eq!([1, 5, 10, 25].map(|tenths| Weight(tenths).vnodes(16)), [2, 8, 16, 40]);
        assert_eq!(Weight::LEAST.vnodes(4), 1);
    }
}
