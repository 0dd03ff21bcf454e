//! The heaviest keys of a stream of weighted keys, in bounded memory.
//!
//! This is the algorithm of Misra and Gries with weights: when there are too many counters, the
//! median is subtracted from all of them, and those without a rest are dropped. Each subtraction
//! removes the median from at least [`KEPT`] counters. So all of them together are at most the total
//! weight divided by `KEPT`, and every heavier key has a counter.

use std::collections::BTreeMap;

/// Half of the limit on counters.
const KEPT: usize = 1_000;

pub struct Top<K> {
    counters: BTreeMap<K, Counter>,
    /// The sum of all subtractions: no key without a counter has more weight.
    floor: u64,
}

/// The weight of a key is at least `seen`, and at most `seen + missed`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Counter {
    pub seen: u64,
    pub missed: u64,
}

impl Counter {
    fn most(self) -> u64 {
        self.seen + self.missed
    }
}

impl<K> Default for Top<K> {
    fn default() -> Self {
        Self { counters: BTreeMap::new(), floor: 0 }
    }
}

impl<K: Ord> Top<K> {
    pub fn add(&mut self, key: K, weight: u64) {
        self.counters.entry(key).or_insert(Counter { seen: 0, missed: self.floor }).seen += weight;
        if self.counters.len() >= 2 * KEPT {
            let mut weights: Vec<u64> = self.counters.values().map(|it| it.most()).collect();
            self.floor = *weights.select_nth_unstable(KEPT).1;
            self.counters.retain(|_, counter| counter.most() > self.floor);
        }
    }

    /// Returns the keys with the greatest certain weight, the heaviest first.
    pub fn heaviest(&self, limit: usize) -> Vec<(&K, Counter)> {
        let mut all: Vec<_> = self.counters.iter().map(|(key, counter)| (key, *counter)).collect();
        all.sort_by_key(|(_, counter)| std::cmp::Reverse(counter.seen));
        all.truncate(limit);
        all
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_that_becomes_hot_late_is_found_among_many_within_its_bounds() {
        let (mut top, mut weights) = (Top::default(), BTreeMap::<u64, u64>::new());
        for step in 0..200_000 {
            let is_hot = step == 3 || step > 150_000 && step % 40 == 0;
            let (key, weight) = (if is_hot { 0 } else { 1 + step % 50_021 }, 1 + step % 3);
            top.add(key, weight);
            *weights.entry(key).or_default() += weight;
            assert!(top.counters.len() < 2 * KEPT);
        }
        assert_eq!(*top.heaviest(1)[0].0, 0);
        assert!(top.floor > 0 && top.floor <= weights.values().sum::<u64>() / KEPT as u64);
        for (key, weight) in weights {
            let counter = top.counters.get(&key);
            let bounds = counter.map_or(0..=top.floor, |counter| counter.seen..=counter.most());
            assert!(bounds.contains(&weight), "{key} has {weight}, not {bounds:?}");
        }
    }
}
