//! The queues of nodes that have a capacity.
//!
//! ```text
//!                      full: refused        too late: skipped
//!                            ▲                     ▲
//!   message ─▶ its cost ─────┴─▶ ▯▯▯▯ waits ───────┴─▶ takes its time ─▶ the node handles it
//!                 ├─ free: handled on arrival
//!                 └─ background: handled on arrival, and paid for later (`usage`)
//! ```
//!
//! A node does one operation at a time, in the order of arrival. To a protocol, a queue is only a delay
//! within the lifetime of a message, and a full one is a refusal. So all its guarantees hold.
//!
//! Must not depend on: the content of messages.

mod settings;
mod usage;

use std::collections::VecDeque;
use std::fmt;
use std::ops::{Deref, DerefMut};

use serde::{Deserialize, Serialize};

pub use self::settings::{Capacity, CapacityChanges, Late, ServiceTime};
use self::usage::{Doing, Usage};
use super::ClusterConfig;
use crate::base::{Distribution, Duration, Mutation, NodeId, RandomStream, VirtualTime, mutated};
use crate::protocol::{Address, Cost, Limit, MESSAGE_LIFETIME, Message};

/// A message that costs operations.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Work {
    pub from: Address,
    pub message: Message,
    pub sent_at: VirtualTime,
    pub arrived_at: VirtualTime,
    pub operations: u32,
    /// When its coordinator gives up; `None` if it is neither refused nor skipped.
    pub deadline: Option<VirtualTime>,
}

impl Work {
    pub fn has_expired(&self, at: VirtualTime) -> bool {
        at.since(self.sent_at) > MESSAGE_LIFETIME
    }
}

/// Work that a node has taken on without its queue: in the background, or because it has no capacity limit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BackgroundWork {
    pub node: NodeId,
    pub cost: Cost,
}

/// Why a node has not done an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Unserved {
    QueueFull,
    /// Its coordinator has given up, and the node drops such operations.
    Late,
    /// It has outlived its message, or is about to.
    Expired,
    Crashed,
    TableDropped,
}

impl fmt::Display for Unserved {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::QueueFull => "its queue is full",
            Self::Late => "the request has timed out",
            Self::Expired => "the message has expired",
            Self::Crashed => "it has crashed",
            Self::TableDropped => "the table was deleted",
        })
    }
}

/// An operation in a queue, as its client sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Waiting {
    FirstAttempt,
    Retry,
    /// Its request has timed out, so no client waits for the result.
    Abandoned,
}

/// The state of a node's queue.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct QueueStatus {
    /// Operations per second.
    pub capacity: u32,
    /// The operations that wait, and the most that ever did. A page counts as one.
    pub waiting: u32,
    pub most_waiting: u32,
    /// The share of the last one to two seconds in which the node was busy, also in the background.
    pub busy_percent: u8,
    /// All the time in which it was busy.
    pub busy_time: Duration,
    /// The operations that it has refused, because its queue was full.
    pub refused: u64,
    /// The operations that it has skipped, because they had waited for too long.
    pub skipped: u64,
    /// Whether the node has little time to spare, and a long queue or one that turns operations away.
    pub is_overloaded: bool,
}

impl QueueStatus {
    /// A queue of this length is more than the chance meeting of a few requests.
    pub const LONG: u32 = 5;
}

/// The queue of one node.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Queue {
    capacity: Limit,
    waiting: VecDeque<Work>,
    /// When the work in progress began, and that work unless its table was dropped. The agenda has its end.
    serving: Option<(VirtualTime, Option<Work>)>,
    /// The node's messages to itself from its present step.
    #[serde(skip)]
    pub own: Vec<Message>,
    usage: Usage,
    stream: RandomStream,
    most_waiting: u32,
    refused: u64,
    skipped: u64,
}

impl Queue {
    fn new(node: NodeId, config: &ClusterConfig, now: VirtualTime) -> Self {
        Self {
            capacity: config.capacity.operations,
            waiting: VecDeque::new(),
            serving: None,
            own: Vec::new(),
            usage: Usage::new(now),
            stream: RandomStream::new(config.seed, &format!("service {node}")),
            most_waiting: 0,
            refused: 0,
            skipped: 0,
        }
    }

    pub fn capacity(&self) -> Option<u32> {
        self.capacity.get()
    }

    pub fn is_limited(&self) -> bool {
        self.capacity != Limit::OFF
    }

    /// Returns the operations per second. What waited when the limit ended is done at the highest rate.
    fn rate(&self) -> u64 {
        self.capacity.get().unwrap_or(Limit::MOST.0).into()
    }

    fn usage_at(&mut self, now: VirtualTime) -> &mut Usage {
        self.usage = self.usage.at(now, self.rate());
        &mut self.usage
    }

