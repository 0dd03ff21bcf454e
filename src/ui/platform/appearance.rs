//! Media queries and the sizes of elements, and their changes.

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::ResizeObserver;
use yew::NodeRef;

use super::{document, window};

/// Whether a media query matches.
pub fn matches_media(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
}

/// Calls back when the page has to be repainted: after a change of size, colour scheme or reduced
/// motion.
pub fn on_appearance_change(mut callback: impl FnMut() + Clone + 'static) -> Vec<EventListener> {
    let queries = ["(prefers-color-scheme: dark)", "(prefers-reduced-motion: reduce)"];
    let lists = queries.iter().filter_map(|query| window().match_media(query).ok().flatten());
    let mut listeners: Vec<EventListener> = lists
        .map(|list| {
            let mut callback = callback.clone();
            EventListener::new(&list, "change", move |_| callback())
        })
        .collect();
    listeners.push(EventListener::new(&window(), "resize", move |_| callback()));
    listeners
}

/// Calls back when a media query starts or stops to match.
pub fn on_media_change(query: &str, callback: impl Fn(bool) + 'static) -> Option<EventListener> {
    let list = window().match_media(query).ok().flatten()?;
    let watched = list.clone();
    Some(EventListener::new(&list, "change", move |_| callback(watched.matches())))
}

/// Whether to show steps instead of animations, as set in the address or in the user's system.
pub fn wants_less_motion() -> bool {
    let root = document().document_element();
    match root.and_then(|root| root.get_attribute("data-motion")).as_deref() {
        Some("reduce") => true,
        Some("full") => false,
        _ => matches_media("(prefers-reduced-motion: reduce)"),
    }
}

/// How many times larger an element is shown than it is laid out: in present mode, or on a slide.
pub fn scale_of(element: &web_sys::Element) -> f64 {
    let (shown, own) =
        (element.get_bounding_client_rect().height(), f64::from(element.client_height()));
    // The second height is rounded.
    if own > 0.0 && (shown - own).abs() > 1.0 { shown / own } else { 1.0 }
}

/// Calls back when the size of an element changes, until the result is dropped.
pub fn on_resize(element: &NodeRef, callback: impl Fn() + 'static) -> Option<Watcher> {
    watch_size(&element.cast::<web_sys::Element>()?, callback)
}

pub fn watch_size(element: &web_sys::Element, callback: impl Fn() + 'static) -> Option<Watcher> {
    let closure = Closure::<dyn Fn()>::new(callback);
    let observer = ResizeObserver::new(closure.as_ref().unchecked_ref()).ok()?;
    observer.observe(element);
    Some(Watcher { observer, _closure: closure })
}

/// Observes the size of an element until it is dropped.
pub struct Watcher {
    observer: ResizeObserver,
    _closure: Closure<dyn Fn()>,
}

impl Drop for Watcher {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}
