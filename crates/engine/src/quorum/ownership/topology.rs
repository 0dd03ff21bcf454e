//! Topologies: how a node learns of a newer one, and how it votes on the next one.
//!
//! ```text
//!   coordinator, epoch 4                        replica, epoch 5
//!     write                          ─────▶
//!                                    ◀─────     newer epoch, with its topology
//!     durable: follows epoch 5
//!     write, to the owners of epoch 5 ────▶     durable
//!                                    ◀─────     ack
//! ```
//!
//! A node votes only on requests of its own epoch, and a vote counts only in the epoch in which it
//! was requested. A node that is behind gets the newer topology, writes it to its log, and follows
//! it only after that. So not even a crash can take it back to an older epoch.
//!
//! The members of an epoch choose the topology of the next one, in a round of consensus
//! ([`crate::consensus`]). The present topology names them, so the voters are never in doubt, and
//! each epoch has exactly one topology.

use std::sync::Arc;

use crate::base::{Mutation, NodeId, RequestId, mutated};
use crate::consensus::{Ballot, Outcome, Round};
use crate::protocol::{Address, BallotStep, Body, Cause, Effect, Effects, EpochBallot, Note};
use crate::quorum::Node;
use crate::quorum::replica::OnceDurable;
use crate::ring::{Epoch, PreferenceLists};
use crate::storage::Record;

/// Returns how many nodes a node has to know: all those that the topology numbers, and the node
/// itself, which may not be among them yet.
pub(in crate::quorum) fn nodes_known(own: NodeId, lists: &PreferenceLists) -> u16 {
    (lists.ring().node_count() as u16).max(own.0 + 1)
}

impl Node {
    /// Returns the refusal to vote on a request of this epoch; `None` if the node may vote.
    pub(in crate::quorum) fn refusal_of(&self, epoch: Epoch) -> Option<Body> {
        let own = self.lists.epoch();
        if epoch < own && !mutated(Mutation::StaleEpochAccepted) {
            return Some(Body::Ahead { lists: Arc::clone(&self.lists) });
        }
        (epoch > own).then_some(Body::Behind)
    }

    /// Takes in a topology: writes it to the log if it is newer.
    pub(in crate::quorum) fn learn(&mut self, lists: Arc<PreferenceLists>, effects: &mut Effects) {
        self.learn_then(lists, OnceDurable::Nothing, effects);
    }

    /// The same, with a confirmation once it is durable.
    pub(in crate::quorum) fn learn_and_ack(
        &mut self,
        lists: Arc<PreferenceLists>,
        to: NodeId,
        request: Option<RequestId>,
        effects: &mut Effects,
    ) {
        self.learn_then(lists, OnceDurable::AckTopology { to, request }, effects);
    }

    fn learn_then(
        &mut self,
        lists: Arc<PreferenceLists>,
        then: OnceDurable,
        effects: &mut Effects,
    ) {
        // A topology that is on its way to the disk need not be appended again.
        let newest = self.state.log.newest_epoch().max(self.lists.epoch());
        match lists.epoch() > newest {
            true => self.append(Record::Topology(lists), None, Cause::AntiEntropy, then, effects),
            false if then == OnceDurable::Nothing => {}
            false => self.once_durable(then, effects),
        }
    }

    /// Follows a topology from now on: the record of it is durable.
    pub(in crate::quorum) fn follow(&mut self, lists: Arc<PreferenceLists>, effects: &mut Effects) {
        if lists.epoch() <= self.lists.epoch() {
            return;
        }
        self.store.replay(&Record::Topology(Arc::clone(&lists)));
        let on_disk = self.store.cluster_state().epoch();
        assert_eq!(on_disk, lists.epoch(), "a node follows only the topology on its disk");
        let before = std::mem::replace(&mut self.lists, Arc::clone(&lists));
        effects.epoch = lists.epoch();
        effects.list.push(Effect::Follow(Arc::clone(&lists)));
        let topology = lists.topology();
        effects.note(|| Note::Follows { epoch: topology.epoch, turn: topology.turn.clone() });
        let (own, now) = (self.id, self.time.now);
        let background = &mut self.state.background;
        background.view.grow(now, nodes_known(own, &lists));
        // The collection has asked the nodes of the last epoch.
        background.tombstones.collection = None;
        self.state.ownership.conduct.follow(now, topology.last_request);
        // Exchanges, Merkle trees and rebuilds refer to token ranges by their numbers, which have
        // changed.
        if !before.has_same_ranges(&lists) {
            background.exchanges.abandon();
            self.store.plant_anew(self.id, &lists);
            if let Some(rebuild) = &mut background.rebuild {
                rebuild.begin_anew(self.store.owned_ranges());
            }
        }
        debug_assert!(
            self.store.trees_match(own, &lists) || mutated(Mutation::TombstonesNotInTrees),
            "the Merkle trees do not match the store"
        );
        self.balance_anew();
        self.begin_streaming(effects);
        self.answer_early(effects);
        // Votes from the last epoch do not count any longer, so undecided requests start again.
        self.rerun_undecided(effects);
        self.offer_strays(effects);
        self.conduct(effects);
    }

