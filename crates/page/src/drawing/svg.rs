//! Shapes as SVG elements, and pictures as files.

use std::fmt::Write;

use super::element::{Colours, Element};
use super::geometry::{CENTRE, Point, at_turn};
use super::labels::Weight;
use super::palette;
use super::paths::translate;
use super::picture::{Anchor, End, FONT, Ink, PILL, Picture, Shape, Sheet, around, pill_width};
use super::strokes::{Fill, Pen, Strokes};
use ringscope_engine::base::{NodeId, hundredths, tenths};

const MARGIN: f64 = 12.0;

/// Returns a group with the elements of these shapes.
pub fn elements(shapes: &[Shape]) -> Element {
    shapes.iter().fold(Element::new("g"), with_shape)
}

/// Returns pictures of this width as one file, each below its title and its sentence. A picture is clipped,
/// as it is in the page.
pub fn stacked(pictures: &[Picture], width: f64, colours: Colours) -> String {
    let (mut all, mut y) = (Element::new("g"), MARGIN);
    for Picture { title, sentence, shapes, height, .. } in pictures {
        let mut head = Sheet::new([width, 0.0], &[]);
        head.y = y;
        head.paragraph(title, Ink::Strong);
        head.paragraph(sentence, Ink::Plain);
        let frame = Element::new("svg").length("x", MARGIN).length("y", head.y + MARGIN / 2.0);
        let frame = frame.length("width", width).length("height", *height).child(elements(shapes));
        y = head.y + height + 1.5 * MARGIN;
        let head = elements(&head.finish("", "").shapes).set("transform", &translate(MARGIN, 0.0));
        all.children.extend([head, frame]);
    }
    bare(all, Point::new(width + 2.0 * MARGIN, y), colours)
}

/// Returns a drawing as a file, without a margin or a caption.
pub fn bare(drawing: Element, size: Point, colours: Colours) -> String {
    let mut xml = String::new();
    document(drawing, size).write(&mut xml, colours);
    xml
}

/// Returns the outermost element of a drawing.
pub fn document(drawing: Element, size: Point) -> Element {
    Element::new("svg")
        .set("xmlns", "http://www.w3.org/2000/svg")
        .length("width", size.x)
        .length("height", size.y)
        .set("viewBox", &format!("0 0 {size}"))
        .set("font-family", "Ringscope Figtree, Figtree, Arial, sans-serif")
        .length("font-size", FONT)
        .child(Element::rect([Point::new(0.0, 0.0), size], 0.0).fill("surface"))
        .child(drawing)
}

impl Ink {
    /// The variables for text, for outlines, and for the tint behind text.
    pub fn variables(self) -> [String; 3] {
        let names = match self {
            Self::Plain => ["muted", "border", "surface-2"],
            Self::Strong => ["text", "edge", "surface"],
            Self::Accent => ["accent", "accent", "accent-soft"],
            Self::Good => ["good", "good", "good-soft"],
            Self::Warn => ["warn", "amber", "warn-soft"],
            Self::Bad => ["bad", "bad", "bad-soft"],
            Self::Node(node) => {
                let own = format!("node-{}", palette::colour(node));
                return [own.clone(), own, "surface".to_owned()];
            }
        };
        names.map(str::to_owned)
    }

    /// Grey marks need more contrast than grey outlines.
    pub fn or_strong(self) -> Self {
        if self == Self::Plain { Self::Strong } else { self }
    }
}

/// A line of text of the usual size around the height of a point. `colour` names a variable of the style sheet.
pub fn text(at: Point, text: &str, anchor: Anchor, colour: &str, is_bold: bool) -> Element {
    let weight = if is_bold { Weight::Bold } else { Weight::Regular };
    text_in(at, text, anchor, FONT, weight).fill(colour)
}

/// The same in any size, and without a colour.
pub fn text_in(at: Point, text: &str, anchor: Anchor, font: f64, weight: Weight) -> Element {
    let anchor = match anchor {
        Anchor::Start => "start",
        Anchor::Middle => "middle",
        Anchor::End => "end",
    };
    let text = Element::new("text")
        .with_text(text)
        .length("x", at.x)
        .length("y", at.y + 0.35 * font)
        .set("text-anchor", anchor)
        .set("font-weight", weight.number());
    if font == FONT { text } else { text.length("font-size", font) }
}

