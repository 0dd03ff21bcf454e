//! The node as coordinator: which nodes vote on a request, and how many votes it needs.
//!
//! A vote counts only in the epoch in which it was requested. When a new epoch comes into force
//! here, all undecided requests ask for their votes again.

use std::sync::Arc;

use super::coordinate::{Operation, VotingStage};
use crate::base::{Mutation, NodeId, RequestId, mutated};
use crate::protocol::{Action, Address, Body, ClientRequest, Effects, NodeSettings, Note, Pending};
use crate::quorum::Node;
use crate::quorum::coordinator::Seat;
use crate::ring::{Epoch, Swap};

/// The nodes that vote on a request.
pub(super) struct Electorate {
    pub seats: Vec<Seat>,
    /// Those of them that are fallbacks.
    pub fallbacks: Vec<NodeId>,
    /// While the token range changes hands: the difference between the two lists that both need a
    /// quorum.
    pub swap: Option<Swap>,
}

fn have_one_vote_each(seats: &[Seat]) -> bool {
    let clash = |one: &Seat, other: &Seat| one.replica == other.replica || one.owner == other.owner;
    seats.iter().enumerate().all(|(at, seat)| !seats[..at].iter().any(|other| clash(seat, other)))
}

impl NodeSettings {
    /// Returns how many votes a request needs. R and W are set for the cluster's N. So a request
    /// that asks fewer replicas needs at most all of them.
    pub(in crate::quorum) fn votes_needed(
        &self,
        client_request: &ClientRequest,
        is_write: bool,
        asked: usize,
    ) -> u8 {
        let needed = match is_write {
            true => client_request.overrides.w.unwrap_or(self.w),
            false => client_request.overrides.r.unwrap_or(self.r),
        };
        let fewer = u8::from(mutated(Mutation::OneVoteLess) && needed > 1);
        needed.min(asked as u8) - fewer
    }
}

impl ClientRequest {
    /// Returns how many owners this request asks, in each list. `n`: the cluster's N.
    pub(super) fn replicas(&self, n: usize) -> usize {
        self.overrides.n.map_or(n, usize::from).min(n)
    }
}

impl Electorate {
    /// Notes which fallbacks vote for which owners, and whether two lists vote.
    pub fn note(&self, request: RequestId, effects: &mut Effects) {
        if let Some(Swap { leaves, joins }) = self.swap {
            effects.note(|| Note::InBothLists { request, leaves, joins });
        }
        for Seat { owner, replica: fallback } in self.seats.iter().copied() {
            if owner != fallback {
                effects.note(|| Note::Substituted { request, owner, fallback, counts: true });
            }
        }
    }
}

impl Pending<Operation> {
    /// Whether votes on a request count that were requested in this epoch. An undecided request
    /// counts only votes of its own epoch. Once it is decided, every confirmation is welcome: that
    /// replica needs neither hint nor repair.
    pub fn counts_votes(&self, request: RequestId, epoch: Epoch) -> bool {
        let counts_all = mutated(Mutation::StaleEpochAccepted);
        let counts = |it: &Operation| it.epoch == epoch || !it.stage.tally().is_open();
        self.get(request).is_some_and(|operation| counts_all || counts(operation))
    }
}

impl Node {
    /// Returns the nodes to ask for the owners' votes. While a token range changes hands, writes go
    /// to the owners of both lists.
    pub(super) fn electorate(&self, client_request: &ClientRequest, is_write: bool) -> Electorate {
        let position = client_request.key.position;
        let owners = &self.lists.at(position)[..client_request.replicas(self.lists.n())];
        let mut seats: Vec<Seat> = owners.iter().copied().map(Seat::of_owner).collect();
        // With a smaller N of its own, a request may not reach the owner that leaves.
        let swap = self.lists.swap_at(position).filter(|swap| owners.contains(&swap.leaves));
        if mutated(Mutation::ReadsMovedEarly)
            && let Some(Swap { leaves, joins }) = swap.filter(|_| !is_write)
        {
            let early = seats.iter_mut().find(|seat| seat.owner == leaves);
            early.into_iter().for_each(|seat| *seat = Seat::of_owner(joins));
        }
        // Reads go to the present owners alone.
        let swap = swap.filter(|_| is_write && !mutated(Mutation::PendingOwnerForgotten));
        seats.extend(swap.map(|swap| Seat::of_owner(swap.joins)));
        let mut fallbacks = Vec::new();
        // A sloppy quorum goes to the first N healthy nodes. It does not wait for a suspected owner
        // to refuse.
        let may_substitute =
            self.settings.is_sloppy() && client_request.action != Action::GetConsistent;
        if may_substitute && seats.iter().any(|seat| self.suspects(seat.owner)) {
            // Each suspected owner is replaced by the next healthy node, clockwise after the
            // owners.
            let mut healthy = self.lists.fallbacks(position).into_iter();
            for seat in seats.iter_mut().filter(|seat| self.suspects(seat.owner)) {
                if let Some(fallback) = healthy.find(|node| !self.suspects(*node)) {
                    seat.replica = fallback;
                    fallbacks.push(fallback);
                }
            }
        }
        assert!(
            self.settings.is_sloppy() || fallbacks.is_empty(),
            "a strict quorum has a fallback"
        );
        debug_assert!(have_one_vote_each(&seats), "a replica is asked for two votes: {seats:?}");
        Electorate { seats, fallbacks, swap }
    }

    /// Starts all undecided requests again, after this node has moved to a new epoch.
    pub(in crate::quorum) fn rerun_undecided(&mut self, effects: &mut Effects) {
        // Requests that are decided need no new votes.
        let open = self.state.operations.iter().filter(|(_, it)| it.stage.tally().is_open());
        for request in open.map(|(request, _)| request).collect::<Vec<RequestId>>() {
            let epoch = self.lists.epoch();
            let Some(operation) = self.operation_in_time(request) else { continue };
            let client_request = Arc::clone(&operation.client_request);
            effects.note(|| Note::Reruns { request, epoch });
            let made = match &operation.stage {
                VotingStage::Round(_) => {
                    self.rerun_round(request, effects);
                    continue;
                }
                VotingStage::Paging(_) => {
                    self.rerun_page(request, effects);
                    continue;
                }
                // Some replicas may have this version already, so the write keeps it.
                VotingStage::Writing { version, .. } => Some(version.clone()),
                _ => None,
            };
            let (stage, fallbacks) = self.first_stage(request, &client_request, made, effects);
            let operation = self.state.operations.get_mut(request).expect("it is under way");
            (operation.stage, operation.fallbacks, operation.epoch) = (stage, fallbacks, epoch);
            self.ask_all(request, effects);
        }
    }

    /// Sends the topology to a replica that does not have it yet.
    pub(in crate::quorum) fn send_topology(
        &mut self,
        replica: NodeId,
        request: RequestId,
        effects: &mut Effects,
    ) {
        let lists = Arc::clone(&self.lists);
        effects.send(Address::Node(replica), request, Body::Topology { lists });
    }

    /// Asks a replica for its vote again, after it has got the topology.
    pub(in crate::quorum) fn ask_again(
        &mut self,
        replica: NodeId,
        request: RequestId,
        effects: &mut Effects,
    ) {
        let epoch = self.lists.epoch();
        // If yet another epoch has come, the request has already started again.
        let Some(operation) = self.operation_in_time(request).filter(|it| it.epoch == epoch) else {
            return;
        };
        let mut waiting = operation.stage.tally().waiting().iter().copied();
        if let Some(seat) = waiting.find(|seat| seat.replica == replica) {
            self.ask(request, seat, effects);
        }
    }
}
