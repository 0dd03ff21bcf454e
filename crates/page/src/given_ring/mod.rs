//! A numbered ring as a lecturer or a textbook gives it, for Own ring, figures and exercises.
//!
//! ```text
//!   N1:4 N2:21,50    r1:N1 r2:N2 ──▶ Nodes ──▶ tokens='A:4 B:21,50' zones='A B'     for the engine
//!                                      └─────▶ RingNames: A is N1, zone 1 is r1     for the reader
//! ```
//!
//! Must not depend on: the session, or any feature.

mod joining;
pub mod keys;
mod names;
mod nodes;
mod shown;
mod stored;

pub use names::RingNames;
pub use nodes::{Nodes, is_word_for_node};
pub use stored::StoredNames;

const DEGREES: char = '°';
