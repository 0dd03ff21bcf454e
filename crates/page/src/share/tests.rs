//! Tests of runs that are shared as links and replayed.

use super::*;
use crate::item_loader::Loader;
use crate::session::pace::Speed;
use crate::session::transcript::Outcome;
use crate::session::{PageSession, opening};
use ringscope_engine::base::ErrorKind;

const SAMPLE: &str = include_str!("../../../../www/data/airports.json");

/// Plays frame by frame until nothing moves.
fn play_out(session: &mut PageSession) {
    for frame in 0.. {
        assert!(frame < 100_000, "it does not come to rest");
        let mut slices = 0;
        session.frame(16.7, &mut || {
            slices += 1;
            slices < 400
        });
        if !session.is_animating() {
            return;
        }
    }
}

/// Sample data with `count` rows.
fn rows(count: usize) -> String {
    let rows: Vec<String> = (0..count).map(|row| format!("[\"k{row}\"]")).collect();
    let rows = rows.join(",");
    format!("{{\"table\":\"T\",\"key\":\"id\",\"columns\":[\"id\"],\"rows\":[{rows}]}}")
}

/// The page's opening run, played until nothing moves, with sample data about to load.
fn before_loading(sample: &str) -> PageSession {
    let mut session = opening::session();
    play_out(&mut session);
    session.load(Loader::parse(sample).expect("it is whole"));
    session
}

fn opened(text: &str, sample: &str) -> Shown {
    let run = Run::parse(text).expect("it is whole");
    let sample = run.has_sample().then(|| sample.to_owned());
    let mut replay = Replay::new(run, sample).expect("it begins with a cluster");
    let mut slices = 0;
    while !replay
        .go_on(&mut || {
            slices += 1;
            slices % 50 != 0
        })
        .expect("it can be done again")
    {}
    replay.end()
}

#[track_caller]
fn assert_same_after_replay(session: &PageSession, sample: &str) -> (usize, PageSession) {
    let text = record(session).and_then(|run| run.to_text()).expect("it can be shared");
    let shown = opened(&text, sample);
    assert_eq!((&shown.difference, &shown.remark), (&None, &None));
    let (original, replayed) = (session.world(), shown.stage.world());
    assert_eq!(replayed.now(), original.now());
    assert_eq!(replayed.trace().end(), original.trace().end());
    assert_eq!(replayed.trace().digest(), original.trace().digest());
    assert_eq!(replayed.state_digest(), original.state_digest());
    assert!(!shown.stage.playing);
    let ends = [session, &shown.stage].map(|session| session.history().branch().end);
    assert_eq!(ends[0], ends[1], "the run beyond the cursor is there too");
    (text.len(), shown.stage)
}

/// Commands that a user might run in the first minutes.
const ORDINARY: [&str; 20] = [
    "get Airports SEA",
    "crash B",
    "put Airports SEA '{\"city\":\"Seattle\",\"price\":12}'",
    "get Airports SEA r=1",
    "restart B",
    "set r=1 w=1",
    "put Airports ZRH '{\"city\":\"Zürich\"}'",
    "split A B",
    "put Airports ZRH '{\"city\":\"Zurich\"}'",
    "get Airports ZRH",
    "heal",
    "delete Airports SEA",
    "get Airports SEA",
    "crash C D",
    "put Airports JFK '{\"n\":1}' w=3",
    "restart C D",
    "get Airports JFK",
    "set quorum=sloppy",
    "put Airports JFK '{\"n\":2}'",
    "get Airports JFK consistent=true",
];

#[test]
fn twenty_commands_with_the_airports_are_a_short_link() {
    let mut session = before_loading(SAMPLE);
    play_out(&mut session);
    for line in ORDINARY {
        session.act(line).unwrap_or_else(|error| panic!("{line}: {error}"));
        play_out(&mut session);
    }
    let (length, mut opened) = assert_same_after_replay(&session, SAMPLE);
    let address = "https://somebody.github.io/ringscope/#run=".len() + length;
    assert!(address < 500, "the link has {address} characters");
    // The replayed run continues exactly as the original.
    for session in [&mut session, &mut opened] {
        session.act("put Airports SEA '{}'").unwrap();
        session.act("run 1s").unwrap();
    }
    assert_eq!(session.world().trace().digest(), opened.world().trace().digest());
    let results = results::text(session.history());
    assert!(results.starts_with("put Airports {\"S\":\"DEN\"} => written\nget "), "{results}");
    assert!(results.lines().count() == 14 && results.lines().all(|it| it.contains(" => ")));
    session.act("goto event=3000").unwrap();
    assert!(record(&session).is_err_and(|error| error.message.contains("still loading")));
}

