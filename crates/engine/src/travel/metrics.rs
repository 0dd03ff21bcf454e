//! Totals of a run: latencies, failures, stale reads, lost writes, and each node's share of the work. They are
//! computed from the events alone, so that they are known at any position in the history.
//!
//! A request that is retried counts once, and its latency runs from its first attempt to its success.

use std::sync::Arc;

use super::activity::{Activity, FailedAttempts};
use super::histogram::Histogram;
use super::summaries::{self, Summaries, WorkloadSummary};
use crate::base::{ClientId, Duration, NodeId, RequestId, VirtualTime};
use crate::protocol::{Address, Answer, Cause, ClientRequest, MessageKind, Note, Pending};
use crate::sim::{Event, EventKind, Unserved};

/// The results of all reads, or of all writes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outcomes {
    /// Latencies of the successful ones.
    pub latency: Histogram,
    pub failed: u64,
}

impl Outcomes {
    /// Number of requests with a response, successful or not.
    pub fn total(&self) -> u64 {
        self.latency.total() + self.failed
    }
}

/// The work of one node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NodeWork {
    /// Requests that it coordinated.
    pub coordinated: u64,
    /// Versions that it stored for clients' writes, as a replica or as hints.
    pub writes: u64,
    /// Reads that it served as a replica.
    pub reads: u64,
}

/// Totals of a run so far.
#[derive(Clone, Debug, Default)]
pub struct Metrics {
    /// Number of events included.
    observed: u64,
    pub reads: Outcomes,
    pub writes: Outcomes,
    /// Successful reads that have [missed](crate::sim::Verdict::missed) an acknowledged write.
    pub stale: u64,
    /// The same without queries and scans.
    pub stale_gets: u64,
    /// Acknowledged writes that are lost: by a lower timestamp, or with a disk.
    pub lost_writes: u64,
    /// Attempts beyond the first one of each request.
    pub retries: u64,
    pub failed_attempts: FailedAttempts,
    /// If the next request is a retry: the time since its first attempt.
    next_retry: Option<Duration>,
    nodes: Vec<NodeWork>,
    activity: Activity,
    summaries: Summaries,
    before_traffic: Option<Arc<Metrics>>,
    open: Pending<Open>,
}

/// A request without a response so far.
#[derive(Clone, Debug)]
struct Open {
    is_write: bool,
    /// The time from the first attempt to this one.
    since_first: Duration,
    summary: Option<summaries::Number>,
}

/// Compares the totals, not the data from which later totals are computed.
impl PartialEq for Metrics {
    fn eq(&self, other: &Self) -> bool {
        (self.observed, self.stale, self.lost_writes)
            == (other.observed, other.stale, other.lost_writes)
            && (self.retries, self.failed_attempts) == (other.retries, other.failed_attempts)
            && (&self.reads, &self.writes, &self.nodes)
                == (&other.reads, &other.writes, &other.nodes)
    }
}

impl Metrics {
    /// Returns about how many bytes a copy takes beside an earlier one.
    pub(super) fn weight_beside(&self, earlier: Option<&Self>) -> usize {
        const FIXED: usize = 16_384;
        FIXED + self.activity.weight_beside(earlier.map(|it| &it.activity))
    }

    /// Adds an event.
    pub fn observe(&mut self, event: &Event) {
        self.observe_all(std::slice::from_ref(event));
    }

    pub(super) fn observe_all(&mut self, events: &[Event]) {
        events.iter().for_each(|event| self.add(event));
    }

    fn add(&mut self, event: &Event) {
        self.observed += 1;
        self.activity.move_to(event.at);
        self.activity.observe_demand(event);
        self.lost_writes += u64::from(event.lost_writes());
        match &event.kind {
            EventKind::Asked { request, client_request }
                if client_request.client != ClientId::REPLICATION =>
            {
                self.asked(*request, client_request, event.at);
            }
            EventKind::Answered { request, answer, took, .. } => {
                if let Some(open) = self.open.remove(*request) {
                    if let Some(number) = open.summary {
                        let latency = answer.failure().is_none().then(|| open.since_first + *took);
                        self.summaries.answered(number, latency, event.at);
                    }
                    self.answered(&open, answer, *took);
                    if !open.is_write && event.verdict().missed().is_some() {
                        self.stale += 1;
                        self.stale_gets += u64::from(!matches!(answer, Answer::Page(_)));
                    }
                }
            }
            EventKind::Delivered {
                kind: MessageKind::Read | MessageKind::Query,
                to: Address::Node(node),
                ..
            } => {
                self.read_at(*node);
            }
            EventKind::Noted { node, note } => self.noted(*node, note),
            EventKind::Commanded(command) if command.workload().is_some() => {
                if !self.activity.has_workload() {
                    let (activity, before_traffic) = Default::default();
                    self.before_traffic =
                        Some(Arc::new(Self { activity, before_traffic, ..self.clone() }));
                }
                self.activity.workload_begins(event.at);
            }
            EventKind::Retried { since_first, .. } => self.next_retry = Some(*since_first),
            // The failure that was just counted is not the end of the request.
            EventKind::BacksOff { is_write, .. } => {
                let outcomes = if *is_write { &mut self.writes } else { &mut self.reads };
                outcomes.failed = outcomes.failed.saturating_sub(1);
                let slot = self.activity.open();
                slot.failed = slot.failed.saturating_sub(1);
                self.summaries.backs_off();
            }
            // A read that has just been counted has to wait, and counts when it is served.
            EventKind::Queued { node, kind: MessageKind::Read | MessageKind::Query, .. }
            | EventKind::Unserved {
                node,
                kind: MessageKind::Read | MessageKind::Query,
                why: Unserved::QueueFull,
                ..
            } => {
                let work = self.work(*node);
                work.reads = work.reads.saturating_sub(1);
                if let Some(served) = self.activity.open().served.get_mut(node.index()) {
                    *served = served.saturating_sub(1);
                }
            }
            // The copies that a change of the ring has outdated are refused, which takes no time.
            EventKind::Served {
                node, kind: MessageKind::Read | MessageKind::Query, took, ..
            } if took.0 > 0 => self.read_at(*node),
            EventKind::WorkloadEnded { workload, .. } => {
                self.activity.workload_ends();
                self.summaries.ended(*workload, event.at);
            }
            _ => {}
        }
    }

