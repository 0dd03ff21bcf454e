//! The verdict on a query or scan: the gravest one among the items that its page covers.
//!
//! A page is compared with the writes that are known when it ends. If one of these was acknowledged
//! after the request began, the write before it is no longer known, and neither is the verdict.

use std::ops::Bound::{self, Excluded, Included, Unbounded};
use std::sync::Arc;

use super::Verdict;
use super::reads::Found;
use super::writes::{Record, Table};
use crate::base::EventSeq;
use crate::causality::Stamp;
use crate::data::{Item, TableSchema};
use crate::index;
use crate::protocol::{ClientRequest, Page, PageRequest, Span};
use crate::ring::Token;
use crate::sim::{Origin, World};
use crate::storage::{ItemKey, RingMap};

/// The keys between which a page has all that exists. They may enclose more than it covers.
type Bounds = (Bound<ItemKey>, Bound<ItemKey>);

impl World {
    pub(super) fn judge_page(
        &self,
        request: &ClientRequest,
        asked: &PageRequest,
        page: &Page,
        began: EventSeq,
    ) -> Verdict {
        if asked.freshness.reaches_back_to().is_some() {
            return Verdict::Fresh;
        }
        let home = asked.source.home();
        // A search returns no stamps, and an index in another region has other positions.
        let is_foreign_index = request.key.is_entry() && asked.source.region().is_some();
        let Some(schema) =
            self.tables.get(home).filter(|_| asked.search().is_none() && !is_foreign_index)
        else {
            return Verdict::Unknown;
        };
        let bounds = bounds(&request.key, asked, page);
        let is_whole = bounds.is_some() && self.origin == Origin::Fresh;
        let mut gravest = if is_whole { Verdict::Fresh } else { Verdict::Unknown };
        let mut add = |verdict: Verdict| {
            if rank(&verdict) > rank(&gravest) {
                gravest = verdict;
            }
        };
        let Some(table) = self.writes.tables.get(home) else { return gravest };
        let judge = Judge { world: self, schema, table, asked, page, began };
        for ((key, item), stamp) in page.items.iter().zip(&page.stamps) {
            add(match key.is_entry() {
                true => judge.returned_entry(key, item, *stamp),
                false => judge.item(key, Found::Version { item: Some(item), stamp: Some(*stamp) }),
            });
        }
        if let Some(bounds) = bounds {
            match request.key.is_entry() {
                true => judge
                    .lacking(&table.entries, bounds)
                    .for_each(|(_, item)| add(judge.lacking_entry(item))),
                false => judge
                    .lacking(&table.items, bounds)
                    .for_each(|(key, _)| add(judge.lacking_item(&key))),
            }
        }
        gravest
    }
}

/// Orders verdicts by how grave they are, and then by the time of their write.
fn rank(verdict: &Verdict) -> (u8, Option<EventSeq>) {
    let gravity = match verdict {
        Verdict::Fresh => 0,
        Verdict::Unknown => 1,
        Verdict::Deleted { .. } => 2,
        Verdict::BehindOrigin(_) => 3,
        Verdict::Outranked { .. } => 4,
        Verdict::Stale(_) | Verdict::Erased(_) | Verdict::Resurrected(_) => 5,
    };
    (gravity, verdict.write().map(|it| it.known_from))
}

/// Returns the bounds of a page in the home region. `None` if its items have another order there.
fn bounds(first: &ItemKey, asked: &PageRequest, page: &Page) -> Option<Bounds> {
    let at_home = |key: &ItemKey| key.in_region(None);
    let beyond = |position: Token| {
        position.0.checked_add(1).map_or(Unbounded, |next| Excluded(ItemKey::first_at(Token(next))))
    };
    let (after, last) = (asked.after.as_ref().map(at_home), page.last.as_ref().map(at_home));
    let (from, to) = match &asked.span {
        _ if asked.order().is_some() => return None,
        Span::Collection { sort, .. } => {
            let first = at_home(first);
            let (from, to) = asked.bounds(&first, sort, after.as_ref());
            let to = if to == Unbounded { beyond(first.position) } else { to };
            (if from == Unbounded { Included(first) } else { from }, to)
        }
        Span::Segment { of: 1, .. } if after.is_none() && last.is_none() => (Unbounded, Unbounded),
        _ if asked.source.region().is_some() => return None,
        _ => {
            let (begin, end) = asked.arc()?;
            (after.map_or(Included(ItemKey::first_at(begin)), Excluded), beyond(end))
        }
    };
    Some(match last {
        Some(last) if asked.reverse => (Included(last), to),
        Some(last) => (from, Included(last)),
        None => (from, to),
    })
}

