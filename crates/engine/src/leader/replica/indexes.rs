//! Global indexes follow the log. An index has partitions and leaders of its own.
//!
//! Each replica of the table puts the updates of a committed write into its outbox. The leader sends
//! them until the index has committed them, and then lets its followers forget them. Updates may arrive
//! twice and in any order. The index's leader appends only those that are newer than its entries, so
//! each replica can collect tombstones at its own time.

use std::ops::Bound;

use super::state::{OnCommit, Replica, Role};
use crate::base::{Mutation, NodeId, SortedMap, mutated};
use crate::causality::Stamp;
use crate::data::TableName;
use crate::index::{Update, entry, updates};
use crate::leader::context::Context;
use crate::leader::message::{IndexUpdate, Message};
use crate::partition::{Content, PartitionId};
use crate::protocol::{Cost, Note, WorkOrigin};
use crate::ring::Token;
use crate::storage::{Held, ItemKey, Version};

/// Limit on the updates that are sent again with one heartbeat.
const RESENT: usize = 1_024;

impl Replica {
    /// Queues the updates for a changed item, and returns their keys.
    pub(super) fn queue_index_updates(
        &mut self,
        key: &ItemKey,
        before: Option<&Version>,
        after: &Version,
        cx: &mut Context<'_>,
    ) -> Vec<ItemKey> {
        if self.applied.indexes.is_empty() {
            return Vec::new();
        }
        let schema = cx.settings.tables.get(&self.table);
        let all = schema.into_iter().flat_map(|schema| updates(schema, key, before, after));
        all.filter_map(|update| self.queue(key.position, update, cx)).collect()
    }

    fn queue(&mut self, position: Token, update: Update, cx: &mut Context<'_>) -> Option<ItemKey> {
        let Update { key, version } = update;
        let index = cx.directory.identity(key.table()).filter(|it| self.maintains(*it))?;
        if self.leads() {
            let (stamp, gone) = (version.stamp, version.is_tombstone());
            let to = || cx.directory.of_item(&key).map(|it| it.leader).into_iter().collect();
            cx.effects.note(|| Note::Queues { entry: key.clone(), stamp, gone, to: to() });
        } else if mutated(Mutation::OutboxOnLeaderOnly) {
            return None;
        }
        let (entry, since) = (self.applied.index, cx.now());
        let update = IndexUpdate { version, index, position, entry, since };
        self.applied.outbox.insert(key.clone(), update);
        Some(key)
    }

    fn maintains(&self, index: PartitionId) -> bool {
        self.applied.indexes.iter().any(|(known, _)| *known == index)
    }

    /// Sends updates to the leaders of their partitions, if this replica leads. The update of a deposed
    /// leader could arrive after the tombstone of its entry was collected.
    pub(super) fn send_index_updates(&self, keys: &[ItemKey], again: bool, cx: &mut Context<'_>) {
        let is_deposed = || cx.directory.get(self.id).is_some_and(|it| it.term > self.term);
        if !self.leads()
            || keys.is_empty()
            || is_deposed() && !mutated(Mutation::DeposedLeaderUpdatesIndex)
        {
            return;
        }
        let mut batches: SortedMap<(PartitionId, NodeId), Vec<_>> = SortedMap::default();
        for key in keys {
            if let Some((to, update)) = cx.directory.of_item(key).zip(self.applied.outbox.get(key))
            {
                let batch = batches.get_or_default((to.id, to.leader));
                batch.push((key.clone(), update.version.clone()));
            }
        }
        for ((to, leader), entries) in Vec::from(batches) {
            cx.send((leader, None, Message::Index { from: self.id, to, entries }));
            let asleep = cx.directory.get(to).filter(|_| again).map(|it| it.nodes.clone());
            asleep.into_iter().flatten().for_each(|node| cx.send((node, None, Message::Wake(to))));
        }
    }

    /// Sends overdue updates again.
    pub(super) fn resend_index_updates(&mut self, cx: &mut Context<'_>) {
        let outbox = &self.applied.outbox;
        let oldest = outbox.values().map(|update| update.entry.saturating_sub(1)).min();
        self.memory.indexed = oldest.unwrap_or(self.applied.index);
        cx.effects.examined += outbox.len() as u64;
        let Role::Leader(leader) = &mut self.memory.role else { return };
        if !leader.is_serving {
            return;
        }
        let after = leader.resent.take().map_or(Bound::Unbounded, Bound::Excluded);
        let rest = outbox.range((after, Bound::Unbounded));
        let overdue = rest.filter(|(_, update)| cx.now().since(update.since) >= cx.heartbeats(1));
        let keys: Vec<ItemKey> = overdue.take(RESENT).map(|(key, _)| key.clone()).collect();
        leader.resent = keys.get(RESENT - 1).cloned();
        self.send_index_updates(&keys, true, cx);
    }

