//! Challenges on the page: the player's turns, their words, and the stars.
//!
//! ```text
//!   a choice on the ring ──▶ Play: the moves and the turn ──▶ Game (lab) ──▶ Board ──▶ Stage
//! ```
//!
//! Must not depend on: DOM elements, the network.

mod play;
mod record;
#[cfg(test)]
mod tests;
pub mod words;

pub use play::{Play, Source};
pub use record::Record;
