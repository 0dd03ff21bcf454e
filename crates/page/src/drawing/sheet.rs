//! A picture while it is drawn. Text keeps its size: it is shortened to its room, and left out where it
//! would cover other text.

use super::geometry::Point;
use super::labels::{Placer, shortened, text_width};
use super::picture::{
    Anchor, Area, End, FONT, Facts, Ink, LINE, Offer, PILL, Picture, Shape, Spot, Subject,
    pill_width,
};
use ringscope_engine::base::NodeId;
use ringscope_engine::storage::ItemKey;

/// The width of regular text, relative to semi-bold text.
const REGULAR: f64 = 0.9;
/// The distance between the lines of a paragraph.
const LEADING: f64 = LINE + 3.0;
const HEADING: f64 = 26.0;

/// The state of a step in a list of steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    Done,
    Current,
    Ahead,
    Failed,
}

impl Progress {
    /// The state of a step, by its number and that of the current one.
    pub fn of(step: usize, current: usize) -> Self {
        match step.cmp(&current) {
            std::cmp::Ordering::Less => Self::Done,
            std::cmp::Ordering::Equal => Self::Current,
            std::cmp::Ordering::Greater => Self::Ahead,
        }
    }

    fn ink(self) -> Ink {
        match self {
            Self::Done => Ink::Good,
            Self::Current => Ink::Accent,
            Self::Ahead => Ink::Plain,
            Self::Failed => Ink::Bad,
        }
    }

    fn dot(self, at: Point) -> Shape {
        Shape::Dot { at, ink: self.ink(), is_filled: matches!(self, Self::Done | Self::Failed) }
    }
}

#[derive(Default)]
pub struct Sheet {
    pub width: f64,
    pub height: f64,
    /// The top of the next row.
    pub y: f64,
    pub facts: Facts,
    pub offers: Vec<Offer>,
    shapes: Vec<Shape>,
    /// Drawn above the shapes.
    labels: Vec<Shape>,
    spots: Vec<Spot>,
    placer: Placer,
}

impl Sheet {
    /// `columns` are those of the picture's facts.
    pub fn new([width, height]: [f64; 2], columns: &[&str]) -> Self {
        Self { width, height, facts: Facts::with_columns(columns), ..Self::default() }
    }

    pub fn finish(mut self, title: impl Into<String>, sentence: impl Into<String>) -> Picture {
        self.shapes.append(&mut self.labels);
        let Self { shapes, spots, facts, offers, y: height, .. } = self;
        let (title, sentence) = (title.into(), sentence.into());
        Picture { title, sentence, shapes, height, spots, slider: None, facts, offers }
    }

    /// Takes the next row, and returns the height of its middle.
    pub fn row(&mut self, height: f64) -> f64 {
        self.y += height;
        self.y - height / 2.0
    }

    /// The height for each of `count` rows, within limits, that leaves `kept` pixels free.
    pub fn share(&self, count: usize, kept: f64, [least, most]: [f64; 2]) -> f64 {
        ((self.height - self.y - kept) / count.max(1) as f64).max(least).min(most)
    }

    /// The number of rows of a height that leave `kept` pixels free.
    pub fn fitting_rows(&self, height: f64, kept: f64) -> usize {
        ((self.height - self.y - kept) / height) as usize
    }

    pub fn add(&mut self, shape: Shape) {
        self.shapes.push(shape);
    }

    pub fn line(&mut self, ends: [Point; 2], ink: Ink, is_solid: bool) {
        self.add(Shape::Line { ends, ink, is_solid });
    }

    /// A dashed vertical line.
    pub fn marker(&mut self, x: f64, heights: [f64; 2], ink: Ink) {
        self.line(heights.map(|y| Point::new(x, y)), ink, false);
    }

    pub fn arrow(&mut self, ends: [Point; 2], ink: Ink, end: End) {
        self.add(Shape::Arrow { ends, ink, end });
    }

    pub fn bar(&mut self, area: Area, ink: Ink, is_solid: bool) {
        self.add(Shape::Bar { area, ink, is_solid });
    }

    /// A box with a text in its middle.
    pub fn card(&mut self, area: Area, text: &str, ink: Ink, is_solid: bool) {
        self.add(Shape::Card { area, ink, is_solid });
        let [from, to] = area;
        self.on_card(from.toward(to, 0.5), Anchor::Middle, text, ink, to.x - from.x - 3.0);
    }

    /// A box with a name at its left, and a value at its right.
    pub fn entry(&mut self, area: Area, [name, value]: [&str; 2], ink: Ink, is_solid: bool) {
        self.add(Shape::Card { area, ink, is_solid });
        let (left, right, y) = (area[0].x + 7.0, area[1].x - 7.0, area[0].y.midpoint(area[1].y));
        let room = right - left - 5.0;
        let own = width_of(name, Ink::Strong).min((room - width_of(value, ink)).max(room / 2.0));
        self.on_card(Point::new(left, y), Anchor::Start, name, Ink::Strong, own);
        self.on_card(Point::new(right, y), Anchor::End, value, ink, room - own);
    }

    /// A text of at most `room` pixels on a card.
    pub fn on_card(&mut self, at: Point, anchor: Anchor, text: &str, ink: Ink, room: f64) {
        if self.text(at, anchor, text, ink, room)
            && let Some(Shape::Text { has_halo, .. }) = self.labels.last_mut()
        {
            *has_halo = false;
        }
    }

