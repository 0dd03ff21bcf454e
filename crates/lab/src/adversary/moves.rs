//! The moves, and the points of a run at which they are possible.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::{Label, MoveKind};
use ringscope_engine::base::{Duration, MessageId, NodeId};
use ringscope_engine::protocol::{Address, MessageKind};
use ringscope_engine::sim::{Command, Skew, Split, World};

/// The error of a wrong clock, in microseconds.
const SKEW_US: i64 = 5_000_000;

/// A message, apart from its content.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Hop {
    pub kind: MessageKind,
    pub from: Address,
    pub to: Address,
    /// The number of like messages before it at the same point.
    pub twin: u8,
}

/// A fault that the adversary causes or ends. Moves at the same point are made in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Move {
    Delay(Hop),
    Drop(Hop),
    /// The message arrives on time, and again after a delay.
    Duplicate(Hop),
    Heal,
    /// A crash and a restart at once.
    Reboot(NodeId),
    Crash(NodeId),
    /// Partitions the network between this node and all others.
    Isolate(NodeId),
    Pause(NodeId),
    ClockAhead(NodeId),
    ClockBehind(NodeId),
    Wipe(NodeId),
    Restart(NodeId),
    Resume(NodeId),
}

/// A point of a run. It has no time and no message number, so that it is found again in a run with
/// other moves, fewer requests or other latencies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Point {
    /// A client is about to send this request.
    Before(Label),
    /// A message was just sent, for the `repeat`th time after the first.
    Sent { request: Option<Label>, hop: Hop, repeat: usize },
    /// The cluster is about to recover and rest.
    Rest,
    /// In a game, time stands still before new messages arrive. Turns count from 1.
    Turn(u16),
}

/// The moves of a run, in their order.
pub type Attack = Vec<(Point, Move)>;

/// Makes a move on a node, or on a message.
type MoveOn<T> = fn(T) -> Move;

impl Move {
    /// The moves on a node, with their verbs in files and links.
    pub const ON_NODES: [(&str, MoveOn<NodeId>); 9] = [
        ("crash", Self::Crash),
        ("restart", Self::Restart),
        ("reboot", Self::Reboot),
        ("isolate", Self::Isolate),
        ("pause", Self::Pause),
        ("resume", Self::Resume),
        ("ahead", Self::ClockAhead),
        ("behind", Self::ClockBehind),
        ("wipe", Self::Wipe),
    ];
    pub const ON_MESSAGES: [(&str, MoveOn<Hop>); 3] =
        [("delay", Self::Delay), ("drop", Self::Drop), ("duplicate", Self::Duplicate)];

