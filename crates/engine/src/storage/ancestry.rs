//! The predecessors of versions, in tables that record their changes.
//!
//! An update makes a version from the one that its round of consensus finds. The two are a change:
//! what a stream shows as old and new image. So the new version names the one that it was made
//! from, and carries it. Wherever it is stored, the change log has both.
//!
//! ```text
//!   A   v1 ◀── v2                 v2 failed: only A has accepted it
//!   B   v1 ◀───────── v3 ◀── v4   the round of v3 did not ask A
//!
//!   history of the item: v4 ◀── v3 ◀── v1. It never had the content of v2.
//! ```
//!
//! The history begins with the newest version, and goes on with the one that this was made from. If
//! an update found no item, that is the delete before it, or the beginning. A plain write notes no
//! origin: it replaces the version with the next lower stamp, unless a later one has withdrawn that.
//!
//! A *repetition* has the content of its origin: a read proposes one. Below a plain write it may
//! never have been chosen. So it gives way to a plain write that it passes over, which may have been
//! acknowledged.
//!
//! Must not depend on: which owners have a version, which versions are chosen.

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::version::RoundMark;
use super::{ItemKey, TransactionMark, Version};
use crate::base::{Date, Mutation, RequestId, mutated};
use crate::causality::{HybridTime, Stamp};
use crate::data::Item;

/// The predecessor of a version that a round of consensus has made.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Origin {
    /// There was no such item. Its tombstone may have been collected.
    Nothing,
    Version(Stamp),
}

/// A version from which another one was made, directly or through others.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ancestor {
    pub stamp: Stamp,
    pub item: Option<Arc<Item>>,
    pub transaction: Option<TransactionMark>,
    pub origin: Option<Origin>,
    pub withdrawn: Vec<Stamp>,
    pub swept: Option<Date>,
    pub overwritten: Option<(RequestId, HybridTime)>,
}

impl From<&Version> for Ancestor {
    fn from(version: &Version) -> Self {
        Self {
            stamp: version.stamp,
            item: version.item.clone(),
            transaction: version.transaction().cloned(),
            origin: version.origin(),
            withdrawn: version.withdrawn().to_vec(),
            swept: version.swept(),
            overwritten: version.overwritten(),
        }
    }
}

impl From<&Ancestor> for Version {
    fn from(ancestor: &Ancestor) -> Self {
        let Ancestor { stamp, item, transaction, origin, withdrawn, swept, overwritten } =
            ancestor.clone();
        let mark = RoundMark {
            transaction,
            origin,
            withdrawn,
            swept,
            overwritten,
            ..RoundMark::default()
        };
        Self { mark: mark.stored(), ..Self::new(stamp, item) }
    }
}

/// Drops the versions that are not part of their item's history. `versions`: by item, and those of
/// an item oldest first.
pub fn retain_history<T>(versions: &mut Vec<T>, parts: impl Fn(&T) -> (&ItemKey, &Version)) {
    let mut is_part = vec![false; versions.len()];
    let mut first = 0;
    for of_item in versions.chunk_by(|a, b| parts(a).0 == parts(b).0) {
        let of_item: Vec<&Version> = of_item.iter().map(|it| parts(it).1).collect();
        for place in history(&of_item) {
            is_part[first + place] = true;
        }
        first += of_item.len();
    }
    let mut is_part = is_part.into_iter();
    versions.retain(|_| is_part.next().unwrap_or_default());
}

