//! Points, boxes and curves.
//!
//! The ring lies around [`CENTRE`]. Its position 0 is at the top, and positions increase clockwise. Angles
//! are in turns, from 0 to 1.

use std::f64::consts::{PI, TAU};

pub const CENTRE: Point = Point { x: 500.0, y: 500.0 };
/// Number of nodes up to which each has a box.
pub const DETAILED_NODES: usize = 14;

/// A point, or a vector between two points.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

impl Point {
    pub const fn new(x: f64, y: f64) -> Self {
        Self { x, y }
    }

    /// The point at a share of the way to `other`.
    pub fn toward(self, other: Point, share: f64) -> Self {
        Self::new(self.x + (other.x - self.x) * share, self.y + (other.y - self.y) * share)
    }

    pub fn distance_to(self, other: Point) -> f64 {
        other.minus(self).length()
    }

    /// Not by `hypot`, which is no instruction of WebAssembly.
    fn length(self) -> f64 {
        (self.x * self.x + self.y * self.y).sqrt()
    }

    pub fn minus(self, other: Point) -> Self {
        Self::new(self.x - other.x, self.y - other.y)
    }

    /// The point plus a multiple of a vector.
    pub fn plus(self, step: Point, times: f64) -> Self {
        Self::new(self.x + step.x * times, self.y + step.y * times)
    }

    /// The unit vector in this direction.
    pub fn unit(self) -> Self {
        let length = self.length().max(f64::EPSILON);
        Self::new(self.x / length, self.y / length)
    }
}

/// A rectangle, by its centre, its width and its height.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rect {
    pub centre: Point,
    pub size: [f64; 2],
}

impl Rect {
    /// One without a size.
    pub const fn at(centre: Point) -> Self {
        Self { centre, size: [0.0; 2] }
    }

    /// One that touches a circle around [`CENTRE`], in the direction of a unit vector.
    pub fn outside(radius: f64, outward: Point, size: [f64; 2]) -> Self {
        let ([width, height], x, y) = (size.map(|it| it / 2.0), outward.x.abs(), outward.y.abs());
        let far = if (radius + width) * y <= height * x {
            (radius + width) / x
        } else if (radius + height) * x <= width * y {
            (radius + height) / y
        } else {
            // It touches with a corner.
            let across = width * y - height * x;
            width * x + height * y + (radius * radius - across * across).sqrt()
        };
        Self { centre: CENTRE.plus(outward, far), size }
    }

    /// The top left and the bottom right corner.
    pub fn corners(self) -> [Point; 2] {
        [-0.5, 0.5].map(|half| self.centre.plus(Point::new(self.size[0], self.size[1]), half))
    }

    pub fn grown(self, margin: f64) -> Self {
        Self { size: [self.size[0] + 2.0 * margin, self.size[1] + 2.0 * margin], ..self }
    }

    pub fn overlaps(self, other: Self) -> bool {
        2.0 * (self.centre.x - other.centre.x).abs() < self.size[0] + other.size[0]
            && 2.0 * (self.centre.y - other.centre.y).abs() < self.size[1] + other.size[1]
    }

    /// Moves it inside another one, by the shortest way.
    pub fn within(self, room: Self) -> Self {
        let size = [room.size[0] - self.size[0], room.size[1] - self.size[1]];
        let ([from, to], Point { x, y }) = (Self { size, ..room }.corners(), self.centre);
        Self { centre: Point::new(x.min(to.x).max(from.x), y.min(to.y).max(from.y)), ..self }
    }

    /// The distance of a point from its nearest part.
    pub fn nearest(self, point: Point) -> f64 {
        Self::at(point).within(self).centre.distance_to(point)
    }

    /// The distance of a point from its farthest corner.
    pub fn farthest(self, point: Point) -> f64 {
        let Point { x, y } = self.centre.minus(point);
        Point::new(x.abs() + self.size[0] / 2.0, y.abs() + self.size[1] / 2.0).length()
    }

    /// The point at which the line from its centre to another point leaves it, or else ends.
    pub fn edge(self, toward: Point) -> Point {
        if self.size[0] == 0.0 {
            return self.centre;
        }
        let Point { x, y } = toward.minus(self.centre);
        let share = (self.size[0] / x.abs()).min(self.size[1] / y.abs()) / 2.0;
        self.centre.toward(toward, share.min(1.0))
    }
}

