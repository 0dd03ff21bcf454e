//! The backfill of new regions: a scan of the home's table, whose items are then replicated like
//! those that were written. The next page is read when the new regions have stored the last one.

use serde::{Deserialize, Serialize};

use crate::base::ClientId;
use crate::data::TableName;
use crate::protocol::{ClientRequest, Freshness, Page, PageRequest};
use crate::storage::ItemKey;

/// The most items on a page.
const PAGE: u32 = 1_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Scan {
    /// The next page is read as soon as no item waits.
    Ready,
    Reading,
    /// The page is read again later.
    Failed,
    /// The last page was read.
    Ended,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Backfill {
    pub table: TableName,
    pub scan: Scan,
    after: Option<ItemKey>,
    /// The items of the last page that a new region still lacks, in order.
    waiting: Vec<ItemKey>,
}

impl Backfill {
    pub fn new(table: TableName) -> Self {
        Self { table, scan: Scan::Ready, after: None, waiting: Vec::new() }
    }

    /// Returns the request for the next page, if it is time for it.
    pub fn next_request(&mut self) -> Option<ClientRequest> {
        if self.scan != Scan::Ready || !self.waiting.is_empty() {
            return None;
        }
        self.scan = Scan::Reading;
        let all = PageRequest::of_table(self.table.clone(), Freshness::Consistent);
        let (after, bytes) = (self.after.clone(), PageRequest::MOST_BYTES);
        let page = PageRequest { after, limit: PAGE, bytes, ..all };
        ClientRequest::of_page(ClientId::REPLICATION, page).ok()
    }

    pub fn on_page(&mut self, page: &Page) {
        self.waiting = page.items.iter().map(|(key, _)| key.clone()).collect();
        self.after.clone_from(&page.last);
        self.scan = if page.last.is_some() { Scan::Ready } else { Scan::Ended };
    }

    /// Notes that all new regions have an item.
    pub fn on_stored(&mut self, key: &ItemKey) {
        if let Ok(at) = self.waiting.binary_search(key) {
            self.waiting.remove(at);
        }
    }

    pub fn is_complete(&self) -> bool {
        self.scan == Scan::Ended && self.waiting.is_empty()
    }
}
