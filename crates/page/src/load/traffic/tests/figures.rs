//! The figures and words about traffic agree with each other, and with the cluster.

use super::*;
use crate::load::activity::summaries;
use crate::load::balancer::latest_verdict;
use crate::load::traffic::limit;
use crate::sweep::Sweep;
use ringscope_engine::base::{Duration, RandomStream};
use ringscope_engine::travel::{Overload, OverloadCause, Percentile};

pub(super) fn session_of(script: &str) -> PageSession {
    let mut session = opening::session();
    script.lines().for_each(|line| session.act_and_wait(line).unwrap());
    session
}

/// Returns the number that follows these words.
pub(super) fn figure(text: &str, words: &str) -> Option<f64> {
    text.split_once(words)?.1.split(' ').next()?.trim_end_matches(['.', ',']).parse().ok()
}

#[track_caller]
fn check_words(session: &PageSession, case: &str) {
    let (status, verdict) =
        (crate::load::traffic::status::of(session), latest_verdict(session).words);
    let all = format!("{case}\n{status:?}\n{verdict}");
    let queue = |name: &str| session.world().queue(name.parse().unwrap()).unwrap();
    if let Some(demand) = figure(&status.detail, "Each node gets about ") {
        assert_eq!(overloaded(session), session.world().node_statuses().len(), "{all}");
        assert!(Some(demand) >= figure(&status.detail, "can do "), "{all}");
    }
    if let Some((nodes, _)) = status.detail.split_once(": about ") {
        let capacity = figure(&status.detail, "capacity of ");
        let is_right = |it| queue(it).is_overloaded && capacity == Some(queue(it).capacity.into());
        assert!(nodes.split(", ").all(is_right), "{all}");
    }
    if verdict.contains("Only more capacity") {
        assert!(
            status.title != "All requests succeed" && !status.detail.contains("have room"),
            "{all}"
        );
    }
    let load = figure(&verdict, "highest load is ");
    for words in ["the goal of ", "until it is ", "stays over "] {
        assert!(figure(&verdict, words) <= load, "{all}");
    }
    if verdict.contains("no move is needed") {
        assert!(
            figure(&verdict, "Up to ") >= load && !status.detail.contains("have room"),
            "{all}"
        );
    }
    assert!(status.tone != Tone::Good || overloaded(session) == 0, "{all}");
}

#[test]
fn status_and_verdict_agree_with_the_state_of_random_runs() {
    for seed in 0..Sweep::Small.count(24) {
        let mut stream = RandomStream::new(seed, "words");
        let mut pick = |choices: &[u64]| choices[stream.below(choices.len() as u64) as usize];
        let (nodes, n, vnodes) = (pick(&[4, 5, 6]), pick(&[1, 3]), pick(&[1, 4, 16]));
        let (quorum, weak) = (n / 2 + 1, pick(&[10, 60, 100, 100]));
        let [first, second] = [(); 2].map(|()| nodes * pick(&[60, 85, 92, 99, 130]) / n);
        let script = format!(
            "cluster nodes={nodes} n={n} r={quorum} w={quorum} vnodes={vnodes} seed={seed} capacity=100 balancer=throughput
            capacity B {weak}\nworkload rate={first} reads=100 keys={}",
            ["uniform", "uniform", "zipf"][pick(&[0, 1, 2]) as usize]
        );
        let mut session = session_of(&script);
        for second_of_run in 0..50 {
            if second_of_run == 30 {
                session.act(&format!("workload set rate={second}")).unwrap();
            }
            session.act("run 1s").unwrap();
            check_words(&session, &format!("{script}\nat {second_of_run} s"));
        }
    }
}

#[test]
fn the_slider_has_the_sum_of_two_workloads() {
    let mut session = sending(opening::flights());
    session.act("workload rate=30 reads=100 table=Flights").unwrap();
    let slider = Slider::of(session.world()).unwrap();
    assert_eq!(slider.rate, 130);
    session.act(&slider.command(150)).unwrap();
    assert_eq!(Slider::of(session.world()).unwrap().rate, 150);
}