/// Drops the versions of an item that have had no effect: proposals that are not part of its history,
/// versions that their own request has withdrawn, and all that were made from these. `versions`:
/// oldest first.
pub(crate) fn drop_ineffective(versions: &mut Vec<&Version>) {
    if versions.iter().all(|it| it.origin().is_none()) || mutated(Mutation::RefusedWriteRestored) {
        return;
    }
    let mut history = history(versions);
    let named = history.iter().flat_map(|place| versions[*place].withdrawn());
    let mut withdrawn: BTreeSet<Stamp> = named.copied().collect();
    let mut places = 0..;
    versions.retain(|version| {
        let place = places.next();
        let is_part = history.pop_if(|oldest| Some(*oldest) == place).is_some();
        let is_withdrawn = is_withdrawn(version, &withdrawn);
        withdrawn.extend(is_withdrawn.then_some(version.stamp));
        // A plain write can have been acknowledged, although a round has missed it.
        !is_withdrawn && (is_part || version.origin().is_none())
    });
}

/// Returns the places of the versions that form the history, newest first. `versions`: those of one
/// item, oldest first.
fn history(versions: &[&Version]) -> Vec<usize> {
    let mut places: Vec<usize> = Vec::new();
    let mut withdrawn: BTreeSet<Stamp> = BTreeSet::new();
    // The length of the history down to its last plain write, while only repetitions follow that.
    let mut certain: Option<usize> = None;
    for (place, version) in versions.iter().enumerate().rev() {
        if is_withdrawn(version, &withdrawn) {
            continue;
        }
        let is_plain = version.origin().is_none();
        if places.last().is_some_and(|newer| passes_over(versions[*newer], version)) {
            let Some(length) = certain.filter(|_| is_plain) else { continue };
            places.truncate(length);
        }
        places.push(place);
        withdrawn.extend(version.withdrawn());
        certain = match is_plain {
            true => Some(places.len()),
            false => {
                certain.filter(|_| is_repetition(versions, place) && !is_swept(versions, place))
            }
        };
    }
    places
}

/// Whether a version was withdrawn, or made from one that was. Neither can have been chosen.
fn is_withdrawn(version: &Version, withdrawn: &BTreeSet<Stamp>) -> bool {
    withdrawn.contains(&version.stamp)
        || matches!(version.origin(), Some(Origin::Version(it)) if withdrawn.contains(&it))
}

/// Whether `newer` was made from something that came before `older`.
fn passes_over(newer: &Version, older: &Version) -> bool {
    match newer.origin() {
        Some(Origin::Version(stamp)) => older.stamp > stamp,
        Some(Origin::Nothing) => !older.is_tombstone(),
        None => false,
    }
}

/// Whether the version at this place has the content of its origin.
fn is_repetition(versions: &[&Version], place: usize) -> bool {
    let version = versions[place];
    let Some(Origin::Version(stamp)) = version.origin() else { return false };
    versions[..place].iter().rfind(|it| it.stamp <= stamp).is_some_and(|it| {
        it.stamp == stamp && it.item == version.item && it.transaction() == version.transaction()
    })
}

