//! The band of the ring: token ranges and tokens, the search for replicas, and ranges that change owner.

use std::f64::consts::TAU;
use std::sync::Arc;

use super::colour;
use crate::cluster::ownership::{ChangeInProgress, Stretch};
use crate::drawing::element::Element;
use crate::drawing::geometry::{CENTRE, at_turn};
use crate::drawing::palette::{self, TEXTURES};
use crate::drawing::paths::{arc, push_sector, push_tick};
use crate::ring::layout::{Band, Layout};
use crate::ring::names::ahead;
use crate::ring::numbers::scale;
use crate::ring::scene::{Focus, Scene};
use crate::ring::shift::{DRAWN_TOKENS, boundaries, is_leftover, is_placed, reach};
use crate::ring::touch::{Highlight, Span, token_at};
use crate::text;
use ringscope_engine::base::NodeId;
use ringscope_engine::ring::{ChangeStage, PreferenceLists, Ring, Token, Verdict};

/// Number of vnodes up to which each one is drawn. With more, arcs would be thinner than a pixel, so the
/// band shows the owners at as many positions.
const DRAWN_VNODES: usize = 1_500;
/// The least length of the band for each token that is drawn as a circle. More tokens are gaps in the band.
const ROOM_OF_CIRCLE: f64 = 38.0;
/// How far the pointer may be from the middle of the band.
const REACH: f64 = 7.0;
/// The lines of each texture, in a tile of 12 units.
const LINES: [&str; TEXTURES] = [
    "",
    "M-3 3L3 -3M-3 15L15 -3M9 15L15 9",
    "M3 3h.01M9 9h.01",
    "M-3 9L3 15M-3 -3L15 15M9 -3L15 3",
    "M0 6H12",
    "M6 0V12M0 6H12",
    "M6 0V12",
    "M0 8L3 4L9 8L12 4",
];

/// The pale band.
#[derive(Clone, PartialEq)]
pub struct Ground {
    band: Band,
    has_ranges: bool,
    has_handles: bool,
    stands: Vec<(NodeId, f64)>,
    down: Vec<NodeId>,
    lists: Arc<PreferenceLists>,
}

impl Ground {
    pub fn of(scene: &Scene, layout: &Layout) -> Option<Self> {
        (!layout.is_stage).then(|| Self {
            stands: layout.stands.clone(),
            down: scene.nodes.iter().filter(|it| !it.up).map(|it| it.node).collect(),
            lists: Arc::clone(&scene.lists),
            band: layout.band,
            has_ranges: scene.has_ranges(),
            has_handles: scene.has_handles(),
        })
    }

    /// Whether a token only serves a puzzle's set-up: no node stands at it, and the player has not placed it.
    fn is_of_setup(&self, at: usize) -> bool {
        let vnode = self.lists.ring().vnodes()[at];
        !self.stands.is_empty()
            && !is_placed(vnode.token)
            && !self.stands.contains(&(vnode.node, vnode.token.turn()))
    }

    pub fn element(&self) -> Element {
        let (ring, band, all) = (self.lists.ring(), self.band, Element::group("ring-ground"));
        if !self.has_ranges {
            let circle = Element::circle(CENTRE, band.middle()).set("fill", "none");
            return all.child(circle.stroke("line", band.0 - band.inner()));
        }
        let spans = ranges(ring);
        let mut handles = String::new();
        for turn in boundaries(ring).map(Token::turn).filter(|_| self.has_handles) {
            let reach = reach(ring);
            push_sector(&mut handles, turn - reach, turn + reach, band.inner() - 3.0, band.0 + 3.0);
        }
        let patterns = (0..TEXTURES).map(pattern).fold(Element::new("defs"), Element::child);
        let mut marks = String::new();
        for mark in ring.positions().into_iter().flat_map(scale) {
            push_tick(&mut marks, mark.turn(), band.0, band.0 + 3.0);
        }
        let all =
            if marks.is_empty() { all } else { all.child(Element::line(&marks, "edge", 1.0)) };
        let reach = Element::circle(CENTRE, band.middle()).class("band-reach").set("fill", "none");
        all.child(patterns.class("textures"))
            .child(reach.length("stroke-width", 2.0 * REACH))
            .child(self.arcs("band", &spans).set("opacity", "var(--arc)"))
            .child(Element::new("path").class("handles").set("d", &handles))
    }

