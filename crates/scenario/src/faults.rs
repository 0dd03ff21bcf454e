//! Faults: translation of lines into commands of the engine, and the present faults as lines.

use std::fmt::Write as _;

use super::Line;
use super::log::command_line;
use super::report::counted;
use ringscope_engine::base::{Duration, Error, NodeId, Result, SortedMap, VirtualTime};
use ringscope_engine::sim::{Command, LinkFault, NodeStatus, Split, World};

/// Returns the engine's commands for a line about faults; none for any other line.
pub(super) fn faults(line: &Line) -> Result<Vec<Command>> {
    match line {
        Line::Crash(nodes) => for_each("crash", nodes, Command::Crash),
        Line::Restart(nodes) => for_each("restart", nodes, Command::Restart),
        Line::Pause(nodes) => for_each("pause", nodes, Command::Pause),
        Line::Resume(nodes) => for_each("resume", nodes, Command::Resume),
        Line::Wipe(nodes) => for_each("wipe", nodes, Command::Wipe),
        Line::Slow { node, by } => Ok(vec![Command::Slow { node: *node, by: *by }]),
        Line::Clock { node, skew, drift } => {
            Ok(vec![Command::SetClock { node: *node, skew: *skew, drift_ppm: *drift }])
        }
        Line::Split { nodes, from, oneway } => Ok(vec![Command::Split(Split {
            nodes: nodes.clone(),
            from: from.as_ref().map_or(Vec::new(), |names| names.0.clone()),
            oneway: oneway.unwrap_or(false),
        })]),
        Line::Link { one, other, latency, loss, duplicate, oneway } => {
            let fault = LinkFault {
                latency: latency.unwrap_or_default(),
                loss: loss.unwrap_or(0),
                duplicate: duplicate.unwrap_or(0),
            };
            let between = ends(*one, *other)?;
            Ok(vec![Command::SetLink { between, fault, oneway: oneway.unwrap_or(false) }])
        }
        Line::Heal => Ok(vec![Command::Heal]),
        Line::Abandon => Ok(vec![Command::CrashCoordinators]),
        Line::Date { date, stands } => {
            let (date, stands) = (VirtualTime::ZERO + *date, stands.unwrap_or(false));
            Ok(vec![Command::SetDate { date, stands }])
        }
        Line::Drop(message) => Ok(vec![Command::Drop(*message)]),
        Line::Delay { message, by } => Ok(vec![Command::Delay { message: *message, by: *by }]),
        Line::Duplicate(message) => Ok(vec![Command::Duplicate(*message)]),
        _ => Ok(Vec::new()),
    }
}

/// Returns the same command for each of these nodes.
fn for_each(verb: &str, nodes: &[NodeId], command: fn(NodeId) -> Command) -> Result<Vec<Command>> {
    if nodes.is_empty() {
        return Err(Error::invalid(format!("name one or more nodes, such as: {verb} B C")));
    }
    let again = nodes.iter().enumerate().find(|(at, node)| nodes[..*at].contains(node));
    match again {
        Some((_, node)) => Err(Error::invalid(format!("{node} is named twice: name it once"))),
        None => Ok(nodes.iter().copied().map(command).collect()),
    }
}

/// Returns the two ends of a link, or `None` if every link is meant.
fn ends(one: Option<NodeId>, other: Option<NodeId>) -> Result<Option<(NodeId, NodeId)>> {
    match (one, other) {
        (None, None) => Ok(None),
        (Some(one), Some(other)) => Ok(Some((one, other))),
        _ => Err(Error::invalid(
            "a link connects two nodes, such as: link A B loss=10. Without nodes, the fault \
             applies to all links",
        )),
    }
}

/// Writes a node's faults (other than being down) and its requests in progress, each after a
/// semicolon.
pub(super) fn node_faults(status: &NodeStatus) -> String {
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
        let requests = counted(status.requests, "request", "requests");
        let _ = write!(text, "; {requests} in progress");
    }
    text
}

/// Lists the network preset, the present faults of the network, and what is scheduled, as the
/// commands that would bring them about.
pub(super) fn network(world: &World) -> String {
    let mut text = format!("set network={}\n", world.network());
    let faults = world.faults();
    for split in faults.splits() {
        let _ = writeln!(text, "{split}");
    }
    let links: SortedMap<_, _> = faults.links().map(|(a, b, fault)| ((a, b), fault)).collect();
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
    for (at, command) in world.scheduled() {
        let command = Box::new(command.clone());
        let _ = writeln!(text, "{}", command_line(&Command::Schedule { at, command }));
    }
    text
}
