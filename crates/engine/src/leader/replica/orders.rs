//! The orders in the directory: handovers, moves, splits and backfills. The leader carries them out one
//! at a time.
//!
//! ```text
//!   a move from C to D:   A B C  ──▶  A B C, D gets a copy  ──▶  A B C D  ──▶  A B D
//!   C has lost its disk:  A B C  ──▶  A B  ──▶  A B, C gets a copy  ──▶  A B C
//! ```
//!
//! Two sets of voters that differ by one have no two separate majorities (Ongaro 2014, "Consensus:
//! Bridging Theory and Practice", section 4.1).

use super::state::{Progress, Replica, Role};
use crate::leader::context::Context;
use crate::leader::message::Peer;
use crate::partition::{Content, News, Seat, SplitCause, StepDown};

/// Heartbeats for which a leader holds requests while it looks for a successor.
const HANDOVER: u64 = 2;

impl Replica {
    /// Whether it serves, and no other change is under way.
    pub(super) fn may_reshape(&self) -> bool {
        let Role::Leader(leader) = &self.memory.role else { return false };
        leader.is_serving && leader.handover.is_none() && leader.reshaped_at <= self.applied.index
    }

    pub(super) fn carry_out_orders(&mut self, cx: &mut Context<'_>) {
        self.report_backfills(cx);
        let partition = cx.directory.get(self.id).filter(|it| it.term == self.term);
        let Some(partition) = partition.filter(|_| self.may_reshape()) else { return };
        let is_too_many = partition.voters.len() > partition.wanted.len();
        let surplus = cx
            .directory
            .surplus(partition)
            .filter(|seat| is_too_many || cx.directory.is_lost(*seat));
        if let Some(backfill) = self.next_backfill(cx) {
            self.propose(backfill, cx);
        } else if let Some(at) = partition.cuts.first() {
            self.propose_split(*at, SplitCause::Command, cx);
        } else if partition.handover.is_some() || surplus == Some(self.seat) {
            self.begin_handover(cx);
        } else if let Some(seat) = surplus {
            self.change_voters(|all| all.retain(|replica| replica.seat != seat), cx);
        } else if let Some(seat) = cx.directory.next_to_join(self.id) {
            self.add(seat, cx);
        }
    }

    /// Adds a replica. It votes once it has its copy, so that no write has to wait for that.
    fn add(&mut self, seat: Seat, cx: &mut Context<'_>) {
        let Role::Leader(leader) = &mut self.memory.role else { return };
        match leader.progress(seat) {
            None => leader.replicas.push(Progress::new(seat, false, cx.now())),
            Some(replica) if replica.matched == 0 => {}
            Some(_) => {
                let promote = |it: &mut Progress| it.is_voter |= it.seat == seat;
                self.change_voters(|all| all.iter_mut().for_each(promote), cx);
            }
        }
    }

    fn change_voters(&mut self, change: impl FnOnce(&mut Vec<Progress>), cx: &mut Context<'_>) {
        let Role::Leader(leader) = &mut self.memory.role else { return };
        change(&mut leader.replicas);
        let voters = leader.voters().map(|voter| voter.seat).collect();
        self.propose(Content::Voters(voters), cx);
    }

    fn begin_handover(&mut self, cx: &mut Context<'_>) {
        if let Role::Leader(leader) = &mut self.memory.role {
            leader.handover = Some(cx.now());
            self.send_heartbeats(None, false, cx);
        }
    }

    /// Hands over to a follower that has just responded, if it has the whole log. This replica never
    /// serves in its term again, so the next one need not wait for the lease (Elhemali et al. 2022,
    /// section 6.4).
    pub(super) fn hand_over_to(&mut self, follower: Seat, cx: &mut Context<'_>) {
        let Role::Leader(leader) = &self.memory.role else { return };
        let named = || cx.directory.get(self.id)?.handover?.to;
        let last = self.log.last().index;
        if leader.handover.is_some()
            && named().is_none_or(|node| node == follower.node)
            && self.applied.index == last
            && leader.voters().any(|it| it.seat == follower && it.matched == last)
        {
            cx.note(self.id, News::HandsOver { to: follower.node });
            self.step_down(StepDown::Handover, cx);
            self.send(follower, Peer::TakeOver, cx);
        }
    }

    pub(super) fn give_up_handover(&mut self, cx: &mut Context<'_>) {
        if let Role::Leader(leader) = &mut self.memory.role
            && leader
                .handover
                .take_if(|it| cx.now().since(*it) >= cx.heartbeats(HANDOVER))
                .is_some()
        {
            cx.note(self.id, News::KeepsLeading);
            cx.directory.change(self.id, |partition| partition.handover = None);
        }
    }
}