    /// The spans of a node that is down are grey and dotted.
    fn arcs(&self, class: &str, spans: &[Span]) -> Element {
        let (band, is_down) = (self.band, |node: &NodeId| self.down.contains(node));
        let paths = by_node(spans, &|path, it| match is_down(&it.node) {
            true => *path += &arc(it.from, it.to, band.middle()),
            false => push_sector(path, it.from, it.to, band.inner(), band.0),
        });
        paths.iter().fold(Element::group(class), |group, (node, path)| {
            if is_down(node) {
                let dots = Element::line(path, "edge", band.0 - band.inner());
                return group.child(dots.set("stroke-dasharray", "2 4"));
            }
            let lines = texture(Element::new("path").set("d", path), *node);
            group.child(Element::area(path, &colour(*node))).child(lines)
        })
    }

    /// The token at the end of each range.
    fn tokens(&self) -> Element {
        let (ring, band, all) = (self.lists.ring(), self.band, Element::group("ring-tokens"));
        let count = ring.vnodes().len();
        if !self.has_ranges || count > DRAWN_TOKENS {
            return all;
        }
        let drawn = (0..count).filter(|at| !is_leftover(ring, *at) && !self.is_of_setup(*at));
        let spans = Vec::from_iter(drawn.map(|at| Span::of(ring, at, ring.vnodes()[at].node)));
        let room = TAU * band.0 / spans.len() as f64;
        if room < ROOM_OF_CIRCLE {
            let mut gaps = String::new();
            spans
                .iter()
                .for_each(|it| push_tick(&mut gaps, it.to, band.inner() - 0.5, band.0 + 0.5));
            return all.child(Element::line(&gaps, "surface", (room / 8.0).clamp(0.5, 1.8)));
        }
        let paths = by_node(&spans, &|path, it| {
            *path += &format!(
                "M{}m-4.4 0a4.4 4.4 0 0 0 8.8 0a4.4 4.4 0 0 0 -8.8 0",
                at_turn(it.to, band.middle())
            );
        });
        let circles = paths.iter().map(|(node, path)| {
            let own = if self.down.contains(node) { "edge" } else { &colour(*node) };
            Element::area(path, "surface").stroke(own, 2.6)
        });
        circles.fold(all, Element::child)
    }
}

fn ranges(ring: &Ring) -> Vec<Span> {
    let vnodes = ring.vnodes();
    let span = |at: usize| {
        if vnodes.len() <= DRAWN_VNODES {
            return Span::of(ring, at, vnodes[at].node);
        }
        let [from, to] = [at, at + 1].map(|it| it as f64 / DRAWN_VNODES as f64);
        Span { from, to, node: vnodes[ring.successor(token_at(from))].node }
    };
    (0..vnodes.len().min(DRAWN_VNODES)).map(span).collect()
}

/// Returns one path for each node, with all of its spans.
fn by_node(spans: &[Span], push: &dyn Fn(&mut String, &Span)) -> Vec<(NodeId, String)> {
    let mut paths: Vec<(NodeId, String)> = Vec::new();
    for span in spans {
        let at = paths.iter().position(|it| it.0 == span.node).unwrap_or(paths.len());
        paths.extend((at == paths.len()).then(|| (span.node, String::new())));
        push(&mut paths[at].1, span);
    }
    paths
}

fn pattern(texture: usize) -> Element {
    let tile = Element::new("pattern").set("id", &format!("rs-look-{texture}"));
    let tile = tile.set("patternUnits", "userSpaceOnUse").set("viewBox", "0 0 12 12");
    let lines = Element::line(LINES[texture], "surface", 2.6).rounded();
    tile.set("width", "6").set("height", "6").child(lines.set("stroke-opacity", "0.62"))
}

/// Fills a shape with the texture of a node. It is hidden unless the reader has asked for patterns.
pub(super) fn texture(shape: Element, node: NodeId) -> Element {
    shape.class("textures").set("fill", &format!("url(#rs-look-{})", palette::texture(node)))
}

