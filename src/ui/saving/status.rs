//! Says whether the reader's work is saved: in the header, and by a warning if it is not.

use yew::prelude::*;
use yew_autoprops::autoprops;
use yewdux::use_store_value;

use super::list::{SavedList, open};
use super::own;
use super::state::{SavedClusters, Saving, Warnings};
use crate::base::Error;
use crate::ui::driver::{Handle, Service, use_driver};
use crate::ui::platform;
use crate::ui::views::Views;
use crate::ui::widgets::hooks::use_flag;
use crate::ui::widgets::popovers;
use ringscope_page::address::Destination;
use ringscope_page::learn::{CHALLENGES, LESSONS};
use ringscope_page::session::{Action, PageSession};
use ringscope_page::{data, text};

const POPOVER: &str = "saved";

#[derive(Clone, Copy, PartialEq)]
enum State {
    /// The cluster on the screen has no work of the reader.
    Unchanged,
    Saving,
    Saved,
    Refused,
}

impl State {
    fn of(driver: &Handle) -> Self {
        let is_behind = !Saving::of(driver).unsaved().is_empty();
        let is_work = driver.ask(|session: &PageSession| {
            session.edited_branches().any(|it| it.id == session.history().branch().id)
        });
        match (is_behind, is_work) {
            (false, true) => Self::Saved,
            _ if driver.get::<Warnings>().refusal.is_some() => Self::Refused,
            (true, true) => Self::Saving,
            (_, false) => Self::Unchanged,
        }
    }
}

pub fn status(driver: &Handle) -> Html {
    let is_guest = driver.ask(PageSession::is_guest);
    html! {
        <div class="saving">
            if is_guest { { way_back(driver) } }
            <Status shown={(State::of(driver), is_guest)} />
        </div>
    }
}

/// A page that has opened with a link loads again to show the reader's own cluster.
fn way_back(driver: &Handle) -> Html {
    let is_here = driver.ask(PageSession::own_branch).is_some();
    let id = own::id().unwrap_or_default();
    let is_elsewhere = || own::may_be_saved() && Saving::of(driver).branch_of(&id).is_none();
    if !(is_here || is_elsewhere()) {
        return Html::default();
    }
    let onclick = driver.on_click(move |driver| {
        if !is_here {
            return open(&Saving::of(driver), None);
        }
        driver.perform(Action::ReturnToOwn);
        Views::of(driver).choose(None);
        if driver.open_in(LESSONS).or(driver.open_in(CHALLENGES)).is_some() {
            driver.open(Destination::Tab(data::ITEM));
        }
        platform::focus("logo");
    });
    html! { <button type="button" id="to-own" {onclick}>{ text!("Back to my cluster") }</button> }
}

/// `shown` changes with the page. A write that ends draws only this component again.
#[autoprops]
#[component]
fn Status(shown: &(State, bool)) -> Html {
    let driver = &use_driver();
    let (clusters, is_open) = (use_store_value::<SavedClusters>(), use_flag(false));
    let (state, count) = (State::of(driver), clusters.listed.len());
    let saved = if shown.1 { text!("Saved as a copy") } else { text!("Saved in this browser") };
    let (name, [long, short]) = match state {
        State::Unchanged if count == 0 && !*is_open => return Html::default(),
        State::Unchanged => ("unchanged", [text!("Saved clusters"), text!("Clusters")]),
        State::Saving => ("saving", [saved, text!("Saved")]),
        State::Saved => ("saved", [saved, text!("Saved")]),
        State::Refused => ("refused", [text!("Not saved"); 2]),
    };
    let named =
        Saving::of(driver).shown().and_then(|it| Some(format!("{} · ", it.summary.name()?)));
    let toggled = is_open.setter();
    let ontoggle = move |event: Event| {
        toggled.set(event.target_unchecked_into::<web_sys::Element>().has_attribute("open"));
    };
    html! {
        <details class="popover saved" id={POPOVER} data-state={name} {ontoggle}>
            <summary title={text!("Saved clusters")}>
                <span class="saved-words">
                    <span><span class="is-long">{ named }{ long }</span><span class="is-short">{ short }</span></span>
                    <span>{ text!("Saving…") }</span>
                </span>
                if count > 1 || state == State::Unchanged { <span class="saved-count">{ count }</span> }
            </summary>
            <div class="sheet">
                if state == State::Refused { <div class="problem unsaved">{ refusal(driver) }</div> }
                if *is_open { <SavedList listed={clusters.listed.clone()} /> }
            </div>
        </details>
    }
}

