//! The measures of a ring with its nodes inside, in a square of 1000 × 1000 units, and former ways to place
//! a label. The page does not use them.

use std::f64::consts::{PI, TAU};

pub use crate::drawing::geometry::{
    CENTRE, DETAILED_NODES, FlightPath, Point, at_turn, beside, node_turn,
};

use crate::drawing::labels::Placer;

pub const SCENE: f64 = 1000.0;
pub const BAND_INNER: f64 = 372.0;
pub const BAND_OUTER: f64 = 402.0;
pub const WALK_RADIUS: f64 = 364.0;
/// Smallest distance between the centre and a curve between two nodes.
pub const CLIENT_CLEARANCE: f64 = 66.0;
/// Distance from the centre at which curves to and from the client end.
pub const CLIENT_RADIUS: f64 = 44.0;

/// Converts turns into radians on the screen, where 0 points right and angles increase clockwise.
pub fn angle_of_turn(turn: f64) -> f64 {
    turn * TAU - PI / 2.0
}

/// The centre of one of `count` clients. They stand in a column.
fn client_point(index: usize, count: usize) -> Point {
    Point::new(CENTRE.x, CENTRE.y + (index as f64 - (count as f64 - 1.0) / 2.0) * 84.0)
}

/// The distance of the nodes from the centre.
pub fn node_radius(count: usize) -> f64 {
    match count {
        0..=7 => 230.0,
        8..=DETAILED_NODES => 268.0,
        _ => 312.0,
    }
}

/// The centre of a node.
pub fn node_point(index: usize, count: usize) -> Point {
    at_turn(node_turn(index, count), node_radius(count))
}

/// The nodes to the left and to the right of a line, seen along its direction.
pub fn sides(from: Point, to: Point, count: usize) -> [Vec<usize>; 2] {
    let direction = to.minus(from);
    let is_left = |node: &usize| {
        let offset = node_point(*node, count).minus(from);
        direction.x * offset.y - direction.y * offset.x < 0.0
    };
    let (left, right) = (0..count).partition(is_left);
    [left, right]
}

/// The unit vector from the centre of the ring to a node.
pub fn outward(index: usize, count: usize) -> Point {
    node_point(index, count).minus(CENTRE).unit()
}

/// The radius of a node, as large as its neighbours allow.
pub fn disc_radius(count: usize, compact: bool) -> f64 {
    let spacing = TAU * node_radius(count) / count.max(1) as f64;
    let (share, largest) = match (compact, count > DETAILED_NODES) {
        (_, true) => (0.42, 34.0),
        (true, false) => (0.3, 54.0),
        (false, false) => (0.26, 48.0),
    };
    (spacing * share).min(largest)
}

/// As [`beside`], but moves the box along the rim as far as needed not to cover the client.
pub fn beside_clear_of_client(
    disc: Point,
    radius: f64,
    direction: Point,
    half_width: f64,
    half_height: f64,
) -> Point {
    let middle = beside(disc, radius, direction, half_width, half_height);
    let along = Point::new(-direction.y, direction.x);
    let is_clear = |middle: Point| {
        let [dx, dy] =
            [(middle.x - CENTRE.x).abs() - half_width, (middle.y - CENTRE.y).abs() - half_height];
        dx.max(0.0).hypot(dy.max(0.0)) >= CLIENT_RADIUS + 8.0
    };
    (0..24u8)
        .flat_map(|step| [1.0, -1.0].map(|side| middle.plus(along, side * 6.0 * f64::from(step))))
        .find(|moved| is_clear(*moved))
        .unwrap_or(middle)
}

/// Moves angles apart until neighbours differ by at least `gap`. The angles are ascending, and the
/// later ones move.
pub fn spread(turns: &mut [f64], gap: f64) {
    for at in 1..turns.len() {
        turns[at] = turns[at].max(turns[at - 1] + gap);
    }
}

