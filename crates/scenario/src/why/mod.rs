//! Why? The explanation of a result, from the events of the trace.
//!
//! ```text
//!   events ─▶ Past ─▶ account and verdict ─▶ Inquiry ─▶ steps
//!                                                    └▶ What if: replays with one change
//! ```
//!
//! A chain of steps ends at a command that an event names, at a setting, at a message that was seen to be
//! slower, or with the statement that no cause was found. No code here searches for a fault that happened
//! to be in force. Replays do not find the causes either: where two faults hide each other, leaving out one
//! changes nothing. `tests/why/audit` checks each sentence against the trace.
//!
//! | module | contents |
//! |---|---|
//! | `past`, `course` | the facts: events, writes, settings, and the account of a request |
//! | `finding` | what is remarkable about a result |
//! | `delivery` | what kept a message from arriving |
//! | `missed`, `repair`, `lag` | the steps of a stale read |
//! | `failure`, `votes`, `refusals`, `leadership` | those of a failure |
//! | `conflicts`, `success`, `latency`, `queues` | those of all other results |
//! | `guarantee` | the rule: what the settings promise |
//! | `what_if`, `replay` | the rows of What if |
//! | `phrase`, `text` | sentences for any language, and the output of the command `why` |

mod cause;
mod conflicts;
mod course;
mod delivery;
mod failure;
mod finding;
mod guarantee;
mod inquiry;
mod lag;
mod latency;
mod leadership;
mod missed;
mod past;
mod phrase;
mod queues;
mod refusals;
mod repair;
mod replay;
mod success;
mod text;
mod votes;
mod what_if;

pub use cause::Cause;
pub use finding::Finding;
pub use inquiry::{Rule, Step};
pub use latency::{Leg, legs};
pub use phrase::{Content, Phrase, Word};
pub use replay::{Effect, Outcome, Replay};
pub use what_if::WhatIf;

use std::sync::Arc;

use crate::account::Instant;
use course::{Course, found};
use inquiry::Inquiry;
use past::Past;
use phrase::phrase;
use ringscope_engine::base::{Duration, Error, RequestId, Result, VirtualTime};
use ringscope_engine::protocol::{Answer, ClientRequest};
use ringscope_engine::sim::EventKind;
use ringscope_engine::storage::ItemKey;
use ringscope_engine::travel::History;

/// The time before the latest response of a workload in which its failed or slowest request is chosen.
const RECENT: Duration = Duration::from_ms(1_000);

/// The answer to Why? about one finished request.
#[derive(Clone, Debug, PartialEq)]
pub struct Explanation {
    pub request: RequestId,
    pub sent: Arc<ClientRequest>,
    /// The item that the steps are about. A query has that of the write which it lacks.
    pub item: Option<ItemKey>,
    /// The instant of its response.
    pub ended: Instant,
    pub finding: Finding,
    pub question: Phrase,
    /// From the result back to its causes.
    pub steps: Vec<Step>,
    pub rule: Option<Rule>,
    /// The requests that the steps are about, its own included.
    pub requests: Vec<RequestId>,
    pub what_ifs: Vec<WhatIf>,
}

/// Explains a request that has ended before the cursor. Without one, that is the latest; of a workload,
/// a recent one that failed, or else the slowest.
///
/// # Errors
/// If there is no such request, or its events are no longer kept.
pub fn explain(history: &History, request: Option<RequestId>) -> Result<Explanation> {
    let request = request.or_else(|| notable(history));
    let request = request.ok_or_else(|| Error::refused("no request has ended yet"))?;
    let past = Past::of(history);
    let course = past.course(request).ok_or_else(|| {
        Error::not_found(match history.world().awaits(request) {
            true => format!("request {request} has not ended yet: let time pass with run"),
            false if past.is_whole => format!("there is no request {request}"),
            false => format!(
                "request {request} is not among the events that are kept: go to its time first"
            ),
        })
    })?;
    // A later command may have given the item other replicas.
    let then =
        past.has_commands_after(course.ended).then(|| history.world_after(course.ended.event));
    let past = past.seen_in(then.as_ref().and_then(Option::as_ref));
    let mut inquiry = Inquiry::new(&past);
    let finding = inquiry.explain(&course);
    let what_ifs = match finding {
        Finding::Success | Finding::Siblings | Finding::Refused | Finding::NotFound => Vec::new(),
        _ => inquiry.what_ifs(history.branch(), &course, finding),
    };
    Ok(Explanation {
        request,
        sent: Arc::clone(course.sent),
        item: course.sent.item().or(inquiry.write.as_ref().map(|it| &it.sent.key)).cloned(),
        ended: course.ended,
        finding,
        question: question(&course, finding),
        steps: inquiry.joined_steps(),
        rule: inquiry.rule,
        requests: inquiry
            .requests
            .into_iter()
            .filter(|it| *it != request)
            .chain([request])
            .collect(),
        what_ifs,
    })
}

fn question(course: &Course, finding: Finding) -> Phrase {
    let value = found(course.answer);
    match (finding, course.answer) {
        (Finding::Failed, _) if course.is_write() => phrase!("Why did the write fail?"),
        (Finding::Failed, _) => phrase!("Why did the read fail?"),
        (Finding::Slow, _) => phrase!("Why did it take {took}?", took = course.took()),
        (_, Answer::ConditionFailed { .. } | Answer::Rejected { .. }) => {
            phrase!("Why was nothing written?")
        }
        (Finding::LostWrite, Answer::Written { .. }) => phrase!("Why was the write lost?"),
        (Finding::Siblings, _) => phrase!("Why {count} siblings?", count = value.len()),
        _ if course.is_write() => phrase!("Why did the write succeed?"),
        (_, Answer::Page(_) | Answer::Transacted(_)) => phrase!("Why these items?"),
        _ if value.is_empty() => phrase!("Why was the item not found?"),
        _ => phrase!("Why {value}?", value),
    }
}

/// The end of a request, among which [`notable`] chooses.
#[derive(Clone, Copy)]
struct Ending {
    at: VirtualTime,
    request: RequestId,
    took: Duration,
    is_traffic: bool,
    has_failed: bool,
}

fn notable(history: &History) -> Option<RequestId> {
    let end = history.moment().events;
    let events = history.events().iter().rev().skip_while(|it| it.seq >= end);
    let endings = events.filter_map(|event| match event.kind {
        EventKind::Answered { request, client, ref answer, took, .. } if !client.is_service() => {
            let (is_traffic, has_failed) =
                (client.workload().is_some(), answer.failure().is_some());
            Some(Ending { at: event.at, request, took, is_traffic, has_failed })
        }
        _ => None,
    });
    let mut endings = endings.peekable();
    let last = *endings.peek()?;
    let recent = endings.take_while(|it| last.is_traffic && last.at.since(it.at) <= RECENT);
    let traffic = recent.filter(|it| it.is_traffic);
    let worst = traffic.max_by_key(|it| (it.has_failed.then_some(it.at), it.took));
    Some(worst.unwrap_or(last).request)
}