    pub fn set_capacity(&mut self, capacity: Limit, now: VirtualTime) {
        self.usage_at(now);
        self.capacity = capacity;
    }

    pub fn is_serving(&self) -> bool {
        self.serving.is_some()
    }

    /// Returns the work in progress, and then all that waits.
    pub fn work(&self) -> impl Iterator<Item = &Work> {
        self.serving.iter().flat_map(|(_, work)| work).chain(&self.waiting)
    }

    pub fn work_mut(&mut self) -> impl Iterator<Item = &mut Work> {
        self.serving.iter_mut().flat_map(|(_, work)| work).chain(&mut self.waiting)
    }

    /// Returns at most so many of the waiting operations, evenly spaced, from the first to the last.
    pub fn sample(&self, most: usize) -> impl Iterator<Item = &Work> {
        let (all, count) = (self.waiting.len(), self.waiting.len().min(most));
        (0..count).map(move |at| &self.waiting[at * (all - 1) / (count - 1).max(1)])
    }

    pub fn len(&self) -> usize {
        self.waiting.len() + usize::from(self.is_serving())
    }

    /// Lets work wait, or returns it if `limit` operations do already.
    pub fn push(&mut self, work: Work, limit: Limit) -> Option<Work> {
        let is_full = limit.get().is_some_and(|limit| self.waiting.len() >= limit as usize);
        if is_full && work.deadline.is_some() {
            self.refused += 1;
            return Some(work);
        }
        self.waiting.push_back(work);
        self.most_waiting = self.most_waiting.max(self.len() as u32 - 1);
        None
    }

    /// Removes and returns the next work if the node is idle and that work matches.
    pub fn take_next_if(&mut self, is_it: impl FnOnce(&Work) -> bool) -> Option<Work> {
        let is_idle = !self.is_serving();
        self.waiting.pop_front_if(|work| is_idle && is_it(work))
    }

    /// Begins the next work, and returns its end. Or skips that work, and returns it with the reason.
    pub fn begin_next(
        &mut self,
        now: VirtualTime,
        settings: Capacity,
    ) -> Option<Result<VirtualTime, (Work, Unserved)>> {
        let Some(work) = self.waiting.pop_front() else {
            self.waiting.shrink_to_fit();
            return None;
        };
        // Going by the drawn time would select short operations, and so raise the capacity.
        let usual_end = now + self.mean_time(&work);
        let why = match work.deadline {
            Some(deadline) if settings.late == Late::Drop && now >= deadline => Unserved::Late,
            _ if work.has_expired(usual_end) && !mutated(Mutation::OperationOutlivesMessage) => {
                Unserved::Expired
            }
            _ => {
                let (time, rate) = (self.draw_time(&work, settings.service), self.rate());
                let end = now + self.usage_at(now).begin(time, rate);
                self.serving = Some((now, Some(work)));
                return Some(Ok(end));
            }
        };
        self.skipped += 1;
        Some(Err((work, why)))
    }

    fn mean_time(&self, work: &Work) -> Duration {
        Duration((u64::from(work.operations) * 1_000_000 + self.rate() / 2) / self.rate())
    }

    fn draw_time(&mut self, work: &Work, service: ServiceTime) -> Duration {
        let each = Distribution::Exponential { floor_us: 0, mean_us: 1e6 / self.rate() as f64 };
        match service {
            ServiceTime::Fixed => self.mean_time(work),
            ServiceTime::Exponential => {
                Duration((0..work.operations).map(|_| each.sample(&mut self.stream).0).sum())
            }
        }
    }

    /// Ends the work in progress. Returns it, and when it began.
    pub fn end(&mut self, now: VirtualTime) -> Option<(VirtualTime, Work)> {
        self.usage_at(now).doing = Doing::NoRequest;
        self.serving.take().and_then(|(began, work)| Some((began, work?)))
    }

    /// Removes and returns the work that matches. If it is in progress, it still takes its time.
    pub fn take_out(&mut self, is_it: impl Fn(&Work) -> bool) -> Vec<Work> {
        let in_progress = self.serving.as_mut().and_then(|(_, work)| work.take_if(|it| is_it(it)));
        let mut taken = Vec::from_iter(in_progress);
        for work in std::mem::take(&mut self.waiting) {
            if is_it(&work) { taken.push(work) } else { self.waiting.push_back(work) }
        }
        taken
    }

    /// Loses all work, because the process has ended. Returns that of requests.
    pub fn clear(&mut self, now: VirtualTime) -> Vec<Work> {
        let lost = self.take_out(|_| true);
        self.end(now);
        self.usage.forgive();
        self.own.clear();
        lost
    }

