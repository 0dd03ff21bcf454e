//! The node as replica: it stores versions, and acknowledges them once they are durable.
//!
//! ```text
//!   store_write ─▶ append ─▶ … disk … ─▶ durable ─┬▶ apply_version: the store, indexes
//!                                                 └▶ perform: the acknowledgement
//! ```

use super::log::{Appended, OnceDurable};
use crate::base::{Mutation, NodeId, RequestId, invariant, mutated};
use crate::protocol::{Address, Body, Cause, Effect, Effects, Note};
use crate::quorum::Node;
use crate::storage::{Applied, Held, ItemKey, Record, Version};

impl Node {
    /// Responds to a read. A node that is rebuilding does not vote, since it may lack acknowledged
    /// writes.
    pub(in crate::quorum) fn respond_to_read(
        &mut self,
        coordinator: NodeId,
        request: RequestId,
        key: &ItemKey,
        effects: &mut Effects,
    ) {
        let body = match self.is_disk_intact() {
            true => Body::ReadResult { held: self.serve(key) },
            false => Body::Rebuilding,
        };
        self.send_or_handle(coordinator, request, body, effects);
    }

    /// Responds with the highest stamp of an item. Like a read, this needs a replica that has every
    /// write it acknowledged.
    pub(in crate::quorum) fn respond_with_stamp(
        &mut self,
        coordinator: NodeId,
        request: RequestId,
        key: &ItemKey,
        effects: &mut Effects,
    ) {
        let proposed = self.store.proposals().of(key).last().map(|version| version.stamp);
        let stamp = self.serve(key).map(|held| held.stamp()).max(proposed);
        let body = match self.is_disk_intact() {
            true => Body::StampResult { stamp, floor: self.store.floor() },
            false => Body::Rebuilding,
        };
        self.send_or_handle(coordinator, request, body, effects);
    }

    /// Stores a coordinator's write: as an owner or, with a `hint`, as a fallback for that owner.
    pub(in crate::quorum) fn store_write(
        &mut self,
        coordinator: NodeId,
        request: RequestId,
        key: ItemKey,
        version: Version,
        hint: Option<NodeId>,
        effects: &mut Effects,
    ) {
        let then = OnceDurable::Vote { coordinator, request, epoch: self.lists.epoch() };
        match hint {
            // The coordinator repeats the write as a round.
            None if self.refuses_plain(coordinator, request, &key, effects) => {}
            // Nearly every write is new, so the store is not searched before it is appended.
            // `apply_version` finds out.
            None => {
                let record = Record::Own { key, version };
                self.append(record, Some(request), Cause::Write, then, effects);
            }
            Some(owner) => {
                self.take_hint(Some(request), owner, key, version, Cause::Write, then, effects);
            }
        }
    }

    /// Stores the versions that a read found to be missing here.
    pub(in crate::quorum) fn take_repair(
        &mut self,
        coordinator: NodeId,
        request: RequestId,
        key: ItemKey,
        held: &Held,
        hint: Option<NodeId>,
        effects: &mut Effects,
    ) {
        let then = OnceDurable::Confirm { coordinator, request, epoch: self.lists.epoch() };
        match hint {
            None => self.take_all(Some(request), &key, held, Cause::Repair, then, effects),
            Some(owner) => {
                // A fallback keeps each version as a hint, and confirms all of them together.
                for version in held.versions() {
                    let (key, version, cause) = (key.clone(), version.clone(), Cause::Repair);
                    let then = OnceDurable::Nothing;
                    self.take_hint(Some(request), owner, key, version, cause, then, effects);
                }
                self.once_durable(then, effects);
            }
        }
    }

    /// Appends the versions that are new here, and does `then` once all of them are durable.
    pub(in crate::quorum) fn take_all(
        &mut self,
        request: Option<RequestId>,
        key: &ItemKey,
        held: &Held,
        cause: Cause,
        then: OnceDurable,
        effects: &mut Effects,
    ) {
        let mut new = Vec::new();
        self.add_new(key, held, &mut new);
        self.append_all(request, new, cause, then, effects);
    }

    /// Adds the versions that are new here to a list.
    pub(in crate::quorum) fn add_new(
        &self,
        key: &ItemKey,
        held: &Held,
        new: &mut Vec<(ItemKey, Version)>,
    ) {
        // Entries of a deleted index are not stored. They are acknowledged all the same, so that
        // the sender drops them.
        let is_new =
            |version: &&Version| self.store.would_take(key, version) && !self.is_discarded(key);
        let versions = held.versions().iter().filter(is_new);
        new.extend(versions.map(|version| (key.clone(), version.clone())));
    }

