//! Fault commands, and the effect of faults on messages and nodes.

use super::super::services::{GlobalTables, Transactions};
use super::super::{Command, EventKind, Gateway, Loss, Skew};
use super::World;
use crate::base::{Duration, Error, MessageId, NodeId, RandomStream, Result, VirtualTime};
use crate::protocol::{Address, MESSAGE_LIFETIME};
use crate::sim::Flight;
use crate::sim::causes::Source;
use crate::sim::network::{Waiting, has_connection};
use crate::sim::time::ScheduledStep;

impl World {
    /// Draws all later latencies and losses from another seed, to see whether a result was chance. The
    /// commands of such a world no longer give its run.
    pub fn reseed_network(&mut self, seed: u64) {
        self.network.reseed(seed);
        self.faults.stream = RandomStream::new(seed, "faults");
    }

    /// Refuses a fault that is in force already, and the end of one that is not.
    pub(super) fn check_fault(&self, command: &Command) -> Result<()> {
        let refuse_if = |wrong: bool, why: String| match wrong {
            true => Err(Error::refused(why)),
            false => Ok(()),
        };
        let faults = &self.faults;
        match command {
            Command::Split(split) => {
                let known = faults.splits.contains(split);
                refuse_if(known, format!("{split} is in force already"))
            }
            Command::Heal => refuse_if(
                faults.network_is_sound()
                    && !self.gateway.has_faults()
                    && self.replication().is_none_or(|it| it.links().faults().is_empty()),
                "there is nothing to heal: no network split, no fault of a link".to_owned(),
            ),
            Command::SetLink { between, fault, oneway } => refuse_if(
                fault.is_none() && !faults.has_link(*between, *oneway),
                "there is no fault to remove: give latency=, loss= or duplicate=".to_owned(),
            ),
            Command::Fail(_) => refuse_if(
                self.gateway.rules.len() >= Gateway::MAX_RULES,
                format!(
                    "{} rules are in force, which is the limit: heal ends them",
                    Gateway::MAX_RULES
                ),
            ),
            Command::Stale(table, index) => self.check_stale(table, index.as_ref()),
            Command::SetRegionFault(region, fault) => self.check_region_fault(*region, *fault),
            Command::Pause(node) if !self.is_up(*node) => {
                Err(Error::refused(format!("{node} is down: only a running node can be paused")))
            }
            Command::Pause(node) => {
                refuse_if(faults.is_paused(*node), format!("{node} is paused already"))
            }
            Command::Resume(node) => {
                refuse_if(!faults.is_paused(*node), format!("{node} is not paused"))
            }
            Command::Slow { node, by } => refuse_if(
                by.0 == 0 && faults.slow_by(*node).0 == 0,
                format!("{node} is not slow: give a delay, such as 20ms"),
            ),
            Command::Schedule { at, .. } | Command::Suspend(Some(at)) => {
                refuse_if(*at < self.now, format!("{at} is in the past: the time is {}", self.now))
            }
            _ => Ok(()),
        }
    }

    /// Refuses a command on a message that is not in flight, or to which this cannot happen.
    pub(super) fn check_message(&self, command: &Command) -> Result<()> {
        match command {
            Command::Drop(id) if self.is_waiting(*id) => Ok(()),
            Command::Drop(id) => self.under_way(*id).map(drop),
            Command::Delay { message, by } => check_delay(&self.under_way(*message)?, *by),
            Command::Duplicate(id) => check_duplicate(&self.under_way(*id)?),
            other => unreachable!("{other} is not about a message"),
        }
    }

    fn under_way(&self, id: MessageId) -> Result<Flight> {
        if let Some(flight) = self.flight(id) {
            return Ok(flight);
        }
        Err(match id < self.next_message {
            true if self.is_waiting(id) => Error::refused(format!(
                "{id} has reached a paused node and waits there: it can only be dropped"
            )),
            true => Error::refused(format!("{id} is not in flight: it has arrived or was lost")),
            false => Error::not_found(format!("there is no message {id} yet")),
        })
    }

    /// Whether a message waits for a paused node.
    fn is_waiting(&self, id: MessageId) -> bool {
        self.waiting_flights().any(|flight| flight.message == id)
    }

