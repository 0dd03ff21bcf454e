//! The items that Find has returned, as a grid.

use std::rc::Rc;

use super::columns::Columns;
use super::row::{Grid, Row, window};
use crate::data::tables::Clause;
use crate::item::newest;
use crate::session::{PageSession, Query};
use ringscope_engine::data::{Item, TableSchema};

/// Number of items that are compared with the table.
const COMPARED: usize = 500;

/// The items of all responses so far.
#[derive(Clone, Default)]
pub struct Found {
    items: Rc<Vec<Item>>,
    columns: Columns,
    /// The first row in view.
    pub top: usize,
}

impl Found {
    /// Adds the items of a response. The attributes of the conditions come first.
    pub fn extend(&mut self, items: &[Item], schema: &TableSchema, clauses: &[Clause]) {
        if self.items.is_empty() {
            self.columns =
                Columns::new(schema, clauses.iter().map(|it| it.attribute.trim()), items);
        }
        Rc::make_mut(&mut self.items).extend_from_slice(items);
    }

    /// Whether the table now has another value for any of the first items, or lacks one.
    pub fn is_outdated(&self, session: &PageSession, schema: &TableSchema) -> bool {
        self.items.iter().take(COMPARED).any(|found| {
            let Ok(key) = schema.key_of(found) else { return false };
            let stored =
                newest(session.world(), &schema.item_key(key)).and_then(|it| it.item.as_ref());
            // An index may have only some of the attributes.
            stored.is_none_or(|it| found.iter().any(|(name, value)| it.get(name) != Some(value)))
        })
    }

    pub fn toggle(&mut self, column: usize) {
        self.columns.toggle(column);
    }
}

/// Returns the rows around those that are in view.
pub struct FoundGrid<'a> {
    pub found: &'a mut Found,
    pub schema: &'a TableSchema,
    /// Number of rows that fit.
    pub rows: usize,
}

impl Query for FoundGrid<'_> {
    type View = Grid;

    fn view(self, session: &PageSession) -> Grid {
        let Self { found: Found { items, columns, top }, schema, rows } = self;
        let near = window(*top, rows, items.len());
        let row = |item: &Item| {
            let key = schema.item_key(schema.key_of(item).ok()?);
            Some(Row::returned(session, key, item))
        };
        let rows = items[near.clone()].iter().filter_map(row).collect();
        Grid { top: *top, moves: 0, ..Grid::of(rows, near.start, items.len(), columns) }
    }
}
