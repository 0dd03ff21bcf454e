//! The deadlines of pending requests, for which one alarm is enough.

use std::collections::VecDeque;

use crate::base::{RequestId, VirtualTime};

/// Deadlines and their requests, earliest first. The caller that sets a deadline remembers its
/// time, so that [`Deadlines::clear`] finds it by binary search.
///
/// All timeouts are about equal. So new deadlines go near the end, and old ones leave from the
/// front: a sorted queue moves less memory than a tree.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Deadlines {
    due: VecDeque<(VirtualTime, RequestId)>,
}

impl Deadlines {
    pub fn set(&mut self, at: VirtualTime, request: RequestId) {
        if self.due.back().is_none_or(|last| *last < (at, request)) {
            self.due.push_back((at, request));
        } else if let Err(place) = self.due.binary_search(&(at, request)) {
            self.due.insert(place, (at, request));
        }
    }

    /// Removes a deadline, unless [`Deadlines::take_due`] has already returned it.
    pub fn clear(&mut self, at: VirtualTime, request: RequestId) {
        if self.due.pop_front_if(|first| *first == (at, request)).is_none()
            && let Ok(place) = self.due.binary_search(&(at, request))
        {
            self.due.remove(place);
        }
    }

    /// Removes and returns the earliest request that is due at `now`.
    pub fn take_due(&mut self, now: VirtualTime) -> Option<RequestId> {
        self.due.pop_front_if(|(at, _)| *at <= now).map(|(_, request)| request)
    }

    /// All deadlines, earliest first.
    pub fn to_vec(&self) -> Vec<(VirtualTime, RequestId)> {
        self.due.iter().copied().collect()
    }

    pub fn from_vec(due: &[(VirtualTime, RequestId)]) -> Self {
        let mut deadlines = Self::default();
        due.iter().for_each(|(at, request)| deadlines.set(*at, *request));
        deadlines
    }

    /// The earliest deadline.
    pub fn next(&self) -> Option<VirtualTime> {
        self.due.front().map(|(at, _)| *at)
    }
}
