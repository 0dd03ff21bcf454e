//! Checkpoints: copies of the world, their memory, and which one to drop.
//!
//! A copy shares all that has not changed since the one before it, so only the rest counts:
//!
//! ```text
//!   ▣◀──▣◀──▣◀──▣      each one names its predecessor
//!        ◀──▣◀──▣      on another branch
//! ```

use std::sync::Arc;

use super::Metrics;
use super::stretch::StretchId;
use crate::base::SortedMap;
use crate::sim::{RunLog, World};

/// A copy of the world without its trace, and the metrics up to there.
pub(super) struct Checkpoint {
    world: World,
    pub metrics: Arc<Metrics>,
}

impl Checkpoint {
    pub fn of(world: &mut World, metrics: &Arc<Metrics>) -> Self {
        Self { world: world.bare_copy(), metrics: Arc::clone(metrics) }
    }

    /// Returns a world that continues from here. `run` has the commands up to here.
    pub fn world(&self, run: RunLog) -> World {
        let mut world = self.world.clone();
        world.recall(run);
        world
    }

    /// The world without its commands.
    pub fn bare(&self) -> &World {
        &self.world
    }

    /// See [`World::work`].
    pub fn work(&self) -> u64 {
        self.world.work()
    }
}

/// Returns about how many bytes a checkpoint of this state takes beside an earlier one.
pub(super) fn weight(world: &World, metrics: &Metrics, earlier: Option<&Checkpoint>) -> usize {
    world.weight_beside(earlier.map(|it| &it.world))
        + metrics.weight_beside(earlier.map(|it| &*it.metrics))
}

struct KeptCheckpoint {
    checkpoint: Arc<Checkpoint>,
    /// `None` for the first one of a run.
    before: Option<StretchId>,
    bytes: usize,
    is_marked: bool,
}

/// The checkpoints of all branches, by the stretch that each begins.
#[derive(Default)]
pub(super) struct Checkpoints {
    entries: SortedMap<StretchId, KeptCheckpoint>,
    bytes: usize,
    /// Number of those that begin a run. They are never dropped.
    firsts: usize,
}

impl Checkpoints {
    /// Adds a checkpoint, which follows that of the stretch `before`. `is_marked`: a bookmark is there.
    pub fn add(
        &mut self,
        id: StretchId,
        checkpoint: Arc<Checkpoint>,
        before: Option<StretchId>,
        is_marked: bool,
    ) {
        let bytes = match before.and_then(|before| self.get(before)) {
            Some(earlier) if Arc::ptr_eq(earlier, &checkpoint) => 0,
            earlier => weight(&checkpoint.world, &checkpoint.metrics, earlier.map(Arc::as_ref)),
        };
        self.bytes += bytes;
        self.firsts += usize::from(before.is_none());
        self.entries.insert(id, KeptCheckpoint { checkpoint, before, bytes, is_marked });
    }

    pub fn get(&self, id: StretchId) -> Option<&Arc<Checkpoint>> {
        self.entries.get(&id).map(|entry| &entry.checkpoint)
    }

    pub fn is_marked(&self, id: StretchId) -> bool {
        self.entries.get(&id).is_some_and(|entry| entry.is_marked)
    }

    pub fn bytes(&self) -> usize {
        self.bytes
    }

    /// Drops the checkpoint of a stretch, if it has one. What it shared counts for its successors.
    pub fn remove(&mut self, id: StretchId) {
        let Some(removed) = self.take(id) else { return };
        let follows = |(id_after, entry): (&StretchId, &KeptCheckpoint)| {
            (entry.before == Some(id)).then_some(*id_after)
        };
        let successors: Vec<StretchId> = self.entries.iter().filter_map(follows).collect();
        for id in successors {
            let entry = self.take(id).expect("it was just found");
            self.add(id, entry.checkpoint, removed.before, entry.is_marked);
        }
    }

    fn take(&mut self, id: StretchId) -> Option<KeptCheckpoint> {
        let entry = self.entries.remove(&id)?;
        self.bytes -= entry.bytes;
        self.firsts -= usize::from(entry.before.is_none());
        Some(entry)
    }

    /// Returns the checkpoint whose loss leaves the shortest gap, among those that `may_go`. One at
    /// a bookmark is returned only if no others are left, because users go back to bookmarks.
    pub fn least_useful(&self, may_go: &dyn Fn(StretchId) -> bool) -> Option<StretchId> {
        if self.entries.len() == self.firsts {
            return None;
        }
        // The work at the end of the gap. The last checkpoint of a branch has no successor.
        let mut ends: SortedMap<StretchId, u64> = SortedMap::default();
        for entry in self.entries.values() {
            if let Some(before) = entry.before {
                let end = ends.get_or_default(before);
                *end = entry.checkpoint.work().max(*end);
            }
        }
        let ranked =
            self.entries.iter().filter(|(id, _)| may_go(**id)).filter_map(|(id, entry)| {
                let end = ends.get(id).copied().unwrap_or(entry.checkpoint.work());
                Some((entry.is_marked, end - self.get(entry.before?)?.work(), *id))
            });
        ranked.min().map(|(.., id)| id)
    }
}
