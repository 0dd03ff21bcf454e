//! Tests that deliberate mistakes in backups and point-in-time recovery violate an invariant.
//! Without the mistake the same runs must pass.

use super::{BOUNDS, catch, last_writer_wins, unrepaired};
use crate::*;
use ringscope_engine::base::Mutation;
use ringscope_engine::protocol::Interval;

/// Every run reads earlier times and restores the table.
const WITH_BACKUPS: Bounds = Bounds { backups: 100, ops: 200, ..BOUNDS };
/// With N=1, no other replica hides the mistakes of an item's only owner.
const ALONE: Bounds = Bounds { n: Some(1), r: Some(1), w: Some(1), faults: 30, ..WITH_BACKUPS };

const EXPECTED: [Invariant; 1] = [Invariant::RestoreIsExact];

#[test]
fn a_change_log_lost_in_a_crash_is_caught() {
    catch(Mutation::ChangesLost, &EXPECTED, &ALONE, last_writer_wins);
}

#[test]
fn a_past_ordered_by_arrival_is_caught() {
    catch(Mutation::CutByArrival, &EXPECTED, &WITH_BACKUPS, last_writer_wins);
}

#[test]
fn a_past_read_from_one_owner_is_caught() {
    catch(Mutation::PastOfOne, &EXPECTED, &WITH_BACKUPS, unrepaired);
}

#[test]
fn a_late_version_missing_in_the_change_log_is_caught() {
    catch(Mutation::LateForgotten, &EXPECTED, &ALONE, |plan| {
        last_writer_wins(plan);
        plan.config.modes.anti_entropy = Interval::OFF;
    });
}

#[test]
fn a_change_log_that_does_not_move_with_ownership_is_caught() {
    let bounds = Bounds { changes: 100, ..ALONE };
    catch(Mutation::PastNotStreamed, &EXPECTED, &bounds, last_writer_wins);
}

#[test]
fn a_past_read_from_a_lost_disk_is_caught() {
    let bounds = Bounds { faults: 30, nodes: Some(3), ..WITH_BACKUPS };
    catch(Mutation::PastOfLostDisk, &EXPECTED, &bounds, last_writer_wins);
}
