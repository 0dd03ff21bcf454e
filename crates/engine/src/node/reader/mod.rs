//! Reads of one node's store, which are the same in both protocols.
//!
//! `history` has the versions of an item in a span of time. The parts of queries and scans are in
//! `pages`.

mod history;

use std::mem::take;
use std::sync::Arc;

use super::{Node, Page, Tables};
use crate::base::Date;
use crate::data::{Expiry, Item};
use crate::expiry::is_expired;
use crate::storage::{ItemKey, Store};

/// A store, with all that reading it depends on.
pub(crate) struct Reader<'a> {
    pub store: &'a Store,
    tables: &'a Tables,
    date: Date,
    /// Under the quorum protocol, the node whose hints and ballots go into the parts of pages.
    pub(super) node: Option<&'a Node>,
}

impl Node {
    pub(crate) fn reader(&self) -> Reader<'_> {
        let reader = Reader::new(&self.store, &self.settings.tables, self.time.date);
        Reader { node: Some(self), ..reader }
    }
}

impl<'a> Reader<'a> {
    pub fn new(store: &'a Store, tables: &'a Tables, date: Date) -> Self {
        Self { store, tables, date, node: None }
    }

    /// Returns the TTL setting for an item or an index entry.
    fn expiry_of(&self, key: &ItemKey) -> Option<&Expiry> {
        let table = key.table().parts().map_or(key.table().as_str(), |(table, _)| table);
        self.tables.get(table)?.expiry.as_ref()
    }

    /// Whether an item or an index entry is hidden because it has expired.
    pub fn hides(&self, key: &ItemKey, item: &Item) -> bool {
        self.node.is_none_or(|node| node.expires)
            && self
                .expiry_of(key)
                .is_some_and(|expiry| expiry.hides && is_expired(expiry, item, self.date))
    }

    /// Removes the hidden items from a page. Most pages have none, and are not copied.
    pub fn without_expired(&self, mut page: Arc<Page>) -> Arc<Page> {
        if page.items.iter().any(|(key, item)| self.hides(key, item)) {
            let Page { items, stamps, size, .. } = Arc::make_mut(&mut page);
            for ((key, item), stamp) in take(items).into_iter().zip(take(stamps)) {
                if self.hides(&key, &item) {
                    *size = size.saturating_sub(item.size() as u64);
                } else {
                    items.push((key, item));
                    stamps.push(stamp);
                }
            }
        }
        page
    }
}
