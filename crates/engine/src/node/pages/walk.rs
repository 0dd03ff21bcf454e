//! A page from one part for each range, in their order. No part has to be merged with another.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::{PageAsk, Paging};
use crate::base::NodeId;
use crate::coordinator::{PageResponse, ReplicaItem};
use crate::node::{Answer, ClientRequest, Reader};
use crate::ring::Token;

#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct PageWalk(Paging);

impl PageWalk {
    /// Returns `None` if the request is for no page.
    pub fn new(request: &Arc<ClientRequest>) -> Option<Self> {
        Paging::new(NodeId(0), Arc::clone(request)).map(Self)
    }

    /// Returns the first and the last position that are left.
    pub fn rest(&self) -> (Token, Token) {
        let next = self.0.next.unwrap_or(Token(u128::MAX));
        (next, self.0.page().arc().map_or(next, |(_, last)| last))
    }

    /// Whether it fails at its timeout, instead of ending early.
    pub fn needs_all(&self) -> bool {
        !self.0.is_in_key_order()
    }

    pub fn ask(&self, first: Token, last: Token) -> PageAsk {
        let (page, after, (limit, bytes)) =
            (Arc::clone(self.0.page()), self.0.after.clone(), self.0.room());
        PageAsk { number: 0, page, ranges: vec![(first, last)], after, limit, bytes }
    }

    /// Adds the part for the next positions, up to `last`. Returns the page, if that completes it.
    pub fn add(&mut self, part: PageResponse, last: Token, reader: &Reader<'_>) -> Option<Answer> {
        let is_history = self.0.page().freshness.is_history();
        let entry = |ReplicaItem { key, held, .. }| {
            // A history shows a delete as an item without attributes.
            let item = held.newest().item.clone().or_else(|| is_history.then(Arc::default));
            (key, item.map(|item| (item, held.stamp())))
        };
        self.0.ranges = vec![(self.rest().0, last)];
        let has_room = self.0.put(part.entries.into_iter().map(entry).collect());
        self.0.advance(part.last);
        (!has_room || self.0.is_through()).then(|| self.finish(has_room, reader))
    }

    /// Returns the items so far, if a next page can continue after them.
    pub fn end_early(&mut self, reader: &Reader<'_>) -> Option<Answer> {
        self.0.may_end_early().then(|| self.finish(false, reader))
    }

    fn finish(&mut self, is_all: bool, reader: &Reader<'_>) -> Answer {
        let page = Arc::new(self.0.finish(is_all));
        let is_past = self.0.page().freshness.reaches_back_to().is_some();
        Answer::Page(if is_past { page } else { reader.without_expired(page) })
    }

    pub fn is_sound(&self, possible: &dyn Fn(&ClientRequest) -> bool) -> bool {
        self.0.is_sound(|_| true, possible)
    }
}