#[test]
fn runs_with_a_cursor_in_the_past_and_interrupted_loading_can_be_shared() {
    let sample = rows(1_000);
    let mut session = before_loading(&sample);
    session.pace.speed = Speed::Sixteen;
    for pause in 0..3 {
        session.act("put Airports SEA '{\"n\":1}'").unwrap();
        for _ in 0..60 {
            let mut slices = 0;
            session.frame(16.7, &mut || {
                slices += 1;
                slices < 20
            });
        }
        assert!(session.loads(), "it is done after {pause} pauses");
        assert!(session.loader_here().unwrap().progress().0 > 0, "it has not gone on");
    }
    assert_same_after_replay(&session, &sample);
    session.stop_loading();
    play_out(&mut session);
    let (_, opened) = assert_same_after_replay(&session, &sample);
    assert!(!opened.loads());
    assert_same_after_replay(&opened, &sample);
    session.act("crash A").unwrap();
    play_out(&mut session);
    session.act("undo").unwrap();
    assert_same_after_replay(&session, &sample);
    session.act("goto 500us").unwrap();
    assert_same_after_replay(&session, &sample);
}

#[test]
fn a_replayed_load_keeps_existing_items() {
    let mut session = opening::session();
    session.act("put Airports SEA '{\"mine\":true}'").unwrap();
    play_out(&mut session);
    session.load(Loader::parse(SAMPLE).expect("it is whole").keeping_existing_items());
    play_out(&mut session);
    let (_, mut opened) = assert_same_after_replay(&session, SAMPLE);
    opened.act("get Airports SEA").unwrap();
    play_out(&mut opened);
    let newest = opened.transcript.entries().next().expect("it was asked").clone();
    assert!(matches!(newest.outcome, Outcome::Done(output) if output.contains("\"mine\":true")));
}

#[test]
fn a_run_that_continues_a_snapshot_contains_it() {
    let mut session = opening::session();
    play_out(&mut session);
    let snapshot = ringscope_engine::sim::World::restore(&session.world().snapshot()).unwrap();
    session.replace(snapshot);
    let (empty, _) = assert_same_after_replay(&session, SAMPLE);
    ORDINARY.iter().for_each(|line| session.act_and_wait(line).unwrap());
    (0..3).for_each(|_| drop(session.act("undo").unwrap()));
    let (all, _) = assert_same_after_replay(&session, SAMPLE);
    assert!(empty < 20_000 && all < empty + 2_000, "{empty} and {all} characters");
}

fn run(cluster: &str, lines: &[&str]) -> Run {
    let step = |line: &&str| Step { gap: Gap::Us(5), action: Action::Line((*line).to_owned()) };
    Run {
        version: env!("CARGO_PKG_VERSION").to_owned(),
        digests: Digests::Results([1; 8]),
        origin: Origin::Cluster(cluster.to_owned()),
        steps: lines.iter().map(step).collect(),
        names: Default::default(),
    }
}

fn outcome(run: Run) -> ringscope_engine::base::Result<Option<String>> {
    let mut replay = Replay::new(Run::parse(&run.to_text()?)?, None)?;
    while !replay.go_on(&mut || true)? {}
    Ok(replay.end().difference)
}

#[test]
fn damaged_links_are_refused_with_a_reason() {
    let text = run("cluster", &["crash A"]).to_text().unwrap();
    assert!(Run::parse(&text).is_ok());
    for at in 0..text.len() {
        let other = if text.as_bytes()[at] == b'A' { "B" } else { "A" };
        let changed = format!("{}{other}{}", &text[..at], &text[at + 1..]);
        for damaged in [&text[..at], &*changed] {
            let refused = Run::parse(damaged).expect_err("it is not what was written");
            assert_eq!(refused.kind, ErrorKind::Invalid, "{refused}");
        }
    }
    assert!(Run::parse(&"A".repeat(200_000)).is_err_and(|it| it.message.contains("too long")));
}

#[test]
fn hostile_links_are_refused_before_they_cost_much() {
    let bomb = "put T k '".to_owned() + &" ".repeat(3 << 20);
    assert!(run(&bomb, &[]).to_text().is_err());
    for (cluster, lines, why) in [
        ("cluster nodes=60000", &[][..], "nodes"),
        ("crash A", &[], "does not begin with a cluster"),
        ("cluster", &["cluster nodes=3"], "unsupported command"),
        ("cluster", &["snapshot x"], "unsupported command"),
        ("cluster", &["crash Z"], "Z"),
    ] {
        let refused = outcome(run(cluster, lines)).expect_err(why);
        assert!(refused.message.contains(why), "{refused}");
    }
    let mut endless = run("cluster", &["crash A"]);
    endless.steps[0].gap = Gap::Us(u64::MAX >> 2);
    let mut replay = Replay::new(endless, None).unwrap();
    replay.player.budget = 10_000;
    assert!(replay.go_on(&mut || true).is_err_and(|it| it.message.contains("too long to replay")));
}

