//! PutItem, UpdateItem and DeleteItem.

use std::borrow::Cow;
use std::sync::Arc;

use super::super::capacity::CapacityDetail;
use super::super::error::{ApiError, ErrorName, Result};
use super::super::expressions::{
    attribute_updates, check_mixture, expected, parsed, placeholders, placeholders_of_update,
};
use super::super::input::Input;
use super::super::output::object;
use super::super::{Output, Work, table, vectors};
use super::keys::{check_key_values, check_scalars, key_item, key_of, key_of_item};
use super::{consumed, metrics_of, request};
use crate::error::unexpected;
use ringscope_engine::base::ClientId;
use ringscope_engine::data::{Item, Key, MAX_ITEM_SIZE, TableName, TableSchema};
use ringscope_engine::expression::{self, Condition, Placeholders, Projection, Rejection, Update};
use ringscope_engine::protocol::{Action, Answer, Guard, Write};
use ringscope_engine::sim::{Command, World};

/// A write of one item.
struct ItemWrite {
    table: TableName,
    key: Key,
    action: Action,
    returns: Returns,
    /// Whether the error of a failed condition includes the stored item.
    shows_found: bool,
    /// For the capacity and the item collections in the response. Most requests want neither.
    extras: Option<Box<ResponseExtras>>,
}

struct ResponseExtras {
    schema: TableSchema,
    detail: CapacityDetail,
    metrics: bool,
}

/// The attributes of the item that a write returns (`ReturnValues`).
enum Returns {
    Nothing,
    Before,
    After,
    /// The attributes that an update changes, before or after it.
    ChangedBefore(Projection),
    ChangedAfter(Projection),
}

impl Returns {
    /// For a write that replaces or deletes the whole item.
    fn of_whole(input: Input<'_>) -> Result<Self> {
        match input.text("ReturnValues") {
            Some("ALL_OLD") => Ok(Self::Before),
            None | Some("NONE") => Ok(Self::Nothing),
            _ => Err(ApiError::validation("ReturnValues can only be ALL_OLD or NONE")),
        }
    }

    fn of_update(input: Input<'_>, update: &Update) -> Self {
        match input.text("ReturnValues") {
            Some("ALL_OLD") => Self::Before,
            Some("ALL_NEW") => Self::After,
            Some("UPDATED_OLD") => Self::ChangedBefore(update.changed()),
            Some("UPDATED_NEW") => Self::ChangedAfter(update.changed()),
            _ => Self::Nothing,
        }
    }

    fn show(&self, before: Option<&Arc<Item>>, after: Option<&Arc<Item>>) -> Option<Output> {
        let item = match self {
            Self::Nothing => return None,
            Self::Before => Arc::clone(before?),
            Self::After => Arc::clone(after?),
            Self::ChangedBefore(projection) => Arc::new(projection.of(before?)),
            Self::ChangedAfter(projection) => Arc::new(projection.of(after?)),
        };
        (!item.is_empty()).then_some(Output::Item(item))
    }
}

/// Reads the condition of a request, as an expression or in its legacy form.
fn condition(input: Input<'_>, placeholders: &mut Placeholders) -> Result<Option<Condition>> {
    let legacy = expected(input)?;
    let condition = parsed(input, "ConditionExpression", placeholders, Condition::parse)?;
    Ok(condition.or(legacy))
}

impl ItemWrite {
    fn work(
        input: Input<'_>,
        schema: &TableSchema,
        key: Key,
        (write, guard): (Write, Option<Guard>),
        returns: Returns,
    ) -> Box<dyn Work> {
        let is_set_to = |name: &str, value: &str| input.text(name) == Some(value);
        let detail = CapacityDetail::of(input);
        let metrics = is_set_to("ReturnItemCollectionMetrics", "SIZE");
        let needs_extras = detail != CapacityDetail::Nothing || metrics;
        Box::new(Self {
            table: schema.name.clone(),
            key,
            action: Action::Write(write, guard),
            returns,
            shows_found: is_set_to("ReturnValuesOnConditionCheckFailure", "ALL_OLD"),
            extras: needs_extras
                .then(|| Box::new(ResponseExtras { schema: schema.clone(), detail, metrics })),
        })
    }
}

impl Returns {
    /// Returns what a put or delete depends on. It needs a consensus round only if it has a
    /// condition, or if the request wants to know the stored item. The consumed capacity depends on
    /// that item as well.
    fn guard(&self, condition: Option<Condition>, input: Input<'_>) -> Option<Guard> {
        let returns_items =
            !matches!(self, Self::Nothing) || CapacityDetail::of(input) != CapacityDetail::Nothing;
        let returns_items = returns_items.then_some(Guard::ReturnItems);
        condition.map(Guard::Attributes).or(returns_items)
    }
}

/// Refuses an item that is too large.
pub(super) fn check_bytes(bytes: usize) -> Result<()> {
    match bytes > MAX_ITEM_SIZE {
        true => Err(ApiError::validation("Item size has exceeded the maximum allowed size")),
        false => Ok(()),
    }
}

/// Reads the parameters of a put or a delete that do not depend on the table. `name`: the parameter
/// with the item or its key.
fn common_parameters(input: Input<'_>, name: &str) -> Result<(Item, Returns, Option<Condition>)> {
    check_mixture(input, &["ConditionExpression"], &["Expected", "ConditionalOperator"])?;
    let item = input.item(name)?;
    let returns = Returns::of_whole(input)?;
    let mut placeholders = placeholders(input)?;
    let condition = condition(input, &mut placeholders)?;
    placeholders.unused()?;
    Ok((item, returns, condition))
}

