//! Texts by key: localStorage in a browser, or memory.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use ringscope_engine::base::Result;

/// The highest limit that a browser sets for the localStorage of one site, in UTF-16 units, keys
/// included.
pub const QUOTA: usize = 5 << 20;

/// Texts by key, in a storage that can be full.
pub trait TextStorage {
    fn keys(&self) -> Vec<String>;

    fn read(&self, key: &str) -> Option<String>;

    /// Returns the length of the text under a key, in UTF-16 units; 0 if there is none.
    fn units(&self, key: &str) -> usize {
        self.read(key).map_or(0, |text| text.encode_utf16().count())
    }

    /// # Errors
    /// If there is no room. Then the key still has its old text.
    fn write(&mut self, key: &str, text: &str) -> Result<()>;

    fn remove(&mut self, key: &str);

    /// Returns how many units the storage holds when it is full. `used` are in it now.
    fn limit(&self, _used: usize) -> usize {
        QUOTA
    }
}

/// A storage whose clones have the same texts.
#[derive(Clone)]
pub struct SharedStorage(Rc<RefCell<dyn TextStorage>>);

impl SharedStorage {
    pub fn new(storage: impl TextStorage + 'static) -> Self {
        Self(Rc::new(RefCell::new(storage)))
    }
}

impl TextStorage for SharedStorage {
    fn keys(&self) -> Vec<String> {
        self.0.borrow().keys()
    }

    fn read(&self, key: &str) -> Option<String> {
        self.0.borrow().read(key)
    }

    fn write(&mut self, key: &str, text: &str) -> Result<()> {
        self.0.borrow_mut().write(key, text)
    }

    fn remove(&mut self, key: &str) {
        self.0.borrow_mut().remove(key);
    }

    fn limit(&self, used: usize) -> usize {
        self.0.borrow().limit(used)
    }
}

/// Text storage in memory, for a page that may not store anything. The texts are lost when the tab
/// closes.
#[derive(Default)]
pub struct MemoryTexts(BTreeMap<String, String>);

impl TextStorage for MemoryTexts {
    fn keys(&self) -> Vec<String> {
        self.0.keys().cloned().collect()
    }

    fn read(&self, key: &str) -> Option<String> {
        self.0.get(key).cloned()
    }

    fn write(&mut self, key: &str, text: &str) -> Result<()> {
        self.0.insert(key.to_owned(), text.to_owned());
        Ok(())
    }

    fn remove(&mut self, key: &str) {
        self.0.remove(key);
    }
}

/// Returns how many more units a storage takes, to within a five-hundredth of [`QUOTA`]. `fits`
/// tries to store a text of some length, and removes it again.
///
/// Browsers count differently: UTF-16 units, or bytes in one of several encodings.
pub fn free_units(used: usize, mut fits: impl FnMut(usize) -> bool) -> usize {
    let (mut low, mut high) = (0, QUOTA.saturating_sub(used));
    if fits(high) {
        return high;
    }
    while high - low > QUOTA / 500 {
        let middle = low.midpoint(high);
        if fits(middle) { low = middle } else { high = middle }
    }
    low
}

/// The key of the time at which the reader first stored something, until the browser has been asked.
const STORED_SINCE: &str = "ringscope/stored-since";
/// After so many milliseconds, a visit is not the first one.
const FIRST_VISIT_MS: u64 = 6 * 3_600_000;

/// Whether to ask now that the site's storage is kept, in a browser that shows a prompt for that. It is
/// asked once, and not in the visit in which the reader first stores something.
pub fn may_prompt_to_keep(storage: &mut dyn TextStorage, now_ms: u64) -> bool {
    match storage.read(STORED_SINCE).map(|it| it.parse::<u64>()) {
        // If the storage is full, the next visit counts as the first.
        None => drop(storage.write(STORED_SINCE, &now_ms.to_string())),
        Some(Ok(since)) if now_ms.saturating_sub(since) > FIRST_VISIT_MS => {
            return storage.write(STORED_SINCE, "asked").is_ok();
        }
        Some(_) => {}
    }
    false
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_free_space_is_found_by_trying() {
        assert_eq!(free_units(1_000, |units| 1_000 + units <= QUOTA), QUOTA - 1_000);
        let free = free_units(1_000, |units| 2 * (1_000 + units) <= QUOTA);
        assert!((QUOTA / 2 - 1_000 - free) <= QUOTA / 500, "{free}");
        assert_eq!(free_units(QUOTA, |_| false), 0);
    }

    #[test]
    fn a_prompt_comes_once_and_not_in_the_first_visit() {
        let mut storage = MemoryTexts::default();
        let prompts = [0, 1, 24, 48].map(|hour| may_prompt_to_keep(&mut storage, hour * 3_600_000));
        assert_eq!(prompts, [false, false, true, false]);
    }
}
