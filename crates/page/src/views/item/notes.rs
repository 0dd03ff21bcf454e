//! What the view Item adds to its lanes: the faults that were in force, and the numbers of an explanation.

use super::axis::{Instant, Ticks};
use super::faults::{Fault, Faults};
use super::{TOP, View};
use crate::drawing::element::Element;
use crate::drawing::geometry::Point;
use crate::drawing::picture::{Anchor, Ink, LINE, Shape, width_of};
use crate::drawing::sheet::BAR;
use crate::drawing::svg;
use crate::session::explained::Marks;
use crate::story::Tone;
use crate::text;
use crate::text::counts;
use ringscope_engine::base::{Duration, NodeId};
use ringscope_engine::protocol::Address;
use ringscope_engine::sim::{Command, Replica};

/// The radius of a step's number, and half the width of a fault's band.
const DISC: f64 = 9.0;
const BAND: f64 = 13.0;

/// A fault on the lane of a node. Crashes are part of the lane itself.
pub struct Band {
    node: NodeId,
    words: String,
    span: (Instant, Option<Instant>),
}

pub fn bands(faults: &Faults, lanes: &[Replica]) -> Vec<Band> {
    let nodes: Vec<NodeId> = lanes.iter().map(|it| it.node).collect();
    let of = |fault: &Fault| {
        let span = (fault.began, fault.ended);
        let words =
            nodes.iter().filter_map(|node| Some((*node, words(&fault.command, *node, &nodes)?)));
        words.map(|(node, words)| Band { node, words, span }).collect::<Vec<_>>()
    };
    faults.0.iter().flat_map(of).collect()
}

fn words(fault: &Command, node: NodeId, lanes: &[NodeId]) -> Option<String> {
    match fault {
        Command::Split(split)
            if split.nodes.contains(&node) && lanes.iter().any(|it| split.cuts(node, *it)) =>
        {
            let is_alone = split.nodes.len() == 1 && split.from.is_empty();
            Some(if is_alone { text!("isolated") } else { text!("partitioned") }.into())
        }
        Command::Pause(it) if *it == node => Some(text!("paused").into()),
        Command::Slow { node: it, .. } if *it == node => Some(text!("slow").into()),
        Command::SetClock { node: it, skew, .. } if *it == node => {
            Some(match skew.filter(|it| it.0 != 0) {
                Some(skew) => {
                    let (sign, span) = (
                        if skew.0 < 0 { '−' } else { '+' },
                        counts::span(Duration(skew.0.unsigned_abs())),
                    );
                    text!("clock {error}", error = format!("{sign}{span}"))
                }
                None => text!("clock drifts").into(),
            })
        }
        _ => None,
    }
}

pub fn add_ticks(ticks: &mut Ticks, bands: &[Band]) {
    bands
        .iter()
        .flat_map(|it| [Some(it.span.0), it.span.1])
        .flatten()
        .for_each(|it| ticks.add_fault(it));
}

impl View<'_> {
    /// Draws the bands that reach into the axis, and returns the place for the words of each.
    pub(super) fn bands<'b>(&mut self, bands: &'b [Band]) -> Vec<(Point, &'b str)> {
        let mut labels = Vec::new();
        for Band { node, words, span: (began, ended) } in bands {
            let Some(bottom) = ended.map_or(Some(self.sheet.y), |it| self.axis.y(it)) else {
                continue;
            };
            let (x, top) = (self.x(Address::Node(*node)), self.axis.y(*began).unwrap_or(TOP));
            let area =
                [Point::new(x - BAND, top - 2.0), Point::new(x + BAND, bottom.max(top + 4.0))];
            self.sheet.add(Shape::Card { area, ink: Ink::Plain, is_solid: true });
            self.sheet.facts.add(&[&text!("Fault of {node}", node), words]);
            labels.push((Point::new(x + BAR - BAND, top + LINE / 2.0), words.as_str()));
        }
        labels
    }

    pub(super) fn name_bands(&mut self, labels: &[(Point, &str)]) {
        for (at, words) in labels {
            let lowest = self.sheet.y - LINE / 2.0;
            let mut heights = (0..4).map(|row| (at.y + f64::from(row) * LINE).min(lowest));
            let fits = width_of(words, Ink::Bad) < self.gap() - BAND - 2.0 * BAR;
            heights.any(|y| match fits {
                true => self.beside(at.x, y, Anchor::End, words, Tone::Bad),
                false => self.sheet.centred(at.x + BAND - BAR, y, words, Ink::Bad),
            });
        }
    }

    /// Draws the number of each step up to the cursor, beside the lane where it happened.
    pub(super) fn marks(&mut self, marks: &Marks, now: Instant) {
        for (at, (place, instant)) in
            marks.steps.iter().enumerate().filter(|it| Instant::from(it.1.1) <= now)
        {
            let (x, y) =
                (self.x(*place), self.axis.y(Instant::from(*instant)).unwrap_or(TOP + DISC));
            let lowest = self.sheet.y - DISC;
            let sides: &[f64] = match place {
                Address::Client(_) => &[44.0, 64.0, 84.0],
                // Between close lanes, a number would seem to belong to the neighbour.
                Address::Node(_) if self.gap() < 100.0 => &[0.0],
                Address::Node(_) => &[-24.0, 24.0, -44.0, 44.0],
            };
            let places = [0.0, 20.0, -20.0, 40.0]
                .into_iter()
                .flat_map(|down| sides.iter().map(move |side| (*side, down)));
            let mut places =
                places.map(|(side, down)| Point::new(x + side, (y + down).min(lowest)));
            let taken =
                places.find_map(|it| self.sheet.take(it, 2.0 * DISC + 1.0, 2.0 * DISC + 1.0));
            let (centre, is_pointed) =
                (taken.unwrap_or(Point::new(x, y)), marks.pointed == Some(at));
            let mut mark =
                Element::group(if is_pointed { "why-mark is-pointed" } else { "why-mark" });
            if is_pointed {
                mark = mark.child(
                    Element::circle(centre, 2.0 * DISC).fill("accent").set("fill-opacity", ".25"),
                );
            }
            let disc =
                Element::circle(centre, DISC).fill(if is_pointed { "accent" } else { "text" });
            let number = svg::text(centre, &(at + 1).to_string(), Anchor::Middle, "surface", true);
            self.sheet.add_on_top(Shape::Element(mark.child(disc).child(number)));
        }
    }
}
