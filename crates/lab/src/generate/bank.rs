//! Draws crashes of transaction coordinators.

use super::{Layout, Steps};
use crate::{Plan, Step};
use ringscope_engine::base::{Duration, RandomStream, VirtualTime};
use ringscope_engine::data::Resolution;
use ringscope_engine::sim::{ClusterConfig, Command};

/// Adapts a plan to transactions: accounts have no sort key, and the last writer wins.
pub(super) fn fitting(plan: Plan) -> Plan {
    Plan {
        config: with_time(plan.config),
        resolution: Resolution::LastWriterWins,
        has_collections: false,
        ..plan
    }
}

pub(super) fn draw(seed: u64, layout: Layout) -> Steps {
    let mut stream = RandomStream::new(seed, "coordinators");
    let count = stream.below(10);
    let mut crash =
        |_| (VirtualTime(stream.below(layout.span.0)), Step::Fault(Command::CrashCoordinators));
    (0..count).map(&mut crash).collect()
}

/// Makes the timeout long enough to read the ledger when there are no faults. That takes three
/// round trips: a page, and then a consensus round about an undecided record.
pub(super) fn with_time(config: ClusterConfig) -> ClusterConfig {
    let least = 10 * config.network.typical_us();
    ClusterConfig { timeout: config.timeout.max(Duration(least)), ..config }
}
