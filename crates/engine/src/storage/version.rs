//! Versions of an item, and the set of them that one replica holds.

use std::cmp::Ordering;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::{Ancestor, Origin};
use crate::base::{Date, Mutation, RequestId, mutated};
use crate::causality::{Context, Dot, HybridTime, Stamp};
use crate::consensus::Lineage;
use crate::data::Item;

/// One version of an item: its stamp, and its content. A delete has no content (a tombstone).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Version {
    pub stamp: Stamp,
    pub item: Option<Arc<Item>>,
    /// In a table that keeps siblings: the writes that the writer had seen, which this version
    /// replaces. None in a table where the last writer wins.
    pub context: Option<Arc<Context>>,
    /// The notes of the consensus round or the sweep that wrote this version; none for a plain write.
    pub mark: Option<Arc<RoundMark>>,
}

/// The notes of a consensus round about the version that it writes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoundMark {
    /// Set if a transaction locked or wrote this version.
    pub transaction: Option<TransactionMark>,
    /// In a table that records its changes: what this version was made from.
    pub origin: Option<Origin>,
    /// The version that it was made from, and earlier ones of which too few owners may have a copy;
    /// oldest first.
    pub ancestors: Vec<Ancestor>,
    /// Earlier versions of the same request that have had no effect, though a change log may have
    /// them.
    pub withdrawn: Vec<Stamp>,
    /// The writes that this version includes, its own among them. Change logs do not keep it.
    pub lineage: Option<Lineage<Stamp>>,
    /// In the tombstone of an expired item: the date at which it was deleted.
    pub swept: Option<Date>,
    /// A transaction that has ended without its lock, which a plain write had replaced, and the time
    /// of its commit.
    pub overwritten: Option<(RequestId, HybridTime)>,
    /// Whether the round waits for more votes than others do, because its write has its own W.
    pub has_raised_quorum: bool,
}

/// The part of a transaction in a version.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TransactionMark {
    /// The content is unchanged, and the item is locked: no other write is accepted until this
    /// transaction ends.
    Locked(Lock),
    /// Written by a transaction that was committed at this time.
    Committed(HybridTime),
}

/// The lock of a transaction, named by its request, on one item.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lock {
    pub by: RequestId,
    /// The content after a commit; none if the transaction deletes the item.
    pub after: Option<Arc<Item>>,
}

impl RoundMark {
    /// Returns the mark as a version has it: none if it is empty.
    pub fn stored(self) -> Option<Arc<Self>> {
        (self != Self::default()).then(|| Arc::new(self))
    }
}

impl Version {
    /// A version of a table where the last writer wins.
    pub fn new(stamp: Stamp, item: Option<Arc<Item>>) -> Self {
        Self { stamp, item, context: None, mark: None }
    }

    /// The tombstone of an expired item that is deleted at this date.
    pub fn of_sweep(stamp: Stamp, date: Date) -> Self {
        let mark = RoundMark { swept: Some(date), ..RoundMark::default() };
        Self { mark: mark.stored(), ..Self::new(stamp, None) }
    }

    pub(crate) fn has_raised_quorum(&self) -> bool {
        self.mark.as_ref().is_some_and(|mark| mark.has_raised_quorum)
    }

    /// The date of the deletion, if this is the tombstone of an expired item.
    pub(crate) fn swept(&self) -> Option<Date> {
        self.mark.as_ref()?.swept
    }

    /// The time from which on it counts. The stamp of a sweep's tombstone can be much older.
    pub(crate) fn effective(&self) -> HybridTime {
        self.stamp.time.max(HybridTime::of_clock(self.swept().unwrap_or_default().0))
    }

    /// Returns this version without its ancestors and its lineage, for a change log.
    pub fn without_ancestors(self) -> Self {
        match self.mark {
            None => self,
            Some(_) => (&Ancestor::from(&self)).into(),
        }
    }

    pub fn transaction(&self) -> Option<&TransactionMark> {
        self.mark.as_ref()?.transaction.as_ref()
    }

    pub(crate) fn overwritten(&self) -> Option<(RequestId, HybridTime)> {
        self.mark.as_ref()?.overwritten
    }

