//! Read-only views of a world.

mod about;
mod extent;
mod indexes;
mod past;

pub use extent::Extent;
pub use indexes::{IndexError, IndexStatus};
pub use past::{ItemHistory, ItemState, TableHistory};

use super::QueueStatus;
use super::machines::{Machine, Retired};
use super::time::ScheduledStep;
use super::world::World;
use super::{Clock, Command, Faults, Traffic};
use crate::base::{ClientId, Duration, Incarnation, MessageId, NodeId, RequestId, VirtualTime};
use crate::causality::Stamp;
use crate::data::{TableName, TableSchema};
use crate::partition::{Directory, Partition, PartitionId, ReplicaStatus};
use crate::protocol::{Address, Message, MessageKind};
use crate::ring::{Basis, PreferenceLists, SearchStep, Zone};
use crate::storage::{Held, ItemKey, Store, Version};

/// A message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flight {
    pub message: MessageId,
    pub request: Option<RequestId>,
    pub kind: MessageKind,
    pub from: Address,
    pub to: Address,
    pub sent_at: VirtualTime,
    pub arrives_at: VirtualTime,
    /// Whether this is the notice of the message's refusal, on its way back to the sender: `from`
    /// is the node that is down.
    pub refusal: bool,
    /// The owner for which the receiver is to keep the message's version as a hint.
    pub hint: Option<NodeId>,
}

/// A node's role in the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeRole {
    /// It owns token ranges.
    Member,
    /// It is about to own some.
    Joining,
    /// It was removed, or never became an owner, and may still have data.
    Leaving,
    /// It has left.
    Gone,
    /// It was declared dead, and replaced.
    Replaced,
}

impl NodeRole {
    /// Whether the node has left the cluster permanently.
    pub fn is_over(self) -> bool {
        matches!(self, Self::Gone | Self::Replaced)
    }
}

/// The state of a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeStatus {
    pub node: NodeId,
    pub zone: Zone,
    pub standing: NodeRole,
    pub up: bool,
    /// Number of times that it has started.
    pub incarnation: Incarnation,
    /// Items in its store; while it is down, in its log.
    pub items: usize,
    /// Their size in bytes, as DynamoDB counts.
    pub bytes: u64,
    /// Tombstones in its store.
    pub tombstones: usize,
    /// Records that are not durable yet.
    pub unsynced: usize,
    /// Whether its process is paused.
    pub paused: bool,
    /// Number of messages and other inputs that wait until it resumes.
    pub waiting: usize,
    /// Delay added to each of its messages and disk syncs.
    pub slow_by: Duration,
    pub clock: Clock,
    /// Whether its disk was never lost, or has been rebuilt since.
    pub whole: bool,
    /// Versions that it keeps as hints for other nodes.
    pub hints: usize,
    /// Updates of indexes that have not been acknowledged.
    pub updates: usize,
    /// Requests that it coordinates or has forwarded, and that are not finished.
    pub requests: usize,
    /// Nodes that it suspects; empty while it is down.
    pub suspects: Vec<NodeId>,
    /// Its queue, if it has a capacity.
    pub queue: Option<QueueStatus>,
}

/// One node's copy of an item.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replica {
    pub node: NodeId,
    /// Its position in the preference list; `None` if it is no owner.
    pub place: Option<usize>,
    pub up: bool,
    /// The versions that it holds as an owner.
    pub held: Option<Held>,
    /// The versions that it keeps as hints, each with the intended owner.
    pub hints: Vec<(NodeId, Held)>,
    /// Whether it lacks a version that another node, up or down, has.
    pub stale: bool,
    /// The ballot below which it accepts nothing, if there were consensus rounds about the item.
    pub promised: Option<Stamp>,
    /// The last version that it has accepted in a round, if it does not know that to be chosen.
    pub proposal: Option<Version>,
}

impl World {
    /// Returns all messages and notices of refusals in flight, in no particular order.
    pub fn flights(&self) -> impl Iterator<Item = Flight> {
        self.agenda.queue().iter().filter_map(|(at, happening)| happening.flight(at))
    }

    /// Returns a message in flight, or the notice of its refusal.
    pub fn flight(&self, message: MessageId) -> Option<Flight> {
        self.flights().find(|flight| flight.message == message)
    }

    /// Returns the messages that wait for paused nodes. Their arrival time is the present.
    pub fn waiting_flights(&self) -> impl Iterator<Item = Flight> {
        let nodes = (0..self.config.nodes).map(NodeId);
        let waiting = nodes.flat_map(|node| self.faults.waiting_in_front_of(node));
        waiting.filter_map(|happening| happening.flight(self.now))
    }

