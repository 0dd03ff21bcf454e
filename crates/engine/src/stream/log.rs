//! The changes of one table in the last day.

use std::collections::BTreeMap;
use std::ops::Bound;
use std::sync::Arc;

use rpds::RedBlackTreeMapSync;

use super::{Change, Position, Undecided};
use crate::base::{Date, Duration, Mutation, mutated};
use crate::causality::Stamp;
use crate::data::{Item, OpenShard, Stream, TableSchema};
use crate::storage::{ItemKey, RingMap, Version};

/// Changes stay for an hour after they can no longer be read. So a reader that has fallen behind
/// finds one of them before its iterator expires, and learns that it has missed changes.
const KEPT: Duration = Duration(Stream::RETENTION.0 + 3_600_000_000);
/// A change that is decided later than this after its write is dated by its decision.
const RECENT: Duration = Duration::from_ms(60_000);

/// A position, and a count of the changes that have it too, as those from earlier versions may.
type Place = (Position, u32);

/// The changes of a table. Its stream, and a Kinesis destination, each read a span of them. Copies of a
/// log share them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Log {
    changes: RedBlackTreeMapSync<Place, Change>,
    /// The position after which no change is missing; `None` while the log gets no changes.
    opened: Option<Position>,
    /// The place and the new version of each item's last change since then.
    latest: RingMap<(Place, Version)>,
    pub undecided: BTreeMap<ItemKey, Undecided>,
}

impl Log {
    /// Returns a log with these changes, which are in order.
    pub fn new(changes: Vec<Change>, opened: Option<Position>) -> Self {
        let mut log = Self { opened, ..Self::default() };
        changes.into_iter().for_each(|change| log.push(change));
        log
    }

    pub fn opened(&self) -> Option<Position> {
        self.opened
    }

    /// Begins to take changes. The items may have changed since the last one.
    pub fn open(&mut self) {
        self.opened = self.opened.or(Some(self.end()));
    }

    /// Adds the acknowledged versions that still wait, and takes no more changes.
    pub fn close(&mut self, shard: OpenShard) {
        self.rest(&|_| None).into_iter().for_each(|change| self.add(change, shard));
        (self.opened, self.latest, self.undecided) = Default::default();
    }

    /// Returns the changes after a position.
    pub fn after(&self, position: Position) -> impl Iterator<Item = &Change> {
        let later = (Bound::Excluded((position, u32::MAX)), Bound::Unbounded);
        self.changes.range(later).map(|(_, change)| change)
    }

    pub fn changes(&self) -> impl ExactSizeIterator<Item = &Change> {
        self.changes.values()
    }

    /// Returns about how many bytes a copy keeps at most, without the items.
    pub fn weight(&self) -> usize {
        self.changes.size() * size_of::<Change>()
            + self.latest.len() * size_of::<(ItemKey, Version)>()
    }

    /// Returns the position of the last change.
    pub fn end(&self) -> Position {
        self.changes.last().map(|(_, change)| change.position).unwrap_or_default()
    }

    /// Returns the new version of an item's last change.
    pub fn latest(&self, key: &ItemKey) -> Option<&Version> {
        self.latest.get(key).map(|(_, version)| version)
    }

    /// Returns the undecided versions of an item. `stored` returns its newest version on so many
    /// replicas that no acknowledged write is newer.
    pub fn item(
        &mut self,
        key: &ItemKey,
        stored: impl FnOnce() -> Option<Version>,
    ) -> &mut Undecided {
        self.undecided.entry(key.clone()).or_insert_with(|| {
            let (latest, stored) = (self.latest.get(key).map(|it| &it.1), stored());
            // A later version with the same content was no change.
            let stamp = latest.into_iter().chain(&stored).map(|it| it.stamp).max();
            let item = latest.or(stored.as_ref()).and_then(|it| it.item.clone());
            Undecided::after(stamp.map(|stamp| Version::new(stamp, item)))
        })
    }

