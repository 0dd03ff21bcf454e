//! Leading changes of ownership: one node, the *conductor*, takes each change from stage to stage.
//!
//! The conductor is the first member, by number, that is not suspected. Each node decides that by
//! its own view, so two of them may act as conductor at the same time. This is safe, because all
//! members agree on the next topology by consensus ([`super::topology`]). If a conductor fails, the
//! next member continues from the topology in force: a conductor keeps no state that it could not
//! ask for again.
//!
//! A conductor does three things:
//! - It proposes the changes that the operator asked for, in their order.
//! - It proposes the next stage of a change once the present one is complete.
//! - It sends the topology again to nodes that have not confirmed it.
//!
//! **A stage is complete** when the owners without its epoch are too few for any quorum: fewer than
//! min(R, W, majority) in each preference list, old or new. Otherwise they could still serve
//! requests among themselves, by the topology before. Nodes that the change declares dead do not
//! count. Before reads move, the pending owners must also have fetched their data.
//!
//! Caveats: if R or W is 1, every owner must have the epoch. One that is down then blocks the
//! change until it is back, or the change is cancelled. Without gossip no node is ever suspected.
//! Then each member waits two timeouts longer than the one before it, and starts to wait anew when
//! an earlier member proposes something. Otherwise all of them would outbid each other for ever.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::base::{Duration, Mutation, NodeId, SortedMap, VirtualTime, mutated};
use crate::consensus::{Ballot, Round};
use crate::protocol::{Body, Effect, Effects, NodeSettings, Note};
use crate::quorum::Node;
use crate::ring::{ChangeId, ChangeStage, Epoch, OperatorRequest, PreferenceLists, Swap, Topology};
use crate::storage::EpochAcceptor;

/// The shortest time after which a message about the topology is repeated.
const SHORTEST: Duration = Duration::from_ms(5);
/// How often the time allowed for a round is doubled at most.
const MOST_DOUBLINGS: u32 = 4;

/// A topology that this node has proposed to the members.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) struct Proposed {
    pub round: Round<Ballot, Arc<PreferenceLists>>,
    pub value: Arc<PreferenceLists>,
    began: VirtualTime,
}

/// The other nodes' topologies, as far as this node knows, and its own part in agreeing on the next
/// one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) struct Conduct {
    /// The operator's changes that are in no topology yet.
    operator_requests: Vec<(ChangeId, OperatorRequest)>,
    /// The highest epoch that each node is known to have on disk.
    known: SortedMap<NodeId, Epoch>,
    /// The epoch in which each node last reported that it has fetched its data.
    streamed: SortedMap<NodeId, Epoch>,
    /// The epoch in which each node last reported that it holds nothing.
    empty: SortedMap<NodeId, Epoch>,
    pub proposal: Option<Proposed>,
    pub highest_ballot: Option<Ballot>,
    /// This node's votes on the next topology, including those that are not durable yet.
    pub acceptor: EpochAcceptor,
    /// How many rounds on the next topology have failed.
    attempts: u32,
    /// Since when there was no progress towards the next topology, as far as this node knows.
    since: VirtualTime,
    next: Option<VirtualTime>,
    has_said_why: bool,
}

impl Conduct {
    pub fn next(&self) -> Option<VirtualTime> {
        self.next
    }

    /// Starts anew after a topology has come into force. `last_request`: the operator's last change
    /// in it.
    pub fn follow(&mut self, now: VirtualTime, last_request: ChangeId) {
        self.proposal = None;
        self.attempts = 0;
        // These votes were about the topology that is now decided.
        self.acceptor = EpochAcceptor::default();
        self.since = now;
        self.has_said_why = false;
        self.operator_requests.retain(|(id, _)| *id > last_request);
    }

    pub fn begin(
        &mut self,
        now: VirtualTime,
        round: Round<Ballot, Arc<PreferenceLists>>,
        value: Arc<PreferenceLists>,
    ) {
        assert!(self.proposal.is_none(), "a second proposal would preempt the first");
        self.proposal = Some(Proposed { round, value, began: now });
    }

