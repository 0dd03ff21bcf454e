//! `ringscope campaign`: runs many seeded simulations with faults, on all cores.

use ringscope_engine::protocol::{Capability, ReplicationMode};
use std::cell::Cell;
use std::ops::Range;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};

use clap::Args;
use indicatif::{ProgressBar, ProgressStyle};

use ringscope_engine::base::joined;
use ringscope_engine::sim::NetworkPreset;
use ringscope_lab::{Bounds, Plan, Tally, Violation, run, shrink, to_scenario};

/// Options of a campaign.
#[derive(Args, Clone)]
pub struct Options {
    /// Seeds to run, such as 0..1000 (the end is not included)
    #[arg(long, value_parser = seeds)]
    seeds: Range<u64>,
    /// The protocol: quorum or leader
    #[arg(long, value_name = "PROTOCOL", default_value_t)]
    replication: ReplicationMode,
    /// Requests in each run
    #[arg(long, default_value_t = Bounds::default().ops)]
    ops: u32,
    /// Minimum number of faults in each run
    #[arg(long, default_value_t = Bounds::default().faults)]
    faults: u32,
    /// Percentage of runs in which the topology changes
    #[arg(long, default_value_t = Bounds::default().changes, value_parser = clap::value_parser!(u8).range(0..=100))]
    changes: u8,
    /// Percentage of runs in which the table has point-in-time recovery and is restored (only with
    /// last writer wins)
    #[arg(long, default_value_t = Bounds::default().backups, value_parser = clap::value_parser!(u8).range(0..=100))]
    backups: u8,
    /// Percentage of runs in which the table has indexes (only with last writer wins)
    #[arg(long, default_value_t = Bounds::default().indexes, value_parser = clap::value_parser!(u8).range(0..=100))]
    indexes: u8,
    /// Percentage of runs in which items expire, of those where that is possible
    #[arg(long, default_value_t = Bounds::default().expiry, value_parser = clap::value_parser!(u8).range(0..=100))]
    expiry: u8,
    /// Percentage of runs in which items have sort keys (only with last writer wins)
    #[arg(long, default_value_t = Bounds::default().collections, value_parser = clap::value_parser!(u8).range(0..=100))]
    collections: u8,
    /// Percentage of runs that test transactions and nothing else
    #[arg(long, default_value_t = Bounds::default().transfers, value_parser = clap::value_parser!(u8).range(0..=100))]
    transfers: u8,
    /// Percentage of runs in which the nodes have a capacity, which the requests often exceed
    #[arg(long, default_value_t = Bounds::default().overload, value_parser = clap::value_parser!(u8).range(0..=100))]
    overload: u8,
    /// Percentage of runs on a numbered ring, or with given zones
    #[arg(long, default_value_t = Bounds::default().layouts, value_parser = clap::value_parser!(u8).range(0..=100))]
    layouts: u8,
    /// Number of nodes; like all following settings, drawn for each seed if it is not given
    #[arg(long, value_parser = clap::value_parser!(u16).range(2..=50))]
    nodes: Option<u16>,
    /// Replicas of each item
    #[arg(long, value_parser = clap::value_parser!(u8).range(1..=16))]
    n: Option<u8>,
    /// Replicas that must answer a read
    #[arg(long, value_parser = clap::value_parser!(u8).range(1..=16))]
    r: Option<u8>,
    /// Replicas that must acknowledge a write
    #[arg(long, value_parser = clap::value_parser!(u8).range(1..=16))]
    w: Option<u8>,
    /// Network preset: ideal, lan, wan, lnkd-ssd, lnkd-disk or ymmr
    #[arg(long)]
    network: Option<NetworkPreset>,
    /// Number of threads (default: the number of cores)
    #[arg(long)]
    jobs: Option<usize>,
    /// Folder for the scenario files of failing seeds
    #[arg(long, default_value = ".")]
    out: PathBuf,
}

/// Reads a range of seeds.
pub fn seeds(text: &str) -> Result<Range<u64>, String> {
    let ends = text.split_once("..").and_then(|(a, b)| Some(a.parse().ok()?..b.parse().ok()?));
    ends.filter(|seeds: &Range<u64>| !seeds.is_empty())
        .ok_or_else(|| "give the first and, after two dots, the end: 0..1000".to_owned())
}

impl Options {
    fn bounds(&self) -> Bounds {
        let Self { ops, faults, changes, indexes, expiry, collections, backups, transfers, .. } =
            *self;
        let Self { nodes, n, r, w, network, .. } = *self;
        Bounds {
            replication: self.replication,
            ops,
            faults,
            changes,
            indexes,
            expiry,
            collections,
            backups,
            transfers,
            overload: self.overload,
            layouts: self.layouts,
            nodes,
            n,
            r,
            w,
            network,
            ..Bounds::default()
        }
    }

