//! A cluster that was opened from a file, and the requests that read it.

use ringscope::scenario::{Session, parse, quoted};
use ringscope::sim::{ClusterConfig, World};
use ringscope_page::files::recording::Recording;
use ringscope_page::session::PageSession;
use serde_json::{Value, json};

use super::kept;
use super::serve::Server;

pub const HOME: &str = "us-east-1";

pub enum Cluster<'a> {
    /// A server, and the access key of the requests.
    Served(&'a Server, &'a str),
    Recorded(Box<Session>),
}

impl Cluster<'_> {
    /// Returns the cluster at the end of a recording.
    pub fn recorded(name: &str) -> Self {
        let bytes = std::fs::read(kept(name)).expect("it is there");
        let mut recording = Recording::read(&bytes).expect("it is whole");
        while !recording.go_on(&mut || true) {}
        let mut stage = PageSession::new(World::new(ClusterConfig::default()).expect("a cluster"));
        // It has a notice if this version's run differs in its details.
        let _ = recording.show(&mut stage);
        stage.act("goto end").expect("it opens at its first fault");
        Self::of(World::restore(&stage.world().snapshot()).expect("this version wrote it"))
    }

    pub fn of(world: World) -> Self {
        let mut session = Session::default();
        session.begin(world);
        Self::Recorded(Box::new(session))
    }

    pub fn run(&mut self, line: &str) -> String {
        match self {
            Self::Served(server, _) => {
                let (status, shown) = server.tell(line);
                assert_eq!(status, 200, "{line}: {shown}");
                shown
            }
            Self::Recorded(session) => parse(line)
                .and_then(|(read, client)| session.execute(&read, client))
                .unwrap_or_else(|error| panic!("{line}: {error}")),
        }
    }

    pub fn send_in(&mut self, region: &str, operation: &str, input: &Value) -> Value {
        if let Self::Served(server, key) = self {
            let (status, output) = server.connect().send_as(key, region, operation, input);
            assert_eq!(status, 200, "{operation}: {output}");
            return output;
        }
        let shown = self.run(&format!("{region}: call {operation} {}", quoted(&input.to_string())));
        let response = shown.lines().last().unwrap_or_default();
        serde_json::from_str(response).unwrap_or_else(|_| panic!("{operation}: {shown}"))
    }

    pub fn send(&mut self, operation: &str, input: &Value) -> Value {
        self.send_in(HOME, operation, input)
    }

    pub fn scan(&mut self, region: &str, table: &str) -> Vec<String> {
        let scan = json!({"TableName": table, "ConsistentRead": true});
        sorted(&self.send_in(region, "Scan", &scan)["Items"])
    }

    /// Returns the records of a table's stream, shard by shard.
    pub fn records(&mut self, table: &str) -> Vec<Value> {
        let table = self.send("DescribeTable", &json!({"TableName": table}));
        table["Table"].get("LatestStreamArn").map_or(Vec::new(), |arn| self.records_of(arn))
    }

    pub fn records_of(&mut self, arn: &Value) -> Vec<Value> {
        let stream = self.send("DescribeStream", &json!({"StreamArn": arn}));
        let mut records = Vec::new();
        for shard in stream["StreamDescription"]["Shards"].as_array().expect("a list") {
            let start = json!({"StreamArn": arn, "ShardId": shard["ShardId"], "ShardIteratorType": "TRIM_HORIZON"});
            let mut iterator = self.send("GetShardIterator", &start)["ShardIterator"].take();
            // An open shard has no end, and a page can be empty before its last record.
            let mut empty = 0;
            while iterator.is_string() && empty < 3 {
                let mut page = self.send("GetRecords", &json!({"ShardIterator": iterator}));
                let found = page["Records"].as_array_mut().expect("a list");
                empty = if found.is_empty() { empty + 1 } else { 0 };
                records.append(found);
                iterator = page["NextShardIterator"].take();
            }
        }
        records
    }
}

/// Returns items as texts, in an order that does not depend on that of the items, attributes or sets.
pub fn sorted(items: &Value) -> Vec<String> {
    fn sort_sets(value: &mut Value) {
        match value {
            Value::Object(members) => members.iter_mut().for_each(|(name, value)| match value {
                Value::Array(set) if ["SS", "NS", "BS"].contains(&&**name) => {
                    set.sort_by_key(Value::to_string);
                }
                value => sort_sets(value),
            }),
            Value::Array(values) => values.iter_mut().for_each(sort_sets),
            _ => {}
        }
    }
    let mut items = items.clone();
    sort_sets(&mut items);
    items.sort_all_objects();
    let items = items.as_array().unwrap_or_else(|| panic!("no list: {items}"));
    let mut texts: Vec<String> = items.iter().map(Value::to_string).collect();
    texts.sort();
    texts
}
