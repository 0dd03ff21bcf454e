//! The course of one request: its messages, and its votes.

use std::sync::Arc;

use super::interventions::Instant;
use super::phrase::{Content, add_new};
use ringscope_engine::base::{Duration, MessageId, NodeId, RequestId, VirtualTime};
use ringscope_engine::protocol::{Address, Answer, ClientRequest, MessageKind, Note, Vote};
use ringscope_engine::sim::{Event, EventKind};

/// A request that has ended.
pub(super) struct Course<'a> {
    pub request: RequestId,
    pub sent: &'a Arc<ClientRequest>,
    pub answer: &'a Answer,
    pub began: Instant,
    pub ended: Instant,
    /// Also those after its end.
    pub events: Vec<&'a Event>,
    pub hops: Vec<Hop<'a>>,
    /// `None` if it reached no coordinator.
    pub poll: Option<Poll>,
}

/// A message.
#[derive(Clone, Copy, Debug)]
pub(super) struct Hop<'a> {
    pub message: MessageId,
    pub kind: MessageKind,
    pub from: Address,
    pub to: Address,
    pub sent: Instant,
    /// When it reached its receiver, or would have.
    pub due: VirtualTime,
    /// Its delivery, refusal or loss.
    pub end: Option<&'a Event>,
}

impl Hop<'_> {
    pub fn arrival(&self) -> Instant {
        Instant::at(self.due).max(self.sent)
    }

    /// When its receiver took it in. That is after its arrival if the receiver was paused.
    pub fn delivered(&self) -> Option<Instant> {
        self.end.filter(|it| matches!(it.kind, EventKind::Delivered { .. })).map(Instant::of)
    }

    /// When it was refused or lost, or else when it was sent.
    pub fn stopped(&self) -> Instant {
        self.end.filter(|_| self.delivered().is_none()).map_or(self.sent, Instant::of)
    }

    pub fn is_delivered(&self, by: Instant) -> bool {
        self.delivered().is_some_and(|at| at <= by)
    }

    pub fn joins(&self, from: NodeId, to: NodeId) -> bool {
        [self.from, self.to] == [from, to].map(Address::Node)
    }
}

/// Returns the messages that were sent among some events.
pub(super) fn hops<'a>(events: impl IntoIterator<Item = &'a Event>) -> Vec<Hop<'a>> {
    let mut hops: Vec<Hop> = Vec::new();
    for event in events {
        match event.kind {
            EventKind::Sent { message, kind, from, to, arrives_at: due, .. }
            | EventKind::Duplicated { copy: message, kind, from, to, arrives_at: due, .. } => {
                hops.push(Hop {
                    message,
                    kind,
                    from,
                    to,
                    sent: Instant::of(event),
                    due,
                    end: None,
                });
            }
            EventKind::Delivered { message, .. }
            | EventKind::Refused { message, .. }
            | EventKind::Lost { message, .. }
            | EventKind::Delayed { message, .. } => {
                let Some(hop) = hops.iter_mut().rfind(|it| it.message == message) else { continue };
                match event.kind {
                    EventKind::Delayed { arrives_at, .. } if hop.end.is_none() => {
                        hop.due = arrives_at
                    }
                    _ => hop.end = hop.end.or(Some(event)),
                }
            }
            _ => {}
        }
    }
    hops
}

/// The last time that a coordinator asked for votes.
#[derive(Clone, Debug)]
pub(super) struct Poll {
    pub coordinator: NodeId,
    pub began: Instant,
    /// When the quorum was reached or missed.
    pub decided: Option<Instant>,
    pub is_reached: bool,
    pub is_round: bool,
    pub replicas: Vec<NodeId>,
    pub needed: u8,
    /// The nodes whose votes came before the decision.
    pub counted: Vec<NodeId>,
    /// The votes that came later or were given up.
    pub others: Vec<(NodeId, Vote)>,
    /// Each fallback whose vote would count, with the replica that it stood in for.
    pub fallbacks: Vec<(NodeId, NodeId)>,
}

impl Poll {
    fn new(coordinator: NodeId, began: Instant, replicas: Vec<NodeId>, needed: u8) -> Self {
        let (decided, is_reached, is_round, counted, others, fallbacks) = Default::default();
        Self {
            coordinator,
            began,
            decided,
            is_reached,
            is_round,
            replicas,
            needed,
            counted,
            others,
            fallbacks,
        }
    }

    /// The replicas and fallbacks whose votes did not count.
    pub fn missing(&self) -> impl Iterator<Item = NodeId> {
        let asked = self.replicas.iter().copied().chain(self.fallbacks.iter().map(|it| it.0));
        asked.filter(|node| !self.counted.contains(node))
    }

    pub fn replaced_by(&self, fallback: NodeId) -> Option<NodeId> {
        self.fallbacks.iter().find(|it| it.0 == fallback).map(|it| it.1)
    }

    fn begin_phase(&mut self, began: Instant) {
        (self.began, self.decided, self.is_reached) = (began, None, false);
        (self.counted, self.others) = Default::default();
    }

