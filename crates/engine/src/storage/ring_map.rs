//! A map from items, in the order of the ring.

use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::collections::btree_map::{self, Entry};
use std::ops::Bound;
use std::slice;
use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::{Held, ItemKey, Store};
use crate::ring::Token;

/// Bounds of a range of names.
pub(super) type Between = (Bound<ItemKey>, Bound<ItemKey>);

/// Whether a range does not end before it begins. `BTreeMap::range` would panic.
pub(super) fn is_ordered(from: &Bound<ItemKey>, to: &Bound<ItemKey>) -> bool {
    match (from, to) {
        (Bound::Unbounded, _) | (_, Bound::Unbounded) => true,
        (Bound::Excluded(from), Bound::Excluded(to)) => from < to,
        (Bound::Included(from) | Bound::Excluded(from), Bound::Included(to))
        | (Bound::Included(from), Bound::Excluded(to)) => from <= to,
    }
}

type Tree<V> = BTreeMap<ItemKey, V>;

/// Items in a tree, on average, at which the number of trees doubles.
const MOST: usize = 64;
/// The smallest tree takes the memory of so many items.
const FEWEST: usize = 8;

/// Items in the order of the ring: an array of small trees, each for an equal part of the ring.
///
/// Positions are hashes. So the trees fill evenly, and the one of an item is found without a
/// search. In a single large tree, most of the time goes into waiting for the nodes on the way
/// down, which are not in the processor's caches.
///
/// Items at the same position, such as the entries of an index, are in one tree, however many they
/// are.
///
/// Copies of a map share each tree until it changes, which makes checkpoints of a run cheap.
#[derive(Clone, Debug)]
pub struct RingMap<V = Held> {
    /// None, or a power of two.
    trees: Vec<Arc<Tree<V>>>,
    len: usize,
}

impl<V> Default for RingMap<V> {
    fn default() -> Self {
        Self { trees: Vec::new(), len: 0 }
    }
}

impl<V: Clone + PartialEq> PartialEq for RingMap<V> {
    /// The number of trees does not matter: it depends on how many items there were before.
    fn eq(&self, other: &Self) -> bool {
        self.len == other.len && self.iter().eq(other.iter())
    }
}

impl<V: Clone + Eq> Eq for RingMap<V> {}

impl<V: Clone> FromIterator<(ItemKey, V)> for RingMap<V> {
    fn from_iter<I: IntoIterator<Item = (ItemKey, V)>>(entries: I) -> Self {
        let mut map = Self::default();
        entries.into_iter().for_each(|(key, value)| map.insert(key, value));
        map
    }
}

impl<V: Clone + Serialize> Serialize for RingMap<V> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.iter().collect::<Vec<_>>().serialize(serializer)
    }
}

impl<'de, V: Clone + Deserialize<'de>> Deserialize<'de> for RingMap<V> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Vec::<(ItemKey, V)>::deserialize(deserializer).map(Self::from_iter)
    }
}

impl<V: Clone> RingMap<V> {
    /// Returns the number of the tree for a position.
    fn place(&self, position: Token) -> usize {
        (((position.0 >> 64) * self.trees.len() as u128) >> 64) as usize
    }

    pub fn get(&self, key: &ItemKey) -> Option<&V> {
        self.trees.get(self.place(key.position))?.get(key)
    }

    pub(crate) fn get_mut(&mut self, key: &ItemKey) -> Option<&mut V> {
        let place = self.place(key.position);
        Arc::make_mut(self.trees.get_mut(place)?).get_mut(key)
    }

