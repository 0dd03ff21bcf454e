//! Forms in frames that may not submit them, and the clipboard.

use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Event, HtmlFormElement, HtmlTextAreaElement, SubmitEvent, SubmitEventInit};

use super::elements::element;
use super::{closest, focus, window};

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
