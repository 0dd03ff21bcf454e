//! SearchVectors.

use std::sync::Arc;

use super::condition::{self, SearchCondition};
use super::{DIMENSION_BYTES, VectorEntry};
use crate::capacity::CapacityDetail;
use crate::error::{ApiError, Result, unexpected};
use crate::expressions::{check_mixture, parsed, placeholders};
use crate::input::Input;
use crate::output::object;
use crate::schema::{VectorIndex, indexes};
use crate::{Output, Work, page_command, table};
use ringscope_engine::base::ClientId;
use ringscope_engine::data::{AttributeValue, Item, Key, KeyValue, TableSchema};
use ringscope_engine::expression::Projection;
use ringscope_engine::protocol::{Answer, PageRequest};
use ringscope_engine::sim::{Command, World};
use ringscope_engine::vector::{Vector, VectorSearch};

/// The least that a search costs, in bytes.
const MIN_SEARCH_BYTES: usize = 1_024;

/// A valid search.
struct Search {
    schema: TableSchema,
    index: VectorIndex,
    search: VectorSearch,
    projection: Option<Projection>,
    detail: CapacityDetail,
}

pub(crate) fn search(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let top = top_k(input)?;
    let vector = search_vector(input)?;
    check_mixture(input, &["SearchConditionExpression", "ProjectionExpression"], &[])?;
    let mut placeholders = placeholders(input)?;
    let condition = SearchCondition::of(input, &mut placeholders)?;
    let projection = parsed(input, "ProjectionExpression", &mut placeholders, Projection::parse)?;
    placeholders.unused()?;
    let schema = table(input.required("TableName"), world)?.clone();
    let name = input.required("IndexName");
    let index = indexes(&schema.settings).find(|index| index.name.as_str() == name);
    let index = index.ok_or_else(|| {
        ApiError::validation(format!("The table does not have the specified index: {name}"))
    })?;
    if vector.dimensions() != index.field.dimensions {
        return Err(ApiError::validation(format!(
            "Input search vector dimension {} does not match vector index dimension {}",
            vector.dimensions(),
            index.field.dimensions
        )));
    }
    condition::check(condition.as_ref(), &index)?;
    let search = VectorSearch {
        field: index.field.clone(),
        vector,
        distance: index.distance,
        top,
        partition: condition.as_ref().and_then(|condition| partition(condition, &schema)),
        condition: condition.map(|it| it.condition),
    };
    Ok(Box::new(Search { schema, index, search, projection, detail: CapacityDetail::of(input) }))
}

fn top_k(input: Input<'_>) -> Result<u32> {
    let (given, most) = (input.integer("TopK").unwrap_or_default(), VectorSearch::MAX_RESULTS);
    u32::try_from(given).ok().filter(|it| (1..=most).contains(it)).ok_or_else(|| {
        ApiError::validation(format!(
            "Provided TopK value '{given}' is out of valid range. The value must be between 1 and \
             {most} inclusive"
        ))
    })
}

fn search_vector(input: Input<'_>) -> Result<Vector> {
    input.values("SearchVector").ok().and_then(|values| Vector::of(&values)).ok_or_else(|| {
        ApiError::validation(
            "Search vector contains invalid values. All values in the search vector must be a 32-bit \
             floating-point number attribute",
        )
    })
}

/// Returns the table's partition key, if a condition gives it. A number does not count, because
/// several can be equal as doubles.
fn partition(condition: &SearchCondition, schema: &TableSchema) -> Option<KeyValue> {
    let value = condition.required_value(&schema.partition_key.name);
    let value = value.filter(|value| !matches!(value, AttributeValue::N(_)))?;
    Some(Key::new(value.clone(), None).ok()?.partition().clone())
}

impl Work for Search {
    fn commands(&self, client: ClientId) -> Vec<Command> {
        let page = PageRequest::of_search(self.schema.name.clone(), self.search.clone());
        Vec::from_iter(page_command(client, page))
    }

    fn finish(&self, answers: &[Answer], _: &World) -> Result<Output> {
        let mut nearest = Vec::new();
        for answer in answers {
            let Answer::Page(page) = answer else { return Err(unexpected(answer)) };
            nearest.extend(page.items.iter().filter_map(|(_, item)| self.scored(item)));
        }
        let read: usize = nearest.iter().map(|(_, entry)| entry.bytes()).sum();
        let sent = DIMENSION_BYTES * self.search.vector.dimensions();
        let bytes = (sent + read).max(MIN_SEARCH_BYTES) as u64;
        let capacity = (self.detail != CapacityDetail::Nothing).then(|| {
            object([("VectorSearchRequestBytes", Some(Output::Thousandths(1000 * bytes)))])
        });
        let results = nearest.into_iter().map(|(score, entry)| self.result(score, entry));
        let results = Output::List(results.collect());
        Ok(object([("SearchResults", Some(results)), ("ConsumedCapacity", capacity)]))
    }
}

impl Search {
    fn scored(&self, item: &Item) -> Option<(f32, VectorEntry<'_>)> {
        Some((self.search.score(item)?, self.index.entry(&self.schema, item)?))
    }

    /// A result has its vector only if the projection names it. Attributes that the index lacks are
    /// left out without an error.
    fn result(&self, score: f32, entry: VectorEntry<'_>) -> Output {
        let item = match &self.projection {
            Some(projection) => projection.of(&entry.into_item()),
            None => entry.attributes,
        };
        let score = Output::double(score.into());
        object([("Item", Some(Output::Item(Arc::new(item)))), ("Score", Some(score))])
    }
}
