//! Mounts components in the browser's document, for their tests.

use std::cell::Cell;
use std::rc::Rc;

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
    platform::pause(0).await;
}

/// Components in the document. Dropping it removes them.
pub struct Mounted {
    root: Element,
    app: Option<AppHandle<DriverProvider>>,
}

impl Mounted {
    pub async fn new(driver: &Handle, children: Html) -> Self {
        let root = platform::document().create_element("div").unwrap();
        platform::document().body().unwrap().append_child(&root).unwrap();
        let props = DriverProviderProps { driver: driver.clone(), children };
        let app = Renderer::with_root_and_props(root.clone(), props).render();
        drawn().await;
        Self { root, app: Some(app) }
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
        let (field, init) = (self.find::<HtmlInputElement>(selector), EventInit::new());
        field.set_value(value);
        init.set_bubbles(true);
        for name in ["input", "change"] {
            field.dispatch_event(&Event::new_with_event_init_dict(name, &init).unwrap()).unwrap();
        }
        drawn().await;
    }
}

impl Drop for Mounted {
    fn drop(&mut self) {
        self.app.take().into_iter().for_each(AppHandle::destroy);
        self.root.remove();
    }
}