    /// Appends these versions, and does `then` once all of them are durable.
    pub(in crate::quorum) fn append_all(
        &mut self,
        request: Option<RequestId>,
        new: Vec<(ItemKey, Version)>,
        cause: Cause,
        then: OnceDurable,
        effects: &mut Effects,
    ) {
        let count = new.len();
        let mut then = Some(then);
        for (at, (key, version)) in new.into_iter().enumerate() {
            // Records become durable in order. So it is enough that the action waits for the last
            // one.
            let is_last = at + 1 == count;
            let then = then.take_if(|_| is_last).unwrap_or(OnceDurable::Nothing);
            let record = match self.needs_round_for(&key, &version) {
                false => Record::Own { key, version },
                true => Record::Proposed { key, version },
            };
            self.append(record, request, cause, then, effects);
        }
        // Nothing is new. What the store holds is durable already.
        if let Some(then) = then {
            self.perform(then, effects);
        }
    }

    /// Appends a hint, unless the same version is already kept for that owner.
    #[expect(clippy::too_many_arguments, reason = "what a hint is made of")]
    fn take_hint(
        &mut self,
        request: Option<RequestId>,
        owner: NodeId,
        key: ItemKey,
        version: Version,
        cause: Cause,
        then: OnceDurable,
        effects: &mut Effects,
    ) {
        let kept = self.store.hints().get(owner, &key);
        if kept.is_some_and(|held| held.outcome_of(&version) != Applied::Stored) {
            self.perform(then, effects);
        } else {
            self.append(Record::Hint { owner, key, version }, request, cause, then, effects);
        }
    }

    /// Appends a record to the commit log, and does `then` once it is durable.
    pub(in crate::quorum) fn append(
        &mut self,
        record: Record,
        request: Option<RequestId>,
        cause: Cause,
        mut then: OnceDurable,
        effects: &mut Effects,
    ) {
        effects.list.push(Effect::Append);
        let is_hint = matches!(record, Record::Hint { .. });
        if mutated(Mutation::AckBeforeDurable)
            || is_hint && mutated(Mutation::HintAckedBeforeDurable)
        {
            self.perform(std::mem::replace(&mut then, OnceDurable::Nothing), effects);
        }
        self.state.log.push(Appended { record, request, cause, then });
    }

    /// Does `then` once everything appended so far is durable: at once if nothing is pending, else
    /// behind one more record, which changes nothing.
    pub(in crate::quorum) fn once_durable(&mut self, then: OnceDurable, effects: &mut Effects) {
        if self.state.log.is_empty() {
            self.perform(then, effects);
        } else {
            let record = Record::Floor(self.store.floor());
            self.append(record, None, Cause::AntiEntropy, then, effects);
        }
    }

    /// Applies the oldest appended record, which is now durable, and does what waited for it.
    ///
    /// # Panics
    /// If nothing was appended.
    pub(in crate::quorum) fn durable(&mut self, effects: &mut Effects) {
        let Appended { record, request, cause, then } =
            self.state.log.pop().expect("only appended records become durable");
        // The store changes now, and not when the record was appended. So no read returns a version
        // that a crash could take back.
        match record {
            Record::Own { key, version } => {
                self.apply_version(&key, version, request, cause, effects)
            }
            Record::Proposed { key, version } => self.keep_proposal(key, version, request, effects),
            // An update of an index is a hint that is sent at once.
            Record::Hint { owner, key, version } if key.is_entry() => {
                self.queue_update(owner, &key, version);
            }
            Record::Hint { owner, key, version } => {
                let stamp = version.stamp;
                self.keep_hint(owner, &key, version);
                // The other owners should delete an expired item soon. Hints for an owner that is
                // down can wait for the next interval.
                if cause == Cause::Expiry {
                    self.hand_over_soon(owner);
                }
                effects.note(|| Note::KeepsHint { request, owner, stamp });
            }
            Record::HandedOver { owner, versions } => self.drop_hints(owner, &versions, effects),
            Record::Collected { key, stamp } => self.forget_tombstone(key, stamp, effects),
            Record::Floor(time) => self.store.raise_floor(time),
            Record::Topology(lists) => self.follow(lists, effects),
            record @ Record::EpochBallot { .. } => self.store.replay(&record),
            Record::Streamed(epoch) => self.streamed(epoch, effects),
            Record::Dropped { key, dots } => self.forget_stray(&key, &dots, effects),
            Record::Promised { key, ballot } => {
                self.store.promise(&key, ballot);
                self.watch_ballots(&key);
            }
            Record::Released { key, ballot } => self.release(&key, ballot),
            Record::Accepted { key, ballot } => {
                self.store.accept(&key, ballot);
            }
            record @ Record::Indexed { .. } => self.know_index(&record, effects),
            Record::Discarded(table) => self.discard(&table, effects),
            record @ (Record::Keeps { .. } | Record::Past { .. } | Record::Trimmed(_)) => {
                self.store.replay(&record);
            }
        }
        self.perform(then, effects);
    }

