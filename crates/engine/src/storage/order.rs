//! A table's items in the order of a number attribute, so that those which expire are found without
//! reading the others.

use rpds::RedBlackTreeSetSync;

use super::{Held, ItemKey};
use crate::data::{AttributeValue, Number};
use crate::ring::Token;

/// The keys of the items whose newest version has a number in the attribute. Copies share their memory.
#[derive(Clone, Debug, Default)]
pub(super) struct Order {
    /// `None` until an order is asked for.
    attribute: Option<Box<str>>,
    keys: RedBlackTreeSetSync<(Number, ItemKey)>,
}

impl PartialEq for Order {
    /// An order follows from its items, so it never tells two stores apart.
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for Order {}

impl Order {
    /// Orders these items by an attribute, unless that is the present one.
    pub fn follow<'a>(
        &mut self,
        attribute: &str,
        items: impl Iterator<Item = (&'a ItemKey, &'a Held)>,
    ) {
        if self.attribute.as_deref() != Some(attribute) {
            *self = Self { attribute: Some(attribute.into()), ..Self::default() };
            items.for_each(|(key, held)| self.change(key, None, Some(held)));
        }
    }

    pub fn change(&mut self, key: &ItemKey, before: Option<&Held>, after: Option<&Held>) {
        let Some(attribute) = &self.attribute else { return };
        let number = |held: &Held| match held.newest().item.as_ref()?.get(attribute)? {
            AttributeValue::N(number) => Some(*number),
            _ => None,
        };
        let (before, after) = (before.and_then(number), after.and_then(number));
        if before == after {
            return;
        }
        if let Some(number) = before {
            self.keys.remove_mut(&(number, key.clone()));
        }
        if let Some(number) = after {
            self.keys.insert_mut((number, key.clone()));
        }
    }

    /// Returns the keys with at least this number, the lowest first.
    pub fn from(&self, lowest: Number) -> impl Iterator<Item = &(Number, ItemKey)> {
        self.keys.range((lowest, ItemKey::first_at(Token(0)))..)
    }
}
