//! The world, and how it advances from one step to the next.

mod archive;
mod blame;
mod checks;
mod commands;
mod faults;
mod fill;
mod gateway;
mod happenings;
mod port;
mod queues;
mod regions;
mod rest;
mod tables;
mod topology;
mod unfinished;
mod workloads;

pub(in crate::sim) use port::Port;

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::catalog::Catalog;
use super::causes::Causes;
use super::clients::Clients;
use super::machines::{Machine, Machines};
use super::network::Transport;
use super::protocols::{new_node, require_code};
use super::queues::{Queues, Work};
use super::sample::stocked;
use super::services::{GlobalTables, Transactions};
use super::snapshot::Results;
use super::time::{Agenda, Due, ScheduledStep};
use super::verdict::Writes;
use super::workload::Retrying;
use super::{
    Calendar, ClusterConfig, Event, EventKind, Faults, Gateway, Network, NetworkPreset, RunLog,
    Trace, TraceMode, Traffic,
};
use crate::backup::Archive;
use crate::base::{
    Digest, Duration, Error, EventSeq, MessageId, NodeId, RequestId, Result, SortedMap, VirtualTime,
};
use crate::data::{TableName, TableSchema};
use crate::global::Replication;
use crate::partition::Directory;
use crate::protocol::{CustomProtocol, Effects, Tables};
use crate::ring::{ChangeId, OperatorRequest, PreferenceLists, Topology};
use crate::stream::Log;
use crate::transaction::{Job, ledger};

/// The start of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Origin {
    /// A fresh cluster of the run's configuration.
    Fresh,
    /// The snapshot with this digest.
    Snapshot(Digest),
    /// A world that had recorded nothing before: see [`World::trace_from_here`].
    Unrecorded,
}

/// A simulated cluster with its clients.
#[derive(Clone, Debug)]
pub struct World {
    /// The configuration that the run began with.
    pub(super) initial: ClusterConfig,
    pub(super) config: ClusterConfig,
    pub(super) origin: Origin,
    pub(super) now: VirtualTime,
    pub(super) calendar: Calendar,
    /// The latest topology that any node follows.
    pub(super) lists: Arc<PreferenceLists>,
    pub(super) tables: Catalog,
    pub(super) machines: Machines,
    pub(super) directory: Directory,
    /// The protocol of the nodes, unless the configuration names it.
    pub(super) custom: Option<CustomProtocol>,
    /// The topology changes that the operator has requested so far.
    pub(super) operator_requests: Vec<(ChangeId, OperatorRequest)>,
    /// The network by whose zones the nodes were placed.
    pub(super) home: NetworkPreset,
    pub(super) queues: Queues,
    pub(super) clients: Clients,
    pub(super) retrying: Retrying,
    pub(super) network: Network,
    pub(super) faults: Faults,
    pub(super) gateway: Gateway,
    pub(super) agenda: Agenda,
    pub(super) traffic: Traffic,
    pub(super) archive: Archive,
    /// The changes of the tables that have a stream or a Kinesis destination.
    pub(super) streams: SortedMap<TableName, Log>,
    /// The transactions in progress.
    pub(super) transactions: Vec<Job>,
    /// `None` while there is no global table.
    pub(super) replication: Option<Box<Replication>>,
    pub(super) next_request: RequestId,
    pub(super) next_message: MessageId,
    pub(super) trace: Trace,
    /// The commands behind the faults in force. No snapshot has them.
    pub(super) causes: Causes,
    /// The acknowledged writes, by which responses are judged. No snapshot has them.
    pub(super) writes: Writes,
    pub(super) run: Arc<RunLog>,
    /// Number of steps since the origin.
    pub(super) happenings: u64,
    /// The results of writes since they were last taken; `None` if they are not collected.
    pub(super) results: Option<Results>,
    /// Why the last `fill` has ended without all its items. No snapshot has this.
    pub(super) fill_failure: Option<Error>,
    /// Always empty between steps: a buffer that is used again.
    pub(super) effects: Effects,
}

