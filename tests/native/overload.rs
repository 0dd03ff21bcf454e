//! Nodes with a capacity: their latencies against queueing theory, and what overload does to a cluster.

use std::panic::catch_unwind;

use ringscope::base::{Duration, NodeId};
use ringscope::scenario::Session;
use ringscope::sim::World;
use ringscope::travel::Metrics;
use ringscope_engine::base::{Mutation, with_asserted_mutation};

use crate::protocols::{run, shows};

/// Leaves out all work but that of the requests.
const PLAIN: &str = "capacity=100 routing=token-aware placement=equal repair=off handoff=off \
                     anti_entropy=off";
pub const PROTOCOLS: [&str; 2] = ["replication=quorum", "replication=leader"];

pub fn start(settings: &str, lines: &str) -> Session {
    let mut session = Session::default();
    run(&mut session, &format!("trace off\ncluster {settings}\n{lines}"));
    session
}

pub fn world(session: &Session) -> &World {
    session.world().expect("there is a cluster")
}

/// Lets time pass, and returns what has happened in it.
pub fn measure(session: &mut Session, seconds: u32) -> Metrics {
    let metrics = |session: &Session| Metrics::clone(session.history().unwrap().metrics());
    let before = metrics(session);
    (0..seconds / 10).for_each(|_| drop(run(session, "run 10s")));
    metrics(session).since(&before)
}

pub fn percent_succeeded(Metrics { reads, writes, .. }: &Metrics) -> u64 {
    100 * (reads.latency.total() + writes.latency.total()) / (reads.total() + writes.total())
}

/// Returns a percentile of the reads in milliseconds, without the millisecond of the network.
fn latency(metrics: &Metrics, permille: u64) -> f64 {
    metrics.reads.latency.permille(permille).expect("reads have succeeded").0 as f64 / 1e3 - 1.0
}

fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

/// Reads at a rate, and their expected median and 99th percentile in milliseconds.
#[derive(Debug)]
struct Latencies {
    settings: &'static str,
    line: &'static str,
    rate: u32,
    expected: [f64; 2],
}

impl Latencies {
    const ONE_NODE: &str = "nodes=1 n=1 r=1 w=1";

    /// In an M/M/1 queue, the time of a request is exponential, with the rate of the unused capacity.
    fn of_random_service(rate: u32) -> Self {
        let expected = [0.5_f64, 0.01].map(|above| -above.ln() * 1e3 / f64::from(100 - rate));
        Self { settings: Self::ONE_NODE, line: "run 1ms", rate, expected }
    }

    /// In an M/D/1 queue, Erlang's formula gives the probability of a wait of at most `x` operations.
    fn of_fixed_service(rate: u32) -> Self {
        let busy = f64::from(rate) / 100.0;
        let at_most = |x: f64| {
            let term = |k: i32| {
                let y = busy * (f64::from(k) - x);
                y.powi(k) * (-y).exp() / (1..=k).map(f64::from).product::<f64>()
            };
            (1.0 - busy) * (0..=x as i32).map(term).sum::<f64>()
        };
        let wait = |share| (0..).map(|it| f64::from(it) / 100.0).find(|x| at_most(*x) >= share);
        let expected = [0.5, 0.99].map(|share| (wait(share).unwrap() + 1.0) * 10.0);
        Self { settings: Self::ONE_NODE, line: "set service=fixed", rate, expected }
    }

    /// The expected values are those of a separate model, which has only queues.
    fn of_quorum(line: &'static str, expected: [f64; 2]) -> Self {
        Self { settings: "nodes=3", line, rate: 60, expected }
    }

    fn check(&self, seeds: u64, seconds: u32) {
        let Self { settings, line, rate, expected } = self;
        let of_seed = |seed| {
            let settings = format!("{settings} {PLAIN} timeout=5s seed={seed}");
            measure(
                &mut start(&settings, &format!("{line}\nworkload rate={rate} reads=100")),
                seconds,
            )
        };
        let runs: Vec<Metrics> = (0..seeds).map(of_seed).collect();
        for ((permille, tolerance), expected) in [(500, 0.1), (990, 0.2)].into_iter().zip(expected)
        {
            let found = median(runs.iter().map(|it| latency(it, permille)).collect());
            assert!((found / expected - 1.0).abs() < tolerance, "{found} ms for {self:?}");
        }
    }
}

#[test]
fn a_half_busy_node_has_the_latencies_of_theory() {
    Latencies::of_random_service(50).check(3, 100);
    Latencies::of_fixed_service(60).check(3, 100);
}

#[test]
fn a_read_waits_for_the_second_of_three_queues() {
    Latencies::of_quorum("set r=2", [17.0, 87.0]).check(3, 100);
}

