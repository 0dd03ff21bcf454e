//! A link, a snapshot, solutions and homework that the page of commit d1764a16 wrote. Its saved
//! clusters, progress and programs need the page, and its levels need the judge:
//! `tests/e2e/compatibility-0.5.test.mjs`.

use std::collections::BTreeSet;

use ringscope::lab::challenge::File;
use ringscope::sim::World;
use ringscope_course::challenges::Playing;
use ringscope_course::homework::{Assignment, Point, Submission};
use ringscope_page::address::{Activity, moves_of_query};
use ringscope_page::history::snapshots::{SnapshotStore, TextStore};
use serde_json::{Value, json};

use super::files_08ea4a00::expected;
use super::files_77c48607::members;
use super::links::{open, tables};
use super::read;
use super::storage::Browser;

const FOLDER: &str = "d1764a16/page";

fn assert_is_cluster(world: &World, cluster: &Value) {
    let statuses = world.node_statuses();
    assert_eq!(cluster["nodes"], statuses.len());
    let down = statuses.iter().filter(|it| !it.up).map(|it| it.node.to_string());
    assert_eq!(Value::from_iter(down), cluster["down"]);
    for (table, items) in members(&cluster["items"]) {
        let item = |(id, it): (_, &Value)| json!({"id": {"S": id}, "note": {"S": it["note"]}});
        assert_eq!(tables(world)[table], Value::from_iter(members(items).map(item)));
    }
}

#[test]
fn a_link_shows_its_run() {
    let shown = open(&expected(FOLDER, "links")["run"].as_str().expect("a text")[1..]);
    assert_eq!(shown.difference, None);
    assert_is_cluster(shown.stage.world(), &expected(FOLDER, "expected")["links"]["run"]);
}

#[test]
fn a_browser_keeps_its_snapshot() {
    let store = TextStore::new(Browser::open(&format!("{FOLDER}/storage.json")));
    let [entry] = &store.list().entries[..] else { panic!("it has one snapshot") };
    let world = World::open(&store.get(&entry.id).expect("its bytes")).expect("whole").world;
    assert_is_cluster(&world, &expected(FOLDER, "expected")["browser"]["snapshots"][&entry.name]);
}

/// Each line of the file has a link to a solution, and the stars that it won.
#[test]
fn a_link_to_a_solution_of_each_challenge_wins_its_stars() {
    let mut challenges = BTreeSet::new();
    for line in read(&format!("{FOLDER}/solutions.txt")).lines() {
        let (link, stars) = line.split_once(' ').expect("two columns");
        let name = Activity::Challenge.named_in(&link[1..]).expect(link);
        let moves = moves_of_query(&link[1..]);
        let file = File::parse(&read(&format!("../../lessons/challenges/{name}.md"))).expect(link);
        let won = Playing::new(file).expect(link).stars_for(&moves.expect(link)).expect(link);
        assert_eq!(format!("{:?}", won.stars()), stars, "{link}");
        challenges.insert(name);
    }
    assert_eq!(challenges.len(), 35);
}

#[test]
fn homework_has_all_levels_and_the_code_for_each() {
    let assignment = Assignment::parse(&read("d1764a16/homework/assignment.json")).expect("whole");
    let submission = Submission::all_in(&read("d1764a16/homework/submission.json")).remove(0);
    let submission = submission.expect("whole");
    assert_eq!(assignment.tasks.len(), 10);
    for task in &assignment.tasks {
        let level = task.text_for(&submission.student).expect("a level");
        let proof = submission.given(&task.name, Point::Proof(0)).expect("its code");
        let code = proof.strip_prefix("0.5.0\n").expect("its version");
        assert!(task.is_level() && level.contains(code), "{}", task.name);
    }
}
