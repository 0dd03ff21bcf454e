//! Anti-entropy: two owners compare their Merkle trees, and send each other what differs (Dynamo
//! paper, section 4.7).
//!
//! ```text
//!   A, the initiator                             B
//!     roots of all ranges that both own  ─────▶
//!                                        ◀─────  leaves of the trees whose roots differ
//!     all items in the leaves that differ ────▶  stores what is new
//!     stores what is new                 ◀─────  versions that A lacks in these leaves
//! ```
//!
//! B keeps no state between two messages. If one is lost, the next exchange makes up for it.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::base::{Duration, Incarnation, NodeId, SortedMap, VirtualTime};
use crate::causality::HybridTime;
use crate::protocol::{Body, Cause, Effects, MESSAGE_LIFETIME, Note, Sync};
use crate::quorum::Node;
use crate::quorum::replica::OnceDurable;
use crate::storage::{Applied, Held, ItemKey, Record};

/// How long an exchange takes at most, unless a message is very slow or lost.
const USUAL: Duration = Duration::from_ms(2_000);

/// The longest time that an exchange can take: it has four messages.
const LONGEST: Duration = Duration(4 * MESSAGE_LIFETIME.0);

/// An exchange that this node has initiated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Exchange {
    peer: NodeId,
    began: VirtualTime,
    /// How many token ranges both nodes own.
    ranges: u32,
    differing: u32,
    sent: u32,
    received: u32,
    /// Whether the peer's disk is intact. Otherwise the exchange does not count for a rebuild.
    peer_is_whole: bool,
}

/// The exchanges that this node has initiated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) struct Exchanges {
    /// Those that have not ended, by number.
    under_way: SortedMap<u64, Exchange>,
    last_number: u64,
    last_peer: NodeId,
}

impl Exchanges {
    pub fn new(own: NodeId, incarnation: Incarnation) -> Self {
        // The incarnation keeps these numbers apart from those before a restart, whose answers may
        // still be under way.
        let last_number = u64::from(incarnation.0) << 32;
        Self { under_way: SortedMap::default(), last_number, last_peer: own }
    }

    /// Returns a number that this node gives to no other exchange.
    pub fn next_number(&mut self) -> u64 {
        self.last_number += 1;
        self.last_number
    }

    /// Remembers an exchange with a peer, about so many token ranges. Returns its number.
    fn begin(&mut self, peer: NodeId, ranges: u32, now: VirtualTime) -> u64 {
        // No message of these can arrive any longer.
        self.under_way.retain(|_, exchange| now.since(exchange.began) < LONGEST);
        let number = self.next_number();
        let (differing, sent, received, peer_is_whole) = (0, 0, 0, false);
        let state = Exchange { peer, began: now, ranges, differing, sent, received, peer_is_whole };
        self.under_way.insert(number, state);
        number
    }

    /// Returns the exchange with this number, if it is one with this peer.
    fn with(&mut self, peer: NodeId, number: u64) -> Option<&mut Exchange> {
        self.under_way.get_mut(&number).filter(|exchange| exchange.peer == peer)
    }

    /// Whether an exchange with a peer is probably still going on.
    pub fn is_busy_with(&self, peer: NodeId, now: VirtualTime) -> bool {
        let is_recent = |exchange: &Exchange| now.since(exchange.began) < USUAL;
        self.under_way.values().any(|exchange| exchange.peer == peer && is_recent(exchange))
    }

    /// Ends all of them: they refer to token ranges by numbers that have changed.
    pub fn abandon(&mut self) {
        self.under_way = SortedMap::default();
    }

    /// The nodes named here, which a snapshot is checked for.
    pub fn peers(&self) -> impl Iterator<Item = NodeId> {
        self.under_way.values().map(|exchange| exchange.peer).chain([self.last_peer])
    }

    /// Whether this can be genuine: a snapshot may be damaged or forged.
    pub fn is_sound(&self) -> bool {
        self.last_number < u64::MAX / 2
    }
}

impl Node {
    /// Begins an exchange with the next peer in turn that is not suspected, and that owns some of
    /// the same token ranges.
    pub(super) fn exchange_with_next(&mut self, effects: &mut Effects) {
        let nodes = self.lists.ring().node_count() as u16;
        let last = self.state.background.exchanges.last_peer.0;
        let peers = (1..=nodes).map(|step| NodeId((last + step) % nodes));
        let next = peers.into_iter().find(|peer| {
            *peer != self.id && !self.suspects(*peer) && self.store.shares_with(&self.lists, *peer)
        });
        if let Some(peer) = next {
            self.state.background.exchanges.last_peer = peer;
            self.begin_exchange(peer, effects);
        }
    }

    pub(super) fn begin_exchange(&mut self, peer: NodeId, effects: &mut Effects) {
        let roots = self.store.roots(&self.lists, peer);
        let (exchanges, ranges) = (&mut self.state.background.exchanges, roots.len() as u32);
        let exchange = exchanges.begin(peer, ranges, self.time.now);
        // With its disk, a rebuilding node has lost its promises. So it asks for these as well.
        let sync = match self.state.background.rebuild.is_some() {
            true => Sync::Rebuild { exchange, roots },
            false => Sync::Roots { exchange, roots },
        };
        effects.send_background(peer, Body::Sync(sync));
    }

