//! The node as keeper of the change log: which tables have one, and from which time on it is
//! complete.
//!
//! ```text
//!   switched on ──▶ "keeps, since s" goes to the log; whatever is replaced after it is remembered
//!   disk lost   ──▶ "keeps, since never" ──▶ the change logs of its peers, and their latest s
//! ```
//!
//! The time s is not before the newest stamp that the node held of the table, because the version
//! which that one replaced is gone. With correct clocks, s is when the change log was switched on.
//! This is also true for a node that started later, or was down: it has replaced nothing before it
//! knew of the change log.
//!
//! If too many disks were lost at once, a change log is complete only from its rebuild on. See
//! [`crate::backup`].

use super::ReplicaStore;
use super::log::OnceDurable;
use crate::backup::window;
use crate::base::{Mutation, mutated};
use crate::causality::HybridTime;
use crate::data::TableName;
use crate::protocol::{Cause, Effects, PageAsk, SharedPast};
use crate::quorum::Node;
use crate::storage::{ChangeLog, ItemKey, Record, Version};

/// The change log that comes with a part of a stream: replaced versions, and the time from which on
/// each table's are complete.
pub(in crate::quorum) type ChangeLogPart = (Vec<(ItemKey, Version)>, Vec<(TableName, HybridTime)>);

impl ReplicaStore {
    /// Returns the change log of these items, for a pending owner; `None` if no table has one.
    pub fn past_of(&self, names: &[ItemKey]) -> Option<ChangeLogPart> {
        let changes = self.changes();
        let since: Vec<_> = changes.tables().map(|(table, at)| (table.clone(), at)).collect();
        let versions = names
            .iter()
            .flat_map(|key| changes.of(key).iter().map(|version| (key.clone(), version.clone())));
        (!since.is_empty() && !mutated(Mutation::PastNotStreamed))
            .then(|| (versions.collect(), since))
    }

    /// Returns the past of the items that a rebuilding peer owns as well.
    pub fn shared_past(&self, is_shared: impl Fn(&ItemKey) -> bool) -> SharedPast {
        let mut past = SharedPast::default();
        if mutated(Mutation::PastNotRebuilt) || mutated(Mutation::PastOfLostDisk) {
            return past;
        }
        for (table, since) in self.changes().tables() {
            past.since.push((table.clone(), since));
            let replaced = self.changes().of_table(table).filter(|(key, _)| is_shared(key));
            past.replaced.extend(replaced.map(|(key, version)| (key.clone(), version.clone())));
            let held = self.of_table(table).filter(|(key, _)| is_shared(key));
            past.held.extend(held.map(|(key, held)| (key.clone(), held.clone())));
        }
        past
    }
}

impl Node {
    /// Returns from which time on a table's change log is complete, by the log including records
    /// that are not durable yet. `None` if it has none.
    fn kept_since(&self, table: &TableName) -> Option<HybridTime> {
        let last = self.appended().filter_map(|record| match record {
            Record::Keeps { table: other, since } if other == table => Some(*since),
            _ => None,
        });
        // The latest record counts, even if it is not durable yet.
        match last.last() {
            Some(since) => since,
            None => self.store.changes().since(table),
        }
    }

    /// Returns the newest time of any version of a table that is held, proposed, or in a record that
    /// is not durable yet.
    fn newest_time(&self, table: &TableName) -> HybridTime {
        let held = self.store.of_table(table).map(|(_, held)| held.stamp());
        let appended = self.appended().filter_map(|record| {
            record.version().filter(|_| record.key().is_some_and(|key| key.table() == table))
        });
        let proposed = self.store.proposals().highest().filter(|(key, _)| key.table() == table);
        let all = held.chain(
            appended.chain(proposed.map(|(_, version)| version)).map(|version| version.stamp),
        );
        all.map(|stamp| stamp.time).max().unwrap_or_default()
    }

