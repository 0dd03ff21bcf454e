//! Snapshots: taken from the session, saved in the browser's storage, and restored.
//!
//! No snapshot is lost when another step fails:
//!
//! - A snapshot that does not fit into the storage waits in memory until there is room or the user
//!   discards it.
//! - A deleted snapshot can be restored while the tab is open.
//! - If snapshots were deleted to make room but the new one still does not fit, they are written
//!   back.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo::events::EventListener;
use yewdux::{Dispatch, Store};

use crate::base::{Error, Result};
use crate::scenario::{ActiveSchedule, Schedule, scheduled_name};
use crate::sim::World;
use crate::ui::driver::{Routine, Access, Service};
use crate::ui::platform;
use ringscope_page::history::snapshots::entry::About;
use ringscope_page::history::snapshots::restoring::restore;
use ringscope_page::history::snapshots::{
    MemoryStore, Scheduled, SnapshotEntry, SnapshotStore, SnapshotsState, TextStore,
    UnsavedSnapshot, gone, weight,
};
use ringscope_page::session::FollowUp;
use ringscope_page::text;

/// Largest snapshot that can be opened, in bytes of uncompressed data. A browser tab has little
/// memory.
pub const MAX_BYTES: usize = 256 << 20;
/// Number of deleted snapshots that can be restored. The oldest are dropped first.
const MAX_DELETED: usize = 8;
/// Shortest real time between two scheduled snapshots, in milliseconds, however fast virtual time
/// passes.
const SCHEDULE_RESTS_MS: f64 = 1_000.0;

/// A snapshot in memory: its entry and its bytes.
type Taken = (SnapshotEntry, Vec<u8>);

/// The snapshots of this tab.
pub struct Snapshots {
    driver: Access,
    store: RefCell<Box<dyn SnapshotStore>>,
    /// Snapshots that did not fit into the storage, with the reason. The oldest is first.
    waiting: RefCell<Vec<(Taken, String)>>,
    deleted: RefCell<Vec<Taken>>,
    schedule: RefCell<Option<ActiveSchedule>>,
    /// Scheduled snapshots that are deleted when newer ones are taken, oldest first.
    scheduled: RefCell<Vec<String>>,
    /// Why the schedule is paused: the error of its last snapshot.
    paused: RefCell<Option<String>>,
    scheduled_ms: Cell<f64>,
    /// A random number for this tab. With the number of snapshots taken, it makes snapshot ids
    /// unique across tabs.
    tab: u32,
    taken: Cell<u32>,
    shelf: Dispatch<Shelf>,
}

/// What the panel shows, with the list of stored snapshots as it was last read. Reading the storage is too
/// slow to do after every event.
#[derive(Default, PartialEq, Store)]
struct Shelf(Rc<SnapshotsState>);

impl Service for Snapshots {
    fn new(driver: Access) -> Self {
        let handle = driver.clone();
        // Another tab has changed the storage.
        EventListener::new(&platform::window(), "storage", move |_| {
            Self::of(&handle).refresh()
        })
        .forget();
        let store: Box<dyn SnapshotStore> = match platform::local_storage() {
            Some(storage) => Box::new(TextStore::new(storage)),
            None => Box::new(MemoryStore::default()),
        };
        let state = SnapshotsState { listed: store.list(), ..SnapshotsState::default() };
        driver.init_store(|| Shelf(Rc::new(state)));
        Self {
            shelf: driver.store(),
            driver,
            store: RefCell::new(store),
            waiting: RefCell::default(),
            deleted: RefCell::default(),
            schedule: RefCell::default(),
            scheduled: RefCell::default(),
            paused: RefCell::default(),
            scheduled_ms: Cell::new(f64::NEG_INFINITY),
            tab: (js_sys::Math::random() * f64::from(u32::MAX)) as u32,
            taken: Cell::new(0),
        }
    }

    fn as_routine(self: Rc<Self>) -> Option<Rc<dyn Routine>> {
        Some(self)
    }
}

impl Routine for Snapshots {
    fn proceed(self: Rc<Self>) {
        if self.schedule.borrow().is_some() {
            self.take_if_due();
        }
    }

