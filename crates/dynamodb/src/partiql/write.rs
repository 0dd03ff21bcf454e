//! Writes: INSERT, UPDATE and DELETE become PutItem, UpdateItem and DeleteItem.
//!
//! ```text
//!  UPDATE "Airports" SET runways = 4 WHERE iata = 'SEA' AND runways = 3
//!    TableName                 Airports
//!    Key                       iata: SEA
//!    UpdateExpression          SET runways = 4
//!    ConditionExpression       iata = SEA AND runways = 3         the whole WHERE clause, which is
//!                                                                 false if the item does not exist
//! ```

use super::converted;
use super::keys::{check_condition, check_key_parts, check_key_type, check_key_types, named_key};
use super::statement::{Statement, Verb};
use crate::error::{ApiError, ErrorName, Result};
use crate::input::Input;
use crate::output::object;
use crate::value::MessageStyle;
use crate::{Work, items, table};
use ringscope_engine::data::{AttributeValue, Item, Json, TableSchema};
use ringscope_engine::expression::{Condition, Function, Path, PlaceholderWriter, Step};
use ringscope_engine::sim::World;

/// The message for an INSERT of an item that exists.
pub(super) const DUPLICATE: &str = "Duplicate primary key exists in table";

/// The body of a request, as a client would send it.
type Members = Vec<(Box<str>, Json<'static>)>;

/// A request for an operation on one item.
pub(super) struct OnItem {
    /// The name of the operation in an element of `TransactItems`.
    pub name: &'static str,
    pub body: Members,
    /// The key attributes that the statement has values for.
    pub key: Item,
}

/// Parameters of the request besides the statement.
#[derive(Clone, Copy)]
pub(super) struct Options<'a> {
    pub consistent: bool,
    pub capacity: Option<&'a str>,
    pub on_failure: Option<&'a str>,
}

pub(super) fn text(text: &str) -> Json<'static> {
    Json::String(text.into())
}

/// Returns a value in the JSON form of requests.
fn typed(value: &AttributeValue) -> Json<'static> {
    let array = |values: Vec<Json<'static>>| Json::Array(values);
    let json = match value {
        AttributeValue::S(string) => text(string),
        AttributeValue::N(number) => text(&number.to_string()),
        AttributeValue::B(bytes) => Json::Bytes(bytes.clone()),
        AttributeValue::BOOL(value) => Json::Bool(*value),
        AttributeValue::NULL => Json::Bool(true),
        AttributeValue::M(map) => typed_item(map),
        AttributeValue::L(list) => array(list.iter().map(typed).collect()),
        AttributeValue::SS(set) => array(set.iter().map(|member| text(member)).collect()),
        AttributeValue::NS(set) => array(set.iter().map(|it| text(&it.to_string())).collect()),
        AttributeValue::BS(set) => array(set.iter().map(|it| Json::Bytes(it.clone())).collect()),
    };
    Json::Object(vec![(value.type_descriptor().into(), json)])
}

pub(super) fn typed_item(item: &Item) -> Json<'static> {
    Json::Object(item.iter().map(|(name, value)| (name.into(), typed(value))).collect())
}

/// Returns the parameters for the placeholders in the expressions of a request.
pub(super) fn placeholders(writer: &PlaceholderWriter) -> Members {
    let names = writer.names().map(|(key, name)| (key.into(), text(name))).collect::<Members>();
    let values =
        writer.values().map(|(key, value)| (key.into(), typed(value))).collect::<Members>();
    let members = [("ExpressionAttributeNames", names), ("ExpressionAttributeValues", values)];
    let present = members.into_iter().filter(|(_, members)| !members.is_empty());
    present.map(|(name, members)| (name.into(), Json::Object(members))).collect()
}