    /// Adds the changes of an item that are decided by now.
    /// `is_spread`: whether a majority of the replicas has this as the newest version.
    pub fn decide(
        &mut self,
        key: &ItemKey,
        (schema, date): (&TableSchema, Date),
        is_spread: &dyn Fn(Stamp) -> bool,
    ) {
        let Some(item) = self.undecided.get_mut(key) else { return };
        let decided = item.take_decided(is_spread);
        let changes = changes_from(key, &mut item.last, decided);
        if item.is_empty() {
            self.undecided.remove(key);
        }
        for mut change in changes {
            if schema.captures_only_keys() {
                self.drop_old_image(&mut change, schema);
            }
            self.add(change, schema.open_shard(date));
        }
        self.trim(date);
    }

    /// Leaves only the key of the item that a new change replaces, there and in the change before it.
    /// The present item stays whole: the next version is compared with it, and the replicas share it.
    fn drop_old_image(&mut self, change: &mut Change, schema: &TableSchema) {
        let Some(before) = &mut change.before else { return };
        *before = Arc::new(schema.with_key(Item::new(), change.key.key()).unwrap_or_default());
        let last = self.latest.get(&change.key).and_then(|(place, _)| self.changes.get_mut(place));
        if let Some(after) = last.and_then(|last| last.after.as_mut()) {
            *after = Arc::clone(before);
        }
    }

    /// Returns the changes that are missing if all requests end, and each item stays at this version.
    pub fn rest<'a>(&self, newest: &dyn Fn(&ItemKey) -> Option<&'a Version>) -> Vec<Change> {
        let of_item = |(key, item): (&ItemKey, &Undecided)| {
            changes_from(key, &mut item.last.clone(), item.ending_with(newest(key)))
        };
        self.undecided.iter().flat_map(of_item).collect()
    }

    /// Adds a change after all others. A recent write keeps the position of its stamp if that is
    /// possible, so that a state file with the stamp alone gives it the same sequence number.
    pub fn add(&mut self, change: Change, shard: OpenShard) {
        let own = change.position;
        let is_recent = own.date <= shard.now && shard.now.since(own.date) < RECENT;
        let wanted = if is_recent { own } else { Position::before(shard.now).next() };
        let first = self.end().max(Position::before(shard.since)).next();
        let position =
            if mutated(Mutation::StreamOrderedByStamps) { own } else { wanted.max(first) };
        self.push(Change { position, ..change });
    }

    fn push(&mut self, change: Change) {
        let same = self.changes.last().filter(|(_, last)| last.position == change.position);
        let place = (change.position, same.map_or(0, |((_, count), _)| count + 1));
        if self.opened.is_some_and(|opened| change.position > opened) {
            self.latest.insert(change.key.clone(), (place, change.version()));
        }
        self.changes.insert_mut(place, change);
    }

    /// Drops the changes that no reader needs any longer.
    pub fn trim(&mut self, date: Date) {
        while let Some((&place, old)) = self.changes.first()
            && date.since(old.position.date) > KEPT
        {
            if self.latest.get(&old.key).is_some_and(|(latest, _)| *latest == place) {
                self.latest.remove(&old.key);
            }
            self.changes.remove_mut(&place);
        }
    }
}

/// Returns the changes from `last` through these versions, and sets `last` to the newest one.
fn changes_from(key: &ItemKey, last: &mut Option<Version>, versions: Vec<Version>) -> Vec<Change> {
    let change = |mut version: Version| {
        // A lock changes nothing, also if it is repeated after its transaction has taken effect.
        if version.lock().is_some() {
            version.item = last.as_ref().and_then(|last| last.item.clone());
        }
        let change = Change::new(key, last.as_ref(), &version);
        *last = Some(Version::new(version.stamp, version.item));
        change
    };
    versions.into_iter().filter_map(change).collect()
}
