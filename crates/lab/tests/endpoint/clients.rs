//! The tables of a run, and the requests that clients send about their items.
//!
//! Each write gives its item a new number `w`, by which reads, streams and restores name it.

use ringscope_dynamodb::ErrorName::{ConnectionClosed, InternalServer, NoResponse};
use ringscope_dynamodb::WorldAccess;
use ringscope_engine::protocol::ReplicationMode;
use ringscope_lab::serial::Effect;
use serde_json::{Value, json};

use crate::endpoint::{Endpoint, Exchange, HOME, Moment, SECOND};

/// With transactions, a global index, point-in-time recovery and backups.
pub const PAIRS: &str = "Pairs";
/// With TTL and a global index.
pub const LEASES: &str = "Leases";
/// An eventually consistent global table.
pub const SEATS: &str = "Seats";
/// A strongly consistent global table.
pub const LOCKS: &str = "Locks";
pub const REGIONS: [&str; 3] = [HOME, "us-east-2", "us-west-2"];
pub const INDEX: &str = "by-group";
/// These stand for `PutItem` with a condition, and without any option.
pub const PUT_IF_ABSENT: &str = "put if absent";
pub const PLAIN_PUT: &str = "plain put";
/// This stands for an eventually consistent `GetItem`.
pub const DEFAULT_GET: &str = "default get";

/// Requests about a pair of items, after which clients go on with a new pair. The search for a serial
/// order takes too long otherwise.
const PER_PAIR: usize = 18;
/// A token is remembered for ten minutes.
const REPEATED_WITHIN: u64 = 8 * 60 * SECOND;

/// Of several attempts, the greatest outcome counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outcome {
    /// It has had no effect.
    Refused,
    Unknown,
    Succeeded,
}

impl Outcome {
    pub fn of(exchange: &Exchange) -> Self {
        match &exchange.response {
            Some(Ok(_)) => Self::Succeeded,
            Some(Err(it)) if ![InternalServer, NoResponse, ConnectionClosed].contains(&it.name) => {
                Self::Refused
            }
            _ => Self::Unknown,
        }
    }
}

/// A request about one or both items of a pair.
pub struct Request {
    /// The `w` that it writes.
    pub id: i64,
    pub table: &'static str,
    pub region: &'static str,
    pub pair: usize,
    pub operation: &'static str,
    pub input: Value,
    /// Whether it is about each of the two items, and its effect on their number `n`.
    pub effects: [Option<Effect>; 2],
    /// Its exchanges; several if it has a token.
    pub attempts: Vec<usize>,
}

impl Request {
    pub fn exchanges<'a>(&self, endpoint: &'a Endpoint) -> impl Iterator<Item = &'a Exchange> {
        self.attempts.iter().map(|at| &endpoint.exchanges[*at])
    }

    pub fn outcome(&self, endpoint: &Endpoint) -> Outcome {
        let of_exchange = |exchange: &Exchange| match exchange.output() {
            Some(output) if self.is_unprocessed(output) => Outcome::Unknown,
            _ => Outcome::of(exchange),
        };
        self.exchanges(endpoint).map(of_exchange).max().expect("it was sent")
    }

    /// Whether the response to a batch returns this write, which may have been stored all the same.
    fn is_unprocessed(&self, output: &Value) -> bool {
        let mut left = output["UnprocessedItems"][self.table].as_array().into_iter().flatten();
        left.any(|it| it["PutRequest"]["Item"]["id"] == self.input["Item"]["id"])
    }

    pub fn began(&self, endpoint: &Endpoint) -> Moment {
        endpoint.exchanges[self.attempts[0]].began
    }

    /// Returns the attempt that succeeded first, or else the last one.
    pub fn decisive<'a>(&self, endpoint: &'a Endpoint) -> &'a Exchange {
        let succeeded = self.exchanges(endpoint).find(|it| it.output().is_some());
        succeeded.or(self.exchanges(endpoint).last()).expect("it was sent")
    }

    pub fn ended(&self, endpoint: &Endpoint) -> Moment {
        self.decisive(endpoint).ended.expect("all requests have ended")
    }

    pub fn is_consistent(&self) -> bool {
        self.input["ConsistentRead"] != false
    }
}

pub fn id_of(pair: usize, item: usize) -> String {
    format!("{pair}-{item}")
}

pub fn key(id: &str) -> Value {
    json!({"id": {"S": id}})
}

/// Returns a number in an item; `None` if there is no item.
pub fn number(item: &Value, name: &str) -> Option<i64> {
    item[name]["N"].as_str().map(|text| text.parse().expect("a whole number"))
}

pub fn n(number: i64) -> Value {
    json!({"N": number.to_string()})
}