    /// The predecessor of this version, if a consensus round has noted it.
    pub fn origin(&self) -> Option<Origin> {
        self.mark.as_ref()?.origin
    }

    /// The versions that this one carries, oldest first.
    pub fn ancestors(&self) -> &[Ancestor] {
        self.mark.as_ref().map_or(&[], |mark| &mark.ancestors)
    }

    pub(crate) fn withdrawn(&self) -> &[Stamp] {
        self.mark.as_ref().map_or(&[], |mark| &mark.withdrawn)
    }

    /// The writes that this version includes; `None` if no round wrote it.
    pub(crate) fn lineage(&self) -> Option<&Lineage<Stamp>> {
        self.mark.as_ref()?.lineage.as_ref()
    }

    pub fn lock(&self) -> Option<&Lock> {
        match self.transaction() {
            Some(TransactionMark::Locked(lock)) => Some(lock),
            _ => None,
        }
    }

    /// The content once the transaction under way, if any, has been committed.
    pub fn content_after_commit(&self) -> &Option<Arc<Item>> {
        self.lock().map_or(&self.item, |lock| &lock.after)
    }

    pub fn is_tombstone(&self) -> bool {
        self.item.is_none()
    }

    pub fn dot(&self) -> Dot {
        self.stamp.dot
    }

    /// The size of the item as DynamoDB counts it; 0 for a tombstone.
    pub fn item_size(&self) -> u64 {
        self.item.as_ref().map_or(0, |item| item.size() as u64)
    }

    /// Whether this version replaces `other`.
    fn replaces(&self, other: &Version) -> bool {
        match (&self.context, &other.context) {
            (Some(seen), Some(_)) if !mutated(Mutation::SiblingsReplaced) => {
                seen.contains(other.dot())
            }
            _ => self.stamp > other.stamp,
        }
    }
}

/// The result of offering a version to a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Applied {
    /// It was new, and is held now.
    Stored,
    /// The replica holds a version that replaces it; nothing changed.
    Superseded,
    /// The replica already held this version.
    Known,
}

/// The versions that one replica holds of one item: the newest one where the last writer wins, else
/// all siblings (versions that no other version replaces). Never empty.
///
/// Replicas that were offered the same versions hold the same ones, in whatever order they arrived.
#[derive(Clone, Debug, Eq, Serialize, Deserialize)]
#[serde(try_from = "Vec<Version>", into = "Vec<Version>")]
pub struct Held(Versions);

/// The share of one item's versions in the counters of a store.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Size {
    pub versions: usize,
    /// 1 if any version is not a tombstone.
    pub items: usize,
    /// Of all versions, as DynamoDB counts them.
    pub bytes: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Versions {
    One(Version),
    /// Two or more, ordered by stamp.
    Siblings(Vec<Version>),
}

impl PartialEq for Held {
    /// Two owners that sweep the same version have the same tombstone, whatever its dates are.
    fn eq(&self, other: &Self) -> bool {
        let is_swept = |held: &Self| held.newest().swept().is_some();
        self.0 == other.0 || is_swept(self) && is_swept(other) && self.stamp() == other.stamp()
    }
}

impl From<Version> for Held {
    fn from(version: Version) -> Self {
        Held(Versions::One(version))
    }
}

impl TryFrom<Vec<Version>> for Held {
    type Error = String;

    fn try_from(versions: Vec<Version>) -> Result<Self, String> {
        Held::of(versions).ok_or_else(|| "an item without a version".to_owned())
    }
}

impl From<Held> for Vec<Version> {
    fn from(held: Held) -> Self {
        match held.0 {
            Versions::One(version) => vec![version],
            Versions::Siblings(versions) => versions,
        }
    }
}

impl Held {
    /// Merges versions into what a replica would hold of them; none if there are none.
    pub fn of(versions: impl IntoIterator<Item = Version>) -> Option<Self> {
        let mut versions = versions.into_iter();
        let mut held = Held::from(versions.next()?);
        for version in versions {
            held.take(version);
        }
        Some(held)
    }

