//! Validation of a snapshot's contents.
//!
//! A checksum detects accidental damage. Manipulated bytes can have a correct checksum and still
//! name nodes that do not exist, votes that were never requested, or messages that no node sends.
//! The engine would take these for its own bugs, and panic. So they are refused here, before a
//! world is created.

use super::{Exact, ExactMachine, ExactRecord};
use crate::base::{NodeId, VirtualTime, WorkloadId};
use crate::protocol::{Address, Body, ClientRequest, Message};
use crate::ring::PreferenceLists;
use crate::sim::clients::Client;
use crate::sim::network::{Faults, Waiting};
use crate::sim::queues::{Queue, Work};
use crate::sim::time::ScheduledStep;
use crate::sim::{Command, Limits};
use crate::storage::Record;
use crate::transaction::Job;

/// The upper limit of counters. No real run reaches it, and adding to it cannot overflow.
const MAX_COUNT: u64 = 1 << 62;

impl Exact {
    /// Whether everything that is referred to exists and fits together, and nothing is scheduled in
    /// the past.
    pub(in crate::sim) fn is_sound(&self) -> bool {
        self.counters_are_sound()
            && self.machines.len() == usize::from(self.config.nodes)
            && self.clients.is_sorted_by(|one, next| one.id < next.id)
            && self.clients.iter().all(Client::is_sound)
            && self.clients.iter().flat_map(Client::waiting).all(|(_, it)| self.is_possible(it))
            && self.machines.iter().all(|machine| self.machine_is_sound(machine))
            && self.queue.iter().all(|(at, happening)| self.can_happen(*at, happening))
            && self.faults_are_sound()
            && self.directory.is_sound(self.config.nodes)
            && self.syncs_are_sound()
            && self.queues_are_sound()
            && self.retrying.is_sound()
            && self.alarms.iter().all(|(at, who)| self.is_to_come(*at) && self.is_known(*who))
            && self.timers.iter().all(|(at, who)| {
                self.is_to_come(*at) && self.is_known(*who) && matches!(who, Address::Node(_))
            })
            && self.transactions.iter().all(Job::is_sound)
            && self.replication.iter().all(|it| it.is_sound(VirtualTime(2 * Limits::END.0)))
            && self.records.iter().all(|record| self.record_is_sound(record))
    }

    fn counters_are_sound(&self) -> bool {
        let counts = [self.next_request.0, self.next_message.0, self.next_event.0];
        self.now() <= Limits::END
            && self.time.is_none_or(|time| time.calendar.is_sound(time.now, Limits::END))
            && counts
                .into_iter()
                .chain(self.machines.iter().map(|machine| machine.durable))
                .all(|count| count <= MAX_COUNT)
    }

    fn now(&self) -> VirtualTime {
        self.time.map_or(VirtualTime::ZERO, |time| time.now)
    }

    /// Whether a time is neither in the past, nor too far in the future for a clock.
    fn is_to_come(&self, at: VirtualTime) -> bool {
        (self.now()..=VirtualTime(2 * Limits::END.0)).contains(&at)
    }

    fn is_known(&self, address: Address) -> bool {
        match address {
            Address::Node(node) => node.0 < self.config.nodes,
            Address::Client(client) => {
                self.clients.binary_search_by_key(&client, |it| it.id).is_ok()
            }
        }
    }

    pub(in crate::sim) fn is_possible(&self, request: &ClientRequest) -> bool {
        self.is_known(Address::Client(request.client))
            && self.config.check_overrides(request.overrides).is_ok()
            && request.check().is_ok()
    }

    fn record_is_sound(&self, record: &Record) -> bool {
        match record {
            Record::Hint { owner, .. } | Record::HandedOver { owner, .. } => {
                self.is_known(Address::Node(*owner))
            }
            Record::Topology(lists) => self.topology_is_sound(lists),
            Record::EpochBallot { acceptor, .. } => {
                acceptor.accepted().is_none_or(|(_, lists)| self.topology_is_sound(lists))
            }
            Record::Own { .. }
            | Record::Collected { .. }
            | Record::Floor(_)
            | Record::Streamed(_)
            | Record::Dropped { .. }
            | Record::Promised { .. }
            | Record::Accepted { .. }
            | Record::Released { .. }
            | Record::Proposed { .. }
            | Record::Indexed { .. }
            | Record::Discarded(_)
            | Record::Keeps { .. }
            | Record::Past { .. }
            | Record::Trimmed(_) => true,
        }
    }

