use ringscope_engine::travel::Keep;
use ringscope_scenario::Session;
use ringscope_scenario::why::{Cause, Effect, Explanation, Finding, explain, legs};

use super::run;

/// Gate 14 is on B, C and D.
const RING: &str = "cluster positions=100 tokens='A:0 B:20 C:40 D:60 E:80'";
const GATES: &str = r#"table Gates 'id:N' hash=mod; put Gates 14 '{"gate":16}'; run"#;
const PUT: &str = r#"put Gates 14 '{"gate":18}'"#;

fn played(settings: &str, script: &str) -> Session {
    let mut session = Session::default();
    let script = script.replace("PUT", PUT);
    let script = match settings.contains("leader") {
        true => format!("cluster {settings}; {}; {script}", GATES.replace(" hash=mod", "")),
        false => format!("{RING} {settings}; {GATES}; {script}"),
    };
    run(&mut session, &script).unwrap();
    session
}

fn explained(session: &Session) -> Explanation {
    explain(session.history().unwrap(), None).unwrap()
}

fn effects(session: &Session) -> Vec<Effect> {
    let replay = |it: &ringscope_scenario::why::WhatIf| it.replay(session.history().unwrap());
    explained(session).what_ifs.iter().map(|it| replay(it).unwrap().finish().effect).collect()
}

/// Checks the finding, and that exactly these commands are blamed.
#[track_caller]
fn check(settings: &str, script: &str, finding: Finding, commands: &[&str]) {
    let mut session = played(settings, script);
    let (explanation, text) = (explained(&session), run(&mut session, "why").unwrap());
    println!("{script}\n{text}");
    let causes = explanation.steps.iter().flat_map(|it| &it.causes);
    let mut blamed: Vec<String> =
        causes.filter(|it| matches!(it, Cause::Command(_))).filter_map(Cause::typed).collect();
    blamed.sort();
    blamed.dedup();
    assert_eq!(explanation.finding, finding, "{text}");
    assert_eq!(blamed, commands, "{text}");
    assert!(explanation.steps.len() <= 6, "{text}");
}

#[test]
fn a_stale_read_names_the_faults_in_the_way_of_the_write_and_no_others() {
    use Finding::Stale;
    let isolated = "pause A; run 100ms; resume A; run 4s; split B; PUT via=B; run 2s; heal; get Gates 14 via=C";
    check("r=1 w=1 network=ideal", isolated, Stale, &["split B"]);
    let two_walls =
        "slow E 5ms; crash C; split C; PUT via=B; run 2s; heal; restart C; get Gates 14 via=C";
    check("r=1 handoff=off network=ideal", two_walls, Stale, &["crash C", "split C"]);
    let hidden_hint = "crash C D; PUT via=B; run 100ms; crash B; restart C D; get Gates 14 via=C";
    check("quorum=sloppy network=ideal", hidden_hint, Stale, &["crash B", "crash C", "crash D"]);
    check("r=1 w=1 seed=9 network=lnkd-disk", "crash E; PUT via=B; get Gates 14 via=C", Stale, &[]);
    let scheduled = "in 1s 'crash C'; run 2s; PUT via=B; restart C; get Gates 14 via=C r=1";
    check("network=ideal", scheduled, Stale, &["crash C"]);
    check(
        "r=1 network=ideal",
        "split C D; PUT via=B w=1; heal; crash B; query Gates 'id = 14'",
        Stale,
        &["crash B", "split C D"],
    );
}

#[test]
fn a_failure_names_each_vote_that_did_not_come() {
    use Finding::Failed;
    check(
        "network=ideal",
        "clock A skew=5s; crash C; pause D; PUT via=B",
        Failed,
        &["crash C", "pause D"],
    );
    check("network=ideal", "split A; PUT via=A", Failed, &["split A"]);
    check(
        "network=ideal",
        "slow C 2s; link B D loss=100; PUT via=B",
        Failed,
        &["link B D loss=100", "slow C 2s"],
    );
    check("network=ideal", "crash B C D; get Gates 14", Failed, &["crash B", "crash C", "crash D"]);
    check("network=ideal", "fail any Gates as=error; PUT", Failed, &["fail any Gates as=error"]);
    check(
        "network=ideal",
        "wipe B C; slow D 20ms; restart B C; get Gates 14 via=B",
        Failed,
        &["wipe B", "wipe C"],
    );
    let leaders = "replication=leader nodes=3 partitions=1 network=ideal";
    check(leaders, "wipe A B; restart A B; run 20s; PUT", Failed, &["wipe A", "wipe B"]);
    check(leaders, "crash A; PUT", Failed, &["crash A"]);
    check(leaders, "crash B C; PUT via=A", Failed, &["crash B", "crash C"]);
}

