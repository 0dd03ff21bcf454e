//! Reports on the state of each node, on the topology, on messages and on faults.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use super::backups::remembered;
use ringscope_engine::base::{Duration, counted, joined};
use ringscope_engine::protocol::MessageKind;
use ringscope_engine::ring::{ActiveChange, Epoch};
use ringscope_engine::sim::{Command, Count, Flight, NodeRole, NodeStatus, QueueStatus, World};
use ringscope_syntax::command_line;

/// Reports the state of every node, one per line.
pub fn nodes(world: &World) -> String {
    let mut text = String::new();
    for status in world.node_statuses() {
        let state = match status.standing {
            NodeRole::Gone => "removed",
            NodeRole::Replaced => "replaced",
            _ if status.up => "up",
            _ => "down",
        };
        let _ = writeln!(
            text,
            "{} {state}, incarnation {}, {}, {}, {}{}{}",
            status.node,
            status.incarnation.0,
            counted(status.items, "item"),
            counted(status.bytes, "byte"),
            counted(status.tombstones, "tombstone"),
            remembered(world, status.node),
            node_faults(&status)
        );
    }
    text
}

/// Reports which nodes each node suspects to be down, one per line.
pub fn views(world: &World) -> String {
    let mut text = String::new();
    for status in world.node_statuses().iter().filter(|it| !it.standing.is_over()) {
        let suspects = joined(&status.suspects, ", ");
        let _ = match (status.up, suspects.is_empty()) {
            (false, _) => writeln!(text, "{} is down", status.node),
            (true, true) => writeln!(text, "{} suspects no node", status.node),
            (true, false) => writeln!(text, "{} suspects {suspects}", status.node),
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
            let messages = counted(messages, "message");
            let _ = writeln!(text, "{kind}: {messages}, {}", counted(bytes, "byte"));
        }
    }
    text
}

/// Reports every message in flight, one per line, in order of arrival. Messages that wait for a
/// paused node come last.
pub fn messages(world: &World) -> String {
    let mut under_way: Vec<Flight> = world.flights().collect();
    under_way.sort_by_key(|it| (it.arrives_at, it.message));
    let mut text = String::new();
    for flight in under_way {
        let _ = writeln!(text, "{}, due at {}", message(&flight), flight.arrives_at);
    }
    for flight in world.waiting_flights() {
        let _ = writeln!(text, "{} waits, {} is paused", message(&flight), flight.to);
    }
    text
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
    let _ = writeln!(text, "{}: {}", topology.epoch, joined(lists.members(), ", "));
    if let Some(ActiveChange { change, stage, .. }) = &topology.underway {
        let ranges = 0..lists.ring().vnodes().len();
        let swaps = ranges.filter(|range| lists.planned_swap(*range).is_some()).count();
        let _ = writeln!(
            text,
            "{change}: stage {stage}, {} in transfer",
            counted(swaps, "token range")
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

/// Writes a node's faults (other than being down), its requests in progress and its queue, each after a
/// semicolon.
fn node_faults(status: &NodeStatus) -> String {
    let mut text = String::new();
    if status.paused {
        let _ = write!(text, "; paused, {} waiting", status.waiting);
    }
    if status.slow_by > Duration::default() {
        let _ = write!(text, "; slow by {}", status.slow_by.readable());
    }
    if !status.clock.is_right() {
        let _ = write!(text, "; {}", status.clock);
    }
    if !status.whole {
        text += "; lost its disk";
    }
    if status.requests > 0 {
        let requests = counted(status.requests, "request");
        let _ = write!(text, "; {requests} in progress");
    }
    text + &queue(status.queue)
}

/// Writes the state of a node's queue after a semicolon, if the node has a capacity.
pub(super) fn queue(status: Option<QueueStatus>) -> String {
    let Some(QueueStatus { capacity, busy_percent, waiting, refused, skipped, .. }) = status else {
        return String::new();
    };
    let mut text = format!("; capacity {capacity}, {busy_percent}% busy, queue {waiting}");
    for (count, fate) in [(refused, "refused"), (skipped, "skipped")] {
        if count > 0 {
            let _ = write!(text, ", {count} {fate} so far");
        }
    }
    text
}

/// Lists the network preset, the present faults of the network and of requests, and what is scheduled, as the
/// commands that would bring them about.
pub fn network(world: &World) -> String {
    let mut text = format!("set network={}\n", world.network());
    let faults = world.faults();
    for split in faults.splits() {
        let _ = writeln!(text, "{split}");
    }
    let links: BTreeMap<_, _> = faults.links().map(|(a, b, fault)| ((a, b), fault)).collect();
    for ((a, b), fault) in links.iter() {
        // A fault that is the same in both directions is one command.
        let same_back = links.get(&(*b, *a)) == Some(fault);
        if !same_back || a < b {
            let (between, oneway) = (Some((*a, *b)), !same_back);
            let _ = writeln!(text, "{}", Command::SetLink { between, fault: *fault, oneway });
        }
    }
    if !faults.everywhere().is_none() {
        let _ = writeln!(text, "link{}", faults.everywhere());
    }
    for (region, fault) in world.replication().into_iter().flat_map(|it| it.links().faults()) {
        let _ = writeln!(text, "{}", Command::SetRegionFault(*region, *fault));
    }
    for rule in world.gateway().rules() {
        let _ = writeln!(text, "{rule}");
    }
    for copy in world.gateway().stale() {
        let state = if copy.is_for_one_read { "# one read will be stale after: " } else { "" };
        let _ = writeln!(text, "{state}{}", copy.cause);
    }
    for (at, command) in world.scheduled() {
        let command = Box::new(command.clone());
        let _ = writeln!(text, "{}", command_line(&Command::Schedule { at, command }));
    }
    text
}
