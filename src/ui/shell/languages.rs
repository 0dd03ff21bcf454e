//! The language of the page, and the menu to change it.
//!
//! `www/language.js` chooses the language before anything is shown, and writes it into `<html
//! lang>`. Texts are looked up while the page is drawn, so a change of language replaces all
//! components. The run and the stores stay.

use yew::prelude::*;

use crate::ui::platform;
use crate::ui::widgets::fields::chosen_value;
use ringscope_page::text;
use ringscope_page::text::language::{self, Language};

/// The storage key for the user's choice, which `www/language.js` reads.
const STORAGE_KEY: &str = "ringscope/language";

/// Loads the language that `www/language.js` has chosen.
pub async fn begin() {
    text::set_touch(platform::matches_media("(hover: none) and (pointer: coarse)"));
    let root = platform::document().document_element();
    let code = root.and_then(|root| root.get_attribute("lang")).unwrap_or_default();
    if let Some(language) = language::named(&code) {
        speak(language).await;
    }
}

/// Changes the language. If its texts cannot be fetched, the page is in English.
pub async fn speak(language: &'static Language) {
    let catalogue = match language.file {
        Some(file) => platform::fetch_text(file).await.ok(),
        None => None,
    };
    text::speak(language.code, catalogue.as_deref());
    let is_right_to_left = language.is_right_to_left && catalogue.is_some();
    platform::set_root("lang", text::language());
    platform::set_root("dir", if is_right_to_left { "rtl" } else { "ltr" });
}

/// The menu of languages, each in its own name.
#[component]
pub fn LanguageChoice() -> Html {
    let change = use_context::<Callback<&'static Language>>();
    let onchange = move |event: Event| {
        if let (Some(language), Some(change)) = (language::named(&chosen_value(&event)), &change) {
            platform::keep(STORAGE_KEY, language.code);
            change.emit(language);
        }
    };
    let current = text::language();
    let offered =
        language::ALL.iter().filter(|it| it.code != language::PSEUDO || it.code == current);
    html! {
        <select id="language" aria-label={text!("Language")} {onchange}>
            { for offered.map(|it| html! {
                <option value={it.code} lang={it.code} selected={it.code == current}>{ it.name }</option>
            }) }
        </select>
    }
}
