//! The state of a world, gathered for its digest or for a snapshot.

use serde::Serialize;

use super::data::{Numbers, version_of};
use super::exact::{Exact, ExactMachine, ExactRecord, Time};
use super::pool::{Pool, empty_stamp};
use super::streams::readable_streams;
use crate::base::{Digest, Incarnation, NodeId, hash_bytes};
use crate::causality::{Dot, HybridTime, Stamp};
use crate::data::TableName;
use crate::sim::machines::Machine;
use crate::sim::protocols::SavedMemory;
use crate::sim::wire::bytes::steps;
use crate::sim::{ClusterConfig, SampleData, World};
use crate::storage::{Held, ItemKey, Record, Version};

pub(super) struct GatheredState<'a> {
    /// All versions, each once.
    pub versions: &'a [(&'a ItemKey, &'a Version)],
    /// The version numbers of each backup's rows.
    pub backups: &'a [Numbers],
    /// Part 2.
    pub exact: &'a [u8],
}

impl GatheredState<'_> {
    /// Gathers the state of a world, and passes it to `take`.
    pub fn with<T>(world: &World, take: fn(&World, &GatheredState<'_>) -> T) -> T {
        let archive = &world.archive;
        let rows = archive.backups().iter().map(|backup| {
            let rows = backup.content.iter().flat_map(|content| content.rows.iter());
            rows.map(|row| version_of(&backup.schema.name, Some(&backup.schema), row)).collect()
        });
        let of_jobs = archive.jobs().iter().map(|job| {
            let (table, rows) = job.rows()?;
            Some(rows.iter().map(|row| version_of(table, world.tables.get(table), row)).collect())
        });
        let of_jobs = of_jobs.map(Option::unwrap_or_default);
        let rows: Vec<Vec<(ItemKey, Version)>> = rows.chain(of_jobs).collect();
        let mut pool = Pool::default();
        rows.iter().for_each(|rows| pool.add(rows.iter().map(|(key, version)| (key, version))));
        world.machines.iter().for_each(|machine| add(machine, &mut pool));
        let (versions, places) = pool.settle();
        let (backups, others) = places.split_at(archive.backups().len());
        let exact = postcard::to_vec(&world.exact(others.iter().cloned()));
        let exact = exact.expect("a world can be encoded");
        take(world, &GatheredState { versions: &versions, backups, exact: &exact })
    }

    /// Returns the digest of the state. It is computed from the live types, so the encoding of
    /// part 1 has no effect on it.
    pub fn digest(&self, world: &World) -> Digest {
        let mut bytes = Vec::new();
        // The sample data is among the items.
        encode(&ClusterConfig { data: SampleData::None, ..world.config }, &mut bytes);
        encode(&(world.date(), world.archive.begun(), self.backups), &mut bytes);
        encode(&world.tables.values().collect::<Vec<_>>(), &mut bytes);
        encode(&self.versions, &mut bytes);
        for backup in world.archive.backups() {
            let about = (backup.id, &backup.name, backup.created, backup.content.is_some());
            encode(&(about, &backup.schema), &mut bytes);
        }
        for closed in readable_streams(world) {
            encode(&(&closed.schema, closed.stream), &mut bytes);
            closed.log.changes().for_each(|change| encode(change, &mut bytes));
        }
        for (table, log) in world.streams.iter() {
            encode(&(table, log.opened()), &mut bytes);
            log.changes().for_each(|change| encode(change, &mut bytes));
        }
        for table in world.replication().iter().flat_map(|replication| replication.tables()) {
            encode(&(&table.name, table.consistency, table.witness), &mut bytes);
            for replica in &table.replicas {
                encode(&(replica.region, replica.added, replica.is_filled), &mut bytes);
            }
        }
        bytes.extend_from_slice(self.exact);
        Digest::of(&bytes)
    }
}

fn encode(value: &impl Serialize, bytes: &mut Vec<u8>) {
    postcard::to_extend(value, bytes).expect("a world can be encoded");
}