    /// Returns the state of every node, by number.
    pub fn node_statuses(&self) -> Vec<NodeStatus> {
        self.machines
            .iter()
            .map(|machine| {
                let store = machine.store();
                NodeStatus {
                    node: machine.id,
                    zone: self.home_zone(machine.id),
                    standing: self.standing(machine),
                    up: machine.is_up,
                    incarnation: machine.log.incarnation(),
                    items: store.item_count(),
                    bytes: store.bytes(),
                    tombstones: store.len() - store.item_count(),
                    unsynced: machine.pending(),
                    paused: self.faults.is_paused(machine.id),
                    waiting: self.faults.waiting_count(machine.id),
                    slow_by: self.faults.slow_by(machine.id),
                    clock: self.faults.clock(machine.id),
                    whole: machine.log.is_whole(),
                    hints: store.hints().len() - store.hints().update_count(),
                    updates: store.hints().update_count(),
                    requests: machine.node.pending_requests(),
                    queue: self.queue(machine.id),
                    suspects: (0..self.config.nodes)
                        .map(NodeId)
                        .filter(|it| machine.node.suspects(*it))
                        .collect(),
                }
            })
            .collect()
    }

    /// Returns the state of a node's queue, if the node has a capacity.
    pub fn queue(&self, node: NodeId) -> Option<QueueStatus> {
        self.queues.get(node.index())?.status(self.now)
    }

    /// Returns the role of every node, by number.
    pub fn standings(&self) -> impl Iterator<Item = NodeRole> {
        self.machines.iter().map(|machine| self.standing(machine))
    }

    fn standing(&self, machine: &Machine) -> NodeRole {
        let topology = self.lists.topology();
        match machine.retired {
            Some(Retired::Left) => NodeRole::Gone,
            Some(Retired::Replaced) => NodeRole::Replaced,
            None if self.lists.owns_any(machine.id) => NodeRole::Member,
            None if topology.leaving.contains(&machine.id) => NodeRole::Leaving,
            None => NodeRole::Joining,
        }
    }

    /// Returns a node's store; while it is down, what is on its disk.
    pub fn store(&self, node: NodeId) -> Option<&Store> {
        Some(self.machines.get(node.index())?.store())
    }

    /// Whether a node's store, with its item counts, equals a replay of its own records. Snapshots
    /// save only the records.
    pub fn store_adds_up(&self, node: NodeId) -> bool {
        let Some(machine) = self.machines.get(node.index()) else { return true };
        let mut replayed = Store::default();
        machine.store().records().for_each(|record| replayed.replay(&record));
        *machine.store() == replayed
    }

    /// Returns the content of a message in flight.
    pub fn message(&self, id: MessageId) -> Option<&Message> {
        self.agenda.steps().find_map(|happening| match happening {
            ScheduledStep::Arrival { id: under_way, message, .. } if *under_way == id => {
                Some(message)
            }
            _ => None,
        })
    }

    /// Returns the messages and bytes sent so far, by kind.
    pub fn traffic(&self) -> &Traffic {
        &self.traffic
    }

    pub fn is_up(&self, node: NodeId) -> bool {
        self.machines.get(node.index()).is_some_and(|machine| machine.is_up)
    }

    /// Returns the copies of an item: those of its owners, in preference-list order, and then those
    /// of other nodes that have one.
    pub fn replicas(&self, key: &ItemKey) -> Vec<Replica> {
        let owners = self.owners(key);
        let mut replicas: Vec<Replica> = self
            .machines
            .in_use()
            .map(|machine| Replica {
                node: machine.id,
                place: owners.iter().position(|owner| *owner == machine.id),
                up: machine.is_up,
                held: machine.store().get(key).cloned(),
                hints: machine
                    .store()
                    .hints()
                    .about(key)
                    .map(|(owner, held)| (owner, held.clone()))
                    .collect(),
                stale: false,
                promised: machine.store().ballots().get(key).and_then(|it| it.promised),
                proposal: machine.store().proposals().of(key).last().cloned(),
            })
            .filter(|replica| {
                replica.place.is_some() || replica.held.is_some() || !replica.hints.is_empty()
            })
            .collect();
        let all = replicas.iter().flat_map(|replica| {
            replica.held.iter().chain(replica.hints.iter().map(|(_, held)| held))
        });
        let merged = all.cloned().reduce(|mut merged, held| {
            merged.join(&held);
            merged
        });
        for replica in &mut replicas {
            replica.stale = replica.place.is_some() && replica.held != merged;
        }
        let rank = |replica: &Replica| (replica.place.is_none(), replica.place, replica.node);
        replicas.sort_by_key(rank);
        replicas
    }

    /// Whether all owners of each item hold the same versions of it, and no other node holds any.
    /// No proposal may be undecided. Hints are not considered.
    pub fn replicas_agree(&self) -> bool {
        self.machines.in_use().all(|machine| {
            machine.store().proposals().is_empty()
                && machine.store().iter().all(|(key, held)| {
                    let owners = self.owners(key);
                    let Some(place) = owners.iter().position(|owner| *owner == machine.id) else {
                        return false;
                    };
                    // It is enough that each owner agrees with the next one, and the last with the
                    // first.
                    let next = &self.machines[owners[(place + 1) % owners.len()].index()];
                    next.retired.is_none() && next.store().get(key) == Some(held)
                })
        })
    }

