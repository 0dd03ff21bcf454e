//! Collecting tombstones: when a node may forget a delete.
//!
//! A tombstone can go once every owner has it, and no node holds anything older about the item.
//! Otherwise the older version would return, as if the item had never been deleted. The first owner
//! of the token range asks all nodes, in three rounds:
//!
//! ```text
//!   1. May these go?   every owner has them, no node keeps a hint for these items
//!        …wait          requests under way time out, messages under way arrive or expire
//!   2. May these go?   still so: nothing older has turned up meanwhile
//!        …wait          a hint that was handed over between 1 and 2 may be under way twice
//!   3. Drop them.
//! ```
//!
//! If a node does not answer, because it is down or partitioned off, the round keeps the answers that it
//! has. It asks that node again as soon as a message from it arrives, and then waits as before. Only after
//! a minute without such a message is the collection given up, and the tombstones stay until a later try.
//! An owner that misses the third round keeps its tombstone. Anti-entropy then brings it back to the
//! others, and it is collected another time.
//!
//! In the meantime, no write may get a stamp below such a tombstone. So each node remembers the
//! highest time of any tombstone that it has dropped: the *floor*. Stamps that are chosen by what
//! is stored must be above it.
//!
//! With a *grace period*, as in Cassandra, no node is asked: a tombstone goes when it is old enough. An
//! owner that has missed the delete for so long brings the item back.
//!
//! Index entries are collected in the same way if no node has the item version that they were made
//! from ([`crate::quorum::indexes`]).

use std::collections::BTreeMap;
use std::ops::Bound;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::base::{Duration, Mutation, NodeId, VirtualTime, mutated};
use crate::causality::Stamp;
use crate::protocol::{Body, Cause, Effects, MESSAGE_LIFETIME, NodeSettings, Note, Sync};
use crate::quorum::Node;
use crate::quorum::replica::OnceDurable;
use crate::storage::{ItemKey, Record};

/// How many tombstones are collected at a time. A collection takes at least twice the lifetime of a
/// message. In that time, a table that serves as a queue leaves thousands of new ones.
const BATCH: usize = 65_536;
/// With more tombstones, a node begins no collection while it suspects another. The attempt would
/// probably fail, and each one would cost more, because tombstones pile up during a fault.
const WORTH_A_TRY: usize = 1_024;
/// How long a round waits for any message from a node that has not answered.
const SILENCE: Duration = Duration::from_ms(60_000);
/// How many index entries are collected at a time.
const ENTRY_BATCH: usize = 64;

/// Added to the number of a round that is about index entries.
const ENTRIES: u8 = 4;
/// The round in which the tombstones are dropped.
const LAST_ROUND: u8 = 3;

/// Tombstones that are being collected.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) struct Collection {
    number: u64,
    tombstones: Vec<(ItemKey, Stamp)>,
    /// The number of the present round, plus [`ENTRIES`] if it is about index entries.
    round: u8,
    /// The nodes that have not answered in this round.
    waiting: Vec<NodeId>,
    /// Those of them that are asked again at their next message.
    silent: Vec<NodeId>,
    /// The positions of the tombstones that a node wants to keep.
    kept: Vec<u32>,
    next: VirtualTime,
}

impl Collection {
    fn is_of_entries(&self) -> bool {
        self.round & ENTRIES != 0
    }

    fn is_in_last_round(&self) -> bool {
        self.round & !ENTRIES == LAST_ROUND
    }

    /// Removes the tombstones that a node wants to keep.
    fn leave_out_kept(&mut self) {
        let mut kept = std::mem::take(&mut self.kept);
        // For the search below: an owner that is rebuilding may keep thousands of them.
        kept.sort();
        let mut number = 0..;
        let may_go = |number| kept.binary_search(&number).is_err();
        self.tombstones.retain(|_| number.next().is_some_and(may_go));
    }

    /// Sends the message of the present round to a node.
    fn ask(&self, peer: NodeId, effects: &mut Effects) {
        let (exchange, tombstones) = (self.number, self.tombstones.clone());
        let sync = match (self.is_in_last_round(), self.is_of_entries()) {
            (true, _) => Sync::CollectAgreed { exchange, tombstones },
            (false, false) => Sync::MayCollect { exchange, tombstones },
            (false, true) => Sync::MayDisown { exchange, entries: tombstones },
        };
        effects.send_background(peer, Body::Sync(sync));
    }