    /// The entry of an item, which the caller must fill.
    pub fn entry(&mut self, key: ItemKey) -> Entry<'_, ItemKey, V> {
        if self.len >= MOST * self.trees.len() {
            self.grow();
        }
        let place = self.place(key.position);
        let entry = Arc::make_mut(&mut self.trees[place]).entry(key);
        self.len += usize::from(matches!(entry, Entry::Vacant(_)));
        entry
    }

    pub fn insert(&mut self, key: ItemKey, value: V) {
        self.entry(key).insert_entry(value);
    }

    pub fn remove(&mut self, key: &ItemKey) -> Option<V> {
        // Or a shared tree would be copied for nothing.
        self.get(key)?;
        let place = self.place(key.position);
        let value = Arc::make_mut(&mut self.trees[place]).remove(key);
        self.len -= 1;
        if self.len < self.trees.len() / 2 {
            *self = std::mem::take(self).into_items().collect();
        }
        value
    }

    /// Removes some entries. Trees without any of them stay shared.
    pub fn forget(&mut self, gone: &dyn Fn(&ItemKey) -> bool) {
        let keys: Vec<ItemKey> =
            self.iter().map(|it| it.0).filter(|it| gone(it)).cloned().collect();
        keys.iter().for_each(|key| drop(self.remove(key)));
    }

    pub fn len(&self) -> usize {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    pub fn iter(&self) -> Range<'_, V> {
        self.range((Bound::Unbounded, Bound::Unbounded))
    }

    /// Returns the items between two names.
    ///
    /// # Panics
    /// If the range ends before it begins, as for `BTreeMap::range`.
    pub fn range(&self, (from, to): Between) -> Range<'_, V> {
        let Some(last) = self.trees.len().checked_sub(1) else { return Range::default() };
        let place = |bound: &Bound<ItemKey>| match bound {
            Bound::Included(key) | Bound::Excluded(key) => Some(self.place(key.position)),
            Bound::Unbounded => None,
        };
        let (begin, end) = (place(&from).unwrap_or(0), place(&to).unwrap_or(last));
        match begin.cmp(&end) {
            Ordering::Less => Range {
                first: self.trees[begin].range((from, Bound::Unbounded)),
                between: self.trees[begin + 1..end].iter(),
                last: self.trees[end].range((Bound::Unbounded, to)),
            },
            Ordering::Equal => {
                Range { first: self.trees[begin].range((from, to)), ..Range::default() }
            }
            Ordering::Greater => panic!("the range ends before it begins"),
        }
    }

    /// Like [`RingMap::range`], but a range that ends before it begins is empty.
    pub fn between(&self, (from, to): Between) -> Range<'_, V> {
        if is_ordered(&from, &to) { self.range((from, to)) } else { Range::default() }
    }

    /// Returns the number of items in the trees that it does not share with an earlier copy.
    pub fn unshared(&self, earlier: Option<&Self>) -> usize {
        let before = earlier.map_or(&[][..], |it| &it.trees);
        let is_own = |(at, tree): &(usize, &Arc<Tree<V>>)| {
            before.get(*at).is_none_or(|it| !Arc::ptr_eq(it, tree))
        };
        self.trees.iter().enumerate().filter(is_own).map(|(_, tree)| tree.len()).sum()
    }

    pub fn into_items(self) -> impl Iterator<Item = (ItemKey, V)> {
        self.trees.into_iter().flat_map(Arc::unwrap_or_clone)
    }

    /// Splits each tree in the middle of its part of the ring.
    fn grow(&mut self) {
        if self.trees.is_empty() {
            return self.trees.push(Arc::default());
        }
        let count = 2 * self.trees.len();
        let mut trees = Vec::with_capacity(count);
        for mut tree in std::mem::take(&mut self.trees) {
            let middle = (trees.len() as u128 + 1) << (u128::BITS - count.ilog2());
            let upper = Arc::make_mut(&mut tree).split_off(&ItemKey::first_at(Token(middle)));
            trees.extend([tree, Arc::new(upper)]);
        }
        self.trees = trees;
    }
}

impl RingMap {
    /// Returns about how many bytes a copy takes beside an earlier one: the trees that differ, and
    /// `item_bytes` for each item that was replaced. The first item of a tree is the sample for that.
    pub fn weight_beside(&self, earlier: Option<&Self>, item_bytes: usize) -> usize {
        let before = earlier.map_or(&[][..], |it| &it.trees);
        let mut bytes = size_of_val(&*self.trees);
        for (at, tree) in self.trees.iter().enumerate() {
            let before = before.get(at);
            if before.is_some_and(|before| Arc::ptr_eq(before, tree)) {
                continue;
            }
            bytes += tree.len().max(FEWEST) * Store::ENTRY_BYTES;
            if let Some(before) = before
                && let Some((key, held)) = before.iter().next()
                && self.get(key).map(Held::stamp) != Some(held.stamp())
            {
                bytes = bytes.saturating_add(before.len().saturating_mul(item_bytes));
            }
        }
        bytes
    }
}

