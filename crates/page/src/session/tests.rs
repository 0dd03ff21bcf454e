//! Tests of the session without a browser: each frame is a function call.

use super::selection::Selection;
use super::transcript::{Entry, Outcome};
use super::*;
use crate::cluster::ownership::PlanOf;
use crate::drawing::seats::Seats;
use crate::item_loader::Loader;
use crate::ring::scene::Scene;
use ringscope_engine::base::NodeId;
use ringscope_engine::sim::ClusterConfig;
use ringscope_scenario::parse;

pub(crate) fn session() -> PageSession {
    PageSession::new(World::new(ClusterConfig::default()).unwrap())
}

pub(crate) fn play_out(session: &mut PageSession) -> usize {
    let mut frames = 0;
    while session.is_animating() {
        session.frame(16.0, &mut || true);
        frames += 1;
        assert!(frames < 10_000, "the session never comes to rest");
    }
    frames
}

#[test]
fn a_put_plays_over_many_frames_and_then_nothing_moves() {
    let mut session = session();
    session.act("put Airports SEA '{\"city\":\"Seattle\"}'").unwrap();
    assert!(play_out(&mut session) > 60, "a write passes too fast to watch");
    assert!(session.story().unwrap().is_over());
    assert!(session.announcement().starts_with("Write succeeded ("));
}

#[test]
fn silence_before_a_timeout_is_skipped() {
    let mut session = session();
    session.act("put T k '{}'").unwrap();
    session.act("run 300us").unwrap();
    session.act("crash A B C D E").unwrap();
    assert!(play_out(&mut session) < 600);
    assert!(session.story().unwrap().words().starts_with("Request failed after"));
}

#[test]
fn a_refused_line_changes_nothing_and_is_logged() {
    let mut session = session();
    let before = session.world().state_digest();
    let error = session.act("put T k 'no json'").unwrap_err();
    assert!(!error.message.is_empty());
    assert_eq!(session.world().state_digest(), before);
    assert_eq!(session.transcript.entries().count(), 1);
}

#[test]
fn a_new_cluster_can_be_undone() {
    let mut session = session();
    session.act("put T k '{}'").unwrap();
    let before = session.world().state_digest();
    session.act("cluster nodes=9").unwrap();
    assert_eq!(session.world().config().nodes, 9);
    session.bring_back();
    assert_eq!(session.world().state_digest(), before);
}

#[test]
fn a_line_of_several_commands_is_carried_out_whole_or_not_at_all() {
    let mut session = session();
    let before = session.world().state_digest();
    session.act("crash B Q").unwrap_err();
    assert_eq!(session.world().state_digest(), before);
}

#[test]
fn a_request_ends_when_its_coordinator_crashes() {
    let mut session = session();
    session.act("put T k '{}'").unwrap();
    while session.story().unwrap().coordinator.is_none() {
        session.step();
    }
    let coordinator = session.story().unwrap().coordinator.unwrap();
    session.act(&format!("crash {coordinator}")).unwrap();
    session.loading.loader = Some(Loader::parse(SAMPLE).unwrap());
    session.playing = true;
    play_out(&mut session);
    assert!(session.stories().next().unwrap().is_over());
    assert!(session.loading.loader.as_ref().unwrap().is_over(), "the sample data waits for ever");
}

#[test]
fn a_workload_with_an_end_ends_and_its_replay_is_the_same() {
    let mut session = session();
    session.act("workload 300ms rate=400 keys=zipf exponent=1.1 clients=2").unwrap();
    session.act("run 200ms").unwrap();
    session.act("workloads").unwrap();
    let listed = format!("{:?}", session.transcript.entries().next().unwrap().outcome);
    assert!(listed.contains("w1 since ") && listed.contains("Load/k0001 gets"), "{listed}");
    session.act("run").unwrap();
    play_out(&mut session);
    let digests = |world: &World| (world.trace().digest(), world.state_digest());
    let end = digests(session.world());
    session.act("goto start").unwrap();
    session.act("goto end").unwrap();
    assert_eq!(digests(session.world()), end);
}

#[test]
fn requests_of_every_client_are_tracked() {
    let mut session = session();
    session.act("client2: put T k '{}'").unwrap();
    play_out(&mut session);
    assert!(session.story().unwrap().words().starts_with("Write succeeded"));
}

