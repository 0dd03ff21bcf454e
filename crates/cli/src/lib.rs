//! Ringscope's command line, and DynamoDB's protocol over HTTP. It has the same engine and the same scenario
//! language as the page, and a module for each subcommand.
//!
//! The program in the package `ringscope` calls [`run`]. That package builds the page, so it hands it over.

#![warn(clippy::print_stdout, reason = "`out!` and `outln!` survive a closed output")]

#[macro_use]
mod output;

mod assign;
mod attack;
mod campaign;
mod check;
mod compare;
mod exercise;
mod files;
mod find;
mod grade;
mod help;
mod import;
mod lesson;
mod man;
mod parallel;
mod play;
mod reading;
mod remote;
mod serve;
mod shake;
mod staleness;
#[cfg(test)]
#[path = "../../../tests/sweep/mod.rs"]
mod sweep;

use std::borrow::Cow;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::{ExitCode, Termination};

use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};

use output::cannot;
use ringscope_engine::base::Result;
use ringscope_scenario::{Session, typed_script};

pub use serve::page::IncludedPage;

/// An interactive simulator of a Dynamo-style database.
#[derive(Parser)]
#[command(name = "ringscope", version)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Run a scenario file, and print it with its output.
    Run {
        /// Scenario file, with or without expected output in it.
        file: PathBuf,
        /// Fail if the output differs from the expected output in the file.
        #[arg(long)]
        check: bool,
        #[command(flatten)]
        leaving: files::Leaving,
    },
    /// Load templates and files of items into a running server, or print them as lines of a scenario.
    Import(import::Import),
    /// Run many seeded workloads with seeded faults, and check the cluster's guarantees.
    Campaign(campaign::Options),
    Find(find::Find),
    Compare(compare::Options),
    Staleness(staleness::Options),
    Check(check::Options),
    /// Check lessons, challenges and levels, and run their solutions.
    Lesson(lesson::Options),
    Exercise(exercise::Options),
    Attack(attack::Options),
    Assign(assign::Options),
    Grade(grade::Options),
    Play(play::Play),
    Serve(serve::Serve),
    /// Send lines of the scenario language to a running `ringscope serve`.
    Tell(serve::Tell),
    /// Check that a server responds.
    Health(serve::Address),
    Shake(shake::Options),
    /// Print the version.
    Version,
    Completions(man::Completions),
    Man(man::Options),
}

/// Runs a command line, whose first word is the program, and returns its exit code. If the words are not
/// valid, it ends the process.
pub fn run(words: &[OsString], page: IncludedPage) -> ExitCode {
    serve::page::include(page);
    match arguments(words).command {
        Command::Run { file, check, leaving } => exit(run_file(&file, check, &leaving), 2),
        Command::Import(options) => exit(import::run(&options), 2),
        Command::Campaign(options) => campaign::campaign(&options),
        Command::Find(options) => exit(find::run(&options), 2),
        Command::Compare(options) => exit(compare::run(&options), 2),
        Command::Staleness(options) => exit(staleness::run(&options), 2),
        Command::Check(options) => check::run(&options),
        Command::Lesson(options) => lesson::lesson(&options),
        Command::Exercise(options) => exit(exercise::run(&options), 2),
        Command::Attack(options) => exit(attack::run(&options), 2),
        Command::Assign(options) => exit(assign::run(&options), 1),
        Command::Grade(options) => exit(grade::run(&options), 1),
        Command::Play(options) => exit(play::run(&options), 1),
        Command::Serve(options) => exit(serve::run(&options), 1),
        Command::Tell(options) => exit(options.send(), 2),
        Command::Health(address) => exit(serve::health(&address), 1),
        Command::Shake(options) => exit(shake::run(&options), 2),
        Command::Version => {
            out!("{}", Arguments::command().render_version());
            ExitCode::SUCCESS
        }
        Command::Completions(options) => man::print(&options, Arguments::command()),
        Command::Man(options) => exit(man::write(&options, Arguments::command()), 2),
    }
}

/// Reads the arguments, or ends the program with a message.
fn arguments(words: &[OsString]) -> Arguments {
    let matches = help::grouped(Arguments::command()).try_get_matches_from(words);
    matches.and_then(|it| Arguments::from_arg_matches(&it)).unwrap_or_else(|error| {
        let words = words.iter().map(|word| word.to_string_lossy().into_owned());
        let advice: Vec<String> =
            serve::advice_on_local_flags(words.take_while(|it| it != "--")).collect();
        if advice.is_empty() || !error.use_stderr() {
            error.exit();
        }
        advice.iter().for_each(|line| notice!("{line}"));
        std::process::exit(2)
    })
}

/// Returns the exit code of a command. An error is printed, and its code is `error_code`.
fn exit(result: Result<impl Termination>, error_code: u8) -> ExitCode {
    let result = result.inspect_err(|error| notice!("{error}"));
    result.map_or(ExitCode::from(error_code), Termination::report)
}

fn run_file(file: &Path, check: bool, leaving: &files::Leaving) -> Result<ExitCode> {
    let text = with_end(reading::read_text(file).map_err(|error| cannot("read", file, error))?);
    let typed = match typed_script(&text) {
        Cow::Owned(typed) => Some(typed),
        Cow::Borrowed(_) => None,
    };
    // A second copy of the text is only kept where the output may have to equal it.
    let (script, other) = match typed {
        Some(typed) => (typed, check.then_some(text)),
        None => (text, None),
    };
    // The process ends after this, and freeing a long run piece by piece takes a tenth of its time.
    let mut session = std::mem::ManuallyDrop::new(Session::printing());
    match session.print_script(&script) {
        Ok(printout) => {
            printout.pieces().for_each(|piece| out!("{piece}"));
            leaving.write(&session)?;
            // Expected output may have curly quotes, for example in the key of an item.
            let is_other = || other.is_some_and(|text| printout.is(&text));
            if check && !printout.is(&script) && !is_other() {
                notice!("the output differs from what {} expects", file.display());
                return Ok(ExitCode::FAILURE);
            }
            Ok(ExitCode::SUCCESS)
        }
        Err(error) => {
            match reading::advice(file, &script, "run").filter(|_| session.world().is_none()) {
                Some(advice) => notice!("{advice}"),
                None => notice!("{}: {error}", file.display()),
            }
            Ok(ExitCode::FAILURE)
        }
    }
}

/// Adds the line that ends a block of commands, if a script has no such line.
fn with_end(mut script: String) -> String {
    if !script.lines().any(|line| line.trim_end() == "---") {
        script.truncate(script.trim_end().len());
        script.push_str("\n---\n");
    }
    script
}
