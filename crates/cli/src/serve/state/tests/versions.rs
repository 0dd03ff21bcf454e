//! Files from another version of the engine, or with a log that a replay does not reproduce.

use super::*;
use ringscope_engine::base::UNIX_EPOCH_S;
use ringscope_engine::data::AttributeValue;
use ringscope_engine::global::RegionFault;
use ringscope_engine::sim::{EXACT_TAG, read_acknowledged, seal, unseal};

/// Returns the snapshot as an engine with another internal state would have written it.
pub fn of_another_engine(snapshot: &[u8]) -> Vec<u8> {
    let mut body = unseal(snapshot).expect("it is one");
    let tag = 1 + usize::from(body[0]);
    // A kept file may have an earlier tag.
    assert!(u32::from(body[tag]) <= EXACT_TAG);
    body[tag] = 0x7F;
    seal(&body)
}

/// Returns a log with other virtual times: in format 2 with results, or in format 1 without.
pub fn rewritten(
    log: &[u8],
    at: impl Fn(VirtualTime) -> VirtualTime,
    has_results: bool,
) -> Vec<u8> {
    let (mut rewritten, mut happened) = (Log::default(), 0);
    for entry in log::read(log).expect("it is whole") {
        happened += entry.happenings;
        match entry.content {
            log::Content::Command(command) => {
                let command = command.decode().expect("a command");
                rewritten.add(happened, at(entry.at), Some(&command));
            }
            log::Content::Writes(writes) if has_results => {
                let writes = read_acknowledged(writes).expect("writes");
                rewritten.add_writes(happened, at(entry.at), &writes);
            }
            _ => rewritten.add(happened, at(entry.at), None),
        }
    }
    rewritten.bytes
}

/// Returns each counter's value according to the acknowledged updates, and the number of all its
/// updates.
fn counted(path: &Path) -> Vec<(u64, u64)> {
    let (snapshot, entries) = parts(path);
    let entries = log::read(&entries).expect("it is whole");
    let mut counters = vec![(0, 0); 7];
    let counter = |key: &str| key.trim_matches('"').parse::<usize>().expect("a number");
    for entry in &entries {
        match entry.content {
            log::Content::Writes(writes) => {
                for (key, version) in read_acknowledged(writes).expect("writes") {
                    let item = version.item.expect("an update leaves an item");
                    let Some(AttributeValue::N(n)) = item.get("n") else { panic!("a counter") };
                    let (least, _) = &mut counters[counter(&key.key().to_string())];
                    *least = (*least).max(n.to_string().parse().expect("a number"));
                }
            }
            log::Content::Command(command) if command.is_request() => {
                let Ok(Command::Request(wanted)) = command.decode() else { panic!("a request") };
                counters[counter(&wanted.key.key().to_string())].1 += 1;
            }
            _ => {}
        }
    }
    assert!(!snapshot.is_empty());
    counters
}

