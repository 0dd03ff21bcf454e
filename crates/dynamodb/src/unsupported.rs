//! The operations that need S3 buckets, in a cluster without any: they return empty lists, or the
//! service's own errors. A server with a folder for buckets answers them by
//! [`S3Tasks`](super::S3Tasks).

use super::error::{ApiError, Result};
use super::input::Input;
use super::output::object;
use super::s3::{bulk_not_found, export_not_found, import_not_found};
use super::{Known, Output, Work};
use ringscope_engine::sim::World;

/// Returns an empty list of this name.
fn empty(name: &'static str) -> Result<Box<dyn Work>> {
    Known::work(Vec::new(), object([(name, Some(Output::List(Vec::new())))]))
}

pub(super) fn list_exports(_: Input<'_>, _: &World) -> Result<Box<dyn Work>> {
    empty("ExportSummaries")
}

pub(super) fn list_imports(_: Input<'_>, _: &World) -> Result<Box<dyn Work>> {
    empty("ImportSummaryList")
}

pub(super) fn describe_import(input: Input<'_>, _: &World) -> Result<Box<dyn Work>> {
    Err(import_not_found(input.required("ImportArn")))
}

pub(super) fn describe_export(input: Input<'_>, _: &World) -> Result<Box<dyn Work>> {
    Err(export_not_found(input.required("ExportArn")))
}

pub(super) fn no_bulk_operation(input: Input<'_>, _: &World) -> Result<Box<dyn Work>> {
    Err(bulk_not_found(input.required("BulkOperationArn")))
}

pub(super) fn list_bulk_operations(_: Input<'_>, _: &World) -> Result<Box<dyn Work>> {
    empty("BulkOperationsSummaryList")
}

/// Refuses exports, imports and bulk operations in a cluster without buckets.
pub(super) fn needs_buckets(_: Input<'_>, _: &World) -> Result<Box<dyn Work>> {
    Err(ApiError::validation(
        "This cluster has no S3 buckets. Start it with `ringscope serve --exports FOLDER`: each folder \
         in FOLDER is a bucket.",
    ))
}
