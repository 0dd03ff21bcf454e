//! Lines, arrows and small signs. All that share a pen become one shape, so that thousands of messages
//! need only a few elements.

use super::geometry::{CENTRE, Point, at_turn};
use super::picture::{Area, End, Ink, Shape};

/// The pattern of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dash {
    Solid,
    Dashed,
    Dotted,
}

impl Dash {
    /// Lengths of dashes and gaps.
    pub fn lengths(self) -> &'static [f64] {
        match self {
            Dash::Solid => &[],
            Dash::Dashed => &[4.0, 4.5],
            Dash::Dotted => &[0.5, 4.0],
        }
    }
}

/// The inside of an outline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fill {
    None,
    Ink,
    Surface,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Pen {
    pub ink: Ink,
    pub width: f64,
    pub dash: Dash,
    pub fill: Fill,
    pub opacity: f64,
}

impl Pen {
    /// For the lines at the values of an axis.
    pub const GRID: Self = Self { opacity: 0.2, ..Self::new(Ink::Plain, 1.0) };

    pub const fn new(ink: Ink, width: f64) -> Self {
        Self { ink, width, dash: Dash::Solid, fill: Fill::None, opacity: 1.0 }
    }

    pub fn line(self, points: &[Point]) -> Shape {
        Shape::Strokes { lines: vec![points.to_vec()], pen: self }
    }
}

/// Returns a shape that hides or fades the shapes below it.
pub fn veil([from, to]: Area, opacity: f64) -> Shape {
    let pen = Pen { fill: Fill::Surface, opacity, ..Pen::new(Ink::Plain, 0.0) };
    pen.line(&[from, Point::new(to.x, from.y), to, Point::new(from.x, to.y)])
}

#[derive(Default)]
pub struct Strokes(Vec<(Pen, Vec<Vec<Point>>)>);

impl Strokes {
    /// One shape for each pen, in the order of their first use.
    pub fn shapes(self) -> impl Iterator<Item = Shape> {
        self.0.into_iter().map(|(pen, lines)| Shape::Strokes { lines, pen })
    }

    pub fn line(&mut self, points: &[Point], pen: Pen) {
        match self.0.iter_mut().find(|(other, _)| *other == pen) {
            Some((_, lines)) => lines.push(points.to_vec()),
            None => self.0.push((pen, vec![points.to_vec()])),
        }
    }

    /// A line that reaches this far from its middle, in both directions.
    pub fn through(&mut self, middle: Point, [x, y]: [f64; 2], pen: Pen) {
        self.line(&[-1.0, 1.0].map(|side| middle.plus(Point::new(x, y), side)), pen);
    }

    pub fn dot(&mut self, at: Point, radius: f64, pen: Pen) {
        self.through(at, [0.1, 0.0], Pen { width: 2.0 * radius, dash: Dash::Solid, ..pen });
    }

    /// A hollow, regular polygon with a corner at its top.
    pub fn polygon(&mut self, at: Point, radius: f64, corners: u8, pen: Pen) {
        let corner = |it| at_turn(f64::from(it) / f64::from(corners), radius).minus(CENTRE);
        let outline: Vec<Point> = (0..=corners).map(|it| at.plus(corner(it), 1.0)).collect();
        self.line(&outline, Pen { fill: Fill::Surface, ..pen });
    }

    pub fn cross(&mut self, at: Point, opacity: f64) {
        for tilt in [4.0, -4.0] {
            self.through(at, [4.0, tilt], Pen { opacity, ..Pen::new(Ink::Bad, 2.2) });
        }
    }

    /// Two upright bars, which reach this far up and down.
    pub fn pause(&mut self, at: Point, reach: f64, opacity: f64) {
        let pen = Pen { opacity, ..Pen::new(Ink::Warn, 2.0) };
        for x in [at.x - 2.5, at.x + 2.5] {
            self.through(Point::new(x, at.y), [0.0, reach], pen);
        }
    }

    /// A message. It is dashed unless it has reached its receiver.
    pub fn arrow(&mut self, [from, tip]: [Point; 2], pen: Pen, end: End) {
        let along = tip.minus(from).unit();
        let (base, across) = (tip.plus(along, -8.0), Point::new(-along.y, along.x));
        let dash = if matches!(end, End::UnderWay | End::Lost) { Dash::Dashed } else { pen.dash };
        self.line(&[from, base], Pen { dash, ..pen });
        let fill = match end {
            End::Lost => return self.cross(tip, pen.opacity),
            End::Waiting => return self.pause(tip, 5.0, pen.opacity),
            End::Replied => Fill::Surface,
            End::Arrived | End::UnderWay => Fill::Ink,
        };
        let head = [tip, base.plus(across, 3.2), base.plus(across, -3.2), tip];
        self.line(&head, Pen { fill, width: 1.2, dash: Dash::Solid, ..pen });
    }
}
