//! The start of the page. Until the run or the lesson of the address is ready, the first text of
//! `www/entrance` or the opening animation stays.

use yew::prelude::*;

use super::app::{App, AppProps};
use super::languages::{self, speak};
use crate::browser::driver::failure;
use crate::browser::share::InitialRun;
use crate::browser::{challenges, lessons, platform};
use ringscope_page::address::{challenge_of_query, lesson_of_query};
use ringscope_page::text;
use ringscope_page::text::language::Language;

/// Mounts the page, with one quorum write in progress or with what the address names.
pub fn mount() {
    failure::install();
    let Some(root) = platform::document().get_element_by_id("app") else {
        panic!("index.html has no element with the id app");
    };
    wasm_bindgen_futures::spawn_local(async move {
        languages::begin().await;
        let InitialRun { driver, messages } = InitialRun::of_address().await;
        if lesson_of_query(&platform::query()).or_else(platform::entry_note).is_some() {
            lessons::enter(&driver).await;
        } else if challenge_of_query(&platform::query()).is_some() {
            challenges::enter(&driver).await;
        }
        root.set_inner_html("");
        yew::Renderer::<LocalizedApp>::with_root_and_props(root, AppProps { driver, messages })
            .render();
    });
}

/// The page in the current language.
#[component]
fn LocalizedApp(props: &AppProps) -> Html {
    let language = use_state(text::language);
    let change = {
        let language = language.clone();
        use_callback((), move |chosen: &'static Language, ()| {
            let language = language.setter();
            wasm_bindgen_futures::spawn_local(async move {
                speak(chosen).await;
                language.set(text::language());
            });
        })
    };
    html! {
        <ContextProvider<Callback<&'static Language>> context={change}>
            // A new key replaces all components, which redraws every text.
            <App key={*language} driver={props.driver.clone()} messages={props.messages.clone()} />
        </ContextProvider<Callback<&'static Language>>>
    }
}
