//! A replica's part of a query, a scan or a vector search.
//!
//! A part lists the items that the replica holds, in the order of the page, and says how far it
//! goes. It ends when it has enough for a page. Tombstones are in it: without them, the coordinator
//! would take another replica's older version for the newest one.
//!
//! An owner leaves out its hints, which are other owners' data. A node that is asked as a fallback
//! includes them, as it does when a single item is read.

use std::collections::BTreeMap;
use std::ops::RangeBounds;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::Reader;
use crate::causality::{HybridTime, Stamp};
use crate::protocol::{PageRequest, SortRange, Span};
use crate::ring::Token;
use crate::storage::{Held, ItemKey, Version};
use crate::vector::VectorSearch;

/// How many entries of a part do not count as items of the page: tombstones, and items that a local
/// index lacks. A part ends there, or it could be huge where most items were deleted.
const MOST_UNCOUNTED: usize = 1_000;

/// A coordinator's question for a replica's part of a page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PageAsk {
    /// Counts the questions about this request. The answer repeats it, so that late answers to
    /// earlier questions are recognised.
    pub number: u32,
    pub page: Arc<PageRequest>,
    /// The token ranges of a scan, in order: the first and the last position of each.
    pub ranges: Vec<(Token, Token)>,
    /// The part begins after this item.
    pub after: Option<ItemKey>,
    /// The part ends once it has so many items, or so many bytes.
    pub limit: u32,
    pub bytes: u32,
}

/// One replica's state of one item.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReplicaItem {
    pub key: ItemKey,
    pub held: Held,
    /// Whether the replica has consensus state for the item.
    pub in_rounds: bool,
    /// The last version that it voted for in a consensus round.
    pub voted: Option<Stamp>,
}

/// One replica's response, in the order of the page. Includes tombstones.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PageResponse {
    pub entries: Vec<ReplicaItem>,
    /// The end of the response, if there is more after it; `None` if it is complete.
    pub last: Option<ItemKey>,
}

impl PageResponse {
    pub(crate) fn tombstones(&self) -> u64 {
        self.entries.iter().filter(|entry| entry.held.newest().is_tombstone()).count() as u64
    }
}

/// A part that is being put together, and how much is in it.
struct PartBuilder {
    part: PageResponse,
    uncounted: usize,
    items: u32,
    bytes: u64,
}

impl PageAsk {
    /// Whether the part may have this item.
    pub(crate) fn covers(&self, key: &ItemKey) -> bool {
        *key.table() == self.page.source
            && match &self.page.span {
                Span::Collection { partition, .. } => key.key().partition() == partition,
                _ => {
                    self.ranges.iter().any(|(first, last)| (*first..=*last).contains(&key.position))
                }
            }
    }

    /// Whether the part is complete, because it is large enough.
    fn is_enough(&self, telling: &PartBuilder) -> bool {
        telling.items >= self.limit
            || telling.bytes >= u64::from(self.bytes)
            // In a history, tombstones are results too.
            || telling.uncounted >= MOST_UNCOUNTED && !self.page.freshness.is_history()
    }

    /// Whether there is room for another item. If not, the last item is marked as the end of the
    /// part.
    fn has_room(&self, telling: &mut PartBuilder) -> bool {
        let has_room = !self.is_enough(telling);
        if !has_room {
            telling.part.last = telling.part.entries.last().map(|entry| entry.key.clone());
        }
        has_room
    }
}

