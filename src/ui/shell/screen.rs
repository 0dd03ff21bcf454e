//! Each screen's title, and the link that skips to its task.

use yew::prelude::*;

use super::layout::Layout;
use crate::ui::platform;
use ringscope_page::learn::{LESSONS, PLACE};
use ringscope_page::text;

/// Keeps the title of the document up to date. The door has that of the site.
#[hook]
pub fn use_title(layout: &Layout) {
    let screen = match layout.open_activity().and_then(|it| it.title()) {
        Some(title) => title,
        None if let Some(tab) =
            layout.tab().filter(|it| *it != LESSONS && PLACE.tabs.contains(it)) =>
        {
            tab.label().to_owned()
        }
        None => text!("Playground").to_owned(),
    };
    use_effect_with(screen, |screen| {
        platform::document().set_title(&format!("{screen} · Ringscope"));
        || {
            platform::document()
                .set_title(text!("Ringscope: an interactive simulator of a Dynamo-style database"))
        }
    });
}

/// A button, because a link would change the fragment, which names the open tab.
pub fn skip_link(layout: &Layout) -> Html {
    let label =
        if layout.is_task() { text!("Skip to the task") } else { text!("Skip to the panel") };
    let onclick = |_| {
        let selectors = ["#lesson-step", "#panels .panel:not([hidden])"];
        let target = selectors.into_iter().find_map(platform::find);
        // Only an invalid name could fail, and the name is a constant.
        let _ = target.as_ref().map(|it| it.set_attribute("tabindex", "-1"));
        platform::focus_on(target);
    };
    html! {
        if layout.has_side() {
            <nav class="skip-link" aria-label={label}>
                <button type="button" class="primary" id="skip-link" {onclick}>{ label }</button>
            </nav>
        }
    }
}
