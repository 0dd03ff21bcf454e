//! Ordinary messes, each with all the commands and settings that its explanation names.

use ringscope_scenario::Session;
use ringscope_scenario::why::{Cause, explain};

use super::run;

/// Checks the causes of the last result, and that its text has these words.
#[track_caller]
fn check(script: &str, causes: &[&str], words: &[&str]) {
    let mut session = Session::default();
    let text = run(&mut session, &format!("{script}\nwhy")).unwrap();
    let steps = explain(session.history().unwrap(), None).unwrap().steps;
    let all = Vec::from_iter(steps.iter().flat_map(|it| &it.causes));
    let typed = std::collections::BTreeSet::from_iter(all.iter().filter_map(|it| it.typed()));
    assert_eq!(Vec::from_iter(typed), causes, "{text}");
    assert!(!all.contains(&&Cause::NotFound) && !all.contains(&&Cause::Slower), "{text}");
    assert!(words.iter().all(|it| text.contains(it)), "{text}");
}

#[test]
fn a_consistent_read_gets_only_the_promises_of_the_model() {
    let script = "table T id; put T k '{}'; get T k consistent=true";
    let regions = "table T id; replicate T us-east-1 eu-west-1; put T k '{}'; run 1s; eu-west-1: get T k consistent=true";
    for (settings, script, rule) in [
        ("", script, "The settings promise"),
        ("quorum=sloppy", script, "promises no overlap"),
        ("replication=leader lease=off", script, "Without leases"),
        ("", regions, "Each region answers from its own copy"),
    ] {
        check(&format!("cluster {settings}; {script}"), &["consistent=true"], &[rule]);
    }
}

