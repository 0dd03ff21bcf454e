//! The steps of `cargo xtask test`.
//!
//! Each combination of profile, target and features is a build of all dependencies, so the steps
//! share as few as possible. The normal run compiles the engine three times: for `cargo test`, for
//! its own unit tests, and for the page of `play`, whose build also serves the JavaScript API and
//! the test in wasm32. Lints and documentation share one analysis for each target.

use super::{lint, packages};
use crate::page::Build;
use crate::project::{Project, WASM_TARGET, empty, run as run_command};
use crate::{bounded, e2e, package, page, setup, tidy, trunk};
use Lane::{Browser, Native};
use anyhow::{Context, Result, bail, ensure};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, UNIX_EPOCH};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd)]
pub enum Run {
    Quick,
    Normal,
    Published,
    Long,
    Packages,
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
    pub run: fn(&Project) -> Result<()>,
}

const EACH_EDIT: &[Run] = &[Run::Quick, Run::Normal];
const QUICK: &[Run] = &[Run::Quick];
const NORMAL: &[Run] = &[Run::Normal];
const PUBLISHED: &[Run] = &[Run::Published];
const LONG: &[Run] = &[Run::Long];
const PACKAGES: &[Run] = &[Run::Packages];

const fn step(
    name: &'static str,
    what: &'static str,
    lane: Lane,
    runs: &'static [Run],
    run: fn(&Project) -> Result<()>,
) -> Step {
    Step { name, what, lane, runs, needs: None, run }
}

impl Step {
    const fn after(self, needed: &'static str) -> Step {
        Step { needs: Some(needed), ..self }
    }
}

pub const STEPS: &[Step] = &[
    step("fmt", "formatting", Native, EACH_EDIT, fmt),
    step("unit", "unit tests and golden scenarios", Native, QUICK, unit),
    // It often waits, so it runs early, while the other lane has work for both cores.
    step("clients", "AWS's SDKs against `ringscope serve`", Native, NORMAL, clients),
    step("native", "native tests", Native, NORMAL, native),
    step("lint", "lints of JavaScript and Python", Browser, EACH_EDIT, lint::run),
    step("tidy", "imports, dependencies, lengths, texts", Browser, EACH_EDIT, tidy::run),
    step("page", "the page of `play`", Browser, EACH_EDIT, build_page),
    step("smoke", "a first visit of that page", Browser, QUICK, smoke).after("page"),
    step("wasm", "determinism in wasm32", Browser, NORMAL, wasm),
    step("e2e", "each feature's main way in Chromium", Browser, NORMAL, e2e).after("page"),
    step("clippy", "lints, natively and for wasm32", Browser, EACH_EDIT, clippy),
    step("doc", "documentation and its links", Native, PUBLISHED, doc),
    step("systems", "lints of the code for Windows and macOS", Native, PUBLISHED, systems),
    // Not first: cargo would let the JavaScript API of `dist` wait for it, and so all browser tests.
    step("release", "the release build of the program", Native, PUBLISHED, release),
    step("dist", "the published page", Browser, PUBLISHED, dist),
    step("e2e-all", "that page in three browsers", Browser, PUBLISHED, e2e_all).after("dist"),
    // It often waits, so it runs while the other lane builds. The campaigns fill both cores at the end.
    step("soak", "thirty rounds of load, faults and kills", Native, LONG, soak),
    step("kills", "a server that is killed repeatedly", Native, LONG, kills),
    step("native-long", "the slowest native tests", Native, LONG, native_long),
    step("properties", "property tests with new cases", Native, LONG, properties),
    step("campaigns", "simulations with faults, over many seeds", Native, LONG, campaigns),
    step("e2e-long", "the slowest tests of the page", Browser, LONG, e2e_long),
    step("openedx", "homework in Open edX's SCORM player", Browser, LONG, openedx),
    step("slow", "the page while its parts arrive late", Browser, LONG, slow),
    step("trunk", "equal pages from Trunk and `cargo xtask dist`", Browser, LONG, trunk::compare),
    step("frameworks", "`shake` with Jest, Vitest and moto", Browser, LONG, frameworks),
    step("install", "the program from `cargo install`", Native, PACKAGES, packages::install),
    step("pip-git", "the wheel from a git URL", Native, PACKAGES, packages::pip_from_git),
    step("windows", "the program for Windows, under Wine", Native, PACKAGES, packages::windows),
    step("crates", "the crates as dependencies", Native, PACKAGES, packages::crates),
    step("docker", "the image of the Dockerfile", Native, PACKAGES, packages::docker),
    step("package", "the packages of a release", Browser, PACKAGES, |it| package::run(it, false)),
    step(
        "suites",
        "test suites with pip's and npm's packages",
        Browser,
        PACKAGES,
        packages::suites,
    )
    .after("package"),
    step("site", "the site's zip file", Browser, PACKAGES, packages::site).after("package"),
    step("archive", "the archive's program", Browser, PACKAGES, packages::archive).after("package"),
    step("npm", "the npm package", Browser, PACKAGES, packages::npm).after("package"),
    step("site-git", "the page from a fresh clone", Browser, PACKAGES, packages::site_from_git),
    step("npm-git", "the npm package from a git URL", Browser, PACKAGES, packages::npm_from_git),
];

