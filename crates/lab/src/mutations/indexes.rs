//! Tests that deliberate mistakes in index maintenance and in sweeping expired items violate an
//! invariant. Without the mistake the same runs must pass.

use super::{BOUNDS, catch, last_writer_wins, unrepaired};
use crate::*;
use ringscope_engine::base::Mutation;
use ringscope_engine::sim::Command;

/// Every run has two indexes.
const INDEXED: Bounds = Bounds { indexes: 100, ..BOUNDS };
/// With N=1, no other replica hides the mistakes of an item's only owner.
const ALONE: Bounds = Bounds { n: Some(1), r: Some(1), w: Some(1), faults: 30, ..INDEXED };

const EXPECTED: [Invariant; 1] = [Invariant::IndexEqualsTable];

/// No disk is lost, so that every wrong index entry counts as a violation at once. After the loss
/// of a disk, background work may still correct it.
fn on_good_disks(plan: &mut Plan) {
    last_writer_wins(plan);
    plan.losses = 0;
    plan.steps.retain(|(_, step)| !matches!(step, Step::Fault(Command::Wipe(_))));
}

#[test]
fn index_updates_lost_in_a_crash_are_caught() {
    catch(Mutation::UpdatesLost, &EXPECTED, &ALONE, on_good_disks);
}

#[test]
fn a_dropped_update_of_an_intermediate_version_is_caught() {
    catch(Mutation::IntermediateForgotten, &EXPECTED, &ALONE, on_good_disks);
}

#[test]
fn an_older_entry_that_overwrites_a_newer_one_is_caught() {
    catch(Mutation::OlderEntryWins, &EXPECTED, &INDEXED, |plan| {
        on_good_disks(plan);
        unrepaired(plan);
    });
}

#[test]
fn a_sweep_that_deletes_later_versions_is_caught() {
    let bounds = Bounds { expiry: 100, ops: 300, ..BOUNDS };
    catch(Mutation::SweptWithNewStamp, &[Invariant::OnlyExpiredGoes], &bounds, last_writer_wins);
}