#[test]
fn other_surprises_have_their_causes() {
    let skewed =
        r#"clock B skew=60s; put Gates 14 '{"gate":19}' via=B; run; crash A; run 1s; PUT via=C"#;
    check("network=ideal", skewed, Finding::LostWrite, &["clock B skew=60s"]);
    check(
        "network=ideal",
        &format!("{skewed}; run; get Gates 14 via=D"),
        Finding::LostWrite,
        &["clock B skew=60s"],
    );
    let failed = "slow A 2ms; crash C D; PUT via=B; restart C D; get Gates 14 via=C";
    check(
        "r=3 handoff=off network=ideal",
        failed,
        Finding::FailedWriteRead,
        &["crash C", "crash D"],
    );
    let zombie = "pause A; run 50ms; resume A; crash D; delete Gates 14 via=B; run 60s; restart D; run 60s; get Gates 14 via=C";
    check(
        "collection=grace grace=10s handoff=off network=ideal",
        zombie,
        Finding::Resurrected,
        &["crash D"],
    );
    check(
        "r=3 network=ideal",
        "slow A 400ms; slow D 600ms; get Gates 14 via=B",
        Finding::Slow,
        &["slow D 600ms"],
    );
    check(
        "network=ideal",
        "slow C 30ms; slow D 20ms; PUT via=B",
        Finding::Slow,
        &["slow C 30ms", "slow D 20ms"],
    );
    check("network=ideal", "crash D; get Gates 14 via=B", Finding::Success, &["crash D"]);
    check("network=ideal", "client2: PUT; PUT if=absent", Finding::Refused, &[]);
    check("network=ideal", "delete Gates 14; run 5m; get Gates 14", Finding::NotFound, &[]);
    let expired =
        r#"expire Gates until; put Gates 14 '{"until":1767225602}'; run 1m; get Gates 14"#;
    check("network=ideal", expired, Finding::NotFound, &[]);
    let carts = r#"table Carts id resolve=siblings; put Carts a '{"milk":1}'; client2: put Carts a '{"eggs":1}'; get Carts a"#;
    check("network=ideal", carts, Finding::Siblings, &[]);
}

#[test]
fn a_copy_that_follows_in_the_background_names_what_holds_it_up() {
    let index = "index Gates by-gate 'gate:N'; run 5s; split B; PUT via=B w=1; query Gates 'gate = 16' index=by-gate";
    check("network=ideal", index, Finding::Stale, &["split B"]);
    let regions = "replicate Gates us-east-1 eu-west-1; run 5s; isolate eu-west-1; PUT; run 1s; eu-west-1: get Gates 14";
    check("network=ideal", regions, Finding::Stale, &["isolate eu-west-1"]);
    let follower = "split C; PUT via=A; get Gates 14 via=C";
    check(
        "replication=leader nodes=3 partitions=1 network=ideal",
        follower,
        Finding::Stale,
        &["split C"],
    );
}

#[test]
fn traffic_is_explained_by_one_of_its_failures_and_has_no_replays() {
    for settings in ["capacity=100", "capacity=100 replication=leader"] {
        let mut session = played(settings, "workload rate=900; run 4s");
        let (explanation, text) = (explained(&session), run(&mut session, "why").unwrap());
        println!("{text}");
        assert_eq!(
            (explanation.finding, explanation.what_ifs.len()),
            (Finding::Failed, 0),
            "{text}"
        );
        assert!(text.contains("capacity=100") && text.contains("rate=900"), "{text}");
    }
}

#[test]
fn a_failure_under_traffic_has_the_cause_of_the_overload() {
    for (script, words) in [
        ("workload rate=900", "New requests alone fill the capacity"),
        ("workload rate=150 items=1", "The hot key"),
        ("capacity C 10; set r=3 w=3; workload rate=80", "Most other nodes are faster than C"),
    ] {
        let text = run(&mut played("capacity=100", &format!("{script}; run 6s")), "why").unwrap();
        assert!(text.contains(words), "{text}");
    }
}

