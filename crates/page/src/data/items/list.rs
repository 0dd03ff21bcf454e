//! Search and scrolling of the list, and when the stores are read again.
//!
//! The visible rows are read after every event. The whole table is read only to order and count its
//! keys, and while time passes, a large table is read less often than a small one.

use std::rc::Rc;

use super::catalog::{Catalog, Filter};
use super::columns::Columns;
use super::row::{Grid, Row, window};
use crate::session::PageSession;
use crate::text;
use crate::text::counts::{self, grouped};
use ringscope_engine::data::TableSchema;
use ringscope_engine::storage::ItemKey;

/// While time passes, a table is read at no more than this many copies per millisecond, on average.
const COPIES_PER_MS: usize = 10;
/// Even the largest table is read again after this many milliseconds.
const LONGEST_WAIT_MS: usize = 5_000;

/// The visible part of the list.
#[derive(Debug, PartialEq, Eq)]
pub struct Page {
    pub grid: Rc<Grid>,
    /// The number of items, in words.
    pub count: String,
    /// Number of items whose replicas differ.
    pub differing: usize,
    pub is_table_empty: bool,
}

/// Identifies a state of the world: the branch, then the steps and the events before the cursor, and
/// the time.
type Revision = (u64, [u64; 3]);

fn revision(session: &PageSession) -> Revision {
    let world = session.world();
    let branch = session.history().branch().id.0.into();
    (branch, [world.happenings(), world.trace().end().0, world.now().0])
}

/// The table as it was read last.
#[derive(Clone)]
struct Reading {
    catalog: Rc<Catalog>,
    schema: TableSchema,
    revision: Revision,
    clock_ms: f64,
}

impl Reading {
    fn is_fresh(&self, session: &PageSession, schema: &TableSchema, clock_ms: f64) -> bool {
        let now = revision(session);
        let wait_ms = (self.catalog.copies / COPIES_PER_MS).min(LONGEST_WAIT_MS) as f64;
        // Playback refreshes the list again when it stops.
        let can_wait = session.is_animating() && clock_ms - self.clock_ms < wait_ms;
        self.schema == *schema && self.revision.0 == now.0 && (self.revision == now || can_wait)
    }
}

#[derive(Clone, Default)]
pub struct List {
    filter: Filter,
    /// The first row in view, with its key. That key stays at the top if items come or go above it.
    top: (usize, Option<ItemKey>),
    /// The key that was last brought into view, and whether it had a row then. None if that is still to be
    /// done.
    wanted: Option<(ItemKey, Option<bool>)>,
    /// The number of rows that were in view.
    rows: usize,
    /// See [`Grid::moves`].
    moves: usize,
    columns: Columns,
    reading: Option<Reading>,
    /// The last page, with the revision and the number of rows that it was made for.
    page: Option<(Rc<Page>, Revision, usize)>,
}

impl List {
    pub fn search(&self) -> &str {
        &self.filter.search
    }

    /// Whether only the items are listed whose replicas differ.
    pub fn has_only_differing(&self) -> bool {
        self.filter.only_differing
    }

    pub fn set_search(&mut self, search: String) {
        self.set_filter(Filter { search, ..self.filter });
    }

    pub fn toggle_differing(&mut self) {
        let only_differing = !self.filter.only_differing;
        self.set_filter(Filter { only_differing, ..self.filter.clone() });
    }

    fn set_filter(&mut self, filter: Filter) {
        let columns = std::mem::take(&mut self.columns);
        *self = Self { filter, columns, moves: self.moves + 1, ..Self::default() };
    }

    /// Notes the row that the reader has scrolled to.
    pub fn scroll_to(&mut self, top: usize) {
        let key = self.reading.as_ref().and_then(|it| it.catalog.keys.get(top));
        // At the very top, the reader sees new items that come first.
        (self.top, self.page) = ((top, key.filter(|_| top > 0).cloned()), None);
    }

    pub fn toggle(&mut self, column: usize) {
        self.columns.toggle(column);
        self.page = None;
    }

    /// Brings an item into view, and drops a filter that hides it.
    pub(super) fn show(&mut self, key: ItemKey) {
        let is_listed = || self.reading.as_ref().is_some_and(|it| it.catalog.keys.contains(&key));
        if !self.filter.finds(&key) || (self.filter.only_differing && !is_listed()) {
            self.set_filter(Filter::default());
        }
        (self.wanted, self.page) = (Some((key, None)), None);
    }

    pub(super) fn page(
        &mut self,
        session: &PageSession,
        schema: &TableSchema,
        rows: usize,
        clock_ms: f64,
    ) -> Rc<Page> {
        let revision = revision(session);
        let old = self.reading.take_if(|reading| !reading.is_fresh(session, schema, clock_ms));
        if old.is_some_and(|it| it.revision.0 != revision.0) {
            // Another branch may have another table of this name.
            self.columns = Columns::default();
        }
        let reading = self.reading.get_or_insert_with(|| {
            self.page = None;
            let catalog = Rc::new(Catalog::of(session.world(), schema, &self.filter));
            Reading { catalog, schema: schema.clone(), revision, clock_ms }
        });
        self.page.take_if(|page| (page.1, page.2) != (revision, rows));
        if let Some((page, ..)) = &self.page {
            return Rc::clone(page);
        }
        let Catalog { keys, found, items, differing, copies, columns } = &*reading.catalog;
        let place = |wanted: &ItemKey| keys.partition_point(|key| key.key() < wanted.key());
        let mut top = self.top.1.as_ref().map_or(self.top.0, place);
        let rows_before = std::mem::replace(&mut self.rows, rows);
        if let Some((key, had_row)) = &mut self.wanted {
            // A new item gets its row only when it is stored.
            let has_row = keys.get(place(key)) == Some(key);
            let is_due = had_row.replace(has_row).is_none_or(|had_row| has_row && !had_row);
            let is_among = |rows: usize| (top..top + rows).contains(&place(key));
            // A form that opens or grows below the list must not cover the row that was clicked. A list
            // that is scrolled to its end shows one more row than fits.
            let is_covered = rows < rows_before && is_among(rows_before + 1);
            if (is_due || is_covered) && !is_among(rows) {
                top = place(key).saturating_sub(rows / 2).min(keys.len().saturating_sub(rows));
            }
        }
        if top != self.top.0 {
            (self.top, self.moves) = ((top, keys.get(top).cloned()), self.moves + 1);
        }
        let has_keys = schema.key_attributes().map(|it| &*it.name).eq(self
            .columns
            .keys
            .iter()
            .map(|it| &*it.0));
        if !has_keys || self.columns.others.is_empty() || *copies == 0 {
            self.columns = Columns::new(schema, columns.iter().map(String::as_str), &[]);
        }
        let near = window(top, rows, keys.len());
        let drawn =
            keys[near.clone()].iter().map(|key| Row::stored(session, schema, key)).collect();
        let grid = Grid::of(drawn, near.start, keys.len(), &mut self.columns);
        let page = Page {
            grid: Rc::new(Grid { top, moves: self.moves, ..grid }),
            count: match found == items {
                true => counts::items(*items),
                false => text!("{found} of {all}", found = grouped(*found), all = grouped(*items)),
            },
            differing: *differing,
            is_table_empty: *copies == 0,
        };
        Rc::clone(&self.page.insert((Rc::new(page), revision, rows)).0)
    }
}
