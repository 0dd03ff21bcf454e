//! Reports on the state of each node.

use std::fmt::Write as _;

use super::backups::remembered;
use super::faults::node_faults;
use crate::text::counted;
use ringscope_engine::sim::World;

/// Reports the state of every node, one per line.
pub fn nodes(world: &World) -> String {
    let mut text = String::new();
    for status in world.node_statuses() {
        let state = if status.up { "up" } else { "down" };
        let _ = writeln!(
            text,
            "{} {state}, incarnation {}, {}, {}, {}{}{}",
            status.node,
            status.incarnation.0,
            counted(status.items, "item", "items"),
            counted(status.bytes, "byte", "bytes"),
            counted(status.tombstones, "tombstone", "tombstones"),
            remembered(world, status.node),
            node_faults(&status)
        );
    }
    text
}

/// Reports which nodes each node suspects to be down, one per line.
pub fn views(world: &World) -> String {
    let mut text = String::new();
    for status in world.node_statuses() {
        let names: Vec<String> = status.suspects.iter().map(|node| node.to_string()).collect();
        let _ = match (status.up, names.is_empty()) {
            (false, _) => writeln!(text, "{} is down", status.node),
            (true, true) => writeln!(text, "{} suspects no node", status.node),
            (true, false) => writeln!(text, "{} suspects {}", status.node, names.join(", ")),
        };
    }
    text
}
