//! Files and folders dragged over the page: shows what will happen with each type of file, and opens
//! them on drop.

use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{DataTransfer, DragEvent};
use yew::prelude::*;

use super::folder::Dropped;
use crate::ui::driver::{Handle, Service, use_driver};
use crate::ui::files::state::Files;
use crate::ui::platform;
use crate::ui::platform::parts::part;
use crate::ui::widgets::hooks::{use_flag, use_part};
use crate::ui::widgets::with_nodes;
use ringscope_page::address::{Destination, SERVED};
use ringscope_page::text;

part!(
    OPEN: fn(&Handle, Option<Vec<Dropped>>) = |driver, dropped| match dropped {
        Some(dropped) => Files::of(driver).open_files(dropped, true),
        None => Files::of(driver).open_served(),
    },
    in files
);

part!(TYPES: fn() -> Html = file_types, in files);

/// Covers the whole page while files are dragged over it.
#[component]
pub fn DropZone() -> Html {
    let driver = &use_driver();
    let is_over = use_flag(false);
    {
        let (driver, is_over) = (driver.clone(), is_over.clone());
        use_effect_with((), move |()| {
            if platform::fragment().starts_with(SERVED) {
                wasm_bindgen_futures::spawn_local(open(driver.clone(), None));
            }
            let listen = move |name: &'static str| {
                let (driver, is_over) = (driver.clone(), is_over.clone());
                let options = EventListenerOptions::enable_prevent_default();
                let window = platform::window();
                EventListener::new_with_options(&window, name, options, move |event| {
                    let event = event.unchecked_ref::<DragEvent>();
                    let Some(data) = files_of(event) else { return };
                    event.prevent_default();
                    match name {
                        "dragover" => is_over.set(true),
                        // Without a related target, the pointer has left the page.
                        "dragleave" if event.related_target().is_none() => is_over.set(false),
                        "drop" => {
                            is_over.set(false);
                            let dropped = dropped(&data);
                            wasm_bindgen_futures::spawn_local(open(driver.clone(), Some(dropped)));
                        }
                        _ => {}
                    }
                })
            };
            let listeners = ["dragenter", "dragover", "dragleave", "drop"].map(listen);
            move || drop(listeners)
        });
    }
    let types = use_part(&TYPES, *is_over);
    if !*is_over {
        return Html::default();
    }
    html! {
        <div class="drop-zone" id="drop-zone" aria-hidden="true">
            <div>
                <p>{ text!("Drop a file here") }</p>
                { for types.map(|draw| draw()) }
            </div>
        </div>
    }
}

/// Opens the dropped files, or else the file of `ringscope play FILE`.
async fn open(driver: Handle, dropped: Option<Vec<Dropped>>) {
    match OPEN.load().await {
        Ok(open) => open(&driver, dropped),
        Err(error) => {
            driver.refuse(&error);
            // The dialog says that its code is missing, and offers to try again.
            driver.open(Destination::Files);
        }
    }
}

fn file_types() -> Html {
    html! {
        <ul class="stack unmarked">
            { file_type(text!("{endings}: snapshot, added to History → Snapshots"), ".ringscope") }
            { file_type(text!("{endings}: table items, imported after you choose a table"),
                ".json · .jsonl · .csv · .tsv · .gz · .zst") }
            { file_type(text!("{endings}: script, runs immediately"), ".scenario · .txt") }
            { file_type(text!("{endings}: lesson or challenge, opens immediately"), ".md") }
            { file_type(text!("{endings}: saved progress, assignment, or submissions to grade"), ".json · .zip") }
        </ul>
    }
}

/// Describes what happens with one type of file.
fn file_type(description: &'static str, endings: &'static str) -> Html {
    html! { <li>{ with_nodes(description, &[("endings", html! { <b>{ endings }</b> })]) }</li> }
}

/// Returns what is dragged, or none if it is not a file, but for example a handle of the page.
pub fn files_of(event: &DragEvent) -> Option<DataTransfer> {
    let data = event.data_transfer()?;
    let has_files = data.types().iter().any(|kind| kind == "Files");
    has_files.then_some(data)
}

/// Returns the dropped files and folders. The browser lists them only during the event.
fn dropped(data: &DataTransfer) -> Vec<Dropped> {
    let items = data.items();
    (0..items.length()).filter_map(|at| Dropped::of(&items.get(at)?)).collect()
}
