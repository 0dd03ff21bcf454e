//! The work that is counted.

use ringscope_dynamodb::{Call, exchange};
use ringscope_engine::base::{ClientId, Duration};
use ringscope_engine::protocol::{ReplicationMode, Switch};
use ringscope_engine::sim::{ClusterConfig, Routing, TraceMode, World};
use ringscope_engine::travel::Keep;
use ringscope_scenario::{Session, parse};
use serde_json::{Value, json};

use super::counted;

#[path = "../workload/mod.rs"]
mod workload;

const ITEMS_PER_TABLE: usize = 10;

pub fn workload_script(puts: usize, settings: &str) -> String {
    let workload = format!("workload 5s rate={} reads=0 items={puts}", puts / 5);
    format!("cluster nodes=5 seed=7 {settings}\ntrace off\n{workload}\nrun 6s\n---\n")
}

/// Does what `ringscope run` does, which does not free its session.
fn print(script: &str) {
    let mut session = Session::printing();
    counted(&mut || drop(session.print_script(script).expect("the script runs")));
}

pub fn script_of(line: &str, lines: usize) {
    print(&format!("cluster nodes=5\nsnapshot start\n{}---\n", format!("{line}\n").repeat(lines)));
}

/// Deletes items, and collects their tombstones at once. The slow node is asked about one batch while
/// its records of another are not durable yet.
pub fn collect_tombstones(items: usize) {
    let start = "cluster nodes=5 collection=off\ntrace off\ntable Items id";
    let deletes: Vec<_> = (0..items).map(|number| format!("delete Items k{number}")).collect();
    let end = "set collection=on anti_entropy=1s\nslow B 3s\nrun 100s";
    print(&format!("{start}\n{}\n{end}\n---\n", deletes.join("\n")));
}

pub fn puts_with_checkpoints(puts: usize) {
    let script = workload_script(puts, "");
    counted(&mut || drop(Session::keeping(Keep::PAGE).run_script(&script).expect("it runs")));
}

pub fn puts_without_trace(puts: usize) {
    let (mut world, mut requests) =
        (workload::world(Routing::RoundRobin), workload::requests(puts));
    counted(&mut || workload::put_all(&mut world, std::mem::take(&mut requests)));
}

pub fn puts_through_api(puts: usize, replication: ReplicationMode) {
    let mut endpoint = Endpoint::with(replication);
    endpoint.call("CreateTable", &table(0));
    endpoint.count("PutItem", (0..puts).map(|number| put(0, number, number)));
}

/// Writes the same items as `puts_through_api`.
pub fn conditional_updates(updates: usize, replication: ReplicationMode) {
    let mut endpoint = Endpoint::with(replication);
    endpoint.call("CreateTable", &table(0));
    let update = |number| {
        let item = &put(0, number, number)["Item"];
        json!({
            "TableName": "Table0",
            "Key": {"id": item["id"]},
            "UpdateExpression": "SET #text = :text",
            "ConditionExpression": "attribute_not_exists(id)",
            "ExpressionAttributeNames": {"#text": "text"},
            "ExpressionAttributeValues": {":text": item["text"]},
        })
    };
    endpoint.count("UpdateItem", (0..updates).map(update));
}

pub fn create_tables(tables: usize) {
    let mut endpoint = Endpoint::new();
    let inputs = (0..tables).map(|number| with_index(with_stream(table(number))));
    endpoint.count("CreateTable", inputs);
}

pub fn lines_with_tables(lines: &[&str], tables: usize) {
    let (Endpoint(mut world), mut session) =
        (Endpoint::filled(tables), Session::keeping(Keep::PAGE));
    world.trace_from_here(TraceMode::Full);
    session.begin(world);
    counted(&mut || {
        for line in lines {
            let (line, client) = parse(line).expect("it is a line");
            session.execute(&line, client).expect("it is possible");
        }
    });
}

pub fn delete_tables(tables: usize) {
    let mut endpoint = Endpoint::filled(tables);
    endpoint.count("DeleteTable", (0..tables).map(named));
}

