//! The committed snapshots, and what every engine must find in them.

use std::fmt::Write as _;
use std::fs;
use std::path::PathBuf;

use ringscope::api::Call;
use ringscope::base::{ClientId, Duration, NodeId};
use ringscope::data::{KeyAttribute, Projected, TableSchema};
use ringscope::scenario::{Session, parse};
use ringscope::sim::{
    Command, EXACT_TAG, Event, EventKind, Opened, TraceMode, World, seal, unseal,
};
use ringscope::storage::Held;

/// Name of each snapshot, and a scenario that ends where the snapshot was taken.
pub const FILES: [(&str, &str); 7] = [
    (
        "idle",
        "cluster nodes=5 vnodes=4 n=3 r=2 w=2 seed=7 network=lan
         table Airports iata
         put Airports SEA '{\"name\":\"Seattle Tacoma Intl\",\"state\":\"WA\"}'
         put Airports ZRH '{\"name\":\"Zürich\"}'
         delete Airports ZRH
         run 3s",
    ),
    (
        "under_way",
        "cluster nodes=6 vnodes=8 n=3 r=2 w=2 seed=11 network=wan quorum=sloppy placement=equal
         table Carts id resolve=siblings
         table Music artist
         index Music by-song song
         put Carts one '{\"items\":[\"book\"]}'
         put Music Acme '{\"song\":\"Rain\"}'
         weigh B 2
         run 20s
         client2: put Carts one '{\"items\":[\"book\",\"pen\"]}' wait=false
         client3: put Carts one '{\"items\":[\"lamp\"]}' wait=false
         run 2s
         crash C
         put Music Acme '{\"song\":\"Sun\"}' wait=false
         put Carts two '{\"items\":[]}' wait=false
         run 1s
         split A B
         put Music Brox '{\"song\":\"Sun\"}' if=absent wait=false
         workload 5s rate=40 items=9 table=Load
         slow D 3ms
         clock E skew=250ms
         run 160ms
         put Music Cora '{\"song\":\"Snow\"}' wait=false
         run 77ms",
    ),
    (
        "backups",
        "cluster nodes=4 vnodes=4 n=3 r=2 w=2 seed=3 network=lan repair=blocking
         table Music artist
         index Music by-song song
         pitr Music on
         put Music Acme '{\"song\":\"Happy Day\"}'
         put Music Brox '{\"song\":\"Rain\"}'
         run until=1s
         backup Music as=before
         put Music Acme '{\"song\":\"Rain\"}'
         delete Music Brox
         put Music Cora '{\"song\":\"Sun\"}'
         backup Music as=after
         run until=4s
         restore Music at=1s as=Then wait=false
         run 1ms",
    ),
    (
        "types",
        r#"cluster nodes=3 vnodes=4 n=2 r=1 w=2 seed=5 network=ideal timestamps=hlc
         table Days 'number:N'
         table Blobs 'id:B' 'part:N'
         call CreateTable '{"TableName":"Full","BillingMode":"PROVISIONED","ProvisionedThroughput":{"ReadCapacityUnits":7,"WriteCapacityUnits":9},"AttributeDefinitions":[{"AttributeName":"artist","AttributeType":"S"},{"AttributeName":"song","AttributeType":"S"},{"AttributeName":"year","AttributeType":"N"}],"KeySchema":[{"AttributeName":"artist","KeyType":"HASH"},{"AttributeName":"song","KeyType":"RANGE"}],"LocalSecondaryIndexes":[{"IndexName":"by-year","KeySchema":[{"AttributeName":"artist","KeyType":"HASH"},{"AttributeName":"year","KeyType":"RANGE"}],"Projection":{"ProjectionType":"KEYS_ONLY"}}],"GlobalSecondaryIndexes":[{"IndexName":"years","KeySchema":[{"AttributeName":"year","KeyType":"HASH"},{"AttributeName":"song","KeyType":"RANGE"}],"Projection":{"ProjectionType":"INCLUDE","NonKeyAttributes":["tags"]},"ProvisionedThroughput":{"ReadCapacityUnits":1,"WriteCapacityUnits":2}}],"Tags":[{"Key":"of","Value":"music"}]}'
         call UpdateTimeToLive '{"TableName":"Full","TimeToLiveSpecification":{"AttributeName":"gone","Enabled":true}}'
         call PutItem '{"TableName":"Days","Item":{"number":{"N":"-12.5"},"yes":{"BOOL":true},"none":{"NULL":true}}}'
         call PutItem '{"TableName":"Days","Item":{"number":{"N":"1e30"},"list":{"L":[{"S":""},{"N":"0.001"},{"L":[{"M":{"deep":{"B":"AAEC"}}}]}]}}}'
         call PutItem '{"TableName":"Blobs","Item":{"id":{"B":"AP8="},"part":{"N":"2"},"ss":{"SS":["b","a"]},"ns":{"NS":["3","-1"]},"bs":{"BS":["AQ==","AA=="]}}}'
         call PutItem '{"TableName":"Full","Item":{"artist":{"S":"Zürich/✈"},"song":{"S":"Rain"},"year":{"N":"1999"},"tags":{"SS":["wet"]},"more":{"S":"not projected"}}}'
         run 3s"#,
    ),
    (
        "streams",
        r#"cluster nodes=4 vnodes=2 n=3 r=2 w=2 seed=9 network=lan
         call CreateTable '{"TableName":"Airports","BillingMode":"PAY_PER_REQUEST","AttributeDefinitions":[{"AttributeName":"iata","AttributeType":"S"}],"KeySchema":[{"AttributeName":"iata","KeyType":"HASH"}],"StreamSpecification":{"StreamEnabled":true,"StreamViewType":"NEW_AND_OLD_IMAGES"}}'
         put Airports SEA '{"runways":3}'
         put Airports SEA '{"runways":4}'
         put Airports ZRH '{"runways":3}'
         delete Airports ZRH
         run 3s"#,
    ),
    (
        "transactions",
        r#"cluster nodes=5 vnodes=4 n=3 r=2 w=2 seed=7 network=lan
         table Bank id
         put Bank anna '{"has":100}'
         put Bank ben '{"has":10}'
         in 4ms 'abandon'
         call TransactWriteItems '{"TransactItems":[{"Delete":{"TableName":"Bank","Key":{"id":{"S":"anna"}}}},{"Put":{"TableName":"Bank","Item":{"id":{"S":"ben"},"has":{"N":"107"}}}}]}'
         update Bank carl 'ADD has 1' wait=false
         client2: update Bank carl 'ADD has 1' wait=false
         client3: update Bank carl 'ADD has 1' wait=false
         run 1200us"#,
    ),
    (
        "indexes",
        r#"cluster nodes=4 vnodes=4 n=2 r=1 w=2 seed=7 network=ideal
         table Airports iata
         index Airports by-state state
         index Airports by-city city
         run 1s
         put Airports SEA '{"state":"WA","city":"Seattle"}'
         crash D
         put Airports PDX '{"state":"OR","city":"Portland"}' wait=false
         client2: put Airports SEA '{"state":"OR","city":"Seattle"}' wait=false
         client3: put Airports GEG '{"state":"WA","city":"Spokane"}' wait=false
         run 5200us"#,
    ),
];

