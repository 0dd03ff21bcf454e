//! Vector indexes in responses, and in the requests that create the same indexes elsewhere.

use std::cell::Cell;

use super::writes::billed_bytes;
use crate::Output;
use crate::arn::index_arn;
use crate::output::{nonempty_list, object};
use crate::schema::{VectorIndex, has_index, indexes};
use ringscope_engine::data::{Item, TableSchema, TableSettings};
use ringscope_engine::sim::World;

/// Returns the definitions of a table's indexes, if it has any.
pub(crate) fn details(settings: &TableSettings) -> Option<Output> {
    nonempty_list(indexes(settings).map(|index| object(index.members())))
}

/// Returns the `VectorIndexUpdates` that turn one table into the other, if they differ.
pub(crate) fn update_request(before: &TableSettings, after: &TableSettings) -> Option<Output> {
    let created = only_in(after, before).map(|index| ("Create", object(index.members())));
    let deleted = only_in(before, after)
        .map(|index| ("Delete", object([("IndexName", Some(Output::text(index.name.as_str())))])));
    nonempty_list(created.chain(deleted).map(|(action, index)| object([(action, Some(index))])))
}

fn only_in(one: &TableSettings, other: &TableSettings) -> impl Iterator<Item = VectorIndex> {
    indexes(one).filter(|index| !has_index(other, index.name.as_str()))
}

/// Describes the indexes of a table with this status. `schema` is the table after the request, and
/// `world` may still have the table before it.
pub(crate) fn descriptions(schema: &TableSchema, status: &str, world: &World) -> Option<Output> {
    let before = world.table(&schema.name).map_or(&schema.settings, |it| &it.settings);
    let kept = indexes(&schema.settings).map(|index| {
        let is_added = !has_index(before, index.name.as_str());
        (index, if is_added || status == "CREATING" { "CREATING" } else { "ACTIVE" })
    });
    let deleted = only_in(before, &schema.settings).map(|index| (index, "DELETING"));
    nonempty_list(kept.chain(deleted).map(|(index, index_status)| {
        let (items, bytes) = extent(schema, world, |item| Some(index.entry(schema, item)?.bytes()));
        // DynamoDB reports a backfill only for an index that is added to an existing table.
        let is_added = status == "UPDATING" && index_status == "CREATING";
        object(index.members().into_iter().chain([
            ("IndexStatus", Some(index_status.into())),
            ("Backfilling", is_added.then_some(Output::Bool(false))),
            ("IndexSizeBytes", Some(Output::Integer(bytes))),
            ("ItemCount", Some(Output::Integer(items))),
            ("IndexArn", Some(Output::text(index_arn(schema, &index.name)))),
        ]))
    }))
}

/// Returns the size of a table that has vector indexes, in which vectors count as they are billed.
pub(crate) fn table_bytes(schema: &TableSchema, world: &World) -> Option<u64> {
    let indexes: Vec<VectorIndex> = indexes(&schema.settings).collect();
    (!indexes.is_empty()).then(|| extent(schema, world, |it| Some(billed_bytes(&indexes, it))).1)
}

/// Returns the number of items that have a size, and the sum of these sizes.
fn extent(
    schema: &TableSchema,
    world: &World,
    size: impl Fn(&Item) -> Option<usize>,
) -> (u64, u64) {
    let bytes = Cell::new(0);
    let counts =
        |item: &Item| size(item).inspect(|it| bytes.set(bytes.get() + *it as u64)).is_some();
    (world.extent_of(&schema.name, counts).items, bytes.get())
}
