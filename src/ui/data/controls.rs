//! The fields and buttons of Data's forms.

use yew::prelude::*;

use crate::ui::driver::Handle;
use crate::ui::views::picture::take_offer;
use crate::ui::widgets::fields::{chosen_value, options, typed_value};
use ringscope_page::data::items::TYPES;
use ringscope_page::drawing::picture::Offer;
use ringscope_page::text;

/// Passes on the text of an `input` or a `textarea`.
pub fn typed(set: &Callback<String>) -> Callback<InputEvent> {
    set.reform(|event| typed_value(&event))
}

/// A text field. `list` is the id of its suggestions.
pub fn input(
    id: &str,
    [label, placeholder]: [&str; 2],
    value: &str,
    list: Option<&'static str>,
    set: Callback<String>,
) -> Html {
    // An `input` would drop line breaks.
    let rows = value.contains('\n').then(|| value.split('\n').count().min(12).to_string());
    let tag = if rows.is_some() { "textarea" } else { "input" };
    html! {
        <@{tag} id={id.to_owned()} aria-label={label.to_owned()} placeholder={placeholder.to_owned()} {list} {rows}
            value={value.to_owned()} oninput={typed(&set)} autocomplete="off" autocapitalize="off" spellcheck="false" />
    }
}

/// A drop-down list of values with their labels.
pub fn select(
    id: &str,
    label: &str,
    value: &str,
    choices: &[(&str, &str)],
    set: Callback<String>,
) -> Html {
    html! {
        <select id={id.to_owned()} aria-label={label.to_owned()} onchange={set.reform(|event| chosen_value(&event))}>
            { options(value, choices.iter().copied()) }
        </select>
    }
}

pub fn types() -> [(&'static str, &'static str); TYPES.len()] {
    TYPES.map(|(kind, label, _)| (kind, text::of(label)))
}

pub fn button(
    id: &'static str,
    class: &'static str,
    label: &str,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! { <button type="button" {id} {class} {onclick}>{ label }</button> }
}

/// A button that runs the commands of an offer, and calls `done` unless one is refused.
pub fn offer(
    id: &'static str,
    class: &'static str,
    offer: &Offer,
    driver: &Handle,
    done: Callback<()>,
) -> Html {
    let shared = (offer.clone(), done);
    let take = driver.on_click(move |driver| {
        let (offer, done) = shared.clone();
        driver.spawn(async move |it| take_offer(it.clone(), offer).await.map(|()| done.emit(())));
    });
    button(id, class, &offer.title, take)
}

/// A button that removes a row.
pub fn remove(label: String, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="icon" title={label.clone()} aria-label={label} {onclick}>{ "×" }</button> }
}
