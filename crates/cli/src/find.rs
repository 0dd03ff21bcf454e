//! `ringscope find`: searches for a run in which something surprising happens.

use std::ops::Range;
use std::path::PathBuf;
use std::process::ExitCode;

use clap::Args;

use super::campaign::seeds;
use super::files::save;
use ringscope_engine::base::{Duration, Error, counted, joined};
use ringscope_engine::protocol::{Capability, MESSAGE_LIFETIME};
use ringscope_engine::sim::ClusterConfig;
use ringscope_lab::{Advice, Anomaly, Finding, MoveKind, Rules, Runs, Search, Systematic};
use ringscope_scenario::Session;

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
    /// Search only runs in which the adversary makes no move
    #[arg(long, conflicts_with_all = ["moves", "max_moves", "max_wipes", "delay"])]
    no_faults: bool,
    /// Allow only these moves: delay, drop, crash, partition, pause, clock, wipe, duplicate, reboot
    #[arg(long, value_name = "MOVE,…", value_delimiter = ',')]
    moves: Option<Vec<MoveKind>>,
    /// The largest number of moves in a run
    #[arg(long, value_name = "COUNT", default_value_t = Rules::default().moves)]
    max_moves: u8,
    /// The largest number of wiped disks in a run
    #[arg(long, value_name = "COUNT", default_value_t = Rules::default().wipes)]
    max_wipes: u8,
    /// The length of each delay [default: 50ms, more on slow networks]
    #[arg(long, value_name = "TIME", value_parser = delay)]
    delay: Option<Duration>,
    /// Write the scenario into this file. The page opens it
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
}

/// Exit status 1 means that nothing was found.
pub fn run(options: &Find) -> Result<ExitCode, Error> {
    let config = config(&options.cluster)?;
    if !config.modes.has(Capability::Quorums) {
        return Err(Error::invalid(
            "find needs replication=quorum. For leaders, use: campaign --replication leader",
        ));
    }
    let Find { anomaly, seeds, no_faults, .. } = options;
    let has_faults = !no_faults && options.max_moves > 0;
    let search = Search { anomaly: *anomaly, config, seeds: seeds.clone(), has_faults };
    let rules = search.within(Rules {
        kinds: options.moves.clone().unwrap_or_else(|| MoveKind::USUAL.into()),
        moves: options.max_moves,
        wipes: options.max_wipes,
        delay: options.delay,
    });
    let mut runs = Runs::new(search.clone(), rules.clone());
    let Some(mut found) = runs.by_ref().flatten().next() else {
        outln!("{}", not_found(&search, &rules, runs.systematic()));
        return Ok(ExitCode::FAILURE);
    };
    while found.step() {}
    let finding = found.finding();
    let remedy = remedy(*anomaly, &finding);
    match &options.out {
        None => {
            let about = format!("{}{remedy}", finding.explanation());
            about.lines().for_each(|line| outln!("# {line}"));
            out!("{}", finding.scenario);
        }
        Some(path) => {
            save(path, finding.scenario.as_bytes())?;
            outln!("{}{remedy}", finding.explanation());
            outln!("The run is in {}: drop it on the page, or run it", path.display());
        }
    }
    Ok(ExitCode::SUCCESS)
}

fn remedy(anomaly: Anomaly, finding: &Finding) -> String {
    match &finding.advice {
        Some(Advice { settings, runs }) => {
            format!("To prevent it, set {settings}. With that, it did not happen in {runs} runs.")
        }
        None if anomaly == Anomaly::LostUpdate => anomaly.remedy().to_owned(),
        None => "No setting was found that prevents it with these nodes and moves.".to_owned(),
    }
}

/// Reports what was tried, what the theory says, and the settings with which the anomaly is possible.
fn not_found(search: &Search, rules: &Rules, systematic: Systematic) -> String {
    let Search { anomaly, config, .. } = search;
    let kinds = [(search.without_faults(), "without"), (search.with_faults(), "with")];
    let runs = kinds.iter().filter(|(count, _)| *count > 0);
    let runs: Vec<String> =
        runs.map(|(count, kind)| format!("{count} runs {kind} faults")).collect();
    let mut lines = vec![format!("Not found: {anomaly}, in {} of\n{config}", runs.join(" and "))];
    if search.has_faults {
        let limit = |kind: &MoveKind| match kind {
            MoveKind::Delay => format!("delay (by {})", rules.delay_in(config)),
            MoveKind::Wipe => format!("wipe (at most {})", rules.most(*kind)),
            kind => kind.name().to_owned(),
        };
        let moves = counted(rules.moves, "move");
        lines.push(format!(
            "Each had up to {moves}: {}.",
            joined(rules.kinds.iter().map(limit), ", ")
        ));
    }
    if let Systematic { runs, moves: count @ 1.. } = systematic {
        let moves = counted(count, "move");
        lines.push(format!("Another {runs} runs tried up to {moves} systematically."));
    }
    lines.push(String::from(match anomaly.is_ruled_out(config, rules) {
        true => {
            "These settings guarantee that it does not happen with such faults: see docs/model.md."
        }
        false => "These settings give no guarantee: other runs may show it.",
    }));
    lines.extend(anomaly.allowing(config).map(|other| format!("It can happen with {other}")));
    lines.join("\n")
}

fn delay(text: &str) -> Result<Duration, String> {
    let delay: Duration = text.parse().map_err(|error: Error| error.message)?;
    match delay.0 > 0 && delay < MESSAGE_LIFETIME {
        true => Ok(delay),
        false => {
            Err(format!("give a time above 0 and below {MESSAGE_LIFETIME}, when messages expire"))
        }
    }
}

/// Reads the words of a `cluster` line.
fn config(words: &[String]) -> ringscope_engine::base::Result<ClusterConfig> {
    let mut session = Session::printing();
    session.run_script(&format!("cluster {}\n---\n", words.join(" ")))?;
    Ok(*session.world().expect("a cluster line creates a cluster").config())
}
