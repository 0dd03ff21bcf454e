//! Carries out requests that enter at one instant, and collects their responses.

use std::ops::Range;

use super::error::{ApiError, Result};
use super::{Call, Output};
use ringscope_engine::base::{ClientId, RequestId};
use ringscope_engine::protocol::Answer;
use ringscope_engine::sim::{Command, World};

/// Access to a world in which requests are carried out. The implementer can also record the run or
/// forward its events.
pub trait WorldAccess {
    fn world(&self) -> &World;

    /// Carries out a command. Returns the id of the request that it began, if it is one.
    ///
    /// # Errors
    /// If the world refuses the command. Nothing has changed then.
    fn apply(&mut self, command: Command) -> ringscope_engine::base::Result<Option<RequestId>>;
}

/// Access to a world that can also let virtual time pass until requests are answered.
pub trait Awaiting: WorldAccess {
    /// Lets time pass until none of these requests waits for its answer. `requests` is in the order
    /// in which they began. Calls `take` with the index of a request and its answer.
    fn await_answers(&mut self, requests: &[RequestId], take: &mut dyn FnMut(usize, &Answer));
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
    let mut started = Vec::new();
    let mut entered = Vec::new();
    for parse in requests {
        let first = started.len();
        let call = parse(access.world());
        let call = call.and_then(|call| enter(access, call, client, &mut started));
        entered.push(call.map(|call| (call, first..started.len())));
    }
    let mut answers: Vec<Option<Answer>> = vec![None; started.len()];
    if !started.is_empty() {
        access.await_answers(&started, &mut |at, answer| answers[at] = Some(answer.clone()));
    }
    let finish = |entered: Result<(Call, Range<usize>)>| {
        let (call, its_answers) = entered?;
        let its_answers: Option<Vec<Answer>> =
            answers[its_answers].iter_mut().map(Option::take).collect();
        call.finish(
            &its_answers.expect("every request is answered, be it by a failure"),
            access.world(),
        )
    };
    entered.into_iter().map(finish).collect()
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
    let refused = |error: ringscope_engine::base::Error| ApiError::validation(error.message);
    let commands = call.commands(client);
    // All commands are checked before the first is applied: a refused request must change nothing.
    commands.iter().try_for_each(|command| access.world().check(command)).map_err(refused)?;
    for command in commands {
        started.extend(access.apply(command).map_err(refused)?);
    }
    Ok(call)
}
