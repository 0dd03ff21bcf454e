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
mod opening;
mod served;
mod source;

use std::cell::RefCell;
use std::rc::Rc;

use gloo::file::Blob;

use super::folder::Given;
use crate::base::{Error, Result};
use crate::data::{KeyAttribute, Resolution, TableName, TableSchema};
use crate::files::{Batch, ReadOptions};
use crate::ui::driver::{Access, Feature};
use crate::ui::platform;
pub use export::Exporting;
pub use opening::{Chosen, Looking};
use ringscope_page::files::columns::Columns;
use ringscope_page::item_loader::{Loader, Refusal};
use ringscope_page::text;
pub use source::{Rows, open_rows};
use source::{Source, unreadable};

/// Imports and exports of files.
pub struct Files {
    driver: Access,
    state: RefCell<FilesState>,
}

impl Feature for Files {
    fn new(driver: Access) -> Self {
        Self { driver, state: RefCell::default() }
    }

    fn proceed(self: Rc<Self>) {
        self.feed_loader();
    }
}

#[derive(Default)]
pub struct FilesState {
    pub looking: Option<Looking>,
    pub chosen: Option<Rc<Chosen>>,
    pub importing: Option<Importing>,
    pub going: Option<Exporting>,
    /// The result of the last file, or its error.
    pub result: Option<std::result::Result<String, String>>,
    /// Number of previews and imports so far. It identifies results that arrive late, from an earlier
    /// one.
    count: u32,
}

/// The options of an import.
pub struct Choice {
    pub table: String,
    /// The keys, if the table is new.
    pub partition: Option<KeyAttribute>,
    pub sort: Option<KeyAttribute>,
    /// Whether the import stops at the first item that is refused.
    pub stops: bool,
    /// The columns with their types, as the preview shows them.
    pub columns: Rc<Columns>,
    /// Whether `""` in CSV is an empty string.
    pub keeps_empty_strings: bool,
}

/// Files that are being read into a table.
#[derive(Default)]
pub struct Importing {
    pub name: String,
    pub bytes: u64,
    pub read: u64,
    /// Items that were put, items that were refused, and items read so far.
    pub progress: (usize, usize, usize),
    /// Items that replaced another one with the same key.
    pub replaced: usize,
    pub refusals: Vec<Refusal>,
    pub was_stopped: bool,
    /// Why the rest of the file could not be read.
    pub fault: Option<String>,
    pub is_over: bool,
    /// The bookmark set before the import.
    pub mark: String,
    /// The loader, until the import starts.
    loader: Option<Loader>,
    files: Rc<[Given]>,
    /// The index of the file that is being read, and the size of those before.
    at: usize,
    read_before: u64,
    options: ReadOptions,
    source: Source,
    /// Whether rows have been requested from the source.
    waits: bool,
    number: u32,
}

impl Files {
    /// Reads the state of file imports and exports.
    pub fn state<T>(&self, look: impl FnOnce(&FilesState) -> T) -> T {
        look(&self.state.borrow())
    }

    fn show_file_result(self: &Rc<Self>, result: Result<String>) {
        self.state.borrow_mut().result = Some(result.map_err(|error| error.message));
        self.driver.redraw();
    }

    /// Imports the chosen files into a table.
    ///
    /// # Errors
    /// If the table's name or keys are invalid, or another import is in progress.
    pub fn begin_import(self: &Rc<Self>, choice: &Choice) -> Result<()> {
        let mut files = self.state.borrow_mut();
        if files.importing.as_ref().is_some_and(|importing| !importing.is_over) {
            return Err(Error::refused(text!(
                "another import is in progress: wait for it to finish, or cancel it"
            )));
        }
        let Some(chosen) = files.chosen.clone() else { return Ok(()) };
        let schema = self.schema_for(choice)?;
        let options = choice.columns.options()?;
        files.count += 1;
        let number = files.count;
        let given = Rc::clone(&chosen.files);
        let options = ReadOptions { keeps_empty_strings: choice.keeps_empty_strings, ..options };
        let source = Source::open(self, given[0].file.clone(), &options, number);
        let mut loader = Loader::import(schema, choice.stops);
        if given.len() > 1 {
            loader.begin_file(&given[0].path);
        }
        files.importing = Some(Importing {
            name: chosen.name.clone(),
            bytes: given.iter().map(|given| given.file.size()).sum(),
            loader: Some(loader),
            files: given,
            options,
            source,
            number,
            ..Importing::default()
        });
        (files.chosen, files.result) = (None, None);
        drop(files);
        self.feed_loader();
        self.driver.redraw();
        Ok(())
    }

