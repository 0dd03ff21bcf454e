//! The acknowledged writes of each item, and which of them are lost.

use std::sync::Arc;

use super::{KnownWrite, Verdict};
use crate::base::{ClientId, EventSeq, RequestId, SortedMap};
use crate::causality::Stamp;
use crate::data::{TableName, TableSchema};
use crate::index;
use crate::protocol::{Action, Answer, Capability, ClientRequest, Message, Note, Pending, Write};
use crate::sim::time::ScheduledStep;
use crate::sim::{Origin, SampleData, World};
use crate::storage::{Held, ItemKey, RingMap, Store, Version};

/// What a run knows of its writes.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct Writes {
    /// By the name of a table in its home region.
    pub(super) tables: SortedMap<TableName, Table>,
    open: Pending<Open>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Table {
    /// By the key of an item in the home region.
    pub items: RingMap<Record>,
    /// The entries that the newest writes have in global indexes, each with the key of its item.
    pub entries: RingMap<ItemKey>,
}

/// The writes of one item.
#[derive(Clone, Debug, Default)]
pub(super) struct Record {
    /// The one with the highest stamp; of writes in several regions, the last one.
    pub newest: Option<Arc<KnownWrite>>,
    /// The last write that has lost against it.
    pub outranked: Option<Arc<KnownWrite>>,
    /// In a table that keeps siblings: all writes that no other one has replaced.
    pub siblings: Vec<Arc<KnownWrite>>,
    /// Higher stamps, under which rounds of consensus have written an older version again.
    pub repeats: Vec<Stamp>,
    /// The number of writes that have no response yet, or have failed and may still take effect.
    pub unsettled: u32,
    /// Whether that number has been more than one since it was zero.
    has_rivals: bool,
    /// Whether a tombstone of the newest write, or of a later one, was dropped or made by the TTL.
    pub may_be_absent: bool,
    /// Whether the newest write was counted as lost.
    is_counted: bool,
}

/// A request without a response.
#[derive(Clone, Debug)]
struct Open {
    key: ItemKey,
    began: EventSeq,
    /// The writes of its item when it began.
    expected: Record,
}

/// Whether a request changes the content of an item. A transaction does so when it unlocks the item.
pub(super) fn changes_content(request: &ClientRequest) -> bool {
    use Write::{Delete, Put, Unlock, Update};
    let Action::Write(write, _) = &request.action else { return false };
    matches!(write, Put(_) | Delete | Update { .. } | Unlock { committed: Some(_), .. })
        && request.client != ClientId::REPLICATION
}

impl Writes {
    pub(super) fn get(&self, key: &ItemKey) -> Option<&Record> {
        self.tables.get(key.table().home())?.items.get(&key.in_region(None))
    }

    fn get_or_default(&mut self, key: &ItemKey) -> &mut Record {
        let key = key.in_region(None);
        self.tables.get_or_default(key.table().clone()).items.entry(key).or_default()
    }

    fn remove_if_empty(&mut self, key: &ItemKey) {
        let is_empty =
            |it: &Record| it.newest.is_none() && it.siblings.is_empty() && it.unsettled == 0;
        if self.get(key).is_some_and(is_empty) {
            let key = key.in_region(None);
            self.tables.get_or_default(key.table().clone()).items.remove(&key);
        }
    }

    pub fn forget(&mut self, table: &TableName) {
        self.tables.remove(table);
    }

    /// Derives the index entries of a table again.
    pub fn follow_indexes(&mut self, schema: &TableSchema) {
        let Some(Table { items, entries }) = self.tables.get_mut(&schema.name) else { return };
        let writes = items.iter().filter_map(|(key, record)| Some((key, record.newest.as_ref()?)));
        let of_write = |(key, write): (&ItemKey, &Arc<KnownWrite>)| {
            Vec::from_iter(
                index::entries(schema, key, &write.version).map(|it| (it.key, key.clone())),
            )
        };
        *entries = writes.flat_map(of_write).collect();
    }

    /// Notes that a write has failed, or was refused. `is_settled`: whether it can never take effect.
    fn end_without_effect(&mut self, key: &ItemKey, is_settled: bool) {
        if is_settled && self.get(key).is_some() {
            let record = self.get_or_default(key);
            record.unsettled = record.unsettled.saturating_sub(1);
            self.remove_if_empty(key);
        }
    }

