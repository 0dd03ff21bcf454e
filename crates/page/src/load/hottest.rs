//! The hottest partition key of the table under load, and of each of its global indexes.

use crate::session::PageSession;
use crate::text;
use crate::text::counts;
use ringscope_engine::base::NodeId;
use ringscope_engine::storage::ItemKey;

pub struct Hottest {
    /// An item or an index entry with that partition key.
    pub key: ItemKey,
    /// Its share of the requests, or of the index's updates.
    pub percent: f64,
    /// The nodes that store it.
    pub nodes: Vec<NodeId>,
}

impl Hottest {
    pub fn words(&self) -> String {
        let (key, nodes) = (self.key.partition_text(), counts::all(&self.nodes));
        let percent = self.percent.round().max(1.0);
        match index_of(&self.key) {
            Some(index) => text!(
                "Hottest partition key of the index {index}: {key}, with {percent}% of its updates, on {nodes}.",
                index,
                key,
                percent,
                nodes
            ),
            None => text!(
                "Hottest partition key of {table}: {key}, with {percent}% of the requests, on {nodes}.",
                table = self.key.table(),
                key,
                percent,
                nodes
            ),
        }
    }
}

/// Returns the name of the index that has this entry; `None` for an item.
pub(super) fn index_of(key: &ItemKey) -> Option<&str> {
    Some(key.table().as_str().split_once('/')?.1)
}

/// Names a partition key on the ring or in a list, with its index if it has one: `by-room: room-1`.
pub fn label(key: &ItemKey) -> String {
    index_of(key).map_or_else(String::new, |index| format!("{index}: ")) + &key.partition_text()
}

/// Returns those of the running workloads, the tables first. A table whose keys are all rare has none.
pub fn of(session: &PageSession) -> Vec<Hottest> {
    let (world, activity) = (session.world(), session.history().metrics().activity());
    let running = world.workloads();
    let mut all: Vec<Hottest> = Vec::new();
    for (key, percent) in activity.hottest().into_iter().chain(activity.hottest_of_indexes()) {
        let table = key.table().in_region(None);
        // The counts of an earlier workload take some seconds to fade.
        let is_loaded = running.iter().any(|it| {
            table.belongs_to(&it.workload.table) && (!key.is_entry() || it.workload.reads < 100)
        });
        if is_loaded && all.iter().all(|it| it.key.table() != key.table()) {
            all.push(Hottest { key: key.clone(), percent, nodes: world.owners(key).to_vec() });
        }
    }
    all
}
