//! The promises to requests with their own R or W.
//!
//! A get finds a write if their R and W add up to more than N. For all other checks, a write whose W
//! is lower than the cluster's counts as a failed one, which may or may not take effect.

use super::Checker;
use ringscope_engine::base::RequestId;
use ringscope_engine::causality::Stamp;
use ringscope_engine::protocol::Action;
use ringscope_engine::sim::{ClusterConfig, Lookup};

/// An acknowledged write with its own W.
#[derive(Clone, Copy, Debug)]
pub(super) struct OwnWrite {
    pub request: RequestId,
    pub stamp: Stamp,
    w: u8,
}

impl Checker {
    pub(super) fn record_own_write(&mut self, request: RequestId, stamp: Stamp) {
        let known = self.known(request);
        let write = known.own_quorum.map(|w| OwnWrite { request, stamp, w });
        let key = usize::from(known.key);
        self.items[key].own_writes.extend(write);
    }

    pub(super) fn has_lowered_w(&self, request: RequestId) -> bool {
        let known = self.known(request);
        known.is_write && known.own_quorum.is_some_and(|w| w < self.guarantees.config.w)
    }

    /// Whether a read must find the acknowledged writes that have at least the cluster's W.
    pub(super) fn meets_usual_writes(&self, read: RequestId) -> bool {
        let known = self.known(read);
        let ClusterConfig { n, r, w, .. } = self.guarantees.config;
        match known.action {
            Action::Get => self.finds(Lookup::Get(known.own_quorum.unwrap_or(r))),
            _ if !known.in_round => self.finds(Lookup::Consistent),
            _ if self.items[usize::from(known.key)].has_plain_writes => self.finds(Lookup::Round),
            // Each write of the item has the votes of a round.
            _ => self.guarantees.finds(Lookup::Round, w.max(n / 2 + 1)).is_ok(),
        }
    }

    /// Returns the writes with their own W that a get must find.
    pub(super) fn own_writes_met_by(&self, read: RequestId) -> impl Iterator<Item = &OwnWrite> {
        let known = self.known(read);
        let r = known.own_quorum.unwrap_or(self.guarantees.config.r);
        let earlier = &self.items[usize::from(known.key)].own_writes[..known.before.own_writes];
        earlier.iter().filter(move |write| {
            known.action == Action::Get && self.guarantees.finds(Lookup::Get(r), write.w).is_ok()
        })
    }
}
