//! Direct calls to browser APIs.

pub mod background;
mod blobs;
mod closing;
mod downloads;
mod editor;
mod focus;
pub mod parts;
mod storage;
mod timers;
mod workers;

use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Event, HtmlElement, HtmlFormElement, HtmlTextAreaElement, ResizeObserver, Response,
    ScrollIntoViewOptions, ScrollLogicalPosition, SubmitEvent, SubmitEventInit,
};
use yew::NodeRef;

use crate::base::{Error, Result};
use ringscope_page::text;
use wasm_bindgen::JsValue;
use web_sys::Storage;

pub use blobs::{blob, blob_of, bytes_of};
pub use closing::{Unsaved, ask_before_closing};
pub use downloads::{file_name, save_blob, save_file, save_file_or_text};
pub use editor::{load_editor, replace_text, select_line, set_text, type_text};
pub use focus::{
    focus, focus_in_place, focus_in_place_when_drawn, focus_on, focus_when_drawn,
    is_nothing_focused,
};
pub use storage::{ask_to_persist, is_forgotten_on_quitting, keep, local_storage, text_storage};
pub use timers::{after, breathe, pause, slice, when_drawn, when_idle};
pub use workers::{PageWorker, worker_without_origin};

pub fn window() -> web_sys::Window {
    web_sys::window().expect("the page runs in a window")
}

pub fn document() -> web_sys::Document {
    window().document().expect("a window has a document")
}

/// The element with this id, if it is of this type.
fn element<T: JsCast>(id: &str) -> Option<T> {
    document().get_element_by_id(id)?.dyn_into().ok()
}

/// The parent window, if the page is in a frame.
pub fn parent() -> Option<web_sys::Window> {
    window().parent().ok().flatten().filter(|parent| *parent != window())
}

#[wasm_bindgen]
extern "C" {
    /// Milliseconds since the page was loaded. For frames and time slices, never for the engine.
    ///
    /// An import reads it before each simulation step. Finding the window and its clock anew each
    /// time would take a tenth of the import.
    #[wasm_bindgen(js_namespace = performance, js_name = now)]
    pub fn clock_ms() -> f64;
}

/// Whether a media query matches.
pub fn matches_media(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
}

/// How far the opening animation was played before the engine loaded, in microseconds of virtual
/// time.
pub fn opening_at() -> Option<u64> {
    document().document_element()?.get_attribute("data-opening")?.parse().ok()
}

/// The address of the feed, if the server of this page has a cluster to show.
pub fn feed() -> Option<String> {
    let element = document().query_selector("meta[name=ringscope-live]").ok()??;
    element.get_attribute("content")
}

/// The address of this version's copy of some code that the page fetches on first use.
pub fn versioned(name: &str) -> String {
    let version = find("meta[name=ringscope-version]").and_then(|it| it.get_attribute("content"));
    ringscope_page::address::versioned(name, version.as_deref())
}

/// Fetches the text of such code.
///
/// # Errors
/// As [`fetch_text`]. A deployment may have removed the file, so `www/offline.js` looks for a new version.
pub async fn fetch_code(name: &str) -> Result<String> {
    fetch_text(&versioned(name)).await.inspect_err(|_| tell("part-failed"))
}

/// Fetches a text file next to the page.
///
/// # Errors
/// If the address cannot be reached or does not respond with success.
pub async fn fetch_text(address: &str) -> Result<String> {
    fetch_or_status(address).await.map_err(|_| not_loaded(address))
}

/// The same for a file of any kind.
///
/// # Errors
/// As [`fetch_text`].
pub async fn fetch_bytes(address: &str) -> Result<js_sys::Uint8Array> {
    let body = fetch_body(address, Response::array_buffer).await;
    body.map(|it| js_sys::Uint8Array::new(&it)).map_err(|_| not_loaded(address))
}

fn not_loaded(address: &str) -> Error {
    Error::refused(text!(
        "{address} could not be loaded: check your connection and try again",
        address
    ))
}

/// Fetches a text from any address.
///
/// # Errors
/// The status of the response, or none if there was no readable response.
pub async fn fetch_or_status(address: &str) -> std::result::Result<String, Option<u16>> {
    fetch_body(address, Response::text).await?.as_string().ok_or(None)
}

