//! What kept a message, or a node's work on it, from being done in time.

use super::cause::{Cause, blamed, named_by, or_not_found, setting};
use super::course::Course;
use super::past::Past;
use super::phrase::{Phrase, add_new, phrase};
use crate::account::{Arrow, Fate, Instant};
use ringscope_engine::base::{Duration, Mutation, NodeId, VirtualTime, mutated};
use ringscope_engine::protocol::{Address, MESSAGE_LIFETIME, MessageKind, Note};
use ringscope_engine::sim::{Command, Event, EventKind, Loss, Unserved};

/// A message that its receiver has not taken in.
pub(super) struct Mishap {
    pub state: State,
    /// When it was refused or lost, or else when it was sent.
    pub at: Instant,
    /// Empty only for a message that is under way without any delay.
    pub causes: Vec<Cause>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum State {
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
    /// A read has met a proposal.
    Undecided,
    /// The request came from a later epoch of the ring than the node's.
    OlderEpoch,
    Unknown,
}

impl Mishap {
    /// Returns why a message was not delivered by some instant; `None` if it was.
    pub fn of(arrow: &Arrow, by: Instant) -> Option<Self> {
        let ended = arrow.ended.filter(|it| *it <= by);
        let state = match arrow.fate {
            _ if ended.is_none() && arrow.arrives_at < by.at && !arrow.stopped_by.is_empty() => {
                State::Held
            }
            _ if ended.is_none() => State::UnderWay,
            Fate::Refused { .. } | Fate::Lost { why: Loss::NoWord } => State::Refused,
            Fate::Lost { why: Loss::Expired } => State::Held,
            Fate::Lost { .. } => State::Lost,
            Fate::Delivered | Fate::UnderWay | Fate::Waiting => return None,
        };
        let given = if state == State::UnderWay { &arrow.delayed_by } else { &arrow.stopped_by };
        let causes = blamed(given.iter().filter(|it| it.event.is_none_or(|it| it <= by.event)));
        let causes = if state == State::UnderWay { causes } else { or_not_found(causes) };
        Some(Self { state, at: ended.unwrap_or(arrow.sent), causes })
    }

    pub fn is_stop(&self) -> bool {
        self.state != State::UnderWay
    }

    pub fn phrase(&self, nodes: Address) -> Phrase {
        match self.state {
            State::Lost => phrase!("The message to {nodes} was lost.", nodes)
                .or(phrase!("The messages to {nodes} were lost.")),
            State::Refused => {
                phrase!("The message to {nodes} was refused: the node was down.", nodes)
                    .or(phrase!("The messages to {nodes} were refused: the nodes were down."))
            }
            State::Held => phrase!("The message to {nodes} was left waiting.", nodes)
                .or(phrase!("The messages to {nodes} were left waiting.")),
            State::UnderWay => phrase!("The message to {nodes} was still on its way.", nodes)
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
            Self::Undecided => {
                phrase!("The read waited on {nodes} until an earlier write was decided.", nodes)
            }
            Self::OlderEpoch => phrase!(
                "The ring was changing. {nodes} did not know that yet, and had to be asked again.",
                nodes
            ),
            Self::Unknown => {
                phrase!("The request reached {nodes}, but was not done in time.", nodes)
            }
        }
    }
}

impl Past<'_> {
    /// Ends the chain of something that was seen to be still under way: with the faults that have delayed
    /// it, or else with the statement that it was only slower.
    pub fn under_way(&self, delays: Vec<Cause>, by: Instant) -> Vec<Cause> {
        if delays.is_empty() && mutated(Mutation::DefaultCause) {
            let is_command = |it: &EventKind| matches!(it, EventKind::Commanded(_));
            return named_by(self.matching([self.start(), by], is_command).next_back());
        }
        if delays.is_empty() { vec![Cause::Slower] } else { delays }
    }

    /// Returns the events in a span with which a node has stopped working.
    pub fn stops(
        &self,
        node: NodeId,
        span: [Instant; 2],
    ) -> impl DoubleEndedIterator<Item = &Event> {
        self.matching(span, move |kind| match kind {
            EventKind::Crashed { node: it, .. } => *it == node,
            EventKind::Commanded(command) => **command == Command::Pause(node),
            _ => false,
        })
    }

