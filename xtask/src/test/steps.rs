//! The commands of each step of `cargo xtask test`. [`super::plan`] lists the steps.
//!
//! Each combination of profile, target and features is a build of all dependencies, so the steps
//! share as few as possible. `.ci/run` optimises the engine three times:
//!
//! | build | also serves |
//! |---|---|
//! | `cargo test` | the server for SDKs and browsers |
//! | the page of `play` | the JavaScript API, and the test in wasm32 |
//! | the published page, the only one with LTO | |
//!
//! Lints and documentation share one analysis for each target.

use crate::page::Build;
use crate::program::{built, optimised};
use crate::project::{Project, WASM_TARGET, copy, empty, run as run_command};
use crate::{bounded, e2e, hosts, page, setup};
use anyhow::{Context, Result, ensure};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, UNIX_EPOCH};

/// The folder of the page that the steps `smoke` and `e2e` test.
const QUICK_PAGE: &str = "target/test/page";
/// The variable for the size of sweeps: `tests/sweep/mod.rs`.
const SWEEPS: &str = "RINGSCOPE_SWEEPS";
/// The only test of the engine that runs in wasm32.
const WASM_TEST: &str = "--test=determinism";
/// Cargo's options for the unit tests of `src/ui`.
const UI_TESTS: [&str; 4] = ["--package=ringscope", "--lib", "--target", WASM_TARGET];
/// Cargo's options for the unit tests of all crates. Those of the engine are in `tests/engine`.
const UNIT_TESTS: [&str; 5] =
    ["--workspace", "--exclude=xtask*", "--exclude=ringscope-engine", "--lib", "--test=engine"];
const ALL_SIZES: &str = "main,published,full,long";

pub fn fmt(project: &Project) -> Result<()> {
    run_command(&mut project.cargo(["fmt", "--all", "--check"]))
        .context("`cargo fmt --all` fixes this")
}

pub fn clippy(project: &Project) -> Result<()> {
    let deny = ["--", "-D", "warnings"];
    let native = ["clippy", "--workspace", "--all-targets"];
    run_command(project.cargo(native).args(deny))?;
    run_command(
        project.cargo(["clippy", "--lib", "--bins", WASM_TEST]).args(page::IN_WASM).args(deny),
    )?;
    run_command(project.cargo(["clippy", "--profile=test"]).args(UI_TESTS).args(deny))
}

/// Needs no linker, and so no tools of those systems.
pub fn systems(project: &Project) -> Result<()> {
    let mut clippy = project.cargo(["clippy", "--package=ringscope", "--package=xtask*"]);
    for target in ["x86_64-pc-windows-msvc", "aarch64-apple-darwin"] {
        setup::rust_target(project, target)?;
        clippy.args(["--target", target]);
    }
    run_command(clippy.args(["--", "-D", "warnings"]))
}

pub fn doc(project: &Project) -> Result<()> {
    for arguments in [&["--workspace"][..], &["--package=ringscope", "--target", WASM_TARGET]] {
        let mut command = project.cargo(["doc", "--no-deps"]);
        run_command(command.args(arguments).env("RUSTDOCFLAGS", "-D warnings"))?;
    }
    Ok(())
}

fn cargo_test(project: &Project, arguments: &[&str]) -> Command {
    let mut command = project.cargo(["test", "--no-fail-fast"]);
    command.args(arguments);
    command
}

/// These tests are apart from `cargo test`, because they can reuse the build of this program.
pub fn xtask(project: &Project) -> Result<()> {
    // One by one, because together they would have other features than when they are run.
    ["xtask", "xtask-start", "xtask-xz"].iter().try_for_each(|package| {
        run_command(&mut project.cargo(["test", "--profile=quick", "--package", package]))
    })
}

