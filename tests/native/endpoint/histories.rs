//! Concurrent clients, each a thread with a connection of its own: 10,200 histories, each about two
//! new items. Every one must be serializable. The stream has each change once, and without
//! faults no request may fail.

use std::collections::BTreeMap;
use std::sync::Barrier;
use std::sync::atomic::AtomicU64;

use ringscope::base::RandomStream;
use ringscope::lab::serial::{self, Access, Effect};
use serde_json::{Value, json};

use super::client::{Client, value_of};
use super::tell;
use crate::server::{Server, table};
use crate::sweep::Sweep;

const CLIENTS: usize = 4;
/// Each test has so many clusters, each with so many histories.
const CLUSTERS: u64 = 34;
const HISTORIES: usize = 50;

/// Each of these begins before a history, unless it is impossible then. Those with `in` begin during
/// one.
const FAULTS: [&str; 20] = [
    "crash A",
    "in 1ms 'crash B'",
    "restart A",
    "restart B",
    "restart A",
    "restart B",
    "in 2ms 'pause C'",
    "resume C",
    "resume C",
    "split D",
    "split A E",
    "link loss=10 duplicate=10",
    "link C D latency=3ms",
    "heal",
    "heal",
    "heal",
    "clock B skew=5s",
    "clock E skew='-5s'",
    "in 3ms abandon",
    "run 3s",
];

