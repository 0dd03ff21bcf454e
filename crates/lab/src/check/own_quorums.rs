//! The promises to requests with their own R or W.
//!
//! A get finds a write if their R and W add up to more than N. For all other checks, a write whose W
//! is lower than the cluster's counts as a failed one, which may or may not take effect.

use super::Checker;
use ringscope_engine::base::RequestId;
use ringscope_engine::causality::Stamp;
use ringscope_engine::protocol::Action;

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
        known.is_write && known.own_quorum.is_some_and(|w| w < self.promises.w)
    }

    /// Whether a read must find the acknowledged writes that have at least the cluster's W.
    pub(super) fn meets_usual_writes(&self, read: RequestId) -> bool {
        match self.known(read).own_quorum {
            Some(r) => self.overlaps(r, self.promises.w),
            None => self.is_strict(),
        }
    }

    /// Returns the writes with their own W that a get must find.
    pub(super) fn own_writes_met_by(&self, read: RequestId) -> impl Iterator<Item = &OwnWrite> {
        let known = self.known(read);
        let r = known.own_quorum.unwrap_or(self.promises.r);
        let earlier = &self.items[usize::from(known.key)].own_writes[..known.before.own_writes];
        earlier.iter().filter(move |write| known.action == Action::Get && self.overlaps(r, write.w))
    }

    fn overlaps(&self, r: u8, w: u8) -> bool {
        let promises = &self.promises;
        // Rebuilds and changes of the ring ask as many nodes as the cluster's R and W require.
        let smallest = promises.r.min(promises.w).min(promises.n / 2 + 1);
        let is_kept = match w < promises.w {
            true => !self.any_disk_lost && !self.any_ring_change,
            false => !self.too_many_lost && (r >= smallest || !self.any_ring_change),
        };
        promises.survives_losses && is_kept && r + w > promises.n
    }
}