#[test]
fn a_query_in_another_region_can_be_replayed_as_a_consistent_one() {
    let script = r#"cluster nodes=3 network=ideal
        table T id
        replicate T us-east-1 eu-west-1
        split B
        eu-west-1: put T k '{"v":1}' via=C
        heal
        eu-west-1: query T 'id = "k"'"#;
    check(script, &["consistent=false", "split B"], &[r#"strongly consistent: it reads {"v":1}"#]);
}

#[test]
fn a_refused_condition_can_overwrite_a_write_without_any_lost_disk() {
    let script = r#"cluster nodes=3 seed=9 r=1 w=1 handoff=off anti_entropy=off
        table Stock id
        put Stock x '{"n":10}'
        run 1s
        split A
        put Stock x '{"n":50}' via=A
        heal
        run 1s
        put Stock x '{"n":49}' if='n = 50' via=B"#;
    let words = ["wrote the older version again", "Rule: A round of consensus waits for 2"];
    check(script, &["anti_entropy=off", "handoff=off", "split A", "w=1"], &words);
}

#[test]
fn a_condition_can_meet_a_write_that_has_failed() {
    let script = r#"cluster nodes=3
        table Locks id
        crash B C
        put Locks L '{"owner":"ann"}' via=A
        restart B C
        run 30s
        put Locks L '{"owner":"bob"}' if=absent"#;
    check(script, &[], &["That write had failed"]);
}

#[test]
fn a_delete_without_a_context_makes_no_read_stale() {
    let script = r#"cluster nodes=3 r=1 w=2 network=ideal
        table T id resolve=siblings
        put T k '{"v":1}' w=3
        crash C
        delete T k via=A
        restart C
        get T k via=C"#;
    check(script, &["r=1"], &["client had written that version"]);
}

#[test]
fn a_condition_can_miss_a_write() {
    let script = r#"cluster vnodes=1 placement=even
        table Flights flight
        put Flights 'Flight 47' '{"to":"Lyon","gate":12}'
        set w=1
        split B
        put Flights 'Flight 47' '{"gate":33}' via=B
        put Flights 'Flight 47' '{"gate":34}' if='gate = 33' via=C"#;
    check(script, &["split B", "w=1"], &["it can miss a write with W = 1"]);
}

#[test]
fn a_follower_lacks_the_entries_from_its_isolation() {
    let script = r#"cluster replication=leader
        table Seats id
        put Seats a '{"v":1}'
        split D
        put Seats a '{"v":2}'
        put Seats a '{"v":3}'
        heal
        put Seats a '{"v":4}' via=B
        get Seats a via=D"#;
    check(script, &["consistent=false", "split D"], &["lacked earlier entries of the log"]);
}

#[test]
fn a_crash_that_has_ended_is_not_blamed() {
    let script = r#"cluster nodes=3 r=1 w=3 network=ideal
        table T id
        crash B
        restart B
        run 1h
        put T k '{"v":1}'
        get T k via=C"#;
    check(script, &["r=1"], &[]);
}

#[test]
fn without_leases_no_clock_is_blamed() {
    let script = r#"cluster replication=leader lease=off
        table Seats seat
        put Seats 12A '{"name":"Ann"}'
        split B
        run 2s
        put Seats 12A '{"name":"Bob"}' via=C
        get Seats 12A consistent=true via=B"#;
    check(
        script,
        &["lease=off", "split B"],
        &["Without a lease", "Leaders had leases: the request fails"],
    );
}

#[test]
fn a_link_that_has_lost_nothing_is_not_blamed() {
    let script = r#"cluster vnodes=1 placement=even
        table Flights flight
        put Flights 'Flight 47' '{"to":"Lyon","gate":12}'
        set r=1 w=1
        crash D
        put Flights 'Flight 47' '{"gate":20}' via=B
        restart D
        link loss=1
        get Flights 'Flight 47' via=D"#;
    check(script, &["crash D", "r=1", "w=1"], &[]);
}

#[test]
fn a_scan_lacks_an_item_because_of_a_late_delete() {
    let script = r#"cluster nodes=3 network=ideal
        table T id
        add
        run
        pause A
        delete T k via=A
        put T k '{"v":2}' via=B
        resume A
        run 1s
        scan T"#;
    check(script, &["pause A"], &["The delete had failed"]);
}

#[test]
fn a_blocking_repair_needs_w_votes() {
    let script = r#"cluster nodes=3 r=2 w=3 network=ideal
        table T id
        crash C
        put T k '{"v":1}' via=A
        get T k consistent=true via=A"#;
    check(script, &["crash C", "w=3"], &["waiting for its read repair"]);
}

#[test]
fn the_only_copy_is_lost_with_a_replaced_node() {
    let script = r#"cluster vnodes=1 placement=even
        table Flights flight
        put Flights 'Flight 47' '{"to":"Lyon","gate":12}'
        set w=1
        split B
        put Flights 'Flight 47' '{"gate":24}' via=B
        crash B
        heal
        replace B
        run 60s
        get Flights 'Flight 47' r=3"#;
    check(
        script,
        &["crash B", "replace B by=F", "split B", "w=1"],
        &["No node has that write any more"],
    );
}

#[test]
fn a_query_gets_no_promise_from_r_and_w() {
    let script = r#"cluster vnodes=1 placement=even
        table Flights flight
        put Flights 'Flight 47' '{"to":"Lyon","gate":12}'
        split C
        put Flights 'Flight 47' '{"gate":41}' via=B
        heal
        query Flights 'flight = "Flight 47"'"#;
    check(script, &["consistent=false", "split C"], &["query or scan asks one replica"]);
}

#[test]
fn a_round_during_a_join_needs_two_majorities() {
    let script = "cluster nodes=5 n=5 seed=1 network=lnkd-disk
        table T id
        add F
        update T k 'SET v = 2'";
    check(script, &[], &["of the old replicas, and of the new ones"]);
}

#[test]
fn a_scan_has_the_quorum_of_each_range() {
    let script = r#"cluster nodes=5 network=ideal
        table T id
        put T k '{"v":1}'
        crash A B
        scan T consistent=true"#;
    check(script, &["crash A", "crash B", "r=2"], &["needed 2 of 3 votes"]);
}

#[test]
fn the_timestamps_of_a_write_need_r_votes() {
    let script = r#"cluster nodes=3 r=3 w=1 timestamps=quorum network=ideal
        table T id
        crash C
        put T k '{"v":1}' via=A"#;
    check(script, &["crash C", "r=3"], &["asking for the timestamps"]);
}

#[test]
fn a_consistent_read_takes_its_quorum_from_w() {
    let script = r#"cluster nodes=3 r=1 w=1 network=ideal
        table T id
        put T k '{"v":1}'
        crash B
        get T k consistent=true via=A"#;
    check(script, &["crash B", "w=1"], &[]);
}

#[test]
fn a_refused_write_is_stored_nowhere() {
    let script = r#"cluster nodes=3 network=ideal
        table T id
        put T k '{"v":1}'
        put T k '{"v":2}' if=absent via=A wait=false
        run 3500us
        crash A
        run 3s"#;
    check(script, &["crash A"], &["so nothing was written", "the condition fails"]);
}

#[test]
fn replication_between_regions_can_overwrite_a_write() {
    let script = r#"cluster nodes=4 network=lnkd-disk w=1
        table T id
        replicate T us-east-1 eu-west-1
        put T k '{"v":1}'
        remove B
        run 300ms
        put T k '{"v":2}'
        wipe A
        restart A
        eu-west-1: put T k '{"v":6}'
        run 12s
        eu-west-1: get T k"#;
    check(script, &["r=2", "w=1", "wipe A"], &["later wrote it over that write"]);
}

#[test]
fn a_fault_holds_up_the_replication_between_regions() {
    let script = r#"cluster nodes=5 network=ideal
        table T id
        replicate T us-east-1 eu-west-1
        run 1s
        split A
        eu-west-1: put T k '{"v":1}' via=B
        run 1s
        get T k via=B"#;
    check(script, &["split A"], &[]);
}

#[test]
fn a_removed_node_is_blamed_on_its_removal() {
    let script = "cluster nodes=4 network=ideal
        table T id
        remove C
        run
        get T k via=C";
    check(script, &["remove C"], &[]);
}

#[test]
fn an_index_without_a_moved_item_is_not_stale() {
    let script = r#"cluster nodes=5 network=lnkd-disk vnodes=1
        table T id
        index T by-g g
        add F
        put T k '{"v":3,"g":"a"}'
        run 3s
        query T 'g = "a"' index=by-g
        put T k '{"v":4,"g":"b"}'
        query T 'g = "a"' index=by-g"#;
    check(script, &["consistent=false"], &[]);
}

#[test]
fn a_false_condition_is_no_success_in_a_row() {
    let script = r#"cluster nodes=3 network=ideal
        table T id
        put T k '{"v":1}'
        slow A 700ms
        put T k '{"v":2}' if=absent via=A"#;
    check(script, &["slow A 700ms"], &["A had not been slow: the condition fails"]);
}

#[test]
fn a_row_follows_a_write_from_before_its_fault() {
    let script = r#"cluster nodes=3 network=ideal
        table T id
        put T k '{"v":1}' via=A wait=false
        run 2ms
        pause A
        run 3s
        get T k via=B"#;
    check(script, &["pause A"], &["A had not been paused: the write succeeds"]);
}

#[test]
fn a_scan_shows_a_write_that_a_clock_has_lost() {
    let script = r#"cluster vnodes=1 placement=even
        table Flights flight
        put Flights 'Flight 47' '{"to":"Lyon","gate":12}'
        clock B skew=60s
        put Flights 'Flight 47' '{"gate":13}' via=B
        clock B skew=0s
        put Flights 'Flight 47' '{"gate":14}' via=B
        scan Flights"#;
    check(script, &["clock B skew=60s"], &["higher timestamp"]);
}

#[test]
fn an_explanation_ends_at_a_snapshot() {
    let script = r#"cluster nodes=3 r=1 w=1 network=ideal
        table T id
        put T k '{"v":1}' w=3
        split C
        put T k '{"v":2}' via=A
        snapshot s
        restore s
        get T k via=C"#;
    check(script, &[], &["The explanation ends at that snapshot"]);
}

#[test]
fn a_replica_that_has_not_heard_of_a_change_of_the_ring_costs_time() {
    let script = r#"cluster nodes=6 seed=100739 network=wan zones=3 vnodes=2 r=1 w=1 handoff=off collection=grace grace=2s anti_entropy=2s
        table T id
        put T k '{}'
        run 1s
        remove C
        set r=1 w=3
        client2: put T j '{}' if=absent"#;
    check(script, &["remove C", "w=3"], &["The ring was changing."]);
}

#[test]
fn an_item_that_was_only_deleted_in_another_region_is_not_found() {
    let script =
        "cluster; table T id; replicate T us-east-1 eu-west-1; delete T k; eu-west-1: get T k";
    check(script, &[], &["only deletes had succeeded"]);
}

#[test]
fn a_wipe_is_not_blamed_for_an_item_that_was_deleted_before_a_snapshot() {
    let script = "cluster nodes=3 r=3; table T id; delete T k; run 10ms; snapshot s; restore s
        wipe B; restart B; run 3s; get T k";
    check(script, &[], &["from before the snapshot"]);
}

fn why(script: &str) -> String {
    run(&mut Session::default(), &format!("{script}\nwhy")).unwrap()
}

#[test]
fn an_update_admits_that_it_may_lack_the_write_of_another_region() {
    let script = r#"cluster nodes=4 seed=200746 network=ideal replication=leader partitions=1
        table T id
        replicate T us-east-1 eu-west-1
        put T k '{"v":0,"g":"a"}'
        run 1s
        pause B
        put T k '{"v":1,"g":"a"}'
        link B D loss=100
        eu-west-1: put T k '{"v":2,"g":"b"}' via=A
        drop m121
        update T k 'SET v = 3'"#;
    let text = why(script);
    assert!(text.contains("cannot tell whether this result lacks a write"), "{text}");
}

#[test]
fn a_failed_write_has_not_stored_the_copies_of_a_later_round() {
    let script = r#"cluster nodes=3 r=1 w=3 handoff=off anti_entropy=off
        table T id
        put T k '{"v":1}'
        split C
        delete T k via=A
        heal
        put T k '{"v":2}' if='v = 1' via=C
        run 100ms
        get T k via=B"#;
    let text = why(script);
    assert!(text.contains("The write was stored on A and B nevertheless"), "{text}");
}

#[test]
fn replication_deletes_nothing_that_was_never_written() {
    let script = r#"cluster nodes=5 seed=200605 network=wan vnodes=2 r=2 w=1
        table T id
        replicate T us-east-1 eu-west-1
        put T k '{"v":0,"g":"a"}'
        run 1s
        eu-west-1: put T k '{"v":1,"g":"a"}'
        wipe D
        restart D
        get T k via=B
        get T k consistent=true
        query T 'id = "k"'
        put T k '{"v":2,"g":"b"}'
        run 12s
        eu-west-1: put T k '{"v":3,"g":"b"}' via=A
        scan T consistent=true
        split A oneway=true
        split E
        get T j via=A
        get T k
        scan T
        put T j '{"v":4,"g":"a"}'
        eu-west-1: get T j consistent=true
        eu-west-1: get T j"#;
    let text = why(script);
    assert!(!text.contains("only deletes"), "{text}");
}

#[test]
fn a_snapshot_does_not_know_the_writes_that_were_lost_before_it() {
    let script = r#"cluster nodes=3
        table T id
        clock A skew=5s
        put T k '{"v":1}' via=A
        put T k '{"v":2}' via=B
        snapshot s
        restore s
        get T k"#;
    assert!(why(script).contains("cannot tell"));
    assert!(!why(&format!("{script}\nrun 6s\nput T k '{{}}'\nget T k")).contains("cannot tell"));
}
