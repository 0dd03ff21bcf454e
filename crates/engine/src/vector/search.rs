//! A search for the nearest vectors: the attribute that has them, and their ranking.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use super::Distance;
use super::floats::{component, rounded, to_list};
use crate::base::{Error, Result};
use crate::data::{
    AttributeValue, Item, KeyAttribute, KeyFault, KeyValue, MAX_PARTITION_KEY_BYTES,
};
use crate::expression::Condition;

/// A search for the items whose vectors are nearest to a given one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct VectorSearch {
    pub field: VectorField,
    pub vector: Vector,
    pub distance: Distance,
    /// The number of results.
    pub top: u32,
    /// A condition on the attributes of the search schema, with its numbers [`rounded`].
    pub condition: Option<Condition>,
    /// The table's partition key, if the condition gives it. Then only its replicas are asked.
    pub partition: Option<KeyValue>,
}

/// A list of finite numbers. They are stored as their bits, which can be compared for equality.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Vector(Box<[u32]>);

impl VectorSearch {
    /// Maximum number of results (Developer Guide, "Quotas", "Vector indexes").
    pub const MAX_RESULTS: u32 = 100;

    /// Rejects a search that cannot be valid in any table.
    pub fn check(&self) -> Result<()> {
        if !(1..=Self::MAX_RESULTS).contains(&self.top) {
            return Err(Error::invalid(format!("top must be from 1 to {}", Self::MAX_RESULTS)));
        }
        let is_valid = self.vector.dimensions() == self.field.dimensions
            && self.vector.components().all(f32::is_finite);
        is_valid.then_some(()).ok_or_else(|| Error::invalid("the search vector is invalid"))
    }

    /// Returns the score of an item; `None` if it has no vector, or does not meet the condition.
    pub fn score(&self, item: &Item) -> Option<f32> {
        let holds = |condition: &Condition| {
            let names = self.field.search_schema.iter().map(|element| &*element.key.name);
            let values = names.filter_map(|name| Some((name, rounded(item.get(name)?))));
            condition.holds(Some(&values.collect()))
        };
        let vector = self.condition.iter().all(holds).then(|| self.field.vector_of(item))??;
        Some(self.distance.score(self.vector.components().zip(vector.iter().copied())))
    }

    /// Returns an empty ranking for the results.
    pub fn ranking<T>(&self) -> Ranking<T> {
        Ranking::new(self.distance, self.top as usize)
    }
}

impl Vector {
    /// Returns the vector of a list; `None` unless each value is a number that fits into 32 bits.
    pub fn of(values: &[AttributeValue]) -> Option<Self> {
        let bits = values.iter().map(|value| component(value).map(f32::to_bits));
        bits.collect::<Option<_>>().map(Self)
    }

    pub fn dimensions(&self) -> usize {
        self.0.len()
    }

    fn components(&self) -> impl Iterator<Item = f32> + Clone {
        self.0.iter().map(|bits| f32::from_bits(*bits))
    }
}

/// Numbers between commas, with or without brackets: `[0.6, 0.8]`.
impl FromStr for Vector {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        let inside = text.trim().strip_prefix('[').and_then(|rest| rest.strip_suffix(']'));
        let numbers = inside.unwrap_or(text).split(',').map(|it| it.trim().parse().ok());
        let values: Option<Vec<_>> = numbers.map(|it| it.map(AttributeValue::N)).collect();
        values.and_then(|values| Self::of(&values)).ok_or_else(|| {
            Error::invalid("a vector is a list of numbers that fit into 32 bits, such as [0.6,0.8]")
        })
    }
}

impl fmt::Display for Vector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&to_list(&self.components().collect::<Vec<_>>()).to_json())
    }
}

/// Maximum size of the value of an inline filter (Developer Guide, "Quotas", "Vector indexes").
const MAX_FILTER_BYTES: usize = 10_240;

/// The vectors of a table's items.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct VectorField {
    pub attribute: Box<str>,
    pub dimensions: usize,
    /// The attributes that the condition of a search can use.
    pub search_schema: Vec<Element>,
}

/// An attribute in a search schema.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Element {
    pub key: KeyAttribute,
    /// Whether every search gives its value (`HASH`). Otherwise it is an inline filter.
    pub is_partition_key: bool,
}

impl Element {
    /// Returns why this attribute cannot have a value, if it cannot.
    pub fn fault(&self, value: &AttributeValue) -> Option<KeyFault> {
        if self.is_partition_key {
            return KeyFault::of(&self.key, value, MAX_PARTITION_KEY_BYTES);
        }
        let fault = KeyFault::of(&self.key, value, MAX_FILTER_BYTES);
        fault.filter(|fault| matches!(fault, KeyFault::Type | KeyFault::TooLong(_)))
    }
}

impl VectorField {
    /// Returns the vector of an item, if the item can be searched. For that it needs a valid vector
    /// and the partition key, but no inline filter.
    pub fn vector_of(&self, item: &Item) -> Option<Vec<f32>> {
        let is_valid = |element: &Element| match item.get(&element.key.name) {
            Some(value) => element.fault(value).is_none(),
            None => !element.is_partition_key,
        };
        let AttributeValue::L(list) = item.get(&self.attribute)? else { return None };
        let fits = list.len() == self.dimensions && self.search_schema.iter().all(is_valid);
        fits.then(|| list.iter().map(component).collect())?
    }
}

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

    #[test]
    fn vectors_are_read_as_they_are_written() {
        for text in ["[0.6,-8]", " [ 0.6, -8.0 ] ", "6e-1,-8"] {
            assert_eq!(text.parse::<Vector>().map(|it| it.to_string()), Ok("[0.6,-8]".into()));
        }
        for text in ["", "[]", "[1,]", "[1 2]", "[1e39]", "[NaN]", "[1"] {
            assert!(text.parse::<Vector>().is_err(), "{text}");
        }
    }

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
