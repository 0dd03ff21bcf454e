//! Paths of the repository and the cache folder, and functions that run programs.
//!
//! Tools are installed into a cache folder of the user, not into the repository, so that a fresh
//! clone on the same machine need not install them again. Commands get that folder at the front of
//! their `PATH`; nothing is written to a shell profile.

use crate::oldest_browsers;
use anyhow::{Context, Result, ensure};
use serde_json::Value;
use std::env;
use std::ffi::{OsStr, OsString};
use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};

pub const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// The repository and the user's cache folder.
#[derive(Clone)]
pub struct Project {
    pub root: PathBuf,
    pub cache: PathBuf,
    /// The folder with npm's packages.
    pub packages: PathBuf,
}

impl Project {
    /// Finds both from the environment that `cargo xtask` runs in.
    pub fn locate() -> Result<Project> {
        // Read at run time: a target folder may be shared between checkouts, so a path that was
        // compiled in could be that of another one.
        let member = env::var_os("CARGO_MANIFEST_DIR")
            .context("CARGO_MANIFEST_DIR is not set: start this program with `cargo xtask`")?;
        let root = Path::new(&member).parent().context("xtask has no parent folder")?.to_owned();
        let packages = root.join("node_modules");
        Ok(Project { root, packages, cache: cache_folder(|name| env::var_os(name))? })
    }

    /// The folder that `cargo install --root` fills.
    pub fn tools(&self) -> PathBuf {
        self.cache.join("tools")
    }

    /// A file or folder of the repository.
    pub fn at(&self, relative: &str) -> PathBuf {
        self.root.join(relative)
    }

    /// The version of all crates and packages.
    pub fn version(&self) -> Result<String> {
        let manifest = fs::read_to_string(self.at("Cargo.toml")).context("reading Cargo.toml")?;
        version(&manifest).map(str::to_owned).context("Cargo.toml names no version")
    }

    /// Cargo's target folder, which settings may have moved out of the repository.
    pub fn target(&self) -> Result<PathBuf> {
        let metadata = output(&mut self.cargo(["metadata", "--no-deps", "--format-version=1"]))?;
        let metadata: Value =
            serde_json::from_str(&metadata).context("reading cargo's metadata")?;
        let target = metadata["target_directory"].as_str();
        target.map(PathBuf::from).context("cargo names no target folder")
    }

    /// Returns a command that runs in the repository and prefers our tools to the system's.
    pub fn command(&self, program: impl AsRef<OsStr>) -> Command {
        let ours = [self.tools().join("bin"), self.packages.join(".bin")];
        let inherited = env::var_os("PATH").unwrap_or_default();
        let path = env::join_paths(ours.into_iter().chain(env::split_paths(&inherited)));
        // `Command` looks only for `npm.exe`, not for `npm.cmd`.
        let found =
            cfg!(windows).then(|| which::which_in(&program, path.as_ref().ok(), &self.root));
        let mut command = Command::new(found.and_then(Result::ok).unwrap_or((&program).into()));
        // Without input, a step that tries to read some fails at once instead of waiting for it.
        command.current_dir(&self.root).stdin(Stdio::null());
        if let Ok(path) = path {
            command.env("PATH", path);
        }
        command
    }

    /// Returns such a command for the bundler. It writes code for the oldest supported browsers, and
    /// finds the packages outside the repository too.
    pub fn esbuild(&self) -> Command {
        let mut command = self.command("esbuild");
        command.env("NODE_PATH", &self.packages).args(oldest_browsers::esbuild_options());
        command
    }

