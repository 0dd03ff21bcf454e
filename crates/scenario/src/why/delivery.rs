//! What kept a message, or a node's work on it, from being done in time.

use super::cause::{Cause, blamed, setting};
use super::course::{Course, Hop};
use super::interventions::{Instant, Intervention};
use super::past::Past;
use super::phrase::{Phrase, phrase};
use ringscope_engine::base::{NodeId, VirtualTime};
use ringscope_engine::global::RegionFault;
use ringscope_engine::protocol::{Address, MESSAGE_LIFETIME};
use ringscope_engine::sim::{Command, EventKind, Loss, Unserved};

/// The state of a message that its receiver has not taken in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Mishap {
    Lost,
    /// Its receiver was down.
    Refused,
    /// It waited at a paused node.
    Held,
    UnderWay,
}

/// The state of a message that its receiver has taken in, but not answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Holdup {
    QueueFull,
    Queued,
    /// The node crashed, or was paused.
    Stopped,
    Disk,
}

impl Mishap {
    pub fn phrase(self, nodes: Address) -> Phrase {
        match self {
            Self::Lost => phrase!("The message to {nodes} was lost.", nodes)
                .or(phrase!("The messages to {nodes} were lost.")),
            Self::Refused => {
                phrase!("The message to {nodes} was refused: the node was down.", nodes)
                    .or(phrase!("The messages to {nodes} were refused: the nodes were down."))
            }
            Self::Held => phrase!("The message to {nodes} was left waiting.", nodes)
                .or(phrase!("The messages to {nodes} were left waiting.")),
            Self::UnderWay => phrase!("The message to {nodes} was still on its way.", nodes)
                .or(phrase!("The messages to {nodes} were still on their way.")),
        }
    }
}

impl Holdup {
    pub fn phrase(self, nodes: NodeId) -> Phrase {
        match self {
            Self::QueueFull => phrase!("The queue of {nodes} was full.", nodes)
                .or(phrase!("The queues of {nodes} were full.")),
            Self::Queued => phrase!("The request waited too long in the queue of {nodes}.", nodes)
                .or(phrase!("The request waited too long in the queues of {nodes}.")),
            Self::Stopped => {
                phrase!("The request reached {nodes}, but the work on it was interrupted.", nodes)
            }
            Self::Disk => {
                phrase!("The write had reached {nodes}, but was not on the disk yet.", nodes)
            }
        }
    }
}

