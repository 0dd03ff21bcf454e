//! The id of the reader's own cluster. A tab keeps its id across reloads, and a new tab takes that of the
//! tab that saved last. After a Reset the id is empty, until the new cluster has any work.

use crate::ui::platform;
use ringscope_page::storage::TextStorage;

/// The key in both storages. `www/entrance/entrance.js` looks for it too.
const KEY: &str = "ringscope/cluster";
/// No id is longer.
const LONGEST: usize = 64;

pub fn id() -> Option<String> {
    let of_tab =
        platform::tab_entry(KEY, "").and_then(|(storage, key)| storage.get_item(&key).ok()?);
    of_tab.or_else(|| platform::local_storage()?.read(KEY))
}

/// Whether the database has to be asked. That is also so if localStorage has no room for an id.
pub fn may_be_saved() -> bool {
    match id() {
        Some(id) => !id.is_empty(),
        None => platform::local_storage().is_some_and(|it| !it.fits(KEY.len() + LONGEST)),
    }
}

pub fn set_for_tab(id: &str) {
    // Without this entry, a reload opens what a new tab would.
    let _ = platform::tab_entry(KEY, "").map(|(storage, key)| storage.set_item(&key, id));
}

pub fn set(id: &str) {
    set_for_tab(id);
    if let Some(mut storage) = platform::local_storage()
        && storage.write(KEY, id).is_err()
    {
        // A new tab then opens the newest cluster.
        storage.remove(KEY);
    }
}
