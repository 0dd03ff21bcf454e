//! Promises about keys that have one value at a time.

use super::{Breach, Check};
use crate::history::Operation;
use crate::level::Verb;
use ringscope_linearizability::{self as linear, Budget, Kind, Plain, State, Verdict, find_order};

impl Check<'_> {
    /// Returns the value that a get has read, which is `Some(None)` for `undefined` and `null`.
    fn read_by(self, get: &Operation) -> Option<Option<usize>> {
        match get.value() {
            None | Some("null") => Some(None),
            Some(json) => self.value_of(json).map(Some),
        }
    }

    /// Finds a get whose value was replaced before the get began: the key is no regular register.
    pub(super) fn stale(self) -> Option<Breach> {
        self.gets().find_map(|(at, get)| {
            let read = self.read_by(get);
            let mut sources =
                self.writes_for(get).filter(|(_, it)| Some(it.request.value) == read).peekable();
            if read != Some(None) && sources.peek().is_none() {
                return Some(Breach::Invented { get: at });
            }
            let (write, latest) = self.writes_for(get).rfind(|(_, it)| it.precedes(get.began))?;
            sources
                .all(|(_, it)| it.precedes(latest.began))
                .then_some(Breach::Stale { get: at, write })
        })
    }

    /// Finds two gets that differ, although all writes were acknowledged before both began.
    pub(super) fn disagreement(self) -> Option<Breach> {
        self.gets().find_map(|(at, get)| {
            let (other, _) = self.gets().take_while(|it| it.0 < at).find(|(_, other)| {
                let mut writes = self.writes_for(get).chain(self.writes_for(other));
                self.differ(get, other) && writes.all(|(_, it)| it.precedes(other.began))
            })?;
            Some(Breach::Disagreement { get: at, other })
        })
    }

    /// Finds the first get with which its key's history is not linearizable.
    pub(super) fn reordered(self) -> Option<Breach> {
        let keys = 0..self.level.keys.len();
        let key = keys.into_iter().find(|key| !self.is_linearizable(*key, usize::MAX))?;
        let (at, get) = self.gets().find(|(at, _)| !self.is_linearizable(key, *at))?;
        if let Some(write) = self.write_since_same_read(get) {
            return Some(Breach::Returned { get: at, write });
        }
        let other = self.gets().rfind(|(other, it)| *other < at && self.differ(get, it));
        Some(Breach::Reordered { get: at, other: other.map_or(at, |it| it.0) })
    }

    /// Finds an acknowledged write of another value, between a get and an earlier one with the same result.
    fn write_since_same_read(self, get: &Operation) -> Option<usize> {
        let is_same = |it: &Operation| it.request.key == get.request.key && !self.differ(get, it);
        let (write, _) = self.writes_for(get).rfind(|(_, write)| {
            write.precedes(get.began)
                && Some(write.request.value) != self.read_by(get)
                && self.gets().any(|(_, it)| is_same(it) && it.precedes(write.began))
        })?;
        Some(write)
    }

    fn differ(self, get: &Operation, other: &Operation) -> bool {
        get.request.key == other.request.key && self.read_by(get) != self.read_by(other)
    }

    /// Checks all writes of a key, and its gets up to this place.
    fn is_linearizable(self, key: usize, last_get: usize) -> bool {
        let state = |value: Option<usize>| State(value.map_or(0, |it| it as u32 + 1));
        let of_key = self.operations().filter(|(_, it)| it.request.key == key);
        let history = of_key.filter_map(|(at, it)| {
            let ended = it.has_succeeded().then_some(it.ended);
            let kind = match it.request.verb {
                Verb::Get if at > last_get || ended.is_none() => return None,
                Verb::Get => Kind::Read(state(self.read_by(it)?)),
                Verb::Put | Verb::Remove => Kind::Write(state(it.request.value)),
            };
            Some(linear::Operation { began: it.began, ended, kind })
        });
        let budget = &mut Budget::steps(1_000_000);
        find_order(&history.collect::<Vec<_>>(), state(None), &mut Plain, budget)
            != Verdict::NoOrder
    }
}
