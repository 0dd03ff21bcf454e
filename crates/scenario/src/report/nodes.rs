//! Reports on the state of each node, on the topology, and on messages.

use std::fmt::Write as _;

use super::backups::remembered;
use super::faults::node_faults;
use crate::text::counted;
use ringscope_engine::base::{NodeId, heap_sort};
use ringscope_engine::protocol::MessageKind;
use ringscope_engine::ring::{ActiveChange, Epoch};
use ringscope_engine::sim::{Count, Flight, NodeRole, World};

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

/// Reports the messages and bytes sent so far, with one line per kind of message.
pub fn traffic(world: &World) -> String {
    let mut text = String::new();
    for kind in MessageKind::all() {
        let Count { messages, bytes } = world.traffic().of(kind);
        if messages > 0 {
            let messages = counted(messages, "message", "messages");
            let _ = writeln!(text, "{kind}: {messages}, {}", counted(bytes, "byte", "bytes"));
        }
    }
    text
}

/// Reports every message in flight, one per line, in order of arrival. Messages that wait for a
/// paused node come last.
pub fn messages(world: &World) -> String {
    let mut under_way: Vec<Flight> = world.flights().collect();
    heap_sort(&mut under_way, |a, b| (a.arrives_at, a.message).cmp(&(b.arrives_at, b.message)));
    let mut text = String::new();
    for flight in under_way {
        let Flight { arrives_at, .. } = flight;
        let _ = writeln!(text, "{}, due at {arrives_at}", message(&flight));
    }
    for flight in world.waiting_flights() {
        let _ = writeln!(text, "{} waits, {} is paused", message(&flight), flight.to);
    }
    match text.is_empty() {
        true => "no messages\n".to_owned(),
        false => text,
    }
}

fn message(Flight { message, request, kind, from, to, refusal, .. }: &Flight) -> String {
    let request = request.map_or(String::new(), |request| format!("{request} "));
    let refused = if *refusal { " refused" } else { "" };
    format!("{message} {request}{from} → {to}: {kind}{refused}")
}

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
