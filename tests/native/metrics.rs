//! The metrics of a run, above all which reads are stale.

use ringscope::scenario::Session;
use ringscope::travel::{Metrics, NodeWork};

fn metrics_of(script: &str) -> Metrics {
    let mut session = Session::default();
    session.run_script(&format!("{script}\n---\n")).expect("the script runs");
    let mut metrics = Metrics::default();
    let world = session.world().expect("there is a world");
    world.trace().events().iter().for_each(|event| metrics.observe(event));
    metrics
}

/// Two of three replicas miss a write that one acknowledged, and then answer alone.
const MISSED: &str = "cluster nodes=3 handoff=off\nput T k '{\"v\":1}'\nrun\ncrash B C";

#[test]
fn a_read_that_misses_an_acknowledged_write_is_stale() {
    let stale = metrics_of(&format!(
        "{MISSED}\nput T k '{{}}' w=1\ncrash A\nrestart B C\nget T k r=1\nrun"
    ));
    assert_eq!((stale.reads.total(), stale.stale), (1, 1));
    let fresh = metrics_of(&format!("{MISSED}\nput T k '{{}}' w=1\nrestart B C\nget T k r=3\nrun"));
    assert_eq!((fresh.reads.total(), fresh.stale), (1, 0));
}

#[test]
fn only_acknowledged_writes_make_reads_stale() {
    let failed = metrics_of(&format!(
        "{MISSED}\nput T k '{{}}' w=3\nget T k r=1\ncrash A\nrestart B C\nget T k r=1\nrun"
    ));
    assert_eq!((failed.writes.failed, failed.reads.total(), failed.stale), (1, 2, 0));
    let early = metrics_of(
        "cluster nodes=3 w=3\nput T k '{}'\nrun\nput T k '{}' wait=false\nget T k r=1\nrun",
    );
    assert_eq!((early.reads.total(), early.stale), (1, 0));
}

#[test]
fn siblings_are_stale_only_without_what_was_acknowledged() {
    const TABLE: &str = "cluster nodes=3 handoff=off\ntable T id resolve=siblings\n";
    let both = metrics_of(&format!(
        "{TABLE}put T k '{{\"v\":1}}'\nclient2: put T k '{{\"v\":2}}'\nrun\nget T k\n\
         put T k '{{}}' context=last\nget T k\nrun"
    ));
    assert_eq!((both.reads.total(), both.stale), (2, 0));
    let one = metrics_of(&format!(
        "{TABLE}put T k '{{\"v\":1}}'\nrun\ncrash B C\nput T k '{{\"v\":2}}' w=1\n\
         crash A\nrestart B C\nget T k r=1\nrun"
    ));
    assert_eq!((one.reads.total(), one.stale), (1, 1));
}

#[test]
fn a_collected_tombstone_makes_no_read_stale() {
    let metrics = metrics_of(
        "cluster nodes=3 collection=on anti_entropy=1s\nput T k '{}'\ndelete T k\nrun 60s\n\
         get T k\nrun",
    );
    assert_eq!((metrics.reads.total(), metrics.stale), (1, 0));
}

#[test]
fn work_is_counted_where_it_is_done() {
    let metrics = metrics_of("cluster nodes=3\nput T k '{}'\nget T k r=3\nrun");
    let sum = |of: fn(&NodeWork) -> u64| metrics.nodes().iter().map(of).sum::<u64>();
    assert_eq!((sum(|work| work.coordinated), sum(|work| work.writes)), (2, 3));
    assert_eq!(sum(|work| work.reads), 3);
    assert_eq!(metrics.writes.latency.total(), 1);
    let since = metrics.since(&metrics);
    assert_eq!((since.writes.total(), since.reads.total()), (0, 0));
}

#[test]
fn a_write_is_lost_by_its_timestamp_or_with_its_last_copy() {
    let lost = |script: &str| {
        let opening =
            "cluster nodes=3 network=ideal handoff=off\nrun 60s\nput T k '{\"v\":1}' via=A\nrun";
        metrics_of(&format!("{opening}\n{}\nrun", script.replace("; ", "\n"))).lost_writes
    };
    assert_eq!(lost("clock B skew='-30s'; put T k '{}' via=B; put T k '{}' via=B"), 2);
    assert_eq!(lost("split B; put T k '{}' via=B w=1; wipe B"), 1);
    // Another replica has it.
    assert_eq!(lost("put T k '{}' via=B; wipe B"), 0);
    // It was never acknowledged.
    assert_eq!(lost("split B; put T k '{}' via=B; wipe B"), 0);
    // Writes that overlap have no order.
    let overlapping =
        "clock B skew='-500ms'; run 1s; put T k '{}' via=A wait=false; put T k '{}' via=B";
    assert_eq!(lost(overlapping), 0);
}

#[test]
fn a_scan_can_be_stale_but_is_no_get() {
    let script = format!("{MISSED}\nput T k '{{}}' w=1\ncrash A\nrestart B C\nscan T\nrun");
    let metrics = metrics_of(&script);
    assert_eq!((metrics.stale, metrics.stale_gets), (1, 0));
}

#[test]
fn a_write_that_is_under_way_in_a_snapshot_is_not_lost() {
    let metrics = metrics_of(
        "cluster nodes=3 network=ideal\nslow A 100ms\nput T k '{}' via=A wait=false\nrun 2ms\n\
         put T k '{\"v\":2}' via=B\nsnapshot s\nrestore s\nrun 5s",
    );
    assert_eq!(metrics.lost_writes, 0);
}
