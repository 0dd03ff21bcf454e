//! `ringscope man` and `ringscope completions`: the texts of `--help` as man pages, and for a shell.

use std::fs;
use std::path::PathBuf;
use std::process::ExitCode;

use clap::{Args, Command};
use clap_complete::{Shell, generate};

use super::output::cannot;
use ringscope_engine::base::Result;

/// Write the man pages into a folder: one for the program, and one for each command.
#[derive(Args)]
pub struct Options {
    /// The folder, such as ~/.local/share/man/man1. It is created if it does not exist.
    folder: PathBuf,
}

pub fn write(Options { folder }: &Options, program: Command) -> Result<()> {
    let failed = |error| cannot("write into", folder, error);
    fs::create_dir_all(folder).map_err(failed)?;
    clap_mangen::generate_to(program, folder).map_err(failed)
}

/// Print the completion script for a shell.
#[derive(Args)]
pub struct Completions {
    /// The shell that loads the script.
    shell: Shell,
}

pub fn print(options: &Completions, mut program: Command) -> ExitCode {
    // `generate` panics if it cannot write, so it writes into memory.
    let mut script = Vec::new();
    let name = program.get_name().to_owned();
    generate(options.shell, &mut program, name, &mut script);
    out!("{}", String::from_utf8_lossy(&script));
    ExitCode::SUCCESS
}
