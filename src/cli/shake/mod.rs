//! `ringscope shake`: finds the faults of DynamoDB that an application's tests do not survive.
//!
//! ```text
//!   run without faults ──▶ its requests ──▶ possible faults ──▶ runs with a few of them
//!                                                                  │ fails
//!                     report ◀── confirmation ◀── fewest faults ◀──┘
//! ```
//!
//! | module | what it does |
//! |---|---|
//! | `journal` | lists the requests of one run, and gives the planned ones their faults |
//! | `plan` | chooses faults for the requests of the first run |
//! | `runner` | runs the command once, against a new server |
//! | `credentials` | keeps those of AWS from the command |
//! | `search` | decides which runs follow |
//! | `report`, `words` | the result as text, as JSON and in files; a fault in a sentence |

#![expect(clippy::disallowed_types, reason = "the command runs in real time")]

mod credentials;
mod journal;
mod plan;
mod report;
mod runner;
mod search;
mod words;

use std::ffi::OsString;
use std::path::PathBuf;
use std::process::ExitCode;

use clap::Args;

use crate::base::{Duration, Error, Result};
use crate::sim::RequestFault;

/// Run a test suite again and again with faults of DynamoDB, and report those that make it fail.
///
/// The command finds the server in AWS_ENDPOINT_URL_DYNAMODB. Exit status: 0 if no fault made it
/// fail, 1 if one did, 2 if there is no result, for example because it fails without faults.
#[derive(Args)]
pub struct Options {
    /// Time limit of the whole search, such as 90s or 1h.
    #[arg(long, default_value = "600s", value_name = "TIME")]
    limit: Duration,
    /// Seed of the order in which faults are tried.
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// Limit on the faults in one run.
    #[arg(long, default_value_t = 16, value_parser = clap::value_parser!(u16).range(1..))]
    faults: u16,
    /// Further kinds of faults, which SDKs do not handle by default: timeout, conflict.
    #[arg(long, value_delimiter = ',', value_name = "KINDS")]
    with: Vec<RequestFault>,
    /// Kinds to leave out: throttle, error, error-after-write, lost-response, unprocessed,
    /// short-page, stale-read, stale-index.
    #[arg(long, value_delimiter = ',', value_name = "KINDS")]
    without: Vec<RequestFault>,
    /// Port of the server, for tests with a fixed address (default: a free one).
    #[arg(long)]
    port: Option<u16>,
    /// Options of `ringscope serve`, in quotes: '--keys apart'
    #[arg(long, allow_hyphen_values = true, value_name = "OPTIONS")]
    serve: Option<String>,
    /// Folder for the recording and the output of each failure.
    #[arg(long, default_value = "ringscope-shake", value_name = "FOLDER")]
    out: PathBuf,
    /// Let the command have your keys, session token and profiles of AWS, with which it may reach
    /// real tables.
    #[arg(long)]
    keep_credentials: bool,
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
    /// The command that runs the tests, such as: pytest -x
    #[arg(required = true, trailing_var_arg = true)]
    command: Vec<OsString>,
}

impl Options {
    fn wants(&self, fault: RequestFault) -> bool {
        let is_usual = !matches!(fault, RequestFault::Timeout | RequestFault::Conflict);
        (is_usual || self.with.contains(&fault)) && !self.without.contains(&fault)
    }
}

pub fn shake(options: &Options) -> ExitCode {
    run(options).unwrap_or_else(|error| {
        eprintln!("ringscope: {error}");
        ExitCode::from(2)
    })
}

fn run(options: &Options) -> Result<ExitCode> {
    if options.out.is_file() {
        return Err(Error::invalid(format!(
            "--out takes a folder, but {} is a file",
            options.out.display()
        )));
    }
    let (mut runner, mut report) = (runner::Runner::new(options)?, report::Report::new(options));
    let ending = search::search(options, &mut runner, &mut report)?;
    Ok(report.finish(&ending))
}