/// The start or end of a message's path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    Client,
    /// The client with this index among so many.
    OneClient(usize, usize),
    Node(usize),
}

impl FlightPath {
    /// The path between the rims of two participants, in a ring of `count` nodes.
    pub fn between(from: Stop, to: Stop, count: usize) -> Self {
        let centre_of = |stop| match stop {
            Stop::Client => CENTRE,
            Stop::OneClient(index, clients) => client_point(index, clients),
            Stop::Node(index) => node_point(index, count),
        };
        let trim = |stop| match stop {
            Stop::Client | Stop::OneClient(..) => CLIENT_RADIUS,
            Stop::Node(_) => disc_radius(count, false),
        };
        let has_client = !matches!((from, to), (Stop::Node(_), Stop::Node(_)));
        let [trim_from, trim_to] = [from, to].map(trim);
        let [from, to] = [from, to].map(centre_of);
        let length = from.distance_to(to);
        let direction = to.minus(from).unit();
        let left = Point::new(direction.y, -direction.x);
        let middle = from.toward(to, 0.5);
        let bend = match has_client {
            true => 0.07 * length,
            false => {
                let to_centre = CENTRE.minus(middle);
                clear_bend(0.1 * length, to_centre.x * left.x + to_centre.y * left.y)
            }
        };
        // A quadratic curve passes half way between its chord and its control point.
        let control = middle.plus(left, 2.0 * bend);
        let rim = |at: Point, trim: f64| at.plus(control.minus(at).unit(), trim.min(length * 0.4));
        Self { start: rim(from, trim_from), control, end: rim(to, trim_to) }
    }
}

/// Returns how far to bend a curve to the left, so that its middle avoids the client. The client is
/// `centre` to the left of the chord. The curve passes on the near side if it then still bends to
/// the left, and else on the far side.
fn clear_bend(bend: f64, centre: f64) -> f64 {
    if (bend - centre).abs() >= CLIENT_CLEARANCE {
        return bend;
    }
    match centre - CLIENT_CLEARANCE {
        near if near >= 4.0 => near,
        _ => centre + CLIENT_CLEARANCE,
    }
}

impl Placer {
    /// Takes a free box to the left or right of a vertical line, at this height or a little below.
    /// Returns its centre.
    pub fn take_beside(&mut self, x: f64, y: f64, size: [f64; 2], away: f64) -> Option<(f64, f64)> {
        let mut places = heights(y).take(30).flat_map(|y| [(x - away, y), (x + away, y)]);
        places.find(|&(x, y)| self.take(x, y, size[0], size[1]))
    }

    /// Takes the first free box at this height or up to `reach` below. Returns its height.
    pub fn take_below(
        &mut self,
        x: f64,
        y: f64,
        width: f64,
        height: f64,
        reach: f64,
    ) -> Option<f64> {
        heights(y).take_while(|it| *it <= y + reach).find(|y| self.take(x, *y, width, height))
    }
}

