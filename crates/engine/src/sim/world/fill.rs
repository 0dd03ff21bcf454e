//! Writes made-up items: a few puts at a time, each until it has succeeded.

use std::sync::Arc;

use super::World;
use crate::base::{ClientId, Duration, Error, Result, UNIX_EPOCH_S};
use crate::data::{TableName, TableSchema};
use crate::protocol::{Action, ClientRequest, Write};
use crate::sim::fill::Filling;
use crate::sim::time::ScheduledStep;
use crate::sim::{Command, EventKind, Fill};

/// The most puts that wait for their responses.
const AT_ONCE: u32 = 32;
/// The time until the next puts are sent: usually, and after a failure.
const NEXT: Duration = Duration::from_ms(1);
const AGAIN: Duration = Duration::from_ms(100);
/// The rest is given up if no put succeeds for this long.
const PATIENCE: Duration = Duration::from_ms(30_000);

impl World {
    pub(super) fn check_fill(&self, fill: &Fill) -> Result<()> {
        self.check_usable(&fill.table)?;
        fill.check_table(self.tables.known(&fill.table)?)?;
        match self.fill_in_progress() {
            Some((other, _)) => Err(Error::refused(format!(
                "table {} is still being filled: wait for that",
                other.table
            ))),
            None => Ok(()),
        }
    }

    /// Returns the `fill` in progress, and how many of its items are written.
    pub fn fill_in_progress(&self) -> Option<(&Fill, u32)> {
        self.agenda.steps().find_map(|step| match step {
            ScheduledStep::FillDue(filling) => Some((&filling.fill, filling.written)),
            _ => None,
        })
    }

    /// Checks the last `fill` that has ended.
    ///
    /// # Errors
    /// If it has not written all its items.
    pub fn fill_result(&self) -> Result<()> {
        self.fill_failure.clone().map_or(Ok(()), Err)
    }

    pub(super) fn begin_fill(&mut self, fill: Fill) {
        self.fill_failure = None;
        // The counters go on after those of an earlier fill.
        let number = self.extent(&fill.table).items as u32;
        let now_s = UNIX_EPOCH_S + self.date().0 / 1_000_000;
        let (start_s, last_success) = (now_s - u64::from(number + fill.count), self.now);
        let failed = Vec::new();
        self.go_on_filling(Box::new(Filling {
            fill,
            start_s,
            number,
            sent: 0,
            written: 0,
            last_success,
            failed,
        }));
    }

    /// Sends the next puts, unless all items are written.
    pub(super) fn go_on_filling(&mut self, mut filling: Box<Filling>) {
        let Some(schema) = self.tables.get(&filling.fill.table).cloned() else { return };
        let open = self.clients.outstanding(|client| client == ClientId::FILL) as u32;
        let written = filling.sent.saturating_sub(open + filling.failed.len() as u32);
        if std::mem::replace(&mut filling.written, written) < written {
            filling.last_success = self.now;
        }
        if written == filling.fill.count {
            return;
        }
        if self.now.since(filling.last_success) > PATIENCE {
            let why = format!("no put has succeeded for {PATIENCE}, after {written} items");
            self.fail_fill(&filling, &format!("no put has succeeded for {}", PATIENCE.readable()));
            return self.record(|| EventKind::Skipped {
                command: Box::new(Command::Fill(filling.fill.into())),
                why,
            });
        }
        let room = AT_ONCE.min(self.operations_at_once()).saturating_sub(open);
        let next = |_| {
            filling
                .failed
                .pop()
                .map(Command::Request)
                .or_else(|| self.next_put(&mut filling, &schema))
        };
        let puts: Vec<Command> = (0..room).map_while(next).collect();
        // A put can fail at once, and then has to find the filling in the queue.
        self.agenda.schedule(self.now + NEXT, ScheduledStep::FillDue(filling));
        puts.into_iter().for_each(|put| self.carry_out_if_possible(put));
    }

    /// Returns the put of the next item whose key no other item has.
    fn next_put(&self, filling: &mut Filling, schema: &TableSchema) -> Option<Command> {
        while filling.sent < filling.fill.count {
            filling.number += 1;
            let item = filling.fill.item(schema, filling.number, filling.start_s);
            let key = schema.item_key(schema.key_of(&item).ok()?);
            if self.machines.newest_item(&key).is_none() {
                filling.sent += 1;
                let put = Action::Write(Write::Put(Arc::new(item)), None);
                return Some(Command::plain_request(ClientId::FILL, key, put));
            }
        }
        None
    }

    /// Sends a put that has failed again, after a pause.
    pub(super) fn fill_again(&mut self, put: &Arc<ClientRequest>) {
        if let Some(mut filling) = self.take_filling(put.key.table().in_region(None)) {
            filling.failed.push(Arc::clone(put));
            self.agenda.schedule(self.now + AGAIN, ScheduledStep::FillDue(filling));
        }
    }

    /// Ends the filling of a table that is deleted.
    pub(super) fn drop_filling(&mut self, table: TableName) {
        if let Some(filling) = self.take_filling(table) {
            self.fail_fill(&filling, "the table was deleted");
        }
    }

    fn fail_fill(&mut self, Filling { fill, written, .. }: &Filling, cause: &str) {
        let Fill { table, count, .. } = fill;
        let message = format!("fill has written {written} of {count} items to {table}: {cause}");
        self.fill_failure = Some(Error::refused(message));
    }

    /// Takes the filling of a table out of the queue, which ends it.
    fn take_filling(&mut self, table: TableName) -> Option<Box<Filling>> {
        let is_it = |step: &ScheduledStep| matches!(step, ScheduledStep::FillDue(it) if it.fill.table == table);
        match self.agenda.take_out(is_it)? {
            (_, ScheduledStep::FillDue(filling)) => Some(filling),
            _ => None,
        }
    }
}
