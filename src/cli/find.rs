//! `ringscope find`: searches for a run in which something surprising happens.

use std::ops::Range;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;

use clap::Args;

use super::campaign::seeds;
use crate::lab::{Anomaly, Finding, Reduction, Search};
use crate::scenario::Session;
use crate::sim::ClusterConfig;

/// Search for a run in which something surprising happens, and print it as a scenario.
///
/// ANOMALY is stale-read, older-read, lost-write, lost-update or divergence.
#[derive(Args)]
pub struct Find {
    /// The anomaly to find
    #[arg(value_name = "ANOMALY")]
    anomaly: Anomaly,
    /// The cluster, as in a scenario: nodes=5 n=3 r=1 w=1 network=wan quorum=sloppy
    #[arg(value_name = "SETTING=VALUE")]
    cluster: Vec<String>,
    /// Seeds to try, such as 0..10000 (the end is not included)
    #[arg(long, value_parser = seeds, default_value = "0..10000")]
    seeds: Range<u64>,
    /// Search only runs without crashes, lost disks, wrong clocks and partitions
    #[arg(long)]
    no_faults: bool,
    /// Write the scenario into this file. The page opens it
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

/// Searches on all cores. Exit status 1 means that nothing was found.
pub fn run(options: &Find) -> ExitCode {
    let config = match config(&options.cluster) {
        Ok(config) => config,
        Err(error) => {
            eprintln!("ringscope: {error}");
            return ExitCode::from(2);
        }
    };
    let Find { anomaly, seeds, no_faults, .. } = options;
    let search = Search { anomaly: *anomaly, config, seeds: seeds.clone(), has_faults: !no_faults };
    let Some(finding) = find(&search) else {
        outln!("{}", not_found(&search));
        return ExitCode::FAILURE;
    };
    let remedy = anomaly.remedy();
    match &options.out {
        None => {
            let about = format!("{}{remedy}", finding.explanation());
            about.lines().for_each(|line| outln!("# {line}"));
            out!("{}", finding.scenario);
        }
        Some(path) => {
            if let Err(error) = std::fs::write(path, &finding.scenario) {
                eprintln!("ringscope: cannot write {}: {error}", path.display());
                return ExitCode::from(2);
            }
            outln!("{}{remedy}", finding.explanation());
            outln!("The run is in {}: drop it on the page, or run it", path.display());
        }
    }
    ExitCode::SUCCESS
}

/// Reports how many runs were searched, and the settings with which the anomaly is possible.
fn not_found(search: &Search) -> String {
    let Search { anomaly, config, .. } = search;
    let kinds = [(search.without_faults(), "without"), (search.with_faults(), "with")];
    let runs = kinds.iter().filter(|(count, _)| *count > 0);
    let runs: Vec<String> =
        runs.map(|(count, kind)| format!("{count} runs {kind} faults")).collect();
    let text = format!("Not found: {anomaly}, in {} of\n{config}", runs.join(" and "));
    match anomaly.allowing(config) {
        Some(other) => format!("{text}\nIt can happen with {other}"),
        None => text,
    }
}

/// Reads the words of a `cluster` line.
fn config(words: &[String]) -> crate::base::Result<ClusterConfig> {
    let mut session = Session::printing();
    session.run_script(&format!("cluster {}\n---\n", words.join(" ")))?;
    Ok(*session.world().expect("a cluster line creates a cluster").config())
}

/// Returns the first run that shows the anomaly, reduced. So the result does not depend on the
/// machine.
fn find(search: &Search) -> Option<Finding> {
    let next = AtomicU64::new(0);
    let first: Mutex<Option<(u64, Reduction)>> = Mutex::default();
    let work = || {
        loop {
            let number = next.fetch_add(1, Ordering::Relaxed);
            let last = first.lock().expect("no run panics").as_ref().map(|(number, _)| *number);
            if number >= last.unwrap_or(search.runs()) {
                return;
            }
            if let Some(found) = search.run(number) {
                let mut first = first.lock().expect("no run panics");
                if first.as_ref().is_none_or(|(earlier, _)| number < *earlier) {
                    *first = Some((number, found));
                }
            }
        }
    };
    let cores = thread::available_parallelism().map_or(1, |cores| cores.get());
    thread::scope(|scope| (0..cores).for_each(|_| drop(scope.spawn(work))));
    let (_, mut found) = first.into_inner().expect("no run panics")?;
    while found.step() {}
    Some(found.finding())
}
