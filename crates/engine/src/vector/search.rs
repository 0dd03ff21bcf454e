//! A search for the nearest vectors.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use super::floats::{component, rounded, to_list};
use super::{Distance, Ranking, VectorField};
use crate::base::{Error, Result};
use crate::data::{AttributeValue, Item, KeyValue};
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
}
