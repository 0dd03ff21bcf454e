//! The cluster and the puts that are measured, natively and in a browser.

use std::sync::Arc;

use ringscope_engine::base::ClientId;
use ringscope_engine::data::{Item, Key, TableName};
use ringscope_engine::protocol::{Action, ClientRequest, Overrides, Write};
use ringscope_engine::sim::{ClusterConfig, Command, Routing, TraceMode, World};
use ringscope_engine::storage::ItemKey;

/// Bytes of an item as DynamoDB counts them, key included.
const ITEM_BYTES: usize = 100;
/// Number of requests that the closed loop keeps outstanding.
const OUTSTANDING: usize = 64;

/// Returns a cluster of five nodes on `lan` with N = 3, W = 2, every mechanism on and no trace.
pub fn world(routing: Routing) -> World {
    let config = ClusterConfig { routing, ..ClusterConfig::default() };
    World::with_trace(config, TraceMode::Off).expect("the configuration works")
}

/// Returns `count` puts of items with distinct keys.
pub fn requests(count: usize) -> Vec<Arc<ClientRequest>> {
    let table: TableName = "Bench".parse().expect("a name");
    (0..count)
        .map(|number| {
            let key = format!("{number:08}");
            let text = "x".repeat(ITEM_BYTES - "id".len() - key.len() - "text".len());
            let item = Item::parse(&format!(r#"{{"id":"{key}","text":"{text}"}}"#));
            let item = Arc::new(item.expect("an object"));
            assert_eq!(item.size(), ITEM_BYTES);
            let key = ItemKey::new(table.clone(), Key::from_text(&key).expect("short"));
            let (client, overrides) = (ClientId(0), Overrides::default());
            Arc::new(ClientRequest {
                client,
                key,
                action: Action::Write(Write::Put(item), None),
                overrides,
                context: None,
            })
        })
        .collect()
}

/// Puts all items and waits until every replica has them.
pub fn put_all(world: &mut World, requests: Vec<Arc<ClientRequest>>) {
    let mut requests = requests.into_iter();
    loop {
        while world.outstanding_count() < OUTSTANDING
            && let Some(request) = requests.next()
        {
            world.apply(Command::Request(request)).expect("the request is possible");
        }
        if world.is_idle() {
            return;
        }
        world.step();
    }
}
