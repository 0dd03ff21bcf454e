//! The items that a `query`, `scan` or `search` returned.

use std::fmt::Write as _;

use crate::interpret::{Shown, shown};
use ringscope_engine::base::Result;
use ringscope_engine::protocol::Page;
use ringscope_syntax::expression::projection;
use ringscope_syntax::{Line, search_of};

/// Writes the items that a `query`, `scan` or `search` returned, one per line.
///
/// # Errors
/// If the filter or the projection is invalid.
pub(crate) fn results(line: &Line, page: &Page) -> Result<String> {
    if let Line::Search { .. } = line {
        return nearest(line, page);
    }
    let Shown { filter, project } = shown(line)?;
    let mut text = String::new();
    for (_, item) in &page.items {
        if filter.as_ref().is_none_or(|filter| filter.holds(Some(item))) {
            let item = match &project {
                Some(project) => project.of(item).to_json(),
                None => item.to_json(),
            };
            let _ = writeln!(text, "{item}");
        }
    }
    Ok(text)
}

/// Writes the items that a `search` returned, one per line behind its score.
fn nearest(line: &Line, page: &Page) -> Result<String> {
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
