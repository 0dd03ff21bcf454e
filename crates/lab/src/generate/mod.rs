//! Draws a plan from a seed.
//!
//! Each part has its own random stream, so that, for example, another number of requests does not
//! change the faults.

mod bank;
mod cluster;
mod faults;
mod leaders;
mod overload;
mod own_ring;
mod topology;
mod workload;

use super::{Bounds, Plan, Step};
use crate::PlannedRequest;
use ringscope_engine::base::{Duration, RandomStream, VirtualTime};
use ringscope_engine::data::Resolution;
use ringscope_engine::protocol::{Capability, Interval, QuorumMode};
use ringscope_engine::sim::{ClusterConfig, Command};

/// The share of runs that are repeated, in percent. A repeated run takes four times as long.
const REPEATED_PER_HUNDRED: u64 = 3;

/// The division of a run's time.
#[derive(Clone, Copy, Debug)]
struct Layout {
    /// From the first request to the last.
    span: Duration,
    /// Number of bursts in which the requests come, with long quiet periods between them.
    bursts: u64,
    /// Length of a burst.
    burst: Duration,
}

impl Plan {
    /// Draws the plan of a seed.
    pub fn of_seed(seed: u64, bounds: &Bounds) -> Plan {
        let mut stream = RandomStream::new(seed, "plan");
        let mut config = cluster::draw(seed, bounds);
        let has_own_ring = is_drawn(seed, "own ring", bounds.layouts);
        if has_own_ring {
            own_ring::draw(seed, &mut config);
        }
        let has_log = bounds.replication.has(Capability::Log);
        let resolution =
            match one_in_hundred(&mut stream, 40) && bounds.replication.has(Capability::Quorums) {
                true => Resolution::Siblings,
                false => Resolution::LastWriterWins,
            };
        let last_wins = resolution == Resolution::LastWriterWins;
        let layout = lay_out(&mut stream, &mut config, bounds.ops);
        let losses = losses(&mut stream, &config);
        let has_collections = last_wins && is_drawn(seed, "collections", bounds.collections);
        let mut steps = workload::draw(seed, bounds.ops, layout, resolution, has_collections);
        steps.extend(faults::draw(seed, &config, layout, bounds.faults));
        let mut changes = topology::draw(seed, &config, layout, bounds.changes.into());
        if has_own_ring {
            own_ring::fit_changes(seed, &config, &mut changes);
        }
        if !changes.is_empty() {
            config.modes.balancer = topology::balancer(seed);
        }
        steps.extend(changes);
        let is_indexed = last_wins && is_drawn(seed, "indexes", bounds.indexes);
        if is_indexed {
            steps.extend(index_changes(seed, layout));
        }
        let keeps_past = last_wins && (has_log || is_drawn(seed, "backups", bounds.backups));
        if keeps_past {
            look_back(seed, &mut steps);
        }
        let has_transfers = is_drawn(seed, "transfers", bounds.transfers);
        if has_transfers {
            steps.extend(bank::draw(seed, layout));
        } else if !has_log && is_drawn(seed, "own quorums", bounds.own_quorums) {
            workload::give_own_quorums(seed, config.n, &mut steps);
        }
        if is_drawn(seed, "overload", bounds.overload) {
            steps.extend(overload::draw(&config, layout, bounds.ops));
        }
        // A step has hundreds of bytes, and this sort moves each one only once.
        steps.sort_by_key(|(at, _)| *at);
        let heal_at = VirtualTime::ZERO + layout.span + Duration(stream.below(config.timeout.0));
        // A round may write an expired version again. Then the content at an earlier time is
        // unknown, so a plan that reads earlier times has either rounds or expiry.
        let expires = last_wins
            && (has_log || !(keeps_past && has_rounds(&steps)))
            && is_drawn(seed, "expiry", bounds.expiry);
        if expires {
            steps.insert(0, (VirtualTime::ZERO, Step::Fault(Plan::expire())));
        }
        if keeps_past {
            steps.insert(0, (VirtualTime::ZERO, Step::Fault(Plan::recover())));
        }
        let plan = Plan {
            config,
            resolution,
            is_indexed,
            expires,
            has_collections,
            has_transfers,
            steps,
            restores_to: keeps_past.then(|| restored_instant(seed)),
            heal_at,
            losses,
            waits_for_collection: one_in_hundred(&mut stream, 25),
            is_repeated: one_in_hundred(&mut stream, REPEATED_PER_HUNDRED),
        };
        let plan = if has_log { leaders::fitting(plan) } else { plan };
        if has_transfers { bank::fitting(plan) } else { plan }
    }
}

fn has_rounds(steps: &Steps) -> bool {
    steps.iter().any(|(_, step)| matches!(step, Step::Ask { planned, .. } if planned.is_by_round()))
}

