//! Operations on tables. Each is a command of the operator and not a request to a node, so its
//! response is known at once.

mod combinations;
mod create;
mod insights;
mod lockout;
mod policies;
mod request;
mod restored;
mod settings;
mod tags;
mod update;

pub(super) use create::{create, new_schema};
pub use insights::InsightsMode;
pub(super) use insights::{describe_insights, list_insights, update_insights};
pub(super) use policies::{delete_policy, get_policy, put_policy};
pub use request::{add_index_request, create_request, settings_request};
pub(super) use restored::restored_schema;
pub use settings::ENDPOINT;
pub(super) use settings::{
    describe_endpoints, describe_expiry, describe_limits, list, update_expiry,
};
pub(super) use tags::{list_tags, tag, untag};
pub(super) use update::update;

use super::description::{describe_deleted, describe_table};
use super::error::{ApiError, Result};
use super::input::Input;
use super::output::object;
use super::schema::{changeable, named};
use super::{Known, Work, global, streams};
use ringscope_engine::sim::{Archiving, Command, World};

pub(super) fn describe(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let schema = named(input, world)?;
    let is_ready = world.restore_into(&schema.name).is_none();
    let status = if is_ready { "ACTIVE" } else { "CREATING" };
    let (table, regions) =
        (describe_table(schema, status, world), world.global_table(&schema.name));
    let table = global::with_regions(table, schema, regions, input.client);
    Known::work(Vec::new(), object([("Table", Some(table))]))
}

pub(super) fn delete(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let schema = changeable(input, world)?;
    if schema.settings.is_protected {
        return Err(ApiError::validation(
            "Resource cannot be deleted as it is currently protected against deletion. Disable \
             deletion protection first.",
        ));
    }
    let (described, regions) = (describe_deleted(schema, world), world.global_table(&schema.name));
    let described = global::with_regions(described, schema, regions, input.client);
    let response = object([("TableDescription", Some(described))]);
    if let Some(regions) = regions {
        let commands = global::delete_in_region(regions, schema, input.client, world)?;
        return Known::work(commands, response);
    }
    let is_recoverable = world.earliest_restorable(schema).is_some();
    let backup = || world.unless_just_done(Archiving::BackUpDropped(schema.name.clone()));
    let drop = Command::DropTable(schema.name.clone());
    let backup = is_recoverable.then(backup).flatten().into_iter();
    let commands = backup.chain(streams::keep(schema, world)).chain([drop]).collect();
    Known::work(commands, response)
}