/// Returns the operation for a statement; `None` if it reads.
pub(super) fn on_item(statement: &Statement, schema: &TableSchema) -> Option<OnItem> {
    let mut writer = PlaceholderWriter::default();
    let mut body: Members = vec![("TableName".into(), text(schema.name.as_str()))];
    let (mut key, asks_more) = named_key(statement, schema);
    let partition = Step::Path(Path::attribute(schema.partition_key.name.clone()));
    let absent = vec![partition, Step::Call(Function::AttributeNotExists)];
    let mut condition = statement.condition.clone();
    let name = match &statement.verb {
        Verb::Select { .. } => return None,
        Verb::Exists => "ConditionCheck",
        Verb::Insert(item) => {
            let key_value = |name: &str| Some((name.to_owned(), item.get(name)?.clone()));
            key = schema
                .key_attributes()
                .filter_map(|attribute| key_value(&attribute.name))
                .collect();
            body.push(("Item".into(), typed_item(item)));
            condition = Condition::new(absent).ok();
            "Put"
        }
        Verb::Update(update, _) => {
            body.push(("UpdateExpression".into(), text(&writer.update(update))));
            "Update"
        }
        Verb::Delete(_) => {
            // A DELETE succeeds if there is no item, whatever else its condition requires.
            condition = condition.filter(|_| asks_more).and_then(|condition| {
                let steps = absent.into_iter().chain(condition.steps().iter().cloned());
                Condition::new(steps.chain([Step::Or]).collect()).ok()
            });
            "Delete"
        }
    };
    if name != "Put" {
        body.push(("Key".into(), typed_item(&key)));
    }
    if let Some(condition) = &condition {
        body.push(("ConditionExpression".into(), text(&writer.condition(condition))));
    }
    body.extend(placeholders(&writer));
    Some(OnItem { name, body, key })
}

/// Returns the operation that carries out a statement. Its response has the `Item` that the
/// statement returns.
pub(super) fn write(
    statement: &Statement,
    on_item: OnItem,
    options: Options<'_>,
    world: &World,
) -> Result<Box<dyn Work>> {
    let OnItem { name, mut body, .. } = on_item;
    let parameters = [
        ("ReturnValues", statement.returning().map(|returning| returning.values())),
        ("ReturnConsumedCapacity", options.capacity),
        ("ReturnValuesOnConditionCheckFailure", options.on_failure),
    ];
    let parameters =
        parameters.into_iter().filter_map(|(name, value)| Some((name.into(), text(value?))));
    body.extend(parameters);
    let body = Json::Object(body);
    let input = Input::of(&body, MessageStyle::Old);
    let work = match name {
        "Put" => items::put(input, world)?,
        "Update" => items::update(input, world)?,
        _ => items::delete(input, world)?,
    };
    check_condition(statement, table(&statement.table, world)?)?;
    Ok(converted(work, move |written| {
        let written = written.map_err(|error| match error.name {
            ErrorName::ConditionalCheckFailed if name == "Put" => {
                ApiError::new(ErrorName::DuplicateItem, DUPLICATE)
            }
            _ => error,
        })?;
        let part = |name| written.get(name).cloned();
        Ok(object([("Item", part("Attributes")), ("ConsumedCapacity", part("ConsumedCapacity"))]))
    }))
}

/// Returns the operation for a statement that writes, checked against its table.
///
/// # Errors
/// If there is no such table, or the statement does not name one of its items.
pub(super) fn changed_item(statement: &Statement, world: &World) -> Result<OnItem> {
    let schema = table(&statement.table, world)?;
    if statement.index.is_some() {
        return Err(ApiError::validation("This operation is not supported on an index"));
    }
    statement.check_returning()?;
    let on_item = on_item(statement, schema).ok_or_else(ApiError::internal)?;
    match &statement.verb {
        Verb::Insert(item) => check_inserted_key(item, schema)?,
        _ => {
            check_key_parts(statement, schema, true)?;
            if on_item.key.len() < schema.key_attributes().count() {
                return Err(ApiError::validation(
                    "Where clause does not contain a mandatory equality on all key attributes",
                ));
            }
            check_key_types(&on_item.key, schema)?;
        }
    }
    Ok(on_item)
}

fn check_inserted_key(item: &Item, schema: &TableSchema) -> Result<()> {
    schema.key_attributes().try_for_each(|attribute| match item.get(&attribute.name) {
        Some(value) => check_key_type(attribute, value),
        None => Err(ApiError::validation(format!(
            "Key attribute should be present in the item: Key {}",
            attribute.name
        ))),
    })
}
