//! Reads and writes.
//!
//! A write is evaluated against the end of the log, so it need not wait for the one before it. Any
//! response that has seen an uncommitted entry waits until that is committed.

use std::mem::take;

use super::state::{OnCommit, Replica, Role};
use crate::base::{Mutation, mutated};
use crate::leader::context::Context;
use crate::leader::message::{Call, Message, Outcome};
use crate::partition::{Content, News};
use crate::protocol::{Answer, Failure, Note, Shortfall, Vote};
use crate::ring::Token;
use crate::storage::Held;

impl Replica {
    pub fn on_call(&mut self, call: Call, cx: &mut Context<'_>) {
        self.mark_used(cx);
        let Some(call) = self.serve(call, cx) else { return };
        cx.note(self.id, News::Holds { request: call.id.request });
        self.hold(call, cx);
    }

    pub(super) fn mark_used(&mut self, cx: &mut Context<'_>) {
        if let Role::Leader(leader) = &mut self.memory.role {
            leader.last_used = cx.now();
            self.wake(cx);
        }
    }

    fn hold(&mut self, call: Call, cx: &mut Context<'_>) {
        let Role::Leader(leader) = &mut self.memory.role else { return };
        let request = call.id.request;
        leader.held.push(call);
        if leader.last_sent.is_none_or(|at| cx.now().since(at) >= cx.heartbeats(1)) {
            self.send_heartbeats(Some(request), false, cx);
            self.serve_held(cx);
        }
    }

    /// Whether it may append a write at this position.
    pub(super) fn takes_writes(&self, position: Token) -> bool {
        matches!(&self.memory.role, Role::Leader(it) if it.is_serving && it.handover.is_none())
            && self.range().is_some_and(|range| range.contains(position))
            && (self.pending_split().is_none_or(|at| position < at)
                || mutated(Mutation::WritePassesSplit))
    }

    /// Serves a call, or returns it if it has to wait.
    fn serve(&mut self, call: Call, cx: &mut Context<'_>) -> Option<Call> {
        let is_here = self.range().is_some_and(|range| range.contains(call.position));
        let (may_write, has_lease) = (self.takes_writes(call.position), self.has_lease(cx));
        match &mut self.memory.role {
            _ if !is_here || cx.now() >= call.deadline => cx.reply(&call, Outcome::Elsewhere),
            _ if !call.needs_leader() => self.read(&call, cx),
            Role::Leader(_) if may_write && !call.is_read() => return self.write(call, cx),
            Role::Leader(_) if !may_write || !has_lease => return Some(call),
            Role::Leader(leader)
                if is_final(&call) && self.applied.index < self.log.last().index =>
            {
                leader.wait_for(self.log.last().index, OnCommit::Read(call));
            }
            Role::Leader(_) => self.read(&call, cx),
            _ => cx.reply(&call, Outcome::Elsewhere),
        }
        None
    }

    fn read(&self, call: &Call, cx: &mut Context<'_>) {
        let Some(range) = self.range().filter(|range| range.contains(call.position)) else {
            return cx.reply(call, Outcome::Elsewhere);
        };
        if let Some((ask, last)) = call.part_in(range) {
            let part = cx.reader().part_of(&ask);
            cx.effects.tombstones_read += part.tombstones();
            cx.effects.note(|| Note::ReadsPart { request: call.id.request });
            return cx.reply(call, Outcome::Part(part, last));
        }
        let (request, key, replica) = (call.id.request, &call.request.key, self.seat.node);
        let appended = mutated(Mutation::UncommittedRead)
            .then(|| self.log.get(self.log.last().index))
            .flatten();
        let appended =
            appended.and_then(|it| it.content.versions().iter().find(|(of, _)| of == key));
        let found = appended.map(|it| &it.1).or_else(|| cx.host.store.get(key).map(Held::newest));
        let item = found.and_then(|it| it.item.clone()).filter(|it| !cx.reader().hides(key, it));
        let (stamp, have, needed) = (found.map(|version| version.stamp), 1, 1);
        cx.effects.note(|| Note::Coordinates { request, owners: vec![replica], needed });
        cx.effects.note(|| Note::Voted {
            request,
            replica,
            vote: Vote::Counted,
            stamp,
            have,
            needed,
        });
        cx.effects.note(|| Note::Reached { request, have, needed, stale: Vec::new() });
        cx.reply(call, Outcome::Answer(Answer::Read { item, stamp }));
    }

