//! Rounds of one coordinator about the same item: one after the other.
//!
//! Concurrent rounds about one item preempt each other, because each prepare makes the other
//! ballots too low. Different coordinators can only wait for a random time, but one coordinator can
//! queue its own rounds. So if many clients increment the same counter, at most N rounds compete.
//!
//! Reads start without queueing, because they mostly need nothing but the promises. A read that was
//! preempted queues before it tries again: two reads could otherwise preempt each other for ever.

use super::attempt::Phase;
use crate::base::RequestId;
use crate::protocol::{Effects, Note, Pending};
use crate::quorum::Node;
use crate::quorum::request::{Operation, VotingStage};
use crate::storage::ItemKey;

/// A round's place in the queue of its item.
#[derive(Clone, Copy, PartialEq, Eq)]
enum QueuePosition {
    AtWork,
    Queued,
}

impl Operation {
    /// Returns the place of this operation in the queue of an item. `None` if it is no round about
    /// that item, is decided already, or does not have to queue.
    fn place_at(&self, key: &ItemKey) -> Option<QueuePosition> {
        let VotingStage::Round(attempt) = &self.stage else { return None };
        if self.client_request.key != *key || !attempt.tally.is_open() {
            return None;
        }
        // The first attempt of a read does not queue, because promises are usually all that it
        // needs.
        let is_to_be_alone = self.client_request.action.is_write() || attempt.earlier > 0;
        is_to_be_alone.then_some(match attempt.phase {
            Phase::Queued => QueuePosition::Queued,
            _ => QueuePosition::AtWork,
        })
    }
}

impl Pending<Operation> {
    /// Returns the oldest round in the queue of an item that matches.
    fn first_round_about(
        &self,
        key: &ItemKey,
        is_it: impl Fn(RequestId, QueuePosition) -> bool,
    ) -> Option<RequestId> {
        let is_it = |(request, one): &(RequestId, &Operation)| {
            one.place_at(key).is_some_and(|place| is_it(*request, place))
        };
        self.iter().find(is_it).map(|(request, _)| request)
    }
}

impl Node {
    /// Starts the first attempt of a request, or queues the request behind an earlier round.
    pub(super) fn prepare_in_turn(&mut self, request: RequestId, effects: &mut Effects) {
        let Operation { client_request, .. } = self.operation(request);
        let ahead = match client_request.action.is_write() {
            // Behind all rounds that are running or queued: first come, first served.
            true => self
                .state
                .operations
                .first_round_about(&client_request.key, |other, _| other != request),
            false => None,
        };
        match ahead {
            Some(ahead) => self.enqueue(request, ahead, effects),
            None => self.prepare(request, effects),
        }
    }

    /// Whether a preempted request may start its next attempt. If another round is running, the
    /// request queues, and [`Node::call_next`] wakes it.
    pub(super) fn is_its_turn(&mut self, request: RequestId, effects: &mut Effects) -> bool {
        let key = &self.operation(request).client_request.key;
        // Only a running round delays this request. Queued requests do not.
        let is_ahead = |other, place| other != request && place == QueuePosition::AtWork;
        let ahead = self.state.operations.first_round_about(key, is_ahead);
        if let Some(ahead) = ahead {
            self.enqueue(request, ahead, effects);
        }
        ahead.is_none()
    }

    /// Wakes the next round in the queue, after one about this item has ended.
    pub(in crate::quorum) fn call_next(&mut self, key: &ItemKey) {
        let operations = &self.state.operations;
        let is_at_work = |_, place| place == QueuePosition::AtWork;
        if let Some(next) = operations.first_round_about(key, |_, _| true)
            && operations.first_round_about(key, is_at_work).is_none()
        {
            // An alarm wakes the round. A direct call would nest as deep as the queue is long, if
            // each round in the queue fails at once.
            self.deadlines.set(self.time.now, next);
        }
    }

    fn enqueue(&mut self, request: RequestId, ahead: RequestId, effects: &mut Effects) {
        let VotingStage::Round(attempt) = &mut self.operation_mut(request).stage else { return };
        if attempt.phase != Phase::Queued {
            attempt.phase = Phase::Queued;
            effects.note(|| Note::Queued { request, ahead });
        }
    }
}
