//! The report of the load balancer.

use std::fmt::Write as _;

use ringscope_engine::base::tenths;
use ringscope_engine::protocol::load::Policy;
use ringscope_engine::quorum::Node;
use ringscope_engine::sim::World;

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
