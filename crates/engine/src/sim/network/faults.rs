//! The faults in force: of the network, the clocks and the processes.
//!
//! ```text
//!   split A B        A, B  ✗──✗  C, D, E      a message between the two sides is lost when sent
//!   link A B loss=10 A ──?── B                each message may be lost, late, or duplicated
//!   slow B 20ms      B ──20ms──▶ …            every message and every sync of B takes longer
//!   clock B skew=5s                           B stamps its versions with a wrong time
//!   pause B          … ──▶ ▯▯▯ B              messages to B wait, in order of arrival
//! ```
//!
//! Every random draw comes from a stream of its own, and nothing is drawn while there is no fault.
//! So a fault changes no latency of the messages that it does not affect.
//!
//! Must not depend on: the content of messages, what nodes store.
//!
//! Caveats: partitions and faulty links affect only messages between nodes, never those from or to
//! clients. A partition does not affect messages that were sent before it.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::has_connection;
use crate::base::{Duration, NodeId, RandomStream, SortedMap, VirtualTime, joined};
use crate::causality::HybridTime;
use crate::protocol::{Address, MESSAGE_LIFETIME, MessageKind};
use crate::sim::time::{Clock, ScheduledStep};

/// A network partition: some nodes cannot reach others.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Split {
    pub nodes: Vec<NodeId>,
    /// The nodes on the other side; empty: all others.
    pub from: Vec<NodeId>,
    /// Whether only messages from `nodes` are lost, and those to them arrive.
    pub oneway: bool,
}

impl Split {
    /// Whether a message from one node to another is lost.
    pub fn cuts(&self, from: NodeId, to: NodeId) -> bool {
        self.leads_out(from, to) || (!self.oneway && self.leads_out(to, from))
    }

    fn leads_out(&self, from: NodeId, to: NodeId) -> bool {
        let beyond = match self.from.is_empty() {
            true => !self.nodes.contains(&to),
            false => self.from.contains(&to),
        };
        beyond && self.nodes.contains(&from)
    }
}

impl fmt::Display for Split {
    /// The command that creates it.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "split {}", joined(&self.nodes, " "))?;
        match self.from.as_slice() {
            [] => {}
            [one] => write!(f, " from={one}")?,
            several => write!(f, " from='{}'", joined(several, " "))?,
        }
        f.write_str(if self.oneway { " oneway=true" } else { "" })
    }
}

/// The fault of the link from one node to another.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LinkFault {
    /// Added to the latency of each message.
    pub latency: Duration,
    /// Percentage of messages that are lost.
    pub loss: u8,
    /// Percentage of messages that are duplicated.
    pub duplicate: u8,
}

impl LinkFault {
    pub fn is_none(&self) -> bool {
        *self == Self::default()
    }
}

impl fmt::Display for LinkFault {
    /// The arguments of the command that creates it, each after a space.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { latency, loss, duplicate } = *self;
        if latency.0 > 0 {
            write!(f, " latency={}", bare_span(latency))?;
        }
        for (name, percent) in [("loss", loss), ("duplicate", duplicate)] {
            if percent > 0 {
                write!(f, " {name}={percent}")?;
            }
        }
        Ok(())
    }
}

/// Formats a time span so that the scenario language reads it without quotes.
pub(in crate::sim) fn bare_span(span: Duration) -> String {
    span.to_string().replace('µ', "u")
}

/// Why a message was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Loss {
    /// A network partition separated sender and receiver when it was sent.
    Split,
    /// A faulty link lost it.
    Link,
    /// It waited for a paused node for longer than any message lives.
    Expired,
    /// It reached a node that is down, and the notice of its refusal was lost.
    NoWord,
    /// A command dropped it.
    ByHand,
    /// Its table was dropped.
    TableDropped,
}

impl fmt::Display for Loss {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Loss::Split => f.write_str("lost in a network partition"),
            Loss::Link => f.write_str("lost on a faulty link"),
            Loss::Expired => {
                write!(f, "dropped after waiting longer than {}", MESSAGE_LIFETIME.readable())
            }
            Loss::NoWord => f.write_str("refused, but the notice was lost"),
            Loss::ByHand => f.write_str("dropped by a command"),
            Loss::TableDropped => f.write_str("dropped, its table was deleted"),
        }
    }
}

/// The effect of faults on one message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::sim) struct FaultEffect {
    /// Added to its latency.
    pub extra: Duration,
    pub loss: Option<Loss>,
    pub is_duplicated: bool,
}

/// An input that waits for a paused node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::sim) enum Waiting {
    Happening(ScheduledStep),
    /// The node's alarm was due at this time.
    Alarm {
        at: VirtualTime,
    },
    /// The node's timer was due at this time.
    Timer {
        at: VirtualTime,
    },
}

impl Waiting {
    pub fn happening(&self) -> Option<&ScheduledStep> {
        match self {
            Self::Happening(happening) => Some(happening),
            Self::Alarm { .. } | Self::Timer { .. } => None,
        }
    }
}