    /// Returns how long the present round lasts after a message. No safety depends on the last one.
    fn span(&self, settings: &NodeSettings) -> Duration {
        if self.is_in_last_round() { settings.timeout } else { settings.quiet_span() }
    }
}

/// The tombstones of a node, and their collection.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) struct Tombstones {
    /// The items of which this node holds nothing but a tombstone. Copies of the world share them.
    of: Arc<BTreeMap<ItemKey, ()>>,
    /// The last item of the last batch that was collected.
    after: Option<ItemKey>,
    pub collection: Option<Collection>,
}

impl Tombstones {
    /// Remembers whether the node holds nothing but a tombstone of an item.
    pub fn watch(&mut self, key: &ItemKey, is_tombstone: bool) {
        if is_tombstone {
            Arc::make_mut(&mut self.of).insert(key.clone(), ());
        } else if self.of.contains_key(key) {
            Arc::make_mut(&mut self.of).remove(key);
        }
    }

    /// Forgets those of a dropped table.
    pub fn forget(&mut self, gone: impl Fn(&ItemKey) -> bool) {
        Arc::make_mut(&mut self.of).retain(|key, _| !gone(key));
        if let Some(Collection { tombstones, kept, .. }) = &mut self.collection {
            let of_table = (0..).zip(&*tombstones).filter(|(_, (key, _))| gone(key));
            kept.extend(of_table.map(|(number, _)| number));
        }
    }

    /// Returns the next tombstones to collect, of those that are wanted.
    fn next_batch(
        &mut self,
        is_wanted: impl Fn(&ItemKey) -> bool,
        stamp_of: impl Fn(&ItemKey) -> Option<Stamp>,
    ) -> Vec<(ItemKey, Stamp)> {
        // Goes on where the last batch ended. Tombstones that have to stay could otherwise hold up
        // the rest for ever.
        let last = self.after.as_ref();
        let after =
            self.of.range((last.map_or(Bound::Unbounded, Bound::Excluded), Bound::Unbounded));
        let before = self.of.keys().take_while(|key| Some(*key) <= last);
        let all = after.map(|(key, ())| key).chain(before);
        let candidates = all.filter(|key| is_wanted(key)).take(BATCH);
        let with_stamp = |key: &ItemKey| Some((key.clone(), stamp_of(key)?));
        let batch: Vec<(ItemKey, Stamp)> = candidates.filter_map(with_stamp).collect();
        if let Some((last, _)) = batch.last() {
            self.after = Some(last.clone());
        }
        batch
    }

    /// Handles a node's answer. What one node wants to keep stays on all of them.
    pub fn hear(&mut self, peer: NodeId, exchange: u64, keep: &[u32]) {
        let Some(collection) = &mut self.collection else { return };
        if collection.number != exchange {
            return;
        }
        collection.waiting.retain(|node| *node != peer);
        collection.kept.extend(keep);
        self.collection.take_if(|it| it.is_in_last_round() && it.waiting.is_empty());
    }

    /// Returns when the collection goes on.
    pub fn next(&self) -> Option<VirtualTime> {
        self.collection.as_ref().map(|collection| collection.next)
    }

    /// The nodes named here, which a snapshot is checked for.
    pub fn peers(&self) -> impl Iterator<Item = NodeId> {
        self.collection.iter().flat_map(|it| it.waiting.iter().chain(&it.silent).copied())
    }

    /// Whether this can be genuine: a snapshot may be damaged or forged.
    pub fn is_sound(&self) -> bool {
        self.collection.as_ref().is_none_or(|collection| collection.round & !ENTRIES <= LAST_ROUND)
    }
}

impl NodeSettings {
    /// Returns the time after which nothing is under way that was under way before.
    pub(super) fn quiet_span(&self) -> Duration {
        self.timeout + MESSAGE_LIFETIME
    }
}

