//! The results of workloads in words: of the last second, and of each one that has ended.

use crate::text;
use crate::text::counts::{self, grouped};
use ringscope_engine::base::{Duration, NodeId, VirtualTime};
use ringscope_engine::protocol::Limit;
use ringscope_engine::sim::World;
use ringscope_engine::travel::{
    Activity, Demand, Measured, Metrics, Percentile, Slot, WorkloadSummary,
};

/// Number of ended workloads that are listed.
const SUMMARIES: usize = 3;

pub fn title(is_playing: bool) -> &'static str {
    if is_playing { text!("Workload is running") } else { text!("Workload is paused") }
}

/// Summarises the results of a workload in a sentence.
pub fn words(activity: &Activity, now: VirtualTime) -> String {
    let Measured { counts: slot, span } = activity.of_late(now);
    let rate = |count: u32| grouped(per_second(count, span).round() as usize);
    let (asked, done) = (rate(slot.asked), rate(slot.latency.total() as u32));
    let words = match slot.failed {
        0 => text!("{asked} requests/s sent, {done} completed", asked, done),
        failed => {
            let failed = rate(failed);
            text!("{asked} requests/s sent, {done} completed, {failed} failed", asked, done, failed)
        }
    };
    match slot.permille(990) {
        Some(Percentile::Took(most)) => {
            text!("{words}, p99 latency {most}.", words, most = counts::span(most))
        }
        Some(Percentile::TimedOut) | None => words + ".",
    }
}

/// Returns the load of a node in a period: in a cluster with capacities, the operations that have reached it,
/// and otherwise its reads and writes.
pub(crate) fn load_of(node: NodeId, slot: &Slot, has_capacity: bool) -> u32 {
    match has_capacity {
        true => slot.demand.get(node.index()).map_or(0, Demand::total),
        false => slot.served.get(node.index()).copied().unwrap_or(0),
    }
}

/// Returns the operations that a node can do in a second. Without a limit, that is the highest capacity.
pub(crate) fn capacity_of(node: NodeId, world: &World) -> f64 {
    world.queue(node).map_or(Limit::MOST.0, |queue| queue.capacity).into()
}

/// Converts a count over a time span into a rate per second.
pub fn per_second(count: u32, span: Duration) -> f64 {
    f64::from(count) * 1_000_000.0 / span.0.max(1) as f64
}

/// Returns the results of the latest workloads that have ended, the last one first.
pub fn summaries(metrics: &Metrics) -> Vec<String> {
    metrics.ended_workloads().rev().take(SUMMARIES).map(summary).collect()
}

fn summary(summary: &WorkloadSummary) -> String {
    let WorkloadSummary { table, from, until, sent, writes, latency, failed, failures, .. } =
        summary;
    let (span, percent) = (until.unwrap_or(*from).since(*from), 100 * writes / sent.max(&1));
    let rate =
        grouped(per_second(*sent as u32, span.max(Duration::from_ms(1_000))).round() as usize);
    let time = |at: VirtualTime| counts::span(Duration(at.0));
    let [from, until] = [*from, until.unwrap_or(*from)].map(time);
    let [sent, failed] = [*sent, *failed].map(|it| grouped(it as usize));
    let result = match failures.map(|it| it.map(time)) {
        Some([first, last]) => {
            text!("Failed: {failed}, from {first} to {last}.", failed, first, last)
        }
        None => text!("None failed.").into(),
    };
    let words = text!(
        "{table}, from {from} to {until}. Requests: {sent}, or {rate}/s, {percent}% of them writes. {result}",
        rate,
        percent,
        table,
        from,
        until,
        sent,
        result
    );
    let percentile =
        |it: u64| Some(format!("p{} {}", it / 10, counts::span(latency.permille(it)?)));
    match Vec::from_iter([500, 900, 990].into_iter().filter_map(percentile)).join(", ") {
        none if none.is_empty() => words,
        percentiles => text!("{words} Latency: {percentiles}.", words, percentiles),
    }
}
