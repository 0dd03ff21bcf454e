//! Animation frames. Each advances the simulation and paints what moves.
//!
//! No frame is requested while nothing moves, and the virtual DOM is updated after events, not in
//! every frame.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo::render::{AnimationFrame, request_animation_frame};

use super::Driver;
use crate::ui::platform;
use ringscope_page::session::HOP_MS;
use ringscope_page::session::pace::Speed;

/// Time for the engine in one frame, in milliseconds.
const SLICE_MS: f64 = 6.0;
/// Time for the engine in one frame while much data is written, in milliseconds. Most of the
/// frame: the browser needs about 3 ms to draw it. The frame after an update of the components
/// needs more, and leaves the engine [`SLICE_MS`].
const SLICE_OF_BULK_MS: f64 = 8.0;
/// Time for the engine in one frame at the highest speed, in milliseconds. Input waits that long.
const SLICE_AT_MAX_MS: f64 = 14.0;
/// Time for the engine in one step of traffic under reduced motion, which stands for many frames.
const SLICE_OF_HOP_MS: f64 = 50.0;
/// Largest real time that one frame advances playback by, in milliseconds. Bounds the jump after
/// the tab was in the background.
const LONGEST_FRAME_MS: f64 = 60.0;
/// Interval between component updates while many events happen, in milliseconds.
const UPDATE_EVERY_MS: f64 = 150.0;
/// Interval while only routine events such as gossip happen, in milliseconds.
const UPDATE_ROUTINE_MS: f64 = 1_000.0;
/// Interval in clusters of more than [`LARGE`] nodes, whose components take a whole frame to draw.
const UPDATE_LARGE_MS: f64 = 500.0;
const LARGE: u16 = 30;

#[derive(Default)]
pub(super) struct Frames {
    requested: RefCell<Option<AnimationFrame>>,
    last_ms: Cell<Option<f64>>,
    /// Whether the page is hidden. Then no frame is requested.
    is_hidden: Cell<bool>,
    /// When the components were last updated, in milliseconds.
    updated_ms: Cell<f64>,
    /// Whether that was after the last frame, so that the browser has yet to lay them out.
    is_updated: Cell<bool>,
    /// Whether something happened since the components were last updated.
    has_news: Cell<bool>,
    /// Time since the last step shown under reduced motion, in milliseconds.
    still_ms: Cell<f64>,
}

impl Frames {
    pub fn note_news(&self) {
        self.has_news.set(true);
    }

    pub fn note_update(&self) {
        self.updated_ms.set(platform::clock_ms());
        self.has_news.set(false);
        self.is_updated.set(true);
    }
}

impl Driver {
    /// Stops virtual time while the page is hidden, for example in a frame that is scrolled out of
    /// view. Playback then continues where it stopped.
    pub fn set_seen(self: &Rc<Self>, is_seen: bool) {
        self.frames.is_hidden.set(!is_seen);
        if is_seen {
            self.request_frame();
        } else {
            // Dropping the handle cancels the animation frame.
            self.frames.requested.take();
            self.frames.last_ms.set(None);
        }
    }

    /// Requests an animation frame if anything moves and none is pending.
    pub(super) fn request_frame(self: &Rc<Self>) {
        let frames = &self.frames;
        if frames.requested.borrow().is_some()
            || frames.is_hidden.get()
            || !self.session.borrow().is_animating()
        {
            return;
        }
        let driver = Rc::clone(self);
        let frame = request_animation_frame(move |now_ms| driver.on_frame(now_ms));
        frames.requested.replace(Some(frame));
    }

    /// Updates the components with a later frame, or by a timer if nothing moves.
    pub(super) fn update_soon(self: &Rc<Self>) {
        self.stores.revision.update(|revision| revision + 1);
        self.request_frame();
        if !self.frames.has_news.replace(true) && self.frames.requested.borrow().is_none() {
            let driver = Rc::clone(self);
            platform::after(0, move || {
                if driver.frames.has_news.get() && driver.frames.requested.borrow().is_none() {
                    driver.show_view();
                }
            });
        }
    }

    fn on_frame(self: &Rc<Self>, now_ms: f64) {
        let frames = &self.frames;
        frames.requested.take();
        let elapsed_ms = now_ms - frames.last_ms.replace(Some(now_ms)).unwrap_or(now_ms);
        let happened = self.pass_time(elapsed_ms.clamp(0.0, LONGEST_FRAME_MS));
        self.proceed();
        let is_at_rest = !self.session.borrow().is_animating();
        if is_at_rest {
            frames.last_ms.set(None);
        }
        let has_news = frames.has_news.get() || happened;
        frames.has_news.set(has_news);
        let interval_ms = self.update_interval_ms();
        let silent_ms = platform::clock_ms() - frames.updated_ms.get();
        let is_due = silent_ms >= if has_news { interval_ms } else { UPDATE_ROUTINE_MS };
        if is_at_rest || is_due && interval_ms == 0.0 {
            self.show_view();
            self.paint();
        } else {
            self.paint();
            if is_due {
                self.update_after_frame();
            }
        }
        self.request_frame();
    }

    /// Updates the components in a task of its own. Together with the engine's work and the
    /// browser's, that would hold up input noticeably.
    fn update_after_frame(self: &Rc<Self>) {
        self.frames.note_update();
        let driver = Rc::clone(self);
        platform::after(0, move || driver.show_view());
    }

    fn pass_time(&self, elapsed_ms: f64) -> bool {
        let is_updated = self.frames.is_updated.take();
        let mut session = self.session.borrow_mut();
        let is_bulk_writing = session.is_bulk_writing();
        let reduced = platform::wants_less_motion();
        if reduced && !is_bulk_writing && session.pace.speed != Speed::Max {
            self.frames.still_ms.update(|ms| ms + elapsed_ms * session.pace.speed.factor());
            if self.frames.still_ms.get() < HOP_MS {
                return false;
            }
            self.frames.still_ms.set(0.0);
            let began_ms = platform::clock_ms();
            let slice_ms = if session.pace.follows_traffic() { SLICE_OF_HOP_MS } else { SLICE_MS };
            return session.hop(&mut || platform::clock_ms() - began_ms < slice_ms);
        }
        let slice_ms = match session.pace.speed {
            Speed::Max if !is_updated => SLICE_AT_MAX_MS,
            _ if is_bulk_writing && !is_updated => SLICE_OF_BULK_MS,
            _ => SLICE_MS,
        };
        let began_ms = platform::clock_ms();
        session.frame(elapsed_ms, &mut || platform::clock_ms() - began_ms < slice_ms)
    }

    /// Shortest interval between component updates, in milliseconds. Zero, unless more happens per
    /// frame than a person can read, or an update takes a whole frame.
    fn update_interval_ms(&self) -> f64 {
        let session = self.session.borrow();
        if session.world().config().nodes > LARGE {
            UPDATE_LARGE_MS
        } else if session.is_bulk_writing() || session.pace.speed == Speed::Max || session.is_rush()
        {
            UPDATE_EVERY_MS
        } else {
            0.0
        }
    }
}