/// Returns the input that creates a table with a stream, and with an index of the attribute `g`.
pub fn definition(table: &str) -> Value {
    let define = |name| json!({"AttributeName": name, "AttributeType": "S"});
    let hash = |name| json!([{"AttributeName": name, "KeyType": "HASH"}]);
    let index = json!({"IndexName": INDEX, "KeySchema": hash("g"), "Projection": {"ProjectionType": "ALL"}});
    json!({
        "TableName": table, "BillingMode": "PAY_PER_REQUEST", "KeySchema": hash("id"),
        "AttributeDefinitions": [define("id"), define("g")], "GlobalSecondaryIndexes": [index],
        "StreamSpecification": {"StreamEnabled": true, "StreamViewType": "NEW_AND_OLD_IMAGES"},
    })
}

#[derive(Default)]
pub struct Clients {
    pub tables: Vec<&'static str>,
    pub requests: Vec<Request>,
    /// The pairs that were left before their time.
    pub skipped: usize,
}

impl Clients {
    pub fn create(endpoint: &mut Endpoint, tables: &[&'static str]) -> Self {
        for &table in tables {
            endpoint.demand(HOME, "CreateTable", &definition(table));
            let add = |region| json!({"Create": {"RegionName": region}});
            let changes = match table {
                PAIRS => vec![(
                    "UpdateContinuousBackups",
                    json!({"PointInTimeRecoverySpecification": {"PointInTimeRecoveryEnabled": true}}),
                )],
                LEASES => vec![(
                    "UpdateTimeToLive",
                    json!({"TimeToLiveSpecification": {"Enabled": true, "AttributeName": "gone"}}),
                )],
                SEATS => REGIONS[1..]
                    .iter()
                    .map(|it| ("UpdateTable", json!({"ReplicaUpdates": [add(it)]})))
                    .collect(),
                _ => vec![(
                    "UpdateTable",
                    json!({"ReplicaUpdates": [add(&REGIONS[1]), add(&REGIONS[2])], "MultiRegionConsistency": "STRONG"}),
                )],
            };
            for (operation, mut input) in changes {
                input["TableName"] = table.into();
                endpoint.demand(HOME, operation, &input);
            }
        }
        Self { tables: tables.to_vec(), ..Self::default() }
    }

    pub fn regions(table: &str) -> &'static [&'static str] {
        if [SEATS, LOCKS].contains(&table) { &REGIONS } else { &REGIONS[..1] }
    }

    pub fn of_table(&self, table: &str) -> impl Iterator<Item = &Request> {
        self.requests.iter().filter(move |it| it.table == table)
    }

    /// Returns the pair of a table that requests are about now.
    pub fn pair(&self, table: &str) -> usize {
        self.of_table(table).count() / PER_PAIR + self.skipped
    }

    /// Sends any request about any table.
    pub fn send(&mut self, endpoint: &mut Endpoint) {
        let (table, item) = (endpoint.pick(&self.tables), endpoint.pick(&[0, 0, 1]));
        let mut operations =
            vec!["PutItem", "PutItem", "UpdateItem", "UpdateItem", "GetItem", "Scan"];
        operations.extend((table != LEASES).then_some("DeleteItem"));
        if [PAIRS, SEATS].contains(&table) {
            operations.extend(["TransactWriteItems", "TransactWriteItems", "TransactGetItems"]);
        }
        let operation = endpoint.pick(&operations);
        self.send_as(endpoint, table, operation, item);
    }

    pub fn send_as(
        &mut self,
        endpoint: &mut Endpoint,
        table: &'static str,
        operation: &'static str,
        item: usize,
    ) {
        let (id, pair) = (self.requests.len() as i64 + 1, self.pair(table));
        let (operation, variant) = match operation {
            PUT_IF_ABSENT => ("PutItem", 0),
            PLAIN_PUT => ("PutItem", 2),
            DEFAULT_GET => ("GetItem", 0),
            operation => (operation, endpoint.random.below(4)),
        };
        let mut effects = [None; 2];
        let mut about = |endpoint: &mut Endpoint, kind: &str, item: usize| {
            let (input, effect) = part(endpoint, kind, table, &id_of(pair, item), id);
            effects[item] = Some(effect);
            input
        };
        let input = match operation {
            "TransactWriteItems" => {
                let parts = [0, 1].map(|item| {
                    let kind = endpoint.pick(&["Put", "Update", "Update", "Update", "Delete"]);
                    json!({kind: about(endpoint, kind, item)})
                });
                json!({"TransactItems": parts, "ClientRequestToken": id.to_string()})
            }
            "TransactGetItems" => {
                json!({"TransactItems": ([0, 1].map(|item| json!({"Get": about(endpoint, "Get", item)})))})
            }
            "Scan" => {
                effects = [Some(Effect::Keep); 2];
                json!({"TableName": table, "ConsistentRead": !endpoint.chance(4)})
            }
            _ => {
                let mut input = about(endpoint, operation.trim_end_matches("Item"), item);
                match (operation, variant) {
                    ("GetItem", _) => input["ConsistentRead"] = (variant > 0).into(),
                    ("PutItem", 0) => {
                        input["ConditionExpression"] = "attribute_not_exists(id)".into();
                        input["ReturnValuesOnConditionCheckFailure"] = "ALL_OLD".into();
                    }
                    ("UpdateItem", _) | (_, 1) => input["ReturnValues"] = "ALL_OLD".into(),
                    _ => {}
                }
                input
            }
        };
        let region = endpoint.pick(Self::regions(table));
        let attempts = vec![endpoint.send(region, operation, &input)];
        self.requests.push(Request {
            id,
            table,
            region,
            pair,
            operation,
            input,
            effects,
            attempts,
        });
    }

