//! Texts that the reader is writing, such as code. Each edit is stored at once, and reaches the editors of
//! other tabs, so that none of them overwrites what it has not shown.

use std::cell::RefCell;

use gloo::events::EventListener;
use yew::prelude::*;

use crate::ui::platform::{self, Unsaved};
use ringscope_page::set_aside::SetAside;
use ringscope_page::storage::{MemoryTexts, TextStorage};
use ringscope_page::text;

thread_local! {
    /// The drafts that the storage has refused.
    static UNSAVED: RefCell<MemoryTexts> = RefCell::default();
}

fn unsaved(key: &str) -> Option<String> {
    UNSAVED.with_borrow(|it| it.read(key))
}

pub fn read(key: &str) -> Option<String> {
    unsaved(key).or_else(|| platform::local_storage()?.read(key))
}

pub fn is_stored(key: &str) -> bool {
    unsaved(key).is_none() && read(key).is_some()
}

/// Stores a draft, or removes it. One that the storage refuses lasts until the page closes.
pub fn keep(key: &str, text: Option<&str>) {
    let mut storage = platform::local_storage();
    UNSAVED.with_borrow_mut(|unsaved| {
        unsaved.remove(key);
        match text {
            None => storage.iter_mut().for_each(|it| it.remove(key)),
            Some(text) if storage.as_mut().is_some_and(|it| it.write(key, text).is_ok()) => {}
            Some(text) => drop(unsaved.write(key, text)),
        }
        platform::ask_before_closing(Unsaved::Draft, !unsaved.keys().is_empty());
    });
}

/// Returns the texts that other ones have displaced.
pub fn others(key: &str) -> SetAside {
    SetAside::parse(read(key))
}

pub fn change_others(key: &str, change: impl FnOnce(&mut SetAside)) {
    let (before, mut after) = (others(key), others(key));
    change(&mut after);
    if after != before {
        keep(key, after.to_text().as_deref());
    }
}

/// The warning that the storage has refused a draft, with a button that saves it as a file of this name.
pub fn warning(id: &'static str, key: &str, file: String) -> Html {
    let Some(text) = unsaved(key) else { return Html::default() };
    let save = move |_| drop(platform::save_file(&file, text.as_bytes()));
    html! {
        <div class="problem unsaved" role="alert" {id}>
            <p>
                { text!("Draft not saved: the browser's storage is full or blocked. The draft is lost when you \
                   close or reload this page.") }
            </p>
            <button type="button" onclick={save}>{ text!("Save as a file") }</button>
        </div>
    }
}

/// Calls back with a draft when another tab has changed it. The callback is renewed only with the key.
#[hook]
pub fn use_other_tabs(key: String, show: Callback<Option<String>>) {
    use_effect_with(key, move |key| {
        let key = key.clone();
        let listener = EventListener::new(&platform::window(), "storage", move |event| {
            if js_sys::Reflect::get(event, &"key".into()).is_ok_and(|changed| changed == key) {
                show.emit(read(&key));
            }
        });
        move || drop(listener)
    });
}

/// Shows a draft in the text area with this id. Without a draft, that has the `original`.
pub fn in_field(id: &'static str, original: &'static str) -> Callback<Option<String>> {
    Callback::from(move |text: Option<String>| {
        platform::set_text(id, text.as_deref().unwrap_or(original))
    })
}
