//! Draws the texts inside the ring: cards, counts, badges and clients.

use yew::prelude::*;

use crate::base::{hundredths, tenths};
use crate::browser::widgets::tone_class;
use ringscope_page::drawing::geometry::Point;
use ringscope_page::drawing::palette;
use ringscope_page::drawing::paths::{font_size, translate};
use ringscope_page::ring::labels::{Label, Labels, ROW_GAP, row_size};
use ringscope_page::ring::rows::{Kind, Row};
use ringscope_page::text;

/// The lines from nodes to labels that are far from them. They lie below the nodes.
pub(super) fn leaders(labels: &Labels) -> Html {
    let lines =
        labels.labels.iter().filter_map(|it| Some(format!("M{}L{}", it.anchor?, it.centre)));
    html! { <path class="leaders" d={lines.collect::<String>()} /> }
}

/// The labels. Screen readers get their facts from the nodes.
pub(super) fn labels(labels: &Labels, font: f64) -> Html {
    let letter = |(text, at): &(String, Point)| {
        html! { <text class="arc-letter" x={tenths(at.x)} y={tenths(at.y)} dy=".35em">{ text.clone() }</text> }
    };
    html! {
        <g class="labels" style={font_size(font)} aria-hidden="true">
            <g>{ for labels.letters.iter().map(letter) }</g>
            { for labels.labels.iter().map(|it| label(it, font)) }
        </g>
    }
}

fn label(label: &Label, font: f64) -> Html {
    let mut top = label.centre.y - label.size[1] / 2.0;
    let rows = label.rows.iter().map(|it| {
        let [width, height] = row_size(it, label.length, font);
        let centre = Point::new(label.centre.x, top + height / 2.0);
        top += height + ROW_GAP;
        row(it, &it.texts[label.length], centre, [width, height], font)
    });
    html! {
        <g data-of={label.node.map(|node| node.to_string())} style={label.node.map(palette::style)}>
            { for rows }
        </g>
    }
}

fn row(row: &Row, text: &str, centre: Point, [width, height]: [f64; 2], font: f64) -> Html {
    let (left, icon) = (-width / 2.0, strokes(row.kind));
    let rounding = if row.kind == Kind::Client { height / 2.0 } else { font * 0.4 };
    let y = if row.bar.is_some() { -0.22 * font } else { 0.0 };
    let bar = |class: &'static str, share: f64| {
        html! { <rect {class} x={tenths(-font * 1.3)} y={tenths(font * 0.45)} width={tenths(font * 2.6 * share)} height={tenths(font * 0.3)} /> }
    };
    html! {
        <g class={classes!("row", class(row.kind), tone_class(row.tone))} transform={translate(centre.x, centre.y)}>
            if row.kind.has_frame() {
                <rect x={tenths(left)} y={tenths(-height / 2.0)} width={tenths(width)} height={tenths(height)} rx={tenths(rounding)} />
            }
            if let Some(icon) = icon {
                <path d={icon} transform={format!("{} scale({})", translate(left + font * 0.8, 0.0), hundredths(font * 0.42))} />
            }
            <text x={tenths(icon.map_or(0.0, |_| font * 0.55))} y={tenths(y)} dy=".35em" translate="no">
                if !row.tag.is_empty() { <tspan class="tag">{ format!("{} ", row.tag) }</tspan> }
                <tspan class="words">{ text.to_owned() }</tspan>
            </text>
            if let Some(share) = row.bar { { bar("load-track", 1.0) }{ bar("load-bar", share) } }
        </g>
    }
}

fn class(kind: Kind) -> &'static str {
    match kind {
        Kind::Version => "value-card",
        Kind::Tombstone => "value-card is-tombstone",
        Kind::Missing => "value-card is-missing",
        Kind::Note => "row-note",
        Kind::Votes => "row-note role",
        Kind::Load => "row-note load-count",
        Kind::Client => "ring-client",
        Kind::TimeToLive => "chip is-ttl",
        Kind::Lock => "chip is-lock",
        Kind::Hints => "chip is-hints",
        Kind::Suspected => "chip is-suspected",
        Kind::Paused | Kind::Clock | Kind::Slow | Kind::Disk => "chip",
    }
}

/// The icon as an SVG path in a square from -1 to 1.
fn strokes(kind: Kind) -> Option<&'static str> {
    Some(match kind {
        Kind::Hints => "M-.95 -.65H.95V.65H-.95ZM-.95 -.65L0 .15L.95 -.65",
        Kind::Suspected => "M-.55 -.45C-.55 -1.1 .6 -1.1 .6 -.4C.6 .05 0 .05 0 .5M0 .85V.9",
        Kind::Paused => "M-.4 -.75V.75M.4 -.75V.75",
        Kind::Clock => "M-.85 0A.85 .85 0 1 1 .85 0A.85 .85 0 1 1 -.85 0M0 -.5V0L.4 .25",
        Kind::Slow => "M-.65 -.9H.65L-.65 .9H.65ZM-.65 -.9L.65 .9",
        Kind::Disk => {
            "M-.8 -.55C-.8 -.95 .8 -.95 .8 -.55V.55C.8 .95 -.8 .95 -.8 .55ZM-.8 -.55C-.8 -.15 .8 -.15 .8 -.55"
        }
        Kind::TimeToLive => {
            "M-.75 .2A.75 .75 0 1 1 .75 .2A.75 .75 0 1 1 -.75 .2M0 .2L.3 -.15M-.3 -.95H.3"
        }
        Kind::Lock => "M-.75 -.1H.75V.9H-.75ZM-.45 -.1V-.45A.45 .45 0 0 1 .45 -.45V-.1",
        _ => return None,
    })
}

/// The icon of each badge with its explanation, for the legend.
pub(super) fn key() -> impl Iterator<Item = (&'static str, &'static str)> {
    let badges = [
        (Kind::TimeToLive, text!("time until the item expires")),
        (Kind::Lock, text!("locked by a transaction, with the value after its commit")),
        (Kind::Suspected, text!("suspected by other nodes (2/4: by 2 of 4)")),
        (Kind::Hints, text!("hints stored for other nodes")),
        (Kind::Paused, text!("paused: messages wait until it resumes")),
        (Kind::Disk, text!("disk lost or rebuilding")),
        (Kind::Clock, text!("clock error")),
        (Kind::Slow, text!("slowed down: added delay")),
    ];
    badges.into_iter().filter_map(|(kind, words)| Some((strokes(kind)?, words)))
}
