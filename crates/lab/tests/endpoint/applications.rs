//! Clients that act on what they read. All their reads are eventually consistent, as by default, and
//! each application is judged by its own invariant.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::clients::{INDEX, Outcome, definition, key, n, number, scan};
use crate::consumer::Consumer;
use crate::endpoint::{Endpoint, HOME, SECOND};

const TABLE: &str = "Applications";
const WORKERS: usize = 3;

#[derive(Clone, Copy, PartialEq)]
enum Application {
    /// Workers add goods to one cart, with optimistic locking.
    Cart,
    /// Workers take a lease that is free or has run out, with the next fencing token, and release it.
    Lease,
    /// Workers add jobs, find them by the index, and take them by deleting them.
    Queue,
}

impl Application {
    /// The key of its items in the index, and in the table if it has only one.
    fn name(self) -> &'static str {
        match self {
            Self::Cart => "cart",
            Self::Lease => "lease",
            Self::Queue => "queue",
        }
    }

    fn read(self, endpoint: &mut Endpoint) -> (&'static str, Value) {
        if self != Self::Queue && !endpoint.chance(3) {
            return ("GetItem", json!({"Key": key(self.name())}));
        }
        let group = json!({":g": {"S": self.name()}});
        (
            "Query",
            json!({"IndexName": INDEX, "KeyConditionExpression": "g = :g", "ExpressionAttributeValues": group}),
        )
    }
}

struct Worker {
    application: Application,
    /// Its last request.
    exchange: Option<usize>,
}

/// A worker's put or delete. The attribute `w` of a new item is the number of its exchange.
struct Write {
    application: Application,
    exchange: usize,
    input: Value,
    /// The item that it has acted on.
    found: Value,
}

pub struct Applications {
    workers: Vec<Worker>,
    writes: Vec<Write>,
    /// It keeps a copy of the table.
    pub consumer: Consumer,
}

/// Returns the input of a write that succeeds only if an attribute is unchanged.
fn if_unchanged(name: &str, found: &Value, mut input: Value) -> Value {
    input["ConditionExpression"] = "attribute_not_exists(id)".into();
    if let Some(value) = found.get(name) {
        input["ConditionExpression"] = format!("{name} = :found").into();
        input["ExpressionAttributeValues"] = json!({":found": value});
    }
    input
}

impl Applications {
    pub fn create(endpoint: &mut Endpoint) -> Self {
        endpoint.demand(HOME, "CreateTable", &definition(TABLE));
        let all = [Application::Cart, Application::Lease, Application::Queue].repeat(WORKERS);
        let workers =
            all.into_iter().map(|application| Worker { application, exchange: None }).collect();
        Self { workers, writes: Vec::new(), consumer: Consumer::new(endpoint, TABLE, HOME) }
    }

    /// Lets the workers of one application work for the time of a few requests.
    pub fn work(&mut self, endpoint: &mut Endpoint, latency: u64) {
        let application =
            endpoint.pick(&[Application::Cart, Application::Lease, Application::Queue]);
        for _ in 0..24 {
            for worker in 0..self.workers.len() {
                if self.workers[worker].application == application && endpoint.chance(2) {
                    self.go_on(endpoint, worker);
                }
            }
            let span = endpoint.random.below(latency / 2);
            endpoint.proceed(span);
        }
    }

    /// Sends a worker's next request, unless it waits: a write after a read, and otherwise a read.
    fn go_on(&mut self, endpoint: &mut Endpoint, worker: usize) {
        let Worker { application, exchange } = self.workers[worker];
        let last = exchange.map(|at| &endpoint.exchanges[at]);
        if last.is_some_and(|last| last.ended.is_none()) {
            return;
        }
        let read = last
            .filter(|it| ["GetItem", "Query"].contains(&it.operation))
            .and_then(|it| it.output());
        let found = read.map(|it| it.get("Item").unwrap_or(&it["Items"][0]).clone());
        let write = found.as_ref().and_then(|found| self.act(endpoint, worker, found));
        let found = found.filter(|_| write.is_some());
        let (operation, mut input) = write.unwrap_or_else(|| application.read(endpoint));
        input["TableName"] = TABLE.into();
        let exchange = endpoint.send(HOME, operation, &input);
        self.workers[worker].exchange = Some(exchange);
        self.writes.extend(found.map(|found| Write { application, exchange, input, found }));
    }

