//! TransactWriteItems and TransactGetItems. A transaction is one request to the cluster.

use std::sync::Arc;

use super::super::capacity::{CapacityDetail, Consumed};
use super::super::error::{ApiError, ErrorName, Result};
use super::super::expressions::{parsed, parsed_with_length, placeholders};
use super::super::input::Input;
use super::super::output::{nonempty_list, object};
use super::super::value::{MessageStyle, too_deep};
use super::super::{Output, Work, table};
use super::batch::by_table;
use super::keys::{key_of, key_of_item};
use super::write::{check_bytes, check_given_bytes, updating};
use super::{command, consumed, metrics_of};
use crate::error::unexpected;
use ringscope_engine::base::ClientId;
use ringscope_engine::data::{Item, Key, TableName, TableSchema, read_units};
use ringscope_engine::expression::{Condition, Projection, Update};
use ringscope_engine::protocol::{
    Action, Answer, Change, Failure, Part, Token, Transacted, Transaction, Verdict, Write,
};
use ringscope_engine::sim::{Command, World};
use ringscope_engine::storage::ItemKey;

/// Maximum total size of a transaction's items, in bytes.
const MAX_BYTES: usize = 4 << 20;
/// The members of which an element of TransactWriteItems has one.
const WRITES: [&str; 4] = ["ConditionCheck", "Put", "Delete", "Update"];

/// The table and the key of one part of a transaction.
struct PartKey {
    schema: TableSchema,
    key: Key,
}

impl PartKey {
    fn item_key(&self) -> ItemKey {
        self.schema.item_key(self.key.clone())
    }
}

/// Returns the parts of a transaction, or the error that ends it. Errors are reported in DynamoDB's
/// order:
///
/// 1. An error that a part has in itself, a missing table, or an empty key value. Each refuses the
///    whole request.
/// 2. A transaction of too many `bytes`.
/// 3. A key that does not fit its table. It cancels the transaction, and is the reason of its part.
///    If there are several, only the first is reported.
/// 4. Two parts about the same item.
fn all_parts<T>(parts: Vec<Result<(PartKey, T)>>, bytes: usize) -> Result<Vec<(PartKey, T)>> {
    let is_reason = |error: &ApiError| {
        let is_empty = error.message.starts_with("One or more parameter values are not valid");
        error.name == ErrorName::Validation && !error.is_of_request && !is_empty
    };
    let errors = || parts.iter().filter_map(|part| part.as_ref().err());
    let of_request = errors().find(|error| error.is_of_request);
    if let Some(error) = of_request.or_else(|| errors().find(|error| !is_reason(error))) {
        return Err(error.clone());
    }
    if bytes > MAX_BYTES {
        return Err(ApiError::validation(format!(
            "Transaction payload size cannot exceed 4MB. Payload Size: {bytes}"
        )));
    }
    check_fit(parts.iter().map(|part| part.as_ref().err()))?;
    let parts: Vec<(PartKey, T)> = parts.into_iter().filter_map(Result::ok).collect();
    let is_duplicate = |at: usize| {
        parts[..at].iter().any(|(part_key, _)| part_key.item_key() == parts[at].0.item_key())
    };
    match (0..parts.len()).any(is_duplicate) {
        true => Err(ApiError::validation(
            "Transaction request cannot include multiple operations on one item",
        )),
        false => Ok(parts),
    }
}

/// Cancels a transaction if a part does not fit its table. `errors` has an entry for each part.
/// Only the first error is reported.
pub(crate) fn check_fit<'a>(
    errors: impl ExactSizeIterator<Item = Option<&'a ApiError>>,
) -> Result<()> {
    let count = errors.len();
    let first = errors.enumerate().find_map(|(at, error)| Some((at, error?)));
    let Some((at, error)) = first else { return Ok(()) };
    let mut reasons = vec![no_reason(); count];
    reasons[at] = reason("ValidationError", &error.message, None);
    Err(cancelled(reasons))
}

/// Returns the reason why one part cancelled a transaction, or why a statement of a batch failed.
pub(crate) fn reason(code: &'static str, message: &str, item: Option<Arc<Item>>) -> Output {
    object([
        ("Code", Some(code.into())),
        ("Message", Some(Output::text(message))),
        ("Item", item.map(Output::Item)),
    ])
}

/// Returns the entry of a part that did not cancel its transaction.
pub(crate) fn no_reason() -> Output {
    object([("Code", Some("None".into()))])
}

fn throttled(failure: Failure, schema: &TableSchema) -> Output {
    let (error, _) = crate::throttling::error(failure, schema);
    let code = match error.name {
        ErrorName::Throttling => "ThrottlingError",
        _ => "ProvisionedThroughputExceeded",
    };
    // In a reason, each of these messages ends with a full stop.
    reason(code, &format!("{}.", error.message.trim_end_matches('.')), None)
}

