//! The network: its partitions and faulty links, the ways of items that move, and messages.

use crate::cluster::faults::split_words;
use crate::drawing::element::Element;
use crate::drawing::geometry::{FlightPath, Point, at_turn};
use crate::drawing::labels::Weight;
use crate::drawing::picture::Anchor;
use crate::drawing::strokes::Dash;
use crate::drawing::svg;
use crate::ring::layout::Layout;
use crate::ring::scene::Scene;
use crate::ring::sprites::{CROSS, LABEL_FONT, PILL, Sprite, TRAIL_OPACITY};
use ringscope_engine::base::{NodeId, hundredths};
use ringscope_engine::protocol::Address;
use ringscope_engine::sim::Split;

/// Largest number of ways that are drawn.
const MOST_WAYS: usize = 40;
/// Number of replicas up to which the stage joins them by lines.
const JOINED: usize = 5;

fn curve(FlightPath { start, control, end }: FlightPath) -> String {
    format!("M{start}Q{control} {end}")
}

pub fn network(scene: &Scene, layout: &Layout) -> Element {
    let mut all = Element::group("network").rounded();
    let between = |from, to| layout.path(Address::Node(from), Address::Node(to));
    let replicas = layout.nodes.iter().filter(|it| it.is_replica && it.port.is_none());
    for one in replicas.clone().filter(|_| replicas.clone().count() <= JOINED) {
        for other in replicas.clone().filter(|it| it.node < one.node) {
            let path = format!("M{}L{}", one.rect.centre, other.rect.centre);
            let cuts = |it: &Split| it.cuts(one.node, other.node) || it.cuts(other.node, one.node);
            let is_cut = scene.trouble.splits.iter().any(cuts);
            let line = Element::line(&path, if is_cut { "bad" } else { "line" }, 1.5);
            all.children.push(line.dashed(is_cut || !one.is_up || !other.is_up));
        }
    }
    all.children.extend(scene.trouble.splits.iter().map(|split| partition(split, layout)));
    for link in &scene.trouble.links {
        let Some(path) = link.between.and_then(|(from, to)| between(from, to)) else { continue };
        let line = Element::line(&curve(path), "bad", 2.0).set("stroke-dasharray", ".5 5.5");
        all.children.push(line.class("bad-link").title(&link.words()));
    }
    // From old replicas to new ones that still lack items.
    let mut swaps = Vec::new();
    for it in scene.moving().iter().flat_map(|moving| &moving.stretches) {
        if it.items[1] < it.items[0] && swaps.len() < MOST_WAYS && !swaps.contains(&it.swap) {
            swaps.push(it.swap);
            all.children.extend(
                between(it.swap.leaves, it.swap.joins)
                    .map(|path| Element::line(&curve(path), "edge", 6.0).set("opacity", ".2")),
            );
        }
    }
    all
}

/// The sides of a network partition are tinted sectors. On the ring, their boundaries have crosses.
fn partition(split: &Split, layout: &Layout) -> Element {
    let mut all = Element::group("cut").title(&split_words(split, layout.seats));
    let inner = |turn: f64| at_turn(turn, layout.band.0 * 0.4);
    let outer = |turn: f64| layout.room.edge(at_turn(turn, 10_000.0));
    for (nodes, colour) in [(&split.from, "muted"), (&split.nodes, "bad")] {
        let [mut area, mut border, mut crosses] = [const { String::new() }; 3];
        for [from, to] in sectors(nodes, layout) {
            let turns = (0..=48u8).map(|step| from + (to - from) * f64::from(step) / 48.0);
            let mut side = format!("M{}", outer(to));
            side.extend(turns.clone().rev().map(|turn| format!("L{}", inner(turn))));
            border += &format!("{side}L{}", outer(from));
            area += &side;
            area.extend(turns.map(|turn| format!("L{}", outer(turn))));
            let ends = [from, to].map(|turn| at_turn(turn, layout.band.0 * 0.62));
            for at in ends.iter().filter(|_| layout.nodes[0].port.is_some()) {
                crosses += &format!("M{at}m-4 -4l8 8m0 -8l-8 8");
            }
        }
        all.children.extend([
            Element::area(&area, colour).set("fill-opacity", ".07"),
            Element::line(&border, colour, 1.5)
                .set("stroke-dasharray", if split.oneway { "1 5" } else { "6 5" }),
            Element::line(&crosses, colour, 2.2),
        ]);
    }
    all
}

