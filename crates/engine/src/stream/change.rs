//! The changes in a stream, and their positions.
//!
//! ```text
//!   SEA   v1 {}     v2 {}    ✗ tombstone just above v2, swept at e          v3 {}
//!         INSERT    MODIFY   REMOVE, at e, by the TTL sweep                  INSERT
//! ```

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::base::Date;
use crate::causality::{HybridTime, Stamp};
use crate::data::{Expiry, Item};
use crate::expiry::{expires_at, just_above};
use crate::storage::{ItemKey, Version};

/// A change of an item, from one content to another.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Change {
    pub position: Position,
    pub key: ItemKey,
    pub before: Option<Arc<Item>>,
    pub after: Option<Arc<Item>>,
    /// The stamp of the new version.
    pub stamp: Stamp,
    /// Whether the item was deleted because it had expired.
    pub has_expired: bool,
}

impl Change {
    /// Returns the change from one version to the next; `None` if both have the same content.
    pub fn new(key: &ItemKey, last: Option<&Version>, next: &Version) -> Option<Self> {
        let before = last.and_then(|last| last.item.clone());
        (before != next.item).then(|| Self {
            position: match next.swept() {
                Some(date) => Position::before(date).next(),
                None => Position::of(next.stamp.time, next.stamp),
            },
            key: key.clone(),
            before,
            after: next.item.clone(),
            stamp: next.stamp,
            has_expired: next.swept().is_some() || last.is_some_and(|last| sweeps(next, last)),
        })
    }

    /// Returns the new version, without the notes of its round.
    pub fn version(&self) -> Version {
        Version::new(self.stamp, self.after.clone())
    }
}

/// Whether `tombstone` is the deletion of `expired` by the TTL sweep.
pub(super) fn sweeps(tombstone: &Version, expired: &Version) -> bool {
    tombstone.is_tombstone() && tombstone.stamp == just_above(expired.stamp)
}

/// Returns the changes between these versions, in the order of their times. `versions`: by item, and
/// those of an item oldest first. `expiry` dates the deletions by TTL from before version 0.5.
pub fn changes_between(versions: &[(ItemKey, Version)], expiry: Option<&Expiry>) -> Vec<Change> {
    let mut changes = Vec::new();
    for of_item in versions.chunk_by(|(one, _), (next, _)| one == next) {
        let mut last: Option<&Version> = None;
        for (number, (key, version)) in of_item.iter().enumerate() {
            let undated = last.filter(|last| sweeps(version, last) && version.swept().is_none());
            let at = undated.map_or(version.effective(), |swept| end_of(swept, expiry));
            // The sweep did not know of a newer version, written before the expiry. So the item was
            // not deleted.
            if of_item.get(number + 1).is_some_and(|(_, next)| next.stamp.time < at) {
                continue;
            }
            let position = Position::of(at, version.stamp);
            changes.extend(Change::new(key, last, version).map(|it| Change { position, ..it }));
            last = Some(version);
        }
    }
    changes.sort_by_key(|it| it.position);
    changes
}

/// Returns the time at which a version expired, or was written if that was later.
fn end_of(version: &Version, expiry: Option<&Expiry>) -> HybridTime {
    let at = expiry.zip(version.item.as_ref()).and_then(|(expiry, item)| expires_at(expiry, item));
    at.map_or(version.stamp.time, |at| HybridTime::of_clock(at.0).max(version.stamp.time))
}

/// The position of a change in a stream, or the one before or after all changes of a microsecond.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Position {
    pub date: Date,
    /// The place within that microsecond, below [`Position::PLACES`].
    pub within: u128,
}

impl Position {
    /// The last 22 digits of a sequence number are the place within its microsecond.
    pub const PLACES: u128 = 10_u128.pow(22);

    /// Returns the position that the version with this stamp has by itself. It takes effect at a
    /// time: that of the stamp, or a later one if it is the deletion of an expired item.
    ///
    /// Such deletions come first. They have no time below the microsecond, so their incarnation tells
    /// them apart instead. All others follow in the order of their stamps. The number of a node fits
    /// into eight bits.
    pub fn of(at: HybridTime, Stamp { time, dot }: Stamp) -> Self {
        let first = match at == time {
            true => 1 << 32 | u128::from(time.logical()),
            false => u128::from(dot.incarnation.0),
        };
        let within = (first << 8 | u128::from(dot.node.0 as u8)) << 32 | u128::from(dot.counter);
        Self { date: Date(at.clock_us()), within: within + 1 }
    }

    /// Returns the position before all changes of this microsecond.
    pub fn before(date: Date) -> Self {
        Self { date, within: 0 }
    }

    /// Returns the position after all changes of this microsecond.
    pub fn after(date: Date) -> Self {
        Self { date, within: Self::PLACES - 1 }
    }

    pub fn previous(self) -> Self {
        match self.within.checked_sub(1) {
            Some(within) => Self { within, ..self },
            None => Self::after(Date(self.date.0.saturating_sub(1))),
        }
    }

    /// Returns the next position of the same microsecond. Stamps leave 10^20 of these free.
    pub(super) fn next(self) -> Self {
        Self { within: self.within + 1, ..self }
    }
}