impl Reader<'_> {
    pub fn part_of(&self, ask: &PageAsk) -> PageResponse {
        let part = PageResponse { entries: Vec::new(), last: None };
        let mut telling = PartBuilder { part, uncounted: 0, items: 0, bytes: 0 };
        match &ask.page.span {
            Span::Collection { sort, .. } => self.tell_collection(ask, sort, &mut telling),
            Span::Segment { .. } => match ask.page.freshness.reaches_back_to() {
                Some(at) => self.tell_past(ask, at, &mut telling),
                None => self.tell_ranges(ask, &mut telling),
            },
            Span::Nearest(search) => telling.part = self.nearest_part(ask, search),
        }
        telling.part
    }

    fn tell_collection(&self, ask: &PageAsk, sort: &SortRange, telling: &mut PartBuilder) {
        let Ok(first) = ask.page.key() else { return };
        let first = first.placed_in(self.tables);
        // In the order of a local index, the bounds are about another attribute than the sort key.
        // Then the coordinator needs the whole collection, and cuts it after sorting.
        let everything = SortRange::ALL;
        let sort = if ask.page.order().is_some() { &everything } else { sort };
        let is_in = |key: &ItemKey| match key.key().sort() {
            Some(value) => sort.contains(value),
            None => *sort == SortRange::ALL,
        };
        let (from, to) = ask.page.bounds(&first, sort, ask.after.as_ref());
        let bounds = (from.clone(), to.clone());
        let held = self.store.beside(&first, from, to).filter(|(key, _)| is_in(key));
        // A fallback keeps its hints apart from its own items. Here they are merged, so that all
        // are in order.
        if self.has_hints_at(first.position) {
            let is_asked = |key: &ItemKey| key.is_beside(&first) && bounds.contains(key);
            let all = self.with_hints(held, |key| is_asked(key) && is_in(key));
            self.tell_all(ask, all.iter(), telling);
        } else {
            self.tell_all(ask, held, telling);
        }
    }

    /// Adds these items, in the order of the page, until there is no room.
    fn tell_all<'a>(
        &self,
        ask: &PageAsk,
        mut held: impl DoubleEndedIterator<Item = (&'a ItemKey, &'a Held)>,
        telling: &mut PartBuilder,
    ) {
        while let Some((key, held)) = if ask.page.reverse { held.next_back() } else { held.next() }
        {
            if !self.tell_one(ask, key, held, telling) {
                return;
            }
        }
    }

    fn tell_ranges(&self, ask: &PageAsk, telling: &mut PartBuilder) {
        let mut tell = |key: &ItemKey, held: &Held| self.tell_one(ask, key, held, telling);
        ask.ranges.iter().all(|range| self.visit_range(ask, *range, &mut tell));
    }

    /// Visits the requested items of a token range in order, while `visit` returns true. False if it
    /// did not.
    fn visit_range(
        &self,
        ask: &PageAsk,
        (first, last): (Token, Token),
        visit: &mut impl FnMut(&ItemKey, &Held) -> bool,
    ) -> bool {
        let is_new = |key: &ItemKey| ask.after.as_ref().is_none_or(|after| key > after);
        let is_wanted = |key: &ItemKey| is_new(key) && *key.table() == ask.page.source;
        // The store's ranges exclude the position at which they begin.
        let held = self.store.range_of(&ask.page.source, first.previous(), last);
        let mut held = held.filter(|(key, _)| is_wanted(key));
        if !self.has_hints_at(last) {
            return held.all(|(key, held)| visit(key, held));
        }
        let is_in = |key: &ItemKey| (first..=last).contains(&key.position);
        let all = self.with_hints(held, |key| is_in(key) && is_wanted(key));
        all.iter().all(|(key, held)| visit(key, held))
    }

    /// Whether the replica is asked as a fallback about a position, and has hints.
    fn has_hints_at(&self, position: Token) -> bool {
        !self.store.hints().is_empty() && self.voter.is_some_and(|it| it.is_fallback_at(position))
    }

    /// Returns some of the node's own items together with the matching hints.
    fn with_hints<'a>(
        &self,
        held: impl Iterator<Item = (&'a ItemKey, &'a Held)>,
        is_wanted: impl Fn(&ItemKey) -> bool,
    ) -> BTreeMap<ItemKey, Held> {
        let held = held.map(|(key, held)| (key.clone(), held.clone()));
        let mut all: BTreeMap<ItemKey, Held> = held.collect();
        for (_, key, hint) in self.store.hints().iter().filter(|(_, key, _)| is_wanted(key)) {
            match all.get_mut(key) {
                Some(held) => held.join(hint),
                None => drop(all.insert(key.clone(), hint.clone())),
            }
        }
        all
    }

    /// Returns this node's nearest items in the token ranges of a question.
    ///
    /// The part needs no tombstones: no other replica answers for these ranges.
    fn nearest_part(&self, ask: &PageAsk, search: &VectorSearch) -> PageResponse {
        let mut ranking = search.ranking();
        for range in &ask.ranges {
            self.visit_range(ask, *range, &mut |key, held| {
                // An item that the coordinator would hide must not take the place of another.
                let item = held.newest().item.as_ref().filter(|item| !self.hides(key, item));
                if let Some(score) = item.and_then(|item| search.score(item)) {
                    ranking.offer(score, || {
                        let (key, held) = (key.clone(), held.clone());
                        ReplicaItem { key, held, in_rounds: false, voted: None }
                    });
                }
                true
            });
        }
        // Parts are merged in the order of the ring.
        let mut entries: Vec<_> = ranking.into_best().collect();
        entries.sort_by(|one, other| one.key.cmp(&other.key));
        PageResponse { entries, last: None }
    }

    /// Adds the versions that the coordinator needs for a page about the past, until there is no room.
    fn tell_past(&self, ask: &PageAsk, at: HybridTime, telling: &mut PartBuilder) {
        let is_new = |key: &&ItemKey| ask.after.as_ref().is_none_or(|after| *key > after);
        let names = |(first, last): &(Token, Token)| {
            self.store.names_of(&ask.page.source, first.previous(), *last)
        };
        for key in ask.ranges.iter().flat_map(names).filter(is_new) {
            let current;
            let history: Vec<&Version> = match (ask.page.freshness.span(), self.voter) {
                (Some(span), _) => self.history_of(key, &span),
                (None, Some(_)) => self.versions_around(key, &(at..=at)),
                // This part is merged with no other one.
                (None, None) => {
                    current = self.current_at(key, self.versions_around(key, &(at..=at)), at);
                    current.iter().collect()
                }
            };
            // The next part begins after the last item of this one. So the versions of one item
            // must all be in the same part, even if it gets too large.
            if !history.is_empty() && !ask.has_room(telling) {
                return;
            }
            for version in history {
                self.tell(ask, key, &version.clone().into(), telling);
            }
        }
    }

    /// Adds one item. False if there was no room for it.
    fn tell_one(
        &self,
        ask: &PageAsk,
        key: &ItemKey,
        held: &Held,
        telling: &mut PartBuilder,
    ) -> bool {
        let has_room = ask.has_room(telling);
        if has_room {
            self.tell(ask, key, held, telling);
        }
        has_room
    }

    /// Adds one item, whether there is room or not.
    fn tell(&self, ask: &PageAsk, key: &ItemKey, held: &Held, telling: &mut PartBuilder) {
        match &held.newest().item {
            Some(item) if ask.page.has(item) => telling.items += 1,
            _ => telling.uncounted += 1,
        }
        telling.bytes += held.bytes();
        // A consistent page must not return a version that the next round could miss. The owners'
        // votes show the coordinator whether it could.
        let in_rounds =
            ask.page.is_consistent() && self.voter.is_some_and(|it| it.is_in_rounds(key));
        let ballots = self.store.ballots().get(key).filter(|_| in_rounds);
        let voted = ballots.and_then(|ballots| ballots.accepted);
        let (key, held) = (key.clone(), held.clone());
        telling.part.entries.push(ReplicaItem { key, held, in_rounds, voted });
    }
}
