//! Popovers: `details` elements with the class `popover`. Escape and a click outside close them.

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent, Node};
use yew::prelude::*;

use crate::ui::platform;

/// Closes popovers on Escape and on a click or the focus outside, while the page is open.
#[hook]
pub fn use_popovers() {
    use_effect_with((), |()| {
        let document = platform::document();
        let outside = |event: &Event| {
            let target = event.target().and_then(|target| target.dyn_into::<Node>().ok());
            for popover in open_popovers() {
                if !popover.contains(target.as_ref()) {
                    close(&popover);
                }
            }
        };
        let leaving =
            ["pointerdown", "focusin"].map(|it| EventListener::new(&document, it, outside));
        let key = EventListener::new(&document, "keydown", |event| {
            if event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == "Escape") {
                escape_all();
            }
        });
        move || drop((leaving, key))
    });
}

/// Opens the popover with this id, and closes all others.
pub fn open_by_id(id: &str) {
    close_all();
    if let Some(popover) = platform::document().get_element_by_id(id) {
        // Only an invalid name could fail, and the name is a constant.
        let _ = popover.set_attribute("open", "");
    }
}

pub fn close_all() {
    open_popovers().iter().for_each(close);
}

/// Closes all popovers, as Escape does.
pub fn escape_all() {
    open_popovers().iter().for_each(escape);
}

fn open_popovers() -> Vec<Element> {
    let Ok(popovers) = platform::document().query_selector_all("details.popover[open]") else {
        return Vec::new();
    };
    let popovers = (0..popovers.length()).filter_map(|at| popovers.item(at)?.dyn_into().ok());
    popovers.collect()
}

fn close(popover: &Element) {
    // An error means that the attribute is not there.
    let _ = popover.remove_attribute("open");
}

/// Closes a popover. If the focus was inside, it moves to the button that opened the popover.
fn escape(popover: &Element) {
    let has_focus = popover.contains(platform::document().active_element().as_deref());
    close(popover);
    if has_focus {
        platform::focus_on(popover.query_selector("summary").ok().flatten());
    }
}
