//! `ringscope staleness`: how often a read returns the newest write, observed and predicted.

use clap::Args;
use serde_json::{Value, json};

use super::parallel;
use ringscope_engine::base::{Duration, Error, tenths};
use ringscope_engine::protocol::{Coordinators, MESSAGE_LIFETIME};
use ringscope_engine::sim::{ClusterConfig, NetworkPreset};
use ringscope_lab::{Prediction, Reads, observe, predict};

/// Show how often a read returns the newest write, by the time since that write was acknowledged.
///
/// Observed in a running cluster, and predicted by the WARS model of Bailis et al. ("Probabilistically
/// Bounded Staleness for Practical Partial Quorums", VLDB 2012).
#[derive(Args)]
pub struct Options {
    /// Latencies: ideal, lan, wan, or as measured by the paper lnkd-ssd, lnkd-disk, ymmr
    #[arg(long, default_value = "lnkd-disk")]
    network: NetworkPreset,
    /// Replicas of each item
    #[arg(long, default_value_t = 3)]
    n: u8,
    /// Replicas that must answer a read
    #[arg(long, default_value_t = 1)]
    r: u8,
    /// Replicas that must acknowledge a write
    #[arg(long, default_value_t = 1)]
    w: u8,
    /// Number of nodes (default: 5, or two more than replicas)
    #[arg(long)]
    nodes: Option<u16>,
    /// Nodes that coordinate requests: any, as in the paper and in Cassandra, or replica
    #[arg(long, default_value = "any")]
    coordinator: Coordinators,
    /// Times between the acknowledgement and the read
    #[arg(long, value_name = "TIMES", value_delimiter = ',', value_parser = delay,
        default_value = "0,1ms,5ms,10ms,50ms")]
    at: Vec<Duration>,
    /// Number of writes to observe, each with one read for every time
    #[arg(long, default_value_t = 100_000, value_parser = clap::value_parser!(u32).range(1..=10_000_000))]
    writes: u32,
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

/// Number of parts into which the writes are divided, each with a seed of its own. It is fixed, so
/// that the result does not depend on the machine.
const PARTS: u32 = 16;
/// Number of samples of the prediction.
const SAMPLES: u32 = 400_000;
/// The share of reads for which the time is shown after which they return the newest write.
const VISIBLE: f64 = 0.999;

/// Reads a time between a write and a read, for which `0` needs no unit.
fn delay(text: &str) -> Result<Duration, String> {
    let delay = match text.trim() {
        "0" => Duration(0),
        text => text.parse::<Duration>().map_err(|error| error.message)?,
    };
    match delay <= MESSAGE_LIFETIME {
        true => Ok(delay),
        false => Err(format!("use at most {MESSAGE_LIFETIME}: by then, every message has arrived")),
    }
}

/// Observes and predicts, and prints both.
pub fn run(options: &Options) -> Result<(), Error> {
    let Options { network, n, r, w, coordinator, seed, .. } = *options;
    let nodes = options.nodes.unwrap_or(5.max(u16::from(n) + 2));
    let config =
        ClusterConfig { nodes, n, r, w, network, coordinator, seed, ..ClusterConfig::default() };
    config.check()?;
    let mut delays = options.at.clone();
    delays.sort();
    delays.dedup();
    let prediction = predict(&config, SAMPLES);
    let seen = observed(&config, &delays, options.writes);
    let measured = Measured { config, writes: options.writes, delays, seen, prediction };
    match options.json {
        true => outln!("{}", as_json(&measured)),
        false => out!("{}", as_text(&measured)),
    }
    Ok(())
}

/// The reads that were observed at each delay, and the prediction for the same cluster.
struct Measured {
    config: ClusterConfig,
    writes: u32,
    delays: Vec<Duration>,
    seen: Vec<Reads>,
    prediction: Prediction,
}

/// Observes on all cores.
fn observed(config: &ClusterConfig, delays: &[Duration], writes: u32) -> Vec<Reads> {
    let parts: Vec<u32> = (0..PARTS.min(writes)).collect();
    let seen = parallel::map(&parts, |part| {
        let seed = config.seed.wrapping_add(u64::from(*part) << 32);
        let more = u32::from(*part < writes % PARTS);
        observe(&ClusterConfig { seed, ..*config }, delays, writes / PARTS + more)
    });
    let mut all = vec![Reads::default(); delays.len()];
    for part in seen {
        all.iter_mut().zip(part).for_each(|(all, reads)| all.add(reads));
    }
    all
}

fn as_text(Measured { config, writes, delays, seen, prediction }: &Measured) -> String {
    let ClusterConfig { nodes, n, r, w, network, coordinator, .. } = config;
    let mut text = format!(
        "Reads that return the newest write, by the time since it was acknowledged\n\
         N={n} R={r} W={w}, network {network}, {nodes} nodes, coordinator {coordinator}, {writes} \
         writes\n\n\
         {:>9}  {:>9}  {:>9}\n",
        "after", "observed", "predicted"
    );
    for (delay, reads) in delays.iter().zip(seen) {
        let [observed, predicted] = [reads.share(), prediction.fresh_after(*delay)]
            .map(|it| format!("{}%", tenths(it * 100.0)));
        text += &format!("{:>9}  {observed:>9}  {predicted:>9}\n", delay.readable());
    }
    let visible = prediction.visibility(VISIBLE);
    text + &match visible.0 {
        0 => "\nAt least 99.9% of reads return the newest write at once.\n".to_owned(),
        _ => format!("\n99.9% of reads return the newest write after {}.\n", visible.readable()),
    }
}

fn as_json(Measured { config, writes, delays, seen, prediction }: &Measured) -> Value {
    let ClusterConfig { nodes, n, r, w, network, coordinator, seed, .. } = config;
    let reads = delays.iter().zip(seen).map(|(delay, reads)| {
        json!({
            "after_us": delay.0,
            "reads": reads.total,
            "observed": reads.share(),
            "predicted": prediction.fresh_after(*delay),
        })
    });
    json!({
        "nodes": nodes, "n": n, "r": r, "w": w, "seed": seed,
        "network": network.to_string(), "coordinator": coordinator.to_string(),
        "writes": writes,
        "fresh": reads.collect::<Vec<_>>(),
        "fresh_999_us": prediction.visibility(VISIBLE).0,
    })
}
