//! ExecuteTransaction: statements that are carried out together or not at all.
//!
//! Each statement becomes an element of `TransactItems`, in a TransactWriteItems or a
//! TransactGetItems request:
//!
//! ```text
//!  INSERT, UPDATE, DELETE     Put, Update, Delete      with the conditions of a single statement
//!  EXISTS(SELECT …)           ConditionCheck
//!  SELECT                     Get
//! ```
//!
//! An invalid statement refuses the request, with its number in the error. A statement that does
//! not fit its table cancels the transaction, with a reason for each statement.

use super::converted;
use super::keys::{check_condition, check_key_parts, named_key};
use super::statement::{Column, Statement, Verb};
use super::write::{DUPLICATE, on_item, placeholders, text, typed_item};
use crate::error::{ApiError, Result};
use crate::input::Input;
use crate::items::{cancelled, check_fit, no_reason, reason, transact_get, transact_write};
use crate::output::object;
use crate::value::MessageStyle;
use crate::{Output, Work, table};
use ringscope_engine::data::{Item, Json, TableSchema};
use ringscope_engine::expression::{Part, PlaceholderWriter};
use ringscope_engine::sim::World;

/// A statement and its element of `TransactItems`; `None` if its table does not exist.
struct Member {
    statement: Statement,
    element: Option<Json<'static>>,
    /// The error in the key attributes of its condition, which cancels the transaction.
    misfit: Option<ApiError>,
}

pub(in super::super) fn transaction(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let mut members: Vec<Member> = Vec::new();
    for (at, member) in input.structures("TransactStatements").enumerate() {
        let parameters = member.values("Parameters")?;
        let statement = Statement::parse(member.required("Statement"), &parameters);
        let member = statement.and_then(|statement| {
            let on_failure = member.text("ReturnValuesOnConditionCheckFailure");
            let schema = table(&statement.table, world).ok();
            let element = schema.map(|schema| element(&statement, schema, on_failure));
            let misfit = schema.and_then(|schema| check_keys(&statement, schema).err());
            Ok(Member { element: element.transpose()?, statement, misfit })
        });
        let member = member.map_err(|error| {
            let message =
                format!("Validation failed in TransactStatements[{at}]: {}", error.message);
            ApiError { message, ..error }
        })?;
        if members.first().is_some_and(|first| first.reads() != member.reads()) {
            return Err(ApiError::validation(
                "ExecuteTransaction API does not support both read and write operations in the same \
                 request.",
            ));
        }
        members.push(member);
    }
    if members.iter().any(|member| member.element.is_none()) {
        let reason = |member: &Member| match member.element {
            Some(_) => no_reason(),
            None => reason("ResourceNotFound", "Requested resource not found", None),
        };
        return Err(cancelled(members.iter().map(reason).collect()));
    }
    check_fit(members.iter().map(|member| member.misfit.as_ref()))?;
    let reads = members.first().is_some_and(Member::reads);
    let is_insert = |member: &Member| matches!(member.statement.verb, Verb::Insert(_));
    let inserts: Vec<bool> = members.iter().map(is_insert).collect();
    let elements = members.into_iter().filter_map(|member| member.element).collect();
    let mut body = vec![("TransactItems".into(), Json::Array(elements))];
    for name in ["ClientRequestToken", "ReturnConsumedCapacity"] {
        body.extend(input.text(name).map(|value| (name.into(), text(value))));
    }
    let body = Json::Object(body);
    let parse = if reads { transact_get } else { transact_write };
    let work = parse(Input::of(&body, MessageStyle::Statements), world)?;
    Ok(converted(work, move |output| {
        let output = output.map_err(|error| with_duplicates(error, &inserts))?;
        let responses = output.get("Responses").cloned().unwrap_or(Output::List(Vec::new()));
        Ok(object([
            ("Responses", Some(responses)),
            ("ConsumedCapacity", output.get("ConsumedCapacity").cloned()),
        ]))
    }))
}

