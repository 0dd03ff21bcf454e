//! The best of many scored values.

use super::Distance;

/// The values with the best scores so far. Of equal ones, the first that was offered is the better.
#[derive(Debug)]
pub struct Ranking<T> {
    distance: Distance,
    count: usize,
    /// The best one first.
    best: Vec<(f32, T)>,
}

impl<T> Ranking<T> {
    /// Returns a ranking that keeps `count` values.
    pub fn new(distance: Distance, count: usize) -> Self {
        Self { distance, count, best: Vec::new() }
    }

    /// Adds a value if its score is among the best. Most are not, and are never made.
    pub fn offer(&mut self, score: f32, value: impl FnOnce() -> T) {
        let place = self.best.partition_point(|(it, _)| self.distance.order(*it, score).is_le());
        if place < self.count {
            self.best.truncate(self.count - 1);
            self.best.insert(place, (score, value()));
        }
    }

    /// Returns the values, the best one first.
    pub fn into_best(self) -> impl Iterator<Item = T> {
        self.best.into_iter().map(|(_, value)| value)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn best(distance: Distance, count: usize) -> String {
        let mut ranking = Ranking::new(distance, count);
        for (score, name) in [(2.0, 'a'), (1.0, 'b'), (3.0, 'c'), (2.0, 'd'), (1.0, 'e')] {
            ranking.offer(score, || name);
        }
        ranking.into_best().collect()
    }

    #[test]
    fn the_best_values_stay_and_equal_ones_keep_their_order() {
        assert_eq!(best(Distance::Euclidean, 3), "bea");
        assert_eq!(best(Distance::DotProduct, 2), "ca");
        assert_eq!(best(Distance::Cosine, 9), "beadc");
        assert_eq!(best(Distance::Cosine, 0), "");
    }
}
