//! The requests under way at a node, by id.

use std::collections::VecDeque;

use serde::{Deserialize, Serialize};

use crate::base::{RequestId, VirtualTime};

/// A map from requests to `T`.
///
/// Ids grow with time, and requests end in about the order in which they began. So new entries go
/// near the end, and old ones leave near the front. A sorted queue then moves less memory than a
/// tree, and needs no allocation while it is no longer than before.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Pending<T> {
    entries: VecDeque<(RequestId, T)>,
}

impl<T> Default for Pending<T> {
    fn default() -> Self {
        Self { entries: VecDeque::new() }
    }
}

impl<T> Pending<T> {
    #[inline]
    fn find(&self, request: RequestId) -> Result<usize, usize> {
        // A request is looked up most often while it begins, and while it ends.
        match (self.entries.front(), self.entries.back()) {
            (Some((oldest, _)), _) if *oldest == request => Ok(0),
            (_, Some((newest, _))) if *newest == request => Ok(self.entries.len() - 1),
            _ => self.entries.binary_search_by_key(&request, |(request, _)| *request),
        }
    }

    /// Sets the value for a request, in place of any earlier one.
    pub fn insert(&mut self, request: RequestId, value: T) {
        if self.entries.back().is_none_or(|(newest, _)| *newest < request) {
            return self.entries.push_back((request, value));
        }
        match self.find(request) {
            Ok(place) => self.entries[place].1 = value,
            Err(place) => self.entries.insert(place, (request, value)),
        }
    }

    pub fn get(&self, request: RequestId) -> Option<&T> {
        Some(&self.entries[self.find(request).ok()?].1)
    }

    pub fn get_mut(&mut self, request: RequestId) -> Option<&mut T> {
        let place = self.find(request).ok()?;
        Some(&mut self.entries[place].1)
    }

    pub fn remove(&mut self, request: RequestId) -> Option<T> {
        let place = self.find(request).ok()?;
        self.entries.remove(place).map(|(_, value)| value)
    }

    /// Removes and returns the entries that match.
    pub fn take_out(&mut self, is_it: impl Fn(&T) -> bool) -> Vec<(RequestId, T)> {
        let (out, rest) = self.entries.drain(..).partition(|(_, value)| is_it(value));
        self.entries = rest;
        Vec::from(out)
    }

    pub fn contains(&self, request: RequestId) -> bool {
        self.find(request).is_ok()
    }

    pub fn iter(&self) -> impl Iterator<Item = (RequestId, &T)> {
        self.entries.iter().map(|(request, value)| (*request, value))
    }

    pub fn values(&self) -> impl Iterator<Item = &T> {
        self.entries.iter().map(|(_, value)| value)
    }

    pub fn len(&self) -> usize {
        self.entries.len()
    }

    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Whether the entries are in order. They may come from a damaged snapshot.
    pub fn is_sound(&self) -> bool {
        self.entries.iter().is_sorted_by(|(one, _), (next, _)| one < next)
    }
}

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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn requests_are_found_in_whatever_order_they_were_inserted() {
        let mut pending = Pending::default();
        for number in [5u64, 2, 9, 7] {
            pending.insert(RequestId(number), number * 10);
        }
        assert!(pending.is_sound());
        assert_eq!(pending.remove(RequestId(7)), Some(70));
        assert_eq!(pending.get(RequestId(7)), None);
        assert_eq!(pending.get(RequestId(9)), Some(&90));
        assert_eq!(pending.values().copied().collect::<Vec<_>>(), [20, 50, 90]);
    }
}
