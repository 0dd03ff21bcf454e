//! Snapshot format 3 and command format 2, as they were first written.
//!
//! `cluster.ringscope` is the snapshot after the lines of `lines.txt`. Each line of `commands.txt` has
//! one command in Base64, in format 1 and in format 2.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use ringscope::api::{Call, Output};
use ringscope::sim::{Command, World};
use serde_json::{Value, json};

const SNAPSHOT: &[u8] = include_bytes!("cluster.ringscope");

fn describe(world: &World, operation: &str, input: &Value) -> Value {
    let call = Call::parse(operation, &input.to_string(), world);
    let output: Output = call.and_then(|call| call.finish(&[], world)).expect(operation);
    serde_json::to_value(output).expect("a response is JSON")
}

#[test]
fn the_snapshot_has_its_settings_tables_and_items() {
    assert_eq!(SNAPSHOT[..12], *b"RINGSCOP\x03\0\0\0");
    let world = World::open_at_rest(SNAPSHOT).expect("it opens").world;
    let config = world.config().to_string();
    for setting in ["nodes=4", "coordinator=any", "repair=blocking", "throttling=off"] {
        assert!(config.contains(setting), "{config}");
    }
    let orders = json!({"TableName": "Orders"});
    let table = &describe(&world, "DescribeTable", &orders)["Table"];
    assert_eq!(table["ItemCount"], 2);
    assert_eq!(table["KeySchema"][1]["AttributeName"], "n");
    assert_eq!(table["ProvisionedThroughput"]["WriteCapacityUnits"], 6);
    assert_eq!(table["DeletionProtectionEnabled"], true);
    assert_eq!(table["StreamSpecification"]["StreamViewType"], "NEW_IMAGE");
    let index = &table["GlobalSecondaryIndexes"][0];
    assert_eq!(index["Projection"]["NonKeyAttributes"], json!(["note"]));
    assert_eq!(index["ProvisionedThroughput"]["ReadCapacityUnits"], 7);
    let tags = describe(&world, "ListTagsOfResource", &json!({"ResourceArn": table["TableArn"]}));
    assert_eq!(tags["Tags"], json!([{"Key": "team", "Value": "blue"}]));
    let expiry = describe(&world, "DescribeTimeToLive", &orders);
    assert_eq!(expiry["TimeToLiveDescription"]["AttributeName"], "until");
    let streams = describe(&world, "ListStreams", &json!({"TableName": "Gone"}));
    assert_eq!(streams["Streams"].as_array().map(Vec::len), Some(1));
    let seats = describe(&world, "DescribeTable", &json!({"TableName": "Seats"}));
    assert_eq!(seats["Table"]["Replicas"][0]["RegionName"], "eu-west-1");
    let backup = &world.archive().backups()[0];
    assert_eq!(backup.content.as_ref().map(|content| content.rows.len()), Some(2));
}

#[test]
fn commands_mean_the_same_in_both_formats() {
    let decode = |text: &str| -> Command {
        postcard::from_bytes(&BASE64.decode(text).expect("Base64")).expect(text)
    };
    let lines = include_str!("commands.txt").lines();
    assert!(lines.clone().count() > 20);
    for line in lines {
        let (first, second) = line.split_once(' ').expect("two formats");
        assert_eq!(decode(first), decode(second));
    }
}
