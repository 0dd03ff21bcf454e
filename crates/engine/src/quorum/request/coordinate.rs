//! The node as coordinator: the part that all requests have in common.
//!
//! An [`Operation`] goes through stages. Each [`VotingStage`] asks some replicas for votes, and has a
//! tally of them:
//!
//! ```text
//!   plain write                       (Stamping ─▶) Writing      Stamping with timestamps=quorum
//!   read                              Reading (─▶ Repairing)     Repairing with blocking repair
//!   conditional write, update         Round
//!   query, scan                       Paging ⇄ Round             Round for undecided items
//! ```
//!
//! The client gets its answer as soon as the quorum is reached, or cannot be reached any longer.
//! The operation itself stays until each vote has arrived or is given up. Late votes show which
//! replicas need read repair, and missing votes show which owners need a hint.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::electorate::Electorate;
use crate::base::{NodeId, RequestId, VirtualTime};
use crate::causality::{HybridTime, Stamp};
use crate::protocol::{
    Action, Address, Answer, Body, ClientRequest, Effects, MessageKind, Note, Shortfall,
    Timestamps, Vote,
};
use crate::quorum::Node;
use crate::quorum::coordinator::{Quorum, Read, Seat, Tally};
use crate::quorum::pages::Paging;
use crate::quorum::rounds::Attempt;
use crate::ring::Epoch;
use crate::storage::{ItemKey, Version};

/// A request that this node coordinates. It is kept until each vote has arrived or is given up.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) struct Operation {
    pub reply_to: Address,
    pub deadline: VirtualTime,
    pub client_request: Arc<ClientRequest>,
    /// The epoch in which the votes were requested.
    pub epoch: Epoch,
    pub stage: VotingStage,
    /// The fallbacks that were asked, so that none is asked twice.
    pub fallbacks: Vec<NodeId>,
}

/// The votes that a coordinator waits for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) enum VotingStage {
    /// The highest stamp of each replica: the write will go above all of them.
    Stamping { tally: Tally, highest: Option<Stamp>, floor: HybridTime },
    /// The acknowledgements of this version.
    Writing { tally: Tally, version: Version },
    /// The replicas' versions of an item.
    Reading(Read),
    /// The acknowledgements of a blocking repair. The read is answered after that.
    Repairing { tally: Tally, read: Read },
    /// The owners' promises or votes in a round of consensus.
    Round(Box<Attempt>),
    /// The replicas' parts of a query or scan.
    Paging(Box<Paging>),
}

impl VotingStage {
    pub fn tally(&self) -> &Tally {
        match self {
            VotingStage::Stamping { tally, .. }
            | VotingStage::Writing { tally, .. }
            | VotingStage::Repairing { tally, .. } => tally,
            VotingStage::Reading(read) => read.tally(),
            VotingStage::Round(attempt) => &attempt.tally,
            VotingStage::Paging(paging) => &paging.tally,
        }
    }

    /// The kind of message that asks for votes at this stage. If a message of another kind is
    /// refused, that concerns an earlier stage.
    pub fn asks_with(&self) -> MessageKind {
        match self {
            VotingStage::Stamping { .. } => MessageKind::ReadStamp,
            VotingStage::Writing { .. } => MessageKind::Write,
            VotingStage::Reading(_) => MessageKind::Read,
            VotingStage::Repairing { .. } => MessageKind::Repair,
            VotingStage::Round(attempt) => attempt.asks_with(),
            VotingStage::Paging(paging) => paging.asks_with(),
        }
    }

    /// Gives up a replica's vote. Returns its seat, and the shortfall if that made the quorum
    /// impossible.
    fn lose(&mut self, replica: NodeId) -> Option<(Seat, Option<Shortfall>)> {
        match self {
            VotingStage::Stamping { tally, .. }
            | VotingStage::Writing { tally, .. }
            | VotingStage::Repairing { tally, .. } => tally.lost(replica),
            VotingStage::Round(attempt) => attempt.tally.lost(replica),
            VotingStage::Paging(_) => None,
            VotingStage::Reading(read) => {
                let seat = *read.tally().waiting().iter().find(|seat| seat.replica == replica)?;
                Some((seat, read.lost(replica)?))
            }
        }
    }

    /// Asks a fallback in the place of a replica. `None` at the stages in which only owners can
    /// vote.
    pub fn substitute(&mut self, replica: NodeId, fallback: NodeId) -> Option<Seat> {
        match self {
            VotingStage::Stamping { tally, .. } | VotingStage::Writing { tally, .. } => {
                tally.substitute(replica, fallback)
            }
            VotingStage::Reading(read) => read.substitute(replica, fallback),
            VotingStage::Repairing { .. } | VotingStage::Round(_) | VotingStage::Paging(_) => None,
        }
    }
}