impl World {
    /// Creates a cluster that records all events.
    ///
    /// # Errors
    /// If the configuration cannot work.
    pub fn new(config: ClusterConfig) -> Result<Self> {
        Self::with_trace(config, TraceMode::Full)
    }

    /// Creates a cluster with this trace mode.
    ///
    /// # Errors
    /// If the configuration cannot work.
    pub fn with_trace(config: ClusterConfig, mode: TraceMode) -> Result<Self> {
        Self::begun_at(VirtualTime::ZERO, config, mode)
    }

    /// Creates a cluster whose clocks start at `now`, for callers that want its time to be the
    /// date. Its run cannot be repeated from virtual time 0, so its origin is
    /// [`Origin::Unrecorded`].
    ///
    /// # Errors
    /// If the configuration cannot work.
    pub fn begun_at(now: VirtualTime, config: ClusterConfig, mode: TraceMode) -> Result<Self> {
        Self::of_nodes(None, now, config, mode)
    }

    pub(super) fn of_nodes(
        custom: Option<CustomProtocol>,
        now: VirtualTime,
        config: ClusterConfig,
        mode: TraceMode,
    ) -> Result<Self> {
        config.check()?;
        require_code(&config.modes)?;
        let lists = Arc::new(preference_lists(&config));
        let (tables, directory, stores) = stocked(&config, &lists);
        let (tables, queues) = (Arc::new(tables), Queues::new(&config, &[], now));
        let machine = |(number, store)| {
            let (id, settings) = (NodeId(number), config.node_settings(&tables, &queues));
            let node = match &custom {
                Some(custom) => custom.node(store),
                None => new_node(id, store, &settings),
            };
            Machine::started(id, node, settings)
        };
        let machines = (0..).zip(stores).map(machine).collect();
        let is_fresh = now == VirtualTime::ZERO && custom.is_none();
        let origin = if is_fresh { Origin::Fresh } else { Origin::Unrecorded };
        let mut world = Self {
            now,
            directory,
            custom,
            queues,
            trace: Trace::new(mode),
            ..Self::of_machines(origin, config, lists, tables, machines)
        };
        world.record(|| EventKind::Started(config));
        (0..config.nodes).for_each(|number| world.begin_node(NodeId(number)));
        Ok(world)
    }

    /// Changes the trace mode. A new run begins here, because the events before it may not have
    /// been recorded.
    pub fn trace_from_here(&mut self, mode: TraceMode) {
        self.trace = Trace::continued(mode, self.trace.end(), self.trace.hash());
        self.origin = Origin::Unrecorded;
        self.initial = self.config;
        self.run = Arc::default();
        self.happenings = 0;
        self.begin_findings();
    }

    /// Derives from the state what a run that begins here knows about its causes and its writes.
    pub(super) fn begin_findings(&mut self) {
        self.causes = if self.trace.is_full() { self.causes_in_force() } else { Causes::default() };
        self.writes = Writes::default();
        if self.trace.is_on() {
            self.expect_open_requests();
        }
    }

    /// Returns a cluster in which nothing has happened yet. Its nodes have not begun their work.
    pub(super) fn of_machines(
        origin: Origin,
        config: ClusterConfig,
        lists: Arc<PreferenceLists>,
        tables: Arc<Tables>,
        machines: Vec<Machine>,
    ) -> Self {
        let zones = config.layout.zones().of_nodes(config.nodes);
        Self {
            initial: config,
            config,
            origin,
            now: VirtualTime::ZERO,
            calendar: Calendar::default(),
            lists,
            tables: Catalog::new(tables),
            machines: Machines(machines),
            directory: Directory::default(),
            operator_requests: Vec::new(),
            home: config.network,
            queues: Queues::default(),
            clients: Clients::default(),
            retrying: Retrying::default(),
            network: Network::new(config.seed, config.network)
                .with_zones(zones.into_iter().map(Some)),
            faults: Faults::new(config.seed),
            gateway: Gateway::new(config.seed),
            agenda: Agenda::default(),
            traffic: Traffic::default(),
            archive: Archive::default(),
            streams: SortedMap::default(),
            transactions: Vec::new(),
            replication: None,
            next_request: RequestId::default(),
            next_message: MessageId::default(),
            trace: Trace::new(TraceMode::Full),
            causes: Causes::default(),
            writes: Writes::default(),
            run: Arc::default(),
            happenings: 0,
            custom: None,
            results: None,
            fill_failure: None,
            effects: Effects::default(),
        }
    }

