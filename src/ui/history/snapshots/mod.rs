//! The Snapshots tab: take, rename, restore, delete, schedule, import and export snapshots.
//!
//! No action asks for confirmation, because each can be undone in the same place.

mod full;
mod header;
mod row;
mod schedule;
mod store;

use gloo::file::File;
use gloo::timers::callback::Interval;
use yew::prelude::*;

use crate::ui::driver::{Handle, Service};
use crate::ui::platform;
use crate::ui::widgets::fields::{chosen_files, problem, typed};
use crate::ui::widgets::hooks::{use_message, use_text};
use crate::ui::widgets::{PanelProps, use_panel};
use full::Full;
pub use header::InHeader;
use ringscope_page::history::snapshots::{Keeper, Listed, SnapshotsState, ago};
use ringscope_page::session::{Action, PageSession};
use ringscope_page::text;
use row::SnapshotRow;
use schedule::ScheduleForm;
pub use store::MAX_BYTES;
pub use store::Snapshots;

/// Maximum size of a snapshot file in bytes. A larger file is refused before it is read.
const LARGEST_FILE: u64 = 64 << 20;

/// How often the ages of snapshots are updated, in milliseconds.
const TICK_MS: u32 = 20_000;

/// Called with the message about an action that succeeded, or with its error.
type Report = Callback<Result<String, String>>;

#[component]
pub fn SnapshotsPanel(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let name = use_text("");
    let (result, error) = (use_text(""), use_message());
    let report = {
        let (result, error) = (result.clone(), error.clone());
        Callback::from(move |done: Result<String, String>| {
            result.set(done.as_ref().ok().cloned().unwrap_or_default());
            error.set(done.err());
        })
    };
    let take = {
        let (driver, name, report) = (panel.driver.clone(), name.clone(), report.clone());
        Callback::from(move |_: SubmitEvent| {
            // Without room for it, the snapshot waits in memory. The section for that reports it.
            let taken = Snapshots::of(&driver).take_snapshot(&name);
            name.set(String::new());
            report.emit(Ok(taken.map_or(String::new(), |entry| {
                text!("Snapshot “{name}” saved.", name = entry.name)
            })));
        })
    };
    let driver = &panel.driver;
    let shelf = &Snapshots::of(driver).state();
    let now_ms = use_clock(!panel.is_hidden && !shelf.listed.entries.is_empty());
    use_effect_with(shelf.deleted.clone(), |deleted| {
        // The button that had the focus is gone: move the focus to the one that undoes the
        // deletion.
        if deleted.is_some() {
            platform::focus("undo-delete");
        }
    });
    html! {
        <>
            { notice(&shelf.listed) }
            <form class="take" onsubmit={take}>
                <button id="take" type="submit" class="primary">{ text!("Take snapshot") }</button>
                <label>{ text!("Name (optional)") }
                    <input id="snapshot-name" value={(*name).clone()} oninput={typed(&name)}
                        placeholder={text!("e.g. before crash")} maxlength="80" />
                </label>
            </form>
            { problem("snapshot-problem", error.as_ref()) }
            <p class="hint" role="status" id="snapshot-told">{ (*result).clone() }</p>
            { undo(shelf, driver, &report) }
            if let Some(homeless) = &shelf.homeless {
                <Full key={homeless.entry.id.clone()} homeless={homeless.clone()}
                    listed={shelf.listed.clone()} report={report.clone()} />
            }
            { list(shelf, now_ms, &report) }
            { room(&shelf.listed) }
            <ScheduleForm schedule={shelf.schedule.clone()} />
            <div class="buttons">{ import(driver, report) }</div>
        </>
    }
}

/// Shows a warning about the storage, if there is one.
fn notice(listed: &Listed) -> Html {
    let words = match &listed.notice {
        Some(notice) => notice.clone(),
        None if platform::is_in_foreign_page() => {
            let apart = text!(
                "This page is embedded in another site. Snapshots saved here are available only on \
                 that site. To use one elsewhere, export it to a file."
            );
            apart.to_owned()
        }
        None => return Html::default(),
    };
    html! { <p class="notice" id="storage-notice">{ words }</p> }
}

/// Returns the date, for the ages of snapshots. While `ticks` is true, the panel follows it.
#[hook]
fn use_clock(ticks: bool) -> u64 {
    let last_tick = use_state(|| 0.0).setter();
    use_effect_with(ticks, move |ticks| {
        let ticker =
            ticks.then(|| Interval::new(TICK_MS, move || last_tick.set(js_sys::Date::now())));
        move || drop(ticker)
    });
    js_sys::Date::now() as u64
}

