//! Strays: items that a node holds but no longer owns.
//!
//! After a change of ownership, the displaced owner may be the only node with a write that reached
//! no other owner. So it drops an item only after an owner has confirmed that it has the same
//! versions:
//!
//! ```text
//!   C, displaced                              B, an owner
//!     strays: these items, these stamps ─────▶
//!                                       ◀─────  has these, durable; lacks those
//!     drops what B has
//!     handoff: what B lacks             ─────▶  durable
//!                                       ◀─────  handoff ack
//!     drops that as well
//! ```
//!
//! A removed node leaves the cluster when it holds nothing. Until then, it is also asked before
//! tombstones are collected.

use std::sync::Arc;

use crate::base::NodeId;
use crate::causality::{Dot, Stamp};
use crate::protocol::{Body, Cause, Effects, Note, Strays};
use crate::quorum::Node;
use crate::quorum::replica::OnceDurable;
use crate::ring::Epoch;
use crate::storage::{Held, ItemKey, Record, Version};

/// How many items are offered at a time.
const BATCH: usize = 64;

impl Node {
    /// Whether this node takes no writes of an item, so that it may drop what it holds of it.
    fn is_stray(&self, key: &ItemKey) -> bool {
        !self.lists.takes_writes(self.id, key.position)
    }

    /// Plans an offer if the item is a stray. It can be one because its sender did not know the new
    /// owners yet.
    pub(in crate::quorum) fn watch_stray(&mut self, key: &ItemKey) {
        // In the first epoch, nothing has changed hands yet.
        if self.lists.epoch() > Epoch::FIRST && self.is_stray(key) {
            let at = self.time.now + self.settings.patience();
            self.state.ownership.next_strays.get_or_insert(at);
        }
    }

    /// Offers some strays to the first owner that is not suspected.
    pub(in crate::quorum) fn offer_strays(&mut self, effects: &mut Effects) {
        self.state.ownership.next_strays = None;
        let strays = || self.store.iter().filter(|(key, _)| self.is_stray(key));
        let trusted = |key: &ItemKey| {
            let mut owners = self.owners(key).iter().copied();
            owners.find(|owner| !self.suspects(*owner))
        };
        if strays().next().is_none() {
            return;
        }
        // One owner at a time: the one for the first stray.
        let to = strays().find_map(|(key, _)| trusted(key));
        let its = strays().filter(|(key, _)| trusted(key) == to);
        let stamps = |held: &Held| held.versions().iter().map(|version| version.stamp).collect();
        let entries: Vec<(ItemKey, Vec<Stamp>)> =
            its.take(BATCH).map(|(key, held)| (key.clone(), stamps(held))).collect();
        if let Some(to) = to {
            effects.send_background(to, Body::Strays(Strays::Offer { entries }));
        }
        // The offer or its answer may be lost, so the offer is repeated after this time.
        self.state.ownership.next_strays = Some(self.time.now + self.settings.patience());
    }

    /// As an owner, answers which of the offered versions this node has. Everything in its store is
    /// durable.
    pub(in crate::quorum) fn answer_strays(
        &mut self,
        peer: NodeId,
        entries: Vec<(ItemKey, Vec<Stamp>)>,
        effects: &mut Effects,
    ) {
        let (mut have, mut lack) = (Vec::new(), Vec::new());
        for (key, stamps) in entries {
            let is_owner = self.owners(&key).contains(&self.id);
            // In a table with indexes, an item that is newer here counts as missing. The peer may
            // have made index entries from its older version, and this node can delete them only if
            // it gets that version.
            let is_indexed = self.indexed(&key).is_some();
            let has = |stamp: &Stamp| match self.store.get(&key) {
                Some(held) if is_indexed => held.stamp() == *stamp,
                held => held.is_some_and(|held| held.covers(*stamp)),
            };
            match is_owner && stamps.iter().all(has) {
                true => have.push((key, stamps)),
                false if is_owner => lack.push(key),
                // One of the two nodes has an older topology. The offer will be repeated.
                false => {}
            }
        }
        effects.send_background(peer, Body::Strays(Strays::Answer { have, lack }));
    }

    /// Drops the strays that an owner has, and hands over those that it lacks.
    pub(in crate::quorum) fn drop_strays(
        &mut self,
        owner: NodeId,
        have: &[(ItemKey, Vec<Stamp>)],
        lack: &[ItemKey],
        effects: &mut Effects,
    ) {
        let mut items = 0;
        for (key, stamps) in have {
            let dots: Vec<Dot> = stamps.iter().map(|stamp| stamp.dot).collect();
            items += u32::from(self.drop_stray(key, &dots, effects));
        }
        if items > 0 {
            effects.note(|| Note::Dropped { owner, items });
        }
        // The topology may have changed since the offer.
        for key in lack.iter().filter(|key| self.is_stray(key)) {
            if let Some(held) = self.store.get(key).cloned() {
                let hints = vec![(key.clone(), held)];
                effects.send_background(owner, Body::Handoff { owner: self.id, hints });
            }
        }
        // Some are gone, so the next batch follows without a pause.
        if self.state.ownership.next_strays.is_some() && items > 0 {
            self.state.ownership.next_strays = Some(self.time.now);
        }
    }

    /// Drops an item once the record of that is durable, if it is a stray, and an owner has all its
    /// versions. Returns whether that is so.
    pub(in crate::quorum) fn drop_stray(
        &mut self,
        key: &ItemKey,
        dots: &[Dot],
        effects: &mut Effects,
    ) -> bool {
        let is_known = |version: &Version| dots.contains(&version.dot());
        let is_all = |held: &Held| held.versions().iter().all(is_known);
        let may_go = self.is_stray(key) && self.store.get(key).is_some_and(is_all);
        if may_go {
            let record = Record::Dropped { key: key.clone(), dots: Arc::from(dots) };
            self.append(record, None, Cause::Handoff, OnceDurable::Nothing, effects);
        }
        may_go
    }

    /// Drops a stray from the store: the record of that is durable.
    pub(in crate::quorum) fn forget_stray(
        &mut self,
        key: &ItemKey,
        dots: &[Dot],
        effects: &mut Effects,
    ) {
        if self.store.drop_stray(&self.lists, key, dots).is_some() {
            self.state.background.tombstones.watch(key, false);
        }
        if self.store.is_empty() && self.lists.topology().leaving.contains(&self.id) {
            self.report_empty(effects);
        }
    }

    /// As a removed node, reports to all members that it holds nothing.
    pub(super) fn report_empty(&mut self, effects: &mut Effects) {
        for peer in self.lists.members().to_vec() {
            self.ack_topology(peer, None, effects);
        }
    }
}
