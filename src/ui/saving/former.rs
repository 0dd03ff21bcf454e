//! The work that version 0.4 has left in the storage of a tab: a link, or the reason why it has none.

use crate::base::{Error, Result};
use crate::ui::platform;
use ringscope_page::address::without_activity;

/// The prefix of the storage keys, before the address. `www/entrance/entrance.js` looks for it too.
const KEY_PREFIX: &str = "ringscope/tab";
const ERROR_PREFIX: &str = "lost: ";

pub fn read() -> Option<Result<String>> {
    let (storage, key) = entry()?;
    let text = storage.get_item(&key).ok()??;
    Some(match text.strip_prefix(ERROR_PREFIX) {
        Some(why) => Err(Error::refused(why)),
        None => Ok(text),
    })
}

pub fn forget() {
    let _ = entry().map(|(storage, key)| storage.remove_item(&key));
}

fn entry() -> Option<(web_sys::Storage, String)> {
    platform::tab_entry(KEY_PREFIX, &without_activity(&platform::query()))
}
