//! Random choices of the search.

use ringscope_engine::base::{Duration, RandomStream};

pub struct Dice(RandomStream);

impl Dice {
    pub fn new(seed: u64, name: &str) -> Self {
        Self(RandomStream::new(seed, name))
    }

    pub fn below(&mut self, bound: usize) -> usize {
        self.0.below(bound as u64) as usize
    }

    pub fn happens(&mut self, percent: usize) -> bool {
        self.below(100) < percent
    }

    /// `all` must not be empty.
    pub fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())]
    }

    /// Returns at most `count` of a list, in a random order.
    pub fn some<T>(&mut self, count: usize, mut all: Vec<T>) -> Vec<T> {
        (0..count.min(all.len())).map(|_| all.swap_remove(self.below(all.len()))).collect()
    }

    /// Returns a time with one digit, such as 300 ms or 7 min. Each order of magnitude is about as likely.
    pub fn span(&mut self, least: Duration, most: Duration) -> Duration {
        let units = [10, 100, 1_000, 10_000, 60_000, 600_000, 3_600_000, 86_400_000];
        let spans =
            units.into_iter().flat_map(|unit| [1, 2, 3, 5].map(|it| Duration::from_ms(it * unit)));
        let spans = Vec::from_iter(spans.filter(|it| (least..most).contains(it)).chain([most]));
        self.pick(&spans)
    }
}
