//! The attribute that has the vectors of a table, and what else an item needs to be searched.

use serde::{Deserialize, Serialize};

use super::floats::component;
use crate::data::{AttributeValue, Item, KeyAttribute, KeyFault, MAX_PARTITION_KEY_BYTES};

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
