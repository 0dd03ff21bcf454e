//! The nodes of the cluster when a snapshot was taken, in a few bytes, for the small picture in the
//! list.

use serde::{Deserialize, Serialize};

use crate::text;
use crate::text::counts;
use ringscope_engine::base::NodeId;
use ringscope_engine::sim::{NodeStatus, World};

/// The small picture shows at most this many nodes.
const MAX_NODES: usize = 128;

/// State of a node in the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PictureState {
    Up,
    /// Up, but suspected by another node that is up.
    Suspected,
    /// Up, but its process is paused and handles nothing.
    Paused,
    Down,
}

/// A node in the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PictureNode {
    pub node: NodeId,
    pub state: PictureState,
    /// Bytes that it stores, relative to the node that stores most, which has 255.
    pub share: u8,
}

/// Returns the nodes that have not left the cluster, by node number.
pub fn picture_nodes(world: &World) -> Vec<PictureNode> {
    let mut statuses = world.node_statuses();
    statuses.retain(|status| !status.standing.is_over());
    let most = statuses.iter().map(|status| status.bytes).max().unwrap_or(0).max(1);
    let share = |bytes: u64| (bytes as u128 * 255 / u128::from(most)) as u8;
    let seat = |status: &NodeStatus| PictureNode {
        node: status.node,
        state: state(status, &statuses),
        share: share(status.bytes),
    };
    statuses.iter().take(MAX_NODES).map(seat).collect()
}

fn state(status: &NodeStatus, all: &[NodeStatus]) -> PictureState {
    if !status.up {
        PictureState::Down
    } else if status.paused {
        PictureState::Paused
    } else if all.iter().any(|other| other.suspects.contains(&status.node)) {
        PictureState::Suspected
    } else {
        PictureState::Up
    }
}

/// Describes the picture in words, for screen readers.
pub fn words(nodes: &[PictureNode]) -> String {
    let mut text = counts::nodes(nodes.len());
    for (state, word) in [
        (PictureState::Down, text!("down")),
        (PictureState::Paused, text!("paused")),
        (PictureState::Suspected, text!("suspected")),
    ] {
        let matching = nodes.iter().filter(|seat| seat.state == state);
        let names: Vec<String> = matching.map(|seat| seat.node.to_string()).collect();
        if !names.is_empty() {
            text += &format!(", {} {word}", names.join(" "));
        }
    }
    text
}
