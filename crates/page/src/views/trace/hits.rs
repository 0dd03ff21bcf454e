//! Finds the event under the pointer.

use crate::drawing::geometry::Point;
use ringscope_engine::base::EventSeq;

/// Largest distance at which the pointer still selects an event, in CSS pixels.
const NEAR: f64 = 12.0;

/// An area that reacts to the pointer: a line with a margin.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Hit {
    pub seq: EventSeq,
    from: Point,
    to: Point,
    /// The margin around the line.
    around: f64,
}

#[derive(Default)]
pub struct Hits(Vec<Hit>);

impl Hits {
    /// Makes an event selectable along a line.
    pub fn add(&mut self, seq: EventSeq, from: Point, to: Point, around: f64) {
        self.0.push(Hit { seq, from, to, around });
    }

    /// Returns the event nearest to a point. If two are equally near, the one drawn later wins.
    pub fn pick(&self, at: Point) -> Option<Hit> {
        let gap = |hit: &Hit| (distance(at, hit.from, hit.to) - hit.around).max(0.0);
        let near = self.0.iter().rev().filter(|hit| gap(hit) <= NEAR);
        near.min_by(|a, b| gap(a).total_cmp(&gap(b))).copied()
    }
}

/// The distance of a point from a line segment.
fn distance(at: Point, from: Point, to: Point) -> f64 {
    let (segment, offset) = (to.minus(from), at.minus(from));
    let length = segment.x * segment.x + segment.y * segment.y;
    let share =
        ((offset.x * segment.x + offset.y * segment.y) / length.max(f64::EPSILON)).clamp(0.0, 1.0);
    from.toward(to, share).distance_to(at)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_nearest_event_is_picked_and_marks_win_over_arrows() {
        let mut hits = Hits::default();
        hits.add(EventSeq(1), Point::new(0.0, 0.0), Point::new(100.0, 50.0), 0.0);
        hits.add(EventSeq(2), Point::new(100.0, 50.0), Point::new(100.0, 50.0), 6.0);
        let pick = |x, y| hits.pick(Point::new(x, y)).map(|hit| hit.seq.0);
        assert_eq!(pick(50.0, 27.0), Some(1));
        assert_eq!(pick(98.0, 48.0), Some(2));
        assert_eq!(pick(50.0, 60.0), None);
    }
}
