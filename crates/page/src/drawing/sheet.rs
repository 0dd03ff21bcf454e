//! A picture while it is drawn. Text keeps its size: it is shortened to its room, and left out where it
//! would cover other text.

use super::element::Element;
use super::geometry::Point;
use super::labels::{Placer, shortened, text_width};
use super::picture::{
    Anchor, Area, End, FONT, Facts, Ink, LINE, Offer, PILL, Picture, Shape, Spot, Subject, around,
    badge_width, band, name_within, pill_width,
};
use super::svg;
use crate::text;
use ringscope_engine::base::{NodeId, RequestId};
use ringscope_engine::storage::ItemKey;

/// The distance between the lines of a paragraph.
const LEADING: f64 = LINE + 3.0;
const HEADING: f64 = 26.0;
/// Half the width of a bar on a lane.
pub const BAR: f64 = 5.0;
/// The margin of an entry at each side.
const PADDING: f64 = 7.0;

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
        let columns = columns.iter().map(|&it| it.to_owned()).collect();
        Self { width, height, facts: Facts { columns, rows: Vec::new() }, ..Self::default() }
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

    /// Adds a shape that covers the others, as labels do.
    pub fn add_on_top(&mut self, shape: Shape) {
        self.labels.push(shape);
    }

    pub fn line(&mut self, ends: [Point; 2], ink: Ink, is_solid: bool) {
        self.add(Shape::Line { ends, ink, is_solid });
    }

    pub fn dot(&mut self, at: Point, ink: Ink, is_filled: bool) {
        self.add(Shape::Dot { at, ink, is_filled });
    }

    /// A dashed vertical line.
    pub fn marker(&mut self, x: f64, heights: [f64; 2], ink: Ink) {
        self.line(heights.map(|y| Point::new(x, y)), ink, false);
    }

    /// A thin horizontal line from `left` to the right edge.
    pub fn rule(&mut self, left: f64, y: f64) {
        self.line(band(left, self.width, y, 0.0), Ink::Plain, true);
    }

    /// A dashed line from `top` down to a new row, which has its name.
    pub fn threshold(&mut self, x: f64, top: f64, name: &str) {
        self.marker(x, [top, self.y], Ink::Strong);
        let y = self.row(16.0);
        self.centred(x, y, name, Ink::Plain);
    }

    /// The thin vertical line of a lane.
    pub fn lane(&mut self, x: f64, heights: [f64; 2]) {
        self.line(heights.map(|y| Point::new(x, y)), Ink::Plain, true);
    }

    /// A row with a name, a bar between two edges, and a figure. Returns its area.
    pub fn bar_row(
        &mut self,
        [name, figure]: [&str; 2],
        [left, right]: [f64; 2],
        ink: Ink,
        height: f64,
    ) -> Area {
        let y = self.row(height);
        self.text(Point::new(0.0, y), Anchor::Start, name, Ink::Plain, left - 4.0);
        self.bar(band(left, right, y, height * 0.6), ink, true);
        self.right(y, figure, Ink::Plain);
        band(0.0, self.width, y, height)
    }

    pub fn arrow(&mut self, ends: [Point; 2], ink: Ink, end: End) {
        self.add(Shape::Arrow { ends, ink, end });
    }

    pub fn bar(&mut self, area: Area, ink: Ink, is_solid: bool) {
        self.add(Shape::Bar { area, ink, is_solid });
    }

    /// A bar on a vertical lane, unless it has no height.
    pub fn column(&mut self, x: f64, [top, bottom]: [f64; 2], ink: Ink, is_solid: bool) {
        if top < bottom {
            self.bar([Point::new(x - BAR, top), Point::new(x + BAR, bottom)], ink, is_solid);
        }
    }

    /// A box with a text in its middle.
    pub fn card(&mut self, area: Area, text: &str, ink: Ink, is_solid: bool) {
        self.card_of(area, &[(text, ink)], ink, is_solid);
    }

    /// A box with several lines in its middle.
    pub fn card_of(&mut self, area: Area, lines: &[(&str, Ink)], ink: Ink, is_solid: bool) {
        self.add(Shape::Card { area, ink, is_solid });
        let (middle, room) = (area[0].toward(area[1], 0.5), area[1].x - area[0].x - 3.0);
        for (row, (text, ink)) in lines.iter().enumerate() {
            let y = middle.y + LINE * (row as f64 - (lines.len() - 1) as f64 / 2.0);
            self.on_card(Point::new(middle.x, y), Anchor::Middle, text, *ink, room);
        }
    }

    /// A box with a name at its left, and a value at its right. If they are too long for one line, they
    /// take as many as the box has: see `entry_height`.
    pub fn entry(&mut self, area: Area, [name, value]: [&str; 2], ink: Ink, is_solid: bool) {
        self.add(Shape::Card { area, ink, is_solid });
        let (left, right, y) =
            (area[0].x + PADDING, area[1].x - PADDING, area[0].y.midpoint(area[1].y));
        let room = right - left - 5.0;
        let most = ((area[1].y - area[0].y) / LINE) as usize;
        if most > 1 && width_of(name, Ink::Strong) + width_of(value, ink) > room {
            let lines = |text, most| wrapped(text, Ink::Strong, right - left, most);
            let names = lines(name, most - lines(value, most / 2).len());
            let values = lines(value, most - names.len());
            let top = y - (names.len() + values.len() - 1) as f64 * LINE / 2.0;
            for (row, line) in names.iter().chain(&values).enumerate() {
                let ink = if row < names.len() { Ink::Strong } else { ink };
                self.on_card(
                    Point::new(left, top + row as f64 * LINE),
                    Anchor::Start,
                    line,
                    ink,
                    right - left,
                );
            }
            return;
        }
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

    /// A node's disc. The reader's name for the node stretches it, and it then moves away from the sheet's edges.
    pub fn node(&mut self, at: Point, radius: f64, node: NodeId, is_up: bool) {
        self.node_within(self.width, at, radius, node, is_up);
    }

    /// As [`Self::node`], with a name that is shortened to the width of a lane.
    pub fn node_within(&mut self, room: f64, at: Point, radius: f64, node: NodeId, is_up: bool) {
        let name = text::name(node);
        if name == node.to_string() {
            return self.named_node(at, radius, node, &name, is_up);
        }
        let label = name_within(&name, room - 2.0);
        let half = badge_width(&label, radius) / 2.0;
        let at = Point::new(at.x.min(self.width - half - 1.0).max(half + 1.0), at.y);
        self.placer.reserve(at.x, at.y, 2.0 * half, 2.0 * radius);
        let area = self.badge(at, radius, node, &label, is_up);
        self.node_spot(area, node, &name);
    }

    /// A node's disc exactly at this point, with the name that an exercise has for it.
    pub fn named_node(&mut self, at: Point, radius: f64, node: NodeId, name: &str, is_up: bool) {
        let area = if name == node.to_string() {
            self.placer.reserve(at.x, at.y, 2.0 * radius, 2.0 * radius);
            self.labels.push(Shape::Node { at, radius, node, is_up });
            around(at, 2.0 * radius, 2.0 * radius)
        } else {
            self.badge(at, radius, node, name, is_up)
        };
        self.node_spot(area, node, name);
    }

    fn badge(&mut self, at: Point, radius: f64, node: NodeId, label: &str, is_up: bool) -> Area {
        let area = around(at, badge_width(label, radius), 2.0 * radius);
        let (disc, letters) = svg::painted_as_node(Element::rect(area, radius), node, is_up);
        let label = svg::text(at, label, Anchor::Middle, &letters, true);
        self.labels.push(Shape::Element(Element::new("g").child(disc).child(label)));
        area
    }

    fn node_spot(&mut self, area: Area, node: NodeId, name: &str) {
        let words = text!("Node {node}", node = name);
        self.spots.push(Spot { area, words, subject: Some(Subject::Node(node)) });
    }

    /// Says what an area is. With an item, a click selects that.
    pub fn spot(&mut self, area: Area, words: String, item: Option<&ItemKey>) {
        self.spots.push(Spot { area, words, subject: item.cloned().map(Subject::Item) });
    }

    /// Lets a click on an area ask why a request has ended as it did.
    pub fn ask_why(&mut self, area: Area, request: RequestId) {
        self.spots.push(Spot {
            area,
            words: text!("Why?").into(),
            subject: Some(Subject::Result(request)),
        });
    }

    /// Begins a section.
    pub fn heading(&mut self, text: &str) {
        let y = self.row(HEADING) + 3.0;
        self.left(0.0, y, text, Ink::Strong);
    }

    /// A text in as many rows as it needs.
    pub fn paragraph(&mut self, text: &str, ink: Ink) {
        for line in wrapped(text, ink, self.width, usize::MAX) {
            let y = self.row(LEADING);
            self.left(0.0, y, line, ink);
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
                self.lane(at.x, [at.y, at.y + height]);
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
    text_width(text, FONT, ink.weight())
}

/// The height at which an entry of this width shows both texts in full.
pub fn entry_height(texts: [&str; 2], width: f64) -> f64 {
    let room = width - 2.0 * PADDING;
    let [name, value] = texts.map(|it| wrapped(it, Ink::Strong, room, usize::MAX).len());
    let is_one_line = width_of(&texts.concat(), Ink::Strong) <= room - 5.0;
    PADDING + LINE * if is_one_line { 1.0 } else { (name + value) as f64 }
}

/// Breaks a text into lines, at spaces where it can. The last of `most` lines has all that remains.
pub fn wrapped(mut text: &str, ink: Ink, width: f64, most: usize) -> Vec<&str> {
    let mut lines = Vec::new();
    while !text.is_empty() {
        let ends = text.char_indices().map(|(at, letter)| at + letter.len_utf8());
        let fitting = ends.take_while(|at| width_of(&text[..*at], ink) <= width).last();
        let end = match fitting.filter(|end| *end < text.len() && lines.len() + 1 < most) {
            Some(end) => text.as_bytes()[..=end].iter().rposition(|it| *it == b' ').unwrap_or(end),
            None => text.len(),
        };
        lines.push(&text[..end]);
        text = text[end..].trim_start();
    }
    lines
}

/// Shortens a text to a width. None if less than two of its letters would remain.
fn fitted(text: &str, ink: Ink, room: f64) -> Option<String> {
    // No letter is narrower than a third of the font's size.
    let most = text.chars().take((3.0 * room / FONT) as usize + 3).count();
    let mut texts = (most.clamp(1, 3)..=most).rev().map(|letters| shortened(text, letters));
    texts.find(|text| width_of(text, ink) <= room + 0.01)
}