    /// Returns about how many bytes a copy takes beside an earlier one.
    pub fn weight_beside(&self, earlier: Option<&Self>) -> usize {
        const RECORD: usize = size_of::<(ItemKey, Record, KnownWrite)>();
        let of_table = |(name, table): (&TableName, &Table)| {
            let earlier = earlier.and_then(|it| it.tables.get(name));
            table.items.unshared(earlier.map(|it| &it.items)) * RECORD
                + table.entries.unshared(earlier.map(|it| &it.entries)) * Store::ENTRY_BYTES
        };
        self.tables.iter().map(of_table).sum()
    }
}

impl World {
    /// Notes the requests that are under way when a run begins.
    pub(in crate::sim) fn expect_open_requests(&mut self) {
        let waiting = self.clients.iter().flat_map(|client| client.waiting());
        let waiting = Vec::from_iter(waiting.map(|(id, request)| (id, request.clone())));
        for (id, request) in waiting {
            self.expect(id, &request);
            // The versions of the snapshot may be from writes that overlap with it.
            if let Some(open) = self.writes.open.get_mut(id) {
                open.expected = Record::default();
            }
        }
    }

    /// Notes what a request that begins now has to find.
    pub(in crate::sim) fn expect(&mut self, id: RequestId, request: &ClientRequest) {
        let key = &request.key;
        let is_about_item = !matches!(request.action, Action::Page(_) | Action::Transact(_));
        if is_about_item && self.has_earlier_data() && self.writes.get(key).is_none() {
            self.note_earlier_version(key);
        }
        let expected = match changes_content(request) {
            true => {
                let record = self.writes.get_or_default(key);
                record.has_rivals = record.unsettled > 0;
                record.unsettled += 1;
                record.clone()
            }
            false if is_about_item => self.writes.get(key).cloned().unwrap_or_default(),
            false => Record::default(),
        };
        self.writes.open.insert(id, Open { key: key.clone(), began: self.trace.end(), expected });
    }

    pub(super) fn has_earlier_data(&self) -> bool {
        self.origin != Origin::Fresh || self.initial.data != SampleData::None
    }

    fn note_earlier_version(&mut self, key: &ItemKey) {
        let held = self.machines.stores().filter_map(|store| store.get(key));
        let Some(held) = held.max_by_key(|it| it.stamp()).filter(|it| !it.keeps_siblings()) else {
            return;
        };
        let (key, version) = (key.clone(), held.newest().clone());
        let write =
            KnownWrite { request: None, key, version, known_from: EventSeq(0), has_rival: true };
        let schema = self.tables.get(write.key.table().home());
        let home = write.key.in_region(None);
        let Table { items, entries } = self.writes.tables.get_or_default(home.table().clone());
        items.entry(home).or_default().set_newest(Arc::new(write), entries, schema);
    }

    /// Returns the verdict on a response, and whether a lost write shows in it for the first time.
    pub(in crate::sim) fn judge(
        &mut self,
        id: RequestId,
        request: &ClientRequest,
        answer: &Answer,
    ) -> (Verdict, bool) {
        let Some(Open { began, expected, .. }) = self.writes.open.remove(id) else {
            return (Verdict::Unknown, false);
        };
        let is_write = changes_content(request);
        let verdict = match (&request.action, answer) {
            (_, Answer::Failed(_)) => Verdict::Fresh,
            (Action::Transact(_), _) => Verdict::Unknown,
            (Action::Page(_), _) if request.client.is_service() => Verdict::Unknown,
            (Action::Page(asked), Answer::Page(page)) => {
                self.judge_page(request, asked, page, began)
            }
            _ => match self.judge_item(request, answer, &expected) {
                Verdict::Fresh if !is_write && self.may_lack_origin(&expected) => Verdict::Unknown,
                verdict => verdict,
            },
        };
        let is_new_loss = matches!(&verdict, Verdict::Erased(write) if self.count_loss(write));
        let version = match answer {
            _ if !is_write => return (verdict, is_new_loss),
            Answer::Written { stamp } => Version::new(*stamp, request.action.item().cloned()),
            Answer::Changed { stamp, after, .. } => Version::new(*stamp, after.clone()),
            _ => {
                let is_settled = answer.failure().is_none_or(|it| !it.leaves_write_unknown());
                self.writes.end_without_effect(&request.key, is_settled);
                return (verdict, is_new_loss);
            }
        };
        let version = Version { context: request.context.clone(), ..version };
        match self.acknowledge_write(id, &request.key, version, &expected) {
            Some(outranked) => (outranked, true),
            None => (verdict, is_new_loss),
        }
    }

