//! The server against a plain model: requests, mixed with `run`, `snapshot`, `restore`, `reset`, and
//! kills after which another version opens the state file.

use std::collections::BTreeMap;
use std::panic::catch_unwind;

use serde_json::{Value, json};

use super::versions::{of_another_engine, rewritten};
use super::*;
use crate::serve::engine::{Ask, Engine};
use crate::serve::pace::{self, Time};
use crate::sweep::Sweep;
use ringscope_dynamodb::WorldAccess;
use ringscope_engine::base::{Mutation, RandomStream, with_mutation};
use ringscope_engine::expiry::unix_s;
use ringscope_engine::protocol::ReplicationMode::{self, Leader, Quorum};

const HOME: &str = "us-east-1";
const ABROAD: &str = "eu-west-1";

/// The table. An item is a number, and one that is odd expires five minutes after its write.
#[derive(Clone, Default)]
struct Model {
    /// The values that each item has had, as its stream must show them. `None` is a deletion.
    values: BTreeMap<String, Vec<Option<u64>>>,
    has_ttl: bool,
    has_replica: bool,
}

impl Model {
    fn items(&self) -> BTreeMap<String, u64> {
        self.values.iter().filter_map(|(id, all)| Some((id.clone(), (*all.last()?)?))).collect()
    }

    fn set(&mut self, id: &str, value: Option<u64>) {
        if self.items().get(id).copied() != value {
            self.values.entry(id.to_owned()).or_default().push(value);
        }
    }
}

struct Server {
    engine: Engine,
    path: PathBuf,
    random: RandomStream,
    model: Model,
    snapshot: Option<Model>,
}

impl Drop for Server {
    fn drop(&mut self) {
        self.engine.state = None;
        let _ = fs::remove_file(&self.path);
    }
}

fn number(item: &Value) -> Option<u64> {
    item["n"]["N"].as_str().map(|text| text.parse().expect("a number"))
}

fn id(item: &Value) -> String {
    item["id"]["S"].as_str().expect("a key").to_owned()
}

impl Server {
    fn start(name: &str, replication: ReplicationMode, seed: u64) -> Self {
        let mut config = ClusterConfig { seed, ..ClusterConfig::default() }.for_endpoint();
        config.modes.replication = replication;
        let (path, mut world) = (file(name), pace::begin(config).expect("a cluster"));
        let state = StateFile::create(&path, &mut world).expect("it can be written");
        let (engine, random) =
            (Engine::new(world, Some(state), Time::Fast), RandomStream::new(seed, "server"));
        let mut server = Self { engine, path, random, model: Model::default(), snapshot: None };
        server.create_table();
        server
    }

    /// Sends a request about the table, which must succeed.
    fn ask(&mut self, region: &str, operation: &str, mut input: Value) -> Value {
        input["TableName"] = "Plain".into();
        let (reply, mut response) = tokio::sync::oneshot::channel();
        let (operation, body, region) =
            (operation.to_owned(), input.to_string(), region.parse().expect("a region"));
        self.engine.take([Ask::Request {
            operation,
            body,
            region,
            title: None,
            label: None,
            reply,
        }]);
        self.engine.go_on();
        let output = response
            .try_recv()
            .expect("a response")
            .unwrap_or_else(|error| panic!("{input}: {error}"));
        serde_json::from_str(&output.to_json()).expect("JSON")
    }

    fn create_table(&mut self) {
        let mut table: Value = serde_json::from_str(TABLE).expect("JSON");
        table["StreamSpecification"] =
            json!({"StreamEnabled": true, "StreamViewType": "NEW_AND_OLD_IMAGES"});
        self.ask(HOME, "CreateTable", table);
        self.model = Model::default();
    }

    fn write(&mut self, region: &str) {
        let (id, value) = (format!("k{}", self.random.below(3)), self.random.below(1 << 40));
        let gone = unix_s(self.engine.world().date()) + if value % 2 == 1 { 300 } else { 1 << 30 };
        let [n, gone] = [value, gone].map(|it| json!({"N": it.to_string()}));
        let item = json!({"id": {"S": id}, "n": n, "gone": gone});
        let (operation, input) = match self.random.below(5) {
            0 => ("DeleteItem", json!({"Key": {"id": {"S": id}}})),
            1 => ("PutItem", json!({"Item": item, "ReturnValues": "ALL_OLD"})),
            _ => ("PutItem", json!({"Item": item})),
        };
        self.ask(region, operation, input);
        self.model.set(&id, (operation == "PutItem").then_some(value));
    }

    fn let_items_expire(&mut self) {
        self.engine.lines("run 6m");
        for (id, value) in self.model.items() {
            if self.model.has_ttl && value % 2 == 1 {
                self.model.set(&id, None);
            }
        }
    }

    /// Adds the replica, or removes it just after a write there.
    fn switch_replica(&mut self) {
        self.model.has_replica ^= true;
        let change = if self.model.has_replica { "Create" } else { "Delete" };
        if !self.model.has_replica {
            self.write(ABROAD);
        }
        self.ask(
            HOME,
            "UpdateTable",
            json!({"ReplicaUpdates": [{change: {"RegionName": ABROAD}}]}),
        );
        self.engine.lines("run 3s");
    }

