//! The `search` line: its request, and the output of its results.

use std::fmt::Write as _;
use std::sync::Arc;

use super::Line;
use super::pages::projection;
use ringscope_engine::base::{ClientId, Error, Result};
use ringscope_engine::data::TableName;
use ringscope_engine::node::{ClientRequest, Page, PageRequest};
use ringscope_engine::sim::{Command, World};
use ringscope_engine::vector::{Distance, VectorField, VectorSearch};

/// The number of results of a line without `top=`.
const TOP: u32 = 10;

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

fn search_of(line: &Line) -> Option<VectorSearch> {
    let Line::Search { attribute, vector, top, distance, .. } = line else { return None };
    let (attribute, dimensions) = (attribute.as_str().into(), vector.dimensions());
    Some(VectorSearch {
        field: VectorField { attribute, dimensions, search_schema: Vec::new() },
        vector: vector.clone(),
        distance: distance.unwrap_or(Distance::Cosine),
        top: top.unwrap_or(TOP),
        condition: None,
        partition: None,
    })
}

/// Writes the items that a `search` returned, one per line behind its score.
pub(super) fn results(line: &Line, page: &Page) -> Result<String> {
    let (Line::Search { project, .. }, Some(search)) = (line, search_of(line)) else {
        return Ok(String::new());
    };
    let project = project.as_deref().map(projection).transpose()?;
    let mut text = String::new();
    for (_, item) in &page.items {
        let score = search.score(item).unwrap_or_default();
        let item = project.as_ref().map_or_else(|| item.to_json(), |it| it.of(item).to_json());
        let _ = writeln!(text, "{score:.3} {item}");
    }
    Ok(text)
}

/// Returns the line of a search, or `None` if no line can express it.
pub(super) fn line_of(table: &TableName, search: &VectorSearch) -> Option<Line> {
    let line = Line::Search {
        table: table.to_string(),
        attribute: search.field.attribute.to_string(),
        vector: search.vector.clone(),
        top: Some(search.top).filter(|top| *top != TOP),
        distance: Some(search.distance).filter(|it| *it != Distance::Cosine),
        project: None,
        wait: None,
    };
    (search_of(&line)? == *search).then_some(line)
}
