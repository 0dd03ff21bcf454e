//! Every command ends: it reaches its goal, or says what still waits. Time in which nothing is due
//! takes few steps.

use ringscope::base::{Duration, NodeId, Result, UNIX_EPOCH_S, VirtualTime};
use ringscope::scenario::{Session, parse, session_log};
use ringscope::sim::World;
use ringscope::travel::Budget;

const DAY: u64 = 86_400_000_000;
const TRANSACTION: &str = r#"call TransactWriteItems '{"TransactItems":[{"Put":{"TableName":"Tab","Item":{"id":{"S":"k"}}}}]}'"#;

pub fn try_to_say(session: &mut Session, text: &str) -> Result<String> {
    let (line, client) = parse(text)?;
    session.execute(&line, client)
}

/// Runs lines, and returns the output of the last one.
fn say(session: &mut Session, lines: &str) -> String {
    let outputs = lines.lines().map(|text| try_to_say(session, text).expect(text));
    outputs.fold(String::new(), |_, output| output)
}

fn after(lines: &str) -> Session {
    let mut session = Session::default();
    say(&mut session, lines);
    session
}

fn world(session: &Session) -> &World {
    session.world().expect("there is a cluster")
}

/// Runs lines that may take at most this many steps, and returns the output of the last one.
fn within(session: &mut Session, most: u64, lines: &str) -> String {
    let before = world(session).happenings();
    let output = say(session, lines);
    let steps = world(session).happenings() - before;
    assert!(steps <= most, "{lines} took {steps} steps");
    output
}

