//! The sweeper: expired items are deleted in the background.
//!
//! ```text
//!   B, first trusted owner of SEA                 C, D, the others
//!     every second: SEA has expired
//!     its tombstone, just above that version,
//!     goes to the log, and is kept for C and D
//!     durable: handed over                 ─────▶   durable
//!                                          ◀─────   handoff ack
//! ```
//!
//! From then on this is a tombstone like any other. Read repair and anti-entropy spread it, indexes
//! follow it, and in the end it is collected. [`crate::expiry`] explains its stamp.
//!
//! **An item that had rounds is deleted by a round.** Another owner may have a proposal that repeats
//! the expired version under a higher stamp, and would bring the item back. If the sweeper has missed
//! all rounds, the other owners take its tombstone only as a proposal. But where a round can miss an
//! acknowledged put, none is used: that put may have extended the TTL.
//!
//! Caveats: until an item is swept, conditions and updates still see it, as in DynamoDB, even if
//! reads hide it. An index without the TTL attribute cannot hide it, either.

use std::sync::Arc;

use crate::base::{Duration, Mutation, NodeId, RequestId, mutated};
use crate::data::Expiry;
use crate::expiry::{expired, is_expired, just_above};
use crate::protocol::{Answer, Cause, Cost, Effects, Note, Tables, WorkOrigin};
use crate::quorum::Node;
use crate::quorum::replica::OnceDurable;
use crate::storage::{Held, ItemKey, Record, RoundMark, Version};

/// How often expired items are deleted.
pub(super) const INTERVAL: Duration = Duration::from_ms(1_000);
/// How many tombstones a sweep makes at most.
const BATCH: usize = 4_096;

/// Whether any table has a TTL attribute.
pub(in crate::quorum) fn expires(tables: &Tables) -> bool {
    tables.values().any(|table| table.expiry.is_some())
}

impl Node {
    /// Returns how the items of this item's table expire; `None` if they do not.
    fn expiry_of(&self, key: &ItemKey) -> Option<&Expiry> {
        self.expires.then(|| self.settings.tables.get(key.table())?.expiry.as_ref()).flatten()
    }

    /// Removes expired items from an answer, if their table hides them.
    pub(in crate::quorum) fn without_expired(&self, request: RequestId, answer: Answer) -> Answer {
        match answer {
            _ if !self.expires => answer,
            Answer::Read { item: Some(item), stamp } => {
                let key = &self.operation(request).client_request.key;
                Answer::Read {
                    item: Some(item).filter(|item| !self.reader().hides(key, item)),
                    stamp,
                }
            }
            Answer::Page(page) => Answer::Page(self.reader().without_expired(page)),
            answer => answer,
        }
    }

    /// Whether a version has expired, and can be deleted. A transaction relies on the items that it
    /// has locked not to change.
    fn is_due(&self, key: &ItemKey, version: &Version) -> bool {
        let item = version.item.as_ref().filter(|_| version.lock().is_none());
        item.is_some_and(|item| {
            self.expiry_of(key).is_some_and(|it| is_expired(it, item, self.time.date))
        })
    }

    /// Whether a majority of the owners, as in a background round, has every acknowledged write.
    fn sweeps_by_rounds(&self) -> bool {
        !self.settings.is_sloppy()
            && usize::from(self.settings.w) + self.lists.n() / 2 + 1 > self.lists.n()
            && !mutated(Mutation::SweptWithoutRound)
    }

    /// Whether a round that finds this version deletes it.
    pub(in crate::quorum) fn is_swept_by_round(&self, key: &ItemKey, version: &Version) -> bool {
        self.is_due(key, version) && self.sweeps_by_rounds()
    }

    /// Whether this is the tombstone of a sweeper that did not know of the item's rounds.
    pub(in crate::quorum) fn needs_round_for(&self, key: &ItemKey, version: &Version) -> bool {
        version.swept().is_some()
            && version.lineage().is_none()
            && self.sweeps_by_rounds()
            && self.has_ballots(key)
    }

    /// Deletes the items that have expired, or a batch of them.
    pub(super) fn sweep(&mut self, effects: &mut Effects) {
        let mut batch = Vec::new();
        for table in Arc::clone(&self.settings.tables).values() {
            let Some(expiry) = &table.expiry else { continue };
            self.store.order_by(&table.name, &expiry.attribute);
            for key in expired(&self.store, &table.name, self.time.date) {
                if batch.len() == BATCH {
                    break;
                }
                effects.examined += 1;
                // One owner sweeps each item. Two that suspect each other do no harm, as both make the
                // same tombstone.
                let is_ours = self.is_disk_intact() && self.is_first_trusted_owner(key);
                let version = self.store.get(key).map(Held::newest);
                let Some(version) = version.filter(|it| is_ours && self.is_due(key, it)) else {
                    continue;
                };
                // Rounds take no room in the batch: without a majority, they would hold up the rest.
                match (version.lineage().is_some() || self.has_ballots(key))
                    && self.sweeps_by_rounds()
                {
                    true => self.state.rounds.enqueue(key.clone(), self.time.now),
                    false => batch.push((key.clone(), version.clone())),
                }
            }
        }
        effects.charge(&self.settings, || Cost::of_batch(batch.len(), WorkOrigin::Expiry));
        batch.sort_by(|(one, _), (other, _)| one.cmp(other));
        batch.into_iter().for_each(|(key, version)| self.sweep_away(key, &version, effects));
    }

    /// Deletes an expired version: a tombstone just above its stamp is stored here, and goes to the
    /// other owners.
    fn sweep_away(&mut self, key: ItemKey, version: &Version, effects: &mut Effects) {
        let lineage = version.lineage().cloned();
        // A proposer may still look for its write in the tombstone.
        let mark = RoundMark { lineage, swept: Some(self.time.date), ..RoundMark::default() };
        let expired = version.stamp;
        let owners: Vec<NodeId> = self.lists.write_owners(key.position).collect();
        let mut stamp = just_above(expired);
        if mutated(Mutation::SweptWithNewStamp) {
            stamp.time = stamp.time.max(self.time.clock);
        }
        effects.note(|| Note::Sweeps { key: key.clone(), expired, stamp });
        let version = Version { stamp, item: None, context: None, mark: mark.stored() };
        for owner in owners {
            if owner != self.id {
                let (key, version) = (key.clone(), version.clone());
                let record = Record::Hint { owner, key, version };
                self.append(record, None, Cause::Expiry, OnceDurable::Nothing, effects);
            }
        }
        // The node's own tombstone comes last in the log. If it survives a crash, so do the hints
        // for the other owners.
        self.take_all(None, &key, &version.into(), Cause::Expiry, OnceDurable::Nothing, effects);
    }
}
