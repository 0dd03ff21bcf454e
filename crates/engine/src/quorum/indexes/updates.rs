//! The node as keeper of secondary indexes: every node that stores a version of an item sends the
//! updates that follow from it to the owners of the index entries.
//!
//! ```text
//!   B, an owner of SEA and PDX                       D, an owner of states WA and OR
//!     both are durable here: the updates of
//!     their index entries are queued with them
//!     index: entries WA/SEA and OR/PDX, with
//!     the stamps of SEA and PDX              ─────▶   appends them
//!     appends "handed over"                  ◀─────   index ack: both are durable
//!     durable: the updates leave the queue
//! ```
//!
//! **The queue is made of hints.** An update is a version that is kept for an owner which may not
//! have it: exactly a hint. So if that owner leaves, its successor gets the update. A node that
//! leaves hands its updates over first. And no tombstone of an entry is collected while an update
//! of the entry is queued anywhere. Updates are only more urgent: they are sent at the end of the
//! step that has caused them, all for one owner in one message, and again together with the hints.
//!
//! **The queue needs no log records of its own.** Which updates follow from a version depends only
//! on that version and the one that it replaces. So the version's record is enough: when it is
//! replayed after a crash, the updates are queued again. No crash can fall between the two. Entries
//! that the node owns itself are stored in the same way, together with the version.
//!
//! **A node that stores the item needs no update.** It makes the entries that it owns itself, from
//! the same version. If it misses that version, it gets it as all replicas do, and the entries
//! with it.
//!
//! **Each node deletes the entries that it has made.** If a newer version does not have an entry
//! any longer, every node that held both versions sends a tombstone with the newer stamp. A node
//! that holds only the older version, and no longer owns the item, hands that version to an owner,
//! which then does the same.
//!
//! Caveats: the only version that could have deleted an entry may be lost with a disk. Or the
//! version for which an entry was deleted is lost. And a node that was down while an index was
//! deleted and added again, with the same keys, brings its old entries back. [`super::check`]
//! finds all of these.

use std::sync::Arc;

use crate::base::{Mutation, NodeId, mutated};
use crate::causality::Dot;
use crate::data::{IndexSchema, TableName, TableSchema};
use crate::index::{Update, removals, updates};
use crate::protocol::{Cause, Cost, Effects, Note, Tables, WorkOrigin};
use crate::quorum::Node;
use crate::quorum::replica::OnceDurable;
use crate::ring::PreferenceLists;
use crate::storage::{Applied, Held, ItemKey, Record, Store, Version};

/// Whether any table has a global secondary index.
pub(in crate::quorum) fn any(tables: &Tables) -> bool {
    tables.values().any(|table| table.indexes.iter().any(IndexSchema::is_global))
}

/// Returns the nodes that need an update of an entry after its item has changed: the owners of the
/// entry that do not own the item as well.
fn takers(
    lists: &PreferenceLists,
    item: &ItemKey,
    entry: &ItemKey,
) -> impl Iterator<Item = NodeId> {
    // During a change of ownership, a node may follow other owners than its peers.
    let makers = match lists.topology().is_settled() {
        true => lists.at(item.position),
        false => &[],
    };
    lists.write_owners(entry.position).filter(|owner| !makers.contains(owner))
}

impl Node {
    /// Returns the schema of an item's table, if it has global secondary indexes.
    pub(in crate::quorum) fn indexed(&self, key: &ItemKey) -> Option<&TableSchema> {
        let schema = self.has_indexes.then(|| self.settings.tables.get(key.table())).flatten()?;
        schema.indexes.iter().any(IndexSchema::is_global).then_some(schema)
    }

    /// Returns the index that has these entries, and its table.
    pub(in crate::quorum) fn table_of(
        &self,
        entries: &TableName,
    ) -> Option<(&TableSchema, &IndexSchema)> {
        let (table, index) = entries.parts()?;
        let schema = self.settings.tables.get(table)?;
        let mut indexes = schema.indexes.iter().filter(|index| index.is_global());
        Some((schema, indexes.find(|it| it.name.as_str() == index)?))
    }

    /// Whether this is an entry of a deleted index.
    pub(in crate::quorum) fn is_discarded(&self, key: &ItemKey) -> bool {
        key.is_entry() && self.table_of(key.table()).is_none()
    }

    /// Returns the index updates that follow if this version is applied. There are none if it is
    /// not new.
    pub(in crate::quorum) fn updates_of(&self, key: &ItemKey, version: &Version) -> Vec<Update> {
        let Some(schema) = self.indexed(key) else { return Vec::new() };
        let held = self.store.get(key);
        match held.map_or(Applied::Stored, |held| held.outcome_of(version)) {
            Applied::Stored => updates(schema, key, held.map(Held::newest), version),
            _ => Vec::new(),
        }
    }

    /// Returns the index updates that follow from versions that were replaced before they arrived
    /// here. Their sender may have made entries from them, which must be deleted.
    pub(in crate::quorum) fn late_updates(&self, key: &ItemKey, late: &Held) -> Vec<Update> {
        let held = self.store.get(key).map(Held::newest);
        match self.indexed(key).zip(held) {
            Some((schema, held)) if late.stamp() < held.stamp => {
                removals(schema, key, late.newest(), held)
            }
            _ => Vec::new(),
        }
    }

