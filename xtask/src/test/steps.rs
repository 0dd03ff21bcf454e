//! The steps of `cargo xtask test`.
//!
//! The steps share as few combinations of profile and target as possible, since each is a build of
//! all dependencies. Lints and documentation share one for each target. All other native steps,
//! except `release`, share the build of `cargo test`.

use super::{lint, packages};
use crate::project::{Project, run as run_command};
use crate::setup::{Browsers, WASM_TARGET};
use crate::{bounded, e2e, page, setup, tidy, trunk};
use anyhow::{Context, Result, bail, ensure};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, UNIX_EPOCH};

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Run {
    Quick,
    Normal,
    Long,
}

/// Steps of one lane run one after the other.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Lane {
    Native,
    /// Mostly builds for wasm32, and browsers.
    Browser,
}

pub struct Step {
    pub name: &'static str,
    /// The subject of its checks, for the log.
    pub what: &'static str,
    pub lane: Lane,
    pub runs: &'static [Run],
    /// A step of the same lane that must have passed before this one.
    pub needs: Option<&'static str>,
    pub run: fn(&Project, &Browsers) -> Result<()>,
}

const EACH_EDIT: &[Run] = &[Run::Quick, Run::Normal];

const fn step(
    name: &'static str,
    what: &'static str,
    lane: Lane,
    runs: &'static [Run],
    run: fn(&Project, &Browsers) -> Result<()>,
) -> Step {
    Step { name, what, lane, runs, needs: None, run }
}

/// Returns a step of the long run that installs from the repository, and builds what it needs.
const fn from_git(
    name: &'static str,
    what: &'static str,
    lane: Lane,
    run: fn(&Project, &Browsers) -> Result<()>,
) -> Step {
    step(name, what, lane, &[Run::Long], run)
}

/// Returns a step of the long run that installs what the step `package` has built.
const fn from_package(
    name: &'static str,
    what: &'static str,
    run: fn(&Project, &Browsers) -> Result<()>,
) -> Step {
    Step { needs: Some("package"), ..step(name, what, Lane::Browser, &[Run::Long], run) }
}

pub const STEPS: &[Step] = &[
    step("fmt", "formatting", Lane::Native, EACH_EDIT, fmt),
    step("clippy", "lints, natively and for wasm32", Lane::Native, EACH_EDIT, clippy),
    step("lint", "lints of JavaScript and Python", Lane::Native, EACH_EDIT, lint::run),
    step("unit", "unit tests and golden scenarios", Lane::Native, &[Run::Quick], unit),
    step("native", "native tests", Lane::Native, &[Run::Normal], native),
    step("clients", "AWS's SDKs against `ringscope serve`", Lane::Native, &[Run::Normal], clients),
    step("release", "the release build of the program", Lane::Native, &[Run::Normal], release),
    step("doc", "documentation and its links", Lane::Native, &[Run::Normal], doc),
    step("tidy", "imports, dependencies, lengths, texts", Lane::Native, EACH_EDIT, check_tidy),
    step("smoke", "the page in one browser", Lane::Browser, &[Run::Quick], smoke),
    step("page", "the release build of the page", Lane::Browser, &[Run::Normal], build_page),
    Step {
        needs: Some("page"),
        ..step("e2e", "the built page in several browsers", Lane::Browser, &[Run::Normal], e2e)
    },
    step("wasm", "tests inside headless Chromium", Lane::Browser, &[Run::Normal], wasm),
    step("native-long", "the slowest native tests", Lane::Native, &[Run::Long], native_long),
    step(
        "campaigns",
        "simulations with faults, over many seeds",
        Lane::Native,
        &[Run::Long],
        campaigns,
    ),
    step("properties", "property tests with new cases", Lane::Native, &[Run::Long], properties),
    step("kills", "a server that is killed repeatedly", Lane::Native, &[Run::Long], kills),
    step("soak", "half an hour of load, faults and kills", Lane::Native, &[Run::Long], soak),
    from_git("install", "the program from `cargo install`", Lane::Native, packages::install),
    from_git("crates", "the crates as dependencies", Lane::Native, packages::crates),
    from_git("docker", "the image of the Dockerfile", Lane::Native, packages::docker),
    step(
        "trunk",
        "equal pages from Trunk and `cargo xtask dist`",
        Lane::Browser,
        &[Run::Long],
        compare_with_trunk,
    ),
    Step {
        needs: Some("trunk"),
        ..step("api", "the published JavaScript API", Lane::Browser, &[Run::Long], api)
    },
    step("e2e-long", "the slowest tests of the page", Lane::Browser, &[Run::Long], e2e_long),
    step("slow", "the page while its parts arrive late", Lane::Browser, &[Run::Long], slow),
    step("package", "the packages of a release", Lane::Browser, &[Run::Long], packages::build),
    from_package("site", "the page from the release archive", packages::site),
    from_package("archive", "the program from the release archive", packages::archive),
    from_package("npm", "the npm package in Node, Vite and a page", packages::npm),
    from_git("site-git", "the page from a fresh clone", Lane::Browser, packages::site_from_git),
    from_git("npm-git", "the npm package from a git URL", Lane::Browser, packages::npm_from_git),
];

