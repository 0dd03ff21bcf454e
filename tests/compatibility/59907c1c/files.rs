//! Files that commit 59907c1c wrote: two state files, and the recording of a run.
//!
//! They have the same cluster. `Orders` has a global and a local index, a stream, TTL, point-in-time
//! recovery and a backup; `Manuals` has a vector index; `Seats` is a global table. The JSON files have
//! the responses of that commit. Its remaining items expire in the year 2100.

use serde_json::{Value, json};

use super::cluster::{Cluster, HOME, sorted};
use super::serve::Server;
use super::{kept, own, read};

fn query(cluster: &mut Cluster, index: &str, key: &str, value: &str) -> Vec<String> {
    let query = json!({
        "TableName": "Orders",
        "IndexName": index,
        "KeyConditionExpression": "#k = :v",
        "ExpressionAttributeNames": {"#k": key},
        "ExpressionAttributeValues": {":v": {"S": value}},
    });
    sorted(&cluster.send("Query", &query)["Items"])
}

/// Whether this is the item that expired after the backup, at another second in each file.
fn is_expired(item: &str) -> bool {
    item.contains(r#""expires":{"N":"17982918"#)
}

fn expected(name: &str) -> Value {
    serde_json::from_str(&read(&format!("59907c1c/{name}"))).expect("JSON")
}

fn assert_whole(cluster: &mut Cluster) {
    let (items, more) = (expected("items.json"), expected("more.json"));
    for table in ["Orders", "Manuals", "Seats"] {
        assert_eq!(cluster.scan(HOME, table), sorted(&items[table]), "{table}");
    }
    assert_eq!(cluster.scan("eu-west-1", "Seats"), sorted(&more["replica"]));
    assert_eq!(
        query(cluster, "by-status", "status", "shipped"),
        sorted(&items["Orders/by-status"])
    );
    assert_eq!(query(cluster, "by-total", "customer", "k01"), sorted(&more["local index"]));

    let vector = json!([{"N": "1"}, {"N": "2"}, {"N": "3"}]);
    let search =
        json!({"TableName": "Manuals", "IndexName": "near", "SearchVector": vector, "TopK": 3});
    let found = cluster.send("SearchVectors", &search);
    let found = found["SearchResults"].as_array().expect("a list").iter();
    assert_eq!(found.map(|result| result["Item"].clone()).collect::<Value>(), more["search"]);

    let mut describe = |operation| cluster.send(operation, &json!({"TableName": "Orders"}));
    assert_eq!(describe("DescribeTable")["Table"]["StreamSpecification"], more["stream"]);
    assert_eq!(describe("DescribeTimeToLive")["TimeToLiveDescription"], more["ttl"]);
    let backups = &describe("DescribeContinuousBackups")["ContinuousBackupsDescription"];
    assert_eq!(
        backups["PointInTimeRecoveryDescription"]["PointInTimeRecoveryStatus"],
        more["pitr"]
    );

    let listed = cluster.send("ListBackups", &json!({}));
    let backups = listed["BackupSummaries"].as_array().expect("a list").iter();
    let summary = |it: &Value| json!([it["TableName"], it["BackupName"], it["BackupStatus"]]);
    assert_eq!(backups.map(summary).collect::<Value>(), more["backups"]);
}

fn assert_backup_is_restored(cluster: &mut Cluster) {
    let arn = cluster.send("ListBackups", &json!({}))["BackupSummaries"][0]["BackupArn"].take();
    cluster
        .send("RestoreTableFromBackup", &json!({"TargetTableName": "Restored", "BackupArn": arn}));
    cluster.run("run 10s");
    let mut items = cluster.scan(HOME, "Restored");
    assert_eq!(items.len(), 26);
    items.retain(|item| !is_expired(item));
    assert_eq!(items, sorted(&expected("backup.json")));
}

fn assert_state_file_opens(name: &str) {
    let file = own(&format!("59907c1c-{name}"));
    std::fs::copy(kept(&format!("59907c1c/{name}")), &file).expect("the folder can be written");
    assert_whole(&mut Cluster::Served(&Server::with_state(&file), "any"));
    // The server was killed, and the file is now as this version writes it.
    let server = Server::with_state(&file);
    let mut cluster = Cluster::Served(&server, "any");
    assert_whole(&mut cluster);
    assert_backup_is_restored(&mut cluster);
}

#[test]
fn a_state_file_gets_the_defaults_of_the_server_once() {
    let file = own("59907c1c-defaults.state");
    std::fs::copy(kept("59907c1c/closed.state"), &file).expect("the folder can be written");
    let config = || {
        let server = Server::with_state(&file);
        let (_, modes) = server.tell("set gossip=1s");
        let (_, reads) =
            server.tell(&format!("table T id\npause B\n{}resume B", "get T k\n".repeat(5)));
        assert_eq!(server.tell("set timestamps=wall routing=round-robin").0, 200);
        [modes.contains("timestamps=arrival"), !reads.contains("failed")]
    };
    assert_eq!(config(), [true; 2]);
    assert_eq!(config(), [false; 2], "what a user has set stays");
}

#[test]
fn the_state_file_of_a_process_that_ended_opens_whole() {
    assert_state_file_opens("closed.state");
}

#[test]
fn the_state_file_of_a_process_that_was_killed_opens_whole() {
    assert_state_file_opens("killed.state");
}

#[test]
fn the_recording_opens_whole() {
    let mut cluster = Cluster::recorded("59907c1c/run.ringscope");
    assert_whole(&mut cluster);

    // A recording keeps its date. In a state file, the records of a stream are trimmed after a day.
    let records = cluster.records("Orders");
    let removed = records.iter().filter(|record| record["eventName"] == "REMOVE");
    let expired = removed.clone().filter(|record| record.get("userIdentity").is_some());
    assert_eq!((records.len(), removed.count(), expired.count()), (54, 3, 1));
    assert_backup_is_restored(&mut cluster);
}
