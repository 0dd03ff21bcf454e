//! Operations on items. Each item is one request to the cluster; a transaction is one for all its
//! items.

mod accesses;
mod batch;
mod keys;
mod read;
mod transact;
mod write;

pub use accesses::Access;
pub(super) use batch::{batch_get, batch_write, check_distinct};
pub(super) use keys::{check_key_value, check_scalars, key_item, key_of, too_long};
pub(super) use read::{failed, get};
pub(super) use transact::{cancelled, check_fit, no_reason, reason, transact_get, transact_write};
pub(super) use write::{delete, put, update};

use std::sync::Arc;

use crate::capacity::Consumed;
use crate::output::object;
use crate::vectors::VectorIndex;
use crate::{Output, vectors};
use ringscope_engine::base::ClientId;
use ringscope_engine::data::{Item, Key, TableName, TableSchema, write_units};
use ringscope_engine::protocol::{Action, ClientRequest, Overrides};
use ringscope_engine::sim::Command;
use ringscope_engine::storage::ItemKey;

/// Returns the command that sends a request about one item.
pub(super) fn request(client: ClientId, table: &TableName, key: &Key, action: Action) -> Command {
    command(client, ItemKey::new(table.clone(), key.clone()), action)
}

fn command(client: ClientId, key: ItemKey, action: Action) -> Command {
    // An eventually consistent read asks one replica.
    let r = matches!(action, Action::Get).then_some(1);
    let overrides = Overrides { r, ..Overrides::default() };
    Command::Request(Arc::new(ClientRequest { client, key, action, overrides, context: None }))
}

/// Returns the capacity that a write consumes, given the item before and after it.
fn consumed(schema: &TableSchema, before: Option<&Item>, after: Option<&Item>) -> Consumed {
    let vector_indexes: Vec<VectorIndex> = vectors::indexes(&schema.settings).collect();
    let items = [before, after].into_iter().flatten();
    let size = items.map(|item| vectors::billed_bytes(&vector_indexes, item)).max().unwrap_or(0);
    let vectors = vector_indexes.iter().filter_map(|index| {
        let bytes = vectors::written_bytes(index, schema, [before, after])?;
        Some((index.name.as_str().into(), bytes))
    });
    let indexes = schema.indexes.iter().filter_map(|index| {
        let halves = index.write_units(schema, before, after);
        (halves > 0).then(|| (index.name.as_str().into(), !index.is_global(), halves))
    });
    Consumed { table: write_units(size), indexes: indexes.collect(), vectors: vectors.collect() }
}

/// Returns the `ItemCollectionMetrics` of an item. Only tables with local indexes have them,
/// because only these limit the size of a collection.
fn metrics_of(schema: &TableSchema, key: &Key) -> Option<Output> {
    if schema.indexes.iter().all(|index| index.is_global()) {
        return None;
    }
    let name = schema.partition_key.name.clone();
    let collection = [(name, key.partition().clone().into())].into_iter().collect::<Item>();
    // In GB. No collection is as large as 1 GB.
    let range = vec![Output::Thousandths(0), Output::Thousandths(1000)];
    Some(object([
        ("ItemCollectionKey", Some(Output::Item(Arc::new(collection)))),
        ("SizeEstimateRangeGB", Some(Output::List(range))),
    ]))
}