fn path(name: &str, ending: &str) -> PathBuf {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/snapshots/v1");
    folder.join(format!("{name}.{ending}"))
}

/// The bytes of a committed snapshot.
pub fn bytes(name: &str) -> Vec<u8> {
    let path = path(name, "ringscope");
    fs::read(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn script(name: &str) -> Session {
    let (_, script) = FILES.iter().find(|(file, _)| *file == name).expect(name);
    let mut session = Session::default();
    for text in script.lines() {
        let (line, client) = parse(text.trim()).unwrap_or_else(|error| panic!("{text}: {error}"));
        session.execute(&line, client).unwrap_or_else(|error| panic!("{text}: {error}"));
    }
    session
}

/// Returns the snapshot as an engine with another exact tag would have written it.
pub fn foreign(bytes: &[u8]) -> Vec<u8> {
    let mut body = unseal(bytes).expect("a snapshot");
    let tag = 1 + usize::from(body[0]);
    body[tag] = if body[tag] == 0x7F { 0x7E } else { 0x7F };
    seal(&body)
}

fn open(bytes: &[u8]) -> Opened {
    World::open(bytes).expect("a committed snapshot can be opened for ever")
}

/// Describes a table.
fn declared(schema: &TableSchema) -> String {
    let keys = |keys: &[KeyAttribute]| {
        keys.iter().map(KeyAttribute::to_string).collect::<Vec<_>>().join(" ")
    };
    let own: Vec<KeyAttribute> = schema.key_attributes().cloned().collect();
    let mut text = format!("table {} {} resolve={}\n", schema.name, keys(&own), schema.resolution);
    for index in &schema.indexes {
        let projection = match &index.projection {
            Projected::All => "all".to_owned(),
            Projected::KeysOnly => "keys".to_owned(),
            Projected::Include(names) => names.join(" "),
        };
        let kind = if index.is_global() { "global" } else { "local" };
        let (partition, sort) = (keys(&index.partition), keys(&index.sort));
        let paid = paid_for(index.throughput);
        text += &format!(
            "  {kind} index {}: {partition} / {sort}, has {projection}{paid}\n",
            index.name
        );
    }
    let about = &schema.settings;
    if let Some(expiry) = &schema.expiry {
        text += &format!("  expires by {}, hides: {}\n", expiry.attribute, expiry.hides);
    }
    if let Some(recording) = schema.recording {
        text +=
            &format!("  can be restored since {}, days: {:?}\n", recording.since, recording.days);
    }
    if let Some(stream) = schema.recording.and_then(|recording| recording.stream) {
        text += &format!("  has a stream since {}: {}\n", stream.since, stream.view.name());
    }
    for (key, value) in &about.tags {
        text += &format!("  tag {key}={value}\n");
    }
    let (created, protected) = (about.created, about.is_protected);
    text + &format!("  created {created}, protected: {protected}{}\n", paid_for(about.throughput))
}

fn paid_for(throughput: Option<(u64, u64)>) -> String {
    throughput
        .map_or_else(String::new, |(reads, writes)| format!(", {reads} reads {writes} writes"))
}

/// Describes the data of a world.
fn describe(world: &World) -> String {
    let mut text = format!("{}\nat {}\n", world.config(), world.now());
    for node in (0..world.config().nodes).map(NodeId) {
        let lists = world.preference_lists();
        let vnodes = lists.ring().vnodes().iter().filter(|vnode| vnode.node == node).count();
        let zone = lists.ring().zone(node);
        writeln!(text, "{node}: {vnodes} vnodes in {zone}").expect("memory suffices");
    }
    let mut lines = Vec::new();
    for (_, key, held) in world.stored() {
        let versions = held.versions().iter().map(|version| match &version.item {
            Some(item) => format!("{} {}", version.stamp, item.to_dynamodb_json()),
            None => format!("{} deleted", version.stamp),
        });
        lines.push(format!("{key}: {}\n", versions.collect::<Vec<_>>().join(" | ")));
    }
    lines.sort();
    let copies = lines.len();
    lines.dedup();
    world.tables().for_each(|schema| text += &declared(schema));
    text += &lines.concat();
    writeln!(text, "{} copies of {} items", copies, lines.len()).expect("memory suffices");
    for backup in world.archive().backups() {
        let (id, name, created) = (backup.id, &backup.name, backup.created);
        writeln!(text, "{id} {name} of {} at {created}", backup.schema.name).expect("memory");
        for (key, item) in backup.content.iter().flat_map(|content| content.rows.iter()) {
            writeln!(text, "  {key}: {}", item.to_dynamodb_json()).expect("memory suffices");
        }
    }
    text
}

/// Writes missing files, if `UPDATE_GOLDENFILES` is set.
fn write_missing(name: &str) {
    if std::env::var_os("UPDATE_GOLDENFILES").is_none() {
        return;
    }
    if !path(name, "ringscope").exists() {
        let session = script(name);
        let bytes = session.world().expect("a cluster").snapshot();
        fs::write(path(name, "ringscope"), bytes).expect("the folder is there");
    }
    if !path(name, "txt").exists() {
        let bytes = bytes(name);
        let exact = open(&bytes);
        let data = open(&foreign(&bytes));
        let digest = exact.world.state_digest();
        let text = format!("exact tag {EXACT_TAG}, state {digest}\n{}", describe(&data.world));
        fs::write(path(name, "txt"), text).expect("the folder is there");
    }
}

#[test]
fn committed_snapshots_open_for_ever() {
    for (name, _) in FILES {
        write_missing(name);
        let bytes = bytes(name);
        let expected = fs::read_to_string(path(name, "txt")).expect(name);
        let (exact, expected) = expected.split_once('\n').expect("a line on the exact part");
        let data = open(&foreign(&bytes));
        assert!(!data.is_exact);
        let notice = data.notice().expect("a notice describes the snapshot");
        assert!(notice.contains("without messages in flight"), "{notice}");
        assert_eq!(describe(&data.world), expected, "the data of {name}");
        let opened = open(&bytes);
        if let Some(digest) = exact.strip_prefix(&format!("exact tag {EXACT_TAG}, state ")) {
            let is_same = opened.is_exact && opened.world.state_digest().to_string() == digest;
            assert!(is_same, "{name} continues differently: raise the exact tag");
            assert_eq!(opened.notice(), None);
        } else {
            assert!(!opened.is_exact);
        }
    }
}

#[test]
fn data_alone_is_a_cluster_at_rest() {
    // Transactions are ended first: that is another test.
    for (name, _) in FILES.into_iter().filter(|(name, _)| *name != "transactions") {
        let mut world = open(&foreign(&bytes(name))).world;
        let lists = world.shared_preference_lists();
        let held: Vec<_> =
            world.stored().map(|(node, key, held)| (node, key.clone(), held.clone())).collect();
        for (_, key, held) in &held {
            let owners = lists.at(key.position);
            let others = owners.iter().map(|owner| world.store(*owner).and_then(|it| it.get(key)));
            assert!(others.into_iter().all(|other| other == Some(held)), "{name}: {key}");
        }
        for node in lists.members().iter().copied() {
            assert!(world.is_up(node), "{name}: {node}");
        }
        let items = |world: &World| {
            let live = |held: &Held| held.live().next().is_some();
            let all = world.stored().filter(|(_, _, held)| live(held));
            all.map(|(node, key, held)| (node, key.clone(), held.clone())).collect::<Vec<_>>()
        };
        let before = items(&world);
        let again = World::restore(&world.snapshot()).expect("it is a world like any other");
        assert_eq!(again.state_digest(), world.state_digest());
        world.run_for(ringscope::base::Duration::from_ms(60_000));
        assert_eq!(items(&world), before, "{name}: nothing was left to do");
        for schema in world.tables() {
            for index in &schema.indexes {
                assert!(world.index_errors(schema, index).is_empty(), "{name}: {}", index.name);
                assert!(!world.is_building(&schema.name, &index.name), "{name}: {}", index.name);
            }
        }
    }
}

/// In the snapshot, C is down. In a cluster that has its data alone, all nodes are up.
#[test]
fn after_data_alone_a_script_can_restart_what_was_down() {
    let mut world = open(&foreign(&bytes("under_way"))).world;
    world.trace_from_here(TraceMode::Full);
    world.apply(Command::Restart(NodeId(2))).expect("it was down in the snapshot");
    world.run_for(Duration::from_ms(1));
    let restarts =
        |event: &Event| matches!(event.kind, EventKind::Restarted { node: NodeId(2), .. });
    assert!(world.trace().events().iter().any(restarts));
    assert!(world.apply(Command::Restart(NodeId(2))).is_err(), "it is up");
}

#[test]
fn data_alone_takes_writes_as_before() {
    let world = open(&foreign(&bytes("under_way"))).world;
    let mut session = Session::default();
    session.begin(world);
    let mut say = |text: &str| {
        let (line, client) = parse(text).expect(text);
        session.execute(&line, client).unwrap_or_else(|error| panic!("{text}: {error}"))
    };
    let seen = say("get Carts one");
    assert!(seen.contains("pen") && seen.contains("lamp"), "{seen}");
    say("put Carts one '{\"items\":[\"all\"]}' context='C1:3'");
    let seen = say("get Carts one");
    assert!(seen.contains("all") && !seen.contains("pen"), "{seen}");
    say("put Music Acme '{\"song\":\"Wind\"}' if='attribute_exists(song)'");
    assert!(say("get Music Acme").contains("Wind"));
}

#[test]
fn exact_continuation_is_that_of_the_scenario() {
    for (name, _) in FILES {
        let mut opened = open(&bytes(name));
        if opened.is_exact {
            let session = script(name);
            let mut world = session.world().expect("a cluster").clone();
            for world in [&mut opened.world, &mut world] {
                world.run_for(ringscope::base::Duration::from_ms(5_000));
            }
            assert_eq!(opened.world.state_digest(), world.state_digest(), "{name}");
            assert_eq!(opened.world.trace().digest(), world.trace().digest(), "{name}");
        }
    }
}

/// In a cluster that is restored from data alone, only the ledger still knows of a transfer.
/// Wherever in the transfer the snapshot was taken, it must be finished or undone.
#[test]
fn data_alone_ends_transactions() {
    let put = |id, has| {
        format!(r#"{{"TableName":"Bank","Item":{{"id":{{"S":"{id}"}},"has":{{"N":"{has}"}}}}}}"#)
    };
    let add = |id, count| {
        format!(
            r#"{{"Update":{{"TableName":"Bank","Key":{{"id":{{"S":"{id}"}}}},"UpdateExpression":"ADD has :n",
                "ExpressionAttributeValues":{{":n":{{"N":"{count}"}}}}}}}}"#
        )
    };
    let transfer = format!(r#"{{"TransactItems":[{},{}]}}"#, add("anna", -30), add("ben", 30));
    let mut session = Session::default();
    let mut say = |text: &str| {
        let (line, client) = parse(text).expect(text);
        session.execute(&line, client).unwrap_or_else(|error| panic!("{text}: {error}"))
    };
    say("cluster nodes=5 seed=7");
    say("table Bank id");
    say(&format!("call PutItem '{}'", put("anna", 100)));
    say(&format!("call PutItem '{}'", put("ben", 10)));
    let mut world = session.world().expect("a cluster").clone();
    let call = Call::parse("TransactWriteItems", &transfer, &world).expect("a request");
    for command in call.commands(ClientId(0)) {
        world.apply(command).expect("it is possible");
    }
    let mut ends = [0, 0];
    for _ in 0..40 {
        world.run_for(Duration(250));
        let mut other = open(&foreign(&world.snapshot())).world;
        other.run_for(Duration::from_ms(20_000));
        let held: Vec<_> =
            other.stored().filter(|(_, key, _)| key.table().as_str() == "Bank").collect();
        assert!(held.iter().all(|(_, _, held)| held.newest().lock().is_none()));
        let has = |name: &str| {
            let mut all = held.iter().filter(|(_, key, _)| key.key().to_string() == name);
            let item =
                all.next().and_then(|(_, _, held)| held.newest().item.clone()).expect("an item");
            item.get("has").expect("a number").to_json()
        };
        match (has("anna").as_str(), has("ben").as_str()) {
            ("100", "10") => ends[0] += 1,
            ("70", "40") => ends[1] += 1,
            other => panic!("half of it is done: {other:?}"),
        }
    }
    assert!(ends[0] > 0 && ends[1] > 0, "{ends:?}");
}

#[test]
fn another_engine_names_the_backups_and_restores_that_it_leaves_out() {
    let mut session = Session::default();
    let lines = [
        "cluster",
        "put T a '{}'",
        "backup T as=first",
        "restore first as=U wait=false",
        "backup T as=second wait=false",
    ];
    for (line, client) in lines.map(|text| parse(text).expect(text)) {
        session.execute(&line, client).expect("it is possible");
    }
    let notice =
        open(&foreign(&session.world().expect("a cluster").snapshot())).notice().expect("a notice");
    assert!(notice.ends_with("progress: the backup second of T, the restore into U."), "{notice}");
}