/// The heights that a label tries, from `y` downwards.
fn heights(y: f64) -> impl Iterator<Item = f64> {
    (0u32..).map(move |step| y + 3.0 * f64::from(step))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::drawing::geometry::Rect;

    #[test]
    fn a_label_takes_the_next_free_place() {
        let mut placer = Placer::default();
        assert!(placer.take(10.0, 10.0, 20.0, 10.0));
        assert!(!placer.take(15.0, 12.0, 20.0, 10.0));
        assert_eq!(placer.take_below(15.0, 12.0, 20.0, 10.0, 6.0), None);
        assert_eq!(placer.take_below(15.0, 12.0, 20.0, 10.0, 9.0), Some(21.0));
        assert_eq!(placer.take_beside(30.0, 10.0, [20.0, 10.0], 20.0), Some((50.0, 10.0)));
    }

    #[test]
    fn a_line_divides_the_nodes() {
        let [left, right] = sides(Point::new(400.0, 900.0), Point::new(400.0, 100.0), 5);
        assert_eq!((left, right), (vec![3, 4], vec![0, 1, 2]));
        let [left, right] = sides(Point::new(0.0, 5.0), Point::new(9.0, 5.0), 5);
        assert!(left.is_empty() && right.len() == 5);
    }

    #[test]
    fn discs_never_touch_and_stay_visible() {
        for compact in [false, true] {
            for count in 2..=200 {
                let radius = disc_radius(count, compact);
                let gap = node_point(0, count).distance_to(node_point(1, count));
                assert!(2.0 * radius < gap, "{count} nodes: radius {radius}, {gap} apart");
                assert!(radius > 2.5, "{count} nodes: radius {radius}");
                assert!(node_radius(count) + radius < BAND_INNER);
            }
        }
    }

    #[test]
    fn curves_between_nodes_avoid_the_client() {
        for count in 2..=40 {
            for to in 1..count {
                let path = FlightPath::between(Stop::Node(0), Stop::Node(to), count);
                let nearest = (0..=20)
                    .map(|step| path.at(f64::from(step) / 20.0).distance_to(CENTRE))
                    .fold(f64::MAX, f64::min);
                assert!(nearest > CLIENT_RADIUS, "0 → {to} of {count}: {nearest}");
            }
        }
    }

    #[test]
    fn requests_and_responses_take_different_sides() {
        for count in 2..=12 {
            for to in 1..count {
                let there = FlightPath::between(Stop::Node(0), Stop::Node(to), count);
                let back = FlightPath::between(Stop::Node(to), Stop::Node(0), count);
                let apart = there.at(0.5).distance_to(back.at(0.5));
                assert!(apart > 15.0, "0 ↔ {to} of {count}: {apart} apart");
            }
        }
        let there = FlightPath::between(Stop::Client, Stop::Node(1), 5);
        let back = FlightPath::between(Stop::Node(1), Stop::Client, 5);
        assert!(there.at(0.5).distance_to(back.at(0.5)) > 15.0);
    }

    #[test]
    fn a_flight_begins_and_ends_at_the_rims() {
        let path = FlightPath::between(Stop::Node(0), Stop::Node(2), 5);
        let radius = disc_radius(5, false);
        assert!((path.at(0.0).distance_to(node_point(0, 5)) - radius).abs() < 1e-6);
        assert!((path.at(1.0).distance_to(node_point(2, 5)) - radius).abs() < 1e-6);
        let direction = path.direction(0.0);
        assert!((direction.x.hypot(direction.y) - 1.0).abs() < 1e-9);
    }

    #[test]
    fn crowded_marks_are_moved_apart_in_their_order() {
        let mut turns = [0.1, 0.101, 0.102, 0.5];
        spread(&mut turns, 0.02);
        assert_eq!(turns[0], 0.1);
        assert!(turns.windows(2).all(|pair| pair[1] - pair[0] > 0.0199));
        assert_eq!(turns[3], 0.5);
    }

    #[test]
    fn a_box_beside_a_disc_does_not_cover_it() {
        for index in 0..12 {
            let direction = outward(index, 12);
            let disc = node_point(index, 12);
            let middle = beside(disc, 50.0, direction, 40.0, 20.0);
            let gap = Rect { centre: middle, size: [80.0, 40.0] }.nearest(disc);
            assert!(gap > 49.9, "{index}: {gap}");
        }
    }

    #[test]
    fn a_box_beside_a_disc_does_not_cover_the_client() {
        for count in 3..=14 {
            for index in 0..count {
                let out = outward(index, count);
                let direction = Point::new(-out.x, -out.y);
                let disc = node_point(index, count);
                let middle = beside_clear_of_client(disc, 68.0, direction, 64.0, 50.0);
                let gap = Rect { centre: middle, size: [128.0, 100.0] }.nearest(CENTRE);
                assert!(gap > CLIENT_RADIUS, "{index} of {count}");
            }
        }
    }
}
