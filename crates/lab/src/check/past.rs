//! Checks reads as of an earlier time, and restores.
//!
//! ```text
//!                                                   t
//!   acknowledged before the read began:   v1     v2 ┊   v4       by stamp ──▶
//!   allowed as of t:                             ├──┤   v2, or a later version up to t whose write
//!                                                       was not acknowledged before the read began
//! ```

use std::collections::BTreeMap;
use std::sync::Arc;

use super::known::Known;
use super::{Checker, Verdict};
use crate::{Invariant, Plan, Situation};
use ringscope_engine::base::RequestId;
use ringscope_engine::causality::{HybridTime, Stamp};
use ringscope_engine::data::Item;
use ringscope_engine::protocol::Page;
use ringscope_engine::storage::ItemKey;

/// Items with their keys, which may be in any table.
pub(crate) type Rows<'a> = Vec<(&'a ItemKey, &'a Arc<Item>)>;

impl Checker {
    /// Checks what a page returns for every item as of a time.
    pub(super) fn judge_past(
        &mut self,
        request: RequestId,
        at: HybridTime,
        page: &Page,
        is_covered: impl Fn(&ItemKey) -> bool,
    ) -> Verdict {
        self.coverage.add(Situation::PastRead);
        for number in 0..self.items.len() {
            let key = self.items[number].key.clone();
            if !is_covered(&key) {
                continue;
            }
            let index = page.items.binary_search_by(|(other, _)| other.cmp(&key)).ok();
            let found = index.map(|index| page.stamps[index]);
            self.judge_past_item(request, number as u8, at, found)?;
        }
        Ok(())
    }

    fn judge_past_item(
        &self,
        request: RequestId,
        number: u8,
        at: HybridTime,
        found: Option<Stamp>,
    ) -> Verdict {
        let item = &self.items[usize::from(number)];
        let wrong = |what: String| {
            self.fail(Invariant::RestoreIsExact, || {
                format!("{request} read {} as of {}µs: {what}", item.key, at.clock_us())
            })
        };
        if let Some(found) = found.filter(|found| found.time > at) {
            return wrong(format!("{found} is later than that"));
        }
        let known = self.known(request).pages[usize::from(number)].acknowledgements;
        let Some(floor) = self.floor(number, at, known) else { return Ok(()) };
        match found {
            Some(found) if found >= floor => Ok(()),
            Some(found) => wrong(format!("{found}, but {floor} had been acknowledged")),
            None if self.was_deleted(number, floor, at) => Ok(()),
            None => wrong(format!("no item, but {floor} had been acknowledged")),
        }
    }

    /// Returns the newest version up to a time among the first acknowledged ones, if a read has to
    /// return it or a newer one.
    fn floor(&self, number: u8, at: HybridTime, acknowledgements: usize) -> Option<Stamp> {
        let item = &self.items[usize::from(number)];
        let meets = self.guarantees.rounds_meet_plain_writes() || !item.is_mixed();
        let is_promised = self.guarantees.is_strict() && self.guarantees.keeps_writes() && meets;
        let until = item.stamps[..acknowledgements].iter().filter(|stamp| stamp.time <= at);
        until.max().copied().filter(|_| is_promised)
    }

    /// Checks the items of a table that was restored to a time. (Two reads may differ in writes
    /// that were never acknowledged.)
    pub fn judge_restored(&mut self, at: HybridTime, restored: &Rows<'_>) -> Verdict {
        self.coverage.add(Situation::Restored);
        for (number, item) in (0..).zip(&self.items) {
            let floor = self.floor(number, at, item.stamps.len());
            let mut rows = restored.iter();
            let found = rows.find(|(key, _)| key.key() == item.key.key()).map(|(_, item)| *item);
            let is_right = match found {
                None => floor.is_none_or(|floor| self.was_deleted(number, floor, at)),
                Some(_) => self.writers_between(number, floor, at).any(|known| known.writes(found)),
            };
            self.demand(is_right, Invariant::RestoreIsExact, || {
                let (key, at) = (&item.key, at.clock_us());
                format!("{key} was restored to {at}µs as {found:?}, but was {floor:?} then")
            })?;
        }
        Ok(())
    }

    /// Returns the requests that wrote a version from `floor` up to `at`. Rounds may have proposed
    /// each of them under several stamps.
    fn writers_between(
        &self,
        number: u8,
        floor: Option<Stamp>,
        at: HybridTime,
    ) -> impl Iterator<Item = &Known> {
        let is_between = move |stamp: &Stamp| Some(*stamp) >= floor && stamp.time <= at;
        let of_item = self.requests.iter().filter(move |it| it.key == number && it.is_write);
        let ballots = self.items[usize::from(number)].ballots.values().copied().filter(is_between);
        let by_rounds = ballots.filter_map(move |ballot| self.writer(number, ballot.dot));
        of_item.filter(move |known| known.stamp.as_ref().is_some_and(is_between)).chain(by_rounds)
    }

    /// Whether the item may have been deleted by a version from `floor` up to `at`.
    fn was_deleted(&self, number: u8, floor: Stamp, at: HybridTime) -> bool {
        let is_between = |stamp: Stamp| stamp >= floor && stamp.time <= at;
        let item = &self.items[usize::from(number)];
        let mut swept = item.swept.iter();
        self.writers_between(number, Some(floor), at).any(Known::is_delete)
            || item
                .unreported_tombstones
                .values()
                .any(|(it, stamp)| self.known(*it).is_delete() && is_between(*stamp))
            || swept.any(|(stamp, expired)| {
                is_between(*stamp) && self.had_expired(number, *expired, at)
            })
    }

    /// Whether a swept version may have expired by then.
    fn had_expired(&self, number: u8, version: Stamp, at: HybridTime) -> bool {
        let item = self.writer(number, version.dot).and_then(|known| known.item.as_ref());
        item.is_none() || Plan::has_expired(item, at.clock_us())
    }

    /// Checks that a table restored from a backup has exactly the items of its source.
    pub fn check_restored(&self, source: Rows<'_>, restored: Rows<'_>) -> Verdict {
        let by_name = |rows: Rows<'_>| -> BTreeMap<String, Arc<Item>> {
            let entry = |(key, item): (&ItemKey, &Arc<Item>)| (key.key().to_string(), item.clone());
            rows.into_iter().map(entry).collect()
        };
        let (source, restored) = (by_name(source), by_name(restored));
        self.demand(source == restored, Invariant::RestoreIsExact, || {
            format!("the new table has {:?}, not {:?}", restored.keys(), source.keys())
        })
    }
}
