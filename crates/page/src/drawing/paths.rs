//! Writes points as SVG: path data, transforms and styles.

use std::fmt::{self, Write};

use super::geometry::{Point, at_turn};
use ringscope_engine::base::tenths;

/// Writes a point as path data: both coordinates, separated by a space.
impl fmt::Display for Point {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", tenths(self.x), tenths(self.y))
    }
}

/// Returns a transform that moves a shape from the origin to a point.
pub fn translate(x: f64, y: f64) -> String {
    format!("translate({})", Point { x, y })
}

/// Adds a sector of the ring, clockwise between two angles in turns and between two radii.
pub fn push_sector(path: &mut String, from: f64, to: f64, inner: f64, outer: f64) {
    let span = to - from;
    if span >= 0.9999 {
        push_sector(path, from, from + 0.5, inner, outer);
        push_sector(path, from + 0.5, from + 1.0 - 1e-6, inner, outer);
        return;
    }
    let large = u8::from(span > 0.5);
    let [a, b] = [at_turn(from, outer), at_turn(to, outer)];
    let [c, d] = [at_turn(to, inner), at_turn(from, inner)];
    let (outer, inner) = (tenths(outer), tenths(inner));
    // Writing to a string cannot fail.
    let _ =
        write!(path, "M{a}A{outer} {outer} 0 {large} 1 {b}L{c}A{inner} {inner} 0 {large} 0 {d}Z");
}

/// Returns an arc along the ring, clockwise between two angles in turns.
pub fn arc(from: f64, to: f64, radius: f64) -> String {
    let to = to.min(from + 0.9999);
    let large = u8::from(to - from > 0.5);
    let [a, b] = [at_turn(from, radius), at_turn(to, radius)];
    let radius = tenths(radius);
    format!("M{a}A{radius} {radius} 0 {large} 1 {b}")
}

/// Adds a short line across the ring at an angle in turns.
pub fn push_tick(path: &mut String, turn: f64, inner: f64, outer: f64) {
    let [a, b] = [at_turn(turn, inner), at_turn(turn, outer)];
    let _ = write!(path, "M{a}L{b}");
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_that_owns_everything_gets_a_whole_ring() {
        let mut path = String::new();
        push_sector(&mut path, 0.3, 1.3, 120.0, 134.0);
        assert_eq!(path.matches('M').count(), 2);
    }
}
