//! The report on secondary indexes.

use std::fmt::Write as _;

use ringscope_engine::base::{counted, joined};
use ringscope_engine::sim::{IndexStatus, World};

/// Number of updates that are listed.
const MAX_UPDATES: usize = 20;

/// Reports the state of every index, one per line, and the updates that are not acknowledged yet.
pub(super) fn indexes(world: &World) -> String {
    let mut text = String::new();
    for status in world.index_statuses() {
        let IndexStatus { table, index, entries, behind, queued, filling } = status;
        let noun = if entries == 1 { "entry" } else { "entries" };
        let _ = write!(text, "{table}/{index}: {entries} {noun}");
        match behind {
            0 => text += ", up to date",
            behind => drop(write!(text, ", {behind} behind")),
        }
        if queued > 0 {
            let _ = write!(text, "; {} not acknowledged", counted(queued, "update"));
        }
        if !filling.is_empty() {
            let _ = write!(text, "; backfill in progress on {}", joined(filling, ", "));
        }
        text.push('\n');
    }
    for (node, owner, key, held) in world.index_updates().take(MAX_UPDATES) {
        let version = held.newest();
        let change = if version.is_tombstone() { "delete" } else { "put" };
        let update = format!("{change} {key}, version {}", version.stamp);
        let _ = writeln!(text, "{node} sends {owner} an index update: {update}");
    }
    if let Some(lag) = world.oldest_index_update().map(|since| world.now().since(since)) {
        let _ = writeln!(text, "the oldest update has waited for {}", lag.readable());
    }
    text
}

#[cfg(test)]
mod tests {
    use crate::Session;
    use ringscope_engine::base::{Duration, Result};
    use ringscope_engine::data::TableName;

    #[test]
    fn an_index_is_not_behind_because_another_one_is() -> Result<()> {
        let mut session = Session::default();
        session.run_script(
            "cluster nodes=5 n=3 data=airports\ncrash B\nput Airports SEA '{\"state\":\"OR\"}'\n\
             run 40s\ntable Music id\nindex Music by-year 'year:N'\nput Music a '{\"year\":1}'\n---\n",
        )?;
        let world = session.world().expect("a cluster");
        let lag = |table: &str, index: &str| {
            let (table, index) = (table.parse().expect("a name"), index.parse().expect("a name"));
            let since = world.oldest_update_of(&TableName::of_index(&table, &index));
            since.map(|since| world.now().since(since))
        };
        assert!(lag("Airports", "by-state") >= Some(Duration::from_ms(40_000)));
        assert!(lag("Music", "by-year").expect("one waits for B") < Duration::from_ms(10_000));
        Ok(())
    }
}