    /// Ends the server as a kill does, and starts it with the file of another engine in this format.
    fn reopen(&mut self, format: usize) {
        self.engine.state = None;
        let (snapshot, log) = parts(&self.path);
        let log = if format == 2 { rewritten(&log, |at| at, true) } else { log };
        write_parts(&self.path, MAGIC[format - 1], &of_another_engine(&snapshot), &log);
        self.restart();
    }

    /// Ends the server as a kill does, and starts it again.
    fn restart(&mut self) {
        self.engine.state = None;
        let (mut world, mut state) =
            StateFile::open(&self.path).expect("it is whole").expect("it is there");
        pace::wake_up(&mut world).expect("a date");
        let happened = world.happenings();
        state.replace(&mut world, happened).expect("it can be written");
        (self.engine, self.snapshot) = (Engine::new(world, Some(state), Time::Fast), None);
    }

    fn step(&mut self) {
        match (self.random.below(24), self.snapshot.clone()) {
            (0, _) => {
                self.engine.lines("reset");
                self.create_table();
            }
            (1 | 2, _) => self.reopen(3),
            (3 | 4, Some(model)) => {
                self.engine.lines("restore kept");
                self.model = model;
                self.check_date();
            }
            (3..=5, _) => {
                self.engine.lines("snapshot kept");
                self.snapshot = Some(self.model.clone());
            }
            (6..=8, _) => {
                self.model.has_ttl ^= true;
                let ttl = json!({"Enabled": self.model.has_ttl, "AttributeName": "gone"});
                self.ask(HOME, "UpdateTimeToLive", json!({"TimeToLiveSpecification": ttl}));
                self.let_items_expire();
            }
            (9 | 10, _) => self.let_items_expire(),
            (11..=13, _) => self.switch_replica(),
            (14..=17, _) if self.model.has_replica => {
                self.write(ABROAD);
                self.engine.lines("run 3s");
            }
            _ => self.write(HOME),
        }
    }

    /// A client that polls must see the date advance.
    fn check_date(&mut self) {
        let later = self.engine.world().date() + Duration::from_ms(20);
        let has_advanced = (0..2_000).any(|_| {
            std::thread::sleep(std::time::Duration::from_millis(5));
            self.ask(HOME, "DescribeTable", json!({}));
            self.engine.world().date() > later
        });
        assert!(has_advanced, "the date stands before {later}");
    }

    fn check_items(&mut self) {
        let page = self.ask(HOME, "Scan", json!({"ConsistentRead": true}));
        let items = page["Items"].as_array().expect("a list").iter();
        let items: BTreeMap<_, _> =
            items.filter_map(|item| Some((id(item), number(item)?))).collect();
        assert_eq!(items, self.model.items(), "the items differ");
    }

    fn check_stream(&mut self) {
        let mut values: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for record in super::versions::records(&mut self.engine.world().clone()) {
            let change = &serde_json::from_str::<Value>(&record).expect("JSON")["dynamodb"];
            values.entry(id(&change["Keys"])).or_default().push(number(&change["NewImage"]));
        }
        assert_eq!(values, self.model.values, "the records differ");
    }
}

fn run(name: &str, replication: ReplicationMode, seed: u64) {
    eprintln!("{replication:?}, seed {seed}");
    let mut server = Server::start(name, replication, seed);
    for _ in 0..40 {
        server.step();
        server.check_items();
        server.check_stream();
    }
    // The log of format 2 tells the items, but not each write that another region has got.
    server.reopen(2);
    server.check_items();
}

const SEEDS: u64 = 12;

#[test]
fn a_server_with_quorums_follows_the_model() {
    (0..Sweep::Small.count(SEEDS)).for_each(|seed| run("quorum-model", Quorum, seed));
}

#[test]
fn a_server_with_leaders_follows_the_model() {
    (0..Sweep::Small.count(SEEDS)).for_each(|seed| run("leader-model", Leader, seed));
}

#[test]
fn upgrades_in_a_row_keep_the_date_and_the_items_that_are_not_due() {
    for replication in [Quorum, Leader] {
        let mut server = Server::start("chain", replication, 0);
        let ttl = json!({"Enabled": true, "AttributeName": "gone"});
        server.ask(HOME, "UpdateTimeToLive", json!({"TimeToLiveSpecification": ttl}));
        for _ in 0..4 {
            // As with many requests, virtual time runs ahead while the date stands still.
            server.engine.set_date(true);
            server.engine.world.iter_mut().for_each(|it| it.run_for(Duration::from_ms(600_000)));
            server.write(HOME);
            server.restart();
            (0..4).for_each(|_| server.write(HOME));
            server.reopen(3);
            let ahead = server.engine.world().date().since(pace::date());
            assert!(ahead < Duration::from_ms(30_000), "{replication:?}: {ahead} ahead");
            server.engine.lines("run 3s");
            server.check_items();
        }
    }
}

#[test]
fn the_model_catches_deliberate_mistakes() {
    let mistakes = [
        (Mutation::DateStandsAfterRestore, "the date stands"),
        (Mutation::BackgroundNotLogged, "the records differ"),
        (Mutation::RegionLeavesWithWrites, "the items differ"),
    ];
    for (mistake, words) in Sweep::Small.sample(mistakes) {
        let is_caught = (0..SEEDS).any(|seed| {
            let ended =
                with_mutation(mistake, || catch_unwind(|| run("mistaken-model", Quorum, seed)));
            ended.is_err_and(|it| it.downcast_ref::<String>().is_some_and(|it| it.contains(words)))
        });
        assert!(is_caught, "{mistake:?}");
    }
}
