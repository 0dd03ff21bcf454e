//! Loads items into the cluster: sample data, and rows of files as they are read. Each row is
//! written by a normal quorum put. The table's indexes are created before the first row, so they
//! are up to date when the last row is written and need no backfill.
//!
//! Two rows with the same key are written in order: the second waits until the first was answered.
//! A row that misses its quorum is retried, and refused after `ATTEMPTS` attempts. The other rows
//! continue. If the cluster throttles a row or has no room for it, all rows wait, and it is sent again.

mod rows;

use std::collections::VecDeque;
use std::rc::Rc;
use std::sync::Arc;

use serde::Deserialize;
use serde_json::value::RawValue;

use crate::text;
use crate::text::protocol::reason;
use ringscope_engine::base::{ClientId, Duration, Error, RequestId, Result, VirtualTime};
use ringscope_engine::data::{
    IndexName, KeyAttribute, KeyKind, Resolution, TableName, TableSchema,
};
use ringscope_engine::protocol::{Answer, ClientRequest, Failure};
use ringscope_engine::sim::{Command, Event, EventKind, World};
use ringscope_engine::storage::Store;
use ringscope_engine::travel::History;
use ringscope_files as files;
use rows::{checked_request, delete_request, index, is_stored, make_table, request};

/// The file with the sample data, next to the page.
pub const SAMPLE: &str = "data/airports.json";

/// Number of attempts to write a row.
const ATTEMPTS: u8 = 3;
/// The first pause after throttling. It doubles while no row is written, up to this many times: in all,
/// about seven minutes, in which even one write unit a second is enough for the largest item.
const FIRST_PAUSE: Duration = Duration::from_ms(50);
const MOST_PAUSES: u32 = 13;
/// Longest time that the first row waits for new indexes to be backfilled from existing items.
const PATIENCE: Duration = Duration::from_ms(500);

/// A table of sample data, in the format of its file.
#[derive(Deserialize)]
struct Wire<'a> {
    table: String,
    key: String,
    /// Each index with its partition key and its sort keys.
    #[serde(default)]
    indexes: Vec<(IndexName, Vec<String>)>,
    columns: Vec<String>,
    #[serde(borrow)]
    rows: Vec<Vec<&'a RawValue>>,
}

struct Row {
    request: Arc<ClientRequest>,
    attempts: u8,
    was_sent: bool,
    origin: Origin,
}

impl Row {
    fn new(request: Arc<ClientRequest>, origin: Origin) -> Self {
        Self { request, attempts: 0, was_sent: false, origin }
    }
}

/// Where a row comes from.
#[derive(Clone, Default)]
struct Origin {
    /// The number of the row in all files, from 1.
    number: usize,
    /// The name of its file, if there are several, and the number of its line.
    file: Rc<str>,
    line: u64,
}

/// A line of a file that was not written, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    /// The name of the file, if there are several.
    pub file: Rc<str>,
    /// Line number in the file, or 0 if the table itself could not be created.
    pub line: u64,
    pub why: String,
}

/// State that only a file import has.
struct Import {
    schema: TableSchema,
    /// Whether more rows may follow.
    is_open: bool,
    /// Whether nothing was written yet. The first put may start a branch at the cursor.
    is_fresh: bool,
    /// Whether the import stops at the first refused row.
    stops: bool,
    was_stopped: bool,
    refusals: Vec<Refusal>,
    /// Number of items that replaced another one with the same key.
    replaced: usize,
    /// The name of the file that the next rows come from, if there are several.
    file: Rc<str>,
}

/// Loads a table, with a bounded number of puts in flight.
pub struct Loader {
    /// The table to create on the first turn.
    schema: Option<TableSchema>,
    import: Option<Import>,
    /// Whether existing items are kept, not overwritten.
    keeps: bool,
    pub table: TableName,
    /// New indexes that are still being backfilled.
    filling: Vec<TableName>,
    /// When the loader stops waiting for them.
    until: VirtualTime,
    /// The end of the pause after throttling, and the number of pauses since a row was written.
    paused_until: VirtualTime,
    pauses: u32,
    total: usize,
    waiting: VecDeque<Row>,
    under_way: Vec<(RequestId, Row)>,
    written: usize,
    refused: usize,
}

impl Loader {
    /// The client that sends the puts.
    pub const CLIENT: ClientId = files::LOADER;
    /// Number of puts in flight at once.
    pub const WINDOW: usize = 32;
    /// Number of refusals that are listed. The others are only counted.
    pub const REFUSALS: usize = 200;

    /// Creates a loader for rows passed to [`Loader::feed`]. Creates the table if it does not
    /// exist. With `stops`, the first refused row ends the import.
    pub fn import(schema: TableSchema, stops: bool) -> Self {
        let without_indexes = TableSchema { indexes: Vec::new(), ..schema.clone() };
        let import = Import {
            schema,
            is_open: true,
            is_fresh: true,
            stops,
            was_stopped: false,
            refusals: Vec::new(),
            replaced: 0,
            file: "".into(),
        };
        Self { import: Some(import), ..Self::of(without_indexes, VecDeque::new()) }
    }

