//! Snapshots in the page's header: one click takes one, and two restore one.

use yew::prelude::*;

use super::Snapshots;
use crate::ui::driver::{Handle, Service};
use crate::ui::history::SnapshotNotice;
use crate::ui::widgets::hooks::use_flag;
use crate::ui::widgets::{PanelProps, popovers, use_panel};
use ringscope_page::address::Destination;
use ringscope_page::history::SNAPSHOTS;
use ringscope_page::history::snapshots::{SnapshotEntry, ago};
use ringscope_page::text;
use ringscope_page::text::counts;

/// Number of snapshots that are listed. The tab has all.
const LISTED: usize = 5;

#[component]
pub fn InHeader(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let (driver, is_open) = (&panel.driver, use_flag(false));
    let entries = &Snapshots::of(driver).state().listed.entries;
    let toggled = is_open.setter();
    let ontoggle = move |event: Event| {
        toggled.set(event.target_unchecked_into::<web_sys::Element>().has_attribute("open"));
    };
    let button = |id: &'static str, class: &'static str, label: &'static str, act: fn(&Handle)| {
        html! { <button type="button" {id} {class} onclick={driver.on_click(act)}>{ label }</button> }
    };
    html! {
        <>
            <details class={classes!("popover", entries.is_empty().then_some("is-empty"))} id="latest-snapshots" {ontoggle}>
                <summary title={text!("Snapshots")}>
                    <svg viewBox="0 0 20 20" aria-hidden="true"><path d="M2.5 6h3.5l1.5-2h5L14 6h3.5v10h-15zM7 10.5a3 3 0 1 0 6 0a3 3 0 1 0-6 0" /></svg>
                    <span>{ text!("Snapshots") }</span>
                    if !entries.is_empty() { <span class="saved-count">{ entries.len() }</span> }
                </summary>
                if *is_open {
                    <div class="sheet">
                        { button("snapshot-here", "primary", text!("Take snapshot"), take) }
                        <ul class="saved-list unmarked">{ for entries.iter().take(LISTED).map(|it| row(it, driver)) }</ul>
                        { button("all-snapshots", "link", text!("Rename, export or import snapshots"), open_tab) }
                    </div>
                }
            </details>
            { button("snapshot-now", "ghost is-roomy", text!("Take snapshot"), take) }
        </>
    }
}

fn row(entry: &SnapshotEntry, driver: &Handle) -> Html {
    let (name, restored) = (&entry.name, entry.clone());
    let onclick = driver.on_click(move |driver| {
        popovers::escape_all();
        match Snapshots::of(driver).restore_for_reader(&restored) {
            Ok(words) => SnapshotNotice::show(driver, words, true),
            Err(error) => SnapshotNotice::show(driver, error.message, false),
        }
    });
    let age = ago(js_sys::Date::now() as u64, entry.taken_ms);
    html! {
        <li key={entry.id.clone()}>
            <div><b>{ name }</b><p class="hint">{ format!("{} · {age}", counts::items(entry.about.items)) }</p></div>
            <button type="button" class="small" aria-label={text!("Restore {name}", name)} {onclick}>{ text!("Restore") }</button>
        </li>
    }
}

fn take(driver: &Handle) {
    popovers::escape_all();
    let snapshots = Snapshots::of(driver);
    match snapshots.take_snapshot("") {
        Ok(entry) if snapshots.state().listed.notice.is_none() => {
            SnapshotNotice::show(
                driver,
                text!("Snapshot “{name}” saved.", name = entry.name),
                false,
            );
        }
        // The tab says why the snapshot is only in memory, and what to do.
        _ => open_tab(driver),
    }
}

fn open_tab(driver: &Handle) {
    popovers::escape_all();
    driver.open(Destination::Tab(SNAPSHOTS));
}
