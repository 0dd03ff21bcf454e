//! Shown when the storage has no room for a new snapshot. The snapshot waits in memory until the
//! reader deletes others, exports it or discards it.

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::Report;
use crate::ui::driver::{Handle, Service, use_driver};
use crate::ui::history::snapshots::Snapshots;
use crate::ui::platform;
use crate::ui::widgets::fields::edit;
use ringscope_page::history::snapshots::{
    Keeper, Listed, SnapshotEntry, UnsavedSnapshot, ago, choose_to_delete,
};
use ringscope_page::text;

#[autoprops]
#[component]
pub fn Full(homeless: &UnsavedSnapshot, listed: &Listed, report: &Report) -> Html {
    let driver = &use_driver();
    let lacks = homeless.lacks;
    let chosen = use_state(|| choose_to_delete(&listed.entries, lacks).unwrap_or_default());
    let is_chosen = |entry: &&SnapshotEntry| chosen.contains(&entry.id);
    // Oldest first, which is the order of deletion.
    let going: Vec<&SnapshotEntry> = listed.entries.iter().rev().filter(is_chosen).collect();
    let freed: usize = going.iter().map(|entry| entry.units).sum();
    let doing = |act: fn(&Handle, &SnapshotEntry, &[String]) -> Result<String, String>| {
        let ids: Vec<String> = going.iter().map(|entry| entry.id.clone()).collect();
        let (entry, driver, report) = (homeless.entry.clone(), driver.clone(), report.clone());
        move |_: MouseEvent| report.emit(act(&driver, &entry, &ids))
    };
    let make_room = doing(|driver, entry, ids| {
        let done = Snapshots::of(driver).change(|keeper| keeper.make_room(ids)).map(|()| {
            platform::focus("take");
            text!("Snapshot “{name}” saved.", name = entry.name)
        });
        done.map_err(|error| {
            text!("Snapshot not saved: {error}. No snapshots were deleted.", error = error.message)
        })
    });
    let save = doing(|driver, entry, _| {
        let saved = Snapshots::of(driver).export_snapshot(entry).map_err(|error| error.message)?;
        Ok(text!(
            "Exported as {saved}. Check that the file was downloaded, then discard the snapshot \
             here.",
            saved
        ))
    });
    let restore = doing(|driver, entry, _| {
        Snapshots::of(driver).restore_for_reader(entry).map_err(|error| error.message)
    });
    let let_go = doing(|driver, _, _| {
        Snapshots::of(driver).change(Keeper::let_go);
        Ok(String::new())
    });
    let entry = &homeless.entry;
    html! {
        <section class="full" id="storage-full" aria-labelledby="full-title">
            <h3 id="full-title">{ text!("Not enough storage for “{name}”", name = entry.name) }</h3>
            <p role="alert">{ why(homeless, listed) }</p>
            { choices(listed, &chosen) }
            <div class="buttons">
                <button id="make-room" class="primary" disabled={freed < lacks} onclick={make_room}>
                    { match going.is_empty() {
                        true => text!("Try again"),
                        false => text!("Delete selected and save new snapshot"),
                    } }
                </button>
                <button id="save-instead" onclick={save}>{ text!("Export to a file instead") }</button>
                <button id="restore-waiting" onclick={restore}>{ text!("Restore") }</button>
                <button id="let-go" onclick={let_go}>{ text!("Discard snapshot") }</button>
            </div>
            if freed < lacks && !listed.entries.is_empty() {
                <p class="hint">{ text!("Still needed: {share} of the storage.", share = listed.room.unwrap_or_default().percent(lacks - freed)) }</p>
            }
            if homeless.behind > 0 {
                <p class="hint">{ text!("Other unsaved snapshots: {count}", count = homeless.behind) }</p>
            }
        </section>
    }
}

/// Explains why there is no room, with percentages of the storage.
fn why(homeless: &UnsavedSnapshot, listed: &Listed) -> String {
    let Some(room) = listed.room else { return homeless.why.clone() };
    let free = room.limit.saturating_sub(room.used);
    let mut text = match homeless.lacks {
        0 => text!("Snapshot not saved: {why}.", why = homeless.why),
        lacks if room.percent(free + lacks) == room.percent(free) => text!(
            "The browser storage for this site is full. The snapshot stays in memory until you close this tab."
        )
        .to_owned(),
        lacks => text!(
            "The snapshot needs {needed} of the browser storage for this site, but only {free} is \
             free. It stays in memory until you close this tab.",
            needed = room.percent(free + lacks),
            free = room.percent(free)
        ),
    };
    let others = room.used.saturating_sub(room.ours);
    if others > room.ours {
        let others = room.percent(others);
        text.push(' ');
        text += &text!(
            "Other data from this site uses {others}. Ringscope does not change it.",
            others
        );
    }
    if homeless.lacks > room.ours {
        text.push(' ');
        text += text!(
            "Deleting all snapshots would not free enough storage. Export this one to a file \
             instead."
        );
    }
    text
}

/// Choice of the snapshots to delete.
fn choices(listed: &Listed, chosen: &UseStateHandle<Vec<String>>) -> Html {
    let (entries, room) = (&listed.entries, listed.room.unwrap_or_default());
    let choice = |entry: &SnapshotEntry| {
        let checked = chosen.contains(&entry.id);
        let id = entry.id.clone();
        let onchange = edit(chosen, move |ids, _| {
            ids.retain(|other| *other != id);
            ids.extend((!checked).then(|| id.clone()));
        });
        html! {
            <label class="check" key={entry.id.clone()}>
                <input type="checkbox" {checked} {onchange} />
                <span>{ entry.name.clone() }</span>
                <span class="hint">
                    { format!("{}, {}", room.percent(entry.units),
                        ago(js_sys::Date::now() as u64, entry.taken_ms)) }
                </span>
            </label>
        }
    };
    if entries.is_empty() {
        return Html::default();
    }
    html! {
        <fieldset><legend>{ text!("Delete") }</legend>{ for entries.iter().rev().map(choice) }</fieldset>
    }
}
