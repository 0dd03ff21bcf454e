//! Snapshot format 4, as it was first written.
//!
//! `cluster.ringscope` is the snapshot after the lines of `lines.txt`. The last change of `Orders` still
//! waits for an earlier write.

use ringscope::api::Call;
use ringscope::sim::World;
use serde_json::{Value, json};

const SNAPSHOT: &[u8] = include_bytes!("cluster.ringscope");

fn send(world: &World, operation: &str, input: &Value) -> Value {
    let call = Call::parse(operation, &input.to_string(), world);
    let output = call.and_then(|call| call.finish(&[], world)).expect(operation);
    serde_json::to_value(output).expect("a response is JSON")
}

/// Returns the sequence number of each record, the old and the new `v`, and whether TTL has made it.
fn records(world: &World, table: &str) -> Vec<Value> {
    let arn = &send(world, "ListStreams", &json!({"TableName": table}))["Streams"][0]["StreamArn"];
    let stream = send(world, "DescribeStream", &json!({"StreamArn": arn}));
    let shard = &stream["StreamDescription"]["Shards"][0]["ShardId"];
    let start = json!({"StreamArn": arn, "ShardId": shard, "ShardIteratorType": "TRIM_HORIZON"});
    let page = send(world, "GetRecords", &send(world, "GetShardIterator", &start));
    let record = |record: &Value| {
        let change = &record["dynamodb"];
        let [old, new] = ["OldImage", "NewImage"].map(|image| &change[image]["v"]["N"]);
        json!([change["SequenceNumber"], old, new, record.get("userIdentity").is_some()])
    };
    page["Records"].as_array().expect("a list").iter().map(record).collect()
}

#[test]
fn the_snapshot_has_the_records_of_its_streams() {
    assert_eq!(SNAPSHOT[..12], *b"RINGSCOP\x04\0\0\0");
    let world = World::open_at_rest(SNAPSHOT).expect("it opens").world;
    assert_eq!(
        records(&world, "Gone"),
        [json!(["17672256000002774722366482869645213698", null, "1", false])]
    );
    let expected = [
        json!(["17672256000025654722366482878235148291", "1", "2", false]),
        json!(["17672256000036504722366482869645213699", null, "3", false]),
        json!(["17672256010027290000000000000000000001", "3", null, true]),
        json!(["17672256030062200000000000000000000001", "2", "5", false]),
    ];
    assert_eq!(records(&world, "Orders"), expected);
}
