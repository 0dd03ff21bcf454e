//! The progress of a query or scan: the items found so far, and the token ranges that come next.
//!
//! ```text
//!   query   one collection, whose items have the same owners
//!   scan    an arc of the ring:  ├─ range ─┼─ range ─┼── range ──┼─ …  one batch after the other,
//!                                 1 range, then 2, then 4, …          each of several token ranges;
//!                                                                     on a slow network, soon all
//!   search  all token ranges at once, because a part has only the nearest items of its replica
//! ```
//!
//! Parts are large. So only as many owners of a token range are asked as have to answer, and others
//! only if these cannot answer, or are slow.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::nearest::nearest_of;
use crate::base::{NodeId, VirtualTime, heap_sort};
use crate::causality::Stamp;
use crate::coordinator::{MergedItem, PageResponse, Seat, Tally, in_order};
use crate::data::{Item, KeyValue};
use crate::node::{
    Action, Address, ClientRequest, LocalOrder, MessageKind, Page, PageRequest, Span,
};
use crate::ring::{PreferenceLists, Token};
use crate::storage::{Held, ItemKey};

/// How many replicas are asked at once at most.
const MOST_ASKED: usize = 200;

/// A page that is being put together.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::node) struct Paging {
    /// The request for the page. (While there is a round about one of its items, the operation's
    /// own request is for that item.)
    pub client_request: Arc<ClientRequest>,
    pub done: Page,
    /// The position at which the rest begins; `None` if nothing is left.
    pub next: Option<Token>,
    /// The rest begins after this item.
    pub after: Option<ItemKey>,
    /// How many token ranges are asked for at once.
    width: usize,
    /// The replicas that cannot answer, and are not asked again.
    pub given_up: Vec<NodeId>,
    /// The replicas that have been silent for too long, and are not asked again, either.
    pub silent: Vec<NodeId>,
    /// The number of the present questions.
    pub number: u32,
    /// The token ranges of these questions, in order: the first and the last position of each.
    pub ranges: Vec<(Token, Token)>,
    /// The replicas that were asked, each with its token ranges by number.
    pub asked: Vec<(NodeId, Vec<u32>)>,
    pub tally: Tally,
    pub phase: Phase,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::node) enum Phase {
    /// Waiting for parts. At `patience`, others are asked in the place of the replicas that are
    /// still silent.
    Asking { parts: Vec<(NodeId, PageResponse)>, patience: VirtualTime },
    /// Waiting until these replicas have stored the versions that they lacked.
    Repairing { sent: Vec<(NodeId, Vec<(ItemKey, Held)>)>, gathered: Gathered },
    /// Running rounds about undecided items, one after the other.
    Settling { gathered: Gathered },
}

/// The parts of all replicas, merged.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::node) struct Gathered {
    /// The items, in the order of the page.
    pub entries: Vec<Entry>,
    /// The items that need a round first, the next one last.
    pub undecided: Vec<ItemKey>,
    /// The item up to which all parts are complete; `None` if they are complete to the end of the
    /// ranges.
    pub end: Option<ItemKey>,
}

/// An item of a page and its version; `None` if it was deleted.
pub(in crate::node) type Entry = (ItemKey, Option<(Arc<Item>, Stamp)>);

/// The answers that a token range needs.
#[derive(Clone, Copy, Debug)]
pub(super) struct Needed {
    pub answers: usize,
    /// For a consistent page: how many owners must have each version that it returns.
    pub w: Option<usize>,
    /// Whether fallbacks may answer for owners that are down. They have only recent writes, and
    /// nothing of the past.
    pub fallbacks_count: bool,
}

impl Paging {
    /// Returns a page that has asked for nothing yet; `None` if the request is for no page. `own`
    /// is this node.
    pub fn new(own: NodeId, client_request: Arc<ClientRequest>) -> Option<Self> {
        let Action::Page(page) = &client_request.action else { return None };
        // In the order of a local index, the page is cut out at the end. Until then, it has to
        // begin with the first item.
        let after = page.after.clone().filter(|_| page.order().is_none());
        let next = match page.arc() {
            None => client_request.key.position,
            Some((first, _)) => after.as_ref().map_or(first, |after| after.position.max(first)),
        };
        let gathered = Gathered::default();
        Some(Self {
            client_request,
            done: Page::default(),
            next: Some(next),
            after,
            width: 1,
            given_up: Vec::new(),
            silent: Vec::new(),
            number: 0,
            ranges: Vec::new(),
            asked: Vec::new(),
            tally: Tally::new(vec![Seat::of_owner(own)], 1),
            phase: Phase::Settling { gathered },
        })
    }

    /// Whether the page is waiting for replicas, and not for a round about one of its items.
    pub fn is_asking(&self) -> bool {
        !matches!(self.phase, Phase::Settling { .. })
    }

