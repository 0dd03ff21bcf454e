//! The status of traffic: the result of its requests, and the cause.

use super::{marks, queues};
use crate::item::is_running;
use crate::load::{balancer, hottest};
use crate::session::PageSession;
use crate::story::{Status, Tone};
use crate::text;
use crate::text::counts::{self, grouped};
use ringscope_engine::base::{Duration, NodeId};
use ringscope_engine::protocol::FailureCause;
use ringscope_engine::sim::{QueueStatus, World};
use ringscope_engine::travel::{Metrics, OtherNodes, Overload, OverloadCause, Slot, Strain};

pub fn of(session: &PageSession) -> Status {
    let (world, metrics) = (session.world(), session.history().metrics());
    if !world.has_workload() {
        let detail = text!("The nodes still work off their queues.");
        return Status::new(Tone::Plain, text!("Traffic has stopped"), detail);
    }
    let slot = metrics.activity().of_late(world.now()).counts;
    let running = Vec::from_iter(queues(world).filter(|(node, _)| is_running(world, *node)));
    let overload = Overload::of(world, metrics);
    let (tone, title) = result(&slot, overload.is_some(), world);
    let detail = balancer::latest_move(session)
        .or_else(|| overload.map(|it| with_overload(it, world, metrics)))
        .unwrap_or_else(|| without_overload(world, &slot, &running));
    Status::new(tone, title, detail)
}

fn result(slot: &Slot, has_overload: bool, world: &World) -> (Tone, String) {
    let (succeeded, failed) = (slot.latency.total(), u64::from(slot.failed));
    let has_failed_attempts = slot.failed_attempts.iter().next().is_some();
    if succeeded == 0 {
        return match has_failed_attempts || has_overload {
            true => (Tone::Bad, text!("No request succeeds").into()),
            false => (Tone::Plain, text!("Clients are sending requests").into()),
        };
    }
    if failed > 0 {
        let percent = (100 * failed / (succeeded + failed)).max(1);
        (Tone::Bad, text!("{percent}% of the requests fail", percent))
    } else if has_failed_attempts {
        (Tone::Warn, text!("Some requests need retries").into())
    } else if !slot.is_fast(world) {
        (Tone::Warn, text!("Requests succeed, but slowly").into())
    } else {
        (if has_overload { Tone::Warn } else { Tone::Good }, text!("All requests succeed").into())
    }
}

fn without_overload(world: &World, slot: &Slot, running: &[(NodeId, QueueStatus)]) -> String {
    let absent =
        Vec::from_iter(queues(world).map(|(node, _)| node).filter(|it| !is_running(world, *it)));
    let cause = slot.failed_attempts.iter().max_by_key(|(_, count)| *count).map(|(cause, _)| cause);
    let busiest = running.iter().max_by_key(|(_, queue)| queue.busy_percent);
    match (cause, busiest) {
        (Some(FailureCause::Throttled), _) => text!("The table is throttled.").into(),
        (Some(FailureCause::Overloaded), _) => text!("A full queue has refused requests.").into(),
        (Some(FailureCause::Unavailable), _) if !absent.is_empty() => {
            text!("Too few replicas respond without {nodes}.", nodes = counts::names(&absent))
        }
        (Some(FailureCause::Unavailable), _) | (_, None) => {
            text!("Too few replicas can be reached.").into()
        }
        (Some(FailureCause::Timeout), _) => text!("Some responses have come too late.").into(),
        (_, Some((node, queue))) => {
            let capacity = grouped(queue.capacity as usize);
            let why = match running.iter().all(|(_, other)| other.capacity == queue.capacity) {
                true => text!("Each node has a capacity of {capacity} operations/s.", capacity),
                false => text!("{node} has a capacity of {capacity} operations/s.", node, capacity),
            };
            match slot.latency.permille(990).map(counts::span) {
                Some(p99) => text!("99% take at most {p99}. {why}", p99, why),
                None => why,
            }
        }
    }
}

