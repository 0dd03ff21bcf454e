//! The deletion of expired items, and of old tombstones.

use super::state::{Replica, Role, Tombstone};
use crate::base::{Date, Duration};
use crate::data::Expiry;
use crate::expiry::{expired, first_expiry, just_above};
use crate::leader::context::Context;
use crate::partition::Content;
use crate::protocol::{Cost, NodeSettings, Note, WorkOrigin};
use crate::storage::{ItemKey, Version};

/// The expired items that are deleted at once.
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
            cx.effects.charge(cx.settings, || Cost::of_batch(expired.len(), WorkOrigin::Expiry));
            self.propose(Content::Expired(expired), cx);
        }
    }

    /// Returns tombstones for a batch of expired items, and the date at which the table's first item
    /// expires. [`crate::expiry`] explains their stamps.
    fn next_expired(&self, cx: &mut Context<'_>) -> (Vec<(ItemKey, Version)>, Date) {
        let Some((expiry, range)) = self.expiry(cx.settings).zip(self.range()) else {
            return Default::default();
        };
        cx.host.store.order_by(&self.table, &expiry.attribute);
        let (store, date) = (&cx.host.store, cx.time.date);
        let own = expired(store, &self.table, date).filter(|key| range.contains(key.position));
        let tombstones = own.filter_map(|key| {
            let held = store.get(key).filter(|it| it.newest().lock().is_none())?;
            Some((key.clone(), Version::of_sweep(just_above(held.stamp()), date)))
        });
        let mut batch: Vec<_> = tombstones.take(BATCH).collect();
        batch.sort_by(|(one, _), (other, _)| one.cmp(other));
        cx.effects.examined += batch.len() as u64;
        (batch, first_expiry(store, &self.table, date).unwrap_or(Date(u64::MAX)))
    }
}
