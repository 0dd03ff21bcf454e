//! The way of a message from its sender to its receiver, and the commands on one in flight.
//!
//! ```text
//!   drop m17         A ────✗       B      never arrives, and no node is notified
//!   delay m17 50ms   A ──────────▶ B      arrives later than it would have
//!   duplicate m17    A ═════▶▶     B      a copy of it arrives as well
//! ```
//!
//! Nodes and clients react as to any other fault: through deadlines and missing votes.
//!
//! Caveats: a command cannot do what never happens by itself. No message lives longer than
//! [`MESSAGE_LIFETIME`] after it was sent, and the collection of tombstones relies on that.
//! Requests, forwards and replies travel on connections, where nothing is duplicated.

use super::{FaultEffect, Faults, Loss, Network, Traffic};
use crate::base::{Duration, MessageId, NodeId, Region, RequestId, VirtualTime};
use crate::data::TableName;
use crate::global::RegionFault;
use crate::protocol::{Address, MESSAGE_LIFETIME, Message, MessageKind};
use crate::ring::Zone;
use crate::sim::causes::{Causes, Source};
use crate::sim::time::{Agenda, ScheduledStep};
use crate::sim::{Command, EventKind, Flight, Trace};

/// The network at work: all that a message can touch on its way.
pub(in crate::sim) struct Transport<'w> {
    pub now: VirtualTime,
    pub network: &'w mut Network,
    pub traffic: &'w mut Traffic,
    pub next_message: &'w mut MessageId,
    pub faults: &'w mut Faults,
    pub causes: &'w Causes,
    pub agenda: &'w mut Agenda,
    pub trace: &'w mut Trace,
}

/// What the request of a message adds to its way, such as the distance between two regions.
#[derive(Clone, Copy, Default)]
pub(in crate::sim) struct Detour {
    pub extra: Duration,
    /// The lower limit of the whole latency.
    pub least: Duration,
    pub is_lost: bool,
    /// The regions of its sender and its receiver, if these differ.
    pub regions: Option<[Region; 2]>,
}

