//! Topologies: the owners of every token range, by epoch, and the stages in which they change.
//!
//! A topology is a value with a number, its *epoch*. The next topology follows from it by a fixed
//! rule: [`Topology::with`] queues a change, and [`Topology::advanced`] takes the first change in
//! the queue one stage further:
//!
//! ```text
//!             owners that        nodes that
//!             vote on reads      take writes      meanwhile
//!   prepare   old                old              every node learns the new topology
//!   write     old                old and new      writes need W votes in both sets
//!   stream    old                old and new      pending owners fetch the data that they lack
//!   read      new                old and new
//!   (done)    new                new              old owners drop their data
//! ```
//!
//! In every preference list at most one owner is *displaced*, by one *pending owner*: their
//! [`Swap`](super::Swap). A change that needs more is made in several steps, and each step goes
//! through all stages.
//!
//! Why no acknowledged write is lost: a coordinator counts no vote of a replica in another epoch,
//! and the next stage begins only when the owners that do not know the current epoch are too few
//! for a quorum. Therefore:
//!
//! 1. Before streaming begins, old owners alone can no longer acknowledge a write.
//! 2. A write that they acknowledged earlier has the vote of the displaced owner, or of W others.
//!    The pending owner fetches all data of the displaced owner, and so takes its place in every
//!    quorum. If the displaced owner is dead, the pending owner fetches from so many others that
//!    every quorum includes one of them.
//! 3. When reads move, the pending owner has all these writes. New writes still reach the old
//!    owners, so a coordinator that does not know the new epoch yet misses nothing when it reads
//!    there.
//! 4. When the old owners stop taking writes, no coordinator can read from them any longer.
//!
//! Must not depend on: how nodes agree on the next epoch (`quorum`), and which nodes are up.
//!
//! Caveats: a change can be cancelled until reads have moved, unless it replaces a dead node. Steps
//! that were completed before the cancellation are not undone.

use std::collections::VecDeque;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::plan::{Basis, Change, MOST_TOKENS, targets};
use super::stage::{ActiveChange, ChangeId, ChangeStage, Epoch, OperatorRequest, TopologyChange};
use super::{Ring, Vnode};
use crate::base::{Error, NodeId, Result};

/// The owners of every token range and the changes to come: the value that the members agree on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Topology {
    pub epoch: Epoch,
    /// The other inputs of a change: N, the placement, weights, zones.
    pub basis: Basis,
    /// The vnodes of the current ring.
    vnodes: Arc<[Vnode]>,
    pub underway: Option<ActiveChange>,
    /// Changes that have not begun, in order.
    pub queue: VecDeque<(ChangeId, Change)>,
    /// Removed nodes that may still hold data that others lack.
    pub leaving: Vec<NodeId>,
    /// The last operator request that was taken into account.
    pub last_request: ChangeId,
    /// The difference from the previous epoch.
    pub turn: TopologyChange,
}

impl Topology {
    /// The first topology of a cluster.
    pub fn founded(ring: &Ring, basis: Basis) -> Self {
        Self {
            epoch: Epoch::FIRST,
            basis,
            vnodes: ring.vnodes().into(),
            underway: None,
            queue: VecDeque::new(),
            leaving: Vec::new(),
            last_request: ChangeId::default(),
            turn: TopologyChange::Founded,
        }
    }

    /// The current ring.
    pub fn ring(&self) -> Ring {
        Ring::new(self.vnodes.to_vec(), self.basis.zones.clone())
    }

    /// The ring after the current step; none if no change is under way.
    pub fn target(&self) -> Option<Ring> {
        let vnodes = self.underway.as_ref()?.targets.front()?;
        Some(Ring::new(vnodes.to_vec(), self.basis.zones.clone()))
    }

    /// All nodes that own something or are about to, ascending.
    pub fn members(&self) -> Vec<NodeId> {
        let target = self.underway.iter().flat_map(|underway| underway.targets.iter());
        let all = target.chain([&self.vnodes]).flat_map(|vnodes| vnodes.iter());
        let mut is_member = vec![false; self.basis.zones.len()];
        all.for_each(|vnode| is_member[vnode.node.index()] = true);
        (0..).map(NodeId).zip(is_member).filter(|(_, is)| *is).map(|(node, _)| node).collect()
    }

