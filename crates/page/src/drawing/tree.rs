//! A binary hash tree over a row of items, with the result of each comparison.

use super::element::Element;
use super::geometry::Point;
use super::picture::{Anchor, Area, FONT, Ink, Shape, Sheet, width_of};
use super::strokes::Pen;
use super::svg;

/// The radius of a hash, the height of a cell with a level text, and the height of a row of the tree.
const KNOT: f64 = 11.0;
const CELL: f64 = 24.0;
const LEVEL: [f64; 2] = [30.0, 72.0];

/// A hash, with all below it.
pub struct Branch {
    pub ink: Ink,
    /// The text in its circle. None if it has no circle.
    pub sign: Option<&'static str>,
    /// Its width in relation to the other half.
    pub weight: usize,
    /// Empty for an item.
    pub halves: Vec<Branch>,
    /// An item has a cell for each of these.
    pub cells: Vec<String>,
    /// The number of an item, below its cells.
    pub number: Option<usize>,
}

/// Where a branch was drawn.
pub struct Place {
    /// As in a heap: the root is 1, and the halves of `n` are `2n` and `2n + 1`.
    pub number: usize,
    pub knot: Point,
    /// The cells of an item.
    pub item: Option<Area>,
}

struct Drawing<'a> {
    sheet: &'a mut Sheet,
    /// The distance between two rows of hashes.
    level: f64,
    /// The top of the cells, and the height of each row of them.
    foot: f64,
    heights: Vec<f64>,
    places: Vec<Place>,
}

impl Branch {
    /// Draws the tree. `captions` name the rows of cells; one can be an empty text.
    pub fn draw(&self, sheet: &mut Sheet, captions: &[&str]) -> Vec<Place> {
        let widths =
            captions.iter().filter(|it| !it.is_empty()).map(|it| width_of(it, Ink::Plain) + 5.0);
        let (left, items) = (widths.fold(0.0, f64::max), self.items(sheet.width));
        let share = 1.0 - left / sheet.width;
        // A text that is wider than its cell is turned upright.
        let height = |row: usize| {
            let texts = items
                .iter()
                .map(|(it, room)| (width_of(&it.cells[row], Ink::Strong), room * share));
            texts
                .filter(|(width, room)| width + 2.0 > *room)
                .map(|it| it.0 + 8.0)
                .fold(CELL, f64::max)
        };
        let numbers = if items[0].0.number.is_some() { CELL } else { 0.0 };
        let heights = Vec::from_iter((0..captions.len()).map(height));
        let (rows, below) = (self.depth(), heights.iter().sum::<f64>() + numbers + 2.0);
        let top = sheet.y + KNOT + 4.0;
        let level = sheet.share(rows, below + 3.0 * KNOT + 4.0, LEVEL);
        let foot = top + level * rows as f64 + 2.0 * KNOT;
        sheet.y = foot;
        for (caption, height) in captions.iter().zip(&heights) {
            let y = sheet.row(*height);
            sheet.on_card(Point::new(0.0, y), Anchor::Start, caption, Ink::Plain, left);
        }
        sheet.y += numbers + 2.0;
        let right = sheet.width;
        let mut drawing = Drawing { sheet, level, foot, heights, places: Vec::new() };
        drawing.branch(self, 1, [left, right], top);
        drawing.places
    }

    fn depth(&self) -> usize {
        self.halves.iter().map(|it| it.depth() + 1).max().unwrap_or(0)
    }

    fn share(&self, half: &Self) -> f64 {
        half.weight as f64 / self.halves.iter().map(|it| it.weight).sum::<usize>() as f64
    }

    /// Returns the items, each with its part of a width.
    fn items(&self, width: f64) -> Vec<(&Self, f64)> {
        let below = self.halves.iter().flat_map(|it| it.items(width * self.share(it)));
        below.chain(self.halves.is_empty().then_some((self, width))).collect()
    }
}

impl Drawing<'_> {
    /// Returns the middle of its circle.
    fn branch(&mut self, branch: &Branch, number: usize, [left, right]: [f64; 2], y: f64) -> Point {
        let (knot, mut from) = (Point::new(left.midpoint(right), y), left);
        for (half, number) in branch.halves.iter().zip(2 * number..) {
            let to = from + (right - left) * branch.share(half);
            let below = self.branch(half, number, [from, to], y + self.level);
            self.sheet.add(pen(half.ink).line(&[knot, below]));
            from = to;
        }
        let item = branch.halves.is_empty().then(|| self.item(branch, [left, right], knot));
        if let Some(sign) = branch.sign {
            let [colour, outline, tint] = branch.ink.or_strong().variables();
            let circle = Element::circle(knot, KNOT.min((right - left) / 2.0 - 1.0));
            self.sheet.add_on_top(Shape::Element(circle.fill(&tint).stroke(&outline, 1.3)));
            self.sheet.add_on_top(Shape::Element(svg::text(
                knot,
                sign,
                Anchor::Middle,
                &colour,
                true,
            )));
        }
        self.places.push(Place { number, knot, item });
        knot
    }

    fn item(&mut self, branch: &Branch, [left, right]: [f64; 2], knot: Point) -> Area {
        self.sheet.add(pen(branch.ink).line(&[knot, Point::new(knot.x, self.foot)]));
        let ([colour, _, tint], mut top) = (branch.ink.or_strong().variables(), self.foot);
        let tint = if branch.ink.or_strong() == Ink::Strong { "surface-2" } else { &tint };
        for (text, height) in branch.cells.iter().zip(&self.heights) {
            let cell = [Point::new(left + 0.7, top), Point::new(right - 0.7, top + height - 1.5)];
            self.sheet.add(Shape::Element(Element::rect(cell, 3.0).fill(tint)));
            let at = cell[0].toward(cell[1], 0.5);
            let words = svg::text(at, text, Anchor::Middle, &colour, true);
            if width_of(text, Ink::Strong) + 2.0 <= right - left {
                self.sheet.add(Shape::Element(words));
            } else if right - left >= FONT - 1.0 {
                self.sheet.add(Shape::Element(words.set("transform", &format!("rotate(90 {at})"))));
            }
            top += height;
        }
        if let Some(number) = branch.number {
            self.sheet.centred(knot.x, top + CELL / 2.0 - 2.0, &number.to_string(), Ink::Plain);
        }
        [Point::new(left, self.foot), Point::new(right, top)]
    }
}

fn pen(ink: Ink) -> Pen {
    match ink {
        Ink::Plain => Pen { opacity: 0.7, ..Pen::new(ink, 1.0) },
        _ => Pen::new(ink, 1.6),
    }
}
