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
//! Must not depend on: the page, the file system.

mod arguments;
mod backup;
mod balancer;
mod call;
mod check;
mod compat;
mod expressions;
mod faults;
mod index;
mod interpret;
mod keys;
pub mod lesson;
mod line;
mod literals;
mod log;
mod logged;
mod mistakes;
mod modes;
mod pages;
mod parse;
mod pasted;
mod printout;
mod quoted;
mod regions;
mod report;
mod requests;
mod ring;
mod schedule;
mod scheduled;
mod search;
mod session;
mod time;
mod topology;
pub mod transfer;
mod travels;
mod workload;
mod written;

pub use arguments::{NodeNames, Segment, Term, WriteCondition};
pub use check::{
    ItemConflict, RequestInConflict, RunCheck, SessionFault, SessionStep, check_run, session_faults,
};
pub use interpret::{calls_api, cluster_commands, cluster_config, commands, script_commands};
pub use keys::item_key;
pub use line::Line;
pub use log::{command_line, log_by, log_head, log_of, session_log};
pub use parse::parse;
pub use pasted::typed as typed_script;
pub use printout::Printout;
pub use quoted::quoted;
pub use report::report;
pub use schedule::{ActiveSchedule, Schedule, Scheduling, scheduled_name};
pub use session::Session;
pub use time::{let_time_pass, pass_time};
pub use travels::{comparison, go, travel};

#[doc(hidden)]
pub use compat::*;