    /// Puts both items of a pair by one batch. Each put counts as a request, because a batch is not atomic.
    pub fn send_batch(&mut self, endpoint: &mut Endpoint) {
        let (table, operation) = (endpoint.pick(&self.tables), "BatchWriteItem");
        let (first, pair) = (self.requests.len() as i64 + 1, self.pair(table));
        let puts = [0, 1].map(|item| {
            let id = first + item as i64;
            (id, item, part(endpoint, "Put", table, &id_of(pair, item), id))
        });
        let writes =
            puts.each_ref().map(|(.., (put, _))| json!({"PutRequest": {"Item": put["Item"]}}));
        let region = endpoint.pick(Self::regions(table));
        let exchange = endpoint.send(region, operation, &json!({"RequestItems": {table: writes}}));
        for (id, item, (input, effect)) in puts {
            let (effects, attempts) =
                ([0, 1].map(|it| (it == item).then_some(effect)), vec![exchange]);
            self.requests.push(Request {
                id,
                table,
                region,
                pair,
                operation,
                input,
                effects,
                attempts,
            });
        }
    }

    /// Sends a recent transaction again with its token, as an SDK does after a failure.
    pub fn repeat(&mut self, endpoint: &mut Endpoint) {
        let date = endpoint.now().date;
        // The pair is still in use, so that reads would show a second effect.
        let pairs: Vec<usize> = self.requests.iter().map(|it| self.pair(it.table)).collect();
        let recent = self.requests.iter().zip(pairs).enumerate().filter(|(_, (it, pair))| {
            it.operation == "TransactWriteItems"
                && it.pair + 1 >= *pair
                && date - it.began(endpoint).date < REPEATED_WITHIN
                && it.exchanges(endpoint).all(|it| it.ended.is_some())
        });
        let recent: Vec<usize> = recent.map(|(at, _)| at).collect();
        if !recent.is_empty() {
            let request = &mut self.requests[endpoint.pick(&recent)];
            request.attempts.push(endpoint.send(request.region, request.operation, &request.input));
        }
    }
}

/// Returns the parameters of a request about one item, and its effect.
fn part(endpoint: &mut Endpoint, kind: &str, table: &str, item: &str, id: i64) -> (Value, Effect) {
    let group = json!({"S": endpoint.pick(&["a", "b", "c"])});
    let lifetime = endpoint.pick(&[-5, 1, 2, 5, 60, 3_600, 86_400]);
    let gone = n((endpoint.now().date / SECOND) as i64 + lifetime);
    match kind {
        "Put" => {
            let item = json!({"id": {"S": item}, "w": n(id), "n": n(id * 1_000), "g": group, "gone": gone});
            (json!({"TableName": table, "Item": item}), Effect::Set(Some(id * 1_000)))
        }
        "Update" => {
            let input = json!({
                "TableName": table, "Key": key(item), "UpdateExpression": "SET w = :w, g = :g, gone = :gone ADD n :one",
                "ExpressionAttributeValues": {":w": n(id), ":g": group, ":gone": gone, ":one": n(1)},
            });
            (input, Effect::Add(1))
        }
        "Delete" => (json!({"TableName": table, "Key": key(item)}), Effect::Set(None)),
        _ => (json!({"TableName": table, "Key": key(item)}), Effect::Keep),
    }
}

/// Returns all items of a table or of its index, by their keys.
pub fn scan(endpoint: &mut Endpoint, region: &str, table: &str, index: Option<&str>) -> Vec<Value> {
    let mut input = match index {
        Some(index) => json!({"TableName": table, "IndexName": index}),
        None => json!({"TableName": table, "ConsistentRead": true}),
    };
    let mut items = Vec::new();
    loop {
        let mut page = endpoint.demand(region, "Scan", &input);
        items.append(page["Items"].as_array_mut().expect("a list"));
        match page.get("LastEvaluatedKey") {
            Some(last) => input["ExclusiveStartKey"] = last.clone(),
            None => break,
        }
    }
    items.sort_by_key(|item| item["id"].to_string());
    items
}

pub fn has_leaders(endpoint: &Endpoint) -> bool {
    endpoint.world().config().modes.replication == ReplicationMode::Leader
}