impl Operation {
    /// Whether this can be genuine: a snapshot may be damaged or forged.
    pub fn is_sound(
        &self,
        known: impl Fn(Address) -> bool,
        possible: impl Fn(&ClientRequest) -> bool,
    ) -> bool {
        let stage = match &self.stage {
            VotingStage::Reading(read) => read.is_sound(),
            VotingStage::Repairing { tally, read } => {
                tally.is_sound() && read.is_sound() && read.merged().is_some()
            }
            VotingStage::Stamping { tally, .. } | VotingStage::Writing { tally, .. } => {
                tally.is_sound()
            }
            VotingStage::Round(attempt) => attempt.is_sound(&known, &possible),
            VotingStage::Paging(paging) => paging.is_sound(&known, &possible) && paging.is_asking(),
        };
        let seats = self.stage.tally().waiting().iter().flat_map(|s| [s.owner, s.replica]);
        let mut nodes = seats.chain(self.fallbacks.iter().copied());
        let fits = match self.stage {
            VotingStage::Reading(_) | VotingStage::Repairing { .. } => {
                matches!(self.client_request.action, Action::Get | Action::GetConsistent)
            }
            VotingStage::Stamping { .. } | VotingStage::Writing { .. } => {
                self.client_request.action.is_write()
            }
            VotingStage::Round(_) | VotingStage::Paging(_) => true,
        };
        stage
            && known(self.reply_to)
            && possible(&self.client_request)
            && fits
            && nodes.all(|node| known(Address::Node(node)))
    }
}

impl Node {
    /// Begins to coordinate a request: asks the item's owners for their votes, including this node.
    pub(in crate::quorum) fn coordinate(
        &mut self,
        reply_to: Address,
        request: RequestId,
        client_request: Arc<ClientRequest>,
        effects: &mut Effects,
    ) {
        let deadline = self.time.now + self.settings.timeout;
        self.deadlines.set(deadline, request);
        if let Action::Page(_) = client_request.action {
            return self.coordinate_page(reply_to, deadline, request, client_request, effects);
        }
        if self.goes_by_rounds(&client_request) {
            return self.coordinate_round(reply_to, deadline, request, client_request, effects);
        }
        let (stage, fallbacks) = self.first_stage(request, &client_request, None, effects);
        let epoch = self.lists.epoch();
        let operation = Operation { reply_to, deadline, client_request, epoch, stage, fallbacks };
        // Before any vote is requested: this node's own vote may be counted at once.
        self.state.operations.insert(request, operation);
        self.ask_all(request, effects);
    }

    /// Returns the first stage of a request, of which no vote has been requested yet, and the
    /// fallbacks in it. `made`: the version of a write that began in an earlier epoch. It is sent
    /// again under the same stamp. With a new one, it could undo another write that came in
    /// between.
    pub(super) fn first_stage(
        &mut self,
        request: RequestId,
        client_request: &ClientRequest,
        made: Option<Version>,
        effects: &mut Effects,
    ) -> (VotingStage, Vec<NodeId>) {
        let is_write = client_request.action.is_write();
        // With `timestamps=quorum`, a write first asks for the stamps that it has to surpass.
        // Siblings need no such stamps: their contexts order them.
        let by_quorum = self.settings.modes.timestamps == Timestamps::Quorum;
        let asks_first =
            is_write && by_quorum && client_request.context.is_none() && made.is_none();
        // The question for stamps goes to the same replicas as a read.
        let electorate = self.electorate(client_request, is_write && !asks_first);
        let asked = client_request.replicas(self.lists.n());
        let needed = self.settings.votes_needed(client_request, is_write, asked);
        let owners = || electorate.seats.iter().map(|seat| seat.owner).collect();
        effects.note(|| Note::Coordinates { request, owners: owners(), needed });
        electorate.note(request, effects);
        let Electorate { seats, fallbacks, swap } = electorate;
        let stage = match is_write {
            false if client_request.action == Action::GetConsistent => {
                // N − W + 1 replicas overlap every quorum of a write, and that of every round. So
                // one of them has each acknowledged write, or refuses because it knows of a round.
                let meets_all = (seats.len() + 1).saturating_sub(self.settings.w.into()) as u8;
                VotingStage::Reading(Read::new(seats, needed.max(meets_all)))
            }
            false => VotingStage::Reading(Read::new(seats, needed)),
            true if asks_first => {
                // As many replicas as for a read: they overlap the owners of each acknowledged
                // write.
                let needed = self.settings.votes_needed(client_request, false, seats.len());
                let tally = Tally::new(seats, needed);
                VotingStage::Stamping { tally, highest: None, floor: HybridTime::default() }
            }
            true => {
                let version = match made {
                    Some(version) => version,
                    None => self.new_version(client_request, HybridTime::default(), effects),
                };
                VotingStage::Writing { tally: Tally::joint(seats, needed, swap), version }
            }
        };
        (stage, fallbacks)
    }

