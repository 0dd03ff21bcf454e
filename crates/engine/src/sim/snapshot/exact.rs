//! Part 2 of a snapshot: what the same engine needs besides the data to continue bit for bit.
//!
//! It consists of live types in `postcard`'s encoding, which refer to versions by their numbers in
//! part 1.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::data::{Data, rows_of};
use super::pool::empty_stamp;
use crate::backup::{Archive, Job};
use crate::base::{Digest, EventSeq, Incarnation, MessageId, NodeId, RequestId, VirtualTime};
use crate::global::Replication;
use crate::partition::Directory;
use crate::protocol::{Address, Body, ClientRequest, NodeSettings, Tables};
use crate::ring::{ChangeId, OperatorRequest};
use crate::sim::clients::{Client, Clients};
use crate::sim::gateway::Gateway;
use crate::sim::machines::{Machine, Retired};
use crate::sim::network::{Faults, Traffic, Waiting};
use crate::sim::protocols::{SavedMemory, resume_message};
use crate::sim::queues::Queues;
use crate::sim::time::{Agenda, Alarms, Calendar, ScheduledStep};
use crate::sim::trace::TraceHash;
use crate::sim::wire::bytes::ascended;
use crate::sim::workload::Retrying;
use crate::sim::{ClusterConfig, Network, NetworkPreset, Origin, Trace, TraceMode, World};
use crate::storage::{CommitLog, DiskState, ItemKey, Lsn, Record, Store, Version};
use crate::stream::Undecided;
use crate::transaction;

/// Must be raised whenever the bytes of part 2 change their meaning, or the engine its behaviour
/// (the test `determinism` checks that): an engine with another tag reads only the data.
pub const EXACT_TAG: u32 = 25;

/// Limit on the memory for references to versions, which are cheap in the file: this many bytes, or
/// this many times the size of the body if that is more.
const MOST_MEMORY: usize = 1 << 30;
const MOST_TIMES: usize = 32;

#[derive(Serialize, Deserialize)]
pub(in crate::sim) struct Exact {
    /// Taken from part 1.
    #[serde(skip)]
    pub config: ClusterConfig,
    /// Only if there are global tables.
    pub replication: Option<Box<Replication>>,
    /// Only if the date was set. Otherwise virtual time equals the date in part 1.
    pub time: Option<Time>,
    pub network: Network,
    pub faults: Faults,
    pub gateway: Gateway,
    pub directory: Directory,
    pub next_request: RequestId,
    pub next_message: MessageId,
    pub next_event: EventSeq,
    pub trace_hash: TraceHash,
    /// All distinct log records that have no version.
    pub records: Vec<Record>,
    pub machines: Vec<ExactMachine>,
    pub operator_requests: Vec<(ChangeId, OperatorRequest)>,
    pub home: NetworkPreset,
    pub queues: Queues,
    pub clients: Vec<Client>,
    pub retrying: Retrying,
    pub queue: Vec<(VirtualTime, ScheduledStep)>,
    pub alarms: Vec<(VirtualTime, Address)>,
    pub timers: Vec<(VirtualTime, Address)>,
    pub traffic: Traffic,
    /// The jobs of the archive, each with the version numbers of its rows.
    pub jobs: Vec<(Job, Vec<u32>)>,
    /// For each log of part 1.
    pub undecided: Vec<BTreeMap<ItemKey, Undecided>>,
    pub transactions: Vec<transaction::Job>,
}

/// Virtual time, and its relation to the date.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub(in crate::sim) struct Time {
    pub now: VirtualTime,
    pub calendar: Calendar,
}

/// One machine. Version numbers are stored as distances, each from the one before.
#[derive(Serialize, Deserialize)]
pub(in crate::sim) struct ExactMachine {
    /// The versions that it holds, then its proposals, its hints, and its change log.
    pub own: Vec<u32>,
    pub proposals: Vec<u32>,
    pub hints: Vec<(NodeId, Vec<u32>)>,
    pub past: Vec<u32>,
    /// The other records on its disk, as indices into the world's `records`.
    pub facts: Vec<u32>,
    /// The records that are not durable yet.
    pub pending: Vec<ExactRecord>,
    /// Number of durable records.
    pub durable: u64,
    pub incarnation: Incarnation,
    pub disk: DiskState,
    pub retired: Option<Retired>,
    pub syncing: Option<Lsn>,
    pub is_restored: bool,
    pub memory: SavedMemory,
    pub is_up: bool,
}

