//! Vector indexes and SearchVectors (Developer Guide, "Vector indexes").
//!
//! A vector index names an attribute that has a list of numbers in each item. A search returns the
//! items whose vectors are nearest to a given one.
//!
//! The cluster stores nothing for an index but its definition, a [`VectorIndex`] of its table. A
//! search brings that definition to the replicas, which compare the vectors of the table's own items
//! ([`ringscope_engine::vector`]). So it is exact, while DynamoDB's is approximate, and a new index
//! needs no backfill.
//!
//! | file | contents |
//! |---|---|
//! | `define` | the rules for indexes in CreateTable, UpdateTable and restores |
//! | `describe` | indexes in responses |
//! | `writes` | the values that writes may give to indexed attributes, and the cost of writes |
//! | `search` | SearchVectors |
//! | `condition` | `SearchConditionExpression` |
//!
//! Caveats:
//! - The replicas do not know the indexes. An update is checked before it is sent, so an invalid
//!   value that it copies from another attribute is stored. The item is then not in the index.
//! - DynamoDB limits a response to 16 MB. This limit is not checked.

mod condition;
mod define;
mod describe;
mod search;
mod writes;

pub(super) use crate::schema::{VectorIndex, has_index, indexes};
pub(super) use define::{change, check_billing, create, restore, updates};
pub(super) use describe::{descriptions, details, table_bytes, update_request};
pub(super) use search::search;
pub(super) use writes::{billed_bytes, check_item, check_update, written_bytes};

use ringscope_engine::data::{Item, Projected, TableSchema};
use ringscope_engine::vector::floats::to_list;

/// The size of each number in a vector.
const DIMENSION_BYTES: usize = size_of::<f32>();

/// An item as an index has it.
#[derive(PartialEq)]
struct VectorEntry<'a> {
    /// The name of the vector attribute.
    name: &'a str,
    vector: Vec<f32>,
    /// The projected attributes, without the vector.
    pub attributes: Item,
}

impl VectorEntry<'_> {
    pub fn bytes(&self) -> usize {
        self.attributes.size() + self.name.len() + DIMENSION_BYTES * self.vector.len()
    }

    /// Returns all attributes, with the vector in the precision of the index.
    pub fn into_item(mut self) -> Item {
        self.attributes.insert(self.name, to_list(&self.vector));
        self.attributes
    }
}

impl VectorIndex {
    /// Returns the entry of an item, if the item is in this index.
    fn entry(&self, schema: &TableSchema, item: &Item) -> Option<VectorEntry<'_>> {
        let vector = self.field.vector_of(item)?;
        let is_key =
            |name: &str| schema.key_attributes().chain(self.keys()).any(|it| *it.name == *name);
        let is_projected = |name: &str| match &self.projection {
            Projected::All => true,
            Projected::KeysOnly => is_key(name),
            Projected::Include(names) => is_key(name) || names.iter().any(|it| **it == *name),
        };
        let attributes =
            item.iter().filter(|(name, _)| **name != *self.field.attribute && is_projected(name));
        let attributes = attributes.map(|(name, value)| (name, value.clone())).collect();
        Some(VectorEntry { name: &self.field.attribute, vector, attributes })
    }
}
