//! Reading a token range: its current items, and an item as of an earlier time.

use std::borrow::Cow;
use std::ops::Bound;

use super::ring_map::Between;
use super::{Held, ItemKey, Store, TransactionMark, Version};
use crate::causality::HybridTime;
use crate::data::{Number, TableName};
use crate::ring::Token;

/// Bounds of the names at positions after `from`, up to and including `to`. A range whose end is
/// below its start wraps around position 0; one whose end equals its start is the whole ring.
fn between(from: Token, to: Token) -> impl Iterator<Item = Between> {
    let after = |token: Token| token.0.checked_add(1).map(|next| ItemKey::first_at(Token(next)));
    let begin = |token| after(token).map_or(Bound::Unbounded, Bound::Included);
    let end = |token| after(token).map_or(Bound::Unbounded, Bound::Excluded);
    // After the last position there is only the part that begins again at position 0.
    let (first, second) = match from < to {
        true => ((begin(from), end(to)), None),
        false if from.0 == u128::MAX => ((Bound::Unbounded, end(to)), None),
        false => ((begin(from), Bound::Unbounded), Some((Bound::Unbounded, end(to)))),
    };
    [first].into_iter().chain(second)
}

/// Merges two ordered sources of names: each name once, in order.
fn merged<'a>(
    one: impl Iterator<Item = &'a ItemKey>,
    other: impl Iterator<Item = &'a ItemKey>,
) -> impl Iterator<Item = &'a ItemKey> {
    let (mut one, mut other) = (one.peekable(), other.peekable());
    std::iter::from_fn(move || match (one.peek(), other.peek()) {
        (Some(a), Some(b)) if a == b => other.next().and(one.next()),
        (Some(a), Some(b)) if b < a => other.next(),
        (Some(_), _) => one.next(),
        (None, _) => other.next(),
    })
}

impl Store {
    /// Returns what is held at positions after `from`, up to and including `to`. A range whose end
    /// is below its start wraps around position 0; one whose end equals its start is the whole
    /// ring.
    pub fn range(&self, from: Token, to: Token) -> impl Iterator<Item = (&ItemKey, &Held)> {
        between(from, to).flat_map(|range| self.items.range(range))
    }

    /// Like [`Store::range`], for one table or index.
    pub fn range_of(
        &self,
        table: &TableName,
        from: Token,
        to: Token,
    ) -> impl Iterator<Item = (&ItemKey, &Held)> {
        between(from, to).flat_map(|range| self.items.range_of(table, range).into_iter().flatten())
    }

    /// Returns the names that a table has in a range, both of held items and of those in the change
    /// log.
    pub fn names_of(
        &self,
        table: &TableName,
        from: Token,
        to: Token,
    ) -> impl Iterator<Item = &ItemKey> {
        between(from, to).flat_map(move |range| {
            let one = self.items.range_of(table, range.clone()).into_iter().flatten();
            let other = self.changes.names().range(range).map(|(key, _)| key);
            merged(one.map(|(key, _)| key), other.filter(move |key| key.table() == table))
        })
    }

    /// Prepares [`Store::ordered`]. This reads all items only if the table had another order, or none.
    pub(crate) fn order_by(&mut self, table: &TableName, attribute: &str) {
        self.items.order_by(table, attribute);
    }

    /// Returns the keys of the items that have at least this number in that attribute, the lowest first.
    pub(crate) fn ordered(
        &self,
        table: &TableName,
        lowest: Number,
    ) -> impl Iterator<Item = &(Number, ItemKey)> {
        self.items.ordered(table, lowest)
    }

    /// Returns all names in a range, both of held items and of those in the change log.
    pub fn names_in(&self, from: Token, to: Token) -> impl Iterator<Item = &ItemKey> {
        between(from, to).flat_map(|range| {
            let held = self.items.range(range.clone()).map(|(key, _)| key);
            merged(held, self.changes.names().range(range).map(|(key, _)| key))
        })
    }

    /// Returns the version that replaced a locked one. The same transaction may have written its
    /// lock more than once, so later versions with that lock are skipped.
    fn successor(&self, key: &ItemKey, locked: &Version) -> Option<&Version> {
        let by = |version: &Version| version.lock().map(|lock| lock.by);
        let held = self.items.get(key).map(Held::newest);
        let mut later = self.changes.of(key).iter().chain(held);
        later.find(|version| version.stamp > locked.stamp && by(version) != by(locked))
    }

    /// Returns an item as of a time: its newest version that was not stamped later. Only for tables
    /// that keep one version of an item and have a change log.
    pub fn as_of(&self, key: &ItemKey, at: HybridTime) -> Option<Cow<'_, Held>> {
        let past = self.changes.as_of(key, at);
        if let Some(ended) =
            past.filter(|it| it.lock().is_some()).and_then(|it| self.successor(key, it))
            && matches!(ended.transaction(), Some(TransactionMark::Committed(when)) if *when <= at)
        {
            // All items of a transaction change at the time at which it was committed, whatever
            // their stamps.
            return Some(Cow::Owned(ended.clone().into()));
        }
        match self.items.get(key).filter(|held| held.stamp().time <= at) {
            Some(held) if past.is_none_or(|past| past.stamp < held.stamp()) => {
                Some(Cow::Borrowed(held))
            }
            _ => past.map(|past: &Version| Cow::Owned(past.clone().into())),
        }
    }
}
