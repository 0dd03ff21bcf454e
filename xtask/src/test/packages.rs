//! The steps that install Ringscope outside the repository as its users do, and run their main jobs.
//!
//! | user | from a built package | from a git URL | tests in `tests/packages` |
//! |---|---|---|---|
//! | lecturer | `site` | `site-git` | `site.mjs` |
//! | web developer | `npm` | `npm-git` | `npm.mjs` |
//! | application developer | `archive` | `install` | `program.mjs`, `archive.mjs` |
//! | author of a test suite | `suites` | `pip-git` | `suites.mjs` |
//! | user of Windows | `windows` | | `windows.mjs` |
//! | Rust developer | | `crates` | the examples of the crates |
//! | CI | | `docker` | `docker.mjs` |
//!
//! A git URL has the last commit, without uncommitted changes.

use super::outside::Outside;
use super::skipped::Skipped;
use crate::package::Packages;
use crate::project::{Project, copy, probe, run};
use crate::{e2e, hosts, setup};
use anyhow::{Context, Result, ensure};
use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

pub fn site(project: &Project) -> Result<()> {
    let outside = Outside::new(project)?;
    let zip = project.at(&format!("target/package/ringscope-site-{}.zip", project.version()?));
    run(outside
        .command("python3")
        .args(["-m", "zipfile", "--extract"])
        .arg(built(&zip)?)
        .arg("."))?;
    test(project, e2e::node(project, &outside.at("ringscope"))?, "site.mjs")
}

pub fn site_from_git(project: &Project) -> Result<()> {
    let outside = Outside::new(project)?;
    outside.clone_repository(project)?;
    run(outside.command("cargo").args(["xtask", "dist"]).current_dir(outside.at("repository")))?;
    test(project, e2e::node(project, &outside.at("repository/dist"))?, "site.mjs")
}

pub fn npm(project: &Project) -> Result<()> {
    let file = Packages::of(project)?.npm;
    use_from_npm(project, &Outside::new(project)?, built(&file)?.as_os_str())
}

pub fn npm_from_git(project: &Project) -> Result<()> {
    let outside = Outside::new(project)?;
    let url = format!("git+{}", outside.clone_repository(project)?);
    use_from_npm(project, &outside, url.as_ref())
}

/// Installs the package into a copy of `tests/packages/app`, and tests that application.
fn use_from_npm(project: &Project, outside: &Outside, package: &OsStr) -> Result<()> {
    let app = outside.at("app");
    copy(&project.at("tests/packages/app"), &app)?;
    let mut install = outside.command("npm");
    // npm 12 refuses a git URL without this setting. Versions that do not know it ignore the variable.
    install.env("npm_config_allow_git", "all");
    run(install.args(["install", "--no-audit", "--no-fund"]).arg(package).current_dir(&app))?;
    test(project, e2e::node(project, &app)?, "npm.mjs")
}

pub fn archive(project: &Project) -> Result<()> {
    let outside = Outside::new(project)?;
    let mut node = project.command("node");
    node.env("RINGSCOPE_ARCHIVE", built(&Packages::of(project)?.archive)?);
    test(project, node, "archive.mjs")?;
    use_program(project, &unpack(project, &outside)?.join("bin/ringscope"))
}

pub fn install(project: &Project) -> Result<()> {
    let outside = Outside::new(project)?;
    let url = outside.clone_repository(project)?;
    run(outside.command("cargo").args(["install", "--git", &url, "ringscope", "--root", "."]))?;
    let programs = hosts::files(&outside.at("bin"))?;
    ensure!(programs == [Path::new("ringscope")], "it installs {programs:?}, not one program");
    use_program(project, &outside.at("bin/ringscope"))
}

pub fn suites(project: &Project) -> Result<()> {
    let mut node = project.command("node");
    node.env("RINGSCOPE_PACKAGES", Packages::of(project)?.folder);
    test(project, node, "suites.mjs")
}

pub fn pip_from_git(project: &Project) -> Result<()> {
    let outside = Outside::new(project)?;
    let url = format!("git+{}", outside.clone_repository(project)?);
    run(outside.command("python3").args(["-m", "venv", "venv"]))?;
    run(outside.command(outside.at("venv/bin/pip")).args(["install", &url]))?;
    use_program(project, &outside.at("venv/bin/ringscope"))
}

/// Builds the program for Windows as the tests build it for this system, and runs it under Wine.
pub fn windows(project: &Project) -> Result<()> {
    const TARGET: &str = "x86_64-pc-windows-gnu";
    setup::wine(project)?;
    setup::rust_target(project, TARGET)?;
    run(&mut project.cargo(["build", "--package=ringscope", "--target", TARGET]))?;
    let mut node = project.command("node");
    node.env("RINGSCOPE", project.target()?.join(TARGET).join("debug/ringscope.exe"));
    test(project, node, "windows.mjs")
}

fn use_program(project: &Project, program: &Path) -> Result<()> {
    let mut node = project.command("node");
    node.env("RINGSCOPE", program).envs(setup::browsers());
    test(project, node, "program.mjs")?;
    super::steps::pytest(project, program, "tests/clients/test_shake.py")
}

/// Adds all library crates to a new package, and runs their examples as its programs. Each example
/// checks its own result.
pub fn crates(project: &Project) -> Result<()> {
    let outside = Outside::new(project)?;
    let url = outside.clone_repository(project)?;
    run(outside.command("cargo").args(["new", "--vcs=none", "app"]))?;
    let cargo = |arguments: &[&str]| {
        run(outside.command("cargo").args(arguments).current_dir(outside.at("app")))
    };
    cargo(&["add", "--quiet", "--git", &url, "ringscope"])?;
    copy(&project.at("tests/packages/reexports.rs"), &outside.at("app/src/main.rs"))?;
    let mut programs = vec![PathBuf::from("app")];
    for member in fs::read_dir(outside.at("repository/crates")).context("reading crates")? {
        let member = member?;
        let name = format!("ringscope-{}", member.file_name().display());
        cargo(&["add", "--quiet", "--git", &url, &name])?;
        let examples = member.path().join("examples");
        programs.extend(hosts::files(&examples).with_context(|| format!("{name} has no example"))?);
        copy(&examples, &outside.at("app/src/bin"))?;
    }
    for program in programs {
        cargo(&["run", "--bin", &program.with_extension("").to_string_lossy()])?;
    }
    Ok(())
}

pub fn docker(project: &Project) -> Result<()> {
    // `docker --version` also succeeds without an engine.
    let version = ["version", "--format", "{{.Server.Version}}"];
    if probe(project.command("docker").args(version)).is_some() {
        return test(project, project.command("node"), "docker.mjs");
    }
    run(&mut project.cargo(["test", "--test=native", "dockerfile::"]))?;
    Err(Skipped("no Docker engine answers, so the Dockerfile was only read").into())
}

fn built(package: &Path) -> Result<&Path> {
    ensure!(package.is_file(), "no {}: build it first by `cargo xtask package`", package.display());
    Ok(package)
}

/// Unpacks the release archive with the system's `tar`, and returns its folder.
fn unpack(project: &Project, outside: &Outside) -> Result<PathBuf> {
    let Packages { archive, name, .. } = Packages::of(project)?;
    run(outside.command("tar").arg("-xzf").arg(built(&archive)?))?;
    Ok(outside.at(&name))
}

/// Runs a file of `tests/packages`.
fn test(project: &Project, mut node: Command, file: &str) -> Result<()> {
    node.args(["--test", "--test-force-exit"]);
    run(node.arg(project.at("tests/packages").join(file)))
}
