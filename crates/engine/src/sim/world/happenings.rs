//! Happenings: messages that arrive, disk syncs that end, alarms that ring. Also the inputs of
//! nodes, and the effects that they return.

use super::super::EventKind;
use super::super::services::{Backups, GlobalTables, Streams, Transactions};
use super::World;
use crate::base::{Date, Duration, MessageId, Mutation, NodeId, RequestId, VirtualTime, mutated};
use crate::protocol::{
    Address, Answer, Body, Effect, Effects, Failure, Message, MessageKind, NodeInput, Reading,
};
use crate::sim::causes::Source;
use crate::sim::machines::Retired;
use crate::sim::network::Waiting;
use crate::sim::time::ScheduledStep;
use crate::transaction::Job;

impl World {
    pub(super) fn send(&mut self, from: Address, to: Address, message: Message) {
        let across = message.request.filter(|_| self.replication.is_some());
        let mut detour = across.and_then(|it| self.crossing(it, [from, to])).unwrap_or_default();
        // If a write ended in the microsecond of its timestamp, no clock could order the next one.
        if let (Address::Client(client), Some(request)) = (to, message.request)
            && self.network.sync_time(self.config.coordinator) == Duration(0)
            && self.clients.get(client).began(request) == Some(self.now)
        {
            detour.least = Duration(1);
        }
        self.transport().send(from, to, message, detour);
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
                self.step_node(node, NodeInput::Durable { records });
            }
            ScheduledStep::Scheduled(command) => self.carry_out_if_possible(*command),
            ScheduledStep::GatewayResponse { client, request, answer } => {
                self.turn_away(client, request, *answer)
            }
            ScheduledStep::WorkloadDue(running) => self.go_on(running),
            ScheduledStep::FillDue(filling) => self.go_on_filling(filling),
            ScheduledStep::ScanLedger { number, of } => {
                Transactions::of(self).take_over(number, of, None)
            }
            ScheduledStep::Replicate(wake) => {
                let now = self.now;
                GlobalTables::of(self).change(|replication| replication.wake(wake, now));
            }
            ScheduledStep::Served(node) => self.end_service(node),
            ScheduledStep::RetryDue(retry) => self.send_again(*retry),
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
            return self.transport().refuse(id, from, node, request, kind);
        }
        let took = self.now.since(sent_at);
        if self.trace.is_full() {
            let background = std::mem::take(&mut self.trace.background);
            self.record(|| EventKind::Delivered {
                message: id,
                request,
                kind,
                from,
                to,
                took,
                background,
            });
        }
        match to {
            Address::Node(node) if !self.queues.is_empty() => {
                self.offer(node, from, sent_at, message)
            }
            Address::Node(node) => self.step_node(node, NodeInput::Message { from, message }),
            Address::Client(client) => match (message.body, request) {
                (Body::Reply(answer), Some(request)) => {
                    self.clients.get(client).clock.observe(message.clock);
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
                self.step_node(node, NodeInput::Refused { peer, request, kind });
            }
            Address::Node(_) => {}
        }
    }

    /// Handles a node's timer.
    pub(super) fn tick(&mut self, who: Address) {
        match who {
            Address::Node(node) if self.faults.is_paused(node) => {
                self.wait(node, Waiting::Timer { at: self.now })
            }
            Address::Node(node) => self.step_node(node, NodeInput::Timer),
            Address::Client(client) => panic!("{client} has no timer"),
        }
    }

    pub(super) fn wake(&mut self, who: Address) {
        match who {
            Address::Node(node) if self.faults.is_paused(node) => {
                self.wait(node, Waiting::Alarm { at: self.now })
            }
            Address::Node(node) => self.step_node(node, NodeInput::Alarm),
            Address::Client(client) => {
                while let Some(request) = self.clients.get(client).take_due(self.now) {
                    // A transaction has five stages, each of which can take as long as a request.
                    let is_advancing = |job: &Job| job.request == request && job.is_advancing();
                    if self.transactions.iter().any(is_advancing)
                        && !mutated(Mutation::TransactionNotAwaited)
                    {
                        let deadline = self.now + self.config.timeout;
                        self.clients.get(client).wait_longer(request, deadline);
                    } else {
                        self.finish(client, request, Answer::Failed(Failure::NoAnswer));
                    }
                }
                self.clients.get(client).update_alarm(self.now, &mut self.agenda);
            }
        }
    }

    /// Returns the times that a node gets with every input.
    pub(in crate::sim) fn reading(&self, node: NodeId) -> Reading {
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
            backlog: self.backlog(node, None),
        }
    }

    /// Passes an input to a node, and performs the effects that it returns. Callers give a node that is
    /// down only changes of settings, tables and partitions.
    pub(in crate::sim) fn step_node(&mut self, node: NodeId, input: NodeInput) {
        self.step_node_at(self.reading(node), node, input);
    }

    #[inline]
    pub(super) fn step_node_at(&mut self, now: Reading, node: NodeId, input: NodeInput) {
        let mut effects = self.take_effects();
        self.machines[node.index()].node.step(now, input, &mut self.directory, &mut effects);
        self.perform_all(node, effects);
    }

    /// Lets a node that was just started begin its background work.
    pub(super) fn begin_node(&mut self, node: NodeId) {
        let (now, mut effects) = (self.reading(node), self.take_effects());
        let machine = &mut self.machines[node.index()];
        let whole = machine.log.is_whole();
        if machine.is_up {
            machine.node.recover(now, (whole, self.config.seed), &mut self.directory, &mut effects);
        }
        self.perform_all(node, effects);
    }

    /// Returns the buffer for the effects of a node, which [`World::perform_all`] gives back.
    #[inline]
    fn take_effects(&mut self) -> Effects {
        let mut effects = std::mem::take(&mut self.effects);
        effects.notes_wanted = self.trace.is_on();
        effects.stores_wanted = !self.streams.is_empty();
        effects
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
        if !self.queues.is_empty() {
            self.offer_own_work(node);
        }
    }

    fn perform(&mut self, node: NodeId, effect: Effect) {
        match effect {
            Effect::Send { to, message } => self.send(Address::Node(node), to, message),
            Effect::Append => {
                self.machines[node.index()].append();
                if self.causes.has_slow_disk() {
                    self.blame_disk(node);
                }
            }
            Effect::SetAlarm(at) => {
                self.agenda.alarms.set(Address::Node(node), at.map(|at| at.max(self.now)));
            }
            Effect::SetTimer(at) => {
                self.agenda.timers.set(Address::Node(node), at.map(|at| at.max(self.now)));
            }
            Effect::Rebuilt => self.machines[node.index()].log.set_whole(),
            Effect::Note(note) => self.record_note(node, note),
            Effect::Follow(lists) => self.follow_topology(lists),
            Effect::Store(stored) => {
                self.collect_sweep(node, &stored);
                Streams::of(self).on_version(node, &stored);
            }
            Effect::Work(message) => self.queues[node.index()].own.push(*message),
            Effect::Charge(cost) => self.charge(node, *cost),
            Effect::Leave => self.machines[node.index()].retired = Some(Retired::Left),
        }
    }

    fn sync_if_pending(&mut self, node: NodeId) {
        let machine = &mut self.machines[node.index()];
        if let Some(lsn) = machine.begin_sync() {
            if self.causes.has_slow_disk() {
                self.causes.derive(Source::SlowSync(node), Source::Slow(node));
            }
            let incarnation = machine.log.incarnation();
            let sync_time = self.network.sync_time(self.config.coordinator);
            let at = self.now + sync_time + self.faults.slow_by(node);
            self.agenda.schedule(at, ScheduledStep::Synced { node, incarnation, lsn });
        }
    }
}
