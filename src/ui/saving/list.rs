//! The list of saved clusters: those from before a Reset, other branches, changed guests, and the versions of
//! other tabs. Only the reader deletes one, and can undo that.

use ringscope_page::session::{PageSession, cursor};
use web_sys::HtmlInputElement;
use yew::prelude::*;
use yew_autoprops::autoprops;
use yewdux::use_store_value;

use super::state::{SavedClusters, Saving};
use crate::base::Result;
use crate::scenario::Line;
use crate::ui::driver::{Handle, Service, use_driver};
use crate::ui::platform;
use crate::ui::widgets::fields::problem;
use crate::ui::widgets::hooks::use_message;
use ringscope_page::address::{EXPLORE, explores, with_tab, without_cluster};
use ringscope_page::history::snapshots::ago;
use ringscope_page::saving::Listed;
use ringscope_page::{data, text};

#[derive(Clone)]
enum Change {
    Refresh,
    Delete(String),
    Undo,
    /// Names the current branch.
    Rename(String),
}

#[autoprops]
#[component]
pub fn SavedList(listed: &Vec<Listed>) -> Html {
    let driver = &use_driver();
    let error = use_message();
    let failed = error.setter();
    let change = driver.on(move |driver, change: Change| {
        let (driver, failed) = (driver.clone(), failed.clone());
        wasm_bindgen_futures::spawn_local(async move {
            failed.set(apply(&driver, change).await.err().map(|it| it.message));
        });
    });
    let refresh = change.clone();
    use_effect_with((), move |()| refresh.emit(Change::Refresh));
    let deleted =
        use_store_value::<SavedClusters>().deleted.last().map(|(listed, _)| listed.summary.title());
    html! {
        <>
            <h2 id="saved-title" tabindex="-1">{ text!("Saved clusters") }</h2>
            <p class="hint">
                { text!("Each cluster that you change stays in this browser, also after a Reset. To move one \
                   elsewhere, take a snapshot, and export it under History.") }
            </p>
            if !listed.is_empty() || deleted.is_some() { { problem("saved-problem", error.as_ref()) } }
            if let Some(name) = deleted {
                <div class="undo" role="status">
                    <p>{ text!("Deleted: {name}", name) }</p>
                    <button type="button" id="undo-saved" onclick={change.reform(|_| Change::Undo)}>{ text!("Undo") }</button>
                </div>
            }
            <ul class="saved-list unmarked">{ for listed.iter().map(|it| row(it, listed, driver, &change)) }</ul>
        </>
    }
}

fn row(listed: &Listed, all: &[Listed], driver: &Handle, change: &Callback<Change>) -> Html {
    let (Listed { id, summary }, name) = (listed, listed.summary.title());
    let is_shown = Saving::of(driver).branch_of(id) == Some(driver.ask(cursor).branch);
    let has_sibling = all.iter().any(|it| it.is_sibling_of(listed));
    let traits = summary.traits().chain(has_sibling.then(|| text!("one tab's version")));
    let label = summary.name().map_or(text!("Name (optional)"), |_| text!("New name"));
    let (opened, deleted) = (id.clone(), id.clone());
    let onclick = driver.on_click(move |driver| open(&Saving::of(driver), Some(&opened)));
    html! {
        <li key={id.clone()} data-id={id.clone()} aria-current={is_shown.then_some("true")}>
            <div>
                <b>{ name.clone() }</b>
                <span class="hint">{ ago(js_sys::Date::now() as u64, summary.saved_ms) }</span>
                for words in traits { { " " }<span class="hint">{ "· " }{ words }</span> }
                if summary.name().is_some() { <p>{ summary.tables.join(", ") }</p> }
                if is_shown {
                    <input id="saved-name" aria-label={label} placeholder={label} maxlength="40"
                        onchange={change.reform(|event: Event| Change::Rename(event.target_unchecked_into::<HtmlInputElement>().value()))} />
                } else if !summary.last_command.is_empty() {
                    <code translate="no" title={text!("Last command")} lang="en">{ summary.last_command.clone() }</code>
                }
            </div>
            if !is_shown {
                <button type="button" class="small open" aria-label={text!("Open {name}", name)} {onclick}>{ text!("Open") }</button>
                <button type="button" class="small delete" aria-label={text!("Delete {name}", name)}
                    onclick={change.reform(move |_| Change::Delete(deleted.clone()))}>{ text!("Delete") }</button>
            } else if driver.ask(PageSession::is_guest) {
                <button type="button" class="small open" {onclick}>{ text!("Make it my cluster") }</button>
            } else {
                <span class="hint">{ text!("current") }</span>
            }
        </li>
    }
}

/// Loads the playground with the reader's own cluster. With an id, that cluster becomes their own.
pub fn open(saving: &Saving, id: Option<&str>) {
    id.into_iter().for_each(|id| saving.choose_own(id));
    let fragment = if explores(&platform::fragment()) { EXPLORE } else { "" };
    platform::load(&without_cluster(&platform::query()), &with_tab(fragment, data::ITEM));
}

async fn apply(driver: &Handle, change: Change) -> Result<()> {
    let (saving, clusters) = (Saving::of(driver), driver.local_store::<SavedClusters>());
    let database = saving.database().await?;
    match change {
        Change::Refresh => return Ok(saving.refresh().await?),
        Change::Rename(name) => {
            return driver.run(&Line::Branch { name: None, rename: Some(name) });
        }
        Change::Delete(id) => {
            if let Some((listed, bytes)) =
                database.read(&id).await?.filter(|(listed, _)| listed.id == id)
                && database.delete(&listed).await?
            {
                clusters.reduce_mut(|it| it.deleted.push((listed, bytes.into())));
                if let Some(branch) = saving.branch_of(&id) {
                    driver.change(|session| session.discard(branch));
                }
            }
        }
        Change::Undo => {
            let Some((mut listed, bytes)) = clusters.get().deleted.last().cloned() else {
                return Ok(());
            };
            listed.summary.saved_ms = js_sys::Date::now() as u64;
            database.write(&listed, 0, &bytes).await?;
            clusters.reduce_mut(|it| it.deleted.retain(|(other, _)| other.id != listed.id));
        }
    }
    // The button that had the focus is gone.
    platform::focus("saved-title");
    Ok(saving.refresh().await?)
}
