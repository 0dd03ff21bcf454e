//! Direct calls to browser APIs.

mod address;
mod appearance;
pub mod background;
mod blobs;
mod closing;
mod downloads;
mod editor;
mod elements;
mod fetching;
mod focus;
mod forms;
pub mod parts;
mod root;
mod storage;
mod texts;
mod timers;
mod workers;

use web_sys::Event;

pub use address::{
    entry_note, essay, fragment, load, page_address, push_entry, query, reload, resolved,
    set_fragment, visit,
};
pub use appearance::{
    Watcher, matches_media, on_appearance_change, on_media_change, on_resize, scale_of,
    wants_less_motion, watch_size,
};
pub use blobs::{blob, blob_of, bytes_of};
pub use closing::{Unsaved, ask_before_closing};
pub use downloads::{file_name, save_blob, save_file, save_file_in, save_file_or_text};
pub use editor::{load_editor, replace_text, select_line, set_text, type_text};
pub use elements::{click, closest, find, scroll_into_view};
pub use fetching::{fetch_bytes, fetch_code, fetch_or_status, fetch_text, versioned};
pub use focus::{
    focus, focus_in_place, focus_in_place_when_drawn, focus_on, focus_when_drawn,
    is_nothing_focused,
};
pub use forms::{cancel_submits, copy, on_submit_clicked, select_text};
pub use root::{feed, is_one_file, is_root_marked, mark_root, opening_at, set_root, show_loading};
pub use storage::{
    ask_to_persist, is_forgotten_on_quitting, keep, local_storage, tab_entry, text_storage,
};
pub use texts::{GUESSED, decoder, take_guess, text_of};
pub use timers::{after, breathe, clock_ms, pause, slice, when_drawn, when_idle};
pub use workers::{PageWorker, worker_without_origin};

pub fn window() -> web_sys::Window {
    web_sys::window().expect("the page runs in a window")
}

pub fn document() -> web_sys::Document {
    window().document().expect("a window has a document")
}

/// The parent window, if the page is in a frame.
pub fn parent() -> Option<web_sys::Window> {
    window().parent().ok().flatten().filter(|parent| *parent != window())
}

/// Notifies other scripts of the page, by an event of the window.
pub fn tell(name: &str) {
    // Creating an event from a name cannot fail, and the event cannot be cancelled.
    let _ = Event::new(name).and_then(|event| window().dispatch_event(&event));
}

/// Whether a page of another site embeds this one. Browsers then store its data separately.
pub fn is_in_foreign_page() -> bool {
    // The address of a cross-origin window cannot be read.
    window().top().ok().flatten().is_some_and(|top| top.location().href().is_err())
}
