//! Lets the browser ask before a page with unsaved work closes.

use std::cell::RefCell;

use gloo::events::{EventListener, EventListenerOptions};

use super::window;

/// A kind of work that exists only in the page's memory.
#[derive(Clone, Copy)]
pub enum Unsaved {
    Cluster,
    Draft,
    Grades,
    Snapshot,
}

thread_local!(static GUARDS: RefCell<[Option<EventListener>; 4]> = RefCell::default());

pub fn ask_before_closing(work: Unsaved, asks: bool) {
    GUARDS.with_borrow_mut(|guards| {
        guards[work as usize] = asks.then(|| {
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(
                &window(),
                "beforeunload",
                options,
                web_sys::Event::prevent_default,
            )
        });
    });
}