/// Items of a [`RingMap`], in order, from either end.
pub struct Range<'a, V = Held> {
    first: btree_map::Range<'a, ItemKey, V>,
    /// The trees between the first and the last one.
    between: slice::Iter<'a, Arc<Tree<V>>>,
    last: btree_map::Range<'a, ItemKey, V>,
}

impl<V> Default for Range<'_, V> {
    fn default() -> Self {
        Self { first: Default::default(), between: Default::default(), last: Default::default() }
    }
}

impl<'a, V> Iterator for Range<'a, V> {
    type Item = (&'a ItemKey, &'a V);

    fn next(&mut self) -> Option<Self::Item> {
        loop {
            if let Some(item) = self.first.next() {
                return Some(item);
            }
            match self.between.next() {
                Some(tree) => self.first = tree.range::<ItemKey, _>(..),
                None => return self.last.next(),
            }
        }
    }
}

impl<V> DoubleEndedIterator for Range<'_, V> {
    fn next_back(&mut self) -> Option<Self::Item> {
        loop {
            if let Some(item) = self.last.next_back() {
                return Some(item);
            }
            match self.between.next_back() {
                Some(tree) => self.last = tree.range::<ItemKey, _>(..),
                None => return self.first.next_back(),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::causality::Stamp;
    use crate::data::{Key, TableName};
    use crate::storage::Version;

    fn key(number: u32) -> ItemKey {
        let table = TableName::new("T").expect("a letter");
        // Every tenth item shares its position with others.
        let (partition, sort) = match number % 10 {
            0 => ("same".into(), Some(format!("{number}").as_str().into())),
            _ => (format!("{number}").as_str().into(), None),
        };
        ItemKey::new(table, Key::new(partition, sort).expect("short"))
    }

    fn held(number: u32) -> Held {
        Version::new(Stamp::at(number.into()), None).into()
    }

    #[test]
    fn it_behaves_like_one_tree() {
        let (mut map, mut tree) = (RingMap::default(), Tree::new());
        assert!(map.is_empty() && map.iter().next().is_none() && map.get(&key(1)).is_none());
        assert_eq!(map.remove(&key(1)), None);
        for number in 0..2_000 {
            map.entry(key(number)).insert_entry(held(number));
            tree.insert(key(number), held(number));
        }
        for number in (0..2_000).step_by(3) {
            assert_eq!(map.remove(&key(number)), tree.remove(&key(number)));
        }
        assert!(map.trees.len() > 8 && map.len() == tree.len());
        assert!(map.iter().eq(&tree) && map.iter().rev().eq(tree.iter().rev()));
        assert!((0..2_000).all(|number| map.get(&key(number)) == tree.get(&key(number))));
        let mut ends: Vec<ItemKey> = (0..60).map(|number| key(37 * number)).collect();
        ends.sort();
        for (at, from) in ends.iter().enumerate() {
            for to in &ends[at + 1..] {
                let between = (Bound::Excluded(from.clone()), Bound::Included(to.clone()));
                assert!(map.range(between.clone()).eq(tree.range(between.clone())));
                assert!(map.range(between.clone()).rev().eq(tree.range(between).rev()));
            }
        }
        let mut again = RingMap::default();
        for (key, held) in &tree {
            again.entry(key.clone()).or_insert_with(|| held.clone());
        }
        assert_eq!(again, map);
        tree.keys().skip(2).for_each(|key| drop(again.remove(key)));
        assert!(again.trees.len() == 1 && again.iter().eq(tree.iter().take(2)));
        assert!(map.into_items().eq(tree));
    }
}
