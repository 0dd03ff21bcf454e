//! The text of the scenario language: parses lines, and writes lines and commands.
//!
//! ```text
//!   text ──parse──▶ Line ──Display──▶ text          Command ──command_line──▶ text
//! ```
//!
//! `ringscope-scenario` runs the lines, and re-exports what a program needs of this crate. The other
//! items are for Ringscope's own crates, and may change.
//!
//! | module | what it does |
//! |---|---|
//! | [`expression`] | expressions with literals instead of placeholders |
//! | `line` | the commands with their arguments, and their text |
//! | `usage` | `help`, and suggestions for unknown commands |
//! | `parse` | reads a line, also as people paste it, and explains its mistakes |
//! | `search`, `command` | writes a command of the engine as a line |
//! | `digits` | the digits of other scripts, in numbers that people type |
//! | [`event`] | events as fields with names, for goals of lessons and for JavaScript |
//!
//! Must not depend on: DynamoDB's API, the state of a cluster.

mod command;
mod digits;
pub mod event;
pub mod expression;
mod line;
mod parse;
mod search;
mod usage;

pub use command::{asked_as_logged, command_line, table_as_logged};
pub use digits::ascii_digits;
pub use goldenscript::Argument;
pub use line::{
    KeyHash, Level, Line, LineKind, NodeNames, Segment, Term, Tokens, WriteCondition, capacity_in,
    modes_in, wait_argument,
};
pub use parse::{
    arguments, marked, parse, script_line, typed as typed_script, unreadable_script, without_marks,
};
#[doc(inline)]
pub use ringscope_engine::base::quoted;
pub use search::search_of;
pub use usage::{help, is_command};
