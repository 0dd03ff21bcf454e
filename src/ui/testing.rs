//! Mounts components in the browser's document, for their tests.

use std::cell::Cell;
use std::pin::pin;
use std::rc::Rc;
use std::task::Waker;

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, EventInit, HtmlElement, HtmlInputElement};
use yew::prelude::*;
use yew::{AppHandle, Renderer};

use super::driver::{DriverProvider, DriverProviderProps, Handle, Shell};
use super::platform;
use ringscope_page::session::opening;

/// A driver with the default cluster, which is paused.
pub fn driver() -> Handle {
    let mut session = opening::session();
    session.set_playback(false);
    Handle::new(session)
}

/// Starts a driver without components, and counts its views.
pub fn count_views(driver: &Handle) -> Rc<Cell<u32>> {
    let views = Rc::new(Cell::new(0));
    let counted = Rc::clone(&views);
    let show = Callback::from(move |_| counted.update(|count| count + 1));
    driver.start(Shell { show, open: Callback::noop(), close_drawer: Callback::noop() });
    views
}

/// Waits until all changes so far are drawn.
pub async fn drawn() {
    // On a busy machine, Yew draws in several tasks, and its effects can change more.
    let mut context = std::task::Context::from_waker(Waker::noop());
    platform::pause(0).await;
    while pin!(yew::scheduler::flush()).poll(&mut context).is_pending() {
        platform::pause(0).await;
    }
}

/// Components in the document. Dropping it removes them.
pub struct Mounted {
    root: Element,
    app: Option<AppHandle<DriverProvider>>,
    /// As in the page, a form does not navigate.
    _submits: EventListener,
}

impl Mounted {
    pub async fn new(driver: &Handle, children: Html) -> Self {
        let root = platform::document().create_element("div").unwrap();
        platform::document().body().unwrap().append_child(&root).unwrap();
        let props = DriverProviderProps { driver: driver.clone(), children };
        let app = Renderer::with_root_and_props(root.clone(), props).render();
        drawn().await;
        Self { root, app: Some(app), _submits: platform::cancel_submits() }
    }

    pub fn find<T: JsCast>(&self, selector: &str) -> T {
        self.root.query_selector(selector).unwrap().expect(selector).unchecked_into()
    }

    pub fn text(&self, selector: &str) -> String {
        self.find::<Element>(selector).text_content().unwrap()
    }

    pub async fn click(&self, selector: &str) {
        self.find::<HtmlElement>(selector).click();
        drawn().await;
    }

    /// Gives a field or a list a value, as the reader would.
    pub async fn enter(&self, selector: &str, value: &str) {
        self.find::<HtmlInputElement>(selector).set_value(value);
        self.dispatch(selector, "input").await;
        self.dispatch(selector, "change").await;
    }

    pub async fn dispatch(&self, selector: &str, event: &str) {
        let init = EventInit::new();
        init.set_bubbles(true);
        let event = Event::new_with_event_init_dict(event, &init).unwrap();
        self.find::<Element>(selector).dispatch_event(&event).unwrap();
        drawn().await;
    }
}

impl Drop for Mounted {
    fn drop(&mut self) {
        self.app.take().into_iter().for_each(AppHandle::destroy);
        self.root.remove();
    }
}
