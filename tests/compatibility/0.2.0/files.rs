//! Files that version 0.2.0 wrote: state files of format 2, and the recording of a run.
//!
//! They have the same cluster. Its global table `Seats` has a write that has not left the isolated
//! region `eu-west-1` yet. `Docs` has a vector index and point-in-time recovery.

use ringscope::sim::{ClusterConfig, World};
use ringscope_page::files::recording::Recording;
use ringscope_page::session::PageSession;
use serde_json::{Value, json};

use super::serve::Server;
use super::{kept, own};

fn names(items: &Value) -> Vec<&str> {
    let items = items.as_array().expect("a list").iter();
    items
        .map(|item| {
            item.pointer("/dynamodb/NewImage/name/S").and_then(Value::as_str).unwrap_or("-")
        })
        .collect()
}

#[test]
fn state_files_have_their_regions_streams_and_vector_indexes() {
    for name in ["closed.state", "killed.state"] {
        let file = own(&format!("0.2.0-{name}"));
        std::fs::copy(kept(&format!("0.2.0/{name}")), &file).expect("the folder can be written");
        let server = Server::with_state(&file);
        // Another version opens the file without its faults.
        server.tell("heal");
        server.tell("run 1s");
        let (_, shown) = server.tell("regions Seats 1A");
        let item = r#"{"id":"1A","name":"Bob"}"#;
        assert_eq!(shown, format!("us-east-1: {item}\neu-west-1: {item}\n"), "{name}");

        let table = server.send("DescribeTable", &json!({"TableName": "Seats"}));
        let stream = json!({"StreamArn": table["Table"]["LatestStreamArn"]});
        let shards = server.send("DescribeStream", &stream)["StreamDescription"]["Shards"].take();
        let last = shards.as_array().expect("a list").iter().rev().find_map(|shard| {
            let mut position = stream.clone();
            position["ShardId"] = shard["ShardId"].clone();
            position["ShardIteratorType"] = "TRIM_HORIZON".into();
            let records = server.send("GetRecords", &server.send("GetShardIterator", &position));
            names(&records["Records"]).last().map(ToString::to_string)
        });
        // Older records are trimmed after a day.
        assert_eq!(last.as_deref(), Some("Bob"), "{name}");

        let vector = json!([{"N": "1"}, {"N": "0"}]);
        let search =
            json!({"TableName": "Docs", "IndexName": "near", "SearchVector": vector, "TopK": 1});
        let found = server.send("SearchVectors", &search);
        assert_eq!(found["SearchResults"][0]["Item"]["id"]["S"], "east", "{name}: {found}");
    }
}

#[test]
fn a_recording_has_its_whole_run() {
    let bytes = std::fs::read(kept("0.2.0/run.ringscope")).expect("it is there");
    let mut recording = Recording::read(&bytes).expect("it is whole");
    while !recording.go_on(&mut || true) {}
    let mut stage = PageSession::new(World::new(ClusterConfig::default()).expect("a cluster"));
    // It has a notice if this version's run differs in its details.
    let _ = recording.show(&mut stage);
    assert_eq!(stage.world().summary().items, 4, "two of Docs, and one of Seats in each region");
}