    /// Asks all seats that have not voted yet.
    pub(in crate::quorum) fn ask_all(&mut self, request: RequestId, effects: &mut Effects) {
        let Some(operation) = self.state.operations.get(request) else { return };
        let seats = operation.stage.tally().waiting().to_vec();
        if let VotingStage::Writing { version, .. } = &operation.stage {
            let (key, version) = (operation.client_request.key.clone(), version.clone());
            return self.send_writes(request, &seats, &key, &version, effects);
        }
        let asks_with = operation.stage.asks_with();
        for seat in seats {
            // This node's own vote is counted at once, and may have ended the stage or the whole
            // operation.
            let stage = self.state.operations.get(request).map(|operation| &operation.stage);
            if stage.is_some_and(|stage| stage.asks_with() == asks_with) {
                self.ask(request, seat, effects);
            }
        }
    }

    /// Sends a plain write to these seats. The operation is looked up once for all of them, because
    /// most requests of a busy cluster pass here.
    fn send_writes(
        &mut self,
        request: RequestId,
        seats: &[Seat],
        key: &ItemKey,
        version: &Version,
        effects: &mut Effects,
    ) {
        for seat in seats {
            let (key, version, hint) = (key.clone(), version.clone(), seat.hint());
            if seat.replica != self.id {
                let body = Body::Write { key, version, hint };
                effects.send(Address::Node(seat.replica), request, body);
                continue;
            }
            if self.settings.has_capacities() {
                effects.work(request, Body::Write { key, version, hint });
                continue;
            }
            // As a replica, the coordinator follows the same rule as the others: it votes once its
            // record is durable.
            self.store_write(self.id, request, key, version, hint, effects);
            let stage = self.state.operations.get(request).map(|operation| &operation.stage);
            if !matches!(stage, Some(VotingStage::Writing { .. })) {
                // This node knows of rounds about the item, so the write has become one.
                return;
            }
        }
    }

    /// Asks one seat for its vote.
    pub(in crate::quorum) fn ask(&mut self, request: RequestId, seat: Seat, effects: &mut Effects) {
        let Some(operation) = self.state.operations.get(request) else { return };
        let key = operation.client_request.key.clone();
        let body = match &operation.stage {
            VotingStage::Writing { version, .. } => {
                let version = version.clone();
                return self.send_writes(request, &[seat], &key, &version, effects);
            }
            VotingStage::Round(attempt) => {
                let Some(body) = attempt.question(key) else { return };
                body
            }
            VotingStage::Stamping { .. } => Body::ReadStamp { key },
            VotingStage::Reading(_) if operation.client_request.action == Action::GetConsistent => {
                Body::ReadConsistent { key }
            }
            VotingStage::Reading(read) => {
                let (r, n) = (read.tally().quorum().needed(), self.lists.n());
                Body::Read { key, is_quorum: self.settings.meets_rounds(r, n) }
            }
            // `repair_first` has sent the repairs. A replica that refused its repair, because it
            // was behind, gets it again.
            VotingStage::Repairing { read, .. } => {
                let Some(held) = read.merged().cloned() else { return };
                return self.repair(request, seat, &key, &held, effects);
            }
            VotingStage::Paging(_) => return self.ask_page(request, seat, effects),
        };
        self.send_or_handle(seat.replica, request, body, effects);
    }

    /// Returns the operation if its deadline has not passed. After that no vote may count any
    /// longer, although a process that was paused may find some waiting.
    pub(in crate::quorum) fn operation_in_time(
        &mut self,
        request: RequestId,
    ) -> Option<&mut Operation> {
        let now = self.time.now;
        self.state.operations.get_mut(request).filter(|operation| now <= operation.deadline)
    }

    /// Gives up a replica's vote, because the replica is down, was silent for too long, or must not
    /// vote. If too few are left for the quorum, the request fails at once.
    pub(in crate::quorum) fn lose_vote(
        &mut self,
        replica: NodeId,
        request: RequestId,
        vote: Vote,
        effects: &mut Effects,
    ) {
        // A fallback stands in for an owner that is down, whose writes it gets as hints. In the
        // place of one that is up, but slow or rebuilding, it would know next to nothing.
        if vote == Vote::Refused && self.substitute(replica, request, vote, effects) {
            return;
        }
        let Some(operation) = self.state.operations.get_mut(request) else { return };
        if let VotingStage::Paging(_) = operation.stage {
            return self.lose_part(replica, request, vote, effects);
        }
        let Some((seat, shortfall)) = operation.stage.lose(replica) else { return };
        self.note_vote(request, replica, vote, None, effects);
        // Also if the quorum was reached without this owner. Otherwise it would stay stale until a
        // read or anti-entropy repairs it.
        self.leave_hint(request, seat, effects);
        if let Some(shortfall) = shortfall
            && matches!(self.operation(request).stage, VotingStage::Round(_))
        {
            self.lose_round(request, shortfall, vote, effects);
        } else if let Some(shortfall) = shortfall {
            // The request fails now, even if its deadline is still to come.
            let failure = vote.failure(shortfall);
            effects.note(|| Note::Missed { request, failure });
            self.answer(request, Answer::Failed(failure), effects);
        }
        self.forget_if_settled(request, effects);
    }

