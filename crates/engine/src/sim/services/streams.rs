//! The way of versions and responses to the [streams](crate::stream) of their tables.

use std::cmp::Reverse;
use std::sync::Arc;

use crate::base::{ClientId, Date, Duration, Error, NodeId, RequestId, Result, SortedMap};
use crate::causality::Stamp;
use crate::data::{OpenShard, Stream, TableName, TableSchema};
use crate::partition::Directory;
use crate::protocol::{
    Action, Answer, Capability, ClientRequest, Modes, Page, Stored, Tables, Timestamps, Write,
};
use crate::ring::PreferenceLists;
use crate::sim::machines::Machines;
use crate::sim::snapshot::empty_stamp;
use crate::sim::{ClusterConfig, World};
use crate::storage::{Held, ItemKey, Store, Version, retain_history};
use crate::stream::{Change, Log, Position, Undecided, changes_between};

/// A node that is storing versions of an item, and the one that counts as its newest.
type Storing<'a> = Option<(NodeId, Option<&'a Version>)>;

/// Reads.
impl World {
    /// Returns the recent changes of a table that has a stream or a Kinesis destination.
    pub fn changes_of(&self, table: &TableName) -> Option<&Log> {
        self.streams.get(table)
    }

    /// Returns those of the replica table that serves a client, if the table is a global one.
    pub fn changes_for(&self, client: ClientId, table: &TableName) -> Option<&Log> {
        match self.global_table(table) {
            Some(global) => {
                self.changes_of(&global.name_in(table, global.serving(client.region())))
            }
            None => self.changes_of(table),
        }
    }

    /// Returns the time up to which changes are settled: no write that is still to be acknowledged
    /// is stamped up to it. That holds for future writes too, unless a clock is set back.
    pub fn settled(&self) -> Date {
        let oldest = self.clients.iter().filter_map(|client| client.oldest_write(None)).min();
        let behind = |node: &NodeId| self.faults.clock(*node).ahead(self.now).0.min(0);
        let slowest = match self.config.modes.has_one_clock() {
            true => 0,
            false => self.lists.members().iter().map(behind).min().unwrap_or_default(),
        };
        let entered = oldest.map_or(self.date(), |began| self.calendar.date_at(began)).0;
        Date(entered.saturating_sub(slowest.unsigned_abs() + 1))
    }

    /// Answers a request for the history of a table whose replicas keep no old versions.
    pub(in crate::sim) fn history_from_stream(&self, request: &ClientRequest) -> Option<Answer> {
        let Action::Page(page) = &request.action else { return None };
        let since = Date(page.freshness.span()?.start().clock_us());
        let schema = self.tables.get(&page.source).filter(|it| it.versions_since().is_none())?;
        let log = self.streams.get(&schema.name)?;
        let mut changes: Vec<&Change> = log.after(Position::before(since)).collect();
        changes.sort_by(|one, other| (&one.key, one.position).cmp(&(&other.key, other.position)));
        let mut page = Page::default();
        for of_item in changes.chunk_by(|one, next| one.key == next.key) {
            let Change { key, before, .. } = of_item[0];
            let first = before.is_some().then_some((before, empty_stamp()));
            for (item, stamp) in
                first.into_iter().chain(of_item.iter().map(|it| (&it.after, it.stamp)))
            {
                page.items.push((key.clone(), item.clone().unwrap_or_default()));
                page.stamps.push(stamp);
            }
        }
        Some(Answer::Page(Arc::new(page)))
    }
}

/// The beginning and the end of streams.
impl World {
    /// Sets the times of a stream that is switched on or off now.
    pub(in crate::sim) fn begin_or_end(&self, stream: &mut Stream, table: &TableName) {
        let last = self.streams.get(table).map(|log| log.end().date);
        match &mut stream.until {
            Some(until) => *until = self.date().max(last.unwrap_or_default()),
            None => {
                let next = last.map(|last| last + Duration(1)).unwrap_or_default();
                (stream.created, stream.since) = (self.date(), self.date().max(next));
                stream.label = self.next_stream_label(table);
            }
        }
    }

