//! The clockwise search for replicas, vnode by vnode, for rings with too many vnodes to show it in
//! place.
//!
//! ```text
//!    SEA ▶ [ AB ]  [ AB ]  [ C ]  [ Q ]
//!             1       ⃠       2      3
//! ```
//!
//! Each vnode that the search meets has a cell of the same width, whatever the size of its range.

use yew::prelude::*;

use super::Layout;
use super::replica_search::{reason, shortened};
use crate::base::tenths;
use crate::ring::{SearchStep, Verdict};
use ringscope_page::drawing::geometry::CENTRE;
use ringscope_page::drawing::palette;
use ringscope_page::drawing::paths::{font_size, translate};
use ringscope_page::ring::scene::Focus;
use ringscope_page::story::Story;
use ringscope_page::text;

/// Largest number of vnodes shown, from the start of the search.
const MAX_SHOWN: usize = 9;
/// Distance from the client, in scene units.
const DISTANCE: f64 = 148.0;

pub(super) fn lens(focus: &Focus, story: Option<&Story>, layout: Layout) -> Html {
    let (cell, height) = if layout.compact { (58.0, 50.0) } else { (46.0, 38.0) };
    let font = layout.font();
    let shown = focus.walk.len().min(MAX_SHOWN);
    // On the side of the client opposite to the votes.
    let coordinator = story.and_then(|story| story.coordinator);
    let below = coordinator.is_none_or(|node| {
        ringscope_page::drawing::geometry::node_point(layout.seat(node), layout.count).y
            <= CENTRE.y + 1.0
    });
    let y = CENTRE.y + if below { DISTANCE } else { -DISTANCE };
    let left = CENTRE.x - (shown as f64 - 1.0) * cell / 2.0;
    let cells = focus.walk.iter().take(shown).enumerate();
    let cells = cells.map(|(at, step)| {
        let x = left + at as f64 * cell;
        vnode_cell(step, [x, y], [cell - 6.0, height], font)
    });
    let name = shortened(&focus.key.key().to_string());
    let label = match focus.walk.len() - shown {
        0 => text!("Clockwise from {name}:", name),
        more => text!("Clockwise from {name} ({more} not shown):", name, more),
    };
    html! {
        <g class="lens">
            <text class="lens-words" x={tenths(CENTRE.x)} y={tenths(y - height / 2.0 - font * 0.55)}
                style={font_size(font * 0.9)}>{ label }</text>
            { for cells }
        </g>
    }
}

fn vnode_cell(step: &SearchStep, [x, y]: [f64; 2], [width, height]: [f64; 2], font: f64) -> Html {
    let node = step.vnode.node;
    let name = node.to_string();
    let size = font.min(width * 1.5 / name.len() as f64);
    let (class, sign) = match step.verdict {
        Verdict::Owner { place } => ("lens-owner", (place + 1).to_string()),
        Verdict::SameNode | Verdict::SameZone => ("lens-skip", text!("skip").to_owned()),
    };
    html! {
        <g {class} style={palette::style(node)} transform={translate(x, y)}>
            <title>{ text!("Token {token}: {reason}", token = step.vnode.token, reason = reason(step)) }</title>
            <rect x={tenths(-width / 2.0)} y={tenths(-height / 2.0)} width={tenths(width)}
                height={tenths(height)} rx="6" />
            <text dy=".35em" style={font_size(size)}>{ name }</text>
            <text class="lens-sign" y={tenths(height / 2.0 + font * 0.9)}
                style={font_size(font * 0.85)}>{ sign }</text>
        </g>
    }
}