impl World {
    /// Returns part 2. `places` are those of jobs, and then those of machines.
    pub(super) fn exact(&self, mut places: impl Iterator<Item = Numbers>) -> Exact {
        let mut next = || places.next().expect("every place was added");
        let jobs = self.archive.jobs().iter();
        let jobs = jobs.map(|job| (job.clone().with_rows(Vec::new()), steps(next()))).collect();
        let facts: Vec<Vec<Record>> =
            self.machines.iter().map(|machine| machine.store().facts().collect()).collect();
        let records = without_repeats(facts.iter().flatten());
        let index = |record: &Record| {
            let at = records.binary_search_by(|other| name(other).cmp(&name(record)));
            at.expect("every record of a store is among the distinct ones") as u32
        };
        let facts = facts.iter().map(|facts| {
            let mut facts: Vec<u32> = facts.iter().map(index).collect();
            facts.sort();
            steps(facts)
        });
        let machines = self.machines.iter().zip(facts);
        let machines =
            machines.map(|(machine, facts)| exact_machine(machine, facts, &mut next)).collect();
        Exact {
            config: self.config,
            replication: self.replication.clone(),
            time: (!self.calendar.is_unset())
                .then_some(Time { now: self.now, calendar: self.calendar }),
            network: self.network.clone(),
            faults: self.faults.clone(),
            gateway: self.gateway.clone(),
            directory: self.directory.clone(),
            next_request: self.next_request,
            next_message: self.next_message,
            next_event: self.trace.end(),
            trace_hash: self.trace.hash(),
            records: records.into_iter().cloned().collect(),
            machines,
            operator_requests: self.operator_requests.clone(),
            home: self.home,
            queues: self.queues.clone(),
            clients: self.clients.0.clone(),
            retrying: self.retrying.clone(),
            queue: self
                .agenda
                .queue()
                .to_sorted()
                .into_iter()
                .map(|(at, h)| (at, h.clone()))
                .collect(),
            alarms: self.agenda.alarms.iter().collect(),
            timers: self.agenda.timers.iter().collect(),
            traffic: self.traffic.clone(),
            jobs,
            undecided: self.streams.values().map(|log| log.undecided.clone()).collect(),
            transactions: self.transactions.clone(),
        }
    }
}

/// Returns all versions of an item, newest first.
fn all<'a>(
    (key, held): (&'a ItemKey, &'a Held),
) -> impl Iterator<Item = (&'a ItemKey, &'a Version)> {
    held.versions().iter().rev().map(move |version| (key, version))
}

/// Returns the versions that a machine holds.
pub(super) fn held(machine: &Machine) -> impl Iterator<Item = (&ItemKey, &Version)> {
    machine.store().iter().flat_map(all)
}

/// Adds the places of a machine: its versions, its proposals, its hints for each owner, its change
/// log, and each record that is not durable. [`exact_machine`] relies on this order.
fn add<'a>(machine: &'a Machine, pool: &mut Pool<'a>) {
    pool.add(held(machine));
    let store = machine.store();
    pool.add(store.proposals().iter());
    for owner in store.hints().owners() {
        pool.add(store.hints().of(owner).flat_map(all));
    }
    let past = store.changes().iter();
    pool.add(past.flat_map(|(key, past)| past.iter().rev().map(move |version| (key, version))));
    for record in machine.node.appended() {
        pool.add(record.key().zip(record.version()).into_iter());
    }
}

/// Returns a machine with the version numbers of these places.
fn exact_machine(
    machine: &Machine,
    facts: Vec<u32>,
    next: &mut impl FnMut() -> Numbers,
) -> ExactMachine {
    let (own, proposals) = (steps(next()), steps(next()));
    let hints = machine.store().hints().owners();
    let hints = hints.map(|owner| (owner, steps(next()))).collect();
    let past = steps(next());
    let pending =
        machine.node.appended().into_iter().map(|record| match (next().first(), record) {
            (Some(at), Record::Own { .. }) => ExactRecord::Own(*at),
            (Some(at), Record::Hint { owner, .. }) => ExactRecord::Hint(*owner, *at),
            (Some(at), Record::Past { .. }) => ExactRecord::Past(*at),
            (Some(at), Record::Proposed { .. }) => ExactRecord::Proposed(*at),
            (_, other) => ExactRecord::Other(other.clone()),
        });
    ExactMachine {
        own,
        proposals,
        hints,
        past,
        facts,
        pending: pending.collect(),
        durable: machine.log.durable().0,
        incarnation: machine.log.incarnation(),
        disk: machine.log.disk_state(),
        retired: machine.retired,
        syncing: machine.syncing,
        is_restored: machine.is_restored,
        memory: SavedMemory::of(&*machine.node),
        is_up: machine.is_up,
    }
}