pub(in super::super) fn put(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let (item, returns, condition) =
        common_parameters(input, "Item").map_err(ApiError::of_request)?;
    check_bytes(item.size())?;
    let schema = table(input.required("TableName"), world)?;
    let key = key_of_item(schema, &item)?;
    check_bytes(schema.bytes_of(&item))?;
    let guard = returns.guard(condition, input);
    Ok(ItemWrite::work(input, schema, key, (Write::Put(Arc::new(item)), guard), returns))
}

pub(in super::super) fn delete(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let (key, returns, condition) =
        common_parameters(input, "Key").map_err(ApiError::of_request)?;
    let schema = table(input.required("TableName"), world)?;
    let key = key_of(schema, &key)?;
    let guard = returns.guard(condition, input);
    Ok(ItemWrite::work(input, schema, key, (Write::Delete, guard), returns))
}

/// Reads the parameters of an update that do not depend on the table: the key, the update and its
/// condition.
fn update_parameters(input: Input<'_>) -> Result<(Item, Update, Option<Condition>)> {
    check_mixture(
        input,
        &["UpdateExpression", "ConditionExpression"],
        &["AttributeUpdates", "Expected", "ConditionalOperator"],
    )?;
    let key = input.item("Key")?;
    let mut placeholders = placeholders_of_update(input)?;
    let legacy = attribute_updates(input)?;
    let update = parsed(input, "UpdateExpression", &mut placeholders, Update::parse)?;
    let condition = condition(input, &mut placeholders)?;
    placeholders.unused()?;
    let update = match update.or(legacy) {
        Some(update) => update,
        None => Update::legacy(Vec::new())?,
    };
    Ok((key, update, condition))
}

pub(in super::super) fn update(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let (key, update, condition) = update_parameters(input).map_err(ApiError::of_request)?;
    check_given_bytes(&update)?;
    let schema = table(input.required("TableName"), world)?;
    let returns = Returns::of_update(input, &update);
    let (key, write) = updating(schema, &key, update)?;
    Ok(ItemWrite::work(input, schema, key, (write, condition.map(Guard::Attributes)), returns))
}

/// Returns the key of an item, and the update of it.
pub(super) fn updating(schema: &TableSchema, key: &Item, update: Update) -> Result<(Key, Write)> {
    let key = key_of(schema, key)?;
    check_update(schema, &update)?;
    let write = Write::Update { update, key: Arc::new(key_item(schema, &key)) };
    Ok((key, write))
}

/// Refuses an update of the key, and values that cannot be keys of an index.
fn check_update(schema: &TableSchema, update: &Update) -> Result<()> {
    for path in update.paths() {
        if schema.key_attributes().any(|attribute| *attribute.name == *path.top()) {
            return Err(ApiError::invalid(format!(
                "Cannot update attribute {}. This attribute is part of the key",
                path.top()
            )));
        }
    }
    let values = update.actions().iter().filter_map(|action| {
        let value = match &action.change {
            expression::Change::Set(value) => value.example()?,
            expression::Change::Add(value) => Cow::Borrowed(value),
            _ => return None,
        };
        (!action.path.is_nested()).then_some((action.path.top(), value))
    });
    let values: Vec<_> = values.collect();
    check_key_values(schema, values.iter().map(|(name, value)| (*name, &**value)), true)?;
    vectors::check_update(schema, update)?;
    check_scalars(schema, update.paths().chain(update.reads()))
}

/// Refuses an update whose own values are larger than an item can be.
pub(super) fn check_given_bytes(update: &Update) -> Result<()> {
    match update.given_bytes() > MAX_ITEM_SIZE {
        true => Err(ApiError::validation(Rejection::ItemTooLarge.message())),
        false => Ok(()),
    }
}

impl Work for ItemWrite {
    fn commands(&self, client: ClientId) -> Vec<Command> {
        vec![request(client, &self.table, &self.key, self.action.clone())]
    }

    fn finish(&self, answers: &[Answer], _: &World) -> Result<Output> {
        let (before, after) = match answers.first() {
            Some(Answer::Written { .. }) => (None, self.action.item()),
            Some(Answer::Changed { before, after, .. }) => (before.as_ref(), after.as_ref()),
            Some(Answer::ConditionFailed { item, .. }) => {
                let name = ErrorName::ConditionalCheckFailed;
                let error = ApiError::new(name, "The conditional request failed");
                let item = item.clone().filter(|_| self.shows_found);
                return Err(ApiError { item, ..error });
            }
            Some(Answer::Rejected { rejection, .. }) => {
                return Err(ApiError::validation(rejection.message()));
            }
            Some(answer) => return Err(unexpected(answer)),
            None => (None, None),
        };
        let extras = self.extras.as_deref();
        let capacity = extras.and_then(|ResponseExtras { schema, detail, .. }| {
            detail.describe(
                &schema.name,
                &consumed(schema, before.map(|it| &**it), after.map(|it| &**it)),
            )
        });
        let metrics = extras.filter(|extras| extras.metrics);
        Ok(object([
            ("Attributes", self.returns.show(before, after)),
            ("ConsumedCapacity", capacity),
            ("ItemCollectionMetrics", metrics.and_then(|it| metrics_of(&it.schema, &self.key))),
        ]))
    }
}