    /// Returns the label of a stream that begins now. Labels show milliseconds, and those of one table
    /// differ.
    pub fn next_stream_label(&self, table: &TableName) -> Date {
        let closed = self.archive.streams().iter().filter(|closed| closed.schema.name == *table);
        let latest = self.tables.get(table).and_then(|schema| schema.stream(self.date()));
        let taken = closed.map(|closed| closed.stream).chain(latest);
        taken.map(|it| Date((it.label.0 / 1_000 + 1) * 1_000)).fold(self.date(), Date::max)
    }

    /// Opens, closes or drops the log of a table whose schema has changed.
    pub(in crate::sim) fn follow_schema(&mut self, table: &TableName) {
        let schema = self.tables.get(table);
        if let Some(schema) = schema.filter(|schema| schema.is_captured()) {
            if !self.streams.contains_key(table) {
                self.streams.insert(table.clone(), self.first_log(schema));
            }
            self.streams.get_mut(table).into_iter().for_each(Log::open);
        } else if let Some(until) = schema.and_then(|schema| schema.stream(self.date())?.until) {
            self.streams
                .get_or_default(table.clone())
                .close(OpenShard { since: until, now: until });
        } else {
            self.streams.remove(table);
        }
    }

    /// Returns the log with which a table begins. Before version 0.4, the changes that a Kinesis
    /// destination still lacked were only among the old versions of the replicas.
    fn first_log(&self, schema: &TableSchema) -> Log {
        if !schema.settings.is_captured || schema.versions_since().is_none() {
            return Log::default();
        }
        let versions =
            self.machines.versions_of(&schema.name).into_iter().flat_map(|(key, versions)| {
                versions.into_values().map(move |version| (key.clone(), version))
            });
        let mut versions: Vec<(ItemKey, Version)> = versions.collect();
        retain_history(&mut versions, |(key, version)| (key, version));
        let mut changes = changes_between(&versions, schema.expiry.as_ref());
        changes.retain(|change| change.position.date <= self.date());
        Log::new(changes, None)
    }

    /// Drops old changes, also of tables that get no writes.
    pub(in crate::sim) fn trim_streams(&mut self) {
        let date = self.date();
        self.streams.iter_mut().for_each(|(_, log)| log.trim(date));
    }

    /// Refuses `timestamps=quorum` while a table has a stream.
    pub(in crate::sim) fn check_streams_with(&self, modes: &Modes) -> Result<()> {
        let mut tables = self.tables.values();
        let is_on = |stream: Stream| stream.is_on();
        let streamed = tables.find(|schema| schema.stream(self.date()).is_some_and(is_on));
        match streamed.filter(|_| modes.timestamps == Timestamps::Quorum) {
            None => Ok(()),
            Some(schema) => Err(Error::refused(format!(
                "with timestamps=quorum, versions have no times, but the stream of table {} is \
                 ordered by them: disable the stream first",
                schema.name
            ))),
        }
    }
}

/// The streams at work: they get requests, responses and stored versions, and change only themselves.
pub(in crate::sim) struct Streams<'w> {
    logs: &'w mut SortedMap<TableName, Log>,
    replicas: Replicas<'w>,
    tables: &'w Tables,
    date: Date,
    next_request: RequestId,
}

/// The replicas of items, from which streams learn that a version is decided.
#[derive(Clone, Copy)]
struct Replicas<'w> {
    machines: &'w Machines,
    directory: &'w Directory,
    lists: &'w PreferenceLists,
    config: &'w ClusterConfig,
}

impl<'w> Streams<'w> {
    pub fn of(world: &'w mut World) -> Self {
        let (date, next_request) = (world.date(), world.next_request);
        let World { streams: logs, tables, machines, directory, lists, config, .. } = world;
        let replicas = Replicas { machines, directory, lists, config };
        Self { logs, replicas, tables, date, next_request }
    }

    pub fn on_request(&mut self, id: RequestId, request: &ClientRequest) {
        if self.is_followed(request) {
            self.update(&request.key, None, &mut |item| item.begin(id));
        }
    }