impl Past<'_> {
    /// Returns why a message was not delivered by some instant; `None` if it was. The trace has one
    /// reason for a loss, but each fault in its way is a cause.
    pub fn mishap(&self, hop: &Hop, by: Instant) -> Option<(Mishap, Vec<Cause>)> {
        if hop.is_delivered(by) {
            return None;
        }
        let (arrival, end) = (hop.arrival(), hop.end.map(Instant::of));
        let is_late = arrival > by;
        let mishap = match hop.end.filter(|it| Instant::of(it) <= by).map(|it| &it.kind) {
            Some(EventKind::Refused { .. } | EventKind::Lost { why: Loss::NoWord, .. }) => {
                Mishap::Refused
            }
            Some(EventKind::Lost { why: Loss::Expired, .. }) => Mishap::Held,
            Some(_) => Mishap::Lost,
            None if hop.due < by.at => Mishap::Held,
            None => Mishap::UnderWay,
        };
        let is_on_it = |it: &Intervention| match it.command {
            Command::Drop(message) | Command::Delay { message, .. } => message == hop.message,
            _ => false,
        };
        let mut faults = self.during([hop.sent, by], is_on_it);
        if let (Mishap::Lost, Address::Node(from), Address::Node(to)) = (mishap, hop.from, hop.to) {
            faults.extend(self.during([hop.sent; 2], |it| it.cuts(from, to)));
            if faults.is_empty() {
                faults = self.during([hop.sent; 2], |it| {
                    matches!(it.command, Command::SetRegionFault(_, RegionFault::Isolated))
                });
            }
        }
        if let Address::Node(to) = hop.to {
            let until = end.map_or(arrival, |end| end.min(by).max(arrival));
            faults.extend(self.during([arrival, until], |it| it.stops(to)));
        }
        if is_late || mishap == Mishap::UnderWay {
            faults.extend(self.delays(hop));
        }
        Some((mishap, or_slower(blamed(faults))))
    }

    /// Returns the faults that have added to the latency of a message.
    pub fn delays(&self, hop: &Hop) -> Vec<&Intervention> {
        let is_delay = |it: &Intervention| matches!(it.command, Command::Delay { message, .. } if message == hop.message);
        let mut all = self.during([hop.sent; 2], |it| it.delays(hop.from, hop.to));
        all.extend(self.during([hop.sent, hop.arrival()], is_delay));
        all
    }

    /// Returns why a node had not finished its work on a request in a span.
    pub fn holdup(
        &self,
        course: &Course,
        node: NodeId,
        span: [Instant; 2],
    ) -> (Holdup, Vec<Cause>) {
        let events =
            course.events.iter().filter(|it| (span[0]..=span[1]).contains(&Instant::of(it)));
        let in_queue = events.rev().find_map(|event| match event.kind {
            EventKind::Unserved { node: it, why: Unserved::QueueFull, .. } if it == node => {
                Some(Some(Holdup::QueueFull))
            }
            EventKind::Unserved { node: it, why: Unserved::Crashed, .. }
            | EventKind::Served { node: it, .. }
                if it == node =>
            {
                Some(None)
            }
            EventKind::Unserved { node: it, .. } | EventKind::Queued { node: it, .. }
                if it == node =>
            {
                Some(Some(Holdup::Queued))
            }
            _ => None,
        });
        let stops = self.during(span, |it| it.stops(node));
        let slows = self.during(span, |it| it.slows(node));
        match in_queue.flatten() {
            Some(Holdup::QueueFull) => (Holdup::QueueFull, self.load(node, span[0])),
            _ if !stops.is_empty() => (Holdup::Stopped, blamed(stops.into_iter().chain(slows))),
            Some(holdup) => (holdup, self.load(node, span[0])),
            None => (Holdup::Disk, or_slower(blamed(slows))),
        }
    }

    /// Returns the causes of a node's queue: its capacity, the traffic, and a pause that let it grow.
    pub fn load(&self, node: NodeId, at: Instant) -> Vec<Cause> {
        let capacity = self.latest(at, |it| match it {
            Command::SetNodeCapacity(it, _) => *it == node,
            Command::SetCapacity(changes) => changes.operations.is_some(),
            _ => false,
        });
        let capacity = match capacity.map(|it| &it.command) {
            Some(own @ Command::SetNodeCapacity(..)) => Cause::Setting(own.to_string()),
            _ => setting("capacity", self.config_at(at).capacity.operations),
        };
        let pauses = self.during(lately(at), |it| it.command == Command::Pause(node));
        [capacity].into_iter().chain(self.traffic(lately(at))).chain(blamed(pauses)).collect()
    }

    /// Returns the commands that have set the rates of the workloads of a span, and their retries if
    /// clients have made any.
    pub fn traffic(&self, span: [Instant; 2]) -> Vec<Cause> {
        let has_retries = self.retries(span) > 0;
        let mut causes = Vec::new();
        for start in self.during(span, |it| it.workload.is_some()) {
            let end = start.ended.map_or(span[1], |it| it.min(span[1]));
            let is_its = |it: &Command| matches!(it, Command::SetRate(which, _) if which.is_none() || *which == start.workload);
            let rate =
                self.latest(end, is_its).filter(|it| it.began > start.began).unwrap_or(start);
            // A workload that another one has replaced is no longer the reader's choice.
            let is_replaced = start.ended.is_some_and(|it| it < span[1])
                && start.command.workload().is_some_and(|it| it.span.is_none());
            causes.extend((!is_replaced).then(|| rate.into()));
            if let (Command::StartRetrying(_, retries), true) = (&start.command, has_retries) {
                causes.push(setting("retries", retries.times));
            }
        }
        causes
    }

    /// Returns the number of requests in a span that clients have sent again.
    pub fn retries(&self, span: [Instant; 2]) -> usize {
        self.events(span).iter().filter(|it| matches!(it.kind, EventKind::Retried { .. })).count()
    }

    /// Returns the faults that stood between two nodes in a span, in either direction.
    pub fn between(&self, [one, other]: [NodeId; 2], span: [Instant; 2]) -> Vec<&Intervention> {
        self.during(span, |it| separates(it, &[one, other]))
    }
}

/// Whether a fault stops one of these nodes, or messages among them.
pub(super) fn separates(fault: &Intervention, nodes: &[NodeId]) -> bool {
    nodes.iter().any(|one| fault.stops(*one) || nodes.iter().any(|other| fault.cuts(*one, *other)))
}

/// Returns the span before an instant in which a message that is still around can have been sent.
pub(super) fn lately(instant: Instant) -> [Instant; 2] {
    [Instant::at(VirtualTime(instant.at.0.saturating_sub(MESSAGE_LIFETIME.0))), instant]
}

pub(super) fn or_slower(causes: Vec<Cause>) -> Vec<Cause> {
    if causes.is_empty() { vec![Cause::Slower] } else { causes }
}