#[test]
fn a_transaction_that_waits_for_crashed_nodes_goes_on_after_their_restart() {
    let mut session = after(&format!("cluster\ntable Tab id\n{TRANSACTION}\ncrash A B C D"));
    let output = within(&mut session, 5_000, "run");
    let end = "still waiting: 1 transaction\nfaults: A, B, C, D are down\n";
    assert!(output.contains("no progress for") && output.ends_with(end), "{output}");
    within(&mut session, 5_000, "run 30d");
    assert!(!within(&mut session, 5_000, "restart A B C D\nrun").contains("stopped"));
    assert!(world(&session).is_idle());
    assert!(say(&mut session, "get Tab k consistent=true").contains(r#"{"id":"k"}"#));
}

#[test]
fn a_join_beside_a_crashed_node_ends() {
    let mut session = after("cluster\ncrash B\nslow A 2s\nadd");
    let output = within(&mut session, 20_000, "run");
    assert!(output.contains("still waiting: the new topology for B\n"), "{output}");
    assert!(output.ends_with("faults: B is down; A is slow\n"), "{output}");
    assert!(!within(&mut session, 5_000, "restart B\nslow A 0s\nrun").contains("stopped"));
}

#[test]
fn a_command_far_ahead_is_carried_out_at_its_time() {
    let mut session = after("cluster\nin 300d 'crash B'");
    let output = within(&mut session, 5_000, "run");
    assert!(!output.contains("stopped") && !output.contains("suspects"), "{output}");
    assert_eq!(world(&session).now(), VirtualTime(300 * DAY));
    assert!(!world(&session).is_up(NodeId(1)));
}

#[test]
fn a_mix_of_faults_and_travel_ends() {
    let mut session = Session::default();
    for text in include_str!("endings/mixed.txt").lines() {
        // Some of its lines are impossible at their point.
        let output = try_to_say(&mut session, text).unwrap_or_default();
        assert!(!output.contains("a command may do"), "{text}: {output}");
    }
    assert!(world(&session).happenings() < 50_000);
}

#[test]
fn items_expire_and_replicas_are_repaired_in_a_month() {
    let mut session = after("cluster handoff=off\ntable T id\nexpire T e\nindex T by-u u\ncrash B");
    for number in 0..400 {
        // Half of them expire within the month, each at another time.
        let expires = UNIX_EPOCH_S + 5_000 + number * 12_960;
        say(&mut session, &format!("put T k{number} '{{\"e\":{expires},\"u\":\"u{number}\"}}'"));
    }
    let end = world(&session).now() + Duration(30 * DAY);
    within(&mut session, 100_000, "restart B\nrun 30d");
    let world = world(&session);
    let index = &world.index_statuses()[0];
    assert_eq!((world.now(), world.summary().items), (end, 200));
    assert_eq!((index.entries, index.behind), (200, 0));
}

#[test]
fn an_item_is_swept_when_it_expires() {
    let put = format!("put T k '{{\"e\":{}}}'", UNIX_EPOCH_S + 86_400);
    let mut session = after(&format!("cluster\ntable T id\nexpire T e\n{put}\nrun 3000d"));
    say(&mut session, "goto 86399s");
    assert_eq!(world(&session).summary().items, 1);
    say(&mut session, "goto 86403s");
    assert_eq!(world(&session).summary().items, 0);
}

#[test]
fn an_isolated_region_catches_up_after_a_month() {
    let mut session =
        after("cluster\ntable T id\nreplicate T us-east-1 eu-west-1\nisolate eu-west-1\nput T k");
    within(&mut session, 10_000, "run 30d\nheal\nrun");
    assert!(say(&mut session, "eu-west-1: get T k consistent=true").contains(r#"{"id":"k"}"#));
}

#[test]
fn an_hour_is_simulated_in_full() {
    let mut session = after("cluster");
    assert_eq!(say(&mut session, "run 1h"), "");
    assert!(world(&session).happenings() > 50_000);
}

#[test]
fn a_month_is_replayed_from_its_log() {
    let session = after("cluster\nput T k\ncrash B\nrun 30d\nrestart B\nrun 10m\nget T k");
    let mut again = after(&session_log(world(&session)));
    assert_eq!(say(&mut again, "digest"), say(&mut { session }, "digest"));
}

#[test]
fn a_command_in_a_suspension_ends_it() {
    let mut session = after("cluster\nrun 30d\ngoto 10d\nsnapshot then");
    let lines = "crash B\nrun 20s";
    let output = say(&mut session, lines);
    assert!(output.contains("suspects B"), "{output}");
    assert!(world(&session).is_idle());
    say(&mut session, "restore then");
    assert_eq!(say(&mut session, lines), output);
}

#[test]
fn a_line_stops_at_its_budget_and_the_next_one_goes_on() {
    let mut session = Session::default().with_budget(Budget::of(5_000));
    say(&mut session, "cluster\ntrace off\nin 1s 'workload 10s items=1'");
    let output = within(&mut session, 6_000, "run");
    assert!(output.contains("the work of 5000 simulation steps"), "{output}");
    assert!(output.ends_with(" 1 workload\n"), "{output}");
    within(&mut session, 18_000, "run\nrun\nrun");
    assert!(world(&session).is_idle());
}

#[test]
fn large_items_count_towards_the_budget() {
    let mut session = Session::default().with_budget(Budget::of(50_000));
    say(&mut session, "cluster\ntrace off\nworkload reads=0 size=100000 items=1");
    assert!(within(&mut session, 3_000, "run 1m").contains("stopped at"));
}

#[test]
fn a_workload_that_does_not_fit_into_memory_is_refused() {
    let mut session = after("cluster");
    let huge = "workload 10s rate=2000 reads=0 size=400000 items=1000000";
    let error = try_to_say(&mut session, huge).expect_err("it writes 8 GB");
    assert!(error.message.contains("8.1 GB of memory, and the limit is 2 GB"), "{error}");
    assert!(!world(&session).has_workload());
    let half = "workload 10s rate=300 reads=0 size=400000";
    say(&mut session, half);
    try_to_say(&mut session, half).expect_err("together they write 2.4 GB");
}

#[test]
fn a_workload_without_an_end_stops_when_memory_is_full() {
    // The first one leaves little room, and writes little within the test.
    let mut session = after("cluster\nworkload 4990s rate=1 reads=0 size=400000");
    let output = say(&mut session, "workload rate=200 reads=0 size=4000\nrun 6s");
    assert!(output.contains("the limit is 2 GB") && output.contains("w2 ends"), "{output}");
}

#[test]
fn going_back_by_many_events_equals_going_back_by_one_many_times() {
    let lines = "cluster\nworkload 2s rate=500\nrun\nrun 1m\nput T k";
    for count in [3, 25] {
        let (mut at_once, mut singly) = (after(lines), after(lines));
        say(&mut singly, &"back\n".repeat(count));
        say(&mut at_once, &format!("back {count}"));
        assert_eq!(say(&mut at_once, "digest"), say(&mut singly, "digest"));
    }
    let mut session = after("cluster\nworkload 3s rate=500\nrun");
    let before = world(&session).happenings();
    say(&mut session, "back 10000");
    assert!((10_000..11_000).contains(&(before - world(&session).happenings())));
}
