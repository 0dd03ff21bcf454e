//! Notices over the page. They take no space in the layout, so nothing moves when they appear or
//! disappear.

use yew::prelude::*;

use super::page::Page;
use super::version::NewVersion;
use ringscope_page::session::Action;
use ringscope_page::text;

pub fn notices(page: &Page) -> Html {
    html! {
        <div class="notices">
            { mistakes(page) }
            { undo(page) }
            <NewVersion />
            <p class="aloud" aria-live="polite" id="announcement">{ page.view.announcement.clone() }</p>
        </div>
    }
}

/// Errors in the address.
fn mistakes(page: &Page) -> Html {
    let mistakes = &page.layout.mistakes;
    if mistakes.is_empty() {
        return Html::default();
    }
    let dismiss = {
        let mistakes = mistakes.clone();
        move |_| mistakes.set(Vec::new())
    };
    html! {
        <div class="note" role="alert" id="address-mistakes">
            <div>{ for mistakes.iter().map(|mistake| html! { <p>{ mistake.clone() }</p> }) }</div>
            <button class="icon" aria-label={text!("Dismiss")} onclick={dismiss}>{ "✕" }</button>
        </div>
    }
}

/// The offer to undo a change of cluster.
fn undo(page: &Page) -> Html {
    if !page.view.offers_undo {
        return Html::default();
    }
    let back = page.driver.on_click(|driver| driver.perform(Action::BringBack));
    let dismiss = page.driver.on_click(|driver| driver.perform(Action::OfferUndo(false)));
    html! {
        <div class="note" role="status" id="new-cluster-notice">
            <p>{ text!("This is a new cluster. The previous one is kept as a branch.") }</p>
            <button id="bring-back" onclick={back}>{ text!("Undo") }</button>
            <button class="icon" aria-label={text!("Dismiss")} onclick={dismiss}>{ "✕" }</button>
        </div>
    }
}
