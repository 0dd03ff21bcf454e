//! A template, and the files that version 0.4.0 wrote of its tables. Their commands are in
//! `written-by.txt`. `tests/clients/test_shake.py` reads `ringscope-accepted.txt`.

use serde_json::{Value, json};

use super::cluster::{Cluster, HOME, sorted};
use super::serve::Server;
use super::{kept, own};

const TABLE: &str = "Seats-test";

fn assert_has_tables(cluster: &mut Cluster) {
    assert_eq!(cluster.send("ListTables", &json!({}))["TableNames"], json!(["Gates", TABLE]));
    let table = cluster.send("DescribeTable", &json!({"TableName": TABLE}))["Table"].take();
    assert_eq!(table["KeySchema"], json!([{"AttributeName": "seat", "KeyType": "HASH"}]));
    assert_eq!(table["GlobalSecondaryIndexes"][0]["IndexName"], "by-name");
    assert_eq!(table["StreamSpecification"]["StreamViewType"], "NEW_AND_OLD_IMAGES");
}

fn assert_whole(cluster: &mut Cluster) {
    assert_has_tables(cluster);
    let seat = |seat, name| json!({"seat": {"S": seat}, "name": {"S": name}});
    let items = sorted(&json!([seat("1A", "Ann"), seat("2B", "Bob")]));
    assert_eq!(cluster.scan(HOME, TABLE), items);
    let entries = cluster.send("Scan", &json!({"TableName": TABLE, "IndexName": "by-name"}));
    assert_eq!(sorted(&entries["Items"]), items);
}

#[test]
fn the_template_defines_the_same_tables() {
    let template = kept("0.4.0/template.yaml");
    let template = template.to_str().expect("a name in UTF-8");
    let server = Server::start(&["--tables", template, "--parameter", "Stage=test"]);
    assert_has_tables(&mut Cluster::Served(&server, "any"));
}

#[test]
fn the_state_files_open_whole() {
    for name in ["closed.state", "killed.state"] {
        let file = own(&format!("0.4.0-{name}"));
        std::fs::copy(kept(&format!("0.4.0/{name}")), &file).expect("the folder can be written");
        assert_whole(&mut Cluster::Served(&Server::with_state(&file), "any"));
    }
}

#[test]
fn the_recording_opens_whole_with_its_stream() {
    let mut cluster = Cluster::recorded("0.4.0/run.ringscope");
    assert_whole(&mut cluster);
    let changes: Value = cluster.records(TABLE).iter().map(|it| it["eventName"].clone()).collect();
    assert_eq!(changes, json!(["INSERT", "INSERT", "INSERT", "REMOVE"]));
}