/// A log record that refers to its version by number.
#[derive(Serialize, Deserialize)]
pub(in crate::sim) enum ExactRecord {
    Own(u32),
    Hint(NodeId, u32),
    Past(u32),
    Proposed(u32),
    Other(Record),
}

impl Exact {
    /// Returns `None` if the bytes are not valid.
    pub(super) fn read(bytes: &[u8], data: &Data) -> Option<Self> {
        let (exact, rest) = postcard::take_from_bytes::<Self>(bytes).ok()?;
        let tables = &data.global.tables;
        let replication =
            exact.replication.map(|state| Box::new(state.with_tables(tables.clone())));
        let fits = rest.is_empty() && (replication.is_some() || tables.is_empty());
        fits.then_some(Self { replication, ..exact })
    }

    /// Gives opaque messages their type. `None` if they are not those of this protocol.
    fn resume_messages(&mut self) -> Option<()> {
        let waiting =
            self.faults.paused.iter_mut().flat_map(|(_, all)| all).filter_map(|it| match it {
                Waiting::Happening(step) => Some(step),
                Waiting::Alarm { .. } | Waiting::Timer { .. } => None,
            });
        let steps = self.queue.iter_mut().map(|(_, step)| step).chain(waiting);
        let in_flight = steps.filter_map(|step| match step {
            ScheduledStep::Arrival { message, .. } => Some(message),
            _ => None,
        });
        let queued = self.queues.iter_mut().flat_map(|it| it.work_mut()).map(|it| &mut it.message);
        for message in in_flight.chain(queued) {
            if let Body::Parcel(parcel) = &mut message.body {
                *parcel = resume_message(&self.config.modes, parcel.clone())?;
            }
        }
        Some(())
    }

    /// Returns `None` if this does not fit the data.
    pub(super) fn into_world(mut self, data: &Data, bytes: usize, digest: Digest) -> Option<World> {
        self.config = data.config;
        let undated = Time { now: VirtualTime(data.now.0), calendar: Calendar::default() };
        let Time { now, calendar } = *self.time.get_or_insert(undated);
        self.resume_messages()?;
        if !self.is_sound() {
            return None;
        }
        let set = |all: &[(VirtualTime, Address)]| {
            let mut alarms = Alarms::default();
            all.iter().for_each(|(at, who)| alarms.set(*who, Some(*at)));
            alarms
        };
        let (alarms, timers) = (set(&self.alarms), set(&self.timers));
        let tables = data.tables.iter().map(|(_, schema)| (schema.name.clone(), schema.clone()));
        let tables: Arc<Tables> = Arc::new(tables.collect());
        let settings = self.config.node_settings(&tables, &self.queues);
        let wanted = self.machines.iter().map(ExactMachine::version_count).sum::<usize>();
        let most = MOST_MEMORY.max(bytes.saturating_mul(MOST_TIMES));
        if wanted > most / Store::ENTRY_BYTES {
            return None;
        }
        let machines = (0..)
            .zip(std::mem::take(&mut self.machines))
            .map(|(number, machine)| {
                machine.into_machine(
                    NodeId(number),
                    &data.versions,
                    &self.records,
                    &settings,
                    &|it| self.is_possible(it),
                )
            })
            .collect::<Option<Vec<Machine>>>()?;
        let known =
            machines.iter().filter_map(|machine| machine.store().cluster_state().lists.clone());
        let lists = known.max_by_key(|lists| lists.epoch())?;
        let mut streams = data.streams.logs.clone();
        streams.iter_mut().zip(self.undecided).for_each(|((_, log), items)| log.undecided = items);
        Some(World {
            streams,
            network: self.network,
            faults: self.faults,
            gateway: self.gateway,
            directory: self.directory,
            now,
            calendar,
            next_request: self.next_request,
            next_message: self.next_message,
            trace: Trace::continued(TraceMode::Full, self.next_event, self.trace_hash),
            operator_requests: self.operator_requests,
            home: self.home,
            queues: self.queues,
            clients: Clients(self.clients),
            retrying: self.retrying,
            agenda: Agenda::resume(self.queue, alarms, timers),
            traffic: self.traffic,
            archive: archive(self.jobs, data)?,
            transactions: self.transactions,
            replication: self.replication,
            ..World::of_machines(Origin::Snapshot(digest), self.config, lists, tables, machines)
        })
    }
}