    /// Lets the nodes and services start afresh, in a world of which only the data was restored.
    pub(super) fn begin_anew(&mut self) {
        (0..self.config.nodes).for_each(|number| self.begin_node(NodeId(number)));
        // Finish or abort the transactions that were in progress.
        if self.tables.contains_key(&ledger::name()) {
            Transactions::of(self).crash();
        }
        GlobalTables::of(self).replicate();
    }

    /// Returns when the next step is due, background work included; `None` if nothing will happen
    /// without a command.
    pub fn next_at(&self) -> Option<VirtualTime> {
        self.agenda.next_at()
    }

    /// Performs the next step, and moves virtual time to it. Returns false if there is none.
    pub fn step(&mut self) -> bool {
        let Some(next) = self.next_at() else { return false };
        self.step_at(next);
        true
    }

    /// Performs the next step if it is due up to this time. Returns whether it was.
    #[inline]
    pub(crate) fn step_until(&mut self, instant: VirtualTime) -> bool {
        let next = self.next_at().filter(|at| *at <= instant);
        next.map(|next| self.step_at(next)).is_some()
    }

    /// Performs the next step, which is due at this time.
    fn step_at(&mut self, next: VirtualTime) {
        self.happenings += 1;
        assert!(next >= self.now, "time runs backwards from {} to {next}", self.now);
        self.now = next;
        match self.agenda.take_due(next) {
            Some(Due::Step) => {
                let step = self.agenda.take_step();
                self.happen(step);
            }
            Some(Due::Alarm(who)) => self.wake(who),
            Some(Due::Timer(who)) => self.tick(who),
            None => {}
        }
    }

    /// Whether only background work, which never ends, and workloads without an end are left.
    pub fn is_idle(&self) -> bool {
        match self.agenda.has_endless_workload() {
            false => {
                self.agenda.is_idle()
                    && (self.directory.is_settled() || self.changing_partitions().next().is_none())
            }
            true => !self.is_awaited(),
        }
    }

    /// Whether the cluster is idle, and its ring has no change left that can go on. Between two changes, the nodes wait
    /// for a timer, which is background work. Beside a workload without an end, the balancer may never
    /// stop, so changes do not count there.
    pub fn is_settled(&self) -> bool {
        self.is_idle()
            && (self.agenda.has_endless_workload()
                || !self.is_changing()
                || self.is_last_change_held())
    }

    /// Performs all steps up to and including this time, and moves virtual time there.
    pub fn run_until(&mut self, instant: VirtualTime) {
        while self.step_until(instant) {}
        self.now = self.now.max(instant);
    }

    pub fn run_for(&mut self, span: Duration) {
        self.run_until(self.now + span);
    }

    /// Performs this many steps, or as many as there are.
    pub fn run_steps(&mut self, count: u64) {
        let end = self.happenings.saturating_add(count);
        while self.happenings < end && self.step() {}
    }

    /// Performs steps until only background work is left ([`Self::is_idle`]). It does not return
    /// while a transaction or a change of the topology waits for nodes that stay down.
    pub fn run_until_idle(&mut self) {
        while !self.is_idle() && self.step() {}
    }

