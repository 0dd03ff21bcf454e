//! The types that a table gives to the columns of a CSV, whatever the user chooses.

use crate::export::typed_attributes;
use crate::stored_types::StoredTypes;
use ringscope_engine::data::{KeyAttribute, TableSchema};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FixedTypes {
    /// The keys of the table and of its indexes.
    pub keys: Vec<KeyAttribute>,
    /// The TTL attribute, which is a number if all its cells are.
    pub expiry: Option<Box<str>>,
    pub stored: StoredTypes,
}

impl FixedTypes {
    pub fn of(schema: &TableSchema, stored: StoredTypes) -> Self {
        let expiry = schema.expiry.as_ref().map(|it| it.attribute.clone());
        Self { keys: typed_attributes(schema), expiry, stored }
    }

    pub fn is_key(&self, column: &str) -> bool {
        self.keys.iter().any(|key| *key.name == *column)
    }

    /// Whether the table decides the type of a column.
    pub fn decides(&self, column: &str) -> bool {
        self.is_key(column)
            || self.expiry.as_deref() == Some(column)
            || self.stored.get(column).is_some()
    }
}