/// Refuses a condition with two values of a key attribute, or with a path into one.
fn check_keys(statement: &Statement, schema: &TableSchema) -> Result<()> {
    check_key_parts(statement, schema, statement.verb != Verb::Exists)
        .map_err(|_| ApiError::validation("The provided key element does not match the schema"))?;
    check_condition(statement, schema)
}

impl Member {
    fn reads(&self) -> bool {
        matches!(self.statement.verb, Verb::Select { .. })
    }
}

/// Returns the element of `TransactItems` for a statement.
fn element(
    statement: &Statement,
    schema: &TableSchema,
    on_failure: Option<&str>,
) -> Result<Json<'static>> {
    let refuse = |why: &str| Err(ApiError::validation(why));
    let (key, asks_more) = named_key(statement, schema);
    let is_complete = key.len() == schema.key_attributes().count();
    match &statement.verb {
        Verb::Select { .. } if statement.index.is_some() => {
            return refuse("Reads on indices are not supported within transactions.");
        }
        Verb::Select { .. } if !is_complete || asks_more => {
            return refuse(
                "Select statements within ExecuteTransaction must specify the primary key in the \
                 where clause.",
            );
        }
        Verb::Select { columns, .. } => return Ok(get(schema, &key, columns)),
        _ if statement.index.is_some() => {
            return refuse("Operations on indices are not supported in transactions");
        }
        Verb::Exists if !is_complete || !asks_more => {
            return refuse("EXISTS() must contain a single item read with additional condition");
        }
        Verb::Exists => check_key_parts(statement, schema, false)?,
        _ => {}
    }
    statement.check_returning()?;
    if statement.returning().is_some() {
        return refuse("RETURNING clause is not supported in ExecuteTransaction.");
    }
    let on_item = on_item(statement, schema).ok_or_else(ApiError::internal)?;
    let mut body = on_item.body;
    // A failed EXISTS never returns the item.
    let on_failure = on_failure.filter(|_| statement.verb != Verb::Exists);
    body.extend(
        on_failure.map(|value| ("ReturnValuesOnConditionCheckFailure".into(), text(value))),
    );
    Ok(Json::Object(vec![(on_item.name.into(), Json::Object(body))]))
}

/// Returns the element that reads one item. Unlike in a single SELECT, the selected values stay at
/// their paths in the item.
fn get(schema: &TableSchema, key: &Item, columns: &[Column]) -> Json<'static> {
    let mut body =
        vec![("TableName".into(), text(schema.name.as_str())), ("Key".into(), typed_item(key))];
    let mut writer = PlaceholderWriter::default();
    let mut projection = String::new();
    for (at, column) in columns.iter().enumerate() {
        projection.push_str(if at > 0 { ", " } else { "" });
        for (depth, part) in column.path.parts().iter().enumerate() {
            match part {
                Part::Name(name) => {
                    projection.push_str(if depth > 0 { "." } else { "" });
                    projection.push_str(&writer.name(name));
                }
                Part::Index(index) => projection.push_str(&format!("[{index}]")),
            }
        }
    }
    if !columns.is_empty() {
        body.push(("ProjectionExpression".into(), text(&projection)));
    }
    body.extend(placeholders(&writer));
    Json::Object(vec![("Get".into(), Json::Object(body))])
}

/// Converts the reasons of a cancelled transaction. For the statements that `inserts` marks, a
/// failed condition means that the item exists already.
fn with_duplicates(error: ApiError, inserts: &[bool]) -> ApiError {
    let Some(Output::List(reasons)) = error.reasons else { return error };
    let failed = Output::from("ConditionalCheckFailed");
    let reasons = reasons.into_iter().zip(inserts).map(|(original, inserts)| {
        match *inserts && original.get("Code") == Some(&failed) {
            true => reason("DuplicateItem", DUPLICATE, None),
            false => original,
        }
    });
    cancelled(reasons.collect())
}
