//! The coordinator's vote count: below its node, or below the client if the nodes are close
//! together.

use yew::prelude::*;

use super::Layout;
use crate::base::tenths;
use ringscope_page::drawing::geometry::{CENTRE, Point};
use ringscope_page::drawing::paths::font_size;
use ringscope_page::story::{QuorumState, Story};
use ringscope_page::text;

/// Distance between the centre of the client and the text.
const BELOW_CLIENT: f64 = 30.0;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Tally {
    label: String,
    /// The CSS class for a quorum that was reached or missed.
    class: &'static str,
}

impl Tally {
    /// Returns none until votes have been requested. With `is_forked`, tags of siblings take up the
    /// space, so the text is shorter.
    pub fn of(story: &Story, layout: Layout, is_forked: bool) -> Option<Self> {
        let node = story.coordinator.filter(|_| !story.ballots.is_empty())?;
        let needed = story.needed;
        let (have, class) = match story.standing {
            QuorumState::Open => (story.have.min(needed), ""),
            QuorumState::Reached { .. } => (needed, "is-reached"),
            QuorumState::Missed { .. } => (story.have.min(needed), "is-missed"),
        };
        let label = match story.round {
            _ if layout.is_crowded() => {
                text!("{node} coordinates: {have} of {needed}", node, have, needed)
            }
            _ if layout.compact || is_forked => text!("{have} of {needed}", have, needed),
            Some(_) => {
                text!(
                    "coordinator · {have} of {needed} {votes}",
                    have,
                    needed,
                    votes = story.quorum_name()
                )
            }
            None => text!("coordinator · {have} of {needed}", have, needed),
        };
        Some(Self { label, class })
    }
}

/// Draws the count below a node. `bottom` is the node's lower edge.
pub(super) fn below(tally: &Tally, bottom: f64, layout: Layout) -> Html {
    draw_at(tally, Point::new(0.0, bottom), layout)
}

/// Draws the count in the middle of the ring.
pub(super) fn below_client(story: &Story, layout: Layout) -> Html {
    let tally = Tally::of(story, layout, false);
    let centre = Point::new(CENTRE.x, CENTRE.y + BELOW_CLIENT);
    tally.map(|tally| draw_at(&tally, centre, layout)).unwrap_or_default()
}

fn draw_at(Tally { label, class }: &Tally, top: Point, layout: Layout) -> Html {
    let font = layout.font() * 1.12;
    let x = (top.x != 0.0).then(|| tenths(top.x));
    html! {
        <text class={classes!("role", *class)} {x} y={tenths(top.y + font * 1.3)}
            style={font_size(font)}>{ label.clone() }</text>
    }
}
