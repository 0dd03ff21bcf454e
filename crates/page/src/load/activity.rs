//! Recent activity of the cluster, as charts over virtual time: requests per second, latencies, and
//! requests per node.

use crate::text;
use crate::text::counts::{self, grouped};
use ringscope_engine::base::{Duration, VirtualTime, tenths};
use ringscope_engine::travel::{Activity, Slot};

/// The last minute, or the part of it that was recorded.
#[derive(Clone, Debug, PartialEq)]
pub struct Recent {
    points: Vec<(Slot, Duration)>,
}

impl Recent {
    pub fn of(activity: &Activity, now: VirtualTime) -> Self {
        Self { points: activity.minute(now) }
    }

    /// The age of the first point.
    pub fn span(&self) -> Duration {
        Duration(self.points.iter().skip(1).map(|_| Activity::SLOT.0).sum())
    }

    /// The values of a counter, per second.
    pub fn rates(&self, count: impl Fn(&Slot) -> u32) -> Vec<Option<f64>> {
        let rate = |(slot, span): &(Slot, Duration)| Some(per_second(count(slot), *span));
        self.points.iter().map(rate).collect()
    }

    /// A quantile of the latencies in microseconds, given in thousandths. None where no request was
    /// answered.
    pub fn permille(&self, permille: u64) -> Vec<Option<f64>> {
        let value = |(slot, _): &(Slot, Duration)| slot.latency.permille(permille);
        self.points.iter().map(|point| value(point).map(|span| span.0 as f64)).collect()
    }
}

/// Summarises the results of a workload in a sentence.
pub fn words(activity: &Activity, now: VirtualTime) -> String {
    let (slot, span) = activity.of_late(now);
    let rate = |count: u32| grouped(per_second(count, span).round() as usize);
    let (asked, done) = (rate(slot.asked), rate(slot.latency.total() as u32));
    let words = match slot.failed {
        0 => text!("{asked} requests/s sent, {done} completed", asked, done),
        failed => {
            let failed = rate(failed);
            text!("{asked} requests/s sent, {done} completed, {failed} failed", asked, done, failed)
        }
    };
    match slot.latency.permille(990) {
        Some(most) => text!("{words}, p99 latency {most}.", words, most = counts::span(most)),
        None => words + ".",
    }
}

/// Converts a count over a time span into a rate per second.
pub fn per_second(count: u32, span: Duration) -> f64 {
    f64::from(count) * 1_000_000.0 / span.0.max(1) as f64
}

/// Returns the upper end of a scale for a value: 1, 2 or 5 times a power of ten.
pub fn scale_end(value: f64) -> f64 {
    let mut power = 1.0;
    while power * 10.0 <= value {
        power *= 10.0;
    }
    [1.0, 2.0, 5.0, 10.0]
        .map(|step| step * power)
        .into_iter()
        .find(|end| *end >= value)
        .unwrap_or(1.0)
}

/// Returns a line chart as an SVG path, in a box of this size. `end` is the value at its top. The
/// line is interrupted where a value is missing.
pub fn path(values: &[Option<f64>], end: f64, [width, height]: [f64; 2]) -> String {
    let step = width / values.len().saturating_sub(1).max(1) as f64;
    let (mut path, mut is_down) = (String::new(), false);
    for (at, value) in values.iter().enumerate() {
        if let Some(value) = value {
            path.push(if is_down { 'L' } else { 'M' });
            path += &tenths(at as f64 * step);
            path.push(' ');
            path += &tenths(height * (1.0 - (value / end).min(1.0)));
        }
        is_down = value.is_some();
    }
    path
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringscope_engine::sim::{ClusterConfig, Command, Workload, World};
    use ringscope_engine::travel::{History, Keep};

    #[test]
    fn charts_show_the_rate_of_a_workload_from_its_start() {
        let mut history = History::new(World::new(ClusterConfig::default()).unwrap(), Keep::PAGE);
        history.run_until(VirtualTime(30_000_000));
        let load = Workload { rate: 400, ..Workload::of("T".parse().unwrap()) };
        history.apply(Command::StartWorkload(load)).unwrap();
        history.run_until(VirtualTime(36_000_000));
        let recent = Recent::of(history.metrics().activity(), history.world().now());
        assert_eq!(recent.span(), Duration(6_000_000));
        let rates = recent.rates(|slot| slot.asked);
        assert!(rates[8..].iter().flatten().all(|rate| (300.0..500.0).contains(rate)), "{rates:?}");
        let half = recent.permille(500);
        assert!(half.last().unwrap().is_some_and(|us| (500.0..3_000.0).contains(&us)));
        let all = |slot: &Slot| slot.served.iter().sum();
        assert!(
            recent.rates(all).last().unwrap().is_some_and(|rate| (900.0..1_500.0).contains(&rate))
        );
    }

    #[test]
    fn a_line_is_interrupted_where_a_value_is_missing() {
        let values = [Some(0.0), Some(5.0), None, Some(10.0), Some(20.0)];
        assert_eq!(path(&values, 10.0, [40.0, 20.0]), "M0.0 20.0L10.0 10.0M30.0 0.0L40.0 0.0");
    }

    #[test]
    fn scales_end_at_round_values() {
        let ends = [0.0, 1.0, 3.0, 9.9, 10.0, 430.0, 1_300.0].map(scale_end);
        assert_eq!(ends, [1.0, 1.0, 5.0, 10.0, 10.0, 500.0, 2_000.0]);
    }
}