impl Transport<'_> {
    #[inline]
    pub fn send(&mut self, from: Address, to: Address, message: Message, detour: Detour) {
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
        latency = (latency + detour.extra).max(detour.least);
        passage.loss = passage.loss.or(detour.is_lost.then_some(Loss::Split));
        let arrives_at = sent_at + latency.min(MESSAGE_LIFETIME);
        self.trace.record_frequent(self.now, || EventKind::Sent {
            message: id,
            request,
            kind,
            from,
            to,
            arrives_at,
        });
        if passage.extra.0 > 0 {
            self.trace.blame(|| self.causes.of_delay([from, to], self.faults));
        }
        if let Some(regions) = detour.regions {
            self.blame_regions(regions, |fault| fault != RegionFault::Isolated);
        }
        if let Some(why) = passage.loss {
            let arrival = ScheduledStep::Arrival { id, from, to, sent_at, message };
            self.record_loss(&arrival, arrives_at, why);
            self.blame_loss([from, to], why);
            if let Some(regions) = detour.regions {
                self.blame_regions(regions, |fault| fault == RegionFault::Isolated);
            }
            return;
        }
        if passage.is_duplicated {
            self.send_copy(id, [from, to], sent_at, message.clone(), passage.extra);
        }
        self.agenda.schedule(arrives_at, ScheduledStep::Arrival { id, from, to, sent_at, message });
    }

    /// Names the faults in the way of a message that was just lost. If its receiver is down or paused
    /// too, that is a second cause.
    fn blame_loss(&mut self, ends: [Address; 2], why: Loss) {
        if let [Address::Node(from), Address::Node(to)] = ends {
            self.trace.blame(|| self.causes.of_loss([from, to], why, self.faults));
            self.trace.blame(|| self.causes.of_stop(to, self.faults));
        }
    }

    fn blame_regions(&mut self, regions: [Region; 2], has_acted: fn(RegionFault) -> bool) {
        let mut causes = self.causes.of(regions.map(Source::Region));
        causes.retain(
            |it| matches!(it.command, Command::SetRegionFault(_, fault) if has_acted(fault)),
        );
        self.trace.blame(|| causes);
    }

    /// Returns the zone for drawing latencies: the given one, or else that of the network in force, which
    /// may have more zones than the one by which the cluster was placed.
    fn zone_of(&self, address: Address) -> Zone {
        match address {
            Address::Client(_) => Zone(0),
            Address::Node(node) => {
                self.network.given_zone(node).unwrap_or_else(|| self.network.preset.zone_of(node))
            }
        }
    }

    /// Sends a copy of a message that left at `sent_at`.
    fn send_copy(
        &mut self,
        original: MessageId,
        [from, to]: [Address; 2],
        sent_at: VirtualTime,
        message: Message,
        extra: Duration,
    ) {
        let copy = self.next_message.take();
        let (request, kind) = (message.request, message.body.kind());
        let zones = (self.zone_of(from), self.zone_of(to));
        let stream = &mut self.faults.stream;
        let latency = self.network.copy_latency(zones.0, zones.1, kind, stream) + extra;
        let arrives_at = (self.now + latency).min(sent_at + MESSAGE_LIFETIME);
        self.trace.record(self.now, || EventKind::Duplicated {
            message: original,
            copy,
            request,
            kind,
            from,
            to,
            arrives_at,
        });
        if extra.0 > 0 {
            self.trace.blame(|| self.causes.of_delay([from, to], self.faults));
        }
        self.agenda
            .schedule(arrives_at, ScheduledStep::Arrival { id: copy, from, to, sent_at, message });
    }

    /// Notifies the sender of a message that the receiver is down, unless the notice is lost.
    pub fn refuse(
        &mut self,
        id: MessageId,
        sender: Address,
        by: NodeId,
        request: Option<RequestId>,
        kind: MessageKind,
    ) {
        let (from, to, sent_at) = (sender, Address::Node(by), self.now);
        let refusal = ScheduledStep::Refusal { id, sender, by, sent_at, request, kind };
        let mut latency = self.network.latency(self.zone_of(to), self.zone_of(from), kind);
        if !self.faults.is_quiet() {
            let passage = self.faults.passage(to, from, kind);
            if let Some((why, Address::Node(sender))) = passage.loss.zip(Some(sender)) {
                self.record_loss(&refusal, sent_at, Loss::NoWord);
                self.trace.blame(|| self.causes.of_stop(by, self.faults));
                return self.trace.blame(|| self.causes.of_loss([by, sender], why, self.faults));
            }
            latency = latency + passage.extra;
        }
        let heard_at = sent_at + latency.min(MESSAGE_LIFETIME);
        self.trace.record(self.now, || EventKind::Refused {
            message: id,
            request,
            kind,
            from,
            to,
            heard_at,
        });
        self.trace.blame(|| self.causes.of_stop(by, self.faults));
        self.agenda.schedule(heard_at, refusal);
    }

    /// Loses the messages and the scheduled requests about a table that is dropped.
    pub fn lose_messages_about(&mut self, table: &TableName) {
        let is_about = |happening: &ScheduledStep| match happening {
            ScheduledStep::Arrival { message, .. } => message.is_about(table),
            ScheduledStep::Scheduled(command) => {
                command.request().is_some_and(|request| request.key.table().belongs_to(table))
            }
            ScheduledStep::RetryDue(retry) => retry.request.key.table().belongs_to(table),
            _ => false,
        };
        while let Some((at, happening)) = self.agenda.take_out(is_about) {
            self.record_loss(&happening, at, Loss::TableDropped);
        }
        while let Some(happening) = self.faults.take_waiting(is_about) {
            self.record_loss(&happening, self.now, Loss::TableDropped);
        }
    }

    /// Records the loss of a happening's message, if it has one. `until`: when it would have arrived.
    pub fn record_loss(&mut self, happening: &ScheduledStep, until: VirtualTime, why: Loss) {
        let Some(flight) = happening.flight(until) else { return };
        let (Flight { message, request, kind, .. }, [from, to]) = (flight, ends(&flight));
        self.trace.record(self.now, || EventKind::Lost {
            message,
            request,
            kind,
            from,
            to,
            until,
            why,
        });
        match (why, flight.to) {
            (Loss::TableDropped, _) => self.trace.blame(|| self.causes.latest()),
            (Loss::Expired, Address::Node(node)) => {
                self.trace.blame(|| self.causes.of([Source::Pause(node)]))
            }
            _ => {}
        }
    }

    pub fn carry_out_on_message(&mut self, command: Command) {
        match command {
            Command::Drop(id) => self.drop_message(id),
            Command::Delay { message, by } => self.delay(message, by),
            Command::Duplicate(id) => self.duplicate(id),
            other => unreachable!("{other} is not about a message"),
        }
    }

    /// Removes a message from the queue, or from the inputs that wait for a paused node.
    fn take_message(&mut self, id: MessageId) -> (Flight, ScheduledStep) {
        let is_it = |happening: &ScheduledStep| happening.message() == Some(id);
        let waited = |faults: &mut Faults| Some((self.now, faults.take_waiting(is_it)?));
        let found = self.agenda.take_out(is_it).or_else(|| waited(self.faults));
        let (at, happening) = found.expect("a message that was found before is there");
        (happening.flight(at).expect("it is a message"), happening)
    }

    fn drop_message(&mut self, id: MessageId) {
        let (flight, happening) = self.take_message(id);
        let why = if flight.refusal { Loss::NoWord } else { Loss::ByHand };
        self.record_loss(&happening, flight.arrives_at, why);
        self.trace.blame(|| self.causes.latest());
    }

    fn delay(&mut self, id: MessageId, by: Duration) {
        let (flight, happening) = self.take_message(id);
        let Flight { message, request, kind, .. } = flight;
        let ([from, to], arrives_at) = (ends(&flight), flight.arrives_at + by);
        self.trace.record(self.now, || EventKind::Delayed {
            message,
            request,
            kind,
            from,
            to,
            arrives_at,
        });
        self.trace.blame(|| self.causes.latest());
        self.agenda.schedule(arrives_at, happening);
    }

    /// Sends a copy of a message. It counts as sent when the message was, so it lives no longer.
    fn duplicate(&mut self, id: MessageId) {
        let found =
            self.agenda.queue().iter().find(|(_, happening)| happening.message() == Some(id));
        let Some((_, ScheduledStep::Arrival { from, to, sent_at, message, .. })) = found else {
            unreachable!("a message that was found before is there")
        };
        let (from, to, sent_at, message) = (*from, *to, *sent_at, message.clone());
        self.send_copy(id, [from, to], sent_at, message, Duration::default());
    }
}

/// Returns the sender and the receiver of a message, even if the notice of its refusal is in
/// flight.
fn ends(flight: &Flight) -> [Address; 2] {
    match flight.refusal {
        true => [flight.to, flight.from],
        false => [flight.from, flight.to],
    }
}