/// Returns every counter of a world.
fn counters(world: &mut World) -> Vec<u64> {
    let one = |number| {
        let get = format!(
            r#"{{"TableName":"Plain","Key":{{"id":{{"S":"{number}"}}}},"ConsistentRead":true}}"#
        );
        let item = response(world, "GetItem", &get);
        let (_, n) = item.split_once(r#""n":{"N":""#).expect(&item);
        n[..n.find('"').expect("its end")].parse().expect("a number")
    };
    (0..7).map(one).collect()
}

#[test]
fn another_engine_has_every_acknowledged_write() {
    let path = file("later");
    killed(&path);
    let wanted = counted(&path);
    let (snapshot, log) = parts(&path);
    write_parts(&path, MAGIC[1], &of_another_engine(&snapshot), &log);
    let mut world = opened(&path);
    let found = counters(&mut world);
    // Updates without a response are not in the items.
    assert_eq!(found, wanted.iter().map(|(least, _)| *least).collect::<Vec<_>>());
    assert!(found.iter().all(|n| *n > 0));
    fs::remove_file(&path).expect("it is there");
}

#[test]
fn results_decide_if_a_replay_differs() {
    let path = file("course");
    killed(&path);
    let wanted = counted(&path);
    let (snapshot, log) = parts(&path);
    let later = |at: VirtualTime| VirtualTime(at.0 + 1);
    write_parts(&path, MAGIC[1], &snapshot, &rewritten(&log, later, true));
    let mut world = opened(&path);
    assert_eq!(counters(&mut world), wanted.iter().map(|(least, _)| *least).collect::<Vec<_>>());
    fs::remove_file(&path).expect("it is there");
}

#[test]
fn a_log_without_results_is_carried_out_again() {
    let path = file("first-format");
    killed(&path);
    let wanted = counted(&path);
    let (snapshot, log) = parts(&path);
    let commands = rewritten(&log, |at| at, false);
    write_parts(&path, MAGIC[0], &of_another_engine(&snapshot), &commands);
    let mut world = opened(&path);
    assert_eq!(counters(&mut world), wanted.iter().map(|(_, most)| *most).collect::<Vec<_>>());
    fs::remove_file(&path).expect("it is there");
}

/// Flushes the log as before a kill, and opens the file with another engine's tag.
fn reopened_by_another_engine(path: &Path, mut state: StateFile, world: &mut World) -> World {
    let happened = world.happenings();
    state.flush(world, happened).expect("it can be written");
    drop(state);
    let (snapshot, log) = parts(path);
    write_parts(path, MAGIC[2], &of_another_engine(&snapshot), &log);
    opened(path)
}

/// Opens a file of commit e3afa22 twice: unchanged, and with another engine's tag.
#[test]
fn a_file_of_the_first_format_has_the_same_items_in_another_engine() {
    let kept = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/compatibility/killed.state");
    let path = file("kept");
    let (snapshot, log) = parts(&kept);
    let items = |snapshot: &[u8]| {
        write_parts(&path, MAGIC[0], snapshot, &log);
        let mut world = opened(&path);
        ["Film", "Log"].map(|table| scan(&mut world, table))
    };
    let expected = items(&snapshot);
    assert!(expected.iter().all(|table| table.len() > 20));
    assert_eq!(items(&of_another_engine(&snapshot)), expected);
    fs::remove_file(&path).expect("it is there");
}

/// Tables that have been created, deleted, altered, locked and restored since the snapshot.
#[test]
fn another_engine_restores_the_changes_of_tables() {
    let path = file("tables");
    let mut world = world();
    let mut state = StateFile::create(&path, &mut world).expect("it can be written");
    let put = |table: &str, id: &str| {
        format!(r#"{{"TableName":"{table}","Item":{{"id":{{"S":"{id}"}}}}}}"#)
    };
    let transact = format!(
        r#"{{"TransactItems":[{{"Put":{}}},{{"Delete":{{"TableName":"Plain","Key":{{"id":{{"S":"b"}}}}}}}}]}}"#,
        put("Plain", "c")
    );
    let restore =
        r#"{"SourceTableName":"Plain","TargetTableName":"Copy","UseLatestRestorableTime":true}"#;
    let recover = r#"{"TableName":"Plain",
        "PointInTimeRecoverySpecification":{"PointInTimeRecoveryEnabled":true}}"#;
    for (operation, body) in [
        ("CreateTable", TABLE),
        ("PutItem", &put("Plain", "lost")),
        ("DeleteTable", r#"{"TableName":"Plain"}"#),
        ("CreateTable", TABLE),
        ("UpdateContinuousBackups", recover),
        ("PutItem", &put("Plain", "a")),
        ("PutItem", &put("Plain", "b")),
        ("TransactWriteItems", &transact),
        ("RestoreTableToPointInTime", restore),
        ("PutItem", &put("Copy", "d")),
        ("PutItem", &put("Plain", "e")),
    ] {
        ask(&mut world, &mut state, operation, body);
        world.run_until_idle();
        state.note_acknowledged(world.happenings(), &mut world);
        // The latest time to which a table can be restored is five minutes ago.
        world.run_until(VirtualTime(world.now().0 + 600_000_000));
    }
    let mut other = reopened_by_another_engine(&path, state, &mut world);
    for (table, count) in [("Plain", 3), ("Copy", 3)] {
        let expected = scan(&mut world, table);
        assert_eq!(expected.len(), count, "{table}: {expected:?}");
        assert_eq!(scan(&mut other, table), expected, "{table}");
    }
    fs::remove_file(&path).expect("it is there");
}

/// Returns the records of the only stream, in JSON.
pub fn records(world: &mut World) -> Vec<String> {
    let mut ask = |operation: &str, body: serde_json::Value| -> serde_json::Value {
        serde_json::from_str(&response(world, operation, &body.to_string())).expect("JSON")
    };
    let arn = ask("ListStreams", serde_json::json!({}))["Streams"][0]["StreamArn"].clone();
    let stream = ask("DescribeStream", serde_json::json!({ "StreamArn": arn }));
    let shard = &stream["StreamDescription"]["Shards"][0]["ShardId"];
    let begin = serde_json::json!({
        "StreamArn": arn, "ShardId": shard, "ShardIteratorType": "TRIM_HORIZON"
    });
    let iterator = ask("GetShardIterator", begin)["ShardIterator"].clone();
    let page = ask("GetRecords", serde_json::json!({ "ShardIterator": iterator }));
    page["Records"].as_array().expect("a list").iter().map(ToString::to_string).collect()
}

#[test]
fn another_engine_has_the_stream_and_the_past_of_a_table() {
    let path = file("past");
    let mut world = world();
    let mut state = StateFile::create(&path, &mut world).expect("it can be written");
    let begin = world.now();
    let stream =
        r#""StreamSpecification":{"StreamEnabled":true,"StreamViewType":"NEW_AND_OLD_IMAGES"},"#;
    let table = TABLE.replacen('{', &format!("{{{stream}"), 1);
    ask(&mut world, &mut state, "CreateTable", &table);
    let backups = r#"{"TableName":"Plain","PointInTimeRecoverySpecification":{"PointInTimeRecoveryEnabled":true}}"#;
    ask(&mut world, &mut state, "UpdateContinuousBackups", backups);
    for number in 0..40 {
        world.run_until(begin + Duration::from_ms(1_000 * (number + 1)));
        if number == 20 {
            let happened = world.happenings();
            state.replace(&mut world, happened).expect("it can be written");
        }
        let (key, has) = (number % 3, number % 5 > 0);
        let (operation, body) = match has {
            true => {
                ("PutItem", format!(r#""Item":{{"id":{{"S":"{key}"}},"n":{{"N":"{number}"}}}}"#))
            }
            false => ("DeleteItem", format!(r#""Key":{{"id":{{"S":"{key}"}}}}"#)),
        };
        ask(&mut world, &mut state, operation, &format!(r#"{{"TableName":"Plain",{body}}}"#));
        world.run_for(Duration::from_ms(500));
        state.note_acknowledged(world.happenings(), &mut world);
    }
    let mut other = reopened_by_another_engine(&path, state, &mut world);

    let expected = records(&mut world);
    assert!(expected.len() > 30, "{expected:#?}");
    assert_eq!(records(&mut other), expected);
    for after_s in [5_u64, 18, 33] {
        let at = UNIX_EPOCH_S + begin.0 / 1_000_000 + after_s;
        let restore = format!(
            r#"{{"SourceTableName":"Plain","TargetTableName":"At{after_s}","RestoreDateTime":{at}}}"#
        );
        let [was, is] = [&mut world, &mut other].map(|world| {
            response(world, "RestoreTableToPointInTime", &restore);
            world.run_for(Duration::from_ms(5_000));
            scan(world, &format!("At{after_s}"))
        });
        assert_eq!(is, was, "after {after_s} s");
        assert!(!was.is_empty());
    }
    let _ = fs::remove_file(path);
}

#[test]
fn another_engine_replicates_the_last_write_of_a_global_table() {
    let path = file("global");
    let mut world = world();
    let mut state = StateFile::create(&path, &mut world).expect("it can be written");
    ask(&mut world, &mut state, "CreateTable", TABLE);
    let replica =
        r#"{"TableName":"Plain","ReplicaUpdates":[{"Create":{"RegionName":"eu-west-1"}}]}"#;
    ask(&mut world, &mut state, "UpdateTable", replica);
    // The first write is stored in the other region after the second one is acknowledged.
    for n in [1, 2] {
        let put =
            format!(r#"{{"TableName":"Plain","Item":{{"id":{{"S":"a"}},"n":{{"N":"{n}"}}}}}}"#);
        ask(&mut world, &mut state, "PutItem", &put);
        world.run_for(ringscope_engine::base::Duration::from_ms(25));
        state.note_acknowledged(world.happenings(), &mut world);
    }
    let mut world = reopened_by_another_engine(&path, state, &mut world);
    world.run_until_idle();
    let items =
        world.stored().map(|(_, _, held)| held.newest().item.as_ref().map(|it| it.to_json()));
    assert_eq!(items.collect::<Vec<_>>(), vec![Some(r#"{"id":"a","n":2}"#.to_owned()); 6]);
    fs::remove_file(&path).expect("it is there");
}

#[test]
fn another_engine_lets_only_the_writes_of_a_transaction_win_between_regions() {
    let path = file("checked");
    let mut world = world();
    let mut state = StateFile::create(&path, &mut world).expect("it can be written");
    ask(&mut world, &mut state, "CreateTable", TABLE);
    let replica =
        r#"{"TableName":"Plain","ReplicaUpdates":[{"Create":{"RegionName":"eu-west-1"}}]}"#;
    ask(&mut world, &mut state, "UpdateTable", replica);
    let abroad = "eu-west-1".parse().expect("a region");
    world.apply(Command::SetRegionFault(abroad, RegionFault::Isolated)).expect("it has a replica");
    for id in ["checked", "deleted"] {
        let put = format!(r#"{{"TableName":"Plain","Item":{{"id":{{"S":"{id}"}}}}}}"#);
        let client = ClientId::of_region(abroad);
        for command in
            Call::parse_for(client, "PutItem", &put, &world).expect("a put").commands(client)
        {
            world.apply(command).expect("a put");
        }
        world.run_for(Duration::from_ms(100));
    }
    let transact = r#"{"TransactItems":[{"Delete":{"TableName":"Plain","Key":{"id":{"S":"deleted"}}}},
        {"ConditionCheck":{"TableName":"Plain","Key":{"id":{"S":"checked"}},
        "ConditionExpression":"attribute_not_exists(id)"}}]}"#;
    ask(&mut world, &mut state, "TransactWriteItems", transact);
    world.run_for(Duration::from_ms(100));
    state.note_acknowledged(world.happenings(), &mut world);
    let other = reopened_by_another_engine(&path, state, &mut world);
    world.apply(Command::Heal).expect("it is possible");
    for mut world in [world, other] {
        world.run_until_idle();
        assert_eq!(scan(&mut world, "Plain"), [r#"{"id":{"S":"checked"}}"#]);
    }
    fs::remove_file(&path).expect("it is there");
}

#[test]
fn another_engine_repeats_replication_and_expiry_if_the_date_is_ahead() {
    let kept = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/compatibility/59907c1c");
    let (snapshot, log) = parts(&kept.join("killed.state"));
    let mut log = log::read(&log).expect("it is whole");
    let (at, mut more) = (log.last().expect("it has entries").at, Log::default());
    let ahead = date() + Duration::from_ms(3_600_000);
    more.add(0, at, Some(&Command::SetDate { date: ahead, stands: true }));
    more.add(0, at, None);
    log.extend(log::read(&more.bytes).expect("it is whole"));
    let world = replay(&of_another_engine(&snapshot), &log, 2).expect("it is whole").world;
    let name = |name| ringscope_engine::data::TableName::new(name).expect("a name");
    let count = |name| ringscope_files::newest_items(&world, &name).len();
    let seats = world.global_table(&name("Seats")).expect("it has regions");
    let replicas = seats.replicas.iter().map(|it| count(seats.name_in(&seats.name, it.region)));
    assert_eq!((replicas.collect::<Vec<_>>(), count(name("Orders"))), (vec![11, 11], 35));
}
