//! A table whose settings change during a run, beside a plain model of it. Its client sends one request
//! at a time, between the episodes with faults. Backfills, sweeps and replication do meet these.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::clients::{INDEX, definition, key, n, scan};
use crate::consumer::Consumer;
use crate::endpoint::{Endpoint, HOME, SECOND};

const TABLE: &str = "Changing";
const ABROAD: &str = "ap-southeast-2";
/// An item can have one of these attributes, with a time that has passed.
const TTL_ATTRIBUTES: [&str; 2] = ["gone", "made"];

type Items = BTreeMap<String, Value>;

#[derive(Default)]
pub struct Changing {
    items: Items,
    ttl: Option<&'static str>,
    /// With point-in-time recovery: dates since it was switched on, each with the items then.
    past: Option<Vec<(u64, Items)>>,
    /// The reader of the stream, and the items when that began.
    stream: Option<(Consumer, Items)>,
    /// Of all streams that a table with this name has had.
    arns: Vec<Value>,
    has_index: bool,
    has_replica: bool,
}

fn ask(endpoint: &mut Endpoint, operation: &'static str, mut input: Value) {
    input["TableName"] = TABLE.into();
    endpoint.demand(HOME, operation, &input);
}

fn listed(items: &Items) -> Vec<Value> {
    items.values().cloned().collect()
}

impl Changing {
    pub fn create(&mut self, endpoint: &mut Endpoint) {
        ask(endpoint, "CreateTable", definition(TABLE));
        *self = Self { has_index: true, arns: std::mem::take(&mut self.arns), ..Self::default() };
        self.follow_stream(endpoint);
    }

    fn follow_stream(&mut self, endpoint: &mut Endpoint) {
        let consumer = Consumer::new(endpoint, TABLE, HOME);
        assert!(!self.arns.contains(&consumer.arn), "stream: a second one is {}", consumer.arn);
        self.arns.push(consumer.arn.clone());
        self.stream = Some((consumer, self.items.clone()));
    }

    /// Writes items and changes settings.
    pub fn change(&mut self, endpoint: &mut Endpoint) {
        for _ in 0..8 {
            (0..endpoint.random.below(3)).for_each(|_| self.write(endpoint));
            match endpoint.random.below(12) {
                0..=2 => self.switch_ttl(endpoint),
                3 | 4 if self.past.is_none() || endpoint.chance(4) => {
                    self.switch_recovery(endpoint)
                }
                5 if !self.has_replica => self.switch_stream(endpoint),
                6 => self.switch_index(endpoint),
                7 | 8 if self.stream.is_some() => self.switch_replica(endpoint),
                9 if !self.has_replica && endpoint.chance(2) => {
                    ask(endpoint, "DeleteTable", json!({}));
                    self.create(endpoint);
                }
                _ => self.check(endpoint),
            }
        }
    }

    fn write(&mut self, endpoint: &mut Endpoint) {
        let region = if self.has_replica { endpoint.pick(&[HOME, ABROAD]) } else { HOME };
        let (id, now) = (endpoint.pick(&["a", "b", "c", "d"]), endpoint.now());
        let mut input = json!({"TableName": TABLE, "ReturnValues": endpoint.pick(&["NONE", "NONE", "ALL_OLD"])});
        if endpoint.chance(5) {
            input["Key"] = key(id);
            endpoint.demand(region, "DeleteItem", &input);
            self.items.remove(id);
            return;
        }
        let mut item = json!({"id": {"S": id}, "g": {"S": endpoint.pick(&["x", "y"])}, "w": n(now.order as i64)});
        if endpoint.chance(2) {
            item[endpoint.pick(&TTL_ATTRIBUTES)] = n((now.date / SECOND) as i64 - 5);
        }
        input["Item"] = item.clone();
        endpoint.demand(region, "PutItem", &input);
        self.items.insert(id.to_owned(), item);
    }

    /// Waits for sweeps, replication and backfills, and notes the items for a later restore.
    fn rest(&mut self, endpoint: &mut Endpoint) {
        endpoint.run_until_idle();
        endpoint.run(20 * SECOND);
        self.items.retain(|_, item| self.ttl.is_none_or(|name| item.get(name).is_none()));
        if let Some(past) = &mut self.past {
            past.push((endpoint.now().date - SECOND, self.items.clone()));
        }
    }