    /// The work of each node, by node number. Nodes without any may be missing at the end.
    pub fn nodes(&self) -> &[NodeWork] {
        &self.nodes
    }

    /// The activity of the last minute.
    pub fn activity(&self) -> &Activity {
        &self.activity
    }

    /// The totals when a workload last began while no other was running.
    pub fn before_traffic(&self) -> Option<&Metrics> {
        self.before_traffic.as_deref()
    }

    /// Returns the results of the latest workloads that have ended, the oldest first.
    pub fn ended_workloads(&self) -> impl DoubleEndedIterator<Item = &WorkloadSummary> {
        self.summaries.iter().filter(|summary| summary.until.is_some())
    }

    /// Returns the totals since an earlier state of the same run.
    pub fn since(&self, earlier: &Metrics) -> Metrics {
        let outcomes = |now: &Outcomes, before: &Outcomes| Outcomes {
            latency: now.latency.since(&before.latency),
            failed: now.failed.saturating_sub(before.failed),
        };
        let mut since = Metrics {
            reads: outcomes(&self.reads, &earlier.reads),
            writes: outcomes(&self.writes, &earlier.writes),
            stale: self.stale.saturating_sub(earlier.stale),
            stale_gets: self.stale_gets.saturating_sub(earlier.stale_gets),
            lost_writes: self.lost_writes.saturating_sub(earlier.lost_writes),
            retries: self.retries.saturating_sub(earlier.retries),
            failed_attempts: self.failed_attempts.since(&earlier.failed_attempts),
            ..self.clone()
        };
        for (node, before) in since.nodes.iter_mut().zip(&earlier.nodes) {
            node.coordinated = node.coordinated.saturating_sub(before.coordinated);
            node.writes = node.writes.saturating_sub(before.writes);
            node.reads = node.reads.saturating_sub(before.reads);
        }
        since
    }

    fn asked(&mut self, id: RequestId, request: &ClientRequest, now: VirtualTime) {
        let since_first = self.next_retry.take();
        if since_first.is_some() {
            self.retries += 1;
            self.activity.open().retries += 1;
        } else {
            self.activity.asked(&request.key);
        }
        let summary = self.summaries.asked(request, since_first.is_some(), now);
        let since_first = since_first.unwrap_or_default();
        self.open.insert(id, Open { is_write: request.action.is_write(), since_first, summary });
    }

    fn answered(&mut self, open: &Open, answer: &Answer, took: Duration) {
        let outcomes = if open.is_write { &mut self.writes } else { &mut self.reads };
        let slot = self.activity.open();
        if let Answer::Failed(failure) = answer {
            outcomes.failed += 1;
            slot.failed += 1;
            self.failed_attempts.add(failure.cause());
            return slot.failed_attempts.add(failure.cause());
        }
        outcomes.latency.record(open.since_first + took);
        slot.latency.record(open.since_first + took);
    }

    fn noted(&mut self, node: NodeId, note: &Note) {
        match note {
            Note::Coordinates { request, owners, .. }
            | Note::AsksForParts { request, owners, .. } => {
                let is_read = self.open.get(*request).is_some_and(|open| !open.is_write);
                self.work(node).coordinated += 1;
                // A coordinator that is a replica itself reads its own copy without a message.
                if is_read && owners.contains(&node) {
                    self.read_at(node);
                }
            }
            Note::Applied { cause: Cause::Write | Cause::Round | Cause::Index, .. }
            | Note::KeepsHint { request: Some(_), .. } => {
                self.work(node).writes += 1;
                self.activity.served(node);
            }
            Note::ReadsPart { .. } => self.read_at(node),
            Note::Queues { entry, .. } => self.activity.index_updated(entry),
            _ => {}
        }
    }

    fn read_at(&mut self, node: NodeId) {
        self.work(node).reads += 1;
        self.activity.served(node);
    }

    fn work(&mut self, node: NodeId) -> &mut NodeWork {
        if self.nodes.len() <= node.index() {
            self.nodes.resize(node.index() + 1, NodeWork::default());
        }
        &mut self.nodes[node.index()]
    }
}