/// The requests of one client in one history.
type Work = fn(&mut Client<'_>);

fn lock(client: &mut Client<'_>) {
    for _ in 0..3 {
        if client.put_if_absent() {
            client.delete(0);
        }
    }
}

fn counter_beside_puts(client: &mut Client<'_>) {
    for _ in 0..2 {
        match client.random.below(8) {
            0..3 => client.put(0),
            3..7 => client.add(0),
            _ => client.get(0),
        }
    }
}

fn transfers_beside_puts(client: &mut Client<'_>) {
    for _ in 0..2 {
        match client.random.below(8) {
            item @ 0..4 => client.put(item as usize % 2),
            4 => client.transfer(),
            5 => client.put_both(),
            _ => client.get_both(),
        }
    }
}

fn keys(history: usize) -> [String; 2] {
    ["x", "y"].map(|name| format!("{name}{history}"))
}

/// Runs the histories of one cluster. Returns them, and the responses with a status of 500 or more.
fn run(server: &Server, seed: u64, work: Work, has_faults: bool) -> (Vec<Vec<Access>>, Vec<Value>) {
    let (clock, barrier) = (&AtomicU64::new(0), &Barrier::new(CLIENTS));
    let client = |number: usize| {
        let random = RandomStream::new(seed, &format!("client {number}"));
        let (connection, history, errors) = (server.connect(), Vec::new(), Vec::new());
        let mut client = Client { connection, random, clock, keys: keys(0), history, errors };
        let mut histories = Vec::new();
        for history in 0..HISTORIES {
            client.keys = keys(history);
            if number == 0 && has_faults {
                // Thousands of new connections could use up the ports of Windows and macOS.
                client.connection.tell(FAULTS[client.random.below(FAULTS.len() as u64) as usize]);
            }
            // The first round about an item is a case of its own. Half of the items have had it.
            if number == 0 && history % 2 == 1 {
                client.get_both();
            }
            barrier.wait();
            work(&mut client);
            barrier.wait();
            if number == 1 {
                client.get_both();
            }
            histories.push(std::mem::take(&mut client.history));
        }
        (histories, client.errors)
    };
    let (mut histories, mut errors) = (vec![Vec::new(); HISTORIES], Vec::new());
    std::thread::scope(|scope| {
        let clients: Vec<_> = (0..CLIENTS).map(|it| scope.spawn(move || client(it))).collect();
        for (own, failed) in clients.into_iter().map(|it| it.join().expect("it does not panic")) {
            histories.iter_mut().zip(own).for_each(|(history, own)| history.extend(own));
            errors.extend(failed);
        }
    });
    (histories, errors)
}

/// Returns the new images for each key. Each record must begin where the one before has ended.
fn read_stream(server: &Server, arn: &Value) -> BTreeMap<String, Vec<Value>> {
    let described = server.send("DescribeStream", &json!({"StreamArn": arn}));
    let shard = &described["StreamDescription"]["Shards"][0]["ShardId"];
    let input = json!({"StreamArn": arn, "ShardId": shard, "ShardIteratorType": "TRIM_HORIZON"});
    let mut iterator = server.send("GetShardIterator", &input)["ShardIterator"].take();
    let mut images = BTreeMap::<_, Vec<_>>::new();
    loop {
        let mut page = server.send("GetRecords", &json!({"ShardIterator": iterator}));
        iterator = page["NextShardIterator"].take();
        let records = page["Records"].as_array().expect("a list");
        if records.is_empty() {
            return images;
        }
        for change in records.iter().map(|record| &record["dynamodb"]) {
            let key = change["Keys"]["id"]["S"].as_str().expect("a key").to_owned();
            let own = images.entry(key.clone()).or_default();
            assert_eq!(change["OldImage"], own.last().cloned().unwrap_or_default(), "{key}");
            own.push(change["NewImage"].clone());
        }
    }
}

/// Each write that succeeded has one record. A failed one may have one, too.
fn check_records(images: &[Value], item: usize, history: &[Access]) {
    let writes = history.iter().filter(|it| it.effects[item] != Effect::Keep);
    let (certain, failed): (Vec<_>, Vec<_>) = writes.partition(|it| it.ended.is_some());
    let is_recorded = |write: &&Access| match write.effects[item] {
        Effect::Set(Some(value)) => images.iter().any(|it| value_of(it) == Some(value)),
        _ => true,
    };
    let counts = certain.len()..=certain.len() + failed.len();
    assert!(
        counts.contains(&images.len()) && certain.iter().all(is_recorded),
        "{images:?}: {history:#?}"
    );
}

fn check(work: Work, has_faults: bool) {
    let (server, mut table) = (Server::start(&[]), table());
    table["StreamSpecification"] =
        json!({"StreamEnabled": true, "StreamViewType": "NEW_AND_OLD_IMAGES"});
    let (clusters, mut failed, mut written) = (Sweep::Large.count(CLUSTERS), 0, 0);
    for seed in 0..clusters {
        tell(&server, &format!("cluster seed={seed}"));
        let created = server.send("CreateTable", &table);
        let (histories, errors) = run(&server, seed, work, has_faults);
        for history in &histories {
            assert_eq!(serial::check(history), Ok(()), "{history:#?}");
        }
        let writes = |history: &[Access], item: usize| {
            let is_write = |it: &&Access| it.ended.is_some() && it.effects[item] != Effect::Keep;
            history.iter().filter(is_write).count()
        };
        written += histories.iter().map(|history| writes(history, 0)).sum::<usize>();
        failed += errors.len();
        if has_faults {
            // A record can wait for a transaction whose coordinator has crashed.
            for end in ["heal", "restart A", "restart B", "resume C", "run"] {
                server.tell(end);
            }
        } else {
            assert_eq!(errors, Vec::<Value>::new());
        }
        let records = read_stream(&server, &created["TableDescription"]["LatestStreamArn"]);
        for (number, history) in histories.iter().enumerate() {
            for (item, key) in keys(number).iter().enumerate() {
                check_records(records.get(key).map_or(&[], Vec::as_slice), item, history);
            }
        }
    }
    assert_eq!(failed > 0, has_faults);
    assert!(written > clusters as usize * HISTORIES / 2, "only {written} writes have succeeded");
}

#[test]
fn a_lock_has_one_holder() {
    check(lock, false);
}

#[test]
fn a_lock_has_one_holder_under_faults() {
    check(lock, true);
}

#[test]
fn puts_lose_no_update() {
    check(counter_beside_puts, false);
}

#[test]
fn puts_lose_no_update_under_faults() {
    check(counter_beside_puts, true);
}

#[test]
fn puts_divide_no_transaction() {
    check(transfers_beside_puts, false);
}

#[test]
fn puts_divide_no_transaction_under_faults() {
    check(transfers_beside_puts, true);
}