    fn schema_for(&self, choice: &Choice) -> Result<TableSchema> {
        let name = TableName::new(choice.table.trim())?;
        let session = self.driver.session();
        if let Some(schema) = session.world().table(&name) {
            return Ok(schema.clone());
        }
        let partition = choice.partition.clone().ok_or_else(|| {
            Error::invalid(text!(
                "no attribute can be the partition key: it must be in every item, as a string, \
                 number or binary value"
            ))
        })?;
        if choice.sort.as_ref().is_some_and(|sort| sort.name == partition.name) {
            return Err(Error::invalid(text!(
                "the partition key and the sort key must be different attributes"
            )));
        }
        Ok(TableSchema::new(name, partition, choice.sort.clone(), Resolution::default()))
    }

    /// Cancels the import. Items that were written stay.
    pub fn cancel_import(self: &Rc<Self>) {
        let mut files = self.state.borrow_mut();
        if let Some(importing) = files.importing.as_mut().filter(|it| !it.is_over) {
            (importing.is_over, importing.was_stopped) = (true, true);
            importing.source = Source::Gone;
            if importing.loader.take().is_none() {
                self.driver.session_mut().stop_loading();
            }
        }
        drop(files);
        self.driver.redraw();
    }

    /// Passes new rows to the loader, and updates the progress of the import.
    fn feed_loader(self: &Rc<Self>) {
        let mut files = self.state.borrow_mut();
        let Some(importing) = files.importing.as_mut().filter(|it| !it.is_over) else { return };
        self.driver.redraw_soon();
        let mut session = self.driver.session_mut();
        if let Some(loader) = importing.loader.take() {
            if session.loads() {
                // The sample data loads first.
                importing.loader = Some(loader);
                return;
            }
            importing.mark = session.import(loader, &importing.name);
        }
        let Some(loader) = session.importer() else {
            // Another load has replaced this one's loader, for example that of a new cluster.
            (importing.is_over, importing.was_stopped) = (true, true);
            importing.source = Source::Gone;
            drop((session, files));
            return self.driver.redraw();
        };
        (importing.progress, importing.replaced) = (loader.progress(), loader.replaced());
        let (refusals, was_stopped) = loader.refusals();
        if importing.refusals.len() < refusals.len() {
            importing.refusals = refusals.to_vec();
        }
        if loader.is_over() {
            (importing.is_over, importing.was_stopped) = (true, was_stopped);
            importing.source = Source::Gone;
            drop((session, files));
            // Playback may stop now, so no later frame would show the result.
            self.driver.redraw();
        } else if loader.wants_rows() && !std::mem::replace(&mut importing.waits, true) {
            importing.source.ask(self, importing.number);
        }
    }

    /// Receives a batch of rows, and requests the next one if the loader has room.
    fn take_batch(self: &Rc<Self>, number: u32, batch: Batch) {
        let mut files = self.state.borrow_mut();
        let importing = files.importing.as_mut().filter(|it| it.number == number && !it.is_over);
        let Some(importing) = importing else { return };
        importing.source.has_told();
        importing.waits = false;
        importing.read = importing.read_before + batch.read;
        let mut session = self.driver.session_mut();
        let Some(loader) = session.importer() else { return };
        loader.feed(batch.rows);
        let next = importing.files.get(importing.at + 1).filter(|_| batch.is_last).cloned();
        if let Some(next) = next.filter(|_| batch.fault.is_none()) {
            importing.read_before += importing.files[importing.at].file.size();
            importing.at += 1;
            loader.begin_file(&next.path);
            importing.source = Source::open(self, next.file, &importing.options, number);
        } else if batch.is_last {
            loader.close();
            importing.fault = batch.fault;
        }
        if loader.wants_rows() {
            importing.waits = true;
            importing.source.ask(self, number);
        }
        drop((session, files));
        self.driver.wake();
    }

    /// Continues without the worker after it failed. If the worker had already sent rows, the
    /// import ends with an error, since the page cannot continue from that point.
    fn read_without_worker(self: &Rc<Self>, number: u32) {
        let mut files = self.state.borrow_mut();
        let importing = files.importing.as_mut().filter(|it| it.number == number && !it.is_over);
        let Some(importing) = importing else { return };
        if importing.source.begin_again() {
            if importing.waits {
                importing.source.ask(self, number);
            }
            return;
        }
        drop(files);
        self.take_batch(number, unreadable());
    }

    /// Goes back to just before the last import.
    pub fn go_before_import(self: &Rc<Self>) {
        let mark = self.state(|files| files.importing.as_ref().map(|it| it.mark.clone()));
        if let Some(mark) = mark {
            // The bookmark may be gone with its branch. The command history then shows the error.
            let _ = self.driver.run(&ringscope_page::session::lines::go_to_mark(&mark));
        }
    }
}

async fn bytes_of(name: &str, blob: &Blob) -> Result<Vec<u8>> {
    let read = platform::bytes_of(blob.as_ref()).await;
    read.ok_or_else(|| {
        Error::refused(text!("{name} could not be read: select the file again", name))
    })
}