    /// Whether a change, under way or queued, replaces this node as dead. No stage waits for such a
    /// node.
    pub fn is_replaced_as_dead(&self, dead: NodeId) -> bool {
        let waiting = self.queue.iter().map(|(_, change)| change);
        let mut all = waiting.chain(self.underway.iter().map(|underway| &underway.change));
        all.any(|change| matches!(change, Change::Replace { node, .. } if *node == dead))
    }

    /// The approximate size in a message, in bytes.
    pub fn bytes(&self) -> u64 {
        let rings = self.underway.iter().flat_map(|underway| underway.targets.iter());
        let vnodes: usize = [&self.vnodes].into_iter().chain(rings).map(|ring| ring.len()).sum();
        (size_of::<Vnode>() * vnodes) as u64
    }

    /// Whether no change is under way or queued.
    pub fn is_settled(&self) -> bool {
        self.underway.is_none() && self.queue.is_empty()
    }

    fn next_epoch(&self, turn: TopologyChange) -> Self {
        Self { epoch: self.epoch.next(), turn, ..self.clone() }
    }

    /// The next topology, which takes an operator's request into account.
    ///
    /// # Panics
    /// If a later request was taken into account already.
    pub fn with(&self, id: ChangeId, request: &OperatorRequest) -> Self {
        assert!(id > self.last_request, "request {} is in the topology already", id.0);
        let mut next = match request {
            OperatorRequest::Change(change) => {
                let mut next = self.next_epoch(TopologyChange::Queued(change.clone()));
                next.queue.push_back((id, change.clone()));
                next
            }
            OperatorRequest::Cancel => match self.cancelled() {
                Ok(next) => next,
                Err(error) => self.next_epoch(TopologyChange::Refused {
                    request: OperatorRequest::Cancel,
                    why: error.message,
                }),
            },
        };
        next.last_request = id;
        next
    }

    /// The next topology, with a change that the load balancer planned.
    pub fn with_planned(&self, change: &Change, why: &str) -> Self {
        let turn = TopologyChange::Planned { change: change.clone(), why: why.to_owned() };
        let mut next = self.next_epoch(turn);
        next.queue.push_back((self.last_request, change.clone()));
        next
    }

    fn cancelled(&self) -> Result<Self> {
        match &self.underway {
            None => Err(Error::refused("no change is in progress")),
            Some(ActiveChange { stage: ChangeStage::Read, change, .. }) => Err(Error::refused(
                format!("cannot cancel {change}: reads already use the new owners"),
            )),
            Some(ActiveChange { change: Change::Replace { node, .. }, .. }) => Err(Error::refused(
                format!("cannot cancel the replacement of {node}: it was declared dead"),
            )),
            Some(underway) => {
                let mut next = self.next_epoch(TopologyChange::Cancelled(underway.change.clone()));
                next.underway = None;
                next.basis.vnodes = underway.vnodes;
                let weights = next.basis.weights.iter_mut().zip(&underway.weights);
                weights.for_each(|(weight, before)| *weight = *before);
                next.leave_those_without(self);
                Ok(next)
            }
        }
    }

    /// The next topology, in which the current change is one stage further, or the first queued
    /// change begins. `None` if there is no change.
    pub fn advanced(&self) -> Option<Self> {
        let Some(underway) = &self.underway else { return self.begun() };
        let next_stage = ChangeStage::ALL.into_iter().find(|stage| *stage > underway.stage);
        let change = underway.change.clone();
        let mut underway = underway.clone();
        let Some(stage) = next_stage else {
            // After the last stage the step is complete: its ring becomes the current one.
            let reached = underway.targets.pop_front().expect("a step leads somewhere");
            underway.steps_done += 1;
            let mut next = match underway.targets.is_empty() {
                true => self.next_epoch(TopologyChange::Done(change)),
                false => self.next_epoch(underway.staged(ChangeStage::Prepare)),
            };
            next.vnodes = reached;
            underway.since = next.epoch;
            next.underway = (!underway.targets.is_empty()).then_some(underway);
            next.leave_those_without(self);
            return Some(next);
        };
        let mut next = self.next_epoch(underway.staged(stage));
        underway.since = next.epoch;
        next.underway = Some(underway);
        Some(next)
    }

    /// Marks former members as leaving, until they report that they hold no data. A node replaced
    /// as dead is left out: it never reports.
    fn leave_those_without(&mut self, before: &Self) {
        let members = self.members();
        let left = before.members().into_iter().filter(|node| !members.contains(node));
        self.leaving.extend(left.filter(|node| !before.is_replaced_as_dead(*node)));
    }

