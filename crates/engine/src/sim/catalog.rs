//! The tables of a cluster.

use std::ops::Deref;
use std::sync::Arc;

use super::Alteration;
use crate::base::{Error, Result};
use crate::data::{IndexName, TableName, TableSchema};
use crate::protocol::Tables;

/// The schemas of all tables, which the nodes share.
#[derive(Clone, Debug)]
pub(super) struct Catalog {
    schemas: Arc<Tables>,
    /// The global indexes that were added to a table with items, also after they are filled. A
    /// snapshot does not have them: it only matters to clients that ask within milliseconds.
    backfilled: Vec<TableName>,
}

impl Deref for Catalog {
    type Target = Arc<Tables>;

    fn deref(&self) -> &Arc<Tables> {
        &self.schemas
    }
}

impl Catalog {
    pub fn new(schemas: Arc<Tables>) -> Self {
        Self { schemas, backfilled: Vec::new() }
    }

    /// Adds, replaces or removes a table. All schemas are copied if a node still shares them.
    pub fn set(&mut self, name: &TableName, schema: Option<TableSchema>) {
        let schemas = Arc::make_mut(&mut self.schemas);
        match schema {
            Some(schema) => drop(schemas.insert(name.clone(), schema)),
            None => {
                schemas.remove(name);
                self.backfilled.retain(|index| !index.belongs_to(name));
            }
        }
    }

    /// Returns a table that has to exist.
    pub fn known(&self, table: &TableName) -> Result<&TableSchema> {
        self.get(table).ok_or_else(|| Error::not_found(format!("there is no table {table}")))
    }

    pub fn has_expiry(&self) -> bool {
        self.values().any(|table| table.expiry.is_some())
    }

    /// Remembers an index that is added to a table with items.
    pub fn note_backfill(&mut self, table: &TableName, change: &Alteration, has_items: bool) {
        match change {
            Alteration::AddIndex(index) if index.is_global() && has_items => {
                self.backfilled.push(TableName::of_index(table, &index.name));
            }
            Alteration::DropIndex(name) => {
                let gone = TableName::of_index(table, name);
                self.backfilled.retain(|index| *index != gone);
            }
            _ => {}
        }
    }

    /// Whether an index was added to a table with items.
    pub fn needed_backfill(&self, table: &TableName, index: &IndexName) -> bool {
        let mut added = self.backfilled.iter().filter_map(|entries| entries.parts());
        added.any(|of| of == (table.as_str(), index.as_str()))
    }
}
