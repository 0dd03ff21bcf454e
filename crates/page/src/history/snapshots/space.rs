//! How full the browser's storage for this site is, and which snapshots to delete for a new one.

use super::SnapshotEntry;
use crate::storage::QUOTA;
use ringscope_engine::base::tenths;

/// Used storage, in UTF-16 units.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StorageUse {
    /// By everything that the site stores.
    pub used: usize,
    /// By snapshots, those of other tabs included.
    pub ours: usize,
    /// What the storage holds when it is full.
    pub limit: usize,
}

impl Default for StorageUse {
    fn default() -> Self {
        Self { used: 0, ours: 0, limit: QUOTA }
    }
}

impl StorageUse {
    /// Returns how many units must be freed to store this many more.
    pub fn missing_units(self, units: usize) -> usize {
        (self.used + units).saturating_sub(self.limit)
    }

    /// Formats units as a percentage of the limit.
    pub fn percent(self, units: usize) -> String {
        tenths(units as f64 * 100.0 / self.limit.max(1) as f64) + "%"
    }
}

/// Chooses the snapshots to delete so that `needed` more units are free: the oldest first, and none
/// that need not go. Returns `None` if even deleting all of them is not enough.
pub fn choose_to_delete(entries: &[SnapshotEntry], needed: usize) -> Option<Vec<String>> {
    let mut oldest_first: Vec<&SnapshotEntry> = entries.iter().collect();
    oldest_first.sort_by(|one, other| (one.taken_ms, &one.id).cmp(&(other.taken_ms, &other.id)));
    let (mut chosen, mut freed): (Vec<&SnapshotEntry>, usize) = (Vec::new(), 0);
    for entry in oldest_first {
        if freed >= needed {
            break;
        }
        freed += entry.units;
        chosen.push(entry);
    }
    if freed < needed {
        return None;
    }
    // The last one may be so large that some of the others need not go: keep the newest of those.
    for at in (0..chosen.len()).rev() {
        let without = freed - chosen[at].units;
        if without >= needed {
            freed = without;
            chosen.remove(at);
        }
    }
    Some(chosen.iter().map(|entry| entry.id.clone()).collect())
}