    pub(super) fn carry_out_fault(&mut self, command: Command) {
        let now = self.now;
        match command {
            Command::Split(split) => self.faults.splits.push(split),
            Command::Heal => {
                self.faults.heal();
                self.gateway.heal();
                GlobalTables::of(self).change(|replication| replication.heal(now));
            }
            Command::SetRegionFault(region, fault) => {
                GlobalTables::of(self)
                    .change(|replication| replication.set_fault(region, fault, now));
            }
            Command::Fail(rule) => self.gateway.rules.push(rule),
            Command::Stale(table, index) => self.make_stale(table, index),
            Command::Group { requests, rules } => self.gateway.begin_group(requests, &rules),
            Command::CrashCoordinators => Transactions::of(self).crash(),
            Command::SetLink { between, fault, oneway } => {
                self.faults.set_link(between, fault, oneway);
            }
            Command::Pause(node) => {
                self.faults.paused.insert(node, Vec::new());
                self.pause_queue(node, true);
            }
            Command::Resume(node) => self.resume_node(node),
            Command::Slow { node, by: Duration(0) } => {
                self.faults.slow.remove(&node);
            }
            Command::Slow { node, by } => {
                self.faults.slow.insert(node, by);
            }
            Command::SetClock { node, skew, drift_ppm } => self.set_clock(node, skew, drift_ppm),
            Command::Wipe(node) => self.wipe(node),
            Command::Schedule { at, command } => {
                self.agenda.schedule(at, ScheduledStep::Scheduled(command));
            }
            Command::Suspend(Some(until)) => self.agenda.suspend(until),
            Command::Suspend(None) => {}
            other => unreachable!("{other} is no fault"),
        }
    }

    /// Carries out a scheduled command or a workload's request, or records why it is not valid.
    pub(super) fn carry_out_if_possible(&mut self, command: Command) {
        match self.check(&command) {
            Ok(()) => {
                self.carry_out(command);
            }
            Err(error) => self
                .record(|| EventKind::Skipped { command: Box::new(command), why: error.message }),
        }
    }

    fn set_clock(&mut self, node: NodeId, skew: Option<Skew>, drift_ppm: Option<i32>) {
        let gained = self.faults.steady_time(node, self.now).0.wrapping_sub(self.now.0);
        self.faults.gained.insert(node, gained as i64);
        let clock = self.faults.clock(node).set(self.now, skew, drift_ppm);
        match clock.is_right() {
            true => self.faults.clocks.remove(&node),
            false => self.faults.clocks.insert(node, clock),
        };
        self.record(|| EventKind::ClockSet { node, clock });
        self.blame_command();
    }

    /// Crashes a node's process. Its disk may have more records than the process knew to be
    /// durable.
    pub(super) fn crash(&mut self, node: NodeId) {
        let machine = &self.machines[node.index()];
        let pending = machine.pending();
        // A sync that ended while the process was paused has made its records durable.
        let ended = self.faults.waiting_in_front_of(node).filter_map(|step| match step {
            ScheduledStep::Synced { incarnation, lsn, .. }
                if *incarnation == machine.log.incarnation() =>
            {
                Some(machine.covered_by(*lsn))
            }
            _ => None,
        });
        let safe = ended.max().unwrap_or(0);
        let (survived, torn) = self.faults.surviving_records(pending, safe);
        self.go_down(node, survived, torn);
    }

    /// Ends a node's process. The oldest `survived` of its pending records are on the disk.
    fn go_down(&mut self, node: NodeId, survived: usize, torn: bool) {
        let machine = &mut self.machines[node.index()];
        let lost_records = (machine.pending() - survived) as u32;
        machine.crash(survived, torn);
        self.agenda.forget(node);
        let survived = survived as u32;
        self.record(|| EventKind::Crashed { node, lost_records, survived, torn });
        self.blame_command();
        self.clear_queue(node);
        // A topology may have reached the disk unnoticed. The node will follow it after its restart,
        // and a snapshot finds it there.
        if let Some(lists) = self.machines[node.index()].store().cluster_state().lists.clone() {
            self.follow_topology(lists);
        }
        // The messages that waited for the paused process are refused now.
        for waiting in self.faults.paused.remove(&node).unwrap_or_default() {
            if let Waiting::Happening(happening @ ScheduledStep::Arrival { .. }) = waiting {
                self.take_in(happening);
            }
        }
    }