/// Everything on the band that changes more often than the topology.
pub(super) fn marks(scene: &Scene, layout: &Layout, highlight: &Highlight) -> Element {
    let Some(ground) = Ground::of(scene, layout) else { return Element::new("g") };
    let band = layout.band;
    let joined = scene.newcomer.map(|node| Span::of_replica(&scene.lists, node, 1));
    let new = joined.or(scene.balanced.map(|it| vec![it])).filter(|_| highlight.words.is_empty());
    let mut all =
        Element::new("g").child(ground.arcs("lit-arc", new.as_ref().unwrap_or(&highlight.arcs)));
    let focus = scene.focus.as_ref();
    all.children
        .extend(focus.map(|it| ground.arcs("ranges", &ranges_of_replicas(it, scene.lists.ring()))));
    all.children.push(ground.tokens());
    all.children.extend(focus.and_then(|it| search(it, layout)));
    all.children.extend(scene.moving().map(|moving| handover(moving, band)));
    if let Some(it) =
        highlight.node.and_then(|node| layout.node(node)).filter(|it| it.stem.is_none())
        && let Some(port) = it.port.filter(|_| highlight.arcs.len() <= 64)
    {
        let mut path = format!("M{}L{port}", it.rect.centre);
        for token in highlight.arcs.iter().map(|span| at_turn(span.to, band.inner())) {
            path += &format!("M{port}Q{} {token}", port.toward(token, 0.5).toward(CENTRE, 0.3));
        }
        all.children.push(Element::line(&path, &colour(it.node), 1.0).class("token-lines"));
    }
    all.children.extend(highlight.handle.map(|(turn, node)| {
        let handle = Element::circle(at_turn(turn, band.middle()), 7.0).class("token-handle");
        handle.fill("surface").stroke(&colour(node), 3.0)
    }));
    all
}

/// The ranges whose tokens make their nodes the replicas of an item.
fn ranges_of_replicas(focus: &Focus, ring: &Ring) -> Vec<Span> {
    let owners = focus.walk.iter().filter(|it| matches!(it.verdict, Verdict::Owner { .. }));
    let count = ring.vnodes().len();
    let spans = owners.flat_map(|it| {
        let last = ring.successor(it.vnode.token);
        let before = (1..count).map(move |back| (last + count - back) % count);
        let pieces = before.take_while(|at| is_leftover(ring, *at)).chain([last]);
        pieces.map(|at| Span::of(ring, at, it.vnode.node))
    });
    spans.collect()
}

/// An arrow from an item past the tokens of its replicas, if these have their numbers.
fn search(focus: &Focus, layout: &Layout) -> Option<Element> {
    let (band, start) = (layout.band, layout.turn_of_item(focus.key.position));
    let (end, mut all) = (layout.ranks.last()?.turn, Element::group("walk"));
    let [inner, outer] = [-3.5, 3.5].map(|side| at_turn(end - 1.0 / band.rim(), band.rim() + side));
    let arrow =
        format!("{}M{inner}L{}L{outer}", arc(start, end, band.rim()), at_turn(end, band.rim()));
    all.children.push(Element::line(&arrow, "text", 1.2).rounded());
    for step in &focus.walk {
        let (node, at) = (step.vnode.node, at_turn(ahead(focus, step), band.middle()));
        let why = match step.verdict {
            Verdict::Owner { .. } => continue,
            Verdict::SameNode => text!("Skipped: {node} is already a replica", node),
            Verdict::SameZone => text!("Skipped: the zone of {node} already has a replica", node),
        };
        let skip = Element::group("walk-skip").title(&why).fill("surface").stroke("muted", 1.2);
        let stroke = Element::new("path").set("d", &format!("M{at}m-2.5 2.5l5 -5"));
        all.children.push(skip.child(Element::circle(at, 3.8)).child(stroke));
    }
    Some(all)
}

/// A strip outside the band has the colour of the new replica, and fills as the items arrive.
fn handover(moving: &ChangeInProgress, band: Band) -> Element {
    let strip = |class: &str, share: fn(&Stretch) -> f64| {
        let span = |it: &Stretch| Span {
            from: it.from,
            to: it.from + (it.to - it.from) * share(it),
            node: it.swap.joins,
        };
        let spans: Vec<Span> = moving.stretches.iter().map(span).collect();
        let paths = by_node(&spans, &|path, it| *path += &arc(it.from, it.to, band.0 + 3.0));
        let lines = paths.iter().map(|(node, path)| Element::line(path, &colour(*node), 4.0));
        lines.fold(Element::group(class), Element::child)
    };
    let all = Element::group("handover").child(strip("is-to-get", |_| 1.0).set("opacity", ".3"));
    match moving.stage {
        ChangeStage::Stream | ChangeStage::Read => all.child(strip("has-got", Stretch::share)),
        _ => all,
    }
}
