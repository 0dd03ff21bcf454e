//! Loads all airports as sample data, on request and with progress.

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::*;

use crate::base::{Error, Result};
use crate::ui::driver::{Access, Feature};
use crate::ui::platform;
use crate::ui::widgets::PanelProps;
use ringscope_page::item_loader::{Loader, SAMPLE};
use ringscope_page::session::Action;
use ringscope_page::shell::view::Loading;
use ringscope_page::text;
use ringscope_page::text::counts::grouped;

/// The download of the sample data.
struct Sample {
    driver: Access,
    download: RefCell<Download>,
}

#[derive(Clone)]
enum Download {
    Idle,
    Fetching,
    Failed(String),
}

impl Feature for Sample {
    fn new(driver: Access) -> Self {
        Self { driver, download: RefCell::new(Download::Idle) }
    }
}

impl Sample {
    /// Loads all airports into the current cluster. Existing items are not overwritten.
    fn load(self: Rc<Self>) {
        if matches!(self.download.replace(Download::Fetching), Download::Fetching) {
            return;
        }
        self.driver.redraw();
        let cluster = self.driver.session().cluster();
        wasm_bindgen_futures::spawn_local(async move {
            let text = platform::fetch_text(SAMPLE).await;
            // The user may have opened another cluster during the download. The data is not loaded
            // there.
            let is_here = self.driver.session().cluster() == cluster;
            let result = if is_here { text.and_then(|text| self.begin(&text)) } else { Ok(()) };
            self.download.replace(match result {
                Ok(()) => Download::Idle,
                Err(error) => Download::Failed(error.message),
            });
            self.driver.redraw();
        });
    }

    fn begin(&self, text: &str) -> Result<()> {
        let mut session = self.driver.session_mut();
        if session.importer().is_some_and(|importer| !importer.is_over()) {
            return Err(Error::refused(text!("an import is in progress: wait for it to finish")));
        }
        session.load(Loader::parse(text)?.keeping_existing_items());
        session.set_playing(true);
        Ok(())
    }
}

pub fn airports(props: &PanelProps) -> Html {
    let PanelProps { view, driver, .. } = props;
    let load = driver.on_click(|driver| Sample::of(driver).load());
    let stop = driver.performs(Action::StopLoading);
    let button = html! {
        <button type="button" id="load" onclick={load}>{ text!("Load all 3,376 airports") }</button>
    };
    let body = match (Sample::of(driver).download.borrow().clone(), &view.loading) {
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
