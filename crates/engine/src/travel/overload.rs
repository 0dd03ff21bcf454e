//! The diagnosis of traffic: which nodes are overloaded, and why. The status of traffic and Why? both word
//! this one value.
//!
//! Each overloaded node is judged by the operations that have reached it in the last seconds, since the
//! traffic last changed:
//!
//! | these operations fill the node | cause |
//! |---|---|
//! | those of a rush, but not those before it | the rush |
//! | first attempts alone | a slow node, a hot key, or too little capacity |
//! | only with retries, hints or index updates | that work |
//! | surely not, so its queue shrinks | a backlog |
//!
//! Requests arrive at random, so a measurement may fit no row. Then the cause is not known.

use super::{Demand, Measured, Metrics, Slot};
use crate::base::{Duration, NodeId, VirtualTime};
use crate::protocol::{Capability, WorkOrigin};
use crate::sim::{Command, QueueStatus, World};
use crate::storage::ItemKey;

/// The shortest and the longest time over which the demand is measured.
const SHORTEST: Duration = Duration::from_ms(750);
const LONGEST: Duration = Duration::from_ms(5_000);
/// For this time after a change of the ring, the demand includes requests that have begun again.
const REPEATING: Duration = Duration::from_ms(2_000);
/// From this share of its capacity on, a node's demand explains its long queue.
const FULL: f64 = 0.85;
/// A queue surely shrinks if this share of the capacity is left for it.
const DRAINING: f64 = 0.25;
/// The share of its capacity that a node gives to background work while requests wait.
const BACKGROUND: f64 = 0.1;
/// Nodes share one figure if their demand is at least this part of the highest.
const ALIKE: f64 = 0.75;
/// A share of the ring that is so many times the mean is named.
const LARGE: f64 = 1.3;
/// Requests are slow if so many times their p99 would time out.
const SLOW: u64 = 4;

/// Some nodes that are overloaded for the same reason.
#[derive(Clone, Debug, PartialEq)]
pub struct Overload {
    /// In order, and at least one. Other nodes may be overloaded for another reason.
    pub nodes: Vec<NodeId>,
    pub cause: OverloadCause,
}

#[derive(Clone, Debug, PartialEq)]
pub enum OverloadCause {
    /// The partition key of this item brings most of each node's work.
    HotKey(ItemKey),
    /// The nodes have a lower capacity than most others, which could do this work.
    SlowNode(Strain),
    /// First attempts alone fill the nodes.
    TooLittleCapacity(Strain, OtherNodes),
    Rush,
    /// First attempts alone would fit. The same holds for the next two.
    Retries,
    Hints,
    /// `hot_key` is an entry of the index's partition key that brings most of each node's updates.
    IndexUpdates {
        hot_key: Option<ItemKey>,
    },
    /// Open requests have just begun again, because the ring has changed.
    RingChanged,
    /// The queues are from an earlier time, and take about so long to work off.
    Backlog(Duration),
    /// It is too early to tell, or the measurement fits no cause.
    NotKnown,
}

/// The first attempts that reach each of some nodes on average, and its capacity, in operations per second.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Strain {
    pub demand: f64,
    pub capacity: u32,
}

/// The state of the running nodes that an overload does not name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OtherNodes {
    None,
    Full,
    HaveRoom,
    /// They have room, because the named node stores so many percent of the ring.
    HaveLessOfRing(u32),
}

impl Overload {
    /// Returns the overload of the node that is worst off; `None` if no node is overloaded.
    pub fn of(world: &World, metrics: &Metrics) -> Option<Self> {
        Cluster::of(world, metrics).overload(|_| true)
    }

    /// Returns the overload of this node, together with the nodes that share its cause.
    pub fn of_node(world: &World, metrics: &Metrics, node: NodeId) -> Option<Self> {
        Cluster::of(world, metrics).overload(|it| it == node)
    }

    /// Whether no move of token ranges can end it, because all nodes together are too few.
    pub fn needs_capacity(&self) -> bool {
        use OtherNodes::{Full, None};
        matches!(self.cause, OverloadCause::TooLittleCapacity(_, None | Full))
    }

    /// Whether first attempts alone keep the nodes overloaded.
    pub fn is_by_first_attempts(&self) -> bool {
        use OverloadCause::{HotKey, SlowNode, TooLittleCapacity};
        matches!(self.cause, HotKey(_) | SlowNode(_) | TooLittleCapacity(..))
    }

