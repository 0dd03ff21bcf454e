//! Happenings: messages that arrive, disk syncs that end, alarms that ring. Also the inputs of
//! nodes, and the effects that they return.

use serde::{Deserialize, Serialize};

use super::super::faults::FaultEffect;
use super::super::machine::Retired;
use super::super::services::{Backups, GlobalTables, Transactions};
use super::super::workload::Running;
use super::super::{Command, EventKind, Loss, live_encoding};
use super::World;
use crate::base::{
    ClientId, Date, Duration, MessageId, Mutation, NodeId, RequestId, VirtualTime, mutated,
};
use crate::global::Wake;
use crate::node::{
    Address, Answer, Body, Effect, Effects, Failure, Input, MESSAGE_LIFETIME, Message, MessageKind,
    Reading,
};
use crate::ring::Zone;
use crate::storage::Lsn;
use crate::transaction::Job;

/// A step of the simulation that is scheduled for a known time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::sim) enum ScheduledStep {
    Arrival {
        id: MessageId,
        from: Address,
        to: Address,
        sent_at: VirtualTime,
        message: Message,
    },
    Refusal {
        id: MessageId,
        sender: Address,
        by: NodeId,
        sent_at: VirtualTime,
        request: Option<RequestId>,
        kind: MessageKind,
    },
    Synced {
        node: NodeId,
        incarnation: crate::base::Incarnation,
        lsn: Lsn,
    },
    /// A scheduled command is due.
    Scheduled(#[serde(with = "live_encoding::command")] Box<Command>),
    /// A workload sends a request, or ends.
    WorkloadDue(Box<Running>),
    /// A backup, a restore or a transaction continues after a pause.
    Continue(RequestId),
    /// New transaction coordinators scan the ledger for unfinished transactions: segment `number`
    /// of `of` equal ones.
    ScanLedger {
        number: u32,
        of: u32,
    },
    /// The replication between regions continues.
    Replicate(Wake),
    /// A client learns that its request was not admitted.
    GatewayResponse {
        client: ClientId,
        request: RequestId,
        answer: Box<Answer>,
    },
}

impl ScheduledStep {
    /// Returns the receiver and the sender. A sync has its node as both.
    pub fn addresses(&self) -> Option<[Address; 2]> {
        match self {
            ScheduledStep::Arrival { from, to, .. } => Some([*to, *from]),
            ScheduledStep::Refusal { sender, by, .. } => Some([*sender, Address::Node(*by)]),
            ScheduledStep::Synced { node, .. } => Some([Address::Node(*node); 2]),
            ScheduledStep::Scheduled(_)
            | ScheduledStep::WorkloadDue(_)
            | ScheduledStep::Continue(_)
            | ScheduledStep::GatewayResponse { .. }
            | ScheduledStep::ScanLedger { .. }
            | ScheduledStep::Replicate(_) => None,
        }
    }

    /// Returns the message that arrives, or whose refusal is notified.
    pub fn message(&self) -> Option<MessageId> {
        match self {
            ScheduledStep::Arrival { id, .. } | ScheduledStep::Refusal { id, .. } => Some(*id),
            ScheduledStep::Synced { .. }
            | ScheduledStep::Scheduled(_)
            | ScheduledStep::WorkloadDue(_)
            | ScheduledStep::Continue(_)
            | ScheduledStep::GatewayResponse { .. }
            | ScheduledStep::ScanLedger { .. }
            | ScheduledStep::Replicate(_) => None,
        }
    }

    /// Whether it is background work.
    pub fn is_background(&self) -> bool {
        match self {
            ScheduledStep::Arrival { message, .. } => message.body.kind().is_background(),
            ScheduledStep::Refusal { kind, .. } => kind.is_background(),
            ScheduledStep::Synced { .. }
            | ScheduledStep::Scheduled(_)
            | ScheduledStep::Continue(_)
            | ScheduledStep::GatewayResponse { .. }
            | ScheduledStep::ScanLedger { .. } => false,
            ScheduledStep::Replicate(wake) => !matches!(wake, Wake::Arrival(_)),
            ScheduledStep::WorkloadDue(running) => running.ends().is_none(),
        }
    }
}

impl World {
    pub(super) fn set_alarm(&mut self, who: Address, at: Option<VirtualTime>) {
        self.alarms.set(who, at.map(|at| at.max(self.now)));
    }

    /// Returns the zone for drawing latencies: that of the network in force, which may have more
    /// zones than the one by which the cluster was placed.
    pub(super) fn zone_of(&self, address: Address) -> Zone {
        match address {
            Address::Client(_) => Zone(0),
            Address::Node(node) => self.network.preset.zone_of(node),
        }
    }

