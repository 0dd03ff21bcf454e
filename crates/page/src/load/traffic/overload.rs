//! Which nodes are overloaded, and why. The status of traffic and the balancer's verdict both follow from this.

use super::arrivals::Arrivals;
use super::{has_rush, is_overloaded, marks, queues};
use crate::item::is_running;
use crate::load::hottest::{self, Hottest};
use crate::session::PageSession;
use ringscope_engine::base::NodeId;
use ringscope_engine::protocol::{Capability, MESSAGE_LIFETIME};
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
/// Nodes share one figure if their demand is at least this part of the highest.
const ALIKE: f64 = 0.75;

pub(crate) struct Overload {
    /// The nodes that the cause is about. All of them have long queues, or no time to spare.
    pub nodes: Vec<NodeId>,
    pub cause: Cause,
}

pub(crate) enum Cause {
    /// The queues are from an earlier time, and take so many seconds to work off.
    Backlog(f64),
    RingChanged,
    Rush,
    /// It is too early to tell. The longest queue has this length.
    Unmeasured(u32),
    Retries {
        follows_rush: bool,
    },
    /// No client notices, because quorums form without these nodes.
    Hidden,
    HotKey(Hottest),
    IndexUpdates,
    /// The nodes get too many new requests.
    Demand(Demand, Others),
}

/// The state of the nodes that an overload does not name.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Others {
    None,
    Full,
    HaveRoom,
    /// They have room, because the named node stores so many percent of the ring.
    HaveLessOfRing(u32),
}

impl Overload {
    /// None if no queue is long, or only by chance.
    pub fn of(session: &PageSession) -> Option<Self> {
        let (world, arrivals) = (session.world(), session.journal::<Arrivals>());
        let running = Vec::from_iter(queues(world).filter(|it| is_running(world, it.0)));
        let overloaded = Vec::from_iter(running.iter().copied().filter(|it| is_overloaded(it.1)));
        let Some(longest) = overloaded.iter().map(|it| it.1.waiting).max() else {
            return Self::by_index_updates(session, &running);
        };
        let demand = |group: &[(NodeId, QueueStatus)]| Demand::of(world, &arrivals, group);
        let (own, config, work) = (demand(&overloaded), world.config(), f64::from(longest));
        let mut nodes = Vec::from_iter(overloaded.iter().map(|it| it.0));
        let cause = if config.capacity.queue.get().is_some_and(|most| longest > 2 * most) {
            // The queues are from before their limit, and nothing joins them. What is not served expires.
            Cause::Backlog((work / own.capacity).min(MESSAGE_LIFETIME.0 as f64 / 1e6))
        } else if arrivals.has_repeats(world.now()) {
            Cause::RingChanged
        } else if has_rush(world) {
            Cause::Rush
        } else if !arrivals.is_complete(world.now()) {
            Cause::Unmeasured(longest)
        } else {
            let worst = worst(&overloaded, demand);
            let (most, whole) = (demand(&worst), demand(&running));
            if most.first < FULL * most.capacity && own.all < FULL * own.capacity {
                let seconds = work / (own.capacity - own.all);
                (work >= own.capacity / 2.0).then_some(Cause::Backlog(seconds))?
            } else if most.first < FULL * most.capacity {
                let has_retries = own.all > own.first;
                has_retries.then(|| Cause::Retries { follows_rush: marks::had_rush(world) })?
            } else if nodes.len() <= usize::from(config.n.saturating_sub(config.r))
                && is_unnoticed(session)
            {
                Cause::Hidden
            } else if let Some(hot) =
                hot_key(session, &nodes).filter(|_| nodes.len() < running.len())
            {
                Cause::HotKey(hot)
            } else {
                nodes = worst.iter().map(|it| it.0).collect();
                let others = match () {
                    () if nodes.len() == running.len() => Others::None,
                    () if whole.first >= FULL * whole.capacity => Others::Full,
                    () => {
                        large_share(world, &nodes).map_or(Others::HaveRoom, Others::HaveLessOfRing)
                    }
                };
                Cause::Demand(most, others)
            }
        };
        Some(Self { nodes, cause })
    }

