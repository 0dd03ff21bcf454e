//! The node as coordinator of a write: its stamp, its version, and the acknowledgements.

use std::sync::Arc;

use super::coordinate::VotingStage;
use super::electorate::Electorate;
use crate::base::{Mutation, NodeId, RequestId, invariant, mutated};
use crate::causality::{HybridTime, Stamp};
use crate::protocol::{Answer, ClientRequest, Effects, Note, Timestamps};
use crate::quorum::Node;
use crate::quorum::coordinator::Tally;
use crate::ring::Swap;
use crate::storage::Version;

impl Node {
    /// Returns the version for a write. `highest`: the highest time that a quorum has reported, if
    /// it was asked.
    pub(super) fn new_version(
        &mut self,
        client_request: &ClientRequest,
        highest: HybridTime,
        effects: &mut Effects,
    ) -> Version {
        let item = client_request.action.item().cloned();
        let mut context = client_request.context.clone();
        if mutated(Mutation::ContextIgnored) {
            context = context.map(|_| Arc::default());
        }
        let dot = match &client_request.context {
            Some(_) => self.state.stamps.next_dot_of(self.id, &client_request.key),
            None => self.state.stamps.next_dot(self.id, self.expires),
        };
        let stamp = Stamp { time: self.new_time(client_request, highest), dot };
        // The messages of this step already carry the new reading.
        if self.settings.modes.timestamps == Timestamps::Hlc {
            effects.clock = stamp.time;
        }
        Version { context, ..Version::new(stamp, item) }
    }

    fn new_time(&mut self, client_request: &ClientRequest, highest: HybridTime) -> HybridTime {
        let clock = self.time.clock;
        match self.settings.modes.timestamps {
            Timestamps::Hlc => {
                // The clock may not know of the version that is stored here: a restart resets it,
                // and it ignored all messages before hybrid clocks were chosen. Without this line,
                // the write could be stamped below the version that it replaces, and would be lost.
                let held = self.store.get(&client_request.key).map(|held| held.stamp().time);
                self.state.stamps.clock.observe(held.unwrap_or_default());
                let time = self.state.stamps.clock.tick(clock);
                // Nothing is above the end of time, which a snapshot may contain.
                let is_above = |held| time > held || held.clock_us() == u64::MAX;
                debug_assert!(held.is_none_or(is_above), "a write is older than what it replaces");
                time
            }
            // With R + W > N, the R replicas that reported their stamps overlap the W replicas of
            // each acknowledged write. So the new stamp is above all of them.
            Timestamps::Quorum if client_request.context.is_none() => {
                let step = u64::from(!mutated(Mutation::StampsNotSurpassed));
                HybridTime::of_clock(highest.clock_us().saturating_add(step))
            }
            Timestamps::Wall | Timestamps::Arrival | Timestamps::Quorum => clock,
        }
    }

    /// Counts a replica's answer with the highest stamp that it has.
    pub(in crate::quorum) fn count_stamp(
        &mut self,
        replica: NodeId,
        request: RequestId,
        stamp: Option<Stamp>,
        heard_floor: HybridTime,
        effects: &mut Effects,
    ) {
        let Some(operation) = self.operation_in_time(request) else { return };
        // Otherwise the stamps were enough without this one, and the write has begun.
        let VotingStage::Stamping { tally, highest, floor } = &mut operation.stage else { return };
        let Some((_, vote, reached)) = tally.voted(replica) else { return };
        *highest = (*highest).max(stamp);
        *floor = (*floor).max(heard_floor);
        let (highest, floor) = (*highest, *floor);
        self.note_vote(request, replica, vote, stamp, effects);
        if reached {
            effects.note(|| Note::Surpasses { request, highest });
            // Of a collected tombstone only its time is left, in the floor. An owner that missed
            // the end of the collection still has that tombstone, and would let it win over a lower
            // stamp.
            let highest = highest.map_or(floor, |stamp| stamp.time.max(floor));
            self.begin_write(request, highest, effects);
        }
        // A write that failed at this stage ends here, with the last answer.
        self.forget_if_settled(request, effects);
    }

    /// Begins the second phase of a write, after R replicas have reported their stamps.
    fn begin_write(&mut self, request: RequestId, highest: HybridTime, effects: &mut Effects) {
        let client_request = Arc::clone(&self.operation(request).client_request);
        // Unlike the question for stamps, the write also goes to a pending owner.
        let Electorate { seats, fallbacks, swap } = self.electorate(&client_request, true);
        let asked = client_request.replicas(self.lists.n());
        let needed = self.settings.votes_needed(&client_request, true, asked);
        let version = self.new_version(&client_request, highest, effects);
        if let Some(Swap { leaves, joins }) = swap {
            effects.note(|| Note::InBothLists { request, leaves, joins });
        }
        let operation = self.state.operations.get_mut(request).expect("it was just asked");
        operation.stage =
            VotingStage::Writing { tally: Tally::joint(seats, needed, swap), version };
        operation.fallbacks = fallbacks;
        self.ask_all(request, effects);
    }

    /// Counts a replica's acknowledgement of a write.
    pub(in crate::quorum) fn count_write(
        &mut self,
        replica: NodeId,
        request: RequestId,
        effects: &mut Effects,
    ) {
        let Some(operation) = self.operation_in_time(request) else { return };
        // Otherwise the write has become a round in the meantime.
        let VotingStage::Writing { tally, version } = &mut operation.stage else { return };
        let stamp = version.stamp;
        let Some((_, vote, reached)) = tally.voted(replica) else { return };
        let (have, needed, is_settled) =
            (tally.quorum().have(), tally.quorum().needed(), tally.is_settled());
        effects.note(|| Note::Voted { request, replica, vote, stamp: Some(stamp), have, needed });
        // W replicas have the version on disk. The acknowledgements after this one still matter: an
        // owner that sends none gets a hint.
        if reached {
            effects.note(|| Note::Reached { request, have, needed, stale: Vec::new() });
            invariant!(have >= needed, "{request} succeeds with {have} of {needed} votes");
            self.answer(request, Answer::Written { stamp }, effects);
        }
        if is_settled {
            self.forget_if_settled(request, effects);
        }
    }

    pub(in crate::quorum) fn note_reached(
        &self,
        request: RequestId,
        stale: Vec<NodeId>,
        effects: &mut Effects,
    ) {
        effects.note(|| {
            let (have, needed) = (self.quorum(request).have(), self.quorum(request).needed());
            Note::Reached { request, have, needed, stale }
        });
    }
}