fn with_shape(group: Element, shape: &Shape) -> Element {
    match *shape {
        Shape::Line { ends: [from, to], ink, is_solid } => {
            let line = Element::line(&format!("M{from}L{to}"), &ink.variables()[1], 1.6);
            group.child(line.dashed(!is_solid))
        }
        Shape::Arrow { ends: [from, to], ink, end } => {
            // A lost message ends before its receiver.
            let tip = to.plus(to.minus(from).unit(), if end == End::Lost { -9.0 } else { 0.0 });
            let mut arrow = Strokes::default();
            arrow.arrow([from, tip], Pen::new(ink, 1.6), end);
            arrow.shapes().fold(group, |group, it| with_shape(group, &it))
        }
        Shape::Strokes { ref lines, pen } => group.child(path(lines, pen)),
        Shape::Element(ref element) => group.child(element.clone()),
        Shape::Bar { area, ink, is_solid } => {
            let [_, colour, _] = ink.or_strong().variables();
            let bar = Element::rect(area, 2.0).fill(&colour);
            group.child(match is_solid {
                true => bar,
                false => bar.set("fill-opacity", ".14").stroke(&colour, 1.0).dashed(true),
            })
        }
        Shape::Card { area, ink, is_solid } => {
            let [_, outline, tint] = ink.variables();
            let card = Element::rect(area, 7.0).fill(if is_solid { &tint } else { "surface" });
            group.child(card.stroke(&outline, 1.0).dashed(!is_solid))
        }
        Shape::Heat { area, share } => {
            let opacity = hundredths(0.05 + 0.95 * share);
            group.child(Element::rect(area, 2.0).fill("accent").set("fill-opacity", &opacity))
        }
        Shape::Dot { at, ink, is_filled } => {
            let [_, colour, _] = ink.or_strong().variables();
            let fill = if is_filled { &colour } else { "surface" };
            group.child(Element::circle(at, 5.5).fill(fill).stroke(&colour, 1.8))
        }
        Shape::Arc { centre, radius, turns, node } => {
            let [from, to] = turns.map(|it| centre.plus(at_turn(it, radius).minus(CENTRE), 1.0));
            let (r, is_long) = (tenths(radius), u8::from(turns[1] - turns[0] > 0.5));
            let arc = format!("M{from}A{r} {r} 0 {is_long} 1 {to}");
            let arc = Element::line(&arc, &Ink::Node(node).variables()[0], 5.0);
            group.child(arc.set("stroke-opacity", ".6"))
        }
        Shape::Text { at, text: ref words, ink, anchor, has_halo } => {
            let words = text(at, words, anchor, &ink.variables()[0], ink != Ink::Plain);
            group.child(if has_halo { words.halo() } else { words })
        }
        Shape::Pill { at, text: ref words, ink } => {
            let [colour, outline, tint] = ink.or_strong().variables();
            let pill = Element::rect(around(at, pill_width(words), PILL), PILL / 2.0);
            let words = text(at, words, Anchor::Middle, &colour, true).class("figure-pill");
            group.child(pill.fill(&tint).stroke(&outline, 1.3)).child(words)
        }
        Shape::Node { at, radius, node, is_up } => {
            let (disc, letter) = painted_as_node(Element::circle(at, radius), node, is_up);
            group.child(disc).child(text(at, &node.to_string(), Anchor::Middle, &letter, true))
        }
    }
}

/// Gives a shape the look of a node's disc, and returns it with the colour of the text on it.
pub fn painted_as_node(disc: Element, node: NodeId, is_up: bool) -> (Element, String) {
    match is_up {
        true => (disc.fill(&format!("node-{}", palette::colour(node))), "on-fill".into()),
        false => (disc.fill("surface-2").stroke("edge", 1.0).dashed(true), "muted".into()),
    }
}

fn path(lines: &[Vec<Point>], pen: Pen) -> Element {
    let (mut data, [colour, ..]) = (String::new(), pen.ink.variables());
    for (number, point) in lines.iter().flat_map(|line| line.iter().enumerate()) {
        // Writing to a string cannot fail.
        let _ = write!(data, "{}{point}", if number == 0 { 'M' } else { 'L' });
    }
    let mut path = match pen.fill {
        Fill::None => Element::line(&data, &colour, pen.width),
        Fill::Ink => Element::area(&data, &colour).stroke(&colour, pen.width),
        Fill::Surface => Element::area(&data, "surface").stroke(&colour, pen.width),
    };
    if pen.opacity < 1.0 {
        // With `opacity`, the browser would paint the path into a layer of its own.
        let opacity = hundredths(pen.opacity);
        path = path.set("fill-opacity", &opacity).set("stroke-opacity", &opacity);
    }
    path.rounded().dash(pen.dash)
}
