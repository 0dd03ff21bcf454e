//! Tests of the stage without a browser: each frame is a function call.

use super::selection::Selection;
use super::transcript::{Entry, Outcome};
use super::*;
use crate::loader::Loader;
use ringscope_engine::base::NodeId;
use ringscope_engine::sim::ClusterConfig;

fn stage() -> Stage {
    Stage::new(World::new(ClusterConfig::default()).unwrap())
}

fn play_out(stage: &mut Stage) -> usize {
    let mut frames = 0;
    while stage.is_animating() {
        stage.frame(16.0, &mut || true);
        frames += 1;
        assert!(frames < 10_000, "the stage never comes to rest");
    }
    frames
}

#[test]
fn a_put_plays_over_many_frames_and_then_nothing_moves() {
    let mut stage = stage();
    stage.act("put Airports SEA '{\"city\":\"Seattle\"}'").unwrap();
    assert!(play_out(&mut stage) > 60, "a write passes too fast to watch");
    assert!(stage.story().unwrap().is_over());
    assert!(stage.announcement().starts_with("Write succeeded ("));
}

#[test]
fn silence_before_a_timeout_is_skipped() {
    let mut stage = stage();
    stage.act("put T k '{}'").unwrap();
    stage.act("run 300us").unwrap();
    stage.act("crash A B C D E").unwrap();
    assert!(play_out(&mut stage) < 600);
    assert!(stage.story().unwrap().words().starts_with("Request failed after"));
}

#[test]
fn a_refused_line_changes_nothing_and_is_logged() {
    let mut stage = stage();
    let before = stage.world().state_digest();
    let error = stage.act("put T k 'no json'").unwrap_err();
    assert!(!error.message.is_empty());
    assert_eq!(stage.world().state_digest(), before);
    assert_eq!(stage.transcript.entries().count(), 1);
}

#[test]
fn a_new_cluster_can_be_undone() {
    let mut stage = stage();
    stage.act("put T k '{}'").unwrap();
    let before = stage.world().state_digest();
    stage.act("cluster nodes=9").unwrap();
    assert_eq!(stage.world().config().nodes, 9);
    stage.bring_back();
    assert_eq!(stage.world().state_digest(), before);
}

#[test]
fn a_line_of_several_commands_is_carried_out_whole_or_not_at_all() {
    let mut stage = stage();
    let before = stage.world().state_digest();
    stage.act("crash B Q").unwrap_err();
    assert_eq!(stage.world().state_digest(), before);
}

#[test]
fn a_request_ends_when_its_coordinator_crashes() {
    let mut stage = stage();
    stage.act("put T k '{}'").unwrap();
    while stage.story().unwrap().coordinator.is_none() {
        stage.step();
    }
    let coordinator = stage.story().unwrap().coordinator.unwrap();
    stage.act(&format!("crash {coordinator}")).unwrap();
    stage.loading.loader = Some(Loader::parse(SAMPLE).unwrap());
    stage.playing = true;
    play_out(&mut stage);
    assert!(stage.stories().next().unwrap().is_over());
    assert!(stage.loading.loader.as_ref().unwrap().is_over(), "the sample data waits for ever");
}

#[test]
fn a_workload_with_an_end_ends_and_its_replay_is_the_same() {
    let mut stage = stage();
    stage.act("workload 300ms rate=400 keys=zipf exponent=1.1 clients=2").unwrap();
    stage.act("run 200ms").unwrap();
    stage.act("workloads").unwrap();
    let listed = format!("{:?}", stage.transcript.entries().next().unwrap().outcome);
    assert!(listed.contains("w1 since ") && listed.contains("Load/k0001 gets"), "{listed}");
    stage.act("run").unwrap();
    play_out(&mut stage);
    let digests = |world: &World| (world.trace().digest(), world.state_digest());
    let end = digests(stage.world());
    stage.act("goto start").unwrap();
    stage.act("goto end").unwrap();
    assert_eq!(digests(stage.world()), end);
}

#[test]
fn requests_of_every_client_are_tracked() {
    let mut stage = stage();
    stage.act("client2: put T k '{}'").unwrap();
    play_out(&mut stage);
    assert!(stage.story().unwrap().words().starts_with("Write succeeded"));
}

#[test]
fn requests_of_the_loader_are_not_tracked() {
    let mut stage = stage();
    stage.loading.loader = Some(Loader::parse(SAMPLE).unwrap());
    play_out(&mut stage);
    assert_eq!(stage.loading.loader.as_ref().unwrap().progress(), (2, 0, 2));
    assert_eq!(stage.stories().count(), 0);
}

