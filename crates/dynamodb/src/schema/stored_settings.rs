//! Settings of a table that the engine does not know, but that requests can read: its class,
//! its encryption, the limits and the warmth of its throughput, the dates of changes to its billing,
//! its policies, its insights, its Kinesis data streams, its vector indexes, and the tags of its stream.
//!
//! They are stored among the table's tags, under the prefix `aws:`, which a user's tags cannot
//! have. So everything that preserves tags preserves them as well: snapshots, session logs, the
//! state of a served cluster.
//!
//! ```text
//!  aws:class          STANDARD 1767225600000     class, and its last change, if any, in Unix ms
//!  aws:warm           13000 5000                 read and write units per second
//!  aws:warm/by-year   13000 5000                 the same for an index
//!  aws:policy         1767225600000 {"Version"…  revision and policy
//!  aws:kinesis        on - arn:aws:kinesis:…     state, precision and ARN, for each stream a line
//!  aws:vector/near    {"IndexName":"near",…      the definition of a vector index
//! ```

use std::fmt;

use super::quotas::MAX_OF_TABLE;
use crate::arn::REGION;
use crate::error::{ApiError, ErrorName, Result};
use crate::input::Input;
use crate::output::object;
use crate::{Known, Output, Work, partitions};
use ringscope_engine::data::{TableSchema, TableSettings};
use ringscope_engine::sim::{Alteration, Command};

/// The prefix of tags that no request can write.
const RESERVED: &str = "aws:";

/// Read and write units, each of which may be unset.
pub(crate) type Pair = (Option<u64>, Option<u64>);

/// The table or the index to which a setting belongs.
#[derive(Clone, Copy)]
pub(crate) enum Subject<'a> {
    Table,
    Index(&'a str),
}

impl fmt::Display for Subject<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Table => f.write_str("table"),
            Self::Index(name) => write!(f, "index {name}"),
        }
    }
}

fn key(setting: &str, subject: Subject<'_>) -> String {
    match subject {
        Subject::Table => format!("{RESERVED}{setting}"),
        Subject::Index(name) => format!("{RESERVED}{setting}/{name}"),
    }
}

/// Whether a tag is a setting, and not a tag of the user.
pub(crate) fn is_setting(key: &str) -> bool {
    key.starts_with(RESERVED)
}

/// Returns the tags of the user.
pub fn tags_of(settings: &TableSettings) -> impl Iterator<Item = &(Box<str>, Box<str>)> {
    settings.tags.iter().filter(|(key, _)| !is_setting(key))
}

pub(crate) fn stored_setting<'a>(
    settings: &'a TableSettings,
    setting: &str,
    subject: Subject<'_>,
) -> Option<&'a str> {
    let tag = key(setting, subject);
    settings.tags.iter().find(|(key, _)| **key == *tag).map(|(_, value)| &**value)
}

/// Returns the values of a setting for all indexes that have it, in the order of their names.
pub(crate) fn of_indexes<'a>(
    settings: &'a TableSettings,
    setting: &'a str,
) -> impl Iterator<Item = &'a str> {
    settings.tags.iter().filter_map(move |(key, value)| {
        key.strip_prefix(RESERVED)?.strip_prefix(setting)?.starts_with('/').then_some(&**value)
    })
}

/// Changes a setting, or removes it.
pub(crate) fn store_setting(
    settings: &mut TableSettings,
    setting: &str,
    subject: Subject<'_>,
    value: Option<String>,
) {
    let tag = key(setting, subject);
    settings.tags.retain(|(key, _)| **key != *tag);
    if let Some(value) = value {
        let at = settings.tags.partition_point(|(key, _)| **key < *tag);
        settings.tags.insert(at, (tag.into(), value.into()));
    }
}

/// Returns the command that replaces the settings of a table.
pub(crate) fn settings_change(schema: &TableSchema, settings: TableSettings) -> Command {
    let throughputs = schema.indexes.iter().map(|index| index.throughput).collect();
    Command::Alter(schema.name.clone(), Alteration::Describe(settings, throughputs))
}

