//! Dropping a table: the node forgets its data, and its requests about it.

use super::Node;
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
