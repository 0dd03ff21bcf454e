//! How far indexes and the regions of global tables are behind, in words.

use crate::session::{PageSession, Query};
use crate::text;
use ringscope_engine::base::{NodeId, Region};
use ringscope_engine::data::TableName;

/// The regions of a global table, and how far they are behind each other. None for another table.
pub struct RegionLag<'a>(pub &'a TableName);

impl Query for RegionLag<'_> {
    type View = Option<String>;

    fn view(self, session: &PageSession) -> Self::View {
        let table = self.0;
        let replication = session.world().replication()?;
        let global = replication.table(table)?;
        let regions = global.voters().map(Region::name).collect::<Vec<_>>().join(", ");
        let about = match global.is_strong() {
            true => text!("Strongly consistent in {regions}", regions),
            false => text!("Eventually consistent in {regions}", regions),
        };
        let state = match replication.pending(table) {
            _ if global.replicas.iter().any(|it| !it.is_filled) => text!("Backfilling").to_owned(),
            0 => text!("Up to date").to_owned(),
            count => text!("Items to replicate: {count}", count),
        };
        Some(format!("{about} · {state}"))
    }
}

/// How far an index is behind its table.
pub struct IndexLag<'a>(pub &'a TableName);

impl Query for IndexLag<'_> {
    type View = String;

    fn view(self, session: &PageSession) -> Self::View {
        let index = self.0;
        let world = session.world();
        let queued = world.index_updates().filter(|(.., key, _)| key.table() == index).count();
        let is_filling = |node: &NodeId| {
            let filled = world.store(*node).and_then(|store| store.indexes().get(index));
            filled.is_some_and(|(_, filled)| !filled)
        };
        let filling = world.preference_lists().members().iter().any(is_filling);
        let oldest = world.oldest_update_of(index).filter(|_| queued > 0);
        let behind = oldest.map(|since| match (queued, world.now().since(since)) {
            (1, lag) => text!("1 update pending (lag: {lag})", lag),
            (_, lag) => text!("{queued} updates pending (lag: {lag})", queued, lag),
        });
        match (behind, filling) {
            (Some(behind), true) => text!("Backfilling, {behind}", behind),
            (Some(behind), false) => behind,
            (None, true) => text!("Backfilling").to_owned(),
            (None, false) => text!("Up to date").to_owned(),
        }
    }
}
