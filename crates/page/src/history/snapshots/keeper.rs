//! The snapshots of a tab. None is lost when another step fails:
//!
//! - A snapshot that does not fit into the storage waits in memory until there is room or the user
//!   discards it.
//! - A deleted snapshot can be restored while the tab is open.
//! - If snapshots were deleted to make room but the new one still does not fit, they are written
//!   back.

use super::{
    Scheduled, SnapshotEntry, SnapshotStore, SnapshotsState, UnsavedSnapshot, gone, weight,
};
use crate::text;
use ringscope_engine::base::{Error, ErrorKind, Result};
use ringscope_engine::travel::History;
use ringscope_scenario::{ActiveSchedule, Schedule, scheduled_name};

/// Number of deleted snapshots that can be restored. The oldest are dropped first.
const MAX_DELETED: usize = 8;

/// A snapshot in memory.
#[derive(Clone)]
pub struct Taken {
    pub entry: SnapshotEntry,
    pub bytes: Vec<u8>,
}

/// A snapshot that did not fit into the storage.
struct Waiting {
    taken: Taken,
    why: String,
}

pub struct Keeper {
    store: Box<dyn SnapshotStore>,
    /// The oldest is first.
    waiting: Vec<Waiting>,
    deleted: Vec<Taken>,
    schedule: Option<ActiveSchedule>,
    /// The ids of scheduled snapshots that are deleted when newer ones are taken, oldest first.
    scheduled: Vec<String>,
    /// Why the schedule is paused: the error of its last snapshot.
    paused: Option<String>,
}

impl Keeper {
    pub fn new(store: Box<dyn SnapshotStore>) -> Self {
        let (waiting, deleted, schedule, scheduled, paused) = Default::default();
        Self { store, waiting, deleted, schedule, scheduled, paused }
    }

    /// Reads the storage, which another tab may have changed, and returns what the panel shows.
    pub fn survey(&mut self) -> SnapshotsState {
        let listed = self.store.list();
        self.scheduled.retain(|id| listed.entries.iter().any(|entry| entry.id == *id));
        let homeless = self.waiting.first().map(|Waiting { taken, why }| UnsavedSnapshot {
            entry: taken.entry.clone(),
            why: why.clone(),
            lacks: listed
                .room
                .map_or(0, |room| room.missing_units(weight(&taken.entry, taken.bytes.len()))),
            behind: self.waiting.len() - 1,
        });
        let schedule = self.schedule.map(|active| Scheduled {
            schedule: active.schedule,
            kept: self.scheduled.len(),
            paused: self.paused.clone(),
        });
        let deleted = self.deleted.last().map(|it| it.entry.name.clone());
        SnapshotsState { listed, homeless, deleted, schedule }
    }

    /// Saves a snapshot.
    ///
    /// # Errors
    /// If it does not fit. It then waits in memory.
    pub fn keep(&mut self, taken: Taken) -> Result<()> {
        let Err(Error { message, .. }) = self.put(&taken) else { return Ok(()) };
        let error = Error::refused(text!(
            "{error}. The new snapshot stays in memory until you close this tab: under History → \
             Snapshots, restore it, free up space, or save it to a file",
            error = message
        ));
        self.waiting.push(Waiting { taken, why: message });
        Err(error)
    }

    /// Returns the bytes of a stored or a waiting snapshot.
    ///
    /// # Errors
    /// If it is gone, or damaged.
    pub fn bytes(&self, id: &str) -> Result<Vec<u8>> {
        let waiting = self.waiting.iter().find(|it| it.taken.entry.id == id);
        waiting.map_or_else(|| self.store.get(id), |it| Ok(it.taken.bytes.clone()))
    }

    /// Renames a snapshot. A scheduled snapshot that was renamed is no longer deleted automatically.
    ///
    /// # Errors
    /// If the name is empty, or the storage refuses.
    pub fn rename(&mut self, id: &str, name: &str) -> Result<()> {
        if name.trim().is_empty() {
            return Err(Error::invalid(text!("enter a name for the snapshot")));
        }
        self.store.rename(id, name.trim())?;
        self.scheduled.retain(|scheduled| scheduled != id);
        Ok(())
    }

