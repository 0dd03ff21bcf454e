//! The height that the page asks for in a frame.

use std::cell::Cell;
use std::rc::Rc;

use gloo::events::EventListener;

use crate::ui::platform;

/// The window event after which the page may need another height.
pub const NEW_CONTENT: &str = "new-content";
/// How many times its preferred height a lesson can take. A longer step scrolls, so that its button stays
/// near the picture.
const MOST_GROWTH: f64 = 1.2;

/// Calls back with the height that the page needs, and with the least that a low window may give it, in
/// CSS pixels: now, and after every change.
///
/// It is `--frame-height` of the style sheet, or more for a long step of a lesson that the reader has not
/// clicked into: the mouse wheel cannot scroll it yet. It shrinks again only with another width or screen.
pub fn watch(callback: impl Fn(f64, f64) + 'static) {
    let Some(body) = platform::document().body() else { return };
    let last = Cell::new(([0.0; 3], 0.0));
    let measure = Rc::new(move || {
        let heights = length("--frame-height").zip(length("--least-frame-height"));
        let Some((preferred, lowest)) = heights else { return };
        let width = platform::window().inner_width().ok().and_then(|it| it.as_f64());
        let (layout, (last_layout, before)) =
            ([lowest, preferred, width.unwrap_or_default()], last.get());
        let least = if layout == last_layout { before } else { preferred };
        let height = of_step().unwrap_or_default().min(preferred * MOST_GROWTH).max(least).ceil();
        last.set((layout, height));
        if height != before || lowest != last_layout[0] {
            callback(height, lowest.min(height));
        }
    });
    let again = Rc::clone(&measure);
    EventListener::new(&platform::window(), NEW_CONTENT, move |_| again()).forget();
    // The observer lasts as long as the page.
    std::mem::forget(platform::watch_size(&body, move || measure()));
}

/// Returns a variable of the style sheet.
fn length(name: &str) -> Option<f64> {
    let style = platform::window().get_computed_style(&platform::find(".page")?).ok()??;
    // JavaScript's parser, since Rust's would add 8 kB to the first visit.
    let height = js_sys::Number::parse_float(&style.get_property_value(name).ok()?);
    height.is_finite().then_some(height)
}

/// The height at which the step of a lesson needs no scrolling. None if it needs none now.
fn of_step() -> Option<f64> {
    let (step, app) = (platform::find(".is-lesson .lesson")?, platform::find("#app")?);
    let hidden = step.scroll_height() - step.client_height();
    (hidden > 0 && platform::is_root_marked("data-left"))
        .then(|| f64::from(app.client_height() + hidden))
}
