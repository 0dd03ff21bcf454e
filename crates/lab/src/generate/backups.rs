//! Draws reads of earlier times, and the time of the final restore.

use super::{Steps, one_in_hundred};
use crate::{PlannedRequest, Step};
use ringscope_engine::base::RandomStream;

/// Turns some reads into reads as of an earlier time, mostly a recent one.
pub(super) fn look_back(seed: u64, steps: &mut Steps) {
    let mut stream = RandomStream::new(seed, "looks");
    let looks = 10 + stream.below(50);
    for (_, step) in steps {
        let Step::Ask { planned, .. } = step else { continue };
        let (is_chosen, share) = (one_in_hundred(&mut stream, looks), thousandths(&mut stream));
        if is_chosen && matches!(planned, PlannedRequest::Get | PlannedRequest::GetConsistent) {
            *planned = PlannedRequest::Past { share };
        }
    }
}

/// The time to which the table is restored at the end, in thousandths of the run.
pub(super) fn instant(seed: u64) -> u16 {
    // In the last part of a run the cluster comes to rest, and no item changes.
    RandomStream::new(seed, "restore").below(600) as u16
}

fn thousandths(stream: &mut RandomStream) -> u16 {
    match stream.below(3) {
        0 => stream.below(1_001) as u16,
        _ => 1_000 - stream.below(100) as u16,
    }
}
