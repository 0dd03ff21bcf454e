//! Positions of the nodes around the ring, called seats. Nodes that have left have none.
//!
//! A node's number is never used again, so seats and numbers differ once a node has left:
//!
//! ```text
//!   nodes   A  B  (C has left)  D  E
//!   seats   0  1                2  3
//! ```

use ringscope_engine::base::NodeId;
use ringscope_engine::ring::MOST_NODES;
use ringscope_engine::sim::NodeRole;

/// Number of 64-bit words for one bit per node.
const WORDS: usize = (MOST_NODES as usize).div_ceil(64);

/// The seat of each node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Seats {
    /// One bit per node, set if it has left the ring.
    gone: [u64; WORDS],
    nodes: usize,
}

impl Seats {
    /// Assigns the seats from the roles of all nodes, in the order of their numbers.
    pub fn of(roles: impl Iterator<Item = NodeRole>) -> Self {
        let mut seats = Self { gone: [0; WORDS], nodes: 0 };
        for role in roles {
            seats.gone[seats.nodes / 64] |= u64::from(role.is_over()) << (seats.nodes % 64);
            seats.nodes += 1;
        }
        seats
    }

    fn is_gone(self, node: usize) -> bool {
        self.gone[node / 64] >> (node % 64) & 1 == 1
    }

    pub fn count(self) -> usize {
        self.nodes - self.gone.iter().map(|word| word.count_ones() as usize).sum::<usize>()
    }

    /// The seat of a node. None if it has left, or does not exist yet.
    pub fn seat(self, node: NodeId) -> Option<usize> {
        let number = node.index();
        let has_seat = number < self.nodes && !self.is_gone(number);
        has_seat.then(|| {
            let in_its_word = self.gone[number / 64] & ((1 << (number % 64)) - 1);
            let words = self.gone[..number / 64].iter().chain([&in_its_word]);
            number - words.map(|word| word.count_ones() as usize).sum::<usize>()
        })
    }

    /// The nodes with seats, in order.
    pub fn nodes(self) -> impl Iterator<Item = NodeId> {
        (0..self.nodes).filter(move |node| !self.is_gone(*node)).map(|node| NodeId(node as u16))
    }

    pub fn node(self, seat: usize) -> Option<NodeId> {
        self.nodes().nth(seat)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringscope_engine::sim::{ClusterConfig, World};

    #[test]
    fn a_node_that_has_left_has_no_seat_and_the_others_move_up() {
        let config = ClusterConfig { nodes: 70, ..ClusterConfig::default() };
        let world = World::new(config).unwrap();
        let mut nodes: Vec<NodeRole> = world.standings().collect();
        assert_eq!(Seats::of(nodes.iter().copied()).seat(NodeId(69)), Some(69));
        nodes[2] = NodeRole::Gone;
        nodes[64] = NodeRole::Replaced;
        nodes[65] = NodeRole::Leaving;
        let seats = Seats::of(nodes.iter().copied());
        assert_eq!(seats.count(), 68);
        assert_eq!([2, 64, 70].map(|node| seats.seat(NodeId(node))), [None; 3]);
        for (seat, node) in seats.nodes().enumerate() {
            assert_eq!((seats.seat(node), seats.node(seat)), (Some(seat), Some(node)));
        }
        assert_eq!(seats.node(68), None);
    }
}
