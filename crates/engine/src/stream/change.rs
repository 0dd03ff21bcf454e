//! Changes of items, and how they follow from consecutive versions.
//!
//! ```text
//!   SEA   v1 {}     v2 {}    ✗ tombstone just above v2, which expired at e   v3 {}
//!         INSERT    MODIFY   REMOVE, at e, by the TTL sweep                  INSERT
//! ```

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::Position;
use crate::base::heap_sort;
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
            position: Position::of(next.stamp.time, next.stamp),
            key: key.clone(),
            before,
            after: next.item.clone(),
            stamp: next.stamp,
            has_expired: last.is_some_and(|last| sweeps(next, last)),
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
/// those of an item oldest first.
pub fn changes_between(versions: &[(ItemKey, Version)], expiry: Option<&Expiry>) -> Vec<Change> {
    let mut changes = Vec::new();
    for of_item in versions.chunk_by(|(one, _), (next, _)| one == next) {
        let mut last: Option<&Version> = None;
        for (number, (key, version)) in of_item.iter().enumerate() {
            let swept = last.filter(|last| sweeps(version, last));
            let at = swept.map_or(version.stamp.time, |swept| end_of(swept, expiry));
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
    heap_sort(&mut changes, |one, other| one.position.cmp(&other.position));
    changes
}

/// Returns the time at which a version expired, or was written if that was later.
fn end_of(version: &Version, expiry: Option<&Expiry>) -> HybridTime {
    let at = expiry.zip(version.item.as_ref()).and_then(|(expiry, item)| expires_at(expiry, item));
    at.map_or(version.stamp.time, |at| HybridTime::of_clock(at.0).max(version.stamp.time))
}
