//! A puzzle about vector clocks, as a graph of versions. It is marked as the exercise `clocks` is.

use crate::practice::clock;
use ringscope_engine::base::{NodeId, joined};
use ringscope_lab::challenge::puzzle::Clocks;
use ringscope_page::drawing::geometry::Point;
use ringscope_page::drawing::graph::Graph;
use ringscope_page::drawing::picture::{Anchor, Area, Ink, Picture, Shape, Sheet};
use ringscope_page::session::Choice;
use ringscope_page::text;

/// The greatest width of a card, its height, and the height of its title.
const CARD: [f64; 2] = [230.0, 52.0];
const TITLE: f64 = 20.0;

/// The buttons on the card of a version.
pub struct Buttons {
    pub area: Area,
    /// Says all about the version.
    pub label: String,
    /// Each with its state, if it is a switch.
    pub choices: Vec<(Choice, Option<bool>)>,
}

fn name(version: usize) -> String {
    format!("v{}", version + 1)
}

pub fn draw(clocks: &Clocks, size: [f64; 2]) -> (Picture, Vec<Buttons>) {
    let mut sheet = Sheet::new(size, &[]);
    let graph = Graph {
        parents: (0..clocks.answers.len()).map(|it| clocks.parents(it)).collect(),
        card: CARD,
        gaps: [14.0, 40.0],
    };
    let areas = graph.draw(&mut sheet);
    let card = |(at, [from, to]): (usize, Area)| {
        let (name, answer) = (name(at), clocks.answers[at]);
        let (ink, sign) = match clocks.verdict(at) {
            Some([true, true]) => (Ink::Good, " ✓"),
            Some(_) => (Ink::Bad, " ✗"),
            None => (Ink::Plain, ""),
        };
        let mut label = text!("{name} via {node}", name, node = clocks.node(at)) + sign;
        sheet.add(Shape::Card { area: [from, to], ink, is_solid: true });
        sheet.on_card(
            Point::new(from.x + 6.0, from.y + TITLE / 2.0 + 1.0),
            Anchor::Start,
            &label,
            Ink::Strong,
            to.x - from.x,
        );
        if !graph.parents[at].is_empty() {
            label += &format!(
                ", {}",
                text!(
                    "has read {versions}",
                    versions = joined(graph.parents[at].iter().map(|it| self::name(*it)), ", ")
                )
            );
        }
        let counter = |(node, count)| {
            (Choice::new(&format!("{name} {node}"), &format!("{node} {count}"), at > 0), None)
        };
        let mark = (
            Choice::new(&format!("{name} sibling"), text!("Sibling"), true),
            Some(answer.is_sibling),
        );
        let choices = (0..)
            .map(NodeId)
            .zip(answer.clock)
            .map(counter)
            .chain((at > 0).then_some(mark))
            .collect();
        Buttons {
            area: [Point::new(from.x + 3.0, from.y + TITLE), Point::new(to.x - 3.0, to.y - 3.0)],
            label,
            choices,
        }
    };
    let buttons = areas.into_iter().enumerate().map(card).collect();
    (sheet.finish("", ""), buttons)
}

/// Names the mistake in a version's clock, if it is a typical one. The clocks above it must be right.
pub(super) fn mistake(clocks: &Clocks, version: usize) -> Option<String> {
    let (clock, node) =
        (|at: usize| clocks.answers[at].clock.map(|it| it as u32), clocks.node(version));
    let read = Vec::from_iter(clocks.parents(version).into_iter().map(clock));
    clock::mistake(
        &Vec::from_iter(read.iter().map(|it| &it[..])),
        (node.index(), &node.to_string()),
        &clock(version),
    )
    .map(|it| it.sentence)
}
