//! Joins the beginning of each operation with its end.

use std::collections::BTreeMap;

use super::{Datum, Event, EventKind, Mistake, Result, Time};
use crate::history::{Action, Call, Value};

/// The process of Jepsen that causes faults.
const NEMESIS: &str = "nemesis";
/// The value of a lock that is held.
const LOCKED: &str = "locked";

/// Returns the operations of clients.
pub fn calls(events: Vec<Event>) -> Result<Vec<Call>> {
    let is_keyed = has_keys_in_values(&events);
    let times = times(&events)?;
    let rank = |time: Time| times.partition_point(|other| *other < time) as u64;
    let mut calls: Vec<Option<Call>> = Vec::new();
    // By process: the operation under way, as the place of its call and the event that began it.
    let mut begun: BTreeMap<&str, (usize, u64, &Event)> = BTreeMap::new();
    for (time, event) in (0..).zip(&events) {
        let process = event.process.trim_start_matches(':');
        if process == NEMESIS {
            continue;
        }
        let mistake = |what| Err(Mistake { line: event.line, what });
        if let Some((start, end)) = event.span {
            let end = end.filter(|_| event.kind != EventKind::Info);
            let result = match end {
                None => Event { kind: EventKind::Info, ..event.clone() },
                Some(_) => event.clone(),
            };
            calls.push(call(event, &result, rank(start), end.map(rank), is_keyed)?);
            continue;
        }
        match (event.kind, begun.remove(process)) {
            (EventKind::Invoke, None) => {
                begun.insert(process, (calls.len(), time, event));
                let unknown = Event { kind: EventKind::Info, ..event.clone() };
                calls.push(call(event, &unknown, time, None, is_keyed)?);
            }
            (EventKind::Invoke, Some((.., before))) => {
                return mistake(format!(
                    "process {process} begins an operation, but the one of line {} has not ended",
                    before.line
                ));
            }
            (EventKind::Info, _) => {}
            (_, None) => {
                return mistake(format!("process {process} ends an operation that has not begun"));
            }
            (_, Some((at, start, invoke))) => {
                calls[at] = call(invoke, event, start, Some(time), is_keyed)?;
            }
        }
    }
    Ok(calls.into_iter().flatten().collect())
}

/// Returns all times in the file, sorted. Either all operations have them, or none has.
fn times(events: &[Event]) -> Result<Vec<Time>> {
    let spans = || events.iter().filter_map(|event| event.span);
    let mut times: Vec<Time> =
        spans().flat_map(|(start, end)| [Some(start), end]).flatten().collect();
    times.sort();
    times.dedup();
    match events.iter().find(|event| event.span.is_none()) {
        Some(event) if !times.is_empty() => Err(Mistake {
            line: event.line,
            what: "there is no start time, but other operations have one".to_owned(),
        }),
        _ => Ok(times),
    }
}

/// Whether the values are pairs of a key and a value, as Jepsen's independent registers write them.
fn has_keys_in_values(events: &[Event]) -> bool {
    let mut has_pairs = false;
    let whole = |event: &&Event| event.kind == EventKind::Invoke || event.span.is_some();
    for event in events.iter().filter(whole) {
        let Datum::List(pair) = &event.value else { return false };
        let is_pair = match pair.as_slice() {
            [_, Datum::List(_)] => true,
            [_, _] => !event.f.eq_ignore_ascii_case("cas"),
            _ => false,
        };
        if !is_pair || event.key.is_some() {
            return false;
        }
        has_pairs = true;
    }
    has_pairs
}

/// Returns an operation with its result; `None` if it cannot matter.
fn call(
    invoke: &Event,
    result: &Event,
    began: u64,
    ended: Option<u64>,
    is_keyed: bool,
) -> Result<Option<Call>> {
    let part = |event: &Event, at: usize| match &event.value {
        Datum::List(pair) if is_keyed => pair.get(at).cloned().unwrap_or(Datum::Nil),
        value => value.clone(),
    };
    let key = match &invoke.key {
        Some(key) => key.text(),
        None if is_keyed => part(invoke, 0).text(),
        None => None,
    };
    let values = [part(invoke, 1), part(result, 1)];
    let action = action(invoke, result, values)?;
    Ok(action.map(|action| Call {
        process: invoke.process.clone(),
        key,
        action,
        began,
        ended,
        line: invoke.line,
    }))
}

fn action(invoke: &Event, result: &Event, [given, got]: [Datum; 2]) -> Result<Option<Action>> {
    let mistake = |what: String| Mistake { line: invoke.line, what };
    let f = invoke.f.to_ascii_lowercase();
    let had_effect = result.kind != EventKind::Fail;
    // A store that returns an empty text for a key without a value does not tell the two apart.
    let is_text = matches!(f.as_str(), "get" | "put" | "append");
    let value = |datum: &Datum| datum.text().filter(|text| !is_text || !text.is_empty());
    let given = if given == Datum::Nil { &got } else { &given };
    let swap = |from: Value, to: Value| Some(Action::CompareAndSet { from, to });
    let action = match f.as_str() {
        "read" | "r" | "get" => (result.kind == EventKind::Ok).then(|| Action::Read(value(&got))),
        "write" | "w" | "put" | "set" => Some(Action::Write(value(given))),
        "delete" | "remove" => Some(Action::Write(None)),
        "append" => Some(Action::Append(value(given).unwrap_or_default())),
        "acquire" | "lock" => swap(None, Some(LOCKED.to_owned())),
        "release" | "unlock" => swap(Some(LOCKED.to_owned()), None),
        "cas" | "compare-and-set" => {
            let (from, to) = match given {
                Datum::List(pair) if pair.len() == 2 => (pair[0].text(), pair[1].text()),
                _ => return Err(mistake("the value of a cas must be [old new]".to_owned())),
            };
            // A log has the cause of another failure after the values, or in their place.
            if !had_effect && result.compares && matches!(got, Datum::List(_)) {
                return Ok(Some(Action::Mismatch { from, to }));
            }
            swap(from, to)
        }
        _ => {
            return Err(mistake(format!(
                "the operation {:?} cannot be checked. Known are read, write, cas, delete, get, put, \
                 append, acquire and release",
                invoke.f
            )));
        }
    };
    Ok(action.filter(|_| had_effect))
}