/// Replaces the settings of a table, and responds with this.
pub(crate) fn replace_settings(
    schema: &TableSchema,
    settings: TableSettings,
    response: Output,
) -> Result<Box<dyn Work>> {
    Known::work(vec![settings_change(schema, settings)], response)
}

/// Removes the settings of an index.
pub(crate) fn remove(settings: &mut TableSettings, index: &str) {
    let is_of_index = |key: &str| key.split_once('/').is_some_and(|(_, name)| name == index);
    settings.tags.retain(|(key, _)| !(is_setting(key) && is_of_index(key)));
}

/// Reads a setting of two numbers, each of which may be unset.
pub(crate) fn pair(settings: &TableSettings, name: &str, subject: Subject<'_>) -> Pair {
    let mut numbers = stored_setting(settings, name, subject)
        .unwrap_or_default()
        .split(' ')
        .map(|it| it.parse().ok());
    (numbers.next().flatten(), numbers.next().flatten())
}

pub(crate) fn store_pair(
    settings: &mut TableSettings,
    setting: &str,
    subject: Subject<'_>,
    (read, write): Pair,
) {
    let text_of = |number: Option<u64>| number.map_or("-".to_owned(), |number| number.to_string());
    let has_value = read.is_some() || write.is_some();
    store_setting(
        settings,
        setting,
        subject,
        has_value.then(|| format!("{} {}", text_of(read), text_of(write))),
    );
}

// On-demand limits and warm throughput.

const ON_DEMAND: &str = "on-demand";
const WARM: &str = "warm";

/// Stores `OnDemandThroughput`. -1 removes a limit.
pub(crate) fn limit(
    requested: Option<Input<'_>>,
    settings: &mut TableSettings,
    subject: Subject<'_>,
) -> Result<()> {
    let Some(requested) = requested else { return Ok(()) };
    let before = pair(settings, ON_DEMAND, subject);
    let new_limit = |name: &str, before: Option<u64>| match requested.integer(name) {
        None => Ok(before),
        Some(_) if settings.throughput.is_some() => {
            let index = if let Subject::Index(name) = subject {
                format!(" for index : {name}")
            } else {
                String::new()
            };
            Err(ApiError::invalid(format!(
                "{name} for OnDemandThroughput{index} cannot be specified when the table BillingMode \
                 is PROVISIONED"
            )))
        }
        Some(-1) => Ok(None),
        Some(units) if units < 1 => Err(ApiError::invalid(format!(
            "Requested {name} for OnDemandThroughput for {subject} is outside of valid range"
        ))),
        Some(units) if units.unsigned_abs() > MAX_OF_TABLE => {
            Err(too_much(name, "OnDemandThroughput", &subject.to_string().replace(' ', " : ")))
        }
        Some(units) => Ok(Some(units.unsigned_abs())),
    };
    let limits =
        (new_limit("MaxReadRequestUnits", before.0)?, new_limit("MaxWriteRequestUnits", before.1)?);
    store_pair(settings, ON_DEMAND, subject, limits);
    Ok(())
}