/// Returns the error of a cancelled transaction, with a reason for each of its parts.
pub(in super::super) fn cancelled(reasons: Vec<Output>) -> ApiError {
    let codes = reasons.iter().map(|reason| match reason.get("Code") {
        Some(Output::Text(code)) => &**code,
        _ => "None",
    });
    let message = format!(
        "Transaction cancelled, please refer cancellation reasons for specific reasons [{}]",
        codes.collect::<Vec<_>>().join(", ")
    );
    let error = ApiError::new(ErrorName::TransactionCanceled, message);
    ApiError { reasons: Some(Output::List(reasons)), ..error }
}

/// Returns the error of a transaction that was not carried out. `part`: the table of a part, and
/// whether its reason includes the item that did not meet its condition.
fn refused<'a>(
    answer: Option<&Answer>,
    part: impl Fn(usize) -> (&'a TableSchema, bool),
) -> ApiError {
    let outcome = match answer {
        Some(Answer::Transacted(outcome)) => &**outcome,
        Some(answer) => return unexpected(answer),
        None => return ApiError::internal(),
    };
    let verdicts = match outcome {
        Transacted::Cancelled(verdicts) => verdicts,
        Transacted::OtherRequest => {
            return ApiError::new(
                ErrorName::IdempotentParameterMismatch,
                "Specified idempotent token was used with different request parameters within the \
                 idempotency window",
            );
        }
        _ => {
            return ApiError::new(
                ErrorName::TransactionInProgress,
                "The transaction with the given request token is already in progress",
            );
        }
    };
    // If parts failed and none has a reason to cancel, the client gets the failure, which SDKs
    // retry.
    let is_throttled =
        |verdict: &Verdict| matches!(verdict, Verdict::Failed(it) if it.is_throttling());
    let failed = verdicts.iter().find_map(|verdict| match verdict {
        Verdict::Failed(failure) if !is_throttled(verdict) => Some(ApiError::failed(*failure)),
        _ => None,
    });
    let has_reason = verdicts
        .iter()
        .any(|it| is_throttled(it) || !matches!(it, Verdict::Nothing | Verdict::Failed(_)));
    if let Some(error) = failed.filter(|_| !has_reason) {
        return error;
    }
    let reasons = verdicts.iter().enumerate().map(|(at, verdict)| match verdict {
        Verdict::Failed(it) if it.is_throttling() => throttled(*it, part(at).0),
        Verdict::Nothing | Verdict::Failed(_) => no_reason(),
        Verdict::ConditionFalse(item) => {
            let item = item.clone().filter(|_| part(at).1);
            reason("ConditionalCheckFailed", "The conditional request failed", item)
        }
        Verdict::Rejected(rejection) => reason("ValidationError", rejection.message(), None),
        Verdict::Locked => reason("TransactionConflict", ApiError::ON_GOING, None),
    });
    cancelled(reasons.collect())
}

/// Returns the consumed capacity by table: twice that of the same operations outside a transaction.
/// `kind`: `Read` or `Write`.
fn capacity(
    detail: CapacityDetail,
    kind: &str,
    parts: Vec<(&TableName, Consumed)>,
) -> Option<Output> {
    let mut tables: Vec<(&TableName, Consumed)> = Vec::new();
    for (name, consumed) in parts {
        match tables.iter_mut().find(|(other, _)| *other == name) {
            Some((_, sum)) => sum.add(consumed),
            None => tables.push((name, consumed)),
        }
    }
    // Only the table is read or written twice. Its indexes cost what they do without a transaction.
    let tables = tables.into_iter().map(|(name, consumed)| {
        detail.describe_as(kind, name, &Consumed { table: 2 * consumed.table, ..consumed })
    });
    nonempty_list(tables.flatten())
}

fn request(client: ClientId, parts: Vec<Part>, token: Option<Token>) -> Vec<Command> {
    let key = parts[0].key.clone();
    let action = Action::Transact(Arc::new(Transaction { parts, token }));
    vec![command(client, key, action)]
}

// Writes.

struct TransactWrite {
    parts: Vec<(PartKey, (Change, bool))>,
    token: Option<Token>,
    detail: CapacityDetail,
    metrics: bool,
}

