//! The Kinesis data streams to which a table sends its changes. They are stored here; a server
//! delivers their records ([`KinesisRecords`](crate::KinesisRecords)).

use crate::error::{ApiError, Result};
use crate::input::Input;
use crate::output::object;
use crate::schema::{
    Subject, ready, replace_settings, settings_change, store_setting, stored_setting,
};
use crate::uuid::id;
use crate::{Known, Output, Work};
use ringscope_engine::data::TableSchema;
use ringscope_engine::data::TableSettings;
use ringscope_engine::sim::{Alteration, Command, World};

/// The setting that lists the destinations, one per line.
const KINESIS: &str = "kinesis";
/// Before version 0.4, this setting marked point-in-time recovery that was on only for a destination.
const RETAINED: &str = "kinesis-versions";

const PRECISION: &str = "ApproximateCreationDateTimePrecision";
const ENABLING: &str = "EnableKinesisStreamingConfiguration";
const UPDATING: &str = "UpdateKinesisStreamingConfiguration";

/// A Kinesis data stream that is or was a destination.
#[derive(Clone)]
pub struct Destination {
    pub arn: String,
    is_active: bool,
    /// The precision of times in its records, if a request has set it.
    pub(crate) precision: Option<String>,
}

impl Destination {
    /// Returns the data stream that gets the changes of a table, if there is one.
    pub fn active(schema: &TableSchema) -> Option<Self> {
        destinations(schema).into_iter().find(|destination| destination.is_active)
    }
}

/// Returns the commands that make a table keep its changes for a destination, or end that.
pub fn retain_versions(schema: &TableSchema, is_wanted: bool) -> Vec<Command> {
    let was_marked = stored_setting(&schema.settings, RETAINED, Subject::Table).is_some();
    if !was_marked && schema.settings.is_captured == is_wanted {
        return Vec::new();
    }
    let mut settings = TableSettings { is_captured: is_wanted, ..schema.settings.clone() };
    store_setting(&mut settings, RETAINED, Subject::Table, None);
    let unhide = Command::Alter(schema.name.clone(), Alteration::PointInTimeRecovery(None));
    [settings_change(schema, settings)].into_iter().chain(was_marked.then_some(unhide)).collect()
}

/// Returns the destinations of a table, the newest first.
fn destinations(schema: &TableSchema) -> Vec<Destination> {
    let one = |line: &str| {
        let mut words = line.splitn(3, ' ');
        let (state, precision, arn) = (words.next()?, words.next()?, words.next()?);
        Some(Destination {
            arn: arn.to_owned(),
            is_active: state == "on",
            precision: Some(precision.to_owned()).filter(|precision| precision != "-"),
        })
    };
    let stored = stored_setting(&schema.settings, KINESIS, Subject::Table).unwrap_or_default();
    stored.lines().filter_map(one).collect()
}

/// Stores the destinations, and responds with the status that one of them passes through.
fn stored(
    schema: &TableSchema,
    all: &[Destination],
    input: Input<'_>,
    status: &'static str,
    configuration: &'static str,
) -> Result<Box<dyn Work>> {
    let line = |it: &Destination| {
        let state = if it.is_active { "on" } else { "off" };
        format!("{state} {} {}", it.precision.as_deref().unwrap_or("-"), it.arn)
    };
    let lines: Vec<String> = all.iter().map(line).collect();
    let mut settings = schema.settings.clone();
    store_setting(&mut settings, KINESIS, Subject::Table, Some(lines.join("\n")));
    let precision = precision(input, configuration).map(Output::text);
    let response = object([
        ("TableName", Some(Output::text(schema.name.as_str()))),
        ("StreamArn", Some(Output::text(input.required("StreamArn")))),
        ("DestinationStatus", Some(status.into())),
        (configuration, (status != "DISABLING").then(|| object([(PRECISION, precision)]))),
    ]);
    replace_settings(schema, settings, response)
}

fn precision<'a>(input: Input<'a>, configuration: &str) -> Option<&'a str> {
    input.inside(configuration)?.text(PRECISION)
}

fn invalid_state(why: &str) -> ApiError {
    ApiError::validation(format!(
        "Table is not in a valid state to enable Kinesis Streaming Destination: {why}"
    ))
}

pub(crate) fn enable_kinesis(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let schema = ready(input.required("TableName"), world)?;
    let arn = input.required("StreamArn");
    let mut all = destinations(schema);
    if all.iter().any(|it| it.is_active) {
        return Err(invalid_state(
            "EnableKinesisStreamingDestination must be DISABLED or ENABLE_FAILED to perform ENABLE \
             operation.",
        ));
    }
    all.retain(|it| it.arn != arn);
    let precision = precision(input, ENABLING).map(str::to_owned);
    // A line break would end the line of the setting. No ARN has one.
    all.insert(0, Destination { arn: arn.replace(['\r', '\n'], ""), is_active: true, precision });
    stored(schema, &all, input, "ENABLING", ENABLING)
}

pub(crate) fn disable_kinesis(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let schema = ready(input.required("TableName"), world)?;
    if precision(input, ENABLING).is_some() {
        return Err(ApiError::validation(
            "Stream cannot be disabled using EnableKinesisStreamingConfiguration parameters",
        ));
    }
    let mut all = destinations(schema);
    let arn = input.required("StreamArn");
    let Some(active) = all.iter_mut().find(|it| it.is_active && it.arn == arn) else {
        return Err(invalid_state(
            "KinesisStreamingDestination must be ACTIVE to perform DISABLE operation.",
        ));
    };
    (active.is_active, active.precision) = (false, None);
    stored(schema, &all, input, "DISABLING", ENABLING)
}

pub(crate) fn update_kinesis(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let schema = ready(input.required("TableName"), world)?;
    let Some(wanted) = precision(input, UPDATING) else {
        return Err(ApiError::validation(
            "Streaming destination cannot be updated with given parameters: \
             UpdateKinesisStreamingConfiguration cannot be null or contain only null values",
        ));
    };
    let mut all = destinations(schema);
    let arn = input.required("StreamArn");
    let Some(active) = all.iter_mut().find(|it| it.is_active && it.arn == arn) else {
        return Err(invalid_state(&format!(
            "Kinesis streaming is not in ACTIVE state. Updates are only allowed in ACTIVE state. \
             TableName: {}",
            schema.name
        )));
    };
    if active.precision.as_deref().unwrap_or("MILLISECOND") == wanted {
        return Err(ApiError::invalid_request(format!(
            "Precision is already set to the desired value of {wanted} for tableId: {}, \
             kdsArn: {arn}",
            id(schema, world)
        )));
    }
    active.precision = Some(wanted.to_owned());
    stored(schema, &all, input, "UPDATING", UPDATING)
}

pub(crate) fn describe_kinesis(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let schema = ready(input.required("TableName"), world)?;
    let described = destinations(schema).into_iter().map(|it| {
        let status = if it.is_active { "ACTIVE" } else { "DISABLED" };
        object([
            ("StreamArn", Some(Output::text(it.arn))),
            ("DestinationStatus", Some(status.into())),
            (PRECISION, it.precision.map(Output::text)),
        ])
    });
    let response = object([
        ("TableName", Some(Output::text(schema.name.as_str()))),
        ("KinesisDataStreamDestinations", Some(Output::List(described.collect()))),
    ]);
    Known::work(Vec::new(), response)
}