    fn wipe(&mut self, node: NodeId) {
        if self.is_up(node) {
            self.go_down(node, 0, false);
        }
        let versions = self.machines[node.index()].wipe() as u32;
        self.record(|| EventKind::Wiped { node, versions });
        self.blame_command();
        self.record_erased();
    }

    /// Returns the paused node that would take this happening in, if there is one.
    pub(super) fn paused_receiver(&self, happening: &ScheduledStep) -> Option<NodeId> {
        match happening.addresses()? {
            [Address::Node(node), _] if self.faults.is_paused(node) => Some(node),
            _ => None,
        }
    }

    /// Lets a happening wait for a paused node.
    pub(super) fn hold(&mut self, node: NodeId, happening: ScheduledStep) {
        if let ScheduledStep::Arrival { id, from, to, message, .. } = &happening {
            let (id, from, to) = (*id, *from, *to);
            let (request, kind) = (message.request, message.body.kind());
            self.record(|| EventKind::Held { message: id, request, kind, from, to });
            self.blame([Source::Pause(node)]);
        }
        self.wait(node, Waiting::Happening(happening));
        self.drop_expired(node);
    }

    /// Drops messages that have waited too long for a paused node. Does so only when the number of
    /// inputs reaches a power of two, to keep the cost low.
    fn drop_expired(&mut self, node: NodeId) {
        let now = self.now;
        let Some(waiting) = self.faults.paused.get_mut(&node) else { return };
        if waiting.len() < 64 || !waiting.len().is_power_of_two() {
            return;
        }
        let expired =
            waiting.extract_if(.., |it| it.happening().is_some_and(|it| has_expired(it, now)));
        for waiting in expired.collect::<Vec<_>>() {
            if let Waiting::Happening(happening) = waiting {
                self.take_in(happening);
            }
        }
    }

    pub(super) fn wait(&mut self, node: NodeId, waiting: Waiting) {
        self.faults.paused.get_mut(&node).expect("the node is paused").push(waiting);
    }

    fn resume_node(&mut self, node: NodeId) {
        let waiting = self.faults.paused.remove(&node).unwrap_or_default();
        self.record(|| EventKind::Resumed { node, waited: waiting.len() as u32 });
        self.pause_queue(node, false);
        for waiting in waiting {
            match waiting {
                Waiting::Alarm { .. } => self.wake(Address::Node(node)),
                Waiting::Timer { .. } => self.tick(Address::Node(node)),
                Waiting::Happening(happening) => self.take_in(happening),
            }
        }
        self.send_operator_requests(node);
    }

    /// Performs a happening that has waited, unless it is a message that waited too long.
    fn take_in(&mut self, happening: ScheduledStep) {
        let now = self.now;
        match has_expired(&happening, now) {
            true => self.transport().record_loss(&happening, now, Loss::Expired),
            false => self.happen(happening),
        }
    }
}

/// Whether a happening is the arrival of a message that has outlived [`MESSAGE_LIFETIME`].
fn has_expired(happening: &ScheduledStep, now: VirtualTime) -> bool {
    let ScheduledStep::Arrival { sent_at, .. } = happening else { return false };
    now.since(*sent_at) > MESSAGE_LIFETIME
}

fn check_delay(flight: &Flight, by: Duration) -> Result<()> {
    let latest = flight.sent_at + MESSAGE_LIFETIME;
    match flight.arrives_at + by <= latest {
        true => Ok(()),
        false => Err(Error::refused(format!(
            "{} was sent at {}, and messages expire after {MESSAGE_LIFETIME}: delay it by at most \
             {}",
            flight.message,
            flight.sent_at,
            latest.since(flight.arrives_at)
        ))),
    }
}

fn check_duplicate(Flight { message, kind, refusal, .. }: &Flight) -> Result<()> {
    let why = match (*refusal, has_connection(*kind)) {
        (true, _) => "cannot be duplicated: the notice of a refusal arrives only once".to_owned(),
        (_, true) => {
            format!("cannot be duplicated: a {kind} uses a connection, which delivers it only once")
        }
        (_, false) => return Ok(()),
    };
    Err(Error::refused(format!("{message} {why}")))
}
