//! How soon a write is seen, whatever the workload: observed and predicted.

use crate::staleness::{Observer, Prediction, Predictor, Reads};
use ringscope_engine::base::Duration;
use ringscope_engine::protocol::Capability;
use ringscope_engine::sim::ClusterConfig;

/// The times between an acknowledged write and a read for which reads are observed, in
/// microseconds.
const DELAYS_US: [u64; 12] =
    [0, 100, 300, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000, 300_000, 1_000_000];

/// The reads after a write, observed and predicted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Freshness {
    /// For each time between an acknowledged write and a read: how many reads returned the write.
    pub observed: Vec<(Duration, Reads)>,
    pub predicted: Prediction,
}

impl Freshness {
    /// The probability that a read returns the write if it is sent at once.
    pub fn at_once(&self) -> f64 {
        self.predicted.fresh_after(Duration(0))
    }
}

/// A test of how soon writes are seen, in progress. It is about the write path alone: without
/// faults and repair.
pub struct FreshnessTest {
    observer: Observer,
    /// The model is one of quorums, so a cluster with leaders has none.
    predictor: Option<Predictor>,
    done: u32,
}

impl FreshnessTest {
    /// Number of writes that are observed.
    const WRITES: u32 = 2_000;
    /// Number of samples of the prediction for each of them.
    const SAMPLES: u32 = 20;

    /// # Panics
    /// If the configuration is not valid.
    pub fn new(config: &ClusterConfig) -> Self {
        let observer = Observer::new(config, &DELAYS_US.map(Duration));
        Self {
            observer,
            predictor: config.modes.has(Capability::Quorums).then(|| Predictor::new(config)),
            done: 0,
        }
    }

    /// Continues with this many writes. Returns whether any are left.
    pub fn advance(&mut self, writes: u32) -> bool {
        let now = writes.min(Self::WRITES - self.done);
        self.observer.write(now);
        self.predictor.iter_mut().for_each(|it| it.draw(now * Self::SAMPLES));
        self.done += now;
        self.done < Self::WRITES
    }

    /// The finished part, from 0 to 1.
    pub fn progress(&self) -> f64 {
        f64::from(self.done) / f64::from(Self::WRITES)
    }

    pub fn finish(self) -> Freshness {
        let delays = DELAYS_US.map(Duration).into_iter();
        let observed: Vec<_> = delays.zip(self.observer.seen).collect();
        let predicted =
            self.predictor.map_or_else(|| Prediction::of_observed(&observed), Predictor::finish);
        Freshness { observed, predicted }
    }
}
