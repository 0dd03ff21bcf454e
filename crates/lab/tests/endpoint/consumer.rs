//! A reader of a stream, which follows its shards from parents to children.

use std::collections::BTreeMap;

use ringscope_dynamodb::ErrorName;
use serde_json::{Value, json};

use crate::endpoint::Endpoint;

#[derive(Default)]
struct Shard {
    iterator: Option<Value>,
    last: Option<Value>,
    is_over: bool,
}

pub struct Consumer {
    pub table: &'static str,
    pub region: &'static str,
    pub arn: Value,
    shards: BTreeMap<String, Shard>,
    /// By the keys of their items, and in the order in which they were read.
    pub records: BTreeMap<String, Vec<Value>>,
}

impl Consumer {
    /// Returns a consumer that begins with the oldest record.
    pub fn new(endpoint: &mut Endpoint, table: &'static str, region: &'static str) -> Self {
        let described = endpoint.demand(region, "DescribeTable", &json!({"TableName": table}));
        let arn = described["Table"]["LatestStreamArn"].clone();
        Self { table, region, arn, shards: BTreeMap::new(), records: BTreeMap::new() }
    }

    /// Returns one that begins with the next record.
    pub fn of_latest(endpoint: &mut Endpoint, table: &'static str, region: &'static str) -> Self {
        let mut consumer = Self::new(endpoint, table, region);
        for shard in consumer.listed(endpoint) {
            let id = shard["ShardId"].as_str().expect("an id");
            let is_over = shard["SequenceNumberRange"].get("EndingSequenceNumber").is_some();
            let iterator =
                Some(consumer.iterator(endpoint, id, json!({"ShardIteratorType": "LATEST"})));
            consumer.shards.insert(id.to_owned(), Shard { iterator, last: None, is_over });
        }
        consumer
    }

    fn listed(&self, endpoint: &mut Endpoint) -> Vec<Value> {
        let (mut input, mut shards) = (json!({"StreamArn": self.arn}), Vec::new());
        loop {
            let mut page =
                endpoint.demand(self.region, "DescribeStream", &input)["StreamDescription"].take();
            shards.append(page["Shards"].as_array_mut().expect("a list"));
            match page.get("LastEvaluatedShardId") {
                Some(last) => input["ExclusiveStartShardId"] = last.clone(),
                None => return shards,
            }
        }
    }

    fn iterator(&self, endpoint: &mut Endpoint, shard: &str, mut input: Value) -> Value {
        (input["StreamArn"], input["ShardId"]) = (self.arn.clone(), shard.into());
        endpoint.demand(self.region, "GetShardIterator", &input)["ShardIterator"].take()
    }

    /// Reads all records that there are now. No fault of a node may prevent that.
    pub fn read(&mut self, endpoint: &mut Endpoint) {
        for listed in self.listed(endpoint) {
            let id = listed["ShardId"].as_str().expect("an id");
            let mut shard = self.shards.remove(id).unwrap_or_default();
            while !shard.is_over && self.read_page(endpoint, id, &mut shard) {}
            let is_closed = listed["SequenceNumberRange"].get("EndingSequenceNumber").is_some();
            assert_eq!(shard.is_over, is_closed, "stream: the end of {id}");
            self.shards.insert(id.to_owned(), shard);
        }
    }

    /// Returns the copy of the table that results from these items and all records, by key.
    pub fn copy(&self, mut items: BTreeMap<String, Value>) -> Vec<Value> {
        for (id, records) in &self.records {
            for change in records.iter().map(|record| &record["dynamodb"]) {
                let old = match change.get("NewImage") {
                    Some(new) => items.insert(id.clone(), new.clone()),
                    None => items.remove(id),
                };
                assert_eq!(
                    change.get("OldImage"),
                    old.as_ref(),
                    "copy: a gap in {id} of {}",
                    self.table
                );
            }
        }
        items.into_values().collect()
    }

    /// Returns whether there may be more.
    fn read_page(&mut self, endpoint: &mut Endpoint, id: &str, shard: &mut Shard) -> bool {
        let start = match &shard.last {
            Some(last) => {
                json!({"ShardIteratorType": "AFTER_SEQUENCE_NUMBER", "SequenceNumber": last})
            }
            None => json!({"ShardIteratorType": "TRIM_HORIZON"}),
        };
        let iterator = shard.iterator.take().unwrap_or_else(|| self.iterator(endpoint, id, start));
        let input = json!({"ShardIterator": iterator, "Limit": endpoint.pick(&[1, 3, 1_000])});
        let exchange = endpoint.call(self.region, "GetRecords", &input);
        let Some(page) = exchange.output() else {
            let error = exchange.error().expect("a response");
            assert_eq!(
                error.name,
                ErrorName::ExpiredIterator,
                "progress: GetRecords: {}",
                error.message
            );
            return true;
        };
        let records = page["Records"].as_array().expect("a list");
        for record in records {
            let number = &record["dynamodb"]["SequenceNumber"];
            let last = shard.last.replace(number.clone());
            assert!(
                last.as_ref().and_then(Value::as_str) < number.as_str(),
                "stream: {number} is out of order"
            );
            let key = record["dynamodb"]["Keys"]["id"]["S"].as_str().expect("a key");
            self.records.entry(key.to_owned()).or_default().push(record.clone());
        }
        shard.iterator = page.get("NextShardIterator").cloned();
        shard.is_over = shard.iterator.is_none();
        !records.is_empty()
    }
}
