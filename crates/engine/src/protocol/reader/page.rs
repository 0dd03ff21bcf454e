//! The page of a query, a scan or a vector search, as it is put together from the parts of replicas.

use std::cmp::Ordering;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::{PageAsk, PageResponse, Reader, ReplicaItem};
use crate::causality::Stamp;
use crate::data::{Item, KeyValue};
use crate::protocol::{Action, Answer, ClientRequest, LocalOrder, Page, PageRequest, Span};
use crate::ring::Token;
use crate::storage::{ItemKey, Version};
use crate::vector::VectorSearch;

/// An item of a page and its version; `None` if it was deleted.
pub(crate) type PageEntry = (ItemKey, Option<(Arc<Item>, Stamp)>);

/// The items that a page has so far, and where its rest begins.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PageProgress {
    pub client_request: Arc<ClientRequest>,
    pub done: Page,
    /// The position at which the rest begins; `None` if nothing is left.
    pub next: Option<Token>,
    /// The rest begins after this item.
    pub after: Option<ItemKey>,
}

impl PageProgress {
    /// Returns `None` if the request is for no page.
    pub fn new(client_request: Arc<ClientRequest>) -> Option<Self> {
        let Action::Page(page) = &client_request.action else { return None };
        // In the order of a local index, the page is cut out at the end. Until then, it has to
        // begin with the first item.
        let after = page.after.clone().filter(|_| page.order().is_none());
        let next = match page.arc() {
            None => client_request.key.position,
            Some((first, _)) => after.as_ref().map_or(first, |after| after.position.max(first)),
        };
        Some(Self { client_request, done: Page::default(), next: Some(next), after })
    }

    /// Moves on after the parts for the positions up to `last`. `end`: the item at which a part was
    /// full; the rest of its range comes next.
    pub fn advance(&mut self, end: Option<ItemKey>, last: Option<Token>) {
        let arc = self.page().arc();
        let left = last.filter(|last| arc.is_some_and(|(_, end)| *last < end));
        self.next = end.as_ref().map(|end| end.position).or(left.map(|last| Token(last.0 + 1)));
        self.after = end;
    }

    pub fn page(&self) -> &Arc<PageRequest> {
        match &self.client_request.action {
            Action::Page(page) => page,
            _ => unreachable!("only a page is put together"),
        }
    }

    /// Returns how many items, and how many bytes, the page still has room for.
    pub fn room(&self) -> (u32, u32) {
        let page = self.page();
        // The whole collection is needed, because it has to be sorted.
        if page.order().is_some() {
            return (u32::MAX, PageRequest::MOST_BYTES);
        }
        let bytes = u64::from(page.bytes).saturating_sub(self.done.size).max(1);
        (page.limit - self.done.items.len() as u32, bytes as u32)
    }

    /// Returns the question for a replica's part of the rest.
    pub fn ask(&self, number: u32, ranges: Vec<(Token, Token)>) -> PageAsk {
        let (page, after, (limit, bytes)) =
            (Arc::clone(self.page()), self.after.clone(), self.room());
        PageAsk { number, page, ranges, after, limit, bytes }
    }

    /// Whether the items so far are a page of their own.
    pub fn may_end_early(&self) -> bool {
        !self.done.items.is_empty() && self.is_in_key_order()
    }

    /// Only in the order of keys is a part of the result also its beginning, after which a next page can go on.
    pub fn is_in_key_order(&self) -> bool {
        let page = self.page();
        page.order().is_none() && page.search().is_none() && !page.freshness.is_history()
    }

    /// Whether all ranges were asked for.
    pub fn is_through(&self) -> bool {
        self.next.is_none()
    }

    /// Returns a version as an entry of the page. A history shows a delete as an item without
    /// attributes, and notes the date if it is a deletion by TTL.
    pub fn entry(&mut self, key: ItemKey, version: &Version) -> PageEntry {
        let mut item = version.item.clone();
        if item.is_none() && self.page().freshness.is_history() {
            self.done.swept.extend(version.swept().map(|date| (version.stamp, date)));
            item = Some(Arc::default());
        }
        (key, item.map(|item| (item, version.stamp)))
    }

    /// Adds items to the page. False if there is no room for more.
    pub fn put(&mut self, entries: Vec<PageEntry>) -> bool {
        let page = Arc::clone(self.page());
        for (key, item) in entries {
            let Some(item) = item.filter(|(item, _)| page.has(item)) else { continue };
            if !put(&mut self.done, &page, key, item) {
                return false;
            }
        }
        page.has_room(&self.done)
    }

    /// Returns the finished page. `is_all`: nothing follows after it.
    pub fn finish(&mut self, is_all: bool) -> Page {
        let mut done = std::mem::take(&mut self.done);
        let page = Arc::clone(self.page());
        match (page.order(), page.search()) {
            (Some(order), _) => reorder(done, &page, order),
            (None, Some(search)) => nearest_of(done, search),
            (None, None) => {
                let last = done.items.last().map(|(key, _)| key);
                done.last = last.filter(|last| !is_all && page.goes_beyond(last.key())).cloned();
                done
            }
        }
    }

    /// Whether this can be genuine: a snapshot may be damaged or forged.
    pub fn is_sound(&self, possible: &dyn Fn(&ClientRequest) -> bool) -> bool {
        matches!(self.client_request.action, Action::Page(_))
            && possible(&self.client_request)
            && self.page().has_room(&self.done)
            && self.done.items.len() == self.done.stamps.len()
    }
}

