//! The errors of throttled requests, with their reasons (API Reference, "ThrottlingReason").

use crate::arn::{arn, index_arn};
use crate::error::{ApiError, ErrorName};
use crate::output::object;
use crate::{Output, Work};
use ringscope_engine::base::ClientId;
use ringscope_engine::data::TableSchema;
use ringscope_engine::protocol::{Answer, ClientRequest, Failure};
use ringscope_engine::sim::{Command, World};

const OF_INDEXES: &str = "The level of configured provisioned throughput for one or more global \
    secondary indexes of the table was exceeded. Consider increasing your provisioning level for \
    the under-provisioned global secondary indexes with the UpdateTable API";
const MAXIMUM: &str =
    "Throughput exceeds the maximum OnDemandThroughput configured on table or index";
const SCALING: &str = "Throughput exceeds the current capacity of your table or index. DynamoDB is \
    automatically scaling your table or index so please try again shortly. If exceptions persist, \
    check if you have a hot key: \
    https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/bp-partition-key-design.html";

/// Returns the error for a table's billing mode, and the limit that its reason names.
pub(crate) fn error(failure: Failure, schema: &TableSchema) -> (ApiError, &'static str) {
    match (schema.settings.throughput, failure) {
        (Some(_), Failure::IndexThrottled(_)) => {
            (ApiError::new(ErrorName::ProvisionedThroughputExceeded, OF_INDEXES), "Provisioned")
        }
        (Some(_), Failure::PartitionThrottled(_)) => (ApiError::failed(failure), "KeyRange"),
        (Some(_), _) => (ApiError::failed(failure), "Provisioned"),
        (None, Failure::Busy | Failure::PartitionThrottled(_)) => {
            (ApiError::new(ErrorName::Throttling, SCALING), "KeyRange")
        }
        (None, _) => (ApiError::new(ErrorName::Throttling, MAXIMUM), "MaxOnDemand"),
    }
}

/// Replaces the general error for throttling by that of the first throttled request.
pub(crate) fn explained(
    error: ApiError,
    work: &dyn Work,
    answers: &[Answer],
    world: &World,
) -> ApiError {
    if error.name != ErrorName::ProvisionedThroughputExceeded {
        return error;
    }
    let commands = work.commands(ClientId(0));
    let mut answered = commands.iter().filter_map(Command::request).zip(answers);
    let first = answered.find_map(|(request, answer)| match answer {
        Answer::Failed(failure) if failure.is_throttling() => with_reason(request, *failure, world),
        _ => None,
    });
    first.unwrap_or(error)
}

fn with_reason(request: &ClientRequest, failure: Failure, world: &World) -> Option<ApiError> {
    let source = request.key.table();
    let schema = world.table(&source.home().parse().ok()?)?;
    let index = match failure {
        Failure::IndexThrottled(at) | Failure::PartitionThrottled(Some(at)) => {
            Some(schema.indexes.get(usize::from(at))?.name.clone())
        }
        _ => source.as_index().map(|(_, index)| index),
    };
    let (kind, resource) = match index {
        Some(index) => ("Index", index_arn(schema, &index)),
        None => ("Table", arn(&schema.name)),
    };
    let access = if request.action.is_write() { "Write" } else { "Read" };
    let (error, limit) = error(failure, schema);
    let reason = object([
        ("reason", Some(Output::text(format!("{kind}{access}{limit}ThroughputExceeded")))),
        ("resource", Some(Output::text(resource))),
    ]);
    Some(ApiError { reasons: Some(Output::List(vec![reason])), ..error })
}