fn fmt(project: &Project, _: &Browsers) -> Result<()> {
    run_command(&mut project.cargo(["fmt", "--all", "--check"]))
        .context("`cargo fmt --all` fixes this")
}

fn clippy(project: &Project, _: &Browsers) -> Result<()> {
    let deny = ["--", "-D", "warnings"];
    let native = ["clippy", "--workspace", "--all-targets"];
    run_command(project.cargo(native).args(deny))?;
    let page = ["clippy", "--package=ringscope", "--package=ringscope-js", "--lib", "--bins"];
    run_command(project.cargo(page).args(["--test=browser", "--target", WASM_TARGET]).args(deny))
}

fn doc(project: &Project, _: &Browsers) -> Result<()> {
    for arguments in [&["--workspace"][..], &["--package=ringscope", "--target", WASM_TARGET]] {
        let mut command = project.cargo(["doc", "--no-deps"]);
        run_command(command.args(arguments).env("RUSTDOCFLAGS", "-D warnings"))?;
    }
    Ok(())
}

fn unit(project: &Project, _: &Browsers) -> Result<()> {
    // The lab's tests are campaigns.
    let unit =
        ["test", "--workspace", "--exclude=ringscope-lab", "--lib", "--bins", "--no-fail-fast"];
    run_command(&mut project.cargo(unit))?;
    run_command(&mut project.cargo(["test", "--workspace", "--test=native", "scenarios::"]))
}

fn native(project: &Project, _: &Browsers) -> Result<()> {
    run_command(&mut project.cargo(["test", "--workspace", "--no-fail-fast"]))
}

fn native_long(project: &Project, _: &Browsers) -> Result<()> {
    run_command(&mut project.cargo([
        "test",
        "--workspace",
        "--tests",
        "--no-fail-fast",
        "--",
        "--ignored",
    ]))
}

/// Runs `tests/browser.rs`. The other files in `tests` are native.
fn wasm(project: &Project, browsers: &Browsers) -> Result<()> {
    let mut command = project.cargo(["test", "--package=ringscope", "--test=browser"]);
    let runner = project.tools().join("bin/wasm-bindgen-test-runner");
    command.args(["--target", WASM_TARGET]);
    command.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", runner);
    command.env("CHROMEDRIVER", &browsers.driver);
    // In a browser, even if a test file does not request one: otherwise it would run in Node.
    command.env("WASM_BINDGEN_USE_BROWSER", "1");
    // Seconds until a stuck browser is given up; generous, for a machine that is busy with other
    // work.
    command.env("WASM_BINDGEN_TEST_TIMEOUT", "300");
    // The test runner itself waits for the browser's driver without a limit.
    bounded::run(&mut command, Duration::from_secs(15 * 60))
}

/// Returns the path of the program in cargo's target folder. `profile` is `debug` or `release`.
fn program(project: &Project, profile: &str) -> Result<PathBuf> {
    Ok(project.target()?.join(profile).join("ringscope"))
}