    /// Whether it lasts but no client notices, because quorums form without these nodes.
    pub fn is_hidden(&self, world: &World, metrics: &Metrics) -> bool {
        let spare = world.config().n.saturating_sub(world.config().r);
        self.is_by_first_attempts()
            && self.nodes.len() <= spare.into()
            && metrics.activity().of_late(world.now()).counts.is_untroubled(world)
    }
}

impl Slot {
    /// Whether nearly all successful requests were far from a timeout.
    pub fn is_fast(&self, world: &World) -> bool {
        self.latency.permille(990).is_some_and(|p99| p99.0 <= world.config().timeout.0 / SLOW)
    }

    /// Whether all requests have succeeded at the first attempt, and fast.
    pub fn is_untroubled(&self, world: &World) -> bool {
        self.failed_attempts.iter().next().is_none() && self.is_fast(world)
    }
}

/// The demand on a node, in operations per second.
#[derive(Clone, Copy)]
struct Rates {
    first_attempts: f64,
    retries: f64,
    index_updates: f64,
    /// All that comes to the queue, which is these attempts and the writes of hints; and the refused part.
    for_queue: f64,
    refused: f64,
    background: f64,
    /// The standard deviation of `for_queue`, and so at least that of its parts.
    error: f64,
}

impl Rates {
    fn of(node: NodeId, Measured { counts, span }: &Measured<Vec<Demand>>) -> Self {
        let demand = counts.get(node.index()).copied().unwrap_or_default();
        let seconds = span.0.max(1) as f64 / 1e6;
        let rate = |operations: u32| f64::from(operations) / seconds;
        Self {
            first_attempts: rate(demand.of(WorkOrigin::FirstAttempt)),
            retries: rate(demand.of(WorkOrigin::Retry)),
            index_updates: rate(demand.of(WorkOrigin::IndexUpdate)),
            for_queue: rate(demand.total() - demand.background),
            refused: rate(demand.refused),
            background: rate(demand.background),
            error: (demand.variance as f64).sqrt() / seconds,
        }
    }

    /// The standard deviation of the first attempts alone.
    fn error_of_first_attempts(&self) -> f64 {
        self.error * (self.first_attempts / self.for_queue.max(f64::MIN_POSITIVE)).sqrt()
    }
}

/// A member that is up and not paused.
struct Member {
    node: NodeId,
    /// `None` if it has no capacity limit.
    queue: Option<QueueStatus>,
    rates: Rates,
}

impl Member {
    fn capacity(&self) -> f64 {
        self.queue.map_or(f64::INFINITY, |queue| queue.capacity.into())
    }
}

/// A node that is overloaded, with its own cause.
struct Case<'a> {
    member: &'a Member,
    cause: OverloadCause,
}

impl Case<'_> {
    /// Orders cases: causes that last come first, because they outlive the backlogs of other nodes.
    fn severity(&self) -> (u8, u64) {
        let load = self.member.rates.first_attempts / self.member.capacity();
        match self.cause {
            OverloadCause::Backlog(time) => (0, time.0),
            OverloadCause::NotKnown => (1, 0),
            _ => (2, (1e3 * load) as u64),
        }
    }

    fn is_like(&self, other: &Case) -> bool {
        use OverloadCause::{Backlog, HotKey, IndexUpdates, SlowNode, TooLittleCapacity};
        match (&self.cause, &other.cause) {
            (HotKey(one), HotKey(other))
            | (IndexUpdates { hot_key: Some(one) }, IndexUpdates { hot_key: Some(other) }) => {
                one.is_beside(other)
            }
            (SlowNode(one), SlowNode(other))
            | (TooLittleCapacity(one, _), TooLittleCapacity(other, _)) => {
                one.capacity == other.capacity
                    && one.demand.min(other.demand) >= ALIKE * one.demand.max(other.demand)
            }
            (Backlog(_), Backlog(_)) => true,
            (one, other) => one == other,
        }
    }
}

struct Cluster<'a> {
    world: &'a World,
    metrics: &'a Metrics,
    members: Vec<Member>,
    /// The time that their rates cover.
    span: Duration,
}