    /// Deletes a snapshot. This can be undone, unless it is damaged.
    ///
    /// # Errors
    /// If the snapshot is gone.
    pub fn delete(&mut self, id: &str) -> Result<()> {
        match self.take_out(id) {
            Err(error) if error.kind == ErrorKind::Damaged => self.store.delete(id),
            taken => taken.map(|taken| self.remember(taken)),
        }
    }

    /// Restores the snapshot that was deleted last.
    ///
    /// # Errors
    /// As [`Keeper::keep`].
    pub fn put_back(&mut self) -> Result<()> {
        self.deleted.pop().map_or(Ok(()), |taken| self.keep(taken))
    }

    /// Makes room for the first waiting snapshot: deletes the given ones in order, until it fits.
    ///
    /// # Errors
    /// If it does not fit after all deletions. They are written back then.
    pub fn make_room(&mut self, ids: &[String]) -> Result<()> {
        let Some(taken) = self.waiting.first().map(|it| it.taken.clone()) else { return Ok(()) };
        let (mut removed, mut ids) = (Vec::new(), ids.iter());
        while let Err(error) = self.put(&taken) {
            let Some(id) = ids.next() else {
                for snapshot in removed {
                    if self.put(&snapshot).is_err() {
                        self.remember(snapshot);
                    }
                }
                return Err(error);
            };
            // Another tab may have deleted it meanwhile, which also makes room.
            removed.extend(self.take_out(id).ok());
        }
        self.waiting.remove(0);
        Ok(())
    }

    /// Discards the first waiting snapshot. This can be undone like a deletion.
    pub fn let_go(&mut self) {
        if !self.waiting.is_empty() {
            let Waiting { taken, .. } = self.waiting.remove(0);
            self.remember(taken);
        }
    }

    /// Takes snapshots on this schedule, or stops. When a schedule ends, its snapshots stay.
    pub fn schedule(&mut self, schedule: Option<Schedule>, history: &History) {
        self.schedule = schedule.map(|schedule| ActiveSchedule::begin(schedule, history));
        self.paused = None;
        if self.schedule.is_none() {
            self.scheduled.clear();
        }
    }

    /// Returns the name of the snapshot that the schedule wants now, once. `exists` knows the names in use.
    pub fn take_due(&mut self, history: &History, exists: impl Fn(&str) -> bool) -> Option<String> {
        let active = self.schedule.as_mut().filter(|_| self.paused.is_none())?;
        active.due(history).map(|due| scheduled_name(due, history, exists))
    }

    /// Saves a scheduled snapshot, and deletes the oldest ones beyond the number that the schedule keeps.
    /// Without room, the schedule pauses.
    pub fn keep_scheduled(&mut self, mut taken: Taken) {
        taken.entry.by_schedule = true;
        if let Err(error) = self.put(&taken) {
            self.paused = Some(error.message);
            return;
        }
        self.scheduled.push(taken.entry.id);
        let kept = self.schedule.map_or(usize::MAX, |it| it.schedule.keep.into());
        for id in self.scheduled.drain(..self.scheduled.len().saturating_sub(kept)) {
            // An error means that another tab has deleted it already.
            drop(self.store.delete(&id));
        }
    }

    fn put(&mut self, Taken { entry, bytes }: &Taken) -> Result<()> {
        self.store.put(entry, bytes)
    }

    /// Removes a snapshot from the storage, and returns it.
    fn take_out(&mut self, id: &str) -> Result<Taken> {
        let bytes = self.store.get(id)?;
        let entry =
            self.store.list().entries.into_iter().find(|it| it.id == id).ok_or_else(gone)?;
        self.store.delete(id)?;
        Ok(Taken { entry, bytes })
    }

    /// Keeps a deleted snapshot in memory, so that the deletion can be undone.
    fn remember(&mut self, taken: Taken) {
        self.deleted.push(taken);
        self.deleted.drain(..self.deleted.len().saturating_sub(MAX_DELETED));
    }
}
