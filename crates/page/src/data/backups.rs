//! Backups, the jobs that write and restore them, and the past of a table.

use crate::session::{PageSession, Query};
use crate::story::sentence;
use crate::text::protocol::reason;
use ringscope_engine::backup::{Backup, Job};
use ringscope_engine::data::TableSchema;
use ringscope_engine::sim::TableHistory;
use ringscope_engine::sim::{Archiving, Command, Event, EventKind};

/// The backups, with those of deleted tables.
pub fn all_backups(session: &PageSession) -> Vec<Backup> {
    session.world().backups().cloned().collect()
}

/// The number of backups in the archive.
pub fn backup_count(session: &PageSession) -> usize {
    session.world().archive().backups().len()
}

/// The backups and restores in progress.
pub fn running_jobs(session: &PageSession) -> Vec<Job> {
    session.world().archive().jobs().to_vec()
}

/// The earlier states of a table; none without point-in-time recovery.
pub struct PastOf<'a>(pub &'a TableSchema);

impl Query for PastOf<'_> {
    type View = Option<TableHistory>;

    fn view(self, session: &PageSession) -> Self::View {
        session.world().past_of(self.0)
    }
}

/// Says why the latest restore has failed, if it has.
pub fn restore_failure(session: &PageSession) -> Option<String> {
    let is_restore = |it: &&Event| matches!(&it.kind, EventKind::Commanded(it) if matches!(**it, Command::Archive(Archiving::Restore { .. })));
    let failure = session.archive_failure(session.events().iter().rfind(is_restore)?)?;
    Some(sentence(&reason(failure)))
}