/// The folder of the page that the steps `smoke` and `e2e` test.
const QUICK_PAGE: &str = "target/test/page";

/// The packages of the native tests. The tests of xtask are apart, because they can reuse its build.
const PRODUCT: [&str; 2] = ["--workspace", "--exclude=xtask"];

fn fmt(project: &Project) -> Result<()> {
    run_command(&mut project.cargo(["fmt", "--all", "--check"]))
        .context("`cargo fmt --all` fixes this")
}

fn clippy(project: &Project) -> Result<()> {
    let deny = ["--", "-D", "warnings"];
    let native = ["clippy", "--workspace", "--all-targets"];
    run_command(project.cargo(native).args(deny))?;
    // No virtual time may stand in the place of a date: see `base/date.rs` in the engine.
    let dates = ["check", "--package=ringscope", "--features=ringscope-engine/distinct-dates"];
    run_command(&mut project.cargo(dates))?;
    let page = ["clippy", "--package=ringscope", "--package=ringscope-js", "--lib", "--bins"];
    run_command(project.cargo(page).args(["--test=browser", "--target", WASM_TARGET]).args(deny))
}

/// Needs no linker, and so no tools of those systems.
fn systems(project: &Project) -> Result<()> {
    let mut clippy = project.cargo(["clippy", "--package=ringscope", "--package=xtask"]);
    for target in ["x86_64-pc-windows-msvc", "aarch64-apple-darwin"] {
        setup::rust_target(project, target)?;
        clippy.args(["--target", target]);
    }
    run_command(clippy.args(["--", "-D", "warnings"]))
}

fn doc(project: &Project) -> Result<()> {
    for arguments in [&["--workspace"][..], &["--package=ringscope", "--target", WASM_TARGET]] {
        let mut command = project.cargo(["doc", "--no-deps"]);
        run_command(command.args(arguments).env("RUSTDOCFLAGS", "-D warnings"))?;
    }
    Ok(())
}

fn cargo_test(project: &Project, arguments: &[&str]) -> Command {
    let mut command = project.cargo(["test", "--no-fail-fast"]);
    command.args(PRODUCT).args(arguments);
    command
}

fn test_xtask(project: &Project) -> Result<()> {
    run_command(&mut project.cargo(["test", "--profile=quick", "--package=xtask"]))
}

fn unit(project: &Project) -> Result<()> {
    // The lab's tests are campaigns.
    run_command(&mut cargo_test(project, &["--exclude=ringscope-lab", "--lib", "--bins"]))?;
    run_command(&mut cargo_test(project, &["--test=native", "scenarios::"]))?;
    test_xtask(project)
}

fn native(project: &Project) -> Result<()> {
    run_command(&mut cargo_test(project, &[])).and(test_xtask(project))
}

fn native_long(project: &Project) -> Result<()> {
    run_command(&mut cargo_test(project, &["--tests", "--", "--ignored"]))
}

/// Runs `tests/browser.rs`. The other files in `tests` are native.
fn wasm(project: &Project) -> Result<()> {
    let mut command = project.cargo(["test"]);
    command.args(page::QUICK).envs(setup::browsers());
    command.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", setup::test_runner(project)?);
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
    run_command(project.cargo(["build", "--bin=ringscope", "--test=browser"]).args(PRODUCT))?;
    program(project, "debug")
}

fn released(project: &Project) -> Result<PathBuf> {
    run_command(&mut project.cargo(["build", "--package=ringscope", "--release"]))?;
    program(project, "release")
}

const PROTOCOLS: [&str; 2] = ["quorum", "leader"];
const PYTEST: [&str; 6] = ["-m", "pytest", "-p", "no:cacheprovider", "-n", "2"];

/// Tests the endpoint with unmodified AWS SDKs, in JavaScript and in Python.
fn clients(project: &Project) -> Result<()> {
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
        // `shake` and the plugin start servers of their own, which have quorums.
        let own = ["--ignore-glob=*/test_shake*.py", "--ignore=tests/clients/test_plugin.py"];
        let once = own.iter().filter(|_| replication == "leader");
        run(project.command(&python).args(PYTEST).arg("tests/clients").args(once))?;
    }
    Ok(())
}

fn frameworks(project: &Project) -> Result<()> {
    pytest(project, &built(project)?, "tests/clients/frameworks.py")
}

pub(super) fn pytest(project: &Project, program: &Path, tests: &str) -> Result<()> {
    let mut pytest = project.command(setup::python(project)?);
    pytest.env("PYTHONDONTWRITEBYTECODE", "1").env("RINGSCOPE", program);
    run_command(pytest.args(PYTEST).arg(tests))
}

