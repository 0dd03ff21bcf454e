//! The records that are not durable yet.
//!
//! A replica changes its term, its vote and its log at once, and notes here how to take that back. A
//! crash does so for the records that it loses. So the state exists once, and not again for the disk.

use serde::{Deserialize, Serialize};

use super::message::Message;
use crate::base::{NodeId, RequestId};
use crate::partition::{LogEntry, LogPosition, PartitionId, Seat};

#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Record {
    pub partition: PartitionId,
    pub seat: Seat,
    pub before: Before,
    /// The end of the replica's log with this record.
    pub end: LogPosition,
    /// The messages that wait until it is durable.
    pub messages: Vec<Letter>,
}

/// The state that a record replaces.
#[derive(Clone, Serialize, Deserialize)]
pub(super) enum Before {
    Vote { term: u64, vote: Option<Seat> },
    Log { after: u64, entries: Vec<LogEntry> },
}

/// A message with its receiver, and the request in whose timeline it appears.
pub(super) type Letter = (NodeId, Option<RequestId>, Message);
