//! Tests that deliberate mistakes in transactions violate an invariant.

use super::{BOUNDS, catch, shrunk_failure};
use crate::*;
use ringscope_engine::base::{Mutation, with_mutation};

const WITH_TRANSACTIONS: Bounds = Bounds { transfers: 100, ..BOUNDS };

#[test]
fn a_lock_that_is_ignored_is_caught() {
    let expected = [Invariant::TransactionWhole, Invariant::TransactionIsolated];
    catch(Mutation::LocksIgnored, &expected, &WITH_TRANSACTIONS, |_| {});
}

#[test]
#[ignore = "in the step native-long"]
fn reading_items_only_once_is_caught() {
    catch(Mutation::ReadOnce, &[Invariant::TransactionIsolated], &WITH_TRANSACTIONS, |_| {});
}

/// The scenario must contain the transactions exactly as they were sent, or it could not repeat the
/// run.
#[test]
fn a_violation_is_shrunk_to_a_scenario_that_repeats_it() {
    with_mutation(Mutation::ReadOnce, || shrunk_failure(&WITH_TRANSACTIONS));
}