    pub fn verb(self) -> &'static str {
        let on_node = Self::ON_NODES.iter().find(|(_, on)| self.node().map(on) == Some(self));
        on_node.map_or(if self == Self::Heal { "heal" } else { self.kind().name() }, |it| it.0)
    }

    /// Returns the same move on another message. A move on a node stays.
    pub fn on_message(self, hop: Hop) -> Self {
        let found = Self::ON_MESSAGES.iter().find(|(verb, _)| *verb == self.verb());
        found.map_or(self, |(_, on)| on(hop))
    }

    /// Returns the same move on another node. A move on a message stays.
    pub fn on_node(self, node: NodeId) -> Self {
        let found = Self::ON_NODES.iter().find(|(verb, _)| *verb == self.verb());
        found.map_or(self, |(_, on)| on(node))
    }

    pub fn kind(self) -> MoveKind {
        match self {
            Self::Delay(_) => MoveKind::Delay,
            Self::Drop(_) => MoveKind::Drop,
            Self::Crash(_) | Self::Restart(_) => MoveKind::Crash,
            Self::Isolate(_) | Self::Heal => MoveKind::Partition,
            Self::Pause(_) | Self::Resume(_) => MoveKind::Pause,
            Self::ClockAhead(_) | Self::ClockBehind(_) => MoveKind::Clock,
            Self::Wipe(_) => MoveKind::Wipe,
            Self::Duplicate(_) => MoveKind::Duplicate,
            Self::Reboot(_) => MoveKind::Reboot,
        }
    }

    pub fn hop(self) -> Option<Hop> {
        match self {
            Self::Delay(hop) | Self::Drop(hop) | Self::Duplicate(hop) => Some(hop),
            _ => None,
        }
    }

    pub fn node(self) -> Option<NodeId> {
        use Move::{ClockAhead, ClockBehind, Crash, Isolate, Pause, Reboot, Restart, Resume, Wipe};
        match self {
            Crash(node) | Isolate(node) | Pause(node) | ClockAhead(node) | ClockBehind(node)
            | Wipe(node) | Reboot(node) | Restart(node) | Resume(node) => Some(node),
            Self::Delay(_) | Self::Drop(_) | Self::Duplicate(_) | Self::Heal => None,
        }
    }

    /// Whether it ends a fault.
    pub fn is_recovery(self) -> bool {
        matches!(self, Self::Restart(_) | Self::Resume(_) | Self::Heal)
    }

    /// Returns its first command. `message` is the number of its message, if it has one.
    pub(super) fn command(self, message: MessageId, delay: Duration) -> Command {
        let clock = |node, us| Command::SetClock { node, skew: Some(Skew(us)), drift_ppm: None };
        match self {
            Self::Delay(_) => Command::Delay { message, by: delay },
            Self::Drop(_) => Command::Drop(message),
            Self::Heal => Command::Heal,
            Self::Duplicate(_) => Command::Duplicate(message),
            Self::Crash(node) | Self::Reboot(node) => Command::Crash(node),
            Self::Isolate(node) => {
                Command::Split(Split { nodes: vec![node], from: Vec::new(), oneway: false })
            }
            Self::Pause(node) => Command::Pause(node),
            Self::ClockAhead(node) => clock(node, SKEW_US),
            Self::ClockBehind(node) => clock(node, -SKEW_US),
            Self::Wipe(node) => Command::Wipe(node),
            Self::Restart(node) => Command::Restart(node),
            Self::Resume(node) => Command::Resume(node),
        }
    }
}

impl Point {
    /// Returns the moves on nodes that are worth trying here. `nodes` store the data of the run.
    ///
    /// Within a request, a pause or a partition would only repeat what delays and drops do.
    pub(super) fn moves(self, world: &World, nodes: &[NodeId]) -> Vec<Move> {
        use Move::{ClockAhead, ClockBehind, Crash, Isolate, Pause, Reboot, Wipe};
        let mut moves = recoveries(world);
        match self {
            Self::Before(_) | Self::Rest | Self::Turn(_) => {
                for fault in [Crash, Isolate, Pause, ClockAhead, ClockBehind, Wipe, Reboot] {
                    moves.extend(nodes.iter().copied().map(fault));
                }
            }
            Self::Sent { hop, .. } => {
                match (hop.from, hop.to) {
                    (Address::Node(sender), _) => {
                        moves.extend([Crash, Wipe, Reboot].map(|fault| fault(sender)))
                    }
                    // A node without the data may still give a write its timestamp.
                    (_, Address::Node(entry)) if !nodes.contains(&entry) => {
                        moves.extend([ClockAhead(entry), ClockBehind(entry)]);
                    }
                    _ => {}
                }
            }
        }
        moves
    }
}

/// Returns the moves after which all nodes run, and reach each other.
pub fn recoveries(world: &World) -> Vec<Move> {
    let of_node = |node| match world.is_up(node) {
        true => world.faults().is_paused(node).then_some(Move::Resume(node)),
        false => Some(Move::Restart(node)),
    };
    let heal = (!world.faults().network_is_sound()).then_some(Move::Heal);
    heal.into_iter().chain((0..world.config().nodes).map(NodeId).filter_map(of_node)).collect()
}

impl fmt::Display for Hop {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} from {} to {}", self.kind, self.from, self.to)
    }
}