impl<'a> Cluster<'a> {
    fn of(world: &'a World, metrics: &'a Metrics) -> Self {
        let (now, activity) = (world.now(), metrics.activity());
        let demand = activity.demand(activity.steady_since.unwrap_or(now).max(earlier(now)), now);
        let members = world.preference_lists().members().iter().copied();
        let running = members.filter(|it| world.is_up(*it) && !world.faults().is_paused(*it));
        let member =
            |node| Member { node, queue: world.queue(node), rates: Rates::of(node, &demand) };
        Self { world, metrics, members: running.map(member).collect(), span: demand.span }
    }

    /// Returns the worst overload of the nodes that are asked for.
    fn overload(&self, is_asked_for: impl Fn(NodeId) -> bool) -> Option<Overload> {
        let case = |member| Some(Case { member, cause: self.cause(member)? });
        let cases = Vec::from_iter(self.members.iter().filter_map(case));
        let asked_for = cases.iter().filter(|case| is_asked_for(case.member.node));
        let worst = asked_for.max_by_key(|case| case.severity())?;
        let alike = Vec::from_iter(cases.iter().filter(|it| it.is_like(worst)).map(|it| it.member));
        let nodes = Vec::from_iter(alike.iter().map(|member| member.node));
        let mut cause = worst.cause.clone();
        if let OverloadCause::SlowNode(strain) | OverloadCause::TooLittleCapacity(strain, _) =
            &mut cause
        {
            let all: f64 = alike.iter().map(|member| member.rates.first_attempts).sum();
            strain.demand = all / alike.len() as f64;
        }
        if let OverloadCause::TooLittleCapacity(_, others) = &mut cause {
            *others = self.others(&nodes);
        }
        Some(Overload { nodes, cause })
    }

    /// Returns why a node is overloaded; `None` if it is not.
    fn cause(&self, member: &Member) -> Option<OverloadCause> {
        if !member.queue?.is_overloaded {
            return self.by_index_updates(member);
        }
        let repeated_at = self.metrics.activity().repeated_at;
        if repeated_at.is_some_and(|at| self.world.now().since(at) <= REPEATING) {
            return Some(OverloadCause::RingChanged);
        }
        if self.is_in_rush(member) {
            return Some(OverloadCause::Rush);
        }
        let measured = (self.span >= SHORTEST).then(|| {
            (self.backlog_beyond_limit(member))
                .or_else(|| self.by_first_attempts(member))
                .or_else(|| by_retries_or_hints(member))
                .or_else(|| self.backlog(member))
                .or_else(|| self.by_index_updates(member))
        });
        Some(measured.flatten().unwrap_or(OverloadCause::NotKnown))
    }

    fn is_in_rush(&self, member: &Member) -> bool {
        let running = self.world.workloads();
        let rush = running.iter().find(|it| running.len() > 1 && it.workload.is_short());
        rush.is_some_and(|rush| {
            // The slot in which the rush began has some of its requests.
            let slot = super::Activity::SLOT.0;
            let until = VirtualTime((rush.since.0 / slot * slot).saturating_sub(1));
            let before = self.metrics.activity().demand(earlier(until), until);
            Rates::of(member.node, &before).first_attempts < member.capacity()
                && self.span > Duration(0)
                && member.rates.first_attempts >= member.capacity()
        })
    }

    fn by_first_attempts(&self, member: &Member) -> Option<OverloadCause> {
        let demand = member.rates.first_attempts;
        if demand - member.rates.error_of_first_attempts() < FULL * member.capacity() {
            return None;
        }
        let strain = Strain { demand, capacity: member.queue?.capacity };
        let could_cope =
            |it: &&Member| it.capacity() > member.capacity() && FULL * it.capacity() > demand;
        let is_slow = 2 * self.members.iter().filter(could_cope).count() >= self.members.len();
        let is_cause = |key: &&ItemKey| {
            let owners = self.world.owners(key);
            // If each node stores the key, any other keys would bring it the same work.
            !key.is_entry() && owners.contains(&member.node) && owners.len() < self.members.len()
        };
        let keys = self.metrics.activity().keys.get(member.node.index());
        Some(match keys.and_then(|keys| keys.hot_key()).filter(is_cause) {
            _ if is_slow && !self.is_full() => OverloadCause::SlowNode(strain),
            Some(key) => OverloadCause::HotKey(key.clone()),
            None => OverloadCause::TooLittleCapacity(strain, OtherNodes::None),
        })
    }

