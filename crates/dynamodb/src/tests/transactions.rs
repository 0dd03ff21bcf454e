//! Payments between accounts, while nodes and coordinators crash. The sum of all accounts stays
//! the same, and no read sees half of a payment.

use std::collections::BTreeMap;

use crate::Call;
use ringscope_engine::base::{
    ClientId, Duration, EventSeq, Mutation, NodeId, RandomStream, RequestId, with_mutation,
};
use ringscope_engine::protocol::{Answer, Transacted};
use ringscope_engine::sim::{ClusterConfig, Command, EventKind, World};

const ACCOUNTS: u64 = 6;
const EACH: i64 = 100;
const PAYMENTS: u32 = 60;

/// The purpose of a request.
enum Asked {
    Payment { number: u32 },
    Look,
}

struct Run {
    world: World,
    choices: RandomStream,
    asked: BTreeMap<RequestId, Asked>,
    seen: EventSeq,
    /// The payments that have ended, and whether they were carried out.
    done: BTreeMap<u32, bool>,
    looks: u32,
}

fn name(account: u64) -> String {
    format!("account {account}")
}

impl Run {
    fn new(seed: u64) -> Self {
        let config = ClusterConfig { seed, ..ClusterConfig::default() };
        let mut world = World::new(config).expect("a cluster of five");
        let table = r#"{"TableName":"Bank","BillingMode":"PAY_PER_REQUEST",
            "AttributeDefinitions":[{"AttributeName":"id","AttributeType":"S"}],
            "KeySchema":[{"AttributeName":"id","KeyType":"HASH"}]}"#;
        give(&mut world, "CreateTable", table);
        for account in 0..ACCOUNTS {
            let item = format!(r#"{{"id":{{"S":"{}"}},"has":{{"N":"{EACH}"}}}}"#, name(account));
            give(&mut world, "PutItem", &format!(r#"{{"TableName":"Bank","Item":{item}}}"#));
        }
        world.run_until_idle();
        let choices = RandomStream::new(seed, "transfers");
        let seen = world.trace().end();
        let (asked, done) = (BTreeMap::new(), BTreeMap::new());
        Self { world, choices, asked, seen, done, looks: 0 }
    }

    /// Moves some money, and adds a receipt to the same transaction.
    fn pay(&mut self, number: u32) {
        let from = self.choices.below(ACCOUNTS);
        let to = (from + 1 + self.choices.below(ACCOUNTS - 1)) % ACCOUNTS;
        let amount = 1 + self.choices.below(60);
        let change = |account, sign, condition| {
            format!(
                r##"{{"Update":{{"TableName":"Bank","Key":{{"id":{{"S":"{}"}}}},
                    "UpdateExpression":"SET has = has {sign} :a"{condition},
                    "ExpressionAttributeValues":{{":a":{{"N":"{amount}"}}}}}}}}"##,
                name(account)
            )
        };
        let receipt = format!(
            r#"{{"Put":{{"TableName":"Bank","Item":{{"id":{{"S":"receipt {number}"}}}}}}}}"#
        );
        let all = [
            change(from, "-", r#","ConditionExpression":"has >= :a""#),
            change(to, "+", ""),
            receipt,
        ];
        let body = format!(r#"{{"TransactItems":[{}]}}"#, all.join(","));
        for request in give(&mut self.world, "TransactWriteItems", &body) {
            self.asked.insert(request, Asked::Payment { number });
        }
    }

    /// Reads all accounts in one transaction.
    fn look(&mut self) {
        let one = |account| {
            format!(
                r#"{{"Get":{{"TableName":"Bank","Key":{{"id":{{"S":"{}"}}}}}}}}"#,
                name(account)
            )
        };
        let all: Vec<String> = (0..ACCOUNTS).map(one).collect();
        let body = format!(r#"{{"TransactItems":[{}]}}"#, all.join(","));
        for request in give(&mut self.world, "TransactGetItems", &body) {
            self.asked.insert(request, Asked::Look);
        }
    }

    fn pass(&mut self, span: Duration) -> Result<(), String> {
        self.world.run_for(span);
        let events = self.world.trace().since(self.seen).to_vec();
        self.seen = self.world.trace().end();
        for event in events {
            let EventKind::Answered { request, answer: Answer::Transacted(outcome), .. } =
                event.kind
            else {
                continue;
            };
            match (self.asked.remove(&request), &*outcome) {
                (Some(Asked::Payment { number }), Transacted::Written { .. }) => {
                    self.done.insert(number, true);
                }
                (Some(Asked::Payment { number }), _) => drop(self.done.insert(number, false)),
                (Some(Asked::Look), Transacted::Read(items)) => {
                    self.looks += 1;
                    let has = items.iter().flatten().filter_map(|item| item.get("has"));
                    let sum: i64 = has.map(|has| has.to_json().parse::<i64>().unwrap_or(0)).sum();
                    if sum != EACH * ACCOUNTS as i64 {
                        return Err(format!("{request} saw {sum}"));
                    }
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// Restarts all nodes, waits until all transactions have ended, and checks the locks, the
    /// accounts and the receipts.
    fn settle(&mut self) -> Result<(), String> {
        for node in 0..5 {
            // A node that is up refuses it.
            let _ = self.world.apply(Command::Restart(NodeId(node)));
        }
        self.pass(Duration::from_ms(60_000))?;
        let locked = self.world.stored().filter(|(_, _, held)| held.newest().lock().is_some());
        match locked.count() {
            0 => {}
            left => return Err(format!("{left} locks were left")),
        }
        let looks = self.looks;
        self.look();
        self.pass(Duration::from_ms(5_000))?;
        if self.looks == looks {
            return Err("the accounts cannot be read any more".to_owned());
        }
        for (number, was_done) in self.done.clone() {
            let key = format!(
                r#"{{"TableName":"Bank","Key":{{"id":{{"S":"receipt {number}"}}}},"ConsistentRead":true}}"#
            );
            let request = give(&mut self.world, "GetItem", &key)[0];
            self.world.run_for(Duration::from_ms(2_000));
            let mut events = self.world.trace().events().iter().rev();
            let found =
                events.find_map(|event| match &event.kind {
                    EventKind::Answered {
                        request: of, answer: Answer::Read { item, .. }, ..
                    } if *of == request => Some(item.is_some()),
                    _ => None,
                });
            if found != Some(was_done) {
                return Err(format!("payment {number}: reported as {was_done}, found {found:?}"));
            }
        }
        Ok(())
    }
}

/// Begins a request of DynamoDB's API.
fn give(world: &mut World, operation: &str, body: &str) -> Vec<RequestId> {
    let call =
        Call::parse(operation, body, world).unwrap_or_else(|error| panic!("{body}: {error}"));
    let commands = call.commands(ClientId(0)).into_iter();
    commands.filter_map(|command| world.apply(command).expect("it is possible")).collect()
}

/// Makes payments and reads, some at the same instant, while one node at a time is down and
/// coordinators crash.
fn run(seed: u64) -> Result<Run, String> {
    let mut run = Run::new(seed);
    let mut down = None;
    for number in 0..PAYMENTS {
        run.pay(number);
        match run.choices.below(12) {
            0..4 => run.look(),
            4 if down.is_none() => {
                let node = NodeId(run.choices.below(5) as u16);
                run.world.apply(Command::Crash(node)).expect("it is up");
                down = Some(node);
            }
            5 | 6 => {
                if let Some(node) = down.take() {
                    run.world.apply(Command::Restart(node)).expect("it is down");
                }
            }
            7 if number % 2 == 0 => {
                run.world.apply(Command::CrashCoordinators).expect("they always can");
            }
            _ => {}
        }
        let pause = run.choices.below(30_000);
        run.pass(Duration(pause))?;
    }
    run.settle()?;
    Ok(run)
}

#[test]
fn payments_are_atomic_and_keep_the_sum() {
    let (mut done, mut refused, mut looks) = (0, 0, 0);
    for seed in 0..12 {
        let run = run(seed).unwrap_or_else(|why| panic!("seed {seed}: {why}"));
        done += run.done.values().filter(|was_done| **was_done).count();
        refused += run.done.values().filter(|was_done| !**was_done).count();
        looks += run.looks;
    }
    assert!(done > 100 && refused > 50 && looks > 50, "{done} {refused} {looks}");
}

#[test]
fn deliberate_mistakes_are_found() {
    for mutation in [Mutation::LocksIgnored, Mutation::ReadOnce] {
        let found = (0..200).any(|seed| with_mutation(mutation, || run(seed)).is_err());
        assert!(found, "{mutation:?}");
    }
}

/// A transaction may consist of conditions alone. It writes nothing, but is not a read either. Its
/// tables may be named by ARNs.
#[test]
fn a_transaction_may_consist_of_conditions() {
    let mut world = super::world_with(&[super::PLAIN]);
    let item = r#"{"TableName":"Plain","Item":{"id":{"S":"1"}}}"#;
    assert_eq!(super::done(&mut world, "PutItem", item), "{}");
    let mut checked = |exists: &str, id: &str| {
        let table = "arn:aws:dynamodb:us-east-1:000000000000:table/Plain";
        let body = format!(
            r#"{{"ReturnConsumedCapacity":"TOTAL","TransactItems":[{{"ConditionCheck":{{
                "TableName":"{table}","Key":{{"id":{{"S":"{id}"}}}},
                "ConditionExpression":"{exists}(id)"}}}}]}}"#
        );
        super::done(&mut world, "TransactWriteItems", &body)
    };
    for (exists, id) in [("attribute_exists", "1"), ("attribute_not_exists", "2")] {
        let answer = checked(exists, id);
        let table = r#"{"ConsumedCapacity":[{"TableName":"arn:aws:dynamodb:"#;
        assert!(answer.starts_with(table), "{answer}");
    }
    let refused = checked("attribute_exists", "2");
    assert!(refused.contains(r#""CancellationReasons":[{"Code":"ConditionalCheckFailed""#));
}

/// Eleven items of 390 KB exceed 4 MB, ten do not.
#[test]
fn the_size_of_a_transaction_is_limited() {
    let mut world = super::world_with(&[super::PLAIN]);
    let filler = "x".repeat(390 * 1024);
    let put = |id: usize| {
        let item = format!(r#"{{"id":{{"S":"{id}"}},"filler":{{"S":"{filler}"}}}}"#);
        format!(r#"{{"Put":{{"TableName":"Plain","Item":{item}}}}}"#)
    };
    let get =
        |id: usize| format!(r#"{{"Get":{{"TableName":"Plain","Key":{{"id":{{"S":"{id}"}}}}}}}}"#);
    let together = |parts: Vec<String>| format!(r#"{{"TransactItems":[{}]}}"#, parts.join(","));
    let refused =
        super::refused(&world, "TransactWriteItems", &together((0..11).map(put).collect()));
    let start = "Transaction payload size cannot exceed 4MB. Payload Size: 4393";
    assert!(refused.message.starts_with(start), "{}", refused.message);
    for some in [0..10, 10..11] {
        let all = together(some.map(put).collect());
        assert_eq!(super::done(&mut world, "TransactWriteItems", &all), "{}");
    }
    let answer = super::done(&mut world, "TransactGetItems", &together((0..11).map(get).collect()));
    assert!(answer.contains("Payload in response is too large."), "{}", &answer[..200]);
}

#[test]
fn only_the_first_of_several_wrong_keys_is_a_reason() {
    let world = super::world_with(&[super::PLAIN]);
    let put = |id| format!(r#"{{"Put":{{"TableName":"Plain","Item":{{"id":{{{id}}}}}}}}}"#);
    let parts = [put(r#""S":"a""#), put(r#""N":"7""#), put(r#""N":"8""#)].join(",");
    let body = format!(r#"{{"TransactItems":[{parts}]}}"#);
    let refused = super::refused(&world, "TransactWriteItems", &body);
    assert!(refused.message.ends_with("[None, ValidationError, None]"), "{}", refused.message);
}

#[test]
fn a_token_is_remembered_for_ten_minutes_of_the_date() {
    let mut world = super::world_with(&[super::PLAIN]);
    super::pass_days(&mut world, 400);
    let add = r#"{"ClientRequestToken":"same","TransactItems":[{"Update":{"TableName":"Plain",
        "Key":{"id":{"S":"1"}},"UpdateExpression":"ADD n :one","ExpressionAttributeValues":{":one":{"N":"1"}}}}]}"#;
    let get = r#"{"TableName":"Plain","Key":{"id":{"S":"1"}},"ConsistentRead":true}"#;
    for (seconds, expected) in [(0, 1), (2, 1), (590, 1), (15, 2)] {
        world.run_for(ringscope_engine::base::Duration::from_ms(seconds * 1_000));
        assert_eq!(super::done(&mut world, "TransactWriteItems", add), "{}");
        let item = super::done(&mut world, "GetItem", get);
        assert!(item.contains(&format!(r#"{{"N":"{expected}"}}"#)), "after {seconds} s: {item}");
    }
}
