//! The page's address, and the browser's history.

use wasm_bindgen::JsValue;

use super::{is_one_file, parent, window};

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

/// The query of the address, with its question mark.
pub fn query() -> String {
    window().location().search().unwrap_or_default()
}

/// The fragment of the address, with its hash.
pub fn fragment() -> String {
    window().location().hash().unwrap_or_default()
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