/// Shows the last deletion and the last restore, with buttons that undo them.
fn undo(shelf: &SnapshotsState, driver: &Handle, report: &Report) -> Html {
    let go_back = {
        let (driver, report) = (driver.clone(), report.clone());
        move |_: MouseEvent| {
            driver.perform(Action::BringBack);
            report.emit(Ok(text!("Returned to the previous cluster.").to_owned()));
        }
    };
    let put_back = {
        let (driver, report) = (driver.clone(), report.clone());
        move |_: MouseEvent| {
            platform::focus("take");
            let done = Snapshots::of(&driver)
                .change(Keeper::put_back)
                .map(|()| text!("Deletion undone.").to_owned());
            report.emit(Ok(done.unwrap_or_default()));
        }
    };
    html! {
        <>
            if let Some(name) = &shelf.deleted {
                <div class="undo">
                    <p>{ text!("Snapshot “{name}” deleted.", name) }</p>
                    <button id="undo-delete" aria-label={text!("Undo deletion of “{name}”", name)}
                        onclick={put_back}>{ text!("Undo") }</button>
                </div>
            }
            if let Some(title) = driver.ask(PageSession::replaced_title) {
                <div class="undo">
                    <p>{ text!("History keeps the previous cluster as the branch “{title}”.", title) }</p>
                    <button id="undo-restore" aria-label={text!("Undo: return to “{title}”", title)}
                        onclick={go_back}>{ text!("Undo") }</button>
                </div>
            }
        </>
    }
}

fn list(shelf: &SnapshotsState, now_ms: u64, report: &Report) -> Html {
    let entries = &shelf.listed.entries;
    if entries.is_empty() {
        return html! {
            <p class="hint" id="no-snapshots">
                { text!("No snapshots yet. A snapshot saves the whole cluster, including messages \
                   in transit, so that you can restore it later.") }
            </p>
        };
    }
    let rows = entries.iter().map(|entry| {
        html! {
            <SnapshotRow key={entry.id.clone()} entry={entry.clone()}
                ago={ago(now_ms, entry.taken_ms)}
                report={report.clone()} />
        }
    });
    html! { <ol class="snapshots unmarked">{ for rows }</ol> }
}

/// Shows how full the storage is, once it is half full, and snapshots that cannot be read.
fn room(listed: &Listed) -> Html {
    let used =
        listed.room.filter(|room| room.used >= room.limit / 2).map(|room| room.percent(room.used));
    html! {
        <>
            if let Some(used) = used {
                <p class="hint" id="storage-room">
                    { text!("Browser storage for this site: {used} used.", used) }
                </p>
            }
            if !listed.strangers.is_empty() {
                <p class="hint" id="storage-strangers">
                    { text!("Unreadable snapshots in the browser storage (left unchanged): {names}",
                        names = listed.strangers.join(", ")) }
                </p>
            }
        </>
    }
}

/// A button that imports a snapshot from a file.
fn import(driver: &Handle, report: Report) -> Html {
    let import = driver.on(move |driver, event| {
        let Some(file) = chosen_files(&event).pop() else { return };
        let (driver, report) = (driver.clone(), report.clone());
        wasm_bindgen_futures::spawn_local(async move { report.emit(read(&driver, file).await) });
    });
    html! {
        <label class="button">
            { text!("Import snapshot") }
            <input id="import" type="file" accept=".ringscope" onchange={import} />
        </label>
    }
}

/// Adds the snapshot in a file to the list.
async fn read(driver: &Handle, file: File) -> Result<String, String> {
    let name = file.name();
    if file.size() > LARGEST_FILE {
        return Err(text!(
            "{name} is too large: choose a snapshot file (.ringscope) of at most 64 MB",
            name
        ));
    }
    let bytes = platform::bytes_of(file.as_ref()).await;
    let bytes =
        bytes.ok_or_else(|| text!("{name} could not be read: select the file again", name))?;
    let imported = Snapshots::of(driver).import_snapshot(&name, &bytes);
    let notice = imported.map_err(|error| error.message)?.unwrap_or_default();
    Ok(text!("Imported {name}. Click Restore to load it. {notice}", name, notice))
}