/// The point at an angle in turns and a distance from the centre.
pub fn at_turn(turn: f64, radius: f64) -> Point {
    let (sin, cos) = sin_cos_of_turn(turn);
    Point::new(CENTRE.x + radius * sin, CENTRE.y - radius * cos)
}

/// The angle of a point around the centre, in turns from 0 to 1.
pub fn turn_of(point: Point) -> f64 {
    (libm::atan2(point.x - CENTRE.x, CENTRE.y - point.y) / TAU + 1.0).fract()
}

/// Sine and cosine of an angle in turns, by their Taylor series around the nearest quarter turn.
/// The standard functions would add their code for large angles to the page.
fn sin_cos_of_turn(turn: f64) -> (f64, f64) {
    let quarters = (turn * 4.0).round();
    let angle = (turn * 4.0 - quarters) * PI / 2.0;
    let square = angle * angle;
    // The last terms left out are below 1e-10.
    let series = |degree: u8| {
        (1..=5u8).rev().fold(1.0, |rest, term| {
            let last = f64::from(2 * term + degree);
            1.0 - square / (last * (last - 1.0)) * rest
        })
    };
    let (sin, cos) = (angle * series(1), series(0));
    match quarters.rem_euclid(4.0) as u8 {
        0 => (sin, cos),
        1 => (cos, -sin),
        2 => (-sin, -cos),
        _ => (-cos, sin),
    }
}

/// The angle of a node, in turns.
pub fn node_turn(index: usize, count: usize) -> f64 {
    index as f64 / count.max(1) as f64
}

/// The centre of a box beside a disc, in this `direction`. The box is given by half its size,
/// and stays outside the tangent to the disc's rim on that side.
pub fn beside(
    disc: Point,
    radius: f64,
    direction: Point,
    half_width: f64,
    half_height: f64,
) -> Point {
    disc.plus(direction, radius + direction.x.abs() * half_width + direction.y.abs() * half_height)
}

/// The path of a message: a quadratic Bézier curve.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct FlightPath {
    pub start: Point,
    pub control: Point,
    pub end: Point,
}

impl FlightPath {
    /// The part of the path before a share of it.
    pub fn until(&self, t: f64) -> Self {
        Self { start: self.start, control: self.start.toward(self.control, t), end: self.at(t) }
    }

    /// The point at a share of the path.
    pub fn at(&self, t: f64) -> Point {
        self.start.toward(self.control, t).toward(self.control.toward(self.end, t), t)
    }

    /// The unit vector of the direction at a share of the path.
    pub fn direction(&self, t: f64) -> Point {
        self.control.toward(self.end, t).minus(self.start.toward(self.control, t)).unit()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn near(a: Point, b: Point) -> bool {
        a.distance_to(b) < 1e-6
    }

    #[test]
    fn position_zero_is_at_the_top_and_turns_run_clockwise() {
        assert!(near(at_turn(0.0, 400.0), Point::new(500.0, 100.0)));
        assert!(near(at_turn(0.25, 400.0), Point::new(900.0, 500.0)));
        assert!(near(at_turn(0.5, 400.0), Point::new(500.0, 900.0)));
        assert!((turn_of(at_turn(0.8, 400.0)) - 0.8).abs() < 1e-9);
    }

    #[test]
    fn sines_are_those_of_the_standard_library() {
        for step in -40..=40 {
            let turn = f64::from(step) / 23.0;
            let (sin, cos) = sin_cos_of_turn(turn);
            let (exact_sin, exact_cos) = (turn * TAU).sin_cos();
            assert!((sin - exact_sin).abs() < 1e-9 && (cos - exact_cos).abs() < 1e-9, "{turn}");
        }
    }

    #[test]
    fn a_box_outside_a_circle_touches_it() {
        for step in 0..48 {
            let outward = at_turn(f64::from(step) / 48.0, 1.0).minus(CENTRE);
            let gap = Rect::outside(90.0, outward, [110.0, 40.0]).nearest(CENTRE) - 90.0;
            assert!(gap.abs() < 1e-6, "{step}: {gap}");
        }
    }
}
