//! `ringscope completions`: prints the script with which a shell completes commands and options.

use std::process::ExitCode;

use clap::{Args, Command};
use clap_complete::{Shell, generate};

/// Print the completion script for a shell.
#[derive(Args)]
pub struct Options {
    /// The shell that loads the script.
    shell: Shell,
}

pub fn print(options: &Options, mut program: Command) -> ExitCode {
    // `generate` panics if it cannot write, so it writes into memory.
    let mut script = Vec::new();
    let name = program.get_name().to_owned();
    generate(options.shell, &mut program, name, &mut script);
    out!("{}", String::from_utf8_lossy(&script));
    ExitCode::SUCCESS
}
