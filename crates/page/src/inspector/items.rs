//! The items that a node stores.

use crate::session::{PageSession, Query};
use ringscope_engine::base::NodeId;
use ringscope_engine::storage::{Held, ItemKey};

/// At most this many items are listed.
pub const MAX_ITEMS: usize = 20;

/// The first items of a node whose keys contain a text.
pub struct ItemsOf<'a> {
    pub node: NodeId,
    pub search: &'a str,
}

impl Query for ItemsOf<'_> {
    type View = Vec<ItemKey>;

    fn view(self, session: &PageSession) -> Self::View {
        let Some(store) = session.world().store(self.node) else { return Vec::new() };
        let query = self.search.to_ascii_lowercase();
        let matches = |key: &&ItemKey| {
            query.is_empty() || key.to_string().to_ascii_lowercase().contains(&query)
        };
        let is_item =
            |(key, held): &(&ItemKey, &Held)| !key.is_entry() && held.live().next().is_some();
        let live = store.iter().filter(is_item);
        live.map(|(key, _)| key).filter(matches).take(MAX_ITEMS).cloned().collect()
    }
}
