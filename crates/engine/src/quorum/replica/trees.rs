//! The store of a replica, together with the Merkle trees over it.
//!
//! Anti-entropy is right only while the trees match the store. So the versions that a node holds of
//! its own items change through [`ReplicaStore`] alone, which updates both.

use std::ops::Deref;

use crate::base::{Mutation, NodeId, mutated};
use crate::causality::{Dot, HybridTime, Stamp};
use crate::data::TableName;
use crate::quorum::anti_entropy::{Difference, Forest, entry_hash};
use crate::ring::PreferenceLists;
use crate::storage::{Applied, Held, ItemKey, Record, Store, Version};

/// A store with its Merkle trees. It can be read like a [`Store`].
#[derive(Clone, Debug)]
pub(in crate::quorum) struct ReplicaStore {
    store: Store,
    /// One tree for each token range that the node owns.
    forest: Forest,
}

impl Deref for ReplicaStore {
    type Target = Store;

    fn deref(&self) -> &Store {
        &self.store
    }
}

/// Updates the Merkle trees after the versions of an item have changed from `before` to `after`.
fn update_trees(
    forest: &mut Forest,
    lists: &PreferenceLists,
    key: &ItemKey,
    before: Option<&Held>,
    after: Option<&Held>,
) {
    let range = lists.ring().successor(key.position) as u32;
    // There are trees only over the ranges that this node owns.
    let Some(tree) = forest.tree(range) else { return };
    // Leaves are XORs of hashes: toggling takes the old versions out, and puts the new ones in.
    for held in [before, after].into_iter().flatten() {
        if held.tombstone().is_some() && mutated(Mutation::TombstonesNotInTrees) {
            continue;
        }
        let dots = held.versions().iter().map(|version| {
            let Dot { node, incarnation, counter } = version.dot();
            (node.0, incarnation.0, counter)
        });
        tree.toggle(key.position, entry_hash(key.position, key.sort_hash(), dots));
    }
}

/// Returns the Merkle trees over everything that a node holds and owns.
pub(crate) fn build_trees(own: NodeId, lists: &PreferenceLists, store: &Store) -> Forest {
    let mut forest = Forest::new(own, lists);
    for (key, held) in store.iter() {
        update_trees(&mut forest, lists, key, None, Some(held));
    }
    forest
}

impl ReplicaStore {
    pub fn new(own: NodeId, lists: &PreferenceLists, store: Store) -> Self {
        let forest = build_trees(own, lists, &store);
        Self { store, forest }
    }

    /// Computes the trees anew, because a new topology has other token ranges.
    pub fn plant_anew(&mut self, own: NodeId, lists: &PreferenceLists) {
        self.forest = build_trees(own, lists, &self.store);
    }

    /// Whether the trees are those that would be computed anew. For assertions only, as it takes as
    /// long.
    pub fn trees_match(&self, own: NodeId, lists: &PreferenceLists) -> bool {
        let (mut kept, mut anew) = (self.forest.clone(), build_trees(own, lists, &self.store));
        let leaves = |forest: &mut Forest, range| forest.tree(range).map(|tree| *tree.leaves());
        let ranges = kept.owned().to_vec();
        let mut all = ranges.iter().copied();
        ranges == anew.owned()
            && all.all(|range| leaves(&mut kept, range) == leaves(&mut anew, range))
    }

    /// Returns about how many bytes the trees of a copy take beside an earlier one.
    pub fn weight_of_trees(&self, earlier: Option<&Self>) -> usize {
        self.forest.weight_beside(earlier.map(|it| &it.forest))
    }

    /// Ends the node: what is on the disk needs no trees.
    pub fn into_store(self) -> Store {
        self.store
    }

    /// Applies a version if it is new. Returns whether it was, and whether nothing but a tombstone
    /// is held of the item now.
    pub fn apply(
        &mut self,
        lists: &PreferenceLists,
        key: &ItemKey,
        version: Version,
    ) -> (Applied, bool) {
        let mut is_tombstone = false;
        let forest = &mut self.forest;
        let outcome = self.store.apply(key, version, |before, after| {
            is_tombstone = after.tombstone().is_some();
            update_trees(forest, lists, key, before, Some(after));
        });
        (outcome, is_tombstone)
    }

    /// Drops a tombstone, or an index entry. Returns the dropped versions.
    pub fn collect(
        &mut self,
        lists: &PreferenceLists,
        key: &ItemKey,
        stamp: Stamp,
    ) -> Option<Held> {
        let held = self.store.get(key).cloned();
        // Called in any case: it also remembers the tombstone's time.
        let is_collected = self.store.collect(key, stamp);
        let held = held.filter(|_| is_collected)?;
        update_trees(&mut self.forest, lists, key, Some(&held), None);
        Some(held)
    }

    /// Drops an item that this node no longer owns, if an owner has all versions held here. Returns
    /// the dropped versions.
    pub fn drop_stray(
        &mut self,
        lists: &PreferenceLists,
        key: &ItemKey,
        dots: &[Dot],
    ) -> Option<Held> {
        let held = self.store.drop_stray(key, dots)?;
        update_trees(&mut self.forest, lists, key, Some(&held), None);
        Some(held)
    }