#[test]
fn requests_of_the_loader_are_not_tracked() {
    let mut session = session();
    session.loading.loader = Some(Loader::parse(SAMPLE).unwrap());
    play_out(&mut session);
    assert_eq!(session.loading.loader.as_ref().unwrap().progress(), (2, 0, 2));
    assert_eq!(session.stories().count(), 0);
}

#[test]
fn loading_finishes_the_open_request_first() {
    let mut session = session();
    session.act("put T k '{}'").unwrap();
    session.load(Loader::parse(SAMPLE).unwrap());
    assert!(session.stories().next().unwrap().is_over());
    assert!(session.loads());
}

#[test]
fn hop_does_nothing_while_paused() {
    let mut session = session();
    session.act("put T k '{}'").unwrap();
    session.playing = false;
    let before = session.cursor_us();
    assert!(!session.hop(&mut || true) && !session.frame(16.0, &mut || true));
    assert_eq!(session.cursor_us(), before);
}

const SAMPLE: &str =
    r#"{"source": "a test", "table": "S", "key": "id", "columns": ["id"], "rows": [["a"], ["b"]]}"#;

#[test]
fn a_scheduled_command_does_not_keep_the_page_moving() {
    let mut session = session();
    session.act("in 5s 'crash B'").unwrap();
    assert!(!session.is_animating());
    session.act("put T k '{}'").unwrap();
    play_out(&mut session);
    assert!(
        session.story().unwrap().is_over()
            && session.world().is_up(ringscope_engine::base::NodeId(1))
    );
    session.act("run 10s").unwrap();
    assert!(!session.world().is_up(ringscope_engine::base::NodeId(1)));
}

#[test]
fn background_events_are_logged_after_the_line_that_advanced_time() {
    let mut session = session();
    session.act("crash C").unwrap();
    session.act("run 10s").unwrap();
    let newest = session.transcript.entries().next().unwrap();
    let Outcome::Happened(events, 0) = &newest.outcome else { panic!("{newest:?}") };
    assert!(events.iter().any(|line| line.contains("suspects C")), "{events:?}");
    assert!(!session.is_animating());
}

#[test]
fn a_request_to_paused_nodes_does_not_keep_the_page_moving() {
    let mut session = session();
    session.act("pause A B C D E").unwrap();
    session.act("put T k '{}'").unwrap();
    session.loading.loader = Some(Loader::parse(SAMPLE).unwrap());
    play_out(&mut session);
    assert!(session.stories().next().unwrap().words().starts_with("Request failed after"));
    session.act("resume A B C D E").unwrap();
    play_out(&mut session);
}

#[test]
fn reads_of_sibling_tables_mark_no_replica_as_stale() {
    let mut session = session();
    session.act("table Carts id resolve=siblings").unwrap();
    for line in ["put Carts c '{\"a\":1}'", "client2: put Carts c '{\"b\":1}'", "get Carts c"] {
        session.act(line).unwrap();
        play_out(&mut session);
    }
    assert!(session.story().unwrap().words().starts_with("2 siblings"));
    assert!(session.story().unwrap().ballots.iter().all(|ballot| !ballot.stale));
}

#[test]
fn stepping_back_and_forward_shows_the_same() {
    let mut session = session();
    session.playing = false;
    session.act("put T k '{\"n\":1}'").unwrap();
    let mut seen = Vec::new();
    for _ in 0..25 {
        seen.push((session.world().state_digest(), session.story().cloned()));
        session.step();
    }
    let last = session.world().state_digest();
    let mut matches = 0;
    while session.step_back().is_ok() {
        let digest = session.world().state_digest();
        if let Some((_, story)) = seen.iter().find(|(seen, _)| *seen == digest) {
            assert_eq!(session.story(), story.as_ref(), "the story differs after going back");
            matches += 1;
        }
    }
    assert!(matches > 10, "{matches} places were seen again");
    session.act("goto end").unwrap();
    assert_eq!(session.world().state_digest(), last);
    assert_eq!(session.history().branches().len(), 1, "looking parts nothing");
}