    /// Returns the commands that have lost, refused or held some of the messages of a span.
    pub fn stopped(
        &self,
        span: [Instant; 2],
        is_it: impl Fn(MessageKind, [Address; 2]) -> bool,
    ) -> Vec<Cause> {
        named_by(self.matching(span, |event| match *event {
            EventKind::Lost { kind, from, to, .. }
            | EventKind::Refused { kind, from, to, .. }
            | EventKind::Held { kind, from, to, .. } => is_it(kind, [from, to]),
            _ => false,
        }))
    }

    /// Returns the commands that have delayed some of the messages of a span, or their disk syncs.
    pub fn delayed(
        &self,
        span: [Instant; 2],
        is_it: impl Fn(MessageKind, [Address; 2]) -> bool,
    ) -> Vec<Cause> {
        named_by(self.matching(span, |event| match *event {
            EventKind::Sent { kind, from, to, .. }
            | EventKind::Delayed { kind, from, to, .. }
            | EventKind::Delivered { kind, from, to, .. } => is_it(kind, [from, to]),
            _ => false,
        }))
    }

    /// Returns why a node had not finished its work on a request in a span.
    pub fn holdup(
        &self,
        course: &Course,
        node: NodeId,
        span: [Instant; 2],
    ) -> (Holdup, Vec<Cause>) {
        let events = || work(course, node, span);
        let last_in_queue = events().rfind(|it| {
            matches!(
                it.kind,
                EventKind::Queued { .. } | EventKind::Served { .. } | EventKind::Unserved { .. }
            )
        });
        let (stops, disk) = (named_by(self.stops(node, span)), slow_disk(course, node, span));
        let has_proposal = events().any(|it| {
            matches!(it.kind, EventKind::Noted { note: Note::AwaitsDecision { .. }, .. })
        });
        let refusal = course.arrows().rfind(|it| {
            (it.kind, it.from) == (MessageKind::Behind, node.into())
                && (span[0]..=span[1]).contains(&it.sent)
        });
        let began = events().next_back().map_or(span[0].at, |it| it.at);
        match last_in_queue.map(|it| &it.kind) {
            Some(EventKind::Unserved { why: Unserved::QueueFull, .. }) => {
                (Holdup::QueueFull, self.load(node, span[0]))
            }
            _ if !stops.is_empty() => (Holdup::Stopped, [stops, disk].concat()),
            Some(EventKind::Queued { .. } | EventKind::Unserved { .. }) => {
                (Holdup::Queued, self.load(node, span[0]))
            }
            _ if let Some(refusal) = refusal => {
                (Holdup::OlderEpoch, or_not_found(self.ring_change(refusal.to, refusal.sent)))
            }
            _ if has_proposal => {
                let is_round = |kind, [from, to]: [Address; 2]| {
                    matches!(kind, MessageKind::Round | MessageKind::RoundVote)
                        && (from == node.into() || to == node.into())
                };
                let causes = [self.stopped(span, is_round), self.delayed(span, is_round)].concat();
                (Holdup::Undecided, or_not_found(causes))
            }
            _ if !disk.is_empty() => (Holdup::Disk, disk),
            _ if course.is_write() && span[1].at.since(began) <= self.two_syncs() => {
                (Holdup::Disk, self.under_way(Vec::new(), span[1]))
            }
            _ => (Holdup::Unknown, vec![Cause::NotFound]),
        }
    }

    /// Returns the commands for which a node has last switched to another epoch.
    fn ring_change(&self, of: Address, by: Instant) -> Vec<Cause> {
        let switches = |kind: &EventKind| match *kind {
            EventKind::Noted { node, note: Note::Follows { .. } } => of == node.into(),
            _ => false,
        };
        named_by(self.matching([self.start(), by], switches).next_back())
    }

    /// The longest time in which a record becomes durable: it can wait for the sync before its own.
    pub fn two_syncs(&self) -> Duration {
        let sync = self.world.network().sync_time(self.world.config().coordinator);
        sync + sync
    }

