//! How far indexes and the regions of global tables are behind.

use crate::session::{PageSession, Query};
use crate::text;
use ringscope_engine::base::{Duration, NodeId, Region};
use ringscope_engine::data::{TableName, TableSchema};
use ringscope_engine::sim::{TraceMode, World};
use ringscope_scenario::Line;

const LONGEST_BACKFILL_S: u64 = 600;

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

/// Returns the command that lets time pass until the indexes of the current table are backfilled. None if they
/// are, or if a copy of the cluster shows that this takes too long.
pub fn skip_backfill(session: &PageSession) -> Option<Line> {
    let schema = session.current_table().filter(|_| can_skip_backfill(session))?;
    let mut copy = session.world().clone();
    copy.trace_from_here(TraceMode::Off);
    // The time of a workload takes much longer to compute.
    let longest = LONGEST_BACKFILL_S / if copy.has_workload() { 20 } else { 1 };
    let mut spans = (1..=longest).map(|seconds| Duration::from_ms(1_000 * seconds));
    let span = spans.find(|span| {
        copy.run_until(session.world().now() + *span);
        !is_backfilling(&copy, schema)
    })?;
    Some(Line::Run { span: Some(span), until: None, after: None })
}

/// Whether an index of the current table is backfilling, in a cluster whose time the page can skip.
pub fn can_skip_backfill(session: &PageSession) -> bool {
    let schema = session.current_table().filter(|_| session.live().is_none());
    schema.is_some_and(|it| is_backfilling(session.world(), it))
}

fn is_backfilling(world: &World, schema: &TableSchema) -> bool {
    schema.indexes.iter().any(|it| world.is_backfilling(&schema.name, &it.name))
}
