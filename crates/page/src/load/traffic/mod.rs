//! Traffic: workloads on nodes that have a capacity.
//!
//! ```text
//!   controls ──commands──▶ World ──┬─ queues ────────▶ blocks in the boxes of the ring
//!                                  ├─ arrivals ──────▶ dots on the ring, and the cause of an overload
//!                                  └─ activity, log ─▶ charts with marks, and the result in the status
//! ```

pub(crate) mod arrivals;
pub mod charts;
pub mod choices;
pub mod controls;
pub mod limit;
mod marks;
pub(crate) mod overload;
pub mod status;
pub mod target;
#[cfg(test)]
mod tests;

pub use crate::session::traffic::{has_capacity, is_flowing};

use crate::session::traffic::{LONG_QUEUE, queues};
use crate::text;
use ringscope_engine::base::Duration;
use ringscope_engine::sim::{QueueStatus, Workload, World};

const LONGEST_RUSH: Duration = Duration::from_ms(10_000);

/// Whether a node has work for half a second, or for a quarter after a second without rest. A node
/// with time to spare often has a shorter queue for a second.
pub fn is_overloaded(queue: QueueStatus) -> bool {
    let QueueStatus { waiting, busy_percent, refused, capacity, .. } = queue;
    let longest = if busy_percent >= 99 { capacity / 4 } else { capacity / 2 };
    // A queue with a limit runs empty now and then, even if it has to refuse requests.
    refused > 0 && busy_percent >= 97 || waiting >= longest.max(LONG_QUEUE)
}

/// Whether a workload is so short that it is a rush, if it runs beside another one.
fn is_short(workload: &Workload) -> bool {
    workload.span.is_some_and(|span| span <= LONGEST_RUSH)
}

fn has_rush(world: &World) -> bool {
    let running = world.workloads();
    running.len() > 1 && running.iter().any(|it| is_short(&it.workload))
}

/// The words beside a latency, in a cluster without capacities.
pub fn without_capacity() -> &'static str {
    text!("Load does not affect latency here, because the nodes have no capacity limit.")
}