/// Leads from the branches of this visit to those of earlier ones.
#[component]
pub fn Earlier() -> Html {
    let (saving, clusters) = (Saving::of(&use_driver()), use_store_value::<SavedClusters>());
    let count = clusters.listed.iter().filter(|it| saving.branch_of(&it.id).is_none()).count();
    html! {
        if count > 0 {
            <button type="button" id="earlier-branches" onclick={|_| popovers::open_by_id(POPOVER)}>
                { text!("Show other saved clusters and branches ({count})", count) }
            </button>
        }
    }
}

pub fn warning(driver: &Handle) -> Html {
    let (saving, warnings) = (Saving::of(driver), driver.get::<Warnings>());
    let dismiss = |note: fn(&mut Warnings)| driver.store().reduce_mut_callback(note);
    let close = |onclick: Callback<MouseEvent>| {
        html! { <button class="icon" aria-label={text!("Dismiss")} {onclick}>{ "✕" }</button> }
    };
    if warnings.refusal.is_some() && !warnings.is_dismissed && !saving.unsaved().is_empty() {
        return html! {
            <div class="note" role="alert" id="cluster-unsaved">
                <div class="unsaved">{ refusal(driver) }</div>{ close(dismiss(|it| it.is_dismissed = true)) }
            </div>
        };
    }
    if let Some(id) = warnings.copy.clone() {
        let onclick = driver.on_click(move |driver| open(&Saving::of(driver), Some(&id)));
        return html! {
            <div class="note" role="status" id="cluster-copy">
                <p>{ text!("This is the link as it was shared. Your earlier changes are saved as a copy.") }</p>
                <button type="button" {onclick}>{ text!("Open the copy") }</button>{ close(dismiss(|it| it.copy = None)) }
            </div>
        };
    }
    if !warnings.has_sibling {
        return Html::default();
    }
    let seen = dismiss(|it| it.has_sibling = false);
    let show = seen.reform(|event| {
        popovers::open_by_id(POPOVER);
        event
    });
    html! {
        <div class="note" role="status" id="cluster-sibling">
            <p>{ text!("Another tab has changed this cluster too. Both versions are saved.") }</p>
            <button type="button" onclick={show}>{ text!("Show both") }</button>{ close(seen) }
        </div>
    }
}

/// Says why nothing is saved, and offers the file.
fn refusal(driver: &Handle) -> Html {
    let why =
        driver.get::<Warnings>().refusal.map_or_else(String::new, |it| Error::from(it).message);
    html! {
        <>
            <p>{ text!("Your cluster is not saved: {why}. Your changes are lost when this tab closes.", why) }</p>
            <button type="button" class="save-cluster" onclick={driver.on_click(save_files)}>{ text!("Save as a file") }</button>
            <p class="hint">{ text!("To continue later, open the file under Share → Import.") }</p>
        </>
    }
}

/// Saves the end of each unsaved branch as a snapshot, or else that of the current one.
fn save_files(driver: &Handle) {
    let unsaved = Saving::of(driver).unsaved();
    driver.change(|session| {
        let shown = session.history().branch().id;
        for branch in if unsaved.is_empty() { vec![shown] } else { unsaved } {
            session.go_to_end(branch);
            let title = format!("cluster {}", session.history().branch().name);
            let name = platform::file_name(&title, "ringscope");
            let _ = platform::save_file(&name, &session.world().snapshot());
        }
        session.change_over_to(shown);
    });
}
