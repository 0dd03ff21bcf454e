//! The campaign of the endpoint: DynamoDB's requests to a cluster as `ringscope serve` sets it up, with
//! a date far from virtual time. It judges only what clients see. And it demands progress: without
//! faults, and some time after they have ended, no request may get a 5xx.
//!
//! | file | contents |
//! |---|---|
//! | `endpoint` | the cluster, and the passing of time |
//! | `clients`, `consumer` | the tables and the requests; a reader of a stream |
//! | `applications` | clients that act on what they read |
//! | `settings` | a table whose settings change |
//! | `neighbour` | background work beside a client that creates and deletes tables |
//! | `faults` | episodes with faults |
//! | `run` | a run, and the reads at its end |
//! | `judge` | the promises |
//! | `mistakes` | for each promise, deliberate mistakes that its check must find |
//!
//! `SEEDS=500..600` chooses the seeds. A single one, as `SEEDS=512`, prints all that happens.

#![cfg(not(target_arch = "wasm32"))]

mod applications;
mod clients;
mod consumer;
mod endpoint;
mod faults;
mod judge;
mod mistakes;
mod neighbour;
mod run;
mod settings;
#[path = "../../../../tests/sweep/mod.rs"]
mod sweep;

use std::panic::catch_unwind;
use std::sync::Mutex;

use ringscope_engine::protocol::ReplicationMode::{self, Leader, Quorum};

use crate::run::Subject;
use crate::sweep::Sweep;

/// Returns the broken promise, if there is one.
fn failure(
    replication: ReplicationMode,
    subject: Subject,
    seed: u64,
    is_loud: bool,
) -> Option<String> {
    let panic = catch_unwind(|| run::run(replication, subject, seed, is_loud)).err()?;
    let text = panic.downcast_ref::<String>().cloned();
    Some(text.or(panic.downcast_ref::<&str>().map(|text| (*text).to_owned())).unwrap_or_default())
}

/// Does some work for each of these on all cores, and returns its findings.
fn in_parallel<T, F: Send>(
    all: impl Iterator<Item = T> + Send,
    work: impl Fn(T) -> Option<F> + Sync,
) -> Vec<F> {
    let all = Mutex::new(all);
    let next = || all.lock().expect("no work is done with the lock").next();
    let share = || std::iter::from_fn(next).filter_map(&work).collect::<Vec<F>>();
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    std::thread::scope(|scope| {
        let threads: Vec<_> = (0..cores).map(|_| scope.spawn(share)).collect();
        threads.into_iter().flat_map(|thread| thread.join().expect("failures are caught")).collect()
    })
}

fn campaign(replication: ReplicationMode, subject: Subject, runs: u64) {
    let number =
        |text: &str| text.parse::<u64>().expect("SEEDS is a number, or two with .. between");
    let seeds = std::env::var("SEEDS").map_or(0..Sweep::Large.count(runs), |text| {
        match text.split_once("..") {
            Some((first, end)) => number(first)..number(end),
            None => number(&text)..number(&text) + 1,
        }
    });
    let is_loud = seeds.end - seeds.start == 1;
    let failures = in_parallel(seeds, |seed| {
        failure(replication, subject, seed, is_loud).map(|text| format!("seed {seed}: {text}"))
    });
    assert!(failures.is_empty(), "{} runs failed:\n{}", failures.len(), failures.join("\n"));
}

#[test]
fn quorums_keep_their_promises() {
    campaign(Quorum, Subject::Requests, 60);
}

#[test]
fn a_restore_has_all_of_a_transaction_that_a_repeated_request_has_finished() {
    assert_eq!(
        [17_705, 22_664].map(|seed| failure(Quorum, Subject::Requests, seed, false)),
        [None, None]
    );
}

#[test]
fn a_restore_has_all_of_a_transaction_whose_lock_a_plain_write_has_replaced() {
    assert_eq!(failure(Quorum, Subject::Settings, 11_653, false), None);
}

#[test]
fn a_backup_does_not_wait_for_the_pauses_of_recovery_after_an_outage() {
    assert_eq!(failure(Quorum, Subject::Requests, 17_162, false), None);
}

#[test]
fn a_repeated_unlock_does_not_send_an_older_item_to_other_regions() {
    assert_eq!(failure(Quorum, Subject::Requests, 18_087, false), None);
}

#[test]
fn a_tombstone_that_returns_after_its_collection_hides_no_expired_item_from_a_restore() {
    assert_eq!(failure(Quorum, Subject::Settings, 11_667, false), None);
}

#[test]
fn leaders_keep_their_promises() {
    campaign(Leader, Subject::Requests, 60);
}

#[test]
fn applications_work_with_quorums() {
    campaign(Quorum, Subject::Applications, 20);
}

#[test]
fn changes_of_settings_work_with_quorums() {
    campaign(Quorum, Subject::Settings, 20);
}

#[test]
fn contested_writes_work_with_quorums() {
    campaign(Quorum, Subject::Contests, 40);
}

#[test]
fn applications_work_with_leaders() {
    campaign(Leader, Subject::Applications, 20);
}

#[test]
fn changes_of_settings_work_with_leaders() {
    campaign(Leader, Subject::Settings, 20);
}

#[test]
fn overloaded_nodes_work_with_quorums() {
    campaign(Quorum, Subject::Overload, 40);
}

#[test]
fn overloaded_nodes_work_with_leaders() {
    campaign(Leader, Subject::Overload, 40);
}

#[test]
fn batches_work_with_quorums() {
    campaign(Quorum, Subject::Batches, 20);
}

#[test]
fn batches_work_with_leaders() {
    campaign(Leader, Subject::Batches, 20);
}
