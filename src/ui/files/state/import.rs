//! An import: passes the rows of files to the loader, as that has room.

use super::super::folder::Given;
use super::Files;
use super::source::{Source, unreadable};
use crate::base::{Error, Result};
use crate::data::{KeyAttribute, Resolution, TableName, TableSchema};
use crate::files::{Batch, ReadOptions};
use ringscope_page::files::columns::Columns;
use ringscope_page::item_loader::{Loader, Refusal};
use ringscope_page::session::PageSession;
use ringscope_page::text;
use std::rc::Rc;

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

/// The progress of an import.
#[derive(Clone, Default)]
pub struct Importing {
    pub name: String,
    pub bytes: u64,
    pub read: u64,
    /// Items that were put, items that were refused, and items read so far.
    pub progress: (usize, usize, usize),
    /// Items that replaced another one with the same key.
    pub replaced: usize,
    pub refusals: Rc<[Refusal]>,
    pub was_stopped: bool,
    /// Why the rest of the file could not be read.
    pub fault: Option<String>,
    pub is_over: bool,
    /// The bookmark set before the import.
    pub mark: String,
}

/// Files that are being read into a table. Batches come faster than frames, so the store follows this in
/// each frame.
pub(super) struct Feed {
    shown: Importing,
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

impl Feed {
    /// Starts the loader, notes its progress, and requests rows if it has room.
    fn follow(&mut self, session: &mut PageSession, files: &Rc<Files>) {
        let shown = &mut self.shown;
        if self.loader.is_some() && session.loads() {
            // The sample data loads first.
            return;
        }
        if let Some(loader) = self.loader.take() {
            shown.mark = session.import(loader, &shown.name);
        }
        let Some(loader) = session.importer() else {
            // Another load has replaced this one's loader, for example that of a new cluster.
            (shown.is_over, shown.was_stopped) = (true, true);
            return;
        };
        (shown.progress, shown.replaced) = (loader.progress(), loader.replaced());
        let (refusals, was_stopped) = loader.refusals();
        if shown.refusals.len() < refusals.len() {
            shown.refusals = refusals.into();
        }
        if loader.is_over() {
            (shown.is_over, shown.was_stopped) = (true, was_stopped);
        } else if loader.wants_rows() && !std::mem::replace(&mut self.waits, true) {
            self.source.ask(files, self.number);
        }
    }

    /// Takes a batch of rows, and requests the next one if the loader has room.
    fn take(&mut self, batch: Batch, session: &mut PageSession, files: &Rc<Files>) {
        self.source.has_told();
        self.waits = false;
        self.shown.read = self.read_before + batch.read;
        let Some(loader) = session.importer() else { return };
        loader.feed(batch.rows);
        let next = self.files.get(self.at + 1).filter(|_| batch.is_last).cloned();
        if let Some(next) = next.filter(|_| batch.fault.is_none()) {
            self.read_before += self.files[self.at].file.size();
            self.at += 1;
            loader.begin_file(&next.path);
            self.source = Source::open(files, next.file, &self.options, self.number);
        } else if batch.is_last {
            loader.close();
            self.shown.fault = batch.fault;
        }
        if loader.wants_rows() {
            self.waits = true;
            self.source.ask(files, self.number);
        }
    }
}

impl Files {
    /// Imports the chosen files into a table.
    ///
    /// # Errors
    /// If the table's name or keys are invalid, or another import is in progress.
    pub fn begin_import(self: &Rc<Self>, choice: &Choice) -> Result<()> {
        if self.feed.borrow().is_some() {
            return Err(Error::refused(text!(
                "another import is in progress: wait for it to finish, or cancel it"
            )));
        }
        let Some(chosen) = self.state(|files| files.chosen.clone()) else { return Ok(()) };
        let (schema, options) = (self.schema_for(choice)?, choice.columns.options()?);
        let options = ReadOptions { keeps_empty_strings: choice.keeps_empty_strings, ..options };
        let (files, number) = (Rc::clone(&chosen.files), self.next_number());
        let mut loader = Loader::import(schema, choice.stops);
        if files.len() > 1 {
            loader.begin_file(&files[0].path);
        }
        let bytes = files.iter().map(|given| given.file.size()).sum();
        self.feed.replace(Some(Feed {
            shown: Importing { name: chosen.name.clone(), bytes, ..Importing::default() },
            loader: Some(loader),
            source: Source::open(self, files[0].file.clone(), &options, number),
            files,
            at: 0,
            read_before: 0,
            options,
            waits: false,
            number,
        }));
        self.store.reduce_mut(|files| (files.chosen, files.result) = (None, None));
        self.feed_loader();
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
    pub fn cancel_import(&self) {
        let Some(Feed { shown, loader, .. }) = self.feed.take() else { return };
        if loader.is_none() {
            self.driver.session_mut().stop_loading();
        }
        let stopped = Importing { is_over: true, was_stopped: true, ..shown };
        self.store.reduce_mut(|files| files.importing = Some(stopped));
    }

    pub(super) fn feed_loader(self: &Rc<Self>) {
        let mut slot = self.feed.borrow_mut();
        let Some(feed) = slot.as_mut() else { return };
        feed.follow(&mut self.driver.session_mut(), self);
        self.store.reduce_mut(|files| files.importing = Some(feed.shown.clone()));
        slot.take_if(|feed| feed.shown.is_over);
    }

    pub(super) fn take_batch(self: &Rc<Self>, number: u32, batch: Batch) {
        if let Some(feed) = self.feed.borrow_mut().as_mut().filter(|it| it.number == number) {
            self.driver.backstage(|session| feed.take(batch, session, self));
        }
    }

    /// Continues without the worker after it failed. If the worker had already sent rows, the
    /// import ends with an error, since the page cannot continue from that point.
    pub(super) fn read_without_worker(self: &Rc<Self>, number: u32) {
        let mut slot = self.feed.borrow_mut();
        let Some(feed) = slot.as_mut().filter(|it| it.number == number) else { return };
        if !feed.source.begin_again() {
            self.driver.backstage(|session| feed.take(unreadable(), session, self));
        } else if feed.waits {
            feed.source.ask(self, number);
        }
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
