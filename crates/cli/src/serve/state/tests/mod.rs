mod model;
mod versions;

use std::fs;
use std::path::PathBuf;

use super::*;
use ringscope_dynamodb::Call;
use ringscope_engine::base::ClientId;
use ringscope_engine::sim::{ClusterConfig, EventKind, TraceMode};

const TABLE: &str = r#"{"TableName":"Plain","BillingMode":"PAY_PER_REQUEST",
    "AttributeDefinitions":[{"AttributeName":"id","AttributeType":"S"}],
    "KeySchema":[{"AttributeName":"id","KeyType":"HASH"}]}"#;

fn file(name: &str) -> PathBuf {
    let path = std::env::temp_dir().join(format!("ringscope-{}-{name}", std::process::id()));
    let _ = fs::remove_file(&path);
    path
}

/// Returns a cluster whose run begins a year after the beginning of virtual time.
fn world() -> World {
    let now = VirtualTime(31_536_000_000_000);
    World::begun_at(now, ClusterConfig::default(), TraceMode::Answers).expect("a cluster")
}

/// Adds the commands of a request to the log, and carries them out.
fn ask(world: &mut World, state: &mut StateFile, operation: &str, body: &str) {
    let call = Call::parse(operation, body, world).expect(body);
    for command in call.commands(ClientId(0)) {
        state.note(world.happenings(), world.now(), Some(&command));
        world.apply(command).expect(body);
    }
}

/// Returns the response to a request, in JSON.
fn response(world: &mut World, operation: &str, body: &str) -> String {
    let call = Call::parse(operation, body, world).expect(body);
    let begin = |command| world.apply(command).expect(body);
    let begun: Vec<_> = call.commands(ClientId(0)).into_iter().filter_map(begin).collect();
    while begun.iter().any(|request| world.awaits(*request)) {
        world.step();
    }
    let answers = world.take_events(Vec::new()).into_iter().filter_map(|event| match event.kind {
        EventKind::Answered { request, answer, .. } if begun.contains(&request) => Some(answer),
        _ => None,
    });
    let answers: Vec<_> = answers.collect();
    call.finish(&answers, world).unwrap_or_else(|error| panic!("{body}: {error}")).to_json()
}

/// Returns a world with writes in progress. Its file is as a killed process leaves it.
fn killed(path: &Path) -> World {
    let mut world = world();
    let mut state = StateFile::create(path, &mut world).expect("it can be written");
    ask(&mut world, &mut state, "CreateTable", TABLE);
    for number in 0..200 {
        let add = format!(
            r#"{{"TableName":"Plain","Key":{{"id":{{"S":"{}"}}}},"UpdateExpression":"ADD n :one",
                "ExpressionAttributeValues":{{":one":{{"N":"1"}}}}}}"#,
            number % 7
        );
        ask(&mut world, &mut state, "UpdateItem", &add);
        // Some requests enter together, others while earlier ones are in progress.
        world.run_steps(number % 40);
        state.note_acknowledged(world.happenings(), &mut world);
    }
    let happened = world.happenings();
    state.flush(&mut world, happened).expect("it can be written");
    world
}

/// Returns the snapshot and the log of a file.
fn parts(path: &Path) -> (Vec<u8>, Vec<u8>) {
    let bytes = fs::read(path).expect("it is there");
    let length = u64::from_le_bytes(bytes[8..HEAD].try_into().expect("eight bytes")) as usize;
    (bytes[HEAD..HEAD + length].to_vec(), bytes[HEAD + length..].to_vec())
}

fn write_parts(path: &Path, magic: &[u8], snapshot: &[u8], log: &[u8]) {
    let length = (snapshot.len() as u64).to_le_bytes();
    fs::write(path, [magic, &length, snapshot, log].concat()).expect("it can be written");
}

fn opened(path: &Path) -> World {
    let (world, _) = StateFile::open(path).expect("it is whole").expect("it is there");
    world
}

