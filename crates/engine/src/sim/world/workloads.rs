//! Workloads in progress: their start, their requests and retries, and their end.

use std::sync::Arc;

use super::super::workload::{Keys, LATEST, Retries, Retry, Running, Workload, check_memory};
use super::super::{Command, EventKind};
use super::World;
use crate::base::{Duration, Error, RequestId, Result, VirtualTime, WorkloadId};
use crate::data::Resolution;
use crate::protocol::{Capability, ClientRequest, Cost, Failure};
use crate::sim::causes::Source;
use crate::sim::time::ScheduledStep;

/// Requests of a workload without an end between two checks of its memory.
const CHECK_EVERY: u64 = 256;

impl World {
    /// Refuses a workload that cannot run on its table, does not fit into memory or is one too
    /// many, and the end of one that does not run.
    pub(super) fn check_workload(&self, command: &Command) -> Result<()> {
        match command {
            Command::StartWorkload(workload) | Command::StartRetrying(workload, _) => {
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
            Command::StopWorkload(None) | Command::SetRate(None, _)
                if self.agenda.workloads.is_empty() =>
            {
                Err(Error::refused("no workload is running"))
            }
            Command::StopWorkload(Some(id)) | Command::SetRate(Some(id), _)
                if self.agenda.workloads.iter().all(|(one, _)| one != id) =>
            {
                Err(Error::refused(format!(
                    "{id} is not running: the command workloads lists those that are"
                )))
            }
            Command::SetRate(which, rate) => {
                let memory = |Running { id, workload, asked, .. }: &Running| {
                    let rate = if which.is_none_or(|it| it == *id) { *rate } else { workload.rate };
                    let workload = Workload { rate, ..workload.clone() };
                    self.memory(&workload, workload.planned_requests().max(*asked))
                };
                check_memory(self.workloads().into_iter().map(memory).fold(0, u64::saturating_add))
            }
            _ => Ok(()),
        }
    }

    /// Returns the operations that a request of a workload costs all nodes together, on average.
    pub fn operations_per_request(&self, workload: &Workload) -> f64 {
        let schema = self.tables.get(&workload.table).filter(|_| workload.keys == Keys::Stored);
        let n = f64::from(self.config.n);
        let read = match schema.and_then(|it| it.sort_key.as_ref()) {
            Some(_) => Cost::of_page(LATEST as usize).into(),
            None if self.has(Capability::Quorums) => n,
            None => 1.0,
        };
        let indexes = schema.iter().flat_map(|it| &it.indexes).filter(|it| it.is_global());
        let (write, reads) = (n * (1 + indexes.count()) as f64, f64::from(workload.reads));
        (reads * read + (100.0 - reads) * write) / 100.0
    }

    fn check_table(&self, workload: &Workload) -> Result<()> {
        let mut stored = self.machines.stored_in(&workload.table);
        let is_item = |key| self.machines.newest_item(key).is_some();
        if workload.keys == Keys::Stored && !stored.any(|(_, key, _)| is_item(key)) {
            return Err(Error::refused(format!(
                "keys=stored needs items, and table {} has none: put some, or make them up by fill",
                workload.table
            )));
        }
        let Some(schema) = self.tables.get(&workload.table) else { return Ok(()) };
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
        let own = self.memory(workload, requests);
        // The others have been checked, and searching the queue for them takes time.
        if own == 0 {
            return Ok(());
        }
        let others = self.workloads().into_iter().map(|Running { workload, asked, .. }| {
            self.memory(workload, workload.planned_requests().max(*asked))
        });
        check_memory(others.fold(own, u64::saturating_add))
    }

    fn memory(&self, workload: &Workload, requests: u64) -> u64 {
        let keeps_versions = self
            .table(&workload.table)
            .is_some_and(|it| it.versions_since().is_some() || it.is_captured());
        workload.memory(requests, self.config.n, keeps_versions)
    }

    pub(super) fn carry_out_on_workload(&mut self, command: Command) {
        let chosen = |which: Option<WorkloadId>| {
            WorkloadId::all().filter(move |id| which.is_none_or(|which| which == *id))
        };
        match command {
            Command::StartWorkload(workload) => self.start_workload(workload, Retries::default()),
            Command::StartRetrying(workload, retries) => self.start_workload(workload, retries),
            Command::StopWorkload(which) => chosen(which).for_each(|id| self.stop_workload(id)),
            Command::SetRate(which, rate) => chosen(which).for_each(|id| self.set_rate(id, rate)),
            other => unreachable!("{other} is not about a workload"),
        }
    }

    fn start_workload(&mut self, workload: Workload, retries: Retries) {
        let id = self.agenda.free_workload().expect("one too many is refused");
        let running = Running::begin(id, workload, &self.machines, (self.config.seed, self.now));
        self.agenda.workloads.push((id, running.ends()));
        self.causes.begin(Source::Workload(id));
        self.retrying.begin(id, retries, self.config.seed, self.now);
        self.wait_for_next(Box::new(running));
    }

    pub(super) fn stop_workload(&mut self, id: WorkloadId) {
        if let Some(running) = self.take_workload(id) {
            self.end_workload(&running);
        }
    }

    fn set_rate(&mut self, id: WorkloadId, rate: u32) {
        if let Some(mut running) = self.take_workload(id) {
            running.workload.rate = rate;
            self.causes.begin(Source::Workload(id));
            self.wait_for_next(running);
        }
    }

    fn take_workload(&mut self, id: WorkloadId) -> Option<Box<Running>> {
        match self.agenda.take_out(|step| step.workload() == Some(id))? {
            (_, ScheduledStep::WorkloadDue(running)) => Some(running),
            _ => None,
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
            let command = Box::new(self.workload_command(&running));
            self.record(|| EventKind::Skipped { command, why: error.message });
            return self.end_workload(&running);
        }
        let schema = self.tables.get(&running.workload.table);
        let client_request = running.draw(schema, &self.machines);
        self.wait_for_next(running);
        self.carry_out_if_possible(Command::Request(Arc::new(client_request)));
    }

    /// Schedules the next attempt of a request that has failed, if its workload wants one.
    pub(super) fn plan_retry(
        &mut self,
        (request, began): (RequestId, VirtualTime),
        sent: &Arc<ClientRequest>,
        failure: Option<Failure>,
    ) {
        let Some(workload) = sent.client.workload() else { return };
        if let Some((attempt, pause)) =
            self.retrying.on_response(workload, (request, began), failure)
        {
            self.record(|| EventKind::BacksOff {
                request,
                is_write: sent.action.is_write(),
                pause,
            });
            let retry = Box::new(Retry { request: Arc::clone(sent), attempt });
            self.agenda.schedule(self.now + pause, ScheduledStep::RetryDue(retry));
        }
    }

    pub(super) fn send_again(&mut self, Retry { request, attempt }: Retry) {
        let command = Command::Request(request);
        if self.check(&command).is_ok() {
            let (request, since_first) = (self.next_request, self.now.since(attempt.began));
            let (first, retry) = (attempt.first, attempt.earlier);
            self.retrying.on_sent(request, attempt);
            self.record(|| EventKind::Retried { request, first, retry, since_first });
        }
        self.carry_out_if_possible(command);
    }

    /// Returns how the clients of a running workload retry.
    pub fn retries(&self, workload: WorkloadId) -> Retries {
        self.retrying.of(workload)
    }

    /// Returns the command that would start a running workload as it is now.
    pub fn workload_command(&self, running: &Running) -> Command {
        Command::start_workload(running.workload.clone(), self.retrying.of(running.id))
    }

    fn end_workload(&mut self, running: &Running) {
        let Running { id, asked, .. } = *running;
        self.retrying.end(id);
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
    /// a workload with an end, a backup or restore, a `fill`, or a scheduled command.
    pub(super) fn is_awaited(&self) -> bool {
        self.clients.outstanding(|client| client.workload().is_none()) > 0
            || self.workloads_end().is_some()
            || self.is_archiving()
            || self
                .agenda
                .steps()
                .any(|step| matches!(step, ScheduledStep::Scheduled(_) | ScheduledStep::FillDue(_)))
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
