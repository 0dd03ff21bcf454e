//! Animation frames. Each advances the simulation and paints what moves.
//!
//! No frame is requested while nothing moves, and the virtual DOM is updated after events, not in
//! every frame.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo::render::{AnimationFrame, request_animation_frame};

use super::Driver;
use crate::browser::platform;
use ringscope_page::session::pace::Speed;

/// Time for the engine in one frame, in milliseconds.
const SLICE_MS: f64 = 6.0;
/// Time for the engine in one frame while much data is written, in milliseconds. Most of the
/// frame: the browser needs about 3 ms to draw it. Frames that update the components need more, and
/// leave the engine [`SLICE_MS`].
const SLICE_OF_BULK_MS: f64 = 8.0;
/// Time for the engine in one frame at the highest speed, in milliseconds. With its events and its
/// drawing, the frame stays below the 50 ms after which input feels late.
const SLICE_AT_MAX_MS: f64 = 20.0;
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
/// How long each step stays on screen under reduced motion, in milliseconds.
const HOP_MS: f64 = 700.0;

#[derive(Default)]
pub(super) struct Frames {
    requested: RefCell<Option<AnimationFrame>>,
    last_ms: Cell<Option<f64>>,
    /// Whether the page is hidden. Then no frame is requested.
    is_hidden: Cell<bool>,
    /// When the components were last updated, in milliseconds.
    updated_ms: Cell<f64>,
    /// Whether something happened since the components were last updated.
    pub has_news: Cell<bool>,
    /// Time since the last step shown under reduced motion, in milliseconds.
    still_ms: Cell<f64>,
}

impl Frames {
    pub fn note_update(&self) {
        self.updated_ms.set(platform::clock_ms());
        self.has_news.set(false);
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
            || !self.stage.borrow().is_animating()
        {
            return;
        }
        let driver = Rc::clone(self);
        let frame = request_animation_frame(move |now_ms| driver.on_frame(now_ms));
        frames.requested.replace(Some(frame));
    }

    fn on_frame(self: &Rc<Self>, now_ms: f64) {
        let frames = &self.frames;
        frames.requested.take();
        let elapsed_ms = now_ms - frames.last_ms.replace(Some(now_ms)).unwrap_or(now_ms);
        // Decided first, because such a frame leaves the engine less time.
        let may_update = self.silent_ms() >= self.update_interval_ms();
        let happened = self.pass_time(elapsed_ms.clamp(0.0, LONGEST_FRAME_MS), may_update);
        self.proceed();
        let is_at_rest = !self.stage.borrow().is_animating();
        if is_at_rest {
            frames.last_ms.set(None);
        }
        let has_news = frames.has_news.get() || happened;
        frames.has_news.set(has_news);
        let is_due = has_news && (may_update || self.update_interval_ms() == 0.0);
        if is_at_rest || is_due || self.silent_ms() >= UPDATE_ROUTINE_MS {
            self.update_components();
        } else {
            self.paint();
        }
        self.request_frame();
    }

    fn pass_time(&self, elapsed_ms: f64, may_update: bool) -> bool {
        let will_update = may_update && self.frames.has_news.get();
        let mut stage = self.stage.borrow_mut();
        let is_bulk_writing = stage.is_bulk_writing();
        let reduced = platform::wants_less_motion();
        if reduced && !is_bulk_writing && stage.pace.speed != Speed::Max {
            self.frames
                .still_ms
                .set(self.frames.still_ms.get() + elapsed_ms * stage.pace.speed.factor());
            if self.frames.still_ms.get() < HOP_MS {
                return false;
            }
            self.frames.still_ms.set(0.0);
            let began_ms = platform::clock_ms();
            return stage.hop(&mut || platform::clock_ms() - began_ms < SLICE_MS);
        }
        let slice_ms = match stage.pace.speed {
            Speed::Max if !will_update => SLICE_AT_MAX_MS,
            _ if is_bulk_writing && !will_update => SLICE_OF_BULK_MS,
            _ => SLICE_MS,
        };
        let began_ms = platform::clock_ms();
        stage.frame(elapsed_ms, &mut || platform::clock_ms() - began_ms < slice_ms)
    }

    /// Time since the components were last updated, in milliseconds.
    fn silent_ms(&self) -> f64 {
        platform::clock_ms() - self.frames.updated_ms.get()
    }

    /// Shortest interval between component updates, in milliseconds. Zero, unless more happens per
    /// frame than a person can read, or an update takes a whole frame.
    fn update_interval_ms(&self) -> f64 {
        let stage = self.stage.borrow();
        match stage.world().config().nodes > LARGE {
            true => UPDATE_LARGE_MS,
            false
                if stage.is_bulk_writing() || stage.pace.speed == Speed::Max || stage.is_rush() =>
            {
                UPDATE_EVERY_MS
            }
            false => 0.0,
        }
    }
}
