//! Hashes of entries and inner nodes.

use crate::base::hash_word;
use crate::ring::Token;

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
