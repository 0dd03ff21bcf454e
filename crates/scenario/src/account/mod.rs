//! The account of one request: its messages, votes, hints and repairs, built from the events of the trace.
//! The ring and the views draw it, and the status and Why? put it into words.

mod arrows;
mod transactions;

use std::sync::Arc;

pub use arrows::{Arrow, Arrows, Fate, Instant};
pub use transactions::Step;

use ringscope_engine::base::{Duration, EventSeq, NodeId, RequestId, VirtualTime};
use ringscope_engine::causality::Stamp;
use ringscope_engine::data::Item;
use ringscope_engine::protocol::{
    Action, Address, Answer, Cause, ClientRequest, Failure, MessageKind, Note, PageRequest, Vote,
    Write,
};
use ringscope_engine::ring::Swap;
use ringscope_engine::sim::{ClusterConfig, Event, EventKind, Verdict};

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
    /// Replicas that have confirmed a blocking repair.
    pub confirmed: Vec<NodeId>,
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

/// What a coordinator counts votes for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quorum {
    Read,
    Write,
    /// With `timestamps=quorum`: the timestamps that a write has to surpass.
    Timestamps,
    /// The confirmations of a blocking read repair.
    Repair,
    /// A strongly consistent read.
    Consistent,
    /// An eventually consistent query or scan.
    OneReplica,
    /// A round of consensus, or a leader's log.
    Majority,
}

/// The R or the W of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Setting {
    R(u8),
    W(u8),
}

/// One request from its first message to its last vote.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Account {
    pub request: RequestId,
    pub client_request: Arc<ClientRequest>,
    pub began: VirtualTime,
    /// The event that began the request, and the last event that changed its account.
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
    /// What the answer lacks.
    pub verdict: Verdict,
    pub arrows: Arrows,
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
    pub rule: Option<String>,
    /// With leaders: the nodes that have read the parts of a page.
    part_readers: Vec<NodeId>,
    is_asking_for_stamps: bool,
    steps: transactions::Steps,
}

