//! The `search` line as a search of the engine, and back.

use crate::line::Line;
use ringscope_engine::data::TableName;
use ringscope_engine::vector::{Distance, VectorField, VectorSearch};

/// The number of results of a line without `top=`.
const TOP: u32 = 10;

/// Returns the search of a `search` line, or `None` for any other line.
pub fn search_of(line: &Line) -> Option<VectorSearch> {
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

/// Returns the line of a search, or `None` if no line can express it.
pub(crate) fn line_of(table: &TableName, search: &VectorSearch) -> Option<Line> {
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