    /// Returns about how many background steps a span of time has.
    pub fn background_in(&self, span: Duration) -> u64 {
        let modes = &self.config.modes;
        let rounds = [modes.gossip, modes.anti_entropy].into_iter();
        // Each round is a timer, a message and its response.
        let each = rounds.filter_map(|interval| Some(3 * (span.0 / interval.0?.0.max(1))));
        let rounds = each.sum::<u64>().saturating_mul(self.config.nodes.into());
        rounds.saturating_add(self.asked_in(span))
    }

    /// Whether a request still waits for its response.
    pub fn awaits(&self, request: RequestId) -> bool {
        self.clients.waiting_for(request).is_some()
            || self.archive.jobs().iter().any(|job| job.request == request && !job.is_answered())
    }

    /// Returns the network at work.
    #[inline]
    fn transport(&mut self) -> Transport<'_> {
        let Self { now, network, traffic, next_message, faults, causes, agenda, trace, .. } = self;
        Transport { now: *now, network, traffic, next_message, faults, causes, agenda, trace }
    }

    pub(super) fn record(&mut self, kind: impl FnOnce() -> EventKind) {
        self.trace.record(self.now, kind);
    }

    fn record_frequent(&mut self, kind: impl FnOnce() -> EventKind) {
        self.trace.record_frequent(self.now, kind);
    }

    /// Removes and returns all events that the trace still has, oldest first. Its digest and its
    /// numbers continue. `taken` is the vector from the previous call: its memory is used again.
    pub fn take_events(&mut self, taken: Vec<Event>) -> Vec<Event> {
        self.trace.take(taken)
    }

    /// Returns a copy that continues exactly like this world, but has none of its events and
    /// commands. It is small enough to keep many. [`World::recall`] restores its commands.
    pub fn bare_copy(&mut self) -> World {
        let run = std::mem::take(&mut self.run);
        let trace = self.trace.clone_without_events();
        let trace = std::mem::replace(&mut self.trace, trace);
        let copy = self.clone();
        (self.run, self.trace) = (run, trace);
        copy
    }

    /// Restores the commands that led from the run's origin to this bare copy.
    pub fn recall(&mut self, run: RunLog) {
        assert!(self.run.is_empty(), "only a bare copy has forgotten its commands");
        self.run = Arc::new(run);
    }

    pub(crate) fn drop_events_before(&mut self, first: EventSeq) {
        self.trace.drop_before(first);
    }

    /// Returns a measure of the time that the run has taken so far, in steps of a plain put. A step
    /// counts more if it has many events, or examines many items.
    pub(crate) fn work(&self) -> u64 {
        (self.happenings + self.trace.end().0) / 3 + self.examined() / 2
    }

    /// Returns about how much memory a copy of this world takes, in bytes. Items are not counted:
    /// copies share them.
    pub fn copy_weight(&self) -> usize {
        self.weight_beside(None)
    }

    /// Returns the same without the memory shared with an earlier copy, and with the items that were
    /// replaced since then.
    pub(crate) fn weight_beside(&self, earlier: Option<&World>) -> usize {
        const FIXED: usize = 4_096;
        let happening = size_of::<ScheduledStep>() + 64;
        let machines = self.machines.iter().enumerate().map(|(at, machine)| {
            machine.weight_beside(earlier.and_then(|it| it.machines.get(at)), &self.config)
        });
        let shares_tables = earlier.is_some_and(|it| Arc::ptr_eq(&it.tables, &self.tables));
        let tables =
            if shares_tables { 0 } else { self.tables.len() * 2 * size_of::<TableSchema>() };
        let streams = self.streams.values().map(Log::weight).sum::<usize>();
        let queued = self.queues.iter().map(|it| it.len()).sum::<usize>() * size_of::<Work>();
        let steps = self.agenda.queue().len() * happening;
        let writes = self.writes.weight_beside(earlier.map(|it| &it.writes));
        FIXED + machines.sum::<usize>() + tables + streams + queued + steps + writes
    }
}

fn preference_lists(config: &ClusterConfig) -> PreferenceLists {
    let basis = config.basis();
    PreferenceLists::of(Topology::founded(&config.layout.ring(&basis), basis))
}