    /// All versions, ordered by stamp.
    pub fn versions(&self) -> &[Version] {
        match &self.0 {
            Versions::One(version) => std::slice::from_ref(version),
            Versions::Siblings(versions) => versions,
        }
    }

    /// The version with the highest stamp.
    pub fn newest(&self) -> &Version {
        match &self.0 {
            Versions::One(version) => version,
            Versions::Siblings(versions) => versions.last().expect("siblings are two or more"),
        }
    }

    /// The highest stamp.
    pub fn stamp(&self) -> Stamp {
        self.newest().stamp
    }

    /// Returns what [`Held::take`] would do with `version`.
    pub fn outcome_of(&self, version: &Version) -> Applied {
        // Where the last writer wins, the stamps alone decide.
        if let Versions::One(held) = &self.0
            && held.context.is_none()
        {
            return match version.stamp.cmp(&held.stamp) {
                Ordering::Less => Applied::Superseded,
                Ordering::Equal => Applied::Known,
                Ordering::Greater => Applied::Stored,
            };
        }
        if self.has(version.dot()) {
            Applied::Known
        } else if self.versions().iter().any(|held| held.replaces(version)) {
            Applied::Superseded
        } else {
            Applied::Stored
        }
    }

    /// Keeps `version` unless a held one replaces it, and drops the versions that it replaces.
    pub fn take(&mut self, version: Version) -> Applied {
        let outcome = self.outcome_of(&version);
        if outcome != Applied::Stored {
            return outcome;
        }
        match &mut self.0 {
            Versions::One(held) if version.replaces(held) => *held = version,
            Versions::One(held) => {
                let mut both = vec![held.clone(), version];
                both.sort_by_key(|it| it.stamp);
                self.0 = Versions::Siblings(both);
            }
            Versions::Siblings(versions) => {
                versions.retain(|held| !version.replaces(held));
                let place = versions.partition_point(|held| held.stamp < version.stamp);
                versions.insert(place, version);
                if versions.len() == 1 {
                    self.0 = Versions::One(versions.remove(0));
                }
            }
        }
        Applied::Stored
    }

    /// Merges the versions of `other` into these.
    pub fn join(&mut self, other: &Held) {
        // Replicas mostly hold the same siblings. Only the others are compared with all of these.
        for version in other.versions() {
            if self.versions().binary_search_by_key(&version.stamp, |held| held.stamp).is_err() {
                self.take(version.clone());
            }
        }
    }

    /// Whether the version with this dot is held.
    pub fn has(&self, dot: Dot) -> bool {
        self.versions().iter().any(|held| held.dot() == dot)
    }

    /// Whether the version with this stamp is held, or one that replaced it.
    pub fn covers(&self, stamp: Stamp) -> bool {
        match self.keeps_siblings() {
            true => self.context().contains(stamp.dot),
            false => self.stamp() >= stamp,
        }
    }

    /// Drops the versions with these dots; returns none if no version is left.
    pub fn without(self, dots: &[Dot]) -> Option<Held> {
        let stays = |version: &Version| !dots.contains(&version.dot());
        match self.0 {
            Versions::One(version) => Some(version).filter(stays).map(Held::from),
            // No sibling replaces another one, so the rest need not be compared again.
            Versions::Siblings(mut versions) => {
                versions.retain(stays);
                match versions.len() {
                    0 | 1 => versions.pop().map(Held::from),
                    _ => Some(Held(Versions::Siblings(versions))),
                }
            }
        }
    }

    /// The versions that are not tombstones, ordered by stamp.
    pub fn live(&self) -> impl Iterator<Item = (&Version, &Arc<Item>)> {
        self.versions().iter().filter_map(|version| Some((version, version.item.as_ref()?)))
    }

    /// The tombstone, if it is the only version and may be collected some day (no transaction locks
    /// it).
    pub fn tombstone(&self) -> Option<&Version> {
        match &self.0 {
            Versions::One(version) if version.is_tombstone() && version.lock().is_none() => {
                Some(version)
            }
            _ => None,
        }
    }