    /// Whether a newer write of an item may have been lost, or in another region, when the run began.
    fn may_lack_origin(&self, expected: &Record) -> bool {
        self.origin != Origin::Fresh
            && expected.newest.as_ref().is_none_or(|it| it.request.is_none())
    }

    /// Adds an acknowledged write. Returns the verdict on it if it is lost.
    fn acknowledge_write(
        &mut self,
        id: RequestId,
        key: &ItemKey,
        version: Version,
        expected: &Record,
    ) -> Option<Verdict> {
        let is_above =
            |other: &&Arc<KnownWrite>| other.key == *key && other.version.stamp > version.stamp;
        let earlier = expected.newest.as_ref().filter(is_above);
        let winner = earlier.filter(|it| !expected.may_be_absent && self.has_copy(it)).cloned();
        let (known_from, home) = (self.trace.end(), key.in_region(None));
        // Its table may have been deleted meanwhile.
        let Table { items, entries } = self.writes.tables.get_mut(home.table())?;
        let record = items.get_mut(&home)?;
        record.unsettled = record.unsettled.saturating_sub(1);
        let higher = record.newest.as_ref().filter(is_above);
        // The newest write is of the same time, or it is lost already.
        let is_newest = higher.is_none() || winner.is_none() && higher == earlier;
        let has_rival = record.has_rivals;
        let write = Arc::new(KnownWrite {
            request: Some(id),
            key: key.clone(),
            version,
            known_from,
            has_rival,
        });
        if let Some(context) = &write.version.context {
            record.siblings.retain(|it| !context.contains(it.version.dot()));
            record.siblings.push(write);
        } else if let Some(winner) = winner {
            if record.newest.as_ref() == Some(&winner) {
                record.outranked = Some(Arc::clone(&write));
            }
            return Some(Verdict::Outranked { lost: write, winner });
        } else if is_newest {
            record.set_newest(write, entries, self.tables.get(key.table().home()));
        }
        None
    }

    /// Handles a node's note about a version that it drops, expires or writes again.
    pub(in crate::sim) fn notice(&mut self, note: &Note) {
        match *note {
            Note::Proposes { request, ballot, found: Some(found) } => {
                if let Some(key) = self.writes.open.get(request).map(|it| it.key.clone()) {
                    self.note_repeat(&key, ballot, found);
                }
            }
            Note::ProposesAgain { ref key, ballot, found } => self.note_repeat(key, ballot, found),
            Note::Sweeps { ref key, stamp, .. } | Note::GraceEnded { ref key, stamp } => {
                self.note_tombstone(key, stamp, false);
            }
            // Another region may still lack the delete.
            Note::Collected { ref key, stamp } => {
                self.note_tombstone(key, stamp, self.global_table(key.table()).is_none());
            }
            _ => {}
        }
    }

    fn note_repeat(&mut self, key: &ItemKey, ballot: Stamp, found: Stamp) {
        if self.writes.get(key).is_some_and(|record| record.is_old(key, Some(found))) {
            self.writes.get_or_default(key).repeats.push(ballot);
        }
    }

    /// `is_final`: whether no node has anything older than the tombstone.
    fn note_tombstone(&mut self, key: &ItemKey, stamp: Stamp, is_final: bool) {
        if key.is_entry() || self.writes.get(key).is_none_or(|it| it.is_old(key, Some(stamp))) {
            return;
        }
        let record = self.writes.get_or_default(key);
        record.may_be_absent = true;
        record.siblings.retain(|it| !is_final || it.version.stamp > stamp);
        if is_final {
            let (siblings, unsettled) = (std::mem::take(&mut record.siblings), record.unsettled);
            *record = Record { siblings, unsettled, ..Record::default() };
            self.writes.remove_if_empty(key);
        }
    }

