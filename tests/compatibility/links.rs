//! Links to runs must run the same commands, and lead to the same items in the tables.
//!
//! In a later engine, the times may differ. Then the page says so, and still shows the run.

use ringscope::files::newest_items;
use ringscope::scenario::command_line;
use ringscope::sim::World;
use ringscope_page::share::{Replay, Run, Shown};
use serde_json::Value;

use super::read;

/// The page's sample data, to which links with a `.load` step refer by name.
const SAMPLE: &str = include_str!("../../www/data/airports.json");

pub fn open(fragment: &str) -> Shown {
    let text = fragment.strip_prefix("run=").expect("a run");
    let run = Run::parse(text).unwrap_or_else(|error| panic!("{fragment}: {error}"));
    let sample = run.has_sample().then(|| SAMPLE.to_owned());
    let mut replay = Replay::new(run, sample).expect("a cluster");
    while !replay.go_on(&mut || true).unwrap_or_else(|error| panic!("{fragment}: {error}")) {}
    replay.end()
}

/// Returns the items of each table, or their number if there are many.
pub fn tables(world: &World) -> Value {
    let items = |name| {
        let items = newest_items(world, name);
        match items.len() {
            21.. => items.len().into(),
            _ => {
                let mut items: Vec<Value> =
                    items.iter().map(|item| json(&item.to_dynamodb_json())).collect();
                items.sort_by_key(Value::to_string);
                items.into()
            }
        }
    };
    Value::Object(world.tables().map(|it| (it.name.to_string(), items(&it.name))).collect())
}

fn json(text: &str) -> Value {
    serde_json::from_str(text).expect("JSON")
}

/// Returns the first word of a line. A later version may write the rest differently.
pub fn verb(line: &str) -> &str {
    line.split(' ').next().unwrap_or_default()
}

#[test]
fn links_show_the_run_that_was_shared() {
    let files =
        ["links.json", "0.2.0/links.json", "59907c1c/links.json"].map(|file| json(&read(file)));
    for link in files.iter().flat_map(|links| links.as_array().expect("a list")) {
        let name = &link["name"];
        let shown = open(link["fragment"].as_str().expect("a text"));
        let world = shown.stage.world();
        let done = world.run().iter().map(|it| verb(&command_line(&it.command)).to_owned());
        let commands = link["commands"].as_array().expect("a list").iter();
        let commands: Vec<&str> = commands.map(|it| verb(it.as_str().expect("a line"))).collect();
        // These end faults of the link's snapshot, which another version opens without them.
        let optional = link["optional"].as_array().cloned().unwrap_or_default();
        let is_needed = |verb: &str| optional.iter().all(|it| it != verb);
        let done: Vec<String> = done.filter(|verb| is_needed(verb)).collect();
        let commands: Vec<&str> = commands.into_iter().filter(|verb| is_needed(verb)).collect();
        assert!(commands.is_empty() || done == commands, "{name}: {done:?}");
        let up = world.node_statuses().into_iter().filter(|it| it.up).map(|it| it.node.to_string());
        assert_eq!(Value::from_iter(up), link["up"], "{name}");
        let found = tables(world);
        let Some(about) = link["about"].as_object() else {
            assert_eq!(found, link["tables"], "{name}");
            continue;
        };
        // An interrupted load stops after about as many items.
        for (table, items) in about {
            let [found, items] = [&found[table], items].map(|it| it.as_u64().expect("a number"));
            assert!(found.abs_diff(items) <= items / 10, "{name}: {found} items, not {items}");
        }
    }
}
