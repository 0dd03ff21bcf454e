//! Files that `ringscope serve` of commit 08ea4a00 wrote, with quorums and with leaders.
//!
//! Each cluster has all that those of commit 77c48607 have. It also has an expired item, two closed
//! streams of a deleted table, and the tokens of transactions. Its date is in 2081, so records and
//! tokens do not age while the file rests.
//!
//! | file | contents |
//! |---|---|
//! | `expected.json` | tables, settings, items, indexes and backups |
//! | `streams.json` | the records of each stream, by item |
//! | `closed-numbers.json`, `killed-numbers.json` | the ARN and the sequence numbers of each stream |
//! | `tokens.json` | the transactions, each with its token |

use std::collections::BTreeMap;

use ringscope::sim::EXACT_TAG;
use serde_json::{Value, json};

use super::cluster::{Cluster, sorted};
use super::files_77c48607::{assert_whole, by_item, members};
use super::serve::Server;
use super::{kept, own, read};

const EXACT_TAG_OF_FILES: u32 = 16;

/// The records of each stream, by its ARN.
type Streams = BTreeMap<String, Vec<Value>>;

pub fn expected(folder: &str, name: &str) -> Value {
    serde_json::from_str(&read(&format!("{folder}/{name}.json"))).expect("JSON")
}

fn streams(cluster: &mut Cluster) -> Streams {
    let listed = cluster.send("ListStreams", &json!({}));
    let arns = listed["Streams"].as_array().expect("a list").iter().map(|it| &it["StreamArn"]);
    arns.map(|arn| (arn.as_str().expect("a text").to_owned(), cluster.records_of(arn))).collect()
}

fn assert_has_records(streams: &Streams, folder: &str) {
    let expected = expected(folder, "streams");
    assert_eq!(streams.len(), members(&expected).count(), "{folder}");
    for (number, (arn, records)) in streams.iter().enumerate() {
        let mut found: BTreeMap<_, Vec<Value>> = BTreeMap::new();
        for record in records {
            let change = &record["dynamodb"];
            let [old, new] = ["OldImage", "NewImage"].map(|image| &change[image]["rev"]["N"]);
            let is_by_ttl = record.get("userIdentity").is_some();
            let event = json!([record["eventName"], old, new, is_by_ttl]);
            found.entry(sorted(&json!([change["Keys"]]))).or_default().push(event);
        }
        let table = arn.split('/').nth(1).expect("an ARN names its table");
        let items = by_item(&expected[format!("{number} {table}")]);
        assert_eq!(found, items, "{arn} with {folder}");
    }
}

fn sequence_numbers(streams: &Streams) -> Value {
    let number = |record: &Value| record["dynamodb"]["SequenceNumber"].clone();
    streams.iter().map(|(arn, all)| (arn, all.iter().map(number).collect::<Value>())).collect()
}

/// Opens `closed.state` or `killed.state` twice. `tokens` names the file with its transactions, and
/// `exact_tag` is that of its writer. Returns the second server.
pub fn assert_state_file_opens(folder: &str, ending: &str, tokens: &str, exact_tag: u32) -> Server {
    let name = format!("{folder}/{ending}.state");
    let file = own(&name.replace('/', "-"));
    std::fs::copy(kept(&name), &file).expect("the folder can be written");
    let open = || {
        let server = Server::with_state(&file);
        let mut cluster = Cluster::Served(&server, "any");
        assert_whole(&mut cluster, &expected(folder, "expected"), &name);

        // With its token, a transaction takes effect only once.
        for transaction in expected(folder, tokens).as_array().expect("a list") {
            cluster.send("TransactWriteItems", transaction);
        }
        assert_whole(&mut cluster, &expected(folder, "expected"), &name);

        let streams = streams(&mut cluster);
        assert_has_records(&streams, folder);
        // Only an engine that behaves as the file's writer did can replay a log exactly.
        if ending == "closed" || EXACT_TAG == exact_tag {
            let numbers = expected(folder, &format!("{ending}-numbers"));
            assert_eq!(sequence_numbers(&streams), numbers, "{name}");
        }
        server
    };
    drop(open());
    // Now the file is as this version has written it before it was killed.
    open()
}

pub fn assert_recording_opens(folder: &str) {
    let mut cluster = Cluster::recorded(&format!("{folder}/run.ringscope"));
    assert_whole(&mut cluster, &expected(folder, "expected"), folder);
    assert_has_records(&streams(&mut cluster), folder);
}

#[test]
fn the_state_files_with_quorums_keep_items_records_and_tokens() {
    for ending in ["closed", "killed"] {
        assert_state_file_opens("08ea4a00/quorum", ending, "tokens", EXACT_TAG_OF_FILES);
    }
}

#[test]
fn the_state_files_with_leaders_keep_items_records_and_tokens() {
    for ending in ["closed", "killed"] {
        assert_state_file_opens("08ea4a00/leader", ending, "tokens", EXACT_TAG_OF_FILES);
    }
}

#[test]
fn the_recordings_open_whole_with_their_streams() {
    assert_recording_opens("08ea4a00/quorum");
    assert_recording_opens("08ea4a00/leader");
}
