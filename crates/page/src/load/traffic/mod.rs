//! Traffic: workloads on nodes that have a capacity.
//!
//! ```text
//!   controls ──commands──▶ World ──┬─ queues ────────▶ blocks in the boxes of the ring
//!                                  ├─ overload ──────▶ the cause in the status
//!                                  └─ activity, log ─▶ charts with marks, and the result in the status
//! ```

pub mod charts;
pub mod choices;
pub mod controls;
pub mod limit;
mod marks;
pub mod status;
pub mod target;
#[cfg(test)]
mod tests;

pub use crate::session::traffic::{has_capacity, is_flowing};

use crate::session::traffic::queues;
use crate::text;

/// The words beside a latency, in a cluster without capacities.
pub fn without_capacity() -> &'static str {
    text!("Load does not affect latency here, because the nodes have no capacity limit.")
}