    fn follow_up(self: Rc<Self>, work: &FollowUp) -> Option<Result<()>> {
        Some(match work {
            FollowUp::TakeSnapshot(name) => self.take_snapshot(name).map(drop),
            FollowUp::RestoreSnapshot(name) => self.restore_by_name(name),
            FollowUp::Schedule(schedule) => {
                self.schedule(*schedule);
                Ok(())
            }
            _ => return None,
        })
    }
}

impl Snapshots {
    fn put(&self, (entry, bytes): &Taken) -> Result<()> {
        self.store.borrow_mut().put(entry, bytes)
    }

    /// Removes a snapshot from the storage and returns it, so that the deletion can be undone.
    fn take_out(&self, id: &str) -> Result<Taken> {
        let bytes = self.store.borrow().get(id)?;
        let listed = self.store.borrow().list();
        let entry = listed.entries.into_iter().find(|entry| entry.id == id).ok_or_else(gone)?;
        self.store.borrow_mut().delete(id)?;
        Ok((entry, bytes))
    }

    /// Keeps a deleted snapshot in memory, so that the deletion can be undone.
    fn forget(&self, taken: Taken) {
        let mut deleted = self.deleted.borrow_mut();
        deleted.push(taken);
        let too_many = deleted.len().saturating_sub(MAX_DELETED);
        deleted.drain(..too_many);
    }

    /// Reads the list of snapshots again after the storage changed, in this tab or another.
    fn refresh(&self) {
        let listed = self.store.borrow().list();
        let is_there = |id: &String| listed.entries.iter().any(|entry| entry.id == *id);
        self.scheduled.borrow_mut().retain(is_there);
        let waiting = self.waiting.borrow();
        platform::ask_before_closing(platform::Unsaved::Snapshot, !waiting.is_empty());
        let first = waiting.first().map(|((entry, bytes), why)| UnsavedSnapshot {
            entry: entry.clone(),
            why: why.clone(),
            lacks: listed.room.map_or(0, |room| room.missing_units(weight(entry, bytes.len()))),
            behind: waiting.len() - 1,
        });
        let scheduled = self.schedule.borrow().map(|active| Scheduled {
            schedule: active.schedule,
            kept: self.scheduled.borrow().len(),
            paused: self.paused.borrow().clone(),
        });
        self.shelf.set(Shelf(Rc::new(SnapshotsState {
            listed,
            homeless: first,
            deleted: self.deleted.borrow().last().map(|(entry, _)| entry.name.clone()),
            schedule: scheduled,
        })));
    }

    /// The state that the panel shows.
    pub fn state(&self) -> Rc<SnapshotsState> {
        Rc::clone(&self.shelf.get().0)
    }

    fn capture(&self, name: &str) -> Taken {
        let session = self.driver.session();
        let (bytes, summary) = session.world().snapshot_and_summary();
        self.with_entry(name, bytes, About::of(session.history(), summary))
    }

    fn with_entry(&self, name: &str, bytes: Vec<u8>, about: About) -> Taken {
        let listed = &self.state().listed;
        let taken_ms = js_sys::Date::now() as u64;
        let number = self.taken.replace(self.taken.get() + 1);
        let id = format!("{taken_ms}-{:x}-{number}", self.tab);
        let name = match name.trim() {
            "" => (listed.entries.len() + 1..)
                .map(|number| text!("Snapshot {number}", number))
                .find(|name| listed.entries.iter().all(|entry| entry.name != *name))
                .unwrap_or_default(),
            name => name.to_owned(),
        };
        let size = bytes.len();
        let entry =
            SnapshotEntry { id, units: 0, name, taken_ms, bytes: size, by_schedule: false, about };
        (entry, bytes)
    }

    /// Saves a snapshot. If it does not fit, it waits in memory.
    fn keep(&self, taken: Taken) -> Result<SnapshotEntry> {
        let result = self.put(&taken);
        let entry = taken.0.clone();
        if let Err(error) = &result {
            self.waiting.borrow_mut().push((taken, error.message.clone()));
        }
        self.refresh();
        result.map(|()| entry).map_err(|error| {
            Error::refused(text!(
                "{error}. The new snapshot stays in memory until you close this tab: under History → \
                 Snapshots, restore it, free up space, or save it to a file",
                error = error.message
            ))
        })
    }

