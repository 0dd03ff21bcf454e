//! Marks for the state of a vote. They are drawn as paths, so that they do not depend on the font.

use yew::prelude::*;

use crate::base::hundredths;
use crate::protocol::Vote;
use ringscope_page::drawing::paths::translate;
use ringscope_page::story::ReplicaVote;
use ringscope_page::text;

/// The state of a vote, as a mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    Counted,
    Stale,
    Late,
    Refused,
    TimedOut,
    Rebuilding,
    Preempted,
    /// A stored hint that does not count as a vote.
    OnlyHint,
}

impl Mark {
    /// The mark for a replica's vote, or none if there is no vote yet.
    pub fn of(ballot: &ReplicaVote) -> Option<Self> {
        Some(match ballot.vote? {
            Vote::Late => Self::Late,
            Vote::Refused => Self::Refused,
            Vote::TimedOut => Self::TimedOut,
            Vote::Rebuilding => Self::Rebuilding,
            Vote::Preempted => Self::Preempted,
            Vote::Counted if ballot.stale => Self::Stale,
            Vote::Counted => Self::Counted,
        })
    }

    pub fn words(self) -> &'static str {
        match self {
            Self::Counted => text!("vote counted"),
            Self::Stale => text!("vote counted (stale version)"),
            Self::Late => text!("too late to count"),
            Self::Refused => text!("connection refused (node is down)"),
            Self::TimedOut => text!("timed out"),
            Self::Rebuilding => text!("no vote: rebuilding after disk loss"),
            Self::Preempted => text!("no vote: promised a higher ballot"),
            Self::OnlyHint => text!("hint stored, not counted"),
        }
    }

    /// The CSS class with the mark's colour.
    pub fn class(self) -> &'static str {
        match self {
            Self::Counted => "is-counted",
            Self::Stale => "is-stale",
            Self::Late => "is-late",
            Self::Refused => "is-refused",
            Self::TimedOut => "is-timed-out",
            Self::Rebuilding => "is-rebuilding",
            Self::Preempted => "is-refused",
            Self::OnlyHint => "is-hint",
        }
    }

    /// The mark as an SVG path in a square from -1 to 1.
    fn strokes(self) -> &'static str {
        match self {
            Self::Counted | Self::Late => "M-.8 .05L-.25 .65L.85 -.65",
            Self::Stale => "M-.7 0A.7 .7 0 1 1 .7 0A.7 .7 0 1 1 -.7 0",
            Self::Refused => "M-.7 -.7L.7 .7M.7 -.7L-.7 .7",
            Self::TimedOut => "M-.65 -.9H.65L-.65 .9H.65ZM-.65 -.9L.65 .9",
            Self::Rebuilding => "M-.7 -.5H.7M-.7 .5H.7M-.35 -.9V.9M.35 -.9V.9",
            Self::Preempted => "M-.75 -.1L0 -.8L.75 -.1M-.75 .65L0 -.05L.75 .65",
            Self::OnlyHint => "M-.95 -.65H.95V.65H-.95ZM-.95 -.65L0 .15L.95 -.65",
        }
    }
}

/// Draws a mark centred on a point. `size` is the distance from its centre to its edge.
pub fn mark(mark: Mark, x: f64, y: f64, size: f64) -> Html {
    html! {
        <path class={classes!("mark", mark.class())} d={mark.strokes()}
            transform={format!("{} scale({})", translate(x, y), hundredths(size))} />
    }
}
