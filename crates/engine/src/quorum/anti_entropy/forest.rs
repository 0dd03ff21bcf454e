//! All Merkle trees of one node, and the ranges that two nodes share.

use std::sync::Arc;

use super::MerkleTree;
use super::tree::Difference;
use crate::base::NodeId;
use crate::ring::{PreferenceLists, Token};

/// One tree per token range that a node owns. The number of a range is the index of the vnode at
/// its end, so `ring.successor(position)` is the range that contains a position.
#[derive(Clone, Debug)]
pub struct Forest {
    own: NodeId,
    /// Ascending.
    owned: Arc<[u32]>,
    /// In the order of `owned`. Copies of a forest share them until one changes.
    pub(crate) trees: Arc<Vec<MerkleTree>>,
}

impl Forest {
    /// Creates empty trees for all ranges whose preference list contains `own`.
    pub fn new(own: NodeId, lists: &PreferenceLists) -> Self {
        let owned: Arc<[u32]> = ranges(lists).filter(|range| owns(lists, own, *range)).collect();
        let tree = |range: &u32| {
            let (from, to) = lists.ring().range(*range as usize);
            MerkleTree::new(from, to)
        };
        let trees = Arc::new(owned.iter().map(tree).collect());
        Self { own, owned, trees }
    }

    /// The ranges that this node owns, ascending.
    pub fn owned(&self) -> &[u32] {
        &self.owned
    }

    /// The ranges that `other` owns too, ascending, each with the root of its tree. `other` computes the same
    /// list for this node.
    pub fn roots_shared_with(&mut self, lists: &PreferenceLists, other: NodeId) -> Vec<(u32, u64)> {
        let shared = self.owned.iter().enumerate().filter(|(_, range)| owns(lists, other, **range));
        let mut root = |at: usize| {
            let known = self.trees[at].known_root();
            known.unwrap_or_else(|| Arc::make_mut(&mut self.trees)[at].root())
        };
        shared.map(|(at, range)| (*range, root(at))).collect()
    }

    /// Returns about how many bytes a copy takes beside an earlier one.
    pub(crate) fn weight_beside(&self, earlier: Option<&Self>) -> usize {
        match earlier.is_some_and(|it| Arc::ptr_eq(&it.trees, &self.trees)) {
            true => 0,
            false => self.trees.iter().map(MerkleTree::weight).sum(),
        }
    }

    /// Whether `other` owns any of the same ranges.
    pub fn shares_with(&self, lists: &PreferenceLists, other: NodeId) -> bool {
        self.owned.iter().any(|range| owns(lists, other, *range))
    }

    /// Adds an entry to the tree of an owned range, or removes it if it is there.
    ///
    /// # Panics
    /// If the node does not own the range, or the position is outside it.
    pub fn toggle(&mut self, range: u32, position: Token, hash: u64) {
        self.expect(range).toggle(position, hash);
    }

    /// The hash of all entries in an owned range; 0 if there are none.
    ///
    /// # Panics
    /// If the node does not own the range.
    pub fn root(&mut self, range: u32) -> u64 {
        self.expect(range).root()
    }

    /// The tree of a range, or `None` if this node does not own it, as a request can name any
    /// range.
    pub fn tree(&mut self, range: u32) -> Option<&mut MerkleTree> {
        let place = self.owned.binary_search(&range).ok()?;
        Some(&mut Arc::make_mut(&mut self.trees)[place])
    }

    /// The leaves that differ from those of another node; `None` if this node does not own the
    /// range.
    pub fn compare(&mut self, range: u32, leaves: &[u64]) -> Option<Difference> {
        let leaves = self.tree(range)?.differing_leaves(leaves);
        Some(Difference { range, leaves })
    }

    fn expect(&mut self, range: u32) -> &mut MerkleTree {
        let own = self.own;
        self.tree(range).unwrap_or_else(|| panic!("node {own} does not own token range {range}"))
    }
}

fn ranges(lists: &PreferenceLists) -> impl Iterator<Item = u32> {
    let count = lists.ring().vnodes().len();
    0..u32::try_from(count).expect("a ring's vnodes are counted in 32 bits")
}

fn owns(lists: &PreferenceLists, node: NodeId, range: u32) -> bool {
    lists.of_range(range as usize).contains(&node)
}
