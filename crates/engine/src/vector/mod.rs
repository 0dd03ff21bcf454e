//! Vector search: finding the items whose vectors are nearest to a given one.
//!
//! A vector is an attribute with a list of numbers. Near vectors are anywhere on the ring, so a
//! search has to reach every token range. Each replica compares the vectors that it stores, and
//! only its best items travel:
//!
//! ```text
//!                   ┌──▶ A: its token ranges ── nearest K ──┐
//!   coordinator ────┼──▶ C: its token ranges ── nearest K ──┼──▶ nearest K of all
//!                   └──▶ D: its token ranges ── nearest K ──┘
//! ```
//!
//! The result is exact: an item among the nearest K of all is among the nearest K of its replica.
//!
//! | type | role |
//! |---|---|
//! | [`VectorSearch`] | a search, and the score of an item in it |
//! | [`VectorField`] | which items have a vector that can be searched |
//! | [`Distance`] | the distance functions |
//! | [`Ranking`] | the best K of all items that were offered |
//!
//! Must not depend on: nodes, messages, quorums, the world.
//!
//! Caveats:
//! - There is no index: the time of a search grows with the size of its table.
//! - One replica answers for each token range, so a search is eventually consistent.

mod distance;
pub mod floats;
mod search;

pub use distance::Distance;
pub use search::{Element, Ranking, Vector, VectorField, VectorSearch};