    /// Returns such a command for the cargo that started this program.
    pub fn cargo<I: IntoIterator<Item: AsRef<OsStr>>>(&self, arguments: I) -> Command {
        let mut command = self.command(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
        command.args(arguments);
        command
    }
}

/// Returns the first version in a manifest, which is the workspace's own.
fn version(manifest: &str) -> Option<&str> {
    manifest.lines().find_map(|line| line.strip_prefix("version = \"")?.strip_suffix('"'))
}

/// `$RINGSCOPE_CACHE`, else `ringscope` in `$XDG_CACHE_HOME` or `%LOCALAPPDATA%`, else `~/.cache/ringscope`.
fn cache_folder(variable: impl Fn(&str) -> Option<OsString>) -> Result<PathBuf> {
    let folder = |name: &str| variable(name).filter(|value| !value.is_empty()).map(PathBuf::from);
    if let Some(cache) = folder("RINGSCOPE_CACHE") {
        return Ok(cache);
    }
    if let Some(cache) = folder("XDG_CACHE_HOME").or_else(|| folder("LOCALAPPDATA")) {
        return Ok(cache.join("ringscope"));
    }
    let home =
        folder("HOME").context("no folder for tools: set RINGSCOPE_CACHE to a writable folder")?;
    Ok(home.join(".cache").join("ringscope"))
}

/// Creates a folder, or removes everything in it.
pub fn empty(folder: &Path) -> Result<()> {
    if folder.exists() {
        fs::remove_dir_all(folder).with_context(|| format!("removing {folder:?}"))?;
    }
    fs::create_dir_all(folder).with_context(|| format!("making {folder:?}"))
}

/// Copies a file, or a folder with everything in it.
pub fn copy(from: &Path, to: &Path) -> Result<()> {
    if !from.is_dir() {
        return fs::copy(from, to).map(drop).with_context(|| format!("copying {from:?} to {to:?}"));
    }
    fs::create_dir_all(to).with_context(|| format!("making {to:?}"))?;
    for entry in fs::read_dir(from).with_context(|| format!("reading {from:?}"))? {
        let entry = entry?;
        copy(&entry.path(), &to.join(entry.file_name()))?;
    }
    Ok(())
}

/// Announces a step.
pub fn say(what: &str) {
    eprintln!("── {what}");
}

/// Runs a command. Its output goes to this program's output.
pub fn run(command: &mut Command) -> Result<()> {
    let status = command.status().with_context(|| cannot_start(command))?;
    succeeded(command, status)
}

pub fn succeeded(command: &Command, status: ExitStatus) -> Result<()> {
    ensure!(status.success(), "`{}` failed ({status})", display(command));
    Ok(())
}

/// Runs a preparatory step. All its output goes to this program's error output, so that the
/// standard output holds only the result.
pub fn prepare(command: &mut Command) -> Result<()> {
    run(command.stdout(io::stderr()))
}

/// Like [`prepare`], without the lines of its error output that contain `harmless`.
pub fn prepare_without(harmless: &str, command: &mut Command) -> Result<()> {
    let output = command.stdout(io::stderr()).output().with_context(|| cannot_start(command))?;
    let errors = String::from_utf8_lossy(&output.stderr);
    errors.lines().filter(|line| !line.contains(harmless)).for_each(|line| eprintln!("{line}"));
    succeeded(command, output.status)
}

/// Runs a command and returns its standard output. Its error output goes to this program's.
pub fn output(command: &mut Command) -> Result<String> {
    let output = command.stderr(Stdio::inherit()).output();
    let output = output.with_context(|| cannot_start(command))?;
    succeeded(command, output.status)?;
    String::from_utf8(output.stdout)
        .with_context(|| format!("`{}` printed something that is not UTF-8", display(command)))
}

/// Returns the first line that a program prints, or `None` if the program is missing or fails.
pub fn probe(command: &mut Command) -> Option<String> {
    let output = command.stderr(Stdio::null()).output().ok().filter(|it| it.status.success())?;
    String::from_utf8(output.stdout).ok()?.lines().next().map(|line| line.trim().to_owned())
}

fn cannot_start(command: &Command) -> String {
    format!("cannot start `{}`: is it installed and on PATH?", display(command))
}

/// Returns the command as it would be typed, without the program's folder.
pub fn display(command: &Command) -> String {
    let program = Path::new(command.get_program());
    let program = program.file_name().unwrap_or(program.as_os_str());
    let words = std::iter::once(program).chain(command.get_args());
    words.map(OsStr::to_string_lossy).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cache(variables: &[(&str, &str)]) -> Result<PathBuf> {
        cache_folder(|name| {
            variables.iter().find(|(key, _)| *key == name).map(|(_, value)| value.into())
        })
    }

    #[test]
    fn the_most_specific_cache_folder_wins() {
        let all = [("RINGSCOPE_CACHE", "/a"), ("XDG_CACHE_HOME", "/b"), ("HOME", "/c")];
        assert_eq!(cache(&all).unwrap(), Path::new("/a"));
        assert_eq!(cache(&all[1..]).unwrap(), Path::new("/b/ringscope"));
        assert_eq!(cache(&all[2..]).unwrap(), Path::new("/c/.cache/ringscope"));
        assert!(cache(&[("HOME", "")]).is_err());
    }

    #[test]
    fn the_version_is_the_packages() {
        let manifest =
            "[package]\nname = \"x\"\nversion = \"0.1.0\"\n[dependencies]\nversion = \"2\"";
        assert_eq!(version(manifest), Some("0.1.0"));
    }

    #[test]
    fn a_command_is_shown_as_one_would_type_it() {
        let mut command = Command::new("/usr/bin/cargo");
        command.args(["test", "--workspace"]);
        assert_eq!(display(&command), "cargo test --workspace");
    }
}
