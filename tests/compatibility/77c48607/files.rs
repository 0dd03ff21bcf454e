//! Files that `ringscope serve` of commit 77c48607 wrote, with quorums and with leaders.
//!
//! Each cluster has a table with a global and a local index, a stream with divided and closed shards,
//! TTL, point-in-time recovery, a tag and a backup; a restored table; and a global table. A node
//! restarted, and one joined. A `fail` rule refused one put, which is absent, and failed another one
//! after its write, which is present. The folders `…-keys` are from `--keys apart`.
//!
//! `expected.json` has what that commit answered, by access key and table. `streams.json` has the
//! records of each item, but a state file trims them after a day: only a recording keeps its date.

use std::collections::BTreeMap;
use std::fs;

use serde_json::{Value, json};

use super::cluster::{Cluster, HOME, sorted};
use super::serve::Server;
use super::{kept, own, read};

fn expected(folder: &str, name: &str) -> Value {
    serde_json::from_str(&read(&format!("77c48607/{folder}/{name}"))).expect("JSON")
}

pub fn members(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object.as_object().expect("an object").iter()
}

/// Returns two members of each entry of a list.
fn pairs(list: &Value, [first, second]: [&str; 2]) -> Vec<String> {
    let entries = list.as_array().into_iter().flatten();
    sorted(&entries.map(|entry| json!([entry[first], entry[second]])).collect())
}

/// Reads the events of a stream in `streams.json`, whose keys are JSON themselves.
pub fn by_item(items: &Value) -> BTreeMap<Vec<String>, Vec<Value>> {
    let item = |(key, events): (&String, &Value)| {
        let key: Value = serde_json::from_str(key).expect("JSON");
        (sorted(&json!([key])), events.as_array().expect("a list").clone())
    };
    members(items).map(item).collect()
}

pub fn assert_whole(cluster: &mut Cluster, tables: &Value, file: &str) {
    let names: Value = members(tables).map(|(name, _)| name.as_str()).collect();
    assert_eq!(cluster.send("ListTables", &json!({}))["TableNames"], names, "{file}");
    for (name, expected) in members(tables) {
        let at = format!("{name} in {file}");
        let mut ask = |operation| cluster.send(operation, &json!({"TableName": name}));
        let table = ask("DescribeTable")["Table"].take();
        assert_eq!(table["KeySchema"], expected["keys"], "{at}");
        assert_eq!(table["StreamSpecification"], expected["stream"], "{at}");
        assert_eq!(ask("DescribeTimeToLive")["TimeToLiveDescription"], expected["ttl"], "{at}");
        let recovery = &ask("DescribeContinuousBackups")["ContinuousBackupsDescription"];
        let recovery = &recovery["PointInTimeRecoveryDescription"]["PointInTimeRecoveryStatus"];
        assert_eq!(*recovery, expected["pitr"], "{at}");
        let backups = pairs(&ask("ListBackups")["BackupSummaries"], ["BackupName", "BackupStatus"]);
        assert_eq!(backups, sorted(&expected["backups"]), "{at}");
        let tags = cluster.send("ListTagsOfResource", &json!({"ResourceArn": table["TableArn"]}));
        assert_eq!(pairs(&tags["Tags"], ["Key", "Value"]), sorted(&expected["tags"]), "{at}");
        if let Some(wanted) = expected.get("stream tags").filter(|it| it.is_array()) {
            let stream = json!({"ResourceArn": table["LatestStreamArn"]});
            let tags = cluster.send("ListTagsOfResource", &stream);
            assert_eq!(pairs(&tags["Tags"], ["Key", "Value"]), sorted(wanted), "stream of {at}");
        }

        assert_eq!(cluster.scan(HOME, name), sorted(&expected["items"]), "{at}");
        for (index, items) in members(&expected["indexes"]) {
            let found = cluster.send("Scan", &json!({"TableName": name, "IndexName": index}));
            assert_eq!(sorted(&found["Items"]), sorted(items), "{index} of {at}");
        }
        for (region, items) in members(&expected["regions"]) {
            assert_eq!(cluster.scan(region, name), sorted(items), "{region} of {at}");
        }
    }
}

fn assert_state_files_open(folder: &str, flags: &[&str]) {
    // The server rewrites its files, and finds those of the access keys beside the main one.
    let copy = own(&format!("77c48607-{folder}"));
    let _ = fs::remove_dir_all(&copy);
    fs::create_dir(&copy).expect("the folder can be written");
    for file in fs::read_dir(kept(&format!("77c48607/{folder}"))).expect("it is there") {
        let file = file.expect("a file");
        fs::copy(file.path(), copy.join(file.file_name())).expect("the folder can be written");
    }
    // The second time, a file is as this version has written it before it was killed.
    for name in ["closed.state", "closed.state", "killed.state", "killed.state"] {
        let file = copy.join(name);
        let state = ["--state", file.to_str().expect("a name in UTF-8")];
        let server = Server::start(&[&state, flags].concat());
        for (key, tables) in members(&expected(folder, "expected.json")) {
            assert_whole(&mut Cluster::Served(&server, key), tables, &format!("{name} of {key}"));
        }
    }
}

#[test]
fn the_state_files_with_quorums_open_whole() {
    assert_state_files_open("quorum", &[]);
    assert_state_files_open("quorum-keys", &["--keys", "apart"]);
}

#[test]
fn the_state_files_with_leaders_open_whole() {
    assert_state_files_open("leader", &[]);
    assert_state_files_open("leader-keys", &["--keys", "apart"]);
}

#[test]
fn the_recordings_open_whole_with_their_streams() {
    for folder in ["quorum", "leader"] {
        let mut cluster = Cluster::recorded(&format!("77c48607/{folder}/run.ringscope"));
        assert_whole(&mut cluster, &expected(folder, "expected.json")["any"], folder);
        for (table, items) in members(&expected(folder, "streams.json")["any"]) {
            let mut found: BTreeMap<_, Vec<Value>> = BTreeMap::new();
            for record in cluster.records(table) {
                let change = &record["dynamodb"];
                let event = json!([record["eventName"], change["NewImage"]["rev"]["N"]]);
                found.entry(sorted(&json!([change["Keys"]]))).or_default().push(event);
            }
            assert_eq!(found, by_item(items), "{table} with {folder}");
        }
    }
}
