//! The life of a replica: its first start, crashes, sleep, and its end.
//!
//! An idle partition *sleeps*: it has no timers and sends no messages, and its lease runs out. So a
//! cluster can have thousands. The next request wakes its leader, or all its replicas if the leader does
//! not respond.

use super::state::{Applied, Leader, Memory, Replica, Role};
use crate::base::{Mutation, mutated};
use crate::leader::context::{Before, Context};
use crate::partition::{Log, LogPosition, Partition, Seat};

impl Replica {
    /// Creates a replica. One of a new table begins in term 1, with the leader that the directory names.
    /// Any other has no items yet, but can vote.
    pub fn new(partition: &Partition, seat: Seat, cx: &Context<'_>) -> Self {
        let (id, table) = (partition.id, partition.table.clone());
        let (log, applied, memory) = Default::default();
        let mut replica = Self { id, seat, table, term: 0, vote: None, log, applied, memory };
        if partition.founders != Some(seat.number) {
            replica.assume_lease(cx);
            return replica;
        }
        (replica.term, replica.log) = (1, Log::after(LogPosition { term: 1, index: 1 }));
        replica.applied = Applied {
            index: 1,
            range: Some(partition.range),
            voters: partition.voters.clone(),
            indexes: partition.filled.iter().map(|index| (*index, 0)).collect(),
            ..Applied::default()
        };
        replica.count_items(cx);
        let leader = Some(partition.leader);
        replica.memory = Memory { leader, matched: 1, everywhere: 1, ..Memory::default() };
        if partition.leader == seat.node {
            let leader = Leader { is_serving: true, ..Leader::of(&partition.voters, cx.now()) };
            replica.memory.role = Role::Leader(Box::new(leader));
            for voter in &partition.voters {
                replica.note_durable(*voter, 1);
            }
        }
        replica
    }

    /// Takes back a record that a crash has lost. Applied entries have reached the disk, with their term.
    pub fn undo(&mut self, before: Before) {
        match before {
            Before::Vote { term, .. } if term < self.log.last().term => {}
            Before::Vote { term, vote } => (self.term, self.vote) = (term, vote),
            Before::Log { after, entries } => {
                self.log.truncate(after.max(self.applied.index));
                if after >= self.applied.index {
                    entries.into_iter().for_each(|entry| self.log.push(entry));
                }
            }
        }
    }

    pub fn crash(&mut self) {
        self.memory = Memory::default();
        if mutated(Mutation::VoteNotDurable) {
            (self.term, self.vote) = (self.log.last().term, None);
        }
    }

    pub fn recover(&mut self, cx: &mut Context<'_>) {
        self.memory = Memory::default();
        if !mutated(Mutation::LeaseForgotten) {
            self.assume_lease(cx);
        }
        self.wake(cx);
    }

    pub fn wake(&mut self, cx: &mut Context<'_>) {
        if self.memory.tick.is_none() {
            self.memory.tick = Some(cx.now() + cx.heartbeats(1));
            self.memory.has_woken_alone = true;
            self.forget_silence(cx);
        }
    }

    /// Wakes at the request of another node, which waits for a sign of the leader.
    pub fn on_wake(&mut self, cx: &mut Context<'_>) {
        if self.memory.tick.is_none() {
            self.wake_at_once(cx);
        }
    }

    fn wake_at_once(&mut self, cx: &mut Context<'_>) {
        self.wake(cx);
        if self.leads() {
            self.memory.tick = Some(cx.now());
        }
    }

    pub(super) fn forget_silence(&mut self, cx: &Context<'_>) {
        self.memory.heard = cx.now();
        if let Role::Leader(leader) = &mut self.memory.role {
            leader.replicas.iter_mut().for_each(|replica| replica.heard = cx.now());
        }
    }

    /// Handles a change of its partition in the directory, or of its table.
    pub fn follow_directory(&mut self, cx: &mut Context<'_>) {
        self.forget_dropped_indexes(cx);
        if cx.directory.has_orders(self.id) {
            self.wake_at_once(cx);
        }
    }

    /// Ends a replica whose partition has moved away, or was dropped. Its calls time out.
    pub fn retire(&mut self, cx: &mut Context<'_>) {
        self.memory = Memory::default();
        self.finish_splits(cx);
        self.delete_items(cx);
    }
}
