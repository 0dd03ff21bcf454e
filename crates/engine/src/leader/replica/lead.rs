//! The leader's side of replication: it appends entries, counts who has them, and commits them.

use std::sync::Arc;

use super::state::{Progress, Replica, Role};
use crate::base::{RequestId, VirtualTime, invariant};
use crate::leader::context::{Before, Context};
use crate::leader::message::{Ack, Append, Peer};
use crate::partition::{Content, LogEntry, LogPosition, News, Seat, StepDown};
use crate::protocol::{Note, Vote};

/// Heartbeats without a majority's response, after which a leader steps down. Followers that still hear
/// it would never elect another.
const ISOLATED: u64 = 16;
/// Heartbeats without a request, after which a partition sleeps.
const IDLE: u64 = 40;

impl Replica {
    /// Appends an entry, and sends it to the followers while its own disk writes it.
    pub(super) fn propose(&mut self, content: Content, cx: &mut Context<'_>) {
        let Role::Leader(leader) = &mut self.memory.role else { return };
        let (after, request) = (self.log.last(), content.request());
        if content.versions().is_empty() && !matches!(content, Content::IndexEntries(_)) {
            invariant!(
                leader.reshaped_at <= self.applied.index,
                "{} changes its shape twice at once",
                self.id
            );
            leader.reshaped_at = after.index + 1;
        }
        for (key, version) in content.versions() {
            leader.uncommitted.insert(key.clone(), (after.index + 1, version.clone()));
        }
        self.log.push(LogEntry { term: self.term, content: Arc::new(content) });
        self.persist(Before::Log { after: after.index, entries: Vec::new() }, cx);
        let append = self.append_after(after, cx);
        self.broadcast(request, &Peer::Append(append), cx);
    }

    pub(super) fn send_heartbeats(
        &mut self,
        request: Option<RequestId>,
        is_last: bool,
        cx: &mut Context<'_>,
    ) {
        let append = Append { is_last, ..self.append_after(self.log.last(), cx) };
        self.broadcast(request, &Peer::Append(append), cx);
    }

    fn append_after(&mut self, after: LogPosition, cx: &Context<'_>) -> Append {
        Append {
            after,
            entries: self.log.since(after.index).map(|(_, entry)| entry.clone()).collect(),
            committed: self.applied.index,
            everywhere: self.memory.everywhere,
            indexed: self.memory.indexed,
            lease: self.ask_for_lease(cx),
            is_last: false,
        }
    }

    fn broadcast(&self, request: Option<RequestId>, body: &Peer, cx: &mut Context<'_>) {
        let Role::Leader(leader) = &self.memory.role else { return };
        for seat in leader.replicas.iter().map(|replica| replica.seat) {
            if seat != self.seat && !cx.directory.is_lost(seat) {
                cx.send(self.letter(seat, request, body.clone()));
            }
        }
    }

    /// Counts its own log, which is durable up to here.
    pub fn on_durable(&mut self, end: LogPosition, cx: &mut Context<'_>) {
        if end.term == self.term {
            self.count(self.seat, end.index, cx);
        }
    }

    pub(super) fn on_ack(&mut self, from: Seat, ack: Ack, cx: &mut Context<'_>) {
        let Role::Leader(leader) = &mut self.memory.role else { return };
        let Some(follower) = leader.progress(from) else { return };
        (follower.heard, follower.applied) = (cx.now(), follower.applied.max(ack.applied));
        if ack.lease.since >= follower.lease.since {
            follower.lease = ack.lease;
        }
        if ack.has_gap && cx.now() >= follower.repairing_until {
            let common = self.log.position(ack.matched.max(follower.matched));
            follower.repairing_until = cx.now() + cx.heartbeats(1);
            if let Some(after) = common.or_else(|| self.send_copy(from, cx))
                && after < self.log.last()
            {
                let append = self.append_after(after, cx);
                self.send(from, Peer::Append(append), cx);
            }
        }
        self.count(from, ack.matched, cx);
        self.hand_over_to(from, cx);
    }

    /// Records that a replica has the log up to an entry. Returns how far it had it before.
    pub(super) fn note_durable(&mut self, seat: Seat, index: u64) -> Option<u64> {
        let Role::Leader(leader) = &mut self.memory.role else { return None };
        let replica = leader.progress(seat)?;
        invariant!(
            index <= self.log.last().index,
            "a follower of {} is ahead of its leader",
            self.id
        );
        let before = replica.matched;
        replica.matched = before.max(index);
        Some(before)
    }

