//! Copies of a whole partition: for a new replica, and for one that the log no longer reaches.

use std::sync::Arc;

use super::state::{Applied, Replica, Tombstone};
use crate::base::{Mutation, mutated};
use crate::leader::context::Context;
use crate::leader::message::{Image, Peer};
use crate::partition::{Log, LogPosition, News, Seat};
use crate::storage::{ItemKey, Record, Store, Version};

impl Replica {
    /// Returns its items and tombstones, by position.
    pub(super) fn items<'a>(
        &'a self,
        store: &'a Store,
    ) -> impl Iterator<Item = (&'a ItemKey, &'a Version)> {
        let ranges = self.range().into_iter();
        let held = ranges.flat_map(|range| store.range_of(&self.table, range.before(), range.last));
        held.map(|(key, held)| (key, held.newest()))
    }

    /// Sends a copy. Returns the last entry that it includes.
    pub(super) fn send_copy(&self, to: Seat, cx: &mut Context<'_>) -> Option<LogPosition> {
        let (through, range) = (self.log.position(self.applied.index)?, self.range()?);
        let store = &cx.host.store;
        let names = store.names_of(&self.table, range.before(), range.last);
        let past = names.flat_map(|key| store.changes().of(key).iter().map(move |it| (key, it)));
        let owned = |(key, version): (&ItemKey, &Version)| (key.clone(), version.clone());
        let image = Image {
            through,
            range,
            voters: self.applied.voters.clone(),
            indexes: self.applied.indexes.clone(),
            outbox: self.applied.outbox.clone().into_iter().collect(),
            items: self.items(store).map(owned).collect(),
            past: past.filter(|_| !mutated(Mutation::PastNotCopied)).map(owned).collect(),
        };
        cx.effects.examined += image.items.len() as u64;
        self.send(to, Peer::Copy(Arc::new(image)), cx);
        Some(through)
    }

    pub(super) fn on_copy(&mut self, leader: Seat, image: &Image, cx: &mut Context<'_>) {
        self.hear_leader(leader, cx);
        self.finish_splits(cx);
        let index = image.through.index;
        // If its log has that entry, it may have acknowledged later ones, and must keep them.
        if index > self.applied.index && self.log.position(index) != Some(image.through) {
            self.install(image, cx);
        }
        self.memory.matched = self.memory.matched.max(index);
        self.on_commit(index, cx);
        cx.send_after_sync(self.letter(leader, None, Peer::Ack(self.ack(None))));
        self.accept_early(leader, cx);
    }

    fn install(&mut self, image: &Image, cx: &mut Context<'_>) {
        self.delete_items(cx);
        for (key, version) in &image.items {
            cx.host.store.apply(key, version.clone(), |_, _| {});
        }
        for (key, version) in image.past.iter().cloned() {
            cx.host.store.replay(&Record::Past { key, version });
        }
        self.log = Log::after(image.through);
        self.applied = Applied {
            index: image.through.index,
            range: Some(image.range),
            voters: image.voters.clone(),
            indexes: image.indexes.clone(),
            ..Applied::default()
        };
        self.applied.outbox.extend(image.outbox.iter().cloned());
        self.count_items(cx);
        self.forget_dropped_indexes(cx);
        let items = image.items.len().saturating_sub(self.applied.tombstones.len()) as u32;
        cx.note(self.id, News::Copied { items });
    }

    /// Takes its size and its tombstones from the store.
    pub(super) fn count_items(&mut self, cx: &Context<'_>) {
        self.memory.is_changed = true;
        let (store, entry, since) = (&cx.host.store, self.applied.index, cx.now());
        self.applied.bytes = self.items(store).map(|(_, version)| version.item_size()).sum();
        let deleted = self.items(store).filter(|(_, version)| version.is_tombstone());
        self.applied.tombstones = deleted
            .map(|(key, it)| Tombstone { key: key.clone(), stamp: it.stamp, entry, since })
            .collect();
    }

    pub fn delete_items(&mut self, cx: &mut Context<'_>) {
        if let Some(range) = self.applied.range.take() {
            cx.host.store.remove_range(&self.table, range.before(), range.last);
        }
    }
}