#[cfg(doc)]
use crate::storage::Store;

/// Returns the name of a record: its item, its kind, the node that it is about, and its versions.
/// No two different facts of a store ([`Store::facts`]) have the same name.
fn name(record: &Record) -> (Option<&ItemKey>, u8, Option<NodeId>, Option<Stamp>, &[Dot]) {
    let key = record.key();
    match record {
        Record::Own { version, .. } => (key, 0, None, Some(version.stamp), &[]),
        Record::Hint { owner, version, .. } => (key, 1, Some(*owner), Some(version.stamp), &[]),
        // Not among the facts of a store, so its versions need no name.
        Record::HandedOver { owner, .. } => (key, 2, Some(*owner), None, &[]),
        Record::Collected { stamp, .. } => (key, 3, None, Some(*stamp), &[]),
        Record::Floor(time) => (key, 4, None, Some(Stamp { time: *time, ..number(0) }), &[]),
        Record::Topology(lists) => (key, 5, None, Some(number(lists.epoch().0.into())), &[]),
        Record::EpochBallot { follows, acceptor } => {
            let ballots = [acceptor.highest(), acceptor.accepted().map(|(ballot, _)| *ballot)];
            let [highest, accepted] = ballots.map(|ballot| {
                ballot.map_or((0, NodeId(0)), |ballot| (ballot.number, ballot.proposer))
            });
            let dot = Dot {
                node: accepted.1,
                incarnation: Incarnation(follows.0),
                counter: accepted.0 as u32,
            };
            let time = HybridTime::of_clock(highest.0);
            (key, 6, Some(highest.1), Some(Stamp { time, dot }), &[])
        }
        Record::Streamed(epoch) => (key, 7, None, Some(number(epoch.0.into())), &[]),
        Record::Dropped { dots, .. } => (key, 8, None, None, dots),
        Record::Promised { ballot, .. } => (key, 9, None, Some(*ballot), &[]),
        Record::Accepted { ballot, .. } => (key, 10, None, Some(*ballot), &[]),
        Record::Indexed { definition, filled, .. } => {
            let filled = NodeId(u16::from(*filled));
            (key, 11, Some(filled), Some(number(*definition)), &[])
        }
        Record::Discarded(table) => (key, 12, None, Some(number(hash(table))), &[]),
        Record::Keeps { table, since } => {
            let (hash, is_kept) = (hash(table), NodeId(u16::from(since.is_some())));
            let incarnation = Incarnation((hash >> 32) as u32);
            let dot = Dot { node: NodeId(0), incarnation, counter: hash as u32 };
            let time = since.unwrap_or_default();
            (key, 13, Some(is_kept), Some(Stamp { time, dot }), &[])
        }
        Record::Past { version, .. } => (key, 14, None, Some(version.stamp), &[]),
        Record::Proposed { version, .. } => (key, 16, None, Some(version.stamp), &[]),
        Record::Released { ballot, .. } => (key, 17, None, Some(*ballot), &[]),
        Record::Trimmed(time) => (key, 15, None, Some(Stamp { time: *time, ..number(0) }), &[]),
    }
}

fn hash(table: &TableName) -> u64 {
    hash_bytes(table.as_str().as_bytes())
}

/// Puts a number into a stamp, for records that have no stamp of their own.
fn number(number: u64) -> Stamp {
    Stamp { time: HybridTime::of_clock(number), ..empty_stamp() }
}

/// Returns every distinct record once, sorted by name.
fn without_repeats<'a>(records: impl Iterator<Item = &'a Record>) -> Vec<&'a Record> {
    let mut records: Vec<&Record> = records.collect();
    records.sort_by(|one, other| name(one).cmp(&name(other)));
    records.dedup_by(|a, b| name(a) == name(b));
    records
}
