//! The guide for a first visit: three steps that use the buttons below the ring. It is shown until
//! it is finished or skipped.

use yew::prelude::*;

use super::GUIDE_SEEN;
use crate::browser::driver::Feature;
use crate::browser::platform;
use crate::browser::ring::suggestions::Suggestions;
use crate::browser::widgets::PanelProps;
use crate::browser::widgets::hooks::use_flag;
use ringscope_page::ring::suggestions::suggestions;
use ringscope_page::{later, text};

/// Title and explanation of each step.
const STEPS: [(&str, &str); 4] = [
    (
        later!("Write an item"),
        later!(
            "The ring decides where it is stored: on the first 3 nodes clockwise from its key, numbered 1 to 3. \
             The write succeeds as soon as 2 of them acknowledge it."
        ),
    ),
    (
        later!("Crash a replica"),
        later!(
            "One of the 3 replicas goes down. The other 2 still form a quorum, so the item can be read."
        ),
    ),
    (
        later!("Cause a stale read"),
        later!(
            "Writes and reads can also wait for a single replica. That is faster, but a read can then miss the \
             latest write."
        ),
    ),
    (
        later!("This is what quorums are about"),
        later!(
            "The lessons below explain it step by step. Or try anything you like: Reset starts again."
        ),
    ),
];

#[component]
pub fn Guide(props: &PanelProps) -> Html {
    let is_seen = use_flag(platform::text_storage().read(GUIDE_SEEN).is_some());
    if *is_seen {
        return Html::default();
    }
    let (view, driver) = (&props.view, &props.driver);
    let at = Suggestions::of(driver).followed().min(STEPS.len() - 1);
    let [title, about] = [STEPS[at].0, STEPS[at].1].map(text::of);
    let is_over = at + 1 == STEPS.len();
    let action = suggestions(&view.scene).into_iter().nth(at).filter(|_| !is_over).map(|step| {
        let (driver, title) = (driver.clone(), step.title.clone());
        let onclick = move |_: MouseEvent| Suggestions::of(&driver).follow(&step);
        html! { <button type="button" class="primary" id="guide-step" {onclick}>{ title }</button> }
    });
    let close = {
        let is_seen = is_seen.clone();
        move |_: MouseEvent| {
            platform::keep(GUIDE_SEEN, "seen");
            is_seen.set(true);
        }
    };
    html! {
        <section class="guide" id="guide" aria-label={text!("First steps")}>
            <div class="lesson-steps" aria-hidden="true">
                { for (0..STEPS.len() - 1).map(|step| html! { <i class={(step < at).then_some("on")} /> }) }
            </div>
            <h3>{ title }</h3>
            <p>{ about }</p>
            <div class="buttons">
                { for action }
                <button type="button" id="skip-guide" class="ghost" onclick={close}>
                    { if is_over { text!("Close") } else { text!("Skip") } }
                </button>
            </div>
        </section>
    }
}
