//! The report on workloads.

use std::fmt::Write as _;

use ringscope_engine::base::{Duration, NodeId, hundredths, tenths};
use ringscope_engine::sim::Command;
use ringscope_engine::travel::{History, Slot};
use ringscope_syntax::command_line;

/// Reports the running workloads, and the results of all requests in the last second.
pub(super) fn workloads(history: &History) -> String {
    let mut text = String::new();
    let world = history.world();
    for running in world.workloads() {
        let line = command_line(&Command::StartWorkload(running.workload.clone()));
        let _ = writeln!(
            text,
            "{} since {}, {} sent: {line}",
            running.id, running.since, running.asked
        );
    }
    if text.is_empty() {
        text += "no workloads\n";
    }
    let activity = history.metrics().activity();
    let (Slot { asked, latency, failed, served }, span) = activity.of_late(world.now());
    if asked == 0 && latency.total() == 0 && failed == 0 {
        return text;
    }
    let done = latency.total();
    let span = Duration::from_ms(span.0 / 1_000);
    let _ = writeln!(
        text,
        "in the last {}: {asked} sent, {done} completed, {failed} failed",
        span.readable()
    );
    if let Some((half, most)) = latency.permille(500).zip(latency.permille(990)) {
        let (half, most) = (half.readable(), most.readable());
        let _ = writeln!(text, "latency: p50 {half}, p99 {most}");
    }
    let all = served.iter().sum::<u32>().max(1);
    for (number, count) in (0..).zip(&served) {
        let share = tenths(f64::from(*count) * 100.0 / f64::from(all));
        let _ = writeln!(text, "{} served {count} reads and writes, {share}%", NodeId(number));
    }
    for (key, share) in activity.hottest() {
        let _ = writeln!(text, "{key} gets {}% of the requests", hundredths(share));
    }
    text
}
