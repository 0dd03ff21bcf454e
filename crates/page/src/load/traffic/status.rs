//! The status of traffic: the result of its requests, and the cause.

use super::arrivals::Arrivals;
use super::{has_rush, is_overloaded, marks, queues};
use crate::item::is_running;
use crate::load::balancer;
use crate::session::PageSession;
use crate::story::{Status, Tone};
use crate::text;
use crate::text::counts::{self, grouped};
use ringscope_engine::base::NodeId;
use ringscope_engine::protocol::{Capability, FailureCause, MESSAGE_LIFETIME};
use ringscope_engine::sim::{QueueStatus, World};
use ringscope_engine::travel::Slot;

/// From this share of its capacity on, a node's demand explains its long queue.
const FULL: f64 = 0.88;
/// Requests are slow if so many times their p99 would time out.
const SLOW: u64 = 4;
/// A key with this share of all requests, in percent, is named as the cause.
const HOT: f64 = 30.0;
/// A share of the ring that is so many times the mean is named as the cause.
const LARGE: f64 = 1.3;

pub fn of(session: &PageSession) -> Status {
    let world = session.world();
    if !world.has_workload() {
        let detail = text!("The nodes still work off their queues.");
        return Status::new(Tone::Plain, text!("Traffic has stopped"), detail);
    }
    let slot = session.history().metrics().activity().of_late(world.now()).0;
    let running = Vec::from_iter(queues(world).filter(|it| is_running(world, it.0)));
    let overloaded = Vec::from_iter(running.iter().copied().filter(|it| is_overloaded(it.1)));
    let (tone, title) = result(&slot, !overloaded.is_empty(), world);
    let is_unnoticed = slot.failed_attempts.iter().next().is_none() && is_fast(&slot, world);
    let detail = balancer::latest_move(session)
        .or_else(|| with_overload(session, &overloaded, &running, is_unnoticed))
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
    } else if !is_fast(slot, world) {
        (Tone::Warn, text!("Requests succeed, but slowly").into())
    } else {
        (if has_overload { Tone::Warn } else { Tone::Good }, text!("All requests succeed").into())
    }
}

fn is_fast(slot: &Slot, world: &World) -> bool {
    slot.latency.permille(990).is_some_and(|p99| p99.0 <= world.config().timeout.0 / SLOW)
}

fn without_overload(world: &World, slot: &Slot, running: &[(NodeId, QueueStatus)]) -> String {
    let absent = Vec::from_iter(queues(world).map(|it| it.0).filter(|it| !is_running(world, *it)));
    let cause = slot.failed_attempts.iter().max_by_key(|it| it.1).map(|it| it.0);
    let busiest = running.iter().max_by_key(|it| it.1.busy_percent);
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
            let why = match running.iter().all(|it| it.1.capacity == queue.capacity) {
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

/// Says why queues are long. None if they are not, or only by chance.
fn with_overload(
    session: &PageSession,
    overloaded: &[(NodeId, QueueStatus)],
    running: &[(NodeId, QueueStatus)],
    is_unnoticed: bool,
) -> Option<String> {
    let longest = overloaded.iter().map(|it| it.1.waiting).max()?;
    let (world, own, whole) =
        (session.world(), Demand::of(session, overloaded), Demand::of(session, running));
    let nodes = counts::names(&Vec::from_iter(overloaded.iter().map(|it| it.0)));
    let hottest = session.history().metrics().activity().hottest();
    let is_general = overloaded.len() == running.len();
    Some(if world.config().capacity.queue.get().is_some_and(|most| longest > 2 * most) {
        // The queues are from before their limit, and nothing joins them. What is not served expires.
        draining((f64::from(longest) / own.capacity).min(MESSAGE_LIFETIME.0 as f64 / 1e6))
    } else if session.journal::<Arrivals>().has_repeats(world.now()) {
        text!("The ring has changed, so nodes discard their queues, and open requests begin again.")
            .into()
    } else if has_rush(world) {
        text!("The rush brings more work than the nodes can do, so their queues grow.").into()
    } else if !session.journal::<Arrivals>().is_complete(world.now()) {
        text!("Up to {count} operations wait at {nodes}.", count = grouped(longest as usize), nodes)
    } else if own.all < FULL * own.capacity {
        let seconds = f64::from(longest) / (own.capacity - own.all);
        return (f64::from(longest) >= own.capacity / 2.0).then(|| draining(seconds));
    } else if own.first < FULL * own.capacity {
        match marks::had_rush(world) {
            true => text!("The rush is over, but retries keep the queues full.").into(),
            false => text!("Retries keep the queues full. New requests alone would fit.").into(),
        }
    } else if is_unnoticed
        && overloaded.len() <= usize::from(world.config().n.saturating_sub(world.config().r))
    {
        text!("The queue of {nodes} is long, but a quorum of other replicas responds first.", nodes)
    } else if !is_general && hottest.first().is_some_and(|it| it.1 > HOT) {
        text!("One hot key overloads {nodes}. Other nodes cannot help with that key.", nodes)
    } else if is_general || whole.first >= FULL * whole.capacity {
        let [demand, capacity] = whole.figures();
        text!(
            "Each node gets about {demand} operations/s, and can do {capacity}.",
            demand,
            capacity
        )
    } else if let Some(percent) = large_share(world, overloaded) {
        let [demand, capacity] = own.figures();
        text!(
            "{node} has {percent}% of the ring, and gets about {demand} operations/s for a capacity of {capacity}.",
            node = nodes,
            percent,
            demand,
            capacity
        )
    } else {
        let [demand, capacity] = own.figures();
        text!(
            "{nodes}: about {demand} operations/s for a capacity of {capacity}. Other nodes have room.",
            nodes,
            demand,
            capacity
        )
    })
}

/// Returns the share of the ring that the only overloaded node stores, in percent, if that explains its load.
fn large_share(world: &World, overloaded: &[(NodeId, QueueStatus)]) -> Option<u32> {
    let ([(node, _)], true) = (overloaded, world.has(Capability::Tokens)) else { return None };
    let lists = world.preference_lists();
    let (share, even) =
        (lists.shares().any[node.index()], lists.n() as f64 / lists.members().len() as f64);
    (share > LARGE * even).then(|| (100.0 * share).round() as u32)
}

fn draining(seconds: f64) -> String {
    let step = if seconds < 5.0 { 1.0 } else { 5.0 };
    let seconds = ((seconds / step).ceil() * step) as u32;
    text!(
        "Old requests are still ahead in the queues. Working them off takes about {seconds} s.",
        seconds
    )
}

/// The means of some nodes, in operations per second.
struct Demand {
    /// The operations of first attempts, and those of all attempts.
    first: f64,
    all: f64,
    capacity: f64,
}

impl Demand {
    fn of(session: &PageSession, group: &[(NodeId, QueueStatus)]) -> Self {
        let (world, nodes) = (session.world(), Vec::from_iter(group.iter().map(|it| it.0)));
        let rate = world.workloads().iter().map(|it| it.workload.rate).sum();
        let [first, all] = session.journal::<Arrivals>().demand(&nodes, rate, world.now());
        let capacity = group.iter().map(|it| f64::from(it.1.capacity)).sum();
        let [first, all, capacity] = [first, all, capacity].map(|sum| sum / group.len() as f64);
        Self { first, all, capacity }
    }

    /// The demand of first attempts, whose last digit would be chance, and the capacity.
    fn figures(&self) -> [String; 2] {
        [(self.first / 10.0).round() * 10.0, self.capacity].map(|it| grouped(it as usize))
    }
}