#[test]
fn acting_in_the_past_keeps_both_branches() {
    let mut session = session();
    session.act("put T k '{\"n\":1}'").unwrap();
    play_out(&mut session);
    session.act("crash A B C").unwrap();
    session.act("put T k '{\"n\":2}'").unwrap();
    play_out(&mut session);
    let failed = session.story().unwrap().words();
    assert!(failed.starts_with("Request failed after"), "{failed}");
    session.act("undo").unwrap();
    session.act("undo").unwrap();
    assert!(!session.playing && session.world().is_up(NodeId(0)));
    assert!(
        session.story().unwrap().words().starts_with("Write succeeded"),
        "the story before the crash"
    );
    session.act("put T k '{\"n\":3}'").unwrap();
    session.playing = true;
    play_out(&mut session);
    assert!(session.story().unwrap().words().starts_with("Write succeeded"));
    session.act("compare main b2").unwrap();
    assert_eq!(session.comparison().unwrap().items.len(), 1);
    session.act("branch main").unwrap();
    session.act("goto end").unwrap();
    assert_eq!(session.story().unwrap().words(), failed);
}

#[test]
fn playing_from_the_past_replays_the_recorded_run() {
    let mut session = session();
    for number in 0..3 {
        session.act(&format!("put T k{number} '{{}}'")).unwrap();
        play_out(&mut session);
    }
    session.act("run 30s").unwrap();
    let end = session.history().moment();
    let digest = session.world().state_digest();
    session.act("goto start").unwrap();
    assert!(session.story().is_none() && session.stories().count() == 0);
    session.playing = true;
    play_out(&mut session);
    assert_eq!(session.stories().count(), 3);
    session.scrub(end.at);
    assert_eq!(session.world().state_digest(), digest);
    assert_eq!(session.history().branches().len(), 1);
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
    let mut session = session();
    session.load(sample());
    session.frame(16.0, &mut || true);
    session.act("forward 200").unwrap();
    session.playing = true;
    play_out(&mut session);
    assert_eq!(session.loader_here().unwrap().progress(), (SAMPLE_ROWS, 0, SAMPLE_ROWS));
    session.act("put T k '{}'").unwrap();
    session.act("forward 200").unwrap();
    let outcomes: Vec<_> = session.transcript.entries().map(|entry| &entry.outcome).collect();
    assert!(!outcomes.contains(&&Outcome::Pending), "{outcomes:?}");
}

#[test]
fn index_updates_are_not_logged() {
    let mut session = session();
    let text = r#"{"table":"T","key":"id","indexes":[["by-n",["n"]]],"columns":["id","n"],
        "rows":[["a","x"],["b","y"]]}"#;
    session.load(Loader::parse(text).unwrap());
    play_out(&mut session);
    assert_eq!(session.world().index_statuses()[0].entries, 2);
    let is_background = |entry: &Entry| matches!(entry.outcome, Outcome::Happened(..));
    assert!(!session.transcript.entries().any(is_background));
}

#[test]
fn loading_belongs_to_its_branch_and_can_be_stopped_from_another() {
    let mut session = session();
    session.load(sample());
    let mut slices = 0;
    session.frame(16.0, &mut || {
        slices += 1;
        slices < 20
    });
    assert!(!session.loader_here().unwrap().is_over());
    session.act("goto start").unwrap();
    session.act("put T other '{}'").unwrap();
    assert!(session.loader_here().is_none() && !session.loads());
    play_out(&mut session);
    session.act("branch main").unwrap();
    session.act("goto end").unwrap();
    assert!(session.loads(), "it continues on its own branch");
    session.act("branch b2").unwrap();
    session.stop_loading();
    session.act("branch main").unwrap();
    session.act("goto end").unwrap();
    assert!(!session.loads());
}

#[test]
fn replayed_events_are_logged_only_once() {
    let mut session = session();
    session.act("put T k '{\"n\":1}'").unwrap();
    play_out(&mut session);
    session.act("undo").unwrap();
    session.act("crash A B C D E").unwrap();
    session.act("put T k '{\"n\":2}'").unwrap();
    play_out(&mut session);
    session.act("run 30s").unwrap();
    let history = |session: &PageSession| -> Vec<_> {
        let is_relevant = |entry: &&super::transcript::Entry| {
            entry.line.starts_with("put") || matches!(entry.outcome, Outcome::Happened(..))
        };
        session.transcript.entries().filter(is_relevant).cloned().collect()
    };
    let before = history(&session);
    for line in ["goto start", "branch main", "goto start"] {
        session.act(line).unwrap();
        session.playing = true;
        play_out(&mut session);
    }
    assert_eq!(history(&session), before);
}

