//! Streams: the changes of a table, in the order in which they were decided.
//!
//! As in DynamoDB, a stream is a service beside the nodes, so no fault of a node can touch what it
//! has. It learns of each version that a replica stores or accepts, and of each response to a write. A version
//! becomes a [`Change`] once it is *decided*:
//!
//! ```text
//!   replicas store   v1  v2      v3  v4
//!   responses        ok  failed  ok  refused      v3 was made from v2
//!   stream           v1  v2      v3               v2 has had an effect, and v4 never will
//! ```
//!
//! | a version is decided if | example |
//! |---|---|
//! | its write was acknowledged, or a leader has committed it | any write that succeeds |
//! | it is the newest stored one on a majority of the replicas | a deletion by TTL; a failed write that repair has spread |
//! | a decided version was made from it | a failed write that an update has found |
//!
//! Writes of an item can be acknowledged in another order than that of their stamps. So a decided
//! version waits for the requests about its item that were in progress when it was decided.
//!
//! A change gets a [`Position`] after all others, however old its stamp is. So no change ever appears
//! behind a reader.
//!
//! | file | contents |
//! |---|---|
//! | `log` | the changes of one table |
//! | `undecided` | the versions of one item that are not decided yet |
//! | `change` | a change, and the changes between given versions |
//!
//! Must not depend on: the ring, messages, the protocol that replicates.
//!
//! Caveat: the service has no messages of its own, and never fails.

mod change;
mod log;
mod undecided;

pub use change::{Change, Position, changes_between};
pub use log::Log;
pub use undecided::Undecided;
