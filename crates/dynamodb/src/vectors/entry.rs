//! The entries of a vector index: the items that are in it, and their projected attributes.

use crate::schema::VectorIndex;
use ringscope_engine::data::{Item, Projected, TableSchema};
use ringscope_engine::vector::floats::to_list;

/// The size of each number in a vector.
pub(super) const DIMENSION_BYTES: usize = size_of::<f32>();

/// An item as an index has it.
#[derive(PartialEq)]
pub(super) struct VectorEntry<'a> {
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
    pub(super) fn entry(&self, schema: &TableSchema, item: &Item) -> Option<VectorEntry<'_>> {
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