    /// Drops one table or index. Returns the dropped items.
    pub fn discard(&mut self, lists: &PreferenceLists, table: &TableName) -> Vec<(ItemKey, Held)> {
        let all = self.store.discard(table);
        for (key, held) in &all {
            update_trees(&mut self.forest, lists, key, Some(held), None);
        }
        all
    }

    /// Drops a table with its indexes.
    pub fn forget(&mut self, lists: &PreferenceLists, table: &TableName) {
        for (key, held) in self.store.forget(table) {
            update_trees(&mut self.forest, lists, &key, Some(&held), None);
        }
    }

    /// Applies a log record without the trees. Only a node that ends may do this with records about
    /// its own items.
    pub fn replay(&mut self, record: &Record) {
        self.store.replay(record);
    }

    /// See [`Store::keep_hint`].
    pub fn keep_hint(&mut self, owner: NodeId, key: &ItemKey, version: Version) -> bool {
        self.store.keep_hint(owner, key, version)
    }

    /// See [`Store::drop_hint`].
    pub fn drop_hint(&mut self, owner: NodeId, key: &ItemKey, dots: &[Dot]) -> bool {
        self.store.drop_hint(owner, key, dots)
    }

    pub fn order_by(&mut self, table: &TableName, attribute: &str) {
        self.store.order_by(table, attribute);
    }

    pub fn raise_floor(&mut self, time: HybridTime) {
        self.store.raise_floor(time);
    }

    pub fn propose(&mut self, key: ItemKey, version: Version) {
        self.store.propose(key, version);
    }

    pub fn promise(&mut self, key: &ItemKey, ballot: Stamp) {
        let before = self.promised(key);
        self.store.promise(key, ballot);
        assert!(self.promised(key) >= before.max(Some(ballot)), "a promise is withdrawn");
    }

    pub fn accept(&mut self, key: &ItemKey, ballot: Stamp) {
        let before = self.promised(key);
        self.store.accept(key, ballot);
        assert!(self.promised(key) >= before.max(Some(ballot)), "a promise is withdrawn");
    }

    /// Returns the highest ballot that this node has promised for an item.
    pub fn promised(&self, key: &ItemKey) -> Option<Stamp> {
        self.store.ballots().get(key)?.promised
    }

    /// Returns the versions of an item that this node holds, as an owner or as hints for other
    /// owners.
    pub fn versions_of(&self, key: &ItemKey) -> Option<Held> {
        let mut held = self.get(key).cloned();
        // In a sloppy quorum, the latest write may be a hint on this node.
        if !self.hints().is_empty() {
            for (_, hint) in self.hints().about(key) {
                match &mut held {
                    Some(held) => held.join(hint),
                    None => held = Some(hint.clone()),
                }
            }
        }
        held
    }

    /// The token ranges that this node owns, ascending.
    pub fn owned_ranges(&self) -> &[u32] {
        self.forest.owned()
    }

    /// Whether `peer` owns any of the same token ranges.
    pub fn shares_with(&self, lists: &PreferenceLists, peer: NodeId) -> bool {
        self.forest.shares_with(lists, peer)
    }

    /// Returns the roots of the trees over the token ranges that `peer` owns as well.
    pub fn roots(&mut self, lists: &PreferenceLists, peer: NodeId) -> Vec<u64> {
        self.forest.roots_shared_with(lists, peer).iter().map(|(_, root)| *root).collect()
    }

    /// Compares a peer's roots with this node's, and returns the leaves of the trees that differ.
    pub fn trees_that_differ(
        &mut self,
        lists: &PreferenceLists,
        peer: NodeId,
        roots: &[u64],
    ) -> Vec<(u32, Vec<u64>)> {
        let mut trees = Vec::new();
        // Both nodes list the ranges in the same order, as they have the same topology.
        for ((range, own), root) in
            self.forest.roots_shared_with(lists, peer).into_iter().zip(roots)
        {
            if own != *root
                && let Some(tree) = self.forest.tree(range)
            {
                trees.push((range, tree.leaves().to_vec()));
            }
        }
        trees
    }

    /// Compares a peer's leaves with this node's, and returns those that differ: one bit for each,
    /// by token range.
    pub fn leaves_that_differ(&mut self, trees: &[(u32, Vec<u64>)]) -> Vec<(u32, u64)> {
        let all = trees.iter().filter_map(|(range, theirs)| self.forest.compare(*range, theirs));
        all.filter(|it| it.leaves != 0).map(|it| (it.range, it.leaves)).collect()
    }

    /// Returns everything that this node holds in these leaves.
    pub fn entries_in(&mut self, leaves: &[(u32, u64)]) -> Vec<(ItemKey, Held)> {
        let mut entries = Vec::new();
        for (range, leaves) in leaves {
            let Some(tree) = self.forest.tree(*range) else { continue };
            for leaf in (Difference { range: *range, leaves: *leaves }).leaves() {
                if let Some((from, to)) = tree.leaf_range(leaf) {
                    let held = self.store.range(from, to);
                    entries.extend(held.map(|(key, held)| (key.clone(), held.clone())));
                }
            }
        }
        entries
    }
}
