//! `cargo xtask test`: runs every check as a named step, and prints a table of their times at the
//! end.
//!
//! | run | steps | for |
//! |---|---|---|
//! | `--quick` | formatting, lints, unit and golden tests, a first visit of the page | each edit |
//! | without an option | `cargo test`, lints, SDKs, wasm32, and each feature's main way on the page of `play` | each commit |
//! | `--ci` | lints, SDKs, wasm32, a first visit of that page, and the published page in three browsers, without its slow tests | `.ci/run`, beside `cargo test` |
//! | `--published` | the builds that are published: the page, the JavaScript API, the program, the documentation; all cases of the sweeps | each pull request |
//! | `--long` | these without the page, the slowest tests, soaks, campaigns over many seeds | each release |
//! | `--packages` | each package, built and installed outside the checkout | each release |
//!
//! Two steps run at the same time, one from each [`plan::Lane`]: half of the work, such as linking
//! with LTO, uses only one core, or waits for a browser. After a failed step, the others still run,
//! except those that need it.

mod lanes;
mod lint;
mod outside;
mod packages;
mod plan;
mod skipped;
mod steps;

use crate::project::Project;
use crate::setup::Need;
use anyhow::{Result, bail};
use clap::Args;
use std::collections::BTreeSet;
use std::time::Instant;

use plan::{Run, STEPS, Step};

#[derive(Args)]
pub struct Options {
    /// Run only what an edit needs: formatting, lints, unit and golden tests, a first visit of the page
    #[arg(long, group = "run")]
    quick: bool,
    /// Run what CI adds to `cargo test`: lints, SDKs, wasm32, the published page in three browsers
    #[arg(long, group = "run")]
    ci: bool,
    /// Test the published builds instead: the page, the JavaScript API, the program, the documentation
    #[arg(long, group = "run")]
    published: bool,
    /// Run what takes long instead: optimised builds, the slowest tests, soaks, campaigns over many seeds
    #[arg(long, group = "run")]
    long: bool,
    /// Build and install the packages instead
    #[arg(long, group = "run")]
    packages: bool,
    /// Run only these steps, from any of the runs (an unknown name lists them)
    #[arg(long, group = "run", value_delimiter = ',', value_name = "STEP")]
    only: Vec<String>,
    /// Leave these steps out
    #[arg(long, value_delimiter = ',', value_name = "STEP")]
    skip: Vec<String>,
}

pub fn run(project: &Project, options: &Options) -> Result<()> {
    let steps = chosen(options)?;
    let start = Instant::now();
    needs(&steps).into_iter().try_for_each(|need| need.install(project))?;
    if let [step] = steps[..] {
        return skipped::report((step.run)(project));
    }
    println!("set-up: {:.1} s", start.elapsed().as_secs_f64());
    let failed = lanes::run(project, &steps, start)?;
    if failed.is_empty() {
        return Ok(());
    }
    bail!(
        "failed: {}; to repeat one, run `cargo xtask test --only {}`",
        failed.join(", "),
        failed[0]
    )
}

fn needs(steps: &[&Step]) -> BTreeSet<Need> {
    steps.iter().flat_map(|step| step.needs).copied().collect()
}

fn chosen(options: &Options) -> Result<Vec<&'static Step>> {
    for name in options.only.iter().chain(&options.skip) {
        if !STEPS.iter().any(|step| step.name == name) {
            let names: Vec<_> = STEPS.iter().map(|step| step.name).collect();
            bail!("there is no step {name:?}: the steps are {}", names.join(", "));
        }
    }
    let run = match options {
        Options { quick: true, .. } => Run::Quick,
        Options { ci: true, .. } => Run::Ci,
        Options { published: true, .. } => Run::Published,
        Options { long: true, .. } => Run::Long,
        Options { packages: true, .. } => Run::Packages,
        _ => Run::Normal,
    };
    let is_in = |names: &[String], step: &Step| names.iter().any(|name| name == step.name);
    let steps = STEPS.iter().filter(|step| match options.only[..] {
        [] => step.runs.contains(&run),
        _ => is_in(&options.only, step),
    });
    let steps: Vec<_> = steps.filter(|step| !is_in(&options.skip, step)).collect();
    if steps.is_empty() {
        bail!("--skip leaves no step to run");
    }
    Ok(steps)
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::Parser;

    #[derive(Parser)]
    struct Line {
        #[command(flatten)]
        options: Options,
    }

    fn steps(line: &str) -> Result<Vec<&'static Step>> {
        let line = Line::try_parse_from(["test"].into_iter().chain(line.split_whitespace()))?;
        chosen(&line.options)
    }

    fn names(line: &str) -> Result<Vec<&'static str>> {
        Ok(steps(line)?.iter().map(|step| step.name).collect())
    }

    #[test]
    fn steps_are_chosen_in_their_order() {
        assert_eq!(names("--only e2e,fmt").unwrap(), ["fmt", "e2e"]);
        assert_eq!(names("--only e2e,fmt --skip e2e").unwrap(), ["fmt"]);
        assert_eq!(names("--quick --skip unit").unwrap()[..2], ["fmt", "xtask"]);
        assert!(names("--only fmt --skip fmt").is_err());
        assert!(names("--quick --long").is_err());
        let error = names("--only format").unwrap_err().to_string();
        assert!(error.contains("fmt, unit"), "{error}");
    }

    #[test]
    fn a_step_asks_only_for_its_own_tools() {
        assert_eq!(
            needs(&steps("--only fmt,native,tidy,release").unwrap()),
            [Need::Rustfmt].into()
        );
        assert!(!needs(&steps("").unwrap()).contains(&Need::OtherBrowsers));
    }

    #[test]
    fn a_pull_request_gets_each_check_of_a_commit_and_of_the_published_builds() {
        let workflow = include_str!("../../../.github/workflows/test.yml");
        let ci = names("--ci").unwrap();
        let jobs = workflow.lines().filter_map(|line| Some(line.split_once("--only ")?.1));
        let named: Vec<_> = jobs.flat_map(|names| names.split(',')).collect();
        let is_run = |name: &&str| ci.contains(name) || named.contains(name);
        let all = [names("").unwrap(), names("--published").unwrap()].concat();
        let others: Vec<_> = all.into_iter().filter(|name| !is_run(name)).collect();
        // `.ci/run` also runs `cargo test`, and `e2e-all` has the tests of `e2e`.
        assert_eq!(others, ["native", "e2e"]);
    }

    #[test]
    fn each_step_is_in_a_run() {
        let all = ["--quick", "", "--ci", "--published", "--long", "--packages"]
            .map(|line| names(line).unwrap())
            .concat();
        assert!(STEPS.iter().all(|step| all.contains(&step.name)));
    }
}