#[test]
fn at_the_limit_of_the_slider_the_busiest_zone_is_fully_busy() {
    for (settings, fault, expected) in [
        ("zones='A,B C,D E,F' quorum=sloppy", "crash zone=2", 133),
        ("zones='A,B C,D E,F' quorum=strict", "crash zone=2", 200),
        ("zones='A,B C D,E'", "run 1ms", 100),
    ] {
        let cluster = format!("cluster {settings} vnodes=64 capacity=100");
        let mut session = session_of(&format!(
            "{cluster}\n{fault}\nrun 20s\nworkload rate=50 reads=100\nrun 60s"
        ));
        assert_eq!(Slider::of(session.world()).unwrap().limit, expected, "{settings}");
        assert!(limit::words(&session).unwrap().contains(&expected.to_string()));
        let queues = crate::session::traffic::queues(session.world());
        let most = queues.map(|it| it.1.busy_time.0 as f64 / 60e6).fold(0.0, f64::max);
        assert!((0.9..1.25).contains(&(most * f64::from(expected) / 50.0)), "{settings}: {most}");
        session.act("workload stop").unwrap();
    }
}

#[test]
fn after_a_storm_the_scales_recover_and_a_summary_stays() {
    let mut session = sending(opening::flights());
    rush(&mut session);
    play(&mut session, 10);
    assert!(!chart_texts(&session).iter().any(|it| it.starts_with('≥')));
    play(&mut session, 35);
    let texts = chart_texts(&session);
    assert!(texts.iter().any(|it| it == "≥ 150"), "{texts:?}");
    take(&mut session, &controls::stop());
    let all = summaries(session.history().metrics());
    assert!(
        all.len() == 2 && all.iter().all(|it| it.contains("Failed: ") && it.contains("p99")),
        "{all:?}"
    );
}

#[test]
fn a_slow_node_is_the_cause_at_that_node_alone() {
    let session = session_of(
        "cluster nodes=3 r=3 capacity=100\ncapacity C 30\nworkload rate=50 reads=100\nrun 20s",
    );
    assert_status(&session, Tone::Bad, "for a capacity of 30. Other nodes are faster.");
    let (world, metrics) = (session.world(), session.history().metrics());
    let [of_a, of_c] = [0, 2].map(|node| Overload::of_node(world, metrics, NodeId(node)));
    assert_eq!([of_a, of_c], [None, Overload::of(world, metrics)]);
}

#[test]
fn hints_are_the_cause_at_a_node_whose_own_writes_would_fit() {
    let session = session_of(
        "cluster nodes=7 n=2 r=1 w=1 vnodes=6 capacity=15 timeout=2s seed=3
        slow C 1500ms\nworkload rate=34 reads=0 items=60\nrun 120s",
    );
    let of_node =
        |node| Overload::of_node(session.world(), session.history().metrics(), NodeId(node));
    assert!((0..7).filter_map(of_node).any(|it| it.cause == OverloadCause::Hints));
}

#[test]
fn a_paused_node_is_not_overloaded_whatever_its_queue() {
    let mut session = storm();
    session.act("pause E").unwrap();
    play(&mut session, 1);
    let queue = session.world().queue(NodeId(4)).unwrap();
    assert!(queue.waiting > 100 && !queue.is_overloaded, "{queue:?}");
}

#[test]
fn p99_does_not_fall_when_requests_time_out() {
    let session = session_of(
        "cluster nodes=4 n=1 r=1 w=1 capacity=100\nworkload rate=150 reads=100 hot=92/0\nrun 20s",
    );
    let slot = session.history().metrics().activity().of_late(session.world().now()).counts;
    assert!(slot.latency.total() > 0 && slot.permille(990) == Some(Percentile::TimedOut));
    let chart = picture_of(Kind::Traffic, &session, [420.0, 400.0]).unwrap();
    assert_eq!(crate::views::tests::facts(&chart, "20 s")[3..], ["timed out"; 2]);
}

#[test]
fn the_end_of_a_fault_is_not_marked_as_its_start() {
    let mut session = sending(opening::flights());
    for line in ["slow D 20ms", "slow D 0ms", "pause C", "crash C", "set late=serve"] {
        session.act(line).unwrap();
        session.act("run 2s").unwrap();
    }
    let marks = crate::load::traffic::marks::since(&session, VirtualTime(1_000_000));
    let words = Vec::from_iter(marks.iter().rev().map(|mark| mark.words.as_str()));
    assert_eq!(words, ["D slowed", "D at full speed", "C paused", "C down", "new setting"]);
    assert_eq!(marks[2].span, Some(Duration::from_ms(2_000)));
}

#[test]
fn the_results_of_traffic_leave_out_the_writes_before_it() {
    let session = sending(session_of("table Chat id\nfill Chat 50"));
    let all = session.history().metrics();
    let traffic = all.since(all.before_traffic().unwrap());
    assert!(all.writes.total() >= 50 && traffic.writes.total() == 0 && traffic.reads.total() > 0);
}