    /// Returns the number of acknowledged writes that are lost with a disk which has just been erased.
    pub(in crate::sim) fn count_erased(&mut self) -> u32 {
        let records = self.writes.tables.values().flat_map(|table| table.items.iter());
        let records = records.map(|(_, record)| record).filter(|it| !it.may_be_absent);
        let newest = records.filter_map(|it| it.newest.as_ref().or(it.siblings.last()));
        let erased = newest.filter(|it| it.request.is_some() && !self.has_copy(it)).cloned();
        Vec::from_iter(erased).iter().filter(|write| self.count_loss(write)).count() as u32
    }

    /// Returns whether an erased write was not counted yet.
    fn count_loss(&mut self, write: &KnownWrite) -> bool {
        !std::mem::replace(&mut self.writes.get_or_default(&write.key).is_counted, true)
    }

    /// Whether any node has a write or a newer version, or is about to get one.
    pub(super) fn has_copy(&self, write: &KnownWrite) -> bool {
        let KnownWrite { key, version: own, .. } = write;
        let repeats = self.writes.get(key).map_or(&[][..], |it| &it.repeats);
        let covers = |version: &Version| match own.context {
            Some(_) => Held::of([version.clone()]).is_some_and(|it| it.covers(own.stamp)),
            None => version.stamp >= own.stamp && !repeats.contains(&version.stamp),
        };
        let is_in = |store: &Store| {
            let hints = store.hints().about(key).map(|(_, held)| held);
            let held = store.get(key).into_iter().chain(hints).flat_map(Held::versions);
            held.chain(store.proposals().of(key)).any(covers)
        };
        let carries = |message: &Message| message.body.versions_of(key).iter().any(covers);
        let paused =
            self.faults.paused.keys().flat_map(|node| self.faults.waiting_in_front_of(*node));
        let mut steps = self.agenda.queue().iter().map(|(_, step)| step).chain(paused);
        // With leaders, a log has each acknowledged write, also before any replica has applied it.
        self.has(Capability::Log)
            || self.machines.stores().any(is_in)
            || self
                .machines
                .in_use()
                .flat_map(|it| it.node.appended())
                .any(|record| record.key() == Some(key) && record.version().is_some_and(covers))
            || steps.any(
                |step| matches!(step, ScheduledStep::Arrival { message, .. } if carries(message)),
            )
            || self.queues.iter().flat_map(|it| it.work()).any(|work| carries(&work.message))
            || self.is_in_other_region(write)
    }

    /// Whether another region has the content of a write, or is about to get it.
    fn is_in_other_region(&self, KnownWrite { key, version, .. }: &KnownWrite) -> bool {
        let Some((replication, table)) = self.replication().zip(self.global_table(key.table()))
        else {
            return false;
        };
        let home = key.in_region(None);
        let keys = table.replicas.iter().map(|it| table.key_in(&home, it.region));
        let has_it = |other: ItemKey| {
            other != *key && self.machines.newest_item(&other) == version.item.as_ref()
        };
        replication.writers().any(|(pending, _)| *pending == home) || keys.into_iter().any(has_it)
    }
}

impl Record {
    /// Makes a write the newest one, and gives its index entries the place of those of the one before.
    fn set_newest(
        &mut self,
        write: Arc<KnownWrite>,
        entries: &mut RingMap<ItemKey>,
        schema: Option<&TableSchema>,
    ) {
        let before = self.newest.take();
        let is_same = before.as_ref().is_some_and(|it| it.version.item == write.version.item);
        if let Some(schema) = schema.filter(|it| !it.indexes.is_empty() && !is_same) {
            let key = write.key.in_region(None);
            for old in before.iter().flat_map(|it| index::entries(schema, &key, &it.version)) {
                entries.remove(&old.key);
            }
            index::entries(schema, &key, &write.version)
                .for_each(|it| entries.insert(it.key, key.clone()));
        }
        let Self { unsettled, has_rivals, .. } = *self;
        *self = Self { newest: Some(write), unsettled, has_rivals, ..Self::default() };
    }

    /// Whether a version of the item in some region is older than the newest write, by their stamps.
    pub fn is_old(&self, key: &ItemKey, stamp: Option<Stamp>) -> bool {
        self.newest.as_ref().is_some_and(|newest| {
            let is_repeat = stamp.is_some_and(|it| self.repeats.contains(&it));
            newest.key == *key && (stamp < Some(newest.version.stamp) || is_repeat)
        })
    }
}
