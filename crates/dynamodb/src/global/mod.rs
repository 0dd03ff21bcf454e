//! Global tables, version 2019.11.21. The engine replicates them, and leads each request to the
//! region of its client ([`ringscope_engine::global`]). Here are the operations on their regions.
//!
//! | file | contents |
//! |---|---|
//! | `update` | `ReplicaUpdates`, and DeleteTable in one region |
//! | `describe` | the members that a global table adds to its description |
//! | `overrides` | the settings of one region |
//! | `scaling` | auto scaling settings |
//! | `limits` | what a strongly consistent table cannot do |

mod describe;
mod limits;
mod overrides;
mod scaling;
mod update;

pub(super) use describe::with_regions;
pub(super) use limits::{check_expiry, check_no_source, check_stream, check_transactions};
pub(super) use scaling::{describe_scaling, update_scaling};
pub(super) use update::{delete_in_region, update_regions};

use crate::error::{ApiError, ErrorName, Result};
use crate::input::Input;
use crate::output::object;
use crate::{Known, Output, Work};
use ringscope_engine::sim::World;

// The operations of global tables version 2017.11.29. DynamoDB creates no such tables any longer,
// so there are none.

pub(super) fn list_legacy(_: Input<'_>, _: &World) -> Result<Box<dyn Work>> {
    Known::work(Vec::new(), object([("GlobalTables", Some(Output::List(Vec::new())))]))
}

pub(super) fn make_legacy(_: Input<'_>, _: &World) -> Result<Box<dyn Work>> {
    Err(ApiError::invalid(
        "DynamoDB global tables version 2017.11.29 is not supported. We recommend using DynamoDB global \
         tables version 2019.11.21, instead of version 2017.11.29 (Legacy).",
    ))
}

pub(super) fn no_legacy(input: Input<'_>, _: &World) -> Result<Box<dyn Work>> {
    let name = input.required("GlobalTableName");
    Err(ApiError::new(
        ErrorName::GlobalTableNotFound,
        format!("Global table not found: Global table with name: '{name}' does not exist."),
    ))
}
