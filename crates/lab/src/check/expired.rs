//! Checks the sweeping of expired items.

use super::known::Known;
use super::{Checker, Verdict};
use crate::{Invariant, Plan, Situation};
use ringscope_engine::causality::Stamp;
use ringscope_engine::storage::{Held, ItemKey};

impl Checker {
    /// Checks that a swept version has expired.
    pub(super) fn note_swept(&mut self, key: &ItemKey, expired: Stamp, stamp: Stamp) -> Verdict {
        self.coverage.add(Situation::Swept);
        let Some(number) = self.items.iter().position(|item| item.key == *key) else {
            return Ok(());
        };
        let has_expired = |known: &Known| Plan::has_expired(known.item.as_ref(), self.now.0);
        // An update keeps the TTL of the put that it goes on from.
        let mut of_item = self.requests.iter().filter(|known| usize::from(known.key) == number);
        let is_right = self
            .writer(number as u8, expired.dot)
            .is_some_and(|known| has_expired(known) || known.is_update && of_item.any(has_expired));
        self.demand(is_right, Invariant::OnlyExpiredGoes, || {
            format!("version {expired} of {key} was deleted as expired, but has not expired")
        })?;
        let order = self.order;
        let item = &mut self.items[number];
        if item.swept.insert(stamp, expired).is_none() {
            item.sweeps.insert(stamp.dot, (item.swept_at.len() as u64, stamp));
            item.swept_at.push((order, expired));
        }
        if let Some(writer) = item.writes.get(&expired.dot).copied() {
            item.unreported_tombstones.insert(stamp.dot, (writer, stamp));
        }
        Ok(())
    }

    /// Checks that the tombstone of an expired version did not delete a later version.
    pub(super) fn check_swept(
        &self,
        key: u8,
        found: Option<Stamp>,
        before: Option<Stamp>,
    ) -> Verdict {
        let item = &self.items[usize::from(key)];
        let Some((stamp, expired)) = found.and_then(|found| item.swept.get_key_value(&found))
        else {
            return Ok(());
        };
        match before.filter(|later| later > expired && later < stamp) {
            None => Ok(()),
            Some(later) => self.fail(Invariant::OnlyExpiredGoes, || {
                format!(
                    "deleting the expired version {expired} of {} also deleted the later version \
                     {later}",
                    item.key
                )
            }),
        }
    }

    /// Checks that no item is left that expired a while ago.
    pub(super) fn check_expired(&self, key: u8, held: Option<&Held>) -> Verdict {
        let item = &self.items[usize::from(key)];
        let written = item.writes.values().filter_map(|write| self.known(*write).stamp);
        let acknowledged = item.acknowledged.iter().filter_map(|it| self.known(*it).stamp);
        let found = held.map(Held::stamp);
        if let Some((stamp, expired)) = found.and_then(|found| item.swept.get_key_value(&found)) {
            let between = |it: &Stamp| it > expired && it < stamp;
            // Like any round, that of a sweep may pass over a write that has failed.
            let written = written.filter(|_| !item.background_ballots.contains(stamp));
            let later = acknowledged.chain(written).filter(between).max();
            self.check_swept(key, found, later)?;
        }
        let live = held.and_then(|held| held.newest().item.as_ref());
        let is_left = self.expires && Plan::has_expired(live, self.now.0.saturating_sub(SLACK_US));
        self.demand(!is_left, Invariant::ExpiredIsGone, || {
            format!("{} has expired, but still exists at the end", item.key)
        })
    }
}

/// The longest time that sweeping takes.
const SLACK_US: u64 = 5_000_000;
