//! Archives the items and the stream of a table that is about to be dropped. The items are copied
//! from the stores of all nodes at once, because the next command deletes them.

use super::Backups;
use crate::backup::{Backup, ClosedStream, Content, Row};
use crate::data::TableName;
use crate::storage::{ItemKey, Version};

impl Backups<'_> {
    /// Backs up the newest items of a table.
    pub(super) fn back_up_dropped(&mut self, table: &TableName) {
        let schema = self.port.tables.get(table).expect("it was checked").clone();
        let row = |(key, newest): (ItemKey, Version)| Some((key.key().clone(), newest.item?));
        let rows: Vec<Row> = self.port.machines.newest_of(table).filter_map(row).collect();
        let (name, date) = (Backup::name_of_dropped(table), self.port.date());
        let id = self.port.archive_mut().begin_backup(name, schema, date);
        self.port.archive_mut().fill(id, Content::new(rows));
    }

    /// Archives the stream of a table.
    pub(super) fn keep_stream(&mut self, table: &TableName) {
        let date = self.port.date();
        let schema = self.port.tables.get(table).expect("it was checked").clone();
        let Some(stream) = schema.stream(date) else { return };
        let mut log = self.port.changes_of(table).cloned().unwrap_or_default();
        log.close(schema.open_shard(date));
        let (end, changes) = (date.max(log.end().date), log.changes().cloned().collect());
        self.port.archive_mut().add_stream(ClosedStream::of_changes(schema, stream, end, changes));
    }
}
