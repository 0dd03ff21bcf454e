//! The Merkle tree over one token range, and its hashes.

use serde::{Deserialize, Serialize};

use crate::base::hash_word;
use crate::ring::Token;

/// The number of children of an inner node.
const FAN_OUT: usize = 8;
/// The number of leaves, which are two levels below the root.
pub const LEAVES: usize = FAN_OUT * FAN_OUT;

/// The Merkle tree of one token range (from, to]. Equal ends mean the whole ring.
///
/// Allocates memory only at the first entry.
#[derive(Clone, Debug)]
pub struct MerkleTree {
    from: Token,
    to: Token,
    scale: Scale,
    hashes: Option<Box<Hashes>>,
}

#[derive(Clone, Debug)]
struct Hashes {
    leaves: [u64; LEAVES],
    branches: [u64; FAN_OUT],
    root: u64,
    /// One bit per branch with a changed leaf. If any is set, the root is stale, too.
    stale: u8,
}

/// The leaves in which two trees of the same range differ, one bit per leaf.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Difference {
    /// The number of the range: the index of the vnode at its end.
    pub range: u32,
    pub leaves: u64,
}

impl Difference {
    /// The indexes of the differing leaves, ascending.
    pub fn leaves(self) -> impl Iterator<Item = u8> {
        (0..LEAVES as u8).filter(move |leaf| self.leaves >> leaf & 1 == 1)
    }
}

/// The division of a range into leaves. It uses only the leading bits of an offset into the range,
/// at most 32 of them, so that no division is wider than a machine word.
#[derive(Clone, Copy, Debug)]
struct Scale {
    /// The number of trailing bits of an offset that are ignored.
    shift: u32,
    /// The number of distinct values of the other bits.
    steps: u64,
}

impl Scale {
    fn leaf_at(&self, offset: u128) -> u8 {
        ((offset >> self.shift) as u64 * LEAVES as u64 / self.steps) as u8
    }

    /// The first offset that belongs to this leaf or a later one.
    fn begin(&self, leaf: u8) -> u128 {
        u128::from((u64::from(leaf) * self.steps).div_ceil(LEAVES as u64)) << self.shift
    }
}

impl MerkleTree {
    pub fn new(from: Token, to: Token) -> Self {
        let last = from.distance_to(to).wrapping_sub(1);
        let shift = (128 - last.leading_zeros()).saturating_sub(32);
        Self { from, to, scale: Scale { shift, steps: (last >> shift) as u64 + 1 }, hashes: None }
    }

    /// Adds an entry to the tree, or removes it if it is there.
    ///
    /// # Panics
    /// If the position is outside the range.
    pub fn toggle(&mut self, position: Token, hash: u64) {
        let leaf = self.leaf_of(position);
        let hashes = self.hashes.get_or_insert_with(|| {
            Box::new(Hashes { leaves: [0; LEAVES], branches: [0; FAN_OUT], root: 0, stale: 0 })
        });
        hashes.leaves[usize::from(leaf)] ^= hash;
        hashes.stale |= 1 << (usize::from(leaf) / FAN_OUT);
    }

    /// The hash of all entries in the range; 0 if there are none.
    pub fn root(&mut self) -> u64 {
        self.hashes.as_mut().map_or(0, |hashes| {
            hashes.refresh();
            hashes.root
        })
    }

    /// The same, unless it has to be computed first.
    pub(super) fn known_root(&self) -> Option<u64> {
        self.hashes.as_ref().map_or(Some(0), |it| (it.stale == 0).then_some(it.root))
    }

    /// Its memory, in bytes.
    pub(super) fn weight(&self) -> usize {
        size_of::<Self>() + self.hashes.as_deref().map_or(0, size_of_val)
    }

    /// The hashes between the root and the leaves, in clockwise order.
    pub fn branches(&mut self) -> [u64; FAN_OUT] {
        self.hashes.as_mut().map_or([0; FAN_OUT], |hashes| {
            hashes.refresh();
            hashes.branches
        })
    }

    /// All leaves, in clockwise order.
    pub fn leaves(&self) -> &[u64; LEAVES] {
        self.hashes.as_ref().map_or(&[0; LEAVES], |hashes| &hashes.leaves)
    }

    /// Compares the leaves with those of another tree of the same range, and returns one bit per
    /// differing leaf. Missing leaves in `others` count as empty.
    pub fn differing_leaves(&self, others: &[u64]) -> u64 {
        let others = others.iter().copied().chain(std::iter::repeat(0));
        self.leaves()
            .iter()
            .zip(others)
            .enumerate()
            .fold(0, |bits, (leaf, (own, other))| bits | u64::from(*own != other) << leaf)
    }

