//! The start of the page. Until the run or the lesson of the address is ready, the first text of
//! `www/entrance` or the opening animation stays.

use crate::ui::widgets::PresentMode;
use gloo::events::EventListener;
use yew::prelude::*;
use yew_autoprops::autoprops;

use super::activities;
use super::app::App;
use super::door::{self, DoorScreen};
use super::languages::{self, speak};
use crate::ui::driver::{DriverProvider, Handle, failure};
use crate::ui::host::controls::FirstCluster;
use crate::ui::share::InitialRun;
use crate::ui::widgets::popovers::use_popovers;
use crate::ui::{lessons, platform, saving};
use ringscope_page::address::{Address, explores, run_of_fragment};
use ringscope_page::text;
use ringscope_page::text::language::Language;

/// Mounts the page, with the door or with what the address names.
pub fn mount() {
    failure::install();
    let Some(root) = platform::document().get_element_by_id("app") else {
        panic!("index.html has no element with the id app");
    };
    wasm_bindgen_futures::spawn_local(async move {
        languages::begin().await;
        let explores = door::is_shown() || explores(&platform::fragment());
        let InitialRun { driver, messages } = saving::initial_run(explores).await;
        if Address::of_query(&platform::query()).embed {
            FirstCluster::keep(&driver);
        }
        // An entry of the browser's history with a note is that of a lesson from a file.
        if let Some(frame) =
            platform::entry_note().map(|_| &lessons::FRAME).or_else(activities::named)
        {
            frame.enter(&driver).await;
        }
        follow_links();
        root.set_inner_html("");
        yew::Renderer::<LocalizedApp>::with_root_and_props(
            root,
            LocalizedAppProps { driver, messages },
        )
        .render();
    });
}

/// Opens a shared link in a page that is already open.
fn follow_links() {
    let (window, run) = (platform::window(), run_of_fragment(&platform::fragment()));
    EventListener::new(&window, "hashchange", move |_| {
        let new_run = run_of_fragment(&platform::fragment());
        if new_run.is_some() && new_run != run {
            platform::reload();
        }
    })
    .forget();
}

/// Returns whether the door is shown. Meanwhile, time stands still in the reader's own cluster.
#[hook]
fn use_door(driver: &Handle) -> bool {
    let is_door = use_state_eq(door::is_shown);
    let (setter, driver) = (is_door.setter(), driver.clone());
    use_effect_with(*is_door, move |&is_door| {
        // In a frame, the host page decides that.
        if platform::parent().is_none() {
            driver.set_seen(!is_door);
        }
        if is_door {
            driver.detach();
            PresentMode::set(&driver, false);
        }
        platform::set_root("data-ready", "true");
        let moves = EventListener::new(&platform::window(), "popstate", move |_| {
            setter.set(door::is_shown())
        });
        move || drop(moves)
    });
    *is_door
}

/// The door or the playground, in the current language.
#[autoprops]
#[component]
fn LocalizedApp(driver: &Handle, messages: &Vec<String>) -> Html {
    let language = use_state(text::language);
    let is_door = use_door(driver);
    use_popovers();
    let setter = language.setter();
    let change = use_callback((), move |chosen: &'static Language, ()| {
        let setter = setter.clone();
        wasm_bindgen_futures::spawn_local(async move {
            speak(chosen).await;
            setter.set(text::language());
        });
    });
    html! {
        <ContextProvider<Callback<&'static Language>> context={change}>
            // A new key replaces all components, which redraws every text.
            <DriverProvider driver={driver.clone()}>
                if is_door {
                    <DoorScreen key={*language} />
                } else {
                    <App key={*language} messages={messages.clone()} />
                }
            </DriverProvider>
        </ContextProvider<Callback<&'static Language>>>
    }
}
