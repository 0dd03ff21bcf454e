//! Reports on the partitions of a cluster with leaders.

use std::fmt::Write;

use ringscope_engine::base::{Error, NodeId, Result, tenths};
use ringscope_engine::partition::{Partition, ReplicaRole, ReplicaStatus};
use ringscope_engine::protocol::Capability;
use ringscope_engine::ring::Token;
use ringscope_engine::sim::World;
use ringscope_engine::storage::ItemKey;

/// The entries that are shown of each log.
const SHOWN: u64 = 6;

/// Reports the partitions of a table and its indexes, or of all tables, one per line.
pub fn partitions(world: &World, table: Option<&str>) -> Result<String> {
    world.config().modes.require(Capability::Partitions, "partitions")?;
    let wanted =
        world.directory().all().filter(|it| table.is_none_or(|name| it.table.home() == name));
    let text: String = wanted.map(|partition| summary(world, partition)).collect();
    match table {
        _ if !text.is_empty() => Ok(text),
        Some(table) => Err(Error::not_found(format!("there is no table {table}"))),
        None => Ok("no tables\n".to_owned()),
    }
}

pub fn locate(world: &World, key: &ItemKey) -> Result<String> {
    Ok(format!("{key} at {}\n{}", key.position, summary(world, partition_of(world, key)?)))
}

/// Reports each replica of an item's partition, with the end of its log.
pub fn logs(world: &World, key: &ItemKey) -> Result<String> {
    world.config().modes.require(Capability::Log, "log")?;
    let partition = partition_of(world, key)?;
    let mut text = summary(world, partition);
    for replica in world.partition_replicas(partition.id) {
        let _ = writeln!(text, "{} term {}, {}", replica.node, replica.term, role(world, &replica));
        for (index, entry) in replica.log.since(replica.log.last().index.saturating_sub(SHOWN)) {
            let open = if index > replica.committed { " (not committed)" } else { "" };
            let _ = writeln!(text, "  {index}. term {}: {}{open}", entry.term, entry.content);
        }
    }
    Ok(text)
}

fn partition_of<'a>(world: &'a World, key: &ItemKey) -> Result<&'a Partition> {
    let partition = world.directory().of_item(key);
    partition.ok_or_else(|| Error::not_found(format!("there is no table {}", key.table())))
}

fn summary(world: &World, partition: &Partition) -> String {
    let Partition { id, table, range, leader, term, nodes, load, .. } = partition;
    let percent = |at: Token| tenths(100.0 * at.turn());
    let name = |node: &NodeId| format!("{node}{}", if world.is_up(*node) { "" } else { " (down)" });
    let followers: Vec<String> = nodes.iter().filter(|node| *node != leader).map(name).collect();
    let mut text = format!(
        "{id} {table} {}–{}%: leader {}, term {term}",
        percent(range.first),
        percent(range.last),
        name(leader)
    );
    if !followers.is_empty() {
        let _ = write!(text, "; followers {}", followers.join(", "));
    }
    for node in &partition.lost {
        let _ = write!(text, "; lost on {node}");
    }
    if let Some(leader) = world.leader_of(partition) {
        let _ = write!(text, "; {} bytes", leader.bytes);
    }
    let usage = load.last_second(world.date());
    if usage != Default::default() {
        let (reads, writes) = (usage.units(false), usage.units(true));
        let _ =
            write!(text, "; last second: {reads} RCU, {writes} WCU, {} throttled", usage.throttled);
    }
    text + "\n"
}

fn role(world: &World, replica: &ReplicaStatus<'_>) -> String {
    match replica.role {
        _ if !world.is_up(replica.node) => "down".to_owned(),
        _ if replica.committed == 0 => "waits for a copy".to_owned(),
        ReplicaRole::Leader if replica.old_lease.0 > 0 => {
            format!("leader: the old lease ends in {}", replica.old_lease.readable())
        }
        ReplicaRole::Leader if replica.lease.0 > 0 => {
            format!("leader: its lease ends in {}", replica.lease.readable())
        }
        role if replica.is_asleep => format!("{role}: idle"),
        ReplicaRole::Leader => "leader: no lease".to_owned(),
        role => role.to_string(),
    }
}