    /// Handles the news that a replica has the entries up to `index`.
    fn count(&mut self, seat: Seat, index: u64, cx: &mut Context<'_>) {
        let Some(before) = self.note_durable(seat, index) else { return };
        self.trace_votes(seat, before, index, cx);
        self.commit(cx);
    }

    /// Commits the entries that a majority has.
    fn commit(&mut self, cx: &mut Context<'_>) {
        let Role::Leader(leader) = &self.memory.role else { return };
        // The old leader may still read, and does not know that its last entries have arrived.
        if cx.time.steady < leader.old_lease_ends {
            return;
        }
        let reached = leader.reached(|replica| replica.matched);
        // An entry of an earlier term can still be replaced, even if a majority has it (Ongaro and
        // Ousterhout 2014, figure 8).
        let own = self.log.get(reached).filter(|entry| entry.term == self.term);
        if let Some(entry) = own.filter(|_| reached > self.applied.index) {
            self.broadcast(entry.content.request(), &Peer::Commit(reached), cx);
            self.apply_through(reached, cx);
            self.respond(cx);
        }
        self.proceed(cx);
    }

    fn trace_votes(&self, seat: Seat, after: u64, through: u64, cx: &mut Context<'_>) {
        let (Role::Leader(leader), true) = (&self.memory.role, cx.effects.notes_wanted) else {
            return;
        };
        for (index, entry) in self.log.since(after).take_while(|(index, _)| *index <= through) {
            let is_late = index <= self.applied.index;
            if let Content::Write(request, (_, version)) = &*entry.content
                && entry.term == self.term
                // A replica that catches up has no part in old requests.
                && (!is_late || after + 1 == through)
            {
                cx.effects.note(|| Note::Voted {
                    request: *request,
                    replica: seat.node,
                    vote: if is_late { Vote::Late } else { Vote::Counted },
                    stamp: Some(version.stamp),
                    have: leader.voters().filter(|it| it.matched >= index).count() as u8,
                    needed: leader.majority() as u8,
                });
            }
        }
    }

    /// Does all that a commit or a lease may have made possible.
    pub(super) fn proceed(&mut self, cx: &mut Context<'_>) {
        self.begin_to_serve(cx);
        self.serve_held(cx);
        if cx.directory.has_orders(self.id) {
            self.carry_out_orders(cx);
        }
    }

    pub(super) fn tick_as_leader(&mut self, cx: &mut Context<'_>) {
        let (own, now, applied) = (self.seat, cx.now(), self.applied.index);
        let Role::Leader(leader) = &mut self.memory.role else { return };
        if let Some(own) = leader.progress(own) {
            (own.heard, own.applied) = (now, applied);
        }
        let contact: VirtualTime = leader.reached(|replica| replica.heard);
        if now.since(contact) > cx.heartbeats(ISOLATED) {
            return self.step_down(StepDown::NoMajority, cx);
        }
        // A replica that joins or leaves may be a voter by its own log. Without heartbeats, it would depose
        // every leader.
        let partition = cx.directory.get(self.id);
        for seat in partition.iter().flat_map(|it| it.voters.iter().chain(&it.joining)) {
            if leader.progress(*seat).is_none() {
                leader.replicas.push(Progress::new(*seat, false, now));
            }
        }
        let is_seated = |seat: Seat| cx.directory.seat_of(self.id, seat.node) == Some(seat);
        leader.replicas.retain(|replica| replica.is_voter || is_seated(replica.seat));
        self.memory.everywhere = leader.replicas.iter().map(|it| it.applied).min().unwrap_or(0);
        let is_unused = leader.is_serving
            && leader.held.is_empty()
            && now.since(leader.last_used) >= cx.heartbeats(IDLE);
        self.set_leader_tick(cx);
        self.give_up_calls(false, cx);
        self.give_up_handover(cx);
        self.resend_index_updates(cx);
        self.commit(cx);
        self.split_if_due(cx);
        let sleeps = is_unused
            && self.memory.everywhere == self.log.last().index
            && self.applied.outbox.is_empty()
            && !cx.directory.has_orders(self.id);
        self.send_heartbeats(None, sleeps, cx);
        if sleeps {
            self.memory.tick = None;
            cx.note(self.id, News::Sleeps);
        }
    }
}