    /// Adds a text of at most `room` pixels, if its place is free. It is moved inside the picture.
    pub fn text(&mut self, at: Point, anchor: Anchor, text: &str, ink: Ink, room: f64) -> bool {
        let Some(text) = fitted(text, ink, room.min(self.width)) else { return false };
        let width = width_of(&text, ink);
        let to_middle = match anchor {
            Anchor::Start => width / 2.0,
            Anchor::Middle => 0.0,
            Anchor::End => -width / 2.0,
        };
        let middle = self.take(Point::new(at.x + to_middle, at.y), width, LINE - 1.0);
        let at = middle.map(|it| Point::new(it.x - to_middle, it.y));
        self.labels.extend(at.map(|at| Shape::Text { at, text, ink, anchor, has_halo: true }));
        at.is_some()
    }

    /// A text that begins at `x`, and may reach the right edge.
    pub fn left(&mut self, x: f64, y: f64, text: &str, ink: Ink) {
        self.text(Point::new(x, y), Anchor::Start, text, ink, self.width - x);
    }

    /// A text at the right edge. Returns the width that remains.
    pub fn right(&mut self, y: f64, text: &str, ink: Ink) -> f64 {
        self.text(Point::new(self.width, y), Anchor::End, text, ink, self.width);
        self.width - width_of(text, ink) - 4.0
    }

    pub fn centred(&mut self, x: f64, y: f64, text: &str, ink: Ink) -> bool {
        self.text(Point::new(x, y), Anchor::Middle, text, ink, self.width)
    }

    pub fn pill(&mut self, at: Point, text: &str, ink: Ink, room: f64) -> bool {
        let Some(text) = fitted(text, Ink::Strong, room - 10.0) else { return false };
        let at = self.take(at, pill_width(&text) + 2.0, PILL);
        self.labels.extend(at.map(|at| Shape::Pill { at, text, ink }));
        at.is_some()
    }

    pub fn node(&mut self, at: Point, radius: f64, node: NodeId, is_up: bool) {
        self.placer.reserve(at.x, at.y, 2.0 * radius, 2.0 * radius);
        self.labels.push(Shape::Node { at, radius, node, is_up });
        self.spots.push(Spot::of_node(at, radius, node));
    }

    /// Says what an area is. With an item, a click selects that.
    pub fn spot(&mut self, area: Area, words: String, item: Option<&ItemKey>) {
        self.spots.push(Spot { area, words, subject: item.cloned().map(Subject::Item) });
    }

    /// Begins a section.
    pub fn heading(&mut self, text: &str) {
        let y = self.row(HEADING) + 3.0;
        self.left(0.0, y, text, Ink::Strong);
    }

    /// A text in as many rows as it needs.
    pub fn paragraph(&mut self, text: &str, ink: Ink) {
        let mut rest = text;
        while !rest.is_empty() {
            let ends = rest.match_indices(' ').map(|(at, _)| at).chain([rest.len()]);
            let end = ends.take_while(|at| width_of(&rest[..*at], ink) <= self.width).last();
            let (line, others) = rest.split_at(end.unwrap_or(rest.len()));
            let y = self.row(LEADING);
            self.left(0.0, y, line, ink);
            rest = others.trim_start();
        }
    }

    /// A list of steps, one below the other. Where that has no room, they share a row, and only the
    /// current one has its text.
    pub fn steps(&mut self, heading: &str, steps: &[(&str, Progress)]) {
        if self.fitting_rows(LEADING, HEADING) < steps.len() {
            let (y, x) = (self.row(HEADING), |number: usize| 8.0 + 15.0 * number as f64);
            for (number, (_, progress)) in steps.iter().enumerate() {
                self.add(progress.dot(Point::new(x(number), y)));
            }
            let current = steps.iter().rfind(|(_, progress)| *progress != Progress::Ahead);
            return current
                .iter()
                .for_each(|(text, it)| self.left(x(steps.len()), y, text, it.ink()));
        }
        self.heading(heading);
        let height = self.share(steps.len(), 0.0, [LEADING, 26.0]);
        for (number, (text, progress)) in steps.iter().enumerate() {
            let at = Point::new(8.0, self.row(height));
            if number + 1 < steps.len() {
                self.add(Shape::line(at, Point::new(at.x, at.y + height)));
            }
            self.add(progress.dot(at));
            self.left(
                22.0,
                at.y,
                text,
                if *progress == Progress::Done { Ink::Plain } else { progress.ink() },
            );
        }
    }

    /// Takes a box around a point, or as near to it as the edges allow. Returns its centre.
    pub fn take(&mut self, at: Point, width: f64, height: f64) -> Option<Point> {
        let x = at.x.min(self.width - width / 2.0).max(width / 2.0);
        self.placer.take(x, at.y, width, height).then_some(Point::new(x, at.y))
    }
}

pub fn width_of(text: &str, ink: Ink) -> f64 {
    text_width(text, FONT) * if ink == Ink::Plain { REGULAR } else { 1.0 }
}

/// Shortens a text to a width. None if less than two of its letters would remain.
fn fitted(text: &str, ink: Ink, room: f64) -> Option<String> {
    // No letter is narrower than a third of the font's size.
    let most = text.chars().take((3.0 * room / FONT) as usize + 3).count();
    let mut texts = (most.clamp(1, 3)..=most).rev().map(|letters| shortened(text, letters));
    texts.find(|text| width_of(text, ink) <= room + 0.01)
}
