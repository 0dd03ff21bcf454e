//! Campaigns over fixed sets of seeds, and a scenario for every failure that campaigns have found.
//!
//! The latter are golden scenarios: each file of `tests/regressions` begins with what once went
//! wrong in it. `UPDATE_GOLDENFILES=1 cargo test --test native campaign` writes their output again.

use std::path::Path;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};

use ringscope::lab::{Bounds, Plan, Situation, Tally, run};
use ringscope::protocol::ReplicationMode;
use ringscope::scenario::Session;
use ringscope_engine::base::{Mutation, with_mutation};
use test_each_file::test_each_path;

use crate::sweep::Sweep;

const SEEDS: u64 = 2_000;

/// Too rare to be required. Few runs have load for long enough that a topology change evens it out,
/// or lose every version from which an index entry was made. And votes nearly always show what
/// happened to a proposal.
const RARE: [Situation; 3] = [Situation::Balanced, Situation::EntryDisowned, Situation::Overtaken];

/// Only runs with backups reach these.
const OF_BACKUPS: [Situation; 2] = [Situation::PastRead, Situation::Restored];
const SEEDS_WITH_BACKUPS: u64 = 400;
const OF_TRANSACTIONS: [Situation; 5] = [
    Situation::TransactionsBesidePlain,
    Situation::TransactionDone,
    Situation::TransactionCancelled,
    Situation::TransactionsMet,
    Situation::TransactionRepeated,
];
const SEEDS_WITH_LEADERS: u64 = 600;
const SEEDS_WITH_LAYOUTS: u64 = 300;
const SEEDS_WITH_OVERLOAD: u64 = 400;
const SEEDS_WITH_TRANSFERS: u64 = 300;

/// Runs these plans, all of which must pass, and returns what they have covered.
fn campaign(seeds: u64, bounds: &Bounds) -> Tally {
    let (next, found) = (AtomicU64::new(0), Mutex::new((Tally::default(), Vec::new())));
    let work = || {
        let (mut tally, mut failures) = (Tally::default(), Vec::new());
        loop {
            let seed = next.fetch_add(1, Ordering::Relaxed);
            if seed >= seeds {
                break;
            }
            let outcome = run(&Plan::of_seed(seed, bounds));
            tally.add(outcome.coverage);
            failures.extend(outcome.verdict.err().map(|violation| (seed, violation.to_string())));
        }
        let mut found = found.lock().expect("no thread panicked");
        found.0.join(&tally);
        found.1.extend(failures);
    };
    let threads = std::thread::available_parallelism().map_or(1, |count| count.get());
    std::thread::scope(|scope| (0..threads).for_each(|_| drop(scope.spawn(work))));
    let (tally, mut failures) = found.into_inner().expect("no thread panicked");
    failures.sort();
    assert!(failures.is_empty(), "`ringscope campaign --seeds` shrinks these: {failures:#?}");
    assert_eq!(tally.runs(), seeds);
    tally
}

#[test]
fn a_fixed_campaign_passes_and_reaches_everything() {
    let tally = campaign(Sweep::Large.count(SEEDS), &Bounds::default());
    if !Sweep::Large.is_whole() {
        return;
    }
    let counts = tally.sorted();
    for rare in RARE {
        let runs = counts.iter().find(|(had, _)| *had == rare).map(|(_, runs)| *runs);
        assert!(runs > Some(0), "no run had: {rare}");
    }
    let is_expected = |had: &Situation| RARE.contains(had) || OF_BACKUPS.contains(had);
    let rare: Vec<Situation> = tally.rare().into_iter().filter(|had| !is_expected(had)).collect();
    assert_eq!(rare, [], "in less than 1 % of the runs");
}

/// Seeds whose runs were correct, but failed a check that was wrong: a page lacked an item whose
/// tombstone was known by another ballot; a tombstone that only a crashed disk had was proposed
/// again; an item that had expired arrived when the cluster should have been at rest.
const RIGHT_ALL_ALONG: [u64; 6] =
    [4_005_393, 4_007_901, 4_027_385, 4_028_106, 4_035_077, 4_064_849];

