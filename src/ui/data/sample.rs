//! Loads all airports as sample data, on request and with progress.

use crate::ui::driver::Handle;
use yew::prelude::*;
use yewdux::Store;

use crate::base::{Error, Result};
use crate::ui::platform;
use crate::ui::widgets::PanelContext;
use ringscope_page::item_loader::{Loader, SAMPLE};
use ringscope_page::session::{Action, PageSession};
use ringscope_page::shell::view::Loading;
use ringscope_page::text;
use ringscope_page::text::counts::grouped;

/// The download of the sample data.
#[derive(Clone, Default, PartialEq, Store)]
enum Download {
    #[default]
    Idle,
    Fetching,
    Failed(String),
}

/// Loads all airports into the current cluster. Existing items are not overwritten.
fn load(driver: &Handle) {
    let (download, driver) = (driver.store::<Download>(), driver.clone());
    if *download.get() == Download::Fetching {
        return;
    }
    download.set(Download::Fetching);
    let cluster = driver.ask(PageSession::cluster);
    wasm_bindgen_futures::spawn_local(async move {
        let text = platform::fetch_text(SAMPLE).await;
        // The user may have opened another cluster during the download. The data is not loaded there.
        let result = match driver.ask(PageSession::cluster) == cluster {
            true => text.and_then(|text| driver.change(|session| begin(session, &text))),
            false => Ok(()),
        };
        download.set(result.map_or_else(|it| Download::Failed(it.message), |()| Download::Idle));
    });
}

fn begin(session: &mut PageSession, text: &str) -> Result<()> {
    if session.importer().is_some_and(|importer| !importer.is_over()) {
        return Err(Error::refused(text!("an import is in progress: wait for it to finish")));
    }
    session.load(Loader::parse(text)?.keeping_existing_items());
    session.set_playing(true);
    Ok(())
}

pub fn airports(panel: &PanelContext) -> Html {
    let PanelContext { view, driver, .. } = panel;
    let load = driver.on_click(load);
    let stop = driver.performs(Action::StopLoading);
    let button = html! {
        <button type="button" id="load" onclick={load}>{ text!("Load all 3,376 airports") }</button>
    };
    let body = match (Download::clone(&driver.get()), &view.loading) {
        (Download::Failed(problem), _) => html! {
            <><p class="problem" role="alert">{ problem }</p>{ button }</>
        },
        (_, Some(loading)) if !loading.over => html! {
            <>
                <label>
                    { text!("Loading {table}: {written} of {total} items written", table = loading.table, written = grouped(loading.written), total = grouped(loading.total)) }
                    <progress value={loading.written.to_string()} max={loading.total.to_string()} />
                </label>
                <button type="button" id="stop-loading" onclick={stop}>{ text!("Stop") }</button>
            </>
        },
        (_, Some(loading)) => html! { <p id="sample-loaded">{ loaded(loading) }</p> },
        (_, None) => button,
    };
    html! { <section class="sample" aria-label={text!("Sample data")}>{ body }</section> }
}

fn loaded(loading: &Loading) -> String {
    let Loading { table, written, given_up, .. } = loading;
    let written = grouped(*written);
    match given_up {
        0 => text!("Loaded {written} items into {table}.", table, written),
        given_up => text!(
            "Loaded {written} items into {table}. Not loaded: {given_up}, because the write quorum \
             failed or loading was stopped.",
            table,
            written,
            given_up = grouped(*given_up)
        ),
    }
}
