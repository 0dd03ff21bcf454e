//! The effect of committed entries, which is the same on every replica.

use super::state::{Replica, Role, Tombstone};
use crate::base::{RequestId, invariant};
use crate::leader::context::Context;
use crate::partition::{Content, News};
use crate::protocol::{Cause, Note};
use crate::storage::{Applied, Held, ItemKey, Version};

/// Heartbeats of silence, after which the leader keeps no more entries for a follower.
const ABSENT: u64 = 4;

impl Replica {
    pub(super) fn apply_through(&mut self, last: u64, cx: &mut Context<'_>) {
        let mut updates = Vec::new();
        while self.applied.index < last
            && let Some(entry) = self.log.get(self.applied.index + 1).cloned()
        {
            self.applied.index += 1;
            let mut store = |cause| {
                for (key, version) in entry.content.versions() {
                    updates.extend(self.store(key, version, (entry.content.request(), cause), cx));
                }
            };
            match &*entry.content {
                Content::NewTerm => {}
                Content::Write(..) => store(Cause::Write),
                Content::Expired(_) => store(Cause::Expiry),
                Content::IndexEntries(_) => store(Cause::Index),
                Content::Backfill(name, index) => updates.extend(self.backfill(name, *index, cx)),
                Content::Split { at, child, leader, cause } => {
                    self.split(*at, *child, (*leader, entry.term), *cause, cx);
                }
                Content::Voters(voters) => {
                    self.applied.voters.clone_from(voters);
                    if cx.directory.publish_voters(self.id, self.applied.index, voters) {
                        let nodes = cx.directory.get(self.id).map(|it| it.nodes.clone());
                        cx.note(self.id, News::Moved { nodes: nodes.unwrap_or_default() });
                    }
                }
            }
        }
        self.send_index_updates(&updates, false, cx);
        self.compact(cx);
    }

    /// Stores a version. Returns the index entries that it changes.
    fn store(
        &mut self,
        key: &ItemKey,
        version: &Version,
        (request, cause): (Option<RequestId>, Cause),
        cx: &mut Context<'_>,
    ) -> Vec<ItemKey> {
        let (entry, stamp) = (self.applied.index, version.stamp);
        if !self.range().is_some_and(|range| range.contains(key.position)) {
            return Vec::new();
        }
        let mut before = None;
        cx.effects.store(&cx.host.store, key, version);
        let outcome = cx.host.store.apply(key, version.clone(), |held, _| {
            before = held.map(Held::newest).cloned();
        });
        if let Role::Leader(leader) = &mut self.memory.role {
            if leader.uncommitted.get(key).is_some_and(|(last, _)| *last == entry) {
                leader.uncommitted.remove(key);
            }
            if let (Cause::Expiry, Some(expired)) = (cause, &before) {
                cx.effects.note(|| Note::Sweeps {
                    key: key.clone(),
                    expired: expired.stamp,
                    stamp,
                });
            }
        }
        cx.effects.note(|| Note::Applied { request, stamp, outcome, cause });
        invariant!(
            outcome == Applied::Stored || cause != Cause::Write,
            "the log of {} and the stamps of {key} have different orders",
            self.id
        );
        if outcome != Applied::Stored {
            return Vec::new();
        }
        self.memory.is_changed = true;
        let freed = before.as_ref().map_or(0, Version::item_size);
        self.applied.bytes = (self.applied.bytes + version.item_size()).saturating_sub(freed);
        if version.is_tombstone() {
            let tombstone = Tombstone { key: key.clone(), stamp, entry, since: cx.now() };
            self.applied.tombstones.push_back(tombstone);
        }
        self.queue_index_updates(key, before.as_ref(), version, cx)
    }

    /// Drops old entries. A follower that lacks one of them gets a copy of the partition instead.
    fn compact(&mut self, cx: &Context<'_>) {
        let mut through = self.applied.index.saturating_sub(cx.settings.modes.log_entries.into());
        if let Role::Leader(leader) = &self.memory.role {
            let all = leader.replicas.iter();
            let present = all.filter(|it| cx.now().since(it.heard) < cx.heartbeats(ABSENT));
            through = present.map(|replica| replica.matched).fold(through, u64::min);
        }
        self.log.compact(through);
    }
}
