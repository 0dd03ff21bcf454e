//! The coordinator's part of a request: it asks N replicas and counts votes up to W or R (Dynamo
//! paper, section 4.5).
//!
//! [`Quorum`] only counts. [`Tally`] also knows which replicas have voted, and which fallback votes
//! for which owner. A [`Read`] merges the responses, too. All three continue to count after the
//! quorum is decided: late votes belong to the trace, and show which replicas need repair.
//! [`gather`] merges the responses for a part of a table.
//!
//! ```text
//!   write with W = 2, N = 3
//!   ✓ A   ✓ C           → quorum reached, respond to the client
//!   ✓ A   ✗ B   ✗ C     → quorum impossible, fail at once
//!   ✓ A   … …           → timeout, fail with 1 of 2 votes
//!   ✓ A   D for B ✓     → reached, if votes of fallbacks count (a sloppy quorum, section 4.6)
//! ```
//!
//! Must not depend on: messages, clocks, disks, other coordinators, which nodes are up.
//!
//! Caveats: a failed write may survive on the replicas that stored it, and be read later. So its
//! failure says "unknown", never "not written".

mod gather;
mod quorum;
mod read;
mod tally;

pub(crate) use gather::gather_all;
pub use gather::{MergedItem, PageResponse, ReplicaItem, gather, gather_versions, in_order};
pub use quorum::{Progress, Quorum, Shortfall};
pub use read::Read;
pub use tally::{Seat, Tally};

use serde::{Deserialize, Serialize};

#[doc(hidden)]
pub use crate::compat::coordinator::*;

/// How a coordinator counts the response of a replica, or its absence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Vote {
    /// Counts towards the quorum.
    Counted,
    /// Arrived after the request was decided.
    Late,
    /// The replica's process is down.
    Refused,
    /// The replica did not respond in time.
    TimedOut,
    /// The replica lost its disk and is still being rebuilt.
    Rebuilding,
    /// The replica has promised a higher ballot.
    Preempted,
}
