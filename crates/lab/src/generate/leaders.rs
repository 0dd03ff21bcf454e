//! Adapts a plan to a cluster with leaders.

use ringscope_engine::base::{Duration, NodeId, RandomStream, VirtualTime};
use ringscope_engine::partition::Handover;
use ringscope_engine::protocol::{Millis, Modes, ReplicationMode, Switch};
use ringscope_engine::ring::{Change, OperatorRequest, Weight};
use ringscope_engine::sim::{ClusterConfig, Command, Split};

use super::{Steps, bank, one_in_hundred, pick};
use crate::plan::{Plan, Step};

/// The longest pause between two steps, in heartbeats. It lets a partition fall asleep.
const LONGEST_PAUSE: u64 = 60;

pub(super) fn fitting(mut plan: Plan) -> Plan {
    let config = bank::with_time(plan.config).with_replication(ReplicationMode::Leader);
    let mut stream = RandomStream::new(config.seed, "leaders");
    let modes = modes(&mut stream, config.network.typical_us());
    plan.config = ClusterConfig { modes, ..config };
    let longest_pause = Duration(LONGEST_PAUSE * modes.heartbeat.span().0);
    plan.steps.iter_mut().for_each(|step| adapt(step, modes.max_drift() as i32));
    plan.steps.sort_by_key(|(at, _)| *at);
    let (mut before, mut now) = (VirtualTime::ZERO, VirtualTime::ZERO);
    for (at, _) in &mut plan.steps {
        now += at.since(before).min(longest_pause);
        before = std::mem::replace(at, now);
    }
    plan.heal_at = now + plan.heal_at.since(before).min(longest_pause);
    for _ in 0..stream.below(8) {
        let order = match stream.below(2) {
            0 => Command::Divide(plan.key(stream.below(Plan::KEYS.into()) as u8)),
            _ => Command::HandOver(Handover {
                from: NodeId(stream.below(config.nodes.into()) as u16),
                to: None,
            }),
        };
        let at = VirtualTime(stream.below(now.0 + 1));
        plan.steps.push((at, Step::Fault(order)));
    }
    for _ in 0..stream.below(4) {
        let at = VirtualTime(stream.below(now.0 + 1));
        plan.steps
            .extend(isolation(&mut stream, &plan.config, at).into_iter().filter(|it| it.0 < now));
    }
    plan.steps.sort_by_key(|(at, _)| *at);
    plan
}

/// The test of a lease: a node with a slow clock is cut off for longer than an election takes. The others
/// have fast clocks, and sometimes restart.
fn isolation(stream: &mut RandomStream, config: &ClusterConfig, at: VirtualTime) -> Steps {
    let (alone, restarts) =
        (NodeId(stream.below(config.nodes.into()) as u16), one_in_hundred(stream, 30));
    let mut commands =
        vec![Command::Split(Split { nodes: vec![alone], from: Vec::new(), oneway: false })];
    for node in (0..config.nodes).map(NodeId) {
        let drift_ppm = Some(config.modes.max_drift() as i32 * if node == alone { -1 } else { 1 });
        commands.push(Command::SetClock { node, skew: None, drift_ppm });
        if restarts && node != alone {
            commands.extend([Command::Crash(node), Command::Restart(node)]);
        }
    }
    let end = at + Duration((6 + stream.below(16)) * config.modes.heartbeat.span().0);
    let timed = commands.into_iter().map(|command| (at, command)).chain([(end, Command::Heal)]);
    timed.map(|(at, command)| (at, Step::Fault(command))).collect()
}

/// Draws short leases, logs and limits, so that a run has many elections and copies.
fn modes(stream: &mut RandomStream, latency_us: u64) -> Modes {
    let heartbeat = (latency_us * (3 + stream.below(6))).div_ceil(1_000) as u16;
    Modes {
        replication: ReplicationMode::Leader,
        heartbeat: Millis(heartbeat),
        lease: Millis(heartbeat * pick(stream, &[2, 4, 8, 8, 16])),
        margin: pick(stream, &[0, 1, 50]),
        ask_peers: pick(stream, &[Switch::On, Switch::On, Switch::Off]),
        log_entries: pick(stream, &[0, 4, 64]),
        partitions: pick(stream, &[1, 1, 2, 3]),
        partition_writes: pick(stream, &[4, 1_000, 1_000, 1_000, 1_000, 1_000]),
        partition_kb: pick(stream, &[0, 1, 1_000, 1_000]),
        split_after: Millis(1_000),
        ..Modes::default()
    }
}

/// Keeps clocks within the bound on drift, and gives scheduled commands at their time, which moves.
fn adapt((at, step): &mut (VirtualTime, Step), max_drift: i32) {
    if let Step::Fault(Command::Schedule { at: due, command }) = step {
        (*at, *step) = (*due, Step::Fault((**command).clone()));
    }
    match step {
        Step::Fault(Command::SetClock { drift_ppm: Some(drift), .. }) => {
            *drift = drift.signum() * max_drift
        }
        Step::Fault(Command::ChangeTopology(OperatorRequest::Change(
            Change::Add { weight, .. } | Change::Join { weight, .. },
        ))) => *weight = Weight::ONE,
        _ => {}
    }
}