#[test]
fn a_link_of_another_version_is_replayed_and_differences_are_reported() {
    let mut other = run("cluster", &["crash A", "invent B"]);
    other.version = "0.0.1".to_owned();
    let difference = outcome(other.clone()).unwrap().expect("it differs");
    assert!(difference.contains("0.0.1") && difference.contains("only up to"), "{difference}");
    other.steps[1].action = Action::Here;
    let difference = outcome(other).unwrap().expect("it differs");
    assert!(difference.ends_with("has a different result."), "{difference}");
}

fn stage_after(cluster: &str, lines: &[&str]) -> PageSession {
    let mut session = opening::session();
    session.act(cluster).unwrap();
    lines.iter().for_each(|line| session.act_and_wait(line).unwrap());
    session
}

/// The text is part of the link format: if it changes, links warn of results that are the same.
#[test]
fn results_are_requests_with_their_responses_and_nothing_else() {
    let lines = [
        "put T k '{\"n\":1}'",
        "get T k",
        "delete T k",
        "get T k",
        "crash A",
        "put T k '{}' w=3",
        "get T j wait=false",
    ];
    let expected = r#"put T {"S":"k"} => written
get T {"S":"k"} => read {"id":{"S":"k"},"n":{"N":"1"}}
delete T {"S":"k"} => written
get T {"S":"k"} => read null
put T {"S":"k"} => failed quorum
get T {"S":"j"} => read null
"#;
    for cluster in ["cluster nodes=3 seed=1", "cluster nodes=3 seed=2 network=lnkd-disk"] {
        assert_eq!(results::text(stage_after(cluster, &lines).history()), expected, "{cluster}");
    }
}

#[test]
fn only_other_results_cause_a_warning_and_old_links_get_a_remark() {
    let session = stage_after("cluster nodes=3 seed=1", &["put T k '{}'", "run 1s", "get T k"]);
    let changed = |mut run: Run, cluster: &str| {
        run.origin = Origin::Cluster(cluster.to_owned());
        let Shown { difference, remark, .. } = opened(&run.to_text().unwrap(), "");
        (difference.is_some(), remark.is_some())
    };
    let (new, old) = (record(&session).unwrap(), record_exactly(&session).unwrap());
    let Origin::Cluster(same) = old.origin.clone() else { panic!("it has no snapshot") };
    // Another seed gives other times, as another version does.
    assert_eq!(changed(new.clone(), "cluster nodes=3 seed=2"), (false, false));
    assert_eq!(changed(old.clone(), "cluster nodes=3 seed=2"), (false, true));
    assert_eq!(changed(old, &same), (false, false));
    let mut other = new;
    for step in &mut other.steps {
        if matches!(&step.action, Action::Line(line) if line.starts_with("put")) {
            step.action = Action::Line("put T k '{\"n\":1}'".to_owned());
        }
    }
    assert_eq!(changed(other, &same), (true, false));
}

#[test]
fn results_are_the_same_after_the_history_has_dropped_their_events() {
    use ringscope_engine::sim::{ClusterConfig, World};
    use ringscope_engine::travel::{History, Keep};

    let mut world = World::new(ClusterConfig::default()).unwrap();
    world.run_for(ringscope_engine::base::Duration(1_000_000));
    let origin = || World::restore(&world.snapshot()).unwrap();
    let mut session = PageSession::new(origin());
    ORDINARY.iter().for_each(|line| session.act_and_wait(line).unwrap());
    let mut small = History::new(origin(), Keep { events: 50, stretch: 10, ..Keep::PAGE });
    for step in session.world().run().iter() {
        small.run_while(|world| world.happenings() < step.happenings);
        if small.world().now() < step.at {
            small.run_until(step.at);
        }
        small.apply(step.command).unwrap();
    }
    assert!(small.events().len() < session.events().len() / 2);
    assert_eq!(results::text(&small), results::text(session.history()));
}

#[test]
fn links_and_stored_commands_keep_the_node_of_a_request() {
    let mut session = opening::session();
    for line in ["split A", "put T a via=A", "in 1ms 'update T b \\'SET n = 1\\' via=E'"] {
        session.act(line).expect(line);
        let command = session.world().run().last().expect("it is logged").command;
        assert_eq!(postcard::from_bytes(&postcard::to_vec(&command).unwrap()), Ok(command));
        play_out(&mut session);
    }
    assert_same_after_replay(&session, "");
}
