//! Made-up items, and workloads on the items that a table has.

use ringscope::base::NodeId;
use ringscope::scenario::Session;
use ringscope::sim::World;

use crate::overload::{PROTOCOLS, start, world};
use crate::protocols::{run, shows};

const BY_ROOM: &str = "table Chat room sent\nfill Chat 2000 'room=choice 20 60%, sent=time'";
const BY_ID: &str = "table Chat id\nfill Chat 2000 'room=choice 20 60%, sent=time'
    index Chat by-room room sent\nrun 20s";

fn items(session: &Session) -> u64 {
    world(session).extent(&"Chat".parse().unwrap()).items
}

#[test]
fn the_owners_of_a_popular_key_are_the_busiest_in_both_designs() {
    for (protocol, design) in PROTOCOLS.into_iter().flat_map(|it| [(it, BY_ROOM), (it, BY_ID)]) {
        let session = &mut start(protocol, design);
        let before = run(session, "scan Chat limit=50 consistent=true");
        let load = "set capacity=100\nworkload rate=40 reads=0 keys=stored table=Chat\nrun 60s";
        run(session, load);
        let activity = session.history().unwrap().metrics().activity();
        let (key, share) =
            activity.hottest().into_iter().chain(activity.hottest_of_indexes()).next().unwrap();
        assert!(
            key.partition_text() == "room-1" && (45.0..75.0).contains(&share),
            "{key}: {share}"
        );
        assert_eq!(key.is_entry(), design == BY_ID);
        let busy = |is_owner: bool| {
            let nodes =
                (0..5).map(NodeId).filter(|it| world(session).owners(key).contains(it) == is_owner);
            let times =
                Vec::from_iter(nodes.map(|it| world(session).queue(it).unwrap().busy_time.0));
            times.iter().sum::<u64>() / times.len() as u64
        };
        assert!(2 * busy(true) > 3 * busy(false), "{protocol}: {}", run(session, "nodes"));
        assert!(busy(true) < 50_000_000, "{protocol}: {}", run(session, "nodes"));

        let after = run(session, "workload stop\nrun\nscan Chat limit=50 consistent=true");
        let rows = |text: &str| {
            Vec::from_iter(text.lines().filter(|it| it.contains('{')).map(String::from))
        };
        assert!(
            items(session) == 2_000 && rows(&after).len() == 50 && rows(&after) == rows(&before)
        );
    }
}

#[test]
fn queries_count_as_reads_of_the_nodes_that_serve_them() {
    for protocol in PROTOCOLS {
        let session = &mut start(protocol, BY_ROOM);
        run(session, "workload 2s rate=50 reads=100 keys=stored table=Chat\nrun");
        let metrics = session.history().unwrap().metrics();
        let served: u64 = metrics.nodes().iter().map(|it| it.reads).sum();
        assert!(served > 50 && served == metrics.reads.total(), "{protocol}: {served}");
    }
}

#[test]
fn a_snapshot_continues_a_fill_and_keeps_the_keys_of_a_workload() {
    let load =
        "workload rate=200 reads=50 keys=stored table=Chat\nfill Chat 500 wait=false\nrun 5ms";
    let session = &mut start("nodes=5", &format!("{BY_ROOM}\n{load}"));
    let restored = &mut Session::default();
    restored.begin(World::restore(&world(session).snapshot()).unwrap());
    assert_eq!(run(restored, "trace off\nrun 2s\ndigest"), run(session, "run 2s\ndigest"));
    assert_eq!(items(restored), 2_500);
}

#[test]
fn a_fill_outlasts_crashes_and_a_capacity_and_replaces_no_item() {
    for protocol in PROTOCOLS {
        let lines =
            "table Chat id\nput Chat 000002 '{\"own\":1}'\ncrash A B C\nin 2s 'restart A B C'";
        let session = &mut start(&format!("{protocol} capacity=100"), lines);
        run(session, "fill Chat 300");
        assert_eq!(items(session), 301, "{protocol}");
        shows(session, "get Chat 000002 consistent=true", r#""own":1"#);
    }
}

#[test]
fn the_summary_of_a_workload_has_the_percentiles_of_the_manual() {
    let settings = "nodes=1 n=1 r=1 w=1 capacity=100 timeout=5s";
    let session = &start(settings, "workload 10m rate=90 reads=100\nrun");
    let summary = session.history().unwrap().metrics().ended_workloads().next().unwrap();
    assert_eq!((summary.failed, summary.latency.total()), (0, summary.sent));
    assert!((62_000..78_000).contains(&summary.latency.permille(500).unwrap().0), "{summary:?}");
}
