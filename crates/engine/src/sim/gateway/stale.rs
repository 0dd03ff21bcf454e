//! The copies from which stale reads are answered. Each stands for a replica that lags.
//!
//! A stale read still goes to the nodes, so it takes the usual time, and fails if they are down.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::data::{IndexSchema, TableName, TableSchema};
use crate::index;
use crate::protocol::{Action, Answer, ClientRequest, Freshness, page_of};
use crate::storage::{ItemKey, Version};

/// A table, its indexes or both, as of an earlier time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StaleCopy {
    pub table: TableName,
    /// The command that has caused it.
    pub cause: String,
    /// Whether it ends with the first read that it changes.
    pub is_for_one_read: bool,
    /// The tables and global indexes that it stands for, in all regions.
    sources: Vec<TableName>,
    /// Sorted by key.
    items: Arc<Vec<(ItemKey, Version)>>,
}

impl StaleCopy {
    pub(in crate::sim) fn new(table: TableName, cause: String, is_for_one_read: bool) -> Self {
        Self { table, cause, is_for_one_read, sources: Vec::new(), items: Arc::default() }
    }

    /// Whether it answers the reads of this table or index.
    pub fn stands_for(&self, source: &TableName) -> bool {
        self.sources.contains(source)
    }

    /// Adds a table with these items, or one of its global indexes. The entries of an index are
    /// computed, because its latest updates may still be on their way.
    pub(in crate::sim) fn add(
        &mut self,
        schema: &TableSchema,
        index: Option<&IndexSchema>,
        newest: &[(ItemKey, Version)],
    ) {
        let items = Arc::make_mut(&mut self.items);
        items.extend(newest.iter().filter_map(|(key, version)| match index {
            Some(index) => index::entry(schema, index, key, version).map(|it| (it.key, it.version)),
            None => Some((key.clone(), version.clone())),
        }));
        items.sort_by(|(one, _), (other, _)| one.cmp(other));
        self.sources.push(schema.source(index));
    }

    /// Returns its own answer to an eventually consistent read, if that has other items than the
    /// answer of the nodes.
    pub(in crate::sim) fn instead_of(
        &self,
        request: &Arc<ClientRequest>,
        answer: &Answer,
    ) -> Option<Answer> {
        if !self.sources.contains(request.key.table()) {
            return None;
        }
        match (&request.action, answer) {
            (Action::Get, Answer::Read { item: present, .. }) => {
                let at = self.items.binary_search_by(|(key, _)| key.cmp(&request.key));
                let version = at.ok().map(|at| &self.items[at].1);
                let item = version.and_then(|version| version.item.clone());
                let stamp = version.map(|version| version.stamp);
                (item != *present).then_some(Answer::Read { item, stamp })
            }
            (Action::Page(page), Answer::Page(present))
                if page.freshness == Freshness::Eventual && page.search().is_none() =>
            {
                let page = page_of(request, &self.items)?;
                (page.items != present.items).then(|| Answer::Page(Arc::new(page)))
            }
            _ => None,
        }
    }
}
