//! Workloads in progress: their start, their requests and their end.

use std::sync::Arc;

use super::super::workload::{Running, Workload, check_memory};
use super::super::{Command, EventKind};
use super::World;
use crate::base::{Duration, Error, Result, VirtualTime, WorkloadId};
use crate::data::{KeyKind, Resolution};
use crate::sim::time::ScheduledStep;

/// Requests of a workload without an end between two checks of its memory.
const CHECK_EVERY: u64 = 256;

impl World {
    /// Refuses a workload that cannot run on its table, does not fit into memory or is one too
    /// many, and the end of one that does not run.
    pub(super) fn check_workload(&self, command: &Command) -> Result<()> {
        match command {
            Command::StartWorkload(workload) => {
                self.check_table(workload)?;
                self.check_room(workload, workload.planned_requests())?;
                match self.agenda.free_workload() {
                    Some(_) => Ok(()),
                    None => Err(Error::refused(format!(
                        "{} workloads are already running: stop one first",
                        self.agenda.workloads.len()
                    ))),
                }
            }
            Command::StopWorkload(None) if self.agenda.workloads.is_empty() => {
                Err(Error::refused("no workload is running"))
            }
            Command::StopWorkload(Some(id))
                if self.agenda.workloads.iter().all(|(one, _)| one != id) =>
            {
                Err(Error::refused(format!(
                    "{id} is not running: the command workloads lists those that are"
                )))
            }
            _ => Ok(()),
        }
    }

    fn check_table(&self, workload: &Workload) -> Result<()> {
        let Some(schema) = self.tables.get(&workload.table) else { return Ok(()) };
        if schema.partition_key.kind != KeyKind::S || schema.sort_key.is_some() {
            return Err(Error::refused(format!(
                "a workload needs a table whose key is a single string, which table {} does not \
                 have: choose another table",
                schema.name
            )));
        }
        if schema.resolution == Resolution::Siblings && workload.reads < 100 {
            return Err(Error::refused(format!(
                "table {} keeps siblings: its writes need a context, which workloads do not send. \
                 Choose another table, or reads=100",
                schema.name
            )));
        }
        Ok(())
    }

    /// Refuses this many requests of a workload if they do not fit into memory beside the workloads
    /// in the queue.
    fn check_room(&self, workload: &Workload, requests: u64) -> Result<()> {
        let memory = |workload: &Workload, requests: u64| {
            let keeps_versions = self
                .table(&workload.table)
                .is_some_and(|it| it.versions_since().is_some() || it.is_captured());
            workload.memory(requests, self.config.n, keeps_versions)
        };
        let own = memory(workload, requests);
        // The others have been checked, and searching the queue for them takes time.
        if own == 0 {
            return Ok(());
        }
        let others = self.workloads().into_iter().map(|Running { workload, asked, .. }| {
            memory(workload, workload.planned_requests().max(*asked))
        });
        check_memory(others.fold(own, u64::saturating_add))
    }

    pub(super) fn carry_out_on_workload(&mut self, command: Command) {
        match command {
            Command::StartWorkload(workload) => {
                let id = self.agenda.free_workload().expect("one too many is refused");
                let running = Running::begin(id, workload, self.config.seed, self.now);
                self.agenda.workloads.push((id, running.ends()));
                self.wait_for_next(Box::new(running));
            }
            Command::StopWorkload(which) => {
                WorkloadId::all()
                    .filter(|id| which.is_none_or(|which| which == *id))
                    .for_each(|id| self.stop_workload(id));
            }
            other => unreachable!("{other} is not about a workload"),
        }
    }

    pub(super) fn stop_workload(&mut self, id: WorkloadId) {
        let taken = self.agenda.take_out(|step| step.workload() == Some(id));
        if let Some((_, ScheduledStep::WorkloadDue(running))) = taken {
            self.end_workload(&running);
        }
    }

    fn wait_for_next(&mut self, mut running: Box<Running>) {
        let at = running.draw_next(self.now);
        self.agenda.schedule(at, ScheduledStep::WorkloadDue(running));
    }

    /// Sends the next request of a workload, or ends it if its span is over or its memory is full.
    pub(super) fn go_on(&mut self, mut running: Box<Running>) {
        if running.ends().is_some_and(|ends| ends <= self.now) {
            return self.end_workload(&running);
        }
        if running.ends().is_none()
            && running.asked.is_multiple_of(CHECK_EVERY)
            && let Err(error) = self.check_room(&running.workload, running.asked)
        {
            let command = Box::new(Command::StartWorkload(running.workload.clone()));
            self.record(|| EventKind::Skipped { command, why: error.message });
            return self.end_workload(&running);
        }
        let schema = self.tables.get(&running.workload.table);
        let key_name = schema.map_or("id", |schema| &schema.partition_key.name);
        let client_request = running.draw(key_name);
        self.wait_for_next(running);
        self.carry_out_if_possible(Command::Request(Arc::new(client_request)));
    }

    fn end_workload(&mut self, running: &Running) {
        let Running { id, asked, .. } = *running;
        self.agenda.workloads.retain(|(other, _)| *other != id);
        self.record(|| EventKind::WorkloadEnded { workload: id, asked });
    }

    /// Returns the workloads in progress, by number.
    pub fn workloads(&self) -> Vec<&Running> {
        self.agenda.workloads()
    }

    /// Whether any workload is in progress.
    pub fn has_workload(&self) -> bool {
        !self.agenda.workloads.is_empty()
    }

    /// Whether anything is in progress besides workloads without an end: another client's request,
    /// a workload with an end, a backup or restore, or a scheduled command.
    pub(super) fn is_awaited(&self) -> bool {
        self.clients.outstanding(|client| client.workload().is_none()) > 0
            || self.workloads_end().is_some()
            || self.is_archiving()
            || self.agenda.steps().any(|step| matches!(step, ScheduledStep::Scheduled(_)))
    }

    /// Returns when the last workload with an end ends.
    pub fn workloads_end(&self) -> Option<VirtualTime> {
        self.agenda.workloads.iter().filter_map(|(_, ends)| *ends).max()
    }

    /// Returns about how many steps the workloads take in a span of time.
    pub(super) fn asked_in(&self, span: Duration) -> u64 {
        let requests = self.workloads().into_iter().map(|one| one.requests_in(self.now, span));
        // The request, its forwarding and its response; for each owner a message, its response and
        // a sync.
        let each = 5 + 3 * u64::from(self.config.n);
        requests.sum::<u64>().saturating_mul(each)
    }
}