#[test]
fn a_new_branch_clears_the_selected_request() {
    let mut session = session();
    session.act("put T k '{}'").unwrap();
    play_out(&mut session);
    let request = session.story().unwrap().request;
    session.select(Some(Selection::Request(request)));
    session.act("undo").unwrap();
    session.act("put T other '{}'").unwrap();
    assert_eq!(session.selected(), None);
}

#[test]
fn a_node_joins_on_the_page_and_leaves_again() {
    let mut session = session();
    for number in 0..40 {
        session.act(&format!("put T k{number} '{{}}'")).unwrap();
    }
    play_out(&mut session);
    let plan = PlanOf(&parse("add").unwrap().0).view(&session).unwrap().expect("it is a change");
    assert!(plan.moved > 0.1 && plan.words().starts_with("Would move "), "{}", plan.words());
    let refused = PlanOf(&parse("remove Q").unwrap().0).view(&session).unwrap_err();
    assert_eq!(refused.message, "there is no node Q");

    session.act("add").unwrap();
    assert!(session.is_animating(), "a change is something to wait for");
    let mut stages = Vec::new();
    let mut announcements = Vec::new();
    while session.is_animating() {
        session.frame(16.0, &mut || true);
        let scene = Scene::of(&session);
        if let Some(moving) = scene.elastic.as_ref().and_then(|it| it.moving.as_ref()) {
            assert!(moving.ranges >= moving.stretches.len() && !moving.stretches.is_empty());
            stages.push(moving.stage);
        }
        announcements.push(session.announcement().to_owned());
    }
    stages.dedup();
    assert_eq!(stages, ringscope_engine::ring::ChangeStage::ALL);
    announcements.dedup();
    let begins =
        announcements.iter().find(|it| it.starts_with("Adding node F")).expect("it is announced");
    assert!(begins.contains(" token ranges (") && begins.ends_with(" of 120 copies)."));
    let outcome = session.outcome().expect("it is done").clone();
    assert!(outcome.starts_with("Adding node F: complete. Moved "), "{outcome}");
    assert!(outcome.contains("; an even share would be "), "{outcome}");
    assert_eq!(Seats::of(session.world().standings()).count(), 6);

    session.act("remove B").unwrap();
    while session.is_animating() {
        session.frame(16.0, &mut || true);
    }
    let seats = Seats::of(session.world().standings());
    assert_eq!((seats.count(), seats.seat(NodeId(1)), seats.seat(NodeId(5))), (5, None, Some(4)));
}

#[test]
fn a_change_that_waits_for_a_crashed_node_does_not_keep_the_page_moving() {
    let mut session = session();
    session.act("set r=1").unwrap();
    session.act("crash B").unwrap();
    session.act("add").unwrap();
    assert!(play_out(&mut session) > 10, "what can be done is seen");
    assert!(session.world().is_changing(), "with R of 1 every owner has to learn of it");
    session.act("restart B").unwrap();
    assert!(session.is_animating());
    play_out(&mut session);
    assert!(!session.world().is_changing());
}

#[test]
fn a_run_that_cannot_end_stops_in_the_command_bar_and_in_a_lesson() {
    let times = [false, true].map(|is_lesson| {
        let mut session = session();
        for line in ["crash B", "slow A 2s", "add"] {
            session.act(line).unwrap();
        }
        match is_lesson {
            true => session.begin_line("run").unwrap(),
            false => drop(session.act("run").unwrap()),
        }
        assert!(session.is_line_over());
        let says_so = |entry: &Entry| matches!(&entry.outcome, Outcome::Done(words) if words.contains("still waiting"));
        assert!(session.transcript.entries().any(says_so));
        session.world().now()
    });
    assert_eq!(times[0], times[1]);
}

#[test]
fn a_month_passes_and_is_shared_as_a_link() {
    use crate::share::{Replay, Run, record};

    let mut session = session();
    for line in ["put T k", "run 30d", "crash B", "run 20s"] {
        session.act(line).unwrap();
    }
    assert!(session.world().happenings() < 5_000);
    let link = record(&session).unwrap().to_text().unwrap();
    let mut replay = Replay::new(Run::parse(&link).unwrap(), None).unwrap();
    while !replay.go_on(&mut || true).unwrap() {}
    let shown = replay.end();
    assert_eq!((shown.difference, shown.stage.world().now()), (None, session.world().now()));
}
