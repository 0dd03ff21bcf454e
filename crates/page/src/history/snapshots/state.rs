//! The state that the Snapshots panel shows.

use super::{Listed, SnapshotEntry};
use ringscope_scenario::Schedule;

/// The stored snapshots, the one that waits for room, and the schedule.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SnapshotsState {
    pub listed: Listed,
    /// The first snapshot that waits in memory because the storage is full.
    pub homeless: Option<UnsavedSnapshot>,
    /// Name of the last deleted snapshot, whose deletion can be undone.
    pub deleted: Option<String>,
    pub schedule: Option<Scheduled>,
}

/// A snapshot that did not fit into the storage.
#[derive(Clone, Debug, PartialEq)]
pub struct UnsavedSnapshot {
    pub entry: SnapshotEntry,
    /// The storage's error message.
    pub why: String,
    /// UTF-16 units that must be freed to store it.
    pub lacks: usize,
    /// Number of other snapshots that wait after it.
    pub behind: usize,
}

/// The active schedule.
#[derive(Clone, Debug, PartialEq)]
pub struct Scheduled {
    pub schedule: Schedule,
    /// Number of stored snapshots that the schedule took and may replace.
    pub kept: usize,
    /// Why the schedule is paused; `None` while it is running.
    pub paused: Option<String>,
}
