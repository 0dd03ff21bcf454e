//! Rebuilding a node whose disk was lost.
//!
//! The node stores writes at once. But it votes in no read, and in no round, before it has merged
//! each of its token ranges from so many intact owners that together they have every acknowledged
//! write.
//!
//! How many that are follows from W. An acknowledged write was on W replicas. If at most W − 1 of
//! them have lost their disks, one is left, and any N − W + 1 intact owners include it. If more
//! disks were lost, there may be fewer intact owners. Then the node merges the data of all other
//! owners: no node knows more.
//!
//! The rebuild begins after one request timeout. Until then, a coordinator may count a vote that
//! this node gave before its disk was lost, for a write that has not reached its peers yet.
//!
//! Caveat: this holds for the W in force. Writes that were acknowledged with fewer votes, by their
//! own W or an earlier one, survive fewer losses.

use serde::{Deserialize, Serialize};

use crate::base::{Duration, Mutation, NodeId, SortedMap, VirtualTime, mutated};
use crate::protocol::{Effect, Effects, Note};
use crate::quorum::Node;
use crate::ring::PreferenceLists;

/// The shortest time after which a silent peer is asked again.
const SOONEST: Duration = Duration::from_ms(500);

/// The progress of a rebuild.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) struct Rebuild {
    /// For each owned token range, the owners that it was merged from, and whether their disks were
    /// intact.
    merged: SortedMap<u32, SortedMap<NodeId, bool>>,
    next: VirtualTime,
}

impl Rebuild {
    /// Returns a rebuild of these token ranges, of which nothing is done yet. It begins at `next`.
    fn new(owned: &[u32], next: VirtualTime) -> Self {
        let merged = owned.iter().map(|range| (*range, SortedMap::default())).collect();
        Self { merged, next }
    }

    /// Starts again with all token ranges, because a new topology has changed their owners or their
    /// numbers.
    pub fn begin_anew(&mut self, owned: &[u32]) {
        *self = Self::new(owned, self.next);
    }

    /// Takes into account that all common token ranges were merged from a peer. `intact`: whether
    /// its disk was.
    fn merge(&mut self, peer: NodeId, intact: bool, lists: &PreferenceLists) {
        for (range, merged) in self.merged.iter_mut() {
            if lists.of_range(*range as usize).contains(&peer) {
                *merged.get_or_default(peer) |= intact;
            }
        }
    }

    /// Returns the token ranges that were not merged from enough owners, each with those that it
    /// was merged from.
    fn unmerged<'a>(
        &'a self,
        lists: &'a PreferenceLists,
        w: u8,
    ) -> impl Iterator<Item = (u32, &'a SortedMap<NodeId, bool>)> {
        let all = self.merged.iter().map(|(range, merged)| (*range, merged));
        all.filter(move |(range, merged)| !is_merged(*range, merged, lists, w))
    }

    pub fn next(&self) -> VirtualTime {
        self.next
    }

    /// Whether this can be genuine, on a ring with so many vnodes: a snapshot may be damaged or
    /// forged.
    pub fn is_sound(&self, ranges: u32) -> bool {
        self.merged.keys().all(|range| *range < ranges)
    }

    pub fn peers(&self) -> impl Iterator<Item = NodeId> {
        self.merged.values().flat_map(SortedMap::keys).copied()
    }
}

/// Whether a token range was merged from enough other owners: from N − W + 1 intact ones, or from
/// all of them. If W is 1, only all of them are enough.
fn is_merged(range: u32, merged: &SortedMap<NodeId, bool>, lists: &PreferenceLists, w: u8) -> bool {
    // Owners that were declared dead will never answer.
    let topology = lists.topology();
    let owners = lists.of_range(range as usize).iter();
    let alive = owners.filter(|owner| !topology.is_replaced_as_dead(**owner)).count();
    if mutated(Mutation::RebuiltFromOne) && merged.values().any(|intact| *intact) {
        return true;
    }
    merged.len() >= alive - 1 || has_all_writes(merged, lists.n(), w)
}

/// Whether the intact ones of these owners together have every acknowledged write.
fn has_all_writes(merged: &SortedMap<NodeId, bool>, n: usize, w: u8) -> bool {
    merged.values().filter(|intact| **intact).count() > n.saturating_sub(w.into())
}

impl Node {
    pub(super) fn begin_rebuild(&mut self, effects: &mut Effects) {
        let owned = self.store.owned_ranges();
        // By then, no coordinator counts a vote from before the loss any longer.
        let next = self.time.now + self.settings.timeout;
        effects.note(|| Note::Rebuilding { ranges: owned.len() as u32 });
        self.state.background.rebuild = Some(Rebuild::new(owned, next));
    }

    /// Begins exchanges with all peers whose data is still needed.
    pub(super) fn go_on_rebuilding(&mut self, effects: &mut Effects) {
        let again = self.time.now + self.settings.timeout.max(SOONEST);
        let Some(rebuild) = &mut self.state.background.rebuild else { return };
        rebuild.next = again;
        let mut peers: Vec<NodeId> = Vec::new();
        for (range, merged) in rebuild.unmerged(&self.lists, self.settings.w) {
            let owners = self.lists.of_range(range as usize).iter();
            // A peer whose disk was not intact is asked again, as it may have been rebuilt since.
            let intact = |owner: &NodeId| merged.get(owner).is_some_and(|intact| *intact);
            peers.extend(owners.filter(|owner| !intact(owner) && **owner != self.id));
        }
        peers.sort();
        peers.dedup();
        // One exchange with a peer at a time is enough.
        let exchanges = &self.state.background.exchanges;
        peers.retain(|peer| !exchanges.is_busy_with(*peer, self.time.now));
        for peer in peers {
            self.begin_exchange(peer, effects);
        }
        self.end_rebuild_if_done(effects);
    }

    /// Takes into account that an exchange with a peer has ended.
    pub(super) fn merged_from(&mut self, peer: NodeId, intact: bool, effects: &mut Effects) {
        let Some(rebuild) = &mut self.state.background.rebuild else { return };
        rebuild.merge(peer, intact, &self.lists);
        self.end_rebuild_if_done(effects);
    }

    fn end_rebuild_if_done(&mut self, effects: &mut Effects) {
        let Some(rebuild) = &self.state.background.rebuild else { return };
        if rebuild.unmerged(&self.lists, self.settings.w).next().is_none() {
            let (n, w) = (self.lists.n(), self.settings.w);
            if !rebuild.merged.values().all(|merged| has_all_writes(merged, n, w)) {
                self.lose_past(effects);
            }
            self.state.background.rebuild = None;
            effects.list.push(Effect::Rebuilt);
            effects.note(|| Note::Rebuilt);
            // From now on the node can keep a complete change log again.
            self.keep_changes(None, effects);
        }
    }
}