#[test]
fn loading_finishes_the_open_request_first() {
    let mut stage = stage();
    stage.act("put T k '{}'").unwrap();
    stage.load(Loader::parse(SAMPLE).unwrap());
    assert!(stage.stories().next().unwrap().is_over());
    assert!(stage.loads());
}

#[test]
fn hop_does_nothing_while_paused() {
    let mut stage = stage();
    stage.act("put T k '{}'").unwrap();
    stage.playing = false;
    let before = stage.cursor_us();
    assert!(!stage.hop(&mut || true) && !stage.frame(16.0, &mut || true));
    assert_eq!(stage.cursor_us(), before);
}

const SAMPLE: &str =
    r#"{"source": "a test", "table": "S", "key": "id", "columns": ["id"], "rows": [["a"], ["b"]]}"#;

#[test]
fn a_scheduled_command_does_not_keep_the_page_moving() {
    let mut stage = stage();
    stage.act("in 5s 'crash B'").unwrap();
    assert!(!stage.is_animating());
    stage.act("put T k '{}'").unwrap();
    play_out(&mut stage);
    assert!(
        stage.story().unwrap().is_over() && stage.world().is_up(ringscope_engine::base::NodeId(1))
    );
    stage.act("run 10s").unwrap();
    assert!(!stage.world().is_up(ringscope_engine::base::NodeId(1)));
}

#[test]
fn background_events_are_logged_after_the_line_that_advanced_time() {
    let mut stage = stage();
    stage.act("crash C").unwrap();
    stage.act("run 10s").unwrap();
    let newest = stage.transcript.entries().next().unwrap();
    let Outcome::Happened(events, 0) = &newest.outcome else { panic!("{newest:?}") };
    assert!(events.iter().any(|line| line.contains("suspects C")), "{events:?}");
    assert!(!stage.is_animating());
}

#[test]
fn a_request_to_paused_nodes_does_not_keep_the_page_moving() {
    let mut stage = stage();
    stage.act("pause A B C D E").unwrap();
    stage.act("put T k '{}'").unwrap();
    stage.loading.loader = Some(Loader::parse(SAMPLE).unwrap());
    play_out(&mut stage);
    assert!(stage.stories().next().unwrap().words().starts_with("Request failed after"));
    stage.act("resume A B C D E").unwrap();
    play_out(&mut stage);
}

#[test]
fn reads_of_sibling_tables_mark_no_replica_as_stale() {
    let mut stage = stage();
    stage.act("table Carts id resolve=siblings").unwrap();
    for line in ["put Carts c '{\"a\":1}'", "client2: put Carts c '{\"b\":1}'", "get Carts c"] {
        stage.act(line).unwrap();
        play_out(&mut stage);
    }
    assert!(stage.story().unwrap().words().starts_with("2 siblings"));
    assert!(stage.story().unwrap().ballots.iter().all(|ballot| !ballot.stale));
}

#[test]
fn stepping_back_and_forward_shows_the_same() {
    let mut stage = stage();
    stage.playing = false;
    stage.act("put T k '{\"n\":1}'").unwrap();
    let mut seen = Vec::new();
    for _ in 0..25 {
        seen.push((stage.world().state_digest(), stage.story().cloned()));
        stage.step();
    }
    let last = stage.world().state_digest();
    let mut matches = 0;
    while stage.step_back().is_ok() {
        let digest = stage.world().state_digest();
        if let Some((_, story)) = seen.iter().find(|(seen, _)| *seen == digest) {
            assert_eq!(stage.story(), story.as_ref(), "the story differs after going back");
            matches += 1;
        }
    }
    assert!(matches > 10, "{matches} places were seen again");
    stage.act("goto end").unwrap();
    assert_eq!(stage.world().state_digest(), last);
    assert_eq!(stage.history().branches().len(), 1, "looking parts nothing");
}

#[test]
fn acting_in_the_past_keeps_both_branches() {
    let mut stage = stage();
    stage.act("put T k '{\"n\":1}'").unwrap();
    play_out(&mut stage);
    stage.act("crash A B C").unwrap();
    stage.act("put T k '{\"n\":2}'").unwrap();
    play_out(&mut stage);
    let failed = stage.story().unwrap().words();
    assert!(failed.starts_with("Request failed after"), "{failed}");
    stage.act("undo").unwrap();
    stage.act("undo").unwrap();
    assert!(!stage.playing && stage.world().is_up(NodeId(0)));
    assert!(
        stage.story().unwrap().words().starts_with("Write succeeded"),
        "the story before the crash"
    );
    stage.act("put T k '{\"n\":3}'").unwrap();
    stage.playing = true;
    play_out(&mut stage);
    assert!(stage.story().unwrap().words().starts_with("Write succeeded"));
    stage.act("compare main b2").unwrap();
    assert_eq!(stage.comparison().unwrap().items.len(), 1);
    stage.act("branch main").unwrap();
    stage.act("goto end").unwrap();
    assert_eq!(stage.story().unwrap().words(), failed);
}

