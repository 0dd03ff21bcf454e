//! A time axis on which changes are evenly spaced. Writes are milliseconds apart and expiries minutes, so
//! on a linear axis most versions could be neither seen nor chosen.

use ringscope_engine::base::{Date, heap_sort};

/// The most intervals on the axis, and the positions of the cursor in each.
const INTERVALS: usize = 40;
const STOPS: u64 = 6;

pub struct Axis {
    /// Ascending; at least two.
    pub knots: Vec<Date>,
    pub left: f64,
    pub right: f64,
}

impl Axis {
    /// The last interval reaches from the last of `times` to `end`, even if both are equal.
    pub fn new(mut times: Vec<Date>, end: Date, [left, right]: [f64; 2]) -> Self {
        heap_sort(&mut times, Ord::cmp);
        times.dedup();
        let step = times.len().div_ceil(INTERVALS);
        Self { knots: times.into_iter().step_by(step).chain([end]).collect(), left, right }
    }

    pub fn x(&self, at: Date) -> f64 {
        let count = self.knots.len() - 1;
        let interval = self.knots[..count].partition_point(|knot| *knot <= at).saturating_sub(1);
        let (from, to) = (self.knots[interval], self.knots[interval + 1]);
        let share = (at.since(from).0 as f64 / to.since(from).0.max(1) as f64).min(1.0);
        self.at_share((interval as f64 + share) / count as f64)
    }

    pub fn at_share(&self, share: f64) -> f64 {
        self.left + (self.right - self.left) * share
    }

    /// The times at evenly spaced positions, from the left end to the right one.
    pub fn stops(&self) -> Vec<Date> {
        let inner = self.knots.windows(2).flat_map(|ends| {
            (0..STOPS).map(|stop| Date(ends[0].0 + ends[1].since(ends[0]).0 * stop / STOPS))
        });
        inner.chain(self.knots.last().copied()).collect()
    }
}
