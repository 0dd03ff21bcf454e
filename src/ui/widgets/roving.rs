//! One tab stop for several buttons: the arrow keys, Home and End move the focus among them.

use web_sys::Element;
use yew::prelude::*;

use crate::ui::platform;

/// Handles the `keydown` events of an element whose children are the buttons.
pub fn rove(event: KeyboardEvent) {
    let Some(at) = event.target_dyn_into::<Element>() else { return };
    let is_button = |element: &Element| element.tag_name() == "BUTTON";
    let next = match event.key().as_str() {
        "ArrowRight" | "ArrowDown" => along(&at, Element::next_element_sibling),
        "ArrowLeft" | "ArrowUp" => along(&at, Element::previous_element_sibling),
        "Home" => at.parent_element().and_then(|parent| parent.first_element_child()),
        "End" => at.parent_element().and_then(|parent| parent.last_element_child()),
        _ => return,
    };
    event.prevent_default();
    platform::focus_on(next.filter(is_button));
}

/// Returns the nearest button in one direction.
fn along(from: &Element, step: fn(&Element) -> Option<Element>) -> Option<Element> {
    let mut at = step(from)?;
    while at.tag_name() != "BUTTON" {
        at = step(&at)?;
    }
    Some(at)
}
