//! For how long the replicas of an item differ.

use std::collections::BTreeMap;

use ringscope_engine::base::{NodeId, RequestId, VirtualTime};
use ringscope_engine::causality::Stamp;
use ringscope_engine::protocol::{Cause, Note};
use ringscope_engine::sim::{Event, EventKind, World};
use ringscope_engine::storage::ItemKey;
use ringscope_engine::travel::Histogram;

/// Follows which version of each item every node has.
///
/// ```text
///   replica 1  ──●x=2──────────────────
///   replica 2  ────────●x=2────────────
///   replica 3  ─────────────────●x=2───
///                ├─ differing ──┤
/// ```
#[derive(Default)]
pub(super) struct DifferenceWatch {
    items: BTreeMap<ItemKey, Copies>,
    /// The items that requests without a response are about.
    wanted: BTreeMap<RequestId, ItemKey>,
    /// The items that versions belong to. A replica may get a version from another replica, without
    /// a request that names the item.
    written: BTreeMap<Stamp, ItemKey>,
    pub spans: Histogram,
}

/// The copies of one item.
#[derive(Default)]
struct Copies {
    /// The newest version on each node.
    newest: BTreeMap<NodeId, Stamp>,
    /// Since when the replicas differ.
    since: Option<VirtualTime>,
}

impl DifferenceWatch {
    pub fn observe(&mut self, event: &Event, world: &World) {
        match &event.kind {
            EventKind::Asked { request, client_request } if client_request.action.is_write() => {
                self.wanted.insert(*request, client_request.key.clone());
            }
            // An index entry has the stamp of its item.
            EventKind::Noted { note: Note::Applied { cause: Cause::Index, .. }, .. } => {}
            EventKind::Noted { node, note: Note::Applied { request, stamp, .. } } => {
                self.applied(*node, *request, *stamp, event.at, world);
            }
            EventKind::Noted { note: Note::KeepsHint { request, stamp, .. }, .. } => {
                self.item_of(*request, *stamp);
            }
            EventKind::Wiped { node, .. } => {
                let items = std::mem::take(&mut self.items);
                for (key, mut copies) in items {
                    if copies.newest.remove(node).is_some() {
                        copies.compare(event.at, world.owners(&key), &mut self.spans);
                    }
                    self.items.insert(key, copies);
                }
            }
            _ => {}
        }
    }

    /// Returns the item that a version belongs to, and remembers it.
    fn item_of(&mut self, request: Option<RequestId>, stamp: Stamp) -> Option<ItemKey> {
        if let Some(key) = self.written.get(&stamp) {
            return Some(key.clone());
        }
        let key = self.wanted.get(&request?)?.clone();
        self.written.insert(stamp, key.clone());
        Some(key)
    }

    fn applied(
        &mut self,
        node: NodeId,
        request: Option<RequestId>,
        stamp: Stamp,
        at: VirtualTime,
        world: &World,
    ) {
        let Some(key) = self.item_of(request, stamp) else { return };
        let replicas = world.owners(&key);
        let copies = self.items.entry(key).or_default();
        let newest = copies.newest.entry(node).or_insert(stamp);
        *newest = stamp.max(*newest);
        copies.compare(at, replicas, &mut self.spans);
    }

    /// Number of items whose replicas differ now.
    pub fn differing(&self) -> usize {
        self.items.values().filter(|copies| copies.since.is_some()).count()
    }
}

impl Copies {
    /// Notes whether the replicas differ from now on.
    fn compare(&mut self, now: VirtualTime, replicas: &[NodeId], spans: &mut Histogram) {
        let mut versions = replicas.iter().map(|node| self.newest.get(node));
        let first = versions.next().flatten();
        match (versions.all(|version| version == first), self.since) {
            (false, None) => self.since = Some(now),
            (true, Some(since)) => {
                spans.record(now.since(since));
                self.since = None;
            }
            _ => {}
        }
    }
}
