//! Tests that deliberate mistakes in transactions violate an invariant.

use super::{BOUNDS, catch, losing, shrunk_failure, strict};
use crate::*;
use ringscope_engine::base::{Mutation, VirtualTime, with_mutation};
use ringscope_engine::protocol::Timestamps;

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

/// Plain writes meet transactions, and nodes often miss the first round about an item.
fn beside_plain_writes(plan: &mut Plan) {
    strict(plan);
    plan.config.modes.timestamps = Timestamps::Arrival;
    plan.steps.insert(0, (VirtualTime::ZERO, losing(10)));
}

#[test]
fn a_refused_write_that_is_stored_is_caught() {
    let expected = [Invariant::TransactionSerializable];
    catch(Mutation::RefusedWriteKept, &expected, &WITH_TRANSACTIONS, beside_plain_writes);
}

/// The scenario must contain the transactions exactly as they were sent, or it could not repeat the
/// run.
#[test]
fn a_violation_is_shrunk_to_a_scenario_that_repeats_it() {
    with_mutation(Mutation::ReadOnce, || shrunk_failure(&WITH_TRANSACTIONS));
}