pub fn unit(project: &Project) -> Result<()> {
    // The lab's tests are campaigns.
    run_command(cargo_test(project, &UNIT_TESTS).arg("--exclude=ringscope-lab"))?;
    run_command(&mut cargo_test(project, &["--test=native", "scenarios::"]))
}

pub fn native(project: &Project) -> Result<()> {
    run_command(cargo_test(project, &[]).env(SWEEPS, "ci"))
}

/// Runs `cargo test` with all cases of its sweeps.
pub fn sweeps(project: &Project) -> Result<()> {
    run_command(cargo_test(project, &["--tests"]).env(SWEEPS, "whole"))
}

pub fn native_long(project: &Project) -> Result<()> {
    run_command(cargo_test(project, &["--tests", "--", "--ignored"]).env(SWEEPS, "ci"))
}

/// Runs `crates/scenario/tests/determinism` in a browser.
pub fn wasm(project: &Project) -> Result<()> {
    test_in_browser(project, &[&[WASM_TEST][..], &page::IN_WASM].concat())
}

/// Runs the tests of the driver and the widgets in a browser.
pub fn ui(project: &Project) -> Result<()> {
    test_in_browser(project, &UI_TESTS)
}

fn test_in_browser(project: &Project, arguments: &[&str]) -> Result<()> {
    let mut command = project.cargo(["test", "--profile=quick"]);
    command.args(arguments).envs(setup::browsers());
    command.env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", project.at("tests/webdriver.json"));
    command.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", setup::test_runner(project)?);
    // In a browser, even if a test file does not request one: otherwise it would run in Node.
    command.env("WASM_BINDGEN_USE_BROWSER", "1");
    // Seconds until a stuck browser is given up; generous, for a machine that is busy with other
    // work.
    command.env("WASM_BINDGEN_TEST_TIMEOUT", "300");
    // The test runner itself waits for the browser's driver without a limit.
    bounded::run(&mut command, Duration::from_secs(15 * 60))
}

const PROTOCOLS: [&str; 2] = ["quorum", "leader"];
const PYTEST: [&str; 6] = ["-m", "pytest", "-p", "no:cacheprovider", "-n", "2"];