    /// Applies a version to the store, and updates all that depends on it.
    pub(in crate::quorum) fn apply_version(
        &mut self,
        key: &ItemKey,
        version: Version,
        request: Option<RequestId>,
        cause: Cause,
        effects: &mut Effects,
    ) {
        let stamp = version.stamp;
        // Both depend on the version that is about to be replaced.
        let updates = self.updates_of(key, &version);
        let metered = self.metered(key, &version);
        effects.store(&self.store, key, &version);
        let (outcome, is_tombstone) = self.store.apply(&self.lists, key, version);
        invariant!(
            outcome != Applied::Stored
                || self.store.get(key).is_some_and(|held| held.covers(stamp)),
            "{} lacks the version of {key} that it has stored",
            self.id
        );
        self.meter_write(key, cause, metered);
        effects.note(|| Note::Applied { request, stamp, outcome, cause });
        // Otherwise nothing has changed: the node holds this version already, or a newer one.
        if outcome == Applied::Stored {
            self.state.background.tombstones.watch(key, is_tombstone);
            self.state.background.releases.unused.remove(key);
            self.watch_stray(key);
            self.queue_updates(key, updates, effects);
        }
    }

    /// Does what waited for a record to be durable.
    pub(in crate::quorum) fn perform(&mut self, then: OnceDurable, effects: &mut Effects) {
        match then {
            OnceDurable::Nothing => {}
            OnceDurable::Vote { coordinator, request, epoch } if coordinator == self.id => {
                // A node's vote for its own request takes no message. So its epoch is checked here,
                // as `receive_for` does for the others.
                if self.state.operations.counts_votes(request, epoch) {
                    self.count_write(self.id, request, effects);
                }
            }
            OnceDurable::Vote { coordinator, request, epoch } => {
                let coordinator = Address::Node(coordinator);
                effects.send_as_of(epoch, coordinator, request, Body::WriteAck);
            }
            OnceDurable::Confirm { coordinator, request, epoch } if coordinator == self.id => {
                if self.state.operations.counts_votes(request, epoch) {
                    self.count_repair(self.id, request, effects);
                }
            }
            OnceDurable::Confirm { coordinator, request, epoch } => {
                let coordinator = Address::Node(coordinator);
                effects.send_as_of(epoch, coordinator, request, Body::RepairAck);
            }
            OnceDurable::ConfirmPage { coordinator, request, epoch, number, in_rounds: keys } => {
                if coordinator != self.id {
                    let body = match keys.is_empty() {
                        true => Body::PageRepaired { number },
                        false => Body::PageRepairedExcept { number, keys },
                    };
                    effects.send_as_of(epoch, Address::Node(coordinator), request, body);
                } else if self.state.operations.counts_votes(request, epoch) {
                    self.count_page_repair(self.id, request, number, keys, effects);
                }
            }
            // This node owns the item by now, for which it had kept a hint.
            OnceDurable::AckHandoff { fallback, owner, versions } if fallback == self.id => {
                self.handed_over(owner, versions, effects);
            }
            OnceDurable::AckHandoff { fallback, owner, versions } => {
                effects.send_background(fallback, Body::HandoffAck { owner, versions });
            }
            OnceDurable::EndExchange { exchange } => self.end_exchange(exchange, effects),
            OnceDurable::AckTopology { to, request } => self.ack_topology(to, request, effects),
            OnceDurable::VoteOnEpoch { to, ballot } => self.vote_on_epoch(to, ballot, effects),
            OnceDurable::StreamOn => self.stream_on(effects),
            OnceDurable::Promise(asked) => self.tell_promise(&asked, effects),
            OnceDurable::Accepted(asked) => {
                self.tell_vote(&asked, Body::Accepted { ballot: asked.ballot }, effects);
            }
            OnceDurable::Preempt(asked, highest) => self.tell_preempted(&asked, highest, effects),
        }
    }
}
