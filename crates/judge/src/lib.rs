//! The judge of Build. A student's program runs as the protocol of a cluster, and the adversary
//! searches for a short run that breaks a promise of the level. `docs/build.md` is the manual.
//!
//! ```text
//!   Level ──▶ Case: requests and moves ──▶ World ◀──▶ Interpreter
//!               ▲                            │ trace
//!               │ next, or shorter           ▼
//!             Search ◀─────── Breach ◀─── History ──▶ Replay
//! ```
//!
//! | module | contents |
//! |---|---|
//! | `level` | a level's rules and promises |
//! | `case` | the requests and moves of one run: drawn at random, varied, and as text |
//! | `file` | a level's file: its texts, its stored attacks, its programs |
//! | `stated`, `rewrite` | what that file states about its search, and its text in an assignment |
//! | `program` | the trait [`Interpreter`], and the protocol that drives it |
//! | `history`, `promises` | what the clients saw; whether that keeps the promises |
//! | `trial` | a case as the adversary's target |
//! | `wide`, `dice` | the runs of the wide search; random choices |
//! | `search` | the order of the runs, and the verdict |
//! | `replay` | one run in full, for a story or a picture |
//!
//! This crate changes with the page and the command line; its items are not promised.
//!
//! Must not depend on: JavaScript, the source of a program, threads, files, real time, the page.

mod case;
mod dice;
mod file;
mod history;
mod level;
pub mod program;
mod promises;
pub mod replay;
mod rewrite;
mod search;
mod stated;
#[cfg(test)]
mod tests;
mod trial;
mod wide;

pub use case::{Case, Request, Step};
pub use file::LevelFile;
pub use history::{Operation, Response};
pub use level::{DELAY, Level, Promise, REST, Verb, ring};
pub use program::Interpreter;
pub use promises::{Breach, siblings};
pub use replay::Replay;
pub use search::{
    Job, LONGEST_ATTACK_S, LONGEST_GRADING_S, LONGEST_RUN_S, RUNS, Report, Search, Task, Verdict,
};
