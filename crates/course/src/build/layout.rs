//! The places of nodes, clients and messages on the stage, in CSS pixels. Nodes follow each other
//! clockwise, as on the ring, and the clients have the upper corners.

use super::scene::{Fate, Scene};
use ringscope_engine::protocol::Address;

pub type Point = [f64; 2];

/// For each number of nodes, their places as shares of the free room.
const PLACES: [&[Point]; 7] = [
    &[],
    &[[0.5, 0.75]],
    &[[0.03, 0.9], [0.97, 0.9]],
    &[[0.5, 0.0], [0.97, 1.0], [0.03, 1.0]],
    &[[0.5, 0.0], [1.0, 0.62], [0.5, 1.0], [0.0, 0.62]],
    &[[0.5, 0.0], [1.0, 0.5], [0.9, 1.0], [0.1, 1.0], [0.0, 0.5]],
    &[[0.5, 0.0], [1.0, 0.45], [1.0, 1.0], [0.5, 1.0], [0.0, 1.0], [0.0, 0.45]],
];
const MARGIN: f64 = 6.0;
const NODE_HEIGHT: f64 = 74.0;
const CLIENT: Point = [100.0, 66.0];
/// The width of a character on a message, and the message's height.
const LETTER: Point = [6.9, 24.0];

/// A rectangle, by its middle.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Area {
    pub at: Point,
    pub size: Point,
}

pub struct Layout {
    pub nodes: Vec<Area>,
    pub clients: Vec<Area>,
    pub chips: Vec<Area>,
}

impl Area {
    pub fn overlap(&self, other: &Self) -> f64 {
        let along = |axis: usize| {
            let reach =
                self.size[axis].midpoint(other.size[axis]) - (self.at[axis] - other.at[axis]).abs();
            reach.clamp(0.0, self.size[axis].min(other.size[axis]))
        };
        along(0) * along(1)
    }

    /// Returns a point in it through which a line can be led with the least bend.
    pub fn nearest_to(&self, [from, to]: [Point; 2]) -> Point {
        let options = (1..20).map(|step| {
            let on_line = between(from, to, f64::from(step) / 20.0);
            let reach = self.size.map(|side| (side / 2.0 - MARGIN).max(0.0));
            let inside = [0, 1]
                .map(|it| on_line[it].clamp(self.at[it] - reach[it], self.at[it] + reach[it]));
            ((inside[0] - on_line[0]).abs() + (inside[1] - on_line[1]).abs(), inside)
        });
        options.min_by(|a, b| a.0.total_cmp(&b.0)).expect("there are options").1
    }

    /// Returns where the line from its middle to a point leaves it.
    fn edge_towards(&self, to: Point) -> Point {
        let share = |axis: usize| self.size[axis] / 2.0 / (to[axis] - self.at[axis]).abs();
        between(self.at, to, share(0).min(share(1)).min(0.5))
    }
}

fn between(from: Point, to: Point, share: f64) -> Point {
    [0, 1].map(|axis| from[axis] + (to[axis] - from[axis]) * share)
}

impl Layout {
    pub fn of(scene: &Scene, room: Point) -> Self {
        let area = |shares: &Point, size: Point| {
            let along = |axis: usize| {
                MARGIN + size[axis] / 2.0 + shares[axis] * (room[axis] - size[axis] - 2.0 * MARGIN)
            };
            Area { at: [0, 1].map(along), size }
        };
        let size = [(room[0] * 0.24).clamp(108.0, 190.0), NODE_HEIGHT];
        let nodes = PLACES[scene.nodes.len()].iter().map(|place| area(place, size));
        let corners = [[0.0, 0.0], [1.0, 0.0]].iter().take(scene.clients.len());
        let clients = corners.map(|it| area(it, CLIENT)).collect();
        let mut layout = Self { nodes: nodes.collect(), clients, chips: Vec::new() };
        for chip in &scene.chips {
            let size = [chip.text().chars().count() as f64 * LETTER[0] + 16.0, LETTER[1]];
            layout.chips.push(match chip.fate {
                Fate::Arrived => Area { size: [0.0; 2], ..layout.of_address(chip.ends[1]) },
                _ => layout.free_area(layout.line(chip.ends), size, room),
            });
        }
        layout
    }

    fn of_address(&self, address: Address) -> Area {
        match address {
            Address::Node(node) => self.nodes[node.index()],
            Address::Client(client) => self.clients[usize::from(client.0)],
        }
    }

    /// Returns the way of a message, from edge to edge.
    pub fn line(&self, ends: [Address; 2]) -> [Point; 2] {
        let [from, to] = ends.map(|it| self.of_address(it));
        [from.edge_towards(to.at), to.edge_towards(from.at)]
    }

    /// Returns the place near the middle of a line that hides least.
    fn free_area(&self, [from, to]: [Point; 2], size: Point, room: Point) -> Area {
        let taken = || self.nodes.iter().chain(&self.clients).chain(&self.chips);
        let shifts = (-4..=4)
            .flat_map(|x| (-6..=6).map(move |y| [f64::from(x) * 20.0, f64::from(y) * 13.0]));
        let options =
            shifts.flat_map(|shift| [0.5, 0.35, 0.65, 0.2, 0.8].map(|share| (shift, share)));
        let rated = options.map(|(shift, share): (Point, f64)| {
            let on_line = between(from, to, share);
            let inside = |axis: usize| {
                (on_line[axis] + shift[axis])
                    .min(room[axis] - size[axis] / 2.0)
                    .max(size[axis] / 2.0)
            };
            let area = Area { at: [0, 1].map(inside), size };
            let distance = shift[0].abs() + 2.0 * shift[1].abs() + 40.0 * (share - 0.5).abs();
            (distance + taken().map(|it| it.overlap(&area)).sum::<f64>(), area)
        });
        rated.min_by(|a, b| a.0.total_cmp(&b.0)).expect("there are options").1
    }
}
