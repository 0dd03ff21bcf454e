//! Follows the session with an explanation, and runs its replays between frames.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use yewdux::{Dispatch, Store};

use crate::ui::driver::{Access, Routine, Service};
use crate::ui::platform;
use ringscope_page::session::PageSession;
use ringscope_page::why::{Progress, Why, WhyView};

/// The work on replays between two frames, in milliseconds.
const SLICE_MS: f64 = 8.0;

#[derive(Clone, Default, PartialEq, Store)]
pub struct Explanation {
    is_open: bool,
    pub view: WhyView,
}

pub struct Explainer {
    driver: Access,
    why: RefCell<Why>,
    shown: Dispatch<Explanation>,
    is_replaying: Cell<bool>,
}

impl Service for Explainer {
    fn new(driver: Access) -> Self {
        Self {
            shown: driver.store(),
            driver,
            why: RefCell::default(),
            is_replaying: Cell::new(false),
        }
    }

    fn as_routine(self: Rc<Self>) -> Option<Rc<dyn Routine>> {
        Some(self)
    }
}

impl Routine for Explainer {
    fn before_view(&self) {
        if self.shown.get().is_open {
            self.change(|why, session| _ = why.follow(session));
        }
    }
}

impl Explainer {
    pub fn open(&self) {
        self.shown.reduce_mut(|it| it.is_open = true);
    }

    pub fn close(&self) {
        self.shown.reduce_mut(|it| it.is_open = false);
        self.change(Why::close);
    }

    pub fn change(&self, change: impl FnOnce(&mut Why, &mut PageSession)) {
        change(&mut self.why.borrow_mut(), &mut self.driver.session_mut());
        self.show();
    }

    fn show(&self) {
        let view = self.why.borrow().view(&self.driver.session());
        self.shown.reduce_mut(|it| it.view = view);
    }

    /// Runs the replays in slices, until each row has its outcome.
    pub fn replay(self: Rc<Self>) {
        if self.is_replaying.replace(true) {
            return;
        }
        wasm_bindgen_futures::spawn_local(async move {
            while self.is_replaying.get() {
                platform::breathe().await;
                let (has_time, mut progress) =
                    (platform::slice(SLICE_MS), Some(Progress::Replaying));
                while progress == Some(Progress::Replaying) && has_time() {
                    progress = self.why.borrow_mut().advance(&self.driver.session());
                }
                self.is_replaying.set(progress.is_some());
                if progress == Some(Progress::RowDone) {
                    self.show();
                }
            }
        });
    }
}
