//! Snapshots, links, stars and homework that the page of commit 77c48607 wrote. The links to a
//! solution and to Side by side, and a student's stored work, need the page:
//! `tests/e2e/compatibility.test.mjs`.

use std::path::MAIN_SEPARATOR;
use std::process::Command;

use ringscope::scenario::command_line;
use ringscope::sim::World;
use ringscope_course::challenges::Record;
use ringscope_course::homework::Assignment;
use ringscope_page::history::snapshots::{SnapshotStore, TextStore};
use serde_json::{Value, json};

use super::cluster::Cluster;
use super::links::{open, tables, verb};
use super::storage::Browser;
use super::{kept, read};

const COMMIT: &str = "77c48607";

fn expected(commit: &str, name: &str) -> Value {
    serde_json::from_str(&read(&format!("{commit}/{name}"))).expect("JSON")
}

fn list(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().expect("a list").iter()
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a text")
}

#[test]
fn exported_snapshots_have_their_items_indexes_and_backups() {
    let expected = expected(COMMIT, "snapshots/expected.json");
    for mode in ["quorum", "leader"] {
        let file = kept(&format!("77c48607/snapshots/page-{mode}.ringscope"));
        let world = World::open(&std::fs::read(file).expect("it is there")).expect("whole").world;
        assert_eq!(tables(&world), expected["tables"], "{mode}");
        let mut cluster = Cluster::of(world);
        let mut ask = |operation| cluster.send(operation, &json!({"TableName": "Trams"}));
        let names = |all: &Value, name| list(all).map(|it| it[name].clone()).collect::<Value>();
        let indexes = names(&ask("DescribeTable")["Table"]["GlobalSecondaryIndexes"], "IndexName");
        assert_eq!(indexes, expected["indexes"]["Trams"], "{mode}");
        let ttl = ask("DescribeTimeToLive");
        assert_eq!(ttl["TimeToLiveDescription"]["AttributeName"], expected["ttl"]["Trams"]);
        let backups = names(&ask("ListBackups")["BackupSummaries"], "BackupName");
        assert_eq!(backups, expected["backups"][mode], "{mode}");
    }
}

#[test]
fn links_to_runs_have_the_same_commands_and_results() {
    assert_links_run(COMMIT);
}

pub fn assert_links_run(commit: &str) {
    let links = expected(commit, "page/links.json");
    let runs: Vec<_> = list(&links).filter(|link| link["kind"] == "run").collect();
    assert_eq!(runs.len(), 2);
    for link in runs {
        let (name, shown) = (&link["name"], open(&text(&link["address"])[1..]));
        assert_eq!(shown.difference, None, "{name}");
        let world = shown.stage.world();
        let done = world.run().iter().map(|it| verb(&command_line(&it.command)).to_owned());
        // These two lines begin a run and let time pass. They are no commands of the engine.
        let typed = list(&link["commands"]).map(|line| verb(text(line)));
        let typed: Vec<_> = typed.filter(|verb| !["cluster", "run"].contains(verb)).collect();
        assert_eq!(done.collect::<Vec<_>>(), typed, "{name}");
        let down = world.node_statuses().into_iter().filter(|it| !it.up);
        assert_eq!(Value::from_iter(down.map(|it| it.node.to_string())), link["down"], "{name}");
        assert_eq!(tables(world), link["tables"], "{name}");
    }
}

#[test]
fn a_browser_keeps_its_snapshots_and_stars() {
    assert_browser_keeps_work(COMMIT);
}

pub fn assert_browser_keeps_work(commit: &str) {
    let browser = Browser::open(&format!("{commit}/page/storage.json"));
    let progress = read(&format!("{commit}/page/progress.csv"));
    let challenges = progress.lines().skip(1).filter_map(|line| line.split(',').next());
    assert_eq!(Record::table(&browser, challenges), progress);

    let store = TextStore::new(browser);
    let snapshots = store.list().entries.into_iter().map(|entry| {
        let opened = World::open(&store.get(&entry.id).expect("its bytes")).expect("whole");
        (entry.name, tables(&opened.world))
    });
    let expected = expected(commit, "page/storage-expected.json");
    assert_eq!(Value::Object(snapshots.collect()), expected["snapshots"]);
}

#[test]
fn students_keep_their_values_and_their_points() {
    assert_homework_stays(COMMIT, |n, key| format!("N = {n}, how many replicas must store {key}?"));
}

/// `question` returns a sentence of the lesson with a student's values.
pub fn assert_homework_stays(commit: &str, question: fn(&Value, &str) -> String) {
    let assignment =
        Assignment::parse(&read(&format!("{commit}/homework/assignment.json"))).expect("whole");
    for student in list(&expected(commit, "homework/expected.json")) {
        let lesson = assignment.tasks[0].text_for(text(&student["student"])).expect("a lesson");
        let (n, key) = (&student["values"]["n"], text(&student["values"]["key"]));
        assert!(lesson.contains(&question(n, key)), "{lesson}");
    }
    let mut command = Command::new(env!("CARGO_BIN_EXE_ringscope"));
    command.args(["grade", "assignment.json", "submissions", "--csv"]);
    let output =
        command.current_dir(kept(&format!("{commit}/homework"))).output().expect("it starts");
    // The column `file` has paths of this system.
    let grades = read(&format!("{commit}/homework/grades.csv"))
        .replace("submissions/", &format!("submissions{MAIN_SEPARATOR}"));
    assert_eq!(String::from_utf8_lossy(&output.stdout), grades);
}
