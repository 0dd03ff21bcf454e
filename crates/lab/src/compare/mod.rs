//! Comparisons: the same workload, seed and faults on several configurations of a cluster, and what
//! each of them costs.
//!
//! ```text
//!   text ──▶ Configuration, …   each a scenario of its own
//!              │ Comparing: runs it, and watches every event
//!              ▼
//!            Compared, … ──▶ Remark, …   the difference in words
//!                        ──▶ figures, csv
//! ```
//!
//! The same seed gives the same requests at the same times. Latencies differ where a configuration
//! sends other messages, because each message draws its own.
//!
//! Must not depend on: threads, files, real time, the page.
//!
//! Caveats: a read counts as stale if it lacks a write that was acknowledged before it was sent, as
//! in [`ringscope_engine::travel::Metrics`]. How often that happens depends on the workload;
//! [`Freshness`] does not.

mod difference;
mod figures;
mod film;
mod freshness;
mod remark;
mod script;
mod trial;

use ringscope_engine::base::{Duration, NodeId, RequestId, Result, VirtualTime};
use ringscope_engine::sim::{Count, QueueStatus};
use ringscope_engine::travel::{FailedAttempts, Histogram, Outcomes};

pub use figures::{csv, figures};
#[doc(hidden)] // For the page.
pub use film::{Fate, Film, Sent};
pub use freshness::{Freshness, FreshnessTest};
pub use remark::{Operation, Remark, factor, one_in, percent, remarks};
pub use script::{Configuration, MOST_CONFIGURATIONS, configurations, usual_workload};
pub use trial::{Outage, Trial};

/// One configuration with its results.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Compared {
    pub name: String,
    pub results: Results,
    pub freshness: Freshness,
}

/// The runs of one configuration, in progress: first with the workload, then the test of how soon
/// writes are seen.
pub struct Comparing {
    name: String,
    trial: Trial,
    test: FreshnessTest,
}

/// About how many steps of the simulation a write of the second run takes, with its reads.
const STEPS_PER_WRITE: u64 = 128;

impl Comparing {
    /// # Errors
    /// If a line cannot be understood.
    pub fn new(configuration: &Configuration) -> Result<Self> {
        let trial = Trial::new(configuration)?;
        let test = FreshnessTest::new(&configuration.cluster);
        Ok(Self { name: configuration.name.clone(), trial, test })
    }

    /// Continues for about this many steps of the simulation. Returns whether anything is left.
    ///
    /// # Errors
    /// If a line is impossible at its time, or the run is too long.
    pub fn advance(&mut self, steps: u64) -> Result<bool> {
        Ok(self.trial.advance(steps)? || self.test.advance((steps / STEPS_PER_WRITE).max(1) as u32))
    }

    /// The finished part, from 0 to 1.
    pub fn progress(&self) -> f64 {
        (self.trial.progress() + self.test.progress()) / 2.0
    }

    /// Returns the results, once [`Self::advance`] has returned false.
    pub fn finish(self) -> Compared {
        let Self { name, trial, test } = self;
        Compared { name, results: trial.finish(), freshness: test.finish() }
    }
}

/// The results of one configuration.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Results {
    pub reads: Outcomes,
    pub writes: Outcomes,
    /// Successful reads that missed a write which was acknowledged before.
    pub stale: u64,
    /// The first one of them, and when it was answered.
    pub first_stale: Option<(RequestId, VirtualTime)>,
    /// Acknowledged writes that an earlier write has beaten, or whose copies are gone.
    pub lost_writes: u64,
    /// Reads that have returned the earlier write instead of a lost one. They are not stale.
    pub reads_of_earlier: u64,
    /// The requests while nodes were down or cut off.
    pub outage: Outage,
    /// The messages of requests.
    pub requested: Count,
    /// The messages of background work: gossip, repair, anti-entropy.
    pub background: Count,
    /// For how long the replicas of an item differed, after writes that reached one of them first.
    pub differing: Histogram,
    /// Number of items whose replicas differ at the end.
    pub still_differing: usize,
    /// Virtual time from the start to the end of the last request.
    pub took: Duration,
    /// Attempts beyond the first one of each request.
    pub retries: u64,
    pub failed_attempts: FailedAttempts,
    /// The nodes with a capacity, and their queues at the end of the last request.
    pub queues: Vec<(NodeId, QueueStatus)>,
}

impl Results {
    /// Number of requests with a response, successful or not.
    pub fn requests(&self) -> u64 {
        self.reads.total() + self.writes.total()
    }

    pub fn failed(&self) -> u64 {
        self.reads.failed + self.writes.failed
    }

    pub fn attempts(&self) -> u64 {
        self.requests() + self.retries
    }

    /// The share of the run in which a node was busy, from 0 to 1.
    pub fn busy_share(&self, queue: &QueueStatus) -> f64 {
        queue.busy_time.0 as f64 / self.took.0.max(1) as f64
    }

    /// The highest of these shares; `None` without capacities.
    pub fn busiest(&self) -> Option<f64> {
        self.queues.iter().map(|(_, queue)| self.busy_share(queue)).reduce(f64::max)
    }

    /// The most operations that have waited for one node; `None` without capacities.
    pub fn longest_queue(&self) -> Option<u32> {
        self.queues.iter().map(|(_, queue)| queue.most_waiting).max()
    }

    /// The share of successful reads that were stale, from 0 to 1.
    pub fn stale_share(&self) -> f64 {
        self.stale as f64 / self.reads.latency.total().max(1) as f64
    }

    /// The share of acknowledged writes that are lost, from 0 to 1.
    pub fn lost_share(&self) -> f64 {
        self.lost_writes as f64 / self.writes.latency.total().max(1) as f64
    }

    /// Messages and bytes for each request, background work included.
    pub fn traffic_per_request(&self) -> [f64; 2] {
        let requests = self.requests().max(1) as f64;
        let (messages, bytes) = (
            self.requested.messages + self.background.messages,
            self.requested.bytes + self.background.bytes,
        );
        [messages, bytes].map(|all| all as f64 / requests)
    }
}

#[cfg(test)]
mod tests;
