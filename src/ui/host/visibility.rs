//! Visibility and focus of the frame.

use std::cell::Cell;
use std::rc::Rc;

use gloo::events::EventListener;
use js_sys::{Array, Function, Reflect};
use wasm_bindgen::JsValue;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::browser::platform;

#[wasm_bindgen]
extern "C" {
    type IntersectionObserver;

    #[wasm_bindgen(constructor, catch)]
    fn new(callback: &JsValue) -> Result<IntersectionObserver, JsValue>;

    #[wasm_bindgen(method)]
    fn observe(this: &IntersectionObserver, element: &web_sys::Element);
}

/// Calls back with whether the page is visible: shortly after the start, and whenever the frame is
/// scrolled into or out of view, or its tab is shown or hidden.
pub fn on_change(callback: impl Fn(bool) + 'static) {
    let callback = Rc::new(callback);
    let is_in_view = Rc::new(Cell::new(false));
    let report = move |is_in_view: bool| callback(is_in_view && !platform::document().hidden());
    {
        let (report, is_in_view) = (report.clone(), Rc::clone(&is_in_view));
        EventListener::new(&platform::document(), "visibilitychange", move |_| {
            report(is_in_view.get());
        })
        .forget();
    }
    let closure = Closure::<dyn Fn(Array)>::new(move |entries: Array| {
        // The last entry is the current state.
        let entry = entries.get(entries.length().saturating_sub(1));
        let is_seen = Reflect::get(&entry, &"isIntersecting".into());
        is_in_view.set(is_seen.is_ok_and(|it| it.is_truthy()));
        report(is_in_view.get());
    });
    let callback: Function = closure.into_js_value().into();
    let observer = IntersectionObserver::new(&callback);
    if let (Ok(observer), Some(root)) = (observer, platform::document().document_element()) {
        observer.observe(&root);
    }
}

/// Sets a mark on the page while the frame does not have the focus. The style sheet then disables
/// scrolling in the page, so that the mouse wheel scrolls the host page.
pub fn leave_wheel_to_others() {
    let mark = |is_left: bool| platform::mark_root("data-left", is_left);
    mark(!platform::document().has_focus().unwrap_or(true));
    EventListener::new(&platform::window(), "focus", move |_| mark(false)).forget();
    EventListener::new(&platform::window(), "blur", move |_| mark(true)).forget();
}