    /// Index updates are background work. They can take all of a node's time, although its queue is short.
    fn by_index_updates(&self, member: &Member) -> Option<OverloadCause> {
        let (Rates { for_queue, index_updates, .. }, capacity) = (member.rates, member.capacity());
        let is_cause = member.queue?.busy_percent >= 99
            && self.span >= SHORTEST
            && index_updates >= BACKGROUND * capacity
            && for_queue + index_updates >= FULL * capacity;
        let keys = self.metrics.activity().keys.get(member.node.index()).filter(|_| is_cause)?;
        // Updates travel in batches, and one key can fill a batch without being hot.
        let is_hot = |key: &&ItemKey| {
            let mut hottest = self.metrics.activity().hottest_of_indexes();
            hottest.any(|(entry, percent)| entry.is_beside(key) && percent > 50.0)
        };
        Some(OverloadCause::IndexUpdates { hot_key: keys.hot_entry().filter(is_hot).cloned() })
    }

    /// Returns the backlog of a queue that is from before its limit, so that little joins it.
    fn backlog_beyond_limit(&self, member: &Member) -> Option<OverloadCause> {
        let limit = self.world.config().capacity.queue.get()?;
        let is_beyond = member.queue?.waiting > 2 * limit;
        self.working_off(member, member.rates.for_queue - member.rates.refused, 0.0)
            .filter(|_| is_beyond)
    }

    /// The retries of requests that wait now are not measured yet. So without a budget, the queue must also
    /// shrink if clients make all of them.
    fn backlog(&self, member: &Member) -> Option<OverloadCause> {
        let workloads = self.world.workloads();
        let retries = workloads.iter().filter_map(|it| match self.world.workload_command(it) {
            Command::StartRetrying(_, retries) if retries.budget.is_none() => Some(retries.times),
            _ => None,
        });
        let attempts = 1.0 + f64::from(retries.max().unwrap_or(0));
        let joining = member.rates.for_queue.max(attempts * member.rates.first_attempts);
        self.working_off(member, joining, member.rates.error)
    }

    /// Returns the time in which a node works off its queue while so many operations a second join it. The
    /// capacity that is left must be large beside the `error`, or chance would decide that time.
    fn working_off(&self, member: &Member, joining: f64, error: f64) -> Option<OverloadCause> {
        let (capacity, work) = (member.capacity(), self.world.work_ahead(member.node));
        let left = capacity - joining - member.rates.background.min(BACKGROUND * capacity);
        let is_sure = left >= (3.0 * error).max(DRAINING * capacity);
        is_sure.then(|| OverloadCause::Backlog(Duration((work.0 as f64 * capacity / left) as u64)))
    }

    /// Whether first attempts fill all nodes together.
    fn is_full(&self) -> bool {
        let demand: f64 = self.members.iter().map(|member| member.rates.first_attempts).sum();
        demand >= FULL * self.members.iter().map(Member::capacity).sum::<f64>()
    }

    fn others(&self, named: &[NodeId]) -> OtherNodes {
        let lists = self.world.preference_lists();
        let even = lists.n() as f64 / lists.members().len() as f64;
        match named {
            _ if named.len() == self.members.len() => OtherNodes::None,
            _ if self.is_full() => OtherNodes::Full,
            [node] if self.world.has(Capability::Tokens) => {
                match lists.shares().any[node.index()] {
                    share if share > LARGE * even => {
                        OtherNodes::HaveLessOfRing((100.0 * share).round() as u32)
                    }
                    _ => OtherNodes::HaveRoom,
                }
            }
            _ => OtherNodes::HaveRoom,
        }
    }
}

fn by_retries_or_hints(member: &Member) -> Option<OverloadCause> {
    let (rates, capacity) = (member.rates, member.capacity());
    let hints = rates.for_queue - rates.first_attempts - rates.retries;
    let would_fit = rates.first_attempts + rates.error_of_first_attempts() < capacity;
    let is_cause = rates.for_queue - rates.error >= FULL * capacity
        && rates.retries.max(hints) >= (1.0 - FULL) * capacity;
    let cause = if rates.retries >= hints { OverloadCause::Retries } else { OverloadCause::Hints };
    (would_fit && is_cause).then_some(cause)
}

/// Returns the start of the longest measurement that ends at this time.
fn earlier(end: VirtualTime) -> VirtualTime {
    VirtualTime(end.0.saturating_sub(LONGEST.0))
}
