//! Stores for snapshots. They share one trait, because the browser may deny the page all storage,
//! and because its storage may be full, damaged, or changed by another tab.
//!
//! ```text
//!   page ────▶ SnapshotStore ┬─ MemoryStore            until the tab closes
//!                            └─ TextStore ─ TextStorage
//!                                 │           └─ localStorage, or a map in tests
//!                                 ├ ringscope/index/ID      the list entry of a snapshot: small
//!                                 └ ringscope/snapshot/ID   the entry again, then the snapshot
//! ```
//!
//! | module | contents |
//! |---|---|
//! | [`entry`] | the list entry of a snapshot, and its encoding |
//! | [`keeper`] | the snapshots of a tab: stored, waiting for room, deleted and scheduled |
//! | [`packed`] | bytes as text, 15 bits to a UTF-16 unit |
//! | [`text_store`] | snapshots in a storage of texts |
//! | [`space`] | how full the storage is, and which snapshots to delete for a new one |
//! | [`picture`] | the nodes and their states, in a few bytes |
//! | `restoring` | what a restore has changed |
//! | [`state`] | the state that the Snapshots panel shows |

pub mod entry;
pub mod keeper;
pub mod packed;
pub mod picture;
pub mod restoring;
pub mod space;
pub mod state;
pub mod text_store;

pub use entry::{SnapshotEntry, ago};
pub use keeper::{Keeper, Taken};
pub use picture::{PictureNode, PictureState};
pub use space::{StorageUse, choose_to_delete};
pub use state::{Scheduled, SnapshotsState, UnsavedSnapshot};
pub use text_store::{TextStore, weight};

use crate::text;
use ringscope_engine::base::{Error, Result};

/// The contents of a store.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Listed {
    /// All entries, newest first.
    pub entries: Vec<SnapshotEntry>,
    /// Keys below `ringscope/snapshot/` whose value is not a snapshot. They are never changed.
    pub strangers: Vec<String>,
    /// How full the storage is; `None` if it has no limit.
    pub room: Option<StorageUse>,
    /// A warning about this store; `None` if it keeps snapshots permanently.
    pub notice: Option<String>,
}

/// Stores snapshots. Each change takes effect completely or not at all.
pub trait SnapshotStore {
    fn list(&self) -> Listed;

    /// Stores a snapshot. It is written and read back before it is listed.
    ///
    /// # Errors
    /// If there is no room, or the browser refuses the write. Then nothing has changed.
    fn put(&mut self, entry: &SnapshotEntry, bytes: &[u8]) -> Result<()>;

    /// Returns the bytes of a snapshot.
    ///
    /// # Errors
    /// If the snapshot no longer exists, or is damaged.
    fn get(&self, id: &str) -> Result<Vec<u8>>;

    /// # Errors
    /// If the snapshot no longer exists, or the browser refuses the write. Then nothing has
    /// changed.
    fn rename(&mut self, id: &str, name: &str) -> Result<()>;

    /// # Errors
    /// If the snapshot no longer exists.
    fn delete(&mut self, id: &str) -> Result<()>;
}

/// Keeps snapshots in memory until the tab closes.
#[derive(Default)]
pub struct MemoryStore {
    snapshots: Vec<(SnapshotEntry, Vec<u8>)>,
}

impl MemoryStore {
    fn index_of(&self, id: &str) -> Result<usize> {
        self.snapshots.iter().position(|(entry, _)| entry.id == id).ok_or_else(gone)
    }
}

impl SnapshotStore for MemoryStore {
    fn list(&self) -> Listed {
        let notice = text!(
            "This page cannot use browser storage: it is in a sandboxed frame, or the browser \
             blocks it. Snapshots are lost when the tab closes. To keep a snapshot, save it to a \
             file."
        );
        Listed {
            entries: newest_first(self.snapshots.iter().map(|(entry, _)| entry.clone()).collect()),
            notice: Some(notice.to_owned()),
            ..Listed::default()
        }
    }

    fn put(&mut self, entry: &SnapshotEntry, bytes: &[u8]) -> Result<()> {
        self.snapshots.retain(|(other, _)| other.id != entry.id);
        self.snapshots.push((entry.clone(), bytes.to_vec()));
        Ok(())
    }

    fn get(&self, id: &str) -> Result<Vec<u8>> {
        Ok(self.snapshots[self.index_of(id)?].1.clone())
    }

    fn rename(&mut self, id: &str, name: &str) -> Result<()> {
        let at = self.index_of(id)?;
        self.snapshots[at].0.name = name.to_owned();
        Ok(())
    }

    fn delete(&mut self, id: &str) -> Result<()> {
        self.snapshots.remove(self.index_of(id)?);
        Ok(())
    }
}

fn newest_first(mut entries: Vec<SnapshotEntry>) -> Vec<SnapshotEntry> {
    entries.sort_by(|one, other| (other.taken_ms, &other.id).cmp(&(one.taken_ms, &one.id)));
    entries
}

/// Returns the error for a snapshot that no longer exists.
pub fn gone() -> Error {
    Error::not_found(text!(
        "this snapshot no longer exists; it may have been deleted in another tab"
    ))
}

#[cfg(test)]
mod tests;
