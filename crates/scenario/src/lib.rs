//! The scenario language, with one command per line. Golden tests, script files, the page's command
//! bar and the session log all use it.
//!
//! ```text
//! cluster nodes=5 n=3 r=2 w=2 seed=7
//! put Airports SEA '{"city":"Seattle"}' w=3
//! crash B C
//! get Airports SEA consistent=true
//! ```
//!
//! `docs/scenarios.md` describes every command.
//!
//! The syntax (quoting, comments, `!` for a line that must fail, `client2:` before a line for
//! another client) is that of the `goldenscript` crate. A [`Line`] is one parsed command. A
//! [`Session`] runs lines on a simulated cluster, and [`session_log`] turns a run back into lines.
//!
//! | module | what it does |
//! |---|---|
//! | `keys`, `schema` | the items and tables that lines name |
//! | `interpret` | translates lines into commands of the engine |
//! | `log` | writes a run as a script |
//! | `check` | decides whether a run is linearizable |
//! | `report` | the output of lines that only read |
//! | `session` | runs lines and scripts: time, snapshots, branches |
//! | [`account`] | the messages and votes of one request |
//! | [`why`] | explains a result |
//! | [`lesson`] | lessons, and their goals |
//!
//! Lines are parsed and written by the crate `ringscope-syntax`.
//!
//! Must not depend on: the page, the file system.

pub mod account;
mod check;
mod interpret;
mod keys;
pub mod lesson;
mod log;
mod report;
mod schema;
mod session;
pub mod why;

pub use check::{
    ItemConflict, RequestInConflict, RunCheck, SessionFault, SessionStep, check_run, session_faults,
};
pub use interpret::{cluster_config, commands, filter_and_projection};
pub use keys::item_key;
pub use log::{log_by, log_head, session_log};
pub use report::report;
pub use ringscope_syntax::{
    Line, NodeNames, Segment, Term, WriteCondition, command_line, parse, quoted, typed_script,
};
pub use session::{
    ActiveSchedule, Printout, Schedule, Scheduling, Session, comparison, let_time_pass, pass_time,
    scheduled_name, travel,
};

// For the page, which loads the language in parts. These change with it.
#[doc(hidden)]
pub use {
    interpret::{calls_api, cluster_commands, needs_parser, script_commands},
    report::is_report,
};

pub use ringscope_syntax::LineKind;