    /// Takes the merged parts out of the present phase.
    pub fn take_gathered(&mut self) -> Gathered {
        match &mut self.phase {
            Phase::Repairing { gathered, .. } | Phase::Settling { gathered } => {
                std::mem::take(gathered)
            }
            Phase::Asking { .. } => Gathered::default(),
        }
    }

    /// The kind of message that asks replicas in the present phase.
    pub fn asks_with(&self) -> MessageKind {
        match self.phase {
            Phase::Asking { .. } => MessageKind::Query,
            _ => MessageKind::Repair,
        }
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

    /// Returns the token ranges to ask for next. `room`: how many replicas each of them needs.
    /// `is_hurried`: there may be no time for many more round trips.
    pub fn next_ranges(
        &self,
        lists: &PreferenceLists,
        room: usize,
        is_hurried: bool,
    ) -> Vec<(Token, Token)> {
        let Some(next) = self.next else { return Vec::new() };
        let Some((_, end)) = self.page().arc() else { return vec![(next, next)] };
        let (vnodes, mut first, mut ranges) = (lists.ring().vnodes(), next, Vec::new());
        // As many ranges as may be asked for at once, but at least one.
        let most = self.width.min(MOST_ASKED / room.max(1)).max(1);
        while ranges.len() < most || is_hurried || self.page().search().is_some() {
            // The positions after the last token belong to the range of the first one.
            let token = vnodes[lists.ring().successor(first)].token;
            let last = if token < first { Token(u128::MAX) } else { token }.min(end);
            ranges.push((first, last));
            if last == end {
                break;
            }
            first = Token(last.0 + 1);
        }
        ranges
    }

    /// Moves on after the answers for the present ranges, which are complete up to `end`.
    pub fn advance(&mut self, end: Option<ItemKey>) {
        match end {
            Some(end) => {
                // A part was full. The rest of its range comes next.
                self.next = Some(end.position);
                self.after = Some(end);
            }
            None => {
                let arc = self.page().arc();
                let last = self.ranges.last().map(|(_, last)| *last);
                let left = last.filter(|last| arc.is_some_and(|(_, end)| *last < end));
                self.next = left.map(|last| Token(last.0 + 1));
                self.after = None;
                // Many pages are full after the first range. A longer scan soon asks for many
                // ranges at once.
                self.width = (2 * self.width).min(MOST_ASKED);
            }
        }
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

    /// Returns the number of the range that contains a position.
    fn range_of(&self, position: Token) -> u32 {
        self.ranges.partition_point(|(_, last)| *last < position) as u32
    }

    /// Returns the replicas that were asked about a position.
    pub fn asked_at(&self, position: Token) -> impl Iterator<Item = NodeId> {
        let range = self.range_of(position);
        let asked = self.asked.iter().filter(move |(_, ranges)| ranges.contains(&range));
        asked.map(|(node, _)| *node)
    }

    /// Adds items to the page. False if there is no room for more.
    pub fn put(&mut self, entries: Vec<Entry>) -> bool {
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
    pub fn is_sound(
        &self,
        known: impl Fn(Address) -> bool,
        possible: impl Fn(&ClientRequest) -> bool,
    ) -> bool {
        let asked = self.asked.iter().map(|(node, _)| node);
        let (parts, sent) = match &self.phase {
            Phase::Asking { parts, .. } => (&parts[..], &[][..]),
            Phase::Repairing { sent, .. } => (&[][..], &sent[..]),
            Phase::Settling { .. } => (&[][..], &[][..]),
        };
        let others = parts.iter().map(|(node, _)| node).chain(sent.iter().map(|(node, _)| node));
        let mut nodes = asked.chain(&self.given_up).chain(&self.silent).chain(others);
        matches!(self.client_request.action, Action::Page(_))
            && possible(&self.client_request)
            && self.page().has_room(&self.done)
            && self.width <= MOST_ASKED
            && self.done.items.len() == self.done.stamps.len()
            && self.tally.is_sound()
            && self.ranges.is_sorted()
            && nodes.all(|node| known(Address::Node(*node)))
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
    heap_sort(&mut ordered, |(a, one, _), (b, other, _)| {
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

/// Drops the items that are beyond the page, before they are repaired for nothing.
pub(in crate::node) fn cut(
    found: &mut Vec<MergedItem>,
    end: &mut Option<ItemKey>,
    room: u32,
    page: &PageRequest,
) {
    let is_item =
        |found: &MergedItem| found.held.newest().item.as_ref().is_some_and(|item| page.has(item));
    let full = found.iter().scan(0, |items, found| {
        *items += u32::from(is_item(found));
        Some(*items)
    });
    let place = full.enumerate().find(|(_, items)| *items >= room).map(|(place, _)| place);
    if let Some(place) = place
        && place + 1 < found.len()
    {
        found.truncate(place + 1);
        *end = found.last().map(|found| found.key.clone());
    }
}
