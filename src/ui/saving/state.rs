//! Writes the reader's work to the database after each change, one write at a time.

use std::cell::{Cell, RefCell};
use std::cmp::Reverse;
use std::rc::Rc;

use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;
use yewdux::{Dispatch, Store};

use super::database::{Database, Refusal, Result};
use super::{former, own};
use crate::travel::BranchId;
use crate::ui::driver::{Access, Routine, Service, failure, large_store};
use crate::ui::platform::{self, Unsaved};
use ringscope_page::address::{names_cluster, run_of_fragment};
use ringscope_page::saving::{Listed, Occasion, Reopened, Saver, Write, Written};

/// Time without any change after which the page is at rest, in milliseconds.
const REST_MS: u32 = 700;
/// During playback, the time that has passed is written this often, in milliseconds.
const PROGRESS_MS: f64 = 2_000.0;
/// A refused write is repeated after this many milliseconds.
const RETRY_MS: u32 = 3_000;
/// Siblings whose last changes are closer than this are from the same sitting, in milliseconds.
const SITTING_MS: u64 = 3_600_000;

/// A write changes this store, so only its own components follow it.
#[derive(Clone, Default)]
pub struct SavedClusters {
    /// Those of all tabs, newest first.
    pub listed: Vec<Listed>,
    /// Those that the reader has deleted in this tab, with their bytes.
    pub deleted: Vec<(Listed, Rc<[u8]>)>,
}

large_store!(SavedClusters);

#[derive(Clone, Default, PartialEq, Store)]
pub struct Warnings {
    /// Why the last attempt to save has failed.
    pub refusal: Option<Refusal>,
    /// Whether the reader has closed the warning about that.
    pub is_dismissed: bool,
    /// Set when another tab has changed the same cluster, until the reader has seen that.
    pub has_sibling: bool,
    /// The id of the reader's changed copy of the address's cluster, while the page offers it.
    pub copy: Option<String>,
}

pub struct Saving {
    driver: Access,
    clusters: Dispatch<SavedClusters>,
    warnings: Dispatch<Warnings>,
    saver: RefCell<Saver>,
    database: RefCell<Option<Database>>,
    /// The occasion that waits for the writes in progress.
    due: Cell<Option<Occasion>>,
    is_busy: Cell<bool>,
    progress_ms: Cell<f64>,
    rest: Cell<Option<Timeout>>,
    /// The reader's own branch, as [`own`] has it.
    own: Cell<Option<BranchId>>,
    /// Whether another cluster is about to be opened, whose id has to stay in [`own`].
    is_leaving: Cell<bool>,
}

impl Service for Saving {
    fn new(driver: Access) -> Self {
        // A phone may close a hidden tab without any further event.
        let handle = driver.clone();
        EventListener::new(&platform::document(), "visibilitychange", move |_| {
            let this = Self::of(&handle);
            // The browser's Back can show this page again without loading it.
            this.is_leaving.update(|it| it && platform::document().hidden());
            this.save(Occasion::Progress);
            if !platform::document().hidden() {
                // Other tabs may have saved clusters meanwhile.
                spawn_local(async move { _ = this.refresh().await });
            }
        })
        .forget();
        let handle = driver.clone();
        spawn_local(async move {
            let this = Self::of(&handle);
            this.report(this.refresh().await.err());
            this.offer_copy();
            this.mention_sibling();
            this.before_view();
        });
        let page = format!("{:013x}", (js_sys::Math::random() * 16_f64.powi(13)) as u64);
        let (query, fragment, mut saver) =
            (platform::query(), platform::fragment(), Saver::new(page));
        let run = run_of_fragment(&fragment).unwrap_or_default();
        saver.address = names_cluster(&query, &fragment)
            .then(|| crc32c::crc32c(format!("{query}{run}").as_bytes()));
        let own = Cell::new(driver.session().own_branch());
        Self {
            clusters: driver.local_store(),
            warnings: driver.store(),
            driver,
            saver: RefCell::new(saver),
            database: RefCell::default(),
            due: Cell::default(),
            is_busy: Cell::default(),
            progress_ms: Cell::default(),
            rest: Cell::default(),
            own,
            is_leaving: Cell::default(),
        }
    }

    fn as_routine(self: Rc<Self>) -> Option<Rc<dyn Routine>> {
        Some(self)
    }
}

impl Routine for Saving {
    fn before_view(&self) {
        let this = Self::of(&self.driver);
        let is_recent = platform::clock_ms() - self.progress_ms.get() < PROGRESS_MS;
        this.save(if is_recent && self.is_playing() {
            Occasion::Command
        } else {
            Occasion::Progress
        });
        self.rest.set(Some(Timeout::new(REST_MS, move || this.save(Occasion::Rest))));
    }
}

impl Saving {
    pub fn resume(&self, reopened: Reopened) {
        self.saver.borrow_mut().resume(&self.driver.session(), reopened);
    }

    /// The branches with commands that are not stored.
    pub fn unsaved(&self) -> Vec<BranchId> {
        self.saver.borrow().unsaved(&self.driver.session())
    }

    /// The branch of the session that is saved under an id.
    pub fn branch_of(&self, id: &str) -> Option<BranchId> {
        self.saver.borrow().branch_of(id)
    }

    pub async fn database(&self) -> Result<Database> {
        let connected = self.database.borrow().clone();
        match connected {
            Some(database) => Ok(database),
            None => {
                Database::open().await.inspect(|it| drop(self.database.replace(Some(it.clone()))))
            }
        }
    }

