//! Deletions by TTL in files from before version 0.5. There a tombstone has no date, and the log of a
//! state file lacks them altogether.

use std::collections::BTreeMap;

use super::Acknowledged;
use super::data::Data;
use super::pool::empty_stamp;
use crate::base::{Date, Duration};
use crate::data::Expiry;
use crate::expiry::{expires_at, is_expired, just_above};
use crate::storage::{ItemKey, Origin, Version};

/// The time in which a healthy cluster deletes an expired item.
const SWEEPING: Duration = Duration::from_ms(2_000);

impl Data {
    fn expiry_of(&self, key: &ItemKey) -> Option<&Expiry> {
        self.table(key.table())?.expiry.as_ref()
    }

    /// Returns when a version expires by its table's TTL attribute, but not before it was written.
    fn end_of(&self, key: &ItemKey, version: &Version) -> Option<Date> {
        let expires = expires_at(self.expiry_of(key)?, version.item.as_ref()?)?;
        Some(expires.max(Date(version.stamp.time.clock_us())))
    }

    /// Gives each deletion without a date that of the item's expiry. If TTL has been switched off
    /// since, that is the date of the snapshot: a restore to any earlier time has the item.
    pub(super) fn date_sweeps(&mut self) {
        for at in 1..self.versions.len() {
            let [(key, newer), (other, older)] = [at - 1, at].map(|at| &self.versions[at]);
            let is_undated = newer.is_tombstone() && newer.swept().is_none();
            if is_undated && key == other && newer.stamp == just_above(older.stamp) {
                let date = self.end_of(key, older).map_or(self.now, |end| end.min(self.now));
                let dated = Version::of_sweep(newer.stamp, date);
                // The tombstone is listed twice if its copy in a change log lacks the lineage.
                let copies = self.versions[..at].iter_mut().rev().map(|(_, version)| version);
                copies.take_while(|it| it.stamp == dated.stamp).for_each(|it| *it = dated.clone());
            }
        }
    }

    /// Returns the deletions that a healthy cluster makes between this snapshot, these writes and
    /// `until`. The writes are in the order of their stamps.
    pub(super) fn presumed_sweeps(
        &self,
        writes: &[Acknowledged],
        until: Date,
    ) -> Vec<Acknowledged> {
        let sweep = |key: &ItemKey, version: &Version, until: Date| {
            let date = self.end_of(key, version)?.max(self.now);
            let is_swept = until.since(date) >= SWEEPING
                && version.lock().is_none()
                && is_expired(self.expiry_of(key)?, version.item.as_ref()?, date);
            is_swept.then(|| (key.clone(), Version::of_sweep(just_above(version.stamp), date)))
        };
        let stored = self.versions.chunk_by(|one, next| one.0 == next.0).map(|item| &item[0]);
        let can_expire = |(key, version): &&Acknowledged| {
            version.stamp != empty_stamp() && self.expiry_of(key).is_some()
        };
        let (mut newest, mut sweeps) = (BTreeMap::new(), Vec::new());
        for (key, version) in stored.chain(writes).filter(can_expire) {
            if let Some(before) = newest.insert(key, version)
                && version.origin() != Some(Origin::Version(before.stamp))
            {
                sweeps.extend(sweep(key, before, Date(version.stamp.time.clock_us())));
            }
        }
        sweeps.extend(newest.into_iter().filter_map(|(key, version)| sweep(key, version, until)));
        sweeps
    }
}