    /// Returns the write with which a worker acts on an item, which is null if there is none.
    fn act(
        &self,
        endpoint: &mut Endpoint,
        worker: usize,
        found: &Value,
    ) -> Option<(&'static str, Value)> {
        let application = self.workers[worker].application;
        let (name, w) = (json!({"S": application.name()}), n(endpoint.exchanges.len() as i64));
        let version = n(number(found, "version").unwrap_or_default() + 1);
        let mut item = json!({"id": name, "g": name, "w": w, "version": version});
        let now = endpoint.now().date as i64;
        match application {
            Application::Cart => {
                let goods = found["goods"]["L"].as_array().into_iter().flatten().chain([&w]);
                item["goods"] = json!({"L": goods.collect::<Vec<_>>()});
            }
            // The new version has no holder.
            Application::Lease if number(found, "holder") == Some(worker as i64) => {}
            Application::Lease if number(found, "ends") > Some(now) => return None,
            Application::Lease => {
                (item["holder"], item["ends"]) = (n(worker as i64), n(now + SECOND as i64))
            }
            Application::Queue if found.is_null() => {
                item["id"] = json!({"S": format!("job{}", self.writes.len() / 4)})
            }
            Application::Queue => {
                return Some((
                    "DeleteItem",
                    if_unchanged("w", found, json!({"Key": {"id": found["id"]}})),
                ));
            }
        }
        Some(("PutItem", if_unchanged("version", found, json!({"Item": item}))))
    }

    fn writes_of(&self, application: Application, endpoint: &Endpoint) -> Vec<(&Write, Outcome)> {
        let all = self.writes.iter().filter(|write| write.application == application);
        all.map(|write| (write, Outcome::of(&endpoint.exchanges[write.exchange]))).collect()
    }

    /// Checks a cluster at rest.
    pub fn check(&mut self, endpoint: &mut Endpoint) {
        // The index comes first, because a read of the table would finish undecided writes.
        let entries = scan(endpoint, HOME, TABLE, Some(INDEX));
        let items = scan(endpoint, HOME, TABLE, None);
        check_cart(&self.writes_of(Application::Cart, endpoint), &items);
        check_lease(&self.writes_of(Application::Lease, endpoint));
        check_queue(&self.writes_of(Application::Queue, endpoint), &items);
        assert_eq!(entries, items, "index: {TABLE}");
        self.consumer.read(endpoint);
        assert_eq!(self.consumer.copy(BTreeMap::new()), items, "copy: {TABLE}");
    }
}

/// The cart has the goods of each write that succeeded, and of none that was refused.
fn check_cart(writes: &[(&Write, Outcome)], items: &[Value]) {
    let goods = items.iter().find_map(|item| item["goods"]["L"].as_array());
    for (Write { input, exchange, .. }, outcome) in writes {
        let is_there = goods.is_some_and(|goods| goods.contains(&input["Item"]["w"]));
        let wrong = if is_there { Outcome::Refused } else { Outcome::Succeeded };
        assert!(*outcome != wrong, "cart: write {exchange} is {outcome:?}, with {goods:?}");
    }
}

/// No two workers hold the lease with the same fencing token, by a response or by what they read.
fn check_lease(writes: &[(&Write, Outcome)]) {
    let taken = writes.iter().filter(|it| it.1 == Outcome::Succeeded).map(|it| &it.0.input["Item"]);
    let mut holders = BTreeMap::new();
    for lease in taken.chain(writes.iter().map(|(write, _)| &write.found)) {
        let holder = holders.entry(number(lease, "version")).or_insert(&lease["holder"]);
        assert_eq!(**holder, lease["holder"], "lease: two holders of {lease}");
    }
}

/// Each job is taken once, or is still there. No worker finds a job that was refused.
fn check_queue(writes: &[(&Write, Outcome)], items: &[Value]) {
    for (write, outcome) in writes {
        let Some(job) = write.input.get("Item") else { continue };
        let takers: Vec<Outcome> =
            writes.iter().filter(|it| it.0.found == *job).map(|it| it.1).collect();
        let taken = takers.iter().filter(|it| **it == Outcome::Succeeded).count();
        let places = taken + usize::from(items.contains(job));
        let fits = match outcome {
            Outcome::Refused => places == 0 && takers.is_empty(),
            Outcome::Succeeded if !takers.contains(&Outcome::Unknown) => places == 1,
            _ => places <= 1,
        };
        assert!(fits, "queue: {job} is {outcome:?}, its takers are {takers:?}");
    }
}