    pub(super) fn send(&mut self, from: Address, to: Address, message: Message) {
        let id = self.next_message.take();
        let sent_at = self.now;
        let (request, kind) = (message.request, message.body.kind());
        self.traffic.count(kind, message.body.bytes());
        // Drawn even if a fault then loses the message: so the fault changes no other latency.
        let mut latency = self.network.latency(self.zone_of(from), self.zone_of(to), kind);
        let mut passage = FaultEffect::default();
        if !self.faults.is_quiet() {
            passage = self.faults.passage(from, to, kind);
            latency = latency + passage.extra;
        }
        if self.replication.is_some()
            && let Some(crossing) = request.and_then(|request| self.crossing(request, [from, to]))
        {
            latency = latency + crossing.latency;
            passage.loss = passage.loss.or(crossing.is_lost.then_some(Loss::Split));
        }
        // If a write ended in the microsecond of its timestamp, no clock could order the next one.
        if latency == Duration(0) && self.ends_at_once(to, request) {
            latency = Duration(1);
        }
        let arrives_at = sent_at + latency.min(MESSAGE_LIFETIME);
        self.record_frequent(|| EventKind::Sent {
            message: id,
            request,
            kind,
            from,
            to,
            arrives_at,
        });
        if let Some(why) = passage.loss {
            let (message, until) = (id, arrives_at);
            self.record(|| EventKind::Lost { message, request, kind, from, to, until, why });
            return;
        }
        if passage.is_duplicated {
            self.send_copy(id, [from, to], sent_at, message.clone(), passage.extra);
        }
        self.schedule(arrives_at, ScheduledStep::Arrival { id, from, to, sent_at, message });
    }

    /// Whether a client's request began just now, on disks whose syncs take no time.
    fn ends_at_once(&mut self, to: Address, request: Option<RequestId>) -> bool {
        let (Address::Client(client), Some(request)) = (to, request) else { return false };
        self.network.sync_time(self.config.coordinator) == Duration(0)
            && self.client(client).began(request) == Some(self.now)
    }

    pub(super) fn happen(&mut self, happening: ScheduledStep) {
        if self.faults.any_paused()
            && let Some(node) = self.paused_receiver(&happening)
        {
            return self.hold(node, happening);
        }
        match happening {
            ScheduledStep::Arrival { id, from, to, sent_at, message } => {
                self.arrive(id, from, to, sent_at, message);
            }
            ScheduledStep::Refusal { sender, by, request, kind, .. } => {
                self.hear_refusal(sender, by, request, kind);
            }
            ScheduledStep::Synced { node, incarnation, lsn } => {
                let machine = &mut self.machines[node.index()];
                // The process that began the sync may have crashed since.
                if !machine.is_up || machine.log.incarnation() != incarnation {
                    return;
                }
                let records = machine.end_sync(lsn);
                self.record_frequent(|| EventKind::Synced { node, records: records as u32 });
                self.step_node(node, Input::Durable { records });
            }
            ScheduledStep::Scheduled(command) => self.carry_out_if_possible(*command),
            ScheduledStep::GatewayResponse { client, request, answer } => {
                self.turn_away(client, request, *answer)
            }
            ScheduledStep::WorkloadDue(running) => self.go_on(running),
            ScheduledStep::ScanLedger { number, of } => {
                Transactions::of(self).take_over(number, of, None)
            }
            ScheduledStep::Replicate(wake) => {
                let now = self.now;
                GlobalTables::of(self).change(|replication| replication.wake(wake, now));
            }
            ScheduledStep::Continue(request) => {
                Backups::of(self).go_on(request);
                Transactions::of(self).wake(request);
            }
        }
    }

    fn arrive(
        &mut self,
        id: MessageId,
        from: Address,
        to: Address,
        sent_at: VirtualTime,
        message: Message,
    ) {
        let (request, kind) = (message.request, message.body.kind());
        if let Address::Node(node) = to
            && !self.machines[node.index()].is_up
        {
            return self.refuse(id, from, node, request, kind);
        }
        let took = self.now.since(sent_at);
        self.record_frequent(|| EventKind::Delivered {
            message: id,
            request,
            kind,
            from,
            to,
            took,
        });
        match to {
            Address::Node(node) => self.step_node(node, Input::Message { from, message }),
            Address::Client(client) => match (message.body, request) {
                (Body::Reply(answer), Some(request)) => {
                    self.client(client).clock.observe(message.clock);
                    self.finish(client, request, answer);
                }
                (body, _) => panic!("{client} got a {} instead of a reply", body.kind()),
            },
        }
    }

    fn hear_refusal(
        &mut self,
        sender: Address,
        by: NodeId,
        request: Option<RequestId>,
        kind: MessageKind,
    ) {
        match sender {
            Address::Client(client) => {
                let request = request.expect("clients speak of requests only");
                self.send_to_next_entry(client, request);
            }
            Address::Node(node) if self.is_up(node) => {
                let peer = Address::Node(by);
                self.step_node(node, Input::Refused { peer, request, kind });
            }
            Address::Node(_) => {}
        }
    }

