//! The attributes that a page returns: `Select`, projections, and what an index projects.

use super::super::error::{ApiError, Result};
use super::super::input::Input;
use super::source::Source;
use ringscope_engine::data::{KeyAttribute, TableSchema};
use ringscope_engine::expression::{Condition, Path, Projection};

/// Refuses a `Select` that contradicts other parameters.
pub(super) fn check_select(input: Input<'_>) -> Result<()> {
    let parameter =
        ["AttributesToGet", "ProjectionExpression"].into_iter().find(|it| input.has(it));
    let refuse = |message: String| Err(ApiError::validation(message).with_constraint_prefix());
    match (input.text("Select"), parameter) {
        (Some("SPECIFIC_ATTRIBUTES"), None) => refuse(
            "Must specify the AttributesToGet or ProjectionExpression when choosing to get \
             SPECIFIC_ATTRIBUTES"
                .to_owned(),
        ),
        (Some("COUNT"), Some(parameter)) => {
            refuse(format!("Cannot specify the {parameter} when choosing to get only the Count"))
        }
        (Some(select @ ("ALL_ATTRIBUTES" | "ALL_PROJECTED_ATTRIBUTES")), Some(parameter)) => {
            refuse(format!("Cannot specify the {parameter} when choosing to get {select}"))
        }
        (Some("ALL_PROJECTED_ATTRIBUTES"), None) if !input.has("IndexName") => refuse(
            "ALL_PROJECTED_ATTRIBUTES can be used only when Querying using an IndexName".to_owned(),
        ),
        _ => Ok(()),
    }
}

/// Returns the attributes that a page has; `None`: all. `requested`: the projection in the request.
pub(super) fn select(
    input: Input<'_>,
    schema: &TableSchema,
    source: &Source,
    requested: Option<Projection>,
) -> Result<Option<Projection>> {
    let select = input.text("Select");
    let index_attributes = source.projected(schema);
    if let (Some(index), Some(names)) = (source.global(), &index_attributes) {
        if select == Some("ALL_ATTRIBUTES") {
            return Err(ApiError::invalid(format!(
                "Select type ALL_ATTRIBUTES is not supported for global secondary index {} because \
                 its projection type is not ALL",
                index.name
            )));
        }
        let paths = requested.iter().flat_map(Projection::paths);
        let lacking: Vec<&str> = paths.map(Path::top).filter(|top| !names.contains(top)).collect();
        if !lacking.is_empty() {
            return Err(ApiError::invalid(format!(
                "Global secondary index {} does not project [{}]",
                index.name,
                lacking.join(", ")
            )));
        }
    }
    Ok(match (requested, select) {
        (Some(requested), _) => Some(requested),
        (None, Some("ALL_ATTRIBUTES")) => None,
        (None, _) => index_attributes.map(Projection::of_attributes),
    })
}

/// Refuses a filter on attributes that the index does not project.
pub(super) fn check_projected(
    filter: Option<&Condition>,
    schema: &TableSchema,
    source: &Source,
) -> Result<()> {
    let (Some(index), Some(names)) = (source.index(), source.projected(schema)) else {
        return Ok(());
    };
    let tops = filter.into_iter().flat_map(Condition::paths).map(Path::top);
    let missing: Vec<&str> = tops.filter(|top| !names.contains(top)).collect();
    match missing.is_empty() {
        true => Ok(()),
        false => Err(ApiError::invalid(format!(
            "Secondary index {} does not project one or more filter attributes: [{}]",
            index.name,
            missing.join(", ")
        ))),
    }
}

/// Refuses a filter on key attributes: these belong in the key condition.
pub(in super::super) fn check_filter(
    parameter: &str,
    filter: Option<&Condition>,
    (partition, sort): (&[KeyAttribute], &[KeyAttribute]),
) -> Result<()> {
    let tops: Vec<&str> = filter.into_iter().flat_map(Condition::paths).map(Path::top).collect();
    match partition.iter().chain(sort).find(|key| tops.contains(&&*key.name)) {
        None => Ok(()),
        Some(key) => Err(ApiError::validation(format!(
            "{parameter} can only contain non-primary key attributes: Primary key attribute: {}",
            key.name
        ))),
    }
}
