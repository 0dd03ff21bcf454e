//! Saves the work of a tab, so that it survives a reload. The current branch is stored in the
//! format of a link.
//!
//! The work belongs to one address, whatever lesson is open there. If an address asks for a run or a
//! cluster, that is opened instead. If the work cannot be saved, the next visit reports it once.

use crate::browser::driver::Handle;
use crate::browser::platform;
use ringscope_page::address::{lesson_of_query, with_lesson};
use ringscope_page::session::is_game;
use ringscope_page::share::tab_work;
use ringscope_page::text;

/// The prefix of the storage keys, before the address. `www/entrance/entrance.js` looks for it too.
const KEY_PREFIX: &str = "ringscope/tab";
/// The prefix of an error message that is stored instead of the work.
const ERROR_PREFIX: &str = "lost: ";

/// Saves the work when the page is closed. An open lesson saves its own run, and the work apart from it.
pub fn keep_at_close(driver: &Handle) {
    if lesson_of_query(&platform::query()).or_else(platform::entry_note).is_none() {
        keep(driver);
    }
}

/// Saves the current branch.
pub fn keep(driver: &Handle) {
    // The work was saved before a game took its place.
    let Some((storage, key)) = storage_entry().filter(|_| !driver.ask(is_game)) else {
        return;
    };
    let _ = storage.remove_item(&key);
    let Some(text) = driver.ask(tab_work) else { return };
    let failure = |why: &str| format!("{ERROR_PREFIX}{why}");
    let text = text.unwrap_or_else(|error| failure(&error.message));
    if storage.set_item(&key, &text).is_err() {
        let _ =
            storage.set_item(&key, &failure(text!("the browser's storage for this site is full")));
    }
}

/// Whether work or an error message is stored.
pub fn is_kept() -> bool {
    storage_entry().is_some_and(|(storage, key)| matches!(storage.get_item(&key), Ok(Some(_))))
}

/// Returns the stored work, or the reason why it could not be saved. None if nothing is stored.
pub fn take() -> Option<Result<String, String>> {
    let (storage, key) = storage_entry()?;
    let text = storage.get_item(&key).ok()??;
    match text.strip_prefix(ERROR_PREFIX) {
        Some(why) => {
            let _ = storage.remove_item(&key);
            Some(Err(why.to_owned()))
        }
        None => Some(Ok(text)),
    }
}

fn storage_entry() -> Option<(web_sys::Storage, String)> {
    platform::tab_entry(KEY_PREFIX, &with_lesson(&platform::query(), None))
}