    fn switch_ttl(&mut self, endpoint: &mut Endpoint) {
        self.rest(endpoint);
        let name = self.ttl.unwrap_or_else(|| endpoint.pick(&TTL_ATTRIBUTES));
        self.ttl = self.ttl.xor(Some(name));
        let wanted = json!({"Enabled": self.ttl.is_some(), "AttributeName": name});
        ask(endpoint, "UpdateTimeToLive", json!({"TimeToLiveSpecification": wanted}));
    }

    fn switch_recovery(&mut self, endpoint: &mut Endpoint) {
        self.past = self.past.is_none().then(Vec::new);
        let wanted = json!({"PointInTimeRecoveryEnabled": self.past.is_some()});
        ask(
            endpoint,
            "UpdateContinuousBackups",
            json!({"PointInTimeRecoverySpecification": wanted}),
        );
    }

    fn switch_stream(&mut self, endpoint: &mut Endpoint) {
        self.check(endpoint);
        // The replicas may not have stored this write yet, when the stream begins or ends.
        if self.ttl.is_none() {
            self.write(endpoint);
        }
        let wanted = match self.stream {
            Some(_) => json!({"StreamEnabled": false}),
            None => definition(TABLE)["StreamSpecification"].take(),
        };
        ask(endpoint, "UpdateTable", json!({"StreamSpecification": wanted}));
        self.check_stream(endpoint);
        if self.stream.take().is_none() {
            self.follow_stream(endpoint);
        }
    }

    fn switch_index(&mut self, endpoint: &mut Endpoint) {
        self.has_index ^= true;
        let table = definition(TABLE);
        let input = match self.has_index {
            true => json!({
                "AttributeDefinitions": table["AttributeDefinitions"],
                "GlobalSecondaryIndexUpdates": [{"Create": table["GlobalSecondaryIndexes"][0]}],
            }),
            false => json!({"GlobalSecondaryIndexUpdates": [{"Delete": {"IndexName": INDEX}}]}),
        };
        ask(endpoint, "UpdateTable", input);
    }

    fn switch_replica(&mut self, endpoint: &mut Endpoint) {
        self.has_replica ^= true;
        let change = if self.has_replica { "Create" } else { "Delete" };
        ask(endpoint, "UpdateTable", json!({"ReplicaUpdates": [{change: {"RegionName": ABROAD}}]}));
        if self.has_replica {
            self.rest(endpoint);
        }
    }

    fn check_stream(&mut self, endpoint: &mut Endpoint) {
        if let Some((consumer, first)) = &mut self.stream {
            consumer.read(endpoint);
            assert_eq!(consumer.copy(first.clone()), listed(&self.items), "copy: {TABLE}");
        }
    }

    /// Compares the table in each region, its index, its stream and a restore with the model.
    pub fn check(&mut self, endpoint: &mut Endpoint) {
        self.rest(endpoint);
        let items = listed(&self.items);
        for region in [HOME].into_iter().chain(self.has_replica.then_some(ABROAD)) {
            assert_eq!(scan(endpoint, region, TABLE, None), items, "regions: {TABLE} in {region}");
            if self.has_index {
                assert_eq!(
                    scan(endpoint, region, TABLE, Some(INDEX)),
                    items,
                    "index: {TABLE} in {region}"
                );
            }
        }
        self.check_stream(endpoint);
        let Some(past) = &self.past else { return };
        let (date, items) = &past[endpoint.random.below(past.len() as u64) as usize];
        let input = json!({"SourceTableName": TABLE, "TargetTableName": "Earlier", "RestoreDateTime": *date as f64 / 1e6});
        endpoint.demand(HOME, "RestoreTableToPointInTime", &input);
        endpoint.run_until_idle();
        assert_eq!(
            scan(endpoint, HOME, "Earlier", None),
            listed(items),
            "restore: {TABLE} at {date}"
        );
        endpoint.demand(HOME, "DeleteTable", &json!({"TableName": "Earlier"}));
    }
}