    /// Returns the causes of a node's queue: its capacity, and the traffic.
    pub fn load(&self, node: NodeId, at: Instant) -> Vec<Cause> {
        let usual = self.config_at(at).capacity.operations;
        let capacity = match self.world.queue(node).map(|it| it.capacity) {
            Some(own) if usual.get() != Some(own) => {
                Cause::Setting(format!("capacity {node} {own}"))
            }
            _ => setting("capacity", usual),
        };
        [capacity].into_iter().chain(self.traffic(lately(at))).collect()
    }

    /// Returns the commands that have set the rates of the workloads of a span, and their retries if
    /// clients have made any.
    pub fn traffic(&self, span: [Instant; 2]) -> Vec<Cause> {
        let (mut workloads, mut causes) = (Vec::new(), Vec::new());
        // Only the last rate of each workload is still the reader's choice.
        for event in self.events(span).iter().rev() {
            if let EventKind::Asked { client_request, .. } = &event.kind
                && let Some(workload) =
                    client_request.client.workload().filter(|it| !workloads.contains(it))
            {
                workloads.push(workload);
                named_by([*event]).into_iter().for_each(|it| add_new(&mut causes, it));
            }
        }
        causes.reverse();
        let running = self.world.workloads().into_iter().filter(|_| self.retries(span) > 0);
        causes.extend(running.filter_map(|it| match self.world.workload_command(it) {
            Command::StartRetrying(_, retries) => Some(setting("retries", retries.times)),
            _ => None,
        }));
        causes
    }

    /// Returns the number of requests in a span that clients have sent again.
    pub fn retries(&self, span: [Instant; 2]) -> usize {
        self.matching(span, |it| matches!(it, EventKind::Retried { .. })).count()
    }

    /// Returns when a node last began to suspect another one, and the faults that have silenced that one.
    pub fn suspicion(
        &self,
        node: NodeId,
        peer: NodeId,
        by: Instant,
    ) -> Option<(Instant, Vec<Cause>)> {
        let is_about_it = |note: &Note| matches!(*note, Note::Suspects { peer: it, .. } | Note::Trusts { peer: it } if it == peer);
        let (at, _, note) = self
            .notes([self.start(), by])
            .rfind(|(_, it, note)| *it == node && is_about_it(note))?;
        let Note::Suspects { .. } = note else { return None };
        let is_heard = |it: &EventKind| matches!(*it, EventKind::Delivered { from, to, .. } if [from, to] == [peer, node].map(Address::Node));
        let heard = self.matching([self.start(), at], is_heard).next_back().map(Instant::of);
        let span = [heard.unwrap_or(self.start()).max(lately(lately(at)[0])[0]), at];
        let [node, peer] = [node, peer].map(Address::Node);
        let mut causes = self.stopped(span, |_, ends| ends.contains(&peer) && ends.contains(&node));
        // Gossip also passes a heartbeat on through other nodes.
        if causes.is_empty() {
            causes = self.stopped(span, |_, ends| ends.contains(&peer));
        }
        Some((at, or_not_found(causes)))
    }
}

/// Returns the events of a request's work on one node in a span.
fn work<'a>(
    course: &Course<'a>,
    node: NodeId,
    [from, to]: [Instant; 2],
) -> impl DoubleEndedIterator<Item = &'a Event> {
    let is_there = move |event: &&Event| match event.kind {
        EventKind::Delivered { to, .. } => to == node.into(),
        EventKind::Noted { node: it, .. }
        | EventKind::Queued { node: it, .. }
        | EventKind::Served { node: it, .. }
        | EventKind::Unserved { node: it, .. } => it == node,
        _ => false,
    };
    course
        .events
        .iter()
        .copied()
        .filter(move |it| (from..=to).contains(&Instant::of(it)))
        .filter(is_there)
}

/// Returns the commands that have slowed the disk syncs for a request on a node.
pub(super) fn slow_disk(course: &Course, node: NodeId, span: [Instant; 2]) -> Vec<Cause> {
    let mut causes = named_by(work(course, node, span));
    causes.retain(|cause| cause.is(|it| matches!(it, Command::Slow { .. })));
    causes
}

/// Returns the span before an instant in which a message that is still around can have been sent.
pub(super) fn lately(instant: Instant) -> [Instant; 2] {
    [Instant::at(VirtualTime(instant.at.0.saturating_sub(MESSAGE_LIFETIME.0))), instant]
}