#[test]
#[ignore = "in the step native-long"]
fn latencies_agree_with_theory_at_each_load_and_quorum() {
    let of_one_node = [50, 80, 90].map(Latencies::of_random_service);
    let with_fixed_service = [30, 80].map(Latencies::of_fixed_service);
    let of_three_nodes = [
        Latencies::of_quorum("set r=1", [6.5, 55.0]),
        Latencies::of_quorum("set r=2", [17.0, 87.0]),
        Latencies::of_quorum("set r=3", [35.0, 142.0]),
        Latencies::of_quorum("set r=2\ncapacity C 65", [26.0, 126.0]),
        Latencies::of_quorum("set r=3\ncapacity C 65", [138.0, 870.0]),
    ];
    of_one_node
        .iter()
        .chain(&with_fixed_service)
        .chain(&of_three_nodes)
        .for_each(|it| it.check(9, 1_000));
}

fn check_throughput(seed: u64) {
    let after_warming_up = |settings: &str, rate: u32| {
        let settings = format!("{settings} {PLAIN} timeout=500ms seed={seed}");
        measure(&mut start(&settings, &format!("workload rate={rate} reads=100\nrun 30s")), 30)
    };
    let (five, ten) = (after_warming_up("nodes=5", 120), after_warming_up("nodes=10", 240));
    assert!(percent_succeeded(&five) >= 99 && percent_succeeded(&ten) >= 99, "seed {seed}");
    assert!((latency(&ten, 500) / latency(&five, 500) - 1.0).abs() < 0.3, "seed {seed}");
    assert_eq!(percent_succeeded(&after_warming_up("nodes=5", 200)), 0, "seed {seed}");
    let with_short_queues = percent_succeeded(&after_warming_up("nodes=3 queue=20", 150));
    assert!((64..=74).contains(&with_short_queues), "{with_short_queues}% with seed {seed}");
}

#[test]
fn throughput_grows_with_the_nodes_and_collapses_beyond_their_capacity() {
    check_throughput(0);
}

/// The settings of nodes and of clients, and whether requests succeed a minute after a rush.
const STORMS: [(&str, &str, bool); 8] = [
    ("", "retries=3", false),
    ("", "retries=3 budget=10", true),
    ("queue=20", "retries=3", true),
    ("late=drop", "retries=3", true),
    ("", "", true),
    ("", "retries=3 backoff=100ms", false),
    ("", "retries=3 backoff=1s", false),
    ("queue=100", "retries=3", false),
];

fn check_storms(seed: u64, storms: &[(&str, &str, bool)]) {
    for (cluster, rush) in [(PLAIN, 240), ("capacity=100 replication=leader", 600)] {
        for (nodes, clients, recovers) in storms {
            let succeeded = |rush| {
                let settings = format!("nodes=3 {cluster} {nodes} timeout=500ms seed={seed}");
                let lines = format!(
                    "workload rate=60 reads=100 {clients}\nrun 10s\nworkload set rate={rush}\nrun 3s\n\
                     workload set rate=60\nrun 47s"
                );
                percent_succeeded(&measure(&mut start(&settings, &lines), 30))
            };
            let expected = if *recovers { 99..=100 } else { 0..=10 };
            let found = succeeded(rush);
            assert!(expected.contains(&found), "{found}%: {cluster} {nodes} {clients} seed={seed}");
            assert!(*recovers || succeeded(60) >= 99, "{cluster} {nodes} {clients} seed={seed}");
        }
    }
}

#[test]
fn a_storm_of_retries_outlives_its_rush_and_has_three_cures() {
    check_storms(0, &STORMS[..4]);
}

fn check_balancer(seed: u64) {
    let settings =
        format!("nodes=4 n=1 r=1 w=1 capacity=100 queue=20 balancer=throughput seed={seed}");
    let session =
        &mut start(&settings, "capacity B 25\nworkload rate=200 reads=90 items=500\nrun 12s");
    shows(session, "balancer", "from B to");
    assert!(world(session).queue(NodeId(1)).unwrap().refused > 50, "seed {seed}");
    run(session, "run 90s");
    assert!(percent_succeeded(&measure(session, 20)) >= 99, "{}", run(session, "balancer"));
    shows(session, "workload set rate=500\nrun 60s\nbalancer", "only more capacity would help");
}

#[test]
fn the_balancer_relieves_a_slow_node_and_says_when_all_are_too_slow() {
    check_balancer(0);
    // At the end of this run, the slow node is above the balancer's line by chance.
    check_balancer(2);
}

#[test]
#[ignore = "in the step native-long"]
fn throughput_storms_and_the_balancer_are_the_same_for_other_seeds() {
    for seed in 1..6 {
        check_throughput(seed);
        check_storms(seed, &STORMS);
        check_balancer(seed);
    }
}