    /// Whether a topology names only nodes that exist, and has this cluster's N.
    fn topology_is_sound(&self, lists: &PreferenceLists) -> bool {
        let everyone = lists.members_and_leaving().iter();
        lists.n() == usize::from(self.config.n)
            && lists.ring().node_count() <= self.machines.len()
            && everyone.map(|node| Address::Node(*node)).all(|node| self.is_known(node))
    }

    fn machine_is_sound(&self, machine: &ExactMachine) -> bool {
        let known = |address| self.is_known(address);
        let possible = |request: &ClientRequest| self.is_possible(request);
        let owners = machine.hints.iter().map(|(owner, _)| *owner);
        machine.incarnation.0 < u32::MAX / 2
            && owners.is_sorted_by(|one, next| one < next)
            && machine.hints.iter().all(|(owner, _)| self.is_known(Address::Node(*owner)))
            && machine.pending.iter().all(|record| match record {
                ExactRecord::Own(_) | ExactRecord::Proposed(_) | ExactRecord::Past(_) => true,
                ExactRecord::Hint(owner, _) => self.is_known(Address::Node(*owner)),
                ExactRecord::Other(record) => {
                    record.version().is_none() && self.record_is_sound(record)
                }
            })
            && machine.memory.is_valid(known, &possible)
    }

    fn can_happen(&self, at: VirtualTime, happening: &ScheduledStep) -> bool {
        let known = happening.addresses().into_iter().flatten().all(|who| self.is_known(who));
        let sensible = match happening {
            ScheduledStep::Arrival { from, to, message, .. } => {
                self.can_be_said(*from, *to, message)
            }
            ScheduledStep::Synced { node, incarnation, .. } => self
                .machines
                .get(node.index())
                .is_some_and(|machine| *incarnation <= machine.incarnation),
            ScheduledStep::Refusal { sender, request, .. } => {
                request.is_some() || matches!(sender, Address::Node(_))
            }
            ScheduledStep::Scheduled(command) => self.can_be_due(command),
            ScheduledStep::Continue(_) | ScheduledStep::Replicate(_) => true,
            ScheduledStep::GatewayResponse { client, .. } => {
                self.is_known(Address::Client(*client))
            }
            ScheduledStep::Served(node) => node.index() < self.queues.len(),
            ScheduledStep::RetryDue(retry) => self.is_possible(&retry.request),
            ScheduledStep::ScanLedger { number, of } => number < of,
            ScheduledStep::FillDue(filling) => filling.is_sound(),
            ScheduledStep::WorkloadDue(running) => {
                running.is_sound(self.now()) && self.runs_once(running.id)
            }
        };
        self.is_to_come(at) && known && sensible
    }

    fn runs_once(&self, workload: WorkloadId) -> bool {
        let theirs = self.queue.iter().filter(|(_, other)| other.workload() == Some(workload));
        workload.0 < WorkloadId::MOST && theirs.count() == 1
    }

    fn can_be_said(&self, from: Address, to: Address, message: &Message) -> bool {
        let between_nodes = matches!((from, to), (Address::Node(_), Address::Node(_)));
        let about = |owner: &NodeId| self.is_known(Address::Node(*owner));
        match (&message.body, to) {
            (Body::Topology { lists }, _) => between_nodes && self.topology_is_sound(lists),
            (Body::Ahead { lists }, _) => {
                between_nodes && message.request.is_some() && self.topology_is_sound(lists)
            }
            (Body::TopologyAck { .. } | Body::Parcel(_) | Body::Chosen { .. }, _) => between_nodes,
            (Body::Ballot(ballot), _) => {
                let value = ballot.step.value();
                between_nodes
                    && message.request.is_none()
                    && value.is_none_or(|lists| self.topology_is_sound(lists))
            }
            (Body::Load(report), _) => {
                between_nodes && message.request.is_none() && report.is_sound()
            }
            (Body::Reply(_), _) => message.request.is_some(),
            (Body::Request(client_request) | Body::Forward(client_request), Address::Node(_)) => {
                message.request.is_some() && self.is_possible(client_request)
            }
            (
                Body::Gossip { .. }
                | Body::Handoff { .. }
                | Body::HandoffAck { .. }
                | Body::Round { .. }
                | Body::Stream(_)
                | Body::Strays(_)
                | Body::Sync(_),
                _,
            ) => between_nodes && message.request.is_none(),
            (Body::Write { hint, .. } | Body::Repair { hint, .. }, _) => {
                between_nodes && message.request.is_some() && hint.iter().all(about)
            }
            _ => between_nodes && message.request.is_some(),
        }
    }

