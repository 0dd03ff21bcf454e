//! Operations on items. Each item is one request to the cluster; a transaction is one for all its
//! items.

mod accesses;
mod batch;
mod cost;
mod keys;
mod read;
mod transact;
mod write;

pub use accesses::Access;
pub(super) use batch::{batch_get, batch_write};
pub(super) use keys::{check_key_value, check_scalars, key_item, key_of, too_long};
pub(super) use read::{failed, get};
pub(super) use transact::{cancelled, transact_get, transact_write};
pub(super) use write::{delete, put, update};

use std::sync::Arc;

use ringscope_engine::base::ClientId;
use ringscope_engine::data::{Key, TableName};
use ringscope_engine::protocol::{Action, ClientRequest, Overrides};
use ringscope_engine::sim::Command;
use ringscope_engine::storage::ItemKey;

/// Returns the command that sends a request about one item.
pub(super) fn request(client: ClientId, table: &TableName, key: &Key, action: Action) -> Command {
    // An eventually consistent read asks one replica.
    let r = matches!(action, Action::Get).then_some(1);
    let overrides = Overrides { r, ..Overrides::default() };
    let key = ItemKey::new(table.clone(), key.clone());
    Command::Request(Arc::new(ClientRequest { client, key, action, overrides, context: None }))
}