struct Judge<'a> {
    world: &'a World,
    schema: &'a TableSchema,
    table: &'a Table,
    asked: &'a PageRequest,
    page: &'a Page,
    began: EventSeq,
}

impl Judge<'_> {
    /// Returns those keys of a map that the page covers and lacks, each in the page's region.
    fn lacking<'m, V: Clone>(
        &self,
        map: &'m RingMap<V>,
        bounds: Bounds,
    ) -> impl Iterator<Item = (ItemKey, &'m V)> {
        let (asked, items, region) = (self.asked, &self.page.items, self.asked.source.region());
        let is_covered = move |key: &ItemKey| match &asked.span {
            Span::Collection { partition, sort } => {
                key.key().partition() == partition
                    && key.key().sort().is_none_or(|it| sort.contains(it))
            }
            _ => true,
        };
        let is_returned = move |key: &ItemKey| {
            items
                .binary_search_by(|(it, _)| if asked.reverse { key.cmp(it) } else { it.cmp(key) })
                .is_ok()
        };
        let keys = map.between(bounds).map(move |(key, value)| (key.in_region(region), value));
        keys.filter(move |(key, _)| {
            *key.table() == asked.source && is_covered(key) && !is_returned(key)
        })
    }

    /// Whether the newest write of an item was acknowledged before the request began.
    fn is_due(&self, record: &Record) -> bool {
        record.newest.as_ref().is_some_and(|it| it.known_from <= self.began)
    }

    fn item(&self, key: &ItemKey, found: Found<'_>) -> Verdict {
        let Some(record) = self.table.items.get(&key.in_region(None)) else {
            return Verdict::Fresh;
        };
        match self.world.judge_found(key, found, record, 0) {
            verdict if verdict.write().is_some_and(|it| it.known_from > self.began) => {
                Verdict::Unknown
            }
            verdict => verdict,
        }
    }

    /// A page has no tombstones, so the nodes are searched for one.
    fn lacking_item(&self, key: &ItemKey) -> Verdict {
        let record = self.table.items.get(&key.in_region(None));
        let Some(newest) = record.and_then(|it| it.newest.as_ref()) else { return Verdict::Fresh };
        if newest.version.item.as_ref().is_some_and(|it| !self.asked.has(it)) {
            return Verdict::Fresh;
        }
        let verdict = self.item(key, Found::Version { item: None, stamp: None });
        let tombstones = self.world.machines.stores().filter_map(|store| store.tombstone(key));
        let mut stamps = tombstones
            .map(|it| it.stamp)
            .filter(|it| record.is_some_and(|record| !record.is_old(key, Some(*it))));
        match verdict.missed().filter(|it| it.key == *key).and_then(|_| stamps.next()) {
            Some(tombstone) => Verdict::Deleted { write: Arc::clone(newest), tombstone },
            None => verdict,
        }
    }

    fn returned_entry(&self, entry: &ItemKey, item: &Arc<Item>, stamp: Stamp) -> Verdict {
        let key =
            self.table.entries.get(entry).cloned().or_else(|| index::base_of(self.schema, entry));
        let record = key.as_ref().and_then(|key| Some((key, self.table.items.get(key)?)));
        let Some((key, record @ Record { newest: Some(newest), .. })) = record else {
            return Verdict::Fresh;
        };
        let is_current = || {
            let mut entries = index::entries(self.schema, key, &newest.version);
            entries.any(|it| it.key == *entry && it.version.item.as_ref() == Some(item))
        };
        match record.is_old(key, Some(stamp)) {
            _ if stamp == newest.version.stamp || is_current() => Verdict::Fresh,
            true if self.is_due(record) => self.world.missed(newest, record),
            false if newest.key == *key => Verdict::Fresh,
            _ => Verdict::Unknown,
        }
    }

    fn lacking_entry(&self, key: &ItemKey) -> Verdict {
        let Some(record @ Record { newest: Some(newest), .. }) = self.table.items.get(key) else {
            return Verdict::Fresh;
        };
        match self.is_due(record) && record.unsettled == 0 {
            _ if self.world.may_be_absent(newest, record) => Verdict::Fresh,
            true => self.world.missed(newest, record),
            false => Verdict::Unknown,
        }
    }
}
