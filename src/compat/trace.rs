//! The former shapes of the trace, converted from and to those of the drawing kit.

use crate::base::{EventSeq, hundredths};
use crate::protocol::Address;
use ringscope_page::drawing::element::Element;
use ringscope_page::drawing::geometry::Point;
use ringscope_page::drawing::picture::{self as kit, Anchor};
use ringscope_page::drawing::strokes::{Dash, Fill};
use ringscope_page::drawing::{palette, svg};
use ringscope_page::views::trace::drawing::{self, Window};
use ringscope_page::views::trace::hits::{Hit, Hits};

/// Corner radius of boxes, in pixels.
pub const CORNER: f64 = 4.0;

/// A colour by its meaning.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ink {
    Text,
    Muted,
    Line,
    Surface,
    Ground,
    Accent,
    Good,
    Warn,
    Bad,
    Node(u8),
}

impl Ink {
    /// The inks other than nodes' colours, with their names in the style sheet.
    pub const NAMED: [(Ink, &'static str); 9] = [
        (Ink::Text, "--text"),
        (Ink::Muted, "--muted"),
        (Ink::Line, "--line"),
        (Ink::Surface, "--surface"),
        (Ink::Ground, "--surface-2"),
        (Ink::Accent, "--accent"),
        (Ink::Good, "--good"),
        (Ink::Warn, "--warn"),
        (Ink::Bad, "--bad"),
    ];

    /// The colour of a participant.
    pub fn of(who: Address) -> Self {
        match who {
            Address::Client(_) => Ink::Text,
            Address::Node(node) => Ink::Node(palette::colour(node) as u8),
        }
    }

    /// The index in a table of [`Ink::NAMED`] followed by the nodes' colours.
    pub fn index(self) -> usize {
        match self {
            Ink::Node(colour) => Self::NAMED.len() + usize::from(colour),
            _ => Self::NAMED.iter().position(|(ink, _)| *ink == self).unwrap_or(0),
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum Shape {
    Line(Point, Point),
    /// A closed outline.
    Outline([Point; 4]),
    Disc(Point, f64),
    /// A rectangle with round corners: left, top, width, height.
    Box(f64, f64, f64, f64),
    /// Text. The anchor says which end of it is at the point. The point is at half the text's
    /// height.
    Text(Point, String, Anchor),
}

/// The style of a shape.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Look {
    pub fill: Option<Ink>,
    pub stroke: Option<(Ink, f64, Dash)>,
    pub alpha: f64,
}

impl Look {
    pub fn fill(ink: Ink) -> Self {
        Self { fill: Some(ink), stroke: None, alpha: 1.0 }
    }

    pub fn stroke(ink: Ink, width: f64) -> Self {
        Self { fill: None, stroke: Some((ink, width, Dash::Solid)), alpha: 1.0 }
    }

    pub fn dashed(self, dash: Dash) -> Self {
        let stroke = self.stroke.map(|(ink, width, _)| (ink, width, dash));
        Self { stroke, ..self }
    }

    pub fn rim(self, ink: Ink, width: f64) -> Self {
        Self { stroke: Some((ink, width, Dash::Solid)), ..self }
    }

    pub fn alpha(self, alpha: f64) -> Self {
        Self { alpha, ..self }
    }
}

/// The drawing of one window.
#[derive(Default)]
pub struct Sheet {
    pub items: Vec<(Shape, Look)>,
    hits: Hits,
}

impl Sheet {
    pub fn clear(&mut self) {
        *self = Self::default();
    }

    pub fn add(&mut self, shape: Shape, look: Look) {
        self.items.push((shape, look));
    }

    pub fn line(&mut self, from: Point, to: Point, look: Look) {
        self.add(Shape::Line(from, to), look);
    }

    pub fn text(&mut self, at: Point, text: impl Into<String>, anchor: Anchor, ink: Ink) {
        self.add(Shape::Text(at, text.into(), anchor), Look::fill(ink));
    }

    pub fn hit(&mut self, seq: EventSeq, from: Point, to: Point, around: f64) {
        self.hits.add(seq, from, to, around);
    }

    pub fn pick(&self, at: Point) -> Option<Hit> {
        self.hits.pick(at)
    }
}

pub fn width_of(text: &str) -> f64 {
    kit::width_of(text, kit::Ink::Plain)
}

/// Draws everything in the window.
pub fn draw(window: &Window, sheet: &mut Sheet) {
    let (picture, hits) = drawing::draw(window);
    *sheet = Sheet { items: Vec::new(), hits };
    let former = |ink: kit::Ink| match ink {
        kit::Ink::Node(node) => Ink::of(Address::Node(node)),
        _ => Ink::NAMED
            .iter()
            .find(|it| it.1[2..] == ink.variables()[0])
            .map_or(Ink::Text, |it| it.0),
    };
    for shape in picture.shapes {
        match shape {
            kit::Shape::Text { at, text, ink, anchor, .. } => {
                sheet.text(at, text, anchor, former(ink))
            }
            kit::Shape::Card { area: [from, to], ink, .. } => {
                let card = Shape::Box(from.x, from.y, to.x - from.x, to.y - from.y);
                sheet.add(card, Look::fill(Ink::Surface).rim(former(ink), 1.0));
            }
            kit::Shape::Strokes { lines, pen } => {
                let ink = former(pen.ink);
                let look = Look::stroke(ink, pen.width).dashed(pen.dash).alpha(pen.opacity);
                let fill = Some(if pen.fill == Fill::Ink { ink } else { Ink::Surface });
                for line in lines {
                    match line[..].try_into() {
                        Ok(corners) => sheet.add(Shape::Outline(corners), Look { fill, ..look }),
                        Err(_) => line.windows(2).for_each(|it| sheet.line(it[0], it[1], look)),
                    }
                }
            }
            // The trace has no other shapes.
            _ => {}
        }
    }
}

/// Returns a sheet as SVG. `colour` gives the value of each ink.
pub fn to_svg(sheet: &Sheet, width: f64, height: f64, colour: &dyn Fn(Ink) -> String) -> String {
    let element = |(shape, look): &(Shape, Look)| {
        let mut it = match *shape {
            Shape::Line(from, to) => Element::new("path").set("d", &format!("M{from}L{to}")),
            Shape::Outline([a, b, c, d]) => {
                Element::new("path").set("d", &format!("M{a}L{b}L{c}L{d}Z"))
            }
            Shape::Disc(at, radius) => Element::circle(at, radius),
            Shape::Box(x, y, w, h) => {
                Element::rect([Point { x, y }, Point::new(x + w, y + h)], CORNER)
            }
            Shape::Text(at, ref text, anchor) => svg::text(at, text, anchor, "", false),
        };
        it.attributes.retain(|(name, _)| *name != "fill");
        if let Some((ink, width, dash)) = look.stroke {
            it = it.set("stroke", &colour(ink)).length("stroke-width", width).dash(dash);
        }
        let fill = look.fill.map_or("none".into(), colour);
        it.set("fill", &fill).set("opacity", &hundredths(look.alpha))
    };
    let all = sheet.items.iter().map(element).fold(Element::new("g").rounded(), Element::child);
    svg::bare(all, Point::new(width, height), &|_| colour(Ink::Surface))
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringscope_page::session::opening;
    use ringscope_page::views::trace::{
        drawing::Looks, filter::Filter, lanes::Lanes, layout::Layout,
    };

    #[test]
    fn a_window_becomes_former_shapes_and_a_file() {
        let mut session = opening::session();
        session.act_and_wait("put Airports 'A&B' '{}'").unwrap();
        let (events, mut layout) = (&session.events(), Layout::new(Filter::default(), 0.15));
        layout.take_in(events);
        let (lanes, looks) = (&Lanes::fit(layout.clients(), 5, 700.0), &Looks::default());
        let [left, top, width, height, now_us] =
            [0.0, 0.0, 700.0, layout.height(), session.cursor_us()];
        let (layout, mut sheet) = (&layout, Sheet::default());
        draw(
            &Window { layout, events, lanes, looks, left, top, width, height, now_us },
            &mut sheet,
        );
        let file = to_svg(&sheet, width, height, &|ink| format!("{ink:?}"));
        for wanted in ["put A&amp;B", "stroke=\"Node(4)\"", "fill=\"Good\""] {
            assert!(file.contains(wanted), "{wanted} is not in {file}");
        }
    }
}
