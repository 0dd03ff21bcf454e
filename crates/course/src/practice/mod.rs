//! Practice: exercises without end. `docs/practice.md` describes them.
//!
//! ```text
//!   replicas n=2 ──▶ Line ──level, seed──▶ Exercise: question, picture, parts, key, solution
//!                                             └──▶ Attempt: a student's replies, and their marks
//!                                                     └──▶ Round: one after the other ──▶ Skill, in storage
//! ```
//!
//! An exercise depends on its completed line alone. Only that is stored or shared, and never a seed, so a
//! generator can change without changing an exercise that someone has.
//!
//! | module | contents |
//! |---|---|
//! | `line`, `dice` | what is given; random numbers for the rest |
//! | `exercise` | one exercise, and what a kind has to implement |
//! | `answer`, [`clock`] | the parts of an answer, and replies as people type them |
//! | `mistake` | the names of typical mistakes |
//! | [`kinds`] | the list of kinds, and a file for each |
//! | `attempt`, `round` | the state of the screen |
//! | [`skill`] | the reader's level in each kind |
//!
//! Must not depend on: the session, DOM elements, real time.

mod answer;
mod attempt;
pub mod clock;
mod dice;
mod exercise;
pub mod kinds;
mod line;
mod mistake;
mod round;
pub mod skill;
#[cfg(test)]
mod tests;

pub use answer::{Choice, Input, Part, Reply};
pub use attempt::{Attempt, Move};
pub(crate) use exercise::MOST_DRAWS;
pub use exercise::{Exercise, Hotspot, Illustration, Look, Size, Step, Target, YesOrNo};
pub use kinds::Kind;
pub use line::{Field, LEVELS, Line};
pub use mistake::{Diagnosis, Mistake};
pub use round::{MIXED, Round};
