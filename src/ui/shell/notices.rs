//! Notices over the page. They take no space in the layout, so nothing moves when they appear or
//! disappear.

use crate::ui::driver::Handle;
use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;
use yew_autoprops::autoprops;
use yewdux::{Dispatch, Store};

use super::app::Page;
use crate::travel::BranchId;
use crate::ui::history::SnapshotNotice;
use crate::ui::share::LinkRemark;
use crate::ui::widgets::fields::edit;
use crate::ui::widgets::hooks::{use_flag, use_window_event};
use crate::ui::{platform, saving};
use ringscope_page::address::Panel;
use ringscope_page::history::fork::newest_fork;
use ringscope_page::session::{Action, PageSession};
use ringscope_page::text;

/// How long a toast stays, in seconds.
const TOAST_S: u32 = 10;

pub fn notices(page: &Page) -> Html {
    let toast =
        [snapshot, undo, fork, remark, unsaved_embed].into_iter().find_map(|toast| toast(page));
    html! {
        <div class="notices">
            { mistakes(page) }
            { replay(page) }
            { saving::warning(&page.driver) }
            <div role="status">{ for toast }</div>
            <GuessedEncoding />
            <NewVersion />
            <p class="aloud" aria-live="polite" id="announcement">{ page.view.announcement.clone() }</p>
        </div>
    }
}

/// Errors in the address.
fn mistakes(page: &Page) -> Html {
    let mistakes = &page.layout.mistakes;
    if mistakes.is_empty() {
        return Html::default();
    }
    let dismiss = edit(mistakes, |mistakes, _| mistakes.clear());
    html! {
        <div class="note" role="alert" id="address-mistakes">
            <div>{ for mistakes.iter().map(|mistake| html! { <p>{ mistake.clone() }</p> }) }</div>
            <button class="icon" aria-label={text!("Dismiss")} onclick={dismiss}>{ "✕" }</button>
        </div>
    }
}

/// The sign of a replay, with its way back. The panel Why? has its own.
fn replay(page: &Page) -> Html {
    let Some(change) = page.view.replayed_change.as_ref().filter(|_| !page.layout.explains())
    else {
        return Html::default();
    };
    html! {
        <div class="note" id="replay-notice">
            <p>{ text!("This branch is a replay with one change: {change}.", change) }</p>
            <button id="leave-replay" onclick={page.driver.performs(Action::LeaveReplay)}>{ text!("Back to your branch") }</button>
        </div>
    }
}

/// Says how a file was read whose encoding is a guess.
#[component]
fn GuessedEncoding() -> Html {
    let guess = use_state(platform::take_guess);
    let (shown, dismissed) = (guess.setter(), guess.setter());
    use_window_event(
        platform::GUESSED,
        Callback::from(move |()| shown.set(platform::take_guess())),
    );
    html! {
        if let Some(words) = (*guess).clone() {
            <div class="note" role="status" id="encoding-guess">
                <p>{ words }</p>
                <button class="icon" aria-label={text!("Dismiss")} onclick={move |_| dismissed.set(None)}>{ "✕" }</button>
            </div>
        }
    }
}

/// The offer to undo a change of cluster.
fn undo(page: &Page) -> Option<Html> {
    let driver = page.view.offers_undo.then(|| page.driver.clone())?;
    let (words, label, action) = match driver.ask(PageSession::has_replaced_own) {
        true => (
            text!("This example has its own cluster."),
            text!("Back to my cluster"),
            Action::ReturnToOwn,
        ),
        false if saving::has_work(&driver) => (
            text!("This is a new cluster. Your work is under Saved clusters."),
            text!("Undo"),
            Action::BringBack,
        ),
        false => (
            text!("This is a new cluster. The previous one is kept in History."),
            text!("Undo"),
            Action::BringBack,
        ),
    };
    Some(toast(
        "new-cluster-notice",
        words.to_owned(),
        Some(("bring-back", label.to_owned(), driver.performs(action))),
        Callback::from(move |()| driver.perform(Action::OfferUndo(false))),
    ))
}

/// What a button for snapshots in the header has done.
fn snapshot(page: &Page) -> Option<Html> {
    let notice = page.driver.store::<SnapshotNotice>();
    let (mut words, has_replaced) = (notice.get().words.clone()?, notice.get().has_replaced);
    let close = notice.set_callback(|()| SnapshotNotice::default());
    let Some(title) = page.driver.ask(PageSession::replaced_title).filter(|_| has_replaced) else {
        return Some(toast("snapshot-notice", words, None, close));
    };
    words =
        words + " " + &text!("History keeps the previous cluster as the branch “{title}”.", title);
    let closed = close.clone();
    let back = page.driver.on_click(move |driver| {
        driver.perform(Action::BringBack);
        closed.emit(());
    });
    Some(toast(
        "restore-notice",
        words,
        Some(("bring-back", text!("Undo").to_owned(), back)),
        close,
    ))
}

/// The notices that the reader has seen.
#[derive(Clone, Default, PartialEq, Store)]
struct Known {
    /// Whether they have closed the notice that an embed saves nothing.
    is_unsaved: bool,
    /// The newest branch that they know of.
    fork: Option<BranchId>,
}

