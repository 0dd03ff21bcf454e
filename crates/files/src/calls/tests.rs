//! Sessions that are converted into requests and run again.

use super::*;
use crate::{Program, newest_items, script};
use ringscope_engine::base::Result;
use ringscope_scenario::{Session, quoted};

/// Uses every kind of command about tables.
const SESSION: &str = include_str!("session.txt");

fn played(lines: &str) -> Session {
    let mut session = Session::default();
    session.run_script(&format!("{lines}---\n")).unwrap_or_else(|error| panic!("{error}"));
    session
}

fn entries(session: &Session) -> Vec<Entry> {
    let world = session.world().expect("a cluster");
    calls(world, world.run())
}

/// Returns every table with its items.
fn tables(session: &Session) -> Vec<(String, String)> {
    let world = session.world().expect("a cluster");
    let items = |schema: &TableSchema| {
        newest_items(world, &schema.name)
            .iter()
            .map(|item| item.to_dynamodb_json() + "\n")
            .collect()
    };
    world
        .tables()
        .map(|schema| {
            let schema_text = create_request(schema).to_json();
            let recording = schema.recording.map(|recording| recording.days);
            (format!("{schema_text} {:?} {recording:?}", schema.expiry), items(schema))
        })
        .collect()
}

#[test]
fn requests_that_are_played_back_give_the_same_tables() -> Result<()> {
    let session = played(SESSION);
    let mut again = String::from("cluster nodes=3 seed=8\n");
    let mut count = 0;
    for entry in entries(&session) {
        if let Entry::Call(_, Call { operation, input }) = entry {
            again += &format!("call {operation} {}\n", quoted(&input.to_json()));
            count += 1;
        }
    }
    let mut other = Session::default();
    let output = other.run_script(&format!("{again}---\n"))?;
    // Two conditions do not hold in the session, and neither do they here.
    let failures = output.matches("com.amazonaws").count();
    assert_eq!(failures, 2, "{output}");
    assert_eq!(tables(&other), tables(&session));
    assert!(count > 20, "{count} calls");
    Ok(())
}

#[test]
fn sample_data_from_the_start_is_put_first() {
    let session = played("cluster data=airports\nput Airports SEA '{\"n\":1}'\n");
    let mut again = String::from("cluster seed=8\n");
    for entry in entries(&session) {
        let Entry::Call(_, Call { operation, input }) = entry else { panic!("{entry:?}") };
        again += &format!("call {operation} {}\n", quoted(&input.to_json()));
    }
    assert_eq!(tables(&played(&again)), tables(&session));
}

#[test]
fn commands_without_a_request_become_notes() {
    let notes: Vec<String> = entries(&played(SESSION))
        .into_iter()
        .filter_map(|entry| match entry {
            Entry::Note(_, words) => Some(words),
            Entry::Call(..) => None,
        })
        .collect();
    let verbs: Vec<&str> = notes.iter().filter_map(|note| note.split(' ').next()).collect();
    assert_eq!(verbs, ["crash", "restart", "split", "heal"]);
}

#[test]
fn writes_of_the_loader_become_batches_of_distinct_items() {
    let entries = entries(&played(SESSION));
    let last = entries.len() - 2;
    let operations: Vec<&str> = entries[last..]
        .iter()
        .map(|entry| match entry {
            Entry::Call(_, call) => call.operation,
            Entry::Note(..) => "",
        })
        .collect();
    assert_eq!(operations, ["BatchWriteItem", "PutItem"]);
}

/// `tests/clients/test_programs.py` lets their interpreters check the syntax.
#[test]
fn programs_write_values_as_their_languages_do() {
    let entries = entries(&played(SESSION));
    let cli = script(Program::Cli, &entries);
    assert!(cli.contains("call create-table --cli-input-json '{\"TableName\":\"Music\""));
    assert!(cli.contains(r#"{"S":"Seattle'\''s \\ \"Tacoma\""}"#), "{cli}");
    assert!(cli.contains("batch <<'JSON'\n{\"Airports\":["), "{cli}");
    let python = script(Program::Python, &entries);
    assert!(python.contains("call(\"put_item\", **{\"TableName\": \"Airports\""));
    assert!(python.contains("{\"B\": base64.b64decode(\"AAH/\")}"));
    assert!(python.contains("\"ConsistentRead\": True"));
    let javascript = script(Program::JavaScript, &entries);
    assert!(javascript.contains("await call(\"CreateBackup\", {\"TableName\": \"Music\""));
    assert!(javascript.contains("{\"B\": bytes(\"AAH/\")}"));
    assert!(javascript.contains("// at ") && javascript.contains(": crash B\n"));
}
