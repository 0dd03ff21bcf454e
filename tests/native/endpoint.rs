//! `ringscope serve` with its default settings gives DynamoDB's guarantees: to concurrent clients,
//! with wrong clocks, and with nodes that do not answer.

mod client;
mod histories;

use serde_json::json;

use self::client::{get, put, value_of};
use crate::server::{Server, table};

const KEYS: i64 = 100;

fn tell(server: &Server, lines: &str) {
    let (status, output) = server.tell(lines);
    assert_eq!(status, 200, "{lines}: {output}");
}

/// One client puts 1, then another one puts 2. Returns for how many keys a strongly consistent read
/// then returns 1, and for how many all three requests succeed.
fn lost_and_tried(server: &Server, lines: &str) -> (usize, usize) {
    tell(server, "reset");
    server.send("CreateTable", &table());
    tell(server, lines);
    let (mut one, mut other) = (server.connect(), server.connect());
    let read = |number: i64| {
        let key = format!("k{number}");
        let (first, _) = one.send("PutItem", &put(&key, 1));
        let (second, _) = other.send("PutItem", &put(&key, 2));
        let (third, output) = one.send("GetItem", &get(&key));
        ([first, second, third] == [200; 3]).then(|| value_of(&output["Item"]))
    };
    let values: Vec<_> = (0..KEYS).filter_map(read).collect();
    (values.iter().filter(|value| **value != Some(2)).count(), values.len())
}

#[test]
fn wrong_clocks_lose_no_write_unless_timestamps_are_theirs() {
    let server = Server::start(&[]);
    let skews = "clock B skew=5s\nclock D skew='-5s'";
    assert_eq!(lost_and_tried(&server, skews), (0, 100));
    let (lost, tried) = lost_and_tried(&server, &format!("{skews}\nsplit E\nrun 20s"));
    assert!(lost == 0 && tried > 30, "{lost} of {tried}");
    let (lost, _) = lost_and_tried(&server, &format!("{skews}\nset timestamps=wall"));
    assert!(lost > 0, "the clocks of the nodes lose writes");
    tell(&server, "cluster nodes=4");
    assert_eq!(lost_and_tried(&server, skews), (0, 100));
    tell(&server, "cluster nodes=4 timestamps=wall");
    assert!(lost_and_tried(&server, skews).0 > 0);
}

#[test]
fn a_node_that_does_not_answer_gets_no_requests() {
    let server = Server::start(&[]);
    for fault in ["pause B", "slow B 5s", "pause A\nresume A\npause C"] {
        assert_eq!(lost_and_tried(&server, fault), (0, 100), "{fault}");
        for number in 0..20 {
            let key = format!("k{number}");
            server.send("TransactWriteItems", &json!({"TransactItems": [{"Put": put(&key, 3)}]}));
        }
        let scanned = server.send("Scan", &json!({"TableName": "Plain", "ConsistentRead": true}));
        assert!(scanned["Count"] == KEYS || scanned.get("LastEvaluatedKey").is_some());
    }
    let (_, tried) = lost_and_tried(&server, "pause B\nset routing=round-robin");
    assert!(tried < 100, "without health checks, requests reach the paused node");
}

#[test]
fn many_clients_count_on_one_item_without_an_error() {
    let server = Server::start(&[]);
    server.send("CreateTable", &table());
    let count = || {
        let mut connection = server.connect();
        for _ in 0..50 {
            let (status, output) = connection.send("UpdateItem", &client::add("hot", 1));
            assert_eq!(status, 200, "{output}");
        }
    };
    std::thread::scope(|scope| (0..64).for_each(|_| drop(scope.spawn(count))));
    assert_eq!(value_of(&server.send("GetItem", &get("hot"))["Item"]), Some(64 * 50));
}