impl Node {
    /// Begins to collect tombstones, if there are any, and no other collection is under way.
    pub(super) fn begin_collection(&mut self, effects: &mut Effects) {
        let is_under_way = self.state.background.tombstones.collection.is_some();
        // While token ranges change hands, a pending owner may still lack a tombstone.
        let is_changing = !self.lists.topology().is_settled();
        let is_off =
            !self.settings.modes.collection.is_on() || self.settings.modes.grace.0.is_some();
        if is_off && !self.has_indexes || is_under_way || is_changing {
            return;
        }
        let (mut round, mut tombstones) = (0, Vec::new());
        let upkeep = self.state.optional_work.upkeep.as_ref().filter(|_| self.has_indexes);
        // Index entries and tombstones take turns.
        if upkeep.is_some_and(|upkeep| upkeep.is_entries_turn) {
            (round, tombstones) = (ENTRIES, self.entries_to_ask_about(ENTRY_BATCH));
        }
        if tombstones.is_empty() {
            (round, tombstones) = (0, self.tombstones_to_collect(is_off));
        }
        if let Some(upkeep) = &mut self.state.optional_work.upkeep {
            upkeep.is_entries_turn = round == 0;
        }
        if tombstones.is_empty() {
            return;
        }
        self.state.background.tombstones.collection = Some(Collection {
            number: 0,
            tombstones,
            round,
            waiting: Vec::new(),
            silent: Vec::new(),
            kept: Vec::new(),
            next: self.time.now,
        });
        self.go_on_collecting(effects);
    }

    /// Drops the tombstones whose grace period is over. All other nodes must drop them too, or else
    /// anti-entropy would bring each one back.
    pub(super) fn collect_overdue(&mut self, effects: &mut Effects) {
        let Some(grace) = self.settings.modes.grace.0 else { return };
        let now_us = self.time.clock.clock_us();
        let overdue = |key: &ItemKey| {
            let stamp = self.store.tombstone(key).filter(|_| !key.is_entry())?.stamp;
            (now_us.saturating_sub(stamp.time.clock_us()) >= grace.0).then(|| (key.clone(), stamp))
        };
        let all = self.state.background.tombstones.of.keys();
        let tombstones: Vec<_> = all.filter_map(overdue).take(BATCH).collect();
        if tombstones.is_empty() {
            return;
        }
        for peer in self.lists.members_and_leaving().iter().filter(|node| **node != self.id) {
            let sync = Sync::Collect { tombstones: tombstones.clone() };
            effects.send_background(*peer, Body::Sync(sync));
        }
        self.collect(&tombstones, effects);
    }

    /// Returns some tombstones in the token ranges whose first owner this node is. With
    /// `others_stay`, only those of index entries.
    fn tombstones_to_collect(&mut self, others_stay: bool) -> Vec<(ItemKey, Stamp)> {
        let are_many = self.state.background.tombstones.of.len() > WORTH_A_TRY;
        if are_many && self.lists.members_and_leaving().iter().any(|peer| self.suspects(*peer)) {
            return Vec::new();
        }
        let (own, lists, store) = (self.id, &self.lists, &self.store);
        let is_first =
            |key: &ItemKey| lists.at(key.position)[0] == own && (key.is_entry() || !others_stay);
        let stamp_of = |key: &ItemKey| Some(store.tombstone(key)?.stamp);
        self.state.background.tombstones.next_batch(is_first, stamp_of)
    }

    /// Ends a round whose time is over, and begins the next one.
    pub(super) fn go_on_collecting(&mut self, effects: &mut Effects) {
        let Some(mut collection) = self.state.background.tombstones.collection.take() else {
            return;
        };
        // If a node has been silent since the last time, the tombstones get another chance later.
        if !collection.silent.is_empty() {
            return;
        }
        if !collection.is_in_last_round() {
            let own = self.to_keep(&collection.tombstones, collection.is_of_entries());
            collection.kept.extend(own);
        }
        collection.leave_out_kept();
        let is_early = mutated(Mutation::CollectedEarly);
        let is_answered = collection.waiting.is_empty() || is_early;
        if collection.tombstones.is_empty() || is_answered && collection.is_in_last_round() {
            return;
        }
        // A late answer is about another list, and does not say what is true now.
        collection.number = self.state.background.exchanges.next_number();
        if is_answered {
            collection.round = if is_early { LAST_ROUND } else { collection.round + 1 };
            self.begin_collection_round(&mut collection, effects);
        } else {
            collection.silent.clone_from(&collection.waiting);
            collection.next = self.time.now + SILENCE;
        }
        self.state.background.tombstones.collection = Some(collection);
    }

