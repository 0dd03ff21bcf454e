//! Promises about keys with siblings. A put has seen what its client's last get returned, and all that
//! those values have seen. The program's contexts are passed on, but never read.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::value::RawValue;

use super::{Breach, Check, Placed};
use crate::case::Request;
use crate::history::Operation;
use crate::program::Value;

/// Divides the result of a get into its values and its context, each as JSON. `None` if it has another shape.
pub fn siblings(json: Option<&str>) -> Option<(Vec<&str>, Option<&str>)> {
    let Some(json) = json.filter(|it| *it != "null") else { return Some((Vec::new(), None)) };
    let fields: BTreeMap<String, &RawValue> = serde_json::from_str(json).ok()?;
    let values: Vec<&RawValue> = serde_json::from_str(fields.get("values")?.get()).ok()?;
    Some((
        values.into_iter().map(RawValue::get).collect(),
        fields.get("context").map(|it| it.get()),
    ))
}

impl<'a> Check<'a> {
    /// Returns the context for a put that begins now.
    pub fn context_for(self, put: &Request) -> Value {
        siblings(self.last_get(put, u64::MAX)?.1.value())?.1.map(str::to_owned)
    }

    fn last_get(self, put: &Request, time: u64) -> Option<Placed<'a>> {
        self.gets().rfind(|(_, get)| {
            (get.request.client, get.request.key) == (put.client, put.key) && get.ended < time
        })
    }

    /// Returns the puts whose values a get has returned.
    fn sources(self, (at, get): Placed<'a>) -> Result<Vec<usize>, Breach> {
        let (values, _) = siblings(get.value()).ok_or(Breach::Malformed { get: at })?;
        let source = |json| {
            let value = self.value_of(json)?;
            Some(self.writes_for(get).find(|(_, it)| it.request.value == Some(value))?.0)
        };
        let sources: Option<BTreeSet<usize>> = values.into_iter().map(source).collect();
        Ok(sources.ok_or(Breach::Invented { get: at })?.into_iter().collect())
    }

    pub(super) fn has_seen(self, put: usize, old: usize) -> bool {
        let Operation { request, began, .. } = &self.history.operations[put];
        let read = self.last_get(request, *began).and_then(|get| self.sources(get).ok());
        read.is_some_and(|read| read.iter().any(|it| *it == old || self.has_seen(*it, old)))
    }

    /// Finds an acknowledged value that a get returns neither itself nor replaced.
    pub(super) fn lost(self, only_after_rest: bool) -> Option<Breach> {
        self.find_in_gets(|(at, get), sources| {
            let due = if only_after_rest { self.settled_for(get)? } else { get.began };
            let is_kept = |put| sources.iter().any(|it| *it == put || self.has_seen(*it, put));
            let (put, _) =
                self.writes_for(get).find(|(put, it)| it.precedes(due) && !is_kept(*put))?;
            Some(Breach::Lost { get: at, put })
        })
    }

    /// Returns the time up to which a get must know all puts, if faults may make it stale.
    fn settled_for(self, get: &Operation) -> Option<u64> {
        if self.history.first_move.is_none_or(|first| get.ended < first) {
            return Some(get.began);
        }
        let mut needed = self.level.replicas(get.request.key).into_iter().chain([get.request.via]);
        let rest = self.history.rests.iter().rfind(|rest| rest.end <= get.began)?;
        needed.all(|it| !get.troubled.contains(&it)).then_some(rest.start)
    }

    /// Finds a value that a get returns beside its successor.
    pub(super) fn unreplaced(self) -> Option<Breach> {
        self.find_in_gets(|(get, _), sources| {
            let mut pairs = sources.iter().flat_map(|new| sources.iter().map(|old| (*new, *old)));
            let (new, old) = pairs.find(|(new, old)| self.has_seen(*new, *old))?;
            Some(Breach::Unreplaced { get, old, new })
        })
    }

    fn find_in_gets(
        self,
        check: impl Fn(Placed<'a>, &[usize]) -> Option<Breach>,
    ) -> Option<Breach> {
        self.gets()
            .find_map(|get| self.sources(get).map_or_else(Some, |sources| check(get, &sources)))
    }
}
