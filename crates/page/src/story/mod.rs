//! The story of one request, built from the events of the trace. The ring and the timeline draw it,
//! and the page describes it in words.

mod status;
pub(crate) mod transactions;
mod words;

use std::sync::Arc;

pub(crate) use status::sentence;
pub use status::{Status, Tone, tone_class};

use crate::text;
use crate::text::protocol::message_name;
use crate::text::requests::decoded_page;
use ringscope_engine::base::{Duration, EventSeq, MessageId, NodeId, RequestId, VirtualTime};
use ringscope_engine::causality::Stamp;
use ringscope_engine::data::Item;
use ringscope_engine::protocol::{
    Action, Address, Answer, Cause, ClientRequest, Failure, MessageKind, Note, PageRequest, Vote,
    Write,
};
use ringscope_engine::ring::Swap;
use ringscope_engine::sim::{Event, EventKind, Loss};

/// A message of a request, as an arrow in the space-time diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Arrow {
    pub message: MessageId,
    pub kind: MessageKind,
    pub from: Address,
    pub to: Address,
    pub sent_at: VirtualTime,
    pub arrives_at: VirtualTime,
    pub fate: Fate,
    /// The owner for which the receiver stores this version as a hint, if the coordinator named
    /// one.
    pub hint: Option<NodeId>,
}

impl Arrow {
    /// Returns a short label: `hint`, or the kind of the message.
    pub fn name(&self) -> String {
        match self.hint {
            Some(_) => text!("hint").to_owned(),
            None => message_name(self.kind).to_owned(),
        }
    }
}

/// Outcome of a message so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    UnderWay,
    Delivered,
    /// The receiver is down. The sender gets the refusal at `heard_at`.
    Refused {
        heard_at: VirtualTime,
    },
    /// The message will never be handled, and the sender gets no error.
    Lost {
        why: Loss,
    },
    /// The message arrived at a paused node and waits there.
    Waiting,
}

/// The vote of one replica, or its place while the vote is missing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplicaVote {
    /// The replica of the preference list that this vote belongs to.
    pub owner: NodeId,
    /// The node that votes: the owner, or a fallback instead of it.
    pub replica: NodeId,
    /// `None` until the replica has voted, or the coordinator has given up on it.
    pub vote: Option<Vote>,
    pub stamp: Option<Stamp>,
    pub at: Option<VirtualTime>,
    /// Whether it returned an older version than another replica.
    pub stale: bool,
}

impl ReplicaVote {
    fn new(owner: NodeId) -> Self {
        Self { owner, replica: owner, vote: None, stamp: None, at: None, stale: false }
    }

    fn has_responded(&self) -> bool {
        matches!(self.vote, Some(Vote::Counted | Vote::Late))
    }

    /// Names the node that votes, and the owner that it replaces: `D`, or `D for B`.
    pub fn name(&self) -> String {
        match self.owner == self.replica {
            true => text::name(self.replica),
            false => text!("{replica} for {owner}", replica = self.replica, owner = self.owner),
        }
    }
}

/// A fallback that the coordinator asked instead of an owner.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fallback {
    pub owner: NodeId,
    pub fallback: NodeId,
    /// Whether its vote counts towards the quorum, instead of the owner's.
    pub counts: bool,
    /// Whether it has stored the hint durably; never true for a read.
    pub kept: bool,
}

/// Progress of a read repair.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repair {
    pub replicas: Vec<NodeId>,
    /// For a blocking repair, how many replicas must have the version before the client gets its
    /// answer.
    pub blocking: Option<u8>,
    /// Replicas that have stored the version they lacked.
    pub done: Vec<NodeId>,
}

/// State of a request's quorum.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum QuorumState {
    Open,
    /// The quorum is reached, and the coordinator's answer is on its way.
    Reached {
        at: VirtualTime,
    },
    /// The coordinator has given up on the quorum.
    Missed {
        at: VirtualTime,
        failure: Failure,
    },
}

/// Phase of a consensus round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoundPhase {
    /// Not begun: the coordinator still holds a round for the same item, for the request `ahead`.
    Queued {
        ahead: RequestId,
    },
    Preparing,
    /// `is_found`: the coordinator proposes the version that it found while preparing, not the one
    /// that the request writes.
    Accepting {
        is_found: bool,
    },
}