/// Writes `records` changes to `items` items, and reads the whole stream.
pub fn read_stream(records: usize, items: usize) {
    let mut endpoint = Endpoint::new();
    let created = endpoint.call("CreateTable", &with_stream(table(0)));
    (0..records).for_each(|number| drop(endpoint.call("PutItem", &put(0, number % items, number))));
    let arn = &created["TableDescription"]["LatestStreamArn"];
    let stream = endpoint.call("DescribeStream", &json!({"StreamArn": arn}));
    let shard = &stream["StreamDescription"]["Shards"][0]["ShardId"];
    let start = json!({"StreamArn": arn, "ShardId": shard, "ShardIteratorType": "TRIM_HORIZON"});
    let mut iterator = endpoint.call("GetShardIterator", &start)["ShardIterator"].take();
    let mut left = records;
    while left > 0 {
        let (body, mut response) = (json!({"ShardIterator": iterator}).to_string(), String::new());
        counted(&mut || response = endpoint.send("GetRecords", &body));
        let mut page: Value = serde_json::from_str(&response).expect("it is JSON");
        left -=
            page["Records"].as_array().map(Vec::len).filter(|it| *it > 0).expect("more records");
        iterator = page["NextShardIterator"].take();
    }
}

fn named(number: usize) -> Value {
    json!({"TableName": format!("Table{number}")})
}

pub fn table(number: usize) -> Value {
    json!({
        "TableName": format!("Table{number}"),
        "BillingMode": "PAY_PER_REQUEST",
        "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}],
        "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}],
    })
}

pub fn with_stream(mut table: Value) -> Value {
    table["StreamSpecification"] = json!({"StreamEnabled": true, "StreamViewType": "NEW_IMAGE"});
    table
}

fn with_index(mut table: Value) -> Value {
    let defined = |name| json!({"AttributeName": name, "AttributeType": "S"});
    table["AttributeDefinitions"] = json!([defined("id"), defined("text")]);
    table["GlobalSecondaryIndexes"] = json!([{
        "IndexName": "by-text",
        "KeySchema": [{"AttributeName": "text", "KeyType": "HASH"}],
        "Projection": {"ProjectionType": "ALL"},
    }]);
    table
}

pub fn put(table: usize, key: usize, value: usize) -> Value {
    let item = json!({"id": {"S": format!("{key:08}")}, "text": {"S": format!("{value:086}")}});
    json!({"TableName": format!("Table{table}"), "Item": item})
}

/// A cluster as `ringscope serve` has it, without HTTP.
pub struct Endpoint(pub World);

impl Endpoint {
    pub fn new() -> Self {
        Self::with(ReplicationMode::Quorum)
    }

    fn with(replication: ReplicationMode) -> Self {
        let mut config = ClusterConfig::default();
        (config.modes.replication, config.modes.throttling) = (replication, Switch::Off);
        Self(World::with_trace(config, TraceMode::Answers).expect("it works"))
    }

    fn filled(tables: usize) -> Self {
        let mut endpoint = Self::new();
        for number in 0..tables {
            endpoint.call("CreateTable", &with_index(with_stream(table(number))));
        }
        for number in 0..tables * ITEMS_PER_TABLE {
            endpoint.call("PutItem", &put(number % tables, number, number));
        }
        endpoint
    }

    /// Counts the work for some requests, without that of their client.
    fn count(&mut self, operation: &str, inputs: impl Iterator<Item = Value>) {
        let bodies: Vec<String> = inputs.map(|input| input.to_string()).collect();
        counted(&mut || bodies.iter().for_each(|body| drop(self.send(operation, body))));
    }

    pub fn call(&mut self, operation: &str, input: &Value) -> Value {
        serde_json::from_str(&self.send(operation, &input.to_string())).expect("it is JSON")
    }

    /// Sends a request, after the time that a client needs between two.
    fn send(&mut self, operation: &str, body: &str) -> String {
        let pause = self.0.take_time_to_collect().unwrap_or(Duration(200));
        self.0.run_for(pause);
        let request = |world: &World| Call::parse(operation, body, world);
        exchange(&mut self.0, ClientId(0), [request])
            .remove(0)
            .expect("the request succeeds")
            .to_json()
    }
}