    /// Reads the list of saved clusters again.
    pub async fn refresh(&self) -> Result<()> {
        let mut listed = self.database().await?.list().await?;
        listed.sort_by_key(|it| Reverse(it.summary.saved_ms));
        self.clusters.reduce_mut(|it| it.listed = listed);
        Ok(())
    }

    /// Makes a saved cluster the reader's own, for the next load of the page.
    pub fn choose_own(&self, id: &str) {
        own::set(id);
        // With unsaved work, the browser asks first, and the reader may stay.
        self.is_leaving.set(self.unsaved().is_empty());
    }

    /// A link opens unchanged. Offers the copy that the reader has changed earlier, if there is one.
    fn offer_copy(&self) {
        let is_copy = |it: &&Listed| {
            let saver = self.saver.borrow();
            saver.address.is_some()
                && it.summary.address == saver.address
                && saver.branch_of(&it.id).is_none()
        };
        let copy = self.clusters.get().listed.iter().find(is_copy).map(|it| it.id.clone());
        self.warnings.reduce_mut(|it| it.copy = copy);
    }

    /// The reader may have closed two tabs, and miss the work of the other one.
    fn mention_sibling(&self) {
        let Some(shown) = self.shown() else { return };
        let is_recent =
            |it: &Listed| it.summary.saved_ms.abs_diff(shown.summary.saved_ms) < SITTING_MS;
        if self.clusters.get().listed.iter().any(|it| it.is_sibling_of(&shown) && is_recent(it)) {
            self.warnings.reduce_mut(|it| it.has_sibling = true);
        }
    }

    /// The saved cluster that is on the screen.
    pub fn shown(&self) -> Option<Listed> {
        let saver = self.saver.borrow();
        let id = saver.id_of(self.driver.session().history().branch().id)?;
        self.clusters.get().listed.iter().find(|it| it.id == id).cloned()
    }

    fn shows(&self, branch: BranchId) -> bool {
        self.driver.session().history().branch().id == branch
    }

    fn is_playing(&self) -> bool {
        !failure::is_shown() && self.driver.session().is_animating()
    }

    fn save(self: &Rc<Self>, occasion: Occasion) {
        if failure::is_shown() {
            return;
        }
        platform::ask_before_closing(Unsaved::Cluster, !self.unsaved().is_empty());
        if self.own.get() != self.driver.session().own_branch() {
            self.note_own();
        }
        self.due.set(self.due.get().max(Some(occasion)));
        if !self.is_busy.replace(true) {
            spawn_local(Rc::clone(self).save_while_due());
        }
    }

    async fn save_while_due(self: Rc<Self>) {
        while let Some(mut occasion) = self.due.take().filter(|_| !failure::is_shown()) {
            if self.is_playing() {
                occasion = occasion.min(Occasion::Progress);
            }
            if occasion > Occasion::Command {
                self.progress_ms.set(platform::clock_ms());
            }
            self.driver.backstage(|session| self.saver.borrow_mut().follow(session, occasion));
            let Some(result) = self.write_changes().await else { continue };
            self.report(result.err());
            if result.is_err() {
                // The browser may have closed the connection.
                self.database.take();
                platform::pause(RETRY_MS).await;
            }
            // A long log is appended in several rounds.
            self.save(Occasion::Command);
        }
        self.is_busy.set(false);
    }

    /// Returns none if nothing has changed.
    async fn write_changes(&self) -> Option<Result<()>> {
        let (mut refused, mut all) = (Vec::new(), None);
        let discarded = self.saver.borrow_mut().take_discarded(&self.driver.session());
        if let Some(listed) = discarded {
            all = Some(self.delete(&listed).await.map(drop));
        }
        let next = |refused: &[BranchId]| {
            self.saver.borrow_mut().next_write(js_sys::Date::now() as u64, refused)
        };
        while let Some(write) = next(&refused) {
            let result = self.write(&write).await;
            refused.extend(result.is_err().then_some(write.branch));
            all = Some(all.unwrap_or(Ok(())).and(result));
        }
        all
    }

    async fn write(&self, write: &Write) -> Result<()> {
        let is_own = self.own.get() == Some(write.branch);
        if is_own {
            self.note_own();
        } else if self.shows(write.branch) && !own::may_be_saved() {
            // The reader's only work is on a guest.
            own::set(&write.listed.id);
        }
        let written =
            self.database().await?.write(&write.listed, write.offset, &write.bytes).await?;
        self.saver.borrow_mut().finish(write, written);
        platform::ask_to_persist();
        if is_own {
            former::forget();
        }
        let is_only_copy = match &write.original {
            Some(original) => self.delete(original).await?,
            None => {
                self.clusters.reduce_mut(|SavedClusters { listed, .. }| {
                    listed.retain(|it| it.id != write.listed.id);
                    listed.insert(0, write.listed.clone());
                });
                true
            }
        };
        if !is_only_copy || written == Written::WithoutStart {
            self.refresh().await?;
            self.warnings.reduce_mut(|it| it.has_sibling = true);
        }
        Ok(())
    }

    /// As [`Database::delete`].
    pub async fn delete(&self, listed: &Listed) -> Result<bool> {
        let is_deleted = self.database().await?.delete(listed).await?;
        self.refresh().await.map(|()| is_deleted)
    }

    fn note_own(&self) {
        let (branch, saver) = (self.driver.session().own_branch(), self.saver.borrow());
        self.own.set(branch);
        if !self.is_leaving.get() {
            own::set(branch.and_then(|it| saver.id_of(it)).unwrap_or_default());
        }
    }

    fn report(&self, refusal: Option<Refusal>) {
        self.warnings.reduce_mut(|it| {
            it.is_dismissed &= it.refusal == refusal;
            it.refusal = refusal;
        });
    }
}