/// Reads one element: its condition and its write, and whether an error includes the stored item.
fn write_part(element: Input<'_>, world: &World) -> Result<(PartKey, (Change, bool))> {
    let mut kinds = WRITES.iter().filter_map(|name| Some((*name, element.inside(name)?)));
    let (Some((name, input)), None) = (kinds.next(), kinds.next()) else {
        return Err(ApiError::request(
            "TransactItems can only contain one of Check, Put, Update or Delete",
        ));
    };
    let item = match input.item(if name == "Put" { "Item" } else { "Key" }) {
        // A key that nests too deep is reported after the errors in the expressions.
        Err(error) if name != "Put" && error == too_deep() => Err(error),
        item => Ok(item.map_err(ApiError::of_request)?),
    };
    if let ("Put", Ok(item)) = (name, &item) {
        check_bytes(item.size()).map_err(ApiError::of_request)?;
    }
    let mut placeholders = placeholders(input).map_err(ApiError::of_request)?;
    let update = parsed(input, "UpdateExpression", &mut placeholders, Update::parse);
    let update = update.map_err(ApiError::of_request)?;
    update.iter().try_for_each(check_given_bytes).map_err(ApiError::of_request)?;
    let condition =
        parsed_with_length(input, "ConditionExpression", &mut placeholders, Condition::parse);
    let condition = condition.map_err(ApiError::of_request)?;
    let item = item.map_err(ApiError::of_request)?;
    if update.is_some() || condition.is_some() {
        placeholders.unused().map_err(|error| ApiError::of_request(error.into()))?;
    }
    let schema = table(input.required("TableName"), world)?;
    let (key, write) = match (name, update) {
        ("Put", _) => {
            let key = key_of_item(schema, &item)?;
            check_bytes(schema.bytes_of(&item))?;
            (key, Write::Put(Arc::new(item)))
        }
        ("Delete", _) => (key_of(schema, &item)?, Write::Delete),
        (_, Some(update)) => updating(schema, &item, update)?,
        _ => (key_of(schema, &item)?, Write::Keep),
    };
    let shows_found = input.text("ReturnValuesOnConditionCheckFailure") == Some("ALL_OLD");
    let part_key = PartKey { schema: schema.clone(), key };
    Ok((part_key, (Change { condition, write }, shows_found)))
}

/// Estimates the size of a part, which counts towards the limit of a transaction: its item or key,
/// and the values of its expressions.
fn payload(element: Input<'_>) -> usize {
    let inputs = WRITES.iter().filter_map(|name| element.inside(name));
    let bytes = inputs.map(|input| {
        let sizes = ["Item", "Key"].map(|name| input.item(name).map_or(0, |item| item.size()));
        let values = input.item("ExpressionAttributeValues").unwrap_or_default();
        sizes.iter().sum::<usize>() + values.iter().map(|(_, value)| value.size()).sum::<usize>()
    });
    bytes.sum()
}

pub(in super::super) fn transact_write(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let elements = input.structures("TransactItems");
    let parts = elements.clone().map(|element| write_part(element, world));
    let parts = all_parts(parts.collect(), elements.map(payload).sum())?;
    // The token stands for the whole request, including what it wants returned.
    let returned = ["ReturnConsumedCapacity", "ReturnItemCollectionMetrics"];
    let returned = returned.map(|name| input.text(name).unwrap_or("NONE"));
    let token = input.text("ClientRequestToken").map(|token| {
        let content = parts.iter().map(|(part_key, (change, _))| (part_key.item_key(), change));
        let content = (content.collect::<Vec<_>>(), returned);
        Token::new(token, &postcard::to_vec(&content).expect("memory suffices"))
    });
    let metrics = input.text("ReturnItemCollectionMetrics") == Some("SIZE");
    Ok(Box::new(TransactWrite { parts, token, detail: CapacityDetail::of(input), metrics }))
}

impl Work for TransactWrite {
    fn commands(&self, client: ClientId) -> Vec<Command> {
        let parts = self.parts.iter();
        let parts = parts.map(|(part_key, (change, _))| Part {
            key: part_key.item_key(),
            change: change.clone(),
        });
        request(client, parts.collect(), self.token.clone())
    }

