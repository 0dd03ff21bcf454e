//! The loader's work in the session. A link stores the work of the sample-data loader as a few numbers.
//!
//! The loader is a function of the run and of its rows. So its thousands of puts need no record of
//! their own: the position where it began and its number of turns determine them all.

use super::PageSession;
use crate::item_loader::Loader;
use crate::text;
use ringscope_engine::base::{Error, Result};
use ringscope_engine::sim::{RunLog, RunStep};
use ringscope_engine::travel::{BranchId, Moment};

/// A span of uninterrupted work by the sample-data loader.
#[derive(Clone, Debug, PartialEq)]
pub struct LoadSpan {
    pub before: Moment,
    /// Whether more steps were due at the same instant when the span began.
    pub mid_instant: bool,
    pub after: Moment,
    pub did: LoadAction,
    /// Its first and last command, which identify the run that it belongs to. None for
    /// [`LoadAction::Stop`].
    ends: Option<(RunStep, RunStep)>,
}

/// An action of the loader, for one [`LoadSpan`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LoadAction {
    /// It started, and took this many turns.
    Begin(u64),
    /// As `Begin`, but existing items were not overwritten.
    Fill(u64),
    /// It continued for this many turns.
    GoOn(u64),
    /// It was stopped.
    Stop,
}

/// The loader, where it writes, and what the loaders of sample data have done.
pub(super) struct Loading {
    pub loader: Option<Loader>,
    pub branch: BranchId,
    cluster: u64,
    /// In order.
    spans: Vec<LoadSpan>,
    /// Set when a new loader starts, until its first span is recorded. The value says whether the
    /// loader keeps existing items.
    begins: Option<bool>,
}

impl Default for Loading {
    fn default() -> Self {
        Self { loader: None, branch: BranchId(0), cluster: 0, spans: Vec::new(), begins: None }
    }
}

impl Loading {
    fn record(&mut self, turns: u64, session: (Moment, bool), after: Moment, run: &RunLog) {
        let (before, mid_instant) = session;
        // Turns that follow each other without a gap extend the last span.
        let last =
            self.spans.last_mut().filter(|last| last.after == before && self.begins.is_none());
        if let Some(LoadSpan {
            after: end,
            did: LoadAction::Begin(total) | LoadAction::Fill(total) | LoadAction::GoOn(total),
            ends,
            ..
        }) = last
        {
            *total += turns;
            *end = after;
            if let (Some((_, last)), Some(step)) = (ends, run.get(after.commands - 1)) {
                *last = step;
            }
            return;
        }
        // Without a command, the loader only let time pass.
        if before.commands == after.commands {
            return;
        }
        let Some(ends) = run.get(before.commands).zip(run.get(after.commands - 1)) else { return };
        let did = match self.begins.take() {
            Some(false) => LoadAction::Begin(turns),
            Some(true) => LoadAction::Fill(turns),
            None => LoadAction::GoOn(turns),
        };
        self.spans.push(LoadSpan { before, mid_instant, after, did, ends: Some(ends) });
    }
}

impl PageSession {
    /// Whether the loader has work to do at the cursor.
    pub fn loads(&self) -> bool {
        let Some(loader) = &self.loading.loader else { return false };
        !loader.is_over()
            && self.loading.branch == self.history.branch().id
            && (self.history.is_at_end() || loader.may_start_branch())
    }

    /// Starts to load sample data into the current branch.
    pub fn load(&mut self, loader: Loader) {
        self.end_requests();
        if self.history.is_at_end() {
            // An earlier load may have set a bookmark with this name.
            self.mark(&text!("before loading {table}", table = loader.table));
        }
        self.loading.begins = Some(loader.keeps());
        self.begin_loading(loader);
    }

    fn begin_loading(&mut self, loader: Loader) {
        (self.requests.focused, self.requests.table) = (None, Some(loader.table.clone()));
        self.loading.loader = Some(loader);
        (self.loading.branch, self.loading.cluster) = (self.history.branch().id, self.cluster());
    }

    /// Starts to import the rows of a file into the current branch, at the cursor. Returns the name
    /// of the bookmark set before the import.
    pub fn import(&mut self, loader: Loader, file: &str) -> String {
        self.end_requests();
        let short: String = file.chars().take(23).collect();
        let mut mark = text!("before import of {short}", short);
        let mut count = 1;
        while self.history.mark(&mark).is_err() && count < 100 {
            count += 1;
            let short: String = file.chars().take(20).collect();
            mark = text!("before import of {short} {count}", short, count);
        }
        self.begin_loading(loader);
        self.set_playing(true);
        mark
    }

    /// The loader of a file import, to pass it more rows.
    pub fn importer(&mut self) -> Option<&mut Loader> {
        self.loading.loader.as_mut().filter(|loader| loader.is_import())
    }

    /// Stops loading. Items that were written stay.
    pub fn stop_loading(&mut self) {
        self.loading.loader.take_if(|_| self.loading.branch != self.history.branch().id);
        let Some(loader) = &mut self.loading.loader else { return };
        loader.give_up();
        if !loader.is_import() && self.loading.begins.is_none() {
            let (before, mid_instant) = (self.history.moment(), self.world().is_mid_instant());
            let (after, did) = (before, LoadAction::Stop);
            self.loading.spans.push(LoadSpan { before, mid_instant, after, did, ends: None });
        }
    }

    /// The loader, if it concerns the current branch. The items of a finished load are on every
    /// branch of its cluster; a load in progress writes to one branch only.
    pub fn loader_here(&self) -> Option<&Loader> {
        let (branch, cluster) = (self.loading.branch, self.loading.cluster);
        let is_here = |loader: &&Loader| {
            branch == self.history.branch().id || (loader.is_over() && cluster == self.cluster())
        };
        self.loading.loader.as_ref().filter(is_here)
    }

    /// Returns what the sample-data loader did in a run, in order.
    ///
    /// # Errors
    /// If the run has only the first part of a span, because it branched off while data was
    /// loading.
    pub fn pieces_of(&self, run: &RunLog) -> Result<Vec<&LoadSpan>> {
        let mut spans: Vec<&LoadSpan> = Vec::new();
        for span in &self.loading.spans {
            let covered = spans.last().map_or(0, |last| last.after.commands);
            if span.before.commands < covered {
                // The span overlaps one already found: it is from another cluster that loaded the
                // same data.
                continue;
            }
            match &span.ends {
                Some((_, last)) if run.get(span.after.commands - 1).as_ref() == Some(last) => {
                    spans.push(span);
                }
                Some((first, _)) if run.get(span.before.commands).as_ref() == Some(first) => {
                    return Err(Error::refused(text!(
                        "this branch started while sample data was loading, so its history is \
                         incomplete"
                    )));
                }
                None if covered > 0 && span.after.commands <= run.len() => spans.push(span),
                _ => {}
            }
        }
        Ok(spans)
    }

    /// Lets the loader work while the frame has time left.
    pub(super) fn pump(&mut self, time_left: &mut dyn FnMut() -> bool) {
        let Some(loader) = &mut self.loading.loader else { return };
        let before = (self.history.moment(), self.history.world().is_mid_instant());
        let mut turns = 0;
        loader.pump(&mut self.history, &mut || {
            let has_time = time_left();
            turns += u64::from(has_time);
            has_time
        });
        if !loader.is_import() {
            let (after, run) = (self.history.moment(), self.history.branch().run());
            self.loading.record(turns, before, after, run);
        }
        // If the cursor was in the past, the loader's first put has started a new branch.
        self.loading.branch = self.history.branch().id;
        self.cursor_us = self.world().now().0 as f64;
    }
}
