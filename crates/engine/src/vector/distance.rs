//! The distance functions (API Reference, "SearchVectors").

use std::cmp::Ordering;
use std::fmt;
use std::str::FromStr;

use crate::base::{Error, Result, named};

named! {
    /// How a search compares vectors. The names are those of DynamoDB's API.
    Distance:
    /// From 0 for the same direction to 2 for the opposite one.
    Cosine = "COSINE",
    /// The only one whose greatest score is the best.
    DotProduct = "DOT_PRODUCT",
    Euclidean = "EUCLIDEAN"
}

impl Distance {
    /// Returns the score of two vectors, given as pairs of their components. It is finite, as JSON
    /// requires.
    ///
    /// The sums are doubles, which cannot overflow, and are added in one order. IEEE 754 defines the
    /// square root to the bit, so all platforms agree.
    pub fn score(self, pairs: impl Iterator<Item = (f32, f32)> + Clone) -> f32 {
        let sum = |term: fn(f64, f64) -> f64| {
            pairs.clone().fold(0.0, |sum, (a, b)| sum + term(f64::from(a), f64::from(b)))
        };
        let score = match self {
            Self::DotProduct => sum(|a, b| a * b),
            Self::Euclidean => sum(|a, b| (a - b) * (a - b)).sqrt(),
            Self::Cosine => match (sum(|a, _| a * a) * sum(|_, b| b * b)).sqrt() {
                // A vector of zeros has no direction. It counts as orthogonal to all others.
                0.0 => 1.0,
                lengths => (1.0 - sum(|a, b| a * b) / lengths).clamp(0.0, 2.0),
            },
        };
        (score as f32).clamp(f32::MIN, f32::MAX)
    }

    /// Orders two scores, the better one first.
    pub fn order(self, one: f32, other: f32) -> Ordering {
        let order = one.total_cmp(&other);
        if self == Self::DotProduct { order.reverse() } else { order }
    }
}

/// The name in the scenario language: `dot-product`.
impl fmt::Display for Distance {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.name().to_ascii_lowercase().replace('_', "-"))
    }
}

/// The name in the scenario language, or in DynamoDB's API.
impl FromStr for Distance {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        let is_named = |it: &Self| it.name().eq_ignore_ascii_case(&text.replace('-', "_"));
        let distance = Self::ALL.into_iter().find(is_named);
        distance.ok_or_else(|| Error::invalid("the distance is cosine, euclidean or dot-product"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn extreme_vectors_have_finite_scores() {
        let score = |distance: Distance, other| distance.score([(f32::MAX, other); 4].into_iter());
        assert_eq!(score(Distance::Cosine, f32::MAX), 0.0);
        assert_eq!(score(Distance::Cosine, f32::MIN), 2.0);
        assert_eq!(score(Distance::Cosine, 0.0), 1.0);
        assert_eq!(score(Distance::DotProduct, f32::MIN), f32::MIN);
        assert_eq!(score(Distance::Euclidean, f32::MIN), f32::MAX);
    }

    #[test]
    fn both_names_of_a_distance_are_read() {
        for distance in Distance::ALL {
            assert_eq!(distance.name().parse(), Ok(distance));
            assert_eq!(distance.to_string().parse(), Ok(distance));
        }
    }
}