    /// How long to wait for the votes of a round. The time doubles after each failure: a round
    /// takes two round trips, and how long these are is not known beforehand.
    fn stretched(&self, patience: Duration) -> Duration {
        Duration(patience.0 << self.attempts.min(MOST_DOUBLINGS))
    }

    /// Waits anew, because a member before this one acts as conductor.
    pub fn step_back(&mut self, now: VirtualTime) {
        self.since = now;
    }

    /// Ends a round that another one has preempted.
    pub fn lose(&mut self) {
        self.proposal = None;
        self.attempts += 1;
    }

    /// Whether the operator asked for a change that is in no topology yet.
    pub fn has_requests(&self) -> bool {
        !self.operator_requests.is_empty()
    }

    /// Remembers that a node has this epoch.
    pub fn heard(&mut self, node: NodeId, epoch: Epoch) {
        let known = self.known.get_or_default(node);
        *known = (*known).max(epoch);
    }

    fn has(&self, node: NodeId, epoch: Epoch) -> bool {
        self.known.get(&node).is_some_and(|known| *known >= epoch)
    }

    /// Takes in a node's confirmation that it has the topology of this epoch.
    fn confirmed(&mut self, node: NodeId, epoch: Epoch, (streamed, empty): (bool, bool)) {
        self.heard(node, epoch);
        if streamed {
            self.streamed.insert(node, epoch);
        }
        // A node that held nothing may have received something since.
        match empty {
            true => drop(self.empty.insert(node, epoch)),
            false => drop(self.empty.remove(&node)),
        }
    }

    /// Returns a removed node that has confirmed its removal, and holds nothing.
    fn next_to_go(&self, topology: &Topology) -> Option<NodeId> {
        // A report from an earlier epoch does not show that the node knows of its removal.
        let is_empty = |node: &&NodeId| self.empty.get(*node) == Some(&topology.epoch);
        topology.leaving.iter().find(is_empty).copied()
    }

    /// Whether the present stage is complete, so that the next one may begin.
    fn is_stage_done(&self, lists: &PreferenceLists, settings: &NodeSettings) -> bool {
        let members = lists.members();
        let aware = members.iter().filter(|node| self.has(**node, lists.epoch())).count();
        // A majority is needed in any case: only members with this epoch can vote on the next one.
        aware > members.len() / 2
            // Mostly all members have the epoch, which spares the search through the lists.
            && (aware == members.len() || self.unaware(lists, settings).is_empty())
            && (self.streaming_owners(lists).is_empty() || mutated(Mutation::OldOwnerDropped))
    }

    /// Returns the owners without the present epoch, of all preference lists in which they could
    /// still form a quorum.
    fn unaware(&self, lists: &PreferenceLists, settings: &NodeSettings) -> Vec<NodeId> {
        let n = lists.n();
        // The smallest quorum there is: that of a read, a write or a round.
        let quorums = [usize::from(settings.r), usize::from(settings.w), n / 2 + 1];
        let quorum = quorums.into_iter().min().expect("three numbers").min(n);
        let mut found: Vec<NodeId> = Vec::new();
        let is_underway = lists.topology().underway.is_some();
        for range in 0..lists.ring().vnodes().len() {
            let swap = lists.planned_swap(range);
            // In a list that does not change, the owners of both epochs are the same.
            if is_underway && swap.is_none() {
                continue;
            }
            let present = lists.of_range(range);
            // The other list has the pending owner in the place of the displaced one.
            let other = swap.map(|Swap { leaves, joins }| {
                present.iter().map(move |node| if *node == leaves { joins } else { *node })
            });
            for list in [Some(present.to_vec()), other.map(Iterator::collect)].into_iter().flatten()
            {
                let unaware = list.iter().filter(|node| !self.has(**node, lists.epoch()));
                let unaware = unaware.filter(|node| !lists.topology().is_replaced_as_dead(**node));
                if unaware.clone().count() >= quorum {
                    found.extend(unaware);
                }
            }
        }
        found.sort();
        found.dedup();
        found
    }

