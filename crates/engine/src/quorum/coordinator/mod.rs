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
pub use gather::{MergedItem, gather, gather_versions};
pub use quorum::{Progress, Quorum};
pub use read::Read;
pub use tally::{Seat, Tally};
