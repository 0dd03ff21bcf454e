//! Leads the reader through a lesson: scrolls to what is new, and moves the focus to a new step, and on
//! from a button that disappears.

use std::cell::Cell;
use std::rc::Rc;

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::ui::platform;

/// The focused element of the panel, and the id of the nearest group around it that can take the focus.
type Focused = Rc<Cell<Option<(Element, String)>>>;

/// The headings that take the focus if that group is gone too.
const HEADINGS: [&str; 2] = ["lesson-title", "course-title"];

/// The element with the parts of the current step.
const STEP: &str = "lesson-step";
/// The room below what is scrolled into view, in CSS pixels.
const MARGIN: f64 = 10.0;
/// The selectors of new content in a step. The step scrolls to the first one that matches.
const NEWS: [&str; 3] = [".why", ".tries :is(.is-next, .is-going)", ".goal .because"];

/// Moves the focus to an element. A new step begins at its top.
pub fn move_to(id: &str) {
    if HEADINGS.contains(&id) || id == STEP {
        platform::find("#panel-lessons .lesson").inspect(|area| area.set_scroll_top(0));
    }
    match id {
        STEP => {
            platform::focus_in_place(id);
            platform::find(".lesson .lesson-steps").inspect(platform::scroll_into_view);
        }
        "step-next" => platform::focus_in_place(id),
        _ => platform::focus(id),
    }
}

/// Scrolls the page to the picture, if that is out of view.
pub fn reveal_picture() {
    platform::find(".ring-pane").inspect(platform::scroll_into_view);
}

/// Scrolls the step to what has appeared in it. The picture stays in view.
#[hook]
pub fn use_news() {
    let last = use_memo((), |()| Cell::new((None::<Element>, None::<Element>)));
    use_effect(move || {
        let [first, news] = [platform::find("#lesson-step .part"), newest()];
        let before = last.replace((first.clone(), news.clone()));
        // A new step is read from its top, but a resumed one goes on at its verdict.
        let is_resumed = before.0.is_none() && platform::find("#lesson-step .why").is_some();
        let is_news = |news: &Element| before.0 == first && before.1.as_ref() != Some(news);
        if let Some(news) = news.filter(|news| is_resumed || is_news(news)) {
            reveal(&news);
        }
    });
}

fn newest() -> Option<Element> {
    NEWS.iter().find_map(|it| platform::find(&format!("#lesson-step {it}")))
}

/// Scrolls down until the end of an element is visible, but not past its start.
fn reveal(element: &Element) {
    let Ok(Some(area)) = element.closest(".lesson") else { return };
    let (inner, outer) = (element.get_bounding_client_rect(), area.get_bounding_client_rect());
    let (area, way) = match platform::document().document_element() {
        // The page goes as far as it can, because the buttons follow the step's end.
        Some(page) if is_picture_sticky() => (page, inner.top() - MARGIN),
        _ => {
            let way = (inner.bottom() + MARGIN - outer.bottom()).min(inner.top() - outer.top());
            let scale = platform::scale_of(&area);
            (area, way / scale)
        }
    };
    area.set_scroll_top(area.scroll_top() + way.max(0.0) as i32);
}

/// Whether the page scrolls beside the picture: see `www/style/scrolling.css`.
fn is_picture_sticky() -> bool {
    let style = platform::find(".ring-pane")
        .and_then(|it| platform::window().get_computed_style(&it).ok()?);
    style.is_some_and(|it| it.get_property_value("position").is_ok_and(|it| it == "sticky"))
}

#[hook]
pub fn use_focus_in_panel() {
    let focused: Focused = use_memo((), |()| Cell::new(None));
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
            entered.set(element.map(|it| {
                let group = group(&it).map(|group| group.id()).unwrap_or_default();
                (it, group)
            }));
        }),
        // A click on the background gives up the focus on purpose.
        EventListener::new(&document, "pointerdown", move |event| {
            let target = event.target().and_then(|it| it.dyn_into::<web_sys::Node>().ok());
            pressed.set(pressed.take().filter(|(element, _)| element.contains(target.as_ref())));
        }),
        // A component with its own state can remove a button while the panel is not drawn again.
        EventListener::new(&document, "click", move |_| {
            let clicked = Rc::clone(&clicked);
            platform::after(0, move || recover(&clicked));
        }),
    ]
}

fn recover(focused: &Focused) {
    let mut last = focused.take();
    let lost = last.take_if(|(element, _)| !element.is_connected());
    focused.set(last);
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
