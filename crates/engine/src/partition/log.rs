//! The log of a partition.

use std::collections::VecDeque;
use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::{PartitionId, Seat, SplitCause};
use crate::base::{NodeId, RequestId, invariant};
use crate::data::TableName;
use crate::ring::Token;
use crate::storage::{ItemKey, Version};

/// An entry's term and number. Of two logs, the one with the greater last position is more up to date.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct LogPosition {
    pub term: u64,
    pub index: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogEntry {
    /// The term of the leader that appended it.
    pub term: u64,
    pub content: Arc<Content>,
}

/// The change that an entry makes once it is committed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Content {
    /// The first entry of a leader. It commits all entries before it.
    NewTerm,
    /// The result of a request. Only the leader evaluates conditions and updates.
    Write(RequestId, (ItemKey, Version)),
    /// The tombstones of expired items.
    Expired(Vec<(ItemKey, Version)>),
    /// In the partition of a global index: updates of its entries.
    IndexEntries(Vec<(ItemKey, Version)>),
    /// From here on, the items have entries in this global index, which begins with this partition.
    Backfill(TableName, PartitionId),
    /// One replica more, or one less. This counts as soon as it is in a log.
    Voters(Vec<Seat>),
    /// The positions from `at` on become another partition, on the same nodes.
    Split { at: Token, child: PartitionId, leader: NodeId, cause: SplitCause },
}

impl Content {
    pub fn versions(&self) -> &[(ItemKey, Version)] {
        match self {
            Self::Write(_, version) => std::slice::from_ref(version),
            Self::Expired(versions) | Self::IndexEntries(versions) => versions,
            Self::NewTerm | Self::Backfill(..) | Self::Voters(_) | Self::Split { .. } => &[],
        }
    }

    pub fn request(&self) -> Option<RequestId> {
        match self {
            Self::Write(request, _) => Some(*request),
            _ => None,
        }
    }
}

impl fmt::Display for Content {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NewTerm => f.write_str("new term"),
            Self::Write(_, (key, version)) => match &version.item {
                _ if version.lock().is_some() => write!(f, "lock {}", key.in_table()),
                Some(item) => write!(f, "put {}", item.to_json()),
                None => write!(f, "delete {}", key.in_table()),
            },
            Self::Expired(all) => write!(f, "expired items: {}", all.len()),
            Self::IndexEntries(all) => write!(f, "index updates: {}", all.len()),
            Self::Backfill(index, _) => write!(f, "backfill {index}"),
            Self::Voters(voters) => {
                f.write_str("replicas")?;
                voters.iter().try_for_each(|seat| write!(f, " {}", seat.node))
            }
            Self::Split { child, .. } => write!(f, "split off {child}"),
        }
    }
}

/// The latest entries. Earlier ones exist only as their effect on the items.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Log {
    /// The last entry that was dropped.
    base: LogPosition,
    entries: VecDeque<LogEntry>,
}

impl Log {
    pub(crate) fn after(base: LogPosition) -> Self {
        Self { base, entries: VecDeque::new() }
    }

    /// Returns the number of the last entry that was dropped.
    pub fn base(&self) -> u64 {
        self.base.index
    }

    pub fn last(&self) -> LogPosition {
        let term = self.entries.back().map_or(self.base.term, |entry| entry.term);
        LogPosition { term, index: self.base.index + self.entries.len() as u64 }
    }

    pub fn get(&self, index: u64) -> Option<&LogEntry> {
        self.entries.get(index.checked_sub(self.base.index + 1)?.try_into().ok()?)
    }

    pub(crate) fn position(&self, index: u64) -> Option<LogPosition> {
        let own = self.get(index).map(|entry| LogPosition { term: entry.term, index });
        own.or((index == self.base.index).then_some(self.base))
    }

    /// Returns the entries after this one, with their numbers.
    pub fn since(&self, index: u64) -> impl Iterator<Item = (u64, &LogEntry)> {
        let skipped = self.count_through(index);
        (self.base.index + skipped as u64 + 1..).zip(self.entries.range(skipped..))
    }

    pub(crate) fn push(&mut self, entry: LogEntry) {
        invariant!(entry.term >= self.last().term, "the terms of a log go back");
        self.entries.push_back(entry);
    }

    /// Removes and returns the entries after this one.
    pub(crate) fn truncate(&mut self, index: u64) -> Vec<LogEntry> {
        self.entries.drain(self.count_through(index)..).collect()
    }

    /// Drops the entries up to this one.
    pub(crate) fn compact(&mut self, index: u64) {
        if let Some(base) = self.position(index) {
            self.entries.drain(..self.count_through(index));
            self.base = base;
        }
    }

    fn count_through(&self, index: u64) -> usize {
        index.saturating_sub(self.base.index).min(self.entries.len() as u64) as usize
    }
}