#[test]
fn playing_from_the_past_replays_the_recorded_run() {
    let mut stage = stage();
    for number in 0..3 {
        stage.act(&format!("put T k{number} '{{}}'")).unwrap();
        play_out(&mut stage);
    }
    stage.act("run 30s").unwrap();
    let end = stage.history().moment();
    let digest = stage.world().state_digest();
    stage.act("goto start").unwrap();
    assert!(stage.story().is_none() && stage.stories().count() == 0);
    stage.playing = true;
    play_out(&mut stage);
    assert_eq!(stage.stories().count(), 3);
    stage.scrub(end.at);
    assert_eq!(stage.world().state_digest(), digest);
    assert_eq!(stage.history().branches().len(), 1);
}

const SAMPLE_ROWS: usize = 300;

fn sample() -> Loader {
    let rows: Vec<String> = (0..SAMPLE_ROWS).map(|row| format!("[\"k{row}\"]")).collect();
    let rows = rows.join(",");
    let text = format!("{{\"table\":\"T\",\"key\":\"id\",\"columns\":[\"id\"],\"rows\":[{rows}]}}");
    Loader::parse(&text).unwrap()
}

#[test]
fn forward_processes_the_events_that_it_skips() {
    let mut stage = stage();
    stage.load(sample());
    stage.frame(16.0, &mut || true);
    stage.act("forward 200").unwrap();
    stage.playing = true;
    play_out(&mut stage);
    assert_eq!(stage.loader_here().unwrap().progress(), (SAMPLE_ROWS, 0, SAMPLE_ROWS));
    stage.act("put T k '{}'").unwrap();
    stage.act("forward 200").unwrap();
    let outcomes: Vec<_> = stage.transcript.entries().map(|entry| &entry.outcome).collect();
    assert!(!outcomes.contains(&&Outcome::Pending), "{outcomes:?}");
}

#[test]
fn index_updates_are_not_logged() {
    let mut stage = stage();
    let text = r#"{"table":"T","key":"id","indexes":[["by-n",["n"]]],"columns":["id","n"],
        "rows":[["a","x"],["b","y"]]}"#;
    stage.load(Loader::parse(text).unwrap());
    play_out(&mut stage);
    assert_eq!(stage.world().index_statuses()[0].entries, 2);
    let is_background = |entry: &Entry| matches!(entry.outcome, Outcome::Happened(..));
    assert!(!stage.transcript.entries().any(is_background));
}

#[test]
fn loading_belongs_to_its_branch_and_can_be_stopped_from_another() {
    let mut stage = stage();
    stage.load(sample());
    let mut slices = 0;
    stage.frame(16.0, &mut || {
        slices += 1;
        slices < 20
    });
    assert!(!stage.loader_here().unwrap().is_over());
    stage.act("goto start").unwrap();
    stage.act("put T other '{}'").unwrap();
    assert!(stage.loader_here().is_none() && !stage.loads());
    play_out(&mut stage);
    stage.act("branch main").unwrap();
    stage.act("goto end").unwrap();
    assert!(stage.loads(), "it continues on its own branch");
    stage.act("branch b2").unwrap();
    stage.stop_loading();
    stage.act("branch main").unwrap();
    stage.act("goto end").unwrap();
    assert!(!stage.loads());
}

#[test]
fn replayed_events_are_logged_only_once() {
    let mut stage = stage();
    stage.act("put T k '{\"n\":1}'").unwrap();
    play_out(&mut stage);
    stage.act("undo").unwrap();
    stage.act("crash A B C D E").unwrap();
    stage.act("put T k '{\"n\":2}'").unwrap();
    play_out(&mut stage);
    stage.act("run 30s").unwrap();
    let session = |stage: &Stage| -> Vec<_> {
        let is_relevant = |entry: &&super::transcript::Entry| {
            entry.line.starts_with("put") || matches!(entry.outcome, Outcome::Happened(..))
        };
        stage.transcript.entries().filter(is_relevant).cloned().collect()
    };
    let before = session(&stage);
    for line in ["goto start", "branch main", "goto start"] {
        stage.act(line).unwrap();
        stage.playing = true;
        play_out(&mut stage);
    }
    assert_eq!(session(&stage), before);
}

