//! The step `lint`: checks JavaScript and Python.
//!
//! | tool | checks | configuration |
//! |---|---|---|
//! | ESLint | JavaScript, and whether the oldest browsers have what scripts and style sheets use | `eslint.config.js` |
//! | `tsc --checkJs` | the JSDoc types of JavaScript outside `tests` | `tsconfig.lint.json` |
//! | Ruff | Python | `ruff.toml` |
//!
//! The configurations list the files that are exempt. All others are checked.

use crate::project::{Project, output, run as run_command};
use crate::setup;
use anyhow::{Context, Result, ensure};
use serde_json::Value;

const TSCONFIG: &str = "tsconfig.lint.json";

pub fn run(project: &Project) -> Result<()> {
    let python = setup::python(project)?;
    let (mut ruff, mut mypy) = (project.command(&python), project.command(&python));
    let results = [
        run_command(project.command("eslint").arg("--max-warnings=0")),
        check_types(project),
        run_command(ruff.args(["-m", "ruff", "check", "--no-cache", "--quiet"])),
        run_command(mypy.args(["-m", "mypy"])),
    ];
    let errors: Vec<_> = results.into_iter().filter_map(Result::err).collect();
    let errors: Vec<_> = errors.iter().map(|error| format!("{error:#}")).collect();
    ensure!(errors.is_empty(), "{}", errors.join("; "));
    Ok(())
}

fn check_types(project: &Project) -> Result<()> {
    let configuration =
        output(project.command("tsc").args(["--project", TSCONFIG, "--showConfig"]))?;
    let configuration: Value = serde_json::from_str(&configuration)?;
    let files = configuration["files"].as_array().context("`tsc` has no files to check")?;
    let files: Vec<_> = files.iter().filter_map(|it| it.as_str()?.strip_prefix("./")).collect();
    let mut tsc = project.command("tsc");
    let result = tsc
        .args(["--project", TSCONFIG, "--pretty", "false"])
        .output()
        .context("starting `tsc`")?;
    let report = String::from_utf8_lossy(&result.stdout);
    let crash = String::from_utf8_lossy(&result.stderr);
    ensure!(result.status.success() || !report.is_empty(), "`tsc` failed: {crash}");
    let errors = errors_in(&files, &report);
    errors.iter().for_each(|line| println!("{line}"));
    ensure!(errors.is_empty(), "`tsc --project {TSCONFIG}` found errors");
    Ok(())
}

/// Returns the lines of a report without those about exempt scripts: `tsc` also checks an excluded
/// file if another one imports it.
fn errors_in<'a>(files: &[&str], report: &'a str) -> Vec<&'a str> {
    let is_exempt = |file: &str| file.ends_with("js") && !files.contains(&file);
    let mut is_kept = true;
    let lines = report.lines().filter(|line| {
        // An indented line continues an error.
        if !line.starts_with(' ') {
            is_kept = !line.split_once('(').is_some_and(|(file, _)| is_exempt(file));
        }
        is_kept
    });
    lines.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_errors_in_exempt_scripts_are_dropped() {
        let kept = "www/new.js(1,2): error TS1: a\n  b\nerror TS2: c\ntsconfig.lint.json(3,4): d";
        let report = format!("www/old.js(5,6): error TS3: e\n  f\n{kept}");
        assert_eq!(errors_in(&["www/new.js"], &report).join("\n"), kept);
    }
}