    /// Begins and ends change logs, as the tables require it. Called when tables have changed, when
    /// the node begins, and when it is rebuilt.
    pub(in crate::quorum) fn keep_changes(
        &mut self,
        only: Option<&TableName>,
        effects: &mut Effects,
    ) {
        let is_whole = self.state.background.rebuild.is_none();
        let mut records = Vec::new();
        for schema in self.settings.schemas(only) {
            let Some(wanted) = schema.versions_since() else { continue };
            let known = self.kept_since(&schema.name);
            let was_lost = known == Some(ChangeLog::NEVER);
            // A change log that is complete goes on. One that was lost with the disk begins again
            // after the rebuild.
            if known.is_some() && !(was_lost && is_whole) {
                continue;
            }
            let begun = match was_lost {
                true => self.time.clock,
                false => HybridTime::of_clock(wanted.0),
            };
            // Not before the newest version that is held, because what that one replaced is gone.
            let since = match is_whole || mutated(Mutation::PastOfLostDisk) {
                true => begun.max(self.newest_time(&schema.name)),
                false => ChangeLog::NEVER,
            };
            records.push(Record::Keeps { table: schema.name.clone(), since: Some(since) });
        }
        let is_wanted = |table: &TableName| {
            self.settings.tables.get(table).is_some_and(|schema| schema.versions_since().is_some())
        };
        let all = || self.store.changes().tables().map(|(table, _)| table).collect();
        for table in only.map_or_else(all, |table| vec![table]) {
            if !is_wanted(table) && self.kept_since(table).is_some() {
                records.push(Record::Keeps { table: table.clone(), since: None });
            }
        }
        for record in records {
            self.append(record, None, Cause::AntiEntropy, OnceDurable::Nothing, effects);
        }
    }

    /// Drops the versions that no restore can ask for any longer, if it is time for that.
    pub(in crate::quorum) fn trim_changes(&mut self, effects: &mut Effects) {
        let changes = self.store.changes();
        let Some(horizon) = window::horizon(self.time.date) else { return };
        let horizon = HybridTime::of_clock(horizon.0);
        if changes.tables().next().is_some() && changes.horizon() < horizon {
            let record = Record::Trimmed(horizon);
            self.append(record, None, Cause::AntiEntropy, OnceDurable::Nothing, effects);
        }
    }

    /// Whether this node may answer for its part of a page. Its disk must be intact and, for a page
    /// about the past, its change log must reach back far enough. (The record that begins the
    /// change log need not be durable yet: no version is replaced before it is.)
    pub(in crate::quorum) fn may_tell(&self, ask: &PageAsk) -> bool {
        let horizon = self.store.changes().horizon();
        let since = || self.kept_since(&ask.page.source).map(|since| since.max(horizon));
        let knows = |at| since().is_some_and(|since| since <= at);
        self.is_disk_intact() && ask.page.freshness.reaches_back_to().is_none_or(knows)
    }

    /// Stores the past of a peer during a rebuild. `is_whole`: whether the peer's disk is intact.
    pub(in crate::quorum) fn rebuild_past(
        &mut self,
        past: SharedPast,
        is_whole: bool,
        effects: &mut Effects,
    ) {
        if self.is_disk_intact() {
            return;
        }
        let SharedPast { since, replaced, held } = past;
        for (key, held) in &held {
            self.take_all(None, key, held, Cause::AntiEntropy, OnceDurable::Nothing, effects);
        }
        let since: Vec<_> = since.into_iter().filter(|_| is_whole).collect();
        for (table, since) in &since {
            if self.kept_since(table) == Some(ChangeLog::NEVER) {
                let record = Record::Keeps { table: table.clone(), since: Some(*since) };
                self.append(record, None, Cause::AntiEntropy, OnceDurable::Nothing, effects);
            }
        }
        self.take_past((replaced, since), effects);
    }

    /// Declares all change logs incomplete, because too few peers had theirs.
    pub(in crate::quorum) fn lose_past(&mut self, effects: &mut Effects) {
        let tables = self.settings.tables.keys();
        let since = tables.map(|table| (table.clone(), ChangeLog::NEVER)).collect();
        self.take_past((Vec::new(), since), effects);
    }

    /// Stores an owner's change log. From now on this node's is not complete for longer than that
    /// one.
    pub(in crate::quorum) fn take_past(
        &mut self,
        (versions, since): ChangeLogPart,
        effects: &mut Effects,
    ) {
        let mut records = Vec::new();
        for (table, since) in since {
            // This node cannot know more than its source.
            if self.kept_since(&table).is_some_and(|own| own < since) {
                records.push(Record::Keeps { table, since: Some(since) });
            }
        }
        let past = versions.into_iter().map(|(key, version)| Record::Past { key, version });
        for record in records.into_iter().chain(past) {
            self.append(record, None, Cause::Stream, OnceDurable::Nothing, effects);
        }
    }
}
