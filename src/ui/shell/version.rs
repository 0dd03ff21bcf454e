//! The notice that a new version of the page is available. The version is used only after the user
//! agrees. `www/offline.js` fetches it and reloads the page.

use gloo::events::EventListener;
use yew::prelude::*;

use crate::browser::platform;
use crate::browser::widgets::hooks::use_flag;
use ringscope_page::text;

#[component]
pub fn NewVersion() -> Html {
    let is_available = use_flag(false);
    {
        let is_available = is_available.clone();
        use_effect_with((), move |()| {
            let listener = EventListener::new(&platform::window(), "new-version", move |_| {
                is_available.set(true)
            });
            move || drop(listener)
        });
    }
    if !*is_available {
        return Html::default();
    }
    let dismiss = move |_| is_available.set(false);
    html! {
        <div class="note" role="status" id="new-version">
            <p>
                { text!("A new version of Ringscope is available. Updating reloads the page.") }
            </p>
            <button onclick={|_| platform::tell("take-version")}>{ text!("Update") }</button>
            <button class="icon" aria-label={text!("Not now")} onclick={dismiss}>{ "✕" }</button>
        </div>
    }
}
