//! The animation frames of a figure. They also pass while a caption is read, when the driver would rest.

use std::cell::{Cell, OnceCell, RefCell};
use std::rc::Rc;

use gloo::render::{AnimationFrame, request_animation_frame};
use web_sys::HtmlInputElement;
use yew::NodeRef;

use crate::browser::driver::{Access, Feature};
use crate::browser::platform;
use ringscope_page::figure::Player;
use ringscope_page::session::PageSession;

/// Time for the engine in one frame, and the most that one frame advances by, in milliseconds.
const SLICE_MS: f64 = 6.0;
const LONGEST_FRAME_MS: f64 = 100.0;

pub struct Playback {
    driver: Access,
    player: OnceCell<RefCell<Player>>,
    pub slider: NodeRef,
    is_seen: Cell<bool>,
    requested: Cell<Option<AnimationFrame>>,
}

impl Feature for Playback {
    fn new(driver: Access) -> Self {
        driver.set_seen(false);
        let (player, slider, is_seen, requested) = Default::default();
        Self { driver, player, slider, is_seen, requested }
    }

    fn paint(&self, _: &PageSession) {
        if let Some(slider) = self.slider.cast::<HtmlInputElement>() {
            slider.set_value_as_number(self.player().borrow().position_ms);
        }
    }
}

impl Playback {
    pub fn begin(&self, player: Player) {
        self.player.get_or_init(|| player.into());
    }

    pub fn player(&self) -> &RefCell<Player> {
        self.player.get().expect("a figure begins before it is drawn")
    }

    pub fn set_seen(self: &Rc<Self>, is_seen: bool) {
        self.is_seen.set(is_seen);
        self.request_frame(None);
    }

    /// Carries out the reader's use of a control.
    pub fn change(self: &Rc<Self>, change: &dyn Fn(&mut Player, &mut PageSession)) {
        change(&mut self.player().borrow_mut(), &mut self.driver.session_mut());
        self.driver.redraw();
        self.set_seen(true);
    }

    fn request_frame(self: &Rc<Self>, last_ms: Option<f64>) {
        let (this, is_due) =
            (Rc::clone(self), self.is_seen.get() && self.player().borrow().is_playing);
        self.requested.set(is_due.then(|| {
            request_animation_frame(move |now_ms| {
                this.play((now_ms - last_ms.unwrap_or(now_ms)).min(LONGEST_FRAME_MS));
                this.request_frame(Some(now_ms));
            })
        }));
    }

    fn play(&self, elapsed_ms: f64) {
        let end_ms = platform::clock_ms() + SLICE_MS;
        let time_left = &mut || platform::clock_ms() < end_ms;
        let has_changed =
            self.player().borrow_mut().frame(elapsed_ms, &mut self.driver.session_mut(), time_left);
        if has_changed { self.driver.redraw() } else { self.driver.paint() }
    }
}
