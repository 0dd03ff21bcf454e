//! The list of all steps: the runs that have them, their order, and the tools that they need.

use super::{lint, packages, steps};
use crate::project::Project;
use crate::setup::Need::{
    self, Chromium, Clippy, Node, OtherBrowsers, Python, Rustfmt, ScormSchemas, WasmSplit,
    WasmTarget,
};
use crate::{package, tidy, trunk};
use Lane::{Browser, Native};
use anyhow::Result;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd)]
pub enum Run {
    Quick,
    Normal,
    Ci,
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
    pub after: Option<&'static str>,
    /// The tools that are installed before the lanes start, because two installations would collide.
    pub needs: &'static [Need],
    pub run: fn(&Project) -> Result<()>,
}

const EACH_EDIT: &[Run] = &[Run::Quick, Run::Normal, Run::Ci];
const EACH_COMMIT: &[Run] = &[Run::Normal, Run::Ci];
const EACH_PUSH: &[Run] = &[Run::Ci, Run::Published];
const QUICK: &[Run] = &[Run::Quick];
const NORMAL: &[Run] = &[Run::Normal];
const PUBLISHED: &[Run] = &[Run::Published, Run::Long];
const LONG: &[Run] = &[Run::Long];
const PACKAGES: &[Run] = &[Run::Packages];

/// Builds the published page.
const DIST: &[Need] = &[Node, WasmTarget, WasmSplit];
/// Builds it, and tests it in three browsers.
const BROWSERS: &[Need] =
    &[Node, WasmTarget, WasmSplit, Python, Chromium, OtherBrowsers, ScormSchemas];
/// Installs a package, and tests it.
const INSTALLED: &[Need] = &[Node, WasmTarget, Python, Chromium];

const fn step(
    name: &'static str,
    what: &'static str,
    lane: Lane,
    runs: &'static [Run],
    run: fn(&Project) -> Result<()>,
) -> Step {
    Step { name, what, lane, runs, after: None, needs: &[], run }
}

impl Step {
    const fn after(self, needed: &'static str) -> Step {
        Step { after: Some(needed), ..self }
    }

    const fn with(self, needs: &'static [Need]) -> Step {
        Step { needs, ..self }
    }
}