    fn begin_collection_round(&mut self, collection: &mut Collection, effects: &mut Effects) {
        let nodes = self.lists.members_and_leaving().iter().copied();
        collection.waiting = nodes.filter(|node| *node != self.id).collect();
        collection.next = self.time.now + collection.span(&self.settings);
        collection.waiting.iter().for_each(|peer| collection.ask(*peer, effects));
        // No node has objected in two rounds: the tombstones can go.
        if collection.is_in_last_round() {
            self.collect(&collection.tombstones, effects);
        }
    }

    /// Asks a node again that has missed the present round, now that a message from it has arrived.
    pub(in crate::quorum) fn repeat_collection_for(&mut self, peer: NodeId, effects: &mut Effects) {
        let collection = self.state.background.tombstones.collection.as_mut();
        let Some(collection) = collection.filter(|it| it.silent.contains(&peer)) else { return };
        collection.silent.retain(|node| *node != peer);
        collection.ask(peer, effects);
        if collection.silent.is_empty() {
            collection.next = self.time.now + collection.span(&self.settings);
        }
    }

    /// Returns the positions of the tombstones that this node may not forget, or whose items have
    /// unsynced records. Those records are sorted once, as a collection appends thousands of them.
    fn to_keep(&self, tombstones: &[(ItemKey, Stamp)], of_entries: bool) -> Vec<u32> {
        let mut unsynced: Vec<_> = self.appended().filter_map(Record::key).collect();
        unsynced.sort();
        let keep = (0..).zip(tombstones).filter(|(_, (key, stamp))| {
            unsynced.binary_search(&key).is_ok() || !self.may_forget(key, *stamp, of_entries)
        });
        keep.map(|(number, _)| number).collect()
    }

    /// Whether the store allows dropping a tombstone. An owner must have it, and any other node
    /// nothing of the item. In addition, the node must have no hint for the item.
    fn may_forget(&self, key: &ItemKey, stamp: Stamp, is_entry: bool) -> bool {
        let is_owner = self.owners(key).contains(&self.id);
        let has_it = match is_entry {
            false => self.store.tombstone(key).is_some_and(|it| it.stamp == stamp),
            true => self.store.may_collect(key, stamp),
        };
        let holds_none = self.store.highest(key).is_none();
        (if is_owner { has_it && self.is_disk_intact() } else { holds_none })
            && self.lists.topology().underway.is_none()
            && self.store.hints().about(key).next().is_none()
            && (!is_entry || self.may_drop_entry(key, stamp))
    }

    /// Answers which of these tombstones, or index entries, this node wants to keep.
    pub(in crate::quorum) fn answer_collection(
        &mut self,
        peer: NodeId,
        exchange: u64,
        tombstones: &[(ItemKey, Stamp)],
        of_entries: bool,
        effects: &mut Effects,
    ) {
        let keep = self.to_keep(tombstones, of_entries);
        effects.send_background(peer, Body::Sync(Sync::Keep { exchange, keep }));
    }

    /// Drops tombstones, once the record of that is durable.
    pub(in crate::quorum) fn collect(
        &mut self,
        tombstones: &[(ItemKey, Stamp)],
        effects: &mut Effects,
    ) {
        for (key, stamp) in tombstones {
            if self.store.may_collect(key, *stamp) {
                let record = Record::Collected { key: key.clone(), stamp: *stamp };
                self.append(record, None, Cause::AntiEntropy, OnceDurable::Nothing, effects);
            }
        }
    }

    /// Drops a tombstone from the store: the record of that is durable.
    pub(in crate::quorum) fn forget_tombstone(
        &mut self,
        key: ItemKey,
        stamp: Stamp,
        effects: &mut Effects,
    ) {
        if let Some(held) = self.store.collect(&self.lists, &key, stamp) {
            self.state.background.tombstones.watch(&key, false);
            self.watch_ballots(&key);
            let has_grace = self.settings.modes.grace.0.is_some() && !key.is_entry();
            effects.note(|| match held.tombstone() {
                Some(_) if has_grace => Note::GraceEnded { key, stamp },
                Some(_) => Note::Collected { key, stamp },
                None => Note::Disowned { entry: key, stamp },
            });
        }
    }
}
