//! Elections (Ongaro and Ousterhout 2014, sections 5.2 and 5.4).
//!
//! A follower that hears no leader first asks its peers whether they do, so that one bad link deposes no
//! leader (Elhemali et al. 2022, section 6.2).

use super::state::{Leader, Replica, Role};
use crate::base::{Duration, Mutation, VirtualTime, invariant, mutated};
use crate::leader::context::{Before, Context};
use crate::leader::message::{Message, Peer};
use crate::partition::{Content, LogPosition, News, Seat, StepDown};

/// Heartbeats of silence, after which a leader counts as failed.
const SILENCE: u64 = 2;

impl Replica {
    pub(super) fn watch_leader(&mut self, cx: &mut Context<'_>) {
        // A replica whose removal is not committed may have the only log that can win.
        if !self.voters().contains(&self.seat) && !self.applied.voters.contains(&self.seat) {
            // It does not watch its leader, so it must not report that one as healthy.
            self.memory.leader = None;
            return;
        }
        if std::mem::take(&mut self.memory.has_woken_alone)
            && let Some(partition) = cx.directory.get(self.id)
        {
            cx.send((partition.leader, None, Message::Wake(self.id)));
        }
        if cx.now().since(self.memory.heard) < cx.heartbeats(SILENCE) {
            return self.wait_from(self.memory.heard, cx);
        }
        match &self.memory.role {
            _ if !cx.settings.modes.ask_peers.is_on() => return self.stand(false, cx),
            Role::Asking(agreed) if self.is_majority(agreed) => return self.stand(false, cx),
            Role::Asking(_) => {}
            _ => {
                self.memory.role = Role::Asking(vec![self.seat]);
                cx.note(self.id, News::AsksPeers);
            }
        }
        for peer in self.voters().iter().filter(|seat| **seat != self.seat) {
            self.send(*peer, Peer::AskHealth, cx);
        }
        self.memory.tick = Some(cx.now() + cx.heartbeats(1));
    }

    /// Sets the next tick, at a random time so that two replicas rarely stand at once.
    fn wait_from(&mut self, start: VirtualTime, cx: &mut Context<'_>) {
        let silence = cx.heartbeats(SILENCE);
        self.memory.tick = Some(start + silence + Duration(cx.host.random.below(silence.0)));
    }

    fn is_majority(&self, seats: &[Seat]) -> bool {
        let voters = self.voters();
        voters.iter().filter(|voter| seats.contains(voter)).count() > voters.len() / 2
    }

    pub(super) fn report_health(&mut self, to: Seat, cx: &mut Context<'_>) {
        self.wake(cx);
        let is_healthy = self.leads()
            || self.memory.leader.is_some_and(|leader| leader != to.node)
                && cx.now().since(self.memory.heard) < cx.heartbeats(SILENCE);
        self.send(to, Peer::Health(is_healthy), cx);
    }

    pub(super) fn on_health(&mut self, peer: Seat, is_healthy: bool, cx: &mut Context<'_>) {
        match &mut self.memory.role {
            Role::Asking(_) if is_healthy => {
                cx.note(self.id, News::LeaderIsHealthy { peer: peer.node });
                self.memory.role = Role::Follower;
                self.wait_from(cx.now(), cx);
            }
            Role::Asking(agreed) if !agreed.contains(&peer) => agreed.push(peer),
            _ => {}
        }
    }

    /// Starts an election. Its own vote counts once it is durable, like any other.
    pub(super) fn stand(&mut self, is_handover: bool, cx: &mut Context<'_>) {
        self.enter_term(self.term.saturating_add(1), Some(self.seat), cx);
        cx.note(self.id, News::Stands { term: self.term });
        self.memory.role = Role::Candidate { votes: Vec::new(), is_handover };
        self.wait_from(cx.now(), cx);
        for voter in self.voters() {
            cx.send_after_sync(self.letter(*voter, None, Peer::AskVote(self.log.last())));
        }
    }

    pub(super) fn enter_term(&mut self, term: u64, vote: Option<Seat>, cx: &mut Context<'_>) {
        self.step_down(StepDown::HigherTerm, cx);
        self.memory.matched = 0;
        self.memory.early.clear();
        self.set_vote(term, vote, cx);
    }

    fn set_vote(&mut self, term: u64, vote: Option<Seat>, cx: &mut Context<'_>) {
        invariant!(term >= self.term, "the term of {} goes back", self.id);
        invariant!(
            term > self.term || self.vote.is_none(),
            "{} votes twice in term {term}",
            self.id
        );
        self.persist(Before::Vote { term: self.term, vote: self.vote }, cx);
        (self.term, self.vote) = (term, vote);
    }

    /// Becomes a follower that knows no leader.
    pub(super) fn step_down(&mut self, why: StepDown, cx: &mut Context<'_>) {
        if self.leads() {
            cx.note(self.id, News::StepsDown { term: self.term, why: Some(why) });
            self.give_up_calls(true, cx);
            self.memory.heard = cx.now();
        }
        (self.memory.role, self.memory.leader) = (Role::Follower, None);
        self.wake(cx);
    }

    pub(super) fn consider_candidate(&mut self, it: Seat, last: LogPosition, cx: &mut Context<'_>) {
        if self.vote.is_none() && (last >= self.log.last() || mutated(Mutation::StaleLogElected)) {
            self.set_vote(self.term, Some(it), cx);
            self.memory.heard = cx.now();
            cx.note(self.id, News::Votes { term: self.term, candidate: it.node });
        }
        if self.vote == Some(it) {
            let old_lease = self.memory.granted_until.since(cx.time.steady);
            cx.send_after_sync(self.letter(it, None, Peer::Vote(old_lease)));
        }
    }

    pub(super) fn on_vote(&mut self, voter: Seat, old_lease: Duration, cx: &mut Context<'_>) {
        let Role::Candidate { votes, is_handover } = &mut self.memory.role else { return };
        votes.push(voter);
        let (votes, is_handover) = (votes.clone(), *is_handover);
        self.memory.granted_until = self.memory.granted_until.max(cx.time.steady + old_lease);
        if !self.is_majority(&votes) {
            return;
        }
        invariant!(self.vote == Some(self.seat), "a leader of {} has voted for another", self.id);
        invariant!(
            self.log.last().term < self.term,
            "{} had a leader in term {}",
            self.id,
            self.term
        );
        let old_lease_ends = match is_handover || mutated(Mutation::OldLeaseIgnored) {
            true => cx.time.steady,
            false => self.memory.granted_until,
        };
        let leader = Leader { old_lease_ends, ..Leader::of(self.voters(), cx.now()) };
        self.memory.role = Role::Leader(Box::new(leader));
        let wait = old_lease_ends.since(cx.time.steady);
        cx.note(self.id, News::Elected { term: self.term, wait });
        cx.directory.publish_leader(self.id, self.seat.node, self.term);
        if mutated(Mutation::OldTermCommitted) {
            self.apply_through(self.log.last().index, cx);
        }
        self.set_leader_tick(cx);
        self.propose(Content::NewTerm, cx);
    }
}
