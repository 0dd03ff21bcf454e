//! A view as a list of shapes. Lengths are CSS pixels.
//!
//! A view draws on a [`Sheet`], and [`super::svg`] turns the shapes into elements for the page or for a file.

pub use super::sheet::{Progress, Sheet, width_of};

use super::element::Element;
use super::geometry::Point;
use super::labels::Weight;
use super::strokes::Pen;
use crate::story::Tone;
use ringscope_engine::base::{Date, NodeId, RequestId};
use ringscope_engine::storage::ItemKey;

/// The usual size of text, and the height of a line of it and of a pill.
pub const FONT: f64 = 12.0;
pub const LINE: f64 = 14.0;
pub const PILL: f64 = 20.0;

/// The width of a pill around a text.
pub fn pill_width(text: &str) -> f64 {
    (width_of(text, Ink::Strong) + 10.0).max(PILL)
}

/// The width by which the longest of the reader's names stretches a disc. A column of nodes needs that much more.
pub fn overhang() -> f64 {
    const RADIUS: f64 = 12.0;
    crate::text::names::widest(&|name| badge_width(name, RADIUS) - 2.0 * RADIUS)
}

/// Shortens a name for a disc of some width. It keeps its number, so `Server12` becomes `Se…12`.
pub fn name_within(name: &str, width: f64) -> String {
    let stem = name.trim_end_matches(|it: char| it.is_ascii_digit());
    let cuts = stem.char_indices().skip(1).map(|(at, _)| at);
    let mut labels =
        Vec::from_iter(cuts.map(|at| format!("{}…{}", &stem[..at], &name[stem.len()..])));
    // An ellipsis is as wide as a letter.
    labels.pop();
    labels.push(name.to_owned());
    let fitting = labels.iter().rposition(|it| badge_width(it, 0.0) <= width);
    labels.swap_remove(fitting.unwrap_or(0))
}

/// The width of a node's disc of some radius, which a name of several letters stretches.
pub fn badge_width(name: &str, radius: f64) -> f64 {
    if name.chars().count() == 1 {
        2.0 * radius
    } else {
        (width_of(name, Ink::Strong) + 6.0).max(2.0 * radius)
    }
}

/// A colour, by its meaning.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ink {
    /// In the background, or in the past.
    Plain,
    /// Headings and names.
    Strong,
    /// In progress.
    Accent,
    Good,
    Warn,
    Bad,
    Node(NodeId),
}

impl Ink {
    /// The weight of a text in this colour.
    pub fn weight(self) -> Weight {
        if self == Self::Plain { Weight::Regular } else { Weight::Bold }
    }
}

impl From<Tone> for Ink {
    fn from(tone: Tone) -> Self {
        match tone {
            Tone::Plain => Self::Plain,
            Tone::Good => Self::Good,
            Tone::Warn => Self::Warn,
            Tone::Bad => Self::Bad,
        }
    }
}

/// How a message ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    Arrived,
    /// A response has arrived.
    Replied,
    /// At a paused node.
    Waiting,
    UnderWay,
    Lost,
}

/// The part of a text that is at its position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    Start,
    Middle,
    End,
}

/// A rectangle, by its top left and its bottom right corner.
pub type Area = [Point; 2];

/// Returns the area between two edges, around the height `y`.
pub fn band(left: f64, right: f64, y: f64, height: f64) -> Area {
    [Point::new(left, y - height / 2.0), Point::new(right, y + height / 2.0)]
}

pub fn around(at: Point, width: f64, height: f64) -> Area {
    band(at.x - width / 2.0, at.x + width / 2.0, at.y, height)
}

/// A shape that is not solid has a dashed outline.
#[derive(Clone, Debug, PartialEq)]
pub enum Shape {
    Line {
        ends: [Point; 2],
        ink: Ink,
        is_solid: bool,
    },
    Arrow {
        ends: [Point; 2],
        ink: Ink,
        end: End,
    },
    /// Lines, each through its points.
    Strokes {
        lines: Vec<Vec<Point>>,
        pen: Pen,
    },
    /// An icon, or another element without text.
    Element(Element),
    Bar {
        area: Area,
        ink: Ink,
        is_solid: bool,
    },
    /// A tinted box behind text.
    Card {
        area: Area,
        ink: Ink,
        is_solid: bool,
    },
    /// A cell of a heat map. `share` is from 0 to 1.
    Heat {
        area: Area,
        share: f64,
    },
    Dot {
        at: Point,
        ink: Ink,
        is_filled: bool,
    },
    /// A node's part of a small ring, between two angles in turns.
    Arc {
        centre: Point,
        radius: f64,
        turns: [f64; 2],
        node: NodeId,
    },
    /// `has_halo`: whether it hides the lines behind it.
    Text {
        at: Point,
        text: String,
        ink: Ink,
        anchor: Anchor,
        has_halo: bool,
    },
    Pill {
        at: Point,
        text: String,
        ink: Ink,
    },
    /// A node's disc with its letter.
    Node {
        at: Point,
        radius: f64,
        node: NodeId,
        is_up: bool,
    },
}

/// An area with a tooltip.
#[derive(Clone, Debug, PartialEq)]
pub struct Spot {
    pub area: Area,
    pub words: String,
    /// Selected by a click.
    pub subject: Option<Subject>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Subject {
    Node(NodeId),
    Item(ItemKey),
    /// A result or a lost message, whose request gets explained.
    Result(RequestId),
}

/// A cursor that can be dragged across an area.
#[derive(Clone, Debug, PartialEq)]
pub struct Slider {
    pub area: Area,
    /// The date at each of its positions, which are evenly spaced.
    pub stops: Vec<Date>,
    pub position: usize,
    pub words: String,
}

/// A button below a picture, which runs commands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    pub title: String,
    /// The last one is played. The others prepare it, and finish at once.
    pub commands: Vec<String>,
}

/// The content of a picture as a table.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Facts {
    pub columns: Vec<String>,
    pub rows: Vec<Vec<String>>,
}

impl Facts {
    pub fn add(&mut self, row: &[&dyn std::fmt::Display]) {
        self.rows.push(row.iter().map(ToString::to_string).collect());
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Picture {
    /// The current state, in a few words.
    pub title: String,
    /// Explains the picture, or its consequence.
    pub sentence: String,
    /// From the bottom up.
    pub shapes: Vec<Shape>,
    /// The height that the shapes need. In a very low room, the picture scrolls.
    pub height: f64,
    pub spots: Vec<Spot>,
    pub slider: Option<Slider>,
    pub facts: Facts,
    pub offers: Vec<Offer>,
}

impl Picture {
    /// A view with nothing to show. It explains its mechanism, and offers to start it.
    pub fn empty(title: &str, sentence: &str, offer: Offer) -> Self {
        Self {
            title: title.into(),
            sentence: sentence.into(),
            offers: vec![offer],
            ..Self::default()
        }
    }

    pub fn is_empty(&self) -> bool {
        self.shapes.is_empty()
    }

    /// The title, the sentence, and every text that is drawn.
    pub fn texts(&self) -> impl Iterator<Item = &str> {
        let drawn = self.shapes.iter().filter_map(|shape| match shape {
            Shape::Text { text, .. } | Shape::Pill { text, .. } => Some(text),
            _ => None,
        });
        [&self.title, &self.sentence].into_iter().chain(drawn).map(String::as_str)
    }
}