    /// Stores the updates of entries that this node owns, and queues them for the other owners. A
    /// version of `item` has just been applied.
    pub(in crate::quorum) fn queue_updates(
        &mut self,
        item: &ItemKey,
        updates: Vec<Update>,
        effects: &mut Effects,
    ) {
        for Update { key, version } in updates {
            let lists = Arc::clone(&self.lists);
            // The node's own entry is stored together with the item's version, without a message.
            if lists.takes_writes(self.id, key.position) {
                self.apply_version(&key, version.clone(), None, Cause::Index, effects);
            }
            let own = self.id;
            let others = || takers(&lists, item, &key).filter(|owner| *owner != own);
            let (stamp, gone) = (version.stamp, version.is_tombstone());
            if others().next().is_some() {
                let to = || others().collect();
                effects.note(|| Note::Queues { entry: key.clone(), stamp, gone, to: to() });
            }
            for owner in others() {
                if gone && mutated(Mutation::IntermediateForgotten) && self.unqueue(owner, &key) {
                    continue;
                }
                self.queue_update(owner, &key, version.clone());
            }
        }
    }

    /// Queues an update for one owner. It is sent together with the others of this step.
    pub(in crate::quorum) fn queue_update(
        &mut self,
        owner: NodeId,
        key: &ItemKey,
        version: Version,
    ) {
        self.keep_hint(owner, key, version);
        self.hand_over_soon(owner);
    }

    /// Removes an update from the queue. Returns whether it was there.
    fn unqueue(&mut self, owner: NodeId, key: &ItemKey) -> bool {
        let Some(held) = self.store.hints().get(owner, key).cloned() else { return false };
        let dots: Vec<Dot> = held.versions().iter().map(Version::dot).collect();
        self.store.drop_hint(owner, key, &dots);
        true
    }

    /// Queues updates by log records of their own, because they do not follow from a version that
    /// is being applied.
    pub(in crate::quorum) fn append_updates(
        &mut self,
        updates: Vec<Update>,
        effects: &mut Effects,
    ) {
        for Update { key, version } in updates {
            let lists = Arc::clone(&self.lists);
            for owner in lists.write_owners(key.position) {
                self.append_update(owner, &key, &version, effects);
            }
        }
    }

    /// Appends one such update, unless it is for this node, which has it already.
    pub(super) fn append_update(
        &mut self,
        owner: NodeId,
        key: &ItemKey,
        version: &Version,
        effects: &mut Effects,
    ) {
        let (key, version) = (key.clone(), version.clone());
        if owner != self.id {
            let record = Record::Hint { owner, key, version };
            self.append(record, None, Cause::Index, OnceDurable::Nothing, effects);
        } else if self.store.would_apply(&key, &version) == Applied::Stored {
            effects.charge(&self.settings, || Cost::of_item(&key, WorkOrigin::IndexUpdate));
            let record = Record::Own { key, version };
            self.append(record, None, Cause::Index, OnceDurable::Nothing, effects);
        }
    }

    /// Ends the node, and returns the store that its log preserves. `survived`: how many of the
    /// records not known to be durable had reached the disk, oldest first.
    pub fn into_store(mut self, survived: usize) -> Store {
        let log = std::mem::take(&mut self.state.log);
        for record in log.records().take(survived) {
            self.replay(record);
        }
        self.lose_updates();
        let mut store = self.store.into_store();
        if mutated(Mutation::ChangesLost) {
            store.lose_changes();
        }
        store
    }

    /// Applies a record that has survived a crash, with the index updates that follow from it.
    fn replay(&mut self, record: &Record) {
        // Before the record is applied, because updates depend on the version that it replaces.
        let (item, updates) = match record {
            Record::Own { key, version } => (key, self.updates_of(key, version)),
            _ => return self.store.replay(record),
        };
        self.store.replay(record);
        for Update { key, version } in updates {
            if self.lists.takes_writes(self.id, key.position) {
                self.store.replay(&Record::Own { key: key.clone(), version: version.clone() });
            }
            for owner in takers(&self.lists, item, &key).filter(|owner| *owner != self.id) {
                let (key, version) = (key.clone(), version.clone());
                self.store.replay(&Record::Hint { owner, key, version });
            }
        }
    }

    /// A deliberate mistake, for tests: a crash loses the queue.
    fn lose_updates(&mut self) {
        if mutated(Mutation::UpdatesLost) {
            let all = self.store.hints().iter().filter(|(_, key, _)| key.is_entry());
            let all: Vec<_> = all.map(|(owner, key, _)| (owner, key.clone())).collect();
            all.iter().for_each(|(owner, key)| {
                self.unqueue(*owner, key);
            });
        }
    }

    /// A deliberate mistake, for tests: the version that arrives last wins. So it gets a stamp
    /// above the one held.
    pub(in crate::quorum) fn made_newer(&self, key: &ItemKey, late: Held) -> Held {
        let mut version = late.newest().clone();
        if let Some(held) = self.store.get(key)
            && held.stamp() > version.stamp
        {
            version.stamp.time = held.stamp().time.next();
        }
        version.into()
    }
}
