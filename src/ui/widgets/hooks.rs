//! Common component state. Each hook is compiled once. A direct call of `use_state` would be
//! compiled again for every closure that gives an initial value.

use crate::ui::driver::{Fetches, use_driver};
use crate::ui::platform::parts::Part;
use std::cell::Cell;

use gloo::events::EventListener;
use web_sys::Element;
use yew::prelude::*;
use yewdux::use_store_value;

use crate::ui::platform;
use crate::ui::platform::on_resize;

/// State for text, such as the value of a field.
#[hook]
pub fn use_text(initial: &str) -> UseStateHandle<String> {
    use_state(|| initial.to_owned())
}

/// State for a message, such as an error. Initially none.
#[hook]
pub fn use_message() -> UseStateHandle<Option<String>> {
    use_state(|| None)
}

/// State for a switch, such as a checkbox.
#[hook]
pub fn use_flag(initial: bool) -> UseStateHandle<bool> {
    use_state(|| initial)
}

/// Returns the value of a part, and fetches its code when it becomes wanted.
#[hook]
pub fn use_part<T: Copy + 'static>(part: &'static Part<T>, is_wanted: bool) -> Option<T> {
    let driver = use_driver();
    use_store_value::<Fetches>();
    use_effect_with(is_wanted, move |&is_wanted| {
        if is_wanted {
            driver.fetch(part);
        }
    });
    part.get()
}

/// Returns a value that each rendering derives from that of the last one, such as a cache.
#[hook]
pub fn use_carried<T, F>(derive: F) -> T
where
    T: Clone + 'static,
    F: FnOnce(Option<T>) -> T,
{
    let last = use_memo((), |()| Cell::new(None));
    let value = derive(last.take());
    last.set(Some(value.clone()));
    value
}

/// Calls back at each event of the window with this name, while the component exists. The callback
/// is that of the first rendering.
#[hook]
pub fn use_window_event(name: &'static str, callback: Callback<()>) {
    use_effect_with((), move |()| {
        let listener = EventListener::new(&platform::window(), name, move |_| callback.emit(()));
        move || drop(listener)
    });
}

/// The size is reported in steps of this many CSS pixels, so that resizing the window does not
/// redraw everything for every pixel.
const STEP_PX: u32 = 20;

/// Returns the width and height of an element in CSS pixels, rounded down to multiples of 20. Both
/// are 0 until they are known.
#[hook]
pub fn use_size(element: &NodeRef) -> [u32; 2] {
    let size = use_state_eq(|| [0, 0]);
    let setter = size.setter();
    use_effect_with(element.clone(), move |element| {
        let measured = element.clone();
        let measure = move || {
            let element = measured.cast::<web_sys::Element>();
            let size = element.map_or([0, 0], |it| [it.client_width(), it.client_height()]);
            setter.set(size.map(|side| side.max(0) as u32 / STEP_PX * STEP_PX));
        };
        measure();
        let watcher = on_resize(element, measure);
        move || drop(watcher)
    });
    *size
}

// Scrolls a panel to the result of an action.
//
// Only the panel scrolls, or in a low window this page. `scrollIntoView` would also scroll a page that
// embeds this one.

/// Room that stays free below the element, for pinned buttons, in CSS pixels.
const MARGIN_PX: f64 = 52.0;
/// Room above the element, in CSS pixels.
const GAP_PX: f64 = 12.0;

/// Brings the first element that matches into view, once the page has been drawn again.
pub fn reveal(selector: &str) {
    let selector = selector.to_owned();
    platform::when_drawn(move || platform::find(&selector).inspect(scroll_to).is_some());
}

/// Handles the clicks in a panel: brings a disclosure into view that was opened.
pub fn reveal_opened(event: MouseEvent) {
    let summary = event.target_dyn_into::<Element>().and_then(|it| it.closest("summary").ok()?);
    let Some(details) = summary.and_then(|summary| summary.parent_element()) else { return };
    platform::after(0, move || {
        if details.has_attribute("open") {
            scroll_to(&details);
        }
    });
}

/// Scrolls down as little as possible, or up to the start if the element is in view there.
/// Of an element that is higher than the panel, the top is shown.
fn scroll_to(element: &Element) {
    let Ok(Some(panel)) = element.closest(".panel") else { return };
    if panel.scroll_height() <= panel.client_height() {
        return scroll_page_to(element);
    }
    let (inner, outer) = (element.get_bounding_client_rect(), panel.get_bounding_client_rect());
    let [above, below] = [inner.top() - outer.top(), inner.bottom() - outer.bottom()]
        .map(|it| it / platform::scale_of(&panel));
    let top = f64::from(panel.scroll_top());
    let to = match above < 0.0 {
        true if top + below + MARGIN_PX < 0.0 => 0.0,
        true => top + above - GAP_PX,
        false => top + (below + MARGIN_PX).min(above - GAP_PX).max(0.0),
    };
    panel.set_scroll_top(to as i32);
}

/// Does the same where the panel has all the height that it needs. The element gets at most the lower half
/// of the window, so that its cause stays in view.
fn scroll_page_to(element: &Element) {
    let Some(root) = platform::document().document_element() else { return };
    let (inner, height) = (element.get_bounding_client_rect(), f64::from(root.client_height()));
    let by = match inner.top() < 0.0 {
        true => inner.top() - GAP_PX,
        false => (inner.bottom() + GAP_PX - height).min(inner.top() - height / 2.0).max(0.0),
    };
    platform::window().scroll_by_with_x_and_y(0.0, by);
}
