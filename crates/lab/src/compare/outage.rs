//! Requests while nodes are down, paused or partitioned off.

use std::collections::{BTreeMap, BTreeSet};

use ringscope_engine::base::{NodeId, RequestId};
use ringscope_engine::protocol::Answer;
use ringscope_engine::sim::{Command, Event, EventKind};

/// The requests that began or ended while a node was down, paused or partitioned off.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Outage {
    pub requests: u64,
    pub failed: u64,
}

/// Follows the faults of a run, and counts the requests during them.
#[derive(Default)]
pub(super) struct OutageWatch {
    down: BTreeSet<NodeId>,
    is_partitioned: bool,
    /// For each request without a response, whether a fault was active when it began.
    open: BTreeMap<RequestId, bool>,
    pub outage: Outage,
}

impl OutageWatch {
    fn is_active(&self) -> bool {
        self.is_partitioned || !self.down.is_empty()
    }

    pub fn observe(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Crashed { node, .. } => {
                self.down.insert(*node);
            }
            EventKind::Restarted { node, .. } | EventKind::Resumed { node, .. } => {
                self.down.remove(node);
            }
            EventKind::Commanded(command) => match **command {
                Command::Pause(node) => {
                    self.down.insert(node);
                }
                Command::Split(_) => self.is_partitioned = true,
                Command::Heal => self.is_partitioned = false,
                _ => {}
            },
            EventKind::Asked { request, .. } => {
                self.open.insert(*request, self.is_active());
            }
            EventKind::Answered { request, answer, .. } => {
                let is_during = self.open.remove(request) == Some(true) || self.is_active();
                let has_failed = matches!(answer, Answer::Failed(_));
                self.outage.requests += u64::from(is_during);
                self.outage.failed += u64::from(is_during && has_failed);
            }
            _ => {}
        }
    }
}
