//! The lanes of the trace: their names and positions.

use ringscope_engine::base::{ClientId, NodeId};
use ringscope_engine::protocol::Address;

/// Height of the lanes' heads.
pub const HEAD: f64 = 40.0;
/// Smallest distance between two lanes. If they do not fit, they are scrolled.
pub const LANE_LEAST: f64 = 44.0;
/// Distance between the lanes of clients, which have no labels.
const CLIENT: f64 = 30.0;
/// Space left of the first lane.
const LEFT: f64 = 21.0;
/// Space right of the last lane, for its labels.
const RIGHT: f64 = 56.0;

/// The participant whose lane shows this one. All clients of a workload share the lane of the
/// first.
pub fn lane_of(who: Address) -> Address {
    match who {
        Address::Client(client) => {
            let first = client.workload().map(|workload| ClientId::of_workload(workload, 0));
            Address::Client(first.unwrap_or(client))
        }
        Address::Node(_) => who,
    }
}

/// The name at the head of a lane.
pub fn lane_name(who: Address) -> String {
    match who {
        Address::Client(client) if client.workload().is_some() => crate::text!("Load").into(),
        Address::Client(client) => client.to_string(),
        Address::Node(node) => crate::text::name(node),
    }
}

/// Horizontal positions of the lanes, in pixels from the left edge of the trace.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Lanes {
    /// The right edge of the axis, which has the times and commands.
    pub axis: f64,
    gap: f64,
    clients: Vec<Address>,
    nodes: usize,
}

impl Lanes {
    /// Fits the lanes of these clients, and of the first `nodes` nodes, into a width.
    pub fn fit(clients: &[Address], nodes: usize, width: f64) -> Self {
        let axis = if width < 460.0 { 70.0 } else { 104.0 };
        let room = width - axis - LEFT - clients.len() as f64 * CLIENT - RIGHT;
        let gap = (room / nodes.saturating_sub(1).max(1) as f64).clamp(LANE_LEAST, 150.0);
        Self { axis, gap, clients: clients.to_vec(), nodes }
    }

    /// The distance between the lanes of two nodes.
    pub fn gap(&self) -> f64 {
        self.gap
    }

    pub fn width(&self) -> f64 {
        self.node(self.nodes.saturating_sub(1)) + RIGHT
    }

    fn client(&self, index: usize) -> f64 {
        self.axis + LEFT + index as f64 * CLIENT
    }

    fn node(&self, index: usize) -> f64 {
        self.client(self.clients.len()) + index as f64 * self.gap
    }

    pub fn of(&self, who: Address) -> f64 {
        match lane_of(who) {
            who @ Address::Client(_) => {
                self.client(self.clients.iter().position(|client| *client == who).unwrap_or(0))
            }
            Address::Node(node) => self.node(node.index()),
        }
    }

    /// All participants from left to right, with their positions.
    pub fn all(&self) -> impl Iterator<Item = (Address, f64)> {
        let nodes = (0..self.nodes).map(|node| Address::Node(NodeId(node as u16)));
        let participants = self.clients.iter().copied().chain(nodes);
        participants.map(|who| (who, self.of(who)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lanes_keep_their_distance_at_any_width() {
        let clients = [Address::Client(ClientId(0))];
        for (nodes, width) in [(5, 280.0), (5, 900.0), (100, 500.0)] {
            let lanes = Lanes::fit(&clients, nodes, width);
            let all: Vec<f64> = lanes.all().map(|(_, x)| x).collect();
            assert_eq!(all.len(), nodes + 1);
            assert!(all[1..].windows(2).all(|pair| pair[1] - pair[0] >= LANE_LEAST));
            assert!(all[0] > lanes.axis && lanes.width() > all[nodes]);
        }
        assert!(Lanes::fit(&clients, 5, 500.0).width() <= 500.0);
    }
}