    /// The next topology, without a node that was leaving.
    pub fn without(&self, node: NodeId) -> Self {
        let mut next = self.next_epoch(TopologyChange::Left(node));
        next.leaving.retain(|leaving| *leaving != node);
        next
    }

    /// Whether a node was a member once, and is now neither a member nor leaving.
    pub fn is_gone(&self, node: NodeId) -> bool {
        node.index() < self.basis.zones.len()
            && !self.members().contains(&node)
            && !self.leaving.contains(&node)
    }

    fn begun(&self) -> Option<Self> {
        let (id, change) = self.queue.front()?.clone();
        let mut next = match targets(&self.ring(), &self.basis, &change) {
            Err(error) => {
                let request = OperatorRequest::Change(change);
                self.next_epoch(TopologyChange::Refused { request, why: error.message })
            }
            Ok(rings) if rings.is_empty() => self.next_epoch(TopologyChange::Done(change)),
            Ok(rings) => {
                let targets = rings.iter().map(|ring| ring.vnodes().into()).collect();
                let (basis, stage) = (self.basis.after(&change), ChangeStage::Prepare);
                let since = self.epoch.next();
                let (weights, vnodes) = (self.basis.weights.clone(), self.basis.vnodes);
                let steps_done = 0;
                let mut underway =
                    ActiveChange { id, change, stage, since, targets, steps_done, weights, vnodes };
                let mut next = self.next_epoch(underway.staged(ChangeStage::Prepare));
                next.basis = basis;
                next.underway = Some(underway);
                next
            }
        };
        next.queue.pop_front();
        Some(next)
    }

    /// Refuses a request that is impossible after all changes under way and queued.
    ///
    /// # Errors
    /// If the request is impossible.
    pub fn check(&self, request: &OperatorRequest) -> Result<()> {
        let OperatorRequest::Change(wanted) = request else { return self.cancelled().map(|_| ()) };
        let (ring, basis) = self.final_ring();
        targets(&ring, &basis, wanted).map(|_| ())
    }

    /// The ring and the basis after all changes under way and queued.
    pub fn final_ring(&self) -> (Ring, Basis) {
        let (ring, basis, _) = self.future_memberships();
        (ring, basis)
    }

    /// The memberships until then: the current one, and for each queued change the one before it
    /// and the union of before and after.
    pub fn memberships(&self) -> Vec<Vec<NodeId>> {
        self.future_memberships().2
    }

    fn future_memberships(&self) -> (Ring, Basis, Vec<Vec<NodeId>>) {
        let mut memberships = vec![self.members()];
        let mut basis = self.basis.clone();
        let mut ring = self.ring();
        if let Some(last) = self.underway.as_ref().and_then(|underway| underway.targets.back()) {
            ring = Ring::new(last.to_vec(), basis.zones.clone());
        }
        for (_, change) in &self.queue {
            // A change that is impossible is refused when its turn comes.
            if let Ok(rings) = targets(&ring, &basis, change) {
                basis = basis.after(change);
                let before = ring.members().to_vec();
                ring = rings.into_iter().last().unwrap_or(ring);
                let after = ring.members().iter().filter(|node| !before.contains(node));
                let both = before.iter().chain(after).copied().collect();
                memberships.extend([before, both]);
            }
        }
        memberships.push(ring.members().to_vec());
        (ring, basis, memberships)
    }

    /// Whether a cluster can have this topology. It may have been read from a damaged or foreign
    /// file.
    pub fn is_sound(&self) -> bool {
        let rings = self.underway.iter().flat_map(|underway| underway.targets.iter());
        let rings_are_sound = [&self.vnodes].into_iter().chain(rings).all(|vnodes| {
            let ascends = vnodes.is_sorted_by(|one, next| one.token < next.token);
            let mut owners: Vec<NodeId> = vnodes.iter().map(|vnode| vnode.node).collect();
            owners.sort();
            owners.dedup();
            // Between the steps of a change, a ring can have the tokens of both rings.
            ascends
                && vnodes.len() <= 2 * MOST_TOKENS
                && self.basis.n >= 1
                && owners.len() >= usize::from(self.basis.n)
                && owners.last().is_some_and(|last| last.index() < self.basis.zones.len())
        });
        rings_are_sound
            && self.basis.is_sound()
            && self.epoch >= Epoch::FIRST
            && self.epoch.0 < u32::MAX / 2
            && self.last_request.0 < u32::MAX / 2
            && self.underway.as_ref().is_none_or(|underway| !underway.targets.is_empty())
    }
}