fn built(project: &Project) -> Result<PathBuf> {
    // With a test among the targets, the features are those of `cargo test`, whose build is reused.
    run_command(&mut project.cargo(["build", "--workspace", "--bin=ringscope", "--test=browser"]))?;
    program(project, "debug")
}

fn released(project: &Project) -> Result<PathBuf> {
    run_command(&mut project.cargo(["build", "--package=ringscope", "--release"]))?;
    program(project, "release")
}

const PROTOCOLS: [&str; 2] = ["quorum", "leader"];
const PYTEST: [&str; 6] = ["-m", "pytest", "-p", "no:cacheprovider", "-n", "2"];

/// Tests the endpoint with unmodified AWS SDKs, in JavaScript and in Python.
fn clients(project: &Project, _: &Browsers) -> Result<()> {
    let (program, python) = (built(project)?, setup::python(project)?);
    for replication in PROTOCOLS {
        let run = |command: &mut Command| {
            command.env("PYTHONDONTWRITEBYTECODE", "1").env("RINGSCOPE", &program);
            run_command(command.env("REPLICATION", replication))
                .with_context(|| format!("with REPLICATION={replication}"))
        };
        let files = test_files(project, "tests/clients")?;
        run(project.command("node").args(["--test", "--test-reporter=spec"]).args(files))?;
        for tests in ["session.py", "model.py", "examples.py"] {
            run(project.command(&python).arg(project.at("tests/clients").join(tests)))?;
        }
        // `shake` starts a server of its own, which has quorums.
        let once = (replication == "leader").then_some("--ignore=tests/clients/test_shake.py");
        run(project.command(&python).args(PYTEST).arg("tests/clients").args(once))?;
    }
    Ok(())
}

pub(super) fn pytest(project: &Project, program: &Path, tests: &str) -> Result<()> {
    let mut pytest = project.command(setup::python(project)?);
    pytest.env("PYTHONDONTWRITEBYTECODE", "1").env("RINGSCOPE", program);
    run_command(pytest.args(PYTEST).arg(tests))
}

/// Checks that the release build prints the same as the debug build: an optimiser once changed the
/// meaning of a comparison.
fn release(project: &Project, _: &Browsers) -> Result<()> {
    let (released, built) = (released(project)?, built(project)?);
    let mut count = 0;
    for folder in ["tests/scenarios", "tests/regressions"] {
        for file in files(project, folder)? {
            let print = |program: &Path| project.command(program).arg("run").arg(&file).output();
            let (one, other) = (print(&released)?, print(&built)?);
            let is_same = one.status == other.status && one.stdout == other.stdout;
            ensure!(is_same, "{} prints something else in the release build", file.display());
            count += 1;
        }
    }
    println!("{count} scenarios print the same in the release build");
    run_command(project.command(&released).args(["campaign", "--seeds", "0..500"]))
}

fn build_page(project: &Project, _: &Browsers) -> Result<()> {
    page::build_for_tests(project)
}

fn e2e(project: &Project, browsers: &Browsers) -> Result<()> {
    run_command(&mut e2e_command(project, browsers, &test_files(project, "tests/e2e")?)?)
}

fn e2e_long(project: &Project, browsers: &Browsers) -> Result<()> {
    build_page(project, browsers)?;
    let mut node = e2e_command(project, browsers, &[])?;
    node.env("RINGSCOPE_LONG", "1").arg(r"--test-name-pattern=\[long\]$");
    run_command(node.args(test_files(project, "tests/e2e")?))
}

/// Finds what works only if the parts of the page load at once: in the page, and in its tests.
fn slow(project: &Project, browsers: &Browsers) -> Result<()> {
    build_page(project, browsers)?;
    let mut node = e2e_command(project, browsers, &test_files(project, "tests/e2e")?)?;
    run_command(node.env("RINGSCOPE_SLOW", "1").env("RINGSCOPE_LONG", "1"))
}

