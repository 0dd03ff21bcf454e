//! A queue as a row of blocks. Their kinds differ in shape.

use crate::drawing::element::Element;
use crate::drawing::geometry::Point;
use crate::drawing::picture::{Anchor, Area, around};
use crate::drawing::svg;
use crate::ring::boxes::Form;
use crate::ring::queues::Blocks;
use crate::ring::row_sizes::BLOCK;
use crate::ring::rows::Row;
use crate::story::Tone;
use ringscope_engine::sim::Waiting;

pub(super) fn row(row: &Row, blocks: &Blocks, form: Form, [from, to]: Area) -> Element {
    let (y, count) = (from.y.midpoint(to.y), usize::from(form.blocks()));
    // A small box has every other block, or of a short queue the first ones.
    let stride = if blocks.iter().all(Option::is_some) { blocks.len() / count } else { 1 };
    let shown = blocks.iter().skip(stride - 1).step_by(stride).take(count);
    let [_, words, width] = row.widths(form);
    let left = from.x.midpoint(to.x) - (words + width) / 2.0;
    let mut all = Element::group("queue");
    let colour = if row.tone == Tone::Bad { "bad" } else { "text" };
    if words > 0.0 {
        all.children.push(svg::text(
            Point::new(left, y),
            row.text(form),
            Anchor::Start,
            "muted",
            false,
        ));
    }
    all.children.extend((0..).zip(shown).map(|(place, waiting)| {
        block(*waiting, Point::new(left + words + BLOCK * (f64::from(place) + 0.5), y), colour)
    }));
    all
}

pub(super) fn key(row: &Row, waiting: Waiting, [from, to]: Area) -> Element {
    let y = from.y.midpoint(to.y);
    let words = svg::text(
        Point::new(from.x + 14.0, y),
        row.text(Form::Full),
        Anchor::Start,
        "muted",
        false,
    );
    let block = block(Some(waiting), Point::new(from.x + 6.0, y), "text");
    Element::group("queue-key").child(block).child(words)
}

fn block(waiting: Option<Waiting>, at: Point, colour: &str) -> Element {
    let rect = |inset: f64, height: f64| {
        Element::rect(around(at, BLOCK - 1.8 - 2.0 * inset, height - 2.0 * inset), 1.6)
    };
    match waiting {
        Some(Waiting::FirstAttempt) => rect(0.0, 11.0).fill(colour),
        Some(Waiting::Retry) => rect(0.7, 11.0).fill("surface").stroke(colour, 1.4),
        Some(Waiting::Abandoned) => rect(0.0, 6.0).fill("edge"),
        None => rect(0.0, 11.0).fill("line"),
    }
}
