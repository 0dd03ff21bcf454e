//! Reports on the load: workloads, and the balancer.

use std::fmt::Write as _;

use super::nodes::queue;
use ringscope_engine::base::{Duration, NodeId, counted, hundredths, joined, tenths};
use ringscope_engine::protocol::load::Policy;
use ringscope_engine::quorum::Node;
use ringscope_engine::sim::World;
use ringscope_engine::travel::{History, Measured, Slot, WorkloadSummary};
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
    let counts_operations = (0..world.config().nodes).any(|it| world.queue(NodeId(it)).is_some());
    for (node, load, bears) in world.node(seen.by).map(Node::loads).unwrap_or_default() {
        let rate = |thousandths: u64| tenths(thousandths as f64 / 1_000.0);
        let (reads, writes) = (rate(load.reads), rate(load.writes));
        let demand = match counts_operations {
            true => format!("{reads} operations"),
            false => format!("{reads} read and {writes} write units"),
        };
        let (bytes, queue) = (load.bytes, queue(world.queue(node)));
        let _ = writeln!(text, "{node}: {bears}: {demand} per second, {bytes} bytes{queue}");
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

/// Reports the running workloads, those that have ended, and the results of all requests in the last second.
pub(super) fn workloads(history: &History) -> String {
    let mut text = String::new();
    let world = history.world();
    for running in world.workloads() {
        let line = command_line(&world.workload_command(running));
        let _ = writeln!(
            text,
            "{} since {}, {} sent: {line}",
            running.id, running.since, running.asked
        );
    }
    if text.is_empty() {
        text += "no workloads\n";
    }
    history.metrics().ended_workloads().for_each(|it| text += &summary(it));
    let activity = history.metrics().activity();
    let Measured { counts, span } = activity.of_late(world.now());
    let Slot { asked, latency, failed, mut served, retries, failed_attempts, .. } = counts;
    if asked == 0 && latency.total() == 0 && failed == 0 {
        return text;
    }
    let done = latency.total();
    let attempts = match retries {
        0 => String::new(),
        _ => format!("; {} with retries", counted(asked + retries, "attempt")),
    };
    let span = Duration::from_ms(span.0 / 1_000);
    let _ = writeln!(
        text,
        "in the last {}: {asked} sent, {done} completed, {failed} failed{attempts}",
        span.readable()
    );
    let causes = failed_attempts.iter().map(|(cause, count)| format!("{count} {cause}"));
    let causes = joined(causes, ", ");
    if !causes.is_empty() {
        let _ = writeln!(text, "failed attempts: {causes}");
    }
    if let Some((half, most)) = latency.permille(500).zip(latency.permille(990)) {
        let (half, most) = (half.readable(), most.readable());
        let _ = write!(text, "latency: p50 {half}, p99 {most}");
        if failed > 0 {
            let share = f64::from(failed) * 100.0 / (done + u64::from(failed)) as f64;
            let _ = write!(text, "; {}% failed", tenths(share));
        }
        text.push('\n');
    }
    // A node that is overloaded may have served nothing.
    let with_queue = (0..world.config().nodes).rfind(|it| world.queue(NodeId(*it)).is_some());
    served.resize(served.len().max(with_queue.map_or(0, |last| usize::from(last) + 1)), 0);
    let all = served.iter().sum::<u32>().max(1);
    for (number, count) in (0..).zip(&served) {
        let share = tenths(f64::from(*count) * 100.0 / f64::from(all));
        let (node, queue) = (NodeId(number), queue(world.queue(NodeId(number))));
        let _ = writeln!(text, "{node} served {count} reads and writes, {share}%{queue}");
    }
    for (key, share) in activity.hottest() {
        let (table, key) = (key.table(), key.partition_text());
        let _ = writeln!(text, "{table}/{key} gets {}% of the requests", hundredths(share));
    }
    for (entry, share) in activity.hottest_of_indexes() {
        let (index, key) = (entry.table(), entry.partition_text());
        let _ = writeln!(text, "{index}/{key} gets {}% of the index's updates", hundredths(share));
    }
    text
}

/// Reports the results of a workload that has ended.
fn summary(summary: &WorkloadSummary) -> String {
    let WorkloadSummary { id, table, from, until, sent, latency, failed, failures, .. } = summary;
    let (until, completed) = (until.unwrap_or(*from), latency.total());
    let mut text = format!(
        "{id} on {table}, from {from} to {until}: {sent} sent, {completed} completed, {failed} failed"
    );
    if let Some([first, last]) = failures {
        let _ = write!(text, " from {first} to {last}");
    }
    let percentile = |permille: u64| {
        Some(format!("p{} {}", permille / 10, latency.permille(permille)?.readable()))
    };
    let percentiles = joined([500, 900, 990].into_iter().filter_map(percentile), ", ");
    text + if percentiles.is_empty() { "" } else { "; " } + &percentiles + "\n"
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