pub const STEPS: &[Step] = &[
    step("fmt", "formatting", Native, EACH_EDIT, steps::fmt).with(&[Rustfmt]),
    step("unit", "unit tests and golden scenarios", Native, QUICK, steps::unit),
    // It often waits, so it runs early, while the other lane has work for both cores.
    step("clients", "AWS's SDKs against `ringscope serve`", Native, EACH_COMMIT, steps::clients)
        .with(&[Node, Python]),
    step("native", "`cargo test`", Native, NORMAL, steps::native),
    step("xtask", "the tests of xtask", Native, EACH_EDIT, steps::xtask).with(&[Node]),
    step("lint", "lints of JavaScript and Python", Native, EACH_EDIT, lint::run)
        .with(&[Node, Python]),
    step("tidy", "imports, dependencies, lengths, texts", Native, EACH_EDIT, tidy::run),
    step("clippy", "lints, natively and for wasm32", Native, EACH_EDIT, steps::clippy)
        .with(&[Clippy, WasmTarget]),
    // Most of it uses one core, so it runs early, while the other lane has work.
    step("dist", "the published page", Browser, EACH_PUSH, steps::dist).with(DIST),
    step("page", "the page of `play`", Browser, EACH_EDIT, steps::build_page)
        .with(&[Node, WasmTarget]),
    step("smoke", "a first visit of that page", Browser, &[Run::Quick, Run::Ci], steps::smoke)
        .with(&[Node, Chromium])
        .after("page"),
    step("wasm", "determinism in wasm32", Browser, EACH_COMMIT, steps::wasm)
        .with(&[WasmTarget, Chromium]),
    step("ui", "the driver and the widgets in Chromium", Browser, EACH_COMMIT, steps::ui)
        .with(&[WasmTarget, Chromium]),
    step("e2e", "each feature's typical use in Chromium", Browser, NORMAL, steps::e2e)
        .with(&[Node, Python, Chromium, ScormSchemas])
        .after("page"),
    step("e2e-ci", "the published page in three browsers", Browser, &[Run::Ci], steps::e2e_ci)
        .with(BROWSERS)
        .after("dist"),
    step("e2e-all", "the same, with its slow tests", Browser, &[Run::Published], steps::e2e_all)
        .with(BROWSERS)
        .after("dist"),
    step("api", "the published JavaScript API", Browser, PUBLISHED, steps::api)
        .with(&[Node, WasmTarget, Chromium]),
    step("release", "the program as in the packages", Native, PUBLISHED, steps::release),
    // It often waits, so it runs while the other lane builds. The campaigns fill both cores at the end.
    step("soak", "thirty rounds of load, faults and kills", Native, LONG, steps::soak)
        .with(&[Node]),
    step("kills", "a server that is killed repeatedly", Native, LONG, steps::kills).with(&[Node]),
    step("doc", "documentation and its links", Native, PUBLISHED, steps::doc).with(&[WasmTarget]),
    step("systems", "lints of the code for Windows and macOS", Native, PUBLISHED, steps::systems)
        .with(&[Clippy]),
    step("sweeps", "`cargo test` with all seeds and files", Native, PUBLISHED, steps::sweeps),
    step("release-local", "the program of `--release`", Native, LONG, steps::release_local),
    step("native-long", "the slowest native tests", Native, LONG, steps::native_long),
    step("properties", "property tests with new cases", Native, LONG, steps::properties),
    step("campaigns", "simulations with faults, over many seeds", Native, LONG, steps::campaigns),
    step("e2e-long", "the slowest tests of the page", Browser, LONG, steps::e2e_long)
        .with(BROWSERS),
    step("attacks", "long attacks on the programs of Build", Browser, LONG, steps::attacks)
        .with(DIST),
    step("openedx", "homework in Open edX's SCORM player", Browser, LONG, steps::openedx)
        .with(BROWSERS),
    step("slow", "the page while its parts arrive late", Browser, LONG, steps::slow).with(BROWSERS),
    step("trunk", "equal pages from Trunk and `cargo xtask dist`", Browser, LONG, trunk::compare)
        .with(DIST),
    step("frameworks", "`shake` with Jest, Vitest and moto", Browser, LONG, steps::frameworks)
        .with(&[Node, Python]),
    step("install", "the program from `cargo install`", Native, PACKAGES, packages::install)
        .with(INSTALLED),
    step("pip-git", "the wheel from a git URL", Native, PACKAGES, packages::pip_from_git)
        .with(INSTALLED),
    step("windows", "the program for Windows, under Wine", Native, PACKAGES, packages::windows)
        .with(&[Node]),
    step("crates", "the crates as dependencies", Native, PACKAGES, packages::crates),
    step("docker", "the image of the Dockerfile", Native, PACKAGES, packages::docker).with(&[Node]),
    step("package", "the packages of a release", Browser, PACKAGES, |it| package::run(it, false))
        .with(DIST),
    step("suites", "test suites with the packages", Browser, PACKAGES, packages::suites)
        .with(&[Node, Python])
        .after("package"),
    step("site", "the site's zip file", Browser, PACKAGES, packages::site)
        .with(INSTALLED)
        .after("package"),
    step("archive", "the archive's program", Browser, PACKAGES, packages::archive)
        .with(INSTALLED)
        .after("package"),
    step("npm", "the npm package", Browser, PACKAGES, packages::npm)
        .with(INSTALLED)
        .after("package"),
    step("site-git", "the page from a fresh clone", Browser, PACKAGES, packages::site_from_git)
        .with(INSTALLED),
    step("npm-git", "the npm package from a git URL", Browser, PACKAGES, packages::npm_from_git)
        .with(INSTALLED),
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_step_needs_only_what_its_lane_runs_before_it() {
        for (index, step) in STEPS.iter().enumerate() {
            let is_before = |name| {
                STEPS[..index].iter().any(|other| other.name == name && other.lane == step.lane)
            };
            assert!(step.after.is_none_or(is_before), "{}", step.name);
        }
    }
}
