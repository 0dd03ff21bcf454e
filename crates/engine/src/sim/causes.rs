//! The commands behind the faults in force.
//!
//! When the simulator loses, refuses, holds or delays a message, erases a disk, or reads a wrong clock, it
//! names these commands in the event: [`Event::causes`](super::Event::causes). So no explanation has to
//! guess which of the faults of that time has mattered.
//!
//! Caveats: only a full trace has causes. They enter no digest, printed line or stored format, so a world
//! from a snapshot knows its faults, but not when they were given.

use std::sync::Arc;

use super::{Command, Faults, Loss, Rule, Split, StaleCopy, World};
use crate::base::{EventSeq, Mutation, NodeId, Region, VirtualTime, WorkloadId, mutated};
use crate::global::RegionFault;
use crate::protocol::Address;
use crate::ring::{Change, ChangeId, OperatorRequest};

/// A command, with its place in the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GivenCommand {
    pub command: Command,
    pub at: VirtualTime,
    /// Its event. `None` for a fault that was in force when the run began.
    pub event: Option<EventSeq>,
}

/// Something that a command has brought about, and that lasts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Source {
    Split(Split),
    /// The link from one node to another, or every link without a fault of its own.
    Link(Option<(NodeId, NodeId)>),
    Slow(NodeId),
    /// The sync in progress, which began while the node was slow.
    SlowSync(NodeId),
    Pause(NodeId),
    Crash(NodeId),
    Wipe(NodeId),
    /// The node has left the cluster, or was replaced.
    Retired(NodeId),
    Skew(NodeId),
    Drift(NodeId),
    Region(Region),
    /// A rule without its counts, or a stale copy, as it is typed.
    Rule(String),
    Workload(WorkloadId),
    Change(ChangeId),
    Handover(NodeId),
}

impl Source {
    pub fn of_rule(rule: &Rule) -> Self {
        Self::Rule(Rule { unprocessed: 1, after: 0, times: None, ..rule.clone() }.to_string())
    }
}

type Named = Vec<Arc<GivenCommand>>;

/// The latest command of each source.
#[derive(Clone, Debug, Default)]
pub(super) struct Causes {
    sources: Vec<(Source, Arc<GivenCommand>)>,
    /// The command that is being carried out, or else the last one.
    latest: Option<Arc<GivenCommand>>,
}

impl Causes {
    #[inline]
    pub fn is_empty(&self) -> bool {
        self.sources.is_empty()
    }

    /// Whether a command has slowed any disk, or a sync that is still in progress.
    #[inline]
    pub fn has_slow_disk(&self) -> bool {
        self.sources.iter().any(|(it, _)| matches!(it, Source::Slow(_) | Source::SlowSync(_)))
    }

    pub fn latest(&self) -> Named {
        Vec::from_iter(self.latest.clone())
    }

    /// Returns the commands of those sources that have one, each once.
    pub fn of(&self, sources: impl IntoIterator<Item = Source>) -> Named {
        let mut all = Named::new();
        for source in sources {
            let given = self.sources.iter().find(|(it, _)| *it == source).map(|(_, given)| given);
            all.extend(given.filter(|given| !all.contains(given)).cloned());
        }
        all
    }

    /// Returns the commands of all sources of a kind.
    pub fn all(&self, is_it: impl Fn(&Source) -> bool) -> Named {
        self.of(self.sources.iter().map(|(source, _)| source).filter(|it| is_it(it)).cloned())
    }

    /// Gives a source this command, or none.
    fn set(&mut self, source: Source, given: Option<&Arc<GivenCommand>>) {
        self.sources.retain(|(it, _)| *it != source);
        self.sources.extend(given.map(|given| (source, Arc::clone(given))));
    }

    /// Gives a source the latest command.
    pub fn begin(&mut self, source: Source) {
        self.set(source, self.latest.clone().as_ref());
    }

    /// Notes a command before it is carried out. `is_up` says whether a node runs.
    pub fn note(&mut self, given: GivenCommand, is_up: impl Fn(NodeId) -> bool) {
        let given = Arc::new(given);
        let mut set = |source, holds: bool| self.set(source, holds.then_some(&given));
        match given.command {
            Command::Split(ref split) => set(Source::Split(split.clone()), true),
            Command::SetLink { between, fault, oneway } => {
                set(Source::Link(between), !fault.is_none());
                if let Some((from, to)) = between.filter(|_| !oneway) {
                    set(Source::Link(Some((to, from))), !fault.is_none());
                }
            }
            Command::Slow { node, by } => set(Source::Slow(node), by.0 > 0),
            Command::Pause(node) => set(Source::Pause(node), true),
            Command::Crash(node) => set(Source::Crash(node), true),
            Command::Restart(node) if !mutated(Mutation::EndedFaultBlamed) => {
                set(Source::Crash(node), false)
            }
            Command::Wipe(node) => {
                set(Source::Wipe(node), true);
                if is_up(node) {
                    set(Source::Crash(node), true);
                }
            }
            Command::SetClock { node, skew, drift_ppm } => {
                if let Some(skew) = skew {
                    set(Source::Skew(node), skew.0 != 0);
                }
                // A clock keeps what its drift has gained, until it gets a skew.
                if let Some(drift) = drift_ppm.filter(|it| *it != 0 || skew.is_some()) {
                    set(Source::Drift(node), drift != 0);
                }
            }
            Command::SetRegionFault(region, fault) => {
                set(Source::Region(region), !matches!(fault, RegionFault::Lag(lag) if lag.0 == 0));
            }
            Command::Fail(ref rule) => set(Source::of_rule(rule), true),
            Command::Stale(..) => set(Source::Rule(given.command.to_string()), true),
            Command::HandOver(ref order) => set(Source::Handover(order.from), true),
            Command::Heal => self.sources.retain(|(source, _)| {
                use Source::{Link, Region, Rule, Split};
                !matches!(source, Split(_) | Link(_) | Region(_) | Rule(_))
            }),
            _ => {}
        }
        self.latest = Some(given);
    }

