//! Stories of whole scenarios.

use super::*;
use ringscope_engine::base::RequestId;
use ringscope_engine::protocol::Vote;
use ringscope_scenario::Session;

fn story_of(script: &str) -> Story {
    let mut session = Session::default();
    session.run_script(&format!("{script}\n---\n")).expect("the script runs");
    let mut story: Option<Story> = None;
    for event in session.world().expect("there is a world").trace().events() {
        match Story::begin(event) {
            Some(begun) => story = Some(begun),
            None => story.iter_mut().for_each(|story| story.add_event(event)),
        }
    }
    story.expect("the script makes a request")
}

#[test]
fn quorum_write_lists_its_votes() {
    let story = story_of("cluster seed=7 vnodes=4\nput T k '{}'\nrun");
    assert!(story.is_over());
    assert_eq!(story.ballots.len(), 3);
    assert_eq!(story.stored.len(), 3);
    assert_eq!(story.have, 3);
    assert!(story.words().starts_with("Write succeeded ("), "{}", story.words());
}

#[test]
fn failed_write_says_that_its_outcome_is_unknown() {
    let story = story_of("cluster nodes=3 w=3\ncrash C\nput T k '{}'\nrun");
    assert!(matches!(story.standing, QuorumState::Missed { .. }));
    assert!(story.words().contains("unknown"), "{}", story.words());
    assert!(story.arrows.iter().any(|arrow| matches!(arrow.fate, Fate::Refused { .. })));
}

#[test]
fn sloppy_write_names_the_hint_and_says_that_it_counts() {
    let story = story_of("cluster quorum=sloppy\ncrash B\nput T k '{}' w=3\nrun");
    let stands_in = story.ballots.iter().find(|ballot| ballot.owner != ballot.replica);
    if let Some(ballot) = stands_in {
        assert_eq!(voter_name(ballot), format!("{} for B", ballot.replica));
    }
    assert!(story.words().contains("stores a hint for B. The hint counts"), "{}", story.words());
}

#[test]
fn stale_read_names_the_repaired_replica() {
    let story =
        story_of("cluster nodes=3 handoff=off\ncrash B\nput T k '{}'\nrestart B\nget T k r=3\nrun");
    let words = story.words();
    assert!(
        words.contains("B returned a stale version. Read repair updated B after the response"),
        "{words}"
    );
    let story = story_of(
        "cluster nodes=3 handoff=off repair=blocking\ncrash B C\nput T k '{}' w=1\n\
         restart B C\nget T k r=3\nrun",
    );
    let words = story.words();
    assert!(words.contains("before the response, so that 2 replicas have this version"), "{words}");
}

#[test]
fn a_queued_round_says_what_it_waits_for() {
    let story = story_of(
        "cluster nodes=3 network=ideal routing=token-aware\ntable T k\n\
         update T k 'ADD n 1' wait=false\nclient2: update T k 'ADD n 1' wait=false\nrun 2ms",
    );
    assert_eq!(story.round, Some(RoundPhase::Queued { ahead: RequestId(0) }));
    let words = story.words();
    assert!(words.contains("Queued on C, behind another request"), "{words}");
}

#[test]
fn a_delete_is_not_called_a_write() {
    let story = story_of("cluster\nput T k '{}'\ndelete T k\nrun");
    assert!(story.status().title.starts_with("Delete succeeded in "));
    assert!(story.words().starts_with("Delete succeeded ("));
}

#[test]
fn the_status_names_the_quorum_that_was_used() {
    let story = story_of("cluster w=2\nput T k '{}' w=1\nrun");
    assert!(story.status().detail.starts_with("W\u{a0}=\u{a0}1. "));
}

#[test]
fn status_count_and_marks_agree_on_the_votes_of_a_failed_write() {
    for seed in 0..12 {
        let story =
            story_of(&format!("cluster nodes=3 seed={seed}\ncrash C\nput T k '{{}}' w=3\nrun"));
        let marks = story.ballots.iter().filter(|it| it.vote == Some(Vote::Counted)).count();
        assert_eq!((story.counted(), marks), (2, 2), "seed {seed}");
        assert!(story.status().detail.starts_with(&format!("{marks} of 3 votes")));
    }
}

#[test]
fn a_read_after_a_restore_is_compared_with_the_snapshot() {
    let story = story_of(
        "cluster nodes=3 r=1 w=1\nput T k '{}' w=3\nsplit C\nput T k '{\"v\":2}' via=A\n\
         snapshot s\nrestore s\nget T k via=C",
    );
    assert_eq!(story.status().title, "Read returned an older version");
}
