//! Execution of commands, and the way of a request from its client and back.

use std::sync::Arc;

use super::super::services::{self, Backups, GlobalTables, Streams, Transactions};
use super::super::{Alteration, Command, EventKind, Routing, RunStep};
use super::World;
use crate::base::{ClientId, Error, NodeId, RequestId, Result, VirtualTime};
use crate::data::{TableName, TableSchema};
use crate::protocol::{
    Action, Address, Answer, Body, Capability, ClientRequest, Message, NodeInput, NodeSettings,
};
use crate::sim::clients::Outstanding;
use crate::sim::time::ScheduledStep;

impl World {
    /// Carries out a command now. Returns the request that it began, if any.
    ///
    /// # Errors
    /// If the command is not valid now. Then nothing has changed.
    pub fn apply(&mut self, command: Command) -> Result<Option<RequestId>> {
        self.check(&command)?;
        let command = self.with_next_number(command);
        if self.trace.is_full() {
            let step = RunStep {
                at: self.now,
                after: self.trace.end(),
                happenings: self.happenings,
                mid_instant: self.is_mid_instant(),
                command: command.clone(),
            };
            Arc::make_mut(&mut self.run).push(step);
        }
        Ok(self.carry_out(command))
    }

    /// Carries out a command that is valid now.
    pub(super) fn carry_out(&mut self, command: Command) -> Option<RequestId> {
        self.agenda.end_suspension(self.now);
        self.carry_out_in_protocol(self.with_next_number(command))
    }

    pub(in crate::sim) fn carry_out_in_simulator(&mut self, command: Command) -> Option<RequestId> {
        let command = match command {
            Command::Request(request) => return Some(self.begin_request(request)),
            Command::RequestVia(node, request) => return Some(self.begin_via(Some(node), request)),
            command => command,
        };
        self.record_command(&command);
        match command {
            Command::Archive(archiving) => return Backups::of(self).carry_out(archiving),
            Command::Request(_) | Command::RequestVia(..) => {
                unreachable!("requests were handled above")
            }
            Command::DefineTable(schema) => self.set_table(schema),
            Command::Alter(table, change) => {
                let changed = self.altered(&table, &change).expect("it was checked");
                self.tables.note_backfill(&table, &change, self.extent(&table).items > 0);
                self.set_table(changed);
            }
            Command::DropTable(name) => {
                GlobalTables::of(self).drop_replica_tables(&name);
                self.drop_table(&name);
            }
            Command::Replicate(table, regions) => {
                GlobalTables::of(self).set_regions(&table, &regions)
            }
            Command::Crash(node) => self.crash(node),
            Command::Restart(node) => self.restart(node),
            Command::SetQuorum { r, w } => {
                self.config.r = r;
                self.config.w = w;
                self.configure_nodes();
            }
            Command::SetNetwork(network) => {
                let timeout = self.config.timeout_after(self.network.preset, network);
                self.network.preset = network;
                if std::mem::replace(&mut self.config.timeout, timeout) != timeout {
                    self.configure_nodes();
                }
            }
            Command::SetRouting(routing) => self.config.routing = routing,
            Command::SetCoordinator(coordinator) => {
                self.config.coordinator = coordinator;
                self.configure_nodes();
            }
            Command::SetModes(modes) => {
                self.config.modes = modes;
                self.configure_nodes();
            }
            on_message @ (Command::Drop(_) | Command::Delay { .. } | Command::Duplicate(_)) => {
                self.transport().carry_out_on_message(on_message);
            }
            Command::ChangeTopology(request) => self.request_topology_change(request),
            Command::SetDate { date, stands } => {
                let memory = self.config.timeout + self.config.timeout;
                let hour = self.calendar.hour_of_last_setting();
                self.calendar.set(self.now, date, stands, memory);
                if self.calendar.hour_of_last_setting() > hour {
                    self.trim_streams();
                }
            }
            Command::SetCapacity(changes) => self.set_capacity(changes),
            Command::SetNodeCapacity(node, capacity) => self.give_capacity(vec![node], capacity),
            on_workload @ (Command::StartWorkload(_)
            | Command::StartRetrying(..)
            | Command::SetRate(..)
            | Command::StopWorkload(_)) => self.carry_out_on_workload(on_workload),
            Command::Fill(fill) => self.begin_fill(*fill),
            Command::Divide(_) | Command::HandOver(_) => {}
            fault => self.carry_out_fault(fault),
        }
        None
    }