async fn fetch_body(
    address: &str,
    read: fn(&Response) -> std::result::Result<js_sys::Promise, JsValue>,
) -> std::result::Result<JsValue, Option<u16>> {
    let response = JsFuture::from(window().fetch_with_str(address)).await.map_err(|_| None)?;
    let response: Response = response.dyn_into().map_err(|_| None)?;
    if !response.ok() {
        return Err(Some(response.status()));
    }
    JsFuture::from(read(&response).map_err(|_| None)?).await.map_err(|_| None)
}

/// Copies text to the clipboard, and calls back with whether that worked. It fails in a frame without
/// the permission, and outside of secure contexts, which have no clipboard.
pub fn copy(text: &str, done: impl FnOnce(bool) + 'static) {
    let clipboard = window().navigator().clipboard();
    let copying = clipboard.is_object().then(|| JsFuture::from(clipboard.write_text(text)));
    wasm_bindgen_futures::spawn_local(async move {
        let Some(copying) = copying else { return done(false) };
        done(copying.await.is_ok());
    });
}

/// Selects all text of the text area with this id, and focuses it.
pub fn select_text(id: &str) {
    focus(id);
    if let Some(area) = element::<HtmlTextAreaElement>(id) {
        area.select();
    }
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

/// Sends a submit event to a form when its submit button is clicked, or Enter is pressed in a
/// field, which clicks that button. Browsers send none in a frame with `sandbox="allow-scripts"`,
/// which may not submit forms.
pub fn on_submit_clicked() -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&window(), "click", options, |event| {
        if event.default_prevented() {
            return;
        }
        let button = closest(event, "button");
        let button = button.filter(|it| it.get_attribute("type").is_none_or(|it| it == "submit"));
        let form = button.and_then(|it| it.closest("form").ok().flatten());
        let Some(form) = form.and_then(|it| it.dyn_into::<HtmlFormElement>().ok()) else { return };
        event.prevent_default();
        let init = SubmitEventInit::new();
        init.set_bubbles(true);
        init.set_cancelable(true);
        let submit = SubmitEvent::new_with_event_init_dict("submit", &init);
        if let Some(submit) = submit.ok().filter(|_| form.report_validity()) {
            // `cancel_submits` cancels the event, as this listener cancels the click.
            let _ = form.dispatch_event(&submit);
        }
    })
}

/// Keeps all forms from navigating, so that their handlers need not.
pub fn cancel_submits() -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&window(), "submit", options, Event::prevent_default)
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

/// Shows what the page is loading, and the finished part, from 0 to 1.
pub fn show_loading(text: &str, share: f64) {
    let document = document();
    let (Some(label), Some(bar)) =
        (document.get_element_by_id("loading-words"), document.get_element_by_id("loading-bar"))
    else {
        return;
    };
    label.set_text_content(Some(text));
    let _ = bar.set_attribute("value", &share.to_string());
}

/// The page's address, without query and fragment.
pub fn page_address() -> String {
    let address = window().location().href().unwrap_or_default();
    address.split(['?', '#']).next().unwrap_or_default().to_owned()
}

/// Returns an address that is relative to the page as an absolute one.
pub fn resolved(address: &str) -> String {
    let url = web_sys::Url::new_with_base(address, &page_address());
    url.map_or_else(|_| address.to_owned(), |it| it.href())
}

/// Reloads the page at its current address.
pub fn reload() {
    // Some frames may not reload. The page then stays open.
    let _ = window().location().reload();
}

/// Loads the page with this query and fragment, even if it has that query now.
pub fn load(new_query: &str, new_fragment: &str) {
    if new_query != query() {
        return visit(&format!("{}{new_query}{new_fragment}", page_address()));
    }
    push_entry(new_query, None);
    set_fragment(|_| new_fragment.to_owned());
    reload();
}

/// Notifies other scripts of the page, by an event of the window.
pub fn tell(name: &str) {
    // Creating an event from a name cannot fail, and the event cannot be cancelled.
    let _ = Event::new(name).and_then(|event| window().dispatch_event(&event));
}