    pub fn on_response(&mut self, id: RequestId, request: &ClientRequest, answer: &Answer) {
        if !self.is_followed(request) {
            return;
        }
        let next = self.next_request;
        let is_current = matches!(answer, Answer::Written { stamp } if self.replicas.is_spread(&request.key, *stamp, None));
        self.update(&request.key, None, &mut |item| {
            item.end(id);
            let (
                Action::Write(write, _),
                Answer::Written { stamp } | Answer::Changed { stamp, .. },
            ) = (&request.action, answer)
            else {
                return;
            };
            if is_current {
                item.forget_tombstone(*stamp);
            }
            // With a sloppy quorum, only fallbacks may have it so far.
            if write.replaces_whole_item() {
                item.store(Version::new(*stamp, write.item().cloned()), next);
            }
            item.acknowledge(*stamp, next);
            match write {
                Write::Confirm { .. } => item.confirm(*stamp),
                Write::Unlock { by, committed } => item.unlock(*by, *committed, *stamp),
                _ => {}
            }
        });
    }

    pub fn on_version(&mut self, node: NodeId, stored: &Stored) {
        let Stored { key, version, .. } = stored;
        let (next, is_committed) =
            (self.next_request, self.replicas.config.modes.has(Capability::Log));
        // An old tombstone can return after it was collected, and its changes were trimmed.
        let age = self.date.since(Date(version.stamp.time.clock_us()));
        let ancestors = if age < Stream::RETENTION { version.ancestors() } else { &[] };
        self.update(key, Some((node, stored)), &mut |item| {
            ancestors.iter().for_each(|ancestor| item.store(ancestor.into(), next));
            item.store(version.clone().without_ancestors(), next);
            if is_committed {
                item.acknowledge(version.stamp, next);
            }
        });
    }

    /// Whether a request can store a version that is not decided.
    fn is_followed(&self, request: &ClientRequest) -> bool {
        matches!(request.action, Action::Write(..) | Action::GetConsistent)
            && self.replicas.config.modes.has(Capability::Quorums)
    }

    /// Changes the undecided versions of an item, and adds the decided ones to its table's log.
    /// `storing`: a node that has just stored a version. It may have stored later ones with it.
    fn update(
        &mut self,
        key: &ItemKey,
        storing: Option<(NodeId, &Stored)>,
        update: &mut dyn FnMut(&mut Undecided),
    ) {
        let log = self.logs.get_mut(key.table()).filter(|log| log.opened().is_some());
        let Some((log, schema)) = log.zip(self.tables.get(key.table())) else { return };
        let before = storing.map(|(node, stored)| (node, stored.replaced.as_ref()));
        let after = storing
            .filter(|(_, it)| !it.is_proposal)
            .map(|(node, stored)| (node, Some(&stored.version)));
        update(log.item(key, || self.replicas.last_acknowledged(key, before)));
        let is_spread = |stamp| self.replicas.is_spread(key, stamp, after);
        log.decide(key, (schema, self.date), &is_spread);
    }
}

impl Replicas<'_> {
    fn owners(&self, key: &ItemKey) -> &[NodeId] {
        self.directory.owners(self.lists, key)
    }

    /// Whether this is the newest version of an item on a majority of its replicas.
    fn is_spread(&self, key: &ItemKey, stamp: Stamp, storing: Storing) -> bool {
        let copies = self
            .versions(key, storing, |store, key| store.get(key).map(Held::newest))
            .filter(|it| it.stamp == stamp);
        copies.count() > self.owners(key).len() / 2
    }

    /// Returns a version of each replica that has one.
    fn versions<'a>(
        &'a self,
        key: &'a ItemKey,
        storing: Storing<'a>,
        of: fn(&'a Store, &ItemKey) -> Option<&'a Version>,
    ) -> impl Iterator<Item = &'a Version> {
        self.owners(key).iter().filter_map(move |node| match storing {
            Some((storing, version)) if storing == *node => version,
            _ => of(self.machines[node.index()].store(), key),
        })
    }

    /// Returns the newest version of an item that may have been acknowledged: so many replicas have
    /// it, or a newer one.
    fn last_acknowledged(&self, key: &ItemKey, storing: Storing) -> Option<Version> {
        let owners = self.owners(key);
        let mut versions: Vec<&Version> = self.versions(key, storing, Store::highest).collect();
        versions.sort_by_key(|it| Reverse(it.stamp));
        let lost = owners.iter().filter(|node| !self.machines[node.index()].log.is_whole()).count();
        let others = match self.config.modes.has(Capability::Log) {
            true => 0,
            false => usize::from(self.config.w - 1).min(owners.len() / 2).saturating_sub(lost),
        };
        versions.get(others).copied().cloned()
    }
}