    /// Takes a snapshot and saves it.
    ///
    /// # Errors
    /// If there is no room for it. The snapshot then waits in memory.
    pub fn take_snapshot(&self, name: &str) -> Result<SnapshotEntry> {
        self.keep(self.capture(name))
    }

    /// Returns the bytes of a stored or a waiting snapshot. On an error, the list is read again, since
    /// another tab may have deleted it.
    fn kept_bytes(&self, id: &str) -> Result<Vec<u8>> {
        if let Some(((_, bytes), _)) = self.waiting.borrow().iter().find(|((it, _), _)| it.id == id)
        {
            return Ok(bytes.clone());
        }
        let bytes = self.store.borrow().get(id);
        bytes.inspect_err(|_| self.refresh())
    }

    /// Restores a snapshot on a branch with its name; the previous run stays. Returns what has changed,
    /// in words.
    ///
    /// # Errors
    /// If the snapshot is gone, damaged, or does not match its entry.
    pub fn restore_for_reader(&self, entry: &SnapshotEntry) -> Result<String> {
        let (world, notice) = self.open(entry)?;
        let words = restore(&mut self.driver.session_mut(), &entry.name, world);
        Ok(notice.into_iter().fold(words, |words, notice| format!("{words} {notice}")))
    }

    /// Returns the cluster of a snapshot, and a notice if it has only the data.
    fn open(&self, entry: &SnapshotEntry) -> Result<(World, Option<String>)> {
        let bytes = self.kept_bytes(&entry.id)?;
        let opened = World::open_up_to(&bytes, MAX_BYTES)?;
        if opened.digest != entry.about.state_digest {
            return Err(Error::damaged(text!(
                "this snapshot is damaged (checksum mismatch): it was not restored"
            )));
        }
        let notice = opened.notice();
        Ok((opened.world, notice))
    }

    /// The branch gets a number, by which later commands of a script can name it.
    fn restore_by_name(&self, name: &str) -> Result<()> {
        let entries = &self.state().listed.entries;
        let entry = entries.iter().find(|entry| entry.name == name).ok_or_else(|| {
            Error::not_found(text!(
                "no snapshot is named {name}: see the list under History → Snapshots",
                name = format_args!("{:?}", name)
            ))
        })?;
        let (world, _) = self.open(entry)?;
        self.driver.session_mut().replace(world);
        Ok(())
    }

    /// Renames a snapshot. A scheduled snapshot that was renamed is no longer deleted
    /// automatically.
    ///
    /// # Errors
    /// If the name is empty, or the storage refuses.
    pub fn rename_snapshot(&self, id: &str, name: &str) -> Result<()> {
        if name.trim().is_empty() {
            return Err(Error::invalid(text!("enter a name for the snapshot")));
        }
        let renamed = self.store.borrow_mut().rename(id, name.trim());
        if renamed.is_ok() {
            self.scheduled.borrow_mut().retain(|scheduled| scheduled != id);
        }
        self.refresh();
        renamed
    }

    /// Deletes a snapshot. This can be undone while the tab is open.
    ///
    /// # Errors
    /// If the snapshot is gone. A damaged snapshot is deleted without undo.
    pub fn delete_snapshot(&self, id: &str) -> Result<()> {
        let result = match self.take_out(id) {
            Ok(taken) => {
                self.forget(taken);
                Ok(())
            }
            Err(error) if error.kind == crate::base::ErrorKind::Damaged => {
                self.store.borrow_mut().delete(id)
            }
            Err(error) => Err(error),
        };
        self.refresh();
        result
    }

    /// Restores the snapshot that was deleted last.
    ///
    /// # Errors
    /// If there is no room for it. The snapshot then waits in memory.
    pub fn put_back(&self) -> Result<()> {
        let last = self.deleted.borrow_mut().pop();
        last.map_or(Ok(()), |taken| self.keep(taken).map(drop))
    }

