//! Promises about keys with siblings. A put has seen what its client's last get returned, and all that
//! those values have seen. The program's contexts are passed on, but never read.

use std::collections::BTreeMap;

use serde_json::value::RawValue;

use super::causality::{Causality, Places};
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

    pub(super) fn last_get(self, put: &Request, time: u64) -> Option<Placed<'a>> {
        self.gets().rfind(|(_, get)| {
            (get.request.client, get.request.key) == (put.client, put.key) && get.ended < time
        })
    }

    /// Returns each value of a get as the puts that have written it, and the number of times that the get has it.
    pub(super) fn values_in(self, (at, get): Placed<'a>) -> Result<Vec<(Places, u32)>, Breach> {
        let (values, _) = siblings(get.value()).ok_or(Breach::Malformed { get: at })?;
        let mut all: Vec<(Places, u32)> = Vec::new();
        for value in values.into_iter().map(|json| self.value_of(json)) {
            let puts =
                self.writes_for(get).filter(|(_, it)| value.is_some() && it.request.value == value);
            let puts = Places::from_iter(puts.map(|it| it.0));
            match all.iter_mut().find(|it| it.0 == puts) {
                _ if puts.is_empty() => return Err(Breach::Invented { get: at }),
                Some((_, count)) => *count += 1,
                None => all.push((puts, 1)),
            }
        }
        Ok(all)
    }

    /// Returns the puts that a get must return, or replace.
    pub(super) fn due(self, get: &'a Operation, only_after_rest: bool) -> Places {
        let time = if only_after_rest { self.settled_for(get) } else { Some(get.began) };
        let puts =
            self.writes_for(get).filter(|(_, it)| time.is_some_and(|time| it.precedes(time)));
        puts.map(|it| it.0).collect()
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

    /// Finds an acknowledged value that a get returns neither itself nor replaced.
    pub(super) fn lost(self, only_after_rest: bool, causality: &Causality) -> Option<Breach> {
        self.find_in_gets(|(at, get), _| {
            let put = causality.lost_in(at, self.due(get, only_after_rest))?;
            Some(Breach::Lost { get: at, put })
        })
    }

    /// Finds a value that a get returns beside its successor.
    pub(super) fn unreplaced(self, causality: &Causality) -> Option<Breach> {
        self.find_in_gets(|(get, _), _| {
            causality.unreplaced_in(get).map(|[old, new]| Breach::Unreplaced { get, old, new })
        })
    }

    /// Finds a value that a get returns more often than it was put.
    pub(super) fn doubled(self) -> Option<Breach> {
        self.find_in_gets(|(get, _), values| {
            let (puts, _) = values.iter().find(|(puts, count)| *count > puts.count())?;
            Some(Breach::Doubled { get, put: puts.iter().next()? })
        })
    }

    fn find_in_gets(
        self,
        check: impl Fn(Placed<'a>, &[(Places, u32)]) -> Option<Breach>,
    ) -> Option<Breach> {
        self.gets().find_map(|get| self.values_in(get).map_or_else(Some, |it| check(get, &it)))
    }
}
