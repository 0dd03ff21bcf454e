//! Moves the focus in the panel: to a new step, and on from a button that disappears.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::browser::platform;

/// The focused element of the panel, and the id of the nearest group around it that can take the focus.
type Focused = Rc<RefCell<Option<(Element, String)>>>;

/// The headings that take the focus if that group is gone too.
const HEADINGS: [&str; 2] = ["lesson-title", "lesson-list-title"];

/// The element with the parts of the current step.
const STEP: &str = "lesson-step";
/// The room above and below a step that is scrolled into view, in CSS pixels.
const MARGIN: f64 = 6.0;

/// Moves the focus to an element. A step is scrolled into view.
pub fn move_to(id: &str) {
    if id != STEP {
        return platform::focus(id);
    }
    platform::focus_in_place(id);
    reveal_step();
}

/// Scrolls to show as much of the step as fits, from its start.
pub fn reveal_step() {
    let step = platform::document().get_element_by_id(STEP);
    let Some((area, step)) = step.and_then(|step| Some((step.parent_element()?, step))) else {
        return;
    };
    area.set_scroll_top(0);
    let (visible, step) = (area.get_bounding_client_rect(), step.get_bounding_client_rect());
    let hidden = step.bottom() + MARGIN - visible.bottom();
    area.set_scroll_top(
        (hidden.min(step.top() - MARGIN - visible.top()) / platform::scale_of(&area)) as i32,
    );
}

/// Scrolls to the next button of the step.
pub fn reveal_next_button() {
    let Ok(Some(next)) = platform::document().query_selector(".tries .is-next") else {
        return;
    };
    let Ok(Some(area)) = next.closest(".lesson") else { return };
    let [end, visible] = [&next, &area].map(|it| it.get_bounding_client_rect().bottom());
    area.set_scroll_top(
        area.scroll_top() + ((end + MARGIN - visible).max(0.0) / platform::scale_of(&area)) as i32,
    );
}

#[hook]
pub fn use_focus_in_panel() {
    let focused: Focused = use_mut_ref(|| None);
    let watched = Rc::clone(&focused);
    use_effect_with((), move |()| {
        let listeners = listen(&watched);
        move || drop(listeners)
    });
    use_effect(move || recover(&focused));
}

fn listen(focused: &Focused) -> [EventListener; 3] {
    let document = platform::document();
    let [entered, pressed, clicked] = [focused; 3].map(Rc::clone);
    [
        EventListener::new(&document, "focusin", move |event| {
            let element = event.target().and_then(|it| it.dyn_into::<Element>().ok());
            let group = |it: &Element| it.closest("[tabindex='-1'][id]").ok().flatten();
            let element = element.filter(|it| matches!(it.closest("#panel-lessons"), Ok(Some(_))));
            entered.replace(element.map(|it| {
                let group = group(&it).map(|group| group.id()).unwrap_or_default();
                (it, group)
            }));
        }),
        // A click on the background gives up the focus on purpose.
        EventListener::new(&document, "pointerdown", move |event| {
            let target = event.target().and_then(|it| it.dyn_into::<web_sys::Node>().ok());
            pressed.borrow_mut().take_if(|(element, _)| !element.contains(target.as_ref()));
        }),
        // A component with its own state can remove a button while the panel is not drawn again.
        EventListener::new(&document, "click", move |_| {
            let clicked = Rc::clone(&clicked);
            platform::after(0, move || recover(&clicked));
        }),
    ]
}

fn recover(focused: &Focused) {
    let lost = focused.borrow_mut().take_if(|(element, _)| !element.is_connected());
    let Some((_, group)) = lost.filter(|_| platform::document().has_focus().unwrap_or(false))
    else {
        return;
    };
    for id in [group.as_str()].into_iter().chain(HEADINGS) {
        if platform::is_nothing_focused() {
            platform::focus_in_place(id);
        }
    }
}