    /// Gives a source the command of the one that it comes from.
    pub fn derive(&mut self, source: Source, from: Source) {
        self.set(source, self.of([from]).first());
    }

    /// Returns the latest command that removes, replaces or adds a node.
    fn of_membership(&self, node: NodeId) -> Named {
        let is_about_it = |given: &&Arc<GivenCommand>| match &given.command {
            Command::ChangeTopology(OperatorRequest::Change(change)) => {
                matches!(*change, Change::Remove { node: it } | Change::Replace { node: it, .. } if it == node)
                    || change.newcomer() == Some(node)
            }
            _ => false,
        };
        Vec::from_iter(self.sources.iter().map(|(_, given)| given).rfind(is_about_it).cloned())
    }

    /// Notes that a node will never run again.
    pub fn retire(&mut self, node: NodeId) {
        self.set(Source::Retired(node), self.of_membership(node).first());
    }

    /// Returns the commands that delay a message which is sent now.
    pub fn of_delay(&self, [from, to]: [Address; 2], faults: &Faults) -> Named {
        let Address::Node(from) = from else { return Named::new() };
        let link = match to {
            Address::Node(to) if faults.link(from, to).latency.0 > 0 => {
                Some(link(from, to, faults))
            }
            _ => None,
        };
        self.of([Source::Slow(from)].into_iter().chain(link))
    }

    /// Returns the commands that keep a node from taking a message in.
    pub fn of_stop(&self, node: NodeId, faults: &Faults) -> Named {
        let pause = faults.is_paused(node).then_some(Source::Pause(node));
        self.of([Source::Crash(node), Source::Retired(node)].into_iter().chain(pause))
    }

    /// Returns the commands that have lost a message between two nodes. One fault can hide others, which
    /// would have lost it for sure: these are named too.
    pub fn of_loss(&self, [from, to]: [NodeId; 2], why: Loss, faults: &Faults) -> Named {
        let splits = faults.splits().iter().filter(|split| split.cuts(from, to));
        let has_link_lost_it = why == Loss::Link || faults.link(from, to).loss == 100;
        let link = has_link_lost_it.then(|| link(from, to, faults));
        self.of(splits.cloned().map(Source::Split).chain(link))
    }
}

/// Returns the source of the fault that a link has.
fn link(from: NodeId, to: NodeId, faults: &Faults) -> Source {
    Source::Link(Some((from, to)).filter(|ends| faults.links.contains_key(ends)))
}

impl World {
    /// Returns commands that would give a sound cluster the faults of this one's nodes and network.
    pub fn faults_in_force(&self) -> Vec<Command> {
        let faults = &self.faults;
        let mut all = Vec::from_iter(faults.splits().iter().cloned().map(Command::Split));
        let own = faults.links().map(|(from, to, fault)| (Some((from, to)), fault));
        let links = [(None, faults.everywhere())].into_iter().chain(own);
        all.extend(links.filter(|(_, fault)| !fault.is_none()).map(|(between, fault)| {
            Command::SetLink { between, fault, oneway: between.is_some() }
        }));
        for machine in self.machines.in_use() {
            let (node, clock) = (machine.id, faults.clock(machine.id));
            all.extend(faults.slow.get(&node).map(|by| Command::Slow { node, by: *by }));
            all.extend((!clock.is_right()).then(|| Command::SetClock {
                node,
                skew: Some(clock.skew).filter(|it| it.0 != 0),
                drift_ppm: Some(clock.drift_ppm).filter(|it| *it != 0),
            }));
            all.extend((!machine.is_up).then_some(Command::Crash(node)));
            all.extend(faults.is_paused(node).then_some(Command::Pause(node)));
        }
        all
    }

    /// Returns the causes of a run that begins with this world.
    pub(super) fn causes_in_force(&self) -> Causes {
        let mut causes = Causes::default();
        let mut note = |command, source: Option<Source>| {
            causes.note(GivenCommand { command, at: self.now, event: None }, |_| false);
            source.into_iter().for_each(|source| causes.begin(source));
        };
        let regions = self.replication.iter().flat_map(|it| it.links().faults());
        let regions = regions.map(|(region, fault)| Command::SetRegionFault(*region, *fault));
        let rules = self.gateway.rules().iter().cloned().map(Command::Fail);
        let of_copy = |copy: &StaleCopy| {
            let indexes = self.tables.get(&copy.table).into_iter().flat_map(|it| &it.indexes);
            let names = [None].into_iter().chain(indexes.map(|it| Some(it.name.clone())));
            names
                .map(|it| Command::Stale(copy.table.clone(), it))
                .find(|it| it.to_string() == copy.cause)
        };
        let rules = rules.chain(self.gateway.stale().iter().filter_map(of_copy));
        let rebuilding = self.machines.in_use().filter(|it| !it.log.is_whole());
        let faults = self.faults_in_force().into_iter().chain(regions).chain(rules);
        faults.chain(rebuilding.map(|it| Command::Wipe(it.id))).for_each(|it| note(it, None));
        for running in self.workloads() {
            note(self.workload_command(running), Some(Source::Workload(running.id)));
        }
        for (id, request) in &self.operator_requests {
            note(Command::ChangeTopology(request.clone()), Some(Source::Change(*id)));
        }
        self.machines.iter().filter(|it| it.retired.is_some()).for_each(|it| causes.retire(it.id));
        causes
    }
}
