//! A bar beside each node for its stored data, relative to the mean of all nodes. A mark in the
//! middle of the bar is the mean. While a workload is running, the bar shows the node's requests
//! per second instead.

use yew::prelude::*;

use super::Layout;
use crate::base::tenths;
use crate::sim::NodeStatus;
use ringscope_page::drawing::geometry::{self, Point};
use ringscope_page::drawing::paths::font_size;
use ringscope_page::ring::scene::Scene;
use ringscope_page::text;
use ringscope_page::text::counts;

/// The load of one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Load {
    items: usize,
    bytes: u64,
    /// Reads and writes per second, while a workload is running.
    served: Option<u32>,
    /// Whether to show bytes instead of items, because the load balancer evens out bytes.
    weighs_bytes: bool,
    /// Requests per second or else bytes, in percent of the mean of all nodes.
    percent: u64,
}

impl Load {
    /// Returns a function that gives the load of each node.
    pub fn of(scene: &Scene) -> impl Fn(&NodeStatus) -> Load {
        let served = scene.served.clone();
        let total: u64 = match served.is_empty() {
            true => scene.seated().map(|node| node.bytes).sum(),
            false => served.iter().map(|rate| u64::from(*rate)).sum(),
        };
        let (count, weighs_bytes) = (scene.seated().count() as u64, scene.weighs_bytes);
        move |node| {
            let (items, bytes) = (node.items, node.bytes);
            let is_loaded = !served.is_empty();
            let served = is_loaded.then(|| served.get(node.node.index()).copied().unwrap_or(0));
            let value = served.map_or(bytes, u64::from);
            let percent = (value * count * 100).checked_div(total).unwrap_or(0);
            Load { items, bytes, served, weighs_bytes, percent }
        }
    }

    pub fn words(self) -> String {
        let Self { items, bytes, served, percent, .. } = self;
        if let Some(served) = served {
            let served = counts::grouped(served as usize);
            return text!(
                "{items}, {served} reads and writes/s ({percent}% of the mean)",
                items = counts::items(items),
                served,
                percent
            );
        }
        let (items, bytes) = (counts::items(items), counts::grouped(bytes as usize));
        match percent {
            0 => items,
            _ => {
                text!("{items}, {bytes} bytes ({percent}% of the mean)", items, bytes, percent)
            }
        }
    }

    /// The filled part of the bar, which has room for twice the mean.
    fn share(self) -> f64 {
        (self.percent as f64 / 200.0).min(1.0)
    }
}

/// The area of the version tag, which the bar must not cover: its vertical centre, half width and
/// half height.
pub(super) type TagArea = Option<[f64; 3]>;

/// Draws a bar and the number of items, on the outer side of a node.
pub(super) fn beside(
    load: Load,
    (node, zone): (usize, Option<u8>),
    layout: Layout,
    radius: f64,
    tag_area: TagArea,
) -> Html {
    let font = layout.font() * 0.9;
    let is_short = layout.compact || zone.is_some();
    let format_count = if is_short { counts::short } else { counts::grouped };
    let count = match load.served {
        Some(rate) => format!("{}/s", format_count(rate as usize)),
        None if load.weighs_bytes => format!("{}B", counts::short(load.bytes as usize)),
        None => format_count(load.items),
    };
    let text = match zone {
        Some(zone) if !layout.compact => format!("z{} · {count}", zone + 1),
        _ => count,
    };
    let bar = if layout.compact { 60.0 } else { 56.0 };
    let half_width = (text.chars().count() as f64 * font * 0.56).max(bar) / 2.0 + 2.0;
    let half_height = if layout.compact { 22.0 } else { 17.0 };
    let direction = geometry::outward(node, layout.count);
    let Point { x, y } = clear_of(tag_area, direction, radius, [half_width, half_height]);
    let (left, top) = (x - bar / 2.0, y - half_height);
    html! {
        <g class="node-load">
            <rect class="load-track" x={tenths(left)} y={tenths(top)}
                width={tenths(bar)} height="8" rx="4" />
            <rect class={classes!("load-bar", load.served.is_some().then_some("is-served"))}
                x={tenths(left)} y={tenths(top)}
                width={tenths(bar * load.share())} height="8" rx="4" />
            <path class="load-mean" d={format!("M{} {}v12", tenths(x), tenths(top - 2.0))} />
            <text class="load-count" x={tenths(x)} y={tenths(top + 12.0 + font * 0.87)}
                style={font_size(font)}>{ text }</text>
        </g>
    }
}

/// Finds a place beside the node, moving outwards until the version tag is clear.
fn clear_of(
    tag_area: TagArea,
    direction: Point,
    radius: f64,
    [half_width, half_height]: [f64; 2],
) -> Point {
    let centre =
        geometry::beside(Point::new(0.0, 0.0), radius + 9.0, direction, half_width, half_height);
    let is_clear = |centre: &Point| {
        tag_area.is_none_or(|[y, wide, high]| {
            centre.x.abs() > wide + half_width + 4.0
                || (centre.y - y).abs() > high + half_height + 3.0
        })
    };
    (0..16u8)
        .map(|step| centre.plus(direction, 4.0 * f64::from(step)))
        .find(is_clear)
        .unwrap_or(centre)
}

/// The length that stands for the mean, for bars that point outwards from small nodes.
fn mean_length(layout: Layout) -> f64 {
    let free = 374.0 - geometry::node_radius(layout.count) - layout.disc();
    (free / 2.0).clamp(5.0, 15.0)
}

/// Draws a bar that points outwards from a small node.
pub(super) fn outwards(load: Load, node: usize, layout: Layout, radius: f64) -> Html {
    let width = (radius * 0.7).min(9.0);
    let length = 2.0 * mean_length(layout) * load.share();
    let degrees = geometry::node_turn(node, layout.count) * 360.0;
    html! {
        <rect class="load-bar" x={tenths(-width / 2.0)} y={tenths(-radius - 5.0 - length)}
            width={tenths(width)} height={tenths(length)}
            transform={format!("rotate({})", tenths(degrees))} />
    }
}

/// Draws a circle for the mean of the bars that point outwards.
pub(super) fn mean_of_all(layout: Layout) -> Html {
    let radius = geometry::node_radius(layout.count) + layout.disc() + 5.0 + mean_length(layout);
    html! {
        <circle class="load-mean-of-all" cx="500" cy="500" r={tenths(radius)}>
            <title>{ text!("Bars: data stored by each node, or its load while a workload is \
               running. Dotted line: the mean.") }</title>
        </circle>
    }
}
