//! Checks the pages of queries and scans.

use std::cmp::Ordering;

use super::known::{Before, Known, KnownItem};
use super::rounds::content_of;
use super::{Checker, Verdict};
use crate::{Invariant, Situation};
use ringscope_engine::base::RequestId;
use ringscope_engine::causality::Stamp;
use ringscope_engine::data::{Item, KeyValue};
use ringscope_engine::protocol::{Action, LocalOrder, Page, PageRequest, Span};
use ringscope_engine::sim::Lookup;
use ringscope_engine::storage::ItemKey;

impl Checker {
    /// Checks that a page has each item once, in order, with content that was written, and only
    /// items in its range. A strongly consistent page must also have everything that was
    /// acknowledged before.
    pub(super) fn judge_page(&mut self, request: RequestId, page: &Page) -> Verdict {
        let Action::Page(requested) = self.known(request).action.clone() else { return Ok(()) };
        let is_inside = page.items.iter().all(|(key, _)| is_in(&requested, key));
        self.demand(is_in_order(&requested, page) && is_inside, Invariant::PageInOrder, || {
            format!("{request} returned {page}")
        })?;
        self.coverage
            .add_if(page.items.len() > 1 && !requested.is_scan(), Situation::CollectionRead);
        page.stamps.iter().for_each(|stamp| self.digest_stamp(*stamp));
        for ((key, item), stamp) in page.items.iter().zip(&page.stamps) {
            self.check_written(request, self.number_of(key) as u8, *stamp, Some(item))?;
        }
        if let Some(at) = requested.as_of() {
            let last = page.last.as_ref();
            let is_covered = |key: &ItemKey| last.is_none_or(|last| key <= last);
            return self.judge_past(request, at, page, is_covered);
        }
        if !requested.is_consistent() {
            return Ok(());
        }
        self.coverage.add(Situation::PageRead);
        for number in 0..self.items.len() {
            if is_covered(&requested, page, &self.items[number].key) {
                self.judge_entry(request, number as u8, page)?;
            }
        }
        Ok(())
    }

    /// Checks what a strongly consistent page returns for an item in its range.
    fn judge_entry(&mut self, request: RequestId, number: u8, page: &Page) -> Verdict {
        let key = &self.items[usize::from(number)].key;
        let index = page.items.iter().position(|(other, _)| other == key);
        let found = index.map(|index| page.stamps[index]);
        let content = content_of(index.map(|index| &page.items[index].1));
        let Before { acknowledged, highest_returned: returned, .. } =
            self.known(request).pages[usize::from(number)];
        let meets = self.guarantees.rounds_meet_plain_writes()
            || !self.items[usize::from(number)].is_mixed();
        if self.finds(Lookup::Consistent) && meets {
            let floors = [
                (acknowledged, Invariant::AcknowledgedIsRead),
                (returned.filter(|_| self.guarantees.is_monotonic()), Invariant::RealTimeOrder),
            ];
            for (floor, invariant) in floors {
                if !self.is_deleted_since(number, floor, found) {
                    self.check_not_below(request, number, floor, found, invariant)?;
                }
            }
        }
        let known = &mut self.requests[request.0 as usize];
        known.found.push((number, found, content));
        let item = &mut self.items[usize::from(number)];
        item.highest_returned = item.highest_returned.max(found);
        Ok(())
    }

    /// Whether an item that a page lacks may have been deleted at or above a version. A page shows
    /// neither tombstones nor the ballot under which a round proposed one again.
    fn is_deleted_since(&self, number: u8, floor: Option<Stamp>, found: Option<Stamp>) -> bool {
        let is_later = |known: &Known| known.stamp.is_none_or(|stamp| Some(stamp) >= floor);
        let deletes = |known: &&Known| known.key == number && known.is_delete();
        let is_proposed_again = |ballot: &Stamp| {
            Some(*ballot) >= floor && self.writer(number, ballot.dot).is_some_and(Known::is_delete)
        };
        let KnownItem { ballots, sweeps, .. } = &self.items[usize::from(number)];
        found.is_none()
            && (self.requests.iter().filter(deletes).any(is_later)
                || ballots.values().any(is_proposed_again)
                || sweeps.values().any(|(_, stamp)| Some(*stamp) >= floor))
    }
}

/// Whether the page would include this item if it existed.
fn is_covered(request: &PageRequest, page: &Page, key: &ItemKey) -> bool {
    let is_reached = |last: &ItemKey| match request.reverse {
        false => key <= last,
        true => key >= last,
    };
    request.local.is_none() && is_in(request, key) && page.last.as_ref().is_none_or(is_reached)
}

/// Whether an item is in the requested range.
pub(crate) fn is_in(request: &PageRequest, key: &ItemKey) -> bool {
    let is_behind = |after: &ItemKey| match request.reverse {
        false => key > after,
        true => key < after,
    };
    let is_in_span = match &request.span {
        Span::Segment { .. } | Span::Nearest(_) => true,
        Span::Collection { partition, sort } => {
            let is_in_range = |value| request.local.is_some() || sort.contains(value);
            key.key().partition() == partition && key.key().sort().is_none_or(is_in_range)
        }
    };
    is_in_span && request.after.as_ref().is_none_or(is_behind)
}

/// Whether each item appears once, in the requested order.
fn is_in_order(request: &PageRequest, page: &Page) -> bool {
    let value = |item: &Item| request.local.as_ref().map(|order| sort_value(order, item));
    page.items.is_sorted_by(|(one, item), (next, other)| {
        let order = value(item).cmp(&value(other)).then(one.cmp(next));
        order == if request.reverse { Ordering::Greater } else { Ordering::Less }
    })
}

/// The value that a local index orders an item by; none if the item is not in the index.
fn sort_value(order: &LocalOrder, item: &Item) -> Option<KeyValue> {
    item.get(&order.attribute.name).and_then(|value| KeyValue::try_from(value.clone()).ok())
}
