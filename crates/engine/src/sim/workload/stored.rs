//! Requests for the items that a table has.
//!
//! A write puts the item again as the nodes have it at that time. So the table keeps its content, also if
//! another client changes it meanwhile, and each index gets an update.

use std::sync::Arc;

use crate::data::{Key, TableName};
use crate::protocol::{Action, Freshness, PageRequest, SortRange, Span, Write};
use crate::sim::machines::Machines;
use crate::storage::ItemKey;

/// In a table with a sort key, a read queries so many items of a partition key, the greatest sort key first.
pub const LATEST: u32 = 20;

/// Returns the keys of a table's items, in the order of the ring.
pub(super) fn keys(machines: &Machines, table: &TableName) -> Vec<Key> {
    let items = machines.newest(table).into_iter().filter(|(_, version)| version.item.is_some());
    items.map(|(key, _)| key.key().clone()).collect()
}

/// Returns a read or a write of an item. An item that was deleted meanwhile is only read.
pub(super) fn request(key: ItemKey, is_read: bool, machines: &Machines) -> (ItemKey, Action) {
    if !is_read && let Some(item) = machines.newest_item(&key) {
        return (key, Action::Write(Write::Put(Arc::clone(item)), None));
    }
    if key.key().sort().is_none() {
        return (key, Action::Get);
    }
    let page = PageRequest {
        span: Span::Collection { partition: key.key().partition().clone(), sort: SortRange::ALL },
        reverse: true,
        limit: LATEST,
        bytes: PageRequest::MOST_BYTES,
        ..PageRequest::of_table(key.table().clone(), Freshness::Eventual)
    };
    (page.key().expect("it is the partition key of an item"), Action::Page(Arc::new(page)))
}