/// Checks that the release build prints the same as the debug build: an optimiser once changed the
/// meaning of a comparison.
fn release(project: &Project) -> Result<()> {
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

fn build_page(project: &Project) -> Result<()> {
    let folder = project.at(QUICK_PAGE);
    empty(&folder)?;
    page::build_all_into(project, Build::Quick, &folder)
}

fn dist(project: &Project) -> Result<()> {
    page::build_all(project).map(drop)
}

fn smoke(project: &Project) -> Result<()> {
    run_command(e2e_command(project, QUICK_PAGE)?.arg("tests/e2e/smoke.test.mjs"))
}

fn e2e(project: &Project) -> Result<()> {
    test_page(project, QUICK_PAGE, "main", &[])
}

fn e2e_all(project: &Project) -> Result<()> {
    test_page(project, "dist", "main,published", &[])
}

fn e2e_long(project: &Project) -> Result<()> {
    dist(project)?;
    test_page(project, "dist", "long", &[])
}

fn openedx(project: &Project) -> Result<()> {
    dist(project)?;
    let mut node = e2e_command(project, "dist")?;
    node.env("RINGSCOPE_SIZES", "long").env("OPENEDX_PYTHON", setup::openedx(project)?);
    run_command(node.arg("tests/e2e/openedx.mjs"))
}

/// Finds what works only if the parts of the page load at once: in the page, and in its tests.
fn slow(project: &Project) -> Result<()> {
    dist(project)?;
    test_page(project, "dist", "main,published,long", &[("RINGSCOPE_SLOW", "1")])
}

/// Runs the end-to-end tests of some sizes, which `tests/e2e/support.mjs` explains.
fn test_page(project: &Project, folder: &str, sizes: &str, more: &[(&str, &str)]) -> Result<()> {
    let mut node = e2e_command(project, folder)?;
    node.env("RINGSCOPE_SIZES", sizes).envs(more.iter().copied());
    let mut files = test_files(project, "tests/e2e")?;
    if !sizes.contains("published") {
        // A file starts its browsers even if none of its tests runs.
        let mark = format!("test.{sizes}");
        files.retain(|file| fs::read_to_string(file).is_ok_and(|text| text.contains(&mark)));
    }
    run_command(node.args(files))
}

/// Returns the command that runs end-to-end tests on the page in a folder.
fn e2e_command(project: &Project, folder: &str) -> Result<Command> {
    let mut node = e2e::node(project, &project.at(folder))?;
    // Some tests start a server and its clients, and watch its cluster in the page.
    node.env("RINGSCOPE", built(project)?).env("PYTHON", setup::python(project)?);
    node.env("SCORM_SCHEMAS", setup::scorm_schemas(project)?);
    // Two files at once, because pages often wait for their frames, and tests for their page. The
    // tests end even if a browser does not close.
    node.args(["--test", "--test-reporter=spec", "--test-concurrency=2", "--test-force-exit"]);
    Ok(node)
}

/// Runs campaigns over many seeds. The options change what a seed generates, so each round checks
/// other runs.
fn campaigns(project: &Project) -> Result<()> {
    let program = released(project)?;
    let out = project.at("target/test/campaigns");
    for options in
        ["", "--backups 100", "--transfers 100", "--changes 100 --faults 8", "--replication leader"]
    {
        let mut command = project.command(&program);
        command.args(["campaign", "--seeds", "10000..30000", "--out"]).arg(&out);
        run_command(command.args(options.split_whitespace()))?;
    }
    let endpoint = ["test", "--release", "--package=ringscope-lab", "--test=endpoint", "promises"];
    run_command(project.cargo(endpoint).env("SEEDS", "10000..30000"))
}

/// Runs the property tests with another seed than the fixed one of `.cargo/config.toml`.
fn properties(project: &Project) -> Result<()> {
    let seed = UNIX_EPOCH.elapsed()?.as_secs().to_string();
    for targets in [&["--lib"][..], &["--test", "native", "properties"]] {
        run_command(cargo_test(project, targets).env("PROPTEST_RNG_SEED", &seed))
            .with_context(|| format!("with PROPTEST_RNG_SEED={seed}"))?;
    }
    Ok(())
}

fn kills(project: &Project) -> Result<()> {
    let program = released(project)?;
    PROTOCOLS.iter().try_for_each(|replication| {
        let mut node = project.command("node");
        node.env("RINGSCOPE", &program).env("REPLICATION", replication);
        run_command(node.arg(project.at("tests/clients/kills.mjs")))
    })
}

fn soak(project: &Project) -> Result<()> {
    let program = released(project)?;
    let mut node = project.command("node");
    run_command(node.arg(project.at("tests/clients/soak.mjs")).env("RINGSCOPE", program))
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