    fn of(schema: TableSchema, waiting: VecDeque<Row>) -> Self {
        Self {
            table: schema.name.clone(),
            total: waiting.len(),
            schema: Some(schema),
            import: None,
            keeps: false,
            filling: Vec::new(),
            until: VirtualTime::ZERO,
            paused_until: VirtualTime::ZERO,
            pauses: 0,
            waiting,
            under_way: Vec::new(),
            written: 0,
            refused: 0,
        }
    }

    /// Parses sample data: `{"table", "key", "indexes", "columns": […], "rows": [[…], …]}`.
    ///
    /// # Errors
    /// If the text has another format, or a row is not a valid item.
    pub fn parse(text: &str) -> Result<Self> {
        let wire: Wire = serde_json::from_str(text).map_err(|error| {
            Error::invalid(text!("the sample data cannot be read: {error}", error))
        })?;
        let (name, key) = (TableName::new(&wire.table)?, KeyAttribute::new(wire.key, KeyKind::S));
        let mut schema = TableSchema::new(name, key, None, Resolution::default());
        schema.indexes = wire.indexes.into_iter().map(|(name, keys)| index(name, keys)).collect();
        let waiting = wire
            .rows
            .iter()
            .map(|row| {
                let request = request(&schema, &wire.columns, row)?;
                Ok(Row::new(request, Origin::default()))
            })
            .collect::<Result<VecDeque<Row>>>()?;
        Ok(Self::of(schema, waiting))
    }

    /// Skips rows whose items exist already.
    pub fn keeping_existing_items(mut self) -> Self {
        self.keeps = true;
        self
    }

    /// Whether existing items are kept, not overwritten.
    pub fn keeps(&self) -> bool {
        self.keeps
    }

    /// Begins with another file of several. Refused rows name it.
    pub fn begin_file(&mut self, name: &str) {
        if let Some(import) = &mut self.import {
            import.file = name.into();
        }
    }

    /// Adds rows of the file, in order.
    pub fn feed(&mut self, rows: Vec<files::Row>) {
        for row in rows {
            let Some(import) = self.import.as_ref().filter(|import| import.is_open) else { return };
            self.total += 1;
            let origin =
                Origin { number: self.total, file: Rc::clone(&import.file), line: row.line };
            let request = row.item.map_err(Error::invalid).and_then(|item| match row.is_deleted {
                true => delete_request(&import.schema, &item),
                false => checked_request(&import.schema, item),
            });
            match request {
                Ok(request) => self.waiting.push_back(Row::new(request, origin)),
                Err(error) => self.refuse(&origin, error.message),
            }
        }
    }

    /// Marks the end of the file.
    pub fn close(&mut self) {
        if let Some(import) = &mut self.import {
            import.is_open = false;
        }
    }

    /// Whether the loader has room for more rows.
    pub fn wants_rows(&self) -> bool {
        self.import.as_ref().is_some_and(|import| import.is_open)
            && self.waiting.len() < 4 * Self::WINDOW
    }

    /// Whether the rows come from a file.
    pub fn is_import(&self) -> bool {
        self.import.is_some()
    }

    /// Whether the loader may start at a cursor in the past, and so begin a branch.
    pub fn may_start_branch(&self) -> bool {
        self.import.as_ref().is_some_and(|import| import.is_fresh)
    }

    /// The refused rows, and whether the import stopped before the end of the file.
    pub fn refusals(&self) -> (&[Refusal], bool) {
        self.import.as_ref().map_or((&[], false), |import| (&import.refusals, import.was_stopped))
    }

    /// Returns how many items replaced another one with the same key.
    pub fn replaced(&self) -> usize {
        self.import.as_ref().map_or(0, |import| import.replaced)
    }

    fn refuse(&mut self, origin: &Origin, why: String) {
        self.refused += 1;
        let Some(import) = &mut self.import else { return };
        if import.refusals.len() < Self::REFUSALS {
            let (file, line) = (Rc::clone(&origin.file), origin.line);
            // Writes fail in another order than that of their rows.
            let before = import.refusals.iter().rposition(|it| it.file != file || it.line <= line);
            import.refusals.insert(before.map_or(0, |at| at + 1), Refusal { file, line, why });
        }
        if import.stops {
            // Rows before the refused one are still written.
            (import.is_open, import.was_stopped) = (false, true);
            let before = self.waiting.len();
            self.waiting.retain(|row| row.origin.number < origin.number);
            self.total -= before - self.waiting.len();
        }
    }