    /// Appends updates to the log of an index. The sender repeats those that are left out.
    pub fn on_index_entries(
        &mut self,
        sender: (NodeId, PartitionId),
        mut entries: Vec<(ItemKey, Version)>,
        cx: &mut Context<'_>,
    ) {
        self.mark_used(cx);
        entries.retain(|(key, _)| self.takes_writes(key.position));
        let (Role::Leader(leader), false) = (&mut self.memory.role, entries.is_empty()) else {
            return;
        };
        let stamps = entries.iter().map(|(key, version)| (key.clone(), version.stamp)).collect();
        entries.retain(|(key, version)| {
            let appended = leader.uncommitted.get(key).map(|(_, it)| it.stamp);
            appended.or(cx.host.store.get(key).map(Held::stamp)) < Some(version.stamp)
                || mutated(Mutation::LateIndexUpdateLogged)
        });
        for (key, _) in &entries {
            cx.effects.charge(cx.settings, || Cost::of_item(key, WorkOrigin::IndexUpdate));
        }
        leader.wait_for(self.log.last().index + 1, OnCommit::ConfirmIndex(sender, stamps));
        self.propose(Content::IndexEntries(entries), cx);
    }

    pub fn on_index_ack(&mut self, done: &[(ItemKey, Stamp)], cx: &mut Context<'_>) {
        for (key, stamp) in done {
            if self.applied.outbox.get(key).is_some_and(|update| update.version.stamp == *stamp) {
                self.applied.outbox.remove(key);
            }
        }
        self.proceed(cx);
    }

    /// Forgets the updates of the entries up to this one, which the indexes have.
    pub(super) fn forget_index_updates(&mut self, through: u64) {
        let through = through.min(self.applied.index);
        if through > self.memory.indexed {
            self.memory.indexed = through;
            self.applied.outbox.retain(|_, update| update.entry > through);
        }
    }

    pub(super) fn forget_dropped_indexes(&mut self, cx: &Context<'_>) {
        self.applied.indexes.retain(|(index, _)| cx.directory.get(*index).is_some());
        self.applied.outbox.retain(|_, update| cx.directory.get(update.index).is_some());
    }

    /// Returns the entry that begins the backfill of a new index, if there is one.
    pub(super) fn next_backfill(&self, cx: &Context<'_>) -> Option<Content> {
        cx.directory.indexes_of(&self.table).into_iter().find_map(|name| {
            let index = cx.directory.identity(&name).filter(|it| !self.maintains(*it))?;
            Some(Content::Backfill(name, index))
        })
    }

    /// Queues an entry of a new index for each item, and returns their keys.
    pub(super) fn backfill(
        &mut self,
        name: &TableName,
        identity: PartitionId,
        cx: &mut Context<'_>,
    ) -> Vec<ItemKey> {
        let schema = cx.directory.get(identity).and(cx.settings.tables.get(&self.table));
        let index = schema.and_then(|schema| schema.index(&name.as_index()?.1));
        let Some((schema, index)) = schema.zip(index) else { return Vec::new() };
        self.applied.indexes.push((identity, self.applied.index));
        let items = self.items(&cx.host.store);
        let all =
            items.filter_map(|(key, it)| Some((key.position, entry(schema, index, key, it)?)));
        let all: Vec<(Token, Update)> = all.collect();
        all.into_iter().filter_map(|(position, update)| self.queue(position, update, cx)).collect()
    }

    /// Tells the directory which indexes have all its items now.
    pub(super) fn report_backfills(&self, cx: &mut Context<'_>) {
        for (index, began) in &self.applied.indexes {
            let is_open = |update: &IndexUpdate| update.index == *index && update.entry <= *began;
            if cx.directory.get(self.id).is_some_and(|it| !it.filled.contains(index))
                && !self.applied.outbox.values().any(is_open)
            {
                cx.directory.change(self.id, |partition| partition.filled.push(*index));
            }
        }
    }
}