    /// Returns the pending owners that have not fetched all their data, during the stage for that.
    fn streaming_owners(&self, lists: &PreferenceLists) -> Vec<NodeId> {
        let topology = lists.topology();
        let Some(underway) = &topology.underway else { return Vec::new() };
        if underway.stage != ChangeStage::Stream {
            return Vec::new();
        }
        let mut pending = lists.pending_owners();
        // A report from before this stage is about an earlier change.
        pending.retain(|node| self.streamed.get(node).is_none_or(|epoch| *epoch < underway.since));
        pending.retain(|node| !topology.is_replaced_as_dead(*node));
        pending
    }

    /// The nodes named here, which a snapshot is checked for.
    pub fn peers(&self) -> impl Iterator<Item = NodeId> {
        let all = [&self.known, &self.streamed, &self.empty];
        all.into_iter().flat_map(|map| map.keys().copied())
    }
}

impl NodeSettings {
    /// How long to wait before an unanswered message about the topology is repeated.
    pub(super) fn patience(&self) -> Duration {
        self.timeout.max(SHORTEST)
    }
}

impl Node {
    /// Takes the operator's changes, in order. Those that the topology already contains are left
    /// out.
    pub(in crate::quorum) fn take_topology_changes(
        &mut self,
        operator_requests: Vec<(ChangeId, OperatorRequest)>,
        effects: &mut Effects,
    ) {
        let (last_request, now) = (self.lists.topology().last_request, self.time.now);
        let conduct = &mut self.state.ownership.conduct;
        // Without gossip, the members before this one have time to act from now on.
        conduct.since = now;
        conduct.operator_requests =
            operator_requests.into_iter().filter(|(id, _)| *id > last_request).collect();
        self.conduct(effects);
    }

    /// Handles a node's confirmation that it has the topology of this epoch.
    pub(in crate::quorum) fn hear_topology_ack(
        &mut self,
        peer: NodeId,
        epoch: Epoch,
        progress: (bool, bool),
        effects: &mut Effects,
    ) {
        self.state.ownership.conduct.confirmed(peer, epoch, progress);
        self.conduct(effects);
    }

    /// Returns the conductor in this node's view. `None` if this node is no member.
    pub(super) fn conductor(&self) -> Option<NodeId> {
        let topology = self.lists.topology();
        let is_able = |it: &NodeId| !self.suspects(*it) && !topology.is_replaced_as_dead(*it);
        let mut members = self.lists.members().iter().copied();
        let first = members.find(|member| *member == self.id || is_able(member));
        first.filter(|_| self.lists.is_member(self.id))
    }

    /// Whether this node acts as conductor.
    fn is_conductor(&self) -> bool {
        let topology = self.lists.topology();
        let others = self.lists.members().iter().copied().filter(|member| *member < self.id);
        let before = others.filter(|it| !self.suspects(*it) && !topology.is_replaced_as_dead(*it));
        let rank = before.count() as u64;
        let conduct = &self.state.ownership.conduct;
        let waited = self.time.now.since(conduct.since);
        let is_blind = self.settings.modes.gossip.0.is_none();
        let patience = conduct.stretched(self.settings.patience());
        self.lists.is_member(self.id)
            // Without gossip, the silence of the members before this one has to be proof enough.
            && (rank == 0 || is_blind && waited.0 >= 2 * rank * patience.0)
    }

    /// As the conductor, proposes the next topology if one is due.
    pub(in crate::quorum) fn conduct(&mut self, effects: &mut Effects) {
        let (own, epoch) = (self.id, self.lists.epoch());
        let streamed = self.has_streamed();
        let conduct = &mut self.state.ownership.conduct;
        // This node is one of those that have the epoch.
        conduct.heard(own, epoch);
        if streamed {
            conduct.streamed.insert(own, epoch);
        }
        // One proposal at a time: a second one would only preempt the first.
        if self.is_conductor()
            && self.state.ownership.conduct.proposal.is_none()
            && let Some(next) = self.next_topology()
        {
            self.propose_topology(next, effects);
        }
        self.appoint_conduct();
        self.leave_if_gone(effects);
    }

