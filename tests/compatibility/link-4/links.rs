//! Links of format 4 contain a digest of their results. Every later version must get the same
//! results, and compute the same digest from them.

use ringscope::files::newest_items;
use ringscope_page::share::{Replay, Run, Shown};
use serde_json::Value;

use super::read;

fn open(name: &str) -> Shown {
    let links: Vec<Value> = serde_json::from_str(&read("link-4/links.json")).expect("JSON");
    let link = links.iter().find(|link| link["name"] == name).expect("there is such a link");
    let text = link["fragment"].as_str().and_then(|it| it.strip_prefix("run=")).expect("a run");
    let mut replay = Replay::new(Run::parse(text).expect("it is whole"), None).expect("a cluster");
    while !replay.go_on(&mut || true).expect("it can be replayed") {}
    replay.end()
}

#[test]
fn a_link_with_a_stale_read_and_a_failure_has_the_same_results() {
    let shown = open("stale");
    assert_eq!((shown.difference, shown.remark), (None, None));
    let metrics = shown.stage.history().metrics();
    assert_eq!((metrics.stale, metrics.reads.failed), (1, 1));
}

#[test]
fn a_link_that_continues_a_snapshot_has_the_same_results() {
    let shown = open("snapshot");
    assert_eq!((shown.difference, shown.remark), (None, None));
    let world = shown.stage.world();
    let table = world.tables().next().expect("the snapshot has a table");
    assert_eq!(newest_items(world, &table.name).len(), 2);
}