#[test]
fn a_node_joins_an_overloaded_cluster_which_recovers_afterwards() {
    for protocol in PROTOCOLS {
        let settings = format!("nodes=4 {protocol} capacity=20 timeout=500ms");
        let session = &mut start(&settings, "workload rate=60 reads=50 items=100\nrun 20s");
        assert!(percent_succeeded(&measure(session, 10)) < 50, "{protocol}");
        let topology = run(session, "add\nrun 120s\ntopology");
        assert!(topology.contains("A, B, C, D, E\n") && !topology.contains("add E"), "{topology}");
        run(session, "workload set rate=3\nrun 60s");
        assert!(percent_succeeded(&measure(session, 60)) >= 95, "{protocol}");
    }
}

#[test]
fn snapshots_and_time_travel_include_queues_and_retries() {
    for protocol in PROTOCOLS {
        let settings = format!("nodes=3 {protocol} capacity=50 queue=30 timeout=300ms");
        let lines = "capacity B 20\nworkload rate=200 reads=50 retries=2 backoff=200ms\nrun 3s";
        let session = &mut start(&settings, lines);
        assert!(world(session).queue(NodeId(1)).unwrap().waiting > 10, "{protocol}");
        let (bytes, nodes) = (world(session).snapshot(), run(session, "nodes"));
        let digests = run(session, "run 2s\ndigest");

        let restored = &mut Session::default();
        restored.begin(World::restore(&bytes).unwrap());
        assert_eq!(run(restored, "trace off\nrun 2s\ndigest"), digests);
        assert_eq!(run(session, "goto 3s\nnodes"), nodes);
    }
}

#[test]
fn a_snapshot_that_opens_at_rest_keeps_the_capacities_but_not_the_queues() {
    let session = start("nodes=3 capacity=50 queue=30", "capacity B 20\nworkload rate=200\nrun 1s");
    let opened = World::open_at_rest(&world(&session).snapshot()).unwrap().world;
    let queues =
        [0, 1, 2].map(|node| opened.queue(NodeId(node)).map(|it| (it.capacity, it.waiting)));
    assert_eq!(queues, [Some((50, 0)), Some((20, 0)), Some((50, 0))]);
    assert_eq!(opened.config().capacity, world(&session).config().capacity);
}

#[test]
fn a_crash_empties_a_queue_and_a_pause_stops_it() {
    let lines = "workload 1s rate=50 reads=100\nrun 1s\ncrash A\npause B";
    let session = &mut start("nodes=3 capacity=10 service=fixed", lines);
    let waiting =
        |session: &Session| [0, 1, 2].map(|it| world(session).queue(NodeId(it)).unwrap().waiting);
    let [_, of_b, of_c] = waiting(session);
    run(session, "run 2s");
    assert_eq!(waiting(session), [0, of_b, of_c - 20]);
    run(session, "resume B\nrun 7s");
    assert_eq!(waiting(session), [0; 3]);
}

#[test]
fn a_page_costs_an_operation_for_each_ten_items() {
    let lines = "table T id 'n:N'\nfill T 40 'id=choice 1'\nset capacity=10 service=fixed";
    let session = &mut start("nodes=1 n=1 r=1 w=1 timeout=2s", lines);
    shows(session, r#"query T 'id = "id-1"'"#, "40 items");
    assert_eq!(world(session).queue(NodeId(0)).unwrap().busy_time, Duration::from_ms(500));
}

#[test]
fn the_api_says_not_written_only_if_no_replica_can_have_the_write() {
    let put = r#"call PutItem '{"TableName":"Seats","Item":{"id":{"S":"k"}}}'"#;
    let fill = "put Seats k wait=false\n".repeat(6) + "run 10ms";
    for (protocol, error) in
        PROTOCOLS.into_iter().zip(["InternalServerError", "ServiceUnavailable"])
    {
        let lines = format!("put Seats k\nset capacity=1 service=fixed queue=1\n{fill}");
        shows(&mut start(&format!("nodes=3 {protocol}"), &lines), put, error);
    }
}

#[test]
#[cfg_attr(not(debug_assertions), ignore = "the invariants are not checked")]
fn an_invariant_stops_an_operation_that_outlives_its_message() {
    for protocol in PROTOCOLS {
        let settings = format!("nodes=3 {protocol} capacity=2");
        let overload = || drop(start(&settings, "workload 5s rate=30\nrun 20s"));
        overload();
        let panic =
            with_asserted_mutation(Mutation::OperationOutlivesMessage, || catch_unwind(overload));
        let message = panic.unwrap_err().downcast::<String>().unwrap();
        assert!(message.contains("outlives its message"), "{message}");
    }
}