    /// Index updates are background work. They can take all of a node's time, although its queue is short.
    fn by_index_updates(session: &PageSession, running: &[(NodeId, QueueStatus)]) -> Option<Self> {
        let full = running.iter().filter(|it| it.1.busy_percent >= 99);
        let nodes = Vec::from_iter(full.map(|it| it.0));
        let has_updates = || hottest::of(session).iter().any(|it| it.index().is_some());
        (!nodes.is_empty() && has_updates()).then(|| {
            let cause = hot_key(session, &nodes).map_or(Cause::IndexUpdates, Cause::HotKey);
            Self { nodes, cause }
        })
    }

    /// Whether no move of token ranges can end it, because all nodes together are too few.
    pub fn needs_capacity(&self) -> bool {
        matches!(self.cause, Cause::Demand(_, Others::None | Others::Full))
    }
}

/// Returns the node with the most demand for its capacity, and those that are like it.
fn worst(
    overloaded: &[(NodeId, QueueStatus)],
    demand: impl Fn(&[(NodeId, QueueStatus)]) -> Demand,
) -> Vec<(NodeId, QueueStatus)> {
    let each = Vec::from_iter(overloaded.iter().map(|it| (*it, demand(&[*it]))));
    let ratio = |it: &Demand| it.first / it.capacity;
    let most = each.iter().map(|it| &it.1).max_by(|a, b| ratio(a).total_cmp(&ratio(b)));
    let is_alike = |it: &Demand| {
        most.is_some_and(|most| it.capacity == most.capacity && it.first >= ALIKE * most.first)
    };
    each.iter().filter(|it| is_alike(&it.1)).map(|it| it.0).collect()
}

/// Returns a hot key that all of these nodes store.
fn hot_key(session: &PageSession, nodes: &[NodeId]) -> Option<Hottest> {
    let is_cause =
        |it: &Hottest| it.percent > HOT && nodes.iter().all(|node| it.nodes.contains(node));
    hottest::of(session).into_iter().find(is_cause)
}

/// Returns the share of the ring that a single node stores, in percent, if that explains its load.
fn large_share(world: &World, nodes: &[NodeId]) -> Option<u32> {
    let ([node], true) = (nodes, world.has(Capability::Tokens)) else { return None };
    let lists = world.preference_lists();
    let (share, even) =
        (lists.shares().any[node.index()], lists.n() as f64 / lists.members().len() as f64);
    (share > LARGE * even).then(|| (100.0 * share).round() as u32)
}

/// Whether all requests of the last second have succeeded at once, and fast.
pub(crate) fn is_unnoticed(session: &PageSession) -> bool {
    let slot = session.history().metrics().activity().of_late(session.world().now()).0;
    slot.failed_attempts.iter().next().is_none() && is_fast(&slot, session.world())
}

pub(super) fn is_fast(slot: &Slot, world: &World) -> bool {
    slot.latency.permille(990).is_some_and(|p99| p99.0 <= world.config().timeout.0 / SLOW)
}

/// The means of some nodes, in operations per second.
#[derive(Clone, Copy)]
pub(crate) struct Demand {
    /// The operations of first attempts, and those of all attempts.
    pub first: f64,
    all: f64,
    pub capacity: f64,
}

impl Demand {
    fn of(world: &World, arrivals: &Arrivals, group: &[(NodeId, QueueStatus)]) -> Self {
        let nodes = Vec::from_iter(group.iter().map(|it| it.0));
        let rate = world.workloads().iter().map(|it| it.workload.rate).sum();
        let [first, all] = arrivals.demand(&nodes, rate, world.now());
        let capacity = group.iter().map(|it| f64::from(it.1.capacity)).sum();
        let [first, all, capacity] = [first, all, capacity].map(|sum| sum / group.len() as f64);
        Self { first, all, capacity }
    }
}
