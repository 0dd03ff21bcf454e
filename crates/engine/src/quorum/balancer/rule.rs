//! The rule of the balancer: **load moves only from a node that is surely above its line, and only to nodes
//! that are surely below nine tenths of their capacity, and stay surely below all of it.**
//!
//! A load is a count of requests that arrive at random, so it is known only as an interval:
//!
//! ```text
//!                       line          capacity
//!   A    ├─●───┤         ┊               ┊       a target, while its interval stays below its capacity
//!   B                  ├─┊●───┤          ┊       no source: it may be above the line by chance
//!   C                    ┊          ├─●──┊─┤     a source, and no target
//! ```
//!
//! The line is a multiple of the node's fair share, but at most nine tenths of its capacity. The interval reaches
//! further up than down: a wrong source costs one needless move, while a wrong target lets requests fail.

use std::ops::RangeInclusive;

use crate::protocol::load::{OfMean, Policy};

/// Number of seconds that a rate covers.
const MEMORY_S: u64 = 8;
/// How many standard deviations the interval of a load reaches below and above its measurement.
const BELOW: u64 = 2;
const ABOVE: u64 = 4;

/// One node's figures: in bytes, or in thousandths of units or operations per second.
#[derive(Clone, Copy, Debug)]
pub(super) struct NodeLoad {
    pub measured: u64,
    /// Its load if all load were spread in proportion to the weights.
    pub fair: u64,
    pub capacity: Option<u64>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Rule {
    pub policy: Policy,
    pub line: OfMean,
}

impl Rule {
    /// Whether a node is surely above its line, so that load may move away from it.
    pub fn is_source(self, node: NodeLoad) -> bool {
        let line = self.line.times(node.fair).min(node.capacity.map_or(u64::MAX, highest_line));
        *self.interval(node.measured).start() > line
    }

    /// Whether a move may add so much load to a node. The node must be surely below nine tenths of its capacity
    /// before: otherwise ever smaller moves would fill it, and the balancer would not come to rest.
    pub fn is_target(self, node: NodeLoad, added: u64) -> bool {
        self.has_room(NodeLoad { capacity: node.capacity.map(highest_line), ..node })
            && self.has_room(NodeLoad { measured: node.measured + added, ..node })
    }

    /// Whether a node is surely below its capacity.
    pub fn has_room(self, node: NodeLoad) -> bool {
        node.capacity.is_none_or(|capacity| *self.interval(node.measured).end() <= capacity)
    }

    /// The standard deviation of a count of requests is its square root. Bytes are counted exactly.
    fn interval(self, measured: u64) -> RangeInclusive<u64> {
        let deviation = match self.policy {
            Policy::Throughput => measured.saturating_mul(1_000 / MEMORY_S).isqrt(),
            Policy::Off | Policy::Storage => 0,
        };
        measured.saturating_sub(BELOW * deviation)..=measured + ABOVE * deviation
    }
}

/// Returns the highest line of a node with this capacity. Closer to all of it, the queue stays long.
pub(super) fn highest_line(capacity: u64) -> u64 {
    capacity * 9 / 10
}

#[cfg(test)]
mod tests {
    use super::*;

    const RULE: Rule = Rule { policy: Policy::Throughput, line: OfMean(1_150) };

    /// A node with these operations per second.
    fn node(measured: u64, fair: u64, capacity: Option<u64>) -> NodeLoad {
        let capacity = capacity.map(|it| 1_000 * it);
        NodeLoad { measured: 1_000 * measured, fair: 1_000 * fair, capacity }
    }

    #[test]
    fn a_source_is_above_its_line_by_more_than_chance() {
        // The interval of 123 a second begins at 115.2.
        assert!(RULE.is_source(node(123, 100, None)) && !RULE.is_source(node(122, 100, None)));
        assert!(RULE.is_source(node(1_200, 1_000, None)), "many requests leave little to chance");
        assert!(!RULE.is_source(node(13, 10, None)), "few requests leave much");
        let bytes = Rule { policy: Policy::Storage, ..RULE };
        assert!(bytes.is_source(node(116, 100, None)) && !bytes.is_source(node(115, 100, None)));
    }

    #[test]
    fn a_nearly_full_node_is_a_source_although_it_is_close_to_the_mean() {
        assert!(RULE.is_source(node(98, 90, Some(100))));
        assert!(!RULE.is_source(node(98, 90, Some(200))));
    }

    #[test]
    fn a_target_stays_below_its_capacity_by_more_than_chance() {
        for (capacity, most) in [(10, 6), (100, 86), (1_000, 956)] {
            let has_room = |load| RULE.has_room(node(load, 5, Some(capacity)));
            assert!(has_room(most) && !has_room(most + 1), "{capacity}");
        }
        assert!(RULE.is_target(node(1_000_000, 5, None), 1_000_000));
    }

    #[test]
    fn a_node_that_may_be_nearly_full_takes_not_even_a_small_move() {
        let takes = |load, added: u64| RULE.is_target(node(load, 90, Some(100)), 1_000 * added);
        assert!(takes(77, 9) && !takes(77, 10) && !takes(78, 1));
    }
}
