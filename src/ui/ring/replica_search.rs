//! The clockwise search from an item's position on the ring to its replicas.

use std::f64::consts::TAU;

use yew::prelude::*;

use super::Layout;
use crate::base::{NodeId, tenths};
use crate::browser::driver::Handle;
use crate::ring::{Ring, SearchStep, Token, Verdict};
use ringscope_page::drawing::geometry::{
    self, BAND_INNER, BAND_OUTER, Point, WALK_RADIUS, at_turn,
};
use ringscope_page::drawing::palette;
use ringscope_page::drawing::paths::{self, font_size, push_sector, translate};
use ringscope_page::ring::scene::Focus;
use ringscope_page::session::selection::Selection;
use ringscope_page::text;

/// Duration of the animation along the search, in milliseconds.
const WALK_MS: f64 = 1_100.0;
/// Skipped vnodes closer together than this, in turns, are drawn as one.
const SKIP_GAP: f64 = 0.006;
const LONGEST_NAME: usize = 22;

/// A replica that the search has found. Distances are in turns from the item's position.
struct Owner {
    node: NodeId,
    place: usize,
    token: f64,
    /// The position of its number, moved on where numbers would overlap.
    badge: f64,
}

fn ahead(position: Token, step: &SearchStep) -> f64 {
    Token(position.distance_to(step.vnode.token)).turn()
}

fn rank_radius(layout: Layout) -> f64 {
    if layout.compact { 24.0 } else { 17.0 }
}

fn owners(focus: &Focus, layout: Layout) -> Vec<Owner> {
    let mut owners: Vec<Owner> = focus
        .walk
        .iter()
        .filter_map(|step| match step.verdict {
            Verdict::Owner { place } => {
                let token = ahead(focus.key.position, step);
                Some(Owner { node: step.vnode.node, place, token, badge: token })
            }
            _ => None,
        })
        .collect();
    let gap = (2.0 * rank_radius(layout) + 5.0) / (TAU * WALK_RADIUS);
    let mut badges: Vec<f64> = owners.iter().map(|owner| owner.token.max(gap * 1.05)).collect();
    geometry::spread(&mut badges, gap);
    for (owner, badge) in owners.iter_mut().zip(badges) {
        owner.badge = badge;
    }
    owners
}

/// Draws the token ranges of the item's replicas in full colour.
pub fn ranges(focus: &Focus, ring: &Ring) -> Html {
    let arc = |step: &SearchStep| {
        let Verdict::Owner { .. } = step.verdict else { return None };
        let to = step.vnode.token.turn();
        let width = ring.width(ring.successor(step.vnode.token));
        let mut path = String::new();
        push_sector(&mut path, to - width, to, BAND_INNER, BAND_OUTER);
        let fill = format!("url(#rs-look-{})", step.vnode.node.index());
        Some(html! { <path d={path} {fill} style={palette::style(step.vnode.node)} /> })
    };
    html! { <g class="ranges" key={focus_key(focus)} aria-hidden="true">{ for focus.walk.iter().filter_map(arc) }</g> }
}

/// An element key for the item. A new key creates new elements, which restarts the animation.
fn focus_key(focus: &Focus) -> String {
    focus.key.position.to_string()
}

/// Draws the item's marker, the line along the ring, and the vnodes that the search meets.
pub fn walk(focus: &Focus, layout: Layout, driver: &Handle) -> Html {
    let start = focus.key.position.turn();
    let owners = owners(focus, layout);
    let Some(last) = owners.last() else { return Html::default() };
    let span = last.badge.max(last.token);
    let delay = |along: f64| format!("animation-delay:{}ms", (along / span * WALK_MS) as u32);
    let skipped = skipped(focus, &owners, layout).into_iter().map(|(along, why)| {
        let Point { x, y } = at_turn(start + along, WALK_RADIUS);
        html! {
            <g class="walk-skip" style={delay(along)}
                transform={translate(x, y)}>
                <title>{ why }</title>
                <circle r={if layout.compact { "10" } else { "7.5" }} />
                <path d="M-6 6L6 -6" />
            </g>
        }
    });
    let ranks = owners.iter().map(|owner| rank(owner, start, layout, &delay(owner.badge)));
    html! {
        <g class="walk" key={focus_key(focus)}>
            <path class="walk-line" pathLength="1"
                d={paths::arc(start, start + span, WALK_RADIUS)} />
            { for skipped }
            { for ranks }
            { key_marker(focus, start, layout, driver) }
        </g>
    }
}

