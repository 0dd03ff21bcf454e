//! The TTL of tables, lists of tables, and what is the same for all of them.

use super::super::error::{ApiError, Result};
use super::super::input::Input;
use super::super::output::object;
use super::super::{Known, Output, Work};
use crate::schema::{MAX_OF_ACCOUNT, MAX_OF_TABLE, changeable, named};
use ringscope_engine::data::Expiry;
use ringscope_engine::sim::{Alteration, Command, World};

pub(in super::super) fn list(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let after = input.text("ExclusiveStartTableName").unwrap_or_default();
    let limit = input.integer("Limit").map_or(100, |limit| limit.unsigned_abs() as usize);
    let names = world.tables().map(|schema| schema.name.as_str());
    let mut names = names.filter(|name| *name > after);
    let page: Vec<&str> = names.by_ref().take(limit).collect();
    let last = names.next().and_then(|_| page.last()).map(|name| Output::text(*name));
    let page = Output::List(page.into_iter().map(Output::text).collect());
    let response = object([("TableNames", Some(page)), ("LastEvaluatedTableName", last)]);
    Known::work(Vec::new(), response)
}

pub(in super::super) fn update_expiry(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let schema = changeable(input, world)?;
    let Some(wanted) = input.inside("TimeToLiveSpecification") else {
        return Err(ApiError::invalid("TimeToLiveSpecification must be specified"));
    };
    let (enabled, attribute) =
        (wanted.flag("Enabled").unwrap_or_default(), wanted.required("AttributeName"));
    match (&schema.expiry, enabled) {
        (Some(expiry), true) if *expiry.attribute == *attribute => {
            return Err(ApiError::validation("TimeToLive is already enabled"));
        }
        (None, false) => return Err(ApiError::validation("TimeToLive is already disabled")),
        (Some(expiry), _) if *expiry.attribute != *attribute => {
            return Err(ApiError::validation(format!(
                "TimeToLive is active on a different AttributeName: current AttributeName is {}",
                expiry.attribute
            )));
        }
        _ => {}
    }
    super::global::check_expiry(schema, world)?;
    let expiry = enabled.then(|| Expiry { attribute: attribute.into(), hides: false });
    let command = Command::Alter(schema.name.clone(), Alteration::TimeToLive(expiry));
    let description = object([
        ("Enabled", Some(Output::Bool(enabled))),
        ("AttributeName", Some(Output::text(attribute))),
    ]);
    Known::work(vec![command], object([("TimeToLiveSpecification", Some(description))]))
}

pub(in super::super) fn describe_expiry(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let expiry = named(input, world)?.expiry.as_ref();
    let status = if expiry.is_some() { "ENABLED" } else { "DISABLED" };
    let description = object([
        ("TimeToLiveStatus", Some(status.into())),
        ("AttributeName", expiry.map(|expiry| Output::text(&*expiry.attribute))),
    ]);
    Known::work(Vec::new(), object([("TimeToLiveDescription", Some(description))]))
}

// The same for all tables.

pub(in super::super) fn describe_limits(_: Input<'_>, _: &World) -> Result<Box<dyn Work>> {
    let units = |units| Some(Output::Integer(units));
    let response = object([
        ("AccountMaxReadCapacityUnits", units(MAX_OF_ACCOUNT)),
        ("AccountMaxWriteCapacityUnits", units(MAX_OF_ACCOUNT)),
        ("TableMaxReadCapacityUnits", units(MAX_OF_TABLE)),
        ("TableMaxWriteCapacityUnits", units(MAX_OF_TABLE)),
    ]);
    Known::work(Vec::new(), response)
}

/// The address of DynamoDB itself. A server replaces it by its own.
pub const ENDPOINT: &str = "dynamodb.us-east-1.amazonaws.com";

pub(in super::super) fn describe_endpoints(_: Input<'_>, _: &World) -> Result<Box<dyn Work>> {
    let endpoint = object([
        ("Address", Some(ENDPOINT.into())),
        ("CachePeriodInMinutes", Some(Output::Integer(1440))),
    ]);
    Known::work(Vec::new(), object([("Endpoints", Some(Output::List(vec![endpoint])))]))
}