    /// Returns the schema of a table with this change, made now.
    ///
    /// # Errors
    /// If the change is not valid for this table.
    pub fn altered(&self, table: &TableName, change: &Alteration) -> Result<TableSchema> {
        let Some(schema) = self.tables.get(table) else {
            return Err(Error::not_found(format!("there is no table {table}: create it first")));
        };
        let mut changed = change.of(schema)?;
        if let (Alteration::CloseShards { .. }, Some((at, _))) =
            (change, changed.settings.reshardings.last_mut())
        {
            *at = self.date().max(*at);
        }
        Ok(self.since_now(schema, changed))
    }

    /// Sets the times of what is recorded from now on.
    fn since_now(&self, before: &TableSchema, mut changed: TableSchema) -> TableSchema {
        let was = before.recording.and_then(|recording| recording.stream);
        let stream = changed.recording.as_mut().and_then(|recording| recording.stream.as_mut());
        if let Some(stream) = stream.filter(|stream| Some(**stream) != was) {
            self.begin_or_end(stream, &before.name);
        }
        changed.recording = changed.recording.and_then(|recording| recording.needed(self.date()));
        if before.versions_since().is_none()
            && let Some(recording) = changed.recording.as_mut().filter(|it| it.keeps_versions())
        {
            recording.since = self.date();
        }
        changed
    }

    fn restart(&mut self, node: NodeId) {
        // Its process runs, although it may have been down when the snapshot was taken.
        if self.machines[node.index()].is_restored {
            self.crash(node);
        }
        let settings = self.node_settings();
        let machine = &mut self.machines[node.index()];
        let (incarnation, cut) = machine.start(settings);
        let versions = machine.store().version_count() as u32;
        if cut {
            self.record(|| EventKind::TornRecordCut { node });
        }
        self.record(|| EventKind::Restarted { node, incarnation, versions });
        self.begin_node(node);
        self.send_operator_requests(node);
    }

    pub(super) fn node_settings(&self) -> NodeSettings {
        self.config.node_settings(&self.tables, &self.queues)
    }

    pub(super) fn configure_nodes(&mut self) {
        self.copy_schemas();
        let settings = self.node_settings();
        for number in 0..self.config.nodes {
            self.step_node(NodeId(number), NodeInput::Configure(settings.clone()));
        }
        let replica_tables = settings.tables.keys().filter(|name| name.region().is_some());
        replica_tables.for_each(|name| self.place_table(name));
    }

    pub(super) fn begin_request(&mut self, client_request: Arc<ClientRequest>) -> RequestId {
        self.begin_via(None, client_request)
    }

    /// Begins a request. `via` is the only node that its client reaches.
    fn begin_via(
        &mut self,
        via: Option<NodeId>,
        mut client_request: Arc<ClientRequest>,
    ) -> RequestId {
        if self.config.layout.positions().is_some() {
            Arc::make_mut(&mut client_request).place_in(&self.tables);
        }
        if self.replication.is_some() && !client_request.client.is_service() {
            client_request = Arc::new(self.in_client_region(Arc::unwrap_or_clone(client_request)));
        }
        let request = self.next_request.take();
        let client = client_request.client;
        self.record_request(request, &client_request);
        let is_admitted = self.admit(request, &mut client_request)
            && (self.streams.is_empty() || self.pass_streams(request, &client_request));
        if !self.queues.is_empty() {
            self.shorten_page(&mut client_request);
        }
        let transaction = match &client_request.action {
            Action::Transact(transaction) => Some(Arc::clone(transaction)),
            _ => None,
        };
        let (now, timeout, routing) = (self.now, self.config.timeout, self.config.routing);
        let sender = self.clients.get(client);
        sender.begin(now, request, client_request, routing, timeout);
        sender.update_alarm(now, &mut self.agenda);
        match (transaction, via) {
            _ if !is_admitted => {}
            (Some(transaction), _) => Transactions::of(self).begin(request, transaction),
            (None, Some(_)) => {
                let entry = via.zip(self.clients.get(client).only_entry(request));
                self.send_to_entry(client, request, entry);
            }
            (None, None) => self.send_to_next_entry(client, request),
        }
        request
    }

