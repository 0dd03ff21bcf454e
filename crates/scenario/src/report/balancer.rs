//! Reports on the load: workloads, and the balancer.

use std::fmt::Write as _;

use ringscope_engine::base::{Duration, NodeId, hundredths, tenths};
use ringscope_engine::protocol::load::Policy;
use ringscope_engine::quorum::Node;
use ringscope_engine::sim::{Command, World};
use ringscope_engine::travel::{History, Slot};
use ringscope_syntax::command_line;

/// Reports the load of each node, the balancer's finding, and its last changes of the ring.
pub(super) fn balancer(world: &World) -> String {
    let policy = world.config().modes.balancer;
    if policy == Policy::Off {
        return "the balancer is off\n".to_owned();
    }
    let Some(seen) = world.balancing() else {
        return format!("balancer={policy}: no node is up to run it\n");
    };
    let mut text = format!("balancer={policy}: runs on {}\n", seen.by);
    for (node, load, bears) in world.node(seen.by).map(Node::loads).unwrap_or_default() {
        let rate = |thousandths: u64| tenths(thousandths as f64 / 1_000.0);
        let (reads, writes) = (rate(load.reads), rate(load.writes));
        let _ = writeln!(
            text,
            "{node}: {bears}: {reads} read and {writes} write units per second, {} bytes",
            load.bytes
        );
    }
    if let Some(finding) = &seen.finding {
        let _ = writeln!(text, "{finding}");
    }
    for hot in &seen.hot {
        let _ = writeln!(text, "{hot}");
    }
    for (at, why) in &seen.done {
        let _ = writeln!(text, "at {at} the balancer {why}");
    }
    text
}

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

#[cfg(test)]
mod tests {
    use crate::Session;

    #[test]
    fn a_run_with_a_balancer_goes_on_from_a_snapshot() {
        let script = "trace off
cluster nodes=4 vnodes=4 n=2 r=1 w=1 seed=3 gossip=100ms balancer=throughput
workload rate=200 items=200 keys=zipf size=50
run 6500ms
snapshot a
run 8s
digest
balancer
restore a
run 8s
digest
balancer
---
";
        let output = Session::default().run_script(script).unwrap();
        let lines: Vec<&str> = output.lines().filter(|line| line.contains("state")).collect();
        assert!(lines.len() == 2 && lines[0] == lines[1], "{output}");
        assert!(output.contains("moves token range"), "{output}");
    }
}
