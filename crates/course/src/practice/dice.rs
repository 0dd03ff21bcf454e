//! The random numbers from which an exercise is drawn.

use ringscope_engine::base::RandomStream;

pub struct Dice {
    stream: RandomStream,
    pub level: u8,
    /// Drawn once, before any try. So each answer is equally likely, however rare its exercises are.
    outcome: usize,
}

impl Dice {
    /// Each name has a stream of its own.
    pub fn new(name: &str, level: u8, seed: u64) -> Self {
        let mut stream = RandomStream::new(seed, &format!("{name} {level}"));
        Self { outcome: stream.below(6) as usize, stream, level }
    }

    /// The answer that the exercise's main question should have.
    pub fn says_yes(&self) -> bool {
        self.outcome.is_multiple_of(2)
    }

    /// The same for a question with three answers.
    pub fn one_of_three(&self) -> usize {
        self.outcome % 3
    }

    pub fn below(&mut self, bound: usize) -> usize {
        self.stream.below(bound.max(1) as u64) as usize
    }

    /// Both ends are possible.
    pub fn between(&mut self, least: usize, most: usize) -> usize {
        least + self.below((most + 1).saturating_sub(least))
    }

    /// A number in the range of the level.
    pub fn by_level(&mut self, ranges: [[usize; 2]; 3]) -> usize {
        let [least, most] = ranges[usize::from(self.level - 1)];
        self.between(least, most)
    }

    pub fn pick<T: Copy>(&mut self, values: &[T]) -> T {
        values[self.below(values.len())]
    }

    /// The numbers below `count`, in a random order.
    pub fn order(&mut self, count: usize) -> Vec<usize> {
        let mut order = Vec::from_iter(0..count);
        (1..count).rev().for_each(|at| order.swap(at, self.below(at + 1)));
        order
    }

    /// Up to `count` different numbers below `bound`, in ascending order.
    pub fn some(&mut self, count: usize, bound: usize) -> Vec<usize> {
        let mut some = self.order(bound);
        some.truncate(count);
        some.sort();
        some
    }
}