fn rank(owner: &Owner, start: f64, layout: Layout, delay: &str) -> Html {
    let Point { x, y } = at_turn(start + owner.badge, WALK_RADIUS);
    let [inner, outer] =
        [BAND_INNER - 6.0, BAND_OUTER + 5.0].map(|r| at_turn(start + owner.token, r));
    let tick = format!("M{inner}L{outer}");
    let leader = format!("M{outer}L{} {}", tenths(x), tenths(y));
    let r = rank_radius(layout);
    let name = text!("Replica {place}: {node}", place = owner.place + 1, node = owner.node);
    html! {
        <g class="walk-owner" style={format!("{};{delay}", palette::style(owner.node))}>
            <title>{ name }</title>
            <path class="walk-leader" d={leader} />
            <path class="walk-token" d={tick} />
            <circle cx={tenths(x)} cy={tenths(y)} r={tenths(r)} />
            <text x={tenths(x)} y={tenths(y)} dy=".35em"
                style={font_size(r * 1.25)}>{ owner.place + 1 }</text>
        </g>
    }
}

/// Describes why the search took or skipped a vnode.
pub(super) fn reason(step: &SearchStep) -> String {
    let node = step.vnode.node;
    match step.verdict {
        Verdict::Owner { place } => text!("Replica {place}: {node}", place = place + 1, node),
        Verdict::SameNode => text!("Skipped: {node} is already a replica", node),
        Verdict::SameZone => text!("Skipped: the zone of {node} already has a replica", node),
    }
}

/// The skipped vnodes with their reasons, where there is room for them.
fn skipped(focus: &Focus, owners: &[Owner], layout: Layout) -> Vec<(f64, String)> {
    let room = (rank_radius(layout) + 9.0) / (TAU * WALK_RADIUS);
    let mut shown: Vec<(f64, String)> = Vec::new();
    for step in &focus.walk {
        if let Verdict::Owner { .. } = step.verdict {
            continue;
        }
        let why = reason(step);
        let along = ahead(focus.key.position, step);
        let is_free = owners.iter().all(|owner| (owner.badge - along).abs() > room)
            && shown.last().is_none_or(|(before, _)| along - before > SKIP_GAP)
            && along > room * 0.6;
        if is_free {
            shown.push((along, why));
        }
    }
    shown
}

/// Draws a dot at the item's position, and the item's name on the side away from the search.
fn key_marker(focus: &Focus, start: f64, layout: Layout, driver: &Handle) -> Html {
    let font = if layout.compact { 38.0 } else { 27.0 };
    let name = shortened(&focus.key.key().to_string());
    let gap = if layout.compact { 0.012 } else { 0.009 };
    let is_upper = at_turn(start, 1.0).y < geometry::CENTRE.y + 0.3;
    let [from, to] = [start - 0.3, start - gap];
    let (line, anchor, offset) = match is_upper {
        true => (paths::arc(from, to, WALK_RADIUS + 8.0), "end", "100%"),
        false => (paths::arc_back(from, to, WALK_RADIUS + 8.0 + font * 0.74), "start", "0"),
    };
    let Point { x, y } = at_turn(start, WALK_RADIUS);
    let [inner, outer] = [BAND_INNER, BAND_OUTER].map(|radius| at_turn(start, radius));
    let across = format!("M{inner}L{outer}");
    let onclick = {
        let (driver, key) = (driver.clone(), focus.key.clone());
        move |_: MouseEvent| driver.select(Some(Selection::Item(key.clone())))
    };
    html! {
        <g class="walk-key" {onclick}>
            <title>{ text!("{key} at position {position}", key = focus.key, position = focus.key.position) }</title>
            <path class="walk-position" d={across} />
            <circle class="walk-pin" cx={tenths(x)} cy={tenths(y)} r={if layout.compact { "15" } else { "11" }} />
            <path id="rs-key-line" d={line} fill="none" />
            <text style={font_size(font)}>
                <textPath href="#rs-key-line" startOffset={offset} text-anchor={anchor}>
                    { name }
                </textPath>
            </text>
        </g>
    }
}

pub(super) fn shortened(name: &str) -> String {
    if name.chars().count() <= LONGEST_NAME {
        return name.to_owned();
    }
    name.chars().take(LONGEST_NAME - 1).chain(['…']).collect()
}