    fn next_topology(&self) -> Option<PreferenceLists> {
        let topology = self.lists.topology();
        let conduct = &self.state.ownership.conduct;
        // The operator comes first: one of the requests may be to cancel the change under way. The
        // balancer comes last, and acts only while nothing else changes.
        let next = if let Some((id, request)) = conduct.operator_requests.first() {
            topology.with(*id, request)
        } else if let Some(leaver) = conduct.next_to_go(topology) {
            topology.without(leaver)
        } else if !topology.is_settled() && conduct.is_stage_done(&self.lists, &self.settings) {
            topology.advanced()?
        } else {
            let step = self.planned_step()?;
            topology.with_planned(&step.change.into(), &step.to_string())
        };
        Some(PreferenceLists::of(next))
    }

    /// Repeats what has not been answered. Runs each time the timer for changes is due.
    pub(in crate::quorum) fn look_after_changes(&mut self, effects: &mut Effects) {
        let (now, patience) = (self.time.now, self.settings.patience());
        self.state.ownership.conduct.next = None;
        let conduct = &mut self.state.ownership.conduct;
        let patience = conduct.stretched(patience);
        // Without a majority in time the round is given up. The next one gets more time.
        if conduct.proposal.take_if(|it| now.since(it.began) >= patience).is_some() {
            conduct.attempts += 1;
        }
        if self.is_conductor() {
            let lists = Arc::clone(&self.lists);
            let conduct = &self.state.ownership.conduct;
            let streaming = conduct.streaming_owners(&lists);
            for peer in lists.members_and_leaving().iter().copied().filter(|peer| *peer != self.id)
            {
                let is_leaving = lists.topology().leaving.contains(&peer);
                // Each receiver answers with its epoch and its progress. So the same message
                // informs a node, and asks how far it is.
                if !conduct.has(peer, lists.epoch()) || is_leaving || streaming.contains(&peer) {
                    let lists = Arc::clone(&lists);
                    effects.send_background(peer, Body::Topology { lists });
                }
            }
            self.note_blocked_change(streaming, effects);
        }
        // The first report may have been lost.
        if self.lists.topology().leaving.contains(&self.id) && self.is_empty() {
            self.report_empty(effects);
        }
        self.conduct(effects);
    }

    /// Notes what a change is waiting for, once in each epoch.
    fn note_blocked_change(&mut self, streaming: Vec<NodeId>, effects: &mut Effects) {
        let conduct = &mut self.state.ownership.conduct;
        if conduct.has_said_why {
            return;
        }
        let unaware = match self.lists.topology().is_settled() {
            true => Vec::new(),
            false => conduct.unaware(&self.lists, &self.settings),
        };
        if !unaware.is_empty() || !streaming.is_empty() {
            conduct.has_said_why = true;
            let epoch = self.lists.epoch();
            effects.note(|| Note::Waits { epoch, unaware, streaming });
        }
    }

    /// Sets the timer while there is something to lead or to repeat.
    fn appoint_conduct(&mut self) {
        let topology = self.lists.topology();
        let conduct = &self.state.ownership.conduct;
        // All nodes begin with the first epoch, so they need not confirm it.
        let is_new = topology.epoch > Epoch::FIRST;
        let is_unaware = |node: &NodeId| !conduct.has(*node, topology.epoch);
        let is_busy = !conduct.operator_requests.is_empty()
            || !topology.is_settled()
            || !topology.leaving.is_empty()
            || topology.is_gone(self.id)
            || self.planned_step().is_some()
            || is_new && self.lists.members_and_leaving().iter().any(is_unaware);
        let at = self.time.now + self.settings.patience();
        let next = &mut self.state.ownership.conduct.next;
        match is_busy {
            true => drop(next.get_or_insert(at)),
            false => *next = None,
        }
    }

    /// Ends this node once the topology in force no longer contains it, and no client waits for it.
    fn leave_if_gone(&mut self, effects: &mut Effects) {
        let is_needed = self.deadlines.next().is_some() && !mutated(Mutation::LeavesWithRequests);
        if self.lists.topology().is_gone(self.id)
            && !is_needed
            && !effects.list.contains(&Effect::Leave)
        {
            effects.note(|| Note::Leaves);
            effects.list.push(Effect::Leave);
        }
    }
}
