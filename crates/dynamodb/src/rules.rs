//! The rules of `fail` count and fail whole requests of the API. The cluster sees only the requests
//! about single items and pages that these consist of.

use crate::Work;
use crate::error::{ApiError, Result};
use ringscope_engine::base::ClientId;
use ringscope_engine::protocol::{Answer, ClientRequest, Failure};
use ringscope_engine::sim::{Command, Operation, World};

/// Returns the command that announces a batch or a statement, if there are rules.
pub(crate) fn group(operation: &str, work: &dyn Work, world: &World) -> Option<Box<Command>> {
    if world.gateway().rules().is_empty() {
        return None;
    }
    let operation: Operation = operation.parse().ok()?;
    let commands = work.commands(ClientId(0));
    let requests: Vec<&ClientRequest> =
        commands.iter().filter_map(|command| Some(&**command.request()?)).collect();
    (Operation::of(&requests.first()?.action) != Some(operation)).then(|| {
        let rules = world.gateway().matching(operation, &requests);
        Box::new(Command::Group { requests: requests.len() as u16, rules })
    })
}

/// Returns the error if a rule has failed the whole request.
pub(crate) fn check(answers: &[Answer]) -> Result<()> {
    match answers.first() {
        Some(Answer::Failed(
            failure @ (Failure::Internal | Failure::NoResponse | Failure::ConnectionClosed),
        )) => Err(ApiError::failed(*failure)),
        _ => Ok(()),
    }
}