    /// Confirms that the topology in force is durable here, and reports how far this node is with
    /// moving its data.
    pub(in crate::quorum) fn ack_topology(
        &mut self,
        to: NodeId,
        request: Option<RequestId>,
        effects: &mut Effects,
    ) {
        let (streamed, empty) = (self.has_streamed(), self.is_empty());
        let body = Body::TopologyAck { streamed, empty };
        match request {
            Some(request) => effects.send(Address::Node(to), request, body),
            None if to == self.id => {
                let epoch = self.lists.epoch();
                self.hear_topology_ack(to, epoch, (streamed, empty), effects);
            }
            None => effects.send_background(to, body),
        }
    }

    /// Whether this node holds nothing that others might need.
    pub(in crate::quorum) fn is_empty(&self) -> bool {
        self.store.is_empty() && self.store.hints().is_empty() && self.appended().next().is_none()
    }

    /// Phase 1 of a round on the next topology: asks all members for their promises.
    pub(super) fn propose_topology(&mut self, next: PreferenceLists, effects: &mut Effects) {
        let voters = self.lists.members().to_vec();
        let conduct = &mut self.state.ownership.conduct;
        // Above every ballot that this node knows of, or the acceptors would refuse it.
        let ballot = Ballot::above(conduct.highest_ballot, self.id);
        conduct.highest_ballot = Some(ballot);
        conduct.begin(self.time.now, Round::new(ballot, voters), Arc::new(next));
        self.put_to_vote(&BallotStep::Prepare { ballot }, effects);
    }

    /// Sends a step of the round to all members, including this node.
    fn put_to_vote(&mut self, step: &BallotStep, effects: &mut Effects) {
        let follows = self.lists.epoch();
        let lists = Arc::clone(&self.lists);
        for voter in lists.members().iter().copied().filter(|voter| *voter != self.id) {
            let ballot = EpochBallot { follows, step: step.clone() };
            effects.send_background(voter, Body::Ballot(ballot));
        }
        if lists.is_member(self.id) {
            self.vote(self.id, EpochBallot { follows, step: step.clone() }, effects);
        }
    }

    /// Handles a message of a round on the next topology.
    pub(in crate::quorum) fn receive_ballot(
        &mut self,
        peer: NodeId,
        ballot: EpochBallot,
        effects: &mut Effects,
    ) {
        match ballot.step.is_answer() {
            true => self.count_ballot(peer, ballot, effects),
            // The proposer is behind: the round that it wants has been decided.
            false if ballot.follows < self.lists.epoch() => {
                let lists = Arc::clone(&self.lists);
                effects.send_background(peer, Body::Topology { lists });
            }
            // This node is behind. It will get the topology, and then be asked again.
            false if ballot.follows > self.lists.epoch() => {}
            false => {
                // A member before this one leads the change, so this one need not take over yet.
                if peer < self.id {
                    self.state.ownership.conduct.step_back(self.time.now);
                }
                self.vote(peer, ballot, effects);
            }
        }
    }

