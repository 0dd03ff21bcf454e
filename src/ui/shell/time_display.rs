//! The slider and the clock of playback, which move in each frame.

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::NodeRef;

use crate::base::VirtualTime;
use crate::ui::driver::{Access, Routine, Service};
use ringscope_page::history::bar::{HistoryBar, instant_of, share_of};
use ringscope_page::session::{Action, PageSession, cursor};
use ringscope_page::text;
use ringscope_page::text::counts::{clock_text, time_text};

/// Number of positions of the slider.
pub const BAR_STEPS: f64 = 4_000.0;

pub struct TimeDisplay {
    driver: Access,
    pub clock: NodeRef,
    pub slider: NodeRef,
    /// The contents of the slider, as they were drawn last.
    bar: RefCell<Rc<HistoryBar>>,
}

impl Service for TimeDisplay {
    fn new(driver: Access) -> Self {
        Self {
            driver,
            clock: NodeRef::default(),
            slider: NodeRef::default(),
            bar: RefCell::default(),
        }
    }

    fn as_routine(self: Rc<Self>) -> Option<Rc<dyn Routine>> {
        Some(self)
    }
}

impl Routine for TimeDisplay {
    fn before_view(&self) {
        self.paint(&self.driver.session());
    }

    fn paint(&self, session: &PageSession) {
        let time = text::number(time_text(session.cursor_us()));
        if let Some(slider) = self.slider.cast::<HtmlInputElement>() {
            let share = share_of(&self.bar.borrow().knots, session.cursor_us());
            slider.set_value_as_number((share * BAR_STEPS).round());
            // Without this text, a screen reader reads the slider's number.
            let _ = slider.set_attribute("aria-valuetext", &time);
        }
        if let Some(clock) = self.clock.cast::<web_sys::Element>() {
            let shown = text::number(clock_text(session.cursor_us()));
            // A new text node would make the browser match each `:has()` again, and restyle the whole page.
            match clock.first_child() {
                Some(node) => node.set_node_value(Some(&shown)),
                None => clock.set_text_content(Some(&shown)),
            }
            let _ = clock.set_attribute("title", &time);
        }
    }
}

impl TimeDisplay {
    pub fn follow(&self, drawn: &Rc<HistoryBar>) {
        self.bar.replace(Rc::clone(drawn));
    }

    /// Goes to a position of the slider, from 0 to 1.
    pub fn scrub(&self, share: f64) {
        let (now, bar) = (self.driver.ask(cursor).now.0, self.bar.borrow().clone());
        let instant = instant_of(&bar.knots, share).round() as u64;
        // On a short run, one step of the slider may be less than a microsecond. Move by one
        // microsecond, so that the arrow keys still work.
        let instant = match (instant == now, share > share_of(&bar.knots, now as f64)) {
            (false, _) => instant,
            (true, true) => now + 1,
            (true, false) => now.saturating_sub(1),
        };
        self.driver.perform(Action::Scrub(VirtualTime(instant)));
    }
}
