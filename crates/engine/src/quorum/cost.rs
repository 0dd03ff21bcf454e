//! The costs of the messages, and the response of a replica that has no room for one.

use super::Node;
use crate::base::{NodeId, RequestId};
use crate::protocol::{
    Address, Body, Cost, Effects, Message, MessageKind, ReadRepair, Reading, RoundStep, Stream,
    Sync, Vote,
};
use crate::storage::{Held, ItemKey};

impl Node {
    /// Returns the cost of a message. The balancer counts it now, so that it measures what is asked of
    /// this node, and not only what the node manages to do.
    pub(super) fn cost_of(&mut self, now: Reading, message: &Message) -> Cost {
        self.time = now;
        let body = &message.body;
        let count = |entries: &[(ItemKey, Held)]| entries.len() as u32;
        let operations = match body {
            // No client waits for this repair.
            Body::Repair { .. } if self.settings.modes.repair != ReadRepair::Blocking => {
                return Cost::Background(1);
            }
            Body::Write { key, .. }
            | Body::Read { key, .. }
            | Body::ReadConsistent { key }
            | Body::ReadStamp { key }
            | Body::Repair { key, .. }
            | Body::RepairConsistent { key, .. }
            | Body::Prepare { key, .. }
            | Body::Accept { key, .. } => {
                self.meter_operations(message, [key], 1);
                1
            }
            Body::PageRepair { entries, .. } => count(entries),
            Body::PageAsk(ask) => {
                let entries = self.reader().part_of(ask).entries;
                let operations = Cost::of_page(entries.len());
                self.meter_operations(message, entries.iter().map(|entry| &entry.key), operations);
                operations
            }
            Body::Handoff { hints, .. } if body.kind() == MessageKind::Index => {
                return Cost::Background(count(hints));
            }
            // A leaf has all items of a partition key. Otherwise one write on its way would cost thousands.
            Body::Sync(Sync::Entries { entries, .. }) => {
                let differs = |(key, held): &&(ItemKey, Held)| self.store.get(key) != Some(held);
                return Cost::Transfer(entries.iter().filter(differs).count() as u32);
            }
            Body::Handoff { hints: entries, .. } | Body::Sync(Sync::Missing { entries, .. }) => {
                return Cost::Transfer(count(entries));
            }
            Body::Stream(stream) => return Cost::Move(items_in(stream)),
            Body::Round { step, .. }
                if matches!(**step, RoundStep::Prepare { .. } | RoundStep::Accept(_)) =>
            {
                return Cost::Background(1);
            }
            _ => return Cost::Free,
        };
        Cost::Request { operations, deadline: None }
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

fn items_in(stream: &Stream) -> u32 {
    match stream {
        Stream::Ask { .. } => 0,
        Stream::Part { entries, .. } => entries.len() as u32,
        Stream::WithPast { part, .. } => items_in(part),
    }
}
