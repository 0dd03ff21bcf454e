//! The promises of the manual, checked against what clients have seen. Each failure begins with the
//! name of its promise.

use std::collections::BTreeSet;

use ringscope_lab::serial::{self, Access, Effect};
use serde_json::Value;

use crate::clients::{Clients, LEASES, Outcome, Request, id_of, number};
use crate::consumer::Consumer;
use crate::endpoint::{Endpoint, Moment};

/// A write of one item.
#[derive(Debug)]
struct Write {
    id: i64,
    is_delete: bool,
    outcome: Outcome,
    region: &'static str,
    began: Moment,
    ended: Moment,
    /// Whether it may take effect after its client has given up: a transaction, or a request that was
    /// held back.
    goes_on: bool,
    /// The `w` of the item that it has replaced, if its response says so.
    replaced: Option<Option<i64>>,
}

impl Write {
    fn has_succeeded(&self) -> bool {
        self.outcome == Outcome::Succeeded
    }
}

/// The requests of a run that has ended, and their responses.
pub struct Judge<'a> {
    pub endpoint: &'a Endpoint,
    pub clients: &'a Clients,
}

impl Judge<'_> {
    fn items(&self, table: &str) -> impl Iterator<Item = (usize, usize)> {
        (0..=self.clients.pair(table)).flat_map(|pair| [(pair, 0), (pair, 1)])
    }

    fn writes(&self, table: &str, (pair, item): (usize, usize)) -> Vec<Write> {
        let write = |request: &Request| {
            let effect = request.effects[item].filter(|effect| *effect != Effect::Keep)?;
            let outcome = request.outcome(self.endpoint);
            let is_delayed = request.exchanges(self.endpoint).any(|it| it.is_delayed);
            Some(Write {
                id: request.id,
                is_delete: effect == Effect::Set(None),
                outcome,
                region: request.region,
                began: request.began(self.endpoint),
                ended: request.ended(self.endpoint),
                goes_on: outcome != Outcome::Succeeded
                    && (is_delayed || request.operation == "TransactWriteItems"),
                replaced: self
                    .found(request, item)
                    .filter(|_| outcome == Outcome::Succeeded)
                    .map(|it| number(&it, "w")),
            })
        };
        self.clients.of_table(table).filter(|it| it.pair == pair).filter_map(write).collect()
    }

    /// Returns the item that a request has found, if its response or its condition says so.
    fn found(&self, request: &Request, item: usize) -> Option<Value> {
        request.effects[item]?;
        let (exchange, input) = (request.decisive(self.endpoint), &request.input);
        let is_conditional = input.get("ConditionExpression").is_some();
        let Some(output) = exchange.output() else {
            let error: Value = serde_json::from_str(&exchange.error()?.to_json()).expect("JSON");
            let is_unknown = request.outcome(self.endpoint) == Outcome::Unknown;
            return error
                .get("Item")
                .cloned()
                .or((is_conditional && is_unknown).then_some(Value::Null));
        };
        match request.operation {
            "GetItem" => Some(output["Item"].clone()),
            "TransactGetItems" => Some(output["Responses"][item]["Item"].clone()),
            "Scan" => {
                let mut items = output["Items"].as_array()?.iter();
                let found = items.find(|it| it["id"]["S"] == id_of(request.pair, item)).cloned();
                found.or(output.get("LastEvaluatedKey").is_none().then_some(Value::Null))
            }
            _ => (is_conditional || input.get("ReturnValues").is_some())
                .then(|| output["Attributes"].clone()),
        }
    }

    /// Writes, transactions and strongly consistent reads have one order. A refused write has no
    /// effect, and any other at most one, however often it is sent with its token.
    pub fn check_order(&self, table: &str) {
        let access = |request: &Request| {
            let outcome = request.outcome(self.endpoint);
            Access {
                began: request.began(self.endpoint).order,
                ended: (outcome != Outcome::Unknown).then(|| request.ended(self.endpoint).order),
                found: [0, 1].map(|item| self.found(request, item).map(|it| number(&it, "n"))),
                effects: request
                    .effects
                    .map(|it| it.filter(|_| outcome != Outcome::Refused).unwrap_or_default()),
                is_get: ["GetItem", "Scan"].contains(&request.operation),
            }
        };
        for pair in 0..=self.clients.pair(table) {
            let requests =
                self.clients.of_table(table).filter(|it| it.pair == pair && it.is_consistent());
            let history: Vec<Access> = requests.map(access).collect();
            if let Err(trouble) = serial::check(&history) {
                panic!("order: the history of pair {pair} in {table} {trouble}: {history:?}");
            }
        }
    }

    /// Any read returns what a write has written before, and that write was not refused.
    pub fn check_reads(&self, table: &str) {
        for (request, item) in self.clients.of_table(table).flat_map(|it| [(it, 0), (it, 1)]) {
            let Some(id) = self.found(request, item).and_then(|it| number(&it, "w")) else {
                continue;
            };
            let is_it = |it: &Write| {
                it.id == id
                    && it.began < request.ended(self.endpoint)
                    && it.outcome != Outcome::Refused
            };
            let is_known = self.writes(table, (request.pair, item)).iter().any(is_it);
            assert!(is_known, "reads: write {} found {id} in {table}", request.id);
        }
    }

    /// Returns the `w` of an item before its first record, and after each.
    fn states(consumer: &Consumer, (pair, item): (usize, usize)) -> Vec<Option<i64>> {
        let records = consumer.records.get(&id_of(pair, item)).into_iter().flatten();
        [None]
            .into_iter()
            .chain(records.map(|it| number(&it["dynamodb"]["NewImage"], "w")))
            .collect()
    }

    /// A stream's records lead from no item to the present one, each from where the one before ended.
    /// Only expired items are deleted by TTL.
    pub fn check_images(&self, consumer: &Consumer, present: &[Value]) {
        let Consumer { table, region, .. } = consumer;
        for id in self.items(table).map(|(pair, item)| id_of(pair, item)) {
            let mut image = &Value::Null;
            for record in consumer.records.get(&id).into_iter().flatten() {
                let change = &record["dynamodb"];
                assert_eq!(
                    change["OldImage"], *image,
                    "stream: a gap in {id} of {table} in {region}"
                );
                let has_expired =
                    number(image, "gone") <= change["ApproximateCreationDateTime"].as_i64();
                let is_swept = *table == LEASES && record["eventName"] == "REMOVE";
                assert_eq!(record.get("userIdentity").is_some(), is_swept, "expiry: {record}");
                assert!(has_expired || !is_swept, "expiry: deleted early: {record}");
                image = &change["NewImage"];
            }
            let stored = present.iter().find(|it| it["id"]["S"] == id).unwrap_or(&Value::Null);
            assert_eq!(image, stored, "stream: the end of {id} of {table} in {region}");
        }
    }

    /// A stream has each write that succeeded in its region since a time, and no refused one.
    pub fn check_complete(&self, consumer: &Consumer, since: Option<Moment>) {
        for item in self.items(consumer.table) {
            let states = Self::states(consumer, item);
            for write in self.writes(consumer.table, item).iter().filter(|it| !it.is_delete) {
                let is_due = write.has_succeeded()
                    && write.region == consumer.region
                    && Some(write.began) > since;
                let is_there = states.contains(&Some(write.id));
                assert!(
                    is_there || !is_due,
                    "stream: {item:?} of {} lacks {write:?}",
                    consumer.table
                );
                assert!(
                    !is_there || write.outcome != Outcome::Refused,
                    "stream: {item:?} has {write:?}"
                );
            }
        }
    }

    /// The stream of a table in one region has each write once, in the order in which they took effect.
    pub fn check_sequence(&self, consumer: &Consumer) {
        for item in self.items(consumer.table) {
            let (states, writes) =
                (Self::states(consumer, item), self.writes(consumer.table, item));
            let ids: BTreeSet<&i64> = states.iter().flatten().collect();
            assert_eq!(
                ids.len(),
                states.iter().flatten().count(),
                "once: {item:?} went through {states:?}"
            );
            for write in writes.iter().filter(|it| it.has_succeeded()) {
                let result = (!write.is_delete).then_some(write.id);
                let fits = |at: usize| {
                    let is_no_change = result.is_none() && write.replaced == Some(None);
                    states[at] == result
                        && write
                            .replaced
                            .is_none_or(|old| is_no_change || at > 0 && states[at - 1] == old)
                };
                let mut possible = possible(
                    &states,
                    &writes,
                    |it| it.ended < write.began,
                    |it| it.began > write.ended,
                );
                assert!(
                    possible.any(fits),
                    "stream: {item:?} of {} went through {states:?}, with {write:?}",
                    consumer.table
                );
            }
        }
    }

    /// Each restored item must be a state of its original between `first` and `last`.
    /// No transaction may be restored in part.
    pub fn check_restored(&self, consumer: &Consumer, items: &[Value], [first, last]: [Moment; 2]) {
        let restored = |(pair, item)| {
            items
                .iter()
                .find(|it| it["id"]["S"] == id_of(pair, item))
                .and_then(|it| number(it, "w"))
        };
        for item in self.items(consumer.table) {
            let (states, writes) =
                (Self::states(consumer, item), self.writes(consumer.table, item));
            let found = restored(item);
            let is_later = |it: &Write| it.began.date > last.date;
            let is_failed_write = |it: &Write| {
                it.outcome == Outcome::Unknown
                    && !is_later(it)
                    && (!it.is_delete).then_some(it.id) == found
            };
            let mut possible = possible(&states, &writes, |it| it.ended < first, is_later);
            let fits = possible.any(|at| states[at] == found) || writes.iter().any(is_failed_write);
            assert!(
                fits,
                "restore: {item:?} went through {states:?}, but is {found:?} at {first:?}"
            );
            let other = (item.0, 1 - item.1);
            let place = |id: Option<i64>| {
                Self::states(consumer, other).iter().position(|it| id.is_some() && *it == id)
            };
            if let (Some(written), Some(kept)) = (place(found), place(restored(other))) {
                assert!(
                    kept >= written,
                    "restore: {other:?} lacks the transaction {found:?} at {first:?}"
                );
            }
        }
    }

    /// All regions end with the result of a write after which no other one has succeeded.
    pub fn check_last_writer(&self, table: &str, present: &[Value]) {
        for (pair, item) in self.items(table) {
            let found = present
                .iter()
                .find(|it| it["id"]["S"] == id_of(pair, item))
                .and_then(|it| number(it, "w"));
            let writes = self.writes(table, (pair, item));
            let is_last = |write: &&Write| {
                write.goes_on
                    || !writes.iter().any(|it| it.has_succeeded() && it.began > write.ended)
            };
            let mut last =
                writes.iter().filter(|it| it.outcome != Outcome::Refused).filter(is_last);
            let is_untouched = found.is_none() && !writes.iter().any(Write::has_succeeded);
            let fits = is_untouched || last.any(|it| (!it.is_delete).then_some(it.id) == found);
            assert!(fits, "last writer: {} is {found:?} after {writes:?}", id_of(pair, item));
        }
    }
}

/// Returns the places among an item's states that are not before any successful write that `is_earlier`,
/// and are before each write that `is_later`.
fn possible(
    states: &[Option<i64>],
    writes: &[Write],
    is_earlier: impl Fn(&Write) -> bool,
    is_later: impl Fn(&Write) -> bool,
) -> std::ops::Range<usize> {
    let place = |write: &Write| states.iter().position(|it| *it == Some(write.id));
    let first =
        writes.iter().filter(|it| it.has_succeeded() && is_earlier(it)).filter_map(place).max();
    let end = writes.iter().filter(|it| is_later(it)).filter_map(place).min();
    first.unwrap_or(0)..end.unwrap_or(states.len())
}