fn archive(jobs: Vec<(Job, Vec<u32>)>, data: &Data) -> Option<Archive> {
    let with_rows = |(job, steps): (Job, Vec<u32>)| {
        let numbers = ascended(steps, data.versions.len())?;
        let rows = match job.rows() {
            Some((table, _)) => rows_of(&numbers, &data.versions, table)?,
            None => Vec::new(),
        };
        Some(job.with_rows(rows))
    };
    let jobs = jobs.into_iter().map(with_rows).collect::<Option<Vec<Job>>>()?;
    let archive = Archive::from_parts(data.begun, data.backups.clone(), jobs);
    let archive = archive.with_streams(data.streams.closed.clone());
    archive.is_sound().then_some(archive)
}

impl ExactRecord {
    fn of(self, versions: &[(ItemKey, Version)]) -> Option<Record> {
        let find = |at: u32| {
            let all = versions.get(at as usize).cloned();
            all.filter(|(_, version)| version.stamp != empty_stamp())
        };
        Some(match self {
            ExactRecord::Own(at) => {
                let (key, version) = find(at)?;
                Record::Own { key, version }
            }
            ExactRecord::Hint(owner, at) => {
                let (key, version) = find(at)?;
                Record::Hint { owner, key, version }
            }
            ExactRecord::Past(at) => {
                let (key, version) = find(at)?;
                Record::Past { key, version }
            }
            ExactRecord::Proposed(at) => {
                let (key, version) = find(at)?;
                Record::Proposed { key, version }
            }
            ExactRecord::Other(record) => record,
        })
    }
}

impl ExactMachine {
    /// Returns the number of versions that it refers to.
    fn version_count(&self) -> usize {
        let hints = self.hints.iter().map(|(_, hints)| hints.len()).sum::<usize>();
        self.own.len() + self.proposals.len() + hints + self.past.len()
    }

    fn into_machine(
        self,
        id: NodeId,
        versions: &[(ItemKey, Version)],
        records: &[Record],
        settings: &NodeSettings,
        possible: &dyn Fn(&ClientRequest) -> bool,
    ) -> Option<Machine> {
        let mut store = Store::default();
        let versions_of = |steps: Vec<u32>| {
            let numbers = ascended(steps, versions.len())?;
            let mut all = numbers.iter().map(|number| &versions[*number as usize].1);
            let are_written = all.all(|version| version.stamp != empty_stamp());
            are_written.then(|| numbers.into_iter().map(|number| &versions[number as usize]))
        };
        for (key, version) in versions_of(self.own)? {
            store.apply(key, version.clone(), |_, _| {});
        }
        for (key, version) in versions_of(self.proposals)? {
            store.propose(key.clone(), version.clone());
        }
        for (owner, hints) in self.hints {
            for (key, version) in versions_of(hints)? {
                store.keep_hint(owner, key, version.clone());
            }
        }
        for number in ascended(self.facts, records.len())? {
            store.replay(&records[number as usize]);
        }
        // Add the oldest version first, since each goes to the end of the change log.
        for (key, version) in versions_of(self.past)?.rev() {
            store.replay(&Record::Past { key: key.clone(), version: version.clone() });
        }
        let pending = self.pending.into_iter().map(|record| record.of(versions));
        let pending = pending.collect::<Option<Vec<Record>>>()?;
        store.cluster_state().lists.as_ref()?;
        let start = (id, self.incarnation, settings.clone());
        let (node, is_up, unsynced) = self.memory.resume(start, (store, pending), possible)?;
        let log =
            CommitLog::from_parts(self.durable, vec![(); unsynced], self.incarnation, self.disk);
        let Self { retired, syncing, is_restored, .. } = self;
        // A node that is down has neither pending records nor a sync: its crash ended both.
        let is_sound = is_up == self.is_up
            && (is_up || unsynced == 0 && syncing.is_none())
            && syncing.is_none_or(|lsn| lsn <= log.end());
        is_sound.then_some(Machine { id, log, node, is_up, retired, syncing, is_restored })
    }
}
