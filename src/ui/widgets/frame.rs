//! The frame that lessons, challenges, levels and exercises share: how they open, their address, their
//! header, and the cards of their maps.

use gloo::file::File;
use yew::prelude::*;

use super::fields::chosen_files;
use super::{Draw, Fill, PanelContext, Slot};
use crate::base::Result;
use crate::ui::driver::Handle;
use crate::ui::platform;
use crate::ui::platform::parts::{Later, Part};
use ringscope_course::lessons::origin;
use ringscope_page::address::{Activity, Tab};
use ringscope_page::text;

/// Opens what the address names.
pub type Enter = fn(&Handle) -> Later<()>;

/// The code of an activity.
pub struct Frame {
    pub activity: Activity,
    pub tab: Tab,
    pub panel: &'static Part<Draw>,
    pub slots: &'static Part<Fill>,
    pub opening: &'static Part<Enter>,
}

impl Frame {
    /// Opens what the address names, before the page is drawn. If the code cannot be fetched, the tab
    /// says so.
    pub async fn enter(&self, driver: &Handle) {
        if self.panel.load().await.is_ok()
            && let Ok(enter) = self.opening.load().await
        {
            enter(driver).await;
        }
    }

    /// Draws nothing until the code has loaded.
    pub fn fill(&self, slot: Slot, panel: &PanelContext) -> Html {
        self.slots.get().map(|fill| fill(slot, panel)).unwrap_or_default()
    }

    /// Returns what the address names.
    pub fn named(&self) -> Option<String> {
        self.activity.named_in(&platform::query())
    }

    /// Returns the query of the page with this name, or else with no activity.
    pub fn query(&self, name: Option<&str>) -> String {
        self.activity.query(&platform::query(), name)
    }

    /// Adds an entry to the browser's history, with a note that no address can hold. Returns false in an
    /// iframe, whose history belongs to its host.
    pub fn add_entry(&self, name: Option<&str>, note: Option<&str>) -> bool {
        let is_own = platform::parent().is_none();
        if is_own {
            platform::push_entry(&self.query(name), note);
        }
        is_own
    }
}

/// The content of the header, from left to right.
#[derive(Default)]
pub struct Header {
    pub back: Option<Back>,
    pub id: &'static str,
    pub title: String,
    /// The language of the title, if it may differ from that of the page.
    pub lang: Option<String>,
    pub beside: Html,
    pub tools: Html,
}

/// The button that leads to the map, or to where the activity was opened.
pub struct Back {
    pub id: &'static str,
    pub label: &'static str,
    pub onclick: Callback<MouseEvent>,
}

impl Header {
    pub fn draw(self) -> Html {
        let Self { back, id, title, lang, beside, tools } = self;
        html! {
            <>
                if let Some(Back { id, label, onclick }) = back {
                    <button type="button" class="ghost" {id} aria-label={label} {onclick}>
                        { "← " }<span class="is-roomy">{ label }</span>
                    </button>
                }
                <h1 {id} tabindex="-1" {lang}>{ title }</h1>
                { beside }
                <span class="grow"></span>
                { tools }
            </>
        }
    }
}

/// An entry of a map. The one to begin with has no `standing`.
pub fn card(
    id: String,
    [title, about]: [String; 2],
    standing: Option<Html>,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! {
        <li>
            <button type="button" {id} class={standing.is_none().then_some("primary")} {onclick}>
                <b>{ title }</b>
                <span>{ about }</span>
                { standing.unwrap_or_else(|| html! { <b>{ text!("Start here") }{ " →" }</b> }) }
            </button>
        </li>
    }
}

/// Says why something could not be opened, line by line.
pub fn problem(id: &'static str, text: Option<&String>) -> Html {
    html! {
        if let Some(text) = text {
            <div class="problem" role="alert" {id}>{ for text.lines().map(|it| html! { <p>{ it.to_owned() }</p> }) }</div>
        }
    }
}

/// The button of a map that opens a lecturer's own file.
pub fn file_button(id: &'static str, label: &'static str, open: Callback<File>) -> Html {
    let onchange =
        move |event: Event| chosen_files(&event).into_iter().for_each(|it| open.emit(it));
    html! {
        <label class="button">
            { label }
            <input {id} type="file" accept=".md,.markdown,.txt" {onchange} />
        </label>
    }
}

/// Reads a file up to one byte more than its limit, which is enough to refuse it.
///
/// # Errors
/// If it is no text.
pub async fn text_of(file: &File) -> Result<String> {
    let start = file.slice(0, origin::LONGEST as u64 + 1);
    let bytes = platform::bytes_of(start.as_ref()).await.unwrap_or_default();
    platform::text_of(&file.name(), &bytes).await
}
