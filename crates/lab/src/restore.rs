//! Restores at the end of a run with backups, once the cluster is at rest.
//!
//! The table is read as of an earlier time, and then restored to that time. Then a new backup is
//! made and restored, and must give the current items. That includes versions with a stamp in the
//! future, from a clock that ran ahead.

use super::check::Rows;
use super::run::Run;
use super::{Invariant, PlannedRequest, Violation};
use ringscope_engine::base::{ClientId, Date, Duration, VirtualTime};
use ringscope_engine::causality::HybridTime;
use ringscope_engine::data::TableName;
use ringscope_engine::sim::{Archiving, Command, Source, World};

/// Maximum duration of a backup or restore.
const MAX_DURATION: Duration = Duration::from_ms(60_000);
/// The name of the backup.
const NAME: &str = "rest";

impl Run<'_> {
    /// Compares restored tables with their source. This must be the last step of a run: the checker
    /// knows requests by their numbers, and is not told about the requests of a restore.
    pub(super) fn check_restores(&mut self) -> Result<(), Violation> {
        let Some(share) = self.plan.restores_to.filter(|_| self.keeps_past()) else {
            return Ok(());
        };
        let (table, client) = (self.plan.schema().name, ClientId(0));
        let at = self.instant(share);
        self.read_past(share)?;
        if let Some(new) = self.restore(Source::Instant(table.clone(), Date(at.0)), "Then")? {
            let at = HybridTime::end_of(at.0);
            self.checker.judge_restored(at, &items_of(&self.world, &new))?;
        }
        let name = NAME.into();
        self.archive(Archiving::CreateBackup { client, table: table.clone(), name })?;
        let backup = self.world.backup(NAME).map(|backup| backup.id);
        let Some(backup) = backup else { return Ok(()) };
        let Some(new) = self.restore(Source::Backup(backup), "Now")? else { return Ok(()) };
        let source = items_of(&self.world, &table);
        self.checker.check_restored(source, items_of(&self.world, &new))
    }

    /// Whether the table has point-in-time recovery.
    pub(super) fn keeps_past(&self) -> bool {
        let table = self.world.table(&self.plan.schema().name);
        table.is_some_and(|schema| schema.recording.is_some())
    }

    /// Converts thousandths of the time that the run has taken so far to a time.
    pub(super) fn instant(&self, share: u16) -> VirtualTime {
        VirtualTime(self.world.now().0 / 1_000 * u64::from(share))
    }

    /// Reads the whole table as of a time.
    fn read_past(&mut self, share: u16) -> Result<(), Violation> {
        self.ask(ClientId(0), 0, PlannedRequest::Past { share }, None);
        self.advance_to(self.world.now() + Duration(3 * self.plan.config.timeout.0))
    }

    fn archive(&mut self, request: Archiving) -> Result<(), Violation> {
        let started = self.world.apply(Command::Archive(request));
        started.map_err(|error| self.fails(Invariant::RestoreIsExact, error.message))?;
        let end = self.world.now() + MAX_DURATION;
        while self.world.is_archiving() && self.world.now() < end && self.world.step() {}
        Ok(())
    }

    /// Restores to a new table of this name. Returns none if the restore failed for lack of
    /// responses.
    fn restore(&mut self, from: Source, name: &str) -> Result<Option<TableName>, Violation> {
        let (client, table) = (ClientId(0), TableName::new(name).expect("letters"));
        let request = Archiving::Restore { client, from, name: table.clone(), schema: None };
        self.archive(request)?;
        Ok(self.world.table(&table).filter(|_| !self.world.is_archiving()).map(|_| table))
    }
}

/// Returns every item of a table, each from the first node that has it.
fn items_of<'w>(world: &'w World, table: &TableName) -> Rows<'w> {
    let mut rows = Rows::new();
    for (_, key, held) in world.stored().filter(|(_, key, _)| key.table() == table) {
        let is_new = rows.iter().all(|(other, _)| *other != key);
        let item = held.newest().item.as_ref().filter(|_| is_new);
        rows.extend(item.map(|item| (key, item)));
    }
    rows
}