/// One request from its first message to its last vote.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Story {
    pub request: RequestId,
    pub client_request: Arc<ClientRequest>,
    pub began: VirtualTime,
    /// The event that began the request, and the last event that changed its story.
    pub first: EventSeq,
    pub last: EventSeq,
    pub coordinator: Option<NodeId>,
    /// In the order of the preference list.
    pub ballots: Vec<ReplicaVote>,
    pub have: u8,
    pub needed: u8,
    pub standing: QuorumState,
    pub answer: Option<(Answer, Duration)>,
    /// The event that brought the answer.
    pub answered: Option<EventSeq>,
    pub arrows: Vec<Arrow>,
    /// When and where a version became durable.
    pub stored: Vec<(VirtualTime, NodeId)>,
    /// Fallbacks that the coordinator asked instead of owners.
    pub fallbacks: Vec<Fallback>,
    pub repair: Option<Repair>,
    /// Phase of the consensus round that the votes belong to; `None` without consensus.
    pub round: Option<RoundPhase>,
    pub is_condition_false: bool,
    /// Number of its consensus rounds that a higher ballot preempted.
    pub preempted: u8,
    /// Whether its table keeps siblings. Then a version with a lower timestamp is not stale.
    pub keeps_siblings: bool,
    /// Whether a log decides it, and no R or W.
    pub has_log: bool,
    /// The coordinator has crashed, so no further vote will be counted.
    abandoned: bool,
    /// Set while the item's token range moves to another node. The write then needs a quorum of the
    /// old replicas and a quorum of the new ones.
    pub both_lists: Option<Swap>,
    /// The `fail` or `stale` command that has acted on it.
    rule: Option<String>,
    steps: transactions::Steps,
}

impl Story {
    /// Begins a story with the event that begins a request; `None` for any other event.
    pub fn begin(event: &Event) -> Option<Self> {
        let EventKind::Asked { request, client_request } = &event.kind else { return None };
        Some(Self {
            request: *request,
            client_request: Arc::clone(client_request),
            began: event.at,
            first: event.seq,
            last: event.seq,
            coordinator: None,
            ballots: Vec::new(),
            have: 0,
            needed: 0,
            standing: QuorumState::Open,
            answer: None,
            answered: None,
            arrows: Vec::new(),
            stored: Vec::new(),
            fallbacks: Vec::new(),
            repair: None,
            round: None,
            is_condition_false: false,
            preempted: 0,
            keeps_siblings: false,
            has_log: false,
            abandoned: false,
            both_lists: None,
            rule: None,
            steps: transactions::Steps::default(),
        })
    }

    /// Adds an event to the story. Events that do not concern the request change nothing.
    pub fn add_event(&mut self, event: &Event) {
        // A crash belongs to no request, so it must be handled before the filter below.
        if let EventKind::Crashed { node, .. } = event.kind
            && self.coordinator == Some(node)
        {
            self.abandoned = true;
            self.last = event.seq;
        }
        if event.kind.request() != Some(self.request) {
            if self.is_transaction() {
                self.add_to_steps(event);
            }
            return;
        }
        self.last = event.seq;
        match &event.kind {
            EventKind::Answered { answer, took, .. } => {
                (self.answer, self.answered) = (Some((answer.clone(), *took)), Some(event.seq));
            }
            EventKind::RuleActed { rule, .. } => self.rule = Some(rule.clone()),
            EventKind::Noted { node, note } => self.note(event.at, *node, note),
            _ => self.add_to_arrows(event),
        }
    }

