//! The memory that the writes of workloads take.
//!
//! It is an estimate from the workload's numbers alone, and so the same on every computer.

use super::Workload;
use crate::base::{Duration, Error, Result};
use crate::protocol::MESSAGE_LIFETIME;

/// Limit on the memory of all running workloads, in bytes. A page can address twice as much.
const MOST_BYTES: u64 = 2_000_000_000;
/// Bytes of an item besides its value, and of its entry in one replica's store.
const ITEM_BYTES: u64 = 200;
const ENTRY_BYTES: u64 = 150;
/// Number of overwritten values that the events of a history keep in memory.
const RECENT_WRITES: u64 = 32_768;

impl Workload {
    /// Returns about how many bytes its first `requests` take, with `n` replicas. `keeps_versions`:
    /// the table has a stream or point-in-time recovery, which keep overwritten values.
    pub(in crate::sim) fn memory(&self, requests: u64, n: u8, keeps_versions: bool) -> u64 {
        let writes_of = |requests: u64| {
            requests.saturating_mul(100_u64.saturating_sub(self.reads.into())) / 100
        };
        let writes = writes_of(requests);
        let items = if keeps_versions { writes } else { writes.min(self.items.into()) };
        let recent = RECENT_WRITES.max(writes_of(self.requests_in(MESSAGE_LIFETIME)));
        let values = writes.min(items.saturating_add(recent));
        let value_bytes = values.saturating_mul(u64::from(self.size) + ITEM_BYTES);
        value_bytes.saturating_add(items.saturating_mul(u64::from(n) * ENTRY_BYTES))
    }

    /// Returns the number of its requests if it has an end, and otherwise that of its first second.
    pub(in crate::sim) fn planned_requests(&self) -> u64 {
        self.requests_in(self.span.unwrap_or(Duration::from_ms(1_000)))
    }
}

/// Refuses workloads that take this many bytes together, if that is too much.
pub(in crate::sim) fn check_memory(bytes: u64) -> Result<()> {
    if bytes <= MOST_BYTES {
        return Ok(());
    }
    let (tenths, most) = (bytes.div_ceil(100_000_000), MOST_BYTES / 1_000_000_000);
    Err(Error::refused(format!(
        "the writes of workloads would take {}.{} GB of memory, and the limit is {most} GB: reduce \
         size=, items=, rate= or the duration",
        tenths / 10,
        tenths % 10
    )))
}