#[test]
fn a_retry_storm_names_the_traffic_its_rush_and_the_retries() {
    let script = "workload rate=100 retries=3; run 2s; workload 3s rate=330; run 7s";
    let text = run(&mut played("capacity=100", script), "why").unwrap();
    let wanted =
        ["traffic to 100 requests/s", "added 330 requests/s for 3 s", "retries=3", "retry-storm"];
    assert!(wanted.iter().all(|it| text.contains(it)), "{text}");
}

#[test]
fn two_settings_of_one_clock_are_one_row() {
    let script = r#"run 9s; clock B skew=5s; put Gates 14 '{"gate":17}' via=B; clock B skew='-5s'; PUT via=B"#;
    let session = played("network=ideal", script);
    assert_eq!((explained(&session).what_ifs.len(), effects(&session)[0]), (3, Effect::Cure));
}

#[test]
fn each_row_says_what_its_replay_gave() {
    use Effect::{Cure, Failure, NoCure};
    let isolated = "run 4s; split B; PUT via=B; run 2s; heal; get Gates 14 via=C";
    assert_eq!(effects(&played("r=1 w=1 network=ideal", isolated)), [Cure, Cure, Failure]);
    let two_walls = "crash C; split C; PUT via=B; run 2s; heal; restart C; get Gates 14 via=C";
    assert_eq!(
        effects(&played("r=1 handoff=off network=ideal", two_walls)),
        [NoCure, NoCure, Cure, Cure]
    );
}

#[test]
fn a_race_that_a_replay_happens_to_win_is_no_cure() {
    let first_rows = |wait: &str| -> Vec<Effect> {
        let script = format!("crash C; PUT via=B; {wait}; restart C; get Gates 14 via=C");
        let settings = (0..20).map(|seed| format!("r=1 handoff=off network=lnkd-disk seed={seed}"));
        settings.map(|it| effects(&played(&it, &script))[0]).collect()
    };
    assert!(first_rows("").contains(&Effect::Luck));
    assert_eq!(first_rows("run 1s"), [Effect::Cure; 20]);
}

#[test]
fn a_row_opens_as_a_branch_with_the_same_result() {
    let mut session =
        played("r=1 w=1", "run 4s; split B; PUT via=B; run 2s; heal; get Gates 14 via=C");
    let row = explained(&session).what_ifs.remove(0);
    let history = session.history_mut().unwrap();
    let request = row.open(history).unwrap();
    assert_eq!(explain(history, request).unwrap().finding, Finding::Success);
    assert_eq!((history.branches().len(), history.branch().lines().count()), (2, 4));
    run(&mut session, "branch main; goto end").unwrap();
    assert_eq!(explained(&session).finding, Finding::Stale);
}

#[test]
fn an_explanation_ends_where_the_kept_events_do() {
    let mut session = Session::keeping(Keep { events: 100, stretch: 50, ..Keep::PAGE });
    let script = format!(
        "{RING} r=1 handoff=off anti_entropy=off; {GATES}; crash C; {PUT} via=B; run 2m; restart C; get Gates 14 via=C"
    );
    run(&mut session, &script).unwrap();
    let explanation = explained(&session);
    assert_eq!(
        (explanation.finding, &explanation.steps[0].causes[..]),
        (Finding::Stale, &[Cause::NotFound][..])
    );
    assert!(run(&mut session, "why 0").unwrap_err().contains("not among the events that are kept"));
}

#[test]
fn the_legs_of_a_request_add_up_to_its_latency() {
    for settings in ["network=wan", "replication=leader", "timestamps=quorum capacity=100"] {
        let session = played(settings, "crash A; run 5s; PUT");
        let (explanation, events) = (explained(&session), session.events());
        let own: Vec<_> =
            events.iter().filter(|it| it.kind.request() == Some(explanation.request)).collect();
        let sum: u64 = legs(&own).iter().map(|it| it.took.0).sum();
        assert_eq!(sum, explanation.ended.at.since(own[0].at).0, "{settings}");
    }
}