/// Returns the sectors of these nodes, as their start and end in turns. Neighbours share a sector.
fn sectors(nodes: &[NodeId], layout: &Layout) -> Vec<[f64; 2]> {
    let (order, count) = (layout.clockwise(), layout.nodes.len());
    let has = |at: usize| nodes.contains(&layout.nodes[order[at % count]].node);
    let turn = |at: usize| layout.nodes[order[at % count]].turn + (at / count) as f64;
    let sector = |first: usize| {
        let after = first + (0..count).take_while(|step| has(first + step)).count();
        [first, after].map(|at| turn(at - 1).midpoint(turn(at)))
    };
    (1..=count).filter(|at| has(*at) && !has(at - 1)).map(sector).collect()
}

/// The line that is dragged to partition the network, and the nodes on its near and its far side.
pub fn cut_preview([from, to]: [Point; 2], sides: &[Vec<NodeId>; 2], layout: &Layout) -> Element {
    let [start, end] = [-2_000.0, 2_000.0].map(|far| from.plus(to.minus(from).unit(), far));
    let mut all = Element::group("cut-preview").set("fill", "none");
    for (nodes, colour) in sides.iter().zip(["bad", "muted"]) {
        all.children.extend(nodes.iter().filter_map(|node| layout.node(*node)).map(|it| {
            let frame = Element::rect(it.rect.grown(3.0).corners(), 11.0);
            frame.stroke(colour, 3.0).dashed(colour == "muted")
        }));
    }
    all.child(Element::line(&format!("M{start}L{end}"), "bad", 1.0).dashed(true))
        .child(Element::line(&format!("M{from}L{to}"), "bad", 2.5).rounded())
}

/// The messages, as the page's canvas shows them.
pub fn messages(sprites: &[Sprite]) -> Element {
    let mut all = Element::new("g").rounded();
    all.children.extend(sprites.iter().filter(|it| it.has_trail()).map(way));
    for it in sprites.iter().filter(|it| it.label.is_none()) {
        let (size, [colour, ..]) = (it.size(sprites.len()), it.ink.variables());
        let fill = if it.is_hollow() { "surface" } else { &colour };
        let shape = Element::area(&it.shape.outline(it.rect.centre, size), fill);
        let opacity = if it.is_strong { "1" } else { ".5" };
        all.children.push(shape.stroke(&colour, size * 0.35).set("opacity", opacity));
    }
    sprites.iter().filter_map(label).fold(all, Element::child)
}

/// The dotted path of a message, its trail, and a line to a label that has stepped aside.
fn way(it: &Sprite) -> Element {
    let aside = format!("M{}L{}", it.path.at(it.share), it.rect.centre);
    let path = Element::line(&(curve(it.path) + &aside), "edge", 1.3).dash(Dash::Dotted);
    let [left, right] = it.trail();
    let trail = format!("{}L{}Q{} {}Z", curve(left), right.end, right.control, right.start);
    let trail = Element::area(&trail, &it.ink.variables()[0]);
    Element::new("g").child(path).child(trail.set("fill-opacity", &hundredths(TRAIL_OPACITY)))
}

/// A solid pill with the words of a message. A lost one has a cross instead.
pub fn label(it: &Sprite) -> Option<Element> {
    let [colour, ..] = it.ink.variables();
    let [back, front] =
        if it.cross().is_some() { ["surface", &colour] } else { [&colour, "on-fill"] };
    let words = svg::text_in(
        it.text_centre(),
        it.label.as_ref()?,
        Anchor::Middle,
        LABEL_FONT,
        Weight::Bold,
    );
    let mut label =
        Element::new("g").child(Element::rect(it.rect.corners(), PILL / 2.0).fill(back));
    label
        .children
        .extend(it.cross().map(|at| Element::line(&it.shape.outline(at, CROSS), front, 3.0)));
    Some(label.child(words.fill(front)))
}