    pub fn set_paused(&mut self, is_paused: bool, now: VirtualTime) {
        self.usage_at(now).doing = match () {
            () if is_paused => Doing::Paused,
            () if self.is_serving() => Doing::Request,
            () => Doing::NoRequest,
        };
    }

    /// Adds operations in the background.
    pub fn charge(&mut self, operations: u32, now: VirtualTime) {
        if self.is_limited() {
            self.usage_at(now).charge(operations);
        }
    }

    pub fn backlog(&self, now: VirtualTime, most: Option<u32>) -> Duration {
        match self.usage.has_debt() {
            true => self.usage.at(now, self.rate()).backlog(self.rate(), most),
            false => Duration(0),
        }
    }

    /// Returns its state, if the node has a capacity.
    pub fn status(&self, now: VirtualTime) -> Option<QueueStatus> {
        let usage = self.usage.at(now, self.rate());
        let (capacity, busy_percent) = (self.capacity.get()?, usage.busy_percent());
        Some(QueueStatus {
            capacity,
            waiting: self.waiting.len() as u32,
            most_waiting: self.most_waiting,
            busy_percent,
            busy_time: usage.busy_time(),
            refused: self.refused,
            skipped: self.skipped,
            is_overloaded: usage.doing != Doing::Paused
                && self.is_overloaded(capacity, busy_percent),
        })
    }

    fn is_overloaded(&self, capacity: u32, busy_percent: u8) -> bool {
        let has_work_for = |operations: u32| {
            let first = self.waiting.iter().take(operations as usize);
            self.waiting.len() >= QueueStatus::LONG as usize
                && first.map(|work| u64::from(work.operations)).sum::<u64>() >= operations.into()
        };
        match busy_percent {
            // A queue with a limit runs empty now and then, even if it has to turn operations away.
            97.. if self.refused + self.skipped > 0 => true,
            99.. => has_work_for(capacity / 4),
            // A node with time to spare often has a shorter queue for a second.
            80.. => has_work_for(capacity / 2),
            _ => false,
        }
    }

    /// Returns how long the waiting operations take, without those that will be dropped.
    pub fn work_ahead(&self, now: VirtualTime, late: Late) -> Duration {
        let mut end = now;
        for work in &self.waiting {
            let is_late = late == Late::Drop && work.deadline.is_some_and(|it| end >= it);
            if !is_late && !work.has_expired(end + self.mean_time(work)) {
                end += self.mean_time(work);
            }
        }
        end.since(now)
    }

    /// Whether this state is valid, apart from its messages. A loaded snapshot may contain anything.
    pub fn is_sound(&self, now: VirtualTime) -> bool {
        let is_past = |work: &Work| work.sent_at <= work.arrived_at && work.arrived_at <= now;
        self.capacity.check().is_ok()
            && self.usage.is_sound(now)
            && self.refused.max(self.skipped) < u64::MAX / 2
            && (self.is_serving() || self.waiting.is_empty())
            && self.work().all(|work| is_past(work) && work.operations <= Limit::MOST.0)
    }
}

/// The queues of all nodes, by number. There are none in a cluster without capacities.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct Queues(Vec<Queue>);

impl Deref for Queues {
    type Target = [Queue];

    fn deref(&self) -> &[Queue] {
        &self.0
    }
}

impl DerefMut for Queues {
    fn deref_mut(&mut self) -> &mut [Queue] {
        &mut self.0
    }
}

impl Queues {
    /// Returns the queues of a new cluster. `capacities`: those of its first nodes, if not the usual one.
    pub fn new(config: &ClusterConfig, capacities: &[Limit], now: VirtualTime) -> Self {
        let mut queues = Self::default();
        if config.capacity.operations != Limit::OFF || !capacities.is_empty() {
            queues.add_missing(config, now);
        }
        queues.iter_mut().zip(capacities).for_each(|(queue, it)| queue.capacity = *it);
        queues
    }

    /// Gives each node a queue that has none.
    pub fn add_missing(&mut self, config: &ClusterConfig, now: VirtualTime) {
        let missing = self.len() as u16..config.nodes;
        self.0.extend(missing.map(|number| Queue::new(NodeId(number), config, now)));
    }

    pub fn drop_if_unused(&mut self) {
        if self.iter().all(|queue| !queue.is_limited() && !queue.is_serving()) {
            self.0 = Vec::new();
        }
    }

    /// Returns the capacity of each node; empty if none has a limit.
    pub fn capacities(&self) -> Vec<Limit> {
        match self.iter().any(Queue::is_limited) {
            true => self.iter().map(|queue| queue.capacity).collect(),
            false => Vec::new(),
        }
    }
}
