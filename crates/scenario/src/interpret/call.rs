//! DynamoDB requests in the scenario language: `call GetItem '{"TableName": "Airports", …}'`.

use ringscope_dynamodb::Call;
use ringscope_engine::base::{ClientId, Error, Result};
use ringscope_engine::sim::{Command, World};

/// The input of a request for which none is given.
pub(crate) const NO_INPUT: &str = "{}";

/// Returns the engine's commands for a DynamoDB request, if the caller does not need its response.
///
/// # Errors
/// If DynamoDB would refuse the request.
pub(super) fn commands(
    world: &World,
    (operation, input): (&str, Option<&str>),
    client: ClientId,
) -> Result<Vec<Command>> {
    let call = Call::parse_for(client, operation, input.unwrap_or(NO_INPUT), world);
    let call = call.map_err(|error| Error::invalid(error.to_json()))?;
    Ok(call.commands(client))
}
