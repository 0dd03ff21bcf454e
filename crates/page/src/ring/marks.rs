//! Marks for the state of a vote. They are drawn as paths, so that they do not depend on the font.

use crate::drawing::element::Element;
use crate::drawing::geometry::Point;
use crate::drawing::paths::translate;
use crate::drawing::picture::Ink;
use crate::story::ReplicaVote;
use crate::text;
use ringscope_engine::base::hundredths;
use ringscope_engine::protocol::Vote;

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
    Overloaded,
    /// A stored hint that does not count as a vote.
    OnlyHint,
}

impl Mark {
    pub const ALL: [Self; 9] = [
        Self::Counted,
        Self::Stale,
        Self::Late,
        Self::Refused,
        Self::TimedOut,
        Self::Rebuilding,
        Self::Preempted,
        Self::Overloaded,
        Self::OnlyHint,
    ];

    /// The mark for a replica's vote, or none if there is no vote yet.
    pub fn of(ballot: &ReplicaVote) -> Option<Self> {
        Some(match ballot.vote? {
            Vote::Late => Self::Late,
            Vote::Refused => Self::Refused,
            Vote::TimedOut => Self::TimedOut,
            Vote::Rebuilding => Self::Rebuilding,
            Vote::Preempted => Self::Preempted,
            Vote::Overloaded => Self::Overloaded,
            Vote::Counted if ballot.stale => Self::Stale,
            Vote::Counted => Self::Counted,
        })
    }

    /// The mark on a node's box, which tells only of the vote. The box shows whether its version is stale, and
    /// that can have changed since.
    pub fn on_box(ballot: &ReplicaVote) -> Option<Self> {
        Self::of(ballot).map(|it| if it == Self::Stale { Self::Counted } else { it })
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
            Self::Overloaded => text!("no vote: the queue is full"),
            Self::OnlyHint => text!("hint stored, not counted"),
        }
    }

    pub(crate) fn ink(self) -> Ink {
        match self {
            // Green would say that the replica is up to date.
            Self::Counted => Ink::Strong,
            Self::Stale => Ink::Warn,
            Self::Late | Self::Rebuilding | Self::OnlyHint => Ink::Plain,
            Self::Refused | Self::TimedOut | Self::Preempted | Self::Overloaded => Ink::Bad,
        }
    }

    /// Draws the mark around a point. `size` is the distance from its centre to its edge.
    pub fn element(self, at: Point, size: f64) -> Element {
        let [colour, ..] = self.ink().variables();
        icon(self.strokes(), at, size, &colour).class(&format!("mark {}", self.class()))
    }

    pub fn class(self) -> &'static str {
        match self {
            Self::Counted => "is-counted",
            Self::Stale => "is-stale",
            Self::Late => "is-late",
            Self::Refused | Self::Preempted | Self::Overloaded => "is-refused",
            Self::TimedOut => "is-timed-out",
            Self::Rebuilding => "is-rebuilding",
            Self::OnlyHint => "is-hint",
        }
    }

    /// The mark as an SVG path in a square from -1 to 1.
    pub(super) fn strokes(self) -> &'static str {
        match self {
            Self::Counted | Self::Late => "M-.8 .05L-.25 .65L.85 -.65",
            Self::Stale => "M-.7 0A.7 .7 0 1 1 .7 0A.7 .7 0 1 1 -.7 0",
            Self::Refused => "M-.7 -.7L.7 .7M.7 -.7L-.7 .7",
            Self::TimedOut => "M-.65 -.9H.65L-.65 .9H.65ZM-.65 -.9L.65 .9",
            Self::Rebuilding => "M-.7 -.5H.7M-.7 .5H.7M-.35 -.9V.9M.35 -.9V.9",
            Self::Preempted => "M-.75 -.1L0 -.8L.75 -.1M-.75 .65L0 -.05L.75 .65",
            Self::Overloaded => "M-.7 -.65H.7M-.7 0H.7M-.7 .65H.7",
            Self::OnlyHint => "M-.95 -.65H.95V.65H-.95ZM-.95 -.65L0 .15L.95 -.65",
        }
    }
}

/// Draws a path that lies in a square from -1 to 1.
pub fn icon(strokes: &str, at: Point, size: f64, colour: &str) -> Element {
    let transform = format!("{} scale({})", translate(at.x, at.y), hundredths(size));
    Element::line(strokes, colour, 1.6 / size).rounded().set("transform", &transform)
}