    /// As an acceptor, promises or accepts if it may. The vote is sent once it is durable.
    fn vote(&mut self, proposer: NodeId, asked: EpochBallot, effects: &mut Effects) {
        let follows = asked.follows;
        let acceptor = &mut self.state.ownership.conduct.acceptor;
        let (outcome, step) = match asked.step {
            BallotStep::Prepare { ballot } => {
                let accepted = acceptor.accepted().cloned();
                (acceptor.prepare(ballot), BallotStep::Promise { ballot, accepted })
            }
            BallotStep::Accept { ballot, lists } => {
                (acceptor.accept(ballot, lists), BallotStep::Accepted { ballot })
            }
            _ => return,
        };
        let conduct = &mut self.state.ownership.conduct;
        conduct.highest_ballot = conduct.highest_ballot.max(conduct.acceptor.highest());
        match outcome {
            // A refusal says nothing but which ballot to surpass. So it need not wait for the disk.
            Err(higher) => {
                let ballot = step.ballot();
                let step = BallotStep::Refused { ballot, higher };
                self.vote_on_epoch(proposer, EpochBallot { follows, step }, effects);
            }
            Ok(()) => {
                let acceptor = conduct.acceptor.clone();
                // The record has the acceptor's whole state, its promise as well as the accepted
                // topology.
                let record = Record::EpochBallot { follows, acceptor };
                let ballot = EpochBallot { follows, step };
                let then = OnceDurable::VoteOnEpoch { to: proposer, ballot };
                self.append(record, None, Cause::AntiEntropy, then, effects);
            }
        }
    }

    /// Sends a vote to its proposer.
    pub(in crate::quorum) fn vote_on_epoch(
        &mut self,
        to: NodeId,
        ballot: EpochBallot,
        effects: &mut Effects,
    ) {
        match to == self.id {
            true => self.count_ballot(to, ballot, effects),
            false => effects.send_background(to, Body::Ballot(ballot)),
        }
    }

    /// As the proposer, counts a vote.
    fn count_ballot(&mut self, voter: NodeId, vote: EpochBallot, effects: &mut Effects) {
        let conduct = &mut self.state.ownership.conduct;
        // With the epoch, the round about its successor is over.
        if vote.follows != self.lists.epoch() {
            return;
        }
        let Some(proposal) = &mut conduct.proposal else { return };
        let round = &mut proposal.round;
        if round.ballot() != vote.step.ballot() {
            return;
        }
        let outcome = match vote.step {
            BallotStep::Promise { accepted, .. } => {
                let voted = accepted.as_ref().map(|(ballot, _)| *ballot);
                round.promised(voter, accepted, voted)
            }
            BallotStep::Accepted { .. } => round.accepted(voter),
            BallotStep::Refused { higher, .. } => {
                // The next attempt has to go above this ballot.
                conduct.highest_ballot = conduct.highest_ballot.max(Some(higher));
                round.preempted(voter, higher)
            }
            BallotStep::Prepare { .. } | BallotStep::Accept { .. } => Outcome::Open,
        };
        match outcome {
            Outcome::Open => {}
            Outcome::Promised => {
                // A topology that came with a promise may be chosen already. Then no other one may
                // be proposed.
                let value = round.found().unwrap_or(&proposal.value).clone();
                round.propose(Arc::clone(&value));
                let step = BallotStep::Accept { ballot: round.ballot(), lists: value };
                self.put_to_vote(&step, effects);
            }
            Outcome::Chosen => {
                let chosen = round.proposed().cloned().expect("what is chosen was proposed");
                conduct.proposal = None;
                self.announce(&chosen, effects);
            }
            // The conductor begins another round after a while, if the change is still wanted.
            Outcome::Lost => conduct.lose(),
        }
    }

    /// Sends the topology that was chosen to all nodes.
    fn announce(&mut self, chosen: &Arc<PreferenceLists>, effects: &mut Effects) {
        let topology = chosen.topology();
        effects.note(|| Note::Agreed { epoch: topology.epoch, turn: topology.turn.clone() });
        // Nodes that it no longer contains get it as well: they wait for it before they end.
        let lists = Arc::clone(&self.lists);
        let gone = lists
            .members_and_leaving()
            .iter()
            .filter(|node| !chosen.members_and_leaving().contains(node));
        let all = chosen.members_and_leaving().iter().chain(gone).copied();
        for peer in all.filter(|peer| *peer != self.id) {
            effects.send_background(peer, Body::Topology { lists: Arc::clone(chosen) });
        }
        self.learn(Arc::clone(chosen), effects);
    }
}
