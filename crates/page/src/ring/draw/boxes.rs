//! The boxes of nodes with their stems, and the labels of clients.

use super::band::texture;
use super::colour;
use super::rows::RowLook;
use crate::drawing::element::Element;
use crate::drawing::geometry::{CENTRE, Point, Rect, at_turn, turn_of};
use crate::drawing::paths::{arc, push_tick, translate};
use crate::drawing::picture::{Anchor, Area, band};
use crate::drawing::svg;
use crate::ring::boxes::{DISC, Form, Label, NodeBox, PADDING, ROW_GAP, State};
use crate::ring::layout::Layout;
use crate::ring::marks::{Mark, icon};
use crate::text;
use ringscope_engine::sim::NodeRole;

/// The length of a bar in a crowd that stands for the mean load.
const MEAN: f64 = 10.0;
/// The distance from the band at which a stem follows it.
const LANE: f64 = 3.5;
const CORNER: f64 = 11.0;

/// The lines from boxes to their tokens. In a crowd, the bars of the load as well.
pub(super) fn stems(layout: &Layout) -> Element {
    let (mut all, base) = (Element::group("stems").rounded(), layout.orbit() + 2.0);
    let mut bars = String::new();
    for it in &layout.nodes {
        let stem = it.stem.map(|foot| Element::line(&stem(it, foot, layout), &own_colour(it), 1.8));
        all.children.extend(stem);
        if let Some(share) = it.load.filter(|_| it.form.is_none()) {
            push_tick(&mut bars, it.turn, base, base + 2.0 * MEAN * share);
        }
    }
    if bars.is_empty() {
        return all;
    }
    let words = text!(
        "Bars: data stored by each node, or its load while a workload is running. Dotted line: the mean."
    );
    let mean = Element::circle(CENTRE, base + MEAN).set("fill", "none").stroke("muted", 1.0);
    all.child(Element::line(&bars, "edge", 3.0).class("load-bars").title(words))
        .child(mean.set("stroke-dasharray", "1 3"))
}

/// A stem is straight, unless it would then cut the band or pass below another node. Then it follows the
/// band as far as its box.
fn stem(it: &NodeBox, foot: Point, layout: &Layout) -> String {
    let end_from = |start: Point| Rect::at(start).within(it.rect.grown(-8.0)).centre;
    let (end, radius) = (end_from(foot), foot.distance_to(CENTRE));
    let is_hidden = |at: Point| {
        let mut others = layout.nodes.iter().filter(|other| other.node != it.node);
        at.distance_to(CENTRE) < radius || others.any(|other| other.rect.nearest(at) < 1.0)
    };
    if !(1..8_u8).any(|eighths| is_hidden(foot.toward(end, f64::from(eighths) / 8.0))) {
        return format!("M{foot}L{end}");
    }
    let (from, to) = (turn_of(foot), if layout.is_crowd() { it.turn } else { turn_of(end) });
    let (way, lane) = ((to - from + 1.5).fract() - 0.5, radius + LANE);
    let [on, off] = [from, to].map(|turn| at_turn(turn, lane));
    format!(
        "M{foot}L{on}{}M{off}L{}",
        arc(from + way.min(0.0), from + way.max(0.0), lane),
        end_from(off)
    )
}

/// The first child is the node's button. The texts lie above it, since its description has their facts.
pub fn node(it: &NodeBox) -> Element {
    let Point { x, y } = it.rect.centre;
    let rect = Rect { centre: Point::new(0.0, 0.0), ..it.rect };
    let mut all = Element::group("node-box").set("transform", &translate(x, y));
    all.children.push(button(it, rect));
    all.children.extend(it.form.map(|form| contents(it, form, rect.corners())));
    all
}

/// The colour of a node's letter, stem and tokens.
fn own_colour(it: &NodeBox) -> String {
    if it.is_up { colour(it.node) } else { "edge".to_owned() }
}