    /// Gives up the vote of `replica`, which refused a message of this kind, unless the stage that
    /// sent it is over.
    pub(in crate::quorum) fn lose_refused(
        &mut self,
        replica: NodeId,
        request: RequestId,
        (kind, vote): (MessageKind, Vote),
        effects: &mut Effects,
    ) {
        let operation = self.state.operations.get(request);
        if operation.is_some_and(|operation| operation.stage.asks_with() == kind) {
            self.lose_vote(replica, request, vote, effects);
        }
    }

    /// Gives up the vote of `replica`, which has lost its disk and cannot say what it held.
    pub(in crate::quorum) fn lose_rebuilding(
        &mut self,
        replica: NodeId,
        request: RequestId,
        effects: &mut Effects,
    ) {
        let stage = self.state.operations.get(request).map(|operation| &operation.stage);
        // A rebuilding replica does acknowledge writes. At these stages its answer is a late one,
        // to the question of the stage before.
        let may_be_told =
            !matches!(stage, Some(VotingStage::Writing { .. } | VotingStage::Repairing { .. }));
        if may_be_told {
            self.lose_vote(replica, request, Vote::Rebuilding, effects);
        }
    }

    /// Gives up all votes that have not arrived by the deadline.
    pub(in crate::quorum) fn time_out_votes(&mut self, request: RequestId, effects: &mut Effects) {
        let Some(operation) = self.state.operations.get(request) else { return };
        for seat in operation.stage.tally().waiting().to_vec() {
            self.lose_vote(seat.replica, request, Vote::TimedOut, effects);
        }
    }

    /// Answers the client. If the operation is a round for one item of a page, continues with the
    /// page.
    pub(in crate::quorum) fn answer(
        &mut self,
        request: RequestId,
        answer: Answer,
        effects: &mut Effects,
    ) {
        let operation = self.operation(request);
        let (reply_to, client_request) =
            (operation.reply_to, Arc::clone(&operation.client_request));
        let is_round = matches!(operation.stage, VotingStage::Round(_));
        assert!(!operation.stage.tally().is_open(), "{request} is answered before it is decided");
        let is_in_time = self.time.now <= operation.deadline;
        assert!(
            is_in_time || matches!(answer, Answer::Failed(_)),
            "{request} succeeds after its deadline"
        );
        match &operation.stage {
            VotingStage::Round(attempt) if attempt.page.is_some() => {
                // This answer is for the page that waits for the round, not for the client.
                self.go_on_with_page(request, &answer, effects);
            }
            _ => {
                let answer = self.without_expired(request, answer);
                effects.send(reply_to, request, Body::Reply(answer));
            }
        }
        if is_round {
            // Other rounds about the item may have waited for this one.
            self.call_next(&client_request.key);
        }
    }

    /// Returns an operation that must be under way.
    pub(in crate::quorum) fn operation(&self, request: RequestId) -> &Operation {
        self.state.operations.get(request).expect("the request is under way")
    }

    pub(in crate::quorum) fn operation_mut(&mut self, request: RequestId) -> &mut Operation {
        self.state.operations.get_mut(request).expect("the request is under way")
    }

    pub(in crate::quorum) fn quorum(&self, request: RequestId) -> &Quorum {
        self.operation(request).stage.tally().quorum()
    }

    pub(in crate::quorum) fn note_vote(
        &self,
        request: RequestId,
        replica: NodeId,
        vote: Vote,
        stamp: Option<Stamp>,
        effects: &mut Effects,
    ) {
        effects.note(|| {
            let (have, needed) = (self.quorum(request).have(), self.quorum(request).needed());
            Note::Voted { request, replica, vote, stamp, have, needed }
        });
    }

    /// Ends the operation once no vote is outstanding, and then repairs stale replicas.
    pub(in crate::quorum) fn forget_if_settled(
        &mut self,
        request: RequestId,
        effects: &mut Effects,
    ) {
        let operation = self.state.operations.get(request);
        let settled = operation.is_some_and(|it| it.stage.tally().is_settled());
        if settled && let Some(operation) = self.state.operations.remove(request) {
            assert!(!operation.stage.tally().is_open(), "{request} is forgotten undecided");
            self.deadlines.clear(operation.deadline, request);
            // Only now is it known which replicas are stale.
            self.repair_afterwards(request, &operation, effects);
        }
    }
}
