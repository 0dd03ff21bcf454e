//! Comparing indexes with their tables, in both directions: this repairs what a lost disk leaves
//! behind.
//!
//! ```text
//!   items → entries    the first trusted owner of an item sends the stamps of its index entries to
//!                      their owners; those answer which they lack, or have older; these are queued
//!
//!   entries → items    the first owner of an entry asks all nodes, twice, whether they have the
//!                      item version that it was made from; if none has it, all drop the entry
//! ```
//!
//! The second direction works like the collection of tombstones, and for the same reason: no node
//! may have, or be about to get, anything that would bring the entry back
//! ([`crate::quorum::background`]).
//!
//! A third case needs both. An entry may have a tombstone with the stamp of a lost version, which
//! hides the entry of the older version that is left. After the tombstone is collected, the first
//! direction finds the entry missing.
//!
//! A few items are compared in each interval of anti-entropy.

use crate::base::{NodeId, SortedMap};
use crate::causality::Stamp;
use crate::index::{Update, base_of, entries};
use crate::protocol::{Body, Effects, Note, Sync};
use crate::quorum::Node;
use crate::storage::{Applied, ItemKey};

/// How many items are compared at a time.
const BATCH: usize = 128;
/// How many items and entries are examined at most, to find some to ask about.
const MOST_SEEN: usize = 2_048;
/// The work of both directions for each item of a batch, in examined items.
const EXAMINED_PER_ITEM: u64 = (MOST_SEEN / BATCH) as u64;

impl Node {
    /// Whether this node is the first owner of an item that is not suspected. So only one owner
    /// does the work in the background about the item.
    pub(in crate::quorum) fn is_first_trusted_owner(&self, key: &ItemKey) -> bool {
        let mut trusted =
            self.owners(key).iter().filter(|owner| **owner == self.id || !self.suspects(**owner));
        trusted.next() == Some(&self.id)
    }

    /// Sends the stamps of some more items' index entries to the owners of these.
    pub(in crate::quorum) fn check_indexes(&mut self, effects: &mut Effects) {
        if !self.has_indexes || !self.is_disk_intact() {
            return;
        }
        let compared =
            self.state.optional_work.upkeep.as_ref().and_then(|it| it.indexes.compared.clone());
        let (mut last, mut seen) = (None, 0);
        let mut own = Vec::new();
        let mut named: SortedMap<NodeId, Vec<(ItemKey, Stamp)>> = SortedMap::default();
        for (key, held) in self.store.after(compared.as_ref()).take(BATCH) {
            (last, seen) = (Some(key.clone()), seen + 1);
            let Some(schema) = self.indexed(key).filter(|_| self.is_first_trusted_owner(key))
            else {
                continue;
            };
            for entry in entries(schema, key, held.newest()) {
                for owner in self.owners(&entry.key) {
                    if *owner == self.id {
                        // Entries that this node owns itself need no message.
                        own.push(entry.clone());
                    } else if !self.suspects(*owner) {
                        let stamp = entry.version.stamp;
                        named.get_or_default(*owner).push((entry.key.clone(), stamp));
                    }
                }
            }
        }
        effects.examined += seen as u64 * EXAMINED_PER_ITEM;
        for Update { key, version } in own {
            self.append_update(self.id, &key, &version, effects);
        }
        for (owner, entries) in named.iter() {
            let sync = Sync::Entered { entries: entries.clone() };
            effects.send_background(*owner, Body::Sync(sync));
        }
        let upkeep = self.state.optional_work.upkeep.get_or_insert_default();
        // After the last item, the comparison begins with the first one again.
        upkeep.indexes.compared = last.filter(|_| seen == BATCH);
    }

    /// As an owner of index entries, answers which of them are missing here, or older.
    pub(in crate::quorum) fn answer_entered(
        &mut self,
        peer: NodeId,
        mut entries: Vec<(ItemKey, Stamp)>,
        effects: &mut Effects,
    ) {
        entries.retain(|(key, stamp)| {
            let is_here = self.store.get(key).is_some_and(|held| held.stamp() >= *stamp);
            !is_here && self.owners(key).contains(&self.id)
        });
        if !entries.is_empty() {
            let missing = entries.into_iter().map(|(key, _)| key).collect();
            effects.send_background(peer, Body::Sync(Sync::NotEntered { missing }));
        }
    }

    /// Queues the index entries that an owner lacks, if they still exist.
    pub(in crate::quorum) fn enter_missing(
        &mut self,
        owner: NodeId,
        missing: Vec<ItemKey>,
        effects: &mut Effects,
    ) {
        let mut updates = Vec::new();
        for key in missing {
            let Some((schema, _)) = self.table_of(key.table()) else { continue };
            let Some(base) = base_of(schema, &key) else { continue };
            let Some(held) = self.store.get(&base) else { continue };
            // The item may have changed since its entries were compared.
            let entry = entries(schema, &base, held.newest()).find(|entry| entry.key == key);
            // An update that is in the queue already will do.
            let queued = self.store.hints().get(owner, &key);
            updates.extend(entry.filter(|entry| {
                queued.is_none_or(|it| it.outcome_of(&entry.version) == Applied::Stored)
            }));
        }
        let entries = updates.len() as u32;
        if entries > 0 {
            effects.note(|| Note::FoundMissing { owner, entries });
        }
        for Update { key, version } in updates {
            self.append_update(owner, &key, &version, effects);
        }
    }

    /// Returns some more entries whose first owner this node is, and whose item version it does not
    /// have itself.
    pub(in crate::quorum) fn entries_to_ask_about(&mut self, most: usize) -> Vec<(ItemKey, Stamp)> {
        let asked =
            self.state.optional_work.upkeep.as_ref().and_then(|it| it.indexes.asked.clone());
        let (mut last, mut seen, mut found) = (None, 0, Vec::new());
        for (key, held) in self.store.after(asked.as_ref()).take(MOST_SEEN) {
            if found.len() == most {
                break;
            }
            (last, seen) = (Some(key.clone()), seen + 1);
            let is_live = key.is_entry() && held.tombstone().is_none();
            // If this node has the item's version itself, the entry is right.
            if is_live && self.owners(key)[0] == self.id && !self.has_made(key, held.stamp()) {
                found.push((key.clone(), held.stamp()));
            }
        }
        let upkeep = self.state.optional_work.upkeep.get_or_insert_default();
        upkeep.indexes.asked = last.filter(|_| found.len() == most || seen == MOST_SEEN);
        found
    }

    /// Whether this node has the item version that an entry was made from.
    fn has_made(&self, entry: &ItemKey, stamp: Stamp) -> bool {
        let schema = self.table_of(entry.table()).map(|(schema, _)| schema);
        let base = schema.and_then(|schema| base_of(schema, entry));
        base.and_then(|base| self.store.get(&base)).is_some_and(|held| held.stamp() == stamp)
    }

    /// Whether this node agrees to drop an entry, because it does not have the item version that it
    /// was made from: neither in its store, nor as a hint, nor in a record that is not durable yet.
    pub(in crate::quorum) fn may_drop_entry(&self, entry: &ItemKey, stamp: Stamp) -> bool {
        let Some((schema, _)) = self.table_of(entry.table()) else { return true };
        let Some(base) = base_of(schema, entry) else { return true };
        let mut hints = self.store.hints().about(&base);
        let mut appended = self.appended().filter(|record| record.key() == Some(&base));
        self.is_disk_intact()
            && !self.has_made(entry, stamp)
            && !hints.any(|(_, held)| held.stamp() == stamp)
            && !appended.any(|record| record.version().is_some_and(|it| it.stamp == stamp))
    }
}
