//! The start of `cargo xtask`: says how long a first build of the page takes, and then compiles and
//! runs the package `xtask`. That package could say it only after its own compilation, which takes
//! minutes on a slow machine.

use std::env;
use std::process::{Command, ExitCode};

fn main() -> ExitCode {
    let arguments: Vec<_> = env::args_os().skip(1).collect();
    let words: Vec<_> = arguments.iter().filter_map(|it| it.to_str()).collect();
    if let Some(minutes) = minutes_for(&words) {
        eprintln!(
            "Building the page. The first build takes {minutes} minutes on two cores, and less on more.\n\
             ── Compiling the build tool"
        );
    }
    let mut cargo = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    cargo.args(["run", "--profile=quick", "--package=xtask", "--"]).args(arguments);
    run(cargo).unwrap_or_else(|error| {
        eprintln!("error: cannot start cargo: {error}");
        ExitCode::FAILURE
    })
}

/// Returns the time of a first build, if the command builds the page. Each range includes machines
/// half and twice as fast as that of `docs/performance.md`.
fn minutes_for(words: &[&str]) -> Option<&'static str> {
    let has = |option| words.contains(&option);
    match *words.first()? {
        _ if has("--help") || has("-h") => None,
        "play" if has("--release") => Some("7 to 30"),
        "dist" if !has("--quick") => Some("7 to 30"),
        "play" | "dist" => Some("3 to 12"),
        _ => None,
    }
}

/// Replaces this process, so that a signal for it reaches `xtask`.
#[cfg(unix)]
fn run(mut cargo: Command) -> std::io::Result<ExitCode> {
    Err(std::os::unix::process::CommandExt::exec(&mut cargo))
}

#[cfg(not(unix))]
fn run(mut cargo: Command) -> std::io::Result<ExitCode> {
    Ok(if cargo.status()?.success() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_announces_the_build_that_it_makes() {
        let [quick, published] = [["play"], ["dist"]].map(|it| minutes_for(&it).unwrap());
        assert_ne!(quick, published);
        assert_eq!(minutes_for(&["dist", "--quick"]), Some(quick));
        assert_eq!(minutes_for(&["play", "--port", "80", "--release"]), Some(published));
        for words in [&["play", "--help"][..], &["tidy"], &[]] {
            assert_eq!(minutes_for(words), None);
        }
    }

    #[test]
    fn the_readme_has_the_same_range() {
        let range = format!("{} minutes", minutes_for(&["play"]).unwrap());
        assert!(include_str!("../../../README.md").contains(&range));
    }
}
