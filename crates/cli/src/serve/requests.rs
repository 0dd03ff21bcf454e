//! The way of a client's request through an engine, from its checks to its response.

use tokio::sync::oneshot::{self, Receiver as Reply, Sender};

use super::engine::{Engine, Response};
use super::state::StateFile;
use ringscope_dynamodb::{ApiError, Call, ErrorName, Output, Pending, S3Tasks, WorldAccess};
use ringscope_engine::base::{ClientId, Region};
use ringscope_engine::sim::{Event, EventKind, World};

/// The client of every request over HTTP. While there are global tables, each region has its own.
const CLIENT: ClientId = ClientId(0);
/// Beginnings of the names of operations that only read. (`ExecuteStatement` may write.)
const READS: [&str; 8] =
    ["BatchGet", "Describe", "Get", "List", "Query", "Scan", "Search", "TransactGet"];

/// A client's request that is in progress.
pub(super) struct Waiting {
    /// It has at least one request to the cluster.
    pending: Pending,
    client: Client,
    /// Whether contributor insights count it.
    is_counted: bool,
}

/// A client that waits for a response.
pub(super) struct Client {
    reply: Sender<Response>,
    /// Whether the request only reads. Then it is answered even if the state file cannot be
    /// written.
    reads: bool,
    /// The number of the request for the watcher.
    watched: Option<usize>,
}

impl Client {
    pub(super) fn new(operation: &str, reply: Sender<Response>, watched: Option<usize>) -> Self {
        let reads = READS.iter().any(|begin| operation.starts_with(begin));
        Self { reply, reads, watched }
    }
}

impl Engine {
    pub(super) fn begin(&mut self, operation: &str, body: &str, region: Region, client: Client) {
        if !client.reads
            && self.state.as_ref().is_some_and(StateFile::is_failing)
            && let Err(error) = self.keep()
        {
            let refusal = ApiError::new(ErrorName::ServiceUnavailable, error.message);
            return self.reply([(Err(refusal), client)]);
        }
        let date = self.world().date();
        let describe = |table: &str| describe(self.world.as_ref()?, table);
        let admitted =
            self.stages.matter().then(|| self.stages.admit(operation, body, date, describe));
        let request = match admitted.transpose() {
            Ok(request) => request,
            Err(response) => return self.reply([(*response, client)]),
        };
        if self.s3_jobs.is_some() && S3Tasks::answers(operation) {
            let response = self.answer_s3_request(operation, body);
            return self.reply([(response, client)]);
        }
        if self.kinesis.is_active() {
            self.deliver_before(operation, body);
        }
        let regional = ClientId::of_region(region);
        let read = Call::parse_for(regional, operation, body, self.world());
        let read = read.and_then(|call| self.check_against_bulk(&call).map(|()| call));
        let sender = if self.world().replication().is_some() { regional } else { CLIENT };
        match read.and_then(|call| Ok(Pending::enter(self, call, sender)?)) {
            Ok(pending) if pending.is_answered() => {
                let mut response = pending.finish(self.world());
                if let (Some(request), Ok(response)) = (&request, &mut response) {
                    self.stages.note(request, response, date);
                }
                self.reply([(response, client)]);
            }
            Ok(pending) => {
                let is_counted = self.insights.is_active();
                self.waiting.push(Waiting { pending, client, is_counted });
            }
            // A refused request may have changed something, which `reply` writes to the state file
            // first.
            Err(error) => self.reply([(Err(error), client)]),
        }
    }

    /// Enters a request of the server itself, which gets its response later.
    ///
    /// # Errors
    /// If the request is invalid, or the cluster refuses it.
    pub(super) fn ask(
        &mut self,
        call: Result<Call, ApiError>,
    ) -> Result<Reply<Response>, ApiError> {
        let (call, (reply, response)) = (call?, oneshot::channel());
        let client = Client::new(call.operation(), reply, None);
        let pending = Pending::enter(self, call, CLIENT)?;
        if pending.is_answered() {
            self.reply([(pending.finish(self.world()), client)]);
        } else {
            self.waiting.push(Waiting { pending, client, is_counted: false });
        }
        Ok(response)
    }

    /// Whether a write waits for its answers.
    pub(super) fn is_writing(&self) -> bool {
        self.waiting.iter().any(|waiting| !waiting.client.reads)
    }

    /// Stores an answer in the client's request to which it belongs.
    pub(super) fn note(&mut self, event: &Event) {
        let EventKind::Answered { request, answer, .. } = &event.kind else { return };
        // Ids increase, so this is the last client's request that began at this id or before.
        let later = self.waiting.partition_point(|it| it.pending.requests()[0] <= *request);
        if let Some(waiting) = self.waiting[..later].last_mut() {
            waiting.pending.note(*request, answer);
        }
    }

    /// Responds to every client whose request has all its answers.
    pub(super) fn answer(&mut self) {
        let over: Vec<Waiting> =
            self.waiting.extract_if(.., |it| it.pending.is_answered()).collect();
        let finish = |waiting: Waiting| {
            let (call, answers) = waiting.pending.into_parts();
            if let Some(world) = self.world.as_ref().filter(|_| waiting.is_counted) {
                self.insights.count(&call.commands(CLIENT), &answers, world);
            }
            (call.finish(&answers, self.world()), waiting.client)
        };
        let responses: Vec<_> = over.into_iter().map(finish).collect();
        self.reply(responses);
    }

    /// Fails all waiting requests, because the world that would have answered them has been
    /// replaced.
    pub(super) fn forget_waiting(&mut self) {
        self.stages.clear();
        let lost = || ApiError::new(ErrorName::InternalServer, "The cluster was replaced.");
        let waiting = std::mem::take(&mut self.waiting).into_iter().map(|waiting| waiting.client);
        self.reply(waiting.map(|client| (Err(lost()), client)).collect::<Vec<_>>());
    }

    /// Sends responses, after writing what they acknowledge to the state file.
    fn reply(&mut self, responses: impl IntoIterator<Item = (Response, Client)>) {
        let mut responses = responses.into_iter().peekable();
        if responses.peek().is_none() {
            return;
        }
        let kept = self.keep();
        for (response, Client { reply, reads, watched }) in responses {
            if let Some((number, watch)) = watched.zip(self.watch.as_ref()) {
                watch.watcher().respond(number, &response, self.world());
            }
            let response = match &kept {
                Err(error) if !reads && response.is_ok() => {
                    Err(ApiError::new(ErrorName::InternalServer, &error.message))
                }
                _ => response,
            };
            // The client may have disconnected.
            let _ = reply.send(response);
        }
    }
}

/// Returns the description of a table, if there is one of this name.
fn describe(world: &World, table: &str) -> Option<Output> {
    let body = serde_json::json!({ "TableName": table }).to_string();
    let call = Call::parse("DescribeTable", &body, world).ok()?;
    call.finish(&[], world).ok()?.get("Table").cloned()
}