    /// Shows a request to the streams. Returns whether it goes on to the nodes.
    fn pass_streams(&mut self, request: RequestId, client_request: &ClientRequest) -> bool {
        let Some(answer) = self.history_from_stream(client_request).map(Box::new) else {
            Streams::of(self).on_request(request, client_request);
            return true;
        };
        let client = client_request.client;
        self.agenda.schedule(self.now, ScheduledStep::GatewayResponse { client, request, answer });
        false
    }

    /// Sends a client's request to its next entry node, or fails it if all were tried.
    pub(super) fn send_to_next_entry(&mut self, client: ClientId, request: RequestId) {
        let local = self.replication.as_ref().and_then(|_| self.local_replica(request));
        let silent = match self.config.routing {
            Routing::Healthy => self.faults.silent(self.config.timeout),
            Routing::RoundRobin | Routing::TokenAware => Vec::new(),
        };
        let (cluster, coordinator) = ((&self.directory, &*self.lists), self.config.coordinator);
        let entry =
            self.clients.get(client).next_entry(request, cluster, coordinator, (local, &silent));
        self.send_to_entry(client, request, entry);
    }

    fn send_to_entry(
        &mut self,
        client: ClientId,
        request: RequestId,
        entry: Option<(NodeId, Arc<ClientRequest>)>,
    ) {
        match entry {
            Some((entry, client_request)) => {
                let clock = self.clients.get(client).clock.last();
                let body = Body::Request(client_request);
                let epoch = self.lists.epoch();
                let message = Message { request: Some(request), clock, epoch, body };
                self.send(Address::Client(client), Address::Node(entry), message);
            }
            None => {
                let failure = self.clients.get(client).entry_failure(request);
                self.finish(client, request, Answer::Failed(failure));
            }
        }
    }

    /// Ends a request that was admitted, with the answer of the nodes.
    pub(super) fn finish(&mut self, client: ClientId, request: RequestId, answer: Answer) {
        let Some(outstanding) =
            self.clients.get(client).finish(request, self.now, &mut self.agenda)
        else {
            return;
        };
        let Outstanding { client_request, began, .. } = outstanding;
        if client_request.action.is_write() && self.results.is_some() {
            self.acknowledge(&client_request, &answer);
        }
        if !self.streams.is_empty() {
            Streams::of(self).on_response(request, &client_request, &answer);
        }
        let is_needed = client.is_service() || self.replication.is_some();
        let internal_answer = is_needed.then(|| answer.clone());
        let answer = match self.gateway.ignores_responses()
            && !self.config.modes.has(Capability::Partitions)
        {
            true => answer,
            false => self.pass_back(request, &client_request, &answer).unwrap_or(answer),
        };
        self.respond((request, began), &client_request, answer);
        if let Some(answer) = internal_answer {
            services::on_response(self, (request, began), &client_request, answer);
        }
    }

    /// Gives a client the response to a request that it sent at `began`.
    #[inline]
    pub(super) fn respond(
        &mut self,
        (request, began): (RequestId, VirtualTime),
        sent: &Arc<ClientRequest>,
        answer: Answer,
    ) {
        let (client, is_write) = (sent.client, sent.action.is_write());
        let (took, failure) = (self.now.since(began), answer.failure());
        let verdict = self.verdict_on(request, sent, &answer);
        let answered = || EventKind::Answered { request, client, is_write, answer, took };
        self.trace.record_answer(self.now, answered);
        self.record_verdict(client, verdict);
        if failure.is_some() && client == ClientId::FILL {
            self.fill_again(sent);
        } else if !self.retrying.is_empty() {
            self.plan_retry((request, began), sent, failure);
        }
    }
}
