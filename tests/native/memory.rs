//! The memory that a long run keeps, measured by counting allocated bytes.

use ringscope::scenario::{Session, parse};
use ringscope::travel::{Keep, Target};

use super::allocation;

/// Limit on the page's whole history, with thousands of items on five nodes.
const MAX_BYTES: usize = 150 << 20;

#[test]
fn a_run_of_many_events_stays_under_its_cap() {
    let mut session = Session::keeping(Keep::PAGE);
    let mut say = |text: &str| {
        let (line, client) = parse(text).expect("a line");
        session.execute(&line, client).expect("it is possible");
        allocation::live()
    };
    say("trace off");
    say("cluster nodes=5 vnodes=8 seed=7");
    for number in 0..3_400 {
        say(&format!("put T k{number} '{{\"name\":\"a name of some length {number}\"}}'"));
    }
    // Only gossip and anti-entropy: nothing new is stored, while some 100,000 events pass each
    // time.
    let mut live = Vec::new();
    for _ in 0..6 {
        live.push(say("run 4000s"));
    }
    let history = session.history_mut().expect("there is a run");
    assert!(history.branch().end.events.0 > 500_000, "{:?}", history.branch().end);
    assert!(live.iter().all(|bytes| *bytes < MAX_BYTES), "{live:?}");
    // Once the history is full, its size stays the same, except for the latest stretch, which makes
    // up to a tenth.
    let (before, after) = (live[live.len() - 2] as f64, live[live.len() - 1] as f64);
    assert!((after / before - 1.0).abs() < 0.1, "{live:?}");
    for target in [Target::Start, Target::End] {
        history.go(&target).expect("every branch has both");
        assert!(allocation::live() < MAX_BYTES + (20 << 20));
    }
}

/// Each checkpoint keeps the items that were replaced after it. And a jump replays far more events
/// than may be kept.
#[test]
fn a_workload_that_replaces_large_items_stays_under_the_cap() {
    let keep = Keep { events: 10_000, checkpoint_bytes: 8 << 20, ..Keep::PAGE };
    let (mut session, before) = (Session::keeping(keep), allocation::live());
    let workload = "workload rate=1000 reads=0 items=200 size=5000";
    for text in ["trace off", "cluster nodes=5", workload, "run 30s", "goto 19s", "goto 9s", "back"]
    {
        let (line, client) = parse(text).expect("a line");
        session.execute(&line, client).expect("it is possible");
        let bytes = allocation::live().saturating_sub(before);
        assert!(bytes < 24 << 20, "{bytes} bytes after {text}");
    }
}
