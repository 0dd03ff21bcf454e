//! Work on a served cluster that should not depend on the given size.

use ringscope_engine::base::Duration;
use ringscope_engine::sim::TraceMode;
use ringscope_engine::travel::Keep;
use ringscope_scenario::{Session, parse};
use serde_json::{Value, json};

use super::counted;
use super::jobs::{Endpoint, put, table, with_stream};

/// A snapshot reads all that the cluster keeps, so its work stands for the memory.
pub fn snapshot_after_transactions(transactions: usize) {
    let mut endpoint = filled(&table(0), 0);
    for number in 0..transactions {
        let input = json!({"ClientRequestToken": number.to_string(), "TransactItems": [{"Put": put(0, 0, number)}]});
        endpoint.call("TransactWriteItems", &input);
    }
    endpoint.0.run_for(Duration::from_ms(900_000));
    counted(&mut || drop(endpoint.0.snapshot()));
}

pub fn snapshot_of_keys(item_bytes: usize) {
    let mut streamed = with_stream(table(0));
    streamed["StreamSpecification"]["StreamViewType"] = json!("KEYS_ONLY");
    let (mut endpoint, mut input) = (filled(&streamed, 0), put(0, 0, 0));
    for number in 0..2_000 {
        input["Item"]["text"]["S"] = json!(format!("{number:0item_bytes$}"));
        endpoint.call("PutItem", &input);
    }
    counted(&mut || drop(endpoint.0.snapshot()));
}

pub fn idle_with_ttl(items: usize) {
    let mut endpoint = filled(&table(0), items);
    let ttl = json!({"Enabled": true, "AttributeName": "ends"});
    endpoint
        .call("UpdateTimeToLive", &json!({"TableName": "Table0", "TimeToLiveSpecification": ttl}));
    endpoint.0.run_for(Duration::from_ms(60_000));
    counted(&mut || endpoint.0.run_for(Duration::from_ms(120_000)));
}

/// Counts the last 400 turns of a queue that never has more than one item.
pub fn turns_of_queue(turns: usize) {
    let mut endpoint = filled(&table(0), 0);
    let mut turn = |number| {
        endpoint.call("PutItem", &put(0, number, number));
        let page = endpoint.call("Scan", &json!({"TableName": "Table0", "ConsistentRead": true}));
        let key = json!({"id": page["Items"][0]["id"]});
        endpoint.call("DeleteItem", &json!({"TableName": "Table0", "Key": key}));
    };
    (400..turns).for_each(&mut turn);
    counted(&mut || (0..400).for_each(&mut turn));
}

pub fn lines_beside_records(records: usize) {
    let mut endpoint = filled(&with_stream(table(0)), 0);
    (0..records).for_each(|number| drop(endpoint.call("PutItem", &put(0, number % 100, number))));
    tell_often(endpoint, &["put Table0 a", "delete Table0 a"]);
}

pub fn restore_after_tests(items: usize) {
    let test = ["put Table0 a", "put Table0 b if=absent", "delete Table0 00000001", "restore seed"];
    tell_often(filled(&table(0), items), &test);
}

fn filled(table: &Value, items: usize) -> Endpoint {
    let mut endpoint = Endpoint::new();
    endpoint.call("CreateTable", table);
    for number in 0..items {
        let mut input = put(0, number, number);
        input["Item"]["ends"] = json!({"N": "4102444800"});
        endpoint.call("PutItem", &input);
    }
    endpoint
}

/// Runs lines a hundred times as `ringscope serve` does: each in a history of its own.
fn tell_often(Endpoint(world): Endpoint, lines: &[&str]) {
    let (mut present, mut session) = (Some(world), Session::keeping(Keep::PAGE));
    let mut tell = |text: &str| {
        let mut world = present.take().expect("the session has returned it");
        world.trace_from_here(TraceMode::Full);
        session.begin(world);
        let (line, client) = parse(text).expect("it is a line");
        session.execute(&line, client).expect("it is possible");
        present = session.end();
    };
    tell("snapshot seed");
    counted(&mut || lines.repeat(100).into_iter().for_each(&mut tell));
}