    /// Returns the faults of the network, the clocks and the processes that are in force.
    pub fn faults(&self) -> &Faults {
        &self.faults
    }

    /// Returns the scheduled commands, earliest first.
    pub fn scheduled(&self) -> Vec<(VirtualTime, &Command)> {
        self.agenda.scheduled()
    }

    /// Returns all hints: the node that keeps it, the intended owner, the item and its versions. In
    /// the order of node, owner and position.
    pub fn hints(&self) -> impl Iterator<Item = (NodeId, NodeId, &ItemKey, &Held)> {
        self.machines.kept().filter(|(_, _, key, _)| !key.is_entry())
    }

    /// Returns all versions that nodes hold, hints not counted, by node and position.
    pub fn stored(&self) -> impl Iterator<Item = (NodeId, &ItemKey, &Held)> {
        self.machines.in_use().flat_map(|machine| {
            machine.store().iter().map(move |(key, held)| (machine.id, key, held))
        })
    }

    /// Returns the clockwise search from an item's position to its owners.
    pub fn walk(&self, key: &ItemKey) -> Vec<SearchStep> {
        self.lists.ring().walk_to_owners(key.position, self.lists.n())
    }

    /// Returns the basis by which ownership changes are planned.
    pub fn basis(&self) -> &Basis {
        &self.lists.topology().basis
    }

    /// Returns the schema of a table, if it was declared.
    pub fn table(&self, name: &TableName) -> Option<&TableSchema> {
        self.tables.get(name)
    }

    /// Returns the tables of users: not the ledger, and of a global table only the home's.
    pub fn tables(&self) -> impl Iterator<Item = &TableSchema> {
        let is_own = |name: &TableName| {
            name.as_str() != TableName::LEDGER
                && (self.replication.is_none() || name.region().is_none())
        };
        self.tables.values().filter(move |schema| is_own(&schema.name))
    }

    /// Returns the number of requests without a response, apart from those of the replication between
    /// regions, for which no client waits.
    pub fn outstanding_count(&self) -> usize {
        self.clients.outstanding(|client| client != ClientId::REPLICATION)
    }

    /// Returns the time of the next happening that a client or a workload waits for: a message, a
    /// sync, or a workload's request. Deadlines, scheduled commands and background work do not
    /// count.
    pub fn next_motion_at(&self) -> Option<VirtualTime> {
        self.agenda.next_motion_at()
    }

    pub fn directory(&self) -> &Directory {
        &self.directory
    }

    /// Returns the nodes that store an item: its preference list, or the nodes of its partition with the
    /// leader first.
    pub fn owners(&self, key: &ItemKey) -> &[NodeId] {
        self.directory.owners(&self.lists, key)
    }

    /// Returns the partitions of a table as a ring, to draw it: each is a range of its leader.
    pub fn ring_of_partitions(&self, table: &TableName) -> Option<PreferenceLists> {
        let ranges: Vec<_> =
            self.directory.of_table(table).map(|it| (it.range.last, &it.nodes[..])).collect();
        let is_ring = !ranges.is_empty() && ranges.is_sorted_by(|one, next| one.0 < next.0);
        is_ring.then(|| self.lists.with_ranges(&ranges))
    }

    /// Returns the replicas of a partition, by node.
    pub fn partition_replicas(&self, id: PartitionId) -> Vec<ReplicaStatus<'_>> {
        self.machines.iter().filter_map(|it| it.node.replica(id, self.reading(it.id))).collect()
    }

    /// Returns the replica of a partition that the directory names as its leader.
    pub fn leader_of(&self, partition: &Partition) -> Option<ReplicaStatus<'_>> {
        self.machines[partition.leader.index()]
            .node
            .replica(partition.id, self.reading(partition.leader))
    }

    /// Returns the partitions with orders, but not those that wait for the restart of a new replica.
    pub(in crate::sim) fn changing_partitions(&self) -> impl Iterator<Item = &Partition> {
        self.directory.unsettled().filter(|it| it.joining.is_none_or(|seat| self.is_up(seat.node)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::{ClusterConfig, Split};

    #[test]
    fn a_scheduled_command_is_listed_and_is_no_motion() {
        let mut world = World::new(ClusterConfig::default()).expect("it works");
        let split = Split { nodes: vec![NodeId(1)], from: Vec::new(), oneway: false };
        let (later, split) = (VirtualTime(5_000), Command::Split(split));
        let command = Box::new(split.clone());
        world.apply(Command::Schedule { at: later, command }).expect("it is possible");
        assert_eq!(world.scheduled(), [(later, &split)]);
        assert_eq!((world.next_at(), world.next_motion_at()), (Some(later), None));
        world.run_until_idle();
        assert_eq!(world.faults().splits().len(), 1);
        assert!(world.scheduled().is_empty());
    }
}