/// Returns the items of a table, in JSON and sorted.
fn scan(world: &mut World, table: &str) -> Vec<String> {
    let body = format!(r#"{{"TableName":"{table}","ConsistentRead":true}}"#);
    let output = response(world, "Scan", &body);
    let output: serde_json::Value = serde_json::from_str(&output).expect("JSON");
    assert!(output.get("LastEvaluatedKey").is_none(), "there is more");
    let items = output["Items"].as_array().expect("a list").iter();
    let mut items: Vec<String> = items.map(ToString::to_string).collect();
    items.sort();
    items
}

#[test]
fn the_file_of_a_killed_process_has_the_same_world() {
    let path = file("killed");
    let mut world = killed(&path);
    let mut again = opened(&path);
    let end = world.now().max(again.now()) + ringscope_engine::base::Duration::from_ms(5_000);
    world.run_until(end);
    again.run_until(end);
    assert_eq!(again.state_digest(), world.state_digest());
    fs::remove_file(&path).expect("it is there");
}

#[test]
fn an_incomplete_entry_is_ignored_and_damage_is_reported() {
    let path = file("damaged");
    killed(&path);
    let whole = fs::read(&path).expect("it is there");
    fs::write(&path, &whole[..whole.len() - 5]).expect("it can be written");
    assert!(StateFile::open(&path).is_ok());
    for at in [3, 12, HEAD + 100, whole.len() - 30] {
        let mut damaged = whole.clone();
        damaged[at] ^= 0x10;
        fs::write(&path, &damaged).expect("it can be written");
        let error = StateFile::open(&path).err().expect("it was changed");
        assert!(error.message.contains("Nothing was changed"), "{at}: {error}");
        assert_eq!(fs::read(&path).expect("it is there"), damaged, "it stays as it is");
    }
    fs::remove_file(&path).expect("it is there");
}

#[test]
fn a_file_belongs_to_one_process() {
    let path = file("locked");
    let state = StateFile::create(&path, &mut world()).expect("it can be written");
    let error = StateFile::open(&path).err().expect("it is in use");
    assert!(error.message.contains("another ringscope"), "{error}");
    drop(state);
    assert!(StateFile::open(&path).is_ok_and(|found| found.is_some()));
    fs::remove_file(&path).expect("it is there");
}

#[test]
fn an_empty_file_is_a_new_one_and_a_cut_one_says_so() {
    let path = file("empty");
    fs::write(&path, b"").expect("it can be written");
    assert!(StateFile::open(&path).is_ok_and(|found| found.is_none()));
    drop(StateFile::create(&path, &mut world()).expect("nobody needs what was there"));
    let whole = fs::read(&path).expect("it is there");
    fs::write(&path, &whole[..whole.len() / 2]).expect("it can be written");
    let error = StateFile::open(&path).err().expect("it was cut");
    assert!(error.message.contains("it was cut"), "{error}");
    fs::remove_file(&path).expect("it is there");
}

/// A missing folder has the effect of a full disk: writing fails.
#[test]
fn a_failed_write_is_tried_again_later_with_the_whole_state() {
    let folder = file("gone");
    fs::create_dir(&folder).expect("it can be made");
    let path = folder.join("state");
    let mut world = world();
    let mut state = StateFile::create(&path, &mut world).expect("it can be written");
    ask(&mut world, &mut state, "CreateTable", TABLE);
    // Some file systems of Windows cannot remove a folder with an open file.
    state.file = tempfile::tempfile().expect("it can be made");
    fs::remove_dir_all(&folder).expect("it is there");
    state.is_torn = true;
    let first = state.flush(&mut world, 1).expect_err("there is no folder");
    fs::create_dir(&folder).expect("it can be made");
    assert_eq!(state.flush(&mut world, 1), Err(first), "it is too early");
    state.failed = state.failed.map(|(_, error)| (Date::ZERO, error));
    state.flush(&mut world, 1).expect("it can be written again");
    drop(state);
    let again = opened(&path);
    assert_eq!(again.tables().count(), 1);
    fs::remove_dir_all(&folder).expect("it is there");
}

#[test]
fn a_file_that_is_replaced_in_the_background_has_all_later_writes() {
    let path = file("beside");
    let mut world = world();
    let mut state = StateFile::create(&path, &mut world).expect("it can be written");
    state.most_bytes = 20_000;
    ask(&mut world, &mut state, "CreateTable", TABLE);
    let mut replaced = 0;
    for number in 0..600 {
        let put = format!(r#"{{"TableName":"Plain","Item":{{"id":{{"S":"{number}"}}}}}}"#);
        ask(&mut world, &mut state, "PutItem", &put);
        world.run_steps(25);
        let happened = world.happenings();
        state.note_acknowledged(happened, &mut world);
        state.flush(&mut world, happened).expect("it can be written");
        let is_busy =
            |state: &StateFile| state.rewriting.as_ref().is_some_and(|it| !it.is_written());
        while number % 100 == 99 && is_busy(&state) {
            std::thread::yield_now();
        }
        let begun_at = state.begun_at;
        state.keep_short(&mut world, happened).expect("it can be written");
        replaced += u32::from(state.begun_at != begun_at);
        if number % 50 == 49 {
            // If the process were killed here, the file would lead to the same run.
            let copy = file("beside-copy");
            // Windows lets no other handle read a locked file.
            state.file.unlock().expect("it is locked");
            fs::write(&copy, fs::read(&path).expect("it is there")).expect("it can be written");
            state.file.try_lock().expect("it is unlocked");
            let mut again = opened(&copy);
            again.run_until(VirtualTime(world.now().0 + 5_000_000));
            let mut world = world.clone();
            world.run_until(VirtualTime(world.now().0 + 5_000_000));
            assert_eq!(again.state_digest(), world.state_digest(), "after {number}");
            fs::remove_file(&copy).expect("it is there");
        }
    }
    assert!(replaced > 2, "it was replaced {replaced} times");
    fs::remove_file(&path).expect("it is there");
}
