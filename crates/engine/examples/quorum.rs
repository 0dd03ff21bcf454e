//! Writes an item while one of its three replicas is down, and prints the events of the write.
//!
//! ```sh
//! cargo run -p ringscope-engine --example quorum
//! ```

use std::sync::Arc;

use ringscope_engine::base::{ClientId, Result};
use ringscope_engine::data::{
    Item, Key, KeyAttribute, KeyKind, Resolution, TableName, TableSchema,
};
use ringscope_engine::protocol::{Action, ClientRequest, Overrides, Write};
use ringscope_engine::sim::{ClusterConfig, Command, World};
use ringscope_engine::storage::ItemKey;

fn main() -> Result<()> {
    let mut world = World::new(ClusterConfig { n: 3, w: 2, seed: 7, ..ClusterConfig::default() })?;
    let table = TableName::new("Airports")?;
    let iata = KeyAttribute::new("iata", KeyKind::S);
    let schema = TableSchema::new(table.clone(), iata, None, Resolution::LastWriterWins);
    world.apply(Command::DefineTable(schema))?;

    let key = ItemKey::new(table, Key::from_text("SEA")?);
    let last_replica = world.replicas(&key)[2].node;
    world.apply(Command::Crash(last_replica))?;

    let item = Item::parse(r#"{"iata": "SEA", "city": "Seattle"}"#)?;
    let put = ClientRequest {
        client: ClientId(0),
        key: key.clone(),
        action: Action::Write(Write::Put(Arc::new(item)), None),
        overrides: Overrides::default(),
        context: None,
    };
    let first_event = world.trace().end();
    // A command only begins a request. Messages arrive when virtual time passes.
    world.apply(Command::Request(Arc::new(put)))?;
    world.run_until_idle();
    for event in world.trace().since(first_event) {
        println!("{event}");
    }

    let stored = world.replicas(&key).iter().filter(|replica| replica.held.is_some()).count();
    println!("{stored} of 3 replicas store the item");
    assert_eq!(stored, 2);
    Ok(())
}

#[test]
fn runs() -> Result<()> {
    main()
}
