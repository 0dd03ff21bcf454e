//! BatchExecuteStatement: up to 25 statements that enter at one instant. Each is about one item,
//! and has a response or an error of its own.
//!
//! Only two errors refuse the whole request: some statements read while others write, or two are
//! about the same item.

use super::parse_alone;
use super::read::{get, one_item};
use super::statement::Verb;
use super::write::{Options, changed_item, write};
use crate::error::{ApiError, ErrorName, Result};
use crate::input::Input;
use crate::items::{check_distinct, reason};
use crate::output::{nonempty_list, object};
use crate::{Output, Work, table};
use ringscope_engine::base::ClientId;
use ringscope_engine::data::{Item, write_units};
use ringscope_engine::protocol::Answer;
use ringscope_engine::sim::{Command, World};

struct Batch(Vec<Member>);

/// A statement of a batch.
struct Member {
    /// Set once the statement is known to name an item of this table.
    table: Option<Box<str>>,
    outcome: Result<Box<dyn Work>>,
    /// Whether it writes; `None` if it is invalid.
    writes: Option<bool>,
    key: Option<Item>,
}

pub(in super::super) fn batch(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let capacity = input.text("ReturnConsumedCapacity");
    let members = input.structures("Statements").map(|member| translate(member, capacity, world));
    let members: Vec<Member> = members.collect();
    let any = |writes| members.iter().any(|member| member.writes == Some(writes));
    if any(true) && any(false) {
        return Err(ApiError::validation(
            "Read and write requests together in the same batch is not supported.",
        ));
    }
    let items = members.iter().filter_map(|it| it.table.as_ref().zip(it.key.as_ref()));
    check_distinct(&items.collect::<Vec<_>>())?;
    Ok(Box::new(Batch(members)))
}

fn translate(input: Input<'_>, capacity: Option<&str>, world: &World) -> Member {
    let failed = |error, writes| Member { table: None, outcome: Err(error), writes, key: None };
    let options = Options {
        consistent: input.flag("ConsistentRead").unwrap_or_default(),
        capacity,
        on_failure: input.text("ReturnValuesOnConditionCheckFailure"),
    };
    let parameters = input.values("Parameters");
    let statement = parameters
        .and_then(|parameters| parse_alone(input.required("Statement"), &parameters, world));
    let statement = match statement {
        Ok(statement) => statement,
        Err(error) => return failed(error, None),
    };
    let writes = !matches!(statement.verb, Verb::Select { .. });
    let (key, outcome) = match writes {
        true => match changed_item(&statement, world) {
            Ok(on_item) => (on_item.key.clone(), write(&statement, on_item, options, world)),
            Err(error) => return failed(error, None),
        },
        false => match table(&statement.table, world) {
            Ok(schema) => match one_item(&statement, schema) {
                Ok(key) => {
                    let outcome = get(&statement, &key, options, world);
                    (key, outcome)
                }
                Err(error) => return failed(error, Some(false)),
            },
            Err(error) => return failed(error, None),
        },
    };
    // A statement that is refused does not count as a second one about its item.
    let key = outcome.is_ok().then_some(key);
    Member { table: Some(statement.table), outcome, writes: Some(writes), key }
}

impl Work for Batch {
    fn commands(&self, client: ClientId) -> Vec<Command> {
        let works = self.0.iter().filter_map(|member| member.outcome.as_ref().ok());
        works.flat_map(|work| work.commands(client)).collect()
    }

    fn finish(&self, answers: &[Answer], world: &World) -> Result<Output> {
        let mut responses = Vec::with_capacity(self.0.len());
        let mut capacity: Vec<Output> = Vec::new();
        let mut failed = Vec::new();
        let mut answers = answers.iter();
        for Member { table, outcome, .. } in &self.0 {
            let table = table.as_ref().map(|table| Output::text(&**table));
            let outcome = match outcome {
                // Each statement is one request to the cluster.
                Ok(work) => match answers.next() {
                    Some(answer) => {
                        failed.extend(failed_write(&**work, answer).zip(table.clone()));
                        let answer = std::slice::from_ref(answer);
                        let explain =
                            |error| crate::throttling::explained(error, &**work, answer, world);
                        work.finish(answer, world).map_err(explain)
                    }
                    None => work.finish(&[], world),
                },
                Err(error) => Err(error.clone()),
            };
            let part = match &outcome {
                Ok(response) => {
                    if let Some(consumed) = response.get("ConsumedCapacity") {
                        add(&mut capacity, consumed);
                    }
                    ("Item", response.get("Item").cloned())
                }
                Err(error) => ("Error", Some(error_output(error))),
            };
            responses.push(object([part, ("TableName", table)]));
        }
        // A failed write adds only to the total of its table, and only if another statement there
        // has succeeded.
        for (consumed, table) in failed {
            let entry = capacity.iter_mut().find(|entry| entry.get("TableName") == Some(&table));
            entry.into_iter().for_each(|entry| sum(entry, &consumed));
        }
        Ok(object([
            ("Responses", Some(Output::List(responses))),
            ("ConsumedCapacity", nonempty_list(capacity)),
        ]))
    }
}

/// Returns the capacity of a write whose condition has failed: that of the stored item, or of the
/// inserted one if that is larger.
fn failed_write(work: &dyn Work, answer: &Answer) -> Option<Output> {
    let Answer::ConditionFailed { item: stored, .. } = answer else { return None };
    let inserted = match work.commands(ClientId(0)).first() {
        Some(Command::Request(request)) => request.action.item().cloned(),
        _ => None,
    };
    let size = stored.iter().chain(&inserted).map(|item| item.size()).max().unwrap_or(0);
    Some(object([("CapacityUnits", Some(Output::Thousandths(500 * write_units(size))))]))
}

/// Returns an error in the form that it has inside the response of a batch.
fn error_output(error: &ApiError) -> Output {
    let code = match error.name {
        ErrorName::Validation => "ValidationError",
        ErrorName::ResourceNotFound => "ResourceNotFound",
        ErrorName::ConditionalCheckFailed => "ConditionalCheckFailed",
        ErrorName::DuplicateItem => "DuplicateItem",
        ErrorName::TransactionConflict => "TransactionConflict",
        ErrorName::ProvisionedThroughputExceeded => "ProvisionedThroughputExceeded",
        ErrorName::Throttling => "ThrottlingError",
        _ => "InternalServerError",
    };
    reason(code, &error.message, error.item.clone())
}

/// Adds the capacity that one statement consumed to the list, which has one entry for each table.
fn add(list: &mut Vec<Output>, consumed: &Output) {
    let table = consumed.get("TableName");
    match list.iter_mut().find(|entry| entry.get("TableName") == table) {
        Some(entry) => sum(entry, consumed),
        None => list.push(consumed.clone()),
    }
}

/// Adds numbers to the members of the same name.
fn sum(total: &mut Output, other: &Output) {
    match (total, other) {
        (Output::Thousandths(total), Output::Thousandths(other)) => *total += other,
        (Output::Object(members), Output::Object(others)) => {
            for (name, other) in others {
                match members.iter_mut().find(|(member, _)| member == name) {
                    Some((_, total)) => sum(total, other),
                    None => members.push((name.clone(), other.clone())),
                }
            }
        }
        _ => {}
    }
}