impl Account {
    /// Begins an account with the event that begins a request; `None` for any other event.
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
            verdict: Verdict::Fresh,
            arrows: Arrows::default(),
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
            part_readers: Vec::new(),
            is_asking_for_stamps: false,
            steps: transactions::Steps::default(),
        })
    }

    /// Adds an event to the account. Events that do not concern the request change nothing.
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
                self.verdict = event.verdict().clone();
            }
            EventKind::RuleActed { rule, .. } => self.rule = Some(rule.clone()),
            EventKind::Noted { node, note } => self.note(event.at, *node, note),
            _ => self.add_to_arrows(event),
        }
    }

    fn add_to_arrows(&mut self, event: &Event) {
        let hint = match event.kind {
            EventKind::Sent { kind, to, .. } | EventKind::Duplicated { kind, to, .. } => {
                self.is_asking_for_stamps |= kind == MessageKind::ReadStamp;
                self.hint_in(kind, to)
            }
            _ => None,
        };
        self.arrows.add(event, hint);
    }

    /// Returns the owner for which the receiver of a message stores a hint. The coordinator names
    /// fallback and owner in the trace before it sends the message.
    fn hint_in(&self, kind: MessageKind, to: Address) -> Option<NodeId> {
        let carries_version = matches!(kind, MessageKind::Write | MessageKind::Repair);
        let hint = self.fallbacks.iter().rfind(|hint| Address::Node(hint.fallback) == to);
        hint.filter(|_| carries_version).map(|hint| hint.owner)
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
                // A node that has become a replica since the request began.
                if self.ballots.iter().all(|it| it.replica != *replica && it.owner != *replica)
                    && self.fallbacks.iter().all(|it| it.fallback != *replica)
                {
                    self.ballots.push(ReplicaVote::new(*replica));
                }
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
            Note::Surpasses { .. } => {
                self.is_asking_for_stamps = false;
                self.clear_votes();
            }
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
                self.repair =
                    Some(Repair { replicas, blocking, done: Vec::new(), confirmed: Vec::new() });
            }
            Note::Confirmed { replica, .. } => {
                self.repair.iter_mut().for_each(|it| it.confirmed.push(*replica))
            }
            Note::ReadsPart { .. } if !self.part_readers.contains(&node) => {
                self.part_readers.push(node)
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
                self.is_asking_for_stamps = false;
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

    /// Whether the account is complete: the client has its answer, no message is under way, and every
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

    pub fn ballots_with(&self, vote: Vote) -> impl Iterator<Item = &ReplicaVote> {
        self.ballots.iter().filter(move |ballot| ballot.vote == Some(vote))
    }

    /// A coordinator gives up as soon as too few replicas are left, also before these have voted. Their votes
    /// are added to its count, which would otherwise contradict the picture.
    pub fn with_late_votes(&self, mut failure: Failure) -> Failure {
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

    /// The nodes whose votes have counted, or that have read the parts of a page.
    pub fn voters(&self) -> Vec<NodeId> {
        let counted = self.ballots_with(Vote::Counted).map(|it| it.replica);
        counted.chain(self.part_readers.iter().copied()).collect()
    }

    /// The nodes whose votes the coordinator lacks. In a blocking repair, these are the confirmations.
    pub fn missing(&self) -> Vec<NodeId> {
        let is_missing = |ballot: &&ReplicaVote| match self.blocking_repair() {
            Some(repair) if repair.replicas.contains(&ballot.replica) => {
                !repair.confirmed.contains(&ballot.replica)
            }
            _ => ballot.vote != Some(Vote::Counted),
        };
        self.ballots.iter().filter(is_missing).map(|it| it.replica).collect()
    }

    /// The replica that a node has voted for, if that node is a fallback.
    pub fn replaced_by(&self, node: NodeId) -> Option<NodeId> {
        self.fallbacks.iter().find(|it| it.counts && it.fallback == node).map(|it| it.owner)
    }

    fn blocking_repair(&self) -> Option<&Repair> {
        self.repair.as_ref().filter(|it| it.blocking.is_some() && self.round.is_none())
    }

    /// What its last votes are counted for.
    pub fn quorum(&self) -> Quorum {
        match &self.client_request.action {
            _ if self.has_log || self.round.is_some() => Quorum::Majority,
            _ if self.is_asking_for_stamps => Quorum::Timestamps,
            Action::Write(..) | Action::Transact(_) => Quorum::Write,
            _ if self.blocking_repair().is_some()
                && !matches!(
                    self.answer,
                    Some((Answer::Read { .. } | Answer::Siblings { .. } | Answer::Page(_), _))
                ) =>
            {
                Quorum::Repair
            }
            Action::Get => Quorum::Read,
            Action::Page(page) if !page.is_consistent() => Quorum::OneReplica,
            Action::GetConsistent | Action::Page(_) => Quorum::Consistent,
        }
    }

    /// The setting that has given the number of these votes, in a cluster with this configuration.
    pub fn setting(&self, config: &ClusterConfig) -> Option<Setting> {
        let own = self.client_request.overrides;
        let (n, r, w) = (config.n, own.r.unwrap_or(config.r), own.w.unwrap_or(config.w));
        match self.quorum() {
            Quorum::Read | Quorum::Timestamps => Some(Setting::R(r)),
            Quorum::Write | Quorum::Repair => Some(Setting::W(w)),
            Quorum::Majority => (!self.has_log && w > n / 2 + 1).then_some(Setting::W(w)),
            Quorum::OneReplica => own.r.map(Setting::R),
            // It asks N − W + 1 replicas, and a page also W, unless R is more.
            Quorum::Consistent => {
                let by_w = (n + 1 - w).max(if self.page().is_some() { w } else { 0 });
                Some(if r >= by_w { Setting::R(r) } else { Setting::W(w) })
            }
        }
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
    pub fn written(&self) -> Option<Stamp> {
        match self.answer {
            Some((Answer::Written { stamp } | Answer::Changed { stamp, .. }, _)) => Some(stamp),
            _ => None,
        }
    }

    /// The request of a query, a scan or a search.
    pub fn page(&self) -> Option<&PageRequest> {
        if let Action::Page(page) = &self.client_request.action { Some(page) } else { None }
    }

    pub fn is_write(&self) -> bool {
        self.client_request.action.is_write()
    }
}
