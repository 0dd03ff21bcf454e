//! The report on the topology.

use std::fmt::Write as _;

use crate::text::counted;
use ringscope_engine::base::NodeId;
use ringscope_engine::ring::{ActiveChange, Epoch};
use ringscope_engine::sim::{NodeRole, World};

/// Reports the present topology, the change in progress, those that wait, and nodes that do not
/// know the present epoch.
pub fn topology(world: &World) -> String {
    let lists = world.preference_lists();
    let topology = lists.topology();
    let mut text = String::new();
    let members: Vec<String> = lists.members().iter().map(NodeId::to_string).collect();
    let _ = writeln!(text, "{}: {}", topology.epoch, members.join(", "));
    if let Some(ActiveChange { change, stage, .. }) = &topology.underway {
        let ranges = 0..lists.ring().vnodes().len();
        let swaps = ranges.filter(|range| lists.planned_swap(*range).is_some()).count();
        let _ = writeln!(
            text,
            "{change}: stage {stage}, {} in transfer",
            counted(swaps, "token range", "token ranges")
        );
    }
    for (_, change) in &topology.queue {
        let _ = writeln!(text, "{change}: queued");
    }
    for status in world.node_statuses() {
        let node = status.node;
        let known = world.node(node).map(|node| node.lists().epoch());
        let is_behind = known.is_some_and(|epoch: Epoch| epoch != topology.epoch);
        let _ = match status.standing {
            NodeRole::Gone => writeln!(text, "{node} has left"),
            NodeRole::Replaced => writeln!(text, "{node} was replaced"),
            NodeRole::Leaving => writeln!(text, "{node} is leaving"),
            NodeRole::Joining => writeln!(text, "{node} is joining"),
            NodeRole::Member if is_behind => {
                writeln!(text, "{node} still uses {}", known.unwrap_or_default())
            }
            NodeRole::Member => Ok(()),
        };
    }
    text
}
