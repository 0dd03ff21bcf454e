//! The shapes of messages: one for each purpose, so that nothing depends on colour alone.

use crate::drawing::geometry::Point;
use ringscope_engine::base::tenths;
use ringscope_engine::protocol::MessageKind;
use ringscope_engine::sim::Flight;

/// The purpose of a message, as a shape.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Shape {
    /// Client traffic.
    Diamond,
    /// Writes and their acknowledgements.
    Pencil,
    /// Reads and their results.
    Circle,
    /// Hints, when stored and when handed over, and index updates.
    Envelope,
    /// Read repair.
    Plus,
    /// Anti-entropy and the collection of tombstones.
    Triangle,
    /// Consensus: both phases of a round.
    Hexagon,
    /// Items that move to another owner, and the check before old copies are deleted.
    Parcel,
    /// Consensus on the ring and its new versions.
    Bar,
    /// Gossip.
    Dot,
    /// A refused connection, or a lost message.
    Cross,
}

impl Shape {
    pub fn of(flight: &Flight) -> Self {
        match flight.kind {
            _ if flight.refusal => Self::Cross,
            _ if flight.hint.is_some() => Self::Envelope,
            kind => Self::of_kind(kind),
        }
    }

    pub(super) fn of_kind(kind: MessageKind) -> Self {
        match kind {
            MessageKind::Request
            | MessageKind::Forward
            | MessageKind::Reply
            | MessageKind::Elsewhere => Self::Diamond,
            MessageKind::Write
            | MessageKind::WriteAck
            | MessageKind::Append
            | MessageKind::AppendAck => Self::Pencil,
            MessageKind::Read
            | MessageKind::ReadResult
            | MessageKind::Query
            | MessageKind::Page
            | MessageKind::ReadStamp
            | MessageKind::StampResult
            | MessageKind::Call
            | MessageKind::Return
            | MessageKind::Overloaded
            | MessageKind::Rebuilding => Self::Circle,
            MessageKind::Repair | MessageKind::RepairAck => Self::Plus,
            MessageKind::Handoff
            | MessageKind::HandoffAck
            | MessageKind::Index
            | MessageKind::IndexAck => Self::Envelope,
            MessageKind::Gossip
            | MessageKind::Load
            | MessageKind::Heartbeat
            | MessageKind::HeartbeatAck
            | MessageKind::Wake => Self::Dot,
            MessageKind::SyncRoots
            | MessageKind::SyncLeaves
            | MessageKind::SyncEntries
            | MessageKind::IndexCheck
            | MessageKind::Collect => Self::Triangle,
            MessageKind::Prepare
            | MessageKind::Promise
            | MessageKind::Accept
            | MessageKind::Accepted
            | MessageKind::Preempted
            | MessageKind::Chosen
            | MessageKind::Round
            | MessageKind::RoundVote
            | MessageKind::NeedsConsensus
            | MessageKind::Commit
            | MessageKind::AskHealth
            | MessageKind::Health
            | MessageKind::AskVote
            | MessageKind::Vote
            | MessageKind::TakeOver => Self::Hexagon,
            MessageKind::StreamAsk
            | MessageKind::StreamPart
            | MessageKind::StraysOffer
            | MessageKind::StraysAnswer
            | MessageKind::Copy => Self::Parcel,
            MessageKind::Ahead
            | MessageKind::Behind
            | MessageKind::Topology
            | MessageKind::TopologyAck
            | MessageKind::EpochBallot
            | MessageKind::EpochVote => Self::Bar,
        }
    }

    /// Whether the message is named even outside the request in focus, and beside its value.
    pub fn has_word(self) -> bool {
        matches!(self, Self::Envelope | Self::Plus | Self::Triangle | Self::Hexagon | Self::Parcel)
    }

    /// The shape's corners, in a square from about -1 to 1, and a line drawn inside. Round shapes
    /// have neither.
    pub fn corners(self) -> [&'static [(f64, f64)]; 2] {
        match self {
            Self::Diamond => [&[(0.0, -1.15), (1.15, 0.0), (0.0, 1.15), (-1.15, 0.0)], &[]],
            Self::Pencil => {
                [&[(-1.2, 1.2), (-0.95, 0.2), (0.5, -1.25), (1.25, -0.5), (-0.2, 0.95)], &[]]
            }
            Self::Envelope => [
                &[(-1.25, -0.85), (1.25, -0.85), (1.25, 0.85), (-1.25, 0.85)],
                &[(-1.25, -0.85), (0.0, 0.25), (1.25, -0.85)],
            ],
            Self::Plus => [
                &[
                    (-0.42, -1.15),
                    (0.42, -1.15),
                    (0.42, -0.42),
                    (1.15, -0.42),
                    (1.15, 0.42),
                    (0.42, 0.42),
                    (0.42, 1.15),
                    (-0.42, 1.15),
                    (-0.42, 0.42),
                    (-1.15, 0.42),
                    (-1.15, -0.42),
                    (-0.42, -0.42),
                ],
                &[],
            ],
            Self::Triangle => [&[(0.0, -1.1), (1.1, 0.85), (-1.1, 0.85)], &[]],
            Self::Hexagon => [
                &[(-1.2, 0.0), (-0.6, -1.04), (0.6, -1.04), (1.2, 0.0), (0.6, 1.04), (-0.6, 1.04)],
                &[],
            ],
            Self::Parcel => [
                &[
                    (-1.1, -0.95),
                    (0.3, -0.95),
                    (1.25, 0.0),
                    (0.3, 0.95),
                    (-1.1, 0.95),
                    (-0.45, 0.0),
                ],
                &[],
            ],
            Self::Bar => [&[(-0.75, -0.4), (0.75, -0.4), (0.75, 0.4), (-0.75, 0.4)], &[]],
            Self::Circle | Self::Dot => [&[], &[]],
            Self::Cross => {
                [&[], &[(-0.75, -0.75), (0.75, 0.75), (0.0, 0.0), (0.75, -0.75), (-0.75, 0.75)]]
            }
        }
    }

    /// The radius of a round shape.
    pub fn radius(self) -> Option<f64> {
        match self {
            Self::Circle => Some(1.0),
            Self::Dot => Some(0.55),
            _ => None,
        }
    }

    /// Returns the shape's outline as an SVG path.
    pub fn outline(self, at: Point, size: f64) -> String {
        let mut path = String::new();
        for (number, corners) in self.corners().into_iter().enumerate() {
            for (number, (dx, dy)) in corners.iter().enumerate() {
                path.push(if number == 0 { 'M' } else { 'L' });
                path += &Point::new(at.x + dx * size, at.y + dy * size).to_string();
            }
            if number == 0 && !corners.is_empty() {
                path.push('Z');
            }
        }
        if let Some(radius) = self.radius() {
            let [left, right] = [-radius, radius].map(|r| Point::new(at.x + r * size, at.y));
            let radius = tenths(radius * size);
            path += &format!("M{left}A{radius} {radius} 0 1 1 {right}");
            path += &format!("A{radius} {radius} 0 1 1 {left}Z");
        }
        path
    }
}
