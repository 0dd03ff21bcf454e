//! The node as replica: it stores versions, and votes once they are durable.
//!
//! | file | contents |
//! |---|---|
//! | `store` | from a write's arrival to its acknowledgement |
//! | `log` | log records that are not durable yet, and the actions that wait for them |
//! | `trees` | the store, and the Merkle trees over it |
//! | `changes` | the change log, for point-in-time recovery and backups |
//!
//! An owner's votes in rounds of consensus are in [`super::rounds`].

mod changes;
mod log;
mod store;
mod trees;

pub(crate) use trees::build_trees;

pub(super) use changes::ChangeLogPart;
pub(super) use log::{LogTail, OnceDurable};
pub(super) use trees::ReplicaStore;
