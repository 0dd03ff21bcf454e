//! The files that version 0.6.0 wrote of a numbered ring with zones and capacities, and its new lesson blocks.
//! Their commands are in `written-by.txt`. `tests/e2e/compatibility.test.mjs` opens the level and the figure.

use ringscope::lesson::{Lesson, rehearse};
use ringscope::sim::World;
use ringscope_page::share::{Replay, Run};

use super::cluster::Cluster;
use super::serve::Server;
use super::{kept, own, read};

fn assert_whole(cluster: &mut Cluster) {
    for (line, wanted) in [
        ("locate Keys 50", "Keys/50 at 50\n55 E replica 1\n72 C replica 2"),
        ("locate Fruit apple", "Fruit/apple at 17\n45 B replica 1\n55 E skipped, same zone"),
        ("replicas Keys 50", r#"{"id":50,"name":"Ann"}"#),
        ("replicas Fruit apple", r#"{"name":"apple","price":3}"#),
        ("nodes", "capacity 100"),
        ("nodes", "capacity 65"),
    ] {
        let shown = cluster.run(line);
        assert!(shown.contains(wanted), "{line}: {shown}");
    }
}

#[test]
fn the_state_files_open_with_their_ring_and_capacities() {
    for name in ["closed.state", "killed.state"] {
        let file = own(&format!("0.6.0-{name}"));
        std::fs::copy(kept(&format!("0.6.0/{name}")), &file).expect("the folder can be written");
        assert_whole(&mut Cluster::Served(&Server::with_state(&file), "any"));
    }
}

#[test]
fn the_recording_opens_whole() {
    assert_whole(&mut Cluster::recorded("0.6.0/run.ringscope"));
}

#[test]
fn the_link_has_the_same_results() {
    let run = Run::parse(read("0.6.0/link.txt").trim()).expect("it is whole");
    let mut replay = Replay::new(run, None).expect("a cluster");
    while !replay.go_on(&mut || true).expect("it can be replayed") {}
    let shown = replay.end();
    assert_eq!(shown.difference, None);
    let world = World::restore(&shown.stage.world().snapshot()).expect("this version wrote it");
    assert_whole(&mut Cluster::of(world));
}

#[test]
fn a_goal_about_queues_and_retries_is_reached() {
    let lesson = Lesson::parse(&read("0.6.0/lesson.md")).expect("it has no mistakes");
    let done = rehearse(&lesson, lesson.solution.iter().map(String::as_str)).expect("it runs");
    assert!(done.watch.is_over(), "{}", done.told());
}