    fn write(&mut self, call: Call, cx: &mut Context<'_>) -> Option<Call> {
        let has_lease = self.has_lease(cx);
        let Role::Leader(leader) = &mut self.memory.role else { return Some(call) };
        let (request, key) = (call.id.request, call.request.key.clone());
        let seen = leader.uncommitted.get(&key).filter(|_| !mutated(Mutation::UncommittedIgnored));
        let found = seen.map(|it| &it.1).or_else(|| cx.host.store.get(&key).map(Held::newest));
        let schema = cx.settings.tables.get(key.table());
        let next_dot = &mut || cx.host.stamps.next_dot(cx.host.id, true);
        let (answer, version) =
            call.request.action.evaluate(found, schema, (cx.time.now, cx.time.clock), next_dot);
        match (version, seen.map(|(entry, _)| *entry)) {
            (Some(version), _) => {
                let owners = || leader.voters().map(|voter| voter.seat.node).collect();
                let needed = leader.majority() as u8;
                cx.effects.note(|| Note::Coordinates { request, owners: owners(), needed });
                leader.wait_for(self.log.last().index + 1, OnCommit::Acknowledge(call, answer));
                self.propose(Content::Write(request, (key, version)), cx);
            }
            (None, _) if !has_lease => return Some(call),
            (None, Some(entry)) => leader.wait_for(entry, OnCommit::Answer(call, answer)),
            (None, None) => cx.reply(&call, Outcome::Answer(answer)),
        }
        None
    }

    /// Serves the calls that it holds, if it may now.
    pub(super) fn serve_held(&mut self, cx: &mut Context<'_>) {
        let is_holding = matches!(&self.memory.role, Role::Leader(it) if !it.held.is_empty());
        if is_holding
            && self.range().is_some_and(|range| self.takes_writes(range.last))
            && self.has_lease(cx)
            && let Role::Leader(leader) = &mut self.memory.role
        {
            for call in take(&mut leader.held) {
                self.on_call(call, cx);
            }
        }
    }

    /// Does all that has waited for the entries which are applied now.
    pub(super) fn respond(&mut self, cx: &mut Context<'_>) {
        while let Role::Leader(leader) = &mut self.memory.role
            && let Some((_, then)) = leader.waiting.pop_front_if(|it| it.0 <= self.applied.index)
        {
            match then {
                OnCommit::Acknowledge(call, answer) => {
                    let (request, needed) = (call.id.request, leader.majority() as u8);
                    let stale = Vec::new();
                    cx.effects.note(|| Note::Reached { request, have: needed, needed, stale });
                    cx.reply(&call, Outcome::Answer(answer));
                }
                OnCommit::Answer(call, answer) => cx.reply(&call, Outcome::Answer(answer)),
                OnCommit::Read(call) => self.read(&call, cx),
                OnCommit::ConfirmIndex((node, to), entries) => {
                    cx.send((node, None, Message::IndexAck { from: self.id, to, entries }));
                }
            }
        }
    }

    /// Ends the calls that are past their deadlines, or all of them if it `is_deposed`.
    pub(super) fn give_up_calls(&mut self, is_deposed: bool, cx: &mut Context<'_>) {
        let Role::Leader(leader) = &mut self.memory.role else { return };
        let now = cx.now();
        let is_over = |call: &Call| is_deposed || call.deadline <= now;
        for call in leader.held.extract_if(.., |call| is_over(call)) {
            cx.reply(&call, Outcome::Elsewhere);
        }
        for (entry, then) in take(&mut leader.waiting) {
            match &then {
                OnCommit::Acknowledge(call, _) if is_over(call) => {
                    let shortfall = Shortfall {
                        have: leader.voters().filter(|it| it.matched >= entry).count() as u8,
                        needed: leader.majority() as u8,
                        asked: leader.voters().count() as u8,
                    };
                    let failure = if is_deposed {
                        Failure::LeaderChanged
                    } else {
                        Failure::TimedOut(shortfall)
                    };
                    cx.effects.note(|| Note::Missed { request: call.id.request, failure });
                    cx.reply(call, Outcome::Answer(Answer::Failed(failure)));
                }
                OnCommit::Answer(call, _) | OnCommit::Read(call) if is_over(call) => {
                    cx.reply(call, Outcome::Elsewhere);
                }
                _ => leader.waiting.push_back((entry, then)),
            }
        }
    }
}

/// Whether no earlier write may appear after this read, even one that has timed out. Exports, backups
/// and the recovery of transactions rely on that.
fn is_final(call: &Call) -> bool {
    let reads_past = call.page.iter().any(|ask| ask.page.freshness.reaches_back_to().is_some());
    call.request.client.is_service() || reads_past && !mutated(Mutation::StreamPassesLog)
}
