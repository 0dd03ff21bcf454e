//! Scan.

use super::super::capacity::CapacityDetail;
use super::super::error::{ApiError, Result};
use super::super::expressions::{
    attributes_to_get, check_mixture, comparisons, joined, parsed, parsed_with_length, placeholders,
};
use super::super::input::Input;
use super::super::items::check_scalars;
use super::super::{Work, table};
use super::Paged;
use super::select::{check_select, select};
use super::source::Source;
use super::start::{check_of_scan, start};
use ringscope_engine::expression::{Condition, Projection};
use ringscope_engine::protocol::{PageRequest, Span};
use ringscope_engine::sim::World;

/// Returns the number of the segment to scan, and the number of segments.
fn segment(input: Input<'_>) -> Result<(u32, u32)> {
    let number = |name: &str| input.integer(name).map(|it| u32::try_from(it).unwrap_or(u32::MAX));
    match (number("Segment"), number("TotalSegments")) {
        (None, None) => Ok((0, 1)),
        (Some(_), None) => Err(ApiError::validation(
            "The TotalSegments parameter is required but was not present in the request when \
             Segment parameter is present",
        )),
        (None, Some(_)) => Err(ApiError::validation(
            "The Segment parameter is required but was not present in the request when parameter \
             TotalSegments is present",
        )),
        (Some(number), Some(of)) if number >= of => Err(ApiError::validation(
            "The Segment parameter is zero-based and must be less than parameter TotalSegments",
        )),
        (Some(number), Some(of)) => Ok((number, of)),
    }
}

pub(in super::super) fn scan(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    check_mixture(
        input,
        &["ProjectionExpression", "FilterExpression"],
        &["AttributesToGet", "ScanFilter", "ConditionalOperator"],
    )?;
    let legacy_projection = attributes_to_get(input)?;
    let legacy_filter = joined(input, comparisons(input, "ScanFilter")?);
    let start_key = input.has("ExclusiveStartKey").then(|| input.item("ExclusiveStartKey"));
    let start_key = start_key.transpose().map_err(|error| {
        let message = format!("The provided starting key is invalid: {}", error.message);
        ApiError { message, ..error }
    })?;
    let (number, of) = segment(input)?;
    let mut placeholders = placeholders(input)?;
    let filter =
        parsed_with_length(input, "FilterExpression", &mut placeholders, Condition::parse)?;
    let projection = parsed(input, "ProjectionExpression", &mut placeholders, Projection::parse)?;
    placeholders.unused()?;
    check_select(input)?;
    let schema = table(input.required("TableName"), world)?;
    let source = Source::of("Scan", input, schema, world)?;
    if let (Some(index), Some(key)) = (source.index(), &start_key) {
        check_of_scan(schema, &source, index, key)?;
    }
    let begin = start_key.as_ref().map(|key| start(schema, &source, key)).transpose()?;
    let filter = filter.or(legacy_filter);
    check_scalars(schema, filter.iter().flat_map(Condition::paths))?;
    let projection = select(input, schema, &source, projection.or(legacy_projection))?;
    let mut request = source.first_page(input, schema, Span::Segment { number, of });
    request.after = begin.map(|begin| begin.after);
    // The segment of the starting key depends on the region's own table.
    let request = if of > 1 { world.page_for(input.client, request) } else { request };
    check_segment(&request)?;
    Ok(Box::new(Paged {
        entry: source.projected(schema).map(Projection::of_attributes),
        schema: schema.clone(),
        source,
        request,
        filter,
        projection,
        only_counts: input.text("Select") == Some("COUNT"),
        detail: CapacityDetail::of(input),
    }))
}

/// Refuses a starting key that lies in another segment.
fn check_segment(request: &PageRequest) -> Result<()> {
    let (Span::Segment { number, of }, Some(after)) = (&request.span, &request.after) else {
        return Ok(());
    };
    let (first, last) = Span::arc(*number, *of);
    match (first.0..=last.0).contains(&after.position.0) {
        true => Ok(()),
        false => Err(ApiError::validation(
            "The provided starting key is invalid: Invalid ExclusiveStartKey. Please use \
             ExclusiveStartKey with correct Segment. TotalSegments: "
                .to_owned()
                + &format!("{of} Segment: {number}"),
        )),
    }
}
