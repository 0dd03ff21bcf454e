//! The selection, of which there is at most one on the page.

use ringscope_engine::base::{MessageId, NodeId, RequestId};
use ringscope_engine::sim::{Command, EventKind};
use ringscope_engine::storage::ItemKey;

/// The node, item, message or request that was clicked or opened by keyboard.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Selection {
    Node(NodeId),
    Item(ItemKey),
    Message(MessageId),
    Request(RequestId),
}

impl Selection {
    /// The selected node, if any.
    pub fn node(&self) -> Option<NodeId> {
        match self {
            Selection::Node(node) => Some(*node),
            _ => None,
        }
    }

    /// The selected message, if any.
    pub fn message(&self) -> Option<MessageId> {
        match self {
            Selection::Message(message) => Some(*message),
            _ => None,
        }
    }
}

/// Returns what to select for an event: its message, its request, or its node.
pub fn selection(kind: &EventKind) -> Option<Selection> {
    if let Some(message) = message_of(kind) {
        return Some(Selection::Message(message));
    }
    if let Some(request) = kind.request() {
        return Some(Selection::Request(request));
    }
    node_of(kind).map(Selection::Node)
}

pub fn message_of(kind: &EventKind) -> Option<MessageId> {
    match kind {
        EventKind::Duplicated { copy: message, .. }
        | EventKind::Sent { message, .. }
        | EventKind::Delivered { message, .. }
        | EventKind::Refused { message, .. }
        | EventKind::Lost { message, .. }
        | EventKind::Held { message, .. }
        | EventKind::Delayed { message, .. } => Some(*message),
        _ => None,
    }
}

/// The node whose lane shows an event that is not about a message.
pub fn node_of(kind: &EventKind) -> Option<NodeId> {
    match kind {
        EventKind::Noted { node, .. }
        | EventKind::Synced { node, .. }
        | EventKind::Crashed { node, .. }
        | EventKind::Restarted { node, .. }
        | EventKind::Resumed { node, .. }
        | EventKind::ClockSet { node, .. }
        | EventKind::Wiped { node, .. }
        | EventKind::TornRecordCut { node } => Some(*node),
        EventKind::Commanded(command) => match **command {
            Command::Crash(node)
            | Command::Restart(node)
            | Command::Pause(node)
            | Command::Resume(node)
            | Command::Slow { node, .. }
            | Command::SetClock { node, .. }
            | Command::Wipe(node) => Some(node),
            _ => None,
        },
        _ => None,
    }
}
