//! The partitions of a cluster with `replication=leader`, and the directory that lists them.
//!
//! ```text
//!   positions of Orders   0 ├──── P1 ────┼──── P2 ────┼─ P3 ─┼─ P5 ─┼──── P4 ────┤ 2¹²⁸
//!   leader, followers         A, B C       D, E A      B, C D  B, C D   E, A B
//! ```
//!
//! The [`Directory`] stands for DynamoDB's metadata service and its autoadmin (Elhemali et al., USENIX
//! ATC 2022, sections 3 and 6.6). Replicas publish there what their logs have decided, and read there
//! what the operator wants. It never decides an election or a commit: `leader` does.
//!
//! | file | contents |
//! |---|---|
//! | `directory` | all partitions, with their replicas and the operator's orders |
//! | `placement` | which nodes get the replicas |
//! | `load` | the throughput limit of a partition, and where to split a hot one |
//! | `log` | the entries on which the replicas of a partition agree |
//! | `news` | the decisions of a replica, for the trace; its state, for views |
//!
//! Must not depend on: messages between nodes, which nodes are up.

mod directory;
mod load;
mod log;
mod news;
mod placement;

pub use directory::{Directory, Handover, KeyRange, Partition, PartitionId, Seat};
pub use load::{Load, Usage};
pub use log::{Content, Log, LogEntry, LogPosition};
pub use news::{News, ReplicaRole, ReplicaStatus, SplitCause, StepDown};