    fn add_to_arrows(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Sent { message, kind, from, to, arrives_at, .. }
            | EventKind::Duplicated { copy: message, kind, from, to, arrives_at, .. } => {
                self.arrows.push(Arrow {
                    message: *message,
                    kind: *kind,
                    from: *from,
                    to: *to,
                    sent_at: event.at,
                    arrives_at: *arrives_at,
                    fate: Fate::UnderWay,
                    hint: self.hint_in(*kind, *to),
                });
            }
            EventKind::Delivered { message, .. } => self.settle(*message, Fate::Delivered),
            EventKind::Refused { message, heard_at, .. } => {
                self.settle(*message, Fate::Refused { heard_at: *heard_at });
            }
            EventKind::Lost { message, why, .. } => self.settle(*message, Fate::Lost { why: *why }),
            EventKind::Held { message, .. } => self.settle(*message, Fate::Waiting),
            EventKind::Delayed { message, arrives_at, .. } => self.delay(*message, *arrives_at),
            _ => {}
        }
    }

    /// Returns the owner for which the receiver of a message stores a hint. The coordinator names
    /// fallback and owner in the trace before it sends the message.
    fn hint_in(&self, kind: MessageKind, to: Address) -> Option<NodeId> {
        let carries_version = matches!(kind, MessageKind::Write | MessageKind::Repair);
        let hint = self.fallbacks.iter().rfind(|hint| Address::Node(hint.fallback) == to);
        hint.filter(|_| carries_version).map(|hint| hint.owner)
    }

    fn settle(&mut self, message: MessageId, fate: Fate) {
        if let Some(arrow) = self.arrows.iter_mut().rfind(|arrow| arrow.message == message) {
            arrow.fate = fate;
        }
    }

    /// Changes the arrival time of a message or, if it was refused, of the refusal.
    fn delay(&mut self, message: MessageId, until: VirtualTime) {
        if let Some(arrow) = self.arrows.iter_mut().rfind(|arrow| arrow.message == message) {
            match &mut arrow.fate {
                Fate::Refused { heard_at } => *heard_at = until,
                _ => arrow.arrives_at = until,
            }
        }
    }

    fn note(&mut self, at: VirtualTime, node: NodeId, note: &Note) {
        match note {
            Note::Coordinates { owners, needed, .. } => {
                self.coordinator = Some(node);
                self.needed = *needed;
                self.ballots = owners.iter().copied().map(ReplicaVote::new).collect();
                self.both_lists = None;
            }
            Note::InBothLists { leaves, joins, .. } => {
                self.in_both_lists(Swap { leaves: *leaves, joins: *joins });
            }
            Note::Voted { replica, vote, stamp, have, needed, .. } => {
                (self.have, self.needed) = (*have, *needed);
                let missed = if let QuorumState::Missed { failure, .. } = self.standing {
                    Some(failure)
                } else {
                    None
                };
                if let Some(ballot) = self.ballots.iter_mut().find(|b| b.replica == *replica) {
                    ballot.vote = Some(match (missed, *vote) {
                        // It was in time, although the coordinator had given up already.
                        (
                            Some(Failure::QuorumImpossible(_) | Failure::Overloaded(_)),
                            Vote::Late | Vote::Counted,
                        ) => Vote::Counted,
                        (Some(_), Vote::Counted) => Vote::Late,
                        (_, vote) => vote,
                    });
                    ballot.stamp = *stamp;
                    ballot.at = Some(at);
                }
                self.mark_stale();
            }
            Note::Surpasses { .. } => self.clear_votes(),
            Note::Reached { stale, .. } => {
                self.standing = QuorumState::Reached { at };
                self.add_stale(stale);
            }
            Note::Missed { failure, .. } => {
                self.standing = QuorumState::Missed { at, failure: *failure };
            }
            Note::Accepted { .. } => self.stored.push((at, node)),
            Note::Applied { cause, .. } if *cause != Cause::Round => {
                self.stored.push((at, node));
                if let (Cause::Repair, Some(repair)) = (cause, &mut self.repair) {
                    repair.done.push(node);
                }
            }
            Note::KeepsHint { owner, .. } => {
                self.stored.push((at, node));
                let mut hints = self.fallbacks.iter_mut();
                if let Some(hint) = hints.find(|h| (h.fallback, h.owner) == (node, *owner)) {
                    hint.kept = true;
                }
            }
            Note::Substituted { owner, fallback, counts, .. } => {
                let (owner, fallback, counts) = (*owner, *fallback, *counts);
                self.fallbacks.push(Fallback { owner, fallback, counts, kept: false });
                let ballot = self.ballots.iter_mut().find(|ballot| ballot.owner == owner);
                if let Some(ballot) = ballot.filter(|_| counts) {
                    *ballot = ReplicaVote { replica: fallback, ..ReplicaVote::new(owner) };
                }
            }
            Note::Repairs { replicas, blocking, needed, .. } => {
                // A blocking repair also goes to replicas that have not answered yet. Nothing shows
                // that those are stale.
                let stale: Vec<NodeId> =
                    replicas.iter().copied().filter(|r| self.has_responded(*r)).collect();
                self.add_stale(&stale);
                let (replicas, blocking) = (replicas.clone(), blocking.then_some(*needed));
                self.repair = Some(Repair { replicas, blocking, done: Vec::new() });
            }
            Note::AsksForParts { owners, .. } => {
                // A scan asks other nodes in each round. The responses of earlier rounds still count.
                self.ballots.retain(|it| it.vote.is_some() && !owners.contains(&it.replica));
                (self.coordinator, self.have) = (Some(node), self.ballots.len() as u8);
                self.ballots.extend(owners.iter().copied().map(ReplicaVote::new));
                self.needed = self.ballots.len() as u8;
            }
            Note::ToldPart { replica, .. } => {
                self.have = self.have.saturating_add(1);
                if let Some(ballot) = self.ballots.iter_mut().find(|b| b.replica == *replica) {
                    (ballot.vote, ballot.at) = (Some(Vote::Counted), Some(at));
                }
            }
            note => self.note_round(at, note),
        }
    }

    fn note_round(&mut self, at: VirtualTime, note: &Note) {
        match note {
            Note::Prepares { needed, .. } => {
                (self.needed, self.round) = (*needed, Some(RoundPhase::Preparing));
                self.clear_votes();
                // Only owners vote in a round, never fallbacks.
                self.ballots.iter_mut().for_each(|ballot| ballot.replica = ballot.owner);
            }
            Note::Proposes { found, .. } => {
                self.round = Some(RoundPhase::Accepting { is_found: found.is_some() });
                self.clear_votes();
            }
            Note::Queued { ahead, .. } => self.round = Some(RoundPhase::Queued { ahead: *ahead }),
            Note::TriesAgain { .. } => {
                self.preempted = self.preempted.saturating_add(1);
                self.round = Some(RoundPhase::Preparing);
                self.clear_votes();
            }
            Note::FoundChosen { .. } => self.standing = QuorumState::Reached { at },
            Note::ConditionFalse { .. } | Note::CannotChange { .. } => {
                self.is_condition_false = true
            }
            _ => {}
        }
    }

    /// Clears the votes for the next phase or the next attempt.
    fn clear_votes(&mut self) {
        self.have = 0;
        self.standing = QuorumState::Open;
        for ballot in &mut self.ballots {
            (ballot.vote, ballot.stamp, ballot.at) = (None, None, None);
        }
    }

    /// Adds a vote for the leaving and for the joining replica, unless they have one.
    fn in_both_lists(&mut self, swap: Swap) {
        self.both_lists = Some(swap);
        for node in [swap.leaves, swap.joins] {
            if !self.ballots.iter().any(|ballot| ballot.owner == node) {
                self.ballots.push(ReplicaVote::new(node));
            }
        }
    }

    fn has_responded(&self, replica: NodeId) -> bool {
        self.ballots.iter().any(|ballot| ballot.replica == replica && ballot.has_responded())
    }

    fn add_stale(&mut self, stale: &[NodeId]) {
        for ballot in &mut self.ballots {
            ballot.stale |= stale.contains(&ballot.replica);
        }
    }

    fn mark_stale(&mut self) {
        if self.keeps_siblings || self.is_write() {
            return;
        }
        let newest =
            self.ballots.iter().filter(|b| b.has_responded()).map(|b| b.stamp).max().flatten();
        for ballot in &mut self.ballots {
            ballot.stale = ballot.has_responded() && ballot.stamp < newest;
        }
    }

    /// Whether the story is complete: the client has its answer, no message is under way, and every
    /// vote has arrived or is no longer expected.
    pub fn is_over(&self) -> bool {
        self.answer.is_some()
            && (self.abandoned || self.ballots.iter().all(|ballot| ballot.vote.is_some()))
            && self.arrows.iter().all(|arrow| arrow.fate != Fate::UnderWay)
    }

    /// Returns the time of the last known event, which can lie in the future.
    pub fn ends(&self) -> VirtualTime {
        let arrivals = self.arrows.iter().map(|arrow| match arrow.fate {
            Fate::Refused { heard_at } => heard_at,
            _ => arrow.arrives_at,
        });
        arrivals.chain(self.ballots.iter().filter_map(|b| b.at)).max().unwrap_or(self.began)
    }

    /// Returns the request as lists show it: without the token that continues a query.
    pub fn title(&self) -> String {
        match &self.client_request.action {
            Action::Page(page) if page.after.is_some() => {
                let first = PageRequest { after: None, ..decoded_page(page) };
                text!("{query}, next page", query = first)
            }
            Action::Page(page) => decoded_page(page).to_string(),
            _ => self.client_request.to_string(),
        }
    }

    pub(crate) fn ballots_with(&self, vote: Vote) -> impl Iterator<Item = &ReplicaVote> {
        self.ballots.iter().filter(move |ballot| ballot.vote == Some(vote))
    }

    /// A coordinator gives up as soon as too few replicas are left, also before these have voted. Their votes
    /// are added to its count, which would otherwise contradict the picture.
    pub(crate) fn with_late_votes(&self, mut failure: Failure) -> Failure {
        if let Failure::QuorumImpossible(votes) | Failure::Overloaded(votes) = &mut failure {
            let responses = self.ballots_with(Vote::Counted).count() as u8;
            votes.have = votes.have.max(responses.min(votes.needed.saturating_sub(1)));
        }
        failure
    }

    /// Number of votes that count: none of those after the quorum was reached, or timed out.
    pub fn counted(&self) -> u8 {
        match self.standing {
            QuorumState::Open => self.have.min(self.needed),
            QuorumState::Reached { .. } => self.needed,
            QuorumState::Missed { failure, .. } => match self.with_late_votes(failure) {
                Failure::QuorumImpossible(votes)
                | Failure::TimedOut(votes)
                | Failure::Overloaded(votes)
                | Failure::NotProposed(votes) => votes.have,
                _ => self.have.min(self.needed),
            },
        }
    }

    /// The quorum that the request uses, as `W = 2`. None if it is neither R nor W.
    pub fn quorum(&self) -> Option<String> {
        let is_plain = matches!(self.client_request.action, Action::Get | Action::Write(..));
        (is_plain && !self.has_log && self.round.is_none() && self.needed > 0)
            .then(|| format!("{}\u{a0}=\u{a0}{}", self.quorum_name(), self.needed))
    }

    /// The item that it has put, or read.
    pub fn content(&self) -> Option<&Item> {
        match &self.answer {
            Some((Answer::Read { item, .. } | Answer::Changed { after: item, .. }, _)) => {
                item.as_deref()
            }
            _ => self.client_request.action.item().map(|it| &**it),
        }
    }

    /// The node that has received it from the client.
    pub fn entry(&self) -> Option<NodeId> {
        match self
            .arrows
            .iter()
            .find(|it| (it.kind, it.fate) == (MessageKind::Request, Fate::Delivered))?
            .to
        {
            Address::Node(node) => Some(node),
            Address::Client(_) => None,
        }
    }

    pub fn is_delete(&self) -> bool {
        matches!(self.client_request.action, Action::Write(Write::Delete, _))
    }

    /// The stamp of the version that it has written, once the client knows that.
    pub(crate) fn written(&self) -> Option<Stamp> {
        match self.answer {
            Some((Answer::Written { stamp } | Answer::Changed { stamp, .. }, _)) => Some(stamp),
            _ => None,
        }
    }

    /// The request of a query, a scan or a search.
    pub(crate) fn page(&self) -> Option<&PageRequest> {
        if let Action::Page(page) = &self.client_request.action { Some(page) } else { None }
    }

    fn is_search(&self) -> bool {
        self.page().is_some_and(|page| page.search().is_some())
    }

    pub fn is_write(&self) -> bool {
        self.client_request.action.is_write()
    }
}

#[cfg(test)]
mod tests;
