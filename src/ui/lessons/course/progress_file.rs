//! Saves the reader's progress as a file, and loads one.

use gloo::file::File;
use yew::prelude::*;

use super::Index;
use crate::base::{Error, Result};
use crate::ui::driver::Handle;
use crate::ui::platform;
use crate::ui::platform::parts::{Later, part};
use crate::ui::widgets::fields::chosen_files;
use ringscope_course::chapters::file;
use ringscope_page::text;

part!(SAVE_PROGRESS: fn() -> Result<String> = save, in files);
part!(
    /// Adds the progress of a file. The map shows the outcome.
    pub LOAD_PROGRESS: fn(&Handle, File) -> Later<()> = |driver, file| Box::pin(load(driver.clone(), file)),
    in files
);

fn save() -> Result<String> {
    let name = "ringscope-progress.json";
    platform::save_file(name, file::write(&*platform::text_storage()).as_bytes())?;
    Ok(text!("Saved as {name}. Load it in another browser to continue there.", name))
}

async fn load(driver: Handle, chosen: File) {
    let added = async {
        if chosen.size() > file::LARGEST {
            return Err(Error::refused(text!("a file can have up to 16 MB")));
        }
        let bytes = platform::bytes_of(chosen.as_ref()).await.unwrap_or_default();
        let text = platform::text_of(&chosen.name(), &bytes).await?;
        file::add_to(&mut *platform::text_storage(), &text)
    };
    let name = chosen.name();
    show(
        &driver,
        match added.await {
            Ok(()) => Ok(text!("The progress of {name} was added.", name)),
            Err(error) => Err(Error::invalid(text!("{name}: {why}", name, why = error.message))),
        },
    );
}

fn show(driver: &Handle, outcome: Result<String>) {
    driver.store::<Index>().reduce_mut(|it| it.outcome = Some(outcome));
    platform::when_drawn(|| {
        platform::find("#progress-outcome").inspect(platform::scroll_into_view).is_some()
    });
}

pub fn buttons(driver: &Handle) -> Html {
    let save = driver.on_click(|driver| {
        let driver = driver.clone();
        wasm_bindgen_futures::spawn_local(async move {
            show(&driver, SAVE_PROGRESS.load().await.and_then(|save| save()));
        });
    });
    let load = driver.on(|driver, event: Event| {
        let (driver, Some(chosen)) = (driver.clone(), chosen_files(&event).pop()) else { return };
        wasm_bindgen_futures::spawn_local(async move {
            match LOAD_PROGRESS.load().await {
                Ok(load) => load(&driver, chosen).await,
                Err(error) => show(&driver, Err(error)),
            }
        });
    });
    html! {
        <>
            <button type="button" id="save-progress" onclick={save}>{ text!("Save progress") }</button>
            <label class="button">
                { text!("Load progress") }
                <input id="load-progress" type="file" accept=".json" onchange={load} />
            </label>
        </>
    }
}

pub fn outcome(driver: &Handle) -> Html {
    let (class, words) = match driver.get::<Index>().outcome.clone() {
        None => ("aloud", String::new()),
        Some(Ok(words)) => ("hint", words),
        Some(Err(error)) => ("problem", error.message),
    };
    html! { <p id="progress-outcome" {class} role="status">{ words }</p> }
}