/// All faults in force. A new cluster has none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Faults {
    pub(in crate::sim) stream: RandomStream,
    pub(in crate::sim) splits: Vec<Split>,
    /// The fault of every link between two nodes that has none of its own.
    pub(in crate::sim) everywhere: LinkFault,
    /// By sender and receiver.
    pub(in crate::sim) links: SortedMap<(NodeId, NodeId), LinkFault>,
    pub(in crate::sim) slow: SortedMap<NodeId, Duration>,
    pub(in crate::sim) clocks: SortedMap<NodeId, Clock>,
    /// The time that each clock had gained by its drift, when it was last set.
    pub(in crate::sim) gained: SortedMap<NodeId, i64>,
    pub(in crate::sim) paused: SortedMap<NodeId, Vec<Waiting>>,
}

impl Faults {
    pub(in crate::sim) fn new(seed: u64) -> Self {
        Self {
            stream: RandomStream::new(seed, "faults"),
            splits: Vec::new(),
            everywhere: LinkFault::default(),
            links: SortedMap::default(),
            slow: SortedMap::default(),
            clocks: SortedMap::default(),
            gained: SortedMap::default(),
            paused: SortedMap::default(),
        }
    }

    /// Returns the network partitions in force, oldest first.
    pub fn splits(&self) -> &[Split] {
        &self.splits
    }

    /// Returns the fault of every link between two nodes that has none of its own.
    pub fn everywhere(&self) -> LinkFault {
        self.everywhere
    }

    /// Returns the links with a fault of their own: sender, receiver, fault.
    pub fn links(&self) -> impl Iterator<Item = (NodeId, NodeId, LinkFault)> {
        self.links.iter().map(|((from, to), fault)| (*from, *to, *fault))
    }

    /// Returns the fault of the link from one node to another.
    pub fn link(&self, from: NodeId, to: NodeId) -> LinkFault {
        self.links.get(&(from, to)).copied().unwrap_or(self.everywhere)
    }

    /// Returns the delay added to each message and each disk sync of a node.
    pub fn slow_by(&self, node: NodeId) -> Duration {
        self.slow.get(&node).copied().unwrap_or_default()
    }

    pub fn clock(&self, node: NodeId) -> Clock {
        self.clocks.get(&node).copied().unwrap_or_default()
    }

    pub fn is_paused(&self, node: NodeId) -> bool {
        self.paused.contains_key(&node)
    }

    #[inline]
    pub(in crate::sim) fn any_paused(&self) -> bool {
        !self.paused.is_empty()
    }

    /// Returns the nodes that would fail a health check, which waits for half a request timeout: a
    /// consensus round needs two answers in that time. The checks themselves are not simulated.
    pub(in crate::sim) fn silent(&self, timeout: Duration) -> Vec<NodeId> {
        let slow = self.slow.iter().filter(|(_, by)| by.0 >= timeout.0 / 2).map(|(node, _)| *node);
        self.paused.iter().map(|(node, _)| *node).chain(slow).collect()
    }

    /// Returns the number of inputs that wait for a paused node.
    pub fn waiting_count(&self, node: NodeId) -> usize {
        self.paused.get(&node).map_or(0, Vec::len)
    }

    /// Whether the network has no faults.
    pub fn network_is_sound(&self) -> bool {
        self.splits.is_empty() && self.links.is_empty() && self.everywhere.is_none()
    }

    /// Whether [`Faults::passage`] would change nothing.
    #[inline]
    pub(in crate::sim) fn is_quiet(&self) -> bool {
        self.network_is_sound() && self.slow.is_empty()
    }

    /// Returns what a node's clock shows when a correct one shows `time`.
    #[inline]
    pub(in crate::sim) fn clock_of(
        &self,
        node: NodeId,
        now: VirtualTime,
        time: HybridTime,
    ) -> HybridTime {
        match self.clocks.is_empty() {
            true => time,
            false => self.clock(node).reading(now, time),
        }
    }

    /// Returns the time by a clock that has a node's drift, but none of its jumps.
    #[inline]
    pub(in crate::sim) fn steady_time(&self, node: NodeId, now: VirtualTime) -> VirtualTime {
        let Some(earlier) = self.gained.get(&node) else { return now };
        let clock = self.clock(node);
        VirtualTime(
            now.0.saturating_add_signed(earlier.saturating_add(clock.ahead(now).0 - clock.skew.0)),
        )
    }

    /// Returns the happenings that wait for a node, in order, without its alarm and timer.
    pub(in crate::sim) fn waiting_in_front_of(
        &self,
        node: NodeId,
    ) -> impl Iterator<Item = &ScheduledStep> {
        self.paused.get(&node).into_iter().flatten().filter_map(Waiting::happening)
    }

    /// Removes and returns a happening that waits for a paused node.
    pub(in crate::sim) fn take_waiting(
        &mut self,
        is_it: impl Fn(&ScheduledStep) -> bool,
    ) -> Option<ScheduledStep> {
        self.paused.iter_mut().find_map(|(_, waiting)| {
            let at = waiting.iter().position(|it| it.happening().is_some_and(&is_it))?;
            waiting.remove(at).happening().cloned()
        })
    }

