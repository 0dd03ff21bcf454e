//! Merkle trees over token ranges: with them, two owners of a range find the versions that differ
//! by exchanging few bytes (Dynamo paper, section 4.7).
//!
//! A node has one [`MerkleTree`] per token range that it owns, all of them in its [`Forest`]. Each
//! of the 64 leaves covers an equal share of the range, and each inner node is the hash of its
//! eight children:
//!
//! ```text
//!                      root                      equal roots: the range is the same
//!         ┌──────┬──────┼─ … ─┬──────┐
//!      branch 0  1      2            7           8 hashes tell which eighths differ
//!     ┌──┬ … ─┐                ┌──┬ … ─┐
//!   leaf 0 1  7               56 57   63         64 leaves: which 64ths of the range
//!   (from ──────── clockwise ────────── to]
//! ```
//!
//! A leaf is the XOR of the [`entry_hash`] of all entries in its share. So a write changes one leaf
//! in constant time: XOR removes the old version's hash and adds the new one's. The inner nodes
//! above are computed only when they are read.
//!
//! Two owners compare the roots of the ranges that both own, and the leaves where the roots differ.
//! The messages for this are in `quorum::background`. Both trees may change in the meantime. Then a comparison
//! reports one leaf too many, or misses one until the next comparison; neither does harm.
//!
//! A forest is derived from the node's store. Snapshots leave it out, and it is rebuilt from the
//! store.
//!
//! Must not depend on: messages, peers, the content of entries.
//!
//! Caveats: XOR and these hashes detect accidental differences, not constructed ones: with freely
//! chosen entries, two different leaves can be made equal. A tree takes 640 bytes from its first
//! entry on, and 48 before. If one entry of a leaf differs, all entries of the leaf are sent.
//! Random tokens make some ranges much wider than others, and their leaves coarser.

mod forest;
mod tree;

pub use forest::Forest;
pub use tree::{Difference, LEAVES, MerkleTree, entry_hash};
