//! The balancer, a new node and shorter pages must not harm a cluster.

use ringscope::base::{NodeId, RandomStream, VirtualTime};
use ringscope::scenario::Session;

use crate::overload::{PROTOCOLS, measure, percent_succeeded, start, world};
use crate::protocols::{run, shows};
use crate::sweep::Sweep;

/// Returns the settings of a random cluster, and the lines that give it a constant load near its capacity.
fn random_load(seed: u64) -> (String, String) {
    let mut stream = RandomStream::new(seed, "cures");
    let mut pick = |choices: &[u64]| choices[stream.below(choices.len() as u64) as usize];
    let (nodes, n, vnodes) = (pick(&[4, 5, 6, 8]), pick(&[1, 3, 3]), pick(&[1, 4, 16]));
    let (quorum, weak) = (n / 2 + 1, pick(&[5, 10, 20, 30]));
    let placement = ["random", "even"][pick(&[0, 1]) as usize];
    let keys = ["uniform", "zipf"][pick(&[0, 0, 1]) as usize];
    let rate = 30 * nodes * pick(&[50, 70, 80, 85, 95]) / n / 100;
    let settings = format!(
        "nodes={nodes} n={n} r={quorum} w={quorum} vnodes={vnodes} placement={placement} \
         capacity=30 timeout=3s seed={seed}"
    );
    (settings, format!("capacity B {weak}\nworkload rate={rate} reads=100 keys={keys}"))
}

/// Returns how many of the balancer's latest moves came after a time.
fn moves_after(session: &Session, seconds: u64) -> usize {
    let done = world(session).balancing().into_iter().flat_map(|it| it.done);
    done.filter(|(at, _)| *at > VirtualTime(seconds * 1_000_000)).count()
}

fn check_random_cluster(seed: u64) {
    let (settings, load) = random_load(seed);
    let [mut off, mut on] = ["off", "throughput"].map(|policy| {
        start(&format!("{settings} balancer={policy}"), &format!("{load}\nrun 400s"))
    });
    let [without, with] = [&mut off, &mut on].map(|it| percent_succeeded(&measure(it, 200)));
    let case = format!("cluster {settings}\n{load}\n{}", run(&mut on, "balancer"));
    assert!(
        with + 3 >= without,
        "{with}% succeed with the balancer, and {without}% without\n{case}"
    );
    measure(&mut on, 400);
    assert!(moves_after(&on, 700) <= 1, "the balancer does not come to rest\n{case}");
}

#[test]
fn the_balancer_does_no_harm_and_comes_to_rest() {
    (0..Sweep::Small.count(12)).for_each(check_random_cluster);
}

/// Its nodes are 80% busy, so their measured load often crosses the balancer's line for some seconds.
#[test]
fn chance_does_not_wake_a_balancer_that_has_come_to_rest() {
    check_random_cluster(128);
}

/// Its load is 96% of its capacity, and seems lower at some of the balancer's looks.
#[test]
fn chance_does_not_let_the_balancer_overload_a_nearly_full_node() {
    check_random_cluster(196);
}

/// One range is a fifth of a node's capacity, and seems to fit on a node whose load was measured too low.
#[test]
fn a_move_leaves_room_for_the_measuring_error() {
    check_random_cluster(171);
}

#[test]
#[ignore = "in the step native-long"]
fn the_balancer_does_no_harm_in_many_clusters() {
    (12..200).for_each(check_random_cluster);
}

#[test]
fn the_balancer_leaves_a_weak_node_to_the_quorums_that_hide_it() {
    let settings = "nodes=5 vnodes=4 placement=even capacity=100 balancer=throughput";
    let session = &mut start(settings, "capacity B 10\nworkload rate=140 reads=100\nrun 90s");
    assert!(percent_succeeded(&measure(session, 30)) >= 99, "{}", run(session, "balancer"));
}

/// The writes that time out at C become hints, which overload most other nodes.
#[test]
fn the_balancer_counts_hints_and_says_that_capacity_is_lacking() {
    let [mut off, mut on] = ["off", "throughput"].map(|policy| {
        let settings = "nodes=7 n=2 r=1 w=1 vnodes=6 capacity=15 timeout=2s seed=3";
        let load = "slow C 1500ms\nworkload rate=34 reads=0 items=60\nrun 300s";
        start(&format!("{settings} balancer={policy}"), load)
    });
    let [without, with] = [&mut off, &mut on].map(|it| percent_succeeded(&measure(it, 60)));
    assert!(with >= without, "{with}% succeed with the balancer, and {without}% without");
    shows(&mut on, "balancer", "only more capacity would help");
    let (_, of_a, _) = world(&on).node(NodeId(0)).unwrap().loads()[0];
    assert!(of_a.reads > 15_000, "A is fully busy, and its load is {of_a:?}");
}

#[test]
fn the_balancer_comes_to_rest_close_to_the_capacity() {
    let settings = "nodes=6 vnodes=4 n=1 r=1 w=1 capacity=100 queue=20 balancer=throughput";
    let session = &mut start(settings, "workload rate=570 reads=100");
    measure(session, 300);
    assert!(moves_after(session, 0) > 0 && moves_after(session, 200) <= 1);
}

#[test]
fn with_leaders_a_new_node_takes_its_share_of_each_table() {
    let load = "workload rate=300 reads=100 table=Airports\nrun 20s\nadd\nrun 40s\nadd\nrun 40s";
    let session = &mut start("replication=leader nodes=4 capacity=100 data=airports", load);
    assert_eq!(percent_succeeded(&measure(session, 10)), 100);
    for table in world(session).directory().all().map(|it| &it.table) {
        let partitions = world(session).directory().of_table(table);
        let replicas = Vec::from_iter(partitions.flat_map(|it| &it.nodes));
        let counts = (0..6).map(|node| replicas.iter().filter(|it| it.0 == node).count());
        assert!(counts.clone().max() <= counts.min().map(|it| it + 1), "{table}: {replicas:?}");
    }
}

#[test]
fn under_load_a_new_node_joins_the_zone_that_needs_it() {
    for protocol in PROTOCOLS {
        let settings = format!("{protocol} zones='A,B C,D E,F' capacity=100");
        let load = "capacity C 30\ncapacity D 30\nworkload rate=60 reads=0\nrun 10s\nadd\nrun 60s";
        let session = &start(&settings, load);
        let ring = world(session).preference_lists().ring();
        assert_eq!(ring.zone(NodeId(6)), ring.zone(NodeId(2)), "{protocol}");
    }
}

#[test]
fn large_reads_and_restores_succeed_on_an_idle_cluster_with_a_capacity() {
    for protocol in PROTOCOLS {
        let lines =
            "table Big id 'n:N'\nfill Big 3000 'id=choice 1'\nrun\nset capacity=100\nrun 30s";
        let session = &mut start(protocol, lines);
        shows(session, r#"query Big 'id = "id-1"'"#, "249 items");
        shows(session, "scan Big", "more may follow");
        shows(session, "backup Big as=one\nbackups", "3000 items");
        run(session, "restore one as=Copy");
        assert_eq!(world(session).extent(&"Copy".parse().unwrap()).items, 3_000, "{protocol}");
    }
}

#[test]
fn after_a_join_no_node_counts_more_reads_than_it_can_do() {
    let session = &mut start("nodes=4 capacity=100", "workload rate=400 reads=100\nrun 10s");
    let before = session.history().unwrap().metrics().clone();
    run(session, "add\nrun 5s");
    let metrics = session.history().unwrap().metrics().since(&before);
    assert!(metrics.nodes().iter().all(|it| it.reads <= 600), "{:?}", metrics.nodes());
}
