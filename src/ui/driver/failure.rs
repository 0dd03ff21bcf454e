//! The failure page, which is shown after a panic, with the command history.
//!
//! A panic leaves the session in an unknown state, and possibly borrowed. So the commands of the run
//! are copied here after every change, and the failure page uses only this copy.

use std::cell::{Cell, RefCell};

use crate::scenario;
use crate::sim::RunLog;
use crate::travel::BranchId;
use crate::ui::platform;
use ringscope_page::session::PageSession;
use ringscope_page::text;

/// The key in the storage of the tab that tells the next load of the page about a panic.
const NOTE: &str = "ringscope/failed";

struct Mirror {
    branch: BranchId,
    head: String,
    steps: RunLog,
}

thread_local! {
    /// Figures in another page have no failure page.
    static IS_INSTALLED: Cell<bool> = const { Cell::new(false) };
    static SHOWN: Cell<bool> = const { Cell::new(false) };
    static MIRROR: RefCell<Mirror> =
        const { RefCell::new(Mirror { branch: BranchId(0), head: String::new(), steps: RunLog::new() }) };
}

/// Copies the new commands of the session's run.
pub fn mirror(session: &PageSession) {
    // The door's cluster is no part of the reader's run.
    if !IS_INSTALLED.get() || session.is_plain {
        return;
    }
    MIRROR.with_borrow_mut(|mirror| {
        let branch = session.history().branch().id;
        if mirror.branch != branch || mirror.head.is_empty() {
            let head = scenario::log_head(session.world());
            *mirror = Mirror { branch, head, steps: RunLog::new() };
        }
        mirror.steps.extend(session.run_since(mirror.steps.len()));
    });
}

/// Shows the failure page after any panic from now on.
pub fn install() {
    IS_INSTALLED.set(true);
    // Yew installs its own hook if it is given none.
    yew::set_custom_panic_hook(Box::new(|info| {
        // Later panics may be consequences of the first one, so only the first is shown.
        if SHOWN.replace(true) {
            return;
        }
        web_sys::console::error_1(&info.to_string().into());
        let _ = platform::tab_entry(NOTE, "").map(|(storage, key)| storage.set_item(&key, ""));
        show(&info.to_string());
    }));
}

/// Whether there was a panic. The session must then be left alone.
pub fn is_shown() -> bool {
    SHOWN.get()
}

/// Whether the previous load of the page in this tab has ended in a panic.
pub fn take_note() -> bool {
    let Some((storage, key)) = platform::tab_entry(NOTE, "") else { return false };
    matches!(storage.get_item(&key), Ok(Some(_))) && storage.remove_item(&key).is_ok()
}

/// Panics, to test the failure page. Call `wasmBindings.fail_on_purpose()` in the browser's
/// console.
#[wasm_bindgen::prelude::wasm_bindgen]
pub fn fail_on_purpose() {
    panic!("test failure requested in the console");
}

fn session_log() -> String {
    MIRROR.with(|mirror| match mirror.try_borrow() {
        Ok(mirror) => scenario::log_by(&mirror.head, &mirror.steps, scenario::command_line),
        Err(_) => text!("The command history is not available: the page failed while updating it.")
            .to_owned(),
    })
}

fn show(error: &str) {
    let Some(body) = platform::document().body() else { return };
    body.set_inner_html(
        r#"<main class="failure"><h1></h1><p></p><textarea readonly rows="16"></textarea></main>"#,
    );
    let parts = ["h1", "p", "textarea"].map(|tag| body.query_selector(tag).ok().flatten());
    let [Some(title), Some(message), Some(log)] = parts else { return };
    title.set_text_content(Some(text!("Ringscope has stopped working")));
    message.set_text_content(Some(&text!(
        "This is a bug in Ringscope. Your saved snapshots are safe. Please report the bug and \
         include the command history below, which reproduces it. Then reload the page. Error: \
         {what}",
        what = error
    )));
    log.set_text_content(Some(&session_log()));
    let _ = log.set_attribute("aria-label", text!("Command history"));
    platform::set_root("data-failed", "true");
}
