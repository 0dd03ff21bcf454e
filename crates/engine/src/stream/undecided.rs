//! The versions of one item that replicas have stored, and of which the stream has no change yet.

use serde::{Deserialize, Serialize};

use super::change::sweeps;
use crate::base::{Mutation, RequestId, mutated};
use crate::causality::Stamp;
use crate::storage::{Origin, TransactionMark, Version};

/// An item with requests in progress, or with versions that are not decided.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Undecided {
    /// The last decided version.
    pub(super) last: Option<Version>,
    /// The versions above it, oldest first.
    candidates: Vec<Candidate>,
    /// The requests in progress that can store a version, oldest first.
    requests: Vec<RequestId>,
    /// The locks that transactions have confirmed, and not removed yet.
    confirmed: Vec<Version>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Candidate {
    version: Version,
    is_acknowledged: bool,
    /// It waits for the requests before this one.
    waits_for: RequestId,
}

impl Undecided {
    pub(super) fn after(last: Option<Version>) -> Self {
        Self { last, ..Self::default() }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.candidates.is_empty() && self.requests.is_empty() && self.confirmed.is_empty()
    }

    pub fn begin(&mut self, request: RequestId) {
        self.requests.push(request);
    }

    pub fn end(&mut self, request: RequestId) {
        self.requests.retain(|other| *other != request);
    }

    /// Notes that the replicas have no tombstone any longer. A slow clock can then write below it.
    pub fn forget_tombstone(&mut self, below: Stamp) {
        self.last.take_if(|last| last.is_tombstone() && last.stamp > below);
    }

    /// Notes that a replica has stored a version. `next`: the number of the next request.
    pub fn store(&mut self, version: Version, next: RequestId) {
        if self.last.as_ref().is_some_and(|last| last.stamp >= version.stamp) {
            return;
        }
        match self.place_of(version.stamp) {
            Ok(at) if self.candidates[at].is_acknowledged => {}
            Ok(at) => self.candidates[at].waits_for = next,
            Err(at) => {
                let new = Candidate { version, is_acknowledged: false, waits_for: next };
                self.candidates.insert(at, new);
            }
        }
    }

    /// Notes that the write of a stored version has succeeded.
    pub fn acknowledge(&mut self, stamp: Stamp, next: RequestId) {
        if let Ok(at) = self.place_of(stamp) {
            let candidate = &mut self.candidates[at];
            (candidate.is_acknowledged, candidate.waits_for) = (true, next);
        }
    }

    /// Notes that a transaction has confirmed its lock, by the version with this stamp.
    pub fn confirm(&mut self, stamp: Stamp) {
        self.confirmed
            .extend(self.place_of(stamp).ok().map(|at| self.candidates[at].version.clone()));
    }

    /// Notes that a transaction has ended, by the version with this stamp.
    ///
    /// A plain write that replaces a confirmed lock counts as later than the transaction. No replica
    /// then stores the transaction's version, so it takes the place of the lock here.
    pub fn unlock(&mut self, by: RequestId, committed: Option<Stamp>, stamp: Stamp) {
        let locked =
            self.confirmed.extract_if(.., |it| it.lock().is_some_and(|lock| lock.by == by)).last();
        let mark =
            self.place_of(stamp).ok().and_then(|at| self.candidates[at].version.transaction());
        if let Some((locked, committed)) = locked.zip(committed)
            && mark != Some(&TransactionMark::Committed(committed.time))
            && !mutated(Mutation::StreamLacksOverwritten)
            && let Ok(at) = self.place_of(locked.stamp)
        {
            let version = &mut self.candidates[at].version;
            version.item = locked.content_after_commit().clone();
            version.mark = None;
        }
    }

    fn place_of(&self, stamp: Stamp) -> Result<usize, usize> {
        self.candidates.binary_search_by_key(&stamp, |candidate| candidate.version.stamp)
    }

    /// Removes the versions that are decided and need not wait, with all lower ones. Returns the
    /// decided ones, oldest first. `is_spread`: whether a majority has this as the newest version.
    pub(super) fn take_decided(&mut self, is_spread: &dyn Fn(Stamp) -> bool) -> Vec<Version> {
        let is_ready = |it: &Candidate| {
            let has_waited = self.requests.first().is_none_or(|oldest| *oldest >= it.waits_for);
            (has_waited || mutated(Mutation::StreamDoesNotWait))
                && self.confirmed.iter().all(|lock| it.version.stamp < lock.stamp)
                && (it.is_acknowledged || is_spread(it.version.stamp))
        };
        let Some(newest) = self.candidates.iter().rposition(is_ready) else { return Vec::new() };
        let decided = self.decided_up_to(newest);
        self.candidates.drain(..=newest);
        decided
    }

    /// Returns the versions that are decided if the item stays at this one, oldest first.
    pub(super) fn ending_with(&self, newest: Option<&Version>) -> Vec<Version> {
        let mut item = self.clone();
        newest.into_iter().for_each(|newest| item.store(newest.clone(), RequestId::default()));
        let is_last = |it: &Candidate| {
            it.is_acknowledged || newest.is_some_and(|newest| newest.stamp == it.version.stamp)
        };
        item.candidates.iter().rposition(is_last).map_or(Vec::new(), |at| item.decided_up_to(at))
    }

    /// Returns a decided version after the acknowledged ones below it, and after those that any of
    /// them was made from.
    fn decided_up_to(&self, newest: usize) -> Vec<Version> {
        let mut decided = vec![self.candidates[newest].version.clone()];
        for Candidate { version, is_acknowledged, .. } in self.candidates[..newest].iter().rev() {
            let next = &decided[decided.len() - 1];
            let is_origin = match next.origin() {
                Some(Origin::Version(stamp)) => stamp == version.stamp,
                // The tombstone has been collected.
                Some(Origin::Nothing) => version.is_tombstone(),
                None => sweeps(next, version),
            };
            if *is_acknowledged || is_origin && !mutated(Mutation::StreamSkipsOrigins) {
                decided.push(version.clone());
            }
        }
        decided.reverse();
        decided
    }
}
