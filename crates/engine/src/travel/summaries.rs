//! The results of each workload, from its first request to its last response.

use std::collections::VecDeque;
use std::sync::Arc;

use super::Histogram;
use crate::base::{ClientId, Duration, VirtualTime, WorkloadId};
use crate::data::TableName;
use crate::protocol::ClientRequest;

/// Number of the latest workloads that are kept.
const KEPT: usize = 2 * WorkloadId::MOST as usize;

/// The results of a workload. A request that is retried counts once.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WorkloadSummary {
    pub id: WorkloadId,
    pub table: TableName,
    /// The time of its first request, and its end.
    pub from: VirtualTime,
    pub until: Option<VirtualTime>,
    /// Number of its requests, and of the writes among them.
    pub sent: u64,
    pub writes: u64,
    /// Latencies of the successful requests.
    pub latency: Histogram,
    pub failed: u64,
    /// The times of the first and the last failure.
    pub failures: Option<[VirtualTime; 2]>,
}

/// The place of a summary among all of a run.
pub(super) type Number = usize;

#[derive(Clone, Debug, Default)]
pub(super) struct Summaries {
    /// Shared with copies, since most of them no longer change.
    kept: VecDeque<Arc<WorkloadSummary>>,
    dropped: usize,
    /// The summary with the latest failure, and its times of failures before that.
    before_failure: Option<(Number, Option<[VirtualTime; 2]>)>,
}

impl Summaries {
    /// Counts a request, and returns the number of its summary if it has one.
    pub fn asked(
        &mut self,
        request: &ClientRequest,
        is_retry: bool,
        now: VirtualTime,
    ) -> Option<Number> {
        let id = request.client.workload().filter(|_| request.client != ClientId::FILL)?;
        let found =
            self.kept.iter().rposition(|it| it.id == id && (is_retry || it.until.is_none()));
        let at = found.or_else(|| (!is_retry).then(|| self.begin(id, request, now)))?;
        let summary = Arc::make_mut(&mut self.kept[at]);
        summary.sent += u64::from(!is_retry);
        summary.writes += u64::from(!is_retry && request.action.is_write());
        Some(self.dropped + at)
    }

    fn begin(&mut self, id: WorkloadId, request: &ClientRequest, from: VirtualTime) -> usize {
        while self.kept.len() >= KEPT && self.kept.pop_front_if(|it| it.until.is_some()).is_some() {
            self.dropped += 1;
        }
        let (table, latency) = (request.key.table().in_region(None), Histogram::default());
        let summary = WorkloadSummary {
            id,
            table,
            from,
            until: None,
            sent: 0,
            writes: 0,
            latency,
            failed: 0,
            failures: None,
        };
        self.kept.push_back(Arc::new(summary));
        self.kept.len() - 1
    }

    fn get(&mut self, number: Number) -> Option<&mut WorkloadSummary> {
        self.kept.get_mut(number.checked_sub(self.dropped)?).map(Arc::make_mut)
    }

    /// Counts a response: a success with its latency, or else a failure.
    pub fn answered(&mut self, number: Number, latency: Option<Duration>, now: VirtualTime) {
        let Some(summary) = self.get(number) else { return };
        match latency {
            Some(latency) => summary.latency.record(latency),
            None => {
                let before = summary.failures;
                summary.failures = Some([before.map_or(now, |[first, _]| first), now]);
                summary.failed += 1;
                self.before_failure = Some((number, before));
            }
        }
    }

    /// Takes back the latest failure, because its request is sent again.
    pub fn backs_off(&mut self) {
        if let Some((number, before)) = self.before_failure.take()
            && let Some(summary) = self.get(number)
        {
            (summary.failed, summary.failures) = (summary.failed - 1, before);
        }
    }

    pub fn ended(&mut self, id: WorkloadId, now: VirtualTime) {
        let running = self.kept.iter_mut().filter(|it| it.id == id && it.until.is_none());
        running.for_each(|summary| Arc::make_mut(summary).until = Some(now));
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &WorkloadSummary> {
        self.kept.iter().map(|summary| &**summary)
    }
}
