//! The node as replica: its part of a query or scan, and the repairs that follow.

use crate::base::{Mutation, NodeId, RequestId, mutated};
use crate::protocol::{Body, Cause, Effects, PageAsk, PageResponse, Reader, Voter};
use crate::quorum::Node;
use crate::quorum::replica::OnceDurable;
use crate::ring::Token;
use crate::storage::{Held, ItemKey};

impl Voter for Node {
    fn is_fallback_at(&self, position: Token) -> bool {
        self.settings.is_sloppy() && !self.lists.at(position).contains(&self.id)
    }

    fn is_in_rounds(&self, key: &ItemKey) -> bool {
        self.has_ballots(key)
    }
}

impl Node {
    pub(in crate::quorum) fn reader(&self) -> Reader<'_> {
        Reader::new(&self.store, &self.settings.tables, self.time.date).of_voter(self, self.expires)
    }

    /// Responds with this node's part of a page.
    pub(in crate::quorum) fn tell_part(
        &mut self,
        coordinator: NodeId,
        request: RequestId,
        ask: &PageAsk,
        effects: &mut Effects,
    ) {
        let body = match self.may_tell(ask) {
            true => {
                Body::PagePart { number: ask.number, part: Box::new(self.part_of(ask, effects)) }
            }
            false => Body::Rebuilding,
        };
        self.send_or_handle(coordinator, request, body, effects);
    }

    /// Returns this node's part of a page.
    fn part_of(&mut self, ask: &PageAsk, effects: &mut Effects) -> PageResponse {
        assert!(self.is_disk_intact(), "{} votes before it is rebuilt", self.id);
        let part = self.reader().part_of(ask);
        effects.tombstones_read += part.tombstones();
        // Each item that is returned adds to the load of its token range.
        for entry in &part.entries {
            self.meter_read(&entry.key, Some(&entry.held));
        }
        part
    }

    /// Stores the versions that a consistent page found to be missing here.
    pub(in crate::quorum) fn take_page_repair(
        &mut self,
        coordinator: NodeId,
        request: RequestId,
        number: u32,
        entries: &[(ItemKey, Held)],
        effects: &mut Effects,
    ) {
        for (key, held) in entries {
            self.take_all(Some(request), key, held, Cause::Repair, OnceDurable::Nothing, effects);
        }
        let epoch = self.lists.epoch();
        // A round that already has this node's promise may miss these repairs. So the confirmation
        // lists the items that have rounds.
        let keys = entries.iter().map(|(key, _)| key);
        let is_in_rounds =
            |key: &&ItemKey| self.has_ballots(key) && !mutated(Mutation::RepairPassesRounds);
        let in_rounds = keys.filter(is_in_rounds).cloned().collect();
        let then = OnceDurable::ConfirmPage { coordinator, request, epoch, number, in_rounds };
        self.once_durable(then, effects);
    }
}
