//! The phi-accrual failure detector for one peer, in 24 bytes.
//!
//! The paper keeps a window of the last gaps between heartbeats and computes their mean and
//! variance. There is one detector for every pair of nodes (40,000 with 200 nodes), so this one
//! keeps two moving averages in whole microseconds instead. A gap loses half its weight after 22
//! further ones, much as in a window of 63. The second average is that of the distance from the
//! mean, as in Jacobson's estimate of round trips (1988). It needs no squares, hence no wide
//! integers, and 5/4 of it is the standard deviation of a normal distribution.
//!
//! The standard deviation counts as at least one gossip interval. Between two nodes there is hardly
//! any variation, and they would suspect each other at the first delay. In a large cluster a
//! heartbeat takes several hops, and the gaps have a heavier tail than a normal distribution. With
//! this floor, no node is suspected before some 6 intervals of silence.
//!
//! Simulated with up to 200 nodes: all others suspect a silent node after 5 to 15 intervals (5 to
//! 12 with up to 20 nodes). False suspicions are rarer than one in 10^7 intervals of a pair, and
//! with a tenth of all exchanges lost, rarer than one in 10^5.
//!
//! Caveat: a gap counts for at most [`LONGEST_GAP`] intervals, so that one long absence does not
//! make the detector blind for the next. A peer whose heartbeats arrive even less often is
//! suspected again and again.

use serde::{Deserialize, Serialize};

use crate::base::{Duration, VirtualTime};
use crate::protocol::{Phi, THRESHOLD};

/// The longest gap that counts, in gossip intervals.
const LONGEST_GAP: u64 = 8;
/// The weight of a new gap in an average: one part in this many.
const WEIGHT: u64 = 32;

/// One node's statistics of the gaps between a peer's heartbeats.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Detector {
    /// When a newer heartbeat last arrived.
    heard: VirtualTime,
    /// The moving average of the gaps, in microseconds.
    mean: u64,
    /// The moving average of the gaps' distance from their mean, in microseconds.
    deviation: u64,
}

impl Detector {
    /// A detector without history. Its deviation starts at a whole interval, because the first
    /// heartbeat may take several hops through a large cluster.
    pub fn new(now: VirtualTime, interval: Duration) -> Self {
        Self { heard: now, mean: interval.0, deviation: interval.0 }
    }

    /// Records that a newer heartbeat arrived at `now`.
    pub fn hear(&mut self, now: VirtualTime, interval: Duration) {
        let gap = now.since(self.heard).0.min(LONGEST_GAP * interval.0);
        self.deviation = average(self.deviation, gap.abs_diff(self.mean));
        self.mean = average(self.mean, gap);
        self.heard = now;
    }

    /// Discounts a span in which this node could not receive the peer's heartbeats.
    pub fn excuse(&mut self, now: VirtualTime, span: Duration) {
        self.heard = (self.heard + span).min(now);
    }

    pub fn phi(&self, now: VirtualTime, interval: Duration) -> Phi {
        let silence = now.since(self.heard).0 as f64;
        Phi::of_tail((silence - self.mean as f64) / self.standard_deviation(interval) as f64)
    }

    /// Phi, if it has reached the threshold.
    pub fn suspicion(&self, now: VirtualTime, interval: Duration) -> Option<Phi> {
        // Most peers' heartbeats are recent: skip the costly function for them. Five standard
        // deviations are a phi of 6.54, which is below the threshold.
        let early = self.mean.saturating_add(5 * self.standard_deviation(interval));
        if now.since(self.heard).0 < early {
            return None;
        }
        Some(self.phi(now, interval)).filter(|phi| *phi >= THRESHOLD)
    }

    fn standard_deviation(&self, interval: Duration) -> u64 {
        (self.deviation * 5 / 4).max(interval.0)
    }

    /// Whether this state is possible at this interval. A loaded snapshot may contain anything.
    pub fn is_sound(&self, interval: Duration) -> bool {
        self.mean.max(self.deviation) <= LONGEST_GAP * interval.0
    }
}

fn average(of: u64, new: u64) -> u64 {
    (of * (WEIGHT - 1) + new) / WEIGHT
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn phi_matches_tables_of_the_normal_distribution() {
        assert_eq!((THRESHOLD.to_string(), Phi::MAX.to_string()), ("8.00".into(), "300.00".into()));
        // At the mean, half of all gaps are longer: -log10(1/2). Tables of the normal distribution
        // have 1.35e-3 at three standard deviations and 9.87e-10 at six.
        for (deviations, text) in [(0.0, "0.30"), (3.0, "2.87"), (6.0, "9.01"), (-9.0, "0.00")] {
            assert_eq!(Phi::of_tail(deviations).to_string(), text);
        }
        assert_eq!(Phi::of_tail(1e9), Phi::MAX);
    }

    #[test]
    fn a_detector_is_small() {
        assert_eq!(size_of::<Detector>(), 24);
    }
}
