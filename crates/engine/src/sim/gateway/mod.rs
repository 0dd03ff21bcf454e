//! The gateway between clients and nodes. It knows tables and requests, but no replicas, as the
//! request routers of DynamoDB do.
//!
//! ```text
//!   request  ──▶ rules ──▶ capacity ──▶ nodes
//!                  │          │           │
//!               refused   throttled       ▼
//!   response ◀─────┴──────────┴──── lost, stale, or unchanged
//! ```
//!
//! | file | contents |
//! |---|---|
//! | `rule` | the rules of `fail`: which requests get which fault |
//! | `stale` | the copies from which stale reads are answered |
//! | `capacity` | the read and write units that tables and indexes have left |
//! | `key_ranges` | the same for partitions, in a cluster with leaders |
//!
//! Must not depend on: the ring, messages between nodes.
//!
//! The cluster's own clients pass it unchanged: backups, the steps of a transaction, and replication
//! between regions. So do reads of a table's past, such as those of an export.

mod capacity;
pub(super) mod key_ranges;
mod rule;
mod stale;

pub use rule::{Operation, RequestFault, Rule};
pub use stale::StaleCopy;

use serde::{Deserialize, Serialize};

use crate::base::{RandomStream, RequestId, SortedMap};
use crate::data::TableName;
use crate::protocol::{ClientRequest, Failure};
use capacity::Accounts;

/// The faults of requests that are in force, and the capacity of tables.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Gateway {
    stream: RandomStream,
    pub(super) rules: Vec<Rule>,
    /// The number of further requests in the present group, and the rule that acts on them.
    group: (u16, Option<Rule>),
    /// Requests in the cluster whose clients will get this failure instead of their response.
    pub(super) doomed: SortedMap<RequestId, Failure>,
    pub(super) stale: Vec<StaleCopy>,
    pub(super) accounts: Accounts,
}

impl Gateway {
    /// Limit on the rules in force. Each request is compared with all of them.
    pub const MAX_RULES: usize = 100;

    pub(super) fn new(seed: u64) -> Self {
        Self {
            stream: RandomStream::new(seed, "rules"),
            rules: Vec::new(),
            group: (0, None),
            doomed: SortedMap::default(),
            stale: Vec::new(),
            accounts: Accounts::default(),
        }
    }

    /// Returns the rules in force, oldest first, with the counts that they have left.
    pub fn rules(&self) -> &[Rule] {
        &self.rules
    }

    pub fn stale(&self) -> &[StaleCopy] {
        &self.stale
    }

    pub fn has_faults(&self) -> bool {
        !self.rules.is_empty() || !self.stale.is_empty()
    }

    /// Whether no response is changed or charged.
    #[inline]
    pub(super) fn ignores_responses(&self) -> bool {
        self.doomed.is_empty() && self.stale.is_empty() && self.accounts.is_empty()
    }

    pub(super) fn heal(&mut self) {
        self.rules.clear();
        self.stale.clear();
        self.group = (0, None);
    }

    /// Forgets a dropped table. Its rules stay, as tests create their tables again and again.
    pub(super) fn forget(&mut self, table: &TableName) {
        self.stale.retain(|copy| copy.table != *table);
        self.accounts.forget(table);
    }

    /// Returns the numbers, from 1, of the rules that match an operation with these requests.
    pub fn matching(&self, operation: Operation, requests: &[&ClientRequest]) -> Vec<u8> {
        let matches = |rule: &Rule| requests.iter().any(|it| rule.matches(operation, it));
        (1..=u8::MAX).zip(&self.rules).filter(|(_, rule)| matches(rule)).map(|it| it.0).collect()
    }

    /// Counts an operation of this many requests for each of these rules. The first one that is due
    /// acts on it, and later ones stay due.
    pub(super) fn begin_group(&mut self, requests: u16, matching: &[u8]) {
        let mut acting = None;
        let numbered = (1..=u8::MAX).zip(&mut self.rules);
        for (_, rule) in numbered.filter(|(number, _)| matching.contains(number)) {
            if rule.after > 0 {
                rule.after -= 1;
            } else if acting.is_none()
                && rule.percent.is_none_or(|percent| self.stream.below(100) < percent.into())
            {
                acting = Some(rule.clone());
                rule.times = rule.times.map(|times| times.saturating_sub(1));
            }
        }
        self.rules.retain(|rule| rule.times != Some(0));
        self.group = (requests, acting);
    }

    /// Counts a request, and returns the rule that acts on it.
    #[inline]
    pub(super) fn rule_for(&mut self, request: &ClientRequest) -> Option<Rule> {
        if self.group.0 == 0 {
            if self.rules.is_empty() {
                return None;
            }
            self.begin_group(1, &self.matching(Operation::of(&request.action)?, &[request]));
        }
        self.group.0 -= 1;
        let rule = self.group.1.as_mut()?;
        if !rule.fault.fails_whole_batch() && !rule.names_item_of(request) {
            return None;
        }
        let acting = rule.clone();
        if rule.fault == RequestFault::Unprocessed {
            rule.unprocessed = rule.unprocessed.checked_sub(1)?;
        }
        Some(acting)
    }
}
