//! Snapshots: taken from the session, saved in the browser's storage, and restored.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo::events::EventListener;
use yewdux::{Dispatch, Store};

use crate::base::{Error, Result};
use crate::sim::World;
use crate::ui::driver::{Access, Routine, Service};
use crate::ui::platform;
use ringscope_page::history::snapshots::entry::About;
use ringscope_page::history::snapshots::restoring::restore;
use ringscope_page::history::snapshots::{
    Keeper, MemoryStore, SnapshotEntry, SnapshotStore, SnapshotsState, Taken, TextStore,
};
use ringscope_page::session::FollowUp;
use ringscope_page::text;

/// Largest snapshot that can be opened, in bytes of uncompressed data. A browser tab has little
/// memory.
pub const MAX_BYTES: usize = 256 << 20;
/// Shortest real time between two scheduled snapshots, in milliseconds, however fast virtual time
/// passes.
const SCHEDULE_RESTS_MS: f64 = 1_000.0;

/// The snapshots of this tab.
pub struct Snapshots {
    driver: Access,
    keeper: RefCell<Keeper>,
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
        EventListener::new(&platform::window(), "storage", move |_| Self::of(&handle).refresh())
            .forget();
        let store: Box<dyn SnapshotStore> = match platform::local_storage() {
            Some(storage) => Box::new(TextStore::new(storage)),
            None => Box::new(MemoryStore::default()),
        };
        let mut keeper = Keeper::new(store);
        driver.init_store(|| Shelf(Rc::new(keeper.survey())));
        Self {
            shelf: driver.store(),
            driver,
            keeper: RefCell::new(keeper),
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
    /// Takes a snapshot if the schedule says so.
    fn proceed(self: Rc<Self>) {
        let state = self.state();
        if state.schedule.is_none()
            || platform::clock_ms() - self.scheduled_ms.get() < SCHEDULE_RESTS_MS
        {
            return;
        }
        let exists = |name: &str| state.listed.entries.iter().any(|entry| entry.name == name);
        let due = self.keeper.borrow_mut().take_due(self.driver.session().history(), exists);
        if let Some(taken) = due.map(|name| self.capture(&name)) {
            self.change(|keeper| keeper.keep_scheduled(taken));
            self.scheduled_ms.set(platform::clock_ms());
        }
    }

    fn follow_up(self: Rc<Self>, work: &FollowUp) -> Option<Result<()>> {
        Some(match work {
            FollowUp::TakeSnapshot(name) => self.take_snapshot(name).map(drop),
            FollowUp::RestoreSnapshot(name) => self.restore_by_name(name),
            FollowUp::Schedule(schedule) => {
                self.change(|keeper| keeper.schedule(*schedule, self.driver.session().history()));
                Ok(())
            }
            _ => return None,
        })
    }
}

impl Snapshots {
    /// The state that the panel shows.
    pub fn state(&self) -> Rc<SnapshotsState> {
        Rc::clone(&self.shelf.get().0)
    }

    pub fn change<T>(&self, change: impl FnOnce(&mut Keeper) -> T) -> T {
        let result = change(&mut self.keeper.borrow_mut());
        self.refresh();
        result
    }

    /// Reads the list of snapshots again after the storage changed, in this tab or another.
    fn refresh(&self) {
        let state = self.keeper.borrow_mut().survey();
        platform::ask_before_closing(platform::Unsaved::Snapshot, state.homeless.is_some());
        self.shelf.set(Shelf(Rc::new(state)));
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
        Taken { entry, bytes }
    }

    /// Takes a snapshot and saves it.
    ///
    /// # Errors
    /// If there is no room for it. The snapshot then waits in memory.
    pub fn take_snapshot(&self, name: &str) -> Result<SnapshotEntry> {
        let taken = self.capture(name);
        let entry = taken.entry.clone();
        self.change(|keeper| keeper.keep(taken)).map(|()| entry)
    }

    /// On an error, the list is read again, since another tab may have deleted the snapshot.
    fn kept_bytes(&self, id: &str) -> Result<Vec<u8>> {
        let bytes = self.keeper.borrow().bytes(id);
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
        let taken = self.with_entry(name, bytes.to_vec(), about);
        self.change(|keeper| keeper.keep(taken))?;
        Ok(opened.notice())
    }
}
