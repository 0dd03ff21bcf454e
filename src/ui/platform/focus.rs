//! Moves the keyboard's focus.

use wasm_bindgen::JsCast;
use web_sys::{FocusOptions, HtmlElement};

use super::elements::element;
use super::{document, when_drawn};

/// Moves the focus to the element with this id.
pub fn focus(id: &str) {
    focus_on(element(id));
}

/// As [`focus`], for an element that is about to be drawn or shown.
pub fn focus_when_drawn(id: &str) {
    let id = id.to_owned();
    when_drawn(move || {
        focus(&id);
        has_focus(&id)
    });
}

/// As [`focus_when_drawn`], but does not scroll.
pub fn focus_in_place_when_drawn(id: &'static str) {
    when_drawn(move || {
        focus_in_place(id);
        has_focus(id)
    });
}

/// Moves the focus to an element of HTML or SVG. Returns false if there is none, or if that fails.
pub fn focus_on(element: Option<web_sys::Element>) -> bool {
    element.is_some_and(|it| it.unchecked_into::<HtmlElement>().focus().is_ok())
}

/// As [`focus`], but does not scroll.
pub fn focus_in_place(id: &str) {
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    // If this fails, the focus stays where it was.
    let _ = element::<HtmlElement>(id).map(|it| it.focus_with_options(&options));
}

/// Whether no element has the focus.
pub fn is_nothing_focused() -> bool {
    document().active_element().is_none_or(|element| element.tag_name() == "BODY")
}

fn has_focus(id: &str) -> bool {
    document().active_element().is_some_and(|it| it.id() == id)
}
