//! Status badges beside a node: stored hints, suspicion by other nodes, pause, clock error,
//! slowdown, lost disk. Each is an icon with a few letters.

use yew::prelude::*;

use super::Layout;
use crate::base::{Duration, NodeId, hundredths, tenths};
use crate::sim::NodeStatus;
use ringscope_page::cluster::faults::judges;
use ringscope_page::drawing::geometry::{self, Point};
use ringscope_page::drawing::paths::{font_size, translate};
use ringscope_page::ring::scene::Scene;
use ringscope_page::text;
use ringscope_page::text::counts;

/// The subject of a badge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum BadgeKind {
    Hints,
    Suspected,
    Paused,
    Clock,
    Slow,
    Disk,
}

/// A status badge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Chip {
    kind: BadgeKind,
    text: String,
}

impl Chip {
    pub fn is_suspicion(&self) -> bool {
        self.kind == BadgeKind::Suspected
    }
}

/// The badges of a node, in drawing order.
pub(super) fn chips(status: &NodeStatus, scene: &Scene) -> Vec<Chip> {
    let mut chips = Vec::new();
    let mut push = |kind, text: String| chips.push(Chip { kind, text });
    let suspecting =
        scene.nodes.iter().filter(|other| other.suspects.contains(&status.node)).count();
    if suspecting > 0 {
        push(BadgeKind::Suspected, format!("{suspecting}/{}", judges(status.node, &scene.nodes)));
    }
    if status.paused {
        push(BadgeKind::Paused, text!("paused").to_owned());
    }
    if status.hints > 0 {
        push(BadgeKind::Hints, hints_text(status, scene));
    }
    if !status.whole {
        push(
            BadgeKind::Disk,
            if status.up { text!("rebuilding") } else { text!("disk lost") }.to_owned(),
        );
    }
    if !status.clock.is_right() {
        push(BadgeKind::Clock, clock_text(status, scene));
    }
    if status.slow_by > Duration::default() {
        push(BadgeKind::Slow, format!("+{}", status.slow_by));
    }
    chips
}

/// The number of stored hints and their owners: `for B`, `3 for B, C`, `9 for 4 nodes`.
fn hints_text(status: &NodeStatus, scene: &Scene) -> String {
    let owners: Vec<NodeId> = scene.hints_of(status.node).map(|(owner, _)| owner).collect();
    let owners = match owners.as_slice() {
        [one] => one.to_string(),
        [one, other] => format!("{one}, {other}"),
        several => counts::nodes(several.len()),
    };
    match status.hints {
        1 => text!("for {owners}", owners),
        hints => text!("{hints} for {owners}", hints, owners),
    }
}

/// The clock error, cut to two significant digits.
fn clock_text(status: &NodeStatus, scene: &Scene) -> String {
    let ahead = scene.trouble.ahead.get(status.node.index()).copied().unwrap_or_default();
    let us = ahead.0.unsigned_abs();
    let unit = 10u64.pow(us.max(1).ilog10().saturating_sub(1));
    let span = format!("{:#}", Duration(us / unit * unit));
    match ahead.0 {
        0 => text!("drifting").to_owned(),
        1.. => format!("+{span}"),
        _ => format!("−{span}"),
    }
}

/// The icon of each badge with its explanation, for the legend.
pub(super) fn key() -> [(&'static str, &'static str); 6] {
    [
        (BadgeKind::Suspected.strokes(), text!("suspected by other nodes (2/4: by 2 of 4)")),
        (BadgeKind::Hints.strokes(), text!("hints stored for other nodes")),
        (BadgeKind::Paused.strokes(), text!("paused: messages wait until it resumes")),
        (BadgeKind::Disk.strokes(), text!("disk lost or rebuilding")),
        (BadgeKind::Clock.strokes(), text!("clock error")),
        (BadgeKind::Slow.strokes(), text!("slowed down: added delay")),
    ]
}

impl BadgeKind {
    /// The icon as an SVG path in a square from -1 to 1.
    fn strokes(self) -> &'static str {
        match self {
            Self::Hints => "M-.95 -.65H.95V.65H-.95ZM-.95 -.65L0 .15L.95 -.65",
            Self::Suspected => "M-.55 -.45C-.55 -1.1 .6 -1.1 .6 -.4C.6 .05 0 .05 0 .5M0 .85V.9",
            Self::Paused => "M-.4 -.75V.75M.4 -.75V.75",
            Self::Clock => "M-.85 0A.85 .85 0 1 1 .85 0A.85 .85 0 1 1 -.85 0M0 -.5V0L.4 .25",
            Self::Slow => "M-.65 -.9H.65L-.65 .9H.65ZM-.65 -.9L.65 .9",
            Self::Disk => {
                "M-.8 -.55C-.8 -.95 .8 -.95 .8 -.55V.55C.8 .95 -.8 .95 -.8 .55ZM-.8 -.55C-.8 -.15 .8 -.15 .8 -.55"
            }
        }
    }

    fn class(self) -> &'static str {
        match self {
            Self::Hints => "chip is-hints",
            Self::Suspected => "chip is-suspected",
            _ => "chip",
        }
    }
}

/// Draws the badges in a column beside a node.
pub(super) fn column(chips: &[Chip], node: NodeId, layout: Layout, radius: f64) -> Html {
    if chips.is_empty() || !layout.is_detailed() {
        return Html::default();
    }
    let font = layout.font() * 0.86;
    let (icon, height) = (font * 0.42, font * 1.3);
    let width = |chip: &Chip| chip.text.chars().count() as f64 * font * 0.6 + font * 2.05;
    let widest = chips.iter().map(width).fold(0.0, f64::max);
    let total_height = chips.len() as f64 * (height + 3.0) - 3.0;
    // Shift the column along the ring, and prefer upwards: the version tag is below the node.
    let outward = geometry::outward(layout.seat(node), layout.count);
    let side = if outward.x > 0.05 { -1.0 } else { 1.0 };
    let direction = Point::new(-outward.y * side, outward.x * side);
    let Point { x, y } = geometry::beside(
        Point::new(0.0, 0.0),
        radius + 7.0,
        direction,
        widest / 2.0,
        total_height / 2.0,
    );
    let badge = |(at, chip): (usize, &Chip)| {
        let width = width(chip);
        let y = y - total_height / 2.0 + at as f64 * (height + 3.0) + height / 2.0;
        let left = -width / 2.0;
        html! {
            <g class={chip.kind.class()} transform={translate(x, y)}>
                <rect x={tenths(left)} y={tenths(-height / 2.0)} width={tenths(width)}
                    height={tenths(height)} rx={tenths(height / 2.0)} />
                <path d={chip.kind.strokes()} transform={format!("{} scale({})",
                    translate(left + font * 0.92, 0.0), hundredths(icon))} />
                <text x={tenths(font * 0.58)} dy=".35em" style={font_size(font)}>
                    { chip.text.clone() }
                </text>
            </g>
        }
    };
    html! { <>{ for chips.iter().enumerate().map(badge) }</> }
}
