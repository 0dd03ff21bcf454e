//! Dropping a table: the node forgets its data, and everything under way about it.

use super::{Body, Message, Node, Strays, Stream, Sync};
use crate::data::TableName;
use crate::storage::ItemKey;

impl Node {
    /// Forgets a table and its indexes. Pending requests about them end without an answer.
    pub(super) fn forget(&mut self, table: &TableName) {
        let gone = |key: &ItemKey| key.table().belongs_to(table);
        self.store.forget(&self.lists, table);
        let state = &mut self.state;
        for (request, relay) in state.relays.take_out(|relay| gone(&relay.client_request().key)) {
            self.deadlines.clear(relay.deadline(), request);
        }
        for (request, operation) in state.operations.take_out(|one| gone(&one.client_request.key)) {
            self.deadlines.clear(operation.deadline, request);
        }
        state.log.forget(table);
        state.last_votes.retain(|key, _| !gone(key));
        state.background.handoffs.forget(gone);
        state.background.tombstones.forget(gone);
        if let Some(upkeep) = &mut state.optional_work.upkeep {
            upkeep.indexes.stop();
        }
    }
}

impl Stream {
    fn is_about(&self, gone: impl Fn(&ItemKey) -> bool + Copy) -> bool {
        match self {
            Stream::Ask { .. } => false,
            Stream::Part { entries, promises, .. } => {
                let promised = promises.iter().any(|(key, _)| gone(key));
                promised || entries.iter().any(|(key, _)| gone(key))
            }
            Stream::WithPast { part, past, .. } => {
                part.is_about(gone) || past.iter().any(|(key, _)| gone(key))
            }
        }
    }
}

impl Message {
    /// Whether this contains anything about a table or its indexes. Votes and answers do not say
    /// which item they are about. That is no problem: the requests that wait for them are
    /// forgotten.
    pub fn is_about(&self, table: &TableName) -> bool {
        let gone = |key: &ItemKey| key.table().belongs_to(table);
        match &self.body {
            Body::Request(client_request) | Body::Forward(client_request) => {
                gone(&client_request.key)
            }
            Body::Write { key, .. }
            | Body::Read { key }
            | Body::ReadStamp { key }
            | Body::Repair { key, .. }
            | Body::RepairConsistent { key, .. }
            | Body::Prepare { key, .. }
            | Body::Accept { key, .. }
            | Body::ReadConsistent { key } => gone(key),
            Body::Sync(Sync::Entries { entries, .. } | Sync::Missing { entries, .. })
            | Body::Handoff { hints: entries, .. } => entries.iter().any(|(key, _)| gone(key)),
            Body::HandoffAck { versions, .. } => versions.iter().any(|(key, _)| gone(key)),
            Body::Parcel(parcel) => parcel.payload().key().is_some_and(gone),
            Body::Stream(stream) => stream.is_about(gone),
            Body::Sync(Sync::MayCollect { tombstones, .. } | Sync::Collect { tombstones }) => {
                tombstones.iter().any(|(key, _)| gone(key))
            }
            Body::Sync(Sync::Entered { entries } | Sync::MayDisown { entries, .. }) => {
                entries.iter().any(|(key, _)| gone(key))
            }
            Body::Sync(Sync::NotEntered { missing }) => missing.iter().any(gone),
            Body::Sync(Sync::Promises { promises, past, .. }) => {
                promises.iter().any(|(key, _)| gone(key))
                    || past.since.iter().any(|(name, _)| name == table)
            }
            Body::Strays(Strays::Offer { entries }) => entries.iter().any(|(key, _)| gone(key)),
            Body::Strays(Strays::Answer { have, lack }) => {
                have.iter().any(|(key, _)| gone(key)) || lack.iter().any(gone)
            }
            _ => false,
        }
    }
}
