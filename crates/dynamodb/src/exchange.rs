//! Carries out requests in a world: their commands enter, their answers arrive, and they get a response.
//!
//! A caller that lets time pass itself, as the page and the server do, keeps a [`Pending`] for each
//! request. [`exchange`] waits until all of its requests have their responses.

use super::error::Result;
use super::{Call, Output};
use ringscope_engine::base::{self, ClientId, RequestId};
use ringscope_engine::protocol::Answer;
use ringscope_engine::sim::{Command, EventKind, World};
use ringscope_engine::travel::History;

/// Access to a world in which requests are carried out. The implementer can also record the run or
/// forward its events.
pub trait WorldAccess {
    fn world(&self) -> &World;

    /// Carries out a command. Returns the id of the request that it began, if it is one.
    ///
    /// # Errors
    /// If the world refuses the command. Nothing has changed then.
    fn apply(&mut self, command: Command) -> base::Result<Option<RequestId>>;

    /// Notes that the commands of one request follow, so that `undo` takes them back together.
    fn begin_call(&mut self) {}
}

/// Access to a world that can also let virtual time pass until requests are answered.
pub trait Awaiting: WorldAccess {
    /// Lets time pass until none of these requests waits for its answer. `requests` is in the order
    /// in which they began. Calls `take` with the index of a request and its answer.
    fn await_answers(&mut self, requests: &[RequestId], take: &mut dyn FnMut(usize, &Answer));
}

impl WorldAccess for History {
    fn world(&self) -> &World {
        History::world(self)
    }

    fn apply(&mut self, command: Command) -> base::Result<Option<RequestId>> {
        History::apply(self, command)
    }

    fn begin_call(&mut self) {
        self.begin_line();
    }
}

impl WorldAccess for World {
    fn world(&self) -> &World {
        self
    }

    fn apply(&mut self, command: Command) -> base::Result<Option<RequestId>> {
        World::apply(self, command)
    }
}

/// Takes all events out of the world's trace.
impl Awaiting for World {
    fn await_answers(&mut self, requests: &[RequestId], take: &mut dyn FnMut(usize, &Answer)) {
        let mut done = 0;
        while awaits_any(self, requests, &mut done) && self.step() {}
        for event in self.take_events(Vec::new()) {
            if let EventKind::Answered { request, answer, .. } = &event.kind
                && let Ok(at) = requests.binary_search(request)
            {
                take(at, answer);
            }
        }
    }
}

/// A request whose commands have entered a world, with the answers that have arrived.
pub struct Pending {
    call: Call,
    requests: Vec<RequestId>,
    answers: Vec<Option<Answer>>,
}

impl Pending {
    /// Applies the commands of a request, or none of them.
    ///
    /// # Errors
    /// If the world refuses one of the commands.
    pub fn enter(
        access: &mut impl WorldAccess,
        call: Call,
        client: ClientId,
    ) -> base::Result<Self> {
        let commands = call.commands(client);
        commands.iter().try_for_each(|command| access.world().check(command))?;
        access.begin_call();
        let mut requests = Vec::new();
        for command in commands {
            requests.extend(access.apply(command)?);
        }
        Ok(Self { call, answers: vec![None; requests.len()], requests })
    }

    /// Returns its requests to the cluster, in ascending order. Most operations on tables have none.
    pub fn requests(&self) -> &[RequestId] {
        &self.requests
    }

    /// Keeps an answer, and returns whether it is for one of its requests.
    pub fn note(&mut self, request: RequestId, answer: &Answer) -> bool {
        let place = self.requests.binary_search(&request);
        place.map(|place| self.answers[place] = Some(answer.clone())).is_ok()
    }

    pub fn is_answered(&self) -> bool {
        self.answers.iter().all(Option::is_some)
    }

    /// Returns the request and its answers, once it [is answered](Self::is_answered).
    pub fn into_parts(self) -> (Call, Vec<Answer>) {
        let answers: Option<Vec<Answer>> = self.answers.into_iter().collect();
        (self.call, answers.expect("every request is answered, be it by a failure"))
    }

    /// Builds the response, once it [is answered](Self::is_answered).
    ///
    /// # Errors
    /// DynamoDB's error for these answers.
    pub fn finish(self, world: &World) -> Result<Output> {
        let (call, answers) = self.into_parts();
        call.finish(&answers, world)
    }
}

/// A response as a DynamoDB server sends it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Response {
    /// The HTTP status: 200, or that of the error.
    pub status: u16,
    /// DynamoDB's JSON.
    pub body: String,
}

impl Response {
    pub fn of(result: &Result<Output>) -> Self {
        match result {
            Ok(output) => Self { status: 200, body: output.to_json() },
            Err(error) => Self { status: error.name.status(), body: error.to_json() },
        }
    }
}

/// Returns whether one of these requests still waits for its answer. `done` counts the requests at
/// the front that are known to have ended, so that many calls together check each request about
/// once.
pub fn awaits_any(world: &World, requests: &[RequestId], done: &mut usize) -> bool {
    while requests.get(*done).is_some_and(|request| !world.awaits(*request)) {
        *done += 1;
    }
    *done < requests.len()
}

/// Carries out requests that all enter at the current instant, one after the other, so that they
/// contend. Lets time pass until each has its response or its error, and returns these in the order
/// of the requests.
///
/// Each request is parsed after those before it have entered: a table that one request creates
/// exists for the next.
pub fn exchange(
    access: &mut impl Awaiting,
    client: ClientId,
    requests: impl IntoIterator<Item = impl FnOnce(&World) -> Result<Call>>,
) -> Vec<Result<Output>> {
    // `senders` has the place in `entered` for each request in `started`.
    let (mut entered, mut started, mut senders) = (Vec::new(), Vec::new(), Vec::new());
    for parse in requests {
        let call = parse(access.world());
        let pending = call.and_then(|call| Ok(Pending::enter(access, call, client)?));
        started.extend_from_slice(pending.as_ref().map_or(&[], Pending::requests));
        senders.resize(started.len(), entered.len());
        entered.push(pending);
    }
    if !started.is_empty() {
        access.await_answers(&started, &mut |at, answer| {
            if let Ok(pending) = &mut entered[senders[at]] {
                pending.note(started[at], answer);
            }
        });
    }
    entered.into_iter().map(|pending| pending?.finish(access.world())).collect()
}

/// Applies the commands of a request, or none of them. Adds the requests that must be answered to
/// `started`.
///
/// # Errors
/// If the world refuses one of the commands.
pub fn enter(
    access: &mut impl WorldAccess,
    call: Call,
    client: ClientId,
    started: &mut Vec<RequestId>,
) -> Result<Call> {
    let Pending { call, requests, .. } = Pending::enter(access, call, client)?;
    started.extend(requests);
    Ok(call)
}