    /// Writes rows and advances the simulation, while the frame has time left.
    pub fn pump(&mut self, history: &mut History, time_left: &mut dyn FnMut() -> bool) {
        if let Some(schema) = self.schema.take() {
            match make_table(history, schema) {
                Ok(indexes) => self.filling = indexes,
                Err(error) => {
                    self.refuse(&Origin::default(), error.message);
                    return self.give_up();
                }
            }
            self.until = history.world().now() + PATIENCE;
        }
        while time_left() && !self.is_over() {
            let is_paused = history.world().now() < self.paused_until;
            while self.under_way.len() < Self::WINDOW
                && !is_paused
                && !self.is_filling(history.world())
            {
                let Some(row) = self.waiting.pop_front() else { break };
                // Two puts of one key must not overlap: the later row has to win.
                if self.under_way.iter().any(|(_, other)| other.request.key == row.request.key) {
                    self.waiting.push_front(row);
                    break;
                }
                if self.keeps && is_stored(history.world(), &row.request.key) {
                    self.written += 1;
                    continue;
                }
                if let Some(import) = &mut self.import {
                    let is_put = !row.was_sent && row.request.action.item().is_some();
                    import.replaced +=
                        usize::from(is_put && is_stored(history.world(), &row.request.key));
                }
                self.put(history, row);
            }
            if self.under_way.is_empty() && self.waiting.is_empty() {
                // The file's next rows have not been read yet.
                return;
            }
            let seen = history.moment().events;
            if is_paused && history.next_at().is_none_or(|at| at > self.paused_until) {
                history.run_until(self.paused_until);
            } else if !history.step() {
                // Nothing is left to happen, so no backfill can finish: stop waiting.
                self.filling.clear();
            }
            for event in history.events_since(seen).since(seen) {
                self.observe(event);
            }
        }
    }

    /// Whether a node is still backfilling one of the new indexes. Rows written meanwhile would be
    /// backfilled again.
    fn is_filling(&mut self, world: &World) -> bool {
        let is_filled = |index: &TableName| {
            let members = world.preference_lists().members().iter();
            let mut indexes = members.filter_map(|node| world.store(*node)).map(Store::indexes);
            indexes.all(|indexes| indexes.get(index).is_some_and(|(_, filled)| *filled))
        };
        let is_late = world.now() >= self.until;
        self.filling.retain(|index| !is_late && !is_filled(index));
        !self.filling.is_empty()
    }

    fn put(&mut self, history: &mut History, mut row: Row) {
        row.was_sent = true;
        if let Some(import) = &mut self.import {
            import.is_fresh = false;
        }
        match history.apply(Command::Request(Arc::clone(&row.request))) {
            Ok(Some(request)) => self.under_way.push((request, row)),
            Ok(None) => self.refused += 1,
            Err(error) => self.refuse(&row.origin, error.message),
        }
    }

    /// Processes the answer to one of the puts.
    pub fn observe(&mut self, event: &Event) {
        let EventKind::Answered { request, answer, .. } = &event.kind else { return };
        let position = self.under_way.iter().position(|(under_way, _)| under_way == request);
        let Some((_, mut row)) = position.map(|at| self.under_way.swap_remove(at)) else { return };
        row.attempts += u8::from(!matches!(answer, Answer::Failed(it) if needs_pause(*it)));
        match answer {
            Answer::Failed(failure) if needs_pause(*failure) => match self.pause(event.at) {
                true => self.waiting.push_front(row),
                false => self.refuse(&row.origin, reason(*failure)),
            },
            // At the front of the queue: a later row with the same key must still come after it.
            Answer::Failed(_) if row.attempts < ATTEMPTS => self.waiting.push_front(row),
            Answer::Failed(failure) => {
                let why = text!(
                    "{failure}: failed after {ATTEMPTS} attempts, but the item may have been \
                     written",
                    failure = reason(*failure),
                    ATTEMPTS
                );
                self.refuse(&row.origin, why);
            }
            _ => (self.written, self.pauses) = (self.written + 1, 0),
        }
    }

    /// Begins a pause, unless one has begun. Returns false if too many have not helped.
    fn pause(&mut self, now: VirtualTime) -> bool {
        if now >= self.paused_until && self.pauses <= MOST_PAUSES {
            self.pauses += 1;
            if self.pauses <= MOST_PAUSES {
                self.paused_until = now + Duration(FIRST_PAUSE.0 << (self.pauses - 1));
            }
        }
        self.pauses <= MOST_PAUSES
    }

    /// Stops loading. Items that were written stay.
    pub fn give_up(&mut self) {
        match &mut self.import {
            Some(import) => {
                import.was_stopped |= import.is_open || !self.waiting.is_empty();
                import.is_open = false;
                self.total -= self.waiting.len();
            }
            None => self.refused += self.waiting.len(),
        }
        self.waiting.clear();
    }

    pub fn is_over(&self) -> bool {
        let is_open = self.import.as_ref().is_some_and(|import| import.is_open);
        !is_open && self.waiting.is_empty() && self.under_way.is_empty()
    }

    /// Number of rows that are written, refused or under way.
    pub fn begun(&self) -> usize {
        self.written + self.refused + self.under_way.len()
    }

    /// Rows written, rows refused, and rows in total.
    pub fn progress(&self) -> (usize, usize, usize) {
        (self.written, self.refused, self.total)
    }
}

/// Whether a write was refused only because too many came at once.
fn needs_pause(failure: Failure) -> bool {
    failure.is_throttling() || failure == Failure::QueueFull
}

#[cfg(test)]
mod tests;