#[test]
fn correct_runs_that_once_failed_pass() {
    let bounds =
        Bounds { changes: 100, collections: 0, transfers: 0, own_quorums: 0, ..Bounds::ANY };
    for seed in RIGHT_ALL_ALONG {
        let verdict = run(&Plan::of_seed(seed, &bounds)).verdict;
        assert!(verdict.is_ok(), "{seed}: {verdict:?}");
    }
}

/// A forwarded put is delayed by three seconds, long after its client's timeout and the healing.
#[test]
fn a_backup_is_compared_only_after_delayed_writes_have_arrived() {
    let (indexes, expiry, collections, backups) = (50, 50, 50, 50);
    let bounds = Bounds {
        changes: 100,
        indexes,
        expiry,
        collections,
        backups,
        own_quorums: 0,
        ..Bounds::ANY
    };
    assert_eq!(run(&Plan::of_seed(1231, &bounds)).verdict, Ok(()));
}

#[test]
fn a_fixed_campaign_gives_requests_their_own_quorums() {
    campaign(Sweep::Large.count(200), &Bounds { own_quorums: 100, transfers: 0, ..Bounds::ANY });
}

#[test]
fn a_fixed_campaign_restores_tables_and_reads_their_past() {
    let bounds = Bounds { backups: 100, ..Bounds::default() };
    let rare = campaign(Sweep::Large.count(SEEDS_WITH_BACKUPS), &bounds).rare();
    assert!(OF_BACKUPS.iter().all(|had| !rare.contains(had)), "{rare:?}");
}

fn campaign_with_transfers(seeds: u64) {
    let rare = campaign(seeds, &Bounds { transfers: 100, ..Bounds::default() }).rare();
    let has_all = OF_TRANSACTIONS.iter().all(|had| !rare.contains(had));
    assert!(has_all || !Sweep::Small.is_whole(), "{rare:?}");
}

#[test]
fn a_short_campaign_makes_and_loses_no_money() {
    campaign_with_transfers(Sweep::Small.count(SEEDS_WITH_TRANSFERS / 5));
}

#[test]
#[ignore = "in the step native-long"]
fn a_fixed_campaign_makes_and_loses_no_money() {
    campaign_with_transfers(SEEDS_WITH_TRANSFERS);
}

#[test]
fn a_fixed_campaign_with_leaders_passes_and_reaches_everything() {
    let bounds = Bounds { replication: ReplicationMode::Leader, ..Bounds::default() };
    let rare = campaign(Sweep::Large.count(SEEDS_WITH_LEADERS), &bounds).rare();
    assert!(!Sweep::Large.is_whole() || rare.is_empty(), "in less than 1 % of the runs: {rare:?}");
}

#[test]
fn a_fixed_campaign_with_overloaded_nodes_passes() {
    for replication in [ReplicationMode::Quorum, ReplicationMode::Leader] {
        let bounds = Bounds { overload: 100, replication, ..Bounds::default() };
        campaign(Sweep::Large.count(SEEDS_WITH_OVERLOAD), &bounds);
    }
}

#[test]
fn a_fixed_campaign_with_numbered_rings_and_zones_passes() {
    for replication in [ReplicationMode::Quorum, ReplicationMode::Leader] {
        let bounds = Bounds { layouts: 100, changes: 70, replication, ..Bounds::default() };
        campaign(Sweep::Large.count(SEEDS_WITH_LAYOUTS), &bounds);
    }
}

test_each_path! { in "./tests/regressions" => check }

fn check(path: &Path) {
    goldenscript::run(&mut Session::default(), path).expect("the scenario runs");
}

/// A golden scenario proves nothing once its timing has changed. These must still reach their mistakes.
#[test]
fn a_regression_has_its_wrong_answer_with_its_mistake() {
    for (name, mistake, wrong) in [
        ("refused_write_is_read", Mutation::ProposalStored, r#"client3: {"goods":"jam""#),
        ("refused_and_written", Mutation::RefusedWriteKept, r#"client: {"id":"a","v":1}"#),
        ("expired_item_returns", Mutation::SweptWithoutRound, r#"client: {"gone""#),
        ("restore_before_ttl", Mutation::SweepDatedBySetting, "Before is ready, with 1 item"),
    ] {
        let script = std::fs::read_to_string(format!("tests/regressions/{name}")).unwrap();
        let output = with_mutation(mistake, || Session::default().run_script(&script)).unwrap();
        assert!(output.contains(wrong) && !script.contains(wrong), "{output}");
    }
}