fn contents(it: &NodeBox, form: Form, [from, to]: Area) -> Element {
    let mut all = Element::new("g").set("aria-hidden", "true");
    let (left, y) = (from.x + PADDING, from.y + DISC);
    let beside = left + it.name_width() + PADDING;
    if !it.position.is_empty() {
        let end = Point::new(beside - PADDING - 1.0, y);
        all.children.push(svg::text(end, &it.position, Anchor::End, "text", true));
    }
    let (head, others) = it.head_and_rows(form);
    let look = RowLook { form, is_grey: !it.is_up };
    if form == Form::Least {
        let height: f64 = others.iter().map(|row| row.height(form) + ROW_GAP).sum();
        return all.child(look.rows(
            others,
            Point::new(beside, (ROW_GAP - height) / 2.0),
            to.x - PADDING,
        ));
    }
    if let Some(head) = head {
        let width: f64 = head.widths(form).iter().sum();
        all.children.push(look.row(head, band(beside, beside + width, y, head.height(form))));
    } else if !it.role.is_empty() {
        let role = svg::text(Point::new(beside, y), &it.role, Anchor::Start, "muted", false);
        all.children.push(role.class("role"));
    }
    all.child(look.rows(others, Point::new(left, y + DISC - PADDING + ROW_GAP), to.x - PADDING))
}

fn button(it: &NodeBox, rect: Rect) -> Element {
    let classes = [
        ("node", true),
        (" node-down", !it.is_up),
        (" node-overloaded", it.is_overloaded),
        (" node-stores", it.is_replica),
        (" node-selected", it.is_selected),
    ];
    let class: String =
        classes.into_iter().filter_map(|(class, has)| has.then_some(class)).collect();
    let is_low = rect.size[1] <= 2.0 * DISC;
    let ([from, to], corner) = (rect.corners(), if is_low { DISC } else { CORNER });
    let halo = Element::rect(rect.grown(3.0).corners(), corner + 3.0).class("node-halo");
    let mut all = Element::group(&class)
        .set("data-node", &it.node.0.to_string())
        .title(&it.description)
        .child(halo.set("fill", "none"))
        .child(rim(it, Element::rect([from, to], corner)));
    let name = |at, colour: &str| svg::text(at, &it.name, Anchor::Middle, colour, true);
    if it.form.is_none() {
        let colour = if it.is_up { "on-fill" } else { "muted" };
        let has_name = rect.size[0] >= it.badge_width() - 4.0;
        all.children.extend(has_name.then(|| name(rect.centre, colour)));
        return all;
    }
    let (left, y) = (from.x + PADDING, from.y + DISC);
    let (right, radius) = (left + it.badge_width(), DISC - PADDING);
    let disc = Element::rect(band(left, right, y, 2.0 * radius), radius);
    let own = if it.is_up { colour(it.node) } else { "muted".to_owned() };
    let swatch =
        Element::rect(band(from.x + 1.0, right + PADDING - 1.0, y, 2.0 * DISC - 2.0), DISC - 1.0);
    all.children.extend([swatch.clone().class("textures").fill(&own), texture(swatch, it.node)]);
    all.children.extend([disc.fill(&own), name(Point::new(left.midpoint(right), y), "on-fill")]);
    all.children.extend(it.vote.map(|mark| vote(mark, Point::new(to.x - 2.0, from.y + 1.0))));
    all
}

/// Gives the outline of a box the colour of its state. Dashes and widths say the same without colours.
fn rim(it: &NodeBox, outline: Element) -> Element {
    let (fill, stroke, width) = match it.state() {
        State::Down => ("surface-2", "edge", 1.3),
        State::Overloaded => ("bad-soft", "bad", 2.6),
        State::Stale => ("warn-soft", "amber", 1.8),
        State::Newest => ("good-soft", "good", 1.6),
        State::Plain => ("surface", "edge", 1.0),
    };
    // A disc in a crowd is its node's letter.
    let fill = if it.form.is_none() && it.is_up { &colour(it.node) } else { fill };
    let rim = outline.class("node-rim").fill(fill).stroke(stroke, width);
    match it.state() {
        State::Stale => rim.set("stroke-dasharray", "7 3"),
        state => rim.dashed(
            state == State::Down || matches!(it.standing, NodeRole::Joining | NodeRole::Leaving),
        ),
    }
}

pub(super) fn vote(mark: Mark, at: Point) -> Element {
    Element::group(&format!("vote {}", mark.class()))
        .title(mark.words())
        .child(Element::circle(at, 8.5).fill(&mark.ink().variables()[0]).stroke("surface", 1.5))
        .child(icon(mark.strokes(), at, 4.4, "on-fill"))
}

pub(super) fn label(label: &Label) -> Element {
    let [from, to] = label.rect.corners();
    RowLook { form: Form::Full, is_grey: false }.rows(&label.rows, from, to.x)
}
