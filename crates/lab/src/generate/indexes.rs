//! Draws when indexes are added and dropped.

use super::{Layout, Steps, one_in_hundred};
use crate::{Plan, Step};
use ringscope_engine::base::{RandomStream, VirtualTime};

/// Each index exists from the beginning, or is added during the run. Some are dropped and added
/// again.
pub(super) fn draw(seed: u64, layout: Layout) -> Steps {
    let mut stream = RandomStream::new(seed, "indexes over time");
    let mut steps = Steps::new();
    for index in 0..Plan::indexes().len() {
        let mut at = VirtualTime::ZERO;
        if one_in_hundred(&mut stream, 30) {
            at.0 += stream.below(layout.span.0);
        }
        steps.push((at, Step::Fault(Plan::alteration(index, true))));
        if one_in_hundred(&mut stream, 15) {
            at.0 += stream.below(layout.span.0);
            steps.push((at, Step::Fault(Plan::alteration(index, false))));
            at.0 += stream.below(layout.span.0 / 4);
            steps.push((at, Step::Fault(Plan::alteration(index, true))));
        }
    }
    steps
}
