//! Import and export of files.
//!
//! ```text
//!   files ──▶ looking: read once ──▶ chosen: a preview ──choice──▶ importing ◀── batches of rows, as
//!                       ▲                    │                        │          the loader has room,
//!                       └──── corrected ─────┘                        │          from a worker or in slices
//!                                                                     └─▶ loader: quorum puts, a share
//!                                                                         of each frame
//! ```
//!
//! A worker, which runs the page's own wasm, reads large files. Where workers are denied, as in
//! sandboxed frames, or if one fails before its first batch, the page reads the file itself in
//! pieces.

mod export;
mod import;
mod opening;
mod served;
mod source;

use import::Feed;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo::file::Blob;
use yewdux::Dispatch;

use crate::base::{Error, Result};
use crate::ui::driver::{Access, Routine, Service, large_store};
use crate::ui::platform;
pub use export::Exporting;
pub use import::{Choice, Importing};
pub use opening::{Chosen, Looking};
use ringscope_page::text;
pub use source::{Rows, open_rows};

/// Imports and exports of files.
pub struct Files {
    driver: Access,
    store: Dispatch<FilesState>,
    /// The import in progress.
    feed: RefCell<Option<Feed>>,
    /// Number of previews and imports so far. It identifies results that arrive late, from an earlier one.
    count: Cell<u32>,
}

impl Service for Files {
    fn new(driver: Access) -> Self {
        Self { store: driver.store(), driver, feed: RefCell::default(), count: Cell::new(0) }
    }

    fn as_routine(self: Rc<Self>) -> Option<Rc<dyn Routine>> {
        Some(self)
    }
}

impl Routine for Files {
    fn proceed(self: Rc<Self>) {
        self.feed_loader();
    }
}

#[derive(Clone, Default)]
pub struct FilesState {
    pub looking: Option<Looking>,
    pub chosen: Option<Rc<Chosen>>,
    pub importing: Option<Importing>,
    pub going: Option<Exporting>,
    /// The result of the last file, or its error.
    pub result: Option<std::result::Result<String, String>>,
}

large_store!(FilesState);

impl Files {
    /// Reads the state of file imports and exports.
    pub fn state<T>(&self, look: impl FnOnce(&FilesState) -> T) -> T {
        look(&self.store.get())
    }

    fn show_file_result(&self, result: Result<String>) {
        self.store.reduce_mut(|files| files.result = Some(result.map_err(|error| error.message)));
    }

    fn next_number(&self) -> u32 {
        self.count.update(|count| count + 1);
        self.count.get()
    }
}

async fn bytes_of(name: &str, blob: &Blob) -> Result<Vec<u8>> {
    let read = platform::bytes_of(blob.as_ref()).await;
    read.ok_or_else(|| {
        Error::refused(text!("{name} could not be read: select the file again", name))
    })
}
