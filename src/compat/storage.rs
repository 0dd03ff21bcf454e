//! The use of storage, from when its limit was a constant.

use ringscope_page::history::snapshots::StorageUse;

pub fn percent(units: usize) -> String {
    StorageUse::default().percent(units)
}