    /// The leaf that covers a position.
    ///
    /// # Panics
    /// If the position is outside the range.
    pub fn leaf_of(&self, position: Token) -> u8 {
        let offset = self.offset(position);
        assert!(
            offset <= self.offset(self.to),
            "{position} lies outside of the token range ({}, {}]",
            self.from,
            self.to
        );
        self.scale.leaf_at(offset)
    }

    /// The positions that a leaf covers, as a token range (from, to]. `None` if the leaf covers
    /// none, which happens in ranges with fewer positions than leaves.
    ///
    /// # Panics
    /// If `leaf` is too high.
    pub fn leaf_range(&self, leaf: u8) -> Option<(Token, Token)> {
        assert!(usize::from(leaf) < LEAVES, "a tree has {LEAVES} leaves, none is number {leaf}");
        let scale = self.scale;
        let begin = scale.begin(leaf);
        let at = |offset| Token(self.from.0.wrapping_add(offset));
        if usize::from(leaf) + 1 == LEAVES {
            return (begin <= self.offset(self.to)).then(|| (at(begin), self.to));
        }
        let end = scale.begin(leaf + 1);
        (begin < end).then(|| (at(begin), at(end)))
    }

    /// The distance of a position from the first one of the range.
    fn offset(&self, position: Token) -> u128 {
        self.from.distance_to(position).wrapping_sub(1)
    }
}

impl Hashes {
    /// Recomputes the stale hashes.
    fn refresh(&mut self) {
        if self.stale == 0 {
            return;
        }
        for (at, children) in self.leaves.as_chunks::<FAN_OUT>().0.iter().enumerate() {
            if self.stale >> at & 1 == 1 {
                self.branches[at] = node_hash(children);
            }
        }
        self.root = node_hash(&self.branches);
        self.stale = 0;
    }
}

/// The hash of everything that a node stores under one key. It covers the key's position, a hash of
/// its full `name`, and the dots (node, incarnation, counter) of all its versions, in any order.
pub fn entry_hash(position: Token, name: u64, dots: impl Iterator<Item = (u16, u32, u32)>) -> u64 {
    // A sum, so that the order of the dots does not matter.
    let dots = dots.fold(0u64, |sum, (node, incarnation, counter)| {
        let started = u64::from(incarnation) << 32 | u64::from(counter);
        sum.wrapping_add(hash_word(u64::from(node), started))
    });
    [position.0 as u64, (position.0 >> 64) as u64, name, dots].into_iter().fold(0, hash_word)
}

/// The hash of an inner node; 0 if all its children are 0, like an empty leaf.
pub(super) fn node_hash(children: &[u64]) -> u64 {
    if children.iter().all(|child| *child == 0) {
        return 0;
    }
    children.iter().copied().fold(0, hash_word)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_part_of_an_entry_counts_and_the_order_of_its_dots_does_not() {
        let hash = |position, name, dots: &[(u16, u32, u32)]| {
            entry_hash(Token(position), name, dots.iter().copied())
        };
        let dots = [(0, 1, 7), (3, 1, 9), (3, 2, 1)];
        let entry = hash(1 << 64, 5, &dots);
        assert_eq!(entry, hash(1 << 64, 5, &[dots[2], dots[0], dots[1]]));
        for other in [
            hash(1, 5, &dots),
            hash(1 << 65, 5, &dots),
            hash(1 << 64, 6, &dots),
            hash(1 << 64, 5, &dots[..2]),
            hash(1 << 64, 5, &[]),
            hash(1 << 64, 5, &[(0, 1, 9), (3, 1, 7), (3, 2, 1)]),
            hash(1 << 64, 5, &[(0, 1, 7), (3, 1, 9), (3, 1, 2)]),
            hash(1 << 64, 5, &[(0, 1, 7), (3, 1, 9), (2, 2, 1)]),
        ] {
            assert_ne!(entry, other);
        }
    }

    #[test]
    fn the_position_of_a_child_counts() {
        assert_ne!(node_hash(&[1, 0, 0]), node_hash(&[0, 1, 0]));
        assert_ne!(node_hash(&[1, 2, 0]), node_hash(&[2, 1, 0]));
        assert_eq!(node_hash(&[0; 8]), 0);
    }
}
