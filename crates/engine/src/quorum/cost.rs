//! The costs of the messages, and the response of a replica that has no room for one.

use super::Node;
use crate::base::{NodeId, RequestId};
use crate::protocol::{
    Address, Body, Charge, Cost, Effects, Message, MessageKind, ReadRepair, Reading, RoundStep,
    Stream, Sync, Vote, WorkOrigin,
};
use crate::storage::{Held, ItemKey};

impl Node {
    /// Returns the cost of a message.
    pub(super) fn cost_of(&mut self, now: Reading, message: &Message) -> Charge {
        use WorkOrigin::{FirstAttempt, Hint, IndexUpdate, Repair, Transfer};
        self.time = now;
        let body = &message.body;
        let cost = match body {
            // No client waits for this repair.
            Body::Repair { key, .. } if self.settings.modes.repair != ReadRepair::Blocking => {
                return Charge::Background(vec![Cost::of_item(key, Repair)]);
            }
            Body::Write { key, hint: Some(_), .. } => Cost::of_item(key, Hint),
            Body::Write { key, .. }
            | Body::Read { key, .. }
            | Body::ReadConsistent { key }
            | Body::ReadStamp { key }
            | Body::Repair { key, .. }
            | Body::RepairConsistent { key, .. }
            | Body::Prepare { key, .. }
            | Body::Accept { key, .. } => Cost::of_item(key, FirstAttempt),
            Body::PageRepair { entries, .. } => Cost::of_batch(entries.len(), FirstAttempt),
            Body::PageAsk(ask) => {
                let entries = self.reader().part_of(ask).entries;
                let key = entries.first().filter(|_| !ask.page.is_scan()).map(|it| it.key.clone());
                Cost { operations: Cost::of_page(entries.len()), origin: FirstAttempt, key }
            }
            Body::Handoff { hints, .. } if body.kind() == MessageKind::Index => {
                let costs = hints.iter().map(|(key, _)| Cost::of_item(key, IndexUpdate));
                return Charge::Background(costs.collect());
            }
            Body::Handoff { hints, .. } => {
                return Charge::Transfer(Cost::of_batch(hints.len(), Hint));
            }
            // A leaf has all items of a partition key. Otherwise one write on its way would cost thousands.
            Body::Sync(Sync::Entries { entries, .. }) => {
                let differs = |(key, held): &&(ItemKey, Held)| self.store.get(key) != Some(held);
                let items = entries.iter().filter(differs).count();
                return Charge::Transfer(Cost::of_batch(items, Repair));
            }
            Body::Sync(Sync::Missing { entries, .. }) => {
                return Charge::Transfer(Cost::of_batch(entries.len(), Repair));
            }
            Body::Stream(stream) => {
                return Charge::Move(Cost::of_batch(items_in(stream), Transfer));
            }
            Body::Round { key, step, .. }
                if matches!(**step, RoundStep::Prepare { .. } | RoundStep::Accept(_)) =>
            {
                return Charge::Background(vec![Cost::of_item(key, Repair)]);
            }
            _ => return Charge::Free,
        };
        Charge::Request { cost, deadline: None }
    }

    /// Tells a coordinator that this replica will not vote.
    pub(super) fn refuse_for_overload(
        &mut self,
        coordinator: Address,
        Message { request, epoch, body, .. }: Message,
        effects: &mut Effects,
    ) {
        let Some(request) = request else { return };
        if coordinator != Address::Node(self.id) {
            effects.send_as_of(epoch, coordinator, request, Body::Overloaded(body.kind()));
        } else if self.state.operations.counts_votes(request, epoch) {
            self.lose_overloaded(self.id, request, body.kind(), effects);
        }
    }

    /// Gives up the vote of a replica that had no room for a message of this kind. The replica is up, so
    /// no fallback votes in its place.
    pub(super) fn lose_overloaded(
        &mut self,
        replica: NodeId,
        request: RequestId,
        kind: MessageKind,
        effects: &mut Effects,
    ) {
        self.lose_refused(replica, request, (kind, Vote::Overloaded), effects);
    }
}

fn items_in(stream: &Stream) -> usize {
    match stream {
        Stream::Ask { .. } => 0,
        Stream::Part { entries, .. } => entries.len(),
        Stream::WithPast { part, .. } => items_in(part),
    }
}