/// Whether a sweep has deleted the version at this place. Its tombstone has the time of that
/// version, and depends on it.
fn is_swept(versions: &[&Version], place: usize) -> bool {
    let time = versions[place].stamp.time;
    versions.get(place + 1).is_some_and(|newer| newer.is_tombstone() && newer.stamp.time == time)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::data::{Key, TableName};
    use crate::storage::{Record, Store};

    /// A version that was made from the one at `from`; 0: from nothing; `None`: a plain write.
    fn version(at: u64, from: Option<u64>) -> Version {
        let origin = from.map(|from| match from {
            0 => Origin::Nothing,
            from => Origin::Version(Stamp::at(from)),
        });
        let mark = RoundMark { origin, ..RoundMark::default() };
        Version { mark: mark.stored(), ..Version::new(Stamp::at(at), Some(Arc::default())) }
    }

    fn key(name: &str) -> ItemKey {
        ItemKey::new(TableName::new("Tab").expect("letters"), Key::from_text(name).expect("short"))
    }

    #[test]
    fn a_history_leaves_out_what_no_later_version_was_made_from() {
        let (a, b, c) = (key("a"), key("b"), key("c"));
        let mut versions = vec![
            (&a, version(1, None)),
            (&a, version(2, Some(1))),
            (&a, version(3, Some(1))),
            (&a, version(4, Some(3))),
            // A plain write replaces whatever was there.
            (&b, version(1, None)),
            (&b, version(2, None)),
            (&b, version(5, Some(2))),
            (&b, version(6, None)),
            (&c, version(1, Some(0))),
            (&c, Version::new(Stamp::at(2), None)),
            (&c, version(3, Some(0))),
            (&c, version(4, Some(0))),
        ];
        retain_history(&mut versions, |(key, version)| (key, version));
        let left = |of| {
            let of_it = versions.iter().filter(move |(key, _)| *key == of);
            of_it.map(|(_, it)| it.stamp.time.clock_us()).collect::<Vec<_>>()
        };
        assert_eq!(
            [left(&a), left(&b), left(&c)],
            [vec![1, 3, 4], vec![1, 2, 5, 6], vec![1, 2, 4]]
        );
    }

    #[test]
    fn a_plain_write_does_not_follow_a_withdrawn_version() {
        let mut last = version(5, Some(4));
        Arc::make_mut(last.mark.as_mut().unwrap()).withdrawn.push(Stamp::at(2));
        let all =
            [version(1, None), version(2, Some(1)), version(3, Some(2)), version(4, None), last];
        let a = key("a");
        let mut versions: Vec<_> = all.iter().map(|version| (&a, version)).collect();
        retain_history(&mut versions, |(key, version)| (key, version));
        let left: Vec<u64> = versions.iter().map(|(_, it)| it.stamp.time.clock_us()).collect();
        assert_eq!(left, [1, 4, 5]);
    }

    #[test]
    fn a_repetition_below_a_plain_write_hides_no_other_plain_write() {
        let history = |above: &[Version]| {
            let (a, below) = (key("a"), [version(1, None), version(2, None)]);
            let mut versions: Vec<_> = below.iter().chain(above).map(|it| (&a, it)).collect();
            retain_history(&mut versions, |(key, version)| (key, version));
            versions.iter().map(|(_, it)| it.stamp.time.clock_us()).collect::<Vec<_>>()
        };
        assert_eq!(history(&[version(3, Some(1)), version(5, None)]), [1, 2, 5]);
        assert_eq!(
            history(&[version(3, Some(1)), version(4, Some(3)), version(5, None)]),
            [1, 2, 5]
        );
        assert_eq!(history(&[version(3, Some(2)), version(5, None)]), [1, 2, 3, 5]);
        assert_eq!(history(&[version(3, Some(1))]), [1, 3], "no plain write is above it");
        let delete = Version { item: None, ..version(3, Some(1)) };
        assert_eq!(history(&[delete, version(5, None)]), [1, 3, 5], "a change keeps its old image");
        let sweep = Stamp { dot: Stamp::at(4).dot, ..Stamp::at(3) };
        assert_eq!(history(&[version(3, Some(1)), Version::new(sweep, None)]), [1, 3, 3]);
    }

    #[test]
    fn the_change_log_gets_what_a_version_was_made_from() {
        let mut store = Store::default();
        let (key, since) = (key("a"), Some(HybridTime::default()));
        store.replay(&Record::Keeps { table: key.table().clone(), since });
        store.replay(&Record::Own { key: key.clone(), version: version(1, None) });
        let ancestors: Vec<Ancestor> =
            [version(2, Some(1)), version(3, Some(2))].iter().map(Ancestor::from).collect();
        let origin = Some(Origin::Version(Stamp::at(3)));
        let mark = RoundMark { origin, ancestors, ..RoundMark::default() }.stored();
        let newest = Version { mark, ..Version::new(Stamp::at(4), None) };
        for _ in 0..2 {
            store.replay(&Record::Own { key: key.clone(), version: newest.clone() });
            let logged = [version(1, None), version(2, Some(1)), version(3, Some(2))];
            assert_eq!(store.changes().of(&key), logged);
        }
    }
}
