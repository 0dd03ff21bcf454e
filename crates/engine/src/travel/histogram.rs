//! A histogram of latencies with an error of about 1%, in a few kilobytes.
//!
//! Below 128, each value has its own bucket. Above, every power of two is divided into 64 equal
//! buckets, as in an HDR histogram:
//!
//! ```text
//!   0 1 2 … 127 | 128 130 … 254 | 256 260 … 508 | 512 520 …
//! ```
//!
//! Caveat: a percentile is the middle of its bucket, but at most the largest value recorded.

use crate::base::Duration;

/// Number of buckets per power of two, and its logarithm.
const PARTS: u64 = 64;
const PARTS_LOG2: u32 = PARTS.trailing_zeros();

/// The number of times that each latency was recorded.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Histogram {
    /// By bucket, up to the last one that is not empty.
    counts: Vec<u32>,
    total: u64,
    max: Duration,
}

impl Histogram {
    pub fn record(&mut self, value: Duration) {
        let part = part_of(value.0);
        if self.counts.len() <= part {
            self.counts.resize(part + 1, 0);
        }
        self.counts[part] = self.counts[part].saturating_add(1);
        self.total += 1;
        self.max = self.max.max(value);
    }

    /// Number of recorded values.
    pub fn total(&self) -> u64 {
        self.total
    }

    /// The largest recorded value.
    pub fn max(&self) -> Duration {
        self.max
    }

    /// The value that this many of a thousand recorded values do not exceed; none if there are
    /// none.
    pub fn permille(&self, permille: u64) -> Option<Duration> {
        self.at_rank((self.total * permille).div_ceil(1000))
    }

    /// The value with this rank, from 1 for the lowest; none if there are fewer.
    pub(super) fn at_rank(&self, rank: u64) -> Option<Duration> {
        let (rank, mut seen) = (rank.max(1), 0);
        for (part, count) in self.counts.iter().enumerate() {
            seen += u64::from(*count);
            if seen >= rank {
                let (from, width) = range_of(part);
                return Some(Duration(from + width / 2).min(self.max));
            }
        }
        None
    }

    /// Number of values in the buckets that begin at `from` or later, and before `to`.
    pub fn between(&self, from: u64, to: u64) -> u64 {
        let parts = self.counts.iter().enumerate();
        let within = parts.filter(|(part, _)| (from..to).contains(&range_of(*part).0));
        within.map(|(_, count)| u64::from(*count)).sum()
    }

    /// Adds all values of another histogram.
    pub fn add(&mut self, other: &Histogram) {
        self.counts.resize(self.counts.len().max(other.counts.len()), 0);
        let both = self.counts.iter_mut().zip(&other.counts);
        both.for_each(|(all, more)| *all = all.saturating_add(*more));
        self.total += other.total;
        self.max = self.max.max(other.max);
    }

    /// The values recorded since an earlier state of this histogram. Their maximum may be only the end
    /// of its bucket.
    pub fn since(&self, earlier: &Histogram) -> Histogram {
        let before = |part: usize| earlier.counts.get(part).copied().unwrap_or(0);
        let counts = self.counts.iter().enumerate();
        let counts: Vec<u32> =
            counts.map(|(part, count)| count.saturating_sub(before(part))).collect();
        let total = self.total.saturating_sub(earlier.total);
        let (from, width) = range_of(counts.iter().rposition(|count| *count > 0).unwrap_or(0));
        Histogram { counts, total, max: self.max.min(Duration(from + width - 1)) }
    }
}

fn part_of(value: u64) -> usize {
    if value < 2 * PARTS {
        return value as usize;
    }
    let shift = value.ilog2() - PARTS_LOG2;
    (u64::from(shift) * PARTS + (value >> shift)) as usize
}

/// The first value of a bucket, and its width.
fn range_of(part: usize) -> (u64, u64) {
    let part = part as u64;
    if part < 2 * PARTS {
        return (part, 1);
    }
    let shift = part / PARTS - 1;
    ((part % PARTS + PARTS) << shift, 1 << shift)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_value_is_in_its_bucket_and_buckets_are_narrow() {
        let mut last = 0;
        for value in (0..100_000).chain([1 << 30, (1 << 40) + 12_345, u64::MAX >> 8]) {
            let part = part_of(value);
            assert!(part >= last || value < 100_000, "{value}");
            last = part;
            let (from, width) = range_of(part);
            assert!((from..from + width).contains(&value), "{value} in {from}+{width}");
            assert!(width == 1 || width * 60 <= from, "{value}: {width} at {from}");
        }
    }

    #[test]
    fn percentiles_have_an_error_below_one_percent() {
        let mut histogram = Histogram::default();
        assert_eq!(histogram.permille(500), None);
        (1..=10_000).for_each(|us| histogram.record(Duration(us)));
        for (permille, exact) in [(500, 5_000.0), (900, 9_000.0), (990, 9_900.0), (1000, 10_000.0)]
        {
            let Duration(found) = histogram.permille(permille).expect("values were seen");
            let error = (found as f64 - exact).abs() / exact;
            assert!(error < 0.01, "{permille}: {found} for {exact}");
        }
        assert_eq!((histogram.total(), histogram.max()), (10_000, Duration(10_000)));
        assert_eq!(histogram.between(0, u64::MAX), 10_000);
        assert_eq!(histogram.between(0, 100) + histogram.between(100, u64::MAX), 10_000);
        let before = histogram.clone();
        histogram.record(Duration(77));
        let news = histogram.since(&before);
        assert_eq!((news.total(), news.between(70, 80)), (1, 1));
        assert_eq!(news.max(), Duration(77));
    }
}