    /// Makes room for the first waiting snapshot: deletes the given ones in order, until it fits.
    /// If it does not fit after all deletions, they are written back.
    ///
    /// # Errors
    /// If the waiting snapshot does not fit.
    pub fn make_room(&self, ids: &[String]) -> Result<()> {
        let Some((taken, _)) = self.waiting.borrow().first().cloned() else {
            return Ok(());
        };
        let (mut removed, mut result) = (Vec::new(), self.put(&taken));
        for id in ids {
            if result.is_ok() {
                break;
            }
            // Another tab may have deleted it meanwhile, which also makes room.
            removed.extend(self.take_out(id).ok());
            result = self.put(&taken);
        }
        match &result {
            Ok(()) => drop(self.waiting.borrow_mut().remove(0)),
            Err(_) => {
                for snapshot in removed {
                    if self.put(&snapshot).is_err() {
                        self.forget(snapshot);
                    }
                }
            }
        }
        self.refresh();
        result
    }

    /// Discards the first waiting snapshot. This can be undone like a deletion.
    pub fn let_go(&self) {
        let mut waiting = self.waiting.borrow_mut();
        if !waiting.is_empty() {
            let (taken, _) = waiting.remove(0);
            self.forget(taken);
        }
        drop(waiting);
        self.refresh();
    }

    /// Saves a stored or a waiting snapshot as a file. Returns the file's name.
    ///
    /// # Errors
    /// If the snapshot is gone, or the browser refuses to save.
    pub fn export_snapshot(&self, entry: &SnapshotEntry) -> Result<String> {
        let bytes = self.kept_bytes(&entry.id)?;
        let plain = |c: char| if c.is_alphanumeric() { c } else { '-' };
        let name: String = entry.name.chars().map(plain).collect();
        let name = format!("{name}.ringscope");
        platform::save_file(&name, &bytes).map(|()| name)
    }

    /// Adds a snapshot from a file. Returns a notice if only its data can be restored.
    ///
    /// # Errors
    /// If the file is no snapshot, is damaged, or does not fit.
    pub fn import_snapshot(&self, name: &str, bytes: &[u8]) -> Result<Option<String>> {
        let opened = World::open_up_to(bytes, MAX_BYTES)?;
        let name = name.trim_end_matches(".ringscope");
        let about = About::of_world(&opened.world, opened.summary());
        self.keep(self.with_entry(name, bytes.to_vec(), about))?;
        Ok(opened.notice())
    }

    /// Takes snapshots on this schedule, or stops. When a schedule ends, its snapshots stay.
    fn schedule(&self, schedule: Option<Schedule>) {
        let active = schedule
            .map(|schedule| ActiveSchedule::begin(schedule, self.driver.session().history()));
        if active.is_none() {
            self.scheduled.borrow_mut().clear();
        }
        self.schedule.replace(active);
        self.paused.replace(None);
        self.refresh();
    }

    /// Takes a snapshot if the schedule says so. This reads the world and does not change it.
    fn take_if_due(&self) {
        let silent_ms = platform::clock_ms() - self.scheduled_ms.get();
        if self.paused.borrow().is_some() || silent_ms < SCHEDULE_RESTS_MS {
            return;
        }
        let due = {
            let (session, listed) = (self.driver.session(), &self.state().listed);
            let exists = |name: &str| listed.entries.iter().any(|entry| entry.name == name);
            let mut schedule = self.schedule.borrow_mut();
            let active = schedule.as_mut();
            active
                .and_then(|active| active.due(session.history()))
                .map(|due| scheduled_name(due, session.history(), exists))
        };
        let Some(name) = due else { return };
        let (mut entry, bytes) = self.capture(&name);
        entry.by_schedule = true;
        match self.put(&(entry.clone(), bytes)) {
            Ok(()) => {
                self.scheduled.borrow_mut().push(entry.id);
                self.delete_oldest_scheduled();
            }
            Err(error) => drop(self.paused.replace(Some(error.message))),
        }
        self.scheduled_ms.set(platform::clock_ms());
        self.refresh();
    }

    /// Deletes the oldest scheduled snapshots beyond the number that the schedule keeps.
    fn delete_oldest_scheduled(&self) {
        let Some(active) = *self.schedule.borrow() else { return };
        let mut scheduled = self.scheduled.borrow_mut();
        let too_many = scheduled.len().saturating_sub(active.schedule.keep.into());
        for id in scheduled.drain(..too_many) {
            // An error means that another tab has deleted it already.
            drop(self.store.borrow_mut().delete(&id));
        }
    }
}