    /// Answers a peer's roots with the leaves of the trees that differ. A peer that is `rebuilding`
    /// also gets this node's promises about items that both own, and their past, if there are any.
    pub(in crate::quorum) fn answer_roots(
        &mut self,
        peer: NodeId,
        exchange: u64,
        roots: &[u64],
        rebuilding: bool,
        effects: &mut Effects,
    ) {
        let trees = self.store.trees_that_differ(&self.lists, peer, roots);
        let (whole, floor) = (self.is_disk_intact(), self.store.floor());
        let is_shared = |key: &ItemKey| self.owners(key).contains(&peer);
        let (promises, past) = match rebuilding {
            true => (self.store.promises(is_shared), self.store.shared_past(is_shared)),
            false => Default::default(),
        };
        let sync = match promises.is_empty() && past.since.is_empty() {
            true => Sync::Leaves { exchange, trees, whole, floor },
            false => {
                let (proposals, past) =
                    (self.store.proposals().only(&is_shared).into(), past.into());
                Sync::Promises { exchange, trees, whole, floor, promises, proposals, past }
            }
        };
        effects.send_background(peer, Body::Sync(sync));
    }

    /// Compares a peer's leaves with this node's, and sends all items in those that differ.
    pub(in crate::quorum) fn compare_leaves(
        &mut self,
        peer: NodeId,
        exchange: u64,
        trees: &[(u32, Vec<u64>)],
        (whole, floor): (bool, HybridTime),
        effects: &mut Effects,
    ) {
        // The exchange may be one from before a restart. Its answer knows nothing of a disk that
        // was lost since, so it must not count for the rebuild.
        if self.state.background.exchanges.with(peer, exchange).is_none() {
            return;
        }
        let leaves = self.store.leaves_that_differ(trees);
        let entries = self.store.entries_in(&leaves);
        let state = self.state.background.exchanges.with(peer, exchange).expect("it was looked at");
        state.differing = leaves.len() as u32;
        state.sent = entries.len() as u32;
        state.peer_is_whole = whole;
        if floor > self.store.floor() {
            // The peer may have collected tombstones that this node has never got. The floor stands
            // for them.
            let record = Record::Floor(floor);
            self.append(record, None, Cause::AntiEntropy, OnceDurable::Nothing, effects);
        }
        if leaves.is_empty() {
            // The trees are equal. But the floor, and promises that came with the leaves, must be
            // durable first.
            self.once_durable(OnceDurable::EndExchange { exchange }, effects);
        } else {
            let sync = Sync::Entries { exchange, leaves, entries };
            effects.send_background(peer, Body::Sync(sync));
        }
    }

    /// Stores what is new among a peer's items, and sends back the versions that the peer lacks.
    pub(in crate::quorum) fn merge_entries(
        &mut self,
        peer: NodeId,
        exchange: u64,
        leaves: &[(u32, u64)],
        entries: Vec<(ItemKey, Held)>,
        effects: &mut Effects,
    ) {
        for (key, held) in &entries {
            self.take_all(None, key, held, Cause::AntiEntropy, OnceDurable::Nothing, effects);
        }
        let mut theirs = BTreeMap::new();
        theirs.extend(entries);
        // The peer's versions get into the store when they are durable. So these are only the
        // versions that this node had before.
        let mut own = self.store.entries_in(leaves);
        own.retain(|(key, held)| {
            let lacks = |theirs: &Held| {
                let mut versions = held.versions().iter();
                versions.any(|version| theirs.outcome_of(version) == Applied::Stored)
            };
            theirs.get(key).is_none_or(lacks)
        });
        let sync = Sync::Missing { exchange, entries: own, whole: self.is_disk_intact() };
        effects.send_background(peer, Body::Sync(sync));
    }

    /// Stores the versions that were missing here. The exchange ends once they are durable.
    pub(in crate::quorum) fn take_missing(
        &mut self,
        peer: NodeId,
        exchange: u64,
        entries: &[(ItemKey, Held)],
        whole: bool,
        effects: &mut Effects,
    ) {
        let Some(state) = self.state.background.exchanges.with(peer, exchange) else { return };
        // The peer may have lost its disk after it sent its leaves.
        state.peer_is_whole &= whole;
        state.received = entries.len() as u32;
        for (key, held) in entries {
            self.take_all(None, key, held, Cause::AntiEntropy, OnceDurable::Nothing, effects);
        }
        self.once_durable(OnceDurable::EndExchange { exchange }, effects);
    }

    /// Ends an exchange, of which everything is durable now.
    pub(in crate::quorum) fn end_exchange(&mut self, exchange: u64, effects: &mut Effects) {
        let Some(state) = self.state.background.exchanges.under_way.remove(&exchange) else {
            return;
        };
        let Exchange { peer, ranges, differing, sent, received, peer_is_whole, .. } = state;
        effects.note(|| Note::Exchanged { peer, ranges, differing, sent, received });
        self.merged_from(peer, peer_is_whole, effects);
    }
}
