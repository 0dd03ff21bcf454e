//! Tests of the status and the events that the page shows for each fault of a node, and for a new node.

use super::ownership::OwnershipChanges;
use crate::ring::tests::played;
use crate::session::PageSession;
use crate::session::transcript::Outcome;
use ringscope_engine::base::ClientId;
use ringscope_engine::ring::ChangeStage;
use ringscope_engine::sim::{ClusterConfig, World};
use ringscope_engine::travel::{History, Keep};
use ringscope_scenario::{Line, cluster_commands};

/// Plays a script in a cluster with the item `T/k`, of which B is a replica.
fn after(script: &str) -> PageSession {
    played(&format!("cluster\nput T k '{{}}'\n{script}"))
}

/// Asserts that the status of the last request has these pieces, the first one at its beginning.
#[track_caller]
fn assert_says(session: &PageSession, pieces: &[&str]) {
    let words = session.story().unwrap().words();
    assert!(words.starts_with(pieces[0]) && pieces.iter().all(|it| words.contains(it)), "{words}");
}

#[test]
fn in_strict_mode_a_hint_is_stored_but_is_no_vote() {
    let failed = after("crash B\nput T k '{}' w=3");
    assert_says(&failed, &["Request failed after", "stores a hint for B. Hints do not count"]);
    assert_says(&after("crash B\nput T k '{}'"), &["Write succeeded", "2 of 2"]);
}

#[test]
fn a_paused_node_lets_a_write_time_out_until_it_resumes() {
    let paused = "cluster nodes=3\npause B\nput T k '{}' w=3 via=A";
    assert_says(&after(paused), &["Request failed after", "timed out with 2 of 3"]);
    let resumed = after(&format!("{paused}\nresume B\nput T k '{{}}' w=3"));
    assert_says(&resumed, &["Write succeeded", "3 of 3"]);
}

#[test]
fn a_node_with_a_wiped_disk_is_rebuilt_before_it_votes() {
    let session = after("wipe B\nrestart B\nrun 10s\nrun 10s");
    let happened = session.transcript.entries().filter_map(|entry| match &entry.outcome {
        Outcome::Happened(events, _) => Some(events.join("\n")),
        _ => None,
    });
    let happened: String = happened.collect();
    for event in ["B has lost its disk: rebuilds", "B is rebuilt and votes again"] {
        assert!(happened.contains(event), "{happened}");
    }
    let status = &session.world().node_statuses()[1];
    assert!(status.up && status.whole && status.items == 1, "{status:?}");
}

#[test]
fn a_new_node_counts_no_copies_in_a_cluster_without_items() {
    let mut history = History::new(World::new(ClusterConfig::default()).unwrap(), Keep::PAGE);
    let add = Line::Add { node: None, weight: None, at: None, zone: None };
    for command in cluster_commands(&history, &add, ClientId(0)).unwrap() {
        history.apply(command).unwrap();
    }
    let copying = (0..10_000).find_map(|_| {
        history.step();
        OwnershipChanges::of(history.world(), &[])?
            .moving
            .filter(|it| it.stage == ChangeStage::Stream)
    });
    assert_eq!(copying.unwrap().words(), "The token ranges that move have no items to copy.");
}