/// Says why nodes are overloaded.
fn with_overload(overload: Overload, world: &World, metrics: &Metrics) -> String {
    let nodes = counts::names(&overload.nodes);
    match overload.cause {
        _ if overload.is_hidden(world, metrics) => {
            text!(
                "The queue of {nodes} is long, but a quorum of other replicas responds first.",
                nodes
            )
        }
        OverloadCause::HotKey(key) => text!(
            "The hot key {key} overloads {nodes}. Other nodes cannot help with that key.",
            key = key.partition_text(),
            nodes
        ),
        OverloadCause::SlowNode(strain) => with_strain(nodes, strain, None),
        OverloadCause::TooLittleCapacity(strain, others) => {
            with_strain(nodes, strain, Some(others))
        }
        OverloadCause::Rush => {
            text!("The rush brings more work than the nodes can do, so their queues grow.").into()
        }
        OverloadCause::Retries if marks::had_rush(world) => {
            text!("The rush is over, but retries keep the queues full.").into()
        }
        OverloadCause::Retries => {
            text!("Retries keep the queues full. New requests alone would fit.").into()
        }
        OverloadCause::Hints => {
            text!("Hints for other nodes overload {nodes}. New requests alone would fit.", nodes)
        }
        OverloadCause::IndexUpdates { hot_key: Some(key) } => text!(
            "Index updates overload {nodes}. Most are for the hot key {key} of the index {index}.",
            nodes,
            key = key.partition_text(),
            index = hottest::index_of(&key).unwrap_or_default()
        ),
        OverloadCause::IndexUpdates { hot_key: None } => {
            text!("Requests and index updates take all the time of {nodes}.", nodes)
        }
        OverloadCause::RingChanged => text!(
            "The ring has changed, so nodes discard their queues, and open requests begin again."
        )
        .into(),
        OverloadCause::Backlog(time) => draining(time),
        OverloadCause::NotKnown => {
            let lengths = overload.nodes.iter().filter_map(|it| Some(world.queue(*it)?.waiting));
            let count = grouped(lengths.max().unwrap_or(0) as usize);
            text!("Up to {count} operations wait at {nodes}.", count, nodes)
        }
    }
}

/// `others` is `None` if the nodes are slower than the others.
fn with_strain(nodes: String, strain: Strain, others: Option<OtherNodes>) -> String {
    let (first, capacity) = (strain.demand, f64::from(strain.capacity));
    // The last digit would be chance.
    let step = if first < 50.0 { 1.0 } else { 10.0 };
    let rounded = (first / step).round() * step;
    let is_close = rounded < capacity;
    let [demand, capacity] = [rounded, capacity].map(|it| grouped(it as usize));
    let Some(others) = others else {
        return text!(
            "{nodes}: about {demand} operations/s for a capacity of {capacity}. Other nodes are faster.",
            nodes,
            demand,
            capacity
        );
    };
    match others {
        _ if is_close => text!(
            "{nodes}: about {demand} operations/s, so close to the capacity of {capacity} that queues stay long.",
            nodes,
            demand,
            capacity
        ),
        OtherNodes::None => {
            text!(
                "Each node gets about {demand} operations/s, and can do {capacity}.",
                demand,
                capacity
            )
        }
        OtherNodes::Full => text!(
            "{nodes}: about {demand} operations/s for a capacity of {capacity}. Other nodes have little room.",
            nodes,
            demand,
            capacity
        ),
        OtherNodes::HaveRoom => text!(
            "{nodes}: about {demand} operations/s for a capacity of {capacity}. Other nodes have room.",
            nodes,
            demand,
            capacity
        ),
        OtherNodes::HaveLessOfRing(percent) => text!(
            "{node} has {percent}% of the ring, and gets about {demand} operations/s for a capacity of {capacity}.",
            node = nodes,
            percent,
            demand,
            capacity
        ),
    }
}

fn draining(time: Duration) -> String {
    let seconds = time.0.max(1) as f64 / 1e6;
    let step = if seconds < 5.0 { 1.0 } else { 5.0 };
    let seconds = ((seconds / step).ceil() * step) as u32;
    text!(
        "Old requests are still ahead in the queues. Working them off takes about {seconds} s.",
        seconds
    )
}