    fn can_be_due(&self, command: &Command) -> bool {
        // The client of a scheduled request need not exist yet: its first request creates it.
        !matches!(command, Command::Schedule { .. }) && self.config.check_command(command).is_ok()
    }

    fn faults_are_sound(&self) -> bool {
        let Faults { splits, everywhere, links, slow, clocks, paused, .. } = &self.faults;
        let possible = |command: Command| self.config.check_command(&command).is_ok();
        let link = |between, fault| possible(Command::SetLink { between, fault, oneway: false });
        let known = |node: NodeId| self.is_known(Address::Node(node));
        splits.iter().all(|split| possible(Command::Split(split.clone())))
            && link(None, *everywhere)
            && links.iter().all(|(ends, fault)| link(Some(*ends), *fault))
            && slow.iter().all(|(node, by)| possible(Command::Slow { node: *node, by: *by }))
            && clocks.iter().all(|(node, clock)| known(*node) && clock.is_sound(self.now()))
            && paused.iter().all(|(node, waiting)| self.can_be_paused(*node, waiting))
    }

    fn can_be_paused(&self, node: NodeId, waiting: &[Waiting]) -> bool {
        let is_up = self.machines.get(node.index()).is_some_and(|machine| machine.is_up);
        let receiver = Address::Node(node);
        is_up
            && waiting.iter().all(|waiting| match waiting {
                Waiting::Alarm { at } | Waiting::Timer { at } => *at <= self.now(),
                Waiting::Happening(happening) => {
                    self.can_happen(self.now(), happening)
                        && happening.addresses().is_some_and(|[taken_by, _]| taken_by == receiver)
                }
            })
    }

    /// Whether all queues have possible messages, and the work in progress has exactly one end scheduled.
    fn queues_are_sound(&self) -> bool {
        let is_sound = |((node, queue), machine): ((NodeId, &Queue), &ExactMachine)| {
            let scheduled = self.queue.iter().map(|(_, step)| step);
            let steps = scheduled.chain(self.faults.waiting_in_front_of(node));
            let ends = steps.filter(|step| **step == ScheduledStep::Served(node)).count();
            let is_possible = |work: &Work| {
                self.is_known(work.from)
                    && self.can_be_said(work.from, Address::Node(node), &work.message)
            };
            queue.is_sound(self.now())
                && ends == usize::from(queue.is_serving())
                && (machine.is_up || ends == 0)
                && queue.work().all(is_possible)
        };
        [0, self.machines.len()].contains(&self.queues.len())
            && (0..).map(NodeId).zip(self.queues.iter()).zip(&self.machines).all(is_sound)
    }

    /// Whether each sync in progress has exactly one end scheduled, and no other sync has one.
    fn syncs_are_sound(&self) -> bool {
        (0..).zip(&self.machines).all(|(number, machine)| {
            let waiting = self.faults.waiting_in_front_of(NodeId(number));
            let queued = self.queue.iter().map(|(_, happening)| happening);
            let mut ends = queued.chain(waiting).filter_map(|happening| match happening {
                ScheduledStep::Synced { node, incarnation, lsn }
                    if node.0 == number && *incarnation == machine.incarnation =>
                {
                    Some(*lsn)
                }
                _ => None,
            });
            !machine.is_up || (ends.next() == machine.syncing && ends.next().is_none())
        })
    }
}