fn smoke(project: &Project, browsers: &Browsers) -> Result<()> {
    page::build(project, page::Build::Quick)?;
    run_command(&mut e2e_command(project, browsers, &[project.at("tests/e2e/smoke.test.mjs")])?)
}

/// Returns the command that runs end-to-end tests on the page that was built last.
fn e2e_command(project: &Project, browsers: &Browsers, files: &[PathBuf]) -> Result<Command> {
    let mut node = e2e::node(project, browsers, &project.at("dist"))?;
    // Some tests start a server and its clients, and watch its cluster in the page.
    node.env("RINGSCOPE", built(project)?).env("PYTHON", setup::python(project)?);
    node.env("SCORM_SCHEMAS", setup::scorm_schemas(project)?);
    // Two files at once, because pages often wait for their frames, and tests for their page. The
    // tests end even if a browser does not close.
    node.args(["--test", "--test-reporter=spec", "--test-concurrency=2", "--test-force-exit"]);
    node.args(files);
    Ok(node)
}

fn check_tidy(project: &Project, _: &Browsers) -> Result<()> {
    tidy::run(project)
}

/// Runs campaigns over many seeds. The options change what a seed generates, so each round checks
/// other runs.
fn campaigns(project: &Project, _: &Browsers) -> Result<()> {
    let program = released(project)?;
    let out = project.at("target/test/campaigns");
    for options in
        ["", "--backups 100", "--transfers 100", "--changes 100 --faults 8", "--replication leader"]
    {
        let mut command = project.command(&program);
        command.args(["campaign", "--seeds", "10000..30000", "--out"]).arg(&out);
        run_command(command.args(options.split_whitespace()))?;
    }
    Ok(())
}

/// Runs the property tests with another seed than the fixed one of `.cargo/config.toml`.
fn properties(project: &Project, _: &Browsers) -> Result<()> {
    let seed = UNIX_EPOCH.elapsed()?.as_secs().to_string();
    for targets in [&["--lib"][..], &["--test", "native", "properties"]] {
        let mut command = project.cargo(["test", "--workspace"]);
        run_command(command.args(targets).env("PROPTEST_RNG_SEED", &seed))
            .with_context(|| format!("with PROPTEST_RNG_SEED={seed}"))?;
    }
    Ok(())
}

fn kills(project: &Project, _: &Browsers) -> Result<()> {
    let program = released(project)?;
    PROTOCOLS.iter().try_for_each(|replication| {
        let mut node = project.command("node");
        node.env("RINGSCOPE", &program).env("REPLICATION", replication);
        run_command(node.arg(project.at("tests/clients/kills.mjs")))
    })
}

fn soak(project: &Project, _: &Browsers) -> Result<()> {
    let program = released(project)?;
    let mut node = project.command("node");
    run_command(node.arg(project.at("tests/clients/soak.mjs")).env("RINGSCOPE", program))
}

fn compare_with_trunk(project: &Project, _: &Browsers) -> Result<()> {
    trunk::compare(project)
}

fn api(project: &Project, browsers: &Browsers) -> Result<()> {
    run_command(&mut e2e_command(project, browsers, &[project.at("tests/e2e/api.test.mjs")])?)
}

/// Returns the test files of a folder. Node 20 does not expand patterns itself.
fn test_files(project: &Project, folder: &str) -> Result<Vec<PathBuf>> {
    let mut files = files(project, folder)?;
    files.retain(|file| file.to_string_lossy().ends_with(".test.mjs"));
    if files.is_empty() {
        bail!("there are no tests in {folder}");
    }
    Ok(files)
}

fn files(project: &Project, folder: &str) -> Result<Vec<PathBuf>> {
    let entries = fs::read_dir(project.at(folder)).with_context(|| format!("reading {folder}"))?;
    let mut files = entries.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
    files.sort();
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_step_needs_only_what_its_lane_runs_before_it() {
        for (index, step) in STEPS.iter().enumerate() {
            let is_before = |name| {
                STEPS[..index].iter().any(|other| other.name == name && other.lane == step.lane)
            };
            assert!(step.needs.is_none_or(is_before), "{}", step.name);
        }
    }
}