    fn finish(&self, answers: &[Answer], world: &World) -> Result<Output> {
        let answer = answers.first();
        let outcome = match answer {
            Some(Answer::Transacted(outcome)) => Some(&**outcome),
            _ => None,
        };
        let consumed = match outcome {
            Some(Transacted::Written { items, .. }) => {
                let consumed_parts = self.parts.iter().zip(items);
                let consumed_parts =
                    consumed_parts.map(|((PartKey { schema, .. }, _), (before, after))| {
                        (&schema.name, consumed(schema, before.as_deref(), after.as_deref()))
                    });
                capacity(self.detail, "Write", consumed_parts.collect())
            }
            // The items were written when the token was used first. A repeated request only reads
            // them.
            Some(Transacted::Repeated) => {
                let consumed_parts = self.parts.iter().map(|(part_key, (change, _))| {
                    let item = change.write.item().cloned().or_else(|| stored(part_key, world));
                    (&part_key.schema.name, read(item.as_deref()))
                });
                capacity(self.detail, "Read", consumed_parts.collect())
            }
            _ => {
                let part = |at: usize| (&self.parts[at].0.schema, self.parts[at].1.1);
                return Err(refused(answer, part));
            }
        };
        let mut metrics: Vec<(TableName, Vec<Output>)> = Vec::new();
        for (PartKey { schema, key }, _) in self.parts.iter().filter(|_| self.metrics) {
            let Some(collection) = metrics_of(schema, key) else { continue };
            match metrics.iter_mut().find(|(name, _)| *name == schema.name) {
                Some((_, collections)) => collections.push(collection),
                None => metrics.push((schema.name.clone(), vec![collection])),
            }
        }
        let lists = metrics.into_iter().map(|(name, all)| (name.to_string(), Output::List(all)));
        let metrics = (lists.len() > 0).then(|| by_table(lists.collect()));
        Ok(object([("ConsumedCapacity", consumed), ("ItemCollectionMetrics", metrics)]))
    }
}

/// Returns the newest version of an item on any node, for its size. The record of a token has no
/// sizes, so a repeated transaction is charged for the item as it is now.
fn stored(part_key: &PartKey, world: &World) -> Option<Arc<Item>> {
    let replicas = world.replicas(&part_key.item_key());
    let versions = replicas.iter().flat_map(|replica| &replica.held).flat_map(|it| it.versions());
    versions.max_by_key(|version| version.stamp)?.item.clone()
}

fn read(item: Option<&Item>) -> Consumed {
    Consumed::of_table(read_units(item.map_or(0, Item::size), true))
}

// Reads.

struct TransactGet {
    parts: Vec<(PartKey, Option<Projection>)>,
    /// Whether an item that has none of the projected attributes is returned as an empty one.
    /// PartiQL statements return it so; other requests treat it as a missing item.
    shows_empty: bool,
    detail: CapacityDetail,
}

fn read_part(element: Input<'_>, world: &World) -> Result<(PartKey, Option<Projection>)> {
    let Some(input) = element.inside("Get") else {
        return Err(ApiError::request("Get is missing"));
    };
    let key = input.item("Key").map_err(ApiError::of_request)?;
    let mut placeholders = placeholders(input).map_err(ApiError::of_request)?;
    let projection = parsed(input, "ProjectionExpression", &mut placeholders, Projection::parse);
    let projection = projection.map_err(ApiError::of_request)?;
    if projection.is_some() {
        placeholders.unused().map_err(|error| ApiError::of_request(error.into()))?;
    }
    let schema = table(input.required("TableName"), world)?;
    let key = key_of(schema, &key)?;
    Ok((PartKey { schema: schema.clone(), key }, projection))
}

pub(in super::super) fn transact_get(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let parts = input.structures("TransactItems").map(|element| read_part(element, world));
    Ok(Box::new(TransactGet {
        parts: all_parts(parts.collect(), 0)?,
        shows_empty: input.words == MessageStyle::Statements,
        detail: CapacityDetail::of(input),
    }))
}

impl Work for TransactGet {
    fn commands(&self, client: ClientId) -> Vec<Command> {
        let parts = self.parts.iter().map(|(part_key, _)| Part {
            key: part_key.item_key(),
            change: Change { condition: None, write: Write::Keep },
        });
        request(client, parts.collect(), None)
    }

    fn finish(&self, answers: &[Answer], _: &World) -> Result<Output> {
        let part = |at: usize| (&self.parts[at].0.schema, false);
        let items = match answers.first() {
            Some(Answer::Transacted(outcome)) => match &**outcome {
                Transacted::Read(items) => items,
                _ => return Err(refused(answers.first(), part)),
            },
            answer => return Err(refused(answer, part)),
        };
        if items.iter().flatten().map(|item| item.size()).sum::<usize>() > MAX_BYTES {
            return Err(ApiError::validation("Payload in response is too large."));
        }
        let found = self.parts.iter().zip(items);
        let consumed = found
            .clone()
            .map(|((part_key, _), item)| (&part_key.schema.name, read(item.as_deref())));
        let consumed = capacity(self.detail, "Read", consumed.collect());
        let responses = found.map(|((_, projection), item)| {
            let item = item.as_ref().and_then(|item| match projection {
                Some(projection) => Some(projection.of(item))
                    .filter(|it| self.shows_empty || !it.is_empty())
                    .map(Arc::new),
                None => Some(Arc::clone(item)),
            });
            object([("Item", item.map(Output::Item))])
        });
        let responses = Output::List(responses.collect());
        Ok(object([("Responses", Some(responses)), ("ConsumedCapacity", consumed)]))
    }
}