#[test]
fn a_new_branch_clears_the_selected_request() {
    let mut stage = stage();
    stage.act("put T k '{}'").unwrap();
    play_out(&mut stage);
    let request = stage.story().unwrap().request;
    stage.select(Some(Selection::Request(request)));
    stage.act("undo").unwrap();
    stage.act("put T other '{}'").unwrap();
    assert_eq!(stage.selected(), None);
}

#[test]
fn a_node_joins_on_the_page_and_leaves_again() {
    let mut stage = stage();
    for number in 0..40 {
        stage.act(&format!("put T k{number} '{{}}'")).unwrap();
    }
    play_out(&mut stage);
    let plan = stage.plan("add").unwrap().expect("it is a change");
    assert!(plan.moved > 0.1 && plan.words().starts_with("Would move "), "{}", plan.words());
    let refused = stage.plan("remove Q").unwrap_err();
    assert_eq!(refused.message, "there is no node Q");

    stage.act("add").unwrap();
    assert!(stage.is_animating(), "a change is something to wait for");
    let mut stages = Vec::new();
    let mut announcements = Vec::new();
    while stage.is_animating() {
        stage.frame(16.0, &mut || true);
        let scene = stage.scene();
        if let Some(moving) = scene.elastic.as_ref().and_then(|it| it.moving.as_ref()) {
            assert!(moving.ranges >= moving.stretches.len() && !moving.stretches.is_empty());
            stages.push(moving.stage);
        }
        announcements.push(stage.announcement().to_owned());
    }
    stages.dedup();
    assert_eq!(stages, ringscope_engine::ring::ChangeStage::ALL);
    announcements.dedup();
    let begins =
        announcements.iter().find(|it| it.starts_with("Adding node F")).expect("it is announced");
    assert!(begins.contains(" token ranges (") && begins.ends_with("% of the data)."));
    let outcome = stage.outcome().expect("it is done").clone();
    assert!(outcome.starts_with("Adding node F: complete. Moved "), "{outcome}");
    assert!(outcome.contains("; an even share would be "), "{outcome}");
    assert_eq!(stage.seats().count(), 6);

    stage.act("remove B").unwrap();
    while stage.is_animating() {
        stage.frame(16.0, &mut || true);
    }
    let seats = stage.seats();
    assert_eq!((seats.count(), seats.seat(NodeId(1)), seats.seat(NodeId(5))), (5, None, Some(4)));
}

#[test]
fn a_change_that_waits_for_a_crashed_node_does_not_keep_the_page_moving() {
    let mut stage = stage();
    stage.act("set r=1").unwrap();
    stage.act("crash B").unwrap();
    stage.act("add").unwrap();
    assert!(play_out(&mut stage) > 10, "what can be done is seen");
    assert!(stage.world().is_changing(), "with R of 1 every owner has to learn of it");
    stage.act("restart B").unwrap();
    assert!(stage.is_animating());
    play_out(&mut stage);
    assert!(!stage.world().is_changing());
}

#[test]
fn a_run_that_cannot_end_stops_in_the_command_bar_and_in_a_lesson() {
    let times = [false, true].map(|is_lesson| {
        let mut stage = stage();
        for line in ["crash B", "slow A 2s", "add"] {
            stage.act(line).unwrap();
        }
        match is_lesson {
            true => stage.begin_line("run").unwrap(),
            false => drop(stage.act("run").unwrap()),
        }
        assert!(stage.is_line_over());
        let says_so = |entry: &Entry| matches!(&entry.outcome, Outcome::Done(words) if words.contains("still waiting"));
        assert!(stage.transcript.entries().any(says_so));
        stage.world().now()
    });
    assert_eq!(times[0], times[1]);
}

#[test]
fn a_month_passes_and_is_shared_as_a_link() {
    use crate::share::{Replay, Run, record};

    let mut stage = stage();
    for line in ["put T k", "run 30d", "crash B", "run 20s"] {
        stage.act(line).unwrap();
    }
    assert!(stage.world().happenings() < 5_000);
    let link = record(&stage).unwrap().to_text().unwrap();
    let mut replay = Replay::new(Run::parse(&link).unwrap(), None).unwrap();
    while !replay.go_on(&mut || true).unwrap() {}
    let shown = replay.end();
    assert_eq!((shown.difference, shown.stage.world().now()), (None, stage.world().now()));
}