    /// Handles a node's timer.
    pub(super) fn tick(&mut self, who: Address) {
        match who {
            Address::Node(node) if self.faults.is_paused(node) => self.hold_timer(node),
            Address::Node(node) => self.step_node(node, Input::Timer),
            Address::Client(client) => panic!("{client} has no timer"),
        }
    }

    pub(super) fn wake(&mut self, who: Address) {
        match who {
            Address::Node(node) if self.faults.is_paused(node) => self.hold_alarm(node),
            Address::Node(node) => self.step_node(node, Input::Alarm),
            Address::Client(client) => {
                while let Some(request) = {
                    let now = self.now;
                    self.client(client).take_due(now)
                } {
                    // A transaction has five stages, each of which can take as long as a request.
                    let is_advancing = |job: &Job| job.request == request && job.is_advancing();
                    if self.transactions.iter().any(is_advancing)
                        && !mutated(Mutation::TransactionNotAwaited)
                    {
                        let deadline = self.now + self.config.timeout;
                        self.client(client).wait_longer(request, deadline);
                    } else {
                        self.finish(client, request, Answer::Failed(Failure::NoAnswer));
                    }
                }
                self.update_client_alarm(client);
            }
        }
    }

    /// Returns the times that a node gets with every input.
    pub(super) fn reading(&self, node: NodeId) -> Reading {
        let (now, time) = (self.now, self.calendar.time(self.now));
        let timeouts = self.config.timeout + self.config.timeout;
        Reading {
            now,
            date: Date(time.clock_us()),
            clock: match self.config.modes.has_one_clock() {
                true => time,
                false => self.faults.clock_of(node, now, time),
            },
            two_timeouts: self.calendar.passed_in(timeouts, now),
            steady: self.faults.steady_time(node, now),
        }
    }

    /// Passes an input to a node, if it is up, and performs the effects that it returns.
    pub(super) fn step_node(&mut self, node: NodeId, input: Input) {
        let mut effects = std::mem::take(&mut self.effects);
        effects.notes_wanted = self.trace.is_on();
        effects.stores_wanted = !self.streams.is_empty();
        let now = self.reading(node);
        self.machines[node.index()].process.step(now, input, &mut self.directory, &mut effects);
        self.perform_all(node, effects);
    }

    /// Lets a node that was just started begin its background work.
    pub(super) fn begin_node(&mut self, node: NodeId) {
        let mut effects = std::mem::take(&mut self.effects);
        effects.notes_wanted = self.trace.is_on();
        effects.stores_wanted = !self.streams.is_empty();
        let now = self.reading(node);
        let machine = &mut self.machines[node.index()];
        let whole = machine.log.is_whole();
        if machine.is_up {
            machine.process.recover(
                now,
                (whole, self.config.seed),
                &mut self.directory,
                &mut effects,
            );
        }
        self.perform_all(node, effects);
    }

    fn perform_all(&mut self, node: NodeId, mut effects: Effects) {
        for effect in effects.list.drain(..) {
            self.perform(node, effect);
        }
        self.effects = effects;
        match self.machines[node.index()].retired {
            Some(Retired::Left) => self.retire(node),
            _ => self.sync_if_pending(node),
        }
        if !self.directory.changed.is_empty() {
            self.announce_partitions();
        }
    }

    fn perform(&mut self, node: NodeId, effect: Effect) {
        match effect {
            Effect::Send { to, message } => self.send(Address::Node(node), to, message),
            Effect::Append => self.machines[node.index()].append(),
            Effect::SetAlarm(at) => self.set_alarm(Address::Node(node), at),
            Effect::SetTimer(at) => {
                self.timers.set(Address::Node(node), at.map(|at| at.max(self.now)));
            }
            Effect::Rebuilt => self.machines[node.index()].log.set_whole(),
            Effect::Note(note) => self.record(|| EventKind::Noted { node, note }),
            Effect::Follow(lists) => {
                if lists.epoch() > self.lists.epoch() {
                    self.lists = lists;
                    self.take_back_unwanted();
                }
            }
            Effect::Store(stored) => self.stream_version(node, &stored),
            Effect::Leave => self.machines[node.index()].retired = Some(Retired::Left),
        }
    }

    fn sync_if_pending(&mut self, node: NodeId) {
        let machine = &mut self.machines[node.index()];
        if let Some(lsn) = machine.begin_sync() {
            let incarnation = machine.log.incarnation();
            let sync_time = self.network.sync_time(self.config.coordinator);
            let at = self.now + sync_time + self.faults.slow_by(node);
            self.schedule(at, ScheduledStep::Synced { node, incarnation, lsn });
        }
    }
}
