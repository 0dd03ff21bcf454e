//! The rate of requests that a cluster can serve, if their keys are spread evenly.

use std::collections::BTreeMap;

use super::{has_capacity, queues};
use crate::item::is_running;
use crate::session::PageSession;
use crate::text;
use crate::text::counts::{self, grouped};
use ringscope_engine::base::NodeId;
use ringscope_engine::protocol::{Capability, QuorumMode};
use ringscope_engine::sim::{Workload, World};

/// The capacity that nodes get if they have none. Single requests can still be seen in a queue.
pub(super) const CAPACITY: u32 = 100;

/// Returns about how many requests of a workload all members can serve in a second.
pub(super) fn of_members(world: &World, workload: &Workload) -> u32 {
    of_nodes(world, workload, |_| true)
}

/// The same for the nodes that are running.
pub(super) fn of_running(world: &World, workload: &Workload) -> u32 {
    of_nodes(world, workload, |node| is_running(world, node))
}

fn of_nodes(world: &World, workload: &Workload, counts: impl Fn(NodeId) -> bool) -> u32 {
    let (lists, config) = (world.preference_lists(), world.config());
    let capacity = |node: NodeId| match has_capacity(world) {
        true => world.queue(node).map_or(0.0, |it| f64::from(it.capacity)),
        false => f64::from(CAPACITY),
    };
    let nodes = Vec::from_iter(lists.members().iter().copied().filter(|it| counts(*it)));
    let (n, all) = (f64::from(config.n), nodes.iter().map(|it| capacity(*it)).sum::<f64>());
    let mut zones: BTreeMap<_, f64> = BTreeMap::new();
    nodes.iter().for_each(|it| *zones.entry(lists.ring().zone(*it)).or_default() += capacity(*it));
    let part_running = nodes.len() as f64 / lists.members().len() as f64;
    let operations = if !world.has(Capability::Quorums) {
        // A new table has its partitions on few nodes.
        all / lists.members().len() as f64 * n
    } else if config.modes.quorum == QuorumMode::Sloppy && part_running < 1.0 {
        // Other nodes stand in for those that are down.
        all * n / n.min(nodes.len() as f64)
    } else if config.layout.zones().is_given() && is_one_per_zone(world) {
        n * zones.values().copied().fold(all, f64::min)
    } else {
        // The work of a node that is down goes to no other.
        all / part_running
    };
    ((operations / world.operations_per_request(workload)) as u32).clamp(1, Workload::MAX_RATE / 2)
}

/// Whether each zone has one replica of each item.
fn is_one_per_zone(world: &World) -> bool {
    let lists = world.preference_lists();
    let zones = lists.members().iter().map(|it| (lists.ring().zone(*it), ()));
    BTreeMap::from_iter(zones).len() == lists.n()
}

/// Says where the limit of the slider comes from. None without capacities, and with leaders.
pub fn words(session: &PageSession) -> Option<String> {
    let world = session.world();
    let workload = &super::controls::main_workload(world)?.workload;
    let absent = Vec::from_iter(queues(world).map(|it| it.0).filter(|it| !is_running(world, *it)));
    let (n, limit) = (world.config().n, grouped(of_running(world, workload) as usize));
    (has_capacity(world) && world.has(Capability::Quorums)).then(|| match () {
        () if !absent.is_empty() => text!(
            "Without {nodes}, and with even load, the other nodes can serve {limit} requests/s.",
            nodes = counts::names(&absent),
            limit
        ),
        () if super::target::is_stored(workload) => {
            text!("With even load, the nodes can serve about {limit} requests/s.", limit)
        }
        () => text!(
            "With N = {n} replicas for each request and even load, the nodes can serve {limit} requests/s.",
            n,
            limit
        ),
    })
}
