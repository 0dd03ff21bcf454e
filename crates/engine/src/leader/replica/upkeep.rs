//! The deletion of expired items, and of old tombstones.

use std::ops::Bound;

use super::state::{Replica, Role, Tombstone};
use crate::base::{Date, Duration};
use crate::data::Expiry;
use crate::expiry::{expires_at, is_expired, just_above};
use crate::leader::context::Context;
use crate::partition::Content;
use crate::protocol::{NodeSettings, Note};
use crate::storage::{ItemKey, Version};

/// The items that are checked for expiry at once.
const BATCH: usize = 8_192;
/// A tombstone outlasts the longest lease and the longest way of a message: until then, an older update
/// of an index entry may arrive.
const TOMBSTONE_LIFETIME: Duration = Duration::from_ms(45_000);

impl Replica {
    pub fn has_tombstones(&self) -> bool {
        !self.applied.tombstones.is_empty()
    }

    pub fn expiry<'a>(&self, settings: &'a NodeSettings) -> Option<&'a Expiry> {
        settings.tables.get(&self.table)?.expiry.as_ref()
    }

    /// Returns whether items have changed since the last call.
    pub fn take_is_changed(&mut self) -> bool {
        std::mem::take(&mut self.memory.is_changed)
    }

    /// Returns the date before which no item expires, unless one changes.
    pub fn tend(&mut self, cx: &mut Context<'_>) -> Date {
        self.collect_tombstones(cx);
        // A sleeping follower looks too, because its leader may be down.
        if !self.leads() && self.memory.tick.is_some() {
            return Date::ZERO;
        }
        let (expired, next) = self.next_expired(cx);
        self.sweep(expired, cx);
        next
    }

    /// Collects tombstones that all replicas have. A snapshot merges the items of all nodes, and would
    /// otherwise bring a deleted one back.
    fn collect_tombstones(&mut self, cx: &mut Context<'_>) {
        let (everywhere, now) = (self.memory.everywhere, cx.now());
        let lifetime = TOMBSTONE_LIFETIME + cx.settings.timeout + cx.settings.timeout;
        let is_due = |it: &mut Tombstone| it.entry <= everywhere && now.since(it.since) >= lifetime;
        while let Some(Tombstone { key, stamp, .. }) = self.applied.tombstones.pop_front_if(is_due)
        {
            if cx.host.store.collect(&key, stamp) {
                cx.effects.note(|| Note::Collected { key, stamp });
            }
        }
    }

    fn sweep(&mut self, mut expired: Vec<(ItemKey, Version)>, cx: &mut Context<'_>) {
        if expired.is_empty() {
            return;
        }
        self.wake(cx);
        let Role::Leader(leader) = &self.memory.role else { return };
        expired.retain(|(key, _)| {
            self.takes_writes(key.position) && !leader.uncommitted.contains_key(key)
        });
        if !expired.is_empty() {
            self.propose(Content::Expired(expired), cx);
        }
    }

    /// Returns tombstones for the expired items of the next batch. [`crate::expiry`] explains their stamps.
    /// If the batch has all items, also returns the date at which the first one expires.
    fn next_expired(&mut self, cx: &mut Context<'_>) -> (Vec<(ItemKey, Version)>, Date) {
        let Some((expiry, range)) = self.expiry(cx.settings).zip(self.range()) else {
            return Default::default();
        };
        let is_first = self.memory.swept.is_none();
        let first = || Bound::Included(ItemKey::first_at(range.first));
        let from = self.memory.swept.take().map_or_else(first, Bound::Excluded);
        let rest = cx.host.store.between(&self.table, from, Bound::Unbounded);
        let batch: Vec<_> =
            rest.take_while(|it| range.contains(it.0.position)).take(BATCH).collect();
        self.memory.swept = batch.get(BATCH - 1).map(|(key, _)| (*key).clone());
        cx.effects.examined += batch.len() as u64;
        let dates =
            batch.iter().filter_map(|(_, held)| expires_at(expiry, held.newest().item.as_ref()?));
        let is_all = is_first && self.memory.swept.is_none();
        let next = if is_all { dates.min().unwrap_or(Date(u64::MAX)) } else { Date::ZERO };
        let is_due = |version: &Version| {
            version.lock().is_none()
                && version.item.as_ref().is_some_and(|item| is_expired(expiry, item, cx.time.date))
        };
        let expired = batch.into_iter().filter(|(_, held)| is_due(held.newest()));
        let tombstones = expired.map(|(key, it)| {
            (key.clone(), Version::of_sweep(just_above(it.stamp()), cx.time.date))
        });
        (tombstones.collect(), next)
    }
}