/// Adds an item to a page, if there is room for it.
fn put(
    done: &mut Page,
    page: &PageRequest,
    key: ItemKey,
    (item, stamp): (Arc<Item>, Stamp),
) -> bool {
    let has_room = page.has_room(done);
    if has_room {
        done.size += item.size() as u64;
        done.items.push((key, item));
        done.stamps.push(stamp);
    }
    has_room
}

/// Sorts a whole collection by a local index, and cuts the page out of it.
fn reorder(all: Page, page: &PageRequest, order: &LocalOrder) -> Page {
    let Span::Collection { sort, .. } = &page.span else { return all };
    let value = |item: &Item| {
        let value = KeyValue::try_from(item.get(&order.attribute.name)?.clone()).ok()?;
        (value.kind() == order.attribute.kind && sort.contains(&value)).then_some(value)
    };
    let all = all.items.into_iter().zip(all.stamps);
    let mut ordered: Vec<(KeyValue, ItemKey, (Arc<Item>, Stamp))> =
        all.filter_map(|((key, item), stamp)| Some((value(&item)?, key, (item, stamp)))).collect();
    ordered.sort_by(|(a, one, _), (b, other, _)| {
        let values = if page.reverse { b.cmp(a) } else { a.cmp(b) };
        values.then(in_order(one, other, page.reverse))
    });
    // In the order of the index, the page before ended with this item.
    let is_behind = |value: &KeyValue, key: &ItemKey| {
        let Some((at, after)) = order.after.as_ref().zip(page.after.as_ref()) else { return true };
        let values = if page.reverse { at.cmp(value) } else { value.cmp(at) };
        values.then(in_order(key, after, page.reverse)).is_gt()
    };
    let mut done = Page::default();
    // Without an order, the limits of the page count again (see `PageRequest::has_room`).
    let by_key = PageRequest { local: None, ..page.clone() };
    for (value, key, item) in ordered {
        if is_behind(&value, &key) && !put(&mut done, &by_key, key, item) {
            done.last = done.items.last().map(|(key, _)| key.clone());
            break;
        }
    }
    done
}

/// Returns the nearest of the items that all replicas have returned, the nearest one first.
fn nearest_of(all: Page, search: &VectorSearch) -> Page {
    let mut ranking = search.ranking();
    for ((key, item), stamp) in all.items.into_iter().zip(all.stamps) {
        if let Some(score) = search.score(&item) {
            ranking.offer(score, || ((key, Arc::clone(&item)), stamp));
        }
    }
    let (items, stamps): (Vec<_>, Vec<_>) = ranking.into_best().unzip();
    let size = items.iter().map(|(_, item)| item.size() as u64).sum();
    Page { items, stamps, size, ..Page::default() }
}

/// The order of keys in a page.
pub fn in_order(one: &ItemKey, other: &ItemKey, reverse: bool) -> Ordering {
    match reverse {
        true => other.cmp(one),
        false => one.cmp(other),
    }
}

/// The steps of a page that has one part for each range, in their order. No part has to be merged
/// with another.
impl PageProgress {
    /// Returns the first and the last position that are left.
    pub fn rest(&self) -> (Token, Token) {
        let next = self.next.unwrap_or(Token(u128::MAX));
        (next, self.page().arc().map_or(next, |(_, last)| last))
    }

    /// Adds the part for the next positions, up to `last`. Returns the page, if that completes it.
    pub fn add(&mut self, part: PageResponse, last: Token, reader: &Reader<'_>) -> Option<Answer> {
        let entry = |ReplicaItem { key, held, .. }| self.entry(key, held.newest());
        let entries = part.entries.into_iter().map(entry).collect();
        let has_room = self.put(entries);
        self.advance(part.last, Some(last));
        (!has_room || self.is_through()).then(|| self.answer(has_room, reader))
    }

    /// Returns the items so far, if a next page can continue after them.
    pub fn end_early(&mut self, reader: &Reader<'_>) -> Option<Answer> {
        self.may_end_early().then(|| self.answer(false, reader))
    }

    fn answer(&mut self, is_all: bool, reader: &Reader<'_>) -> Answer {
        let page = Arc::new(self.finish(is_all));
        let is_past = self.page().freshness.reaches_back_to().is_some();
        Answer::Page(if is_past { page } else { reader.without_expired(page) })
    }
}

/// Returns the page that a query or scan finds among these items, which are sorted by key.
pub(crate) fn page_of(request: &Arc<ClientRequest>, items: &[(ItemKey, Version)]) -> Option<Page> {
    let mut progress = PageProgress::new(Arc::clone(request))?;
    let (page, position) = (Arc::clone(progress.page()), request.key.position);
    let (first, last) = page.arc().unwrap_or((position, position));
    let count = |is_before: &dyn Fn(&ItemKey) -> bool| items.partition_point(|it| is_before(&it.0));
    let mut rest = count(&|key| key.position < first)..count(&|key| key.position <= last);
    match &progress.after {
        Some(after) if page.reverse => rest.end = count(&|key| key < after),
        Some(after) => rest.start = count(&|key| key <= after),
        None => {}
    }
    let is_in_range = |key: &ItemKey| match (&page.span, key.key().sort(), page.order()) {
        (Span::Collection { sort, .. }, Some(value), None) => sort.contains(value),
        _ => true,
    };
    while let Some(at) = if page.reverse { rest.next_back() } else { rest.next() } {
        let (key, Version { item, stamp, .. }) = &items[at];
        let entry = || (key.clone(), item.clone().map(|item| (item, *stamp)));
        if *key.table() == page.source && is_in_range(key) && !progress.put(vec![entry()]) {
            return Some(progress.finish(false));
        }
    }
    Some(progress.finish(true))
}
