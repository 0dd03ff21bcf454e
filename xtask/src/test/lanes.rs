//! Runs steps at the same time, each in a process of its own, whose output is printed when the step
//! ends.

use super::plan::{Lane, Run, Step};
use super::skipped;
use crate::bounded;
use crate::project::Project;
use crate::table;
use anyhow::{Context, Result};
use std::env::consts::EXE_EXTENSION;
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::Path;
use std::sync::Mutex;
use std::thread;
use std::time::{Duration, Instant};

/// Time limit of a step, except in `--long` and `--packages`. A step that takes longer hangs, and is
/// killed so that its output can be read.
const STEP_LIMIT: Duration = Duration::from_secs(60 * 60);

#[derive(Clone, Copy, PartialEq, Eq)]
enum StepResult {
    Passed,
    Failed,
    /// This machine lacks a tool that the set-up cannot install.
    Skipped,
    NotRun,
}

/// Finished steps of both lanes, with outcomes and seconds.
type Ended = Mutex<Vec<(&'static str, StepResult, f64)>>;

/// Runs the steps and returns the names of those that failed.
pub fn run(
    project: &Project,
    steps: &[&'static Step],
    start: Instant,
) -> Result<Vec<&'static str>> {
    let folder = project.at("target/test");
    fs::create_dir_all(&folder).with_context(|| format!("making {folder:?}"))?;
    // A copy, because a step that builds this program again replaces the original.
    let program = folder.join("xtask").with_extension(EXE_EXTENSION);
    let this = std::env::current_exe().context("finding this program")?;
    fs::copy(&this, &program).with_context(|| format!("copying {this:?}"))?;
    let ended = Ended::default();
    thread::scope(|scope| -> Result<()> {
        let lanes = [Lane::Native, Lane::Browser].map(|lane| {
            let steps = steps.iter().filter(move |step| step.lane == lane);
            let (program, ended) = (&program, &ended);
            scope.spawn(move || {
                steps.into_iter().try_for_each(|step| run_step(project, program, step, ended))
            })
        });
        lanes.into_iter().try_for_each(|lane| lane.join().expect("a lane does not panic"))
    })?;
    let ended = ended.into_inner().expect("a lane does not panic");
    let row = |name: &str, outcome: &str, seconds: f64| {
        vec![name.to_owned(), outcome.to_owned(), format!("{seconds:.1} s")]
    };
    let mut rows: Vec<_> = ended
        .iter()
        .map(|(name, outcome, seconds)| {
            let outcome = match outcome {
                StepResult::Passed => "passed",
                StepResult::Failed => "FAILED",
                StepResult::Skipped => "skipped",
                StepResult::NotRun => "not run",
            };
            row(name, outcome, *seconds)
        })
        .collect();
    rows.push(row("together", "", start.elapsed().as_secs_f64()));
    println!("\n{}", table::render(&rows));
    let failed = ended.iter().filter(|(_, outcome, _)| *outcome == StepResult::Failed);
    Ok(failed.map(|(name, ..)| *name).collect())
}

fn run_step(project: &Project, program: &Path, step: &'static Step, ended: &Ended) -> Result<()> {
    let start = Instant::now();
    let has_failed = |needed| {
        let ended = ended.lock().expect("a lane does not panic");
        ended.iter().any(|(name, outcome, _)| *name == needed && *outcome != StepResult::Passed)
    };
    let outcome = if step.after.is_some_and(has_failed) {
        StepResult::NotRun
    } else {
        println!("── {} started: {}", step.name, step.what);
        let log = program.with_file_name(format!("{}.log", step.name));
        let output = File::create(&log).with_context(|| format!("creating {log:?}"))?;
        let errors = output.try_clone().context("sharing the log of a step")?;
        let mut command = project.command(program);
        command.args(["test", "--only", step.name]).stdout(output).stderr(errors);
        let limit = if step.runs[0] >= Run::Long { Duration::MAX } else { STEP_LIMIT };
        let mut child = command.spawn().with_context(|| format!("starting {program:?}"))?;
        let status = bounded::wait(&mut child, limit)?;
        let text = fs::read(&log).with_context(|| format!("reading {log:?}"))?;
        let text = String::from_utf8_lossy(&text);
        show(step, &text, start)?;
        match status {
            Some(status) if status.success() && skipped::is_in(&text) => StepResult::Skipped,
            Some(status) if status.success() => StepResult::Passed,
            Some(_) => StepResult::Failed,
            None => {
                println!("{} was killed: no result in time", step.name);
                child.kill().context("killing a step")?;
                StepResult::Failed
            }
        }
    };
    let mut ended = ended.lock().expect("a lane does not panic");
    ended.push((step.name, outcome, start.elapsed().as_secs_f64()));
    Ok(())
}

/// Prints the output of a step in one piece.
fn show(step: &Step, text: &str, start: Instant) -> Result<()> {
    let mut output = io::stdout().lock();
    writeln!(output, "\n── {} ended after {:.1} s", step.name, start.elapsed().as_secs_f64())?;
    output.write_all(text.as_bytes())?;
    output.flush().context("printing the output of a step")
}