/// Whether a page of another site embeds this one. Browsers then store its data separately.
pub fn is_in_foreign_page() -> bool {
    // The address of a cross-origin window cannot be read.
    window().top().ok().flatten().is_some_and(|top| top.location().href().is_err())
}

/// The query of the address, with its question mark.
pub fn query() -> String {
    window().location().search().unwrap_or_default()
}

/// The fragment of the address, with its hash.
pub fn fragment() -> String {
    window().location().hash().unwrap_or_default()
}

/// How many times larger an element is shown than it is laid out: in present mode, or on a slide.
pub fn scale_of(element: &web_sys::Element) -> f64 {
    let (shown, own) =
        (element.get_bounding_client_rect().height(), f64::from(element.client_height()));
    // The second height is rounded.
    if own > 0.0 && (shown - own).abs() > 1.0 { shown / own } else { 1.0 }
}

/// The nearest element around the target of an event that matches a selector.
pub fn closest(event: &Event, selector: &str) -> Option<web_sys::Element> {
    event.target()?.dyn_into::<web_sys::Element>().ok()?.closest(selector).ok()?
}

/// The first element that matches a selector.
pub fn find(selector: &str) -> Option<web_sys::Element> {
    document().query_selector(selector).ok()?
}

/// Scrolls as little as possible to show an element. In a frame, the host page scrolls too.
pub fn scroll_into_view(element: &web_sys::Element) {
    let options = ScrollIntoViewOptions::new();
    options.set_block(ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&options);
}

/// Clicks the element with this id.
pub fn click(id: &str) {
    if let Some(element) = element::<HtmlElement>(id) {
        element.click();
    }
}

/// Sets or removes an attribute of the root element, for the style sheet.
pub fn mark_root(name: &str, is_on: bool) {
    if let Some(root) = document().document_element() {
        // Only an invalid name could fail, and all names are constants.
        let _ = root.toggle_attribute_with_force(name, is_on);
    }
}

pub fn is_root_marked(name: &str) -> bool {
    document().document_element().is_some_and(|root| root.has_attribute(name))
}

/// Gives an attribute of the root element a value.
pub fn set_root(name: &str, value: &str) {
    // Only an invalid name could fail, and all names are constants.
    let _ = document().document_element().map(|root| root.set_attribute(name, value));
}

/// Whether this is the page in one file, beside which there are no others.
pub fn is_one_file() -> bool {
    is_root_marked("data-one-file")
}

/// The address of the essay. The page in one file shows it by `www/single.js`.
pub fn essay() -> &'static str {
    if is_one_file() { "?essay" } else { "essay/" }
}

/// Goes to another page of the site. A frame opens it in a new tab.
pub fn visit(address: &str) {
    // A browser that blocks the tab says so itself.
    let _ = window().open_with_url_and_target(address, parent().map_or("_self", |_| "_blank"));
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

/// Adds an entry with another query, without loading a page. `note` is kept with the entry.
pub fn push_entry(query: &str, note: Option<&str>) {
    if let Ok(history) = window().history() {
        let address = format!("{}{query}{}", page_address(), fragment());
        let state = note.map_or(JsValue::NULL, JsValue::from_str);
        // A page that may not do this keeps its address.
        let _ = history.push_state_with_url(&state, "", Some(&address));
    }
}

/// The note of the current entry: the name of a lesson from a file, which no address can name.
pub fn entry_note() -> Option<String> {
    window().history().ok()?.state().ok()?.as_string()
}

/// Replaces the fragment of the address without adding an entry. Frames that may not do that keep their
/// address.
pub fn set_fragment(change: impl FnOnce(&str) -> String) {
    if let Ok(history) = window().history() {
        let (state, changed) = (history.state().unwrap_or(JsValue::NULL), change(&fragment()));
        let _ = history.replace_state_with_url(&state, "", Some(&changed));
    }
}

/// Returns the storage of the tab, and a key with the page's path between `prefix` and `suffix`. Frames
/// have none, since several frames with the same address would share it.
pub fn tab_entry(prefix: &str, suffix: &str) -> Option<(Storage, String)> {
    if parent().is_some() {
        return None;
    }
    let storage = window().session_storage().ok()??;
    let path = window().location().pathname().ok()?;
    Some((storage, format!("{prefix}{path}{suffix}")))
}