    fn count(&mut self, node: NodeId, vote: Vote) {
        match vote {
            Vote::Counted if self.decided.is_none() => add_new(&mut self.counted, node),
            _ => self.others.push((node, vote)),
        }
    }

    /// `has_failed`: whether the request has. Then its blocking repair is the phase that matters.
    fn add(&mut self, at: Instant, node: NodeId, note: &Note, has_failed: bool) {
        match note {
            Note::InBothLists { joins, .. } => add_new(&mut self.replicas, *joins),
            Note::Substituted { owner, fallback, counts: true, .. } => {
                self.fallbacks.push((*fallback, *owner));
            }
            Note::Prepares { needed, .. } => {
                self.begin_phase(at);
                (self.needed, self.is_round, self.fallbacks) = (*needed, true, Vec::new());
            }
            Note::Surpasses { .. } | Note::Proposes { .. } => self.begin_phase(at),
            Note::Repairs { replicas, blocking: true, needed, .. } if has_failed => {
                self.begin_phase(at);
                self.counted = self.replicas.clone();
                self.counted.retain(|it| !replicas.contains(it));
                self.needed = *needed;
            }
            Note::Voted { replica, vote, needed, .. } => {
                self.needed = if self.decided.is_none() { *needed } else { self.needed };
                self.count(*replica, *vote);
            }
            Note::Confirmed { replica, .. } if has_failed => self.count(*replica, Vote::Counted),
            Note::AsksForParts { owners, .. } => {
                owners.iter().for_each(|it| add_new(&mut self.replicas, *it));
            }
            Note::ToldPart { replica, needed, .. } => {
                self.needed = *needed;
                self.count(*replica, Vote::Counted);
            }
            Note::ReadsPart { .. } => self.count(node, Vote::Counted),
            Note::Reached { .. } | Note::FoundChosen { .. } => {
                (self.decided, self.is_reached) = (Some(at), true);
            }
            Note::Missed { .. } => (self.decided, self.is_reached) = (Some(at), false),
            _ => {}
        }
    }
}

impl<'a> Course<'a> {
    /// `None` unless the events have the beginning and the end of their request.
    pub fn of(events: impl Iterator<Item = &'a Event>) -> Option<Self> {
        let events: Vec<&Event> = events.collect();
        let (began, request, sent) = events.iter().find_map(|event| match &event.kind {
            EventKind::Asked { request, client_request } => {
                Some((Instant::of(event), *request, client_request))
            }
            _ => None,
        })?;
        let (ended, answer) = events.iter().find_map(|event| match &event.kind {
            EventKind::Answered { answer, .. } => Some((Instant::of(event), answer)),
            _ => None,
        })?;
        let mut poll: Option<Poll> = None;
        for (at, node, note) in notes(&events) {
            let begun = match note {
                Note::Coordinates { owners, needed, .. } => Some((owners.clone(), *needed)),
                Note::AsksForParts { .. } | Note::ReadsPart { .. } if poll.is_none() => {
                    Some((Vec::new(), 1))
                }
                _ => None,
            };
            if let Some((replicas, needed)) = begun.filter(|_| at < ended) {
                poll = Some(Poll::new(node, at, replicas, needed));
            }
            if let Some(poll) = poll.as_mut().filter(|it| at < ended || it.decided.is_some()) {
                poll.add(at, node, note, answer.failure().is_some());
            }
        }
        let hops = hops(events.iter().copied());
        Some(Self { request, sent, answer, began, ended, events, hops, poll })
    }

    pub fn span(&self) -> [Instant; 2] {
        [self.began, self.ended]
    }

    pub fn took(&self) -> Duration {
        self.ended.at.since(self.began.at)
    }

    pub fn client(&self) -> Address {
        Address::Client(self.sent.client)
    }

    pub fn is_write(&self) -> bool {
        self.sent.action.is_write()
    }

    pub fn counted(&self) -> Vec<NodeId> {
        self.poll.iter().flat_map(|it| &it.counted).copied().collect()
    }

    /// The `fail` or `stale` command that has acted on it.
    pub fn rule(&self) -> Option<&'a str> {
        self.events.iter().find_map(|event| match &event.kind {
            EventKind::RuleActed { rule, .. } => Some(rule.as_str()),
            _ => None,
        })
    }
}

/// Returns the versions that a response has found.
pub(super) fn found(answer: &Answer) -> Content {
    let items: Vec<_> = match answer {
        Answer::Read { item, .. } | Answer::ConditionFailed { item, .. } => item.iter().collect(),
        Answer::Siblings { items, .. } => items.iter().map(|it| &it.1).collect(),
        Answer::Page(page) => page.items.iter().map(|it| &it.1).collect(),
        _ => Vec::new(),
    };
    items.into_iter().map(|item| Some(Arc::clone(item))).collect()
}

pub(super) fn notes<'a>(
    events: &[&'a Event],
) -> impl DoubleEndedIterator<Item = (Instant, NodeId, &'a Note)> {
    events.iter().filter_map(|event| match &event.kind {
        EventKind::Noted { node, note } => Some((Instant::of(event), *node, note)),
        _ => None,
    })
}