    /// Draws the effect of faults on a message that is sent now.
    pub(in crate::sim) fn passage(
        &mut self,
        from: Address,
        to: Address,
        kind: MessageKind,
    ) -> FaultEffect {
        let Address::Node(from) = from else { return FaultEffect::default() };
        let slow = self.slow_by(from);
        let Address::Node(to) = to else {
            return FaultEffect { extra: slow, ..FaultEffect::default() };
        };
        let fault = self.link(from, to);
        let mut one_of_hundred = |share: u8| share > 0 && self.stream.below(100) < share.into();
        let loss = match self.splits.iter().any(|split| split.cuts(from, to)) {
            true => Some(Loss::Split),
            false => one_of_hundred(fault.loss).then_some(Loss::Link),
        };
        let may_come_twice = loss.is_none() && !has_connection(kind);
        let is_duplicated = may_come_twice && one_of_hundred(fault.duplicate);
        FaultEffect { extra: slow + fault.latency, loss, is_duplicated }
    }

    /// Draws which of `pending` records are on the disk after a crash: how many of the oldest, at
    /// least `safe`, and whether half of the next one is.
    pub(in crate::sim) fn surviving_records(
        &mut self,
        pending: usize,
        safe: usize,
    ) -> (usize, bool) {
        let doubtful = (pending - safe) as u64;
        if doubtful == 0 {
            return (pending, false);
        }
        let survived = safe + self.stream.below(doubtful + 1) as usize;
        (survived, survived < pending && self.stream.below(2) == 0)
    }

    /// Ends all network partitions and all faults of links.
    pub(in crate::sim) fn heal(&mut self) {
        self.splits.clear();
        self.links = SortedMap::default();
        self.everywhere = LinkFault::default();
    }

    /// Sets or removes the fault of the link between two nodes, or of every link.
    pub(in crate::sim) fn set_link(
        &mut self,
        between: Option<(NodeId, NodeId)>,
        fault: LinkFault,
        oneway: bool,
    ) {
        let Some((a, b)) = between else {
            self.everywhere = fault;
            return;
        };
        for ends in [(a, b), (b, a)].into_iter().take(if oneway { 1 } else { 2 }) {
            match fault.is_none() {
                true => self.links.remove(&ends),
                false => self.links.insert(ends, fault),
            };
        }
    }

    /// Whether there is a fault that [`Faults::set_link`] could remove.
    pub(in crate::sim) fn has_link(&self, between: Option<(NodeId, NodeId)>, oneway: bool) -> bool {
        match between {
            None => !self.everywhere.is_none(),
            Some((a, b)) => {
                self.links.contains_key(&(a, b)) || (!oneway && self.links.contains_key(&(b, a)))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const A: NodeId = NodeId(0);
    const B: NodeId = NodeId(1);
    const C: NodeId = NodeId(2);

    #[test]
    fn a_split_cuts_between_its_sides_and_not_within() {
        let split = Split { nodes: vec![A, B], from: Vec::new(), oneway: false };
        assert!(split.cuts(A, C) && split.cuts(C, A));
        assert!(!split.cuts(A, B) && !split.cuts(C, NodeId(3)));
        let oneway = Split { oneway: true, ..split.clone() };
        assert!(oneway.cuts(A, C) && !oneway.cuts(C, A));
        let some = Split { from: vec![C], ..split };
        assert!(some.cuts(C, B) && !some.cuts(A, NodeId(3)));
        assert_eq!(some.to_string(), "split A B from=C");
    }

    #[test]
    fn links_lose_and_double_as_often_as_they_should() {
        let mut faults = Faults::new(1);
        faults.set_link(None, LinkFault { loss: 10, duplicate: 50, ..LinkFault::default() }, false);
        faults.set_link(Some((A, B)), LinkFault { loss: 100, ..LinkFault::default() }, true);
        let mut count = |from, to, kind, is: fn(&FaultEffect) -> bool| {
            let (from, to) = (Address::Node(from), Address::Node(to));
            (0..10_000).filter(|_| is(&faults.passage(from, to, kind))).count()
        };
        let lost = |passage: &FaultEffect| passage.loss == Some(Loss::Link);
        assert!((900..1_100).contains(&count(B, A, MessageKind::Read, lost)));
        assert_eq!(count(A, B, MessageKind::Read, lost), 10_000);
        assert!((4_200..4_800).contains(&count(B, C, MessageKind::Read, |p| p.is_duplicated)));
        assert_eq!(count(B, C, MessageKind::Forward, |p| p.is_duplicated), 0);
    }

    #[test]
    fn records_of_a_finished_sync_survive_a_crash() {
        let mut faults = Faults::new(1);
        assert_eq!(faults.surviving_records(3, 3), (3, false));
        let outcomes: Vec<_> = (0..200).map(|_| faults.surviving_records(3, 1)).collect();
        for outcome in [(1, false), (1, true), (2, false), (2, true), (3, false)] {
            assert!(outcomes.contains(&outcome), "{outcome:?} never happens");
        }
        assert!(
            outcomes.iter().all(|(survived, torn)| (1..3 + usize::from(!torn)).contains(survived))
        );
    }
}
