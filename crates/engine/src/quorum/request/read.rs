//! The node as coordinator of a read: the responses, and read repair.

use std::sync::Arc;

use super::coordinate::{Operation, VotingStage};
use crate::base::{Mutation, NodeId, RequestId, mutated};
use crate::protocol::{Action, Answer, Body, Effects, Failure, Note, ReadRepair};
use crate::quorum::Node;
use crate::quorum::coordinator::{Seat, Tally};
use crate::storage::{Held, ItemKey};

impl Node {
    /// Counts a replica's response to a read.
    pub(in crate::quorum) fn count_read(
        &mut self,
        replica: NodeId,
        request: RequestId,
        held: Option<Held>,
        effects: &mut Effects,
    ) {
        let Some(operation) = self.operation_in_time(request) else { return };
        // Otherwise a blocking repair has begun, or the read has become a round.
        let VotingStage::Reading(read) = &mut operation.stage else { return };
        let stamp = held.as_ref().map(Held::stamp);
        let Some((vote, reached)) = read.answered(replica, held) else { return };
        self.note_vote(request, replica, vote, stamp, effects);
        if reached {
            self.conclude_read(request, effects);
        }
        self.forget_if_settled(request, effects);
    }

    /// Answers the client after R responses, or begins a blocking repair first.
    fn conclude_read(&mut self, request: RequestId, effects: &mut Effects) {
        let operation = &self.operation(request);
        let VotingStage::Reading(read) = &operation.stage else { return };
        let stale = read.stale().map(|seat| seat.replica).collect();
        let is_consistent = operation.client_request.action == Action::GetConsistent;
        // A consistent read always repairs first, whatever the mode.
        let is_blocking = (is_consistent || self.settings.modes.repair == ReadRepair::Blocking)
            && !mutated(Mutation::RepairNotAwaited);
        let may_wait = is_blocking && read.merged().is_some();
        self.note_reached(request, stale, effects);
        if !may_wait || !self.repair_first(request, effects) {
            self.answer_read(request, effects);
        }
    }

    /// Begins a blocking repair: sends the newest versions to all replicas that may lack them, and
    /// waits until W replicas have them. False if W replicas have them already.
    ///
    /// This is the second phase of a read in the ABD algorithm. After it, every later read meets
    /// these versions, as if they had just been written.
    fn repair_first(&mut self, request: RequestId, effects: &mut Effects) -> bool {
        let operation = self.operation(request);
        let VotingStage::Reading(read) = &operation.stage else { return false };
        let Some(held) = read.merged().cloned() else { return false };
        let (read, client_request) = (read.clone(), Arc::clone(&operation.client_request));
        let asked = read.tally().quorum().asked();
        // As many as for a write: the versions count as written again.
        let needed = self.settings.votes_needed(&client_request, true, usize::from(asked));
        if mutated(Mutation::RepairCountsStale) && read.tally().quorum().have() >= needed {
            return false;
        }
        // Replicas that returned these versions need no repair, and count as if they had confirmed
        // one.
        let having: Vec<Seat> = read.current().collect();
        // Replicas that have not responded yet may be stale as well, so they get the repair, too.
        // So does a pending owner: while the range changes hands, W of the new owners need the
        // versions.
        let swap = self.electorate(&client_request, true).swap;
        let joins = swap.map(|swap| Seat::of_owner(swap.joins));
        let waiting = read.tally().waiting().iter().copied();
        let seats: Vec<Seat> = read.stale().chain(waiting).chain(joins).collect();
        let (tally, shortfall) = Tally::continued(asked, needed, swap, &having, seats.clone());
        if tally.is_reached() {
            return false;
        }
        let have = tally.quorum().have();
        let operation = self.state.operations.get_mut(request).expect("it was just counted");
        operation.stage = VotingStage::Repairing { tally, read };
        let replicas = || seats.iter().map(|seat| seat.replica).collect();
        effects.note(|| Note::Repairs {
            request,
            replicas: replicas(),
            blocking: true,
            have,
            needed,
        });
        // Too few replicas are up for W. The others are repaired nevertheless.
        if let Some(shortfall) = shortfall {
            let failure = Failure::QuorumImpossible(shortfall);
            effects.note(|| Note::Missed { request, failure });
            self.answer(request, Answer::Failed(failure), effects);
        }
        for seat in seats {
            self.repair(request, seat, &client_request.key, &held, effects);
        }
        true
    }

    /// Sends a replica the versions that it lacks.
    pub(super) fn repair(
        &mut self,
        request: RequestId,
        seat: Seat,
        key: &ItemKey,
        held: &Held,
        effects: &mut Effects,
    ) {
        let (key, held) = (key.clone(), held.clone());
        let is_consistent = self.state.operations.get(request).is_some_and(|operation| {
            operation.client_request.action == Action::GetConsistent
                && matches!(operation.stage, VotingStage::Repairing { .. })
        });
        let body = match is_consistent && !mutated(Mutation::RepairPassesRounds) {
            true => Body::RepairConsistent { key, held },
            false => Body::Repair { key, held, hint: seat.hint() },
        };
        self.send_or_handle(seat.replica, request, body, effects);
    }

    /// Counts a replica's confirmation of a blocking repair.
    pub(in crate::quorum) fn count_repair(
        &mut self,
        replica: NodeId,
        request: RequestId,
        effects: &mut Effects,
    ) {
        let Some(operation) = self.operation_in_time(request) else { return };
        let VotingStage::Repairing { tally, .. } = &mut operation.stage else { return };
        let Some((_, _, reached)) = tally.voted(replica) else { return };
        effects.note(|| {
            let (have, needed) = (self.quorum(request).have(), self.quorum(request).needed());
            Note::Confirmed { request, replica, have, needed }
        });
        if reached {
            self.answer_read(request, effects);
        }
        self.forget_if_settled(request, effects);
    }

    /// Repairs stale replicas in the background, after each response has arrived or is given up.
    pub(super) fn repair_afterwards(
        &mut self,
        request: RequestId,
        operation: &Operation,
        effects: &mut Effects,
    ) {
        let VotingStage::Reading(read) = &operation.stage else { return };
        // After the deadline a coordinator sends nothing more, even if it was paused until now.
        let is_late = self.time.now > operation.deadline;
        let stale: Vec<Seat> = read.stale().collect();
        let Some(held) = read.merged() else { return };
        if self.settings.modes.repair == ReadRepair::Off || stale.is_empty() || is_late {
            return;
        }
        let (have, needed) = (read.current().count() as u8, 0);
        let replicas = || stale.iter().map(|seat| seat.replica).collect();
        effects.note(|| Note::Repairs {
            request,
            replicas: replicas(),
            blocking: false,
            have,
            needed,
        });
        for seat in stale {
            self.repair(request, seat, &operation.client_request.key, held, effects);
        }
    }

    /// Answers the client with all responses merged.
    fn answer_read(&mut self, request: RequestId, effects: &mut Effects) {
        let stage = &self.operation(request).stage;
        let (VotingStage::Reading(read) | VotingStage::Repairing { read, .. }) = stage else {
            return;
        };
        let answer = match read.merged() {
            None => Answer::Read { item: None, stamp: None },
            Some(held) if held.keeps_siblings() => {
                let live = held.live();
                let items = live.map(|(version, item)| (version.stamp, Arc::clone(item))).collect();
                Answer::Siblings { items, context: Arc::new(held.context()) }
            }
            Some(held) => {
                let newest = held.newest();
                Answer::Read { item: newest.item.clone(), stamp: Some(newest.stamp) }
            }
        };
        self.answer(request, answer, effects);
    }
}
