//! GetItem.

use std::sync::Arc;

use super::super::capacity::{CapacityDetail, Consumed};
use super::super::error::{ApiError, Result, unexpected};
use super::super::expressions::{attributes_to_get, check_mixture, parsed, placeholders};
use super::super::input::Input;
use super::super::output::object;
use super::super::{Output, Work, table};
use super::keys::{check_scalars, key_of};
use super::request;
use ringscope_engine::base::ClientId;
use ringscope_engine::data::{Item, Key, TableName, TableSchema, read_units};
use ringscope_engine::expression::Projection;
use ringscope_engine::protocol::{Action, Answer};
use ringscope_engine::sim::{Command, World};

/// How to read the items of one table.
pub(super) struct ReadOptions {
    pub table: TableName,
    pub consistent: bool,
    pub projection: Option<Projection>,
}

struct Get {
    reading: ReadOptions,
    key: Key,
    detail: CapacityDetail,
}

impl ReadOptions {
    /// Reads the parameters that do not depend on the table, so that their errors are reported
    /// before those of the table.
    pub fn parse(input: Input<'_>) -> Result<(bool, Option<Projection>)> {
        let mut placeholders = placeholders(input)?;
        let legacy = attributes_to_get(input)?;
        let projection =
            parsed(input, "ProjectionExpression", &mut placeholders, Projection::parse)?;
        placeholders.unused()?;
        Ok((input.flag("ConsistentRead").unwrap_or_default(), projection.or(legacy)))
    }

    /// # Errors
    /// If the projection leads into a key attribute.
    pub fn of(
        schema: &TableSchema,
        consistent: bool,
        projection: Option<Projection>,
    ) -> Result<Self> {
        check_scalars(schema, projection.iter().flat_map(Projection::paths))?;
        Ok(Self { table: schema.name.clone(), consistent, projection })
    }

    pub fn action(&self) -> Action {
        if self.consistent { Action::GetConsistent } else { Action::Get }
    }

    /// Returns the item in an answer, as it is stored and as it is projected.
    pub fn item_in(&self, answer: &Answer) -> Result<Option<(Arc<Item>, Arc<Item>)>> {
        match answer {
            Answer::Read { item, .. } => Ok(item.as_ref().map(|item| {
                let projected = match &self.projection {
                    Some(projection) => Arc::new(projection.of(item)),
                    None => Arc::clone(item),
                };
                (Arc::clone(item), projected)
            })),
            answer => Err(unexpected(answer)),
        }
    }
}

/// Returns an error if the answer is a failure.
pub(in super::super) fn failed(answer: &Answer) -> Result<()> {
    match answer {
        Answer::Failed(failure) => Err(ApiError::failed(*failure)),
        _ => Ok(()),
    }
}

pub(in super::super) fn get(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    check_mixture(input, &["ProjectionExpression"], &["AttributesToGet"])?;
    let key = input.item("Key")?;
    let (consistent, projection) = ReadOptions::parse(input)?;
    let schema: &TableSchema = table(input.required("TableName"), world)?;
    let key = key_of(schema, &key)?;
    let reading = ReadOptions::of(schema, consistent, projection)?;
    Ok(Box::new(Get { reading, key, detail: CapacityDetail::of(input) }))
}

impl Work for Get {
    fn commands(&self, client: ClientId) -> Vec<Command> {
        vec![request(client, &self.reading.table, &self.key, self.reading.action())]
    }

    fn finish(&self, answers: &[Answer], _: &World) -> Result<Output> {
        let found = answers.first().map_or(Ok(None), |answer| self.reading.item_in(answer))?;
        let size = found.as_ref().map_or(0, |(item, _)| item.size());
        let table = read_units(size, self.reading.consistent);
        let consumed = Consumed::of_table(table);
        Ok(object([
            ("Item", found.map(|(_, item)| Output::Item(item))),
            ("ConsumedCapacity", self.detail.describe(&self.reading.table, &consumed)),
        ]))
    }
}
