//! Token ranges that change owner, in the inner half of the ownership band.
//!
//! ```text
//!   band    replica 1, as usual
//!           the old owner
//!           the new owner: an outline that fills as its items arrive
//! ```

use yew::prelude::*;

use crate::base::{NodeId, heap_sort};
use crate::ring::ChangeStage;
use ringscope_page::cluster::ownership::{ChangeInProgress, Stretch};
use ringscope_page::drawing::geometry::BAND_INNER;
use ringscope_page::drawing::palette;
use ringscope_page::drawing::paths::push_sector;

/// Radii of the two rows: the old owner is between `MIDDLE` and `OUTER`, the new one below
/// `MIDDLE`.
const OUTER: f64 = BAND_INNER + 20.0;
const MIDDLE: f64 = BAND_INNER + 10.0;
/// Ranges narrower than this, in turns, are too small to see.
const NARROWEST: f64 = 1.0 / 2_400.0;

/// Draws the old and the new owner of each range.
pub(super) fn handover(moving: &ChangeInProgress) -> Html {
    let class = match moving.stage {
        ChangeStage::Prepare => "handover is-prepared",
        ChangeStage::Write | ChangeStage::Stream => "handover",
        ChangeStage::Read => "handover has-moved",
    };
    html! {
        <g {class}>
            { rows(moving, "gives", |it| it.swap.leaves, |it| (it.to, MIDDLE, OUTER)) }
            { rows(moving, "is-to-get", |it| it.swap.joins, |it| (it.to, BAND_INNER, MIDDLE)) }
            { rows(moving, "has-got", |it| it.swap.joins, |it| {
                (it.from + (it.to - it.from) * it.share(), BAND_INNER, MIDDLE)
            }) }
        </g>
    }
}

/// Draws one path per node.
fn rows(
    moving: &ChangeInProgress,
    class: &'static str,
    owner: impl Fn(&Stretch) -> NodeId,
    extent: impl Fn(&Stretch) -> (f64, f64, f64),
) -> Html {
    let mut nodes: Vec<NodeId> = moving.stretches.iter().map(&owner).collect();
    heap_sort(&mut nodes, NodeId::cmp);
    nodes.dedup();
    let row = |node: NodeId| {
        let mut path = String::new();
        for stretch in moving.stretches.iter().filter(|stretch| owner(stretch) == node) {
            let (to, inner, outer) = extent(stretch);
            if to - stretch.from >= NARROWEST {
                push_sector(&mut path, stretch.from, to, inner, outer);
            }
        }
        let fill = format!("url(#rs-look-{})", node.index());
        html! { <path {class} d={path} {fill} style={palette::style(node)} /> }
    };
    html! { <>{ for nodes.into_iter().map(row) }</> }
}
