//! The boxes of nodes and the labels of clients, with their rows.

use super::band::texture;
use super::{colour, queues};
use crate::drawing::element::Element;
use crate::drawing::geometry::{CENTRE, Point, Rect, at_turn, turn_of};
use crate::drawing::paths::{arc, push_tick, translate};
use crate::drawing::picture::{Anchor, Ink, band};
use crate::drawing::{palette, svg};
use crate::ring::boxes::{DISC, Form, Label, NodeBox, PADDING, ROW_GAP};
use crate::ring::layout::Layout;
use crate::ring::marks::{Mark, icon};
use crate::ring::rows::{Kind, Row};
use crate::story::{Tone, tone_class};
use crate::text;
use ringscope_engine::sim::NodeRole;

/// The length of a bar in a crowd that stands for the mean load.
const MEAN: f64 = 10.0;
/// The distance from the band at which a stem follows it.
const LANE: f64 = 3.5;

/// The lines from boxes to their tokens. In a crowd, the bars of the load as well.
pub(super) fn stems(layout: &Layout) -> Element {
    let (mut all, base) = (Element::group("stems").rounded(), layout.orbit() + 2.0);
    let mut bars = String::new();
    for it in &layout.nodes {
        let stem =
            it.stem.map(|foot| Element::line(&stem(it, foot, layout), &colour(it.node), 2.0));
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
    let own = if it.is_up { colour(it.node) } else { "edge".to_owned() };
    let mut all = Element::group("node-box").set("transform", &translate(x, y));
    all.children.push(button(it, rect, &own));
    all.children.extend(it.form.map(|form| contents(it, form, rect.corners(), &own)));
    all
}

fn contents(it: &NodeBox, form: Form, [from, to]: [Point; 2], own: &str) -> Element {
    let mut all = Element::new("g").set("aria-hidden", "true");
    let (left, y) = (from.x + PADDING, from.y + DISC);
    let right = left + it.name_width();
    let position = svg::text(Point::new(right - 1.0, y), &it.position, Anchor::End, "text", true);
    all.children.extend((!it.position.is_empty()).then_some(position));
    let start = if form != Form::Least {
        let ink = if it.is_up && !it.is_overloaded { "muted" } else { "bad" };
        let at = Point::new(right + PADDING, y);
        let role = svg::text(at, &it.role, Anchor::Start, ink, false).class("role");
        all.children.extend((!it.role.is_empty()).then_some(role));
        Point::new(left, y + DISC - PADDING + ROW_GAP)
    } else {
        Point::new(right + PADDING, from.y + PADDING)
    };
    all.children.push(rows(&it.rows, form, start, to.x - PADDING, own));
    all
}

fn button(it: &NodeBox, rect: Rect, own: &str) -> Element {
    let classes = [
        ("node", true),
        (" node-down", !it.is_up),
        (" node-overloaded", it.is_overloaded),
        (" node-stores", it.is_replica),
        (" node-selected", it.is_selected),
    ];
    let class: String =
        classes.into_iter().filter_map(|(class, has)| has.then_some(class)).collect();
    let ([from, to], corner) = (rect.corners(), if it.form.is_some() { 8.0 } else { DISC });
    let is_dashed = !it.is_up || matches!(it.standing, NodeRole::Joining | NodeRole::Leaving);
    let has_name = it.form.is_some() || rect.size[0] >= it.badge_width() - 4.0;
    let fill = match it.is_up {
        true if has_name => "surface",
        true => own,
        false => "surface-2",
    };
    let rim = Element::rect([from, to], corner).class("node-rim").fill(fill).dashed(is_dashed);
    let halo = Element::rect(rect.grown(3.0).corners(), corner + 3.0).class("node-halo");
    let mut all = Element::group(&class)
        .set("data-node", &it.node.0.to_string())
        .title(&it.description)
        .child(halo.set("fill", "none"))
        .child(match it.is_overloaded {
            true => rim.stroke("bad", 2.6),
            false => rim.stroke(own, if it.is_replica { 2.0 } else { 1.2 }),
        });
    let name = |at, colour: &str| svg::text(at, &it.name, Anchor::Middle, colour, true);
    if it.form.is_none() {
        all.children
            .extend(has_name.then(|| name(rect.centre, if it.is_up { own } else { "muted" })));
        return all;
    }
    let (left, y) = (from.x + PADDING, from.y + DISC);
    let (right, radius) = (left + it.badge_width(), DISC - PADDING);
    let disc = Element::rect(band(left, right, y, 2.0 * radius), radius);
    let ink = format!("ink-{}", palette::colour(it.node));
    let [fill, ink] = match (it.is_up, it.is_replica) {
        (false, _) => ["muted", "surface"],
        (true, true) => [own, &ink],
        (true, false) => ["surface", own],
    };
    let swatch = Element::rect(band(from.x, right + PADDING / 2.0, y, 2.0 * DISC), corner);
    all.children.extend([swatch.clone().class("textures").fill(own), texture(swatch, it.node)]);
    all.children.extend([disc.fill(fill), name(Point::new(left.midpoint(right), y), ink)]);
    all.children.extend(it.vote.map(|mark| vote(mark, Point::new(to.x - 2.0, from.y + 1.0))));
    all
}

pub(super) fn vote(mark: Mark, at: Point) -> Element {
    Element::group(&format!("vote {}", mark.class()))
        .title(mark.words())
        .child(Element::circle(at, 7.5).fill(&mark.ink().variables()[0]).stroke("surface", 1.0))
        .child(icon(mark.strokes(), at, 4.0, "surface"))
}

pub(super) fn label(label: &Label) -> Element {
    let [from, to] = label.rect.corners();
    rows(&label.rows, Form::Full, from, to.x, "text")
}

/// Rows from a corner down, and up to a right edge. `own` is the colour of their bars.
fn rows(rows: &[Row], form: Form, mut corner: Point, right: f64, own: &str) -> Element {
    let elements = rows.iter().map(|it| {
        let area = [corner, Point::new(right, corner.y + it.height())];
        corner.y += it.height() + ROW_GAP;
        row(it, form, area, own)
    });
    elements.fold(Element::new("g"), Element::child)
}

fn row(row: &Row, form: Form, area @ [from, to]: [Point; 2], own: &str) -> Element {
    let mut centre = from.toward(to, 0.5);
    if row.kind == Kind::Figure {
        let outline = "m-10 11a10 10 0 0 1 20 0Zm10 -12a5 5 0 1 1 .01 0Z";
        return Element::area(&format!("M{centre}{outline}"), "surface").stroke("text", 1.5);
    }
    match row.kind {
        Kind::Queue(blocks) => return queues::row(&blocks, form, area),
        Kind::Key(waiting) => return queues::key(row, waiting, area),
        _ => {}
    }
    let ink = if row.kind == Kind::Client { Ink::Strong } else { row.tone.into() };
    let ([colour, outline, tint], [icon_width, tag, words]) = (ink.variables(), row.widths(form));
    let mut all = Element::group(&[class(row.kind), tone_class(row.tone)].join(" "));
    if row.kind.has_frame() {
        let frame = Element::rect(area, 4.0).fill(&tint).stroke(&outline, 1.0);
        all.children.push(frame.dashed(row.tone == Tone::Warn));
    }
    if let Some(share) = row.bar {
        centre.y -= 2.5;
        all.children.extend([(1.0, "line"), (share, own)].map(|(share, colour)| {
            Element::rect(band(from.x, from.toward(to, share).x, to.y - 2.0, 3.0), 1.5).fill(colour)
        }));
    }
    let at = |x: f64| Point::new(centre.x - (icon_width + tag + words) / 2.0 + x, centre.y);
    all.children.extend(row.kind.icon().map(|it| icon(it, at(5.5), 5.0, &colour)));
    // Tag and text meet at one point, so a narrower font leaves no gap between them.
    let (x, anchor) = match row.tag.is_empty() {
        true => (icon_width + words / 2.0, Anchor::Middle),
        false => {
            let end = at(icon_width + tag - PADDING);
            all.children.push(svg::text(
                end,
                &format!("{} ", row.tag(form)),
                Anchor::End,
                &colour,
                false,
            ));
            (icon_width + tag, Anchor::Start)
        }
    };
    let words = svg::text(at(x), row.text(form), anchor, &colour, row.is_bold());
    all.child(match row.kind {
        Kind::Tombstone => words.set("text-decoration", "line-through"),
        _ => words,
    })
}

fn class(kind: Kind) -> &'static str {
    match kind {
        Kind::Version => "value-card",
        Kind::Tombstone => "value-card is-tombstone",
        Kind::Missing => "value-card is-missing",
        Kind::Note | Kind::Queue(_) | Kind::Key(_) => "row-note",
        Kind::Votes => "row-note votes",
        Kind::Load => "row-note load-count",
        Kind::Client | Kind::Figure => "ring-client",
        Kind::TimeToLive => "chip is-ttl",
        Kind::Lock => "chip is-lock",
        Kind::Hints => "chip is-hints",
        Kind::Suspected => "chip is-suspected",
        Kind::Paused | Kind::Clock | Kind::Slow | Kind::Disk => "chip",
    }
}
