//! The reader's place across Reload, Back and Forward, and from visit to visit.
//!
//! Each lesson that the reader opens gets an entry in the browser's history, with `?lesson=` in its
//! address. A lesson that is left stays in memory, and its place is also saved in the storage of the tab,
//! for a reload. Frames do neither: their history and that storage are shared with the host page.
//!
//! For a later visit, localStorage has the place of the tab or frame that has come furthest.

use std::rc::Rc;

use gloo::events::EventListener;

use super::FRAME;
use super::identity::id_of;
use super::state::{Lessons, LessonsState, Opened};
use crate::base::Error;
use crate::ui::driver::{Handle, Service};
use crate::ui::{platform, share};
use ringscope_course::lessons::{LessonProgress, Origin, SavedPlace};
use ringscope_page::address::{Destination, opened_name};
use ringscope_page::learn;
use ringscope_page::session::PageSession;
use ringscope_page::share::record_exactly;
use ringscope_page::text;

/// The prefix of the storage keys, before the page's path and the lesson's name.
/// `www/entrance/entrance.js` looks for it too.
const KEY_PREFIX: &str = "ringscope/place";

/// A lesson that was closed.
#[derive(Clone)]
pub(super) struct Left {
    pub progress: LessonProgress,
    text: Rc<str>,
}

/// Returns the name of the lesson that the current entry of the browser's history shows.
pub(super) fn lesson_of_entry() -> Option<String> {
    platform::entry_note().or_else(|| FRAME.named())
}

/// Starts to follow the browser's history.
pub(super) fn listen(driver: &Handle) -> [EventListener; 2] {
    let (leaving, moving) = (driver.clone(), driver.clone());
    [
        EventListener::new(&platform::window(), "pagehide", move |_| {
            Lessons::of(&leaving).save_place();
        }),
        EventListener::new(&platform::window(), "popstate", move |_| {
            wasm_bindgen_futures::spawn_local(Lessons::of(&moving).follow_history());
        }),
    ]
}

/// Returns the place that this tab has saved for a lesson.
pub(super) fn place_in_tab(name: &str) -> Option<SavedPlace> {
    let (storage, key) = platform::tab_entry(KEY_PREFIX, &format!("?{name}"))?;
    SavedPlace::parse(&storage.get_item(&key).ok()??)
}

pub(super) fn has_place_in_tab(name: &str) -> bool {
    let entry = platform::tab_entry(KEY_PREFIX, &format!("?{name}"));
    entry.is_some_and(|(storage, key)| matches!(storage.get_item(&key), Ok(Some(_))))
}

fn store(name: &str, mut place: SavedPlace) {
    let Some((storage, key)) = platform::tab_entry(KEY_PREFIX, &format!("?{name}")) else { return };
    let _ = storage.remove_item(&key);
    if storage.set_item(&key, &place.to_text()).is_err() {
        place.run = Err(text!("the browser's storage for this site is full").to_owned());
        // Without room even for this, the lesson begins again after a reload.
        let _ = storage.set_item(&key, &place.to_text());
    }
}

impl Lessons {
    /// Saves the place once the reader has moved on and nothing runs, because a phone can close a tab
    /// without any event.
    pub(super) fn follow_place(&self) {
        let (lessons, session) = (self.driver.get::<LessonsState>(), self.driver.session());
        let Some(open) = lessons.open.as_ref().filter(|it| !it.is_busy() && session.is_line_over())
        else {
            return;
        };
        let now = (session.cluster(), open.step, session.transcript.next_number());
        let before = self.followed.replace(now);
        if before != now && before.0 == now.0 && open.is_here(&session) {
            let this = Self::of(&self.driver);
            // Saving changes the session, so it waits until the view is made.
            wasm_bindgen_futures::spawn_local(async move {
                let is_at_rest = this.driver.session().is_line_over();
                if is_at_rest && this.state(|it| it.open.as_ref().is_some_and(|it| !it.is_busy())) {
                    this.save_place();
                }
            });
        }
    }

    /// Saves the place in the open lesson.
    pub(super) fn save_place(&self) {
        self.follow(|lessons| {
            // An assignment keeps the work on its tasks itself.
            let Some(open) = lessons.open.as_mut().filter(|open| !open.origin.is_task()) else {
                return false;
            };
            // This code is not a part of its own, because a page that closes cannot wait for one.
            let record = |session: &PageSession| record_exactly(session)?.to_text();
            let mut place = open.save(&mut self.driver.session_mut(), &record);
            if let Origin::File(_) = open.origin {
                place.file = lessons.open_text.as_deref().map(str::to_owned);
            }
            let stored = match open.origin.is_kept() {
                true => place.write(&mut *platform::text_storage(), id_of(open).name()),
                false => Ok(()),
            };
            store(open.origin.name(), place);
            lessons.keep(None);
            lessons.is_storage_full |= stored.is_err();
            true
        });
    }

