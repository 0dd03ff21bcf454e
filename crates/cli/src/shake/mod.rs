//! `ringscope shake`: finds the faults of DynamoDB that an application's tests do not survive.
//!
//! ```text
//!   runs without faults ──▶ their requests ──▶ possible faults ──▶ runs with a few in each test
//!                                                                    │ a test fails
//!                      report ◀── confirmation ◀── fewest faults ◀───┘
//! ```
//!
//! | module | what it does |
//! |---|---|
//! | `runner`, `trial` | runs the command once, against a new server; the result of that run |
//! | `credentials` | keeps those of AWS from the command |
//! | `hooks`, `scope` | learns from a test framework which test sends a request, and chooses its tests |
//! | `journal` | lists the requests of one run, and gives the planned ones their faults |
//! | `plan`, `signature` | chooses faults for the requests, and tells which would show the same bug |
//! | `search`, `explain` | decides which runs follow; the reduction and confirmation of one failure |
//! | `report`, `failure`, `words`, `junit` | the result, one failure in it, a fault in a sentence; the result as XML |
//! | `ending`, `pages` | advice if the search cannot begin; notes on pages that are never read |
//! | `accepted` | the file of accepted reports |

#![expect(clippy::disallowed_types, reason = "the command runs in real time")]

mod accepted;
mod credentials;
mod ending;
mod explain;
mod failure;
mod hooks;
mod journal;
mod junit;
mod pages;
mod plan;
mod report;
mod runner;
mod scope;
mod search;
mod signature;
mod trial;
mod words;

use std::ffi::OsString;
use std::path::PathBuf;
use std::process::ExitCode;

use clap::Args;

use crate::import::Tables;
use ringscope_engine::base::{Duration, Error, Result};
use ringscope_engine::sim::RequestFault;

/// Run a test suite again and again with faults of DynamoDB, and report those that make it fail.
///
/// The command finds the server in AWS_ENDPOINT_URL_DYNAMODB. Exit status: 0 if no fault made it
/// fail, 1 if one did, 2 if there is no result, for example because it fails without faults.
#[derive(Args)]
#[command(override_usage = "ringscope shake [OPTIONS] -- <COMMAND>...")]
pub struct Options {
    /// Time limit of the whole search, such as 90s or 1h.
    #[arg(long, default_value = "600s", value_name = "TIME")]
    limit: Duration,
    /// Seed of the order in which faults are tried.
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// Limit on the faults in one test, or in one run if its tests are not known.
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
    #[command(flatten)]
    tables: Tables,
    /// Shell command that runs before each run of the tests, for example to create tables.
    #[arg(long, value_name = "COMMAND")]
    setup: Option<String>,
    /// File of the reports that do not fail the run (default: ringscope-accepted.txt).
    #[arg(long, value_name = "FILE")]
    accepted: Option<PathBuf>,
    /// Add the reports of this search to that file.
    #[arg(long)]
    accept: bool,
    /// Also write the result into this file, as JUnit XML.
    #[arg(long, value_name = "FILE")]
    junit: Option<PathBuf>,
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

pub fn run(options: &Options) -> Result<ExitCode> {
    if options.out.is_file() {
        return Err(Error::invalid(format!(
            "--out takes a folder, but {} is a file",
            options.out.display()
        )));
    }
    // The files of an earlier search would show bugs that are fixed.
    let _ = std::fs::remove_file(options.out.join(ending::LOG));
    for stem in (1_u32..).map(|number| options.out.join(number.to_string())) {
        let mut files = ["ringscope", "log"].into_iter().map(|it| stem.with_extension(it));
        if !files.all(|file| std::fs::remove_file(file).is_ok()) {
            break;
        }
    }
    let mut report = report::Report::new(options, accepted::Accepted::read(options)?);
    match search::search(options, &mut runner::Runner::new(options)?, &mut report) {
        runner::Stop::Ended(ending) => report.finish(&ending),
        runner::Stop::Error(error) => Err(error),
    }
}