    /// Returns the command line that runs this seed again.
    fn line(&self, seed: u64) -> String {
        let default = Bounds::default();
        let mut line = format!("ringscope campaign --seeds {seed}..{}", seed + 1);
        let mut add = |name: &str, value: Option<String>| {
            if let Some(value) = value {
                line += &format!(" --{name} {value}");
            }
        };
        add(
            "replication",
            (self.replication != default.replication).then(|| self.replication.to_string()),
        );
        add("ops", (self.ops != default.ops).then(|| self.ops.to_string()));
        add("faults", (self.faults != default.faults).then(|| self.faults.to_string()));
        let shares = [
            ("changes", self.changes, default.changes),
            ("indexes", self.indexes, default.indexes),
            ("expiry", self.expiry, default.expiry),
            ("collections", self.collections, default.collections),
            ("backups", self.backups, default.backups),
            ("transfers", self.transfers, default.transfers),
            ("overload", self.overload, default.overload),
            ("layouts", self.layouts, default.layouts),
        ];
        for (name, share, usual) in shares {
            add(name, (share != usual).then(|| share.to_string()));
        }
        add("nodes", self.nodes.map(|nodes| nodes.to_string()));
        add("n", self.n.map(|n| n.to_string()));
        add("r", self.r.map(|r| r.to_string()));
        add("w", self.w.map(|w| w.to_string()));
        add("network", self.network.map(|network| network.to_string()));
        line
    }
}

/// The state that the threads of a campaign share.
struct Campaign<'a> {
    options: &'a Options,
    next: AtomicU64,
    found: Mutex<(Tally, Vec<(u64, Violation)>)>,
    bar: ProgressBar,
}

thread_local! {
    /// The seed that this thread runs.
    static SEED: Cell<Option<u64>> = const { Cell::new(None) };
}

/// Makes a panic print the command line of its seed. A build that aborts on panics reports nothing
/// else.
fn name_seeds_that_panic(options: &Options) {
    let (options, usual) = (options.clone(), std::panic::take_hook());
    std::panic::set_hook(Box::new(move |panic| {
        if let Some(seed) = SEED.get() {
            eprintln!("{}    # panics", options.line(seed));
        }
        usual(panic);
    }));
}

/// Number of failing seeds that are shrunk. The others probably fail for the same reasons.
const SHRUNK: usize = 20;

#[expect(clippy::disallowed_types, reason = "how fast it goes is a matter of real time")]
pub fn campaign(options: &Options) -> ExitCode {
    if !options.replication.has(Capability::Quorums) && options.r.or(options.w).is_some() {
        notice!("{}", options.replication.refusal("R or W"));
        return ExitCode::FAILURE;
    }
    let begin = std::time::Instant::now();
    name_seeds_that_panic(options);
    let Range { start, end } = options.seeds;
    let cores = std::thread::available_parallelism().map_or(1, |cores| cores.get());
    let jobs = options.jobs.unwrap_or(cores).max(1);
    let style = ProgressStyle::with_template("{bar:40} {pos}/{len} runs, {eta} left");
    let bar = ProgressBar::new(end - start).with_style(style.expect("the template is right"));
    let found = Mutex::default();
    let campaign = Campaign { options, next: AtomicU64::new(start), found, bar };
    std::thread::scope(|scope| {
        (0..jobs).for_each(|_| drop(scope.spawn(|| campaign.work())));
    });
    campaign.bar.finish_and_clear();
    let seconds = begin.elapsed().as_secs_f64();
    let (tally, mut failures) = campaign.found.into_inner().expect("no thread panicked");
    failures.sort_by_key(|(seed, _)| *seed);
    print_coverage(&tally);
    let per_minute = tally.runs() as f64 / seconds * 60.0;
    outln!(
        "{} runs, {} failed; {per_minute:.0} runs per minute, {:.0} on each of {jobs} threads",
        tally.runs(),
        failures.len(),
        per_minute / jobs as f64
    );
    for (at, (seed, violation)) in failures.iter().enumerate() {
        outln!("{}    # {violation}", options.line(*seed));
        if at < SHRUNK {
            write_scenario(options, *seed, violation);
        }
    }
    if failures.is_empty() { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

impl Campaign<'_> {
    fn work(&self) {
        let bounds = self.options.bounds();
        let mut tally = Tally::default();
        let mut failures = Vec::new();
        loop {
            let seed = self.next.fetch_add(1, Ordering::Relaxed);
            if seed >= self.options.seeds.end {
                break;
            }
            SEED.set(Some(seed));
            let outcome = run(&Plan::of_seed(seed, &bounds));
            tally.add(outcome.coverage);
            if let Err(violation) = outcome.verdict {
                self.bar.println(format!("{}    # {violation}", self.options.line(seed)));
                failures.push((seed, violation));
            }
            self.bar.inc(1);
        }
        let mut found = self.found.lock().expect("no thread panicked");
        found.0.join(&tally);
        found.1.extend(failures);
    }
}

fn print_coverage(tally: &Tally) {
    for (had, count) in tally.sorted() {
        outln!("{:6.1} % {had}", count as f64 * 100.0 / tally.runs() as f64);
    }
    let rare = tally.rare();
    if !rare.is_empty() {
        outln!("in less than 1 % of the runs: {}", joined(&rare, ", "));
    }
}

/// Shrinks a failing seed, and writes it as a scenario file.
fn write_scenario(options: &Options, seed: u64, violation: &Violation) {
    let plan = shrink(&Plan::of_seed(seed, &options.bounds()), violation);
    let violation = run(&plan).verdict.err();
    let scenario = format!("# {}\n{}", options.line(seed), to_scenario(&plan, violation.as_ref()));
    let path = options.out.join(format!("seed-{seed}"));
    let written =
        std::fs::create_dir_all(&options.out).and_then(|()| std::fs::write(&path, scenario));
    match written {
        Ok(()) => outln!("  shrunk to {} steps: {}", plan.steps.len(), path.display()),
        Err(error) => notice!("cannot write {}: {error}", path.display()),
    }
}
