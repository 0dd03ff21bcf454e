//! The types that the attributes of an existing table have. CSV has no types, so its columns follow these.

use std::collections::BTreeMap;

use ringscope_engine::data::{AttributeValue, Item};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoredTypes(BTreeMap<Box<str>, Option<&'static str>>);

impl StoredTypes {
    /// The number of items that are looked at.
    pub const SAMPLE: usize = 1_000;

    pub fn of<'a>(items: impl IntoIterator<Item = &'a Item>) -> Self {
        let mut types = Self::default();
        let attributes = items.into_iter().take(Self::SAMPLE).flat_map(Item::iter);
        for (name, value) in attributes.filter(|it| *it.1 != AttributeValue::NULL) {
            let kind = Some(value.type_descriptor());
            let is_same = types.0.get(name).is_none_or(|known| *known == kind);
            types.0.insert(name.into(), kind.filter(|_| is_same));
        }
        types
    }

    /// Returns the type, such as `N`, that all values of an attribute have, apart from nulls.
    pub fn get(&self, name: &str) -> Option<&'static str> {
        *self.0.get(name)?
    }
}