fn known(driver: &Handle) -> Dispatch<Known> {
    // A branch that the script of the address has started is no change by the user.
    let fork = || driver.ask(newest_fork).map(|fork| fork.branch);
    driver.init_store(|| Known { is_unsaved: false, fork: fork() });
    driver.store()
}

/// The notice at the first change of an embedded cluster.
fn unsaved_embed(page: &Page) -> Option<Html> {
    let (known, driver) = (known(&page.driver), &page.driver);
    let is_changed = driver.ask(|session: &PageSession| session.edited_branches().next().is_some());
    let is_due =
        is_changed && !known.get().is_unsaved && page.view.live.is_none() && !page.layout.is_task();
    (is_due && saving::is_embedded()).then_some(())?;
    let close = known.reduce_mut_callback(|it| it.is_unsaved = true);
    let mut words = text!("This embedded cluster does not save your changes.").to_owned();
    if page.layout.shows(Panel::Snapshots) {
        words = words + " " + text!("To keep them, take a snapshot under History.");
    }
    Some(toast("frame-unsaved", words, None, close))
}

/// The notice that a change in the past has started a branch, with the way back.
fn fork(page: &Page) -> Option<Html> {
    let known = known(&page.driver);
    let fork = page.driver.ask(newest_fork).filter(|fork| Some(fork.branch) > known.get().fork)?;
    let branch = fork.branch;
    let close = known.reduce_mut_callback(move |it| it.fork = Some(branch));
    // A replay has its own way back.
    if page.layout.explains() || page.view.replayed_change.is_some() {
        close.emit(());
        return None;
    }
    let (parent, from) = fork.from;
    let (driver, closed) = (page.driver.clone(), close.clone());
    let back = Callback::from(move |_| {
        driver.perform(Action::SwitchBranch(parent));
        closed.emit(());
    });
    Some(toast(
        "new-branch-notice",
        text!("This change in the past started the new branch {name}.", name = fork.name),
        Some(("leave-branch", text!("Back to {name}", name = from), back)),
        close,
    ))
}

/// The remark on the run that the page has opened with.
fn remark(page: &Page) -> Option<Html> {
    let remark = page.driver.store::<LinkRemark>();
    let (words, close) = (remark.get().0.clone()?, remark.set_callback(|()| LinkRemark(None)));
    Some(toast("link-remark", words, None, close))
}

/// The id, the label and the handler of a button.
type Button = (&'static str, String, Callback<MouseEvent>);

fn toast(id: &'static str, words: String, button: Option<Button>, close: Callback<()>) -> Html {
    let key = words.clone();
    html! { <Toast {key} {id} {words} {button} {close} /> }
}

/// A notice that closes with the user's next action, or after some seconds.
#[autoprops]
#[component]
fn Toast(id: &'static str, words: &String, button: &Option<Button>, close: &Callback<()>) -> Html {
    let element = use_node_ref();
    let (shown, closing) = (element.clone(), close.clone());
    use_effect_with((), move |()| {
        let listeners = ["click", "keydown"].map(|event| on(event, &closing));
        wasm_bindgen_futures::spawn_local(close_later(shown, closing));
        move || drop(listeners)
    });
    html! {
        <div class="note toast" {id} ref={element}>
            <p>{ words.clone() }</p>
            if let Some((id, label, onclick)) = button.clone() { <button {id} {onclick}>{ label }</button> }
            <button class="icon" aria-label={text!("Dismiss")} onclick={close.reform(|_| ())}>{ "✕" }</button>
        </div>
    }
}

/// Closes a toast after [`TOAST_S`] seconds in which it had neither the pointer nor the focus.
async fn close_later(toast: NodeRef, close: Callback<()>) {
    let mut seconds = 0;
    while let Some(toast) = toast.cast::<Element>().filter(|toast| toast.is_connected()) {
        let is_held = toast.matches(":hover, :focus-within").unwrap_or(false);
        seconds = if is_held { 0 } else { seconds + 1 };
        if seconds > TOAST_S {
            return close.emit(());
        }
        platform::pause(1_000).await;
    }
}

/// Closes a toast at an event outside of it, before the event can open the next one. The keys that
/// lead to its buttons do not close it.
fn on(event: &'static str, close: &Callback<()>) -> EventListener {
    let (close, options) = (close.clone(), EventListenerOptions::run_in_capture_phase());
    EventListener::new_with_options(&platform::window(), event, options, move |event| {
        let key = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key);
        match key.as_deref() {
            Some("Tab" | "Shift" | "Alt" | "Control" | "Meta") => {}
            Some("Escape") => close.emit(()),
            _ if platform::closest(event, ".toast").is_some() => {}
            _ => close.emit(()),
        }
    })
}

/// The notice that a new version of the page is available. The version is used only after the user
/// agrees. `www/offline.js` fetches it and reloads the page.
#[component]
pub fn NewVersion() -> Html {
    let is_available = use_flag(false);
    use_window_event("new-version", edit(&is_available, |it, ()| *it = true));
    if !*is_available {
        return Html::default();
    }
    let dismiss = move |_| is_available.set(false);
    html! {
        <div class="note" role="status" id="new-version">
            <p>
                { text!("A new version of Ringscope is available. Updating reloads the page.") }
            </p>
            <button onclick={|_| platform::tell("take-version")}>{ text!("Update") }</button>
            <button class="icon" aria-label={text!("Not now")} onclick={dismiss}>{ "✕" }</button>
        </div>
    }
}
