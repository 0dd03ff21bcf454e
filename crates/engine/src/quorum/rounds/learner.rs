//! The node as learner: a proposal is stored once it is known to be chosen.
//!
//! ```text
//!   client      proposer A                  owners B, C
//!               accept v ─────────────────▶ v is a proposal
//!               a majority: v is chosen ◀── accepted
//!     ◀──────── reply
//!               chosen v ─────────────────▶ v is stored: reads, indexes and anti-entropy see it
//! ```
//!
//! Reads must not see a proposal, because it can lose against another one. With optimistic locking,
//! both have the same version number. So a client that had read the loser could overwrite the
//! winner.
//!
//! Owners do not acknowledge the message "chosen". An owner that misses it runs a round of its own
//! ([`super::background`]), and reads wait meanwhile ([`super::waiting`]).
//!
//! A chosen proposal is on the disk already, so the owner stores its version without another sync.

use crate::base::RequestId;
use crate::protocol::{Address, Body, Cause, Effects, Note};
use crate::quorum::Node;
use crate::quorum::replica::OnceDurable;
use crate::storage::{ItemKey, Version};

impl Node {
    /// Keeps a proposal whose record is durable.
    pub(in crate::quorum) fn keep_proposal(
        &mut self,
        key: ItemKey,
        version: Version,
        request: Option<RequestId>,
        effects: &mut Effects,
    ) {
        effects.note(|| Note::Accepted { request, stamp: version.stamp });
        effects.propose(&self.store, &key, &version);
        // The tombstone of an expiry sweep has no proposer that would finish its round.
        if self.needs_round_for(&key, &version) {
            self.state.rounds.enqueue(key.clone(), self.time.now);
        }
        self.store.propose(key, version);
        self.state.rounds.look_by(self.time.now + self.settings.timeout);
    }

    /// Tells all owners that a version is chosen.
    pub(super) fn tell_chosen(
        &mut self,
        request: Option<RequestId>,
        key: &ItemKey,
        version: &Version,
        effects: &mut Effects,
    ) {
        let mut is_owner = false;
        for owner in self.lists.write_owners(key.position) {
            let chosen = || Body::Chosen { key: key.clone(), version: version.clone() };
            match request {
                _ if owner == self.id => is_owner = true,
                Some(request) => effects.send(Address::Node(owner), request, chosen()),
                None => effects.send_background(owner, chosen()),
            }
        }
        if is_owner {
            self.store_chosen(request, key, version.clone(), effects);
        }
    }

    /// Stores a chosen version, also if this node has not accepted it.
    pub(in crate::quorum) fn store_chosen(
        &mut self,
        request: Option<RequestId>,
        key: &ItemKey,
        version: Version,
        effects: &mut Effects,
    ) {
        if self.store.proposals().has(key, version.stamp) {
            self.apply_version(key, version, request, Cause::Round, effects);
        } else {
            self.take_all(
                request,
                key,
                &version.into(),
                Cause::Round,
                OnceDurable::Nothing,
                effects,
            );
        }
    }
}