/// Tests the endpoint with unmodified AWS SDKs, in JavaScript and in Python.
pub fn clients(project: &Project) -> Result<()> {
    let (program, python) = (built(project)?, setup::python(project)?);
    for replication in PROTOCOLS {
        let run = |command: &mut Command| {
            command.env("PYTHONDONTWRITEBYTECODE", "1").env("RINGSCOPE", &program);
            run_command(command.env("REPLICATION", replication))
                .with_context(|| format!("with REPLICATION={replication}"))
        };
        run(project.command("node").args(["--test", "tests/clients/*.test.mjs"]))?;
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

pub fn frameworks(project: &Project) -> Result<()> {
    pytest(project, &built(project)?, "tests/clients/frameworks.py")
}

pub fn pytest(project: &Project, program: &Path, tests: &str) -> Result<()> {
    let mut pytest = project.command(setup::python(project)?);
    pytest.env("PYTHONDONTWRITEBYTECODE", "1").env("RINGSCOPE", program);
    run_command(pytest.args(PYTEST).arg(tests))
}

pub fn release(project: &Project) -> Result<()> {
    compare_with_debug(project, "dist")
}

pub fn release_local(project: &Project) -> Result<()> {
    compare_with_debug(project, "release")
}

/// Checks that an optimised build prints the same as the debug build: an optimiser once changed the
/// meaning of a comparison.
fn compare_with_debug(project: &Project, profile: &str) -> Result<()> {
    let (released, built) = (optimised(project, profile)?, built(project)?);
    let mut count = 0;
    for folder in ["tests/scenarios", "tests/regressions"] {
        let folder = project.at(folder);
        for file in hosts::files(&folder)?.into_iter().map(|it| folder.join(it)) {
            let print = |program: &Path| project.command(program).arg("run").arg(&file).output();
            let (one, other) = (print(&released)?, print(&built)?);
            let is_same = one.status == other.status && one.stdout == other.stdout;
            ensure!(is_same, "{} prints something else in the {profile} build", file.display());
            count += 1;
        }
    }
    println!("{count} scenarios print the same in the {profile} build");
    run_command(project.command(&released).args(["campaign", "--seeds", "0..500"]))
}

pub fn build_page(project: &Project) -> Result<()> {
    let folder = project.at(QUICK_PAGE);
    empty(&folder)?;
    page::build_all_into(project, Build::Quick, &folder)
}

pub fn dist(project: &Project) -> Result<()> {
    page::build(project, Build::Release).map(drop)
}

pub fn smoke(project: &Project) -> Result<()> {
    run_command(node_test(project, QUICK_PAGE)?.arg("tests/e2e/smoke.test.mjs"))
}

pub fn e2e(project: &Project) -> Result<()> {
    test_page(project, QUICK_PAGE, "main", &[])
}

pub fn e2e_ci(project: &Project) -> Result<()> {
    test_published(project, "main,published")
}

pub fn e2e_all(project: &Project) -> Result<()> {
    test_published(project, "main,published,full")
}

/// Tests the page in `dist`. If that has no JavaScript API, a copy of it gets the quick build of the API.
fn test_published(project: &Project, sizes: &str) -> Result<()> {
    const COPY: &str = "target/test/published";
    let folder = project.at(COPY);
    empty(&folder)?;
    copy(&project.at("dist"), &folder).context("build the page first, by the step `dist`")?;
    if !folder.join("api").exists() {
        page::build_api(project, Build::Quick, &folder.join("api"))?;
    }
    test_page(project, COPY, sizes, &[])
}

/// Tests the published build of the JavaScript API, beside the quick build of the page.
pub fn api(project: &Project) -> Result<()> {
    const FOLDER: &str = "target/test/api";
    let folder = project.at(FOLDER);
    empty(&folder)?;
    page::build_into(project, Build::Quick, &folder)?;
    page::build_api(project, Build::Release, &folder.join("api"))?;
    let tests = ["tests/e2e/api.test.mjs", "tests/e2e/compatibility.test.mjs"];
    run_command(node_test(project, FOLDER)?.args(tests))
}

pub fn e2e_long(project: &Project) -> Result<()> {
    page::build_all(project)?;
    test_page(project, "dist", "long", &[])
}

pub fn attacks(project: &Project) -> Result<()> {
    page::build_all(project)?;
    let mut node = node_test(project, "dist")?;
    run_command(node.env("RINGSCOPE", built(project)?).arg("tests/e2e/build/attacks.mjs"))
}

pub fn openedx(project: &Project) -> Result<()> {
    page::build_all(project)?;
    let mut node = e2e_command(project, "dist")?;
    node.env("RINGSCOPE_SIZES", "long").env("OPENEDX_PYTHON", setup::openedx(project)?);
    run_command(node.env("RINGSCOPE", built(project)?).arg("tests/e2e/openedx.mjs"))
}

/// Finds what works only if the parts of the page load at once: in the page, and in its tests.
pub fn slow(project: &Project) -> Result<()> {
    page::build_all(project)?;
    test_page(project, "dist", ALL_SIZES, &[("RINGSCOPE_SLOW", "1")])
}

/// Runs the end-to-end tests of some sizes, which `tests/e2e/support.mjs` explains.
fn test_page(project: &Project, folder: &str, sizes: &str, more: &[(&str, &str)]) -> Result<()> {
    let mut node = e2e_command(project, folder)?;
    node.env("RINGSCOPE_SIZES", sizes).envs(more.iter().copied());
    let mut files = files(project, "tests/e2e")?;
    files.retain(|file| file.to_string_lossy().ends_with(".test.mjs"));
    if !sizes.contains("published") {
        // A file starts its browsers even if none of its tests runs.
        let mark = format!("test.{sizes}");
        files.retain(|file| fs::read_to_string(file).is_ok_and(|text| text.contains(&mark)));
    }
    if let Ok(names) = std::env::var("E2E") {
        files =
            names.split(',').map(|it| project.at(&format!("tests/e2e/{it}.test.mjs"))).collect();
        node.env("RINGSCOPE_SIZES", ALL_SIZES);
    }
    if e2e::any_mentions(&files, "RINGSCOPE")? {
        node.env("RINGSCOPE", built(project)?);
    }
    run_command(node.args(files))
}

/// Like [`node_test`], for tests that need more than a browser.
fn e2e_command(project: &Project, folder: &str) -> Result<Command> {
    let mut node = node_test(project, folder)?;
    node.env("PYTHON", setup::python(project)?);
    node.env("SCORM_SCHEMAS", setup::scorm_schemas(project)?);
    Ok(node)
}

/// Returns the command that runs end-to-end tests on the page in a folder.
fn node_test(project: &Project, folder: &str) -> Result<Command> {
    let mut node = e2e::node(project, &project.at(folder))?;
    // Two files at once, because pages often wait for their frames, and tests for their page. The
    // tests end even if a browser does not close.
    node.args(["--test", "--test-concurrency=2", "--test-force-exit"]);
    Ok(node)
}

/// Runs campaigns over many seeds. The options change what a seed generates, so each round checks
/// other runs.
pub fn campaigns(project: &Project) -> Result<()> {
    let program = optimised(project, "dist")?;
    let out = project.at("target/test/campaigns");
    for options in [
        "",
        "--backups 100",
        "--transfers 100",
        "--changes 100 --faults 8",
        "--replication leader",
        "--overload 100",
        "--overload 100 --replication leader",
        "--layouts 100 --changes 70",
        "--layouts 100 --replication leader",
    ] {
        let mut command = project.command(&program);
        command.args(["campaign", "--seeds", "10000..30000", "--out"]).arg(&out);
        run_command(command.args(options.split_whitespace()))?;
    }
    let endpoint = ["test", "--profile=dist", "--package=ringscope-lab", "--test=endpoint"];
    run_command(project.cargo(endpoint).arg("promises").env("SEEDS", "10000..30000"))?;
    run_command(project.cargo(endpoint).arg("work_with").env("SEEDS", "10000..12000"))
}

/// Runs the property tests with another seed than the fixed one of `.cargo/config.toml`.
pub fn properties(project: &Project) -> Result<()> {
    let seed = UNIX_EPOCH.elapsed()?.as_secs().to_string();
    for targets in [&UNIT_TESTS[..], &["--test", "native", "properties"]] {
        let mut command = cargo_test(project, targets);
        run_command(command.env("PROPTEST_RNG_SEED", &seed).env(SWEEPS, "whole"))
            .with_context(|| format!("with PROPTEST_RNG_SEED={seed}"))?;
    }
    Ok(())
}

pub fn kills(project: &Project) -> Result<()> {
    let program = optimised(project, "dist")?;
    PROTOCOLS.iter().try_for_each(|replication| {
        let mut node = project.command("node");
        node.env("RINGSCOPE", &program).env("REPLICATION", replication);
        run_command(node.arg(project.at("tests/clients/kills.mjs")))
    })
}

pub fn soak(project: &Project) -> Result<()> {
    let program = optimised(project, "dist")?;
    let mut node = project.command("node");
    run_command(node.arg(project.at("tests/clients/soak.mjs")).env("RINGSCOPE", program))
}

fn files(project: &Project, folder: &str) -> Result<Vec<PathBuf>> {
    let entries = fs::read_dir(project.at(folder)).with_context(|| format!("reading {folder}"))?;
    let mut files = entries.map(|entry| Ok(entry?.path())).collect::<Result<Vec<_>>>()?;
    files.sort();
    Ok(files)
}
