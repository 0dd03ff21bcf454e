//! The request of a `search` line.

use std::sync::Arc;

use ringscope_engine::base::{ClientId, Error, Result};
use ringscope_engine::data::TableName;
use ringscope_engine::protocol::{ClientRequest, PageRequest};
use ringscope_engine::sim::{Command, World};
use ringscope_syntax::expression::projection;
use ringscope_syntax::{Line, search_of};

/// Returns the engine's commands for a `search` line.
pub(super) fn commands(world: &World, line: &Line, client: ClientId) -> Result<Vec<Command>> {
    let (Line::Search { table, project, .. }, Some(search)) = (line, search_of(line)) else {
        return Ok(Vec::new());
    };
    // Only checked here: a wrong projection is reported before the request is sent.
    project.as_deref().map(projection).transpose()?;
    let table = TableName::new(table)?;
    if world.table(&table).is_none() {
        return Err(Error::not_found(format!("there is no table {table}")));
    }
    let request = ClientRequest::of_page(client, PageRequest::of_search(table, search))?;
    Ok(vec![Command::Request(Arc::new(request))])
}