    /// Whether this belongs to a table that keeps siblings.
    pub fn keeps_siblings(&self) -> bool {
        self.newest().context.is_some()
    }

    /// The context of a read of this item: the dots of all its versions, and the writes that their
    /// writers had seen.
    pub fn context(&self) -> Context {
        let mut context = Context::default();
        for version in self.versions() {
            version.context.iter().for_each(|seen| context.join(seen));
            context.insert(version.dot());
        }
        context
    }

    /// Size of all versions in bytes, as DynamoDB counts them.
    pub fn bytes(&self) -> u64 {
        self.versions().iter().map(Version::item_size).sum()
    }

    pub(super) fn size(&self) -> Size {
        Size {
            versions: self.versions().len(),
            items: usize::from(self.live().next().is_some()),
            bytes: self.bytes(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{Incarnation, NodeId};

    fn version(node: u16, counter: u32, context: Option<&str>) -> Version {
        let dot = Dot { node: NodeId(node), incarnation: Incarnation(1), counter };
        let time = HybridTime::of_clock(u64::from(counter));
        let context = context.map(|text| Arc::new(text.parse().unwrap()));
        Version { context, ..Version::new(Stamp { time, dot }, Some(Arc::default())) }
    }

    #[test]
    fn the_last_writer_wins_where_versions_carry_no_context() {
        let mut held = Held::from(version(0, 5, None));
        assert_eq!(held.take(version(1, 4, None)), Applied::Superseded);
        assert_eq!(held.take(version(0, 5, None)), Applied::Known);
        assert_eq!(held.take(version(1, 5, None)), Applied::Stored);
        assert_eq!(held.versions(), [version(1, 5, None)]);
    }

    #[test]
    fn siblings_stay_until_a_write_that_saw_them() {
        let first = version(0, 1, Some("nothing"));
        let (second, third) = (version(1, 1, Some("A1:1")), version(2, 1, Some("A1:1")));
        let mut held = Held::from(first.clone());
        assert_eq!(held.take(second.clone()), Applied::Stored);
        assert_eq!(held.take(third.clone()), Applied::Stored);
        assert_eq!(held.versions(), [second.clone(), third.clone()]);
        assert_eq!(held.take(first), Applied::Superseded);
        assert_eq!(held.context().to_string(), "A1:1,B1:1,C1:1");
        let saw_one = version(0, 2, Some("A1:1,B1:1"));
        assert_eq!(held.take(saw_one.clone()), Applied::Stored);
        assert_eq!(held.versions(), [third, saw_one]);
        let merged = version(0, 3, Some("A1:2,B1:1,C1:1"));
        assert_eq!(held.take(merged.clone()), Applied::Stored);
        assert_eq!(held.versions(), [merged]);
    }

    #[test]
    fn dropping_siblings_leaves_what_the_others_merge_to() {
        let all = [0, 1, 2].map(|node| version(node, 1, Some("nothing")));
        let (held, dots) = (Held::of(all.clone()).unwrap(), all.each_ref().map(Version::dot));
        for dropped in 0..=all.len() {
            assert_eq!(held.clone().without(&dots[..dropped]), Held::of(all[dropped..].to_vec()));
        }
    }

    #[test]
    fn joining_keeps_shared_siblings_and_drops_replaced_ones() {
        let [shared, replaced] = [0, 1].map(|node| version(node, 1, Some("nothing")));
        let newer = version(2, 2, Some("B1:1"));
        let mut held = Held::of([shared.clone(), replaced]).unwrap();
        held.join(&Held::of([shared.clone(), newer.clone()]).unwrap());
        assert_eq!(held.versions(), [shared, newer]);
    }

    #[test]
    fn replicas_agree_whatever_order_versions_come_in() {
        let all = [
            version(0, 1, Some("nothing")),
            version(1, 1, Some("A1:1")),
            version(2, 1, Some("A1:1")),
            version(0, 2, Some("A1:1,B1:1")),
        ];
        let forwards = Held::of(all.clone());
        let backwards = Held::of(all.iter().rev().cloned());
        assert_eq!(forwards, backwards);
    }
}