    /// Closes the open lesson, so that Back or Forward can continue it.
    pub(super) fn put_aside(&self) {
        self.save_place();
        if self.state(|lessons| lessons.task.is_some()) {
            // Commands that are still being played may reach a goal.
            self.change_open(&LessonProgress::finish_all);
            self.update_goals();
        }
        self.change(|lessons| {
            lessons.news = None;
            if let (Some(open), Some(text)) = (lessons.open.take(), lessons.open_text.take()) {
                lessons.left.retain(|left| left.progress.origin.name() != open.origin.name());
                lessons.left.push(Rc::new(Left { progress: open, text }));
            }
        });
    }

    /// Adds an entry to the browser's history for a lesson, or for the course, unless the current entry is
    /// for the same.
    pub(super) fn add_entry(&self, origin: Option<&Origin>) {
        let name = origin.map(Origin::name);
        if name != lesson_of_entry().as_deref() {
            let (in_address, file) = match origin {
                Some(Origin::File(_)) => (None, name),
                _ => (name, None),
            };
            FRAME.add_entry(in_address, file);
        }
        self.change(|lessons| lessons.entry = lesson_of_entry());
    }

    /// Shows what the entry of the browser's history showed, after Back or Forward.
    async fn follow_history(self: Rc<Self>) {
        let wanted = lesson_of_entry();
        if self.state(|lessons| lessons.entry == wanted) {
            return;
        }
        self.put_aside();
        self.change(|lessons| {
            (lessons.trouble, lessons.fetching, lessons.entry) = (None, None, wanted.clone());
        });
        let Some(name) = wanted else { return self.return_to_own_cluster() };
        if opened_name(&platform::fragment()).is_none() {
            self.driver.open(Destination::Tab(learn::LESSONS));
        }
        if !self.continue_left(&name) {
            self.open_entry(name).await;
        }
    }

    /// Continues a lesson that was left since the page has loaded. Returns false if there is none, or if
    /// its branch was deleted.
    fn continue_left(self: &Rc<Self>, name: &str) -> bool {
        let left = self.change(|lessons| {
            lessons.left.extract_if(.., |left| left.progress.origin.name() == name).next()
        });
        let Some(Left { progress: open, text }) = left.map(Rc::unwrap_or_clone) else {
            return false;
        };
        self.leave_own_cluster();
        let is_found = self.driver.session_mut().change_over_to(open.branch);
        if is_found {
            self.show(open, text, None);
        }
        is_found
    }

    /// Continues a lesson at its saved place.
    pub(super) fn resume(
        self: &Rc<Self>,
        (origin, lesson, text): Opened,
        place: &SavedPlace,
        replay: Result<share::Replayer, Error>,
    ) -> Result<(), Error> {
        self.put_aside();
        let kept = self.kept(&origin, &lesson);
        self.leave_own_cluster();
        let replay = |session: &mut PageSession| replay.as_ref().map_err(Error::clone)?(session);
        let parts = (origin, lesson, kept);
        let resumed = LessonProgress::resume(parts, place, &mut self.driver.session_mut(), &replay);
        let (open, lost) = resumed?;
        self.show(open, text, lost);
        if !place.was_here {
            self.return_to_own_cluster();
        }
        Ok(())
    }

    /// Notes the reader's own cluster, before a lesson replaces it and begins at its own speed.
    pub(super) fn leave_own_cluster(&self) {
        let cluster = self.driver.session().cluster();
        if self.state(|lessons| !lessons.clusters.contains(&cluster)) {
            let own = share::LeftCluster::leave(&self.driver);
            self.change(|lessons| lessons.own = Some(own));
        }
        share::reset_speed(&mut self.driver.session_mut());
    }

    /// Switches to the reader's own cluster, if the page shows that of a lesson.
    pub(super) fn return_to_own_cluster(&self) {
        let here = self.driver.session().cluster();
        let own = self.state(|lessons| lessons.own.filter(|_| lessons.clusters.contains(&here)));
        if let Some(own) = own {
            own.show(&mut self.driver.session_mut());
        }
    }
}
