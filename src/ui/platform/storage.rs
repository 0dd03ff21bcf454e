//! The browser's localStorage.

use std::cell::{Cell, OnceCell, RefCell};

use js_sys::JsString;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Storage;

use super::{is_in_foreign_page, parent, window};
use crate::base::{Error, Result};
use ringscope_page::storage::{MemoryTexts, QUOTA, TextStorage, free_units, may_prompt_to_keep};
use ringscope_page::text;

/// The key under which the limit of the storage is tried.
const TRIAL: &str = "ringscope/trial";

/// Stores a short text for the next visit, if the browser allows it.
pub fn keep(key: &str, text: &str) {
    if let Ok(Some(storage)) = window().local_storage() {
        // If this fails, the page asks again at the next visit.
        let _ = storage.set_item(key, text);
    }
}

/// Returns localStorage, unless it is denied.
pub fn local_storage() -> Option<LocalStorage> {
    // In a sandboxed frame, reading the property `localStorage` throws.
    let texts = window().local_storage().ok()?.filter(|storage| storage.length().is_ok())?;
    Some(LocalStorage { texts, was_full: Cell::new(false), limit: OnceCell::new() })
}

/// Returns the storage for short texts: localStorage, or memory where that is denied.
pub fn text_storage() -> Box<dyn TextStorage> {
    match local_storage() {
        Some(storage) => Box::new(storage),
        None => Box::new(Memory),
    }
}

thread_local!(static MEMORY: RefCell<MemoryTexts> = RefCell::default());

/// One storage for all features, so that the course shows the stars of this visit.
struct Memory;

impl TextStorage for Memory {
    fn keys(&self) -> Vec<String> {
        MEMORY.with_borrow(MemoryTexts::keys)
    }

    fn read(&self, key: &str) -> Option<String> {
        MEMORY.with_borrow(|it| it.read(key))
    }

    fn write(&mut self, key: &str, text: &str) -> Result<()> {
        MEMORY.with_borrow_mut(|it| it.write(key, text))
    }

    fn remove(&mut self, key: &str) {
        MEMORY.with_borrow_mut(|it| it.remove(key));
    }
}

fn user_agent() -> String {
    window().navigator().user_agent().unwrap_or_default()
}

/// Whether the browser deletes what is stored here when it quits: Safari, in a frame of another site.
/// All browsers on iOS have its engine.
pub fn is_forgotten_on_quitting() -> bool {
    let agent = user_agent();
    agent.contains("AppleWebKit") && !agent.contains("Chrome/") && is_in_foreign_page()
}

/// Asks the browser not to delete this site's storage by itself, once the reader has stored something.
pub fn ask_to_persist() {
    thread_local!(static HAS_ASKED: Cell<bool> = const { Cell::new(false) });
    if HAS_ASKED.replace(true) {
        return;
    }
    // Only Firefox shows a prompt. It refuses frames of other sites.
    let may_prompt = || {
        parent().is_none() && may_prompt_to_keep(&mut *text_storage(), js_sys::Date::now() as u64)
    };
    if user_agent().contains("Firefox/") && !may_prompt() {
        return;
    }
    // Pages without HTTPS cannot ask. After a refusal, the storage works as before.
    if let Ok(asking) = persist() {
        spawn_local(async move { drop(JsFuture::from(asking).await) });
    }
}

#[wasm_bindgen]
extern "C" {
    /// As [`web_sys::Storage`], but returns a reference to the text instead of a copy. Only the
    /// length is needed.
    #[wasm_bindgen(extends = Storage, js_name = Storage)]
    type Texts;

    #[wasm_bindgen(method, catch, js_name = getItem)]
    fn text(this: &Texts, key: &str) -> std::result::Result<Option<JsString>, JsValue>;

    #[wasm_bindgen(method, catch, js_name = setItem)]
    fn set_text(this: &Texts, key: &str, text: &JsString) -> std::result::Result<(), JsValue>;

    #[wasm_bindgen(catch, js_namespace = ["navigator", "storage"])]
    fn persist() -> std::result::Result<js_sys::Promise, JsValue>;
}

pub struct LocalStorage {
    texts: Storage,
    /// Whether a write was refused.
    was_full: Cell<bool>,
    limit: OnceCell<usize>,
}

impl LocalStorage {
    /// Whether there is room for this many units of a snapshot's text, with its key.
    pub fn fits(&self, units: usize) -> bool {
        // Like the characters of a snapshot, this one takes two bytes in UTF-16 and three in UTF-8.
        let text = JsString::from("\u{4e00}").repeat(units.saturating_sub(TRIAL.len()) as i32);
        let fits = self.texts.unchecked_ref::<Texts>().set_text(TRIAL, &text).is_ok();
        let _ = self.texts.remove_item(TRIAL);
        fits
    }
}

impl TextStorage for LocalStorage {
    fn keys(&self) -> Vec<String> {
        let count = self.texts.length().unwrap_or(0);
        (0..count).filter_map(|at| self.texts.key(at).ok().flatten()).collect()
    }

    fn read(&self, key: &str) -> Option<String> {
        self.texts.get_item(key).ok().flatten()
    }

    fn units(&self, key: &str) -> usize {
        let text = self.texts.unchecked_ref::<Texts>().text(key).ok().flatten();
        text.map_or(0, |text| text.length() as usize)
    }

    fn write(&mut self, key: &str, text: &str) -> Result<()> {
        self.texts.set_item(key, text).map_err(|_| {
            self.was_full.set(true);
            Error::refused(text!("the browser's storage for this site is full"))
        })?;
        ask_to_persist();
        Ok(())
    }

    fn remove(&mut self, key: &str) {
        let _ = self.texts.remove_item(key);
    }

    fn limit(&self, used: usize) -> usize {
        // The trial writes megabytes, so it waits until the limit may matter.
        if used > QUOTA / 8 || self.was_full.get() {
            self.limit.get_or_init(|| used + free_units(used, |units| self.fits(units)));
        }
        self.limit.get().map_or(QUOTA, |limit| used.max(*limit))
    }
}

/// Returns the storage of the tab, and a key with the page's path between `prefix` and `suffix`. Frames
/// have none, since several frames with the same address would share it.
pub fn tab_entry(prefix: &str, suffix: &str) -> Option<(Storage, String)> {
    if parent().is_some() {
        return None;
    }
    let storage = window().session_storage().ok()??;
    let path = window().location().pathname().ok()?;
    Some((storage, format!("{prefix}{path}{suffix}")))
}
