//! Runs a `call` line until it has its response.

use super::answer_to;
use ringscope_dynamodb::Call;
use ringscope_engine::base::{ClientId, Result};
use ringscope_engine::travel::{Budget, Goal, History, Wait};

/// Sends a DynamoDB request and waits for it. Returns the response, or the error, as a line of
/// JSON; or what still waits, if the budget is spent before.
///
/// # Errors
/// If the cluster refuses a command of the request.
pub(super) fn carry_out(
    history: &mut History,
    operation: &str,
    input: &str,
    client: ClientId,
    budget: Budget,
) -> Result<String> {
    let call = match Call::parse_for(client, operation, input, history.world()) {
        Ok(call) => call,
        Err(error) => return Ok(error.to_json() + "\n"),
    };
    let commands = call.commands(client);
    // All are checked before the first is applied, so that a refused request changes nothing.
    commands.iter().try_for_each(|command| history.world().check(command))?;
    history.begin_line();
    let mut begun = Vec::new();
    for command in commands {
        begun.extend(history.apply(command)?);
    }
    let mut wait = Wait::new(Goal::Answered(begun.clone()), history.world()).with_budget(budget);
    if let Some(report) = wait.finish(history) {
        return Ok(report);
    }
    let answers: Vec<_> = begun.iter().filter_map(|it| answer_to(history, *it)).cloned().collect();
    let response = call.finish(&answers, history.world());
    Ok(response.map_or_else(|error| error.to_json(), |output| output.to_json()) + "\n")
}