/// Takes over the on-demand limits of another table or index.
pub(crate) fn keep_limits(
    (from, source): (&TableSettings, Subject<'_>),
    (to, target): (&mut TableSettings, Subject<'_>),
) {
    store_pair(to, ON_DEMAND, target, pair(from, ON_DEMAND, source));
}

/// Returns the error for a setting above the account's quota for a table.
fn too_much(name: &str, setting: &str, subject: &str) -> ApiError {
    let kind = if name.contains("Read") { "Read" } else { "Write" };
    ApiError::new(
        ErrorName::LimitExceeded,
        format!(
            "Subscriber limit exceeded: Requested {name} for {setting} for {subject} exceeds \
             TableMax{kind}CapacityUnits of the account in region {REGION}"
        ),
    )
}

/// Returns the warm throughput of a table or an index. It is never below the provisioned one
/// (`paid`).
fn warmth(settings: &TableSettings, subject: Subject<'_>, paid: Option<(u64, u64)>) -> (u64, u64) {
    let (read, write) = paid.unwrap_or(partitions::ON_DEMAND);
    let raised = settings.warm_throughput(match subject {
        Subject::Table => None,
        Subject::Index(name) => Some(name),
    });
    (read.max(raised.0), write.max(raised.1))
}

/// Stores `WarmThroughput`, which can only be raised. `is_new`: the table or the index is being
/// created.
pub(crate) fn warm(
    input: Input<'_>,
    settings: &mut TableSettings,
    subject: Subject<'_>,
    paid: Option<(u64, u64)>,
    is_new: bool,
) -> Result<()> {
    let Some(requested) = input.inside("WarmThroughput") else { return Ok(()) };
    let least = warmth(settings, subject, paid);
    let new_units = |name: &str, capacity: &str, least: u64| {
        let Some(units) = requested.integer(name) else { return Ok(None) };
        match u64::try_from(units) {
            Ok(units) if units > MAX_OF_TABLE.max(least) => {
                Err(too_much(name, "WarmThroughput", &subject.to_string()))
            }
            Ok(units) if units >= least => Ok(Some(units)),
            _ => {
                let than = match (is_new, paid) {
                    (false, _) => "current WarmThroughput, decreasing WarmThroughput is not \
                                   supported"
                        .to_owned(),
                    (true, Some(_)) => format!("{capacity} of ProvisionedThroughput"),
                    (true, None) => "initial throughput for OnDemand. See: \
                                     https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/\
                                     on-demand-capacity-mode.html#on-demand-capacity-mode-initial"
                        .to_owned(),
                };
                Err(ApiError::invalid(format!(
                    "Requested {name} for WarmThroughput for {subject} is lower than {than}"
                )))
            }
        }
    };
    let read = new_units("ReadUnitsPerSecond", "ReadCapacityUnits", least.0)?;
    let write = new_units("WriteUnitsPerSecond", "WriteCapacityUnits", least.1)?;
    let before = pair(settings, WARM, subject);
    store_pair(settings, WARM, subject, (read.or(before.0), write.or(before.1)));
    Ok(())
}

/// Describes `OnDemandThroughput`, if there are limits.
pub(crate) fn describe_limits_of(settings: &TableSettings, subject: Subject<'_>) -> Option<Output> {
    let (read, write) = pair(settings, ON_DEMAND, subject);
    let is_limited = settings.throughput.is_none() && (read.is_some() || write.is_some());
    is_limited.then(|| {
        object([
            ("MaxReadRequestUnits", read.map(Output::Integer)),
            ("MaxWriteRequestUnits", write.map(Output::Integer)),
        ])
    })
}

/// Describes `WarmThroughput` with its status. A new table or index has it only if the request set
/// it.
pub(crate) fn describe_warmth(
    settings: &TableSettings,
    subject: Subject<'_>,
    paid: Option<(u64, u64)>,
    is_new: bool,
) -> Option<Output> {
    let is_stored = stored_setting(settings, WARM, subject).is_some();
    let (read, write) = warmth(settings, subject, paid);
    (is_stored || !is_new).then(|| {
        object([
            ("ReadUnitsPerSecond", Some(Output::Integer(read))),
            ("WriteUnitsPerSecond", Some(Output::Integer(write))),
            ("Status", Some("ACTIVE".into())),
        ])
    })
}

/// Returns `WarmThroughput` as a request sets it.
pub(crate) fn request_warmth(settings: &TableSettings, subject: Subject<'_>) -> Option<Output> {
    let (read, write) = pair(settings, WARM, subject);
    stored_setting(settings, WARM, subject).map(|_| {
        object([
            ("ReadUnitsPerSecond", read.map(Output::Integer)),
            ("WriteUnitsPerSecond", write.map(Output::Integer)),
        ])
    })
}