/// Chooses the length of the run, and the intervals of background work to match: short enough that
/// much of it happens during the run, and long enough that other work happens too.
fn lay_out(stream: &mut RandomStream, config: &mut ClusterConfig, ops: u32) -> Layout {
    let leg = config.network.typical_us();
    let gap = leg * (1 + stream.below(8)) / 2;
    let work = (gap * u64::from(ops)).max(10 * config.timeout.0);
    let bursts = if one_in_hundred(stream, 20) { 2 + stream.below(3) } else { 1 };
    let burst = Duration(work / bursts);
    let quiet = (bursts - 1) * (8_000_000 + stream.below(14_000_000));
    let span = Duration(work + quiet);
    let mut interval = |least: u64, most: u64| {
        let parts = least + stream.below(most - least);
        Interval(Some(Duration((span.0 / parts).clamp(10_000, 2_000_000))))
    };
    config.modes.gossip = interval(30, 150);
    config.modes.anti_entropy = interval(8, 60);
    if one_in_hundred(stream, 4) {
        config.modes.gossip = Interval::OFF;
    }
    Layout { span, bursts, burst }
}

/// Draws how many nodes at a time may lose their disk: mostly as many as the promises allow.
fn losses(stream: &mut RandomStream, config: &ClusterConfig) -> u16 {
    let promised = match config.modes.quorum {
        QuorumMode::Strict => u16::from(config.w) - 1,
        QuorumMode::Sloppy => 0,
    };
    match stream.below(100) {
        0..65 => promised,
        65..75 => 0,
        _ => 1 + stream.below(u64::from(config.nodes) - 1) as u16,
    }
}

/// Whether a run has a feature that this percentage of runs have.
fn is_drawn(seed: u64, what: &str, share: u8) -> bool {
    one_in_hundred(&mut RandomStream::new(seed, what), share.into())
}

fn one_in_hundred(stream: &mut RandomStream, share: u64) -> bool {
    stream.below(100) < share
}

fn pick<T: Copy>(stream: &mut RandomStream, all: &[T]) -> T {
    all[stream.below(all.len() as u64) as usize]
}

/// Returns the step for a command at a time. This percentage of commands is scheduled in advance.
fn sometimes_scheduled(
    stream: &mut RandomStream,
    share: u64,
    at: VirtualTime,
    command: Command,
) -> (VirtualTime, Step) {
    if !one_in_hundred(stream, share) {
        return (at, Step::Fault(command));
    }
    let given_at = VirtualTime(stream.below(at.0 + 1));
    (given_at, Step::Fault(Command::Schedule { at, command: Box::new(command) }))
}

/// The steps of a plan, with their times.
type Steps = Vec<(VirtualTime, Step)>;

/// Turns some reads into reads as of an earlier time, mostly a recent one.
fn look_back(seed: u64, steps: &mut Steps) {
    let mut stream = RandomStream::new(seed, "looks");
    let looks = 10 + stream.below(50);
    for (_, step) in steps {
        let Step::Ask { planned, .. } = step else { continue };
        let (is_chosen, share) = (one_in_hundred(&mut stream, looks), thousandths(&mut stream));
        if is_chosen && matches!(planned, PlannedRequest::Get | PlannedRequest::GetConsistent) {
            *planned = PlannedRequest::Past { share };
        }
    }
}

/// The time to which the table is restored at the end, in thousandths of the run.
fn restored_instant(seed: u64) -> u16 {
    // In the last part of a run the cluster comes to rest, and no item changes.
    RandomStream::new(seed, "restore").below(600) as u16
}

fn thousandths(stream: &mut RandomStream) -> u16 {
    match stream.below(3) {
        0 => stream.below(1_001) as u16,
        _ => 1_000 - stream.below(100) as u16,
    }
}

/// Each index exists from the beginning, or is added during the run. Some are dropped and added
/// again.
fn index_changes(seed: u64, layout: Layout) -> Steps {
    let mut stream = RandomStream::new(seed, "indexes over time");
    let mut steps = Steps::new();
    for index in 0..Plan::indexes().len() {
        let mut at = VirtualTime::ZERO;
        if one_in_hundred(&mut stream, 30) {
            at.0 += stream.below(layout.span.0);
        }
        steps.push((at, Step::Fault(Plan::alteration(index, true))));
        if one_in_hundred(&mut stream, 15) {
            at.0 += stream.below(layout.span.0);
            steps.push((at, Step::Fault(Plan::alteration(index, false))));
            at.0 += stream.below(layout.span.0 / 4);
            steps.push((at, Step::Fault(Plan::alteration(index, true))));
        }
    }
    steps
}
